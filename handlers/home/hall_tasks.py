"""What a meeting or a vote that is under way needs of the reader."""

from collections.abc import Iterator

from handlers.home.situation import Situation
from handlers.home.task import Task, make_duty_task, make_step
from handlers.layout import Progress
from handlers.screen import Button, button
from handlers.turn import Turn
from models.scoring.queries.period import find_period
from models.scoring.rules.stages import Stage
from models.scoring.tables import Period, PeriodCode
from models.shared.days import local_date
from models.shared.duties import DutyKind
from models.voting.queries.agenda import session_of_meeting
from models.voting.queries.minutes import papers_of, uncovered
from models.voting.queries.motion import has_roll, motions_of
from models.voting.queries.running import open_in
from models.voting.queries.tellers import TELLERS, paper_counts
from models.voting.rules.paper import is_counted_by_hand
from models.voting.tables import MotionState
from models.year.queries.meeting import held_now
from models.year.queries.rollcall import Roll, roll
from models.year.rules.steps import YearStep


def list_hall_tasks(here: Situation) -> Iterator[Task]:
    """List one's own ballots first: everybody waits for who has not voted."""
    yield from (make_duty_task(here, each) for each in here.duties if each.kind is DutyKind.BALLOT)
    if here.is_head:
        yield from _list_votes_to_follow(here)
        yield from map(make_step, _list_meeting_steps(here))
    elif here.survey.has.open_vote and (motion_id := _find_vote_to_count(here.turn)):
        yield make_step(button(here.t("Count of paper ballots"), "tellers.show", motion_id))


def _list_votes_to_follow(here: Situation) -> Iterator[Task]:
    if not here.survey.has.open_vote:
        return
    t = here.t
    for vote in open_in(here.turn.session, here.cluster_id, here.now)[:1]:
        if is_counted_by_hand(vote.form, vote.method):
            yield make_step(button(t("Count of paper ballots"), "tellers.show", vote.motion_id))
        else:
            words = t("🗳 Votes: %(done)s/%(all)s", done=vote.voted, all=len(vote.roll))
            way = button(words, "voting.show", vote.motion_id)
            yield make_step(way, progress=Progress(vote.voted, len(vote.roll)))


def _list_meeting_steps(here: Situation) -> Iterator[Button]:
    turn, t, review = here.turn, here.t, here.calendar.state(YearStep.YEAR_REVIEW)
    meeting = held_now(turn.session, here.cluster_id, here.now) if here.survey.has.meeting else None
    if meeting and not has_roll(meeting):
        yield button(t("👥 Open roll call"), "rollcall.open", meeting.id)
    if review.link and turn.today == local_date(review.at):
        attendance = roll(turn.session, turn.me, review.link.ref, turn.today)
        if attendance.closed_at or (attendance.going_on and attendance.quorum.met):
            yield _find_hall_step(turn, attendance)
    if meeting and has_roll(meeting):
        yield button(t("👥 Attendance"), "rollcall.show", meeting.id)


def _find_vote_to_count(turn: Turn) -> int | None:
    """Return the first open paper vote that lacks a teller and that my unit may still count."""
    seat = turn.seat
    for vote in open_in(turn.session, seat.cluster_id, turn.now):
        if is_counted_by_hand(vote.form, vote.method) and any(
            each.unit_id == seat.unit_id for each in vote.roll
        ):
            state = paper_counts(turn.session, turn.me, vote.motion_id, turn.now)
            counted = any(each.unit_id == seat.unit_id for each in state.counts)
            if state.may_count and state.units < TELLERS and not counted:
                return vote.motion_id
    return None


def _find_hall_step(turn: Turn, attendance: Roll) -> Button:
    t, meeting_id = turn.t, attendance.meeting_id
    agenda = session_of_meeting(turn.session, meeting_id)
    motions = motions_of(turn.session, agenda.id or 0) if agenda else []
    if attendance.going_on:
        period = find_period(
            turn.session, attendance.cluster_id, attendance.year, PeriodCode.YEAR_END
        )
        if period and not period.stage.is_fixed:
            return _make_stage_button(turn, period)
        if not motions or any(each.state is MotionState.DRAFT for each in motions):
            return button(t("🗳 Scoring, ballots"), "agenda.of", meeting_id)
    if agenda:
        papers = papers_of(turn.session, agenda)
        if uncovered(turn.session, motions, papers[-1].at if papers else None):
            return button(t("📄 Count minutes"), "results.papers", agenda.id)
    if attendance.going_on:
        return button(t("🏁 End the meeting"), "rollcall.ending", meeting_id)
    return button(t("📄 Draft minutes (Word, PDF)"), "rollcall.minutes", meeting_id)


def _make_stage_button(turn: Turn, period: Period) -> Button:
    t = turn.t
    if period.stage is Stage.SCORING:
        return button(t("➡️ Close self-scoring"), "agreeing.close", period.id)
    if period.stage is Stage.APPRAISAL:
        return button(t("➡️ Open the table to the units"), "agreeing.next", period.id)
    return button(t("➡️ Agree and lock"), "agreeing.next", period.id)
