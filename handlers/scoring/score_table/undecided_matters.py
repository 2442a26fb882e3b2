"""Name what a year has left undecided, before its result is published."""

from markupsafe import Markup

from handlers.toolkit.formatting import office_name
from handlers.toolkit.i18n import Translator
from handlers.toolkit.screen import NO_WORDS, join_lines
from handlers.toolkit.turn import Turn
from models.honours.rules.honours import strip_honour_prefix
from models.people.tables import Office
from models.scoring.tables import Period, PeriodCode
from models.voting.queries.deciding.due_decisions import (
    Decision,
    ReviewState,
    is_decision_due,
    load_period_review,
)
from models.voting.queries.deciding.undecided_matters import (
    list_offices_to_elect,
    list_undecided_honours,
    list_undecided_offices,
)


def warn_of_undecided_matters(turn: Turn, period: Period) -> Markup:
    """Name the honours and offices whose votes have no winner, and those that are still to come."""
    if period.code is not PeriodCode.YEAR_END:
        return NO_WORDS

    t = turn.t
    review = load_period_review(turn.session, period, turn.now)
    honours = _name_undecided_honours(turn, period)
    offices = list_undecided_offices(turn.session, review)
    elections = [_name_election(office, review, t) for office in offices]

    vacant = list_offices_to_elect(turn.session, review)
    coming = [_name_election(office, review, t) for office in vacant if office not in offices]
    if not honours and is_decision_due(turn.session, review, Decision.HONOURS):
        coming.insert(0, t("Honours").unescape())
    return join_lines(
        _warn_of_votes([*honours, *elections], t),
        coming and t("Not decided yet: %(matters)s.", matters="; ".join(coming)),
    )


def warn_of_undecided_honours(turn: Turn, period: Period) -> Markup:
    """Name the honours whose votes have no winner; nothing if there are none."""
    if period.code is not PeriodCode.YEAR_END:
        return NO_WORDS
    return _warn_of_votes(_name_undecided_honours(turn, period), turn.t)


def _warn_of_votes(names: list[str], t: Translator) -> Markup:
    if not names:
        return NO_WORDS
    return t("⚠️ Voted on, but not decided: %(matters)s.", matters="; ".join(names))


def _name_undecided_honours(turn: Turn, period: Period) -> list[str]:
    honours = list_undecided_honours(turn.session, period.cluster_id, period.year)
    return [strip_honour_prefix(turn.t.pick(honour.vi, honour.en)) for honour in honours]


def _name_election(office: Office, review: ReviewState, t: Translator) -> str:
    name = office_name(office, review.cluster.kind, t)
    return t(
        "Election of the %(office)s for %(year)s", office=name, year=review.year + 1
    ).unescape()
