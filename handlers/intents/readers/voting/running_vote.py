"""Lead the head's order about an open vote to that step's read-back, even from her own ballot."""

from collections.abc import Sequence
from dataclasses import replace

from markupsafe import Markup

from handlers.home.recent_decisions import offer_repairs
from handlers.intents.conversation_keys import Conversation
from handlers.intents.current_screen import Reply, TypingPlace
from handlers.intents.facts import Facts
from handlers.intents.follow_ups import LastQuestion
from handlers.intents.interpretation import read_as_intent
from handlers.intents.parsing import sentence_types
from handlers.intents.parsing.slots import mark_slots
from handlers.intents.readers.voting.vote_steps import (
    FILLERS,
    MAY_ORDER,
    MISTAKE,
    StepOrder,
    VoteStep,
    list_fitting_votes,
    orders_cancelling,
    read_step_order,
)
from handlers.intents.replies import ScreenOpening, serve_requests
from handlers.intents.request import LONGEST, extract_meaningful_words
from handlers.toolkit.deadlines import read_extension
from handlers.toolkit.grammar.examples import UNIT
from handlers.toolkit.grammar.sentence import Sentence
from handlers.toolkit.layout import Entry, Layout
from handlers.toolkit.navigation import make_home_row
from handlers.toolkit.route import get_route_name, pack, unpack
from handlers.toolkit.screen import Screen, compose, to_plain_text
from handlers.toolkit.turn import Turn
from handlers.voting.casting.ballot_routes import opens_blank_ballot
from handlers.voting.conference.chair_routes import is_chair_step
from models.shared.grammar.vocabulary import Grade
from models.voting.queries.running.open_votes import (
    VoteProgress,
    list_finished_votes,
    load_vote_board,
)
from models.voting.rules.coded_choice import find_named_title
from models.voting.rules.motion import VotingForm

_SCREENS_OF_ONE_VOTE = (
    *("ballot.show", "ballot.vote"),
    *("voting.show", "voting.options", "voting.waiting", "voting.later", "voting.ending"),
)
_SCREENS_OF_VOTES = (*_SCREENS_OF_ONE_VOTE, "ballot.list", "voting.run", "voting.ending_all")
_SCREENS_WITHOUT_DRAFT = ("ballot.show", "ballot.list", "voting.show", "voting.run")
"""On these, a lone “cancel” has nothing to take back but the vote."""
_BARE_MISTAKE = "^(?:(?:mở )?nhầm|(?:opened by )?mistake)$"
_TITLE_LENGTH = 100


def is_order_for_open_vote(turn: Turn, shown_route: str) -> bool:
    """Say whether a text orders a step of an open vote, and so says nothing of its writer's own."""
    return _read_order(Facts(turn), shown_route) is not None


def serve_order_for_open_vote(turn: Turn, place: TypingPlace) -> Reply | None:
    """Lead to the step that the head orders; None for any other text or writer."""
    facts = Facts(turn)
    if _wants_ended_vote_cancelled(facts, place):
        repairs = offer_repairs(facts.cluster, turn.t)
        return ScreenOpening(repairs, turn.t("No vote is open now."))

    order = None if place.asks else _read_order(facts, place.route)
    if order is None or (not order.names_vote and _has_own_subject(turn, place)):
        return None

    fitting = list_fitting_votes(order, facts.votes)
    if not fitting:
        routes = [_make_route(turn, order, vote) for vote in facts.votes]
        question = turn.t("I found no open vote by that name. Do you mean one of these?")
        return _ask_which_vote(turn, question, _list_entries(facts.votes, routes))

    votes = [vote for vote in _list_meant_votes(facts, place.route) if vote in fitting] or fitting
    if order.step is VoteStep.REMIND:
        return _propose_reminder(facts, order, votes, place)
    if order.step is VoteStep.COUNT:
        return _find_count(facts, order, votes, place)
    return _lead_to_step(turn, votes, [_make_route(turn, order, vote) for vote in votes])


def _wants_ended_vote_cancelled(facts: Facts, place: TypingPlace) -> bool:
    """Say whether the head asks to cancel a vote while none is open, or is being prepared."""
    turn = facts.turn
    is_preparing = place.route.startswith("decide.") or Conversation.load(turn.kept).command
    if place.asks or place.holds_input or is_preparing:
        return False
    is_order = orders_cancelling(Sentence.read(turn.text[:LONGEST]))
    return bool(is_order and facts.look_up("run") and not facts.votes)


def _read_order(facts: Facts, shown_route: str) -> StepOrder | None:
    text = facts.turn.text
    sentence = Sentence.read(text[:LONGEST])
    if not (sentence.find(MAY_ORDER) and facts.look_up("remind") and facts.votes):
        return None

    has_no_draft = get_route_name(shown_route) in _SCREENS_WITHOUT_DRAFT
    if sentence.drop(FILLERS).find(_BARE_MISTAKE):
        order = StepOrder(VoteStep.CANCEL, sentence, names_vote=False, is_mistake=True)
        may_be_own_choice = _has_voted(facts, _list_meant_votes(facts, shown_route))
        is_at_vote = has_no_draft or opens_blank_ballot(shown_route)
        return order if is_at_vote and not may_be_own_choice and facts.look_up("run") else None

    is_control_word = sentence_types.match_control_phrase(extract_meaningful_words(text))
    if is_control_word and not has_no_draft:
        return None

    found = read_step_order(mark_slots(facts, text[:LONGEST]), facts.votes)
    if found is None or not (found.step is VoteStep.REMIND or facts.look_up("run")):
        return None
    # “nhầm rồi, hủy đi” (wrong, cancel it) may take back the choice that she has just cast.
    is_regret = sentence.find(MISTAKE) and not (found.names_vote or found.is_mistake)
    return None if is_regret and _has_voted(facts, facts.votes) else found


def _has_own_subject(turn: Turn, place: TypingPlace) -> bool:
    """Say whether the screen shows something else, which an order that names nothing is about."""
    if get_route_name(place.route) in _SCREENS_OF_VOTES or is_chair_step(place.route):
        return False
    is_unconfirmed = place.holds_input or Conversation.load(turn.kept).awaits_confirmation
    is_other_question = place.exchange.question not in ("", "turnout")
    return bool(is_unconfirmed or place.is_ballot or place.is_confirmation or is_other_question)


def _list_meant_votes(facts: Facts, shown_route: str) -> list[VoteProgress]:
    """List the vote that the text names, or else the one on screen, or else all that are open."""
    votes = facts.votes
    if named := _find_named_vote(facts):
        return [named]

    name = get_route_name(shown_route)
    if name not in _SCREENS_OF_VOTES:
        return votes

    shown_id = int(unpack(shown_route)[1][0])
    if name in _SCREENS_OF_ONE_VOTE:
        return [vote for vote in votes if vote.motion_id == shown_id] or votes
    return [vote for vote in votes if vote.session_id == shown_id] or votes


def _find_named_vote(facts: Facts) -> VoteProgress | None:
    """Find the open vote that the text names by words of its question."""
    titles = [vote.title for vote in facts.votes]
    index = find_named_title(facts.turn.text[:LONGEST], titles)
    return None if index is None else facts.votes[index]


def _has_voted(facts: Facts, votes: Sequence[VoteProgress]) -> bool:
    """Say whether the writer's unit has voted on one of these, or on one opened with it."""
    openings = {vote.opened_at for vote in votes}
    together = (vote for vote in facts.votes if vote.opened_at in openings)
    return any(unit.voted for vote in together for unit in vote.roll if unit.unit_id == facts.unit)


def _lead_to_step(turn: Turn, votes: Sequence[VoteProgress], routes: Sequence[str]) -> Reply:
    """Return the only vote's route, or ask which vote is meant."""
    if len(routes) == 1:
        return routes[0]
    return _ask_which_vote(turn, turn.t("Which vote do you mean?"), _list_entries(votes, routes))


def _list_entries(votes: Sequence[VoteProgress], routes: Sequence[str]) -> tuple[Entry, ...]:
    return tuple(
        Entry(to_plain_text(vote.title, _TITLE_LENGTH), to=route)
        for vote, route in zip(votes, routes, strict=True)
    )


def _ask_which_vote(turn: Turn, question: Markup, entries: tuple[Entry, ...]) -> Screen:
    layout = Layout(question, entries=entries)
    # The route cannot draw this question again, so a redraw must leave it as it is.
    return compose(layout, (make_home_row(turn.t),), route="ask.offer", is_dialog=True)


def accept_offered_vote(turn: Turn, place: TypingPlace) -> Reply | None:
    """Take a yes to “Do you mean …?” for the only vote on offer; of several, ask which."""
    offers = [x for x in place.buttons if x.role == "entry" and x.to.startswith("voting.")]
    if place.route != "ask.offer" or place.is_covered or not offers:
        return None
    if not sentence_types.grade_reply(turn.text).is_only(Grade.CONFIRMING):
        return None

    if len(offers) == 1:
        return offers[0].to
    entries = tuple(Entry(offer.label, to=offer.to) for offer in offers)
    return _ask_which_vote(turn, turn.t("Which vote do you mean?"), entries)


def _make_route(turn: Turn, order: StepOrder, vote: VoteProgress) -> str:
    if order.step is VoteStep.CANCEL:
        return pack("voting.voiding", vote.motion_id, int(order.is_mistake))
    if order.step is not VoteStep.EXTEND:
        return pack("voting.show", vote.motion_id)

    closes_at = read_extension(order.words, vote.closes_at, turn.written)
    if closes_at is None:
        return pack("voting.more", vote.motion_id)
    return pack("voting.later", vote.motion_id, closes_at)


def _find_count(
    facts: Facts, order: StepOrder, meant: Sequence[VoteProgress], place: TypingPlace
) -> Reply | None:
    """Lead to the screen that offers the count, or says what it waits for.

    Unless the text names a vote, one that can be counted comes before the one on screen. There is
    no reply if the text is the label of the screen's own button, which has its own.
    """
    turn = facts.turn
    if any(vote.form is VotingForm.PAPER for vote in meant):
        return None if _is_label(turn, place) else _lead_to_route(turn, "voting.show", meant)

    votes = meant if order.subject or _find_named_vote(facts) else facts.votes
    boards = [load_vote_board(turn.session, turn.me, vote.motion_id, turn.now) for vote in votes]
    ready = [board for board in boards if board.can_end]
    if not ready:
        return _lead_to_route(turn, "voting.waiting", _list_one_per_opening(meant))

    meant_ids = {vote.motion_id for vote in meant}
    preferred = [board for board in ready if board.progress.motion_id in meant_ids] or ready
    first = preferred[0].progress
    together = [board.progress for board in ready if board.progress.session_id == first.session_id]
    are_several = len(list_finished_votes(turn.session, together, turn.now)) > 1
    is_at_meeting = preferred[0].at_meeting
    is_at_board = place.route == pack("voting.show", first.motion_id)
    has_own_button = is_at_meeting or (is_at_board and not are_several)
    if has_own_button and _is_label(turn, place):
        return None
    if are_several:
        return pack("voting.ending_all", first.session_id)
    name = "voting.ending" if has_own_button else "voting.show"
    return _lead_to_route(turn, name, [board.progress for board in preferred])


def _lead_to_route(turn: Turn, name: str, votes: Sequence[VoteProgress]) -> Reply:
    return _lead_to_step(turn, votes, [pack(name, vote.motion_id) for vote in votes])


def _is_label(turn: Turn, place: TypingPlace) -> bool:
    """Say whether a text is the whole label of one of the screen's acts."""
    return extract_meaningful_words(turn.text) in map(extract_meaningful_words, place.choices)


def _list_one_per_opening(votes: Sequence[VoteProgress]) -> list[VoteProgress]:
    """List the first of each group of votes that were opened together."""
    firsts: dict[tuple[int, int], VoteProgress] = {}
    for vote in votes:
        firsts.setdefault((vote.session_id, vote.opening), vote)
    return list(firsts.values())


def _propose_reminder(
    facts: Facts, order: StepOrder, votes: Sequence[VoteProgress], place: TypingPlace
) -> Reply | None:
    """Read the reminder back; it covers all votes that were opened together."""
    turn = facts.turn
    awaited = _list_one_per_opening([vote for vote in votes if vote.waiting])
    # Beside a secret ballot a name may be a choice, which a read-back would store.
    is_secret = any(vote.form is VotingForm.SECRET for vote in facts.votes)
    if not awaited or (is_secret and (place.is_ballot or order.words.find(UNIT))):
        return None
    if len(awaited) > 1:
        return _lead_to_route(turn, "voting.show", awaited)

    request = read_as_intent(facts, order.words, LastQuestion(), "remind_voters")
    if request.command is None:
        return None
    command = replace(request.command, subject=awaited[0].motion_id)
    return serve_requests(turn, [replace(request, command=command, is_question=False)])
