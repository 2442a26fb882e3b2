"""The papers of a meeting that was written up carry its day, and no time of entry as its own."""

import re
from dataclasses import replace
from datetime import timedelta

from models.people.tables import Person
from models.pledges.actions.agreement import record_paper_signature
from models.pledges.tables import Agreement, AgreementWord
from models.scoring.tables import Sheet
from models.voting.actions.counting import number_count_minutes
from models.voting.queries.outcome.minutes import count_minutes
from models.voting.queries.rolls.past_votes import list_past_votes
from models.voting.rules.motion import VotingForm
from models.voting.rules.write_up import HallMatter, HallVote, PointChange, StatedHonour, Way
from models.voting.tables import Motion, PaperCount
from tests.documents.minutes.minutes_helpers import split_annex, words
from tests.documents.papers import VI
from tests.documents.rendering_helpers import render_count_minutes_docx
from tests.meetings.meetings import STARTS
from tests.scoring.score_table.correcting_helpers import show
from tests.voting.deciding.deciding_helpers import order_vote
from tests.voting.write_up.telling_helpers import RECORD, UNANIMOUS_CONFERENCE, Teller
from tests.voting.write_up.write_up_helpers import ENTERED, PAGE, PastConference

AFTERNOON = STARTS + timedelta(hours=7)
BEGUN = "Thời gian bắt đầu: 08:00, ngày 15 tháng 12 năm 2026."


async def read_minutes(head, meeting_id):
    """Return the minutes with their annex."""
    await show(head, f"rollcall.minutes:{meeting_id}:1")
    return "\n".join(split_annex(head.files[-2][1]))


def read_count_minutes(conference):
    session_id = conference.session_id

    def load(session):
        head = conference.actor(session, conference.head)
        paper_id = number_count_minutes(session, head, session_id, conference.stage.clock())
        return count_minutes(session, head, paper_id)

    return "\n".join(split_annex(render_count_minutes_docx(conference.stage.do(load), VI)))


async def test_a_write_up_of_the_same_afternoon_prints_only_the_start(stage):
    head = await stage.head()
    conference = PastConference(stage, at=AFTERNOON)
    draft = conference.draft(slips={"deputy": {"yes": 6, "no": 1}})
    conference.send(replace(draft, ways={**draft.ways, HallMatter.DEPUTY: Way.SLIPS}))
    stage.clock.advance(timedelta(minutes=50))
    conference.confirm()

    minutes = await read_minutes(head, conference.id)
    counted = read_count_minutes(conference)

    assert BEGUN in minutes
    assert re.findall(r"\d\d:\d\d", minutes) == ["08:00"]
    assert "ghi lại sau khi họp, vào ngày 15/12/2026." in minutes
    assert "Ngày họp: 15/12/2026." in counted
    assert re.findall(r"\S+ \S+ \d\d:\d\d", counted) == ["xong lúc 15:50"]
    assert "Số liệu phiếu giấy được ghi lại sau cuộc họp" in counted
    assert "có mặt: 7; phiếu hợp lệ: 7;" in counted

    [slips] = stage.rows(Motion, form=VotingForm.PAPER)
    await show(head, f"results.show:{slips.id}")
    assert "Đơn vị xác nhận số liệu:" in head.card
    assert re.findall("phát ra|thu về", minutes + counted + head.card) == []


def test_whoever_confirms_the_slips_is_not_named_as_their_teller(flat):
    conference = PastConference(flat)
    draft = conference.draft(slips={"deputy": {"yes": 6, "no": 1}})
    conference.record(replace(draft, ways={**draft.ways, HallMatter.DEPUTY: Way.SLIPS}))
    counts = flat.rows(PaperCount)
    [other] = [count for count in counts if count.unit_id != conference.units[0]]
    [confirmer] = flat.rows(Person, id=other.person_id)
    unit = conference.names[conference.units.index(other.unit_id)]

    counted = read_count_minutes(conference)
    past_votes = flat.do(lambda session: list_past_votes(session, 1, other.unit_id, 0, ENTERED))

    [confirmers] = re.findall(r"Đơn vị xác nhận số liệu phiếu giấy: (.*)\.", counted)
    assert confirmers.split("; ") == [conference.names[0], unit]
    assert confirmer.name not in counted
    assert re.findall("(?i)người kiểm phiếu", counted) == ["NGƯỜI KIỂM PHIẾU"] * 2
    assert {(vote.has_witnessed, vote.has_counted) for vote in past_votes} == {(True, False)}


async def test_seven_slips_of_eight_units_are_not_printed_as_eight_ballots(stage):
    head = await stage.head()
    conference = PastConference(stage)
    first = conference.draft()
    honour = first.honours[0]
    slips = {HallVote(HallMatter.HONOURS, honour).key: {"yes": 6, "no": 1}}
    ways = {**first.ways, HallMatter.HONOURS: Way.SLIPS}
    conference.record(conference.draft(honours=(honour,), slips=slips, ways=ways))

    minutes = await read_minutes(head, conference.id)
    await show(head, "dossier.draft:1:2026:report")

    assert "6 phiếu đồng ý, đạt 75% trên tổng số 8 đơn vị có quyền biểu quyết (" in minutes
    assert "7/8 đơn vị đồng ý, đạt 87,5% trên tổng số 8 đơn vị có quyền biểu quyết (" in minutes
    assert "/8 phiếu" not in minutes
    assert "(6/8 đơn vị đồng ý)" in words(head.files[-1][1])


async def test_the_minutes_say_of_an_absence_only_what_she_has_told(stage):
    head = await stage.head()
    conference = PastConference(stage)
    await conference.wait()
    teller = Teller(head)
    first, venue, _, *rest = UNANIMOUS_CONFERENCE
    await teller.tell(first, venue, "Bảo hiểm có phép, Dự trữ", *rest)
    assert re.findall(r"(Bảo hiểm|Dự trữ)[^,\n]* \(có lý do\)", teller.text) == ["Bảo hiểm"]
    await teller.tell(f"[{RECORD}]")
    conference.confirm()

    minutes = await read_minutes(head, conference.id)

    assert f"Vắng mặt: {conference.names[6]}; {conference.names[7]} (có lý do)." in minutes


async def test_a_later_write_up_keeps_the_changed_points_and_the_meetings_day(either_stage):
    stage = either_stage
    head = await stage.head()
    conference = PastConference(stage)
    [sheet] = stage.rows(Sheet, unit_id=conference.units[6])
    change = PointChange(sheet.id, "I.1.1", "90", "Thiếu minh chứng")
    conference.record(conference.draft(changes=(change,)))

    minutes = await read_minutes(head, conference.id)
    await show(head, f"agreement.paper:{stage.rows(Agreement)[0].id}:docx")
    agreement = words(head.files[-1][1])

    assert BEGUN in minutes
    assert "ghi lại sau khi họp, vào ngày 18/12/2026." in minutes
    assert "\n94\n90\nThiếu minh chứng\n" in minutes.partition("ĐIỀU CHỈNH ĐIỂM TẠI CUỘC HỌP")[2]
    assert "Hôm nay, ngày 15 tháng 12 năm 2026, tại Hội trường tầng 2," in agreement


async def test_neither_a_codes_holder_nor_the_witness_is_listed_as_attending(stage):
    head = await stage.head()
    conference = PastConference(stage)
    conference.record()

    minutes = await read_minutes(head, conference.id)

    assert re.findall(r"- Đại diện (.*)\.", minutes) == [*conference.names[1:7]]


async def test_both_offices_that_were_agreed_without_a_vote_are_named(stage):
    head = await stage.head()
    conference = PastConference(stage)

    minutes = await read_minutes(head, conference.record(conference.draft(Way.AGREED)))

    named = re.findall(r"(.*) đảm nhận nhiệm vụ (.*) năm 2027, không qua bầu cử", minutes)
    assert named == [(conference.names[2], "Cụm trưởng"), (conference.names[3], "Cụm phó")]


def test_a_page_that_is_sent_after_the_write_up_signs_only_for_those_present(flat):
    conference = PastConference(flat)
    conference.record(conference.draft(page=None))

    conference.by(record_paper_signature, flat.rows(Agreement)[0].id, 0, *PAGE)

    assert {word.unit_id for word in flat.rows(AgreementWord)} == {*conference.units[:7]}


async def test_the_minutes_count_a_page_that_came_after_the_closing(stage):
    head = await stage.head()
    conference = PastConference(stage)
    conference.record(conference.draft(page=None))
    before = await read_minutes(head, conference.id)
    stage.clock.advance(timedelta(days=1))

    conference.by(record_paper_signature, stage.rows(Agreement)[0].id, 0, *PAGE)
    conference.by(record_paper_signature, stage.rows(Agreement)[0].id, conference.units[7], *PAGE)

    minutes = await read_minutes(head, conference.id)
    assert "Chưa ghi nhận chữ ký nào" in before
    assert "- Hoàn thành nhiệm vụ được giao\n- Giữ gìn đoàn kết\n7/8 đơn vị đã ký" in minutes
    assert "Trang chữ ký được ghi nhận ngày 19/12/2026." in minutes


async def test_a_unit_that_did_not_sign_the_halls_page_is_not_counted_later(stage):
    head = await stage.head()
    conference = PastConference(stage)
    conference.record(conference.draft(unsigned=(conference.units[6],)))
    stage.clock.advance(timedelta(days=1))

    conference.by(record_paper_signature, stage.rows(Agreement)[0].id, conference.units[6], *PAGE)

    assert "6/8 đơn vị đã ký" in await read_minutes(head, conference.id)


async def test_a_remote_vote_between_the_meeting_and_its_write_up_is_a_dated_note(stage):
    head = await stage.head()
    conference = PastConference(stage, at=ENTERED - timedelta(days=1))
    await order_vote(head, "Thông qua", "Mở biểu quyết")
    [motion] = stage.rows(Motion)
    conference.votes.cast_all(motion.id, *["yes"] * 8)
    conference.votes.close_early(motion.id, who=conference.head)
    stage.clock.set(ENTERED)
    conference.record(conference.draft(ways={HallMatter.HEAD: Way.AGREED}))

    meeting, _, note = (await read_minutes(head, conference.id)).partition("GHI CHÚ SAU CUỘC HỌP")

    assert "8/8 đơn vị đồng ý" not in meeting
    assert note.count("8/8 đơn vị đồng ý") == 1
    assert "17/12/2026" in note


async def test_a_majority_of_those_present_is_one_round_and_lowers_no_rule(stage):
    head = await stage.head()
    conference = PastConference(stage)
    conference.record(conference.draft_contest())

    papers = (await read_minutes(head, conference.id), read_count_minutes(conference))

    for paper in papers:
        assert "Kết quả tính theo đa số đơn vị có mặt" in paper
        assert re.findall("thấp hơn|[Vv]òng", paper) == []


async def test_corrected_papers_give_the_right_facts_and_no_second_vote(stage):
    head = await stage.head()
    conference = PastConference(stage)
    first = conference.draft(absent=())
    conference.record(first)
    read_count_minutes(conference)
    stage.clock.advance(timedelta(days=1))
    nominees = {**first.nominees, HallMatter.DEPUTY: conference.units[6:7]}
    conference.record(conference.draft(nominees=nominees, honours=first.honours[:3]))
    conference.object(7, "Đơn vị tôi có dự")

    minutes = await read_minutes(head, conference.id)
    counted = read_count_minutes(conference)

    assert "vào ngày 18/12/2026. Đã đính chính ngày 19/12/2026. Đơn vị xác nhận:" in minutes
    assert "không nhất trí với nội dung ghi lại: “Đơn vị tôi có dự”." in minutes
    assert re.findall(r"(\d/8) đơn vị đã ký", minutes) == ["7/8"]
    assert minutes.index("Cụm phó năm 2027") < minutes.index("đơn vị đã ký")
    assert re.findall("GHI CHÚ SAU|rút đề nghị|biểu quyết lại|8/8", minutes + counted) == []
    assert "biên bản này thay thế Biên bản số 01/BB" in counted


async def test_the_minutes_say_that_nobody_has_confirmed_what_was_agreed(stage):
    head = await stage.head()
    conference = PastConference(stage)
    conference.send(conference.draft(Way.AGREED))

    conference.let_days_pass(6)

    assert "Không có đơn vị nào khác xác nhận." in await read_minutes(head, conference.id)


async def test_a_stored_agreement_gets_a_new_edition_with_the_corrected_venue(stage):
    head = await stage.head()
    conference = PastConference(stage)
    conference.record(conference.draft(ways={}, absent=()))

    conference.record(conference.draft(ways={}, absent=(), place="Phòng họp số 1"))

    await show(head, f"agreement.paper:{stage.rows(Agreement)[0].id}:docx")
    assert "tại Phòng họp số 1," in words(head.files[-1][1])


async def test_the_dossier_proposes_only_the_honours_of_the_corrected_write_up(stage):
    head = await stage.head()
    conference = PastConference(stage)
    first = conference.draft_contest()
    conference.record(first)
    second = StatedHonour(conference.units[1], "Giấy khen của Giám đốc Sở")
    conference.record(conference.draft_contest(honours=(*first.honours[:3], second)))

    await show(head, "dossier.draft:1:2026:submission")

    letter = words(head.files[-1][1])
    assert [letter.count(name) for name in conference.names[1:5]] == [2, 1, 1, 0]
    assert "Giấy khen của Giám đốc Sở" in letter
