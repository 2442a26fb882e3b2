"""What units register for the year, on screen: one unit's, who is missing, what was changed."""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from datetime import datetime

from markupsafe import Markup

from handlers.i18n import Translator
from handlers.paging import paged
from handlers.route import pack
from handlers.screen import (
    Button,
    Row,
    Screen,
    Table,
    blocks,
    button,
    lines,
    split_into_rows,
    to_plain_text,
)
from handlers.words import bold, comrade, deadline, home_button, quote, small
from handlers.year.pledges.agreement_view import content_line
from models.year.queries.registration import Registered, RegistrationState, UnitRegistration
from models.year.rules.agreement import Content

SHOWN = 6
"""Targets on a page of the card."""
UNITS_SHOWN = 8
CHANGES_SHOWN = 8


@dataclass(frozen=True, slots=True)
class Reader:
    """What the reader may do with a unit's registration."""

    speaks: bool
    """For that unit."""
    confirms: bool
    copies: bool
    """They may type it: for their own unit, or from the page that it has signed."""
    sees_all: bool
    units: tuple[int, ...] = ()
    """All for which they speak in the cluster."""


def topic(found: RegistrationState) -> str:
    """What the cards about a year's registrations are about."""
    return f"registration:{found.cluster_id}:{found.year}"


def title(year: int, name: str, t: Translator) -> Markup:
    """Of what, and of whom."""
    return lines(bold(t("📝 Registration for %(year)s", year=year)), Markup("{}").format(name))


# -- one unit -------------------------------------------------------------------------------------


def show(
    found: RegistrationState,
    unit: UnitRegistration,
    page: int,
    reader: Reader,
    now: datetime,
    t: Translator,
) -> Screen:
    """What a unit has registered, and the one thing that is to be done about it."""
    args = (found.cluster_id, found.year, unit.unit_id)
    last = unit.last
    here = paged(last.targets if last else (), page, SHOWN, "registration.show", *args)
    text = blocks(
        title(found.year, unit.name, t),
        last and titles_lines(last.titles, t),
        last and last.targets and targets_lines(here.rows, here.first, t),
        lines(
            _standing(found, unit, now, t),
            last and last.why and t("Changed after the day. Reason: %(why)s", why=last.why),
            unit.waiting and not reader.confirms and t("The unit's leader confirms it."),
        ),
    )
    rows = [*here.turning, *_rows(found, unit, reader, t), (home_button(t),)]
    return Screen(text, tuple(rows), route=here.route, topic=topic(found))


def titles_lines(titles: tuple[str, ...], t: Translator) -> Markup:
    """The titles that a unit aims at."""
    if not titles:
        return Markup("")
    return lines(bold(t("Titles and awards")), *(Markup("• {}").format(each) for each in titles))


def targets_lines(targets: Sequence[Content], first: int, t: Translator) -> Markup:
    """Some of a unit's targets, numbered from `first`."""
    named = (content_line(number, each) for number, each in enumerate(targets, first))
    return lines(bold(t("Targets of the unit")), *named)


def _standing(
    found: RegistrationState, unit: UnitRegistration, now: datetime, t: Translator
) -> Markup:
    if (waiting := unit.waiting) is not None:
        who, when = comrade(waiting.by, t), t.moment(waiting.at)
        return t("⏳ Typed by %(who)s, %(when)s. NOT CONFIRMED yet.", who=who, when=when)
    if (counts := unit.confirmed) is not None and counts.confirmed_at is not None:
        who, when = comrade(counts.confirmed_by, t), t.moment(counts.confirmed_at)
        if counts.sha256:
            return t("✅ Registered on paper; noted by %(who)s, %(when)s.", who=who, when=when)
        return t("✅ Confirmed by %(who)s, %(when)s.", who=who, when=when)
    if unit.told:
        return t("The unit has reported that it has registered; what it registered is not here.")
    return lines(
        t("⬜ The unit has not registered yet."),
        found.planned and deadline(unit.due_at, now, t),
    )


def _rows(
    found: RegistrationState, unit: UnitRegistration, reader: Reader, t: Translator
) -> Iterator[tuple[Button, ...]]:
    args = (found.cluster_id, found.year, unit.unit_id)
    waits = unit.waiting if reader.confirms else None
    if waits is not None:
        words = t("✅ Confirm the registration")
        yield (button(words, "registration.confirm", waits.registration_id, style="primary"),)
    if reader.copies:
        words = t("✏️ Change the registration") if unit.last else t("✍️ Register the unit")
        if not reader.speaks:
            words = t("✏️ Type what the page says")
        style = "" if unit.last else "primary"
        yield (button(words, "registration.titles", *args, style=style),)
    if unit.last and unit.last.sha256:
        yield (button(t("📎 The signed page"), "registration.page", *args),)
    if unit.confirmed:
        words = t("🎯 How far the targets are")
        yield (button(words, "goal.list", *args),)
    if any(changes(unit, t)):
        yield (button(t("🕘 What was changed"), "registration.changes", *args),)
    if reader.sees_all:
        all_units = (found.cluster_id, found.year)
        yield (button(t("👥 Registrations of all units"), "registration.units", *all_units),)
    others = [each for each in found.units if each.unit_id in reader.units and each != unit]
    for each in others:
        to = ("registration.show", found.cluster_id, found.year, each.unit_id)
        yield (button(each.short_name, *to),)


# -- what was changed -----------------------------------------------------------------------------


def changes(unit: UnitRegistration, t: Translator) -> Iterator[Markup]:
    """Each change of what counted: when, why, and what it took off or put there."""
    for text in reversed(unit.texts):
        changed = unit.changed_from(text)
        if changed is None or text.confirmed_at is None:
            continue
        when = t.date(text.confirmed_at)
        yield bold(t("Changed on %(day)s by %(who)s", day=when, who=comrade(text.by, t)))
        if text.why:
            yield quote(text.why)
        for each in (*changed.titles_gone, *map(_target, changed.targets_gone)):
            yield Markup("➖ {}").format(each)
        for each in (*changed.titles_new, *map(_target, changed.targets_new)):
            yield Markup("➕ {}").format(each)


def _target(each: Content) -> str:
    return f"{each.text}: {each.planned}" if each.planned else each.text


def changed(found: RegistrationState, unit: UnitRegistration, page: int, t: Translator) -> Screen:
    """What a unit has changed since it first registered."""
    args = (found.cluster_id, found.year, unit.unit_id)
    here = paged(tuple(changes(unit, t)), page, CHANGES_SHOWN, "registration.changes", *args)
    text = blocks(title(found.year, unit.name, t), lines(*here.rows))
    back = (button(t("◀️ Back to the registration"), "registration.show", *args),)
    return Screen(text, (*here.turning, back), route=here.route, topic=topic(found))


# -- all units ------------------------------------------------------------------------------------


def units(
    found: RegistrationState,
    page: int,
    now: datetime,
    t: Translator,
    *,
    reminds: bool,
    runs: bool,
) -> Screen:
    """Who has registered what, and who is missing. `reminds`: the reader may remind them now."""
    args = (found.cluster_id, found.year)
    here = paged(found.units, page, UNITS_SHOWN, "registration.units", *args)
    listed = lines(*(_unit_line(each, t) for each in here.rows))
    text = blocks(
        title(found.year, found.cluster_name, t),
        lines(
            bold(t("Registered: %(part)s/%(all)s units", part=found.done, all=len(found.units))),
            found.missing and found.planned and deadline(found.due_at, now, t),
        ),
        listed,
    )
    looks = [
        button(each.short_name, "registration.show", *args, each.unit_id)
        for each in here.rows
        if each.last
    ]
    rows = [*split_into_rows(looks, 2), *here.turning]
    if reminds:
        count = len(found.missing)
        words = t.n("📨 Remind %(count)s unit", "📨 Remind %(count)s units", count)
        rows.append((button(words, "registration.remind", *args, style="primary"),))
    if runs and found.missing:
        rows.append((button(t("📎 Registered on paper"), "registration.missing", *args),))
    if any(each.confirmed for each in found.units):
        rows.append(
            (
                button(t("📄 PDF"), "registration.paper", *args, "pdf"),
                button(t("📝 Word"), "registration.paper", *args, "docx"),
            )
        )
    return Screen(
        text, (*rows, (home_button(t),)), route=here.route, topic=topic(found), listed=listed
    )


def missing(found: RegistrationState, page: int, t: Translator) -> Screen:
    """Which unit has registered on paper?"""
    args = (found.cluster_id, found.year)
    here = paged(found.missing, page, UNITS_SHOWN, "registration.missing", *args)
    text = blocks(
        title(found.year, found.cluster_name, t), bold(t("Which unit has registered on paper?"))
    )
    looks = [button(each.short_name, "registration.on", *args, each.unit_id) for each in here.rows]
    back = (button(t("◀️ Back"), "registration.units", *args),)
    return Screen(text, (*split_into_rows(looks, 2), *here.turning, back), route=here.route)


def on_paper(found: RegistrationState, unit: UnitRegistration, t: Translator) -> Screen:
    """The page on which a unit has registered."""
    args = (found.cluster_id, found.year, unit.unit_id)
    text = blocks(
        title(found.year, unit.name, t),
        bold(t("Please send a photo or scan of the page that the unit's leader has signed.")),
    )
    back = (button(t("◀️ Back"), "registration.missing", *args[:2]),)
    return Screen(
        text, (back,), route=pack("registration.on", *args), takes=pack("registration.take", *args)
    )


def as_table(found: RegistrationState, t: Translator) -> Table:
    """What every unit has registered, all at once."""
    heads = (t("Unit"), t("State"), t("Titles and awards"), t("Targets"))
    return Table(
        tuple(map(to_plain_text, heads)), tuple(_table_row(found, each, t) for each in found.units)
    )


def _table_row(found: RegistrationState, unit: UnitRegistration, t: Translator) -> Row:
    counts = unit.confirmed
    state = (
        t("confirmed") if counts else t("typed, not confirmed") if unit.waiting else t("missing")
    )
    if unit.told and not unit.last:
        state = t("reported as done")
    said = ("; ".join(counts.titles), str(len(counts.targets))) if counts else ("", "")
    to = pack("registration.show", found.cluster_id, found.year, unit.unit_id) if unit.last else ""
    return Row((unit.name, to_plain_text(state), *said), to)


def _unit_line(unit: UnitRegistration, t: Translator) -> Markup:
    if counts := unit.confirmed:
        return lines(
            t("✅ %(unit)s: %(what)s", unit=unit.short_name, what=_counted(counts, t)),
            unit.waiting and small(t("A change waits for the unit's leader.")),
        )
    if unit.waiting:
        return t("⏳ %(unit)s: waits for the unit's leader", unit=unit.short_name)
    if unit.told:
        return t("✅ %(unit)s: reported as done", unit=unit.short_name)
    return t("⬜ %(unit)s: not registered", unit=unit.short_name)


def _counted(text: Registered, t: Translator) -> str:
    titles, targets = len(text.titles), len(text.targets)
    if text.sha256 and not (titles or targets):
        return str(t("on paper"))
    return t.joined(
        [
            *([t.n("%(count)s title", "%(count)s titles", titles)] if titles else []),
            *([t.n("%(count)s target", "%(count)s targets", targets)] if targets else []),
        ]
    )


# -- letters --------------------------------------------------------------------------------------


def letter(
    found: RegistrationState, unit: UnitRegistration, text: Registered, t: Translator
) -> Screen:
    """A colleague has typed what the leader is to confirm."""
    said = blocks(
        title(found.year, unit.name, t),
        t(
            "%(who)s has typed the registration: %(what)s. It counts once the leader has "
            "confirmed it.",
            who=comrade(text.by, t),
            what=_counted(text, t),
        ),
    )
    args = (found.cluster_id, found.year, unit.unit_id)
    look = button(t("📝 Read and confirm"), "registration.show", *args, style="primary")
    return Screen(said, ((look,),))
