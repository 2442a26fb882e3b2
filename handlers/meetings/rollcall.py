"""Roll call: the head opens it, units report themselves or are ticked."""

from collections.abc import Mapping
from datetime import datetime, timedelta
from typing import Any

from markupsafe import Markup

from handlers.meetings import rollcall_view as view
from handlers.meetings import unit_attendance_view
from handlers.toolkit import on
from handlers.toolkit.arguments import PageNumber
from handlers.toolkit.deadlines import parse_deadline
from handlers.toolkit.field_kinds import ForOthers, OwnDraft, OwnValue, is_name
from handlers.toolkit.screen import Screen
from handlers.toolkit.steering import require_name
from handlers.toolkit.turn import Turn
from models.meetings.actions import rollcall as act
from models.meetings.actions.rollcall import NotedStay
from models.meetings.queries.meeting import load_meeting
from models.meetings.queries.rollcall import Roll, RollUnit, load_roll_call
from models.meetings.refusals import NotInvited, NotKeepingRoll, RollNotOpened, RollTooEarly
from models.meetings.rules import compute_roll_call_end, compute_roll_call_start
from models.people.access import Right
from models.people.queries.members import Speaker, list_representatives
from models.shared.grammar.name_parsing import strip_name_courtesies
from models.shared.refusals import UnknownButton
from models.voting.actions.show_of_hands import note_departure_before_vote, strike_with_hands
from models.voting.queries.hall.show_of_hands import has_open_hand

MINUTES = (15, 30, 60)
"""The durations that are offered for a roll call."""


def _load_roll(turn: Turn, meeting_id: int) -> Roll:
    return load_roll_call(turn.session, turn.me, meeting_id, turn.today)


@on.show("rollcall.show")
def show_attendance(turn: Turn, meeting_id: int, page: PageNumber = 0) -> Screen:
    """Show who is present at the meeting."""
    return view.render_attendance(_load_roll(turn, meeting_id), page, turn.now, turn.t)


# -- opening and closing --------------------------------------------------------------------------


def _load_roll_as_head(turn: Turn, meeting_id: int) -> Roll:
    """Load the roll of a meeting that the person runs; refuse if it is too early to call it."""
    state = _load_roll(turn, meeting_id)
    load_meeting(turn.session, turn.me, meeting_id, Right.RUN)
    if turn.now < compute_roll_call_start(state.starts_at):
        raise RollTooEarly(compute_roll_call_start(state.starts_at))
    return state


@on.show("rollcall.open")
def ask_duration(turn: Turn, meeting_id: int) -> Screen:
    """Ask for how long the roll call stays open."""
    state = _load_roll_as_head(turn, meeting_id)
    latest = compute_roll_call_end(state.starts_at, state.ends_at)
    now = turn.now.replace(second=0, microsecond=0)  # a payload holds only whole minutes
    ends = [(minutes, now + timedelta(minutes=minutes)) for minutes in MINUTES]
    offers = [(minutes, until) for minutes, until in ends if state.starts_at < until < latest]
    return _offer_durations(turn, state, [*offers, (0, latest)])


@on.text("rollcall.until", kind=ForOthers())
def read_closing_time(turn: Turn, meeting_id: int) -> Screen:
    """Offer to open the roll call until the typed time, or for as long as it can be open."""
    state = _load_roll_as_head(turn, meeting_id)
    latest = compute_roll_call_end(state.starts_at, state.ends_at)
    text = turn.text.strip()
    until = parse_deadline(f"{text} minutes" if text.isdecimal() else text, turn.written)
    minutes = max(1, round((until - turn.now) / timedelta(minutes=1)))
    return _offer_durations(turn, state, [(minutes, until) if until < latest else (0, latest)])


def _offer_durations(turn: Turn, state: Roll, offers: list[tuple[int, datetime]]) -> Screen:
    reachable = {
        person.unit_id
        for person in list_representatives(turn.session, state.cluster_id, turn.today)
        if person.reachable and person.person_id != turn.me.person_id
    }
    notified = sum(unit.here is None and unit.unit_id in reachable for unit in state.units)
    return view.ask_duration(state, offers, notified, turn.t)


@on.act("rollcall.opened")
def open_roll_call(turn: Turn, meeting_id: int, until: datetime) -> Screen:
    """Open the roll call. Opening it again until the same time changes nothing."""
    act.open_roll(turn.session, turn.me, meeting_id, until, turn.now)
    notice = turn.t("🟢 Roll call is open, and the units are being notified.")
    return show_attendance(turn, meeting_id).with_notice(notice)


@on.act("rollcall.closed")
def close_roll_call(turn: Turn, meeting_id: int) -> Screen:
    """Close the roll call."""
    act.close_roll(turn.session, turn.me, meeting_id, turn.now)
    return show_attendance(turn, meeting_id).with_notice(turn.t("⏹ Roll call is closed."))


# -- arriving and leaving -------------------------------------------------------------------------


@on.act("rollcall.here", idempotent=True, light=True, coded=True)
def report_presence(turn: Turn, meeting_id: int, unit_id: int, earlier_stays: int) -> Screen:
    """Report that the person's unit is present. This also works from a letter."""
    stay = act.check_in(turn.session, turn.me, meeting_id, unit_id, earlier_stays, turn.now)
    state = _load_roll(turn, meeting_id)
    notice = _describe_arrival(turn, state, get_invited_unit(state, unit_id), stay)
    return show_attendance(turn, meeting_id).with_notice(notice)


def _describe_arrival(turn: Turn, state: Roll, unit: RollUnit, stay: NotedStay) -> Markup:
    came = view.format_hour(stay.came_at, state, turn.t)
    if stay.new:
        return turn.t("✅ %(unit)s checked in at %(when)s.", unit=unit.name, when=came)
    if stay.is_named:
        return turn.t("✅ You have checked in for %(unit)s.", unit=unit.name)
    if stay.left_at is None:
        return turn.t(
            "%(unit)s already checked in at %(when)s (%(who)s). Nothing has changed.",
            unit=unit.name,
            when=came,
            who=stay.name or turn.t("no name given"),
        )
    return turn.t(
        "%(unit)s left at %(when)s. If it is back, please press “Present” on this card.",
        unit=unit.name,
        when=view.format_hour(stay.left_at, state, turn.t),
    )


def get_invited_unit(state: Roll, unit_id: int) -> RollUnit:
    """Return a unit of the roll. Raises NotInvited."""
    unit = state.find_unit(unit_id)
    if unit is None:
        raise NotInvited
    return unit


@on.show("rollcall.leaving")
def confirm_departure(turn: Turn, meeting_id: int, unit_id: int) -> Screen:
    """Ask before noting that a unit has left: the own one, or any for a keeper of the roll."""
    state = _load_roll(turn, meeting_id)
    unit = get_invited_unit(state, unit_id)
    if unit_id not in state.mine and not state.may_tick:
        raise NotKeepingRoll
    if unit.here is None or not state.going_on:
        return show_attendance(turn, meeting_id)
    has_hand = has_open_hand(turn.session, meeting_id, unit_id)
    return unit_attendance_view.confirm_departure(state, unit, unit.here, turn.t, has_hand=has_hand)


@on.act("rollcall.leave", light=True)
def note_departure(
    turn: Turn, meeting_id: int, unit_id: int, presence_id: int, before_vote: bool = False
) -> Screen:
    """Note that a unit has left; if that was before the open votes, remove its hands."""
    if before_vote:
        stay = note_departure_before_vote(turn.session, turn.me, meeting_id, presence_id, turn.now)
    elif unit_id in _load_roll(turn, meeting_id).mine:
        stay = act.check_out(turn.session, turn.me, meeting_id, unit_id, presence_id, turn.now)
    else:
        stay = act.mark_unit_departed(turn.session, turn.me, meeting_id, presence_id, turn.now)
    screen = show_attendance(turn, meeting_id)
    if stay is None or stay.left_at is None:
        return screen
    state = _load_roll(turn, meeting_id)
    when = view.format_hour(stay.left_at, state, turn.t)
    name = get_invited_unit(state, unit_id).name
    return screen.with_notice(turn.t("🚪 Noted: %(unit)s left at %(when)s.", unit=name, when=when))


# -- keeping the list -----------------------------------------------------------------------------


def load_roll_as_keeper(turn: Turn, meeting_id: int) -> Roll:
    """Load the roll for somebody who keeps it, once the roll call has been opened."""
    state = _load_roll(turn, meeting_id)
    if not state.may_tick:
        raise NotKeepingRoll
    if state.opened_at is None:
        raise RollNotOpened
    return state


@on.show("rollcall.tick")
def list_absent_units(turn: Turn, meeting_id: int, page: PageNumber = 0) -> Screen:
    """List the absent units, to mark them as present."""
    return view.render_absent_units(load_roll_as_keeper(turn, meeting_id), page, turn.t)


@on.show("rollcall.there")
def list_attended_units(turn: Turn, meeting_id: int, page: PageNumber = 0) -> Screen:
    """List the units that are or were present."""
    return view.render_attended_units(load_roll_as_keeper(turn, meeting_id), page, turn.t)


@on.act("rollcall.in")
def mark_unit_present(
    turn: Turn, meeting_id: int, unit_id: int, earlier_stays: int, page: PageNumber
) -> Screen:
    """Note on a unit's behalf that it is present."""
    stay = act.mark_unit_present(
        turn.session, turn.me, meeting_id, unit_id, earlier_stays, turn.now
    )
    state = load_roll_as_keeper(turn, meeting_id)
    notice = _describe_arrival(turn, state, get_invited_unit(state, unit_id), stay)
    return view.render_absent_units(state, page, turn.t).with_notice(notice)


def _list_people(turn: Turn, state: Roll, unit_id: int) -> tuple[Speaker, ...]:
    return list_representatives(turn.session, state.cluster_id, turn.today, unit_id=unit_id)


@on.show("rollcall.unit")
def show_unit_attendance(turn: Turn, meeting_id: int, unit_id: int) -> Screen:
    """Show one unit's stays, and ask who attends for it."""
    state = load_roll_as_keeper(turn, meeting_id)
    unit = get_invited_unit(state, unit_id)
    return unit_attendance_view.render_unit_attendance(
        state, unit, _list_people(turn, state, unit_id), turn.t
    )


@on.show("rollcall.more")
def ask_another_attendee(turn: Turn, meeting_id: int, unit_id: int) -> Screen:
    """Ask who else attends for a unit."""
    state = load_roll_as_keeper(turn, meeting_id)
    unit = get_invited_unit(state, unit_id)
    if unit.here is None or not state.going_on:
        return show_unit_attendance(turn, meeting_id, unit_id)
    people = _list_people(turn, state, unit_id)
    return unit_attendance_view.ask_another_attendee(state, unit, unit.here, people, turn.t)


@on.act("rollcall.who")
def choose_attendee(
    turn: Turn,
    meeting_id: int,
    unit_id: int,
    presence_id: int,
    mandate_id: int,
    append: bool = False,
) -> Screen:
    """Note which of a unit's people attends for it; with `append`, beside those already named."""
    state = load_roll_as_keeper(turn, meeting_id)
    names = {person.mandate_id: person.name for person in _list_people(turn, state, unit_id)}
    name = names.get(mandate_id)
    if not name and mandate_id == unit_attendance_view.DELEGATE:
        name = get_invited_unit(state, unit_id).delegate
    if not name:
        raise UnknownButton
    return _save_attendee(turn, meeting_id, unit_id, presence_id, name, append=append)


@on.text("rollcall.name", kind=OwnValue(is_name))
def save_typed_attendee(
    turn: Turn, meeting_id: int, unit_id: int, presence_id: int, append: bool = False
) -> Screen:
    """Note the typed name of a unit's attendee; with `append`, beside those already named."""
    name = strip_name_courtesies(require_name(turn.text))
    return _save_attendee(turn, meeting_id, unit_id, presence_id, name, append=append)


def _save_attendee(
    turn: Turn, meeting_id: int, unit_id: int, presence_id: int, name: str, *, append: bool
) -> Screen:
    act.name_guest(turn.session, turn.me, meeting_id, presence_id, name, turn.now, more=append)
    screen = show_unit_attendance(turn, meeting_id, unit_id)
    unit = get_invited_unit(_load_roll(turn, meeting_id), unit_id)
    if presence_id not in {stay.presence_id for stay in unit.stays}:
        return screen  # somebody has just removed that stay
    return screen.with_notice(turn.t("✅ Noted: %(who)s.", who=name.strip()))


@on.show("rollcall.striking")
def confirm_stay_removal(turn: Turn, meeting_id: int, unit_id: int) -> Screen:
    """Ask before removing a unit's latest stay from the list."""
    state = load_roll_as_keeper(turn, meeting_id)
    unit = get_invited_unit(state, unit_id)
    if not unit.stays or not state.going_on:
        return show_attendance(turn, meeting_id)
    return unit_attendance_view.confirm_attendance_removal(state, unit, unit.stays[-1], turn.t)


@on.act("rollcall.strike")
def remove_attendance_interval(
    turn: Turn, meeting_id: int, _unit_id: int, presence_id: int
) -> Screen:
    """Remove a stay that was noted by mistake, with the unit's hands in open votes."""
    hands = strike_with_hands(turn.session, turn.me, meeting_id, presence_id, turn.now)
    screen = list_attended_units(turn, meeting_id)
    if hands:
        return screen.with_notice(turn.t("✖️ Taken out of the list, with its hands in open votes."))
    return screen if hands is None else screen.with_notice(turn.t("✖️ Taken out of the list."))


# -- notes of the discussion ----------------------------------------------------------------------


@on.show("rollcall.notes")
def show_notes(turn: Turn, meeting_id: int, page: PageNumber = 0) -> Screen:
    """Show the notes of the discussion, and ask for another."""
    return view.render_notes(load_roll_as_keeper(turn, meeting_id), page, turn.t)


@on.text("rollcall.said", kind=OwnDraft(is_stored=True, is_content=True), returns_to="chair")
def add_note(turn: Turn, meeting_id: int) -> Screen:
    """Add the typed note to the minutes, and ask for no further one."""
    act.add_discussion_note(turn.session, turn.me, meeting_id, turn.text, turn.now)
    return show_attendance(turn, meeting_id).with_notice(turn.t("✅ Noted for the minutes."))


@on.act("rollcall.unsaid")
def remove_last_note(turn: Turn, meeting_id: int, note_count: int) -> Screen:
    """Remove the last of the `note_count` notes that the screen showed."""
    act.remove_discussion_note(turn.session, turn.me, meeting_id, note_count, turn.now)
    return show_notes(turn, meeting_id, note_count)  # a page past the end is the last


# -- the letter -----------------------------------------------------------------------------------


@on.letter("roll-open", calls=True)
def write_roll_letter(turn: Turn, params: Mapping[str, Any]) -> Screen | None:
    """Announce the roll call, unless it has closed or changed, or the reader's units are there."""
    state = _load_roll(turn, params["meeting"])
    if state.until is None or state.until.isoformat() != params["until"]:
        return None
    return view.render_roll_letter(state, turn.now, turn.t)
