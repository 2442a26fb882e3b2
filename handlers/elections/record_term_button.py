"""The buttons that lead the head to record an elected term, or to withdraw a named one."""

from handlers.toolkit.screen import Button, button
from handlers.toolkit.turn import Turn
from models.elections.queries.succession import find_revocable_naming
from models.people.access import Right, holds_right
from models.voting.queries.conferences.conference import find_unrecorded_election


def make_record_term_button(turn: Turn, cluster_id: int, year: int) -> Button | None:
    """Return the button to the first election of the year whose term is not recorded."""
    if not holds_right(turn.me, cluster_id, Right.RUN):
        return None
    motion = find_unrecorded_election(turn.session, cluster_id, year)
    label = turn.t("🏛 Record the term of office")
    return button(label, "election.show", motion.id, style="primary") if motion else None


def offer_withdrawal(turn: Turn, cluster_id: int, year: int) -> Button | None:
    """Return the button that takes back the naming of the next head, while that is possible."""
    is_head = holds_right(turn.me, cluster_id, Right.RUN)
    if not (is_head and find_revocable_naming(turn.session, cluster_id, year, turn.today)):
        return None
    return button(turn.t("Chose the wrong unit"), "handover.unnaming", cluster_id, year)
