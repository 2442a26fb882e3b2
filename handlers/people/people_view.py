"""Units and their people, as the head sees and invites them."""

from collections.abc import Sequence
from dataclasses import replace
from datetime import datetime

from markupsafe import Markup

from handlers.i18n import LOCALES, Translator, translator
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
from handlers.words import bold, comrade, home_button, office_name, role_name, small
from models.people.queries.members import MemberUnit, Speaker
from models.people.queries.ways import Unrepresented
from models.people.rules.invitation import last_day
from models.people.tables import NAME_AT_MOST, ClusterKind, Role

PER_PAGE = 16
MAY_BE_NAMED = (Role.LEADER, Role.OFFICER, Role.SUBSTITUTE)


def topic(cluster_id: int) -> str:
    """What the cards about a cluster's people are about."""
    return f"people:{cluster_id}"


def units(
    cluster_id: int,
    found: tuple[MemberUnit, ...],
    people: tuple[Speaker, ...],
    page: int,
    t: Translator,
    *,
    alone: Sequence[Unrepresented],
    approve: bool,
) -> Screen:
    """Every unit, and how many of its people have joined.

    `alone`: the units of which nobody has. `approve`: the units' leaders approve the sheets before
    these are handed in.
    """
    here = paged(found, page, PER_PAGE, "people.show", cluster_id)
    fresh = sum(not each.invited for each in alone)
    joined = {
        unit.unit_id: [p.joined for p in people if p.unit_id == unit.unit_id] for unit in here.rows
    }
    listed = lines(
        *(
            t(
                "%(mark)s %(unit)s: %(joined)s/%(all)s have joined",
                mark="✅" if any(joined[unit.unit_id]) else "⬜",
                unit=unit.name,
                joined=sum(joined[unit.unit_id]),
                all=len(joined[unit.unit_id]),
            )
            for unit in here.rows
        )
    )
    text = blocks(
        bold(t("👥 Units and people")),
        listed,
        len(alone) > fresh
        and t.n(
            "⏳ %(count)s unit has a code that nobody has used yet.",
            "⏳ %(count)s units have codes that nobody has used yet.",
            len(alone) - fresh,
        ),
        small(t("Press a unit to see its people and to invite them.")),
    )
    buttons = [
        button(
            f"{'✅' if any(joined[unit.unit_id]) else '⬜'} {unit.short_name}",
            "people.unit",
            cluster_id,
            unit.unit_id,
        )
        for unit in here.rows
    ]
    return Screen(
        text,
        (
            *(((_invite_all(cluster_id, fresh, t)),) if fresh else ()),
            *split_into_rows(buttons, 2),
            *here.turning,
            (button(t("✏️ Add, rename, merge units"), "units.show", cluster_id),),
            (_approval(cluster_id, t, on=approve),),
            (
                button(t("🏛 Bodies from outside"), "outside.show", cluster_id),
                home_button(t),
            ),
        ),
        route=here.route,
        topic=topic(cluster_id),
        listed=listed,
    )


def as_table(
    cluster_id: int, found: tuple[MemberUnit, ...], people: tuple[Speaker, ...], t: Translator
) -> Table:
    """Every unit with its people."""
    of_unit = {each.unit_id: [p for p in people if p.unit_id == each.unit_id] for each in found}
    return Table(
        (to_plain_text(t("Unit")), to_plain_text(t("Represented by"))),
        tuple(
            Row(
                (
                    each.name,
                    "; ".join(map(_marked, of_unit[each.unit_id])),
                ),
                pack("people.unit", cluster_id, each.unit_id),
            )
            for each in found
        ),
    )


def _marked(each: Speaker) -> str:
    return f"{'✅' if each.joined else '⬜'} {each.name}"


def _approval(cluster_id: int, t: Translator, *, on: bool) -> Button:
    words = (
        t("✅ Leaders approve sheets before submitting")
        if on
        else t("⬜ Leaders approve sheets before submitting")
    )
    return button(words, "approval.choose", cluster_id, int(not on))


def _invite_all(cluster_id: int, count: int, t: Translator) -> tuple[Button, ...]:
    words = t.n(
        "🎟 Invite %(count)s unit without a representative",
        "🎟 Invite %(count)s units without a representative",
        count,
    )
    return (button(words, "people.inviting", cluster_id, style="primary"),)


def inviting(cluster_id: int, found: Sequence[Unrepresented], t: Translator) -> Screen:
    """Before codes are made for all units at once: who gets one, who has one already."""
    fresh = [each for each in found if not each.invited]
    waiting = [each for each in found if each.invited]
    text = blocks(
        bold(t("🎟 Invite the units without a representative")),
        fresh
        and lines(
            t("Each gets a message with its own code, which you pass on:"),
            *(_invitee(each, t) for each in fresh),
        ),
        waiting
        and lines(
            t("These have a code already, which stays good; it can be made anew at the unit:"),
            *(Markup("• {}").format(each.unit.short_name) for each in waiting),
        ),
        not found and t("Every unit has a representative."),
    )
    back = (button(t("◀️ All units"), "people.show", cluster_id),)
    words = t.n("🎟 Make %(count)s code", "🎟 Make %(count)s codes", len(fresh))
    make = button(words, "people.all", cluster_id, len(fresh), style="primary")
    return Screen(
        text,
        (*(((make,),) if fresh else ()), back),
        route=pack("people.inviting", cluster_id),
        topic=topic(cluster_id),
    )


def _invitee(each: Unrepresented, t: Translator) -> Markup:
    who = comrade(each.speaker.name, t) if each.speaker else t("its representative")
    return Markup("• {}: {}").format(each.unit.short_name, who)


def all_invited(screen: Screen, messages: Sequence[Markup], t: Translator) -> Screen:
    """The card, and above it a message for each unit."""
    noticed = screen.with_notice(
        t.n(
            "🎟 %(count)s message with a code has come. Please pass it on to its unit; the code is "
            "kept nowhere else.",
            "🎟 %(count)s messages with codes have come. Please pass each on to its unit; the "
            "codes are kept nowhere else.",
            len(messages),
        )
    )
    return replace(noticed, secrets=tuple(messages))


def unit(
    cluster_id: int,
    kind: ClusterKind,
    here: MemberUnit,
    people: tuple[Speaker, ...],
    t: Translator,
) -> Screen:
    """A unit's people, and the way to add one."""
    offices = [office_name(office, kind, t) for office in sorted(here.offices)]
    text = blocks(
        lines(bold(here.name), offices and small(Markup(" · ").join(offices))),
        lines(*(_speaker_line(each, t) for each in people))
        if people
        else t("This unit has no representative yet."),
    )
    rows = [(button(each.name, "people.person", each.mandate_id),) for each in people]
    adding = tuple(
        button(
            t("➕ %(role)s", role=role_name(role, t)),
            "people.add",
            cluster_id,
            here.unit_id,
            role.value,
        )
        for role in MAY_BE_NAMED
    )
    back = (button(t("◀️ All units"), "people.show", cluster_id),)
    return Screen(
        text,
        (*rows, *((each,) for each in adding), back),
        route=pack("people.unit", cluster_id, here.unit_id),
        topic=topic(cluster_id),
    )


def _speaker_line(each: Speaker, t: Translator) -> Markup:
    mark = "🟢" if each.has_bell else "🟡" if each.reachable else "🔴" if each.joined else "⚪"
    state = (
        t("has joined")
        if each.has_bell
        else t("has joined by the page; nothing sounds there")
        if each.reachable
        else t("has blocked the bot")
        if each.joined
        else t("has not joined")
    )
    return t(
        "%(mark)s %(name)s – %(role)s, %(state)s",
        mark=mark,
        name=each.name,
        role=role_name(each.role, t),
        state=state,
    )


def person(
    cluster_id: int, each: Speaker, t: Translator, *, until: datetime | None = None
) -> Screen:
    """One person: invite, correct, move, or end the mandate.

    `until`: when the last of their codes ends that nobody has used.
    """
    text = blocks(
        bold(each.name),
        _speaker_line(each, t),
        until
        and t(
            "🎟 A code is out that nobody has used yet, good until the end of %(day)s.",
            day=t.date(last_day(until)),
        ),
        each.joined and small(t("A new code passes this seat on to whoever uses it.")),
    )
    words = (
        t("🎟 Make another code")
        if until
        else t("🎟 Invite again")
        if each.joined
        else t("🎟 Make an invitation code")
    )
    style = "" if each.joined or until else "primary"
    rows: list[tuple[Button, ...]] = [
        (button(words, "people.invite", each.mandate_id, style=style),)
    ]
    if until:
        rows.append((button(t("End the codes that are out"), "people.revoke", each.mandate_id),))
    rows.append(
        (
            button(t("✏️ Correct the name"), "people.rename", each.mandate_id),
            button(t("Ends representing the unit"), "people.ending", each.mandate_id),
        )
    )
    if each.role == Role.APPRAISER:
        rows.append((button(t("👤 Somebody else"), "moving.other", each.mandate_id),))
        rows.append((button(t("🏛 Bodies from outside"), "outside.show", cluster_id),))
    elif each.unit_id is not None:
        rows.append(
            (
                button(t("👤 Somebody else"), "moving.other", each.mandate_id),
                button(t("🔁 Another unit"), "moving.units", each.mandate_id),
            )
        )
        rows.append((button(t("◀️ Back to the unit"), "people.unit", cluster_id, each.unit_id),))
    return Screen(
        text, tuple(rows), route=pack("people.person", each.mandate_id), topic=topic(cluster_id)
    )


def ending(each: Speaker, t: Translator, *, waits: bool = False) -> Screen:
    """Before ending a mandate. `waits`: it ends only once somebody has confirmed."""
    text = (
        t(
            "The seat of %(who)s ends only when somebody of the unit or of the deputy's unit "
            "confirms; then they lose access. What was done stays. Send the request?",
            who=comrade(each.name, t),
        )
        if waits
        else t(
            "%(who)s will no longer see or change anything of this unit in the cluster. What was "
            "done stays. End now?",
            who=comrade(each.name, t),
        )
    )
    words = t("End once confirmed") if waits else t("End")
    rows = (
        (button(t("◀️ No"), "people.person", each.mandate_id, style="primary"),),
        (button(words, "people.end", each.mandate_id, style="danger"),),
    )
    return Screen(text, rows, route=pack("people.ending", each.mandate_id))


def stand_in(unit: str, t: Translator) -> str:
    """Who is invited for a unit before anybody there has been named."""
    return to_plain_text(t("Representative of %(unit)s", unit=unit), NAME_AT_MOST)


def is_stand_in(name: str, unit: str) -> bool:
    """Whether this is no name yet, in whichever language the head has invited."""
    return any(name == stand_in(unit, translator(each)) for each in LOCALES)


def ask_right_name(each: Speaker, t: Translator) -> Screen:
    """The right name of somebody who has been named already."""
    back = (button(t("◀️ Leave it as it is"), "people.person", each.mandate_id),)
    text = blocks(bold(each.name), bold(t("Please type the person's full name.")))
    args = (each.mandate_id,)
    return Screen(
        text, (back,), route=pack("people.rename", *args), asks=pack("people.renamed", *args)
    )


def ask_name(
    cluster_id: int, here: MemberUnit, role: Role, t: Translator, *, leader: Speaker | None = None
) -> Screen:
    """The name of a new representative. `leader`: whom the head may mean to replace instead."""
    text = blocks(
        lines(bold(here.name), role_name(role, t)),
        leader
        and t(
            "⚠️ The unit has a leader already: %(who)s. For a successor press “Somebody else”. "
            "A name typed here adds one more leader.",
            who=comrade(leader.name, t),
        ),
        bold(t("Please type the person's full name.")),
    )
    back = (button(t("◀️ Back to the unit"), "people.unit", cluster_id, here.unit_id),)
    args = (cluster_id, here.unit_id, role.value)
    other = [(button(t("👤 Somebody else"), "moving.other", leader.mandate_id),)] if leader else []
    return Screen(
        text, (*other, back), route=pack("people.add", *args), asks=pack("people.named", *args)
    )


def invited(screen: Screen, message: Markup, t: Translator) -> Screen:
    """The card, and below it, once, the code to be passed on."""
    noticed = screen.with_notice(
        t(
            "🎟 The code stands in the message below. It is not kept anywhere; "
            "if it is lost, make a new one."
        )
    )
    return replace(noticed, secrets=(message,))


def joined(name: str, place: str, cluster_id: int, t: Translator) -> Screen:
    """The letter to who has invited."""
    text = t("%(who)s (%(place)s) has joined.", who=comrade(name, t), place=place)
    return Screen(text, ((button(t("👥 Units and people"), "people.show", cluster_id),),))


NAMED = 30
"""People named in one letter; of more, the number."""


def missing(
    cluster_id: int,
    found: Sequence[tuple[str, str]],
    bot_name: str,
    t: Translator,
    *,
    has_group: bool,
) -> Screen:
    """The letter to the head: names and units of whom the new bot may not write to yet."""
    rest = len(found) - NAMED
    text = blocks(
        t("⚠️ The bot has a new account in Telegram. No messages reach these people yet:"),
        lines(
            *(Markup("• {} ({})").format(name, unit) for name, unit in found[:NAMED]),
            rest > 0 and t.n("and %(count)s more person", "and %(count)s more people", rest),
        ),
        t("Please ask them to open this link and press Start. Nothing of theirs is lost."),
        Markup("https://t.me/{}").format(bot_name),
        has_group and t("The cluster's group needs the new bot, too: please add it there."),
    )
    return Screen(text, ((button(t("👥 Units and people"), "people.show", cluster_id),),))


def unreachable(name: str, place: str, cluster_id: int, t: Translator) -> Screen:
    """The letter to the head about a person who cannot be written to."""
    text = t(
        "⚠️ Messages do not reach %(who)s (%(place)s): the bot has been blocked or the account "
        "is closed. Please contact this person by another way.",
        who=comrade(name, t),
        place=place,
    )
    return Screen(text, ((button(t("👥 Units and people"), "people.show", cluster_id),),))
