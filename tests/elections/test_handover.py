"""The handover: what the program holds, confirmed by both heads, and owed until it is done."""

from datetime import UTC, date, datetime

import pytest
from sqlalchemy import update

from models.elections.actions import handover as act
from models.elections.queries.handover import list_handover_lines, load_handover
from models.elections.refusals import HandoverChanged, HandoverOpen
from models.elections.tables import Handover, HandoverItem
from models.people.refusals import NotForYou, NotYourCluster
from models.people.tables import Cluster, Mandate, Role
from models.record.rules import serialize_canonically
from models.record.tables import RecordEntry
from models.shared.dates import get_local_date
from models.shared.messaging_tables import Card, Letter
from models.voting.rules.motion import MotionKind
from models.year.tables import StepDone
from tests.databases import CLUSTER, OTHER_CLUSTER
from tests.elections.election_helpers import USUAL
from tests.elections.handover_helpers import Handing
from tests.record.record_helpers import checked
from tests.scoring.one_moment_helpers import together
from tests.scoring.sheets.submission_helpers import presses
from tests.scoring.way import PeriodDriver
from tests.voting.sessions import SessionDriver
from tests.year.following import jump_to
from tests.year.next_year_helpers import finish_year
from tests.zalo.zalo_chat_helpers import join_without_page, notified

UNSENT = "Hồ sơ khen thưởng năm 2026 chưa được ghi nhận đã gửi"


# -- the talk ---------------------------------------------------------------------------------


@pytest.mark.by_page_too
async def test_both_heads_confirm_the_list_after_new_year(either_stage):
    stage = either_stage
    going = await stage.head()
    coming = await stage.joins("Kho bạc")
    member = await stage.joins("Bảo hiểm")
    handing = Handing(stage).new_year()
    number = handing.sitting.cluster_id
    await presses(going, f"handover.show:{number}:2026")

    assert "Bàn giao nhiệm vụ năm 2026" in going.card
    assert "Bảng tiêu chí" in going.card
    assert "Cờ luân lưu" not in going.card
    assert UNSENT in going.card
    assert going.data("Hồ sơ đề nghị") == f"dossier.show:{number}:2026"
    await going.tap("✅ Xác nhận đã bàn giao")

    assert handing.list_given() == {"criteria", "contacts"}, "nobody has recorded the others"
    assert "Bên giao đã xác nhận" in going.card
    assert any("Mời Kho bạc Nhà nước tỉnh kiểm tra danh mục và xác nhận" in text
               for text in coming.texts)  # fmt: skip
    await coming.tap("🤝 Danh mục bàn giao")
    assert UNSENT in coming.card
    await coming.tap("✅ Xác nhận đã nhận bàn giao")

    assert "Hoàn thành bàn giao" in coming.card
    assert any("Hai đơn vị đã xác nhận bàn giao" in text for text in member.texts)
    assert coming.card.count("Đã giao") == 2
    assert "handover" in [entry.kind for entry in stage.rows(RecordEntry)]
    assert handing.is_done()


async def test_in_zalo_the_handover_takes_three_messages_and_a_repeated_one_does_nothing(stage):
    going, coming = await join_without_page(stage, "Cục Thuế", "Kho bạc")
    finish_year(stage)
    jump_to(stage, 2027, 1, 8)
    await notified(stage)

    await going.send("MENU")
    question = await going.send("A")
    assert "Hồ sơ khen thưởng đã gửi" in question
    assert UNSENT not in question
    assert "Đã mời bên nhận xác nhận" in await going.send("CHỐT")
    await going.send("CHỐT")
    await notified(stage)
    await coming.choose("Danh mục bàn giao")
    assert "Hoàn thành bàn giao" in await coming.send("CHỐT")
    await coming.send("CHỐT")

    held = {"criteria", "self_scores", "summary", "sent_dossier", "contacts"}
    assert {line.code for line in stage.rows(HandoverItem)} == held
    assert len(stage.rows(Letter, kind="handover-given")) == 1
    assert [entry.kind for entry in stage.rows(RecordEntry)].count("handover") == 1


async def test_members_read_and_cannot_press(stage):
    await stage.head()
    member = await stage.joins("Bảo hiểm")
    handing = Handing(stage)
    await presses(member, f"handover.show:{handing.sitting.cluster_id}:2026")

    assert "Bên giao (Cụm trưởng): Cục Thuế Thanh Hóa" in member.card
    for data in ("give:{}:1", "take:{}:1"):
        await presses(member, "handover." + data.format(handing.id))

        assert "Việc này do Cụm trưởng (Trưởng khối) thực hiện" in member.card, data
    assert handing.row.outgoing_at is None


async def test_without_another_head_nothing_is_handed_over(stage):
    head = await stage.head()
    number = stage.rows(Cluster, code=CLUSTER)[0].id
    await presses(head, f"handover.show:{number}:2026")

    assert "Nếu vẫn đơn vị cũ tiếp tục thì không phải bàn giao" in head.card


async def test_the_calendars_step_leads_to_the_list(stage):
    going = await stage.head()
    handing = Handing(stage).new_year()
    await presses(going, f"calendar.step:{handing.sitting.cluster_id}:2026:handover")
    await going.tap("🤝 Danh mục bàn giao")

    assert "Bàn giao nhiệm vụ năm 2026" in going.card


async def test_the_outgoing_head_is_reminded_though_it_is_head_no_more(stage):
    going = await stage.head()
    Handing(stage).new_year()
    stage.clock.advance(datetime(2027, 1, 29, 1, tzinfo=UTC) - stage.clock())
    await stage.later(hours=1)
    await stage.later(hours=2)

    assert any("Bàn giao" in text and "29/01" in text for text in going.texts)


@pytest.mark.parametrize(("route", "asks"), [("note", "noted"), ("more", "added")])
async def test_an_answer_to_a_question_of_the_old_checklist_stores_nothing(
    stage, by_page, route, asks
):
    going = await stage.head()
    handing = Handing(stage).store_checklist(ticked=["pennant"])
    await presses(going, "handover.show:1:2026")
    stored = {"route": f"handover.{route}:{handing.id}", "asks": f"handover.{asks}:{handing.id}"}
    change = update(Card).filter_by(route="handover.show:1:2026").values(**stored)
    assert stage.do(lambda session: session.execute(change).rowcount) == 1

    await going.send("6 = chưa có")

    assert ("không cần nhập chữ" if by_page else "không còn") in going.card
    assert not any(line.note or line.title for line in stage.rows(HandoverItem))
    await presses(going, "handover.show:1:2026")
    await going.tap("✅ Xác nhận đã bàn giao")
    assert handing.list_given() == {"criteria", "contacts", "pennant"}


# -- rules of the list ------------------------------------------------------------------------


def test_the_incoming_head_confirms_last_and_each_confirmation_counts_once(flat):
    handing = Handing(flat).store_checklist(ticked=["pennant"])
    version = handing.row.version
    with pytest.raises(HandoverOpen):
        handing.by(act.confirm_taken, version, who="Kho bạc")
    for verb, who in ((act.confirm_given, "Cục Thuế"), (act.confirm_taken, "Kho bạc")):
        with pytest.raises(HandoverChanged):
            handing.by(verb, version - 1, who=who)
        handing.by(verb, version, who=who)
        handing.by(verb, version, who=who)

    (body,) = (entry.body for entry in flat.rows(RecordEntry, kind="handover"))
    assert len(flat.rows(Letter, kind="handover-given")) == 1
    assert len(flat.rows(StepDone)) == 1
    assert "nhật ký" in checked(flat).lower()
    assert '"incoming":"thanh-hoa-kho-bac' in body
    assert (
        serialize_canonically({"code": "pennant", "given": True, "note": "", "title": ""}) in body
    )


def test_a_paper_that_is_made_after_her_confirmation_does_not_enter_the_list(flat):
    handing = Handing(flat)
    handing.by(act.confirm_given, handing.row.version)
    PeriodDriver(flat).submit_all()

    lines = flat.do(lambda s: list_handover_lines(s, s.get_one(Handover, handing.id)))

    assert [line.code for line in lines] == ["criteria", "contacts"]


def test_each_unit_confirms_for_itself_only(flat):
    handing = Handing(flat)
    version = handing.row.version
    for who in ("Kho bạc", "Bảo hiểm"):
        with pytest.raises(NotForYou):
            handing.by(act.confirm_given, version, who=who)
    for who in ("Cục Thuế", "Bảo hiểm"):
        with pytest.raises(NotForYou):
            handing.by(act.confirm_taken, version, who=who)
    other = SessionDriver(flat, cluster=OTHER_CLUSTER, head="Liên minh")
    with pytest.raises(NotYourCluster):
        flat.do(lambda s: load_handover(s, other.actor(s, "Liên minh"), handing.id))


def test_a_person_who_speaks_for_both_units_gives_and_takes(flat):
    handing = Handing(flat)

    terms = {"cluster_id": handing.row.cluster_id, "unit_id": handing.row.incoming_id}
    terms |= {"role": Role.OFFICER, "from_on": get_local_date(flat.clock())}

    def work(session):
        person = handing.sitting.actor(session, "Cục Thuế").person_id
        session.add(Mandate(person_id=person, **terms))

    flat.do(work)
    handing.by(act.confirm_given, handing.row.version)
    handing.by(act.confirm_taken, handing.row.version)

    assert handing.row.incoming_at is not None


def test_two_confirmations_at_one_moment_store_one_list(pg_flat):
    handing = Handing(pg_flat)
    give = handing.doing(act.confirm_given, handing.row.version)

    assert together(pg_flat, give, give) is None
    assert len(pg_flat.rows(HandoverItem)) == 2


def test_the_handover_is_a_duty_of_the_unit_whose_turn_it_is(flat):
    handing = Handing(flat).new_year()
    tax, treasury = handing.row.outgoing_id, handing.row.incoming_id
    assert handing.owes() == {tax}
    handing.by(act.confirm_given, handing.row.version)
    assert handing.owes() == {treasury}
    handing.by(act.confirm_taken, handing.row.version, who="Kho bạc")
    assert handing.owes() == set()
    assert handing.is_done()


def test_a_second_election_does_not_begin_the_list_anew(flat):
    handing = Handing(flat)
    handing.by(act.confirm_given, handing.row.version)
    motion = handing.sitting.elected(MotionKind.HEAD, "Ngân hàng")
    days = (date(2027, 6, 1), date(2027, 12, 31))
    handing.sitting.records(motion, days, shorten=True)

    assert len(flat.rows(Handover)) == 1
    assert handing.list_given() == {"criteria", "contacts"}
    assert days > USUAL
