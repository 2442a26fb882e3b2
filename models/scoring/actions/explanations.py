"""Questions and explanations (*giải trình*) between a sheet's appraiser and its unit."""

from datetime import datetime

from sqlmodel import Session, col, select

from models.people.access import Actor
from models.people.outbox import enqueue_letters, recheck_reminders
from models.people.queries.members import list_joined_people, list_office_people
from models.people.refusals import NotYourCluster
from models.people.tables import Charge, Office
from models.scoring import access
from models.scoring.actions.appraisal import (
    AppraisalDesk,
    enter_judgement,
    keep_earlier_reason,
    note_appraisal,
    open_appraisal,
    parse_recognition,
    record_explanation_answer,
    weigh_recognition,
)
from models.scoring.actions.period_helpers import list_period_heads, list_sheet_people
from models.scoring.actions.score_table.review import TYPED_AT_MOST
from models.scoring.actions.sheets.evidence import NewEvidence, add_evidence
from models.scoring.queries.appraisal import (
    AppraisalMark,
    AppraisedItem,
    load_appraisal_view,
)
from models.scoring.queries.sent_appraisals import ACCEPTED
from models.scoring.refusals import (
    AnsweredAlready,
    ExplainedAlready,
    ExplanationLate,
    NothingDiffers,
    NotTold,
    WrongStage,
)
from models.scoring.rules.answer_outcomes import Outcome
from models.scoring.rules.stages import Stage
from models.scoring.tables import Appointment, Exchange, ExchangeKind
from models.shared.dates import get_local_date
from models.shared.text import clean_line, clean_lines, require_reason

# -- the appraiser asks, the unit answers -----------------------------------------------------


def ask_question(
    session: Session, me: Actor, sheet_id: int, key: str, text: str, now: datetime
) -> str:
    """Ask the unit a question about an item, and return the item's code.

    Who: whoever may appraise the sheet. When: as `open_appraisal`. Does: stores the question;
    everyone of the unit is told. It reveals nothing of the appraisal. Refuses: what
    `open_appraisal` refuses, UnknownItem, NothingTyped, TextTooLong.
    """
    desk = open_appraisal(session, me, sheet_id, now)
    item = desk.get_item(key)
    question = _store_exchange(
        desk, item.code, ExchangeKind.QUESTION, clean_lines(text), desk.my_unit
    )
    note_appraisal(desk, "asked", item.code, why=question.said)
    people = list_sheet_people(session, desk.found, now)
    enqueue_letters(session, now, "asked", str(question.id), people, exchange=question.id)
    recheck_reminders(session, desk.found.period.cluster_id, now)
    return item.code


def answer_question(
    session: Session, me: Actor, exchange_id: int, text: str, now: datetime
) -> None:
    """Answer an appraiser's question.

    Who: anybody who speaks for the unit. When: the period is being appraised, the question has no
    answer. Does: stores the answer, tells the person who asked. Refuses: NotYourCluster,
    NotYourUnit, WrongStage, AnsweredAlready, NothingTyped, TextTooLong.
    """
    question = _load_exchange(session, exchange_id, ExchangeKind.QUESTION)
    desk = _open_own_desk(session, me, question.sheet_id, now)
    _require_unanswered(session, question)
    question.answer = clean_lines(text)
    question.answered_by = me.person_id
    question.answered_at = now
    note_appraisal(desk, "replied", question.code, why=question.answer)
    enqueue_letters(session, now, "replied", str(exchange_id), [question.by], exchange=exchange_id)
    recheck_reminders(session, desk.found.period.cluster_id, now)


# -- the unit explains, the appraiser answers -------------------------------------------------


def explain_item(
    session: Session, me: Actor, sheet_id: int, key: str, text: str, now: datetime
) -> str:
    """Explain, once, an item that was not appraised as declared, and return its code.

    Who: anybody who speaks for the unit. When: the unit has been told, until the time is over.
    Does: stores the explanation; the item's appraiser is told, or the offices, if that unit
    appraises no more. Refuses: NotYourUnit, WrongStage, NotTold, ExplanationLate, UnknownItem,
    NothingDiffers, ExplainedAlready, NothingTyped, TextTooLong.
    """
    desk = _open_own_desk(session, me, sheet_id, now)
    item = _require_explainable_item(desk, key)
    explanation = clean_lines(text)
    alone = not desk.view.list_waiting(ExchangeKind.EXPLANATION)
    given = _store_exchange(
        desk, item.code, ExchangeKind.EXPLANATION, explanation, desk.found.sheet.unit_id
    )
    note_appraisal(desk, "explained", item.code, why=explanation)
    if alone and item.judgement is not None:
        # Only the first of several waiting explanations sends a letter; the overview counts all.
        appraisers = _list_appraisers(desk, item.judgement.unit_id)
        enqueue_letters(session, now, "explained", str(given.id), appraisers, sheet=sheet_id)
    recheck_reminders(session, desk.found.period.cluster_id, now)
    return item.code


def _list_appraisers(desk: AppraisalDesk, unit_id: int) -> list[int]:
    """List the people of the unit that appraised an item, or the offices if it no longer does.

    The letter itself is dropped for whoever may not appraise that sheet.
    """
    period = desk.found.period
    today = get_local_date(desk.now)
    people = list_joined_people(desk.session, period.cluster_id, today, unit_id=unit_id)
    heads = list_period_heads(desk.session, period, desk.now)
    deputies = list_office_people(desk.session, period.cluster_id, today, Office.DEPUTY)
    offices = list(dict.fromkeys([*heads, *deputies]))
    named = desk.session.get(Appointment, (period.id, unit_id)) or desk.session.get(
        Charge, (period.cluster_id, period.year, unit_id)
    )
    return people if named or not set(people).isdisjoint(offices) else offices


def attach_explanation_evidence(
    session: Session,
    me: Actor,
    sheet_id: int,
    key: str,
    given: NewEvidence,
    caption: str,
    now: datetime,
) -> str:
    """Attach evidence to an item of a submitted sheet, for an explanation or a reply.

    Who: anybody who speaks for the unit. When: as `explain_item`; also while a question on the
    item, or its explanation, waits for the answer. Does: stores it as late evidence, so the
    declared points stay as they are. Repeating the same file changes nothing. Refuses: as
    `explain_item`, EvidenceFull.
    """
    desk = _open_own_desk(session, me, sheet_id, now)
    item = desk.get_item(key)
    if not item.waits:
        item = _require_explainable_item(desk, key)
    add_evidence(session, me, desk.found, item.code, given, caption, now, later=True)
    return item.code


def accept_appraisal(session: Session, me: Actor, sheet_id: int, now: datetime) -> None:
    """Accept the appraisal of the actor's own sheet, without an explanation.

    Who: anybody who speaks for the unit. When: the unit has been told, the period is being
    appraised. Does: notes the agreement, for what it was told last, in the audit log. Repeating it
    changes nothing. Refuses: NotYourUnit, WrongStage, NotTold.
    """
    desk = _open_own_desk(session, me, sheet_id, now)
    if desk.view.told_at is None or desk.view.changed_since_told:
        raise NotTold
    if not desk.view.accepted:
        note_appraisal(desk, ACCEPTED, "", new={"told": desk.view.told_at.isoformat()})


def answer_explanation(
    session: Session, me: Actor, exchange_id: int, typed: str, why: str, now: datetime
) -> None:
    """Answer an explanation with a reason, and with new points or a new result if any are `typed`.

    Who: whoever may appraise the sheet. When: as `open_appraisal`, the explanation has no answer.
    Does: stores what changes and the answer, which accepts only if the points rise; tells the unit.
    Refuses: NotYourCluster, what `open_appraisal` and `parse_recognition` refuse, UnknownItem,
    AnsweredAlready, ReasonNeeded, TextTooLong.
    """
    explanation = _load_exchange(session, exchange_id, ExchangeKind.EXPLANATION)
    desk = open_appraisal(session, me, explanation.sheet_id, now)
    item = desk.get_item(
        explanation.code
    )  # refuses a body from outside that does not score this item
    _require_unanswered(session, explanation)
    reason = require_reason(why)
    given = parse_recognition(item, typed) if typed else None
    outcome = weigh_recognition(session, desk.view, item, given)

    record_explanation_answer(desk, explanation, reason, accepted=outcome is Outcome.ACCEPTED)
    if outcome is Outcome.CHANGED_OTHERWISE:
        explanation.typed = clean_line(typed, TYPED_AT_MOST)
    if given and outcome is not Outcome.KEPT:
        enter_judgement(desk, item, given, keep_earlier_reason(item, given, reason), None)


# -- shared helpers --------------------------------------------------------------------------------


def _open_own_desk(session: Session, me: Actor, sheet_id: int, now: datetime) -> AppraisalDesk:
    """Lock the actor's own sheet during the appraisal, and return its desk."""
    access.hold_period(session, sheet_id)
    open_sheet = access.load_own_sheet(session, me, sheet_id, get_local_date(now), lock=True)
    if open_sheet.period.stage is not Stage.APPRAISAL:
        raise WrongStage(open_sheet.period.stage)
    view = load_appraisal_view(session, me, open_sheet, now)
    return AppraisalDesk(session, me, open_sheet, view, now)


def _require_explainable_item(desk: AppraisalDesk, key: str) -> AppraisedItem:
    """Return the item if the unit can explain it now, else raise the refusal."""
    view = desk.view
    if view.told_at is None or view.explain_until is None:
        raise NotTold
    if desk.now > view.explain_until:
        raise ExplanationLate(view.explain_until)
    item = desk.get_item(key)
    if item.list_exchanges(ExchangeKind.EXPLANATION):
        raise ExplainedAlready(item.label)
    if item.mark is not AppraisalMark.CHANGED:
        raise NothingDiffers(item.label)
    return item


def _store_exchange(
    desk: AppraisalDesk, code: str, kind: ExchangeKind, text: str, unit_id: int
) -> Exchange:
    row = Exchange(
        period_id=desk.found.period.id,
        sheet_id=desk.sheet_id,
        code=code,
        kind=kind,
        said=text,
        by=desk.me.person_id,
        unit_id=unit_id,
        at=desk.now,
    )
    desk.session.add(row)
    desk.session.flush()  # the letter's key needs the id
    return row


def _load_exchange(session: Session, exchange_id: int, kind: ExchangeKind) -> Exchange:
    row = session.exec(
        select(Exchange).where(col(Exchange.id) == exchange_id, col(Exchange.kind) == kind)
    ).first()
    if row is None:
        raise NotYourCluster
    return row


def _require_unanswered(session: Session, row: Exchange) -> None:
    # Read again under the sheet's lock: a colleague may have answered while this press waited.
    session.refresh(row)
    if row.answered_at is not None:
        raise AnsweredAlready
