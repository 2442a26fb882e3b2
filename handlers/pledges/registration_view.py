"""Screens and the letter of registrations: one unit's, its changes, and those of all units."""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace
from datetime import datetime

from markupsafe import Markup

from handlers.pledges.agreement_view import format_agreement_clause
from handlers.toolkit.formatting import address_as_comrade, format_deadline
from handlers.toolkit.i18n import Translator
from handlers.toolkit.layout import Entry, Layout, ProgressBar, Status
from handlers.toolkit.layout_parts import collect, count_units, group, join_parts, make_rows
from handlers.toolkit.navigation import back_button, home_button
from handlers.toolkit.paging import select_page
from handlers.toolkit.route import pack
from handlers.toolkit.screen import (
    Button,
    LetterParts,
    Screen,
    WideRow,
    WideTable,
    button,
    compose,
    join_lines,
    to_plain_text,
)
from models.pledges.queries.registration import Registered, RegistrationState, UnitRegistration
from models.pledges.rules.agreement import AgreementItem
from models.shared.topic_names import make_cluster_topic

TARGETS_PER_PAGE = 6
"""Targets on one page of a registration."""
UNITS_PER_PAGE = 8
CHANGES_PER_PAGE = 8


@dataclass(frozen=True, slots=True)
class RegistrationReader:
    """What the reader may do with a unit's registration."""

    speaks: bool
    """They represent that unit."""
    confirms: bool
    copies: bool
    """They may type it: for their own unit, or from the page that it has signed."""
    sees_all: bool
    units: tuple[int, ...] = ()
    """All units that they represent in the cluster."""


def make_topic(registration: RegistrationState) -> str:
    """Return the topic of the screens about a year's registrations."""
    return make_cluster_topic(registration.cluster_id)


def lay_out_heading(year: int, name: str, t: Translator) -> Layout:
    """Lay out the heading: the year, and the name of the unit or cluster."""
    return Layout(
        t("Registration for %(year)s", year=year), context=name, section=t("Emulation registration")
    )


# -- one unit -------------------------------------------------------------------------------------


def render_registration(
    registration: RegistrationState,
    unit: UnitRegistration,
    page: int,
    reader: RegistrationReader,
    now: datetime,
    t: Translator,
) -> Screen:
    """Show what a unit has registered, with the buttons that the reader may use."""
    last = unit.last
    pager = select_page(
        last.targets if last else (),
        page,
        TARGETS_PER_PAGE,
        "registration.show",
        registration.cluster_id,
        registration.year,
        unit.unit_id,
    )
    is_due = registration.planned and not last and not unit.told
    footnote = t("The unit's leader confirms it.") if unit.waiting and not reader.confirms else ""
    layout = replace(
        lay_out_heading(registration.year, unit.name, t),
        status=_find_status(unit, t),
        due=format_deadline(unit.due_at, now, t, is_suggested=unit.is_suggested) if is_due else "",
        body=join_lines(
            _describe_author(unit, t),
            last and last.why and t("Changed after the day. Reason: %(why)s", why=last.why),
        ),
        entries=(
            *list_honours(last.titles if last else (), t),
            *list_targets(pager.rows, pager.first, t),
        ),
        footnote=footnote,
    )
    rows = make_rows(*pager.turning, *_list_actions(registration, unit, reader, t), home_button(t))
    return compose(layout, rows, route=pager.route, topic=make_topic(registration))


def list_honours(titles: Sequence[str], t: Translator) -> tuple[Entry, ...]:
    """Return a row for each title that a unit aims at."""
    return group(t("Titles and awards"), map(Entry, titles))


def list_targets(targets: Sequence[AgreementItem], first: int, t: Translator) -> tuple[Entry, ...]:
    """Return a row for each of these targets, numbered from `first`."""
    numbered = enumerate(targets, first)
    return group(
        t("Targets of the unit"), (Entry(format_agreement_clause(*pair)) for pair in numbered)
    )


def _find_status(unit: UnitRegistration, t: Translator) -> Status:
    if unit.waiting:
        return Status(t("Waits for the unit's leader"), "waiting")
    if unit.confirmed or unit.told:
        return Status(t("Has registered"), "good")
    return Status(t("Has not registered"), "waiting")


def _describe_author(unit: UnitRegistration, t: Translator) -> Markup:
    if (waiting := unit.waiting) is not None:
        who = address_as_comrade(waiting.by, t)
        when = t.moment(waiting.at)
        return t("Typed by %(who)s, %(when)s.", who=who, when=when)
    if (confirmed := unit.confirmed) is not None and confirmed.confirmed_at is not None:
        who = address_as_comrade(confirmed.confirmed_by, t)
        when = t.moment(confirmed.confirmed_at)
        if confirmed.sha256:
            return t("Registered on paper; noted by %(who)s, %(when)s.", who=who, when=when)
        return t("The registration was confirmed by %(who)s, %(when)s.", who=who, when=when)
    if unit.told:
        return t("The unit has reported that it has registered; what it registered is not here.")
    return Markup()


def _list_actions(
    state: RegistrationState, unit: UnitRegistration, reader: RegistrationReader, t: Translator
) -> Iterator[Button]:
    args = (state.cluster_id, state.year, unit.unit_id)
    if unit.waiting is not None and reader.confirms:
        label = t("✅ Confirm the registration")
        yield button(label, "registration.confirm", unit.waiting.registration_id, style="primary")
    if reader.copies:
        label = t("Change the registration") if unit.last else t("✍️ Register the unit")
        label = label if reader.speaks else t("Type what the page says")
        edit = button(label, "registration.titles", *args)
        yield replace(edit, role="link") if unit.last else replace(edit, style="primary")
    if unit.last and unit.last.sha256:
        yield button(t("The signed page"), "registration.page", *args, role="menu")
    if unit.confirmed:
        yield button(t("How far the targets are"), "goal.list", *args, role="menu")
    if any(describe_changes(unit, t)):
        yield button(t("What was changed"), "registration.changes", *args, role="menu")
    if reader.sees_all:
        yield button(t("Registrations of all units"), "registration.units", *args[:2], role="menu")
    for other in state.units:
        if other.unit_id in reader.units and other != unit:
            yield button(
                other.short_name, "registration.show", *args[:2], other.unit_id, role="menu"
            )


# -- what was changed -----------------------------------------------------------------------------


def describe_changes(unit: UnitRegistration, t: Translator) -> Iterator[Markup]:
    """Yield the lines on each confirmed change, newest first: when, why, and what changed."""
    return (Layout("", entries=(entry,)).to_text() for entry in _list_changes(unit, t))


def _list_changes(unit: UnitRegistration, t: Translator) -> Iterator[Entry]:
    for text in reversed(unit.texts):
        change = unit.compare_with_previous(text)
        if change is None or text.confirmed_at is None:
            continue
        gone = (*change.titles_gone, *map(_format_target, change.targets_gone))
        new = (*change.titles_new, *map(_format_target, change.targets_new))
        day = t.date(text.confirmed_at)
        who = address_as_comrade(text.by, t)
        yield Entry(t("Changed on %(day)s by %(who)s", day=day, who=who), note=text.why)
        yield from (Entry(name, status=Status(t("Taken out"))) for name in gone)
        yield from (Entry(name, status=Status(t("Newly added"), "good")) for name in new)


def _format_target(target: AgreementItem) -> str:
    return f"{target.text}: {target.planned}" if target.planned else target.text


def render_changes(
    registration: RegistrationState, unit: UnitRegistration, page: int, t: Translator
) -> Screen:
    """Show what a unit has changed since it first registered."""
    args = (registration.cluster_id, registration.year, unit.unit_id)
    pager = select_page(
        tuple(_list_changes(unit, t)), page, CHANGES_PER_PAGE, "registration.changes", *args
    )
    layout = replace(lay_out_heading(registration.year, unit.name, t), entries=tuple(pager.rows))
    back = (button(t("◀️ Back to the registration"), "registration.show", *args, role="back"),)
    return compose(
        layout, (*pager.turning, back), route=pager.route, topic=make_topic(registration)
    )


# -- all units ------------------------------------------------------------------------------------


def render_unit_registrations(
    registration: RegistrationState,
    page: int,
    now: datetime,
    t: Translator,
    *,
    reminds: bool,
    runs: bool,
) -> Screen:
    """List what each unit has registered. `reminds` offers to remind the missing ones."""
    args = (registration.cluster_id, registration.year)
    pager = select_page(registration.units, page, UNITS_PER_PAGE, "registration.units", *args)
    due = (
        format_deadline(registration.due_at, now, t, is_suggested=registration.is_suggested)
        if registration.missing and registration.planned
        else ""
    )
    layout = replace(
        lay_out_heading(registration.year, registration.cluster_name, t),
        due=due,
        figure=count_units(registration.done, len(registration.units), t("units have registered")),
        progress=ProgressBar(registration.done, len(registration.units)),
        entries=tuple(_make_unit_entry(registration, unit, t) for unit in pager.rows),
    )
    remind = t.n("📨 Remind %(count)s unit", "📨 Remind %(count)s units", len(registration.missing))
    rows = make_rows(
        reminds and button(remind, "registration.remind", *args, style="primary"),
        *pager.turning,
        runs
        and bool(registration.missing)
        and button(t("Registered on paper"), "registration.missing", *args, role="link"),
        any(unit.confirmed for unit in registration.units)
        and (
            button(t("Download as PDF"), "registration.paper", *args, "pdf", role="link"),
            button(t("Download as Word"), "registration.paper", *args, "docx", role="link"),
        ),
        home_button(t),
    )
    return compose(layout, rows, route=pager.route, topic=make_topic(registration))


def ask_paper_unit(registration: RegistrationState, page: int, t: Translator) -> Screen:
    """Ask which of the missing units has registered on paper."""
    args = (registration.cluster_id, registration.year)
    pager = select_page(registration.missing, page, UNITS_PER_PAGE, "registration.missing", *args)
    layout = replace(
        lay_out_heading(registration.year, registration.cluster_name, t),
        body=t("Which unit has registered on paper?"),
        entries=tuple(
            Entry(unit.short_name, to=pack("registration.on", *args, unit.unit_id))
            for unit in pager.rows
        ),
    )
    rows = make_rows(*pager.turning, back_button(t, "registration.units", *args))
    return compose(layout, rows, route=pager.route)


def ask_signed_page(
    registration: RegistrationState, unit: UnitRegistration, t: Translator
) -> Screen:
    """Ask for the signed page on which a unit has registered."""
    args = (registration.cluster_id, registration.year, unit.unit_id)
    question = t("Please send a photo or scan of the page that the unit's leader has signed.")
    return compose(
        replace(
            lay_out_heading(registration.year, unit.name, t),
            question=question,
            file_buttons="photo",
        ),
        make_rows(back_button(t, "registration.missing", *args[:2])),
        route=pack("registration.on", *args),
        takes=pack("registration.take", *args),
    )


def _make_unit_entry(state: RegistrationState, unit: UnitRegistration, t: Translator) -> Entry:
    status = _find_status(unit, t)
    note = ""
    if unit.confirmed:
        status = Status(t("Has registered"), "good")
        pending = bool(unit.waiting) and t("A change waits for the unit's leader.")
        note = join_parts(_count_contents(unit.confirmed, t), pending)
    elif unit.told and not unit.waiting:
        note = t("reported as done")
    to = pack("registration.show", state.cluster_id, state.year, unit.unit_id) if unit.last else ""
    return Entry(unit.short_name, status=status, note=note, to=to)


def build_registration_table(registration: RegistrationState, t: Translator) -> WideTable:
    """Build the table of every unit's registration."""
    headings = (t("Unit"), t("State"), t("Titles and awards"), t("Targets"))
    return WideTable(
        tuple(map(to_plain_text, headings)),
        tuple(_build_table_row(registration, unit, t) for unit in registration.units),
    )


def _build_table_row(
    registrations: RegistrationState, unit: UnitRegistration, t: Translator
) -> WideRow:
    confirmed = unit.confirmed
    if unit.told and not unit.last:
        state = t("reported as done")
    elif confirmed:
        state = t("confirmed")
    elif unit.waiting:
        state = t("typed, not confirmed")
    else:
        state = t("missing")
    cells = ("; ".join(confirmed.titles), str(len(confirmed.targets))) if confirmed else ("", "")
    route = (
        pack("registration.show", registrations.cluster_id, registrations.year, unit.unit_id)
        if unit.last
        else ""
    )
    return WideRow((unit.name, to_plain_text(state), *cells), route)


def _count_contents(registered: Registered, t: Translator) -> str:
    titles = len(registered.titles)
    targets = len(registered.targets)
    if registered.sha256 and not (titles or targets):
        return str(t("on paper"))
    counts = collect(
        bool(titles) and t.n("%(count)s title", "%(count)s titles", titles),
        bool(targets) and t.n("%(count)s target", "%(count)s targets", targets),
    )
    return t.joined(counts)


# -- letters --------------------------------------------------------------------------------------


def render_confirmation_letter(
    registration: RegistrationState, unit: UnitRegistration, text: Registered, t: Translator
) -> Screen:
    """Render the letter that asks the leader to confirm what a colleague has typed."""
    body = t(
        "%(who)s has typed the registration: %(what)s. It counts once the leader has confirmed it.",
        who=address_as_comrade(text.by, t),
        what=_count_contents(text, t),
    )
    open_button = button(
        t("📝 Read and confirm"),
        "registration.show",
        registration.cluster_id,
        registration.year,
        unit.unit_id,
        style="primary",
    )
    return compose(
        replace(lay_out_heading(registration.year, unit.name, t), body=body),
        ((open_button,),),
        letter=LetterParts(duty=f"{registration.cluster_id}/step:{registration.year}:registration"),
    )
