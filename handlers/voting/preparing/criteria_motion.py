"""Put a year's criteria to the vote, at any meeting or outside one."""

from handlers.criteria.criteria import list_editable_years, show_criteria_table
from handlers.criteria.unmatched_view import warn_of_unmatched
from handlers.criteria.version_words import summarize_criteria_changes
from handlers.toolkit import on
from handlers.toolkit.screen import Screen, join_lines
from handlers.toolkit.turn import Turn
from handlers.voting.open_votes.opening import preview_drafts
from handlers.voting.preparing.motion import show_motion
from handlers.voting.wording.motion_words import make_motion_wording, make_session_title
from models.consultation.actions.consulted_table import ensure_table
from models.criteria.queries import find_dropped_by_adoption, find_newest_version
from models.people.access import Right, require_right
from models.people.tables import Cluster
from models.shared.refusals import UnknownButton
from models.voting.actions.agenda import add_criteria_motion
from models.voting.actions.quick_vote import ensure_current_session
from models.voting.queries.deciding.voted_criteria import find_base_version
from models.voting.queries.motion import load_session
from models.voting.queries.preparing.criteria_changes import compare_versions


@on.act("criteria.vote", light=True)
def put_criteria_to_vote(turn: Turn, cluster_id: int, year: int, session_id: int = 0) -> Screen:
    """Add the vote on a year's newest table to an agenda; without one, preview its opening now."""
    session = turn.session
    me = turn.me
    require_right(me, cluster_id, Right.RUN)
    if year not in list_editable_years(turn, cluster_id):
        raise UnknownButton
    ensure_table(session, me, cluster_id, year, turn.now)
    version = find_newest_version(session, cluster_id, year)
    if version is None:
        return show_criteria_table(turn, cluster_id, year)
    cluster = session.get_one(Cluster, cluster_id)
    title = make_session_title(cluster.locale, turn.get_current_year(cluster_id), cluster.year_kind)
    review_id = session_id or ensure_current_session(
        session, me, cluster_id, title, turn.draft_id, turn.now
    )
    review = load_session(session, me, review_id, Right.RUN)
    if review.cluster_id != cluster_id:
        raise UnknownButton
    wording, source = make_motion_wording(
        cluster.locale, cluster.kind, review.year, cluster.year_kind
    )
    motion_id = add_criteria_motion(session, me, review_id, year, source, wording, turn.now)
    screen = (
        show_motion(turn, motion_id) if session_id else preview_drafts(turn, review_id, motion_id)
    )
    changes = compare_versions(version, find_base_version(session, version))
    dropped = warn_of_unmatched(find_dropped_by_adoption(session, version), turn.t)
    return screen.with_notice(join_lines(summarize_criteria_changes(changes, turn.t), *dropped))
