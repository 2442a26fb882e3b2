"""Screens of a movement before its launch: the questions, the preview, and a proposal."""

from collections.abc import Iterator, Mapping
from dataclasses import replace
from datetime import date
from typing import Any

from markupsafe import Markup

from handlers.movements.movement_form import MOVEMENT, MovementDraft
from handlers.movements.movement_view import format_movement_dates, lay_out_launch, lay_out_movement
from handlers.toolkit.forms import Field
from handlers.toolkit.forms_view import list_change_links, list_page_fields, list_suggested_answers
from handlers.toolkit.i18n import Translator
from handlers.toolkit.layout import Entry, Layout, Status
from handlers.toolkit.layout_parts import list_warnings, make_rows
from handlers.toolkit.navigation import back_button
from handlers.toolkit.route import pack
from handlers.toolkit.screen import (
    Button,
    LetterParts,
    PageParts,
    Rows,
    Screen,
    button,
    compose,
    join_lines,
    split_into_rows,
)
from models.movements.rules import MovementPlan
from models.shared.dates import is_working, name_holiday


def serialize_draft(draft: MovementDraft) -> Mapping[str, Any]:
    """Serialize the draft for the screen to keep until it is launched."""
    return {
        "movement-in": draft.cluster_id,
        "stamp": draft.draft_id,
        "words": [draft.theme, draft.name, draft.goal],
        "days": [str(day or "") for day in (draft.starts, draft.ends, draft.register)],
        "report_on": [str(day) for day in draft.reports],
    }


def read_draft(on_card: Mapping[str, Any], cluster_id: int) -> MovementDraft | None:
    """Return the draft that a screen keeps, or None if it keeps none for this cluster."""
    if on_card.get("movement-in") != cluster_id:
        return None
    theme, name, goal = on_card["words"]
    starts, ends, register_by = (
        date.fromisoformat(day) if day else None for day in on_card["days"]
    )
    reports = tuple(map(date.fromisoformat, on_card["report_on"]))
    return MovementDraft(
        cluster_id=cluster_id,
        draft_id=on_card["stamp"],
        theme=theme,
        name=name,
        goal=goal,
        starts=starts,
        ends=ends,
        register=register_by,
        reports=reports,
    )


def ask_field(
    draft: MovementDraft, field: Field[MovementDraft], today: date, t: Translator
) -> Screen:
    """Ask for one field of the draft."""
    args = (draft.cluster_id, field.name)
    layout = Layout(
        t("New movement"),
        context=join_lines(draft.name, _format_draft_days(draft, t)),
        question=t(field.question),
        footnote=field.hint and t(field.hint),
        placeholder=t(field.label),
    )
    return compose(
        layout,
        make_rows(*_list_offer_rows(draft, field, today, t), _make_back_button(draft, t)),
        route=pack("movement.ask", *args),
        asks=pack("movement.typed", *args),
        kept=serialize_draft(draft),
    )


def _make_back_button(draft: MovementDraft, t: Translator) -> Button:
    if MOVEMENT.find_missing_field(draft):
        return back_button(t, "movement.list", draft.cluster_id)
    return button(t("◀️ Back to the overview"), "movement.preview", draft.cluster_id, role="back")


def render_form(draft: MovementDraft, asked: str, today: date, t: Translator) -> Screen:
    """Render the fields as a form for the page; optional ones follow the required ones."""
    is_complete = not MOVEMENT.find_missing_field(draft)
    names = [
        name
        for name, field in MOVEMENT.fields.items()
        if is_complete or field.needed or getattr(draft, name)
    ]
    return compose(
        Layout(t("New movement"), footnote=t(MOVEMENT.get_field("name").hint)),
        make_rows(_make_back_button(draft, t)),
        route=pack("movement.ask", draft.cluster_id, asked),
        kept=serialize_draft(draft),
        page=PageParts(
            fields=list_page_fields(MOVEMENT, names, draft, asked, today, t),
            fills=pack("movement.filled", draft.cluster_id),
        ),
    )


def _format_draft_days(draft: MovementDraft, t: Translator) -> Markup:
    if draft.starts and draft.ends:
        return format_movement_dates(draft.starts, draft.ends, t)
    return t("Starts on %(day)s", day=t.date(draft.starts)) if draft.starts else Markup("")


def _list_offer_rows(
    draft: MovementDraft, field: Field[MovementDraft], today: date, t: Translator
) -> Rows:
    """Offer likely days. Reporting days do not fit into a button, so it sends 1 for several."""
    offers = list_suggested_answers(field, draft, today, t)
    cluster_id = draft.cluster_id
    if field.name == "reports":
        several = [(label, int("," in text)) for label, text in offers]
        return tuple(
            (button(label, "movement.reports", cluster_id, quarterly, role="choice"),)
            for label, quarterly in several
        )
    days = [
        button(label, "movement.day", cluster_id, field.name, text, role="choice")
        for label, text in offers
    ]
    return split_into_rows(days, 2)


def render_preview(
    draft: MovementDraft, cluster_name: str, people: int, today: date, t: Translator
) -> Screen:
    """Show the exact message that everybody gets, with the button that launches it."""
    cluster_id = draft.cluster_id
    question = t.n(
        "%(count)s person will receive this message.",
        "%(count)s people will receive this message.",
        people,
    )
    layout = replace(lay_out_launch(draft.plan(), cluster_name, t), question=question)
    send = button(t("🚩 Launch the movement"), "movement.launch", cluster_id, draft.draft_id)
    return _compose_preview(draft, layout, send, t("◀️ Do not launch"), today, t)


def _compose_preview(
    draft: MovementDraft, layout: Layout, send: Button, leave: str, today: date, t: Translator
) -> Screen:
    warnings = _list_day_off_warnings(draft, today, t)
    links = list_change_links(MOVEMENT, t, "movement.ask", draft.cluster_id)
    back = back_button(t, "movement.list", draft.cluster_id, label=leave)
    return compose(
        replace(
            layout,
            status=Status(t("Not sent yet"), "waiting"),
            entries=(*layout.entries, *warnings),
        ),
        make_rows(replace(send, style="primary"), *links, back),
        route=pack("movement.preview", draft.cluster_id),
        kept=serialize_draft(draft),
    )


def render_proposal_preview(
    draft: MovementDraft, cluster_name: str, today: date, t: Translator
) -> Screen:
    """Show a member's draft as the head will read it, with the button that proposes it."""
    cluster_id = draft.cluster_id
    question = t("The head of the cluster reads this, may change it, and launches it.")
    layout = replace(lay_out_movement(draft.plan(), cluster_name, t), question=question)
    send = button(t("📤 Propose it to the head"), "movement.propose", cluster_id, draft.draft_id)
    return _compose_preview(draft, layout, send, t("◀️ Do not propose it"), today, t)


def render_proposal_letter(
    cluster_id: int, by: int, plan: MovementPlan, unit: str, cluster_name: str, t: Translator
) -> Screen:
    """Render the letter that proposes a movement to the head. `by` is the author's id."""
    proposal = t("%(unit)s proposes to launch a movement for all units.", unit=unit)
    layout = lay_out_movement(plan, join_lines(cluster_name, proposal), t)
    label = t("🚩 Read and launch it")
    open_button = button(label, "movement.proposed", cluster_id, by, plan.stamp, style="primary")
    return compose(layout, ((open_button,),), letter=LetterParts(matter=proposal))


def _list_day_off_warnings(draft: MovementDraft, today: date, t: Translator) -> Iterator[Entry]:
    """Warn of each coming deadline on which offices are closed, and lead to its field."""
    for name, days in (("register", [draft.register]), ("reports", draft.reports)):
        yield from list_warnings(
            [_warn_of_day_off(day, t) for day in days if day and day >= today],
            t("Change: %(field)s", field=t(MOVEMENT.get_field(name).label)),
            pack("movement.ask", draft.cluster_id, name),
        )


def _warn_of_day_off(day: date, t: Translator) -> Markup:
    if name := name_holiday(day, t.locale):
        return t("⚠️ %(day)s is a public holiday: %(name)s.", day=t.date(day), name=name)
    return Markup() if is_working(day) else t("⚠️ %(day)s is no working day.", day=t.date(day))
