"""Screens for adding, renaming, merging and ending units."""

from collections.abc import Iterator, Mapping, Sequence

from markupsafe import Markup

from handlers.i18n import Translator
from handlers.layout import Entry, Layout
from handlers.paging import page_menu
from handlers.people.people_view import make_topic, make_units_row
from handlers.route import pack
from handlers.screen import (
    Button,
    Screen,
    button,
    compose,
    join_lines,
    join_paragraphs,
    split_into_rows,
)
from handlers.words import office_name
from models.people.queries.members import MemberUnit
from models.people.rules.unit_change import ChangeKind, UnitRequest
from models.people.tables import ClusterKind, Office, UnitChange
from models.voting.queries.membership import Effects

KEPT = "unit_request"
CHANGES_SHOWN = 3


def _name_kind(kind: ChangeKind, t: Translator) -> Markup:
    return {
        ChangeKind.ADD: t("Add a unit"),
        ChangeKind.RENAME: t("Rename a unit"),
        ChangeKind.MERGE: t("Merge units"),
        ChangeKind.END: t("Dissolved, or leaves"),
    }[kind]


def _make_back_row(cluster_id: int, t: Translator) -> tuple[Button]:
    return (button(t("◀️ Back"), "units.show", cluster_id, role="back"),)


def describe_unit_change(request: UnitRequest, names: Sequence[str], t: Translator) -> Markup:
    """Say in one sentence what changes; `names` are those of the request's units."""
    day, name = t.date(request.day), request.name
    if request.kind is ChangeKind.ADD:
        return t("From %(day)s, %(name)s is a member.", day=day, name=name)
    if request.kind is ChangeKind.RENAME:
        return t("From %(day)s, %(unit)s is called %(name)s.", day=day, unit=names[0], name=name)
    if request.kind is ChangeKind.END:
        return t("From %(day)s, %(unit)s is no longer a member.", day=day, unit=names[0])
    if request.founds_unit:
        return t(
            "From %(day)s, %(units)s form %(name)s.", day=day, units=t.joined(names), name=name
        )
    return t("From %(day)s, %(unit)s is part of %(name)s.", day=day, unit=names[0], name=names[1])


def _describe_change(change: UnitChange, t: Translator) -> Markup:
    return describe_unit_change(UnitRequest.from_json(change.request), change.names, t)


def render_unit_change_menu(
    cluster_id: int, changes: Sequence[UnitChange], t: Translator, new_unit: int | None = None
) -> Screen:
    """List the latest changes and offer further ones; `new_unit` still needs a representative."""
    layout = Layout(
        t("Add, rename, merge units"),
        body="" if changes else t("Each change is shown before it is made."),
        entries=tuple(Entry(_describe_change(change, t)) for change in changes[:CHANGES_SHOWN]),
    )
    rows: list[tuple[Button, ...]] = []
    if new_unit:
        label = t("👥 Invite representatives")
        rows.append((button(label, "people.unit", cluster_id, new_unit, style="primary"),))
    if changes:
        rows.append(
            (button(t("Undo the latest change"), "units.undo", changes[0].id, role="link"),)
        )
    kinds = [
        button(_name_kind(kind, t), "units.ask", cluster_id, kind.value, role="menu")
        for kind in ChangeKind
    ]
    return compose(
        layout,
        (*rows, *split_into_rows(kinds, 2), make_units_row(cluster_id, t)),
        route=pack("units.show", cluster_id),
        topic=make_topic(cluster_id),
    )


def ask_unit(
    cluster_id: int,
    request: UnitRequest,
    members: Mapping[int, MemberUnit],
    page: int,
    t: Translator,
) -> Screen:
    """Ask which unit changes; in a merger, then with which one it merges."""
    first, route = members.get(request.unit_id), ("units.ask", cluster_id, request.kind.value)
    offered = [unit for unit in members.values() if unit is not first]
    current = page_menu(offered, page, *route, request.unit_id, 0)
    chosen = [first.unit_id] if first else []
    layout = Layout(
        _name_kind(request.kind, t),
        body=t("With which unit does %(unit)s merge?", unit=first.name)
        if first
        else t("Choose the unit."),
        entries=tuple(
            Entry(unit.short_name, to=pack(*route, *chosen, unit.unit_id)) for unit in current.rows
        ),
    )
    return compose(layout, (*current.turning, _make_back_row(cluster_id, t)), route=current.route)


def ask_name(
    cluster_id: int, request: UnitRequest, members: Mapping[int, MemberUnit], t: Translator
) -> Screen:
    """Ask for the new name; in a merger, either unit may go on instead."""
    merges, units = request.kind is ChangeKind.MERGE, request.unit_ids
    layout = Layout(
        _name_kind(request.kind, t),
        context=join_lines(*(members[unit_id].name for unit_id in units)),
        question=t("Choose the unit that goes on. If they form a new unit, type its name.")
        if merges
        else t("Type the unit's full name as it is to be."),
        footnote=t("A short name may follow a semicolon: Department of Home Affairs; Home Affairs"),
        placeholder=t("The unit's name"),
    )
    rows = [
        (
            button(
                t("Into %(unit)s", unit=members[into].short_name),
                "units.takeover",
                cluster_id,
                unit,
                into,
                role="choice",
            ),
        )
        for unit, into in ((units, units[::-1]) if merges else ())
    ]
    args = (cluster_id, request.kind.value, request.unit_id, request.other_id)
    return compose(
        layout,
        (*rows, _make_back_row(cluster_id, t)),
        route=pack("units.ask", *args),
        asks=pack("units.name", *args),
    )


def render_preview(
    cluster_id: int, kind: ClusterKind, request: UnitRequest, effects: Effects, t: Translator
) -> Screen:
    """Say what the change does, and take another effective day."""
    notes = [*_list_notes(request, effects, t), *_list_office_notes(kind, request, effects, t)]
    layout = Layout(
        describe_unit_change(request, effects.names, t),
        entries=tuple(map(Entry, notes)),
        footnote=t("The units will be told. If it takes effect on another day, type that: 01/07."),
        section=_name_kind(request.kind, t),
    )
    confirm = button(
        t("✅ Make this change"), "units.change", cluster_id, request.fingerprint, style="primary"
    )
    return compose(
        layout,
        ((confirm,), _make_back_row(cluster_id, t)),
        route=pack("units.preview", cluster_id),
        asks=pack("units.day", cluster_id),
        expects="date",
        kept={KEPT: request.to_json()},
    )


def _list_notes(request: UnitRequest, effects: Effects, t: Translator) -> Iterator[Markup]:
    if request.short_name != request.name:
        yield t("On buttons: %(name)s", name=request.short_name)
    if request.kind is ChangeKind.RENAME:
        yield t("Earlier minutes and signatures keep the old name.")
    if request.leaving:
        units = t.joined(effects.names[: len(request.leaving)])
        yield t(
            "Nothing more is awaited from %(units)s. What was handed in still counts.", units=units
        )
    if effects.people:
        yield t("Representatives who lose their seats: %(count)s.", count=effects.people)
    if request.founds_unit:
        yield t("The new unit gets a sheet where self-scoring is still open.")
    if effects.shared:
        yield t("Membership of other clusters stays as it is.")
    if effects.voting:
        yield t("Open votes keep their rolls; a unit on a roll changes only after the vote.")


def _list_office_notes(
    kind: ClusterKind, request: UnitRequest, effects: Effects, t: Translator
) -> Iterator[Markup]:
    if not effects.offices:
        return
    offices = t.joined(
        [office_name(office, kind, t) for office in Office if office in effects.offices]
    )
    if request.kind is ChangeKind.END:
        yield t("This office becomes vacant: %(offices)s.", offices=offices)
        return
    yield t("The merged unit takes over: %(offices)s (a head is not also deputy).", offices=offices)
    if Office.HEAD in effects.offices:
        yield t("If your own unit ends, you go on as the merged unit's emulation officer.")


def ask_undo(change: UnitChange, t: Translator) -> Screen:
    """Ask before a change is taken back."""
    body = join_paragraphs(
        _describe_change(change, t),
        t("Units, offices and representatives will be as before. The units will be told."),
    )
    undo = button(t("↩️ Undo this change"), "units.undone", change.id, style="danger")
    rows = ((undo,), _make_back_row(change.cluster_id, t))
    layout = Layout(t("Undo the latest change"), body=body)
    return compose(layout, rows, route=pack("units.undo", change.id))


def render_unit_change_letter(cluster_name: str, change: UnitChange, t: Translator) -> Screen:
    """Tell the cluster's people of a change, or that it was taken back."""
    description = _describe_change(change, t)
    if change.undone_at:
        title = t("This change has been taken back:")
        return compose(Layout(title, context=cluster_name, body=description))
    leaves = UnitRequest.from_json(change.request).leaving
    note = t("Representatives of a unit that ends need a new invitation to go on.")
    return compose(Layout(description, context=cluster_name, body=note if leaves else ""))
