"""The questions about the first cluster, and their read-back."""

from datetime import date

from markupsafe import Markup

from handlers.home.first_cluster_form import FIRST_CLUSTER, ClusterDraft, map_choices
from handlers.home.welcome_view import describe_zalo_exposure
from handlers.toolkit.formatting import bold, office_name
from handlers.toolkit.forms import Field
from handlers.toolkit.forms_view import list_change_links
from handlers.toolkit.i18n import Translator
from handlers.toolkit.layout import Entry, Layout
from handlers.toolkit.layout_parts import make_rows
from handlers.toolkit.navigation import make_back_row
from handlers.toolkit.route import HOME, pack
from handlers.toolkit.screen import Screen, button, compose, join_lines, join_paragraphs
from models.admin.rules.unit_list import describe_cluster, find_stated_count
from models.people.tables import Office


def render_draft(draft: ClusterDraft, today: date, t: Translator, *, by_zalo: bool) -> Screen:
    """Ask the next question, or else read the answers back. That is her home screen for now."""
    field = FIRST_CLUSTER.find_missing_field(draft)
    if field is None:
        return _render_read_back(draft, today, t)
    if field.name == "name":
        return _render_first_question(t(field.question), t, by_zalo=by_zalo)
    return _render_question(field, draft, today, t)


def _render_first_question(question: Markup, t: Translator, *, by_zalo: bool) -> Screen:
    consent = t("By answering, you agree to this.")
    body = join_paragraphs(
        t("Six questions set up your cluster. You can stop and go on later."),
        by_zalo and join_lines(describe_zalo_exposure(t), consent),
    )
    layout = Layout(t("Welcome"), body=body, question=question)
    return compose(layout, route=HOME, asks="start.answer")


def _render_question(
    field: Field[ClusterDraft], draft: ClusterDraft, today: date, t: Translator
) -> Screen:
    labels = map_choices(field.name, draft, today, t).values()
    choices = tuple(
        Entry(label, to=pack("start.choose", field.name, place))
        for place, label in enumerate(labels)
    )
    unlisted = draft.list_new_units(draft.unlisted) if draft.unlisted else []
    doubt = join_lines(
        field.name == "head" and _doubt_list(draft, t),
        bool(unlisted) and t("⚠️ “%(name)s” is not in the list.", name="”, “".join(unlisted)),
    )
    layout = Layout(
        draft.name,
        body=join_paragraphs(doubt, t(field.question)),
        entries=choices,
    )
    names = list(FIRST_CLUSTER.fields)
    back = make_back_row(t, "start.change", names[names.index(field.name) - 1])
    add = button(t("Add it to the list"), "start.add") if draft.unlisted else None
    return compose(layout, make_rows(add, back), route=HOME, asks="" if choices else "start.answer")


def _doubt_list(draft: ClusterDraft, t: Translator) -> Markup:
    """Name the rows that sound like units and were left out, and a count that does not fit."""
    rows = draft.read_rows()
    left_out = [" ".join(row.cells) for row in rows if row.is_doubtful and not row.is_unit]
    found = sum(row.is_unit for row in rows)
    given = find_stated_count([row.cells for row in rows])
    count = t("Found %(found)s units, but the list says %(given)s", found=found, given=given)
    return join_lines(
        *(t("⚠️ Not taken as a unit: %(row)s", row=row) for row in left_out),
        given not in (None, found) and "⚠️ " + count,
    )


def _render_read_back(draft: ClusterDraft, today: date, t: Translator) -> Screen:
    kind = str(describe_cluster(draft.name)["kind"])
    offices = {office.value: office_name(office, kind, t) for office in Office}
    units = [
        Markup(" · ").join(filter(None, (f"• {unit.name}", offices.get(unit.office), unit.person)))
        for unit in draft.list_units()
    ]
    beginning = map_choices("beginning", draft, today, t)[draft.beginning]
    body = join_paragraphs(
        _doubt_list(draft, t),
        t("Next: %(step)s", step=beginning),
        join_lines(bold(t.n("%(count)s unit", "%(count)s units", len(units))), *units),
    )
    create = button(t("Create the cluster"), "start.create", style="primary")
    rows = ((create,), *list_change_links(FIRST_CLUSTER, t, "start.change"))
    return compose(Layout(draft.name, body=body), rows, route=HOME)
