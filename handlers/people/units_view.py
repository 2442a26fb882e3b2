"""Screens for adding, renaming, merging and ending units."""

from collections.abc import Collection, Iterator, Mapping, Sequence
from dataclasses import replace
from datetime import date

from markupsafe import Markup

from handlers.people.representatives_view import make_units_row
from handlers.toolkit.correction_preview import Correction, preview_correction
from handlers.toolkit.formatting import office_name, period_name
from handlers.toolkit.i18n import Translator
from handlers.toolkit.layout import Entry, Layout
from handlers.toolkit.paging import page_menu
from handlers.toolkit.route import pack
from handlers.toolkit.screen import (
    Button,
    PageParts,
    Screen,
    button,
    compose,
    join_lines,
    join_paragraphs,
    to_plain_text,
)
from models.people.queries.members import MemberUnit
from models.people.rules.unit_change import ChangeKind, UnitRequest
from models.people.tables import ClusterKind, Office, UnitChange
from models.voting.queries.units.membership import MembershipEffects
from models.year.queries.affected_periods import AffectedPeriod

KEPT = "unit_request"
CHANGES_SHOWN = 3


def _name_kind(kind: ChangeKind, t: Translator) -> Markup:
    return {
        ChangeKind.ADD: t("Add a unit"),
        ChangeKind.RENAME: t("Correct the unit's name"),
        ChangeKind.MERGE: t("Merge units"),
        ChangeKind.END: t("Dissolved or leaving"),
    }[kind]


def _pack_origin(cluster_id: int, request: UnitRequest) -> str:
    """Return the route of the screen on which a change was begun."""
    if request.unit_id:
        return pack("people.unit", cluster_id, request.unit_id)
    return pack("people.show", cluster_id)


def _make_back_row(route: str, t: Translator) -> tuple[Button]:
    return (Button(to_plain_text(t("◀️ Back")), route, role="back"),)


def describe_unit_change(request: UnitRequest, names: Sequence[str], t: Translator) -> Markup:
    """Say what changes; `names` are those of the request's units."""
    change = _state_change(request, names, t)
    if not request.unranked:
        return change
    units = t.joined(names[: len(request.leaving)])
    return change + " " + t("Not ranked: %(units)s.", units=units)


def _state_change(request: UnitRequest, names: Sequence[str], t: Translator) -> Markup:
    day = t.date(request.day)
    name = request.name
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
    return describe_unit_change(UnitRequest.deserialize(change.request), change.names, t)


def render_unit_change_menu(
    cluster_id: int, changes: Sequence[UnitChange], t: Translator, new_unit: int | None = None
) -> Screen:
    """List the latest changes, the last with its undo; `new_unit` still needs a representative."""
    layout = Layout(
        t("Membership changes"),
        body="" if changes else t("Nothing is here yet."),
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
    return compose(
        layout, (*rows, make_units_row(cluster_id, t)), route=pack("units.show", cluster_id)
    )


def ask_unit(
    cluster_id: int,
    request: UnitRequest,
    members: Mapping[int, MemberUnit],
    page: int,
    t: Translator,
) -> Screen:
    """Ask which unit changes; in a merger, then which one it becomes part of."""
    first = members.get(request.unit_id)
    route = ("units.ask", cluster_id, request.kind.value)
    offered = [unit for unit in members.values() if unit is not first]
    if request.kind is ChangeKind.END:
        offered = [unit for unit in offered if Office.HEAD not in unit.offices]
    current = page_menu(offered, page, *route, request.unit_id, 0)
    onward = ("units.takeover", cluster_id, first.unit_id) if first else route
    prompt = (
        t("Into which unit does %(unit)s merge?", unit=first.name)
        if first
        else t("Choose the unit.")
    )
    layout = Layout(
        _name_kind(request.kind, t),
        body=prompt,
        entries=tuple(
            Entry(unit.short_name, to=pack(*onward, unit.unit_id)) for unit in current.rows
        ),
    )
    back = _make_back_row(_pack_origin(cluster_id, request), t)
    return compose(layout, (*current.turning, back), route=current.route)


def ask_name(
    cluster_id: int, request: UnitRequest, members: Mapping[int, MemberUnit], t: Translator
) -> Screen:
    """Ask for the new name; in a merger, either unit may go on instead."""
    merges = request.kind is ChangeKind.MERGE
    units = request.unit_ids
    question = (
        t("Choose the unit that goes on. If they form a new unit, type its name.")
        if merges
        else t("Type the unit's full name as it is to be.")
    )
    layout = Layout(
        _name_kind(request.kind, t),
        context=join_lines(*(members[unit_id].name for unit_id in units)),
        question=question,
        footnote=t("A short name may follow a semicolon: Department of Home Affairs; Home Affairs"),
        placeholder=t("Unit name"),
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
        (*rows, _make_back_row(_pack_origin(cluster_id, request), t)),
        route=pack("units.ask", *args),
        asks=pack("units.name", *args),
    )


def render_preview(
    cluster_id: int,
    kind: ClusterKind,
    request: UnitRequest,
    effects: MembershipEffects,
    t: Translator,
) -> Screen:
    """Say what the change does, and take another effective day."""
    correction = Correction(
        section=_name_kind(request.kind, t),
        change=describe_unit_change(request, effects.names, t),
        consequences=(
            *_list_notes(request, effects, t),
            *_list_office_notes(kind, request, effects, t),
        ),
        stays=t("The units will be told. If it takes effect on another day, type that: 01/07."),
    )
    args = ("units.change", cluster_id, request.fingerprint)
    confirm = button(t("✅ Make this change"), *args)
    others = _offer_earlier_day(cluster_id, request, effects.periods, t)
    if effects.can_unrank:
        units = t.joined(effects.names[: len(request.leaving)])
        question = t("Is %(units)s still ranked, and considered for honours?", units=units)
        correction = replace(correction, question=question)
        confirm = button(t("Record, still ranked"), *args)
        others.append(button(t("Record, not ranked"), *args, 1))
    if request.kind is ChangeKind.MERGE and not request.founds_unit:
        others.append(
            button(
                t("The two form a new unit"),
                "units.ask",
                cluster_id,
                request.kind.value,
                *request.unit_ids,
                role="link",
            )
        )
    return preview_correction(
        correction,
        confirm,
        _pack_origin(cluster_id, request),
        t,
        other_rows=tuple((other,) for other in others),
        route=pack("units.preview", cluster_id),
        asks=pack("units.day", cluster_id),
        kept={KEPT: request.serialize()},
        page=PageParts(expects="date"),
    )


def _list_notes(
    request: UnitRequest, effects: MembershipEffects, t: Translator
) -> Iterator[Markup]:
    if request.short_name != request.name:
        yield t("On buttons: %(name)s", name=request.short_name)
    if request.kind is ChangeKind.RENAME:
        yield t("Earlier minutes and signatures keep the old name.")
    periods = list(_list_period_notes(request, effects.names, effects.periods, t))
    yield from periods
    if request.leaving and not (effects.stages or periods):
        units = t.joined(effects.names[: len(request.leaving)])
        yield t("Nothing more is awaited from %(units)s.", units=units)
    if effects.stages:
        yield t("The ranking, its papers and the suggested honours say that the unit has left.")
    if any(stage.is_fixed for stage in effects.stages):
        yield t("A locked score table keeps its ranks.")
    if effects.people:
        yield t("Representatives who lose their seats: %(count)s.", count=effects.people)
    if effects.shared:
        yield t("Membership of other clusters stays as it is.")
    if effects.voting:
        yield t("Open votes keep their rolls; a unit on a roll changes only after the vote.")


def _list_period_notes(
    request: UnitRequest, names: Sequence[str], periods: Sequence[AffectedPeriod], t: Translator
) -> Iterator[Markup]:
    """Say for which of these periods the leaving units and the new one are scored."""
    if request.leaving:
        units = t.joined(names[: len(request.leaving)])
        kept = [period for period in periods if period.keeps_leaver(request.day)]
        if kept:
            yield t(
                "%(periods)s: still scores %(units)s. Its representatives can submit, see the "
                "result and object, but not vote.",
                periods=_name_periods(kept, t),
                units=units,
            )
        if dropped := [period for period in periods if period not in kept]:
            yield t(
                "%(periods)s: no longer awaits a sheet from %(units)s.",
                periods=_name_periods(dropped, t),
                units=units,
            )
    if request.founds_unit:
        yield from list_newcomer_notes(request.short_name, request.day, periods, t)


def list_newcomer_notes(
    unit: str, first_day: date, periods: Sequence[AffectedPeriod], t: Translator
) -> Iterator[Markup]:
    """Say which of these periods score a unit that is a member from that day on."""
    joined = [period for period in periods if period.takes_newcomer(first_day)]
    if missed := [period for period in periods if period not in joined]:
        yield t(
            "%(periods)s: does not score %(unit)s.", periods=_name_periods(missed, t), unit=unit
        )
    if joined:
        yield t("%(periods)s: scores %(unit)s too.", periods=_name_periods(joined, t), unit=unit)


def _name_periods(periods: Sequence[AffectedPeriod], t: Translator) -> str:
    return t.joined([period_name(period.code, period.year, t) for period in periods])


def _offer_earlier_day(
    cluster_id: int, request: UnitRequest, periods: Sequence[AffectedPeriod], t: Translator
) -> list[Button]:
    """Offer to take a unit that was only forgotten into the latest period that it would miss."""
    missed = [x for x in periods if x.joining_deadline and not x.takes_newcomer(request.day)]
    if request.kind is not ChangeKind.ADD or not missed:
        return []
    period = missed[-1]
    label = t("Score it too: %(period)s", period=period_name(period.code, period.year, t))
    return [button(label, "units.earlier", cluster_id, period.code.value, period.year)]


def _name_offices(kind: ClusterKind, offices: Collection[str], t: Translator) -> str:
    return t.joined([office_name(office, kind, t) for office in Office if office in offices])


def _say_taken_over(kind: ClusterKind, offices: Collection[str], t: Translator) -> Markup:
    names = _name_offices(kind, offices, t)
    return t("The merged unit takes over: %(offices)s (a head is not also deputy).", offices=names)


def _list_office_notes(
    kind: ClusterKind, request: UnitRequest, effects: MembershipEffects, t: Translator
) -> Iterator[Markup]:
    if not effects.offices:
        return
    if request.kind is ChangeKind.END:
        offices = _name_offices(kind, effects.offices, t)
        yield t("This office becomes vacant: %(offices)s.", offices=offices)
        return
    yield _say_taken_over(kind, effects.offices, t)
    if Office.HEAD in effects.offices:
        yield t("If your own unit ends, you go on as the merged unit's emulation officer.")


def ask_undo(change: UnitChange, t: Translator) -> Screen:
    """Ask before a change is taken back."""
    body = join_paragraphs(
        _describe_change(change, t),
        t("Units, offices and representatives will be as before. The units will be told."),
    )
    undo = button(t("↩️ Undo this change"), "units.undone", change.id, style="danger")
    rows = ((undo,), _make_back_row(pack("units.show", change.cluster_id), t))
    layout = Layout(t("Undo the latest change"), body=body)
    return compose(layout, rows, route=pack("units.undo", change.id), is_dialog=True)


def render_unit_change_letter(
    cluster_name: str,
    change: UnitChange,
    t: Translator,
    kind: ClusterKind,
    periods: Sequence[AffectedPeriod],
) -> Screen:
    """Tell the cluster's people of a change, or that it was taken back."""
    description = _describe_change(change, t)
    if change.undone_at:
        title = t("This change has been taken back:")
        return compose(Layout(title, context=cluster_name, body=description))
    request = UnitRequest.deserialize(change.request)
    scoring = _list_period_notes(request, change.names, periods, t)
    note = ""
    if request.kind is ChangeKind.MERGE:
        note = t("Representatives of a unit that ends need a new invitation to go on.")
    added = [edit["after"] for edit in change.edits if edit["before"] is None]
    gained = {x["office"] for x in added if "office" in x and x["unit_id"] == change.unit_id}
    offices = [_say_taken_over(kind, gained, t)] if gained else []
    return compose(
        Layout(
            t("The cluster's member units have changed"),
            context=cluster_name,
            body=join_lines(description, *offices, *scoring, note),
        )
    )
