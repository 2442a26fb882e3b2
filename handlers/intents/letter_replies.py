"""Which texts answer a letter, although its reader has not pressed its button.

A letter only leads to the screen that asks. That screen declares `takes_reply=`; see
`handlers/toolkit/on.py`.
"""

from collections.abc import Sequence
from typing import assert_never

from handlers.home.typed_codes import is_meant_as_code
from handlers.intents.answering.small_talk import Remark
from handlers.intents.commands.command import Verb
from handlers.intents.follow_ups import LastQuestion
from handlers.intents.parsing import sentence_types
from handlers.intents.parsing.splitting import read_message
from handlers.intents.request import LONGEST, extract_meaningful_words
from handlers.scoring.sheets.typed_lines import MAX_TYPED_LENGTH
from handlers.toolkit import on
from handlers.toolkit.deadlines import parse_deadline
from handlers.toolkit.grammar.dates_and_times import DAY, mark_times
from handlers.toolkit.grammar.sentence import Sentence
from handlers.toolkit.route import is_ballot_route, pack, unpack
from handlers.toolkit.steering import states_objection
from handlers.toolkit.turn import Turn
from models.scoring.rules.typed_figures import rewrite_colon_pairs, split_figure_list
from models.shared.refusals import NotADate, Refusal
from models.voting.queries.running.asked_votes import list_asked_votes


def list_reply_routes(routes: Sequence[str]) -> list[str]:
    """List the screens that take a reply, among those to which a letter's buttons lead.

    A call to vote has none, since a choice must never become a field's answer.
    """
    if any(map(is_ballot_route, routes)):
        return []
    return [route for route in dict.fromkeys(routes) if on.get_traits(route).takes_reply]


def find_replied_route(turn: Turn, routes: Sequence[str], *, is_quoted: bool) -> str:
    """Return the screen at which the text is read; empty unless just one of these fits."""
    fitting = [route for route in routes if _fits(turn, route, is_quoted=is_quoted)]
    if len(fitting) != 1:
        return ""

    name, args = unpack(fitting[0])
    # She has seen no part of the sheet, so a number is read as at its overview.
    return pack("sheet.show", *args) if on.get_traits(name).takes_reply == "points" else fitting[0]


def _fits(turn: Turn, route: str, *, is_quoted: bool) -> bool:
    match kind := on.get_traits(route).takes_reply:
        case "points":
            return _states_points(turn)
        case "date":
            return _states_date(turn) or _gives_day_among_words(turn)
        case "text":
            return is_quoted or _has_no_other_use(turn)
        case "objection":
            return states_objection(turn.text)
        case None:  # the letter was sent by an earlier release
            return False
    assert_never(kind)


def _states_points(turn: Turn) -> bool:
    has_colon_pairs = rewrite_colon_pairs(turn.text) != turn.text
    return bool(
        has_colon_pairs or split_figure_list(turn.text) or turn.parse_pairs(MAX_TYPED_LENGTH)
    )


def _states_date(turn: Turn) -> bool:
    try:
        parse_deadline(turn.text, turn.written)
    except Refusal as refusal:  # the field says what is wrong with a day such as 31/11
        return not isinstance(refusal, NotADate)
    return True


def _gives_day_among_words(turn: Turn) -> bool:
    """Say whether a text names a day and orders nothing.

    The classifier takes any day with a venue for a new meeting, but she must ask for that.
    """
    sentence = mark_times(Sentence.read(turn.text[:LONGEST]))
    if not sentence.find(DAY):
        return False
    command = read_message(turn, turn.text, LastQuestion())[0].command
    if command and command.verb is Verb.CALL_MEETING:
        return not (command.name or command.text or sentence.find("mời|triệu tập|invite|call"))
    return _has_no_other_use(turn)


def _has_no_other_use(turn: Turn) -> bool:
    """Say whether a text is no request, pause, code or answer for her sheet, nor a vote."""
    if _states_points(turn) or is_meant_as_code(turn.text):
        return False
    if list_asked_votes(turn.session, turn.me, turn.now):
        return False

    words = extract_meaningful_words(turn.text)
    is_control = sentence_types.match_control_phrase(words) not in (
        None,
        sentence_types.ControlWord.YES_OR_NO,
    )
    if is_control or sentence_types.is_question_or_command(turn.text, words):
        return False
    request = read_message(turn, turn.text, LastQuestion())[0]
    is_pause = request.is_clear and request.remark is Remark.LATER
    return not (request.is_understood or is_pause)
