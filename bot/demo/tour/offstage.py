"""What the tour does out of sight: the days before the meeting, and clearing up after a detour.

It calls the same actions as the buttons do, in the names of the cluster's people.
"""

from contextlib import suppress
from datetime import datetime, timedelta
from random import SystemRandom

from sqlmodel import Session, select

from bot.demo.personas import Cast, Persona, load_persona_actor
from bot.demo.scoring_period import Month, hand_in
from bot.demo.tour.cluster import CODE, NAMES, TourCluster
from bot.demo.tour.installation import Installation
from bot.demo.tour.progress import find_meeting, list_voted_units, read_progress
from handlers.toolkit.i18n import translator
from models.meetings.actions.rollcall import resume_meeting
from models.meetings.actions.start_now import mark_all_units_present, start_unplanned
from models.meetings.tables import Meeting, MeetingKind
from models.people.access import Actor
from models.people.refusals import ConsentNeeded
from models.scoring.actions import appraisal, stage_changes
from models.scoring.actions.cancelling import restore_period
from models.scoring.actions.score_table.review import answer_objection
from models.scoring.actions.time_limits import end_timer
from models.scoring.queries.score_table.ranking import load_objections
from models.scoring.queries.time_limits import Timer
from models.scoring.tables import Period, Sheet, SheetState
from models.shared.dates import compute_day_end, get_local_date
from models.shared.refusals import Refusal
from models.voting.actions import casting, witnessing
from models.voting.actions.conferences.conference import skip_step
from models.voting.actions.conferences.voting_method import remember_manner
from models.voting.actions.corrections.cancelling import cancel_votes
from models.voting.queries.conferences.conference import load_conference
from models.voting.queries.hall.provisional_results import list_provisional
from models.voting.rules.conference import StepKind
from models.voting.rules.motion import YES, read_options
from models.voting.rules.voting_method import Manner
from models.voting.tables import Motion, MotionState

LATE_ANSWERS = {"I.3": "3"}
"""What the unit in Telegram declares."""
WAIT_FOR_WITNESS = timedelta(minutes=6)


def cast_agreement(session: Session, voter: Persona, motion: Motion, now: datetime) -> None:
    """Have a unit agree, or choose the first option."""
    marks = [option.key for option in read_options(motion.options)[:1]] or [YES]
    me = load_persona_actor(session, voter, now)
    rng = SystemRandom()
    casting.cast_vote(session, me, motion.id, voter.unit_id, marks, now, rng, informed=True)


def list_open_votes(session: Session) -> list[Motion]:
    """List every open vote, including those that the visitor has called."""
    return list(session.exec(select(Motion).where(Motion.state == MotionState.OPEN)))


class Offstage:
    """The work out of sight in one transaction. Its methods raise what the actions refuse."""

    def __init__(self, session: Session, installation: Installation) -> None:
        self._session = session
        self._installation = installation
        self._cluster: TourCluster = installation.cluster
        self._clock = installation.clock
        self._period = session.get_one(Period, self._cluster.period_id)
        self._t = translator(installation.language)

    @property
    def _head(self) -> Actor:
        return load_persona_actor(self._session, self._cluster.head, self._clock())

    def restore_review(self) -> None:
        """Bring the review back, if the visitor has cancelled it."""
        restore_period(self._session, self._head, self._period.id, self._clock())

    def skip_to_meeting(self) -> None:
        """Let the last sheet come in, appraise all, begin the meeting and present the scores."""
        self._end_other_votes()
        if self._period.stage.is_running:
            self._hand_in_last_sheet()
            end_timer(self._session, self._head, self._period.id, Timer.SHEETS, self._clock())
            self._appraise_sheets()

        if find_meeting(self._session) is None:
            self._clock.set(max(self._cluster.meeting_at, self._clock()))
            self._begin_meeting()
        if not self._period.stage.is_open:
            now = self._clock()
            until = compute_day_end(get_local_date(now))
            stage_changes.open_table(self._session, self._head, self._period.id, until, now)

    def prepare_vote(self) -> None:
        """Clear away whatever would keep the meeting from voting on the scores by phone."""
        self._end_other_votes()
        meeting = find_meeting(self._session)
        if meeting is None:
            return

        head = self._head
        now = self._clock()
        resume_meeting(self._session, head, meeting.id, now)
        mark_all_units_present(self._session, head, meeting.id, now)
        remember_manner(self._session, head, meeting.cluster_id, Manner.PHONES, now)
        for objection in load_objections(self._session, self._period.id, get_local_date(now)):
            if objection.waits:
                reason = str(self._t("The score stands."))
                answer_objection(self._session, head, objection.exchange_id, "", reason, now)

    def prepare_closing(self) -> None:
        """End other votes, and let a show of hands stand that nobody has witnessed."""
        self._end_other_votes()
        provisional = list_provisional(self._session, self._period.cluster_id)
        for session_id in {motion.session_id for motion in provisional}:
            witnessing.ask_to_confirm_results(self._session, self._head, session_id, self._clock())
            self._clock.advance(WAIT_FOR_WITNESS)
            witnessing.finalize_without_witness(
                self._session, self._head, session_id, self._clock()
            )

    def _hand_in_last_sheet(self) -> None:
        late = self._cluster.in_telegram
        _, unit, _ = late.seat.key
        store = self._installation.store
        month = Month(
            cast=Cast((late,)),
            store=store,
            now=self._clock(),
            rng=SystemRandom(),
            cluster=CODE,
            head_unit="",
            deputy_unit="",
            period_id=self._period.id,
        )
        # The visitor may have submitted this sheet, or ended self-scoring without it.
        with suppress(Refusal), self._session.begin_nested():
            hand_in(self._session, month, 0, {unit: LATE_ANSWERS}, {})
        self._clock.advance(timedelta(hours=1))  # `hand_in` takes a while to fill the sheet in

    def _appraise_sheets(self) -> None:
        """Accept every unit's own points. The deputy appraises the head's sheet."""
        cluster = self._cluster
        now = self._clock()
        submitted = select(Sheet).filter_by(period_id=self._period.id, state=SheetState.SUBMITTED)
        for sheet in self._session.exec(submitted).all():
            appraiser = cluster.others[0] if sheet.unit_id == cluster.head.unit_id else cluster.head
            me = load_persona_actor(self._session, appraiser, now)
            appraisal.agree_rest(self._session, me, sheet.id, "", now)
            appraisal.send_appraisal(self._session, me, sheet.id, now)

    def _begin_meeting(self) -> None:
        """Begin a meeting with all units present, and only the scores on its programme."""
        session = self._session
        head = self._head
        now = self._clock()
        title = NAMES[self._installation.language].meeting
        kind = MeetingKind.YEAR_END
        meeting_id = start_unplanned(session, head, self._period.cluster_id, kind, title, now)
        mark_all_units_present(session, head, meeting_id, now)

        conference = load_conference(session, session.get_one(Meeting, meeting_id), now)
        for step in conference.steps:
            if step.kind.is_movable and step.kind is not StepKind.TABLE:
                skip_step(session, head, conference, step, now)

    def _end_other_votes(self) -> None:
        """Cancel the votes that are not the tour's; count one that is too far on for that."""
        session = self._session
        now = self._clock()
        own_vote = read_progress(session, self._cluster, now).motion_id
        reason = str(self._t("Not part of the tour"))
        for motion in list_open_votes(session):
            if motion.id == own_vote:
                continue
            try:
                cancel_votes(session, self._head, [motion.id], reason, now)
            except ConsentNeeded:
                self._complete_vote(motion)

    def _complete_vote(self, motion: Motion) -> None:
        now = self._clock()
        voted = list_voted_units(self._session, motion.id)
        for voter in self._cluster.leaders:
            if voter.unit_id not in voted:
                cast_agreement(self._session, voter, motion, now)
        keys = self._installation.keys
        witnessing.count_or_ask(self._session, keys, self._head, [motion.id], now)
