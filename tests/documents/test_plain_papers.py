"""The head can sign a played year's papers unchanged, and also those of a correction."""

import json
import re
from collections import Counter
from dataclasses import replace
from datetime import date

from handlers.dossier.cluster_report_scores import describe_weakest_criteria
from handlers.toolkit.i18n import translator
from models.dossier.tables import DossierDraft
from models.meetings.actions import rollcall
from models.scoring.tables import TableVersion
from models.voting.rules.motion import MotionKind, VotingForm
from tests.documents.plain_papers_helpers import find_software_words
from tests.documents.years import Year, by_number, close_conference, read_text
from tests.honours.honours_helpers import FLAG, MERIT

OWN_PARTS = {
    "shortcomings": "Một số đơn vị gửi báo cáo chậm\nChưa nhân rộng được điển hình.",
    "causes": "Cán bộ đều kiêm nhiệm.",
    "tasks": "Phát động thi đua từ đầu năm.",
}


async def enter_details(year, **texts):
    for name, text in texts.items():
        await year.act(f"dossier.detail:{year.key}:TK:{name}")
        await year.phone.send(text)


async def read_papers(year, payload=""):
    return {n: read_text(file) for n, file in by_number(await year.download(payload)).items()}


def find_equals(stage):
    """Return the best rank that several units share, and their names in the agreed order."""
    units = json.loads(stage.rows(TableVersion)[-1].content)["units"]
    rank = min(rank for rank, count in Counter(x["rank"] for x in units).items() if count > 1)
    return rank, [unit["name"] for unit in units if unit["rank"] == rank]


async def test_no_paper_uses_the_programs_words_or_an_office_that_nobody_has(stage):
    year = await Year.play(stage)
    table_vote = year.add(MotionKind.SCORE_TABLE, VotingForm.OPEN, title="Thông qua bảng điểm")
    year.open(table_vote)
    year.cast_all(table_vote, *["yes"] * 8)
    year.close_early(table_vote)
    rank, (loser, *_, winner) = find_equals(stage)
    options = year.unit_options(loser, winner)
    run_off = year.add(
        MotionKind.CHOICE, VotingForm.OPEN, options=options, subject={"honour": FLAG}
    )
    year.open(run_off)
    year.cast_all(run_off, options[0].key, *[options[1].key] * 7)
    year.close_early(run_off)
    year.voted(loser, MERIT, form=VotingForm.SECRET)
    await year.act(f"results.number:{year.id}")
    year.by(rollcall.end_meeting, year.meeting_id)

    papers = await read_papers(year)
    papers["plan"] = read_text(await year.download(f"basis.plan:{year.key}"))

    for name, text in papers.items():
        assert find_software_words(text) == [], name
        assert "thư ký" not in text.lower(), name
    assert f"{winner} (7/8 đơn vị đồng ý)" in papers[1]
    assert f"{loser} (8/8 phiếu)" in papers[1]
    for number in (2, 3, 4, 6):
        note = f"đồng hạng {rank}, {winner} được biểu quyết chọn để đề nghị tặng Cờ thi đua"
        assert note in papers[number]
    assert papers[3].index(winner) < papers[3].index(loser)
    assert re.findall("Đề nghị tặng (Cờ|Bằng)", papers[3]) == ["Cờ", "Bằng"]


async def test_no_weak_criteria_are_named_from_fewer_than_half_of_the_units(stage, monkeypatch):
    tables = []

    def keep_table(table, _t):
        tables.append(table)
        return ""

    monkeypatch.setattr("handlers.dossier.dossier_details.describe_weakest_criteria", keep_table)
    year = await close_conference(stage)
    await year.act(f"dossier.detail:{year.key}:TK:shortcomings")

    def describe(itemised):
        table = tables[0]
        totals = [replace(row, collapsed=table.table) for row in table.rows[:-itemised]]
        mixed = replace(table, rows=(*totals, *table.rows[-itemised:]))
        return describe_weakest_criteria(mixed, translator("vi"))

    assert "/4 đơn vị chưa đạt điểm tối đa" in describe(4)
    assert describe(3) == ""


async def test_the_report_holds_the_heads_own_parts_and_what_is_known_of_movements(stage):
    year = await close_conference(stage)
    await year.act(f"dossier.detail:{year.key}:TK:shortcomings")
    assert re.search(r"Gợi ý: .*\n- .*: \d/8 đơn vị chưa đạt điểm tối đa", year.phone.card)

    await enter_details(year, **OWN_PARTS)
    report = read_text(await year.download(f"report.draft:{year.key}:TK"))

    assert (
        "III. TỒN TẠI, HẠN CHẾ VÀ NGUYÊN NHÂN 1. Tồn tại, hạn chế Một số đơn vị gửi báo cáo chậm. "
        "Chưa nhân rộng được điển hình. 2. Nguyên nhân Cán bộ đều kiêm nhiệm. "
        "IV. PHƯƠNG HƯỚNG, NHIỆM VỤ THỜI GIAN TỚI Phát động thi đua từ đầu năm."
    ) in report
    assert "các tiêu chí về phong trào thi đua: - " in report
    assert "kiêm nhiệm" not in read_text(await year.download(f"report.draft:{year.key}:SK6"))


async def test_the_submissions_screen_says_which_decree_lacks_its_subject(stage):
    year = await close_conference(stage)
    await year.act(f"dossier.paper:{year.key}:submission")
    assert "chưa ghi trích yếu của Nghị định 368/2026/NĐ-CP" in year.phone.card

    await year.phone.tap("Sửa căn cứ")
    await year.phone.enter("Quy chế hoạt động của Cụm")
    await year.act(f"dossier.paper:{year.key}:submission")
    assert "trích yếu" not in year.phone.card


async def send_numbered(stage):
    year = await close_conference(stage)
    await enter_details(year, submission_no="1", report_no="7")
    await year.send()
    return year


async def test_a_correction_takes_new_numbers_and_cites_the_old_ones(stage):
    year = await send_numbered(stage)
    await stage.later(days=2)
    await year.act(f"dossier.correct:{year.key}")
    assert "thông tin · địa danh, số tờ trình" in year.phone.card

    await enter_details(year, submission_no="01")
    assert "Số 01 đã dùng cho văn bản gửi lần trước" in year.phone.text
    for name in ("submission_no", "report_no"):
        await year.act(f"dossier.answer:{year.key}:TK:{name}:1")
    await year.act(f"dossier.corrected:{year.key}:2")
    papers = await read_papers(year)

    assert "Số: 02/TTr-CTĐ10" in papers[1]
    assert "thay thế Tờ trình số 01/TTr-CTĐ10 ngày 11/11/2026." in papers[1]
    assert "Số: 08/BC-CTĐ10" in papers[2]
    assert "thay thế Báo cáo số 07/BC-CTĐ10 ngày 11/11/2026." in papers[2]
    assert "Tờ trình số 02/TTr-CTĐ10" in papers[6]
    assert stage.rows(DossierDraft)[0].sent_numbers == {"submission_no": "02", "report_no": "08"}


async def test_a_correction_in_the_next_year_may_have_the_same_number(stage):
    year = await send_numbered(stage)
    stage.clock.advance(date(2027, 1, 5) - stage.clock().date())
    await enter_details(year, submission_no="1")
    submission = read_text(await year.download(f"dossier.draft:{year.key}:submission"))

    assert "Số: 01/TTr-CTĐ10" in submission
    assert "thay thế Tờ trình số 01/TTr-CTĐ10 ngày 11/11/2026." in submission


async def test_a_dossier_that_has_not_gone_after_all_keeps_its_numbers(stage):
    year = await send_numbered(stage)
    await year.act(f"dossier.unsent:{year.key}")
    submission = read_text(await year.download(f"dossier.draft:{year.key}:submission"))

    assert "Số: 01/TTr-CTĐ10" in submission
    assert "thay thế" not in submission
