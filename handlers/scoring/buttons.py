"""The buttons that the scoring screens share, and shorthands for their roles."""

from collections.abc import Iterable
from dataclasses import replace

from handlers.toolkit.i18n import Translator
from handlers.toolkit.layout import ProgressBar, Status
from handlers.toolkit.screen import Button, Role, Rows, button, to_plain_text
from models.criteria.rules.table import Group
from models.scoring.queries.appraisal_overview import AppraisalSummary
from models.scoring.queries.sheets.sheet import ItemState


def make_secondary_button(label: str, name: str, *args: object) -> Button:
    """Return a light, secondary button."""
    return button(label, name, *args, role="link")


def set_button_role(role: Role, rows: Iterable[Iterable[Button]]) -> Rows:
    """Give all buttons one role and no emphasis; drop empty rows."""
    changed = (tuple(replace(choice, role=role, style="") for choice in row) for row in rows)
    return tuple(row for row in changed if row)


def lead_with_primary(rows: Iterable[tuple[Button, ...]]) -> Rows:
    """Put the first row that begins with a primary button on top; the others become a menu."""
    filled = [row for row in rows if row]
    first = [row for row in filled if row[0].style == "primary"][:1]
    return (*first, *set_button_role("menu", (row for row in filled if row not in first)))


def make_sheet_part_button(
    part: Group, progress: ProgressBar | None, to: str, t: Translator
) -> Button:
    """Return a menu line for a part of a sheet; the page adds its name and progress."""
    label = to_plain_text(t("Part %(code)s", code=part.label))
    badge = None
    if progress:
        is_done = progress.done == progress.total
        badge = Status(f"{progress.done}/{progress.total}", "good" if is_done else "neutral")
    full_label = f"{label}. {t.pick(part.name_vi, part.name_en)}"
    return Button(label, to, role="menu", badge=badge, full_label=full_label)


def offer_evidence(sheet_id: int, state: ItemState, t: Translator) -> Rows:
    """Return the row that leads a reviewer to an item's evidence; none if it has none."""
    count = state.proof.pieces
    label = t("📎 Evidence (%(count)s)", count=count)
    return ((button(label, "evidence.of", sheet_id, state.number),),) if count else ()


def list_appraisal_buttons(told: AppraisalSummary, t: Translator) -> list[tuple[Button, ...]]:
    """Offer a unit the appraiser's open questions and the result of its appraisal."""
    rows: list[tuple[Button, ...]] = []
    if told.questions:
        label = t.n(
            "❓ Answer %(count)s appraisal question",
            "❓ Answer %(count)s appraisal questions",
            told.questions,
        )
        rows.append((button(label, "explaining.show", told.sheet_id, style="primary"),))
    if told.told:
        label = t.n(
            "⚖️ Appraisal result: %(count)s item changed",
            "⚖️ Appraisal result: %(count)s items changed",
            told.differing,
        )
        rows.append((button(label, "explaining.show", told.sheet_id),))
    return rows
