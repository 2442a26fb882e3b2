"""Tell which of the duties that have left the list were really done.

A duty also ends when its time runs out, its subject is cancelled or its unit leaves. So only a
trace of the work counts: a duty for which none is found is not done.
"""

from collections.abc import Callable, Iterable, Mapping
from dataclasses import dataclass
from datetime import date, datetime
from typing import Any

from sqlmodel import Session, col, select

from models.consultation.tables import Consultation, DraftWord
from models.meetings.tables import Invitee, Meeting, Presence
from models.movements.tables import MovementReport, MovementUnit
from models.people.rules.consent import ConsentState
from models.people.tables import ConsentRequest, Inquiry
from models.pledges.tables import AgreementWord
from models.reminders.duties.head_duties import StageToBegin
from models.reports.tables import UnitReport
from models.scoring.queries.period import find_period
from models.scoring.queries.sent_appraisals import IS_UNSENT
from models.scoring.rules.stages import Stage
from models.scoring.tables import (
    NOT_CANCELLED,
    CrossTask,
    Exchange,
    ExchangeKind,
    Period,
    PeriodCode,
    Sheet,
    SheetState,
)
from models.voting.rules.motion import VotingForm
from models.voting.tables import Elector, Envelope, Motion, MotionState, OpenVote, Turnout
from models.year.queries.calendar import load_year_calendar
from models.year.rules.steps import YearStep


@dataclass(frozen=True, slots=True)
class _Ended:
    """The parts of a duty's key. Its `thing` is `kind:subject` or `kind:subject:detail`."""

    session: Session
    now: datetime
    cluster_id: int
    kind: str
    subject: int
    detail: str
    ref: str
    unit_id: int

    def has(self, table: Any, *conditions: Any, **values: object) -> bool:
        query = select(table).filter_by(**values).where(*conditions)
        return bool(self.session.scalar(select(query.exists())))

    def has_own(self, table: Any, *conditions: Any, **values: object) -> bool:
        return self.has(table, *conditions, unit_id=self.unit_id, **values)


def find_done(session: Session, keys: Iterable[str], now: datetime) -> frozenset[str]:
    """Return those keys of ended duties whose work was done."""
    return frozenset(key for key in keys if _is_done(session, key, now))


def _is_done(session: Session, key: str, now: datetime) -> bool:
    cluster_id, thing, ref, unit_id = key.split("/")
    kind, _, rest = thing.partition(":")
    subject, _, detail = rest.partition(":")
    if kind not in _CHECKS:
        return False
    duty = _Ended(
        session=session,
        now=now,
        cluster_id=int(cluster_id),
        kind=kind,
        subject=int(subject),
        detail=detail,
        ref=ref,
        unit_id=int(unit_id),
    )
    return _CHECKS[kind](duty)


def _has_cast_all(duty: _Ended) -> bool:
    asked = select(Motion.id).join(Elector, col(Elector.motion_id) == Motion.id)
    motions = duty.session.exec(
        asked.where(
            Motion.session_id == duty.subject,
            Motion.opening == int(duty.detail),
            Motion.form != VotingForm.PAPER,
            Elector.unit_id == duty.unit_id,
            col(Elector.excluded).is_(False),
        )
    ).all()
    voted = (
        any(duty.has_own(table, motion_id=motion_id) for table in (OpenVote, Envelope, Turnout))
        for motion_id in motions
    )
    return bool(motions) and all(voted)


def _has_answered_invitation(duty: _Ended) -> bool:
    meeting = duty.session.get(Meeting, duty.subject)
    return meeting is not None and duty.has_own(
        Invitee,
        col(Invitee.reply).is_not(None),
        col(Invitee.seen_version) >= meeting.time_version,
        meeting_id=meeting.id,
    )


def _has_answered_exchanges(duty: _Ended) -> bool:
    about = {"sheet_id": duty.subject, "kind": ExchangeKind(duty.kind)}
    is_waiting = duty.has(Exchange, col(Exchange.answered_at).is_(None), **about)
    return duty.has(Exchange, **about) and not is_waiting


def _has_appraised_all(duty: _Ended) -> bool:
    others = col(Sheet.unit_id) != duty.unit_id
    sheets = {"period_id": duty.subject, "state": SheetState.SUBMITTED}
    is_waiting = duty.has(Sheet, others, IS_UNSENT, **sheets)
    return duty.has(Sheet, **sheets) and not is_waiting


def _has_done_step(duty: _Ended) -> bool:
    calendar = load_year_calendar(duty.session, duty.cluster_id, duty.subject, duty.now)
    state = calendar.get_state(YearStep(duty.detail))
    if state.by_units:
        return duty.unit_id in state.done_by
    return state.done and not state.is_skipped


_LEFT_STAGES: Mapping[str, tuple[Stage, ...]] = {
    StageToBegin.CLOSE: (Stage.SCORING,),
    StageToBegin.OPEN: (Stage.SCORING, Stage.APPRAISAL),
    StageToBegin.AGREE: (Stage.SCORING, Stage.APPRAISAL, Stage.REVIEW),
    "appraise": (Stage.SCORING,),  # only in stored reminders, up to release 0.10.0
}
"""The stages that a period has left once the head has begun the next one."""


def _has_begun(duty: _Ended) -> bool:
    session = duty.session
    if duty.detail in _LEFT_STAGES:
        has_left = col(Period.stage).not_in(_LEFT_STAGES[duty.detail])
        return duty.has(Period, has_left, NOT_CANCELLED, id=duty.subject)
    if duty.detail in {*YearStep}:
        calendar = load_year_calendar(session, duty.cluster_id, duty.subject, duty.now)
        return calendar.get_conference(YearStep(duty.detail)).link is not None
    return find_period(session, duty.cluster_id, duty.subject, PeriodCode(duty.detail)) is not None


_CHECKS: Mapping[str, Callable[[_Ended], bool]] = {
    "sheet": lambda duty: duty.has(Sheet, id=int(duty.ref), state=SheetState.SUBMITTED),
    "cross": lambda duty: duty.has(
        CrossTask, col(CrossTask.submitted_at).is_not(None), id=int(duty.ref)
    ),
    "appraisal": _has_appraised_all,
    **dict.fromkeys(ExchangeKind, _has_answered_exchanges),
    "consent": lambda duty: duty.has(
        ConsentRequest,
        col(ConsentRequest.state).in_((ConsentState.GIVEN, ConsentState.DECLINED)),
        id=duty.subject,
    ),
    "inquiry": lambda duty: duty.has(
        Inquiry, col(Inquiry.replied_at).is_not(None), id=duty.subject
    ),
    "ballot": _has_cast_all,
    "restored": lambda duty: duty.has(Motion, id=duty.subject, state=MotionState.VOID),
    "invite": _has_answered_invitation,
    "meeting": lambda duty: duty.has_own(Presence, meeting_id=duty.subject),
    "step": _has_done_step,
    "begin": _has_begun,
    "prepare": _has_begun,
    "agreement": lambda duty: duty.has_own(AgreementWord, agreement_id=duty.subject),
    "unit-report": lambda duty: duty.has_own(
        UnitReport,
        col(UnitReport.handed_in_at).is_not(None),
        cluster_id=duty.cluster_id,
        year=duty.subject,
        code=PeriodCode(duty.detail),
    ),
    "consultation": lambda duty: duty.has_own(DraftWord, draft_id=duty.subject),
    "consultation-end": lambda duty: duty.has(
        Consultation, col(Consultation.ended_at).is_not(None), id=int(duty.ref)
    ),
    "join": lambda duty: duty.has_own(MovementUnit, movement_id=duty.subject),
    "report": lambda duty: duty.has_own(
        MovementReport, movement_id=duty.subject, due_on=date.fromisoformat(duty.detail)
    ),
}
"""For each kind of `Duty.thing`, how its work is recognised."""
