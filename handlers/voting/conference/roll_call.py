"""The chair calls the roll by naming who is absent: the read-back, and the act that stores it."""

from handlers.toolkit import on
from handlers.toolkit.layout import Layout, Status
from handlers.toolkit.navigation import back_button
from handlers.toolkit.reply_words import Word
from handlers.toolkit.route import pack, unpack
from handlers.toolkit.screen import Screen, button, compose, join_lines, shorten_names
from handlers.toolkit.turn import Turn
from handlers.voting.chair_screen.back_to_chair import show_kept_route
from handlers.voting.chair_screen.chair_view import load_meeting_step, show_chair_screen
from handlers.voting.chair_screen.roll_first import get_route_after_roll
from handlers.voting.wording.step_words import describe_attendance
from handlers.voting.wording.unit_numbers import (
    decode_numbers,
    encode_numbers,
    number_invited_units,
)
from models.meetings.actions.start_now import mark_units_present
from models.meetings.queries.meeting import load_meeting
from models.people.access import Right


@on.show("chair.absent")
def read_attendance_back(turn: Turn, meeting_id: int, absent: str) -> Screen:
    """Say who would be present if only these units are absent. A recorded arrival stays."""
    t = turn.t
    if load_meeting(turn.session, turn.me, meeting_id, Right.REMIND).closed_at:
        return show_chair_screen(turn, meeting_id)

    conference = load_meeting_step(turn, meeting_id).conference
    units = number_invited_units(turn, conference)
    named = decode_numbers(absent) & units.keys()
    here = {number for number, unit in units.items() if unit.here}
    away = [units[number] for number in sorted(named - here)]
    recorded = shorten_names([units[number].short_name for number in sorted(named & here)])
    arriving = units.keys() - named - here

    status = None
    if len(units) - len(away) < conference.quorum.needed:
        status = Status(
            t("At least %(needed)s units needed", needed=conference.quorum.needed), "waiting"
        )
    body = join_lines(
        recorded and t("⚠️ Already recorded as present: %(units)s.", units=t.joined(recorded)),
        describe_attendance(len(units), away, t),
    )

    buttons = []
    if arriving:
        buttons.append(
            button(
                t("Record as above"),
                "chair.roll",
                meeting_id,
                encode_numbers(arriving),
                style="primary",
            )
        )
    if recorded:
        buttons.append(button(t("Correct the attendance"), "rollcall.there", meeting_id, 0))

    waiting = get_route_after_roll(turn, meeting_id)
    if waiting:
        name, args = unpack(waiting)
        back = back_button(t, name, *args)
    else:
        back = button(
            t("Back to the meeting"), "chair.show", meeting_id, role="back" if arriving else ""
        )
    return compose(
        Layout(t("Roll call"), status=status, body=body, section=t("Chair the meeting")),
        tuple((action,) for action in (*buttons, back)),
        route=pack("chair.absent", meeting_id, absent),
        is_dialog=True,
        kept=turn.kept if waiting else {},
    )


@on.act("chair.roll", word=Word.ROLL_CALL)
def record_attendance(turn: Turn, meeting_id: int, arriving: str) -> Screen:
    """Note the units that were read back as present."""
    units = number_invited_units(turn, load_meeting_step(turn, meeting_id).conference)
    unit_ids = {units[number].unit_id for number in decode_numbers(arriving) & units.keys()}
    mark_units_present(turn.session, turn.me, meeting_id, unit_ids, turn.now)
    return show_recorded_attendance(turn, meeting_id)


def show_recorded_attendance(turn: Turn, meeting_id: int) -> Screen:
    """Show the roll call's receipt above the decision that waited for it, or the current step."""
    conference = load_meeting_step(turn, meeting_id).conference
    units = conference.units
    away = [unit for unit in units if unit.here is None]
    attendance = describe_attendance(len(units), away, turn.t)
    receipt = turn.t("✅ Attendance has been recorded. %(attendance)s", attendance=attendance)

    waiting = get_route_after_roll(turn, meeting_id)
    if waiting and conference.quorum.met:
        return show_kept_route(turn, waiting).with_notice(receipt)
    return show_chair_screen(turn, meeting_id, receipt)
