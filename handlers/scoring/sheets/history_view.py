"""The history of an item: who changed what, and when."""

from decimal import Decimal

from markupsafe import Markup

from handlers.scoring.wording.item_points import format_item_points
from handlers.scoring.wording.item_view import format_signed_answer
from handlers.toolkit.formatting import address_as_comrade, format_with_code
from handlers.toolkit.i18n import Translator
from handlers.toolkit.layout import Entry, Layout
from handlers.toolkit.navigation import make_back_row
from handlers.toolkit.route import pack
from handlers.toolkit.screen import (
    Screen,
    compose,
    join_lines,
    to_plain_text,
)
from models.criteria.rules.settings import Layer
from models.criteria.rules.table import Item
from models.scoring.queries.sheets.sheet import ItemChange, SheetDetails
from models.shared import audit_verbs
from models.shared.topic_names import make_sheet_topic


def render_history(
    view: SheetDetails, code: str, changes: tuple[ItemChange, ...], t: Translator
) -> Screen:
    """List who changed an item of the unit's own sheet, when, and from what to what."""
    state = view.items[code]
    sheet_id = view.status.sheet_id
    return compose(
        _lay_out_history(state.item, "", changes, t),
        (make_back_row(t, "sheet.item", sheet_id, state.number),),
        route=pack("sheet.history", sheet_id, state.number),
        topic=make_sheet_topic(sheet_id),
    )


def _lay_out_history(
    item: Item, unit: str, changes: tuple[ItemChange, ...], t: Translator
) -> Layout:
    return Layout(
        t("History of changes"),
        context=join_lines(format_with_code(item, t), unit),
        body="" if changes else t("Nothing has been changed yet."),
        entries=tuple(_list_change(item, change, t) for change in changes),
    )


def _list_change(item: Item, change: ItemChange, t: Translator) -> Entry:
    who = address_as_comrade(change.by, t) if change.by else t("automatically")
    made = t("%(who)s, %(when)s", who=who, when=t.moment(change.at))
    return Entry(_describe_change(item, change, t), note=made)


MAX_TEXT_LENGTH = 100
"""Characters of an answer in the history: eight changes fit on a screen."""


EVIDENCE_VERBS = frozenset(
    {
        audit_verbs.EVIDENCE_ATTACHED,
        audit_verbs.EVIDENCE_LINKED,
        audit_verbs.EVIDENCE_DESCRIBED,
        audit_verbs.EVIDENCE_REMOVED,
    }
)


def _describe_evidence_change(change: ItemChange, t: Translator) -> Markup:
    name = to_plain_text(change.what, MAX_TEXT_LENGTH)
    if change.verb == audit_verbs.EVIDENCE_REMOVED:
        return t("Evidence “%(name)s” removed", name=name)
    if change.verb == audit_verbs.EVIDENCE_DESCRIBED:
        return t("Number and date of “%(name)s”", name=name)
    return t("Evidence “%(name)s” added", name=name)


def render_points_history(
    unit: str,
    sheet_id: int,
    number: int,
    item: Item,
    changes: tuple[ItemChange, ...],
    t: Translator,
) -> Screen:
    """List every change of an item's points for the score table: who, when, from, to and why."""
    return compose(
        _lay_out_history(item, unit, changes, t),
        (make_back_row(t, "ranking.item", sheet_id, number),),
        route=pack("ranking.history", sheet_id, number),
    )


def _describe_points_change(item: Item, change: ItemChange, t: Translator) -> Markup:
    text = {
        audit_verbs.OBJECTED: t("objected"),
        audit_verbs.OBJECTION_DECLINED: t("did not accept the objection"),
        audit_verbs.OBJECTION_ACCEPTED: t("accepted the objection"),
        audit_verbs.OBJECTION_VOTED: t("answered by a vote"),
    }.get(change.verb)
    if text is None:
        layer = {
            Layer.SELF: t("computed"),
            Layer.CROSS: t("cross-scored"),
            Layer.STANDING: t("appraised"),
            Layer.AGREED: t("agreed"),
        }[change.layer]
        stated = (change.old_points, change.new_points)
        points = " → ".join(
            format_item_points(item, Decimal(value), t) for value in stated if value
        )
        text = layer + " " + (points if change.new_points else t("withdrawn again"))
    reason = to_plain_text(change.why, MAX_TEXT_LENGTH)
    return Markup("{}. {}").format(text.capitalize(), reason) if reason else text.capitalize()


def _describe_change(item: Item, change: ItemChange, t: Translator) -> Markup:
    if change.verb == audit_verbs.COMPUTED or change.layer is not Layer.SELF:
        return _describe_points_change(item, change, t)
    if change.verb in EVIDENCE_VERBS:
        return _describe_evidence_change(change, t)
    if change.verb == audit_verbs.ANNOTATED:
        return t("Note: %(note)s", note=change.new_note[:MAX_TEXT_LENGTH] or t("(removed)"))
    old, new = (
        to_plain_text(format_signed_answer(item, answer, t), MAX_TEXT_LENGTH)
        if answer
        else t("no answer")
        for answer in (change.old, change.new)
    )
    text = Markup("{} → {}").format(old, new)
    if change.is_together:
        text += Markup(" ({})").format(t("confirmed with its part"))
    return t("Undo") + ": " + text if change.verb == audit_verbs.UNDONE else text
