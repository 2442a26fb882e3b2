"""The stored files of numbered count minutes."""

from handlers.documents.editions import in_cluster_language, store_edition
from handlers.documents.file_names import file_name
from handlers.documents.word import SUFFIXES, paper_file
from handlers.turn import Turn
from handlers.voting.papers.count_minutes import count_minutes_paper
from models.shared.days import local_date
from models.shared.papers import Edition, list_editions
from models.voting.queries.minutes import count_minutes


def issue_count_minutes(turn: Turn, paper_id: int) -> Edition:
    """Return the minutes' only edition, storing it first if there is none; NotYourCluster."""
    state, subject = count_minutes(turn.session, turn.me, paper_id), f"count:{paper_id}"
    if stored := list_editions(turn.session, subject):
        return stored[0]
    turn = in_cluster_language(turn, state.results[0].cluster_id)
    paper, at = count_minutes_paper(state, turn.t), state.paper.at
    edition = Edition(subject, 1, local_date(at), redrawn=at != turn.now)
    number = f"{edition.dated.year}-{state.paper.number:02}"
    names = (file_name("bien-ban-kiem-phieu", state.issuing.issuer, number, x) for x in SUFFIXES)
    store_edition(turn, edition, [paper_file(name, paper, turn.t, at) for name in names])
    return edition
