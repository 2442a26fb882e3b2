"""Word what a request would change in the decided facts; see `decided_facts.py`."""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from datetime import date
from decimal import Decimal
from itertools import zip_longest

from markupsafe import Markup
from sqlmodel import Session, col, select

from handlers.people.consent_tally import describe_tally
from handlers.toolkit.formatting import name_with_number, office_name, period_name
from handlers.toolkit.i18n import Translator
from handlers.toolkit.screen import join_lines, to_plain_text
from models.criteria.queries import find_current, find_previous_adopted_table
from models.criteria.tables import CriteriaSet, SetState
from models.honours.tables import HonourProposal, HonourState
from models.people.queries.members import map_unit_names
from models.people.tables import Cluster, ConsentRequest, Office
from models.scoring.queries.progress_board import load_period_criteria
from models.scoring.tables import Period, PeriodCode
from models.shared.dates import get_local_date
from models.shared.text import lower_article
from models.voting.queries.mending.decided_facts import Difference
from models.voting.queries.mending.overruled_votes import find_overruled_vote
from models.voting.queries.outcome.results import load_motion_results
from models.voting.queries.preparing.criteria_changes import compare_versions
from models.voting.rules.motion import read_terms
from models.voting.rules.strictness import count_fewest_in_favour
from models.voting.rules.tally import compute_quorum
from models.voting.rules.write_up import ELECTIONS, HallMatter

_CODES_ROOM = 600
_NAME_ROOM = 60
_LINES_SHOWN = 8
_WORDS_BEFORE = 3


@dataclass(frozen=True, slots=True)
class _Context:
    session: Session
    request: ConsentRequest
    t: Translator

    def name_unit(self, unit_id: int) -> str:
        return map_unit_names(self.session, [unit_id], get_local_date(self.request.at))[unit_id][0]

    def name_period(self, period_id: int) -> Markup:
        period = self.session.get_one(Period, period_id)
        return period_name(period.code, period.year, self.t)

    def shorten(self, lines: list[Markup]) -> list[Markup]:
        more = len(lines[_LINES_SHOWN:])
        rest = [self.t("Further changes: %(count)s.", count=more)] if more else []
        return lines[:_LINES_SHOWN] + rest


def describe_differences(session: Session, request: ConsentRequest, t: Translator) -> Markup:
    """Say what a request would change. One that lists no differences is described by its kind."""
    own = {**request.details, "kind": request.kind.value}
    if proposal_id := own.get("proposal"):
        row = session.get_one(HonourProposal, proposal_id)
        state = own["kind"].replace("withdraw", HonourState.WITHDRAWN)
        own = {"kind": "honour", "state": state, "unit": row.unit_id, "vi": row.vi, "en": row.en}
        own |= {"year": row.year, "code": row.code}
    context = _Context(session, request, t)
    differences = request.details.get("differences", [own])
    effects = (
        line for change in differences for line in _WORDINGS[change["kind"]](context, change)
    )
    return join_lines(*effects, *_list_tallies(context, differences))


def _list_tallies(context: _Context, differences: Sequence[Difference]) -> list[Markup]:
    session = context.session
    request = context.request
    votes = {
        vote.id: vote
        for difference in differences
        if (vote := find_overruled_vote(session, request.cluster_id, difference, request.at))
    }
    shown = list(votes.values())[:_LINES_SHOWN]
    results = load_motion_results(session, shown) if shown else ()
    return [describe_tally(result, context.t) for result in results]


def _describe_term(context: _Context, term: Difference) -> Iterator[Markup]:
    t = context.t
    cluster = context.session.get_one(Cluster, context.request.cluster_id)
    office = office_name(Office(term["office"]), cluster.kind, t)
    for rival in term.get("rivals", ()):
        unit = context.name_unit(rival)
        holder = {"unit": unit, "office": office}
        if term["unit"]:
            yield t("%(unit)s becomes %(office)s, against the units' vote.", **holder)
        else:
            yield t("%(unit)s becomes %(office)s, although the election chose nobody.", **holder)
    if not term["unit"]:
        return
    elected = {"unit": context.name_unit(term["unit"]), "office": office}
    if term["days"]:
        first, last = map(date.fromisoformat, term["days"])
        days = t("from %(first)s to %(last)s", first=t.date(first), last=t.date(last))
        yield t(
            "%(unit)s was elected %(office)s, and would serve only %(days)s.", days=days, **elected
        )
    else:
        yield t("%(unit)s was elected %(office)s, and would lose that term.", **elected)


def _describe_honour(context: _Context, honour: Difference) -> Iterator[Markup]:
    t = context.t
    params = {
        "honour": lower_article(t.pick(honour["vi"], honour["en"])),
        "unit": context.name_unit(honour["unit"]),
    }
    if honour["state"] == HonourState.NOT_AWARDED:
        yield t("Record that the higher level has refused %(honour)s for %(unit)s.", **params)
    elif honour["state"] == HonourState.WITHDRAWN:
        yield t(
            "Withdraw the proposal of %(honour)s for %(unit)s, which the units have voted for.",
            **params,
        )
    elif honour.get("is_undecided"):
        yield t(
            "Propose %(honour)s for %(unit)s. The year's honours were put to the vote, and no vote "
            "has passed this one.",
            **params,
        )
    else:
        yield t("Propose %(honour)s for %(unit)s, against the units' vote.", **params)


def _describe_criteria(context: _Context, criteria: Difference) -> Iterator[Markup]:
    t = context.t
    year = criteria.get("year") or context.session.get_one(CriteriaSet, criteria["set"]).year
    yield t("Adopt a changed criteria table for %(year)s.", year=year)
    if "is_rejected" in criteria:
        yield t("The units have voted on it, and have not passed it.")
    elif criteria["is_voted"] and criteria.get("is_undecided"):
        yield t("The year's criteria were put to the vote, and that has had no result.")
    elif criteria["is_voted"]:
        yield t("It is not the one that the units voted for.")
    if codes := to_plain_text(", ".join(criteria["changed"]), _CODES_ROOM):
        yield t("Items that differ from the table in use: %(codes)s", codes=codes)
    yield from context.shorten(_list_item_changes(context, year, criteria["stamp"]))
    if "rule" in criteria:
        yield compare_rules(criteria, t)


def _list_item_changes(context: _Context, year: int, stamp: str) -> list[Markup]:
    """Word the changed maximums and names, as long as the draft is the one that was asked for."""
    t = context.t
    place = (context.session, context.request.cluster_id, year)
    drafts = select(CriteriaSet).filter_by(cluster_id=place[1], year=year, state=SetState.DRAFT)
    draft = context.session.exec(
        drafts.where(col(CriteriaSet.content_hash).startswith(stamp))
    ).first()
    current = find_current(*place) or find_previous_adopted_table(*place)
    if draft is None or current is None:
        return []

    comparison = compare_versions(draft, current).comparison
    maximums = [
        t(
            "%(name)s: at most %(old)s → %(new)s points",
            name=to_plain_text(name_with_number(new, t.pick(new.name_vi, new.name_en)), _NAME_ROOM),
            old=t.points(old.max),
            new=t.points(new.max),
        )
        for old, new in comparison.revalued
    ]
    names = [
        Markup("{}: {}").format(new.label, _contrast_words(old.name_vi, new.name_vi))
        for old, new in comparison.changed
        if old.name_vi != new.name_vi
    ]
    return maximums + names


def _contrast_words(old: str, new: str) -> str:
    """Quote two names from just before their first difference, which a cut must not hide."""
    pairs = enumerate(zip_longest(old.split(), new.split()))
    first = next((index for index, (before, after) in pairs if before != after), 0)
    start = max(first - _WORDS_BEFORE, 0)
    omission = "…" if start else ""
    excerpts = (" ".join(name.split()[start:]) for name in (old, new))
    return " → ".join(f"“{omission}{to_plain_text(text, _NAME_ROOM)}”" for text in excerpts)


def compare_rules(details: Difference, t: Translator) -> Markup:
    """Say how many units a lower voting rule needs, beside the cluster's own."""
    terms = read_terms(details["terms"])
    rule = read_terms(details["rule"])
    entitled = details["entitled"]
    return t(
        "Of %(all)s units, %(quorum)s would have to take part and %(votes)s to agree. The rule "
        "asks for %(usual_quorum)s and %(usual_votes)s.",
        all=entitled,
        quorum=compute_quorum(terms.quorum, entitled),
        votes=count_fewest_in_favour(terms, entitled),
        usual_quorum=compute_quorum(rule.quorum, entitled),
        usual_votes=count_fewest_in_favour(rule, entitled),
    )


def _describe_period(context: _Context, period: Difference) -> Iterator[Markup]:
    yield context.t(
        "Cancel the self-scoring for %(period)s. What the units have entered no longer counts.",
        period=context.name_period(period["period"]),
    )


def _describe_table(context: _Context, table: Difference) -> Iterator[Markup]:
    t = context.t
    period = context.name_period(table["period"])
    if table.get("is_rejected"):
        yield t(
            "Lock the score table for %(period)s, which the units have rejected.", period=period
        )
    elif table.get("is_publishing"):
        yield t(
            "Publish the score table for %(period)s, which was put to the vote and has not passed.",
            period=period,
        )
    elif table.get("is_undecided"):
        yield t(
            "Lock the score table for %(period)s, which was put to the vote and has not passed.",
            period=period,
        )
    else:
        yield t("Change the score table for %(period)s.", period=period)


def _describe_ranking(context: _Context, change: Difference) -> Iterator[Markup]:
    t = context.t
    period = context.session.get_one(Period, change["period"])
    yield from _describe_table(context, change)
    grounds = {
        x.code: t.pick(x.vi, x.en)
        for x in load_period_criteria(context.session, period).table.ineligibility
    }
    for unit_id, code, is_recorded in change.get("grounds", ()):
        ground = to_plain_text(f"{code}. {grounds.get(code, '')}", _CODES_ROOM)
        params = {"unit": context.name_unit(unit_id), "ground": ground}
        if is_recorded:
            yield t("Record this ground against %(unit)s: %(ground)s", **params)
        else:
            yield t("Lift this ground for %(unit)s: %(ground)s", **params)
    totals = [
        (
            t("Total of %(unit)s", unit=context.name_unit(unit_id)),
            *(x and t.points(Decimal(x)) for x in pair),
        )
        for unit_id, *pair in change["totals"]
    ]
    ranks = [
        (t("Rank of %(unit)s", unit=context.name_unit(unit_id)), *pair)
        for unit_id, *pair in change.get("ranks", ())
    ]
    yield from context.shorten(
        [
            Markup("{}: {} → {}").format(name, old or "–", new or "–")
            for name, old, new in totals + ranks
        ]
    )
    if change.get("is_approved"):
        yield t("The units approved the score table by vote.")
    if codes := to_plain_text(", ".join(change["voted"]), _CODES_ROOM):
        yield t("It changes items that were put to the vote: %(codes)s", codes=codes)
    if change["is_favoured"]:
        yield t("It improves the points, rank or honour of the unit that asks for it.")


def _describe_told_vote(context: _Context, told: Difference) -> Iterator[Markup]:
    t = context.t
    if told["matter"] == HallMatter.TABLE:
        yield t(
            "Settle the score table for %(period)s without a vote, although the head's write-up "
            "says that the hall voted on it.",
            period=period_name(PeriodCode(told["review"]), told["year"], t),
        )
        return

    what = told["what"]
    if told["matter"] in ELECTIONS:
        cluster = context.session.get_one(Cluster, context.request.cluster_id)
        what = office_name(Office(what), cluster.kind, t)
    yield t(
        "%(unit)s: %(what)s. This is without a vote, although the head's write-up says that the "
        "hall voted.",
        unit=context.name_unit(told["unit"]),
        what=what,
    )


_WORDINGS = {
    "term": _describe_term,
    "honour": _describe_honour,
    "criteria": _describe_criteria,
    "period": _describe_period,
    "table": _describe_table,
    "ranking": _describe_ranking,
    "told": _describe_told_vote,
}
