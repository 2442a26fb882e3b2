"""A turn in Zalo: a message is read as a press, an answer or a photo, and gets one reply.

The card is the row that holds a chat's current screen, and the prompt is that screen as it was
sent, with the meaning of each reply. `text_menu.py` explains the replies: letters, figures, codes
and verbs.

Zalo has no buttons and no edits, and nothing says which message a reply is for. So each drawing of
the card is a new message, and the card's `message_id` is the time at which Zalo took that message.
A reply written before that time was meant for an older question; only a code is taken then.
"""

import re
from dataclasses import replace
from datetime import datetime, timedelta

from bot.sending.cards import CardDelivery, store_and_claim_card
from bot.sending.screen_json import checksum_screen, serialize_screen
from bot.turns.captions import direct_by_caption
from bot.turns.events import Event
from bot.turns.input_guard import guard_unsaved_input
from bot.turns.outcome import Effects
from bot.turns.repeated_texts import (
    READINGS,
    is_next_answer,
    note_leading_text,
    refuse_repeated_text,
)
from bot.turns.routing import HandlerResult, handle_event, open_typed_route, render_card_route
from bot.zalo import allowed_routes, dialogs, verbs
from bot.zalo.advertised_words import serve_advertised_word
from bot.zalo.ballot_replies import BallotReply
from bot.zalo.interruptions import (
    cover_question,
    find_meant_question,
    forget_old_exchanges,
    keep_crossed_news,
    keep_sheet_under_review,
    list_interruptions_with,
)
from bot.zalo.keywords import (
    PlainAnswer,
    is_letter_or_figure,
    parse_control_word,
    read_answer,
)
from bot.zalo.meeting_questions import CHAIR, ask_next_question, name_question, render_question
from bot.zalo.option_keys import MORE, is_light
from bot.zalo.question_codes import (
    choose_code_prefix,
    find_codes,
    is_code,
    is_polled_ballot,
    release_codes,
)
from bot.zalo.stored_prompt import Prompt
from bot.zalo.text_menu import compose_prompt
from handlers.home import zalo_view as view
from handlers.home.zalo_wording import load_zalo_translator
from handlers.intents.disputed_proposals import is_disputed, read_back_again
from handlers.intents.plain_yes import is_plain_yes
from handlers.intents.vote_cancelling import find_cancelling_route
from handlers.reply_words import Word
from handlers.route import get_route_name, pack
from handlers.routing_tables import ROUTES, is_accepted_by
from handlers.scoring.sheets.attachments import file_targets
from handlers.scoring.sheets.attachments.evidence import pack_removal
from handlers.scoring.sheets.typed_lines import MAX_TYPED_LENGTH
from handlers.screen import Screen
from handlers.turn import Turn
from models.people.queries.logins import InvitationState, find_valid_invitation
from models.people.queries.zalo_consent import find_reply_address
from models.people.refusals import (
    LateReply,
    LostByRestore,
    NoSuchChoice,
    PhotosOnly,
    QuestionFromBackup,
)
from models.people.tables import Person
from models.shared.messaging_tables import Card
from models.shared.refusals import NotUnderstood, SentTwice
from models.shared.text import fold_text, strip_courtesies

ALBUM_PAUSE = timedelta(seconds=3)
"""An album comes photo by photo; the reply waits this long for the next one."""
WORDS = {
    "menu": allowed_routes.HOME,
    "trang chinh": allowed_routes.HOME,
    "huong dan": "help.show",
    "dang nhap": "ways.code",
    "sign in": "ways.code",
}
"""Whole messages that mean the same on every screen."""
SHEET = "sheet.typed"
_TAKE_LINES = (SHEET, "evidence.typed", "filing.typed")
"""Questions at which `3=95` can only be meant for the sheet."""
_ITEM = r"[\w.]{0,9}\d[\w.]{0,9} ?="
_STARTS_WITH_ITEM = re.compile(_ITEM)
_BEFORE_ITEM = re.compile(rf"(?:; ?|, )(?={_ITEM})")
_SIGNED_COPY = re.compile(r"^(?:ban|bang)(?: tu cham| diem)*(?: da| co chu)? ky\b|^signed sheet")
_REMOVE_PHOTO = re.compile(
    r"(?:xoa|go|bo|huy) (?:anh|hinh|tep|file|minh chung)(?: nay| do| vua gui)?(?: di| nhe| a)?[.!]?"
    r"|(?:remove|delete) (?:the )?photos?"
)
_TAKES_OPTIONS = "quick.new"
"""Options are sent without waiting for each reply, and are read back before the vote opens."""
_DRAFTS = ("ask.", "quick.")
"""A typed order that its writer has dropped or replaced is not brought back."""
_NEED_WHOLE_QUESTION = (
    LateReply,
    LostByRestore,
    NoSuchChoice,
    NotUnderstood,
    QuestionFromBackup,
    SentTwice,
)
"""After these refusals, a writer may not have the present question before her."""
_GO_ON = ("tiep", "tiep tuc", "tiep theo", "next")
_UNDO = ("hoan tac", "undo")


def handle_message(
    turn: Turn, event: Event, card: Card, reading: timedelta = timedelta()
) -> Screen:
    """Return the screen that a message leads to. Raises what `handle_event` raises."""

    def serve() -> HandlerResult:
        return HandlerResult(_serve_message(turn, event, card, reading), below=True)

    screen = guard_unsaved_input(turn, event, card, serve).screen
    is_own_text = event.kind == "text" and not (event.from_group or event.withheld)
    if not is_own_text or fold_text(event.text) in WORDS:
        return screen
    return note_leading_text(turn, event.text, card, screen)


def _serve_message(turn: Turn, event: Event, card: Card, reading: timedelta) -> Screen:
    prompt = forget_old_exchanges(Prompt.from_stored(card.screen), turn.now)
    if screen := _decline_message(turn, event, card):
        return screen
    if event.kind == "file":
        event = _route_photo(turn, event, card, prompt)
    elif route := event.kind == "text" and WORDS.get(fold_text(event.text)):
        if route == allowed_routes.HOME:  # unlike the screen's own way home, it declines nothing
            return open_typed_route(turn, event, card, route)
        return _press_button(turn, event, card, route, "")
    elif event.kind == "text" and not event.from_group:
        return _serve_text(turn, event, card, prompt, reading * READINGS)
    elif event.kind == "text" and turn.is_seated:
        ballot = BallotReply(turn, event, card).answer_group_message()
        return ballot or handle_event(turn, event, card).screen
    return handle_event(turn, event, card).screen


def has_code(text: str, card: Card) -> bool:
    """Say whether a text names its question by a code, and so does not depend on the screen."""
    return bool(find_codes(text, Prompt.from_stored(card.screen).questions))


def _decline_message(turn: Turn, event: Event, card: Card) -> Screen | None:
    """Answer a message that is unreadable, or withheld as a possible secret vote; else None."""
    if event.withheld:
        if allowed_routes.invites_secret_choice(turn.session, card.route):
            return allowed_routes.refer_to_secret_ballot(turn, card.route)
        return render_card_route(turn, card)
    if event.kind == "file" and event.file is None and not turn.page:
        return render_card_route(turn, card).with_notice(view.say_message_unreadable(turn.t))
    return None


def _serve_text(turn: Turn, event: Event, card: Card, prompt: Prompt, reading: timedelta) -> Screen:
    """Serve a text as a vote, an option, a fixed word, or else as an answer or a request."""
    was_read = not _is_late(event, card, reading)
    typed = replace(turn, text=event.text)
    may_be_vote = turn.is_seated and not find_cancelling_route(typed, card.route)
    vote = BallotReply(turn, event, card) if may_be_vote else None
    if screen := (
        verbs.repeat_receipt(turn, event.text, card, prompt)
        or _resume_question(turn, event, card, prompt, was_read=was_read)
        or _doubt_disputed_act(turn, event, card, prompt)
        or _serve_verb(turn, event, card, prompt, was_read=was_read)
        or (vote and vote.serve(was_read=was_read and event.is_timed and not prompt.is_covered))
        or _doubt_repeated_figure(turn, event, card, prompt, was_read=was_read)
        or _serve_code(turn, event, card, prompt)
    ):
        return screen

    if not _is_harmless_key(event.text, card, prompt):
        refuse_repeated_text(turn, event.text, card, reading, was_read=was_read)
    if screen := (
        _serve_option(turn, event, card, prompt)
        or _read_named_act_back(turn, event, card, prompt, was_read=was_read)
        or _serve_word(turn, event, card, prompt)
    ):
        return screen
    if not card.asks or card.asks.startswith(SHEET):
        event = replace(event, text=split_answers(event.text))
    _route_text(turn, event, card, prompt)
    try:
        screen = handle_event(turn, event, card).screen
    except NotUnderstood:
        if advice := vote and vote.explain_no_vote(None):
            return advice
        raise
    screen = verbs.disown_old_receipt(turn, event.text, screen)
    return (vote and vote.explain_no_vote(screen)) or screen


def split_answers(text: str) -> str:
    """Put each answer of `3=95; 4=90` on its own line: in Zalo on a PC, Enter sends."""
    return _BEFORE_ITEM.sub("\n", text) if _STARTS_WITH_ITEM.match(text) else text


def _is_late(event: Event, card: Card, reading: timedelta = timedelta()) -> bool:
    """Say whether a message was written before the card's present question could be read."""
    is_unsent = card.made < card.wanted or Prompt.from_stored(card.screen).is_unsent
    return is_unsent or event.sent_at < (card.message_id or 0) + reading.total_seconds() * 1000


def _resume_question(
    turn: Turn, event: Event, card: Card, prompt: Prompt, *, was_read: bool
) -> Screen | None:
    """Bring back the interrupted question that a text answers; None if it answers none."""
    meant = find_meant_question(event.text, card, prompt, was_read=was_read)
    if meant is None:
        return None
    return dialogs.ask_again(turn, meant).with_notice(view.ask_to_read_again(turn.t))


def _doubt_disputed_act(turn: Turn, event: Event, card: Card, prompt: Prompt) -> Screen | None:
    """Ask again if a text would confirm what its writer has just failed to correct; else None."""
    agrees = read_answer(event.text) in (PlainAnswer.YES, PlainAnswer.ASSENT)
    is_yes = agrees or verbs.read_order(event.text, prompt)
    chosen = prompt.options.get(prompt.find_key(event.text), [""])[0]
    route = chosen or (prompt.find_act() if is_yes else "")
    if not is_disputed(turn, route):
        return None
    return read_back_again(turn, dialogs.ask_again(turn, card), route)


def _serve_verb(
    turn: Turn, event: Event, card: Card, prompt: Prompt, *, was_read: bool
) -> Screen | None:
    """Carry out the last message's act, or read it back again; None if a text is no verb."""
    said = verbs.read_order(event.text, prompt)
    if said is None:
        return None
    is_early = not was_read if prompt.find_act() else _is_late(event, card)
    if is_early or not verbs.may_act(said, prompt):
        return dialogs.ask_again(turn, card).with_notice(view.ask_to_read_again(turn.t))

    route, label = prompt.options[said.word]
    screen = _follow_option(turn, event, card, route, label)
    verbs.record_receipt(turn, card, prompt, said, screen)
    return screen


def _doubt_repeated_figure(
    turn: Turn, event: Event, card: Card, prompt: Prompt, *, was_read: bool
) -> Screen | None:
    """Keep the “4” that has opened item 4 from also becoming its points; None for other texts."""
    figure = strip_courtesies(event.text).strip(" .")
    if not figure.isdecimal() or figure != prompt.last_key:
        return None
    if is_next_answer(card, was_read=was_read):
        return None
    if not (card.asks or is_light(prompt.options.get(figure, [""])[0])):
        return None
    return dialogs.ask_again(turn, card).with_notice(view.doubt_repeated_figure(figure, turn.t))


def _is_harmless_key(text: str, card: Card, prompt: Prompt) -> bool:
    """Say whether a text is a key that only opens or reads back something, or means nothing."""
    key = prompt.find_key(text)
    if key not in prompt.options:
        return bool(key) and not card.asks

    route = prompt.options[key][0]
    is_tick = get_route_name(route) == get_route_name(card.route)
    return not (is_light(route) or is_tick)


def _serve_code(turn: Turn, event: Event, card: Card, prompt: Prompt) -> Screen | None:
    """Serve the code that answers a witness's question, a roll call or a request for consent."""
    text = strip_courtesies(event.text).strip(" .")
    codes = [code for code in find_codes(text, prompt.questions) if code[0] == text]
    if not codes:
        return None
    answers = prompt.questions[codes[0][1].upper()].answers
    place = int(codes[0][2])
    if not 0 < place <= len(answers):
        raise NoSuchChoice
    return _follow_option(turn, event, card, answers[place - 1], "")


def _serve_option(turn: Turn, event: Event, card: Card, prompt: Prompt) -> Screen | None:
    """Serve a text that chooses among the last message's options; None if it does not."""
    if not (key := prompt.find_key(event.text)):
        return None
    is_held_code = is_code(key) and not prompt.version
    if not is_held_code and _is_late(event, card):
        raise LateReply
    if key not in prompt.options:
        if get_route_name(card.asks) == SHEET and len(key) == 1:  # it may be a grade
            return None
        raise NoSuchChoice
    route, label = prompt.options[key]
    if route == MORE:
        return dialogs.show_more(turn, card, prompt) if prompt.more or prompt.details else None
    if prompt.version and allowed_routes.is_binding(route):
        return dialogs.read_act_back(turn, card, route, label)
    return _follow_option(turn, event, card, route, label)


def _read_named_act_back(
    turn: Turn, event: Event, card: Card, prompt: Prompt, *, was_read: bool
) -> Screen | None:
    """Read back an act that a text names in place of its letter; None if it names no single one."""
    acts = verbs.find_acts_by_verb(event.text, prompt) if was_read else {}
    if not (acts or card.asks):
        acts = verbs.find_folded_acts(event.text, prompt)
    if len(acts) != 1:
        return None

    [(route, label)] = acts.items()
    return dialogs.read_act_back(turn, card, route, label)


def _follow_option(turn: Turn, event: Event, card: Card, route: str, label: str) -> Screen:
    """Press an option's button, and skip the screens that would only cost a message."""
    name = get_route_name(route)
    if name == "ballot.list" and label and (ballot := render_question(turn, route)):
        return ballot
    screen = _press_button(turn, event, card, route, label)
    if name not in ROUTES and name_question(route):
        return ask_next_question(turn, route, screen, Prompt.from_stored(card.screen).waiting)
    return screen


def _serve_word(turn: Turn, event: Event, card: Card, prompt: Prompt) -> Screen | None:
    """Serve a word that works without a button of its own; None for any other text."""
    word = parse_control_word(event.text)
    if word is Word.MORE or (card.route.startswith(CHAIR) and fold_text(event.text) in _GO_ON):
        return render_card_route(turn, card)
    if route := _find_removal(turn, event, card, prompt):
        return _press_button(turn, event, card, route, "")
    answer = read_answer(event.text)
    wants_verb = prompt.find_act() and answer is not PlainAnswer.NO and not card.asks
    if answer and (wants_verb or any(map(is_code, prompt.options))):
        screen = (
            dialogs.ask_again(turn, card) if prompt.is_covered else dialogs.restore_screen(card)
        )
        return screen.with_notice(view.say_nothing_done(turn.t))
    if card.route.startswith("explaining.show") and is_plain_yes(event.text):
        return None  # it begins the explanation, as in any other chat
    none = prompt.options.get(PlainAnswer.NO, [""])[0]
    if answer and none and not prompt.find_act() and none == prompt.options.get("A", [""])[0]:
        return render_card_route(turn, card).with_notice(view.ask_for_number(turn.t))
    return serve_advertised_word(turn, event, card)


def _find_removal(turn: Turn, event: Event, card: Card, prompt: Prompt) -> str:
    """Return the route for “remove the photo”, or for “undo” right after a photo; else empty."""
    words = fold_text(event.text)
    is_at_evidence = get_route_name(card.route) == "evidence.show"
    if not (
        _REMOVE_PHOTO.fullmatch(words) or (is_at_evidence and prompt.after_photo and words in _UNDO)
    ):
        return ""
    if not card.route.startswith(("sheet.", "evidence.")):
        return ""
    if _is_late(event, card):
        raise LateReply
    sheet_id = file_targets.find_open_sheet(turn, card.topic)
    return pack_removal(turn, sheet_id, card.route) if sheet_id else ""


def _press_button(turn: Turn, event: Event, card: Card, route: str, label: str) -> Screen:
    if not allowed_routes.is_offered(turn.session, route):
        place = route if get_route_name(route) in ROUTES else card.route
        return allowed_routes.refer_to_page(turn, label, place, card.route)
    tap = replace(event, kind="tap", text=route, message_id=card.message_id or 0)
    return handle_event(turn, tap, card).screen


def _route_text(turn: Turn, event: Event, card: Card, prompt: Prompt) -> None:
    """Refuse an answer that is late; direct lines such as `3=95` to the unit's sheet."""
    is_for_sheet = not card.asks or card.asks.startswith(_TAKE_LINES)
    if is_for_sheet and replace(turn, text=event.text).parse_pairs(MAX_TYPED_LENGTH):
        if event.sent_at < prompt.heard:  # it could overwrite its own correction
            raise LateReply
        if get_route_name(card.asks) != SHEET and (
            sheet_id := file_targets.find_open_sheet(turn, card.topic)
        ):
            card.asks = pack(SHEET, sheet_id)
    elif card.asks and _is_late(event, card) and not card.route.startswith(_TAKES_OPTIONS):
        raise LateReply


def _route_photo(turn: Turn, event: Event, card: Card, prompt: Prompt) -> Event:
    """Direct a file to what its caption names; have a late one ask for its item."""
    if event.file is None:
        raise PhotosOnly(view.build_screen_url(turn.page, card.route))
    awaits_other_paper = is_accepted_by(get_route_name(card.takes), "signed paper")
    is_signed_copy = not awaits_other_paper and _SIGNED_COPY.search(fold_text(event.file.caption))
    if is_signed_copy and (sheet_id := file_targets.find_unit_sheet(turn, card.topic)):
        card.takes = pack("sheetfiles.take", sheet_id)
        return event
    if directed := direct_by_caption(turn, event, card):
        return directed
    is_of_album = prompt.after_photo and event.sent_at >= prompt.heard and not event.file.caption
    if _is_late(event, card) and not is_of_album:
        card.route = card.asks = card.takes = ""
    return event


def store_reply(
    turn: Turn, event: Event, card: Card, screen: Screen, now: datetime, holder: str
) -> Effects:
    """End a turn: put the screen on the card as the chat's next message."""
    if turn.person is None and find_reply_address(turn.session, card.chat_id) is None:
        return Effects(kind=event.kind)  # the consent has ended since the message came
    if screen.secrets and screen.route == "ways.show":  # a sign-in code leaves the question open
        cover_question(card)
        return Effects(kind=event.kind, chat_id=card.chat_id, secrets=screen.secrets)
    turn = _update_language(turn, screen)
    screen = allowed_routes.restrict_to_zalo(turn, screen, card.route)
    if event.withheld:
        screen = screen.with_notice(view.say_message_discarded(turn.t))
    before = _note_message(turn, event, card, screen)
    screen = replace(screen, is_redrawn=_is_notice_enough(turn, event, card, screen))
    unsent = before.warnings if card.made < card.wanted else ""
    before = replace(
        before,
        questions=release_codes(turn, before.questions),
        code_prefix=choose_code_prefix(turn, screen),
    )
    is_polled = is_polled_ballot(turn, screen)
    prompt = replace(
        compose_prompt(screen, before, turn.page, turn.t, unsent, is_polled=is_polled),
        is_unsent=False,
        heard=max(before.heard, event.sent_at),
        after_photo=event.upload is not None,
    )
    card.dead = False
    card.used_at = turn.now
    if event.file:
        card.not_before = now + ALBUM_PAUSE
    delivery = store_and_claim_card(card, screen, now, holder, turn.keys, below=True)
    card.screen = prompt.store_in(card.screen)
    return Effects(
        kind=event.kind,
        delivery=delivery and replace(delivery, stored=card.screen),
        chat_id=card.chat_id,
        secrets=screen.secrets,
    )


def _update_language(turn: Turn, reply: Screen) -> Turn:
    """Return the turn in its reply's language, which a setting or an invitation may have set."""
    source: Person | InvitationState | None = None
    if turn.person:
        source = turn.session.get(Person, turn.person.person_id)
    elif invitation_id := reply.kept.get("invitation"):
        source = find_valid_invitation(turn.session, invitation_id, turn.now, turn.today)

    if source is None or source.locale == turn.t.locale:
        return turn
    return replace(turn, t=load_zalo_translator(source.locale))


def _note_message(turn: Turn, event: Event, card: Card, reply: Screen) -> Prompt:
    """Return the card's prompt, with what must be known of this message when the next comes."""
    prompt = forget_old_exchanges(Prompt.from_stored(card.screen), turn.now)
    if event.kind == "tap":  # Zalo has none: the bot writes again by itself
        return replace(
            prompt, is_unasked=True, interruptions=list_interruptions_with(card, turn.now)
        )

    done = prompt.last_receipt
    has_just_acted = done is not None and done.is_repeated_by(event.text)
    key = prompt.find_key(event.text)
    is_resumed = view.ask_to_read_again(turn.t) in reply.notice
    is_choice = key in prompt.options and not is_resumed
    stays_in_field = card.asks and reply.asks == card.asks
    # No order that replaces a quick vote takes OPEN, so that word can still bring its read-back.
    is_set_aside = card.route.startswith("quick.") and reply.route.startswith("ask.command")
    is_replaced_draft = card.route.startswith(_DRAFTS) and not (stays_in_field or is_set_aside)
    has_accepted = has_just_acted and done is not None and done.word == Word.ACCEPT
    if has_accepted or fold_text(event.text) in WORDS:
        interruptions = []
    elif is_resumed and prompt.is_unasked and prompt.find_act() and reply.route != card.route:
        interruptions = keep_crossed_news(card, turn.now)
    elif has_just_acted or is_choice or is_resumed:
        interruptions = keep_sheet_under_review(list_interruptions_with(card, turn.now))
    elif is_replaced_draft or _is_unchanged(card, reply):
        interruptions = list(prompt.interruptions)
    else:
        interruptions = list_interruptions_with(card, turn.now)

    # At a sheet's list, the field reads the figure that opens an item.
    opens_item = card.route.startswith("sheet.part") and reply.route.startswith("sheet.item")
    last_key = key or strip_courtesies(event.text).strip(" .")
    is_doubted = view.doubt_repeated_figure(last_key, turn.t) in reply.notice
    is_key = (is_choice or opens_item) and is_letter_or_figure(event.text) and not is_doubted
    return replace(
        prompt,
        is_unasked=False,
        has_just_acted=has_just_acted,
        last_key=last_key if is_key else "",
        interruptions=interruptions,
    )


def _is_unchanged(card: Card, screen: Screen) -> bool:
    """Say whether a screen is the card's own, apart from its notice."""
    stored = serialize_screen(screen, with_layout=False)
    return checksum_screen(stored) == checksum_screen(card.screen)


def _is_notice_enough(turn: Turn, event: Event, card: Card, screen: Screen) -> bool:
    """Say whether the writer has a reply's screen before her, so that only its notice is new."""
    refusals = (refusal().said(turn.t) for refusal in _NEED_WHOLE_QUESTION)
    is_lost = event.withheld or _is_late(event, card) or any(x in screen.notice for x in refusals)
    if is_lost or not turn.is_seated:
        return False
    if not (screen.notice and Prompt.from_stored(card.screen).version):
        return False
    return screen.is_redrawn or (_is_unchanged(card, screen) and not screen.below)


def replace_unsent_reply(
    turn: Turn, card: Card, screen: Screen, holder: str
) -> CardDelivery | None:
    """Put a screen in the place of a reply that has not left yet."""
    used_at = card.used_at
    effects = store_reply(
        turn, Event("tap", card.chat_id, private=True), card, screen, turn.now, holder
    )
    card.used_at = used_at
    return effects.delivery
