"""Each mistake about units and people is mended in a few taps from the screen that shows it."""

from datetime import timedelta

import pytest
from sqlalchemy import update

from models.dossier.tables import DossierDraft
from models.people.tables import Office, UnitName
from models.scoring.tables import Sheet
from models.shared.issued_papers import list_editions
from models.voting.tables import Motion
from tests.honours.honours_helpers import Honours
from tests.people.consents import actor, seat, sees, use
from tests.people.people_helpers import code_in
from tests.people.repairs_helpers import Typed, confirm_as, count_taps, read_papers
from tests.people.units_helpers import Units
from tests.record.record_helpers import checked
from tests.scoring.way import PeriodDriver
from tests.voting.preparing.agenda_helpers import in_order, locked
from tests.voting.sessions import SessionDriver

DEPUTY = "Quản lý thị trường"
RIGHT, WRONG = "Cục Hải quan tỉnh", "Cục Hãi quan tỉnh"


async def open_units(stage):
    head = await stage.head()
    await head.seeks("👥 Đơn vị")
    return head


async def open_ranking(stage):
    """Return the head, who reads the open table; the customs office is among its units."""
    way = PeriodDriver(stage)
    way.submit_all(in_order(8))
    way.close()
    way.appraise_all()
    way.open()
    head = await stage.head()
    await stage.later(seconds=2)
    await head.tap_data(f"ranking.show:{way.period_id}")
    return head, way


async def vote_on_misspelt_unit(stage):
    """Vote on the customs office under a misspelt name, and return the head at the dossier."""
    unit_id = Units(stage).find("Hải quan")

    misspelling = update(UnitName).filter_by(unit_id=unit_id)
    stage.do(lambda s: s.execute(misspelling.values(name=WRONG, short_name="Cục Hãi quan")))
    way = locked(stage, answers=in_order(8))
    sitting = SessionDriver(stage)
    sitting.period_id = way.period_id
    sitting.close_early(Honours.votes(sitting, WRONG, "CTD_CP"))
    head = await stage.head()
    await head.tap_data(f"dossier.show:{sitting.cluster_id}:2026")
    return head, sitting.cluster_id


async def send_dossier(stage):
    head, cluster_id = await vote_on_misspelt_unit(stage)
    await count_taps(head, "Đã gửi hồ sơ", "Hôm nay")
    return head, cluster_id


async def test_a_missing_unit_is_added_from_the_list(stage):
    head = await open_units(stage)

    assert await count_taps(head, "Thêm đơn vị", Typed("Sở Nội vụ"), "Ghi thay đổi") == 2
    assert Units(stage).list_members()[-1].name == "Sở Nội vụ"


async def test_units_merge_from_the_ranking(stage):
    deputy = await stage.joins(DEPUTY)
    await stage.joins("Hải quan")
    head, _ = await open_ranking(stage)
    steps = ("Hải quan", "Sửa đơn vị", "Sáp nhập", "Dự trữ", "Ghi, vẫn xếp hạng")

    assert await count_taps(head, *steps) == 5

    await confirm_as(deputy)

    assert len(Units(stage).list_members()) == 7
    assert stage.rows(Sheet, unranked=True) == []


@pytest.mark.parametrize(("answer", "ranked"), [("vẫn xếp hạng", 8), ("không xếp hạng", 7)])
async def test_a_unit_leaves_from_the_ranking_and_is_marked_there(stage, answer, ranked):
    deputy = await stage.joins(DEPUTY)
    await stage.joins("Hải quan")
    head, way = await open_ranking(stage)

    assert await count_taps(head, "Hải quan", "Sửa đơn vị", "Giải thể, rời cụm", answer) == 4

    await stage.later(seconds=2)
    assert ("Không xếp hạng Cục Hải quan" in deputy.text) == (ranked == 7)
    await confirm_as(deputy)
    await head.tap_data(f"ranking.show:{way.period_id}")

    assert head.card.count("rời cụm từ 09/11/2026") == 1
    assert ("–. Cục Hải quan" in head.card) == (ranked == 7)
    await deputy.tap_data(f"ranking.show:{way.period_id}")
    assert f"/{ranked}" in deputy.card


async def test_a_misspelt_unit_is_corrected_from_the_sent_dossier(stage):
    member = await stage.joins("Kho bạc")
    head, cluster_id = await send_dossier(stage)
    await head.tap("ZIP")
    sent, (manifest,) = head.files[-1], [motion.manifest for motion in stage.rows(Motion)]
    steps = ("Sửa tên đơn vị, tên người", "Hãi quan", "Sửa tên đơn vị", Typed(RIGHT))

    taps = await count_taps(head, *steps)
    assert "Hồ sơ đã gửi cần đính chính" in head.card
    assert taps + await count_taps(head, "Sửa lỗi viết sai") == 4

    await head.tap_data(f"dossier.correct:{cluster_id}:2026")
    await head.tap("ZIP")
    papers = read_papers(head.files[-1][1])
    await head.tap_data(f"dossier.zip:{cluster_id}:2026")
    await stage.later(seconds=2)

    assert [name for name, words in papers.items() if "Hãi" in words] == []
    assert all(
        RIGHT in papers[name] for name in ("to-trinh", "bao-cao-tong-ket", "bang-tong-hop-diem")
    )
    assert head.files[-1] == sent
    assert WRONG in read_papers(sent[1])["bao-cao-tong-ket"]
    assert [(x.title, x.manifest) for x in stage.rows(Motion)] == [(f"{RIGHT}: CTD_CP", manifest)]
    assert sees(member, f"{WRONG} → {RIGHT}")
    assert "unit-respelled" in checked(stage)


async def test_a_misspelt_person_is_corrected_from_the_sent_dossier(stage):
    head, cluster_id = await send_dossier(stage)
    signer = actor(head).name
    steps = ("Sửa tên đơn vị, tên người", "Cục Thuế", signer, "Sửa họ tên", Typed("Lê Thị Đúng"))

    assert await count_taps(head, *steps, "Đúng, sửa họ tên") == 5

    await head.tap_data(f"dossier.correct:{cluster_id}:2026")
    await head.tap("ZIP")

    assert "Lê Thị Đúng" in read_papers(head.files[-1][1])["to-trinh"]


async def fetch_numbered_count_minutes(head, cluster_id):
    """Return the words of the count minutes in a fresh draft of the dossier."""
    await head.tap_data(f"dossier.number:{cluster_id}:2026")
    await head.tap_data(f"dossier.download:{cluster_id}:2026")
    return read_papers(head.files[-1][1])["bien-ban-kiem-phieu"]


@pytest.mark.parametrize("of_unit", [True, False])
async def test_a_corrected_name_reaches_count_minutes_and_outdates_a_download(stage, of_unit):
    head, cluster_id = await vote_on_misspelt_unit(stage)
    wrong, right = (WRONG, RIGHT) if of_unit else (actor(head).name, "Lê Thị Đúng")
    assert wrong in await fetch_numbered_count_minutes(head, cluster_id)
    (downloaded,) = (draft.downloaded for draft in stage.rows(DossierDraft))
    unit_steps = ("Hãi quan", "Sửa tên đơn vị", Typed(right), "Sửa lỗi viết sai")
    person_steps = ("Cục Thuế", wrong, "Sửa họ tên", Typed(right), "Đúng, sửa họ tên")

    await count_taps(head, "Sửa tên đơn vị, tên người", *(unit_steps if of_unit else person_steps))

    for _ in range(2):
        words = await fetch_numbered_count_minutes(head, cluster_id)
        assert (wrong in words, right in words) == (False, True)
        assert "đính chính và thay thế bản đã lập trước đó" in words
    assert [edition.number for edition in stage.do(lambda s: list_editions(s, "count:1"))] == [1, 2]
    assert stage.rows(DossierDraft)[0].downloaded != downloaded


@pytest.mark.by_page_too
async def test_a_transferred_head_passes_her_seat_on_from_her_units_people(stage):
    head = await stage.head()
    await head.seeks("Đại diện các đơn vị")

    assert await count_taps(head, "Tôi chuyển công tác", Typed("Lê Văn Mới"), "Thay người") == 2

    invitation = code_in(" ".join(head.texts))
    colleague = await use(stage.stranger(), invitation)

    assert Office.HEAD in seat(colleague).offices
    assert seat(head) is None


async def test_a_member_corrects_their_own_name_where_it_is_listed(stage):
    member = await stage.joins("Hải quan")
    await member.seeks("Đại diện các đơn vị")

    assert "Tôi chuyển công tác" in member.buttons
    assert await count_taps(member, member.buttons[0], Typed("Lê Văn Đúng")) == 1
    assert "Lê Văn Đúng" in member.card


@pytest.mark.parametrize("is_archived_alone", [True, False])
@pytest.mark.telegram  # the page names the cluster in its header
async def test_a_trial_is_archived_from_home(stage, is_archived_alone):
    deputy = None if is_archived_alone else await stage.joins(DEPUTY)
    head, _ = await open_ranking(stage)
    stage.clock.advance(timedelta(minutes=1))
    await head.send("/start")
    last = "Lưu trữ và làm lại" if is_archived_alone else "Xin xác nhận"
    trial_id = seat(head).cluster_id

    assert await count_taps(head, "Sửa khi lỡ nhầm", "Làm lại sau khi dùng thử", last) == 3

    if deputy:
        assert seat(head).cluster_id == trial_id
        await confirm_as(deputy)
        assert sees(deputy, "Cụm làm lại từ đầu")
    await head.send("/start")

    assert seat(head).cluster_id != trial_id
    assert "Cụm thi đua số 10 · Cục Thuế" in head.card
    assert "đã nộp" not in head.card
