"""Start again after a trial: a new cluster takes over the set-up, and the old one is archived.

The record cannot be changed, so the trial's work stays where it is and the set-up moves out.
"""

import json
from dataclasses import replace
from datetime import date, datetime
from itertools import count

from sqlalchemy import insert, update
from sqlmodel import Session, SQLModel, col, select

from models.criteria.tables import CriteriaSet, SetState
from models.people import access
from models.people.access import Actor, Right
from models.people.actions.audit_log import log_action
from models.people.actions.consent import require_consent
from models.people.outbox import enqueue_letters, invalidate_screens, recheck_reminders
from models.people.queries.members import list_other_people, map_unit_codes
from models.people.rules.consent import ConsentKind, SeatChange
from models.people.tables import Cluster, ConsentRequest, Mandate, OfficeTerm
from models.record.actions import append_entry
from models.record.tables import RecordEntry
from models.shared.dates import get_local_date
from models.shared.messaging_tables import Card
from models.shared.topic_names import make_cluster_topic
from models.voting.actions.units.membership import lock_unit_changes
from models.voting.queries.units.trial_reset import load_trial
from models.voting.refusals import TrialIsVoting
from models.year.queries.working_years import find_working_year

RESTARTED = "restarted"
"""The verb in the audit log, and the kind of the record's entries."""
COPIED = (
    "calendarstep",
    "charge",
    "emulationyear",
    "honourquota",
    "laddersetting",
    "namedhonour",
    "target",
)
"""The tables of settings that the archive and the new cluster both get."""
INHERITED = ("mandate", "membership")
"""The new cluster gets these rows, and the archive copies: invitations, PINs and the rules of
consent know a seat by its id, and changes of the units know a membership by its id."""
MOVED = ("unitchange", "zalogroup")
_ABOUT_SET_UP = (ConsentKind.TAKE, ConsentKind.END, ConsentKind.MOVE, ConsentKind.UNITS)
_CODE_LIMIT = 60
_NAME_LIMIT = 200


def restart_cluster(
    session: Session,
    me: Actor,
    cluster_id: int,
    now: datetime,
    consent: ConsentRequest | None = None,
) -> int:
    """Archive the cluster's work as a trial, and return the id of the cluster that goes on.

    Who: the cluster's head; with `consent` once other units have worked or voted, or a dossier was
    sent. When: no vote is open, and the record is less than a year old. Does: keeps units, people,
    present offices, criteria, dates and settings; notes it in both records and tells everybody.
    Refuses: NotForYou, NotYourCluster, NoLongerATrial, TrialIsVoting, ConsentNeeded.
    """
    access.require_right(me, cluster_id, Right.RUN)
    lock_unit_changes(session, cluster_id)
    trial = session.get_one(Cluster, cluster_id, with_for_update=True, populate_existing=True)
    today = get_local_date(now)
    me = replace(access.load_actor(session, me.person_id, today), chat=me.chat)  # seats may be gone
    work = load_trial(session, me, cluster_id, now)
    if work.open_session_id:
        raise TrialIsVoting
    asked = SeatChange(ConsentKind.RESTART, cluster_id, me.person_id, [*work.consenting_units])
    require_consent(session, asked, now, consent)
    year = find_working_year(session, cluster_id, today)
    told = list_other_people(session, me, cluster_id, today)

    successor = _found_successor(session, trial)
    facts = {
        "trial": trial.code,
        "successor": successor.code,
        "consent": consent.given_as if consent else "none",
    }
    last_entry = append_entry(session, cluster_id, year, RESTARTED, facts, now, me)
    request_id = consent.id if consent else None
    _pass_set_up(session, cluster_id, successor.id, request_id)
    _copy_terms(session, cluster_id, successor.id, today)
    _copy_criteria(session, cluster_id, successor.id)
    _archive_trial(session, trial, successor.id, now)
    head = access.load_actor(session, me.person_id, today)
    append_entry(
        session, successor.id, year, RESTARTED, facts | {"head": last_entry.hash}, now, head
    )

    for each_id in (cluster_id, successor.id):
        log_action(session, me, each_id, f"cluster:{each_id}", RESTARTED, now, new=facts)
    enqueue_letters(
        session,
        now,
        "restarted",
        str(cluster_id),
        told,
        cluster=successor.id,
        by=me.person_id,
        request=request_id,
    )
    invalidate_screens(session, make_cluster_topic(cluster_id), but=me.chat)
    recheck_reminders(session, cluster_id, now)
    recheck_reminders(session, successor.id, now)
    return successor.id


def _found_successor(session: Session, trial: Cluster) -> Cluster:
    """Add a copy of the cluster. Its code is new, as the trial's record bears the old one."""
    taken = set(session.exec(select(Cluster.code)))
    codes = (trial.code[: _CODE_LIMIT - len(f"-{n}")] + f"-{n}" for n in count(2))
    code = next(code for code in codes if code not in taken)
    successor = Cluster(**trial.model_dump(exclude={"id", "code"}), code=code)
    session.add(successor)
    session.flush()  # the copied rows need its id
    return successor


def _pass_set_up(
    session: Session, trial_id: int, successor_id: int, request_id: int | None
) -> None:
    for name in COPIED:
        _copy_rows(session, name, trial_id, successor_id)
    for name in (*INHERITED, *MOVED):
        table = SQLModel.metadata.tables[name]
        session.execute(
            update(table).filter_by(cluster_id=trial_id).values(cluster_id=successor_id)
        )
    for name in INHERITED:
        _copy_rows(session, name, successor_id, trial_id)
    # Requests about seats and units go on, and so does the one that is being answered.
    goes_on = col(ConsentRequest.kind).in_(_ABOUT_SET_UP) | (col(ConsentRequest.id) == request_id)
    requests = update(ConsentRequest).filter_by(cluster_id=trial_id).where(goes_on)
    session.execute(requests.values(cluster_id=successor_id))
    session.expire_all()


def _copy_rows(session: Session, name: str, source_id: int, target_id: int) -> None:
    """Copy a table's rows from one cluster to another, in their order and with new ids."""
    table = SQLModel.metadata.tables[name]
    query = table.select().filter_by(cluster_id=source_id).order_by(*table.primary_key)
    for row in session.execute(query).mappings().all():
        values = {key: value for key, value in row.items() if key not in ("id", "replaces_id")}
        session.execute(insert(table).values(values | {"cluster_id": target_id}))


def _copy_terms(session: Session, trial_id: int, successor_id: int, today: date) -> None:
    """Copy the terms of office, except those that the trial gave and that have not begun."""
    entries = select(RecordEntry.body).filter_by(cluster_id=trial_id, kind="elected")
    recorded = (json.loads(body)["facts"] for body in session.exec(entries))
    given = {(facts["unit"], facts["from"]) for facts in recorded}
    terms = session.exec(select(OfficeTerm).filter_by(cluster_id=trial_id)).all()
    codes = map_unit_codes(session, [term.unit_id for term in terms])
    for term in terms:
        is_given = term.motion_id or (codes[term.unit_id], term.from_on.isoformat()) in given
        if term.from_on <= today or not is_given:
            kept = term.model_dump(exclude={"id", "cluster_id", "motion_id"})
            session.add(OfficeTerm(**kept, cluster_id=successor_id))


def _copy_criteria(session: Session, trial_id: int, successor_id: int) -> None:
    """Copy each year's table in force, which can be changed again, and the drafts."""
    versions = select(CriteriaSet).filter_by(cluster_id=trial_id).order_by(col(CriteriaSet.version))
    newest = {
        (row.year, row.state is SetState.DRAFT): row
        for row in session.exec(versions)
        if row.state is not SetState.RETIRED
    }
    for (_, is_draft), row in newest.items():
        kept = row.model_dump(exclude={"id", "cluster_id", "state", "frozen_at", "put_to_vote_at"})
        state = SetState.DRAFT if is_draft else SetState.ADOPTED
        session.add(CriteriaSet(**kept, cluster_id=successor_id, state=state))


def _archive_trial(session: Session, trial: Cluster, successor_id: int, now: datetime) -> None:
    """Close the trial under a name of its own, and have its screens redrawn wherever they stand."""
    suffix = f" ({'dùng thử' if trial.locale == 'vi' else 'trial'} {get_local_date(now):%d/%m/%Y})"
    trial.name = trial.name[: _NAME_LIMIT - len(suffix)] + suffix
    trial.archived_at = now
    trial.group_chat_id = None
    people = select(Mandate.person_id).where(Mandate.cluster_id == successor_id)
    cards = update(Card).where(col(Card.person_id).in_(people))
    session.execute(cards.values(topic=make_cluster_topic(trial.id)))
    session.flush()  # seats are read by plain statements
