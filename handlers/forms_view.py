"""Forms as chats draw them, by buttons for what is offered or can be changed; and as pages do."""

from collections.abc import Callable, Iterable, Mapping
from dataclasses import replace
from datetime import date, datetime
from typing import Any, Literal, get_args, get_origin, get_type_hints

from markupsafe import Markup

from handlers import screen
from handlers.forms import Field, Form, Offer, written
from handlers.i18n import Translator
from handlers.screen import Rows, Screen, button, lines, split_into_rows, to_plain_text
from models.shared.refusals import Refusal

SAID = 300
"""Characters of a label, a hint or a reason on a page."""
PENCIL = "✏️ "
"""Says in a chat that a button changes something."""


def offered(
    field: Field[Any],
    draft: Any,
    today: date,
    t: Translator,
    format_day: Callable[[date], str] = str,
) -> list[Offer]:
    """What is likely today, as it is said, and what a button gives back as if it were typed."""
    found: list[Offer] = []
    for each in field.offers(draft, today):
        match each:
            case Offer(label, text):
                found.append(Offer(t(label), text))
            case date():
                found.append(Offer(t.day(each, today), format_day(each)))
            case _:
                found.append(Offer(each, each))
    return found


def field_rows(form: Form[Any], t: Translator, name: str, *args: object) -> Rows:
    """A button for each field, by which it is asked again."""
    fields = form.fields.values()
    return split_into_rows([button(t(each.label), name, *args, each.name) for each in fields], 2)


def page_fields(
    form: Form[Any],
    names: Iterable[str],
    draft: Any,
    asked: str,
    today: date,
    t: Translator,
) -> tuple[screen.Field, ...]:
    """These fields for a page, with what the draft has; `asked` is the one to begin with."""
    return tuple(_on_page(form.field(name), draft, today, t, asked=name == asked) for name in names)


def _on_page(
    field: Field[Any], draft: Any, today: date, t: Translator, *, asked: bool
) -> screen.Field:
    kind, answer = _kind(field, draft), getattr(draft, field.name)
    question = to_plain_text(t(field.question, limit=field.limit), SAID)
    label = to_plain_text(t(field.label), SAID).removeprefix(PENCIL) if field.label else ""
    return screen.Field(
        field.name,
        label or question,
        question if label and kind in ("line", "lines") else "",
        kind=kind,
        value=written(answer),
        offers=()
        if answer and not asked
        else tuple(
            (text, to_plain_text(words)) for words, text in offered(field, draft, today, t, written)
        ),
        needed=field.needed,
        asked=asked,
    )


def _kind(field: Field[Any], draft: Any) -> Literal["line", "lines", "date", "moment"]:
    """What the draft's attribute holds says where a date belongs."""
    hint = get_type_hints(type(draft))[field.name]
    kinds = {hint, *(() if get_origin(hint) is tuple else get_args(hint))}
    if datetime in kinds:
        return "moment"
    if date in kinds:
        return "date"
    return "lines" if field.long else "line"


def with_faults(
    shown: Screen, texts: Mapping[str, str], wrong: Mapping[str, Refusal], t: Translator
) -> Screen:
    """A page's form again: what was not taken stands in its field, and on top, with the reason."""
    said = {name: refusal.said(t) for name, refusal in wrong.items()}
    fields = tuple(
        replace(
            each,
            value=texts[each.key],
            wrong=to_plain_text(said[each.key], SAID),
            asked=each.key in said,
        )
        if each.key in said
        else replace(each, asked=False)
        for each in shown.fields
    )
    notice = lines(
        *(
            Markup("⚠️ {}: {}").format(each.title, said[each.key])
            for each in fields
            if each.key in said
        )
    )
    shown = replace(shown, fields=fields)
    return shown.with_notice(notice) if notice else shown


def still_needed(shown: Screen, field: Field[Any] | None, t: Translator) -> Screen:
    """A page's form again, because something is missing."""
    if field is None:
        return shown
    what = to_plain_text(t(field.label or field.question)).removeprefix(PENCIL)
    return shown.with_notice(t("⚠️ Still needed: %(what)s", what=what))
