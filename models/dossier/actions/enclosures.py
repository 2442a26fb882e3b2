"""Complete the count minutes that a year's dossier encloses."""

from datetime import datetime

from sqlmodel import Session

from models.dossier.queries.dossier import load_dossier_state
from models.dossier.rules.dossier import PaperKind
from models.people.access import Actor, Right, require_right
from models.voting.actions.counting import number_count_minutes


def number_enclosed_minutes(
    session: Session, me: Actor, cluster_id: int, year: int, now: datetime
) -> list[int]:
    """Number the count minutes of every session that has results without any; return their ids.

    Who: the head of that year. A second time changes nothing. Refuses: NotForYou, NotYourCluster,
    StillOpen.
    """
    require_right(me, cluster_id, Right.MANAGE, year)
    count = load_dossier_state(session, me, cluster_id, year, now).get_paper(PaperKind.COUNT)
    sessions = count.refs[: count.missing]
    return [number_count_minutes(session, me, session_id, now) for session_id in sessions]
