"""Choose the honour planned for a unit, and put honours to a remote vote."""

from collections.abc import Sequence
from datetime import datetime

from sqlmodel import Session

from models.criteria.rules.settings import Honour
from models.dossier.actions.dossier import lock_dossier
from models.honours.actions.honours import name_proposal, note_honours
from models.honours.queries.honour_list import list_honour_motions, list_honours
from models.honours.queries.honour_plan import (
    HonourPlan,
    Stand,
    draft_plan,
    load_plan,
    read_choices,
)
from models.honours.queries.honours import require_honour_planner
from models.honours.rules.honour_plan import LEVELS, NAME_AT_MOST, UNNAMED, find_same, make_honour
from models.honours.rules.honours import strip_honour_prefix
from models.honours.tables import HonourChoice, NamedHonour
from models.people.access import Actor
from models.people.tables import Cluster
from models.shared.refusals import NothingTyped, UnknownButton
from models.shared.tables import insert_new
from models.shared.text import clean_line
from models.voting.actions import agenda, motion
from models.voting.queries.motion import find_last_agenda_position, list_unit_ids_on_ballot
from models.voting.refusals import NoAgreedTable, NothingToOpen, StillOpen
from models.voting.rules.motion import MotionKind
from models.voting.tables import MotionState, ReviewSession


def choose_honour(
    session: Session,
    me: Actor,
    cluster_id: int,
    year: int,
    unit_ids: Sequence[int],
    code: str,
    now: datetime,
) -> None:
    """Plan an honour for these units in place of the previous one; an empty code means none.

    A proposal whose vote named no honour gets this one. Who: the head. Refuses: NotForYou,
    NotYourCluster, NoAgreedTable, UnknownButton, StillOpen while a unit is being voted on.
    """
    require_honour_planner(me, cluster_id, year)
    # Opening a vote locks its session before the cluster, so the drafts go first here as well.
    _delete_drafts(session, me, cluster_id, year, unit_ids, code, now)
    plan = _lock_plan(session, me, cluster_id, year)
    honour = next((honour for honour in plan.ground.table.honours if honour.code == code), None)
    if code and honour is None:
        raise UnknownButton
    if honour and code not in plan.ground.stated:
        _keep_name(session, cluster_id, year, honour)
    choices = read_choices(session, cluster_id, year)
    for unit_id in unit_ids:
        _store_choice(session, me, plan, choices, unit_id, honour, now)


def name_honour(
    session: Session, me: Actor, cluster_id: int, year: int, unit_id: int, name: str, now: datetime
) -> None:
    """Choose an honour for a unit by its name, which may be new to the year.

    Who: the head. Refuses: as `choose_honour`, NothingTyped, TextTooLong, HiddenCharacters.
    """
    honour = ensure_honour(session, me, cluster_id, year, name)
    choose_honour(session, me, cluster_id, year, [unit_id], honour.code, now)


def ensure_honour(session: Session, me: Actor, cluster_id: int, year: int, name: str) -> Honour:
    """Return the year's honour of this name, which is added if it is new.

    Who: the head. Refuses: NotForYou, NotYourCluster, NothingTyped, TextTooLong, HiddenCharacters.
    """
    require_honour_planner(me, cluster_id, year)
    named = make_honour(clean_line(name, NAME_AT_MOST))
    if not any(map(str.isalpha, name)):
        raise NothingTyped
    listed = list_honours(session, cluster_id, year)
    honour = find_same(listed.honours, named) or named
    if honour.code not in listed.stated:
        _keep_name(session, cluster_id, year, honour)
    return honour


def set_level(
    session: Session, me: Actor, cluster_id: int, year: int, level: str, now: datetime
) -> None:
    """Record whose honours are suggested, from now on. What is chosen or proposed stays.

    Who: the head of that year. Refuses: NotForYou, NotYourCluster, UnknownButton.
    """
    lock_dossier(session, me, cluster_id, year)
    if level not in LEVELS:
        raise UnknownButton
    cluster = session.get_one(Cluster, cluster_id)
    if cluster.honour_level == level:
        return

    cluster.honour_level = level
    note_honours(session, me, (cluster_id, year), "honour-level", now, new=level)


def _keep_name(session: Session, cluster_id: int, year: int, honour: Honour) -> None:
    name = strip_honour_prefix(honour.vi)[:300]
    insert_new(session, NamedHonour, cluster_id=cluster_id, year=year, code=honour.code, name=name)


def _lock_plan(session: Session, me: Actor, cluster_id: int, year: int) -> HonourPlan:
    lock_dossier(session, me, cluster_id, year)
    plan = load_plan(session, cluster_id, year, suggests=False)
    if plan is None:
        raise NoAgreedTable
    return plan


def _store_choice(
    session: Session,
    me: Actor,
    plan: HonourPlan,
    choices: dict[int, str],
    unit_id: int,
    honour: Honour | None,
    now: datetime,
) -> None:
    row = plan.find_row(unit_id)
    if row is None:
        raise UnknownButton
    if any(planned_honour.stand is Stand.VOTING for planned_honour in row.honours):
        raise StillOpen
    proposed = {x.honour.code: x.proposal_id for x in row.honours if x.stand is Stand.PROPOSED}
    code = honour.code if honour else ""
    if code in proposed:
        return
    if honour and UNNAMED.code in proposed:
        name_proposal(session, me, proposed[UNNAMED.code], honour, now)
        return
    if choices.get(unit_id) != code:
        choice = HonourChoice(
            cluster_id=plan.cluster_id, year=plan.year, unit_id=unit_id, code=code
        )
        if unit_id in choices:
            session.merge(choice)
        else:
            session.add(choice)
        choices[unit_id] = code
        key = (plan.cluster_id, plan.year)
        note_honours(session, me, key, "honour-chosen", now, unit_id=unit_id, new=code)


def _delete_drafts(
    session: Session,
    me: Actor,
    cluster_id: int,
    year: int,
    unit_ids: Sequence[int],
    code: str,
    now: datetime,
) -> None:
    """Delete the prepared motions that would put something else to the vote for these units."""
    for draft in list_honour_motions(session, cluster_id, year):
        is_kept = draft.kind is MotionKind.HONOUR and code and draft.subject.get("honour") == code
        is_new = draft.state is MotionState.DRAFT and draft.round == 1
        if is_new and not is_kept and not list_unit_ids_on_ballot(draft).isdisjoint(unit_ids):
            motion.delete_motion(session, me, draft.session_id, draft.id, draft.version, now)


def prepare_votes(
    session: Session,
    me: Actor,
    plan: HonourPlan,
    title: str,
    source: str,
    words: agenda.Wording,
    now: datetime,
) -> int:
    """Put the plan's motions on an agenda, beside those prepared before; return its id.

    Who: the head. Refuses: NotForYou, NotYourCluster, NothingToOpen.
    """
    require_honour_planner(me, plan.cluster_id, plan.year)
    motions = list_honour_motions(session, plan.cluster_id, plan.year)
    prepared = [
        honour_motion for honour_motion in motions if honour_motion.state is MotionState.DRAFT
    ]
    asked = [honour_motion.subject for honour_motion in prepared]
    drafts = [draft for draft in draft_plan(session, plan, source) if draft.subject not in asked]
    if not (prepared or drafts):
        raise NothingToOpen
    if prepared:
        review = agenda.lock_agenda(session, me, prepared[-1].session_id)
    else:
        stamp = f"honours:{plan.cluster_id}:{now:%y%m%d%H%M%S}:{len(motions)}"
        session_id = agenda.create_session(
            session, me, plan.cluster_id, None, title, stamp, now, plan.year
        )
        review = session.get_one(ReviewSession, session_id)
    for place, draft in enumerate(drafts, find_last_agenda_position(session, review.id) + 1):
        added = agenda.build_motion_row(me, review, draft, place, words(draft))
        session.add(added)
        session.flush()  # the audit log needs its id
        motion.note_motion(session, me, added, "motion-added", now, new=added.kind.value)
    return review.id
