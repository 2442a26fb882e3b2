"""What a result says about its hands: how many, who witnessed them, and who disputes them."""

from markupsafe import Markup

from handlers.i18n import Translator
from handlers.screen import lines
from models.voting.queries.results import Result


def count_hands(result: Result, t: Translator) -> Markup:
    """Say in a few words how many votes were hands, for a list; nothing if none was."""
    if not result.hands:
        return Markup()
    parts = (
        t("%(count)s by hand", count=len(result.hands)),
        result.is_unwitnessed and t("not witnessed"),
        (result.objections or result.disputes) and t("disputed"),
    )
    return Markup(" ({})").format(Markup(", ").join(part for part in parts if part))


def describe_hands(result: Result, t: Translator) -> Markup:
    """Say everything about a result's hands, a sentence in each line."""
    if not result.hands or result.count is None:
        return Markup()
    counts = {"hands": len(result.hands), "all": result.count.sizes.cast}
    return lines(
        t("%(hands)s of %(all)s votes were raised hands.", **counts),
        result.witness and t("%(unit)s confirmed the list of hands.", unit=result.witness),
        *list_reservations(result, t),
    )


def list_reservations(result: Result, t: Translator) -> list[Markup]:
    """List what casts doubt on a result's hands."""
    sentences = (
        result.is_unwitnessed and t("No other unit confirmed the list of hands."),
        result.objections
        and t("%(units)s called the list of hands wrong.", units=t.joined(result.objections)),
        result.disputes
        and t("%(units)s denied having voted as entered.", units=t.joined(result.disputes)),
    )
    return [sentence for sentence in sentences if sentence]
