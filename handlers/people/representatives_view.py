"""Screens in which the head sees and invites the units' representatives."""

from collections import defaultdict
from collections.abc import Collection, Sequence
from dataclasses import replace
from datetime import date, datetime

from markupsafe import Markup

from handlers.toolkit.formatting import (
    address_as_comrade,
    describe_departure,
    office_name,
    role_name,
)
from handlers.toolkit.i18n import LOCALES, Translator, translator
from handlers.toolkit.layout import Entry, Figure, Layout, ProgressBar, Status, warn
from handlers.toolkit.navigation import make_home_row
from handlers.toolkit.paging import select_page
from handlers.toolkit.route import pack
from handlers.toolkit.screen import (
    Button,
    Screen,
    WideRow,
    WideTable,
    button,
    compose,
    join_lines,
    join_paragraphs,
    split_into_rows,
    to_plain_text,
)
from models.people.queries.logins import Unrepresented
from models.people.queries.members import MemberUnit, Speaker
from models.people.rules.invitation_expiry import get_last_valid_day
from models.people.rules.unit_change import ChangeKind
from models.people.tables import NAME_AT_MOST, ClusterKind, Office, Role
from models.shared.text import is_placeholder_name

NAMES_PER_PAGE = 8
PER_PAGE = 12
MAY_BE_NAMED = (Role.LEADER, Role.OFFICER, Role.SUBSTITUTE)


def render_units(
    cluster_id: int,
    units: tuple[MemberUnit, ...],
    people: tuple[Speaker, ...],
    page: int,
    t: Translator,
    *,
    alone: Sequence[Unrepresented],
    approve: bool,
    has_changes: bool,
    leavers: Sequence[MemberUnit],
) -> Screen:
    """List the units, each with the number of its people who have joined.

    `alone`: the units of which nobody has joined. `approve`: the units' leaders approve the sheets
    before these are handed in. `has_changes`: units have been added, renamed, merged or ended.
    `leavers`: the units that have left, but are still scored.
    """
    current = select_page(units, page, PER_PAGE, "people.show", cluster_id)
    uninvited = sum(not entry.invited for entry in alone)
    invited = {entry.unit.unit_id for entry in alone if entry.invited}
    represented = len(units) - len(alone)
    layout = Layout(
        t("Units and people"),
        figure=Figure(str(represented), t("/%(all)s units have joined", all=len(units))),
        progress=ProgressBar(represented, len(units)),
        entries=tuple(
            Entry(
                unit.short_name,
                status=_describe_joining(unit, people, t, has_code=unit.unit_id in invited),
                to=pack("people.unit", cluster_id, unit.unit_id),
            )
            for unit in current.rows
        ),
        footnote=t("Choose a unit to change its name or people, merge it or remove it."),
    )
    changes = button(t("Membership changes"), "units.show", cluster_id, role="menu")
    rows = (
        *((_make_invite_all_row(cluster_id, uninvited, t),) if uninvited else ()),
        *current.turning,
        *(_make_leaver_row(cluster_id, unit, t) for unit in leavers),
        (button(t("Add a unit"), "units.ask", cluster_id, ChangeKind.ADD.value, role="menu"),),
        (button(t("Add a secretary"), "secretary.ask", cluster_id, role="menu"),),
        *(((changes,),) if has_changes else ()),
        (_make_approval_button(cluster_id, t, on=approve),),
        (button(t("Outside bodies"), "outside.show", cluster_id, role="menu"),),
        make_home_row(t),
    )
    return compose(layout, rows, route=current.route)


def _make_leaver_row(cluster_id: int, unit: MemberUnit, t: Translator) -> tuple[Button]:
    label = t("%(unit)s (has left)", unit=unit.short_name)
    return (button(label, "people.unit", cluster_id, unit.unit_id, role="menu"),)


def _describe_joining(
    unit: MemberUnit, people: Sequence[Speaker], t: Translator, *, has_code: bool
) -> Status:
    joined = [speaker.joined for speaker in people if speaker.unit_id == unit.unit_id]
    if any(joined):
        return Status(t("%(joined)s/%(all)s people", joined=sum(joined), all=len(joined)), "good")
    return Status(t("Has a code"), "waiting") if has_code else Status(t("Has no code"))


def make_units_table(
    cluster_id: int, units: tuple[MemberUnit, ...], people: tuple[Speaker, ...], t: Translator
) -> WideTable:
    """Make the page's table of all units and their people."""
    names: dict[tuple[int | None, bool], list[str]] = defaultdict(list)
    for speaker in people:
        names[speaker.unit_id, speaker.joined].append(speaker.name)
    columns = t("Unit"), t("People who have joined"), t("People who have not joined")
    return WideTable(
        tuple(map(to_plain_text, columns)),
        tuple(
            WideRow(
                (unit.name, *(", ".join(names[unit.unit_id, joined]) for joined in (True, False))),
                pack("people.unit", cluster_id, unit.unit_id),
            )
            for unit in units
        ),
    )


def _make_approval_button(cluster_id: int, t: Translator, *, on: bool) -> Button:
    label = (
        t("✅ Leaders approve sheets before submitting")
        if on
        else t("⬜ Leaders approve sheets before submitting")
    )
    badge = Status(t("Switched on"), "good") if on else Status(t("Switched off"))
    return button(label, "approval.choose", cluster_id, int(not on), role="menu", badge=badge)


def _make_invite_all_row(cluster_id: int, count: int, t: Translator) -> tuple[Button, ...]:
    label = t.n(
        "🎟 Invite %(count)s unit without a representative",
        "🎟 Invite %(count)s units without a representative",
        count,
    )
    return (button(label, "people.inviting", cluster_id, style="primary"),)


def confirm_invite_all(cluster_id: int, units: Sequence[Unrepresented], t: Translator) -> Screen:
    """Ask before inviting all units at once: list who gets a code and who has one already."""
    uninvited = [entry for entry in units if not entry.invited]
    waiting = [entry.unit.short_name for entry in units if entry.invited]
    footnote = (
        t(
            "These units already have a code, which is still valid: %(units)s.",
            units=t.joined(waiting),
        )
        if waiting
        else ""
    )
    layout = Layout(
        t("Invite the units without a representative"),
        body=join_lines(
            uninvited and t("Each unit gets a message with its own code, for you to forward:"),
            not units and t("Every unit has a representative."),
        ),
        entries=tuple(_make_invitee_entry(entry, t) for entry in uninvited),
        footnote=footnote,
    )
    label = t.n("🎟 Create %(count)s code", "🎟 Create %(count)s codes", len(uninvited))
    make = button(label, "people.all", cluster_id, len(uninvited), style="primary")
    choose = button(t("Choose whom to give a new code"), "people.show", cluster_id)
    return compose(
        layout,
        ((make if uninvited else choose,), make_units_row(cluster_id, t)),
        route=pack("people.inviting", cluster_id),
    )


def _make_invitee_entry(entry: Unrepresented, t: Translator) -> Entry:
    who = address_as_comrade(entry.speaker.name, t) if entry.speaker else t("its representative")
    return Entry(entry.unit.short_name, note=who)


def make_units_row(cluster_id: int, t: Translator) -> tuple[Button]:
    """Return the row that leads back to the list of units."""
    return (button(t("◀️ All units"), "people.show", cluster_id, role="back"),)


def offer_unit_correction(cluster_id: int, unit_id: int, t: Translator) -> Button:
    """Return the head's way from a unit's name to its repairs."""
    return button(t("Correct the unit"), "people.unit", cluster_id, unit_id, role="link")


def offer_name_correction(cluster_id: int, t: Translator) -> Button:
    """Return the head's way from a paper to the names of units and people in it."""
    return button(t("Correct units' or people's names"), "people.show", cluster_id, role="link")


def add_invitations(screen: Screen, messages: Sequence[Markup], t: Translator) -> Screen:
    """Add each unit's invitation to the screen, as messages that are shown only once."""
    with_notice = screen.with_notice(
        t.n(
            "🎟 Here is %(count)s message with a code. Please forward it to its unit; the code is "
            "not stored anywhere else.",
            "🎟 Here are %(count)s messages with codes. Please forward each to its unit; the codes "
            "are not stored anywhere else.",
            len(messages),
        )
    )
    return replace(with_notice, secrets=tuple(messages))


def render_unit(
    cluster_id: int,
    kind: ClusterKind,
    here: MemberUnit,
    people: tuple[Speaker, ...],
    t: Translator,
    declined: Collection[int] = (),
) -> Screen:
    """List a unit's people, and offer to change it. `declined`: seats whose joining was refused."""
    refused = Status(t("Joining was declined"), "bad")
    entries = tuple(
        Entry(
            speaker.name,
            status=refused if speaker.mandate_id in declined else _describe_reach(speaker, t),
            note=_describe_role(speaker, t),
            to=pack("people.person", speaker.mandate_id),
        )
        for speaker in people
    )
    layout = Layout(
        here.name,
        context=Markup(" · ").join(office_name(office, kind, t) for office in sorted(here.offices)),
        body="" if people else t("This unit has no representative yet."),
        entries=entries,
        section=t("Units and people"),
    )
    additions = [
        button(
            t("Add: %(role)s", role=role_name(role, t)),
            "people.add",
            cluster_id,
            here.unit_id,
            role.value,
            role="menu",
        )
        for role in MAY_BE_NAMED
    ]
    changes = [
        button(label, "units.ask", cluster_id, change.value, here.unit_id, role="menu")
        for change, label in (
            (ChangeKind.RENAME, t("Correct the unit's name")),
            (ChangeKind.MERGE, t("Merge units")),
            (ChangeKind.END, t("Dissolved or leaving")),
        )
        if not (change is ChangeKind.END and Office.HEAD in here.offices)
    ]
    return compose(
        layout,
        (
            *split_into_rows([*changes, *additions] if people else [*additions, *changes], 1),
            make_units_row(cluster_id, t),
        ),
        route=pack("people.unit", cluster_id, here.unit_id),
    )


def render_former_unit(
    cluster_id: int, unit: MemberUnit, left_on: date, t: Translator, people: Sequence[Speaker]
) -> Screen:
    """Show a unit that has left, with the `people` who still speak in its last review.

    Its name is still on papers, and can be corrected.
    """
    entries = tuple(
        Entry(
            speaker.name,
            note=role_name(speaker.role, t),
            to=pack("people.ending", speaker.mandate_id),
            action=t("Remove"),
        )
        for speaker in people
    )
    access = t("These people still have access to the unit's last review.")
    layout = Layout(
        unit.name,
        status=Status(describe_departure(left_on, t)),
        body=access if people else "",
        entries=entries,
        section=t("Units and people"),
    )
    rows = (
        (
            button(
                t("Correct the unit's name"),
                "units.ask",
                cluster_id,
                ChangeKind.RENAME.value,
                unit.unit_id,
                role="menu",
            ),
        ),
        (button(t("Membership changes"), "units.show", cluster_id, role="menu"),),
        make_units_row(cluster_id, t),
    )
    route = pack("people.unit", cluster_id, unit.unit_id)
    return compose(layout, rows, route=route)


def _describe_reach(speaker: Speaker, t: Translator) -> Status:
    if speaker.has_notifications or speaker.reachable:
        return Status(t("has joined"), "good")
    if speaker.joined:
        return Status(t("has blocked the bot"), "bad")
    return Status(t("has not joined"), "waiting")


def _describe_role(speaker: Speaker, t: Translator) -> Markup:
    role = role_name(speaker.role, t)
    if speaker.reachable and not speaker.has_notifications:
        return t("%(role)s; uses the web app, without notifications", role=role)
    return role


def render_person(
    cluster_id: int,
    representative: Speaker,
    t: Translator,
    *,
    until: datetime | None = None,
    needs_consent: bool = False,
    is_head: bool,
) -> Screen:
    """Render one person, with the buttons that invite, rename, move or remove them.

    `until`: when the last of their unused codes expires. `needs_consent`: whoever uses a code
    must be confirmed first. Only a reader who `is_head` renames and moves people.
    """
    footnote = (
        t("A new code passes this seat on to whoever uses it.") if representative.joined else ""
    )
    layout = Layout(
        representative.name,
        context=_describe_role(representative, t),
        status=_describe_reach(representative, t),
        body=join_lines(
            until
            and t(
                "There is an unused code, valid until the end of %(day)s.",
                day=t.date(get_last_valid_day(until)),
            ),
            needs_consent
            and t(
                "Once the code is used, someone from this unit or the deputy's unit must confirm "
                "the person. Until then, the unit's representatives do not change."
            ),
        ),
        footnote=footnote,
        section=t("Units and people"),
    )
    label = t("Invite again") if representative.joined else t("Create an invitation code")
    style = "" if representative.joined or until else "primary"
    invite = button(
        t("Create another code") if until else label,
        "people.invite",
        representative.mandate_id,
        style=style,
    )
    changes = [(t("Cancel unused codes"), "people.revoke")] if until else []
    if is_head:
        changes.append((t("Correct the name"), "people.rename"))
    back = make_units_row(cluster_id, t)
    if representative.role == Role.APPRAISER:
        changes.append((t("Somebody else"), "moving.other"))
        back = (button(t("Outside bodies"), "outside.show", cluster_id, role="back"),)
    elif representative.unit_id is not None:
        changes.append((t("Somebody else"), "moving.other"))
        if is_head:
            changes.append((t("Another unit"), "moving.units"))
        back = _make_unit_row(cluster_id, representative.unit_id, t)
    changes.append((t("Remove from the unit"), "people.ending"))
    menu = [
        button(words, route, representative.mandate_id, role="menu") for words, route in changes
    ]
    return compose(
        layout,
        ((invite,), *split_into_rows(menu, 2), back),
        route=pack("people.person", representative.mandate_id),
    )


def _make_unit_row(cluster_id: int, unit_id: int, t: Translator) -> tuple[Button]:
    return (button(t("◀️ Back to the unit"), "people.unit", cluster_id, unit_id, role="back"),)


def warn_of_headless_cluster(t: Translator) -> Markup:
    """Say what it means that the last person of the head's unit leaves it."""
    return t(
        "⚠️ Nobody else has joined for the head's unit, so nobody could run the cluster until the "
        "administrator invites somebody for it. To hand over, go back and choose “Somebody else”."
    )


def confirm_seat_end(
    representative: Speaker, t: Translator, *, waits: bool, is_last_head: bool
) -> Screen:
    """Ask before ending a seat. `waits`: it ends only once somebody else has consented."""
    body = (
        t(
            "%(who)s will lose access once someone from this unit or the deputy's unit confirms. "
            "Their past work is kept. Send the request?",
            who=address_as_comrade(representative.name, t),
        )
        if waits
        else t(
            "%(who)s will lose access to this unit in the cluster. Their past work is kept. "
            "Remove them now?",
            who=address_as_comrade(representative.name, t),
        )
    )
    body = join_paragraphs(is_last_head and warn_of_headless_cluster(t), body)
    back = button(t("◀️ No"), "people.person", representative.mandate_id)
    return _ask_to_end_seat(representative, body, back, t, waits=waits)


def confirm_former_seat_end(
    cluster_id: int, representative: Speaker, t: Translator, *, waits: bool
) -> Screen:
    """Ask before ending a seat in the last review of a unit that has left."""
    body = join_lines(
        t(
            "%(who)s will lose access to the unit's last review, and nobody else can be invited.",
            who=address_as_comrade(representative.name, t),
        ),
        waits and t("Another office of the cluster must confirm this."),
    )
    back = button(t("◀️ No"), "people.unit", cluster_id, representative.unit_id or 0)
    return _ask_to_end_seat(representative, body, back, t, waits=waits)


def _ask_to_end_seat(
    representative: Speaker, body: Markup, back: Button, t: Translator, *, waits: bool
) -> Screen:
    label = t("Remove once confirmed") if waits else t("End")
    rows = ((back,), (button(label, "people.end", representative.mandate_id, style="danger"),))
    layout = Layout(t("Remove from the unit"), body=body)
    return compose(
        layout, rows, route=pack("people.ending", representative.mandate_id), is_dialog=True
    )


def make_placeholder_name(unit: str, t: Translator) -> str:
    """Make the name under which a unit's representative is invited before anybody is named."""
    return to_plain_text(t("Representative of %(unit)s", unit=unit), NAME_AT_MOST)


def name_unnamed_leader(unit: MemberUnit, locale: str) -> str:
    """Make the placeholder for a unit that is invited without having a seat."""
    return make_placeholder_name(unit.short_name, translator(locale))


def is_placeholder_for_unit(name: str, unit: str) -> bool:
    """Return whether the name is the unit's placeholder, in any language."""
    return any(name == make_placeholder_name(unit, translator(locale)) for locale in LOCALES)


def ask_corrected_name(representative: Speaker, t: Translator) -> Screen:
    """Ask for the correct name of a person who has one already."""
    layout = Layout(
        representative.name,
        question=t("Please type the person's full name."),
        placeholder=t("Name"),
    )
    return compose(
        layout,
        (make_person_row(representative, t),),
        route=pack("people.rename", representative.mandate_id),
        asks=pack("people.renamed", representative.mandate_id),
    )


def make_person_row(speaker: Speaker, t: Translator) -> tuple[Button]:
    """Return the row that leads back to a person without changing anything."""
    return (button(t("◀️ Leave it as it is"), "people.person", speaker.mandate_id, role="back"),)


def ask_name(
    cluster_id: int, here: MemberUnit, role: Role, t: Translator, *, leader: Speaker | None = None
) -> Screen:
    """Ask for a new representative's name. `leader`: whom the head may mean to replace."""
    warnings = []
    if leader:
        warning = warn(
            t("The unit already has a leader: %(who)s.", who=address_as_comrade(leader.name, t)),
            t("Somebody else"),
            pack("moving.other", leader.mandate_id),
            note=t("Typing a name here adds another leader."),
        )
        warnings.append(replace(warning, short=warning.action))
    layout = Layout(
        t("Add: %(role)s", role=role_name(role, t)),
        context=here.name,
        entries=tuple(warnings),
        question=t("Please type the person's full name."),
        placeholder=t("Name"),
    )
    args = (cluster_id, here.unit_id, role.value)
    return compose(
        layout,
        (_make_unit_row(cluster_id, here.unit_id, t),),
        route=pack("people.add", *args),
        asks=pack("people.named", *args),
    )


def add_invitation(screen: Screen, message: Markup, t: Translator) -> Screen:
    """Add an invitation to the screen, as a message that is shown only once."""
    with_notice = screen.with_notice(
        t(
            "🎟 The code is in the message below. It is not stored anywhere, so if it is lost, "
            "create a new one."
        )
    )
    return replace(with_notice, secrets=(message,))


def render_joined_letter(
    name: str, place: str, cluster_id: int, t: Translator, everybody: Sequence[tuple[str, str]] = ()
) -> Screen:
    """Tell the inviter who has joined; `everybody` has the names and units, if several have."""
    if len(everybody) > 1:
        title = t("%(count)s people have joined with your invitation", count=len(everybody))
        entries = tuple(
            Entry(unit, note="" if is_placeholder_name(person) else person)
            for person, unit in everybody[:MAX_NAMED]
        )
        return _compose_letter(Layout(title, entries=entries), cluster_id, t)
    if is_placeholder_name(name):
        title = t("%(unit)s has joined.", unit=place)
    else:
        title = t("%(who)s (%(place)s) has joined.", who=address_as_comrade(name, t), place=place)
    return _compose_letter(Layout(title), cluster_id, t)


def _compose_letter(layout: Layout, cluster_id: int, t: Translator) -> Screen:
    return compose(layout, ((button(t("Units and people"), "people.show", cluster_id),),))


MAX_NAMED = 30
"""How many people one letter names; the others are only counted."""


def render_missing_letter(
    cluster_id: int,
    people: Sequence[tuple[str, str]],
    bot_name: str,
    t: Translator,
    *,
    has_group: bool,
) -> Screen:
    """Render the letter that tells the head whom the bot's new account cannot reach yet."""
    unnamed_count = len(people) - MAX_NAMED
    layout = Layout(
        t("The bot has a new account in Telegram"),
        body=join_lines(
            t("No messages reach the people below yet."),
            t("Please ask them to open this link and press Start. Nothing of theirs is lost."),
            Markup("https://t.me/{}").format(bot_name),
        ),
        entries=tuple(Entry(name, note=unit) for name, unit in people[:MAX_NAMED]),
        footnote=join_lines(
            unnamed_count > 0
            and t.n("and %(count)s more person", "and %(count)s more people", unnamed_count),
            has_group and t("The cluster's group needs the new bot, too: please add it there."),
        ),
    )
    return _compose_letter(layout, cluster_id, t).with_letter(matter=layout.title)


def render_unreachable_letter(name: str, place: str, cluster_id: int, t: Translator) -> Screen:
    """Render the letter that tells the head of a person whom messages do not reach."""
    layout = Layout(
        t(
            "Messages do not reach %(who)s (%(place)s)",
            who=address_as_comrade(name, t),
            place=place,
        ),
        body=t(
            "The bot has been blocked or the account has been closed. Please contact this person "
            "another way."
        ),
    )
    return _compose_letter(layout, cluster_id, t)


# -- for an outgoing head, who corrects the spelling of names but manages no seats -----------------


def render_unit_names(
    cluster_id: int, units: Sequence[MemberUnit], page: int, t: Translator
) -> Screen:
    """List the units, each leading to its names."""
    listed = select_page(units, page, NAMES_PER_PAGE, "people.show", cluster_id)
    entries = tuple(
        Entry(unit.name, to=pack("people.unit", cluster_id, unit.unit_id), short=unit.short_name)
        for unit in listed.rows
    )
    layout = Layout(t("Correct units' or people's names"), entries=entries)
    return compose(layout, (*listed.turning, make_home_row(t)), route=listed.route)


def render_names_of_unit(
    cluster_id: int, unit: MemberUnit, people: Sequence[Speaker], t: Translator
) -> Screen:
    """Offer to correct the name of a unit, or of one of its people."""
    entries = tuple(
        Entry(person.name, to=pack("people.rename", person.mandate_id)) for person in people
    )
    label = t("Correct the unit's name")
    respell = button(label, "units.ask", cluster_id, ChangeKind.RENAME.value, unit.unit_id)
    return compose(
        Layout(unit.name, entries=entries, section=t("Correct units' or people's names")),
        ((respell,), make_units_row(cluster_id, t)),
        route=pack("people.unit", cluster_id, unit.unit_id),
    )
