"""Download the minutes of a confirmed handover."""

from functools import partial

from handlers.documents.file_names import build_file_name
from handlers.documents.paper_content import SUFFIXES, make_deferred_paper_file
from handlers.documents.stored_editions import in_cluster_language
from handlers.elections.handover import show_handover
from handlers.elections.handover_paper import draft_handover_minutes
from handlers.toolkit import on
from handlers.toolkit.screen import Screen
from handlers.toolkit.turn import Turn
from models.elections.queries.handover_minutes import load_handover_minutes


@on.show("handover.minutes", needs="file")
def send_handover_minutes(turn: Turn, cluster_id: int, year: int) -> Screen:
    """Send the minutes as Word and PDF, to anybody of the cluster."""
    state = load_handover_minutes(turn.session, turn.me, cluster_id, year)
    paper_t = in_cluster_language(turn, cluster_id).t
    paper = draft_handover_minutes(state, paper_t)
    name = partial(build_file_name, "bien-ban-ban-giao", state.issuing.issuer, str(year))
    files = [
        make_deferred_paper_file(name(suffix), paper, paper_t, state.completed_at)
        for suffix in SUFFIXES
    ]
    return show_handover(turn, cluster_id, year).with_files(*files)
