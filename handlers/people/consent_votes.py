"""Describe a request that touches what the units decide by vote."""

from dataclasses import replace

from markupsafe import Markup
from sqlmodel import Session

from handlers.people.consent_differences import compare_rules, describe_differences
from handlers.toolkit.formatting import cite_item
from handlers.toolkit.i18n import Translator
from handlers.toolkit.screen import Rows, button, join_lines, shorten_names
from models.people.queries.members import map_unit_names
from models.people.rules.consent import ConsentKind
from models.people.tables import ConsentRequest
from models.scoring.queries.progress_board import find_item_label
from models.scoring.tables import Reopening
from models.shared.dates import get_local_date
from models.voting.tables import Motion, ReviewSession

_TITLES_ROOM = 1000


def describe_vote_request(session: Session, request: ConsentRequest, t: Translator) -> Markup:
    """Say what would change, and any reason that the head gives."""
    details = request.details
    why = details.get("why")
    if request.kind is ConsentKind.LOWER_RULE:
        title = session.get_one(ReviewSession, details["session"]).title
        effect = t("Let “%(title)s” decide with fewer votes than the cluster's rule.", title=title)
        if year := details.get("criteria"):
            effect = t("Put criteria for %(year)s with a lower voting rule to the vote.", year=year)
        effect = join_lines(effect, compare_rules(details, t))
    elif request.kind is ConsentKind.CANCEL:
        titles = [session.get_one(Motion, motion_id).title for motion_id in details["motions"]]
        effect = join_lines(
            t("Cancel without counting, although many units have voted:"),
            *shorten_names(titles, _TITLES_ROOM),
        )
    elif request.kind is ConsentKind.CORRECTION:
        correction = session.get_one(Reopening, details["reopening"])
        effect = t("The head asks to reopen the agreed score table")
        why = correction.why
        if unit_id := details["points_of"]:
            unit = map_unit_names(session, [unit_id], get_local_date(request.at))[unit_id][0]
            title = t("The head asks to correct the points of %(unit)s", unit=unit)
            item = find_item_label(session, correction.period_id, correction.code)
            effect = Markup("{}: {} → {}").format(title, cite_item(item, t), correction.typed)
    else:
        effect = describe_differences(session, request, t)
    return join_lines(effect, why and t("Reason: %(reason)s", reason=why))


def offer_next_step(request: ConsentRequest, t: Translator) -> Rows:
    """Return the button by which the head goes on once her request has been confirmed."""
    change = request.details.get("differences", [{"kind": ""}])[0]
    if request.kind is ConsentKind.LOWER_RULE:
        onward = button(t("Go on to open the vote"), "voting.open", request.details["session"])
    elif change["kind"] == "criteria":
        label = t("Go on with the new table")
        onward = button(label, "criteria.show", request.cluster_id, change["year"])
    elif change["kind"] == "period":
        onward = button(t("🗓 Open a self-scoring period"), "period.new", request.cluster_id)
    elif "period" in change:
        onward = button(t("The whole table"), "ranking.show", change["period"])
    else:
        return ()
    return ((replace(onward, style="primary"),),)
