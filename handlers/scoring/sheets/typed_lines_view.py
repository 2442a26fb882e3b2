"""The screen that asks whether the numbers of typed lines are results or points."""

from collections.abc import Sequence

from markupsafe import Markup

from handlers.scoring.buttons import set_button_role
from handlers.scoring.sheets.answer_confirmation_view import describe_typed_answer
from handlers.toolkit.formatting import format_with_code
from handlers.toolkit.i18n import Translator
from handlers.toolkit.layout import Entry, Layout, Status
from handlers.toolkit.navigation import make_back_row
from handlers.toolkit.route import pack
from handlers.toolkit.screen import Screen, button, compose, join_lines, to_plain_text
from models.criteria.refusals import CountsNeeded, TargetNeeded
from models.criteria.rules.items import parse_answer
from models.criteria.rules.readings import Meaning
from models.criteria.rules.sentence_answers.answers import write_example
from models.scoring.queries.sheets.sheet import ItemState, SheetDetails
from models.shared.refusals import Refusal

LINES_SHOWN = 6


def ask_meaning(
    view: SheetDetails, lines: Sequence[tuple[ItemState, Sequence[str]]], t: Translator
) -> Screen:
    """Show both readings of each line, and offer one choice for them all."""
    sheet_id = view.status.sheet_id
    more = len(lines) - LINES_SHOWN
    entries = tuple(
        Entry(
            to_plain_text(format_with_code(state.item, t)),
            note=join_lines(
                t("As points: %(answer)s", answer=describe_reading(view, state, points, t)),
                t("As a result: %(answer)s", answer=describe_reading(view, state, result, t)),
            ),
        )
        for state, (result, points) in lines[:LINES_SHOWN]
    )
    layout = Layout(
        t("Are these numbers points or results?"),
        status=Status(t("Not saved yet"), "waiting"),
        entries=entries,
        footnote=t("… and %(more)s more", more=more) if more > 0 else "",
        section=t("Self-assessment"),
    )
    choices = (
        button(t("They are points"), "sheet.mean", sheet_id, Meaning.POINTS),
        button(t("They are results"), "sheet.mean", sheet_id, Meaning.RESULTS),
    )
    return compose(
        layout,
        (
            *set_button_role("choice", [choices]),
            make_back_row(t, "sheet.show", sheet_id, label=t("📋 Sheet")),
        ),
        route=pack("sheet.numbers", sheet_id),
        asks=pack("sheet.typed", sheet_id),
    )


def describe_reading(view: SheetDetails, state: ItemState, reading: str, t: Translator) -> Markup:
    """Give a reading with its points, or the reason why it has none."""
    try:
        answer = parse_answer(state.item, reading, state.target)
    except TargetNeeded, CountsNeeded:
        return t("%(answer)s, which needs another figure", answer=reading)
    except Refusal as refusal:
        return Markup("⚠️ {}").format(refusal.describe(t))
    return describe_typed_answer(view, state, answer, t)


def explain_lines(view: SheetDetails, t: Translator) -> Markup:
    """Answer figures that name no item with an example that does."""
    first = next(iter(view.items.values()))
    return t(
        "Nothing was saved. Send each item on its own line, such as %(code)s=%(example)s.",
        code=first.item.label,
        example=write_example(first.item, first.target),
    )
