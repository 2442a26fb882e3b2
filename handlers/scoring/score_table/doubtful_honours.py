"""The warnings about honours that a corrected score has put in doubt."""

from collections.abc import Sequence

from markupsafe import Markup

from handlers.toolkit.i18n import Translator
from handlers.toolkit.layout import Entry
from handlers.toolkit.route import pack
from handlers.toolkit.screen import to_plain_text
from handlers.toolkit.turn import Turn
from models.honours.queries.doubtful_honours import DoubtfulHonour, list_doubtful_honours
from models.honours.rules.honours import strip_honour_prefix
from models.people.access import Right, may_in_review
from models.scoring.tables import Period
from models.shared.text import lower_article
from models.voting.queries.deciding.score_table_votes import find_approval

WARNINGS_SHOWN = 5


def warn_of_doubtful_honours(turn: Turn, period: Period) -> tuple[Entry, ...]:
    """Warn of the proposals that no longer follow a year-end table."""
    doubts = list_doubtful_honours(turn.session, period.cluster_id, period.year, turn.today)
    may_vote_again = (
        bool(doubts)
        and may_in_review(turn.me, period, Right.RUN)
        # A new vote on an honour rests on the table, so the vote on the table comes first.
        and not find_approval(turn.session, period).needs_vote
    )
    key = (period.cluster_id, period.year)
    return describe_doubtful_honours(doubts, key, turn.t, may_vote_again=may_vote_again)


def describe_doubtful_honours(
    doubts: Sequence[DoubtfulHonour], key: tuple[int, int], t: Translator, *, may_vote_again: bool
) -> tuple[Entry, ...]:
    """Return a warning row for each doubt about the honours of a (cluster id, year).

    A single doubt leads to its own new vote, and several to one vote on all of them.
    """
    warnings = []
    for doubt in doubts[:WARNINGS_SHOWN]:
        has_own_vote = doubt.motion_id and (len(doubts) == 1 or not doubt.successor_name)
        action = t("Hold the vote again")
        if may_vote_again and has_own_vote:
            to = pack("revote.ask", doubt.motion_id)
        elif may_vote_again and doubt.successor_name:
            to = pack("honours.changes", *key)
        elif doubt.proposal_id:
            action = t("View")
            to = pack("honours.proposal", doubt.proposal_id)
        else:
            action = t("View")
            to = pack("honours.show", *key)
        short = f"{to_plain_text(action)}: {doubt.unit_name or doubt.successor_name}"
        warnings.append(Entry(word_doubt(doubt, t), to=to, action=action, short=short, warns=True))
    return tuple(warnings)


def word_doubt(doubt: DoubtfulHonour, t: Translator) -> Markup:
    """Say how a proposal differs from the corrected table."""
    unit = doubt.unit_name
    if doubt.is_barred or doubt.honour is None:
        return t("%(unit)s is proposed for an honour, but no longer qualifies.", unit=unit)
    if doubt.rival_name:
        return t(
            "%(unit)s was proposed at rank %(old)s; now it is %(new)s, below %(rival)s.",
            unit=unit,
            old=doubt.old_rank,
            new=doubt.rank,
            rival=doubt.rival_name,
        )

    honour = lower_article(strip_honour_prefix(t.pick(doubt.honour.vi, doubt.honour.en)))
    if not doubt.successor_name:
        return t(
            "The new ranks no longer suggest %(honour)s for %(unit)s.", honour=honour, unit=unit
        )
    params = {"honour": honour, "successor": doubt.successor_name}
    if not unit:
        return t("The new ranks also suggest %(honour)s for %(successor)s.", **params)
    return t(
        "The new ranks suggest %(honour)s for %(successor)s, not %(unit)s.", unit=unit, **params
    )
