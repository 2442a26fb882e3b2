"""A correction strikes what a write-up has entered, and applies the new version in its place."""

import json
from dataclasses import replace
from datetime import date, timedelta

import pytest

from bot import verify
from handlers.toolkit.route import pack
from models.elections.actions.succession import name_successor, withdraw_naming
from models.elections.tables import Handover
from models.honours.actions.honour_plan import set_level
from models.honours.actions.honours import (
    forward_proposals,
    propose_units,
    record_award,
    withdraw_proposal,
)
from models.honours.tables import HonourProposal
from models.meetings.tables import Invitee, Presence
from models.people.tables import Office, OfficeTerm, Person
from models.pledges.actions.agreement import publish_agreement, record_paper_signature
from models.pledges.rules.agreement import read_contents
from models.pledges.tables import Agreement, AgreementWord
from models.record.actions import append_entry
from models.record.tables import RecordEntry
from models.scoring.actions.score_table.correcting import ask_correction
from models.scoring.rules.evidence import Decision
from models.scoring.rules.stages import Stage
from models.scoring.tables import Reopening, ScoreChange
from models.voting.actions.corrections.table_corrections import confirm_correction
from models.voting.actions.write_up.rehearsal import (
    list_suggested_honours,
    plan_honours,
    rehearse_table,
)
from models.voting.queries.mending.recent_decisions import load_decisions
from models.voting.queries.write_up_plans import list_due_matters
from models.voting.refusals import (
    AttendanceOvertaken,
    ChangedSinceWriteUp,
    CorrectionTooLate,
    HeadInOffice,
    NothingCorrected,
    NothingToConfirm,
)
from models.voting.rules.motion import NO
from models.voting.rules.write_up import HallMatter, PointChange, StatedHonour, Way
from models.voting.tables import Motion, OpenVote, WriteUpState, is_set_aside
from tests.meetings.meetings import STARTS
from tests.people.units_helpers import ADD, END, Units
from tests.record.record_helpers import exported
from tests.voting.write_up.invented.checks import read_minutes
from tests.voting.write_up.telling_helpers import CORRECT
from tests.voting.write_up.test_dialogue import begin
from tests.voting.write_up.write_up_helpers import ENTERED, FLAG, FLAG_NAME, PAGE, PastConference

TABLE, HONOURS, HEAD, DEPUTY = HallMatter
JANUARY = ENTERED + timedelta(days=18)


def draft_offices(past, head=2, deputy=3, way=Way.UNANIMOUS):
    """Only the offices are decided, for the units at these places."""
    nominees = {HEAD: (past.units[head],), DEPUTY: (past.units[deputy],)}
    return past.draft(ways=dict.fromkeys(nominees, way), nominees=nominees)


def list_new_terms(stage):
    terms = (term for term in stage.rows(OfficeTerm) if term.from_on.year == 2027)
    return sorted((term.office, term.from_on, term.to_on, term.unit_id) for term in terms)


@pytest.mark.in_ci
async def test_every_line_is_corrected_and_the_record_only_grows(either_stage):
    stage = either_stage
    past = PastConference(stage)
    past.record(past.draft(absent=()))
    record = [entry.hash for entry in stage.rows(RecordEntry)]
    stage.clock.advance(timedelta(days=1))
    honours = (StatedHonour(past.units[2], FLAG_NAME),)
    corrected = past.draft(
        held_at=STARTS - timedelta(days=1),
        place="Phòng họp số 1",
        chair="Trần Thị Bình, Phó Giám đốc",
        honours=honours,
        nominees={HEAD: past.units[3:4], DEPUTY: past.units[2:3]},
        contents="1. Một nội dung khác",
    )

    past.send(corrected)
    assert len(past.proposals) == 4
    past.confirm()

    assert (past.row.starts_at, past.row.place) == (corrected.held_at, corrected.place)
    assert (past.proposals, past.table_stage) == ([*honours], Stage.PUBLISHED)
    assert past.new_offices == {Office.HEAD: past.units[3], Office.DEPUTY: past.units[2]}
    assert [row.incoming_id for row in stage.rows(Handover)] == [past.units[3]]
    assert past.sent.outcome.chair == corrected.chair
    assert [stay for stay in stage.rows(Presence) if "Nguyễn Văn An" in stay.name] == []
    [agreement] = stage.rows(Agreement, replaced_at=None)
    signed = [(word.agreement_id, word.unit_id) for word in stage.rows(AgreementWord)]
    assert sorted(signed) == [(agreement.id, unit_id) for unit_id in past.units[:7]]
    assert [*map(is_set_aside, stage.rows(Motion))] == [True] * 7 + [False] * 4

    assert [entry.hash for entry in stage.rows(RecordEntry)][: len(record)] == record
    report = verify.report(verify.verify(exported(stage)), [], [])
    [sentence] = [line for line in report if "đính chính" in line.lower()]
    assert "gạch 7 lần biểu quyết đã ghi, có xác nhận của" in sentence


def test_a_correction_needs_a_unit_that_attended_and_gains_nothing_however_long(flat):
    past = PastConference(flat)
    past.record(draft_offices(past, way=Way.AGREED))

    past.send(replace(draft_offices(past, deputy=4, way=Way.AGREED), absent=()))
    past.confirm(4)  # the new deputy is a witness, and no more
    with pytest.raises(NothingToConfirm):
        past.confirm(7)
    past.let_days_pass(7)
    assert past.new_offices[Office.DEPUTY] == past.units[3]

    past.confirm(5)
    assert past.new_offices == {Office.HEAD: past.units[2], Office.DEPUTY: past.units[4]}


def test_the_verifier_refuses_a_correction_that_strikes_a_standing_vote(flat):
    past = PastConference(flat)
    past.record(draft_offices(past))
    facts = {"held_at": STARTS.isoformat(), "struck": [past.motions[0].seal]}

    past.by(lambda session, me, now: append_entry(session, 1, 2026, "written-up", facts, now, me))

    with pytest.raises(verify.BrokenError, match="chưa được rút"):
        verify.verify(exported(flat))


def test_telling_the_recorded_version_again_only_withdraws_a_waiting_correction(flat):
    past = PastConference(flat)
    past.record(draft_offices(past))
    with pytest.raises(NothingCorrected):
        past.send(draft_offices(past))
    past.send(draft_offices(past, deputy=4))

    past.send(draft_offices(past))

    assert (past.sent.version_id, past.sent.state) == (1, WriteUpState.APPLIED)


def test_a_meeting_that_decided_nothing_is_corrected_at_once_with_its_signatures(flat):
    past = PastConference(flat)
    past.send(past.draft(ways={}, absent=(), page=None))
    past.by(record_paper_signature, flat.rows(Agreement)[0].id, 0, *PAGE)

    past.send(past.draft(ways={}, page=None))

    assert {stay.unit_id for stay in flat.rows(Presence)} == {*past.units[:7]}
    assert {word.unit_id for word in flat.rows(AgreementWord)} == {*past.units[:7]}


async def test_an_objection_stays_in_the_minutes_until_its_unit_confirms_a_later_version(stage):
    await stage.head()
    objector = await stage.joins("Bảo hiểm")
    past = PastConference(stage)
    past.record(draft_offices(past))
    past.object(7, "Đơn vị tôi có dự")

    past.record(replace(draft_offices(past), place="Phòng họp số 1"))
    body, _ = read_minutes(past)
    assert "đã không nhất trí với bản ghi trước: “Đơn vị tôi có dự”" in body

    past.record(replace(draft_offices(past), absent=()))
    await past.wait()
    await objector.tap("Đúng")
    body, _ = read_minutes(past)
    assert "Đơn vị tôi có dự" not in body


def test_an_objection_to_an_earlier_version_does_not_use_up_the_right_to_stop_one(flat):
    past = PastConference(flat)
    past.send(draft_offices(past))
    past.object()
    past.send(draft_offices(past, deputy=4))

    past.object()

    assert past.sent.state is WriteUpState.OBJECTED
    assert [objection.is_earlier for objection in past.sent.objections] == [False]


# -- scores and honours ---------------------------------------------------------------------------


def cut(past, place, points):
    return PointChange(past.way.sheet_of(past.names[place]), "I.1.1", points, "Thiếu minh chứng")


@pytest.mark.in_ci
def test_a_cut_of_the_wrong_unit_is_taken_back(flat):
    past = PastConference(flat)
    ways = {TABLE: Way.UNANIMOUS}
    past.record(past.draft(ways=ways, changes=(cut(past, 5, "90"),)))

    past.record(past.draft(ways=ways, changes=(cut(past, 6, "90"),)))

    points = {place.unit_id: place.points for place in past.sent.outcome.ranking}
    assert (points[past.units[5]], points[past.units[6]]) == (995, 990)
    assert [change.sheet_id for change in flat.rows(ScoreChange)] == [cut(past, 6, "90").sheet_id]
    assert (past.table_stage, flat.rows(Reopening)) == (Stage.PUBLISHED, [])
    verify.verify(exported(flat))


@pytest.mark.parametrize("way", [Way.HANDS, Way.LATER])
def test_a_table_that_was_not_passed_after_all_is_open_again(flat, way):
    past = PastConference(flat)
    past.record(past.draft(Way.AGREED))

    past.record(past.draft(ways={TABLE: way}, hands={TABLE: dict.fromkeys(past.units[3:7], NO)}))

    assert (past.table_stage, past.proposals, past.new_offices) == (Stage.REVIEW, [], {})
    assert flat.rows(Handover) == []
    verify.verify(exported(flat))


def test_the_questions_of_a_correction_see_the_meeting_as_before_it(flat):
    past = PastConference(flat)
    past.record(past.draft(changes=(cut(past, 1, "90"),)))
    draft = past.draft()

    def suggest(recorder):
        with rehearse_table(recorder, past.occasion, draft):
            return list_suggested_honours(plan_honours(recorder, past.occasion, draft))

    assert past.act(suggest) == draft.honours[:3]
    assert past.by(list_due_matters, past.occasion) == tuple(HallMatter)
    assert flat.do(lambda session: load_decisions(session, 1, 2026, ENTERED).votes) == ()


# -- later changes by other means -----------------------------------------------------------------


def correct_points_later(past):
    past.stage.clock.advance(timedelta(hours=1))
    change = cut(past, 6, "90")
    past.by(lambda session, me, now: ask_correction(session, me, *change, now, None))
    past.by(confirm_correction, 1, 1, who=past.names[5])
    past.stage.clock.advance(timedelta(hours=1))


def list_lines_about(past, words):
    """List the lines of the minutes that have these words."""
    return [line for line in read_minutes(past)[0].splitlines() if words in line]


def test_a_later_correction_of_points_leaves_the_other_lines_correctable(flat):
    past = PastConference(flat)
    past.record()
    correct_points_later(past)
    decided = (past.proposals, past.table_stage, list_lines_about(past, "Thiếu minh chứng"))
    draft = past.draft(
        held_at=STARTS - timedelta(days=1),
        chair="Trần Thị Bình, Phó Giám đốc",
        nominees={HEAD: past.units[2:3], DEPUTY: past.units[4:5]},
        contents="1. Một nội dung khác",
    )

    past.record(draft)
    past.record(replace(draft, draft_id="again", place="Phòng họp số 1"))

    assert (past.row.starts_at, past.row.place) == (draft.held_at, "Phòng họp số 1")
    assert past.new_offices == {Office.HEAD: past.units[2], Office.DEPUTY: past.units[4]}
    assert (past.proposals, past.table_stage, list_lines_about(past, "Thiếu minh chứng")) == decided
    assert [*map(is_set_aside, flat.rows(Motion))] == [False] * 5 + [True] * 4 + [False] * 2
    assert (len(past.motions), len(past.sent.outcome.votes)) == (7, 7)
    assert len(flat.rows(ScoreChange)) == 1
    assert list_lines_about(past, "Nguyễn Văn An") == []
    assert list_lines_about(past, "7. Hội nghị bầu Cục Hải quan Thanh Hóa làm Cụm phó")
    verify.verify(exported(flat))
    for other in ({"changes": (cut(past, 5, "90"),)}, {"honours": draft.honours[:1]}):
        with pytest.raises(ChangedSinceWriteUp):
            past.rehearse(replace(draft, **other))
    with pytest.raises(AttendanceOvertaken):
        past.rehearse(replace(draft, absent=()))


def test_an_overtaken_vote_is_not_kept_under_another_list_of_units(flat):
    past = PastConference(flat)
    draft = past.draft(ways={TABLE: Way.UNANIMOUS})
    past.record(draft)
    correct_points_later(past)
    moved = replace(draft, draft_id="again", place="Phòng họp số 1")
    assert past.rehearse(moved).outcome.present == past.units[:7]

    invitee = (past.row.id, past.units[4])
    flat.do(lambda session: session.delete(session.get_one(Invitee, invitee)))

    with pytest.raises(AttendanceOvertaken):
        past.rehearse(moved)


def test_the_attendance_is_corrected_if_what_was_overtaken_had_no_vote(flat):
    past = PastConference(flat)
    past.record(past.draft(Way.AGREED))
    correct_points_later(past)

    past.record(past.draft(Way.AGREED, absent=()))

    assert {stay.unit_id for stay in flat.rows(Presence)} == {*past.units}
    assert (len(past.proposals), len(flat.rows(ScoreChange))) == (4, 1)
    verify.verify(exported(flat))


def test_a_withdrawn_honour_stays_withdrawn_while_the_points_are_corrected(flat):
    past = PastConference(flat)
    past.record()
    flat.clock.advance(timedelta(hours=1))
    past.by(withdraw_proposal, 4, "Đơn vị xin rút")
    flat.clock.advance(timedelta(hours=1))
    proposals = [row.model_dump() for row in flat.rows(HonourProposal)]

    past.record(past.draft(changes=(cut(past, 6, "90"),)))

    assert [row.model_dump() for row in flat.rows(HonourProposal)] == proposals
    assert list_lines_about(past, "rút đề nghị khen thưởng: Cục Hải quan")
    assert (past.table_stage, len(flat.rows(ScoreChange))) == (Stage.PUBLISHED, 1)
    verify.verify(exported(flat))


async def test_an_overtaken_line_says_where_it_is_corrected(stage):
    head, past = await begin(stage)
    past.record()
    correct_points_later(past)
    await head.device.tap_data(pack("writeup.show", *past.occasion))

    await head.tell("5")
    assert "sửa ở bảng điểm" in head.device.text
    await head.tell("4 không ai")
    assert "Không sửa được điểm danh" in head.device.text
    await head.tell("8 Hải quan", f"[{CORRECT}]")

    assert past.sent.draft.nominees[DEPUTY] == past.units[4:5]


async def test_she_is_told_of_later_honours_that_her_corrected_points_do_not_support(either_stage):
    stage = either_stage
    head, past = await begin(stage)
    past.record(past.draft(ways={TABLE: Way.AGREED}))
    stage.clock.advance(timedelta(hours=1))
    past.by(set_level, 1, 2026, "province")
    past.by(propose_units, 1, 2026, [(past.units[1], FLAG)])
    stage.clock.advance(timedelta(hours=1))
    remarks = list_lines_about(past, FLAG_NAME)
    await head.device.tap_data(pack("writeup.show", *past.occasion))

    await head.tell(f"5 {past.names[1]} mục I.1.1 còn 90 vì thiếu minh chứng")
    assert "khi xếp hạng 1" in head.text
    past.record(past.draft(ways={TABLE: Way.AGREED}, changes=(cut(past, 1, "90"),)))
    await past.wait()
    await head.tell("/start")

    assert "khi xếp hạng 1" in head.text
    assert list_lines_about(past, FLAG_NAME) == remarks != []


def test_the_sent_dossier_ends_corrections_and_objections(flat):
    past = PastConference(flat)
    past.record(past.draft(Way.AGREED))

    past.by(forward_proposals, 1, 2026, date(2026, 12, 18))

    with pytest.raises(CorrectionTooLate):
        past.send(past.draft(Way.AGREED, absent=()))
    with pytest.raises(CorrectionTooLate):
        past.object()


async def test_a_waiting_correction_does_not_lapse_in_silence(either_stage):
    unit = await either_stage.joins("Dự trữ")
    head, past = await begin(either_stage)
    past.record(past.draft(Way.AGREED))
    past.send(past.draft(Way.AGREED, absent=()))
    await past.wait()
    assert "Đúng" in unit.buttons

    for route in ("dossier.show", "honours.sending"):
        await head.device.tap_data(f"{route}:1:2026")
        assert "chưa được xác nhận" in head.text
    await head.tell("[Hôm nay]")
    await past.wait()

    assert any("không cần trả lời nữa" in text for text in unit.texts)
    assert not any("writeup.right" in str(post.data) for post in unit.chat.posts.values())


async def test_an_award_ends_a_waiting_correction_and_says_so(stage):
    unit = await stage.joins("Dự trữ")
    _, past = await begin(stage)
    past.record(past.draft(Way.AGREED))
    past.send(past.draft(Way.AGREED, absent=()))
    await past.wait()

    for number in (1, 2):
        past.by(record_award, number, Decision(f"{number}/QĐ", date(2026, 12, 18), "UBND tỉnh"))
        await past.wait()

    assert sum("Bản ghi trước giữ nguyên" in text for text in unit.texts) == 1
    assert not any("writeup.right" in str(post.data) for post in unit.chat.posts.values())
    with pytest.raises(CorrectionTooLate):
        past.confirm()


@pytest.mark.parametrize("is_waiting", [False, True])
def test_a_head_who_was_named_anew_stays_while_the_venue_is_corrected(flat, is_waiting):
    past = PastConference(flat)
    told = draft_offices(past, way=Way.AGREED)
    corrected = replace(told, draft_id="again", place="Phòng họp số 1", absent=())
    past.record(told)
    flat.clock.advance(timedelta(hours=1))
    if is_waiting:
        past.send(corrected)
    past.by(withdraw_naming, 1, 2026)
    past.by(name_successor, 1, 2026, past.units[4], None)
    flat.clock.advance(timedelta(hours=1))
    terms = list_new_terms(flat)

    if not is_waiting:
        past.send(corrected)
    past.confirm()

    assert (past.row.place, list_new_terms(flat)) == (corrected.place, terms)
    assert [row.incoming_id for row in flat.rows(Handover)] == [past.units[4]]
    verify.verify(exported(flat))
    with pytest.raises(ChangedSinceWriteUp):
        past.rehearse(draft_offices(past, head=5, way=Way.AGREED))


def test_a_later_text_of_the_agreement_stays_while_the_attendance_is_corrected(flat):
    past = PastConference(flat)
    past.record(past.draft(Way.AGREED))
    flat.clock.advance(timedelta(hours=1))
    contents = read_contents("1. Một nội dung mới")
    later_id = past.by(publish_agreement, 1, 2027, "later", contents, JANUARY)
    flat.clock.advance(timedelta(hours=1))

    past.record(past.draft(Way.AGREED, absent=()))

    assert {stay.unit_id for stay in flat.rows(Presence)} == {*past.units}
    assert [row.id for row in flat.rows(Agreement, replaced_at=None)] == [later_id]
    assert flat.rows(AgreementWord, agreement_id=later_id) == []
    verify.verify(exported(flat))
    with pytest.raises(ChangedSinceWriteUp):
        past.rehearse(past.draft(Way.AGREED, absent=(), contents="1. Một nội dung khác"))


# -- terms that have begun ------------------------------------------------------------------------


@pytest.mark.parametrize("way", [Way.UNANIMOUS, Way.AGREED])
def test_after_the_terms_begin_she_corrects_the_deputy_but_no_sitting_head(flat, way):
    past = PastConference(flat)
    past.record(draft_offices(past, way=way))
    flat.clock.set(JANUARY)

    obstacles = past.rehearse(draft_offices(past, head=5, way=way)).obstacles
    assert {matter: type(why) for matter, why in obstacles.items()} == {HEAD: HeadInOffice}
    past.record(draft_offices(past, deputy=4, way=way))

    first, today, last = date(2027, 1, 1), date(2027, 1, 5), date(2027, 12, 31)
    assert list_new_terms(flat) == [
        (Office.DEPUTY, first, today, past.units[3]),
        (Office.DEPUTY, today + timedelta(days=1), last, past.units[4]),
        (Office.HEAD, first, last, past.units[2]),
    ]
    assert len(flat.rows(Handover)) == 1
    stated = [entry for entry in flat.rows(RecordEntry) if entry.kind == "elected"]
    assert [json.loads(entry.body)["facts"]["from"] for entry in stated[2:]] == [
        "2027-01-01",
        "2027-01-06",
    ]
    verify.verify(exported(flat))


def test_the_annex_names_the_new_head_only_for_the_hand_that_she_has_corrected(flat):
    past = PastConference(flat)
    ways = {TABLE: Way.HANDS, HEAD: Way.AGREED}
    past.record(past.draft(ways={**ways, TABLE: Way.UNANIMOUS}))
    [first] = {vote.person_id for vote in flat.rows(OpenVote)}
    flat.clock.set(JANUARY + timedelta(days=120))
    past.head = past.names[2]

    past.record(past.draft(ways=ways, hands={TABLE: {past.units[6]: NO}}))

    hands = flat.rows(OpenVote, motion_id=past.motions[0].id)
    assert [hand.unit_id for hand in hands if hand.person_id != first] == [past.units[6]]
    _, annex = read_minutes(past)
    [name] = [person.name for person in flat.rows(Person, id=first)]
    assert name in annex
    verify.verify(exported(flat))


@pytest.mark.parametrize("is_joining", [False, True])
def test_after_a_change_of_members_the_meetings_own_units_keep_their_votes(flat, is_joining):
    past = PastConference(flat)
    past.record(past.draft_contest(absent=past.units[1:2]))
    votes = past.sent.outcome.votes
    if is_joining:
        Units(flat).change(ADD, name="Sở Tư pháp", days=14)
    else:
        Units(flat).change(END, "Bảo hiểm", days=14)
    flat.clock.set(JANUARY)

    past.record(past.draft_contest(absent=past.units[1:2], place="Phòng họp số 1"))

    assert (past.row.place, past.sent.outcome.votes) == ("Phòng họp số 1", votes)
    assert (len(past.proposals), past.table_stage) == (4, Stage.PUBLISHED)
    verify.verify(exported(flat))
