"""Move a period through its stages: close self-scoring, open the table, agree, publish, reopen."""

import json
from collections.abc import Collection, Mapping
from datetime import datetime
from typing import Any

from sqlmodel import Session, select

from models.people.access import Actor, Right
from models.people.actions.consent import ask_consent, settle_request
from models.people.outbox import (
    enqueue_group_letter,
    enqueue_group_news,
    enqueue_letters,
    invalidate_screens,
    recheck_reminders,
)
from models.people.queries.members import (
    list_review_people,
    map_unit_codes,
)
from models.people.rules.consent import ConsentState
from models.record.actions import append_entry
from models.record.queries import find_chain_head, is_entry_covered
from models.record.rules import hash_value
from models.record.tables import RecordEntry
from models.scoring import access
from models.scoring.actions.derived_periods import refresh_derived_periods, reload_results
from models.scoring.actions.outside_bodies import notify_outside_bodies
from models.scoring.actions.period_helpers import list_period_heads, list_period_topics, log_change
from models.scoring.actions.score_table.versions import begin_version, freeze_targets
from models.scoring.actions.sheets.reinstating import reinstate_returned_sheets
from models.scoring.actions.sheets.submission import compute_leaders
from models.scoring.queries.period import is_of_periods, parse_agreed_table
from models.scoring.queries.score_table.ranking import serialize_score_table
from models.scoring.queries.score_table.reopening import (
    describe_request,
    find_consent_request,
    find_waiting_reopening,
    may_confirm,
    require_say_in_request,
)
from models.scoring.queries.score_table.unfinished_work import (
    count_unanswered,
    is_cross_scoring_open,
    list_unappraised_returns,
    list_unsent_appraisals,
)
from models.scoring.queries.time_limits import Timer, list_limits
from models.scoring.refusals import (
    CrossOpen,
    ExplanationsWaiting,
    NoReopening,
    NotAppraised,
    ObjectionsUntil,
    ObjectionsWaiting,
    OtherOfficeNeeded,
    PointsMissing,
    ReopeningWaits,
    SheetsAwaited,
    StillScoring,
    WrongStage,
)
from models.scoring.rules.stages import Stage
from models.scoring.tables import (
    ExchangeKind,
    Period,
    Reopening,
    Sheet,
    TableVersion,
)
from models.shared import audit_verbs
from models.shared.dates import get_local_date
from models.shared.refusals import DateInPast
from models.shared.text import require_reason
from models.shared.topic_names import make_sheet_topic

# -- the agreed table in the record ----------------------------------------------------------------


def store_agreed_table(
    session: Session,
    me: Actor | None,
    period: Period,
    content: Mapping[str, Any],
    now: datetime,
    mover_id: int = 0,
) -> None:
    """Store the agreed table as a version that never changes, and append it to the record.

    The record's entry has every unit's final score, rank and grade and the hash of the whole table,
    and is posted in the group. Call it late in the transaction. If the clock acts (`me` is none),
    the version is stored in the name of `mover_id`, who put the table to the vote. Unlocked periods
    that are derived from this one take over its totals.
    """
    person_id = me.person_id if me else mover_id
    session.add(
        TableVersion(
            period_id=period.id,
            version=period.version,
            at=now,
            by=person_id,
            content=json.dumps(content, ensure_ascii=False, sort_keys=True),
        )
    )
    refresh_derived_periods(session, period, person_id, now)

    units = content["units"]
    codes = map_unit_codes(session, [unit["unit"] for unit in units])
    lines = [
        {"unit": codes[unit["unit"]], **{name: unit[name] for name in ("final", "rank", "grade")}}
        for unit in units
    ]
    facts = _describe_version(period, content) | {
        "units": sorted(lines, key=lambda unit: unit["unit"])
    }
    append_entry(session, period.cluster_id, period.year, "table-agreed", facts, now, me)


def record_step(
    session: Session,
    me: Actor | None,
    period: Period,
    kind: str,
    now: datetime,
    *,
    version: int | None = None,
    more: Mapping[str, Any] | None = None,
) -> None:
    """Append to the record that the last agreed table was published or reopened.

    Does nothing for a table that was agreed before the record existed. Call it late in the
    transaction. `version` names that table if the period has got a new one since, and `more` are
    further facts of the entry.
    """
    facts = _describe_agreed_version(session, period, version or period.version)
    if _find_table_entry(session, period, facts):
        append_entry(
            session, period.cluster_id, period.year, kind, {**facts, **(more or {})}, now, me
        )


def _describe_agreed_version(session: Session, period: Period, version: int) -> dict[str, Any]:
    agreed = session.get(TableVersion, (period.id, version))
    return _describe_version(period, parse_agreed_table(agreed.content)) if agreed else {}


def _find_table_entry(
    session: Session, period: Period, facts: Mapping[str, Any]
) -> RecordEntry | None:
    """Find the entry that has recorded the agreed table which these facts describe."""
    if not facts:
        return None
    locks = select(RecordEntry).where(
        RecordEntry.cluster_id == period.cluster_id,
        RecordEntry.year == period.year,
        RecordEntry.kind == "table-agreed",
    )
    entries = session.exec(locks).all()
    return next((x for x in entries if facts.items() <= json.loads(x.body)["facts"].items()), None)


def _describe_version(period: Period, content: Mapping[str, Any]) -> dict[str, Any]:
    return {"period": period.id, "version": content["version"], "digest": hash_value(content)}


# -- changing stages -------------------------------------------------------------------------------


def _lock_period_in_stage(session: Session, me: Actor, period_id: int, *stages: Stage) -> Period:
    """Lock and return the period for its head. Raises WrongStage outside `stages`."""
    return _require_stage(access.load_period_to_finish(session, me, period_id, lock=True), *stages)


def _require_stage(period: Period, *stages: Stage) -> Period:
    if period.stage not in stages:
        raise WrongStage(period.stage)
    return period


def close_scoring(
    session: Session, me: Actor, period_id: int, now: datetime, *, announces_appraisal: bool = True
) -> None:
    """End self-scoring; appraisal can begin. Do not announce one that the head may skip.

    Who: the cluster's head. When: every sheet is in, or none is accepted any more. Does: computes
    the points that compare all units, tells everybody. Refuses: NotForYou, NotYourCluster,
    WrongStage, StillScoring.
    """
    period = _lock_period_in_stage(session, me, period_id, Stage.SCORING)
    if awaited := list_limits(session, period, Timer.SHEETS, now):
        raise StillScoring(max(limit.until for limit in awaited))
    period.stage = Stage.APPRAISAL
    period.closed_at = now
    compute_leaders(session, period, now)
    delivery = {} if announces_appraisal else {"without_appraisal": 1}
    _announce_stage(session, me, period, "closed", now, delivery=delivery)
    notify_outside_bodies(session, period, now)


def settle_sheets(session: Session, me: Actor, period: Period, now: datetime) -> None:
    """Fix the sheets and targets that a table is made of. The caller has checked the right.

    A returned sheet that has not come back counts as last submitted.
    """
    reinstate_returned_sheets(session, me, period, now)
    freeze_targets(session, period)
    compute_leaders(session, period, now)


def open_table(
    session: Session,
    me: Actor,
    period_id: int,
    until: datetime,
    now: datetime,
    informed: Collection[int] = (),
) -> None:
    """Open the score table to the members; objections are taken until `until`.

    Who: the cluster's head. When: cross-scoring is closed, no sheet is awaited or half appraised,
    no returned sheet lacks a required appraisal, every explanation is answered. Does: lets every
    member see every layer, tells everybody but the `informed` people. Refuses: NotForYou,
    NotYourCluster, WrongStage, DateInPast, CrossOpen, SheetsAwaited, NotAppraised,
    ExplanationsWaiting.
    """
    period = _lock_period_in_stage(session, me, period_id, Stage.APPRAISAL)
    if unappraised := list_unappraised_returns(session, period):
        raise NotAppraised(len(unappraised))
    if until <= now:
        raise DateInPast(until)
    if is_cross_scoring_open(session, period_id):
        raise CrossOpen
    if awaited := list_limits(session, period, Timer.SHEETS, now):
        raise SheetsAwaited(len(awaited))
    if untold := list_unsent_appraisals(session, period_id):
        raise NotAppraised(len(untold))
    if waiting := count_unanswered(session, period_id, ExchangeKind.EXPLANATION):
        raise ExplanationsWaiting(waiting)
    settle_sheets(session, me, period, now)
    period.stage = Stage.REVIEW
    period.review_due_at = until
    begin_version(session, period, now)
    _announce_stage(
        session,
        me,
        period,
        audit_verbs.TABLE_OPENED,
        now,
        informed=informed,
        until=until.isoformat(),
    )


def close_and_open_table(
    session: Session, me: Actor, period_id: int, until: datetime, now: datetime
) -> None:
    """Close self-scoring and open the score table, as far as that is not done yet.

    Who: the cluster's head. When: no unit has time left for its sheet. Refuses: what
    `close_scoring` and `open_table` refuse.
    """
    period = access.load_period_to_finish(session, me, period_id, lock=True)
    if period.stage is Stage.SCORING:
        close_scoring(session, me, period_id, now)
    if not period.stage.is_open:
        open_table(session, me, period_id, until, now)


def lock_agreed_table(
    session: Session,
    me: Actor,
    period_id: int,
    now: datetime,
    delivery: Mapping[str, int] | None = None,
    *,
    is_approved: bool = False,
) -> None:
    """Record that the cluster has agreed: the table is locked.

    Who: the cluster's head. When: the time for objections is over and each has its answer. Does:
    stores the whole table as a version that never changes, tells everybody. Refuses: NotForYou,
    NotYourCluster, WrongStage, ObjectionsUntil, ObjectionsWaiting, PointsMissing, and
    ChairNeedsVote for a deputy in the chair, unless the table `is_approved` by a vote.

    `delivery` has the parameters with which the letter edits the last one about the period.
    """
    period = access.load_period_to_finish(session, me, period_id, lock=True)
    if period.is_locked_as_voted:  # its count has done this
        return

    _require_stage(period, Stage.REVIEW)
    access.require_head_or_vote(me, period, is_approved=is_approved)
    if period.review_due_at is not None and now <= period.review_due_at:
        raise ObjectionsUntil(period.review_due_at)
    if waiting := count_unanswered(session, period_id, ExchangeKind.OBJECTION):
        raise ObjectionsWaiting(waiting)
    lock_present_points(session, me, period, now)
    _announce_stage(session, me, period, "agreed", now, delivery=delivery)


def lock_voted_table(
    session: Session,
    me: Actor | None,
    period: Period,
    mover_id: int,
    now: datetime,
    delivery: Mapping[str, int],
    informed: Collection[int] = (),
) -> None:
    """Lock a table that the units have approved, which ends the time for objections.

    Who: the count, by the head or by the clock (`me` is none). Raises PointsMissing before any
    write. The `informed` people learn of it from the vote's result, and get no second letter.
    """
    lock_present_points(session, me, period, now, mover_id)
    period.review_due_at = min(period.review_due_at or now, now)
    _announce_stage(session, me, period, "agreed", now, delivery=delivery, informed=informed)


def lock_present_points(
    session: Session, me: Actor | None, period: Period, now: datetime, mover_id: int = 0
) -> None:
    """Lock and store the table as it is. The caller has checked the right. Raises PointsMissing."""
    content = serialize_score_table(session, period, now)
    if lacking := sum(unit["submitted"] and unit["final"] is None for unit in content["units"]):
        raise PointsMissing(lacking)
    period.stage = Stage.LOCKED
    period.locked_at = now
    store_agreed_table(session, me, period, content, now, mover_id)


def publish_table(
    session: Session,
    me: Actor,
    period_id: int,
    now: datetime,
    delivery: Mapping[str, int] | None,
    *,
    is_approved: bool,
) -> None:
    """Publish the agreed score table; the last two arguments are as in `lock_agreed_table`.

    This layer cannot read votes, so `score_table_votes.publish_table` checks the result.

    Who: the cluster's head. When: the table is agreed and locked. Does: publishes, tells everybody.
    Refuses: NotForYou, NotYourCluster, WrongStage, ChairNeedsVote.
    """
    period = _lock_period_in_stage(session, me, period_id, Stage.LOCKED)
    access.require_head_or_vote(me, period, is_approved=is_approved)
    mark_published(session, me, period, now, delivery)


def mark_published(
    session: Session,
    me: Actor | None,
    period: Period,
    now: datetime,
    delivery: Mapping[str, int] | None = None,
) -> None:
    """Publish a locked table and tell everybody. The caller has checked the right."""
    period.stage = Stage.PUBLISHED
    period.published_at = now
    record_step(session, me, period, "table-published", now)
    _announce_stage(session, me, period, audit_verbs.TABLE_PUBLISHED, now, delivery=delivery)


def ask_reopening(session: Session, me: Actor, period_id: int, why: str, now: datetime) -> None:
    """Ask for a locked table to be opened again.

    Who: the cluster's head. When: the table is locked or published. Does: waits for a second
    office, which is told. Refuses: NotForYou, NotYourCluster, WrongStage, ReasonNeeded,
    TextTooLong, ReopeningWaits.
    """
    period = access.lock_period_with_right(session, me, period_id, Right.RUN)
    _require_stage(period, Stage.LOCKED, Stage.PUBLISHED)
    request = Reopening(period_id=period_id, why=require_reason(why), by=me.person_id, at=now)
    file_request(session, me, period, request)


def file_request(
    session: Session, me: Actor, period: Period, request: Reopening, gaining: Collection[int] = ()
) -> None:
    """Store a request about an open table and tell everybody. The caller has checked the right.

    `gaining` are the units that its change favours. Raises WrongStage, ReopeningWaits.
    """
    _require_stage(period, Stage.REVIEW, Stage.LOCKED, Stage.PUBLISHED)
    if find_waiting_reopening(session, period.id) is not None:
        raise ReopeningWaits
    session.add(request)
    session.flush()  # the letter's key needs the id
    ask_consent(session, describe_request(session, me, period, request, gaining), request.at)
    _log_period_change(session, me, period, "asked-reopening", request.at, why=request.why)
    people = list_review_people(session, period.cluster_id, get_local_date(request.at))
    enqueue_letters(session, request.at, "reopening", str(request.id), people, period=period.id)
    _invalidate_period_screens(session, period, me)


def lock_period_to_answer(session: Session, me: Actor, period_id: int, now: datetime) -> Period:
    """Lock a period for somebody who answers its request. Raises NotForYou, NotYourCluster."""
    period = access.lock_period_with_right(session, me, period_id, None)
    require_say_in_request(session, me, period, get_local_date(now))
    return period


def record_second_office(
    session: Session, me: Actor, period: Period, request: Reopening, now: datetime
) -> None:
    """Note the actor as the second office of a request. Raises NotForYou, OtherOfficeNeeded."""
    require_say_in_request(session, me, period, get_local_date(now))
    if not may_confirm(session, me, period, request, get_local_date(now)):
        raise OtherOfficeNeeded
    consent = find_consent_request(session, period, request)
    settle_request(session, me, consent, ConsentState.GIVEN, now)
    request.confirmed_by = consent.decided_by
    request.confirmed_at = now


def drop_request(
    session: Session, me: Actor | None, period: Period, request: Reopening, now: datetime
) -> None:
    """End a waiting request without its change. The caller has checked the right."""
    is_declined = me is not None and me.person_id != request.by
    state = ConsentState.DECLINED if is_declined else ConsentState.WITHDRAWN
    settle_request(session, me, find_consent_request(session, period, request), state, now)
    request.dropped_at = now


def lock_corrected(session: Session, me: Actor, period: Period, why: str, now: datetime) -> None:
    """Store the version that a confirmed correction has begun as the agreed one."""
    period.stage = Stage.LOCKED
    period.locked_at = now
    period.published_at = None
    store_agreed_table(session, me, period, serialize_score_table(session, period, now), now)
    _log_period_change(session, me, period, "corrected", now, why)
    _refresh_period(session, me, period, now)


def confirm_reopening(
    session: Session, me: Actor, period_id: int, until: datetime, now: datetime
) -> None:
    """Open a locked table again, as the second of two offices.

    Who: somebody of a second office. When: a request to reopen is pending.
    Does: the table is under review again until `until`, as a new version; what was agreed stays in
    the record; everybody is told. Refuses: NotForYou, NotYourCluster, WrongStage, NoReopening,
    OtherOfficeNeeded, DateInPast.
    """
    period = _require_stage(
        lock_period_to_answer(session, me, period_id, now),
        Stage.LOCKED,
        Stage.PUBLISHED,
    )
    asked = find_waiting_reopening(session, period_id)
    if asked is None or asked.sheet_id is not None:
        raise NoReopening
    record_second_office(session, me, period, asked, now)
    if until <= now:
        raise DateInPast(until)
    unlock_table(session, me, period, asked.why, until, now)


def unlock_table(
    session: Session, me: Actor, period: Period, why: str, until: datetime, now: datetime
) -> None:
    """Put a locked table under review again, and tell all. The caller has checked the right."""
    period.stage = Stage.REVIEW
    period.review_due_at = until
    period.locked_at = period.published_at = None
    period.keeps_self_scores = False
    record_step(session, me, period, "table-reopened", now, more={"why": why} if why else None)
    freeze_targets(session, period)
    if is_of_periods(period):  # its parts may have been corrected while it was locked
        reload_results(session, period, me.person_id, now)
    begin_version(session, period, now)
    _announce_stage(
        session, me, period, audit_verbs.TABLE_REOPENED, now, why=why, until=until.isoformat()
    )


def drop_reopening(session: Session, me: Actor, period_id: int, now: datetime) -> None:
    """Withdraw or decline the pending request to reopen the table.

    Who: an office, its stand-in or the outgoing head. When: a request is pending. Does: the table
    stays as agreed; the head, and the person who asked, are told. Refuses: NotForYou,
    NotYourCluster, NoReopening.
    """
    period = lock_period_to_answer(session, me, period_id, now)
    asked = find_waiting_reopening(session, period_id)
    if asked is None:
        raise NoReopening
    drop_request(session, me, period, asked, now)
    people = {asked.by, *list_period_heads(session, period, now)}
    enqueue_letters(
        session,
        now,
        "reopening-declined",
        str(asked.id),
        sorted(people - {me.person_id}),
        period=period_id,
        why=asked.why,
        is_change=asked.sheet_id is not None,
        by=me.person_id,
        is_withdrawn=asked.by == me.person_id,
    )
    _log_period_change(session, me, period, "dropped-reopening", now)
    _invalidate_period_screens(session, period, me)


def _log_period_change(
    session: Session,
    me: Actor | None,
    period: Period,
    verb: str,
    now: datetime,
    why: str = "",
    **new: str,
) -> None:
    log_change(
        session,
        me,
        period,
        verb,
        now,
        new={"stage": period.stage.value, "version": period.version} | new,
        why=why,
    )


def _announce_stage(
    session: Session,
    me: Actor | None,
    period: Period,
    verb: str,
    now: datetime,
    why: str = "",
    *,
    delivery: Mapping[str, int] | None = None,
    informed: Collection[int] = (),
    **new: str,
) -> None:
    """Log a change of stage, notify everybody else, and update screens and reminders."""
    _log_period_change(session, me, period, verb, now, why, **new)
    joined = list_review_people(session, period.cluster_id, get_local_date(now))
    others = [person for person in joined if me is None or person != me.person_id]
    people = [person for person in others if person not in informed]
    key = f"{verb}:{period.id}:{period.version}"
    until = {"until": new["until"]} if "until" in new else {}
    thread = {"thread": f"period:{period.id}", **(delivery or {})}
    checkpoint = _make_checkpoint_params(session, period)
    enqueue_letters(
        session,
        now,
        "stage",
        key,
        people,
        step=verb,
        period=period.id,
        version=period.version,
        **until,
        **thread,
        **checkpoint,
    )
    _tell_groups(session, period, key, checkpoint, now)
    _refresh_period(session, me, period, now)


def _make_checkpoint_params(session: Session, period: Period) -> dict[str, Any]:
    """Return the parameters of the checkpoint of a published ranking that no other covers."""
    if period.stage is not Stage.PUBLISHED:
        return {}
    facts = _describe_agreed_version(session, period, period.version)
    entry = _find_table_entry(session, period, facts)
    if entry is None or is_entry_covered(session, entry):
        return {}  # no checkpoint can cover a table that is older than the record
    head = find_chain_head(session, period.cluster_id, period.year)
    return head.make_params() if head else {}


def _tell_groups(
    session: Session, period: Period, key: str, checkpoint: Mapping[str, Any], now: datetime
) -> None:
    """Post that the table can be checked, or its published ranking."""
    cluster_id = period.cluster_id
    if period.stage is Stage.REVIEW:
        enqueue_group_news(
            session, now, "table", key, cluster_id, period=period.id, stage=period.stage.value
        )
    elif period.stage is Stage.PUBLISHED:
        params = {"cluster": cluster_id, "period": period.id, **checkpoint}
        enqueue_group_letter(session, now, "ranking", key, cluster_id, **params)


def _refresh_period(session: Session, me: Actor | None, period: Period, now: datetime) -> None:
    sheets = session.exec(select(Sheet.id).where(Sheet.period_id == period.id))
    invalidate_screens(
        session, *(make_sheet_topic(sheet_id) for sheet_id in sheets), but=me.chat if me else None
    )
    _invalidate_period_screens(session, period, me)
    recheck_reminders(session, period.cluster_id, now)


def _invalidate_period_screens(session: Session, period: Period, me: Actor | None) -> None:
    invalidate_screens(session, *list_period_topics(period), but=me.chat if me else None)
