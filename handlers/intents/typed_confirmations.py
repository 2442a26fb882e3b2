"""Serve a typed “yes”, “no” or label on a screen that asks for a press.

A word presses a button only if that saves the writer's own value or changes her draft. For
anything else it points to the button, or in Zalo to its verb.
"""

import re
from collections.abc import Sequence
from typing import NamedTuple

from markupsafe import Markup

from handlers.intents.conversation_keys import Conversation
from handlers.intents.current_screen import TypingPlace
from handlers.intents.disputed_proposals import is_disputed, read_back_again
from handlers.intents.facts import Facts
from handlers.intents.fields.unconfirmed_text import get_kind
from handlers.intents.fields.unconfirmed_text_view import APPEND, CONFIRM
from handlers.intents.parsing.sentence_types import (
    LONGEST_ANSWER,
    ControlWord,
    begins_with_no,
    match_control_phrase,
)
from handlers.intents.request import extract_meaningful_words
from handlers.toolkit import on
from handlers.toolkit.field_kinds import ForOthers
from handlers.toolkit.grammar.sentence import Sentence, compile_pattern
from handlers.toolkit.route import get_route_name, unpack
from handlers.toolkit.screen import Button, NoticeCue, Screen, to_plain_text
from handlers.toolkit.turn import Turn
from models.scoring.queries.appraisal import load_appraisal
from models.scoring.rules.appraiser_replies import (
    ends_by_keeping,
    is_only_agreement,
    is_only_keeping,
    parse_appraisal_command,
)
from models.shared.grammar.confirmations import ENGLISH_GO_AHEAD, is_confirmation
from models.shared.grammar.vocabulary import (
    FIRM_YES,
    MILD,
    OPENING,
    POLITE,
    Grade,
    grade_answer,
    strip_courtesies,
)
from models.shared.text import fold_text
from models.voting.rules.motion import NO
from models.voting.rules.typed_choice import read_opinion

_GO_AHEAD = (
    r"(?:gửi|lưu lại|lưu|ghi|mở|làm|chốt|duyệt|thực hiện)(?= đi| luôn| nhé|$)|lưu(?= giúp)"
    f"|{ENGLISH_GO_AHEAD}"
)
_THAT_IS_ME = "(?:that is|thats|it is|its) (?:right|correct|me)|right|correct"
_THUMBS_UP = re.compile("(?:👍[🏻-🏿\ufe0f]? *)+")


class TypedPress(NamedTuple):
    """A button that a typed word stands for."""

    route: str


def serve_yes_or_no(turn: Turn, place: TypingPlace) -> TypedPress | Screen | None:
    """Confirm or drop what the screen has read back; None for any other text."""
    if len(turn.text) > LONGEST_ANSWER or "?" in turn.text or place.is_ballot:
        return None
    main = _find_main_action(turn, place)
    refusal = _find_refusal(turn, place)
    sentence = Sentence.read(turn.text)
    rest = sentence.drop(f"{MILD}|{POLITE}")
    control = match_control_phrase(extract_meaningful_words(turn.text))
    is_no = grade_answer(sentence.line) is Grade.NO
    if refusal and (control is ControlWord.CANCEL or is_no or ends_by_keeping(turn.text)):
        return TypedPress(refusal.to)
    trials = [link for link in place.buttons if link.to.startswith("sheet.propose")]
    if len(trials) == 1 and rest.find("^(?:ghi|lưu)(?: như)?$") and not refusal:
        return TypedPress(trials[0].to)
    if sentence.find(_GO_AHEAD):  # “thôi” before an order only ends the hesitating
        sentence = sentence.drop("^(?:mà )?thôi")
    if sentence.find(FIRM_YES):
        sentence = sentence.drop("cảm ơn")
    order = f"{_GO_AHEAD}|thì|nộp" if place.route.startswith("sheet.check") else _GO_AHEAD
    if rest.find("^(?:gửi|nộp)$|send") and (main is None or main.to.startswith("sheet.rest")):
        # “gửi đi” asks to submit even an incomplete sheet, not to give the rest full marks.
        main = next((x for x in place.actions if x.to.startswith("sheet.submit")), None)
    is_offered = _follows_other_offer(turn, place)
    if (is_no and (main or is_offered)) or (is_offered and control is ControlWord.YES_OR_NO):
        # Only a new drawing forgets the offer, and lets the next yes answer the screen.
        screen = _show_whole(turn, place) if is_offered else place.redraw()
        return screen.with_notice(turn.t("All right, nothing has been done."))
    if main is None or not _confirms(sentence, order):
        return None
    return _confirm(turn, place, main, is_order=bool(sentence.find(_GO_AHEAD)))


def _confirms(sentence: Sentence, own_words: str) -> bool:
    """Say whether a sentence is only a yes, for which the screen may have words of its own."""
    words = compile_pattern(own_words).sub("ok", sentence.line)
    return grade_answer(words).is_only(Grade.CONFIRMING)


def confirm_joining(turn: Turn, buttons: Sequence[Button]) -> TypedPress | None:
    """Press the button that a yes or no about a code means. For a yes, Zalo has its own words.

    A yes does not say who is joining, so that question is put again.
    """
    answers = [x for x in buttons if on.get_traits(x.to).joins]
    if not answers or "?" in turn.text:
        return None

    if begins_with_no(turn.text):  # the code stays valid, so declining loses nothing
        return TypedPress("join.decline")
    if len(turn.text) > LONGEST_ANSWER:
        return None
    if not _confirms(Sentence.read(turn.text).drop("là"), _THAT_IS_ME):
        return None
    if len(answers) > 1:
        return TypedPress("join.again")
    return None if turn.by_zalo else TypedPress(answers[0].to)


def _confirm(
    turn: Turn, place: TypingPlace, main: Button, *, is_order: bool
) -> TypedPress | Screen:
    """Serve a yes. Unlike “lưu”, it may answer a later message, and then brings the read-back."""
    would_press = _is_own(turn, main) and not is_disputed(turn, main.to)
    if would_press and place.is_covered and not is_order:
        notice = turn.t("Nothing has been done yet. Please check this, then reply:")
        return _show_whole(turn, place).with_notice(notice, NoticeCue.ASKED_AGAIN)
    return _press_or_point(turn, place, main)


def _show_whole(turn: Turn, place: TypingPlace) -> Screen:
    return place.redraw().with_chat(is_redrawn=False, below=turn.by_zalo)


def spell_out_thumb(text: str) -> str:
    """Return “ok” for a message that is only a thumb up, and any other message as it is."""
    return "ok" if _THUMBS_UP.fullmatch(text) else text


def _follows_other_offer(turn: Turn, place: TypingPlace) -> bool:
    """Say whether the last reply offered to use a text that was set aside.

    A yes or no is then meant neither for another field, nor for an earlier proposal.
    """
    conversation = Conversation.load(turn.kept)
    if conversation.set_aside is None:
        return False
    return conversation.proposal is not None or conversation.set_aside.asks != place.asks


def _find_agreement(turn: Turn, place: TypingPlace) -> Button | None:
    """Return the button for “mục này nhất trí”. A bare yes may be an echo of the last one."""
    agreeing = (x for x in place.actions if x.to.startswith("appraisal.agree") and x.style)
    if (action := next(agreeing, None)) is None or is_confirmation(turn.text):
        return None
    if parse_appraisal_command(turn.text):  # it is about the whole sheet
        return None
    is_bare = match_control_phrase(extract_meaningful_words(turn.text)) is not None
    is_kept = is_only_keeping(turn.text) and Sentence.read(turn.text).find(
        "^(?:mục này )?giữ nguyên"
    )
    topic, _, verdict = fold_text(turn.text).partition(" thi ")
    if verdict and is_only_agreement(verdict) and not is_confirmation(verdict):
        shown = Facts(turn).get_item(place.exchange.item)
        if shown and len(topic.split()) > 1 and topic in fold_text(shown.name_vi):
            return action
    return action if (is_only_agreement(turn.text) or is_kept) and not is_bare else None


def serve_action_label(turn: Turn, place: TypingPlace) -> TypedPress | Screen | None:
    """Serve the typed label of a button that changes something; None for any other text."""
    if len(turn.text) > LONGEST_ANSWER or "?" in turn.text or place.is_ballot:
        return None
    if agreement := _find_agreement(turn, place):
        return _press_or_point(turn, place, agreement)
    words = extract_meaningful_words(turn.text)
    named = [
        action
        for action in place.actions
        # A suggested answer is read by the field itself, like any other text.
        if not (place.asks and action.role in ("choice", "option") and not _is_own(turn, action))
        and extract_meaningful_words(action.label) == words
    ]
    if len(named) != 1 or not any(map(str.isalpha, turn.text)):
        return None
    is_item_answer = named[0].role == "choice" and named[0].to.startswith("sheet.set")
    return None if is_item_answer else _press_or_point(turn, place, named[0])


def serve_offered_words(turn: Turn, place: TypingPlace) -> str | Screen | None:
    """Lead a label's first words, such as “công bố”, to its screen, or point to the main button.

    Nothing is pressed. A single word counts only for the main offer, and only if no field is open.
    """
    if len(turn.text) > LONGEST_ANSWER or re.search("[?0-9]", turn.text) or place.is_ballot:
        return None

    words = extract_meaningful_words(strip_courtesies(turn.text, f"{OPENING}|{POLITE}"))
    offers = [
        offer
        for offer in (*place.buttons, *place.actions)
        if offer.role not in ("entry", "choice", "option")
        and extract_meaningful_words(offer.label.removeprefix("Về "))[: len(words)] == words
    ]
    main = [offer for offer in offers if offer.style == "primary"]
    if len(words) > 1:
        main = main or [offer for offer in offers if offer in place.buttons]
    elif place.asks or not words:
        return None
    if len({offer.to for offer in main}) != 1:
        return None
    return main[0].to if main[0] in place.buttons else point_to_button(turn, place, main[0])


def serve_disagreement(turn: Turn, place: TypingPlace) -> str | Screen | None:
    """Lead “không đồng ý, vì …” to the refusal of the request on screen; None for other texts."""
    if place.asks or place.is_ballot or read_opinion(re.split("[,.;:]| vì ", turn.text)[0]) != NO:
        return None
    label = to_plain_text(turn.t("I do not agree"))
    if action := next((x for x in place.actions if x.label == label), None):
        return point_to_button(turn, place, action)
    return next((link.to for link in place.buttons if link.label == label), None)


def _find_main_action(turn: Turn, place: TypingPlace) -> Button | None:
    """Return the button that confirms what the screen has read back."""
    proposals = [
        action
        for action in place.actions
        if (name := get_route_name(action.to)) in ("ask.run", "sheet.meant")
        or (name in (CONFIRM, APPEND, "sheet.set") and action.style == "primary")
        or is_disputed(turn, action.to)
    ]
    if proposals:
        return proposals[0] if len(proposals) == 1 else None
    if place.route.startswith("sheet.propose"):  # a doubtful one has no main button
        saves = [action for action in place.actions if action.to.startswith("sheet.set")]
        return saves[0] if len(saves) == 1 else None
    is_list = any(action.to.startswith("sheet.rest") for action in place.actions)
    may_be_answer = place.is_at_item or (place.asks and not place.holds_input and not is_list)
    primary = (action for action in place.actions if action.style == "primary")
    return None if may_be_answer else next(primary, None)


def _find_refusal(turn: Turn, place: TypingPlace) -> Button | None:
    """Return the button that drops a proposal."""
    has_proposal = Conversation.load(turn.kept).proposal is not None
    if not has_proposal and not place.route.startswith(("sheet.propose", "sheet.again")):
        return None
    label = to_plain_text(turn.t("No"))
    return next((link for link in (*place.actions, *place.buttons) if link.label == label), None)


def _is_own(turn: Turn, action: Button) -> bool:
    """Say whether a button changes nothing but the person's own answer or draft."""
    name = get_route_name(action.to)
    if name == CONFIRM and (proposal := Conversation.load(turn.kept).proposal):
        return proposal.meets_draft or not isinstance(get_kind(proposal.asks), ForOthers)
    if name in ("appraisal.save", "appraisal.agree", "appraisal.rest"):  # a draft until it is sent
        sheet_id = int(unpack(action.to)[1][0])
        return load_appraisal(turn.session, turn.me, sheet_id, turn.now).told_at is None
    return on.get_traits(name).typable


def _press_or_point(turn: Turn, place: TypingPlace, action: Button) -> TypedPress | Screen:
    if is_disputed(turn, action.to):
        return read_back_again(turn, place.redraw(), action.to)
    return TypedPress(action.to) if _is_own(turn, action) else point_to_button(turn, place, action)


def point_to_button(turn: Turn, place: TypingPlace, action: Button) -> Screen:
    """Redraw the screen with a notice that names the button to press."""
    return place.redraw().with_notice(say_nothing_done(turn, action), NoticeCue.NOTHING_DONE)


def say_nothing_done(turn: Turn, action: Button) -> Markup:
    """Say that nothing is done before this button is pressed."""
    return turn.t("Nothing has been done yet. To go ahead, press “%(label)s”.", label=action.label)
