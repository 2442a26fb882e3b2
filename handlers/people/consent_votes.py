"""Describe a request that touches what the units decide by vote."""

from collections.abc import Mapping
from datetime import date
from typing import Any

from markupsafe import Markup
from sqlmodel import Session

from handlers.formatting import office_name, period_name
from handlers.i18n import Translator
from handlers.people.consent_ranking import describe_ranking_request
from handlers.screen import Rows, button, join_lines, shorten_names, to_plain_text
from models.criteria.queries import find_current, find_previous_adopted_table
from models.criteria.tables import CriteriaSet, SetState
from models.honours.tables import HonourProposal
from models.people.queries.members import unit_names
from models.people.rules.consent import ConsentKind
from models.people.tables import Cluster, ConsentRequest, Office
from models.scoring.tables import Period
from models.shared.dates import local_date
from models.voting.queries.criteria_changes import compare_versions
from models.voting.rules.motion import read_terms
from models.voting.rules.strictness import count_fewest_in_favour
from models.voting.rules.tally import quorum_needed
from models.voting.tables import Motion, ReviewSession

_TITLES_ROOM = 1000
_CHANGES_SHOWN, _NAME_ROOM = 8, 60


def describe_vote_request(session: Session, request: ConsentRequest, t: Translator) -> Markup:
    """Say what would change, and any reason that the head gives."""
    details = request.details
    if request.kind is ConsentKind.CRITERIA:
        return _describe_criteria(session, details, t)
    if request.kind is ConsentKind.PERIOD:
        period = session.get_one(Period, details["period"])
        return t(
            "Cancel the self-scoring for %(period)s. What the units have entered no longer counts.",
            period=period_name(period.code, period.year, t),
        )
    if request.kind is ConsentKind.RANKING:
        return describe_ranking_request(session, request, t)
    if request.kind is ConsentKind.TERM:
        return _describe_term(session, request, t)
    if request.kind is ConsentKind.LOWER_RULE:
        title = session.get_one(ReviewSession, details["session"]).title
        effect = t("Let “%(title)s” decide with fewer votes than the cluster's rule.", title=title)
        if year := details.get("criteria"):
            effect = t("Put criteria for %(year)s with a lower voting rule to the vote.", year=year)
        return join_lines(effect, _compare_rules(details, t))
    if request.kind is ConsentKind.CANCEL:
        titles = [session.get_one(Motion, motion_id).title for motion_id in details["motions"]]
        effect = join_lines(
            t("Cancel without counting, although many units have voted:"),
            *shorten_names(titles, _TITLES_ROOM),
        )
    else:
        effect = _describe_end_of_proposal(session, request, t)
    return join_lines(effect, t("Reason: %(why)s", why=details["why"]))


def offer_next_step(session: Session, request: ConsentRequest, t: Translator) -> Rows:
    """Return the button by which the head goes on once her request has been confirmed."""
    if request.kind is ConsentKind.LOWER_RULE:
        session_id = request.details["session"]
        return ((button(t("Go on to open the vote"), "voting.open", session_id, style="primary"),),)
    if request.kind is ConsentKind.CRITERIA:
        args = (request.cluster_id, session.get_one(CriteriaSet, request.details["set"]).year)
        return ((button(t("Go on with the new table"), "criteria.show", *args, style="primary"),),)
    if request.kind is ConsentKind.PERIOD:
        label = t("🗓 Open a self-scoring period")
        return ((button(label, "period.new", request.cluster_id, style="primary"),),)
    if request.kind is ConsentKind.RANKING:
        period_id = request.details["period"]
        return ((button(t("The whole table"), "ranking.show", period_id, style="primary"),),)
    return ()


def _describe_end_of_proposal(session: Session, request: ConsentRequest, t: Translator) -> Markup:
    proposal = session.get_one(HonourProposal, request.details["proposal"])
    names = unit_names(session, [proposal.unit_id], local_date(request.at))
    params = {"honour": t.pick(proposal.vi, proposal.en), "unit": names[proposal.unit_id][0]}
    if request.kind is ConsentKind.NOT_AWARDED:
        return t("Record that the higher level has refused %(honour)s for %(unit)s.", **params)
    return t(
        "Withdraw the proposal of %(honour)s for %(unit)s, which the units have voted for.",
        **params,
    )


def _describe_term(session: Session, request: ConsentRequest, t: Translator) -> Markup:
    details, cluster = request.details, session.get_one(Cluster, request.cluster_id)
    names = unit_names(session, [details["unit"]], local_date(request.at))
    return join_lines(
        t(
            "Record the term of %(unit)s as %(office)s %(days)s.",
            unit=names[details["unit"]][0],
            office=office_name(Office(details["office"]), cluster.kind, t),
            days=_format_days(details["days"], t),
        ),
        t("The usual term runs %(days)s.", days=_format_days(details["usual"], t)),
        details["cuts_another"] and t("Another elected term would end early because of it."),
    )


def _format_days(days: list[str], t: Translator) -> Markup:
    first, last = map(date.fromisoformat, days)
    return t("from %(first)s to %(last)s", first=t.date(first), last=t.date(last))


def _describe_criteria(session: Session, details: Mapping[str, Any], t: Translator) -> Markup:
    year = session.get_one(CriteriaSet, details["set"]).year
    codes = to_plain_text(", ".join(details["changed"]), _TITLES_ROOM)
    return join_lines(
        t("Adopt a changed criteria table for %(year)s.", year=year),
        details["is_voted"] and t("It is not the one that the units voted for."),
        "is_rejected" in details and t("The units have voted on it, and have not passed it."),
        codes and t("Items that differ from the table in use: %(codes)s", codes=codes),
        *_list_differences(session, details, t),
        "rule" in details and _compare_rules(details, t),
    )


def _list_differences(session: Session, details: Mapping[str, Any], t: Translator) -> list[Markup]:
    """Word the first changed maximums, as long as the draft is the one that was asked for."""
    draft = session.get_one(CriteriaSet, details["set"])
    if draft.state != SetState.DRAFT or draft.stamp != details["stamp"]:
        return []
    place = (session, draft.cluster_id, draft.year)
    current = find_current(*place) or find_previous_adopted_table(*place)
    if current is None:
        return []
    comparison = compare_versions(draft, current).comparison
    lines = [
        t(
            "%(name)s: at most %(old)s → %(new)s points",
            name=to_plain_text(f"{new.code} {t.pick(new.name_vi, new.name_en)}", _NAME_ROOM),
            old=t.points(old.max),
            new=t.points(new.max),
        )
        for old, new in comparison.revalued
    ]
    shown = lines[:_CHANGES_SHOWN]
    if more := len(lines) - len(shown):
        shown.append(t("Further changes: %(count)s.", count=more))
    return shown


def _compare_rules(details: Mapping[str, Any], t: Translator) -> Markup:
    terms, rule = read_terms(details["terms"]), read_terms(details["rule"])
    entitled = details["entitled"]
    return t(
        "Of %(all)s units, %(quorum)s would have to take part and %(votes)s to agree. The rule "
        "asks for %(usual_quorum)s and %(usual_votes)s.",
        all=entitled,
        quorum=quorum_needed(terms.quorum, entitled),
        votes=count_fewest_in_favour(terms, entitled),
        usual_quorum=quorum_needed(rule.quorum, entitled),
        usual_votes=count_fewest_in_favour(rule, entitled),
    )
