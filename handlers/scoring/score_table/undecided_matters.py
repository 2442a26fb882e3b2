"""Name what a year's votes have left undecided, before its result is published."""

from markupsafe import Markup

from handlers.toolkit.formatting import office_name
from handlers.toolkit.screen import NO_WORDS
from handlers.toolkit.turn import Turn
from models.honours.rules.honours import strip_honour_prefix
from models.scoring.tables import Period, PeriodCode
from models.voting.queries.due_decisions import load_period_review
from models.voting.queries.undecided_matters import list_undecided_honours, list_undecided_offices


def warn_of_undecided_matters(turn: Turn, period: Period, *, with_offices: bool = True) -> Markup:
    """Name the honours and offices whose votes have no winner; nothing if there are none."""
    if period.code is not PeriodCode.YEAR_END:
        return NO_WORDS

    t = turn.t
    honours = list_undecided_honours(turn.session, period.cluster_id, period.year)
    names = [strip_honour_prefix(t.pick(honour.vi, honour.en)) for honour in honours]
    if with_offices:
        review = load_period_review(turn.session, period, turn.now)
        for vacant in list_undecided_offices(turn.session, review):
            office = office_name(vacant, review.cluster.kind, t)
            election = t(
                "Election of the %(office)s for %(year)s", office=office, year=period.year + 1
            )
            names.append(election.unescape())
    if not names:
        return NO_WORDS
    return t("⚠️ Voted on, but not decided: %(matters)s.", matters="; ".join(names))
