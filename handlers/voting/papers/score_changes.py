"""The part of a meeting's minutes that lists the changes of points."""

from collections.abc import Sequence

from markupsafe import Markup

from handlers.documents.paper_content import Column, Official, to_paper_text
from handlers.scoring.papers.score_table_words import format_plain_points
from handlers.scoring.score_table.session_view import get_change_reason
from handlers.toolkit.i18n import Translator
from handlers.toolkit.screen import to_plain_text
from handlers.voting.wording.hands_words import describe_entered_vote_count
from handlers.voting.wording.results_words import get_base_size
from models.scoring.queries.score_table.changes import ListedChange
from models.shared import audit_verbs
from models.voting.queries.conferences.table_events import TableEvent
from models.voting.queries.outcome.minutes import Minutes, Preparation
from models.voting.queries.outcome.results import Result
from models.voting.rules.motion import YES


def add_score_changes(
    paper: Official, meeting: Minutes | Preparation, votes: Sequence[Result], t: Translator
) -> None:
    """Add each change with its unit, item, points before and after, reason and approval.

    Grounds, paper sheets and departures follow as sentences.
    """
    columns = [
        Column(t("Unit and item"), 4.2),
        Column(t("Points before"), 1.6, centred=True),
        Column(t("Points after"), 1.6, centred=True),
        Column(t("Reason"), 4.2),
        Column(t("How it was decided"), 4.4),
    ]
    rows = [
        [
            f"{change.unit_name}\n{to_plain_text(f'{change.label} {change.item_name}', 80)}",
            format_plain_points(change.old_points, t),
            format_plain_points(change.new_points, t) + _name_version(change, votes, t),
            get_change_reason(change, t) + _name_proposer(change, t),
            _describe_approval(change, votes, t),
        ]
        for change in meeting.score_changes
    ]
    if rows:
        paper.add_table(columns, rows, may_break=True)
    for event in meeting.table_events:
        sentences = (
            _describe_event(event, t),
            event.why and t("Reason: %(reason)s", reason=event.why.rstrip(".") + "."),
            event.confirmer and _name_confirmer(event.confirmer, t),
        )
        paper.say(" ".join(to_paper_text(sentence) for sentence in sentences if sentence))


def _describe_event(event: TableEvent, t: Translator) -> Markup:
    unit = event.unit_name
    ground = event.ground
    name = f"{ground.code} ({t.pick(ground.vi, ground.en)})" if ground else ""
    match event.verb:
        case audit_verbs.GROUND_RECORDED:
            return t("The ground %(ground)s was recorded against %(unit)s.", ground=name, unit=unit)
        case audit_verbs.GROUND_LIFTED:
            return t("The ground %(ground)s was lifted for %(unit)s.", ground=name, unit=unit)
        case audit_verbs.PROXY_ENTERED:
            return t(
                "A sheet with %(points)s points was entered on behalf of %(unit)s.",
                points=format_plain_points(event.points, t),
                unit=unit,
            )
        case audit_verbs.PROXY_RETIRED:
            return t("The sheet entered on behalf of %(unit)s was removed.", unit=unit)
        case audit_verbs.SHEET_UNRANKED:
            return t("%(unit)s leaves the cluster, and is no longer ranked.", unit=unit)
        case _:
            return t("%(unit)s is ranked again.", unit=unit)


def _name_confirmer(name: str, t: Translator) -> Markup:
    return t("Confirmed by %(name)s, without a vote of its own.", name=name)


def _describe_approval(change: ListedChange, votes: Sequence[Result], t: Translator) -> str:
    for vote in votes:
        if vote.motion_id == change.motion_id and vote.count and not vote.few:
            passed = t(
                "Passed by a vote, with %(votes)s/%(size)s in favour",
                votes=vote.count.votes.get(YES, 0),
                size=get_base_size(vote),
            )
            return to_paper_text(passed + describe_entered_vote_count(vote, t) + ".")
    if change.motion_id:
        return to_paper_text(t("The units have voted for this change."))
    if change.confirmer:
        return to_paper_text(_name_confirmer(change.confirmer, t))
    if not change.why:
        return to_paper_text(t("See below."))
    return to_paper_text(t("Without a vote of its own."))


def _name_version(change: ListedChange, votes: Sequence[Result], t: Translator) -> str:
    """Name the table that a change led to, if an earlier one was put to the vote."""
    follows_vote = any(0 < vote.table_version < change.version for vote in votes)
    return "\n" + to_paper_text(t("(table No. %(n)s)", n=change.version)) if follows_vote else ""


def _name_proposer(change: ListedChange, t: Translator) -> str:
    if not change.proposer:
        return ""
    return "\n" + to_paper_text(t("Raised by %(unit)s.", unit=change.proposer))
