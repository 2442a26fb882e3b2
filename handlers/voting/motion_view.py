"""A motion that is being prepared: its card, its kind, its options."""

from collections.abc import Sequence
from datetime import date

from markupsafe import Markup

from handlers.i18n import Translator
from handlers.layout import Layout
from handlers.paging import paged
from handlers.route import pack
from handlers.screen import (
    Button,
    Rows,
    Screen,
    blocks,
    button,
    compose,
    lines,
    split_into_rows,
    to_plain_text,
)
from handlers.voting.agenda_view import topic
from handlers.voting.outcome.results_words import honour_name
from handlers.voting.words import (
    absent_name,
    form_name,
    kind_label,
    kind_name,
    missing_words,
    own_name,
    quorum_line,
    rule_lines,
    state_name,
    ties_line,
    vote_number,
)
from handlers.words import bold, home_button, small
from handlers.year.meetings.meeting_view import to_session
from models.criteria.rules.settings import Honour
from models.people.queries.members import MemberUnit
from models.people.tables import ClusterKind
from models.voting.queries.agenda import Agenda, MotionItem
from models.voting.refusals import OptionsNeeded, SeatsBeyond, ShareNeeded
from models.voting.rules.motion import MOST_OPTIONS, Method, MotionKind
from models.voting.tables import MotionState

OPTIONS_SHOWN = 10
_PREPARED = tuple(kind for kind in MotionKind if kind is not MotionKind.QUICK)
WITH_OPTIONS = frozenset(
    {MotionKind.CHOICE, MotionKind.RANKING, MotionKind.HEAD, MotionKind.DEPUTY}
)


def kinds(found: Agenda, t: Translator) -> Screen:
    """Which item is to be added."""
    number, cluster = found.session_id, found.cluster_kind
    after = max((each.place for each in found.motions), default=0)
    text = blocks(
        bold(t("➕ Add an item")),
        t("What are the units to vote on?"),
        lines(
            *(
                Markup("• {}: {}").format(kind_label(kind, cluster, t), kind_name(kind, cluster, t))
                for kind in _PREPARED
            )
        ),
    )
    buttons = [
        button(kind_label(kind, cluster, t), "agenda.add", number, kind.value, after)
        for kind in _PREPARED
    ]
    return Screen(
        text,
        (*split_into_rows(buttons, 2), (to_session(number, t), home_button(t))),
        route=pack("agenda.kinds", number),
        topic=topic(number),
    )


# -- the card ---------------------------------------------------------------------------------


def card(item: MotionItem, cluster: ClusterKind, units: int, last: int, t: Translator) -> Screen:
    """Everything that is declared before opening; each part has its button."""
    rows = _rows(item, last, t) if item.is_draft else (_where_it_stands(item, t),)
    kind = kind_name(item.kind, cluster, t)
    layout = Layout(
        Markup("{}. {}").format(vote_number(item), item.title or kind),
        context=Markup(" · ").join([kind, form_name(item.form, t), state_name(item, t)]),
        body=blocks(
            item.round > 1 and t("Round %(number)s", number=item.round),
            missing_words(item, t),
            _document(item, t),
            _options(item, t),
            _rules(item, units, t),
        ),
    )
    return compose(
        layout,
        (*rows, (to_session(item.session_id, t), home_button(t))),
        route=pack("agenda.motion", item.motion_id),
        takes=pack("agenda.take", item.motion_id) if _takes_document(item) else "",
        topic=topic(item.session_id),
    )


def _takes_document(item: MotionItem) -> bool:
    return item.is_draft and item.kind is MotionKind.DOCUMENT


def _document(item: MotionItem, t: Translator) -> Markup:
    """The document itself, or that it may be sent."""
    if item.file_name:
        return t("📎 Paper: %(name)s", name=item.file_name)
    return (
        t("📎 Send the document here: the units can then read it before they vote.")
        if _takes_document(item)
        else Markup("")
    )


def _options(item: MotionItem, t: Translator) -> Markup:
    if not item.options:
        return Markup("")
    shown = item.options[:OPTIONS_SHOWN]
    more = len(item.options) - len(shown)
    if item.method is Method.CHOOSE:
        head = t(
            "📋 Choose %(seats)s of %(count)s:", seats=item.terms.seats, count=len(item.options)
        )
    elif item.method is Method.RANK:
        head = t("📋 Put in order (%(count)s):", count=len(item.options))
    else:
        head = t("📋 Yes or no to:")
    return lines(
        head,
        *(Markup("• {}").format(each.label) for each in shown),
        more > 0 and t("… and %(count)s more", count=more),
    )


def _rules(item: MotionItem, units: int, t: Translator) -> Markup:
    return lines(
        rule_lines(item, units, t),
        quorum_line(item.terms, units, t),
        item.kind is MotionKind.HONOUR and Markup("🏢 {}").format(own_name(item.terms.own_unit, t)),
        Markup("✉️ {}").format(absent_name(item.terms.absent, t)),
        item.method in (Method.CHOOSE, Method.RANK) and ties_line(item.terms, t),
    )


def _where_it_stands(item: MotionItem, t: Translator) -> tuple[Button, ...]:
    if item.state is MotionState.OPEN:
        return (button(t("📊 Follow the vote"), "voting.show", item.motion_id, style="primary"),)
    return (button(t("📊 Result"), "results.show", item.motion_id, style="primary"),)


def _rows(item: MotionItem, last: int, t: Translator) -> Rows:
    parts = [_part(t("✏️ Wording"), item, "title")]
    if item.kind is MotionKind.HONOUR:
        parts.insert(0, _about(item, t))
    elif item.kind in WITH_OPTIONS:
        parts.append(_to_options(item, t))
    if item.method is Method.CHOOSE and item.kind not in (MotionKind.HEAD, MotionKind.DEPUTY):
        parts.append(_part(t("🔢 How many"), item, "seats", lacks=SeatsBeyond))
    if item.kind is not MotionKind.QUESTION:
        parts.append(_part(t("🗳 Form"), item, "form"))
    parts += _list_rule_parts(item, t)
    return (*split_into_rows(parts, 2), _order(item, last, t))


def list_rules(item: MotionItem, units: int, _today: date, t: Translator) -> Screen:
    """Show only a draft's rules, for the button that earlier versions had on its card."""
    return compose(
        Layout(t("Voting rules"), context=item.title, body=_rules(item, units, t)),
        (*split_into_rows(_list_rule_parts(item, t), 2), (back(item, t), home_button(t))),
        route=pack("agenda.part", item.motion_id, "rules"),
        topic=topic(item.session_id),
    )


def _list_rule_parts(item: MotionItem, t: Translator) -> list[Button]:
    parts = []
    if item.method in (Method.APPROVE, Method.CHOOSE):
        parts.append(_part(t("⚖️ Majority"), item, "share", lacks=ShareNeeded))
        parts.append(_part(t("📜 Basis"), item, "source"))
    parts.append(_part(t("👥 Quorum"), item, "quorum"))
    parts.append(_part(t("🏢 Absent, own unit"), item, "own"))
    if item.method in (Method.CHOOSE, Method.RANK):
        parts.append(_part(t("🤝 Equal votes"), item, "ties"))
    return parts


def _part(
    words: Markup, item: MotionItem, part: str, lacks: type[Exception] | None = None
) -> Button:
    style = "primary" if lacks is not None and isinstance(item.missing, lacks) else ""
    return button(words, "agenda.part", item.motion_id, part, style=style)


def _about(item: MotionItem, t: Translator) -> Button:
    style = "" if "unit" in item.subject else "primary"
    return button(t("🏅 Unit, honour"), "agenda.units", item.motion_id, 0, style=style)


def _to_options(item: MotionItem, t: Translator) -> Button:
    words = t("📋 Options (%(count)s)", count=len(item.options))
    style = "primary" if isinstance(item.missing, OptionsNeeded) else ""
    return button(words, "agenda.options", item.motion_id, 0, style=style)


def _order(item: MotionItem, last: int, t: Translator) -> tuple[Button, ...]:
    number, version = item.motion_id, item.version
    row = []
    if item.place > 1:
        row.append(button(t("⬆️ Up"), "agenda.move", number, version, item.place - 1))
    if item.place < last:
        row.append(button(t("⬇️ Down"), "agenda.move", number, version, item.place + 1))
    return (*row, button(t("🗑 Delete"), "agenda.delete", number))


def confirm_delete(item: MotionItem, t: Translator) -> Screen:
    """Before a draft is taken from the agenda."""
    text = bold(t("🗑 Delete item %(place)s: %(title)s?", place=vote_number(item), title=item.title))
    yes = Button(
        str(t("🗑 Delete")),
        pack("agenda.deleted", item.session_id, item.motion_id, item.version),
        style="danger",
    )
    return Screen(
        text,
        ((yes,), (back(item, t), home_button(t))),
        route=pack("agenda.delete", item.motion_id),
        topic=topic(item.session_id),
    )


def back(item: MotionItem, t: Translator) -> Button:
    """Back to the motion's card."""
    return button(t("◀️ Item %(place)s", place=vote_number(item)), "agenda.motion", item.motion_id)


# -- agenda options -------------------------------------------------------------------------------
# What a motion offers: units, typed options; or the unit and the honour that it is about.


PER_PAGE = 8
LABEL = 36


def options(item: MotionItem, members: Sequence[MemberUnit], page: int, t: Translator) -> Screen:
    """Units to be marked, page by page; other options are typed, a line each."""
    chosen = {each.unit_id for each in item.options if each.unit_id}
    here = paged(members, page, PER_PAGE, "agenda.options", item.motion_id)
    gone = [
        each for each in item.options if each.unit_id not in {member.unit_id for member in members}
    ]
    marks = [_mark(item, each, here.number, chosen=each.unit_id in chosen) for each in here.rows]
    text = blocks(
        lines(bold(t("📋 Options")), Markup("{}").format(item.title)),
        t("Chosen: %(count)s (at most %(most)s)", count=len(item.options), most=MOST_OPTIONS),
        lines(*(Markup("• {}").format(each.label) for each in gone[:OPTIONS_SHOWN])),
        small(t("Press a unit to mark it. Other options are typed, one a line.")),
    )
    done = button(t("✅ Done"), "agenda.motion", item.motion_id, style="primary")
    return Screen(
        text,
        (
            *split_into_rows(marks, 2),
            *here.turning,
            *((_typed_ones(item, t),) if gone else ()),
            (done, home_button(t)),
        ),
        route=here.route,
        asks=pack("agenda.lines", item.motion_id, item.version),
        topic=topic(item.session_id),
    )


def _mark(item: MotionItem, unit: MemberUnit, page: int, *, chosen: bool) -> Button:
    words = f"{'✅' if chosen else '⬜'} {unit.short_name}"
    args = (item.motion_id, item.version, unit.unit_id, int(not chosen), page)
    return button(words, "agenda.mark", *args)


def _typed_ones(item: MotionItem, t: Translator) -> tuple[Button, ...]:
    return (button(t("🗑 Remove a typed option"), "agenda.others", item.motion_id, 0),)


def others(item: MotionItem, page: int, t: Translator) -> Screen:
    """The options as they stand, each to be taken away."""
    here = paged(item.options, page, PER_PAGE, "agenda.others", item.motion_id)
    rows = [
        (
            button(
                Markup("🗑 {}").format(to_plain_text(each.label, LABEL)),
                "agenda.out",
                item.motion_id,
                item.version,
                each.key,
                here.number,
            ),
        )
        for each in here.rows
    ]
    to_options = button(t("◀️ Options"), "agenda.options", item.motion_id, 0)
    return Screen(
        blocks(bold(t("Which option is to be removed?")), Markup("{}").format(item.title)),
        (
            *rows,
            *here.turning,
            (to_options, home_button(t)),
        ),
        route=here.route,
        topic=topic(item.session_id),
    )


# -- a unit and an honour ---------------------------------------------------------------------


def units(item: MotionItem, members: Sequence[MemberUnit], page: int, t: Translator) -> Screen:
    """Which unit is proposed."""
    here = paged(members, page, PER_PAGE, "agenda.units", item.motion_id)
    rows = [
        button(each.short_name, "agenda.honours", item.motion_id, each.unit_id)
        for each in here.rows
    ]
    return Screen(
        bold(t("🏅 Which unit is proposed?")),
        (
            *split_into_rows(rows, 2),
            *here.turning,
            (back(item, t), home_button(t)),
        ),
        route=here.route,
        topic=topic(item.session_id),
    )


def honours(
    item: MotionItem, unit_id: int, name: str, found: Sequence[Honour], t: Translator
) -> Screen:
    """For which honour of the year's criteria table; a button carries its number there."""
    args = (item.motion_id, item.version, unit_id)
    rows = [
        (button(honour_name(each, t), "agenda.about", *args, number),)
        for number, each in enumerate(found, 1)
    ]
    other = (button(t("Another commendation"), "agenda.about", *args, 0),)
    return Screen(
        blocks(bold(t("🏅 For what is %(unit)s proposed?", unit=name))),
        (*rows, other, (back(item, t), home_button(t))),
        route=pack("agenda.honours", item.motion_id, unit_id),
        topic=topic(item.session_id),
    )
