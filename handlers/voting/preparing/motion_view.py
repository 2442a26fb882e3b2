"""The screens of a motion that is being prepared: its kind, its overview, its options."""

from collections.abc import Iterator, Sequence
from dataclasses import replace
from typing import Any

from markupsafe import Markup

from handlers.toolkit.i18n import Translator
from handlers.toolkit.layout import Entry, Layout, Status
from handlers.toolkit.layout_parts import list_warnings
from handlers.toolkit.navigation import list_ways_back
from handlers.toolkit.paging import select_page
from handlers.toolkit.route import pack
from handlers.toolkit.screen import (
    Button,
    Rows,
    Screen,
    button,
    compose,
    join_lines,
    to_plain_text,
)
from handlers.voting.preparing.agenda_view import compose_agenda_screen
from handlers.voting.wording.majority_words import (
    describe_majority_rules,
    describe_poll_rule,
    name_quorum,
)
from handlers.voting.wording.motion_words import (
    as_links,
    describe_draft_gaps,
    describe_motion_kind,
    format_vote_number,
    label_motion_kind,
    name_absent_rule,
    name_motion_state,
    name_own_unit_rule,
    name_voting_form,
)
from handlers.voting.wording.results_words import name_honour
from handlers.voting.wording.round_words import describe_tie_rules
from models.criteria.rules.settings import Honour
from models.people.queries.members import MemberUnit
from models.people.tables import ClusterKind
from models.voting.queries.preparing.agenda import Agenda, MotionItem
from models.voting.refusals import OptionsNeeded, SeatsBeyond, ShareNeeded
from models.voting.rules.motion import MOST_OPTIONS, Method, MotionKind, Option
from models.voting.tables import MotionState

OPTIONS_SHOWN = 10
_PREPARED = tuple(kind for kind in MotionKind if kind is not MotionKind.QUICK)
WITH_OPTIONS = frozenset(
    {MotionKind.CHOICE, MotionKind.RANKING, MotionKind.HEAD, MotionKind.DEPUTY}
)


def ask_motion_kind(
    agenda: Agenda, t: Translator, *, may_elect: bool, criteria_years: Sequence[int]
) -> Screen:
    """Ask which kind of motion is to be added."""
    session_id = agenda.session_id
    cluster = agenda.cluster_kind
    last_place = max((motion.place for motion in agenda.motions), default=0)
    entries = tuple(
        Entry(
            label_motion_kind(kind, cluster, t),
            note=describe_motion_kind(kind, cluster, t),
            to=pack("agenda.add", session_id, kind.value, last_place),
        )
        for kind in _PREPARED
        if may_elect or kind not in (MotionKind.HEAD, MotionKind.DEPUTY)
    )
    entries += tuple(
        Entry(
            t("Criteria table %(year)s", year=year),
            note=t("If it passes, the table takes effect"),
            to=pack("criteria.vote", agenda.cluster_id, year, session_id),
        )
        for year in criteria_years
    )
    layout = Layout(t("What will the units vote on?"), entries=entries, section=t("Add a motion"))
    return compose_agenda_screen(session_id, layout, (), t, route=pack("agenda.kinds", session_id))


def compose_motion_screen(
    item: MotionItem, layout: Layout, rows: Rows, t: Translator, **fields: Any
) -> Screen:
    """Return a screen about a part of a motion, which leads back to its overview."""
    layout = replace(
        layout, context=f"{format_vote_number(item)}. {item.title}" if item.title else ""
    )
    exits = list_ways_back(make_back_button(item, t), t)
    return compose(layout, (*rows, exits), **fields)


# -- the overview -----------------------------------------------------------------------------


def render_motion(
    item: MotionItem, cluster: ClusterKind, units: int, last: int, t: Translator
) -> Screen:
    """Show all that is fixed about a motion at opening; a draft's rows lead to changing it."""
    kind = describe_motion_kind(item.kind, cluster, t)
    entries = (
        *list_warnings([describe_draft_gaps(item, t)]),
        *_list_contents(item, t),
        *_list_rules(item, units, t),
    )
    rows: Rows = (_offer_vote_or_result(item, t),)
    if item.is_draft:
        wording = button(t("✏️ Wording"), "agenda.part", item.motion_id, "title")
        rows = (
            *_offer_completion(item, t),
            *as_links(wording, *_list_order_buttons(item, last, t)),
        )
    layout = Layout(
        Markup("{}. {}").format(format_vote_number(item), item.title or kind),
        context=kind,
        status=Status(name_motion_state(item, t), "bad" if item.missing else "neutral"),
        due=t("Round %(number)s", number=item.round) if item.round > 1 else "",
        body=_describe_document(item, t),
        entries=entries if item.is_draft else tuple(replace(entry, to="") for entry in entries),
    )
    takes = pack("agenda.take", item.motion_id) if _takes_document(item) else ""
    return compose_agenda_screen(
        item.session_id, layout, rows, t, route=pack("agenda.motion", item.motion_id), takes=takes
    )


def _offer_completion(item: MotionItem, t: Translator) -> Rows:
    """Return the main button of a draft that lacks something."""
    motion_id = item.motion_id
    routes: dict[type, str] = {
        OptionsNeeded: pack("agenda.options", motion_id, 0),
        SeatsBeyond: pack("agenda.part", motion_id, "seats"),
        ShareNeeded: pack("agenda.part", motion_id, "share"),
    }
    route = routes.get(type(item.missing))
    if item.kind is MotionKind.HONOUR and "unit" not in item.subject:
        route = pack("agenda.units", motion_id, 0)
    return ((Button(to_plain_text(t("Complete it")), route, style="primary"),),) if route else ()


def _describe_part(item: MotionItem, part: str, label: str, note: str) -> Entry:
    return Entry(label, note=note, to=pack("agenda.part", item.motion_id, part))


def _list_contents(item: MotionItem, t: Translator) -> Iterator[Entry]:
    """Yield the rows that say what is voted on, and in which form."""
    if item.kind is MotionKind.HONOUR:
        yield Entry(t("Unit, honour"), to=pack("agenda.units", item.motion_id, 0))
    elif item.kind in WITH_OPTIONS or item.options:
        label = t("Options (%(count)s)", count=len(item.options))
        if _are_units(item.options):
            label = t("Units on the ballot (%(count)s)", count=len(item.options))
        to = pack("agenda.options", item.motion_id, 0) if item.kind in WITH_OPTIONS else ""
        is_yes_or_no = item.options and item.method is Method.APPROVE
        note = join_lines(is_yes_or_no and t("Yes or no to:"), _name_options(item.options, t))
        yield Entry(label, note=note, to=to)
    if item.terms.is_poll:
        yield Entry(name_voting_form(item.form, t), note=describe_poll_rule(t))
        return
    if item.method is Method.CHOOSE:
        seats = t("Choose %(seats)s of %(count)s", seats=item.terms.seats, count=len(item.options))
        entry = _describe_part(item, "seats", t("How many"), seats)
        yield replace(entry, to="") if item.kind in (MotionKind.HEAD, MotionKind.DEPUTY) else entry
    form = _describe_part(item, "form", t("Method"), name_voting_form(item.form, t))
    yield replace(form, to="") if item.kind is MotionKind.QUESTION else form


def _are_units(options: Sequence[Option]) -> bool:
    return bool(options) and all(option.unit_id for option in options)


def _name_options(options: Sequence[Option], t: Translator) -> Markup:
    hidden = len(options[OPTIONS_SHOWN:])
    names = [option.label for option in options[:OPTIONS_SHOWN]]
    rest = t("… and %(count)s more", count=hidden)
    if _are_units(options):
        rest = t("… and %(count)s more units", count=hidden)
    return Markup("; ").join([*names, rest] if hidden else names)


def _list_rules(item: MotionItem, units: int, t: Translator) -> Iterator[Entry]:
    terms = item.terms
    if terms.is_poll:
        yield _describe_part(
            item, "own", t("Absent and interested units"), name_absent_rule(terms.absent, t)
        )
        return
    if item.method in (Method.APPROVE, Method.CHOOSE):
        majority = describe_majority_rules(replace(item, terms=replace(terms, source="")), units, t)
        yield _describe_part(item, "share", t("Majority"), majority)
        yield _describe_part(item, "source", t("Basis"), terms.source or t("(none)"))
    yield _describe_part(item, "quorum", t("Quorum"), name_quorum(terms, t))
    own_unit = item.kind is MotionKind.HONOUR and name_own_unit_rule(terms.own_unit, t)
    yield _describe_part(
        item,
        "own",
        t("Absent and interested units"),
        join_lines(name_absent_rule(terms.absent, t), own_unit),
    )
    if item.method in (Method.CHOOSE, Method.RANK):
        ties = describe_tie_rules(item.method, terms, item.round, t)
        yield _describe_part(item, "ties", t("Tie-break"), ties)


def _takes_document(item: MotionItem) -> bool:
    return item.is_draft and item.kind is MotionKind.DOCUMENT


def _describe_document(item: MotionItem, t: Translator) -> Markup:
    """Name the enclosed document, or say that one can be sent."""
    if item.file_name:
        return t("📎 Document: %(name)s", name=item.file_name)
    return (
        t("📎 Send the document here: the units can then read it before they vote.")
        if _takes_document(item)
        else Markup("")
    )


def _offer_vote_or_result(item: MotionItem, t: Translator) -> tuple[Button, ...]:
    if item.state is MotionState.OPEN:
        return (button(t("📊 Follow the vote"), "voting.show", item.motion_id, style="primary"),)
    return (button(t("📊 Results"), "results.show", item.motion_id, style="primary"),)


def _list_order_buttons(item: MotionItem, last: int, t: Translator) -> tuple[Button, ...]:
    motion_id = item.motion_id
    version = item.version
    row = []
    if item.place > 1:
        row.append(button(t("⬆️ Up"), "agenda.move", motion_id, version, item.place - 1))
    if item.place < last:
        row.append(button(t("⬇️ Down"), "agenda.move", motion_id, version, item.place + 1))
    return (*row, button(t("🗑 Delete"), "agenda.delete", motion_id))


def confirm_delete(item: MotionItem, t: Translator) -> Screen:
    """Ask before a draft is deleted from the agenda."""
    yes = button(
        t("🗑 Delete"),
        "agenda.deleted",
        item.session_id,
        item.motion_id,
        item.version,
        style="danger",
    )
    layout = Layout(t("Delete motion %(place)s?", place=format_vote_number(item)))
    return compose_motion_screen(
        item, layout, ((yes,),), t, route=pack("agenda.delete", item.motion_id)
    )


def make_back_button(item: MotionItem, t: Translator) -> Button:
    """Return the button back to the motion's overview."""
    return button(
        t("◀️ Motion %(place)s", place=format_vote_number(item)), "agenda.motion", item.motion_id
    )


# -- options ---------------------------------------------------------------------------------------


PER_PAGE = 8


def render_options(
    item: MotionItem, members: Sequence[MemberUnit], page: int, t: Translator
) -> Screen:
    """List the units to mark as options, page by page; other options are typed, one a line."""
    chosen = {option.unit_id for option in item.options if option.unit_id}
    current_page = select_page(members, page, PER_PAGE, "agenda.options", item.motion_id)
    member_ids = {member.unit_id for member in members}
    args = (item.motion_id, item.version)
    typed = [option for option in item.options if option.unit_id not in member_ids]
    layout = Layout(
        t("Options"),
        due=t("Chosen: %(count)s (at most %(most)s)", count=len(item.options), most=MOST_OPTIONS),
        body=_name_options(typed, t),
        entries=tuple(
            Entry(
                unit.short_name,
                to=pack(
                    "agenda.mark",
                    *args,
                    unit.unit_id,
                    int(unit.unit_id not in chosen),
                    current_page.number,
                ),
                selected=unit.unit_id in chosen,
            )
            for unit in current_page.rows
        ),
        footnote=t("Choose a unit to tick it, or type other options, one per line."),
        placeholder=t("Another option"),
    )
    removal = button(t("🗑 Remove a typed option"), "agenda.others", item.motion_id, 0)
    done = button(t("✅ Done"), "agenda.motion", item.motion_id, style="primary")
    rows = (*current_page.turning, *as_links(removal if typed else None), (done,))
    return compose_motion_screen(
        item, layout, rows, t, route=current_page.route, asks=pack("agenda.lines", *args)
    )


def ask_option_to_remove(item: MotionItem, page: int, t: Translator) -> Screen:
    """List the motion's options; a press removes one."""
    current_page = select_page(item.options, page, PER_PAGE, "agenda.others", item.motion_id)
    entries = tuple(
        Entry(
            option.label,
            to=pack("agenda.out", item.motion_id, item.version, option.key, current_page.number),
            action=t("Delete"),
        )
        for option in current_page.rows
    )
    back = button(t("◀️ Options"), "agenda.options", item.motion_id, 0)
    return compose(
        Layout(t("Which option do you want to remove?"), context=item.title, entries=entries),
        (*current_page.turning, list_ways_back(back, t)),
        route=current_page.route,
    )


# -- a unit and an honour ---------------------------------------------------------------------


def ask_proposed_unit(
    item: MotionItem, members: Sequence[MemberUnit], page: int, t: Translator
) -> Screen:
    """Ask which unit is proposed for an honour."""
    current_page = select_page(members, page, PER_PAGE, "agenda.units", item.motion_id)
    entries = tuple(
        Entry(unit.short_name, to=pack("agenda.honours", item.motion_id, unit.unit_id))
        for unit in current_page.rows
    )
    layout = Layout(t("Which unit is proposed?"), entries=entries)
    return compose_motion_screen(item, layout, current_page.turning, t, route=current_page.route)


def ask_proposed_honour(
    item: MotionItem, unit_id: int, name: str, honours: Sequence[Honour], t: Translator
) -> Screen:
    """Ask for an honour of the year's criteria table; a row carries its number there."""
    args = (item.motion_id, item.version, unit_id)
    entries = (
        Entry(name_honour(honour, t), to=pack("agenda.about", *args, number))
        for number, honour in enumerate(honours, 1)
    )
    other = Entry(t("Another commendation"), to=pack("agenda.about", *args, 0))
    layout = Layout(
        t("Which honour is %(unit)s proposed for?", unit=name), entries=(*entries, other)
    )
    return compose_motion_screen(
        item, layout, (), t, route=pack("agenda.honours", item.motion_id, unit_id)
    )
