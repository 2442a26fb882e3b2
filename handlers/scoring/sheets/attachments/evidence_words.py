"""A piece of evidence in words: its name, size, sender, decision, and where else it is used."""

from collections.abc import Sequence
from decimal import Decimal

from markupsafe import Markup

from handlers.scoring.layouts import name_author
from handlers.toolkit.formatting import cite_item, period_name
from handlers.toolkit.i18n import Translator
from handlers.toolkit.screen import (
    join_lines,
    to_plain_text,
)
from models.criteria.rules.table import Item
from models.scoring.queries.sheets.evidence import Piece, Use
from models.scoring.tables import EvidenceKind

ICONS = {
    EvidenceKind.PDF: "📄",
    EvidenceKind.DOCX: "📝",
    EvidenceKind.XLSX: "📊",
    EvidenceKind.IMAGE: "🖼",
    EvidenceKind.LINK: "🔗",
}
ITEM_NAME_LENGTH = 70
MAX_NAME_LENGTH = 50
"""Characters of a name in a list."""
USES_SHOWN = 3
"""How many other uses of the same evidence are named."""
KILO = 1024


def describe_evidence(number: int, piece: Piece, uses: Sequence[Use], t: Translator) -> Markup:
    """Describe a file or link: its name, decision, caption, sender and other uses."""
    return join_lines(
        Markup("{}. {} {}").format(
            number, ICONS[piece.kind], to_plain_text(name_evidence(piece), MAX_NAME_LENGTH)
        )
        + (Markup(" ({})").format(format_size(piece.size, t)) if piece.is_file else Markup("")),
        format_decision_reference(piece, t, MAX_NAME_LENGTH),
        piece.caption,
        name_sender(piece, t),
        *list_reuse_warnings(piece, uses, t),
    )


def name_evidence(piece: Piece) -> str:
    """Return the file's name, or the link's address."""
    return piece.name or piece.url


def name_sender(piece: Piece, t: Translator) -> Markup:
    """Say who added a piece of evidence, and when."""
    text = name_author(piece.by, piece.at, t)
    return text + Markup(" · ") + t("added later") if piece.later else text


def format_size(size: int, t: Translator) -> Markup:
    """Format a number of bytes in KB or MB."""
    if size < KILO * KILO:
        return t("%(size)s KB", size=max(1, round(size / KILO)))
    return t("%(size)s MB", size=t.points(Decimal(round(size * 10 / KILO / KILO)) / 10))


def format_decision_reference(piece: Piece, t: Translator, limit: int = 200) -> Markup:
    """Format the decision's number, date and issuer; empty if they are not known."""
    if not piece.number or piece.on is None:
        return Markup("")
    if not piece.issuer:
        return t("No. %(number)s of %(date)s", number=piece.number, date=t.date(piece.on))
    return t(
        "No. %(number)s of %(date)s, %(issuer)s",
        number=piece.number,
        date=t.date(piece.on),
        issuer=to_plain_text(piece.issuer, limit),
    )


def list_reuse_warnings(piece: Piece, uses: Sequence[Use], t: Translator) -> list[Markup]:
    """Warn that the same evidence is used elsewhere, by the unit itself or by other units."""
    own = [use for use in uses if not use.unit]
    others = [use for use in uses if use.unit]
    warnings = []
    if own:
        warnings.append(_warn_own_reuse(piece, own, t))
    if others:
        places = t.joined([_format_use(use, t) for use in others[:USES_SHOWN]])
        warnings.append(t("⚠️ Other units also use it: %(places)s.", places=places))
    return warnings


def _warn_own_reuse(piece: Piece, own: Sequence[Use], t: Translator) -> Markup:
    places = t.joined([_format_use(use, t) for use in own[:USES_SHOWN]])
    if own[0].by_number:
        return t(
            "⚠️ Document No. %(number)s is already used in %(places)s; an achievement counts only "
            "once.",
            number=piece.number,
            places=places,
        )
    if not piece.is_file:
        return t(
            "⚠️ This link is already used in %(places)s; an achievement counts only once.",
            places=places,
        )
    return t(
        "⚠️ This file is already used in %(places)s; an achievement counts only once.", places=places
    )


def _format_use(use: Use, t: Translator) -> str:
    qualifiers = [use.unit] if use.unit else []
    if use.period is not None:
        qualifiers.append(to_plain_text(period_name(use.period, use.year, t)))
    item = cite_item(use.label, t)
    return f"{item} ({', '.join(qualifiers)})" if qualifiers else item


def name_proven_item(item: Item, t: Translator) -> str:
    """Name an item in a receipt, by its code and the beginning of its name."""
    name = t.pick(item.name_vi, item.name_en).partition(" (")[0].rstrip(" .;:")
    return to_plain_text(f"{cite_item(item.label, t)}. {name}", ITEM_NAME_LENGTH)


def ask_if_proven(item: Item, t: Translator) -> Markup:
    """Ask whether evidence is for the item that was found in a sentence."""
    return t("Is this evidence for %(item)s?", item=name_proven_item(item, t))


def confirm_received(item: Item, t: Translator) -> Markup:
    """Say under which item a file or link has been filed."""
    return t("✅ Received as evidence for %(item)s.", item=name_proven_item(item, t))


def confirm_moved(item: Item, count: int, t: Translator) -> Markup:
    """Say where evidence has been moved, and how many files if they are several."""
    name = name_proven_item(item, t)
    if count > 1:
        return t("✓ %(count)s files have been moved to %(item)s.", count=count, item=name)
    return t("✓ The evidence has been moved to %(item)s.", item=name)


def confirm_removed(count: int, t: Translator) -> Markup:
    """Say that evidence has been removed, and how many files if they are several."""
    if count > 1:
        return t("🗑 %(count)s files have been removed.", count=count)
    return t("🗑 The evidence has been removed.")
