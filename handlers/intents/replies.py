"""Turn what was understood into a reply: an answer, a confirmation, a screen to open, or offers."""

from dataclasses import replace
from typing import NamedTuple

from markupsafe import Markup

from handlers.intents.answering.small_talk import Remark, reply_to_remark
from handlers.intents.answering.stage_answers import (
    describe_stage,
    describe_way_to_change_points,
    list_stage_intents,
)
from handlers.intents.commands import confirmation as card
from handlers.intents.commands.command import Command, explain_unknown_name
from handlers.intents.conversation_keys import Conversation, TypedText
from handlers.intents.disambiguation import STATES_CHOICE, speaks_of_voting
from handlers.intents.facts import FEATURES, RIGHTS, STAGES, Facts
from handlers.intents.fields.unconfirmed_text import get_kind, is_readable, submit_text
from handlers.intents.interpretation import Request
from handlers.intents.parsing.slots import mark_slots
from handlers.intents.reply_view import add_reply, list_examples, render_reply
from handlers.intents.request import LONGEST
from handlers.people.reminder_link import list_schedule_links
from handlers.toolkit import on
from handlers.toolkit.field_kinds import OwnDraft
from handlers.toolkit.formatting import office_name
from handlers.toolkit.grammar.sentence import Sentence
from handlers.toolkit.route import pack, unpack
from handlers.toolkit.screen import (
    NO_WORDS,
    Button,
    Screen,
    button,
    join_lines,
    join_paragraphs,
    to_plain_text,
)
from handlers.toolkit.turn import Turn
from handlers.voting.papers.meeting_decisions_view import offer_decisions
from models.people.queries.members import name_head_unit
from models.people.tables import Office
from models.shared.grammar.leftovers import refuse_leftovers
from models.shared.text import WORDS_AT_MOST

_OF_PERIOD = frozenset({*STAGES, "running", "opened", "fixed", "sheet", "sent", "unsent", "table"})
"""The facts that depend on how far the scoring period has come."""
_INSTEAD = {
    **dict.fromkeys(("vote", "vote_to_run"), ("vote_results", "quick_vote")),
    **dict.fromkeys(("ahead", "meeting", "named_meeting"), ("meetings", "call_meeting")),
    "period": ("periods", "open_period"),
}
"""The intents that are offered where a vote, a meeting or a period is lacking."""
_BARE_WISH = 8
"""With more words, a text may hold a question, which is kept for the head or for a vote."""
_OF_REMINDERS = "nhắc|yên lặng|remind(?:ers?|ed|ing)?|quiet"


class ScreenOpening(NamedTuple):
    """A screen that a typed text leads to."""

    link: Button
    notice: Markup = NO_WORDS
    is_explicit: bool = False
    is_question: bool = False

    def is_only_offered(self, screen: Screen) -> bool:
        """Say whether a button stands in for the screen.

        No question opens a draft, which would take any further text.
        """
        is_draft = bool(screen.asks) and isinstance(get_kind(screen.asks), OwnDraft)
        return self.is_question and is_draft


def render_route(turn: Turn, route: str) -> Screen:
    """Draw the screen of a route that only shows, without the input that the card holds."""
    name, args = unpack(route)
    return on.ROUTES[name](replace(turn, args=args, kept={}))


def serve_requests(turn: Turn, requests: list[Request]) -> Screen | ScreenOpening:
    """Serve the one or two requests of a message. Raises WordsLeftOver."""
    first, *rest = requests
    orders = (x for x in requests if x.command and x.offers and (rest or not x.is_question))
    refuse_leftovers((), (words for order in orders for words in order.unused))
    return keep_text(turn, _serve_two(turn, first, rest[0])) if rest else _serve_one(turn, first)


def keep_text(turn: Turn, screen: Screen) -> Screen:
    """Store the typed text with a screen on which a button makes a command of it."""
    is_needed = any(link.to.startswith("ask.take") for row in screen.rows for link in row)
    return Conversation(typed=TypedText(text=turn.text)).add_to(screen) if is_needed else screen


def _serve_two(turn: Turn, first: Request, second: Request) -> Screen:
    # A button to another screen would leave the command behind.
    must_wait = second.command or (second.is_sure and not second.is_answered)
    if first.command and must_wait and not _find_lack(turn, first.command):
        screen = card.render_command(Facts(turn), replace(first.command, then=second.text))
        if not screen.route.startswith("ask.offer"):
            return screen
        # There is nothing to confirm, so the second request comes at once.
        return serve_without_opening(turn, [second]).with_notice(screen.text)
    for request, other in ((first, second), (second, first)):
        if request.command and not _find_lack(turn, request.command):
            confirmation = card.render_command(Facts(turn), request.command)
            return add_reply(confirmation, *compose_reply(turn, other), is_minor=True)
    (text, links) = compose_reply(turn, first)
    (also, more) = compose_reply(turn, second)
    answers = [request.offers[0].to for request in (first, second) if request.is_answered]
    if not answers and first.is_sure and second.is_sure:
        text = turn.t("Two things, then. Which one first?")
        also = NO_WORDS
    also = join_lines(*(line for line in also.splitlines() if line not in text.splitlines()))
    # Of two buttons to one screen, the one that the text names keeps its label.
    named = more if first.is_answered else links
    buttons = list({link.to: link for link in (*links, *more, *named)}.values())
    route = answers[-1] if answers else "ask.offer"
    return render_reply(join_paragraphs(text, also), buttons, turn.t, route=route)


def _find_lack(turn: Turn, command: Command) -> str:
    return card.find_unmet_precondition(Facts(turn), command)


def _serve_one(turn: Turn, request: Request) -> Screen | ScreenOpening:
    if request.command and not _find_lack(turn, request.command):
        confirmation = card.render_command(Facts(turn), request.command)
        if not (request.is_question and confirmation.asks):
            return confirmation
    has_question = request.intents == ("ask_head",) and len(request.text.split()) > _BARE_WISH
    if request.is_sure and not request.strangers and not has_question:
        notice = _mention_unused(turn, request)
        link = request.offers[0]
        opening = ScreenOpening(link, notice, request.is_explicit, request.is_question)
        return pass_on_dictated(turn, link, request.dictated) or opening
    return render_offers(turn, request)


def pass_on_dictated(turn: Turn, link: Button, text: str) -> Screen | None:
    """Give “giải trình mục I.2.2: …” to that item's field, which shows it as a draft."""
    if not text:
        return None
    screen = render_route(turn, link.to)
    dictation = replace(turn, text=text, kept={})
    if not (screen.asks and is_readable(dictation, screen.asks)):
        return None
    return submit_text(dictation, screen.route, screen.asks, is_doubtful=True)


def _mention_unused(turn: Turn, request: Request) -> Markup:
    unused = (to_plain_text(request.dictated),) if request.dictated else request.unused
    if not unused:
        return NO_WORDS
    return turn.t("I could not use “%(words)s” here.", words="”, “".join(unused))


def accept_offer(turn: Turn, request: Request) -> Request:
    """Make an order of a reading that its writer has chosen; its card warns of unused words."""
    request = replace(request, is_question=False)
    if request.command is None or not request.unused:
        return request

    remarks = (*request.command.remarks, _mention_unused(turn, request).unescape())
    return replace(request, command=replace(request.command, remarks=remarks), unused=())


def point_to_screen(turn: Turn, link: Button) -> Markup:
    """Say where something is done."""
    return turn.t("That is under “%(place)s”.", place=link.label)


def compose_reply(turn: Turn, request: Request) -> tuple[Markup, list[Button]]:
    """Return a reply as a sentence with buttons, which can also stand above another screen."""
    t = turn.t
    offers = list(request.offers)
    if request.command:
        return _offer_command(turn, request, request.command)
    if request.strangers and request.is_understood:
        link = button(t("The cluster"), "ask.answer", "offices")
        return _say_unit_is_unknown(Facts(turn), request.strangers[0]), [link]
    if not request.is_sure:
        return _explain_doubt(turn, request)
    if not request.is_answered:
        sentence = join_lines(point_to_screen(turn, offers[0]), _mention_unused(turn, request))
        return sentence, offers[:1]
    answer = render_route(turn, offers[0].to)
    return answer.text, [link for row in answer.rows for link in row if link.role != "back"]


def _say_unit_is_unknown(facts: Facts, name: str) -> Markup:
    if facts.votes:  # the name may be a choice, which no stored reply repeats
        return facts.turn.t("I could not find that unit. Please check the name.")
    return explain_unknown_name(facts, name)


def _explain_doubt(turn: Turn, request: Request) -> tuple[Markup, list[Button]]:
    t = turn.t
    offers = list(request.offers)
    if request.remark:
        return reply_to_remark(request.remark, t), []
    if request.is_refusal:
        return t("All right, nothing has been done."), []
    if request.barred:
        target, lack = request.barred
        what = t.pick(target.vi, target.en).replace(" {item}", "")
        return _refuse_order(Facts(turn), what, lack, offers[:2])
    if not offers:
        return join_lines(t("I did not understand that."), list_examples(t)), []
    return t("Did you mean one of these?"), offers


def _offer_command(turn: Turn, request: Request, command: Command) -> tuple[Markup, list[Button]]:
    """Offer a command's confirmation, or say why there is none and what there is instead."""
    facts = Facts(turn)
    name = card.KINDS[command.verb].name(facts).striptags()
    lack = card.find_unmet_precondition(facts, command)
    if not lack or request.offers:
        return point_to_screen(turn, request.offers[0]), list(request.offers)
    if lack == "ahead" and facts.held and facts.closed:
        return _explain_lack(turn, name, lack), [offer_decisions(facts.held, turn.t)]
    instead = facts.find_target(request.intents[0])
    return _refuse_order(facts, name, lack, [facts.make_button(instead)] if instead else [])


def _refuse_order(
    facts: Facts, what: str, lack: str, offers: list[Button]
) -> tuple[Markup, list[Button]]:
    """Say why an order cannot be had. Without `offers` of its own, name what can be done now."""
    reason = _explain_lack(facts.turn, what, lack)
    if offers:
        return reason, offers

    is_of_stage = lack in _OF_PERIOD
    intents = list_stage_intents(facts) if is_of_stage else _INSTEAD.get(lack, ())
    links = [facts.make_button(target) for target in map(facts.find_target, intents) if target]
    return join_lines(reason, is_of_stage and describe_way_to_change_points(facts)), links


def _explain_lack(turn: Turn, what: str, lack: str) -> Markup:
    t = turn.t
    if lack in RIGHTS:
        cluster_id = Facts(turn).cluster
        head = cluster_id and name_head_unit(turn.session, cluster_id, turn.today)
        whose_task = (
            t("“%(what)s” is now for the head of the new term.", what=what)
            if turn.me.seat and turn.me.seat.finishes
            else t("“%(what)s” is for those who run the cluster.", what=what)
        )
        return join_lines(whose_task, head and t("Please turn to %(unit)s.", unit=head))
    if lack in FEATURES:
        return t("“%(what)s” is not switched on in this cluster.", what=what)
    if lack == "ahead" and Facts(turn).coming:
        return t("The meeting has begun, so “%(what)s” is no longer possible.", what=what)
    return {
        "named_item": t(
            "I cannot tell which item that is. Type its whole code, or words of its name."
        ),
        "named_meeting": t("No invitation to that meeting has been sent."),
        "ahead": t("No meeting has been called."),
        **dict.fromkeys(("vote", "vote_to_run"), t("No vote is open now.")),
        "review": t(
            "Objections are taken while the score table is open for review; it is not now."
        ),
        "may_ask_time": t("The unit's request for more time is waiting for an answer."),
        "period": t("There is no such scoring period."),
    }.get(lack) or join_lines(
        t("“%(what)s” is not available just now.", what=what),
        lack in _OF_PERIOD and describe_stage(Facts(turn)),
    )


def _offer_screens(facts: Facts, request: Request) -> Request:
    """Offer each intent's own screen, where the text cannot be kept to fill in a command."""
    targets = filter(None, map(facts.find_target, request.intents))
    return replace(request, command=None, offers=tuple(map(facts.make_button, targets)))


def _may_tell_choice(facts: Facts, request: Request) -> bool:
    """Say whether a stray text may be a choice in an open vote; a question for a new one is not."""
    if not facts.votes:
        return False

    text = facts.turn.text
    is_question = text.rstrip().endswith("?") and len(text.split()) > _BARE_WISH
    is_for_new_vote = any(offer.to == pack("ask.take", "quick_vote") for offer in request.offers)
    if not (is_question and is_for_new_vote):
        return True
    sentence = mark_slots(facts, text)
    return speaks_of_voting(sentence) or bool(sentence.find(STATES_CHOICE))


def render_offers(turn: Turn, request: Request) -> Screen:
    """Reply to a text that leads nowhere by itself; a member may pass it on to the head."""
    facts = Facts(turn)
    sentence, buttons = compose_reply(turn, request)
    is_private = _may_tell_choice(facts, request)
    may_keep = not is_private and len(turn.text) <= WORDS_AT_MOST
    stored = Conversation(typed=TypedText(text=turn.text)).to_kept() if may_keep else {}
    if is_private and any(offer.to.startswith("ask.take") for offer in buttons):
        sentence, buttons = compose_reply(turn, _offer_screens(facts, request))
    is_closed = request.is_refusal or request.remark not in (None, Remark.CHAT)
    is_unread = not (buttons or request.is_settled)
    if is_unread and stored and len(turn.text.split()) > _BARE_WISH and facts.look_up("run"):
        buttons.append(button(turn.t("Put it to the vote"), "ask.take", "quick_vote"))
    if facts.seat and not (facts.look_up("run") or is_closed):
        head = office_name(Office.HEAD, facts.seat.cluster_kind, turn.t)
        label = turn.t("Ask the %(head)s", head=head)
        if not any(offer.to.startswith("ask.head:") for offer in buttons):
            buttons.append(
                button(label, "ask.head", facts.cluster, role="link" if buttons else "menu")
            )
    if Sentence.read(turn.text[:LONGEST]).find(_OF_REMINDERS):
        offered = {offer.to for offer in buttons}
        buttons += [link for link in list_schedule_links(turn) if link.to not in offered]
    return render_reply(sentence, buttons, turn.t, route="ask.offer", kept=stored)


def serve_without_opening(turn: Turn, requests: list[Request]) -> Screen:
    """Serve requests with an answer or a confirmation; another screen gets a button."""
    served = serve_requests(turn, requests)
    if isinstance(served, Screen):
        return served
    route = served.link.to if requests[0].is_answered else "ask.offer"
    return render_reply(*compose_reply(turn, requests[0]), turn.t, route=route)
