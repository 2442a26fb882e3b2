"""Compare the invented facts with the read-back, the stored rows and the minutes."""

import re
from datetime import date

from bot import verify
from bot.jobs.job_turn import make_job_turn
from bot.sending.paper_rendering import load_content
from handlers.voting.conference.meeting_minutes_download import send_minutes
from models.honours.rules.honours import strip_honour_prefix
from models.honours.tables import HonourProposal
from models.meetings.tables import Meeting, Presence
from models.people.tables import Office, OfficeTerm
from models.pledges.tables import Agreement, AgreementWord
from models.record.tables import RecordEntry
from models.scoring.queries.score_table.published import list_open_places
from models.scoring.rules.stages import Stage
from models.scoring.tables import Period, ScoreChange
from models.shared.dates import convert_to_local
from models.voting.tables import Motion, OpenVote, ReviewSession
from tests.documents.minutes.minutes_helpers import split_annex
from tests.record.record_helpers import exported
from tests.voting.write_up.invented import facts as f
from tests.voting.write_up.invented.cluster import CODE

APPLIED_TABLES = (
    *(Meeting, Presence, Period, ScoreChange, Motion, OpenVote, HonourProposal, OfficeTerm),
    *(Agreement, AgreementWord, RecordEntry),
)


def dump_rows(stage):
    """Return all rows that applying a write-up would change."""
    return [[row.model_dump() for row in stage.rows(table)] for table in APPLIED_TABLES]


# -- the read-back --------------------------------------------------------------------------------


def check_read_back(text, facts):
    parts = re.split(r"^\d+\. ([^·\n]+?)(?: · |\n)", text, flags=re.MULTILINE)
    lines = dict(zip(parts[1::2], parts[2::2], strict=True))
    assert len(lines) == 10, text
    assert f"{facts.hour:%H:%M} ngày 15/12/2026" in lines["Giờ bắt đầu"]
    assert facts.place in lines["Địa điểm"]
    assert _find_units(lines["Thành phần"], facts) == facts.absent
    assert f"{len(facts.contents)} nội dung" in lines["Giao ước thi đua"]
    assert _find_units(lines["Chữ ký"].splitlines()[0], facts) == facts.absent | facts.unsigned
    for unit, total in facts.totals.items():
        assert f"{unit} {total}, hạng" in lines[f.TABLE]
    _check_verdict(lines[f.TABLE].splitlines()[0], facts, f.TABLE)

    stated = set()
    for line in lines[f.HONOURS].strip().splitlines():
        if match := re.match(r"(.+?): (.+?)\. (.*)", line):
            for honour in ((unit, match[1]) for unit in match[2].split(", ")):
                stated.add(honour)
                _check_verdict(match[3], facts, f.name_honour_vote(honour))
    assert stated == {*facts.honours}

    for office in (f.HEAD, f.DEPUTY):
        elected = re.findall(r"(\w+ \w+)(?: trúng cử|\. Thống nhất)", lines[office])
        assert [*{*elected} & {*facts.units}] == [*filter(None, [facts.find_winner(office)])]
        rounds = [vote for vote in facts.votes if vote.startswith(office)]
        for vote, line in zip(rounds, lines[office].splitlines(), strict=False):
            _check_figures(line, facts, vote)


def _find_units(text, facts):
    return {unit for unit in facts.units if unit in text}


def _check_verdict(text, facts, vote):
    if facts.get_way(vote) == f.AGREED:
        assert text.startswith("Thống nhất, không biểu quyết")
        return
    assert text.startswith("Thông qua" if facts.is_won(vote) else "Không thông qua")
    _check_figures(text, facts, vote)


def _check_figures(text, facts, vote):
    count = facts.count(vote)
    for mark in facts.list_rivals(vote) or [f.YES]:
        assert re.search(rf"{'đồng ý' if mark == f.YES else mark} {count[mark]}\b", text)
    assert ("Phiếu" in text) is (facts.get_way(vote) == f.SLIPS)
    if facts.get_way(vote) == f.HANDS and not facts.list_rivals(vote):
        dissent = {unit for unit, mark in facts.get_marks(vote).items() if mark != f.YES}
        assert _find_units(" ".join(re.findall(r"\(.*?\)", text)), facts) == dissent


# -- the rows -------------------------------------------------------------------------------------


def _find_holder(facts, matter):
    """As in a live meeting, the deputy stays beside a head who is named without a vote."""
    head, deputy = facts.find_winner(f.HEAD), facts.units[1]
    stays = matter == f.DEPUTY and facts.ways.get(f.HEAD) == f.AGREED and head not in (None, deputy)
    return facts.find_winner(matter) or (deputy if stays else None)


def check_rows(meeting, facts):
    stage = meeting.stage
    names = {meeting.unit(unit): unit for unit in facts.units}
    row = meeting.row
    assert (convert_to_local(row.starts_at).time(), row.place) == (facts.hour, facts.place)
    assert row.closed_at is not None
    assert sorted(names[stay.unit_id] for stay in stage.rows(Presence)) == sorted(facts.present)

    [period] = stage.rows(Period)
    places = stage.do(lambda session: list_open_places(session, session.get(Period, period.id)))
    assert {names[unit_id]: total for unit_id, total, _ in places} == facts.totals
    assert period.stage is Stage.PUBLISHED

    proposals = {(names[x.unit_id], strip_honour_prefix(x.vi)) for x in stage.rows(HonourProposal)}
    assert proposals == facts.proposed
    terms = [x for x in stage.rows(OfficeTerm) if x.from_on <= date(2027, 7, 1) <= x.to_on]
    for office, matter in ((Office.HEAD, f.HEAD), (Office.DEPUTY, f.DEPUTY)):
        holders = [names[term.unit_id] for term in terms if term.office is office]
        assert holders == [*filter(None, [_find_holder(facts, matter)])]

    signed = {names[word.unit_id] for word in stage.rows(AgreementWord)}
    assert signed == {*facts.present} - facts.unsigned
    _check_votes(stage, facts, names)
    verify.verify(exported(stage, code=CODE))


def _check_votes(stage, facts, names):
    """Every vote that she has stated is stored with its figures and hands, and no other."""
    standing = {row.id for row in stage.rows(ReviewSession) if row.dropped_at is None}
    marks = {f"u{unit_id}": name for unit_id, name in names.items()}
    stored = []
    for motion in (row for row in stage.rows(Motion) if row.session_id in standing):
        count = {marks.get(key, key): n for key, n in motion.result["votes"].items() if n}
        hands = {
            names[hand.unit_id]: marks.get(hand.marks[0], hand.marks[0])
            for hand in stage.rows(OpenVote, motion_id=motion.id)
        }
        subject = names.get(motion.subject.get("unit"), "")
        stored.append((subject, motion.round, count, motion.result["invalid"], hands))

    stated = []
    for vote in facts.votes:
        count = facts.count(vote)
        invalid = count.pop(f.INVALID, 0)
        hands = {} if facts.get_way(vote) == f.SLIPS else facts.get_marks(vote)
        subject = vote.partition(":")[0] if facts.get_matter(vote) == f.HONOURS else ""
        stated.append((subject, 1 + (vote == f.SECOND_ROUND), dict(count), invalid, hands))
    assert len(stored) == len(stated)
    assert [vote for vote in stored if vote not in stated] == []
    assert [vote for vote in stated if vote not in stored] == []


# -- the minutes ----------------------------------------------------------------------------------


def read_minutes(meeting):
    def load(session):
        head = meeting.actor(session, meeting.head)
        turn = make_job_turn(session, head, meeting.stage.clock())
        return send_minutes(turn, meeting.id, with_annex=True).files

    word = next(file for file in meeting.stage.do(load) if file.name.endswith(".docx"))
    return split_annex(load_content(word, meeting.stage.store))


def check_minutes(meeting, facts, *, is_corrected):
    body, annex = read_minutes(meeting)
    assert f"{facts.hour:%H:%M}, ngày 15 tháng 12 năm 2026" in body
    assert f"Địa điểm: {facts.place}." in body
    assert f"Có mặt {len(facts.present)}/{len(facts.units)} đơn vị" in body
    assert _find_units("".join(re.findall("Vắng mặt: .*", body)), facts) == facts.absent
    assert f"{len(facts.present) - len(facts.unsigned)}/{len(facts.units)} đơn vị đã ký" in body
    assert re.findall("^- (Hoàn thành chỉ tiêu.*)", body, re.MULTILINE) == [*facts.contents]
    assert ("Đã đính chính" in body + annex) is is_corrected
    assert re.findall("biểu quyết lại|bầu lại|rút đề nghị", body.lower()) == []

    rows = re.findall(r"\nXã (.+)\n(\d+)\nHoàn thành nhiệm vụ\n((?:Đề nghị.*\n)*)", body)
    assert {unit: int(total) for unit, total, _ in rows} == facts.totals
    names = (f.FLAG, f.CERTIFICATE, *f.OTHER_HONOURS)
    assert {(x, name) for x, _, cell in rows for name in names if name in cell} == facts.proposed

    results = body.partition("KẾT QUẢ BIỂU QUYẾT")[2].partition("KẾT LUẬN")[0]
    for vote in facts.votes:
        for pattern in _list_result_patterns(facts, vote):
            assert re.search(pattern, results), results
    figures = re.findall(r"đạt [\d,]+%", results)
    assert len(figures) == sum(len(facts.list_rivals(vote)) or 1 for vote in facts.votes), results
    for office in (f.HEAD, f.DEPUTY):
        title = office.removesuffix(" 2027")
        if facts.ways[office] == f.AGREED:
            assert f"Xã {facts.find_winner(office)} đảm nhận nhiệm vụ {title}" in body


def _list_result_patterns(facts, vote):
    count = facts.count(vote)
    if rivals := facts.list_rivals(vote):
        return [rf"Xã {unit}\D*\b{count[unit]}(?:/| phiếu,)" for unit in rivals]
    unit, _, honour = vote.partition(": ")
    subject = f"{honour} cho Xã {unit}" if honour else "bảng điểm"
    if vote in facts.nominees:
        subject = f"Xã {facts.nominees[vote][0]}"
    return [rf"{subject}.*\b{count[f.YES]}(?:/| phiếu(?: đồng ý)?,)"]
