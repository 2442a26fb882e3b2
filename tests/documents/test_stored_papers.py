"""Signed, numbered and sent papers come back byte for byte, whatever happens afterwards."""

from datetime import UTC, date, datetime, timedelta
from hashlib import sha256

import pytest
from sqlalchemy import update

from bot.backups.create import back_up
from bot.backups.restore import restore_backup
from bot.files.store import Store
from bot.sending import paper_rendering
from handlers.documents.archives import pack_zip
from models.honours.actions import honours
from models.honours.tables import HonourProposal
from models.people.tables import Person, UnitName
from models.pledges.tables import Agreement
from models.practices import actions as practice
from models.schema import list_known_files
from models.shared.issued_papers import PaperEdition, PaperFile, record_rendering
from models.voting.actions import open_votes
from tests.bot.backups.backup_helpers import config_of, rows_of, unheard
from tests.documents.dossier.cluster_report_helpers import TOLD
from tests.documents.sample_files import picture
from tests.documents.stored_papers_helpers import decided_year
from tests.documents.years import by_number, forget_editions, read_text
from tests.honours.honours_helpers import MERIT, PROVINCE
from tests.pledges.agreement_helpers import put_up

REDRAWN = "Bản lập lại ngày"
OWN_PARTS = (
    " III. TỒN TẠI, HẠN CHẾ VÀ NGUYÊN NHÂN 1. Tồn tại, hạn chế 2. Nguyên nhân"
    " IV. PHƯƠNG HƯỚNG, NHIỆM VỤ THỜI GIAN TỚI"
)
AGREEMENT = "agreement.paper:1:pdf"


async def sign_agreement(stage):
    head = await put_up(stage)
    await head.tap_data("agreement.unit:1:0")
    await head.send_photo(picture())
    return head


def overwrite_names(stage):
    """Rename every unit without a history, as a roster file without former names does."""
    stage.do(lambda s: s.execute(update(UnitName).values(name=UnitName.name + " MỚI")).rowcount)


def without_minutes(dossier):
    """The meeting's minutes print the record's last entry, and sending adds one."""
    return by_number(dossier) | {4: None}


def list_dossiers(stage):
    return [row.number for row in stage.rows(PaperEdition) if row.subject.startswith("dossier")]


async def test_hashes_survive_a_rename_a_merger_and_a_change_of_head(either_stage, record_property):
    year = await decided_year(either_stage)
    await sign_agreement(either_stage)
    await year.send()

    async def hash_papers(when):
        payloads = ("", "results.docx:1", "results.pdf:1", AGREEMENT, "agreement.paper:1:docx")
        hashes = [sha256(await year.download(payload)).hexdigest() for payload in payloads]
        record_property(when, hashes[0])
        return hashes

    sent = await hash_papers("sent")
    year.rename()
    overwrite_names(either_stage)
    assert await hash_papers("renamed") == sent
    year.merge()
    assert await hash_papers("merged") == sent
    await year.hand_over()
    await either_stage.restart()
    assert await hash_papers("handed over") == sent

    files = by_number(await year.download())
    assert sorted(files) == list(range(7))
    assert sha256(files[5]).hexdigest() == sent[1]
    assert not any(REDRAWN in read_text(file) for file in files.values())


async def test_the_dossier_keeps_the_files_that_were_downloaded_for_signing(either_stage):
    stage, year = either_stage, await decided_year(either_stage)
    signed = await year.download(f"dossier.download:{year.key}")
    await stage.later(days=4)
    assert await year.download(f"dossier.download:{year.key}") == signed, "nothing has changed"
    year.by(practice.share_practice, year.cluster_id, TOLD)
    await year.send()

    assert await year.download() == signed
    assert "Đã gửi ngày 15/11/2026" in year.phone.card
    assert "Bản số 1 ngày 11/11/2026: lưu nguyên bản" in year.phone.card

    year.propose("Thống kê", MERIT)
    correction = await year.download(f"dossier.download:{year.key}")
    await stage.later(days=1)
    await year.act(f"dossier.corrected:{year.key}:2")
    assert await year.download() == correction
    assert "thay thế Tờ trình ngày 11/11/2026" in read_text(by_number(correction)[1])


async def test_a_download_that_a_decision_has_overtaken_is_not_kept_and_the_head_is_told(stage):
    year, warning = await decided_year(stage), "Hồ sơ đã thay đổi sau lần tải"
    await year.download(f"dossier.download:{year.key}")
    await year.act(f"honours.sending:{year.key}")
    assert warning not in year.phone.card
    year.propose("Thống kê", MERIT)
    await year.act(f"honours.sending:{year.key}")
    assert warning in year.phone.card
    await year.send()

    assert "Thống kê" in read_text(by_number(await year.download())[1])


def test_an_archive_has_the_same_bytes_on_every_machine_and_day():
    assert (
        sha256(pack_zip([("a.pdf", b"a"), ("b.docx", b"b")])).hexdigest()[:16] == "28eb2eac46bb4e8a"
    )


@pytest.mark.parametrize("step", ["render_file_from_wording", "record_rendering"])
async def test_a_failure_before_the_bytes_are_kept_loses_nothing(stage, monkeypatch, step):
    year = await decided_year(stage)
    draft = await year.download()

    def fail(*_args, **_named):
        raise OSError

    with monkeypatch.context() as patch:
        patch.setattr(paper_rendering, step, fail)
        await year.send()
        received = len(year.phone.files)
        await year.act(f"dossier.zip:{year.key}")
    assert len(year.phone.files) == received, "nothing leaves that is not kept"
    assert stage.rows(PaperFile, sha256="")

    overwrite_names(stage)
    stage.clock.advance(timedelta(days=3))
    await stage.restart()
    assert not stage.rows(PaperFile, sha256="")
    assert without_minutes(await year.download()) == without_minutes(draft)


async def test_the_first_rendering_stays_through_sweep_backup_and_restore(either_stage, tmp_path):
    stage, path = either_stage, tmp_path / "backup.tar"
    await (await decided_year(stage)).send()
    rows, late = stage.rows(PaperFile), stage.store.put(b"rendered by a slower process")

    assert stage.do(lambda s: record_rendering(s, rows[0].id, late)) == rows[0].sha256
    assert stage.store.sweep(stage.do(list_known_files), datetime(2100, 1, 1, tzinfo=UTC)) == 1
    back_up(config_of(stage), stage.database, path, unheard)
    there = config_of(stage, tmp_path / "there")
    restore_backup(there, path, stage.clock(), unheard)

    assert rows_of(there.database_url)["paperfile"] == rows_of(stage.url)["paperfile"]
    assert all(Store(there.files_dir).get(x.sha256) == stage.store.get(x.sha256) for x in rows)


@pytest.mark.by_page_too
async def test_a_correction_is_a_new_edition_that_names_the_old_one(stage):
    year = await decided_year(stage)
    head = year.phone
    await year.send()
    await year.send()
    rows = stage.rows(PaperFile, subject=f"dossier:{year.key}")
    first = pack_zip((row.name, stage.store.get(row.sha256)) for row in rows)
    await stage.later(days=2)
    year.propose("Thống kê", MERIT)
    await year.act(f"dossier.show:{year.key}")

    await head.tap("Đính chính hồ sơ")
    await head.tap("Tải dự thảo")
    preview = head.files[-1][1]
    await head.tap("Đã gửi bản đính chính")
    assert list_dossiers(stage) == [1], "it asks first"
    await head.tap("Ghi nhận bản số 2")
    assert list_dossiers(stage) == [1, 2]
    await year.act(f"dossier.corrected:{year.key}:2")
    second = by_number(await year.download())

    assert list_dossiers(stage) == [1, 2]
    assert without_minutes(head.files[-1][1]) == without_minutes(preview)
    assert "Bản số 2, thay thế bản số 1 ngày 11/11/2026" in read_text(second[0])
    assert "thay thế Tờ trình ngày 11/11/2026" in read_text(second[1])
    assert "Thống kê" in read_text(second[1])
    await head.tap("Bản số 1")
    assert head.files[-1][1] == first


async def test_only_the_head_corrects_and_only_what_was_sent(stage):
    year, member = await decided_year(stage), await stage.joins("Kho bạc")
    await year.act(f"dossier.corrected:{year.key}:1")
    await year.act(f"honours.sent:{year.key}", member)
    assert list_dossiers(stage) == []

    await year.send()
    for payload in ("corrected:{}:2", "zip:{}:1"):
        await year.act(f"dossier.{payload.format(year.key)}", member)
    assert list_dossiers(stage) == [1]
    assert not member.files


async def test_taking_a_sending_back_keeps_its_edition(stage):
    year = await decided_year(stage)
    await year.send()
    first = await year.download()
    await year.act(f"dossier.unsent:{year.key}")
    await stage.later(days=1)
    await year.send()

    assert "thay thế" not in read_text(by_number(await year.download())[1])
    assert "Bản số 1 ngày 11/11/2026: không gửi" in year.phone.card
    assert "Báo cáo tổng kết · ⚠️ Chưa xong lúc gửi" in year.phone.card
    assert await year.download(f"dossier.zip:{year.key}:1") == first


@pytest.mark.parametrize("by_job", [False, True])
async def test_older_papers_are_redrawn_as_of_their_day_and_say_so(stage, by_job):
    year = await decided_year(stage)
    await sign_agreement(stage)
    await year.send()

    async def read_papers():
        files = [*by_number(await year.download()).values(), await year.download(AGREEMENT)]
        return [read_text(file) for file in files]

    originals = await read_papers()
    forget_editions(stage)
    year.rename()
    year.by(practice.share_practice, year.cluster_id, TOLD)
    year.by(honours.withdraw_proposal, stage.rows(HonourProposal)[0].id, "đơn vị xin rút đề nghị")
    year.propose("Thống kê", MERIT)
    year.merge()
    await year.hand_over()
    if by_job:
        await stage.app.papers.load_backlog()
        await stage.later(seconds=1)
        overwrite_names(stage)
    redrawn = await read_papers()

    note = f" {REDRAWN} 08/01/2027 theo dữ liệu ngày 11/11/2026; có thể khác bản gốc."
    assert all(note in text for text in redrawn)
    # The versions that stored no dossier did not ask for the report's own parts.
    as_then = [text.replace(OWN_PARTS, "") for text in originals]
    assert [text.replace(note, "") for text in redrawn] == as_then


@pytest.mark.parametrize("first", [date(2026, 12, 28), date(2027, 1, 8)])
async def test_the_years_head_signs_its_papers_after_the_handover(stage, first):
    year = await decided_year(stage)
    old, new = (year.voter(unit)[0].name for unit in ("Cục Thuế", "Kho bạc"))
    await year.hand_over(first)
    files = by_number(await year.download())

    for number in (1, 2, 3, 6):
        assert old in read_text(files[number])
        assert "Cục trưởng, Cục Thuế Thanh Hóa" in read_text(files[number])
    assert new not in read_text(files[1])


async def test_a_cancelled_vote_leaves_no_minutes_to_be_numbered(stage):
    year = await decided_year(stage)
    await stage.later(minutes=1)
    year.by(open_votes.void_vote, year.votes("Hải quan", PROVINCE, 1, cast=1), "mở nhầm nội dung")
    await year.act(f"dossier.show:{year.key}")
    assert "Biên bản kiểm phiếu · ✅" in year.phone.card

    year.voted("Hải quan", PROVINCE)
    await year.act(f"dossier.show:{year.key}")
    assert "Chưa cấp số" in year.phone.card
    second = await year.download(f"results.number:{year.id}")
    assert "bổ sung Biên bản số 01/BB-CTĐ10 ngày 11/11/2026" in read_text(second)


async def test_a_late_signature_makes_a_new_edition_of_the_agreement(stage):
    head = await put_up(stage)
    await head.tap_data("agreement.unit:1:2")
    await head.send_photo(picture())
    assert not stage.rows(PaperEdition), "the others are still signing"

    stage.clock.advance(stage.rows(Agreement)[0].sign_by - stage.clock())
    await stage.later(minutes=1)
    assert [row.redrawn for row in stage.rows(PaperEdition)] == [False]
    await head.tap_data(AGREEMENT)
    first = head.files[-1]
    await head.tap_data("agreement.unit:1:0")
    await head.send_photo(picture())
    await head.tap_data(AGREEMENT)

    assert "Bản số 2, thay thế bản số 1" in read_text(head.files[-1][1])
    await head.tap("Bản trước")
    assert head.files[-1] == first


async def test_a_stored_paper_is_in_the_clusters_language(stage):
    year = await decided_year(stage)
    stage.do(lambda session: session.execute(update(Person).values(locale="en")).rowcount)
    await year.send()

    assert "TỜ TRÌNH" in read_text(by_number(await year.download())[1])


async def test_a_passed_vote_without_a_proposal_is_pointed_out(stage):
    year = await decided_year(stage)
    note = "không đề nghị trong hồ sơ này: Cục Thống kê Thanh Hóa (Bằng khen"
    assert note in read_text(by_number(await year.download())[6])
    await year.phone.tap("Đã gửi hồ sơ")
    assert note in year.phone.card

    year.propose("Thống kê", MERIT)
    assert "không đề nghị" not in read_text(by_number(await year.download())[6])
