"""A teller counts all honours of a slip in one go. Nothing is stored before it is confirmed."""

from collections.abc import Sequence

from handlers.toolkit import on
from handlers.toolkit.field_kinds import OwnDraft
from handlers.toolkit.screen import Screen
from handlers.toolkit.turn import Turn
from handlers.toolkit.unsaved_input import UnsavedInput
from handlers.voting.outcome.slip_count_view import Lines, render_slip_count
from handlers.voting.outcome.tellers import (
    describe_count,
    refer_to_chair,
    show_after_count,
    show_count,
)
from models.honours.refusals import TooManyLines
from models.shared.refusals import UnknownButton
from models.voting.actions.tellers import put_count
from models.voting.queries.hall.tellers import PaperCounts, list_slip_counts, load_paper_counts
from models.voting.refusals import CountsDoNotAddUp, NotAnElector
from models.voting.rules.motion import YES, Method
from models.voting.rules.paper_count_and_lots import (
    COLLECTED,
    ISSUED,
    OPTION,
    WRITTEN,
    check_numbers,
)
from models.voting.rules.slip_count import name_numbers, parse_lines, split_count


def _load_slip(turn: Turn, motion_id: int) -> tuple[list[PaperCounts], Lines]:
    """Return the slip's motions that wait for this teller, and what was entered for just those."""
    if not load_paper_counts(turn.session, turn.me, motion_id, turn.now).may_count:
        raise NotAnElector
    counts = list_slip_counts(turn.session, turn.me, motion_id, turn.now)
    is_same = turn.kept.get("slip") == [count.motion_id for count in counts]
    return counts, turn.kept["lines"] if is_same else []


def _render_progress(
    turn: Turn, motion_id: int, counts: Sequence[PaperCounts], lines: Lines
) -> Screen:
    if counts:
        return render_slip_count(counts, lines, turn.t)
    return show_count(turn, load_paper_counts(turn.session, turn.me, motion_id, turn.now))


def _add_line(counts: Sequence[PaperCounts], lines: Lines, numbers: Sequence[int]) -> Lines:
    """Add the next line. Raises CountsNeeded, CountsDoNotAddUp."""
    if not lines:
        slips = name_numbers(split_count(counts[0].lines)[0], numbers, 2)
        if slips[ISSUED] > counts[0].entitled:
            raise CountsDoNotAddUp(ISSUED)
        for part, total in ((COLLECTED, ISSUED), (WRITTEN, COLLECTED)):
            if slips.get(part, 0) > slips[total]:
                raise CountsDoNotAddUp(part)
        return [slips]
    count = counts[len(lines) - 1]
    least = 1 if count.method is Method.APPROVE else len(count.labels)
    votes = name_numbers(split_count(count.lines)[1], numbers, least)
    check_numbers(
        count.method, count.terms.seats, count.entitled, {WRITTEN: 0, **lines[0], **votes}
    )
    return [*lines, votes]


def _describe_lines(turn: Turn, motion_id: int) -> UnsavedInput | None:
    return describe_count(turn, motion_id) if turn.kept.get("lines") else None


@on.show("tellers.slip", holds=_describe_lines)
def show_slip_count(turn: Turn, motion_id: int) -> Screen:
    """Show the count as far as it has been entered."""
    return _render_progress(turn, motion_id, *_load_slip(turn, motion_id))


@on.text("tellers.slip_typed", kind=OwnDraft())
def enter_typed_count_lines(turn: Turn, motion_id: int) -> Screen:
    """Take the next line or several; all lines at once replace what was entered."""
    counts, lines = _load_slip(turn, motion_id)
    typed = parse_lines(turn.text) if counts else []
    if len(typed) == len(counts) + 1:
        lines = []
    if counts and len(lines) + len(typed) > len(counts) + 1:
        raise TooManyLines(len(counts) + 1)
    for numbers in typed:
        lines = _add_line(counts, lines, numbers)
    return _render_progress(turn, motion_id, counts, lines)


@on.act("tellers.slip_say")
def accept_suggested_count(turn: Turn, motion_id: int, position: int, ballots: int) -> Screen:
    """Fill a line with its likely number: all slips came back, or all of them agree."""
    counts, lines = _load_slip(turn, motion_id)
    if counts and position == len(lines) <= len(counts):  # else a second press
        lines = _add_line(counts, lines, [ballots] if lines else [ballots, ballots])
    return _render_progress(turn, motion_id, counts, lines)


@on.act("tellers.slip_undo")
def return_to_count_line(turn: Turn, motion_id: int, position: int) -> Screen:
    """Go back to a line."""
    counts, lines = _load_slip(turn, motion_id)
    return _render_progress(turn, motion_id, counts, lines[: max(position, 0)])


@on.act("tellers.slip_all")
def save_unanimous_slip_count(turn: Turn, motion_id: int, ballots: int) -> Screen:
    """Enter that this many slips went out, came back, and agree to every honour."""
    counts, _ = _load_slip(turn, motion_id)
    if any(count.method is not Method.APPROVE for count in counts):
        raise UnknownButton
    lines = [{ISSUED: ballots, COLLECTED: ballots}, *[{OPTION + YES: ballots}] * len(counts)]
    return _store_counts(turn, motion_id, counts, lines)


@on.act("tellers.slip_put")
def save_slip_count(turn: Turn, motion_id: int) -> Screen:
    """Enter the count that was read back."""
    return _store_counts(turn, motion_id, *_load_slip(turn, motion_id))


def _store_counts(
    turn: Turn, motion_id: int, counts: Sequence[PaperCounts], lines: Lines
) -> Screen:
    if not counts or len(lines) <= len(counts):  # a second press, or the slip has changed
        return _render_progress(turn, motion_id, counts, lines)
    if counts[0].needs_longer_roll(lines[0]):
        return refer_to_chair(turn, counts[0], lines[0], render_slip_count(counts, lines, turn.t))
    for count, votes in zip(counts, lines[1:], strict=True):
        put_count(turn.session, turn.me, count.motion_id, {**lines[0], **votes}, turn.now)
    return show_after_count(turn, [count.motion_id for count in counts])
