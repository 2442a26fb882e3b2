"""Handlers that settle who chairs a meeting."""

from collections.abc import Mapping
from dataclasses import replace
from typing import Any

from handlers.toolkit import on
from handlers.toolkit.field_kinds import OwnValue, is_name
from handlers.toolkit.layout import Layout
from handlers.toolkit.reply_words import Word
from handlers.toolkit.screen import Screen, button, compose, join_lines
from handlers.toolkit.steering import require_name
from handlers.toolkit.turn import Turn
from handlers.voting.chair_screen.acting_chair_view import name_offices
from handlers.voting.chair_screen.chair_question import asks_for_signer, identify_attendee
from handlers.voting.chair_screen.chair_view import show_chair_screen
from handlers.voting.conference.chair import show_closing_step
from models.meetings.queries.meeting import load_meeting
from models.people.access import Right, reload_rights
from models.shared.grammar.name_parsing import (
    JOB_TITLE,
    split_name_and_title,
    strip_name_courtesies,
)
from models.shared.refusals import UnknownButton
from models.voting.actions.conferences.acting_chair import take_chair, take_chair_back
from models.voting.actions.conferences.signer import name_listed_chair, name_signer
from models.voting.queries.outcome.signers import find_signing_unit, list_possible_chairs


@on.act("chair.name", light=True)
def record_chair(turn: Turn, meeting_id: int, key: str, is_ending: bool = False) -> Screen:
    """Note who has chaired the meeting, and go back to where that was asked."""
    meeting = load_meeting(turn.session, turn.me, meeting_id, Right.PREPARE)
    candidates = {identify_attendee(x): x for x in list_possible_chairs(turn.session, meeting)}
    chair = candidates.get(key)
    if chair is None:
        raise UnknownButton

    unit_id = chair.unit.unit_id
    if asks_for_signer(turn, meeting) and unit_id == find_signing_unit(turn.session, meeting):
        name_signer(turn.session, turn.me, meeting_id, chair.name, chair.title, turn.now)
    else:
        name_listed_chair(turn.session, turn.me, meeting, chair, turn.now)
    receipt = turn.t("✅ Chair of the meeting: %(name)s.", name=chair.name)
    show = show_closing_step if is_ending else show_chair_screen
    return show(turn, meeting_id).with_notice(receipt)


def _is_name_and_title(turn: Turn) -> bool:
    """Say whether the text is a name with a usual job title. Papers print both as typed.

    Capitals alone do not tell a name from a unit's name, or from “Không Biết”.
    """
    name, _, title = strip_name_courtesies(turn.text).partition(",")
    is_usual_title = JOB_TITLE.fullmatch(title.strip()) is not None
    return is_name(replace(turn, text=name)) and is_usual_title


@on.text("chair.signer", kind=OwnValue(_is_name_and_title))
def record_signer(turn: Turn, meeting_id: int, is_ending: bool) -> Screen:
    """Note who chairs and signs by a typed name and title, and go back to where that was asked."""
    name, title = split_name_and_title(require_name(turn.text))
    name_signer(turn.session, turn.me, meeting_id, name, title, turn.now)
    receipt = turn.t("✅ %(name)s chairs, and signs the papers.", name=name)
    show = show_closing_step if is_ending else show_chair_screen
    return show(turn, meeting_id).with_notice(receipt)


@on.act("chair.stand_in", word=Word.OPEN)
def chair_for_head(turn: Turn, meeting_id: int) -> Screen:
    """Let the deputy begin a meeting that the head's unit has not begun."""
    take_chair(turn.session, turn.me, meeting_id, turn.now)
    turn = replace(turn, person=reload_rights(turn.session, turn.me, turn.today))
    receipt = turn.t("✅ The meeting has begun, with you in the chair.")
    return show_chair_screen(turn, meeting_id, receipt)


@on.act("chair.resume")
def take_over_chair(turn: Turn, meeting_id: int) -> Screen:
    """Let the head take the chair over from the deputy."""
    take_chair_back(turn.session, turn.me, meeting_id, turn.now)
    return show_chair_screen(turn, meeting_id, turn.t("✅ You have taken over the chair."))


@on.letter("chair-taken", calls=True)
def write_deputy_chairs_letter(turn: Turn, params: Mapping[str, Any]) -> Screen | None:
    """Tell the head that the deputy has begun the meeting, unless she has taken over since."""
    t = turn.t
    meeting = load_meeting(turn.session, turn.me, params["meeting"], Right.MANAGE)
    if meeting.acting_unit_id is None:
        return None

    body = join_lines(
        t(
            "The %(deputy)s has begun the meeting in your place.",
            **name_offices(turn, meeting.cluster_id),
        ),
        not meeting.closed_at and t("When you arrive, send “start the meeting” to take over."),
    )
    show = button(t("Chair the meeting"), "chair.show", meeting.id, style="primary")
    return compose(Layout(meeting.title, body=body), ((show,),))


@on.letter("chair-taken-back")
def write_head_chairs_letter(turn: Turn, params: Mapping[str, Any]) -> Screen | None:
    """Tell the deputy that the head has taken the chair over."""
    meeting = load_meeting(turn.session, turn.me, params["meeting"])
    offices = name_offices(turn, meeting.cluster_id)
    body = turn.t("The %(head)s has taken over the chair.", **offices)
    attendance = button(turn.t("Attendance list"), "rollcall.show", meeting.id, role="link")
    return compose(Layout(meeting.title, body=body), ((attendance,),))
