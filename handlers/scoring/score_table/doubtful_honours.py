"""The warnings about honours that a corrected score has put in doubt."""

from collections.abc import Sequence

from handlers.i18n import Translator
from handlers.layout import Entry
from handlers.route import pack
from handlers.screen import to_plain_text
from handlers.turn import Turn
from models.honours.queries.doubtful_honours import DoubtfulHonour, list_doubtful_honours
from models.people.access import Right, may
from models.scoring.tables import Period
from models.voting.queries.score_table_votes import find_approval

WARNINGS_SHOWN = 5


def warn_of_doubtful_honours(turn: Turn, period: Period) -> tuple[Entry, ...]:
    """Warn of the proposals that no longer follow a year-end table."""
    doubts = list_doubtful_honours(turn.session, period.cluster_id, period.year, turn.today)
    may_vote_again = (
        bool(doubts)
        and may(turn.me, period.cluster_id, Right.RUN, period.year)
        # A new vote on an honour rests on the table, so the vote on the table comes first.
        and not find_approval(turn.session, period).needs_vote
    )
    return describe_doubtful_honours(doubts, turn.t, may_vote_again=may_vote_again)


def describe_doubtful_honours(
    doubts: Sequence[DoubtfulHonour], t: Translator, *, may_vote_again: bool
) -> tuple[Entry, ...]:
    """Return a warning row for each doubt, which leads to the new vote or else to the proposal."""
    warnings = []
    for doubt in doubts[:WARNINGS_SHOWN]:
        label = t(
            "%(unit)s is proposed for an honour, but no longer qualifies.", unit=doubt.unit_name
        )
        if doubt.rival_name:
            label = t(
                "%(unit)s was proposed at rank %(old)s; now it is %(new)s, below %(rival)s.",
                unit=doubt.unit_name,
                old=doubt.old_rank,
                new=doubt.rank,
                rival=doubt.rival_name,
            )
        action = t("View")
        to = pack("honours.proposal", doubt.proposal_id)
        if doubt.motion_id and may_vote_again:
            action = t("Hold the vote again")
            to = pack("revote.ask", doubt.motion_id)
        short = f"{to_plain_text(action)}: {doubt.unit_name}"
        warnings.append(Entry(label, to=to, action=action, short=short, warns=True))
    return tuple(warnings)
