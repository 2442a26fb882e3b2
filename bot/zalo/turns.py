"""A turn in Zalo: a message is read as a press, an answer or a photo, and gets one reply.

Zalo has no buttons and no edits, and nothing says which message a reply is for. So each drawing of
the card is a new message, and the card's `message_id` is the time at which Zalo took that message.
A reply written before that time was meant for an older question. One written after a notification
may have been, too: if it fits both, it is read back, and only a code confirms it.
"""

import re
from dataclasses import replace
from datetime import datetime, timedelta

from bot.sending.cards import CardDelivery, store_and_claim_card
from bot.turns.events import Event
from bot.turns.outcome import Effects
from bot.turns.routing import handle_event, render_card_route
from bot.zalo import allowed_routes
from bot.zalo.ballot_replies import mark_options, read_back_unless_certain
from bot.zalo.keywords import PlainAnswer, parse_control_word, read_answer
from bot.zalo.meeting_questions import ANSWERS, CHAIR, ask_next_question, render_question
from bot.zalo.text_menu import WAY_ON, Prompt, compose_prompt, is_code, parse_option_key
from handlers.home import zalo_view as view
from handlers.home.zalo_view import Word
from handlers.route import get_route_name, pack
from handlers.routing_tables import ROUTES
from handlers.scoring.sheets.attachments import unassigned_files
from handlers.scoring.sheets.attachments.evidence import pack_removal
from handlers.scoring.sheets.typed_lines import MAX_TYPED_LENGTH
from handlers.screen import Screen
from handlers.turn import Turn
from models.people.queries.zalo_consent import find_reply_address
from models.people.refusals import LateReply, NoSuchChoice, PhotosOnly
from models.scoring.queries.sheets.sheet import my_sheet
from models.scoring.refusals import UnknownItem
from models.shared.messaging_tables import Card
from models.shared.text import fold_text
from models.shared.topic_names import read_topic_id, sheet_topic

ALBUM_PAUSE = timedelta(seconds=3)
"""An album comes photo by photo; the reply waits this long for the next one."""
REPEAT_READINGS = 4
"""A key that comes again within so many reading times was sent before its reply was read."""
WORDS = {
    "menu": allowed_routes.HOME,
    "trang chinh": allowed_routes.HOME,
    "huong dan": "help.show",
    "dang nhap": "ways.code",
    "sign in": "ways.code",
}
"""Whole messages that mean the same on every screen."""
SHEET = "sheet.typed"
_READ_BACKS = ("sheet.propose", "sheet.again")
_TAKE_LINES = (SHEET, "evidence.typed", "filing.typed")
"""Questions at which `3=95` can only be meant for the sheet."""
_ITEM = r"[\w.]{0,9}\d[\w.]{0,9} ?="
_STARTS_WITH_ITEM = re.compile(_ITEM)
_BEFORE_ITEM = re.compile(rf"(?:; ?|, )(?={_ITEM})")
_SIGNED_COPY = re.compile(r"^(?:ban|bang)(?: tu cham| diem)*(?: da| co chu)? ky\b|^signed sheet")
_OTHER_PAPERS = ("agreement.", "invited.", "proxy.", "registration.", "report.", "tellers.")
"""These ask for a signed paper of their own, which is not the unit's sheet."""
_REMOVE_PHOTO = re.compile(
    r"(?:xoa|go|bo|huy) (?:anh|hinh|tep|file|minh chung)(?: nay| do| vua gui)?(?: di| nhe| a)?[.!]?"
    r"|(?:remove|delete) (?:the )?photos?"
)
_GO_ON = ("tiep", "tiep tuc", "tiep theo", "next")
_UNDO = ("hoan tac", "undo")
_CAPTION = re.compile(
    r"\s*(?:mục|muc|item)\s+([\w.]{0,19}\w)[\s.:,–-]*(.*)", re.IGNORECASE | re.DOTALL
)


def handle_message(
    turn: Turn, event: Event, card: Card, reading: timedelta = timedelta()
) -> Screen:
    """Return the screen that a message leads to. Raises what `handle_event` raises."""
    prompt = Prompt.from_stored(card.screen)
    if screen := _decline_message(turn, event, card, reading):
        return screen
    if event.kind == "file":
        event = _route_photo(turn, event, card, prompt)
    elif route := event.kind == "text" and WORDS.get(fold_text(event.text)):
        return _press_button(turn, event, card, route, "")
    elif event.kind == "text" and not event.from_group:
        if screen := _serve_choice(turn, event, card, prompt) or _serve_word(
            turn, event, card, prompt
        ):
            return screen
        if not card.asks or card.asks.startswith(SHEET):
            event = replace(event, text=split_answers(event.text))
        _route_text(turn, event, card, prompt)
    return handle_event(turn, event, card).screen


def _decline_message(turn: Turn, event: Event, card: Card, reading: timedelta) -> Screen | None:
    """Answer a message that is withheld, unreadable or a repetition; None for any other."""
    if event.withheld:
        if allowed_routes.invites_secret_choice(turn.session, card.route):
            return allowed_routes.refer_to_secret_ballot(turn, card.route)
        return render_card_route(turn, card)
    if event.kind == "file" and event.file is None and not turn.page:
        return render_card_route(turn, card).with_notice(view.say_message_unreadable(turn.t))
    prompt = Prompt.from_stored(card.screen)
    if event.kind == "text" and _repeats_key(event, card, prompt, reading):
        card.screen = replace(prompt, is_doubted=True).store_in(card.screen)
        return render_card_route(turn, card).with_notice(view.warn_of_repeated_letter(turn.t))
    if event.kind == "text" and prompt.after_saving and parse_option_key(event.text) == WAY_ON:
        return render_card_route(turn, card).with_notice(view.say_saved_already(turn.t))
    return None


def split_answers(text: str) -> str:
    """Put each answer of `3=95; 4=90` on its own line: in Zalo on a PC, Enter sends."""
    return _BEFORE_ITEM.sub("\n", text) if _STARTS_WITH_ITEM.match(text) else text


def _is_late(event: Event, card: Card) -> bool:
    """Say whether a message was written before the card's present question had arrived."""
    is_unsent = card.made < card.wanted or Prompt.from_stored(card.screen).is_unsent
    return is_unsent or event.sent_at < (card.message_id or 0)


def _repeats_key(event: Event, card: Card, prompt: Prompt, reading: timedelta) -> bool:
    """Say whether a key would act on the screen that it has just led to.

    Items and ballots are answered in quick succession, and read back before they bind.
    """
    key = parse_option_key(event.text)
    if key != prompt.chosen or key not in prompt.options or _is_late(event, card):
        return False
    waited = timedelta(milliseconds=event.sent_at - (card.message_id or 0))
    name = get_route_name(prompt.options[key][0])
    is_free = name in ROUTES or name.startswith(("sheet.", "ballot."))
    return (name in allowed_routes.BINDING or not is_free) and waited < reading * REPEAT_READINGS


def _serve_choice(turn: Turn, event: Event, card: Card, prompt: Prompt) -> Screen | None:
    """Serve a text that chooses among the options; None if it is meant as something else."""
    if marks := prompt.find_marks(event.text):
        if _is_late(event, card):
            raise LateReply
    elif not (key := _find_key(event, card, prompt)):
        return None
    key = marks[0] if marks else key
    route, label = prompt.options[key]
    is_contested = not is_code(key) and prompt.is_contested(event.text, route, turn.now)
    if is_contested or is_code(key):
        card.screen = replace(prompt, is_doubted=is_contested).store_in(card.screen)
    if _is_ballot_option(card, route) and marks:
        screen = mark_options(turn, event, card, [prompt.options[mark][0] for mark in marks])
    elif is_contested and not _is_ballot_option(card, route):
        screen = render_card_route(turn, card)
    else:
        screen = _follow_option(turn, event, card, route, label, is_way_on=key == WAY_ON)
    return screen.with_notice(view.warn_of_ambiguous_answer(turn.t)) if is_contested else screen


def _is_ballot_option(card: Card, route: str) -> bool:
    """Say whether a button only marks a ballot, which is then read back."""
    buttons = (button for row in card.screen.get("rows", ()) for button in row)
    return any(button.get("to") == route and button.get("role") == "option" for button in buttons)


def _follow_option(
    turn: Turn, event: Event, card: Card, route: str, label: str, *, is_way_on: bool
) -> Screen:
    """Press an option's button, and skip the screens that would only cost a message."""
    route = read_back_unless_certain(turn, event, card, route)
    name = get_route_name(route)
    if name == "ballot.list" and is_way_on and (ballot := render_question(turn, route)):
        return ballot
    if name == "ballot.vote":  # the next letters are the whole choice
        turn = replace(turn, kept={})
    screen = _press_button(turn, event, card, route, label)
    if name in ANSWERS and allowed_routes.is_offered(turn.session, route):
        return ask_next_question(turn, route, screen, Prompt.from_stored(card.screen).waiting)
    if label and name not in ROUTES and screen.route.startswith(CHAIR) and not screen.notice:
        return screen.with_notice(view.acknowledge_choice(label, turn.t))
    return screen


def _find_key(event: Event, card: Card, prompt: Prompt) -> str:
    """Return the option that a text chooses; empty if it is meant as something else."""
    key = prompt.find_key(event.text)
    if not key:
        return ""
    if is_code(key):  # it belongs to one question, whenever it comes
        if key not in prompt.options:
            raise NoSuchChoice
    elif _is_late(event, card):
        raise LateReply
    elif key not in prompt.options:
        # At an item a letter may be a grade; where a code is wanted, the reply says so.
        if get_route_name(card.asks) != SHEET and not prompt.is_doubted:
            raise NoSuchChoice
        return ""
    return key


def _serve_word(turn: Turn, event: Event, card: Card, prompt: Prompt) -> Screen | None:
    """Serve a word that works without a button of its own; None for any other text."""
    word, is_at_item = parse_control_word(event.text), card.asks.startswith(SHEET)
    goes_on = card.route.startswith(CHAIR) and fold_text(event.text) in _GO_ON
    if goes_on or (word is Word.DETAILS and is_at_item):
        return render_card_route(turn, card)
    if _agrees_in_vain(event.text, card, prompt):
        return render_card_route(turn, card).with_notice(view.ask_to_confirm_anew(turn.t))
    if route := _find_removal(turn, event, card, prompt):
        return _press_button(turn, event, card, route, "")
    is_yes = read_answer(event.text) in (PlainAnswer.YES, PlainAnswer.ASSENT)
    none = prompt.options.get(PlainAnswer.NO, [""])[0]
    if is_yes and none and none == prompt.options.get(WAY_ON, [""])[0]:
        ask = view.ask_for_number if is_at_item else view.ask_for_letter
        return render_card_route(turn, card).with_notice(ask(turn.t))
    shows_sheet = read_topic_id(card.topic, sheet_topic) is not None
    is_at_sheet = shows_sheet and (is_at_item or not card.asks)
    if (
        word is Word.SUBMIT
        and is_at_sheet
        and (sheet := unassigned_files.find_open_sheet(turn, card.topic))
    ):
        return _press_button(turn, event, card, pack("sheet.check", sheet), "")
    return None


def _find_removal(turn: Turn, event: Event, card: Card, prompt: Prompt) -> str:
    """Return the route that “xóa ảnh” asks for, or “hoàn tác” right after a photo; else empty."""
    words, is_at_evidence = fold_text(event.text), get_route_name(card.route) == "evidence.show"
    if not (
        _REMOVE_PHOTO.fullmatch(words) or (is_at_evidence and prompt.after_photo and words in _UNDO)
    ):
        return ""
    if not card.route.startswith(("sheet.", "evidence.")):
        return ""
    if _is_late(event, card):
        raise LateReply
    sheet_id = unassigned_files.find_open_sheet(turn, card.topic)
    return pack_removal(turn, sheet_id, card.route) if sheet_id else ""


def _agrees_in_vain(text: str, card: Card, prompt: Prompt) -> bool:
    """Say whether a text is a yes at a read-back that takes another answer."""
    is_yes = read_answer(text) in (PlainAnswer.YES, PlainAnswer.ASSENT)
    if prompt.is_doubted:
        return is_yes or bool(parse_option_key(text))
    wants_code = any(map(is_code, prompt.options)) and not prompt.field_keys
    if card.route.startswith("ballot.sure") or wants_code:
        return is_yes
    return prompt.was_interrupted and parse_control_word(text) is Word.AGREE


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
            sheet_id := unassigned_files.find_open_sheet(turn, card.topic)
        ):
            card.asks = pack(SHEET, sheet_id)
    elif card.asks and _is_late(event, card):
        raise LateReply


def _route_photo(turn: Turn, event: Event, card: Card, prompt: Prompt) -> Event:
    """Direct a file to what its caption names; have a late one ask for its item."""
    if event.file is None:
        raise PhotosOnly(view.build_screen_url(turn.page, card.route))
    is_signed_copy = not card.takes.startswith(_OTHER_PAPERS) and _SIGNED_COPY.search(
        fold_text(event.file.caption)
    )
    if is_signed_copy and (sheet_id := unassigned_files.find_unit_sheet(turn, card.topic)):
        card.takes = pack("sheetfiles.take", sheet_id)
        return event
    named = _CAPTION.fullmatch(event.file.caption)
    if named and (sheet_id := unassigned_files.find_open_sheet(turn, card.topic)):
        sheet = my_sheet(turn.session, turn.me, sheet_id, turn.now)
        if item := sheet.loaded.find(named[1]):
            card.takes = pack("evidence.take", sheet_id, sheet.items[item.code].number)
            return replace(
                event,
                file=replace(event.file, caption=named[2]),
                upload=event.upload and replace(event.upload, caption=named[2]),
            )
        if any(map(str.isdigit, named[1])):  # and not a word, as in “mục tiêu”
            raise UnknownItem(named[1])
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
        return Effects(kind=event.kind, chat_id=card.chat_id, secrets=screen.secrets)
    screen, before = (
        allowed_routes.restrict_to_zalo(turn, screen, card.route),
        Prompt.from_stored(card.screen),
    )
    if event.withheld:
        screen = screen.with_notice(view.say_message_discarded(turn.t))
    in_full = parse_control_word(event.text) is Word.DETAILS
    unsent = before.warnings if card.made < card.wanted else ""
    is_doubted = before.is_doubted and _is_same_matter(screen.route, card.route)
    before = replace(before, is_doubted=is_doubted, rivals=())
    # One message confirms or enters a list of hands, so a repeated answer must not do that.
    has_voted = card.route.startswith("ballot.") and bool(parse_option_key(event.text))
    is_back_in_chair = has_voted and screen.route.startswith(CHAIR)
    if screen.unasked and (screen.route.startswith("hands.") or is_back_in_chair):
        before = before.add_rival(before, "", turn.now)
    prompt = replace(
        compose_prompt(screen, before, turn.page, turn.t, unsent, in_full=in_full),
        was_interrupted=False,
        is_unsent=False,
        heard=max(before.heard, event.sent_at),
        after_photo=event.upload is not None,
        chosen=parse_option_key(event.text),
        has_read_back=before.has_read_back or screen.route.startswith(_READ_BACKS),
    )
    if prompt.has_read_back and _is_saved_at_once(event, card, screen):
        way_on = get_route_name(prompt.options.get(WAY_ON, [""])[0])
        # From item to item “A” is the usual answer, unless a read-back has just asked for it.
        was_asked = card.route.startswith("sheet.propose") and way_on == "sheet.set"
        prompt = replace(prompt, after_saving=was_asked or way_on == "sheet.rest")
    card.dead, card.used_at = False, turn.now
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


def _is_saved_at_once(event: Event, card: Card, screen: Screen) -> bool:
    """Say whether a screen acknowledges an item's typed answer that was not read back."""
    is_typed = event.kind == "text" and not Prompt.from_stored(card.screen).find_key(event.text)
    is_at_item = card.asks.startswith(SHEET) and not card.route.startswith("sheet.part")
    return is_typed and is_at_item and screen.notice.striptags().startswith("✓")


def _is_same_matter(route: str, other: str) -> bool:
    """Say whether two routes are of the same feature, and about the same row."""
    first, second = (re.sub(r"\.\w+", "", payload).split(":")[:2] for payload in (route, other))
    return first == second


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
