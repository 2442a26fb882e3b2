"""Decides what a Zalo message means. No button is pressed and no vote is cast here.

`_READERS` lists what a text can be only in a chat without buttons. Whatever none of them claims is
passed on to `bot/turns/reading.py`.
"""

import re
from collections.abc import Callable
from dataclasses import dataclass, replace
from datetime import timedelta

from markupsafe import Markup

from bot.sending.screen_json import restore_buttons, restore_screen
from bot.turns.card_rendering import render_card_route
from bot.turns.events import Event
from bot.turns.meaning import Press, Say
from bot.turns.reading import is_pasted_table
from bot.turns.repeated_texts import READINGS, is_next_answer, refuse_repeated_text
from bot.turns.zalo_chat import allowed_routes, dialogs, verbs
from bot.turns.zalo_chat.advertised_words import read_advertised_word
from bot.turns.zalo_chat.ballot_replies import BallotReply
from bot.turns.zalo_chat.interruptions import find_meant_question, forget_old_exchanges
from bot.turns.zalo_chat.keywords import PlainAnswer, read_answer
from bot.turns.zalo_chat.meaning import (
    CarryOut,
    CastVotes,
    Choose,
    PassOn,
    PassOnText,
    ResumeTask,
    Show,
    ZaloMeaning,
)
from bot.turns.zalo_chat.option_keys import MORE, Option, is_light, takes_figures
from bot.turns.zalo_chat.question_codes import find_codes, is_code
from bot.turns.zalo_chat.replies import WORDS, is_late, uses_own_key
from bot.turns.zalo_chat.stored_prompt import Prompt, load_prompt
from handlers.home import zalo_view as view
from handlers.intents.disputed_proposals import is_disputed, read_back_again
from handlers.intents.fields.unconfirmed_text import awaits_rest
from handlers.intents.readers.voting.running_vote import is_order_for_open_vote
from handlers.intents.reply_view import add_reply
from handlers.routing_tables import on
from handlers.scoring.sheets.attachments import file_targets
from handlers.scoring.sheets.attachments.evidence import pack_removal
from handlers.sheet_messages.message import is_sheet_field
from handlers.sheet_messages.receipts import asks_to_remove_photo, find_offered_removal
from handlers.sheet_messages.texts import are_sheet_lines, depends_on_screen
from handlers.toolkit.reply_words import Word, parse_control_word
from handlers.toolkit.route import get_route_name, is_home
from handlers.toolkit.screen import NoticeCue, Screen
from handlers.toolkit.turn import Turn
from handlers.voting.conference.chair_routes import is_chair_step
from models.people.refusals import LateReply, NoSuchChoice, PhotosOnly
from models.shared.grammar.vocabulary import strip_courtesies
from models.shared.messaging_tables import Card
from models.shared.refusals import UnknownButton
from models.shared.text import fold_text

_ITEM = r"[\w.]{0,9}\d[\w.]{0,9} ?="
_STARTS_WITH_ITEM = re.compile(_ITEM)
_BEFORE_ITEM = re.compile(rf"(?:; ?|, )(?={_ITEM})")
_TAKES_OPTIONS = "quick.new"
"""The routes at which a late text is no error.

The head sends a quick vote's options without waiting for each reply, and they are read back before
the vote opens.
"""
_GO_ON = ("tiep", "tiep tuc", "tiep theo", "next")
_UNDO = ("hoan tac", "undo")


@dataclass(frozen=True, slots=True, repr=False)
class _Reply:
    """A private text, and the message to which it replies."""

    turn: Turn
    event: Event
    card: Card
    prompt: Prompt
    reading_time: timedelta
    was_read: bool
    """Whether the text was written in view of the chat's last message."""
    ballots: BallotReply | None
    """Her ballots, unless the text cannot be a vote."""

    @property
    def text(self) -> str:
        return self.event.text

    @property
    def is_late(self) -> bool:
        """Whether the text was written before the card's question was sent."""
        return is_late(self.event, self.card)


def read_zalo_event(turn: Turn, event: Event, card: Card, reading: timedelta) -> ZaloMeaning:
    """Return what a message means. Raises Refusal, such as LateReply."""
    prompt = forget_old_exchanges(load_prompt(card), turn.now)
    if screen := _decline_message(turn, event, card):
        return Say(screen)
    if event.kind == "file":
        return PassOn(_note_photo_timing(turn, event, card, prompt))
    if event.kind != "text":
        return PassOn(event)

    if route := WORDS.get(fold_text(event.text)):
        # Unlike the screen's own way home, the word declines nothing.
        return Show(route) if is_home(route) else Press(route)
    if event.from_group:
        return _read_group_text(turn, event, card)
    return _read_private_text(turn, event, card, prompt, reading * READINGS)


def _read_group_text(turn: Turn, event: Event, card: Card) -> Say | PassOn:
    """Answer a ballot's code with that ballot, since a code in the group casts no vote."""
    ballot = BallotReply(turn, event, card).answer_group_message() if turn.is_seated else None
    return Say(ballot) if ballot else PassOn(event)


def _decline_message(turn: Turn, event: Event, card: Card) -> Screen | None:
    """Answer a message that cannot be read or must not be; return None for any other.

    A message must not be read if it may be somebody's choice in a secret ballot.
    """
    if event.withheld and event.kind != "command":
        if allowed_routes.invites_secret_choice(turn.session, card.route):
            return allowed_routes.refer_to_secret_ballot(turn, card.route)
        return render_card_route(turn, card)
    if event.kind == "file" and event.file is None and not turn.installation.page:
        return render_card_route(turn, card).with_notice(view.say_message_unreadable(turn.t))
    return None


def _read_private_text(
    turn: Turn, event: Event, card: Card, prompt: Prompt, reading: timedelta
) -> ZaloMeaning:
    """Return the meaning that the first of `_READERS` finds, or else pass the text on."""
    # A table names its own items and is only previewed, so it may be late or repeated.
    if is_pasted_table(turn, event, card) and not uses_own_key(event, prompt):
        return PassOn(event)
    if prompt.is_obsolete:
        raise UnknownButton

    was_read = not is_late(event, card, reading)
    typed = replace(turn, text=event.text)
    may_be_vote = turn.is_seated and not is_order_for_open_vote(typed, card.route)
    ballots = BallotReply(turn, event, card) if may_be_vote else None
    reply = _Reply(turn, event, card, prompt, reading, was_read, ballots)
    for read in _READERS:
        if meaning := read(reply):
            return meaning

    if not card.asks or is_sheet_field(card.asks):
        event = replace(event, text=split_answers(event.text))
    _refuse_late_answer(turn, event, card, prompt)
    return PassOnText(event.text, ballots)


def split_answers(text: str) -> str:
    """Put each answer of `3=95; 4=90` on its own line: in Zalo on a PC, Enter sends."""
    return _BEFORE_ITEM.sub("\n", text) if _STARTS_WITH_ITEM.match(text) else text


def _refuse_late_answer(turn: Turn, event: Event, card: Card, prompt: Prompt) -> None:
    """Raise LateReply if an answer was written before the open question was sent.

    A line such as `3=95` names its own item, so it is late only if a newer message has overtaken
    it, or if several parts have its number. The rest of a paste is never late.
    """
    if awaits_rest(turn):
        return
    if are_sheet_lines(turn, event.text, card.asks):
        is_overtaken = event.sent_at < prompt.heard  # it could overwrite its own correction
        if is_overtaken or (
            is_late(event, card) and depends_on_screen(turn, event.text, card.asks)
        ):
            raise LateReply
    elif card.asks and is_late(event, card) and not card.route.startswith(_TAKES_OPTIONS):
        raise LateReply


def _note_photo_timing(turn: Turn, event: Event, card: Card, prompt: Prompt) -> Event:
    """Add to a file's event what is needed to tell which request it answers.

    That is whether it was sent before the present screen, and which request for a file a
    notification has pushed aside. Raises PhotosOnly if Zalo has passed on no file.
    """
    if event.file is None:
        raise PhotosOnly(view.build_screen_url(turn.installation.page, card.route))

    is_of_album = prompt.after_photo and event.sent_at >= prompt.heard
    is_interrupted = prompt.is_unasked and prompt.interruptions
    # Zalo does not mark albums, so the photos that share one receipt count as one.
    # Until that receipt is sent, the chat's last message stays the same, and so names the album.
    album = str(card.message_id) if event.file.kind == "photo" else ""
    shares_receipt = is_of_album and is_late(event, card)
    file = replace(
        event.file,
        album=album if shares_receipt else "",
        possible_album=album,
        is_late=is_late(event, card) and not is_of_album,
        interrupted_handler=prompt.interruptions[-1].takes if is_interrupted else "",
    )
    return replace(event, file=file)


# -- the readers; each returns None for a text that is not its own --------------------------------


def _read_repeated_order(reply: _Reply) -> Say | None:
    """Answer a verb that was carried out already with its receipt."""
    screen = verbs.repeat_receipt(reply.turn, reply.text, reply.card, reply.prompt)
    return Say(screen) if screen else None


def _read_interrupted_answer(reply: _Reply) -> Say | ResumeTask | None:
    """Bring back the interrupted question that a text answers."""
    meant = find_meant_question(reply.text, reply.card, reply.prompt, was_read=reply.was_read)
    if meant is None:
        return None
    if not restore_buttons(meant.screen):
        return ResumeTask(meant.route)
    return _ask_to_read_again(reply.turn, meant)


def _ask_to_read_again(turn: Turn, card: Card) -> Say:
    screen = dialogs.ask_again(turn, card)
    return Say(screen.with_notice(view.ask_to_read_again(turn.t), NoticeCue.ASKED_AGAIN))


def _doubt_disputed_act(reply: _Reply) -> Say | None:
    """Read a proposal back again if a text would confirm it after a failed correction.

    Its writer may believe that her correction was taken.
    """
    turn = reply.turn
    prompt = reply.prompt
    agrees = read_answer(reply.text) in (PlainAnswer.YES, PlainAnswer.ASSENT)
    is_yes = agrees or verbs.read_order(reply.text, prompt)
    chosen = prompt.get_route(prompt.find_key(reply.text))
    route = chosen or (prompt.find_act() if is_yes else "")
    if not is_disputed(turn, route):
        return None
    return Say(read_back_again(turn, dialogs.ask_again(turn, reply.card), route))


def _read_verb(reply: _Reply) -> CarryOut | Say | None:
    """Read a verb such as NỘP (submit) as the order for the act on screen.

    The act is carried out only if the verb is the one that was asked for, and its writer has had
    the read-back before her. Otherwise the act is read back again.
    """
    order = verbs.read_order(reply.text, reply.prompt)
    if order is None:
        return None
    is_early = not reply.was_read if reply.prompt.find_act() else reply.is_late
    if is_early or not verbs.may_act(order, reply.prompt):
        return _ask_to_read_again(reply.turn, reply.card)
    return CarryOut(order, reply.prompt)


def _read_vote(reply: _Reply) -> CastVotes | Say | None:
    """Read a ballot's code or choice as a vote, or say how to vote if that is in doubt."""
    if reply.ballots is None:
        return None
    saw_question = reply.was_read and reply.event.is_timed and not reply.prompt.is_covered
    found = reply.ballots.read_votes(was_read=saw_question)
    if found is None:
        return None
    return Say(found) if isinstance(found, Screen) else CastVotes(reply.ballots, found)


def _doubt_repeated_figure(reply: _Reply) -> Say | None:
    """Keep the “4” that has opened item 4 from also becoming its points."""
    turn = reply.turn
    card = reply.card
    figure = reply.text.strip(" .")
    if not figure.isdecimal() or figure != reply.prompt.last_key:
        return None
    # Whoever has no seat answers questions about her cluster, and has them all read back.
    if is_next_answer(card, was_read=reply.was_read) or (reply.was_read and not turn.is_seated):
        return None
    if not (takes_figures(card.asks) or is_light(reply.prompt.get_route(figure))):
        return None
    screen = dialogs.ask_again(turn, card)
    doubt = view.doubt_repeated_figure(figure, turn.t)
    return Say(screen.with_notice(doubt, NoticeCue.FIGURE_DOUBTED))


def _read_code(reply: _Reply) -> Choose | None:
    """Read the code that answers a witness's question, a roll call or a request for consent."""
    questions = reply.prompt.questions
    text = strip_courtesies(reply.text).strip(" .")
    code = next((code for code in find_codes(text, questions) if code.text == text), None)
    if code is None:
        return None
    routes_by_number = dict(enumerate(questions[code.letter].answers, 1))
    if code.number not in routes_by_number:
        raise NoSuchChoice
    return Choose(Option(routes_by_number[code.number]))


def _refuse_double(reply: _Reply) -> None:
    """Raise SentTwice if the same text has just led to the screen, and could do harm there."""
    if not _is_harmless_key(reply.text, reply.card, reply.prompt):
        refuse_repeated_text(
            reply.turn, reply.text, reply.card, reply.reading_time, was_read=reply.was_read
        )


def _is_harmless_key(text: str, card: Card, prompt: Prompt) -> bool:
    """Say whether a text is a menu key that does no harm if it comes twice.

    That is an option which only leads to another screen, or an unused letter while no field is
    open.
    """
    key = prompt.find_key(text)
    if key not in prompt.options:
        return bool(key) and not card.asks

    route = prompt.get_route(key)
    is_tick = get_route_name(route) == get_route_name(card.route)
    return not (is_light(route) or is_tick)


def _read_option(reply: _Reply) -> Choose | Say | None:
    """Read a text that chooses among the last message's options."""
    turn = reply.turn
    card = reply.card
    prompt = reply.prompt
    if not (key := prompt.find_key(reply.text)):
        return None
    if reply.is_late:
        raise LateReply
    if key not in prompt.options:
        if is_sheet_field(card.asks) and len(key) == 1:  # it may be a grade
            return None
        raise NoSuchChoice

    option = prompt.options[key]
    route = option.route
    if route == MORE:
        return Say(dialogs.show_more(turn, card, prompt)) if prompt.more or prompt.details else None
    is_yes = read_answer(reply.text) is PlainAnswer.YES
    if is_yes and prompt.is_covered and turn.is_seated and is_light(route):
        return _ask_to_read_again(turn, card)
    if allowed_routes.is_binding(route):
        return Say(dialogs.read_act_back(turn, card, route, option.label))
    return Choose(option)


def _read_named_act(reply: _Reply) -> Say | None:
    """Ask for confirmation of the one act that a text names by its verb or label."""
    acts = verbs.find_acts_by_verb(reply.text, reply.prompt) if reply.was_read else {}
    if not (acts or reply.card.asks):
        acts = verbs.find_folded_acts(reply.text, reply.prompt)
    if len(acts) != 1:
        return None

    [(route, label)] = acts.items()
    return Say(dialogs.read_act_back(reply.turn, reply.card, route, label))


def _read_request_for_screen(reply: _Reply) -> Say | None:
    """Send the screen again for “Thêm” (more), or for “tiếp” (next) while she chairs a meeting."""
    card = reply.card
    asks_for_more = parse_control_word(reply.text) is Word.MORE
    if asks_for_more or (is_chair_step(card.route) and fold_text(reply.text) in _GO_ON):
        return Say(render_card_route(reply.turn, card))
    return None


def _read_removal(reply: _Reply) -> Press | Say | None:
    """Read “remove the photo”, and “undo” below a photo's receipt."""
    turn = reply.turn
    card = reply.card
    removal = find_offered_removal(card.route, restore_buttons(card.screen))
    is_undo = removal is not None and fold_text(reply.text) in _UNDO
    if not (is_undo or asks_to_remove_photo(card.route, reply.text)):
        return None
    if reply.is_late:
        raise LateReply
    if removal and is_undo and not reply.prompt.after_photo:  # it may mean the move, or the answer
        screen = render_card_route(turn, card)
        return Say(add_reply(screen, view.say_nothing_done(turn.t), [removal]))
    if removal:
        return Press(removal.to)

    sheet_id = file_targets.find_open_sheet(turn, card.topic)
    route = sheet_id and pack_removal(turn, sheet_id, card.route)
    return Press(route) if route else None


def _decline_plain_answer(reply: _Reply) -> Say | None:
    """Say that a plain yes or no has done nothing, where a verb or a code is wanted."""
    turn = reply.turn
    card = reply.card
    prompt = reply.prompt
    answer = read_answer(reply.text)
    wants_verb = prompt.find_act() and answer is not PlainAnswer.NO and not card.asks
    if not (answer and (wants_verb or any(map(is_code, prompt.options)))):
        return None
    screen = dialogs.ask_again(turn, card) if prompt.is_covered else restore_screen(card)
    return Say(screen.with_notice(_point_to_code(turn, prompt, answer), NoticeCue.NOTHING_DONE))


def _point_to_code(turn: Turn, prompt: Prompt, answer: PlainAnswer) -> Markup:
    """Say that a yes or no has done nothing, and which code it stands for, except in a vote."""
    refusal = prompt.get_route(PlainAnswer.NO)
    for code, option in prompt.options.items():
        route = option.route
        fits = route == refusal if answer is PlainAnswer.NO else on.get_traits(route).coded
        if fits and is_code(code):
            pointer = view.point_to_code(code, option.label, turn.t)
            return view.say_nothing_done(turn.t) + " " + pointer
    return view.say_nothing_done(turn.t)


def _ask_for_number(reply: _Reply) -> Say | None:
    """Ask for a line's number after a plain answer to “is there any of these?” above a list."""
    prompt = reply.prompt
    if not read_answer(reply.text) or prompt.find_act() or not _suggests_no(reply.card, prompt):
        return None
    screen = render_card_route(reply.turn, reply.card)
    return Say(screen.with_notice(view.ask_for_number(reply.turn.t)))


def _suggests_no(card: Card, prompt: Prompt) -> bool:
    """Say whether a screen's main button is its “no”, such as “None, continue”."""
    refusal = prompt.get_route(PlainAnswer.NO)
    main = [button.to for button in restore_buttons(card.screen) if button.style == "primary"]
    return bool(refusal) and refusal in main


def _read_advertised_word(reply: _Reply) -> ZaloMeaning | None:
    return read_advertised_word(reply.turn, reply.text, reply.card)


_READERS: tuple[Callable[[_Reply], ZaloMeaning | None], ...] = (
    # First, because a verb that comes twice must not carry out the next read-back.
    _read_repeated_order,
    # Before the present question's readers, which would take the answer to an earlier one.
    _read_interrupted_answer,
    # Before the verb and the option, either of which would confirm the proposal.
    _doubt_disputed_act,
    # Before the vote, whose reader could take ĐỒNG Ý HẾT (all agree) for her own choice.
    _read_verb,
    # Before codes and options, which would press a ballot's button without the checks of a vote.
    _read_vote,
    # Before the refusal of doubles, because its question names the figure.
    _doubt_repeated_figure,
    # A code names its own question, so it is neither late nor a double.
    _read_code,
    # The readers above handle a double themselves. Those below would answer the next screen.
    _refuse_double,
    # What the message has offered comes before any word that it has not.
    _read_option,
    # After the options, because a verb or label that is itself an option needs no search.
    _read_named_act,
    # After the options, which take “Thêm” (more) if anything is behind it.
    _read_request_for_screen,
    # Not passed on, because at a sheet “undo” would take back her last answer.
    _read_removal,
    # Not passed on, because in other channels a yes confirms the read-back.
    _decline_plain_answer,
    # After that, because a question with codes wants a code, not a line's number.
    _ask_for_number,
    # Last, because CHẤM (score) and NỘP (submit) leave the screen, which may have a use for them.
    _read_advertised_word,
)
"""The readers of a text, in the order in which they are asked. The first meaning found counts."""
