"""Papers stay true when a score and a name are corrected after the dossier has gone."""

import re
from datetime import timedelta
from io import BytesIO
from zipfile import ZipFile

import pytest
from sqlalchemy import update

from models.elections.actions.handover import confirm_given, confirm_taken
from models.honours.tables import HonourProposal
from models.meetings.actions import rollcall
from models.people.rules.unit_change import ChangeKind, UnitRequest
from models.people.tables import UnitName
from models.scoring.actions import stage_changes as steps
from models.shared.dates import get_local_date
from models.shared.issued_papers import PaperEdition, PaperFile
from models.voting.actions.score_table_votes import publish_table
from models.voting.actions.units.membership import change_units
from models.voting.tables import Motion
from tests.documents.minutes.minutes_helpers import split_annex
from tests.documents.papers import text_of
from tests.documents.plain_papers_helpers import find_software_words
from tests.documents.years import read_text
from tests.elections.handover_helpers import Handing
from tests.honours.honours_helpers import FLAG
from tests.late_starter.late_starter_helpers import read_word
from tests.record.record_helpers import checked
from tests.scoring.score_table.correcting_helpers import (
    DEPUTY,
    REASON,
    Counted,
    ask_from_table,
    confirm,
    go_home,
    show,
)
from tests.voting.corrections.repair_helpers import YES, close, elect, pass_honours
from tests.voting.corrections.table_votes_helpers import Review

NAME = "Kho bạc Nhà nước khu vực"
UNNUMBERED = "Còn thiếu 1 biên bản kiểm phiếu vì chưa cấp số."
CORRECTED = f"được điều chỉnh từ 99 thành 90. Lý do: {REASON}."


async def read_dossier(head, review, number):
    """Return the bodies of an edition's papers, in their order, without the table of contents."""
    await show(head, f"dossier.zip:{review.cluster_id}:2026:{number}")
    archive = ZipFile(BytesIO(head.files[-1][1]))
    return [
        text_of(archive.read(name)) if name.endswith(".pdf") else split_annex(archive.read(name))[0]
        for name in archive.namelist()[1:]
    ]


async def test_every_paper_says_what_was_corrected_after_the_meeting(stage):
    head, deputy = await stage.head(), await stage.joins(DEPUTY)
    review = Review(stage)
    key = f"{review.cluster_id}:2026"
    review.lock()
    review.decide(review.open_vote())
    review.voted("Hải quan", FLAG)
    review.by(publish_table, review.period_id)
    review.by(rollcall.end_meeting, review.meeting.id)
    await stage.settle()  # it may stop at a batch of outdated letters; `show` sends the rest
    await show(head, f"dossier.number:{key}")
    await show(head, f"honours.sent:{key}")
    sent = await read_dossier(head, review, 1)
    stored = {row.id: row.sha256 for row in stage.rows(PaperFile) if row.sha256}
    assert [paper for paper in sent if "đính chính" in paper or "SAU CUỘC HỌP" in paper] == []

    stage.clock.advance(timedelta(days=1))
    await ask_from_table(head, review.period_id)
    await confirm(deputy)
    await show(head, f"rollcall.minutes:{review.meeting.id}")
    held, unvoted = split_annex(head.files[-2][1])[0].split("\nGHI CHÚ SAU CUỘC HỌP\n")
    assert "CHƯA ĐƯỢC THÔNG QUA" not in held
    assert "chưa được thông qua lại" not in held
    assert "chưa được thông qua lại" in unvoted
    await Counted(head).tap(await go_home(head), "Mở bỏ phiếu")
    review.decide(stage.rows(Motion)[-1].id)
    review.by(publish_table, review.period_id)
    names = update(UnitName).filter_by(unit_id=review.unit("Kho bạc"))
    stage.do(lambda session: session.execute(names.values(name=NAME)).rowcount)
    await show(head, f"dossier.number:{key}")
    await show(head, f"dossier.corrected:{key}:2")
    papers = await read_dossier(head, review, 2)
    submission, _, scores, minutes, first_count, second_count, _ = papers

    meeting, note = minutes.split("\nGHI CHÚ SAU CUỘC HỌP\n")
    assert "điểm tại thời điểm kết thúc cuộc họp" in meeting
    points = re.compile(r"\b(?:1\.000|[0-9]{3})\b")
    assert points.findall(meeting) == points.findall(sent[3]) != []
    assert meeting.count("thống nhất thông qua bảng điểm") == 1
    assert "\n2. Cụm thi đua số 10 thống nhất đề nghị tặng" in meeting
    assert CORRECTED not in meeting
    assert "./." not in meeting
    correction, vote, totals, replacement = note.splitlines()[:4]
    assert f"{CORRECTED} Người xác nhận: " in correction
    assert "(hạng 1)" in totals
    assert set(points.findall(totals)) - set(points.findall(meeting))
    assert "chưa được thông qua lại" not in totals
    assert "lấy biểu quyết" in vote
    assert "8/8 đơn vị đồng ý" in vote
    assert "đính chính và thay thế biên bản cùng số trong hồ sơ ngày" in replacement
    assert replacement.endswith("./.")

    assert "Sau lần biểu quyết này, bảng điểm đã được điều chỉnh" in first_count
    assert "có mặt: 8" in first_count
    assert "từ xa" not in first_count
    assert "lập lần đầu lúc" in first_count
    assert "đính chính và thay thế bản đã lập trước đó của Biên bản số 01/BB" in first_count
    assert "Đây là bảng điểm đã điều chỉnh" in second_count
    assert f"Lý do: {REASON}." in second_count
    assert "Địa điểm: không họp tập trung, các đơn vị biểu quyết từ xa." in second_count
    assert "có mặt" not in second_count
    assert "đính chính" not in second_count

    assert f"{CORRECTED}\n- Viết lại cho đúng tên “{NAME}”.\n" in submission
    assert "Đề nghị khen thưởng theo kết quả bình xét của các đơn vị" in scores
    assert [word for paper in papers for word in find_software_words(paper)] == []

    await show(head, f"rollcall.minutes:{review.meeting.id}")
    assert replacement in split_annex(head.files[-2][1])[0]
    assert await read_dossier(head, review, 1) == sent
    assert stored.items() <= {row.id: row.sha256 for row in stage.rows(PaperFile)}.items()


@pytest.mark.parametrize("is_of_old_version", [False, True])
async def test_a_reopened_table_replaces_no_count_minutes_of_an_old_version(
    stage, is_of_old_version
):
    head, review = await stage.head(), Review(stage)
    review.lock()
    review.decide(review.open_vote())
    await show(head, f"results.number:{review.id}")
    if is_of_old_version:
        (edition,) = stage.rows(PaperEdition)
        unmarked = update(PaperEdition).values(fingerprint=edition.fingerprint.partition(";t:")[0])
        stage.do(lambda session: session.execute(unmarked).rowcount)
    await show(head, "results.docx:1")
    issued = head.files[-1][1]

    review.by(steps.ask_reopening, review.period_id, REASON)
    until = stage.clock() + timedelta(days=1)
    review.by(steps.confirm_reopening, review.period_id, until, who=DEPUTY)
    await show(head, "results.docx:1")

    assert (head.files[-1][1] == issued) is is_of_old_version
    assert (REASON in split_annex(head.files[-1][1])[0]) is not is_of_old_version


async def test_an_honour_voted_again_after_the_dossier_is_explained_in_every_paper(either_stage):
    stage = either_stage
    hall = await pass_honours(stage)
    head, third = hall.phone, stage.rows(HonourProposal, rank=3)[0]
    await close(hall)
    await show(head, "honours.sent:1:2026")
    await stage.later(days=1)
    await show(head, f"results.show:{third.motion_id}")
    await hall.tap("Biểu quyết lại", "Nhầm đơn vị", "Ngân hàng", "Mở biểu quyết lại")
    hall.votes.cast_all(hall.open_motions[0].id, *YES)
    await hall.votes.run_out(hall.open_motions[0].id)

    await show(head, "dossier.download:1:2026")
    contents = ZipFile(BytesIO(head.files[-1][1])).read("00_muc-luc.docx")
    assert UNNUMBERED in hall.text
    assert UNNUMBERED in read_word(contents)
    await hall.tap("Cấp số biên bản", "ZIP")
    assert UNNUMBERED not in hall.text
    await show(head, "dossier.corrected:1:2026:2")
    submission, _, _, minutes, _, second_count, listed = await read_dossier(head, hall.votes, 2)

    assert "Kho bạc" not in listed
    why = "Lý do: Đưa nhầm đơn vị ra biểu quyết."
    withdrawn, added = submission.split("Nội dung đính chính:\n")[1].splitlines()[:2]
    assert withdrawn == f"- Rút đề nghị tặng {third.vi} cho Kho bạc Nhà nước tỉnh. {why}"
    assert added.startswith(f"- Bổ sung đề nghị tặng {third.vi} cho Ngân hàng")
    assert added.endswith(f"theo kết quả biểu quyết ngày 17/12/2026. {why}")
    meeting, note = minutes.split("\nGHI CHÚ SAU CUỘC HỌP\n")
    assert f"Ngày 17/12/2026, rút đề nghị khen thưởng: Kho bạc Nhà nước tỉnh ({third.vi})" in note
    assert "thay cho" not in meeting
    assert "(thay cho Kho bạc Nhà nước tỉnh)" in note
    assert why in note
    assert "Địa điểm: không họp tập trung" in second_count
    assert "ngày 15/12/2026 (Biên bản kiểm phiếu số 01/BB" in second_count
    assert "có mặt" not in second_count


async def test_a_corrected_submission_names_who_was_elected_again(stage):
    hall = await pass_honours(stage)
    await elect(hall, "Kho bạc")
    await close(hall)
    await show(hall.phone, "honours.sent:1:2026")
    await show(hall.phone, f"results.show:{stage.rows(Motion)[-1].id}")
    await hall.tap("Bầu lại", "Nhầm đơn vị", "Hải quan", "Mở bầu lại")
    hall.votes.cast_all(hall.open_motions[0].id, *YES)
    await hall.votes.run_out(hall.open_motions[0].id)

    await show(hall.phone, "dossier.number:1:2026")
    await show(hall.phone, "dossier.corrected:1:2026:2")
    submission, *_, second_count, _ = await read_dossier(hall.phone, hall.votes, 2)

    assert "Cục Hải quan Thanh Hóa được bầu làm Cụm trưởng. Lý do: Đưa nhầm" in submission
    assert "Kết luận: Các đơn vị bầu Cục Hải quan" in second_count


def rename_next_day(stage, sitting, unit):
    stage.clock.advance(timedelta(days=1))
    request = UnitRequest(
        ChangeKind.RENAME,
        get_local_date(stage.clock()),
        sitting.unit(unit),
        name=NAME,
        short_name=NAME,
    )
    sitting.by(change_units, sitting.cluster_id, request)


async def test_the_dossier_gives_the_name_under_which_a_renamed_unit_was_voted_on(stage):
    head, review = await stage.head(), Review(stage)
    review.lock()
    review.voted("Kho bạc", FLAG)
    review.by(rollcall.end_meeting, review.meeting.id)
    rename_next_day(stage, review, "Kho bạc")

    await show(head, f"dossier.number:{review.cluster_id}:2026")
    await show(head, f"honours.sent:{review.cluster_id}:2026")

    submission = (await read_dossier(head, review, 1))[0]
    assert f"{NAME}, tên khi bình xét là Kho bạc Nhà nước tỉnh" in submission
    assert "unit-renamed" in checked(stage)


async def test_handover_minutes_give_the_name_under_which_a_renamed_unit_was_elected(stage):
    head, handing = await stage.head(), Handing(stage)
    rename_next_day(stage, handing.sitting, "Kho bạc")
    handing.by(confirm_given, handing.row.version)
    handing.by(confirm_taken, handing.row.version, who=NAME)

    await show(head, "handover.minutes:1:2026")

    assert f"{NAME} (tên khi được bầu là Kho bạc Nhà nước tỉnh)" in read_text(head.files[0][1])


async def test_the_report_gives_the_name_under_which_a_renamed_unit_was_elected(stage):
    hall = await pass_honours(stage)
    await elect(hall, "Kho bạc")
    await close(hall)
    rename_next_day(stage, hall.votes, "Kho bạc")

    await show(hall.phone, "honours.sent:1:2026")

    papers = "".join(await read_dossier(hall.phone, hall.votes, 1))
    assert f"{NAME} (tên khi được bầu là Kho bạc Nhà nước tỉnh) được bầu" in papers
