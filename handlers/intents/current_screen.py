"""Describes the screen on which a text was typed, and builds replies that leave it in place."""

from collections.abc import Callable, Sequence
from dataclasses import dataclass, replace

from markupsafe import Markup

from handlers.intents.conversation_keys import Conversation
from handlers.intents.follow_ups import LastQuestion, recall_exchange
from handlers.intents.interpretation import Request
from handlers.intents.parsing import sentence_types
from handlers.intents.parsing.sentence_types import ControlWord
from handlers.intents.replies import (
    ScreenOpening,
    compose_reply,
    keep_text,
)
from handlers.intents.reply_view import (
    add_reply,
    explain_control_words,
    render_reply,
)
from handlers.intents.request import extract_meaningful_words
from handlers.scoring.sheets.part import postpone_item, read_field_numbers
from handlers.toolkit import on
from handlers.toolkit.grammar.normalization import Words
from handlers.toolkit.route import HOME, is_ballot_route, is_home, is_reply_route, unpack
from handlers.toolkit.screen import Button, Screen
from handlers.toolkit.turn import Turn
from handlers.voting.casting.ballot_routes import (
    is_ballot_screen,
    is_result_screen,
    marks_or_casts,
    opens_blank_ballot,
)

Reply = str | ScreenOpening | Screen
"""The route of a button whose label was typed, a guessed screen, or the reply itself."""


@dataclass(frozen=True, slots=True)
class TypingPlace:
    """The screen on which a text was typed."""

    route: str
    asks: str
    buttons: Sequence[Button]
    """The buttons that only show something."""
    choices: Sequence[str]
    """The labels of all other buttons."""
    holds_input: bool
    """Whether leaving the screen would lose unconfirmed input."""
    redraw: Callable[[], Screen]
    actions: Sequence[Button] = ()
    """The buttons whose labels are the `choices`."""
    quoted_votes: Sequence[int] | None = None
    """The ids of the votes that a text may answer if it quotes a message; None without a quote."""
    has_waiting_input: bool = False
    """Whether the screen shows unconfirmed input that is kept through an interruption."""
    is_covered: bool = False
    """Whether the chat's last message is about something else."""
    awaits_file: bool = False
    is_notification: bool = False
    """Whether it is a Zalo notification, whose `route` is a screen that she has not opened."""
    reply_route: str = ""
    """The route of the answer that stands above the screen, which a text may follow up."""
    is_in_telegram: bool = False
    """Whether the chat is in Telegram, where a screen that stays is sent again below a reply."""

    @property
    def is_ballot(self) -> bool:
        """Whether a text typed here may tell of a vote."""
        return is_ballot_route(self.route)

    @property
    def awaits_vote(self) -> bool:
        """Whether it is a ballot on which a choice is still to be marked or confirmed."""
        return self.is_ballot and any(marks_or_casts(action.to) for action in self.actions)

    @property
    def is_receipt(self) -> bool:
        """Whether it shows a cast vote that can still be changed."""
        can_change = any(opens_blank_ballot(b.to) for b in (*self.buttons, *self.actions))
        return can_change and is_ballot_screen(self.route)

    @property
    def shows_ended_vote(self) -> bool:
        """Whether it is a ballot whose votes have been counted."""
        return is_ended_ballot(self.route, self.buttons)

    @property
    def gives_way(self) -> bool:
        """Whether Telegram sends the reply to small talk without repeating this screen.

        That is so for an overview or an ended vote that waits for no text, file or confirmation.
        """
        is_overview = on.get_traits(self.route).overview
        is_busy = self.asks or self.awaits_file or self.holds_input
        return self.is_in_telegram and not is_busy and (is_overview or self.shows_ended_vote)

    @property
    def is_confirmation(self) -> bool:
        """Whether the screen asks to confirm what it shows, with a main button that acts.

        Home, ballots, screens that give way, and the bot's replies such as a typed order's
        read-back do not count.
        """
        if self.gives_way or self.is_ballot or is_home(self.route) or is_reply_route(self.route):
            return False
        return any(action.style == "primary" for action in self.actions)

    @property
    def is_at_sheet(self) -> bool:
        """Whether the screen takes typed answers for the writer's own sheet or one of its items."""
        return self.asks.startswith("sheet.typed")

    @property
    def is_at_announcement(self) -> bool:
        """Whether the screen takes the text of a new announcement."""
        return self.asks.startswith("announce.typed")

    @property
    def is_at_item(self) -> bool:
        """Whether an item of the own sheet waits for its answer."""
        return self.is_at_sheet and any(unpack(self.asks)[1][1:2])

    @property
    def awaits_confirmation(self) -> bool:
        """Whether the screen reads back unsaved input, and its route declares `holds=`."""
        return self.has_waiting_input and on.get_traits(self.route).holds is not None

    @property
    def exchange(self) -> LastQuestion:
        """The question, item or sheet that a short text such as “and Customs?” would refer to.

        An open field counts as the last question. Without one, an answer above the screen comes
        before the screen itself.
        """
        last = recall_exchange(self.route)
        if self.is_at_sheet:
            item, listed = read_field_numbers(self.asks)
            return replace(last, question="item", item=item or last.item, beside=item or listed)
        if self.asks:
            return replace(last, question="field")
        answered = recall_exchange(self.reply_route)
        if answered.question:
            return replace(answered, appraised_sheet=last.appraised_sheet, dispute=last.dispute)
        return last


def is_ended_ballot(route: str, buttons: Sequence[Button]) -> bool:
    """Say whether a screen with this route and these buttons is the ballot of a counted vote."""
    has_result = any(is_result_screen(button.to) for button in buttons)
    return has_result and is_ballot_screen(route)


def reply_to_small_talk(turn: Turn, place: TypingPlace, sentence: Markup) -> Screen:
    """Reply to thanks or a remark above the screen, or without the screen if it `gives_way`."""
    if place.gives_way:
        return render_reply(sentence, [], turn.t, route="ask.offer")
    return place.redraw().with_notice(sentence)


def handle_control_word(
    turn: Turn, place: TypingPlace, control: ControlWord
) -> str | Screen | None:
    """Return the route or the reply for a control word; None if it is an answer here."""
    t = turn.t
    is_busy = bool(place.asks or place.holds_input)
    match control:
        case ControlWord.HOME:
            return HOME
        case ControlWord.BACK | ControlWord.CANCEL:
            back = [candidate.to for candidate in place.buttons if candidate.leads_back]
            return back[-1] if back else HOME
        case ControlWord.SKIP:
            return _skip_question(turn, place)
        case ControlWord.HELP:
            return place.redraw().with_notice(explain_control_words(t)) if is_busy else "help.show"
        case ControlWord.THANKS:
            return reply_to_small_talk(turn, place, t("You are welcome."))
    return None


def _skip_question(turn: Turn, place: TypingPlace) -> str | Screen:
    """Serve the word “skip”: put off the open item, or follow the screen's button that skips.

    No other button that changes data is pressed. If there is no way to skip, the reply says so.
    """
    for action in place.actions:
        if action.to.startswith("sheet.later:"):
            return postpone_item(turn, *map(int, unpack(action.to)[1]))
    for link in place.buttons:
        if (
            sentence_types.match_control_phrase(extract_meaningful_words(link.label))
            is ControlWord.SKIP
        ):
            return link.to

    screen = place.redraw()
    if turn.by_zalo:  # where the notice would come without the choices that it points to
        screen = screen.with_chat(is_redrawn=False, below=True)
    return screen.with_notice(turn.t("Nothing was saved. Choose a button, or type “back”."))


def find_labelled_route(buttons: Sequence[Button], words: Words) -> str:
    """Return the route of the one button whose label is these words; else an empty one."""
    routes = {
        candidate.to
        for candidate in buttons
        if words and extract_meaningful_words(candidate.label) == words
    }
    return routes.pop() if len(routes) == 1 and not "".join(words).isdecimal() else ""


def reply_aside(turn: Turn, place: TypingPlace, requests: list[Request]) -> Screen | ScreenOpening:
    """Answer requests in a notice above the present screen, which stays open."""
    answered = requests[0].offers[0].to if requests[0].is_sure else ""
    if place.awaits_confirmation and on.get_traits(answered).concludes:
        # A button to it would only lead to the request to settle the input first.
        return ScreenOpening(requests[0].offers[0], is_explicit=True)

    screen = place.redraw()
    for request in reversed(requests):
        screen = add_reply(screen, *compose_reply(turn, request))
    # “có” (yes) or “không” (no) may now be meant for the reply, and not for the open question.
    is_asked = place.asks and any(request.is_question for request in requests)
    if is_asked:
        screen = Conversation(side_question=answered).add_to(screen)
    return keep_text(turn, screen)
