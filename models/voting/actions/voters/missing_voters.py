"""Include units that have not joined in a secret vote: move it to paper, or invite them."""

from collections.abc import Callable, Mapping
from datetime import datetime
from random import Random

from sqlmodel import Session

from models.people.access import Actor, Right
from models.people.actions.bulk_invitations import InvitedPerson
from models.people.actions.mandates import add_speaker, create_invitation
from models.people.queries.members import Speaker, list_member_units, list_representatives
from models.people.rules.invitation_expiry import VALID_FOR
from models.people.tables import Cluster, Role
from models.shared.dates import get_local_date
from models.voting.actions.agenda import lock_agenda
from models.voting.actions.conferences.voting_method import remember_manner
from models.voting.actions.motion import change_motion
from models.voting.queries.motion import list_electorate
from models.voting.queries.preparing.opening import load_opening
from models.voting.refusals import MotionChanged
from models.voting.rules.motion import VotingForm
from models.voting.rules.motion_edits import MotionPart
from models.voting.rules.paper_count_and_lots import is_counted_by_hand
from models.voting.rules.voting_method import Manner


def move_drafts_to_paper(
    session: Session, me: Actor, session_id: int, versions: Mapping[int, int], now: datetime
) -> None:
    """Put a session's remaining secret motions on paper, and those on screen that need it.

    Who: the cluster's head. When: the drafts on screen (`versions`) are unchanged. Does: changes
    their form; a ranking cannot be counted on paper and stays. Refuses: NotForYou, NotYourCluster,
    SessionDropped, MotionChanged.
    """
    agenda = lock_agenda(session, me, session_id, Right.RUN)
    state = load_opening(session, me, session_id, now)
    for draft in state.drafts:
        if versions.get(draft.motion_id, draft.version) != draft.version:
            raise MotionChanged
        is_secret = draft.form is VotingForm.SECRET and is_counted_by_hand(
            VotingForm.PAPER, draft.method
        )
        if is_secret or (draft.motion_id in versions and state.needs_paper(draft)):
            change_motion(
                session, me, draft.motion_id, draft.version, MotionPart.FORM, VotingForm.PAPER, now
            )
    if state.meeting_id:
        remember_manner(session, me, state.cluster_id, Manner.PAPER, now, agenda.year)


def invite_missing_voters(
    session: Session,
    me: Actor,
    session_id: int,
    unit_id: int,
    name_leader: Callable[[str], str],
    now: datetime,
    rng: Random,
) -> list[InvitedPerson]:
    """Invite the leader of a unit that has no voter; with `unit_id` 0, of every such unit.

    Who: the cluster's head. Does: issues the codes in the head's name, so a unit that somebody has
    joined still has to consent; adds a missing leader, named after the unit. Refuses: NotForYou,
    NotYourCluster, SessionDropped.
    """
    agenda = lock_agenda(session, me, session_id, Right.INVITE)
    today = get_local_date(now)
    cluster_id = agenda.cluster_id
    roll = list_electorate(session, agenda, now)
    missing = {
        elector.unit_id for elector in roll if elector.must_join and unit_id in (0, elector.unit_id)
    }
    units = [
        unit for unit in list_member_units(session, cluster_id, today) if unit.unit_id in missing
    ]

    def find_leaders() -> dict[int | None, Speaker]:
        people = reversed(list_representatives(session, cluster_id, today))
        return {speaker.unit_id: speaker for speaker in people if speaker.role == Role.LEADER}

    led = find_leaders()
    for unit in (unit for unit in units if unit.unit_id not in led):
        name = name_leader(unit.short_name)
        add_speaker(session, me, cluster_id, unit.unit_id, name, Role.LEADER, now, today)
    cluster = session.get_one(Cluster, cluster_id)
    leaders = find_leaders()
    made = []
    for unit in units:
        code = create_invitation(session, me, leaders[unit.unit_id].mandate_id, now, rng)
        made.append(
            InvitedPerson(
                cluster_code=cluster.code,
                cluster_name=cluster.name,
                locale=cluster.locale,
                speaker=leaders[unit.unit_id],
                unit=unit,
                code=code,
                until=now + VALID_FOR,
            )
        )
    return made
