"""The office enters the written opinions of absent units, each with its paper."""

from dataclasses import replace

from handlers.toolkit import on
from handlers.toolkit.arguments import PageNumber
from handlers.toolkit.field_kinds import OwnDraft
from handlers.toolkit.screen import Screen
from handlers.toolkit.turn import Turn
from handlers.toolkit.unsaved_input import UnsavedInput
from handlers.voting.outcome import written_opinions_view as view
from handlers.voting.outcome.written_opinions_view import OpinionDraft
from models.scoring.actions.sheets.evidence import NewEvidence
from models.scoring.tables import EvidenceKind
from models.shared.refusals import UnknownButton
from models.shared.text import clean_lines
from models.voting.actions import tellers as act
from models.voting.queries.hall.tellers import (
    WrittenVoting,
    load_written_opinions,
)
from models.voting.queries.running.open_votes import OnRoll
from models.voting.refusals import MarksInvalid, NotWritten, PaperNeeded
from models.voting.rules.motion import Method


def _load_opinions(turn: Turn, motion_id: int) -> WrittenVoting:
    return load_written_opinions(turn.session, turn.me, motion_id, turn.now)


@on.show("tellers.written")
def list_written_opinions(turn: Turn, motion_id: int, page: PageNumber = 0) -> Screen:
    """List the absent units, with and without a written opinion."""
    return view.render_written_opinions(_load_opinions(turn, motion_id), page, turn.t)


@on.show("tellers.opinion")
def show_opinion(turn: Turn, motion_id: int, unit_id: int) -> Screen:
    """Show a unit's written opinion, or ask for it if none has been entered."""
    state = _load_opinions(turn, motion_id)
    opinion = state.find_opinion(unit_id)
    if opinion is not None:
        return view.render_opinion(state, opinion, turn.t)
    return ask_opinion(turn, motion_id, unit_id)


@on.show("tellers.paper", needs="file")
def send_opinion_paper(turn: Turn, motion_id: int, unit_id: int) -> Screen:
    """Send the paper that holds a unit's written opinion."""
    state = _load_opinions(turn, motion_id)
    opinion = state.find_opinion(unit_id)
    if opinion is None:
        raise UnknownButton
    return view.render_opinion(state, opinion, turn.t).with_files(view.make_opinion_file(opinion))


# -- entering -------------------------------------------------------------------------------------


def _load_draft(
    turn: Turn, motion_id: int, unit_id: int
) -> tuple[WrittenVoting, OnRoll, OpinionDraft]:
    """Load the vote, the unit and the draft of its opinion. Raises NotWritten if none is taken."""
    state = _load_opinions(turn, motion_id)
    unit = state.find_unit(unit_id)
    if unit is None or not state.is_open:
        raise NotWritten
    draft = view.read_opinion_draft(turn.kept, state.motion_id, unit.unit_id)
    return state, unit, draft or OpinionDraft(state.motion_id, unit.unit_id)


def _describe_opinion(turn: Turn, motion_id: int, unit_id: int) -> UnsavedInput | None:
    entry = view.read_opinion_draft(turn.kept, motion_id, unit_id)
    if entry is None or entry == OpinionDraft(motion_id, unit_id):
        return None
    name = turn.t("the written opinion that you were entering")
    return UnsavedInput(name, parts={f"opinion:{motion_id}:{unit_id}": 0})


@on.show("tellers.fill", holds=_describe_opinion)
def ask_opinion(turn: Turn, motion_id: int, unit_id: int, page: PageNumber = 0) -> Screen:
    """Ask the office what an absent unit has written."""
    state, unit, entry = _load_draft(turn, motion_id, unit_id)
    return view.render_opinion_form(state, unit, entry, page, turn.t)


@on.act("tellers.mark")
def toggle_opinion_option(
    turn: Turn, motion_id: int, unit_id: int, key: str, wanted: bool, page: PageNumber = 0
) -> Screen:
    """Add an option to the draft of a unit's opinion, or remove it."""
    state, unit, entry = _load_draft(turn, motion_id, unit_id)
    marks = _update_marks(state, entry, key, wanted=wanted)
    return view.render_opinion_form(state, unit, replace(entry, marks=marks), page, turn.t)


def _update_marks(
    state: WrittenVoting, entry: OpinionDraft, key: str, *, wanted: bool
) -> tuple[str, ...]:
    if state.method is Method.RANK and key == "-":
        return entry.marks[:-1]
    known = (
        {"yes", "no", "abstain"}
        if state.method is Method.APPROVE
        else {option.key for option in state.options}
    )
    if key not in known:
        raise UnknownButton
    others = tuple(mark for mark in entry.marks if mark != key)
    if not wanted:
        return others
    if state.method is Method.APPROVE:
        return (key,)
    if state.method is Method.CHOOSE and len(others) >= state.seats:
        raise MarksInvalid
    return (*others, key)


@on.text("tellers.words", kind=OwnDraft("said"))
def save_typed_opinion(turn: Turn, motion_id: int, unit_id: int) -> Screen:
    """Put the unit's answer to an open question into the draft."""
    state, unit, entry = _load_draft(turn, motion_id, unit_id)
    return view.render_opinion_form(
        state, unit, replace(entry, said=clean_lines(turn.text)), 0, turn.t
    )


@on.file("tellers.take")
def attach_opinion_paper(turn: Turn, motion_id: int, unit_id: int) -> Screen:
    """Attach the uploaded paper to the draft of a unit's opinion."""
    state, unit, entry = _load_draft(turn, motion_id, unit_id)
    upload = turn.upload
    if upload is None:
        raise UnknownButton
    file = (upload.sha256, upload.name, str(upload.kind), upload.size)
    return view.render_opinion_form(state, unit, replace(entry, file=file), 0, turn.t)


@on.act("tellers.heard")
def save_opinion(turn: Turn, motion_id: int, unit_id: int) -> Screen:
    """Save the opinion that is on screen. A second press shows what was saved."""
    state = _load_opinions(turn, motion_id)
    entry = view.read_opinion_draft(turn.kept, state.motion_id, unit_id)
    if entry is None:
        return show_opinion(turn, motion_id, unit_id)
    if not entry.file[0]:
        raise PaperNeeded
    sha256, name, kind, size = entry.file
    paper = NewEvidence(EvidenceKind(kind), sha256, name, size)
    act.enter_written_opinion(
        turn.session, turn.me, state.motion_id, unit_id, entry.marks, entry.said, paper, turn.now
    )
    notice = turn.t("✅ The written opinion has been entered.")
    return list_written_opinions(turn, motion_id).with_notice(notice)
