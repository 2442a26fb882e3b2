"""Draw forms: as buttons for suggestions and changes in a chat, and as fields on the page."""

from collections.abc import Callable, Iterable, Mapping
from dataclasses import replace
from datetime import date, datetime
from typing import Any, Literal, get_args, get_origin, get_type_hints

from markupsafe import Markup

from handlers.toolkit import screen
from handlers.toolkit.forms import Field, Form, Offer, format_as_typed
from handlers.toolkit.i18n import Translator
from handlers.toolkit.layout import Entry
from handlers.toolkit.route import pack
from handlers.toolkit.screen import Rows, Screen, button, join_lines, split_into_rows, to_plain_text
from models.shared.refusals import Refusal

SAID = 300
"""Characters of a label, a hint or a reason on a page."""
VALUE_AT_MOST = 40
"""Characters of a fact that stand beside its label; a longer one stands below it."""
EXCERPT = 100
"""Characters of an answer in the overview of a form."""
PENCIL = "✏️ "
"""Says in a chat that a button changes something."""


def list_suggested_answers(
    field: Field[Any],
    draft: Any,
    today: date,
    t: Translator,
    format_day: Callable[[date], str] = str,
) -> list[Offer]:
    """List a field's suggestions, each with its label and the text that its button types."""
    offers: list[Offer] = []
    for offer in field.offers(draft, today):
        match offer:
            case Offer(label, text):
                offers.append(Offer(t(label), text))
            case date():
                offers.append(Offer(t.day(offer, today), format_day(offer)))
            case _:
                offers.append(Offer(offer, offer))
    return offers


def list_field_buttons(form: Form[Any], t: Translator, name: str, *args: object) -> Rows:
    """Return a button for each field, by which it is asked again."""
    fields = form.fields.values()
    buttons = [button(t(field.label), name, *args, field.name, role="choice") for field in fields]
    return split_into_rows(buttons, 2)


def list_change_links(form: Form[Any], t: Translator, name: str, *args: object) -> Rows:
    """Return a link for each field of a draft that is shown in full, by which it is changed."""
    links = [
        button(t("Change: %(field)s", field=t(field.label)), name, *args, field.name, role="link")
        for field in form.fields.values()
    ]
    return split_into_rows(links, 2)


def list_field_entries(
    form: Form[Any], answers: Mapping[str, str], t: Translator, name: str, *args: object
) -> tuple[Entry, ...]:
    """Return a row for each of the `answers`, which shows its start and asks for it again."""
    entries = []
    for key, answer in answers.items():
        excerpt = to_plain_text(" ".join(answer.split()), EXCERPT)
        action = t("Edit") if answer else t("Add")
        entries.append(fact(t(form.get_field(key).label), excerpt, pack(name, *args, key), action))
    return tuple(entries)


def fact(label: str, text: str, to: str = "", action: str = "") -> Entry:
    """Return a row that states a fact and, with `to`, leads to where it is changed."""
    value, note = (text, "") if len(text) <= VALUE_AT_MOST else ("", text)
    return Entry(label, value, note=note, to=to, action=action)


def list_page_fields(
    form: Form[Any],
    names: Iterable[str],
    draft: Any,
    asked: str,
    today: date,
    t: Translator,
) -> tuple[screen.InputField, ...]:
    """Convert these fields and their answers for the page; `asked` gets the focus."""
    return tuple(
        _convert_field(form.get_field(name), draft, today, t, asked=name == asked) for name in names
    )


def _convert_field(
    field: Field[Any], draft: Any, today: date, t: Translator, *, asked: bool
) -> screen.InputField:
    kind = _choose_input_kind(field, draft)
    answer = getattr(draft, field.name)
    question = to_plain_text(t(field.question, limit=field.limit), SAID)
    label = to_plain_text(t(field.label), SAID).removeprefix(PENCIL) if field.label else ""
    offers = (
        ()
        if answer and not asked
        else tuple(
            (text, to_plain_text(words))
            for words, text in list_suggested_answers(field, draft, today, t, format_as_typed)
        )
    )
    return screen.InputField(
        field.name,
        label or question,
        question if label and kind in ("line", "lines") else "",
        kind=kind,
        value=format_as_typed(answer),
        offers=offers,
        needed=field.needed,
        asked=asked,
    )


def _choose_input_kind(field: Field[Any], draft: Any) -> Literal["line", "lines", "date", "moment"]:
    """Choose the page's input by the type of the draft's attribute."""
    hint = get_type_hints(type(draft))[field.name]
    kinds = {hint, *(() if get_origin(hint) is tuple else get_args(hint))}
    if datetime in kinds:
        return "moment"
    if date in kinds:
        return "date"
    return "lines" if field.long else "line"


def add_form_faults(
    shown: Screen, texts: Mapping[str, str], wrong: Mapping[str, Refusal], t: Translator
) -> Screen:
    """Return a page's form with each refused text in its field, and the reasons on top."""
    reasons = {name: refusal.describe(t) for name, refusal in wrong.items()}
    fields = tuple(
        replace(
            field,
            value=texts[field.key],
            wrong=to_plain_text(reasons[field.key], SAID),
            asked=field.key in reasons,
        )
        if field.key in reasons
        else replace(field, asked=False)
        for field in shown.page.fields
    )
    notice = join_lines(
        *(
            Markup("⚠️ {}: {}").format(field.title, reasons[field.key])
            for field in fields
            if field.key in reasons
        )
    )
    shown = shown.with_page(fields=fields)
    return shown.with_notice(notice) if notice else shown


def add_missing_notice(shown: Screen, field: Field[Any] | None, t: Translator) -> Screen:
    """Return a page's form with a notice that names the missing field."""
    if field is None:
        return shown
    what = to_plain_text(t(field.label or field.question)).removeprefix(PENCIL)
    return shown.with_notice(t("⚠️ Still needed: %(what)s", what=what))
