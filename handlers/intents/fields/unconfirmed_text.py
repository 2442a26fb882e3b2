"""Give a typed text to its field, and hold back whatever the field's kind does not allow.

The handler runs in a savepoint. If it writes where it may not, or replaces a draft, it is rolled
back and the text is proposed; a press then runs it again. A handler that only shows a preview of
its own has nothing to hold back, so nobody confirms twice.
"""

import re
from dataclasses import replace
from difflib import SequenceMatcher
from itertools import pairwise
from typing import NamedTuple

from markupsafe import Markup

from handlers.home.home import show_home
from handlers.intents.conversation_keys import (
    GUESSED,
    SET_ASIDE,
    Conversation,
    TextProposal,
    drop_keys,
    hide_conversation,
)
from handlers.intents.disputed_proposals import keep_dispute
from handlers.intents.fields import unconfirmed_text_view as view
from handlers.intents.fields.read_back import keep_guess
from handlers.toolkit import on
from handlers.toolkit.arguments import with_args
from handlers.toolkit.errands import strip_return_route
from handlers.toolkit.field_kinds import ForOthers, Kind, OwnDraft, OwnValue
from handlers.toolkit.route import get_route_name, unpack
from handlers.toolkit.screen import NO_WORDS, Screen, to_plain_text
from handlers.toolkit.turn import Turn
from models.scoring.access import forget_sheets
from models.shared.refusals import Refusal, StaleCard
from models.shared.savepoint import open_savepoint
from models.shared.text import FULL_MESSAGE, fold_text

_NEARLY_THE_SAME = 0.85
"""The share of words that a corrected text has in common with the first one."""


class Attempt(NamedTuple):
    """What a field would do with a text: refuse it, store it, or only show it."""

    refusal: Refusal | None = None
    writes: bool = False


def get_kind(asks: str) -> Kind:
    """Return a field's kind; the safest if it has declared none."""
    return on.get_traits(asks).kind


def takes_content(asks: str) -> bool:
    """Say whether a field's text goes into a paper as it is typed."""
    kind = get_kind(asks)
    return isinstance(kind, OwnDraft) and kind.is_content


def is_bare_value(turn: Turn, asks: str) -> bool:
    """Say whether the field takes the writer's own value, and the text is nothing but that."""
    kind = get_kind(asks)
    if isinstance(kind, ForOthers) or kind.is_bare is None:
        return False
    return with_args(kind.is_bare)(_address(turn, asks))


def is_claimed(turn: Turn, asks: str) -> bool:
    """Say whether the field recognises the text as its answer, so that no reader may take it."""
    kind = get_kind(asks)
    if not isinstance(kind, OwnDraft) or kind.claims is None:
        return False
    return with_args(kind.claims)(_address(turn, asks))


def word_doubt(turn: Turn, asks: str) -> Markup:
    """Return what a field asks about a text that does not look like its answer; else nothing."""
    kind = get_kind(asks)
    if not isinstance(kind, OwnDraft) or kind.doubt is None:
        return NO_WORDS
    return with_args(kind.doubt)(_address(turn, asks))


def read_draft(turn: Turn, asks: str) -> str:
    """Return the text that a further one would replace; empty if there is none."""
    kind = get_kind(asks)
    if isinstance(kind, OwnValue):
        return ""
    if isinstance(kind.draft, str):
        return turn.get_kept_text(kind.draft)
    return with_args(kind.draft)(_address(turn, asks))


def try_text(turn: Turn, asks: str) -> Attempt:
    """Find out what the field would do with the text. Nothing is changed."""
    try:
        with open_savepoint(turn.session) as savepoint:
            _run_handler(strip_return_route(turn), asks)
            writes = savepoint.has_written()
            savepoint.undo()
    except Refusal as refusal:
        return Attempt(refusal)
    finally:
        forget_sheets(turn.session)
    return Attempt(writes=writes)


def is_readable(turn: Turn, asks: str) -> bool:
    """Say whether the field would take the text. Nothing is changed."""
    return try_text(turn, asks).refusal is None


def submit_text(turn: Turn, route: str, asks: str, *, is_doubtful: bool = False) -> Screen:
    """Give the turn's text to a field of the screen `route`; return the result or a proposal.

    With `is_doubtful` the text may not be meant for this field, so not even a bare one is saved.
    """
    proposal = TextProposal(route, asks, turn.text)
    is_unsure = (is_doubtful and takes_content(asks)) or _may_be_cut(turn, asks, turn.text)
    must_wait = word_doubt(turn, asks) or (is_unsure and not read_draft(turn, asks))
    if must_wait and is_readable(turn, asks):
        question = render_question(turn, route)
        return _show_proposal(turn, question, proposal._replace(route=question.route))

    kind = get_kind(asks)
    is_stored_draft = isinstance(kind, OwnDraft) and kind.is_stored
    may_write = not is_doubtful and (is_stored_draft or is_bare_value(turn, asks))
    return _run_or_propose(turn, proposal, may_write=may_write)


def _may_be_cut(turn: Turn, asks: str, text: str) -> bool:
    """Say whether a text may be only the beginning of a pasted content."""
    return takes_content(asks) and len(text) >= FULL_MESSAGE and not turn.by_page


def awaits_rest(turn: Turn) -> bool:
    """Say whether the beginning of a pasted content is on screen, so that a text continues it."""
    pending = Conversation.load(turn.kept).proposal
    return pending is not None and _may_be_cut(turn, pending.asks, pending.text)


def submit_chosen_text(turn: Turn, proposal: TextProposal) -> Screen:
    """Give a field the text that its writer has called her answer; others' get a preview yet."""
    may_write = not isinstance(get_kind(proposal.asks), ForOthers)
    typed = replace(hide_conversation(turn, proposal.asks), text=proposal.text)
    return _run_or_propose(typed, proposal, may_write=may_write)


def submit_edited_draft(turn: Turn, route: str, asks: str) -> Screen:
    """Give a field the turn's text in place of its draft, since its writer has said so."""
    return _run_or_propose(turn, TextProposal(route, asks, turn.text), may_write=False, edits=True)


def _run_or_propose(
    turn: Turn, proposal: TextProposal, *, may_write: bool, edits: bool = False
) -> Screen:
    asks = proposal.asks
    draft = [] if edits else _list_words(read_draft(turn, asks))
    if may_write and not draft:
        return _run_handler(turn, asks)
    with open_savepoint(turn.session) as savepoint:
        screen = _run_handler(turn, asks)
        # A handler that reads points or a part out of the text has corrected the draft instead.
        replaces_draft = bool(draft) and draft != _list_words(turn.text) == _list_words(
            read_draft(replace(turn, kept=screen.kept), asks)
        )
        replaces_draft = replaces_draft and not _changes_verdict(turn, asks, screen)
        if not replaces_draft and (may_write or not savepoint.has_written()):
            return screen
        savepoint.undo()
    forget_sheets(turn.session)
    question = render_question(turn, proposal.route)
    proposal = proposal._replace(route=question.route, meets_draft=replaces_draft)
    return _show_proposal(turn, question, proposal)


def _changes_verdict(turn: Turn, asks: str, screen: Screen) -> bool:
    """Say whether a text has also changed the points for which the draft was the reason."""
    kind = get_kind(asks)
    if not (isinstance(kind, ForOthers) and kind.claims):
        return False
    keys = (turn.kept.keys() | screen.kept.keys()) - {kind.draft}
    return any(turn.kept.get(key) != screen.kept.get(key) for key in keys)


def _list_words(text: str) -> list[str]:
    return re.findall(r"\w+", fold_text(text))


def _address(turn: Turn, route: str) -> Turn:
    return replace(hide_conversation(turn, route), args=unpack(route)[1])


def _run_handler(turn: Turn, asks: str) -> Screen:
    return on.ANSWERS[get_route_name(asks)](_address(turn, asks))


def render_question(turn: Turn, route: str) -> Screen:
    """Draw the screen on which a text was typed."""
    return on.ROUTES.get(get_route_name(route), show_home)(_address(replace(turn, text=""), route))


def _show_proposal(turn: Turn, question: Screen, proposal: TextProposal) -> Screen:
    text = proposal.text
    digest = proposal.digest
    if proposal.meets_draft:
        main = _choose_main_route(turn, proposal)
        replacing = _name_replacing(turn, proposal.asks)
        screen = view.offer_replace_or_append(question, text, digest, main, turn.t, replacing)
    else:
        kind = get_kind(proposal.asks)
        is_own = not isinstance(kind, ForOthers)
        is_long = _is_continued(turn, proposal)
        doubt = _word_question(replace(turn, text=text), proposal.asks)
        screen = view.propose_text(
            question, text, digest, turn.t, is_own=is_own, doubt=doubt, is_long=is_long
        )
    # The proposal takes the place of a guess, and of a text that was set aside.
    kept = {**drop_keys(turn.kept, GUESSED, SET_ASIDE), **question.kept}
    return Conversation(proposal=proposal).add_to(replace(screen, asks=proposal.asks, kept=kept))


def _word_question(turn: Turn, asks: str) -> Markup:
    """Return a field's own question about a proposed text; else nothing."""
    kind = get_kind(asks)
    if isinstance(kind, OwnValue) and kind.read_back:
        return with_args(kind.read_back)(_address(turn, asks))
    return word_doubt(turn, asks)


def _is_continued(turn: Turn, proposal: TextProposal) -> bool:
    """Say whether a further text is joined to a proposed one."""
    kind = get_kind(proposal.asks)
    is_long = isinstance(kind, OwnDraft) and kind.is_long
    return is_long or _may_be_cut(turn, proposal.asks, proposal.text)


def _name_replacing(turn: Turn, asks: str) -> Markup:
    kind = get_kind(asks)
    if not isinstance(kind, OwnDraft) or kind.name_replacing is None:
        return NO_WORDS
    return kind.name_replacing(read_draft(turn, asks), turn.t)


def _choose_main_route(turn: Turn, proposal: TextProposal) -> str:
    """Choose what a plain yes does with a further text: replace the draft, or continue it."""
    kind = get_kind(proposal.asks)
    if proposal.asks.startswith("quick."):
        return ""  # there a yes may be meant to open the vote
    if not isinstance(kind, OwnDraft) or kind.takes_questions:
        return view.CONFIRM  # the screens of a reason and of a question say to type it anew
    is_rewrite = _repeats_most(proposal.text, read_draft(turn, proposal.asks))
    return view.CONFIRM if is_rewrite else view.APPEND


def _repeats_most(text: str, earlier: str) -> bool:
    pairs = set(pairwise(_list_words(earlier)))
    return 2 * len(pairs.intersection(pairwise(_list_words(text)))) > len(pairs)


def join_pending_text(turn: Turn, asks: str) -> str:
    """Return the turn's text, below one that waits beside a draft or begins a long text.

    A text that repeats most of the waiting one takes its place.
    """
    kind = get_kind(asks)
    pending = Conversation.load(turn.kept).proposal
    if pending is None or not isinstance(kind, OwnDraft) or kind.takes_questions:
        return turn.text
    if pending.asks != asks:
        return turn.text
    if _is_continued(turn, pending):
        return _continue_long_text(pending.text, turn.text)
    if not pending.meets_draft:
        return turn.text
    lines = pending.text.splitlines()
    is_rewrite = any(_repeats_most(turn.text, part) for part in (pending.text, *lines[:1]))
    return turn.text if is_rewrite else f"{pending.text}\n{turn.text}"


def name_dropped_text(turn: Turn, asks: str, reply: Screen) -> Screen:
    """Say that a text which waited to join a draft's options was passed over for the turn's."""
    kind = get_kind(asks)
    pending = Conversation.load(turn.kept).proposal
    has_options = isinstance(kind, OwnDraft) and kind.name_replacing is not None
    if not has_options or pending is None or pending.text in turn.text:
        return reply
    return reply.with_notice(turn.t("“%(text)s” was not saved.", text=to_plain_text(pending.text)))


def _continue_long_text(beginning: str, text: str) -> str:
    is_at_edge = beginning.startswith(f"{text} ") or beginning.endswith(f" {text}")
    if is_at_edge or f"\n{text}\n" in f"\n{beginning}\n":  # a part was sent twice
        return beginning
    # The parts of a report share many phrases, so only nearly the same text is a correction.
    matcher = SequenceMatcher(None, _list_words(beginning), _list_words(text))
    is_rewrite = text.startswith(beginning) or matcher.ratio() > _NEARLY_THE_SAME
    is_cut_in_line = len(beginning) >= FULL_MESSAGE and text[:1].islower() and text[1:2] != ")"
    gap = " " if is_cut_in_line else "\n"
    return text if is_rewrite else f"{beginning}{gap}{text}"


def find_served_request(turn: Turn, request: str, reply: Screen) -> str:
    """Return the route whose work a reply has done; empty while a text is only proposed.

    The button that confirms a text stands for that text's field.
    """
    if Conversation.load(reply.kept).proposal:
        return ""
    proposal = Conversation.load(turn.kept).proposal
    return proposal.asks if proposal and get_route_name(request) == view.CONFIRM else request


def keep_conversation(turn: Turn, screen: Screen) -> Screen:
    """Carry an open proposal, and the marks of a guess or dispute, over to a new drawing."""
    proposal = Conversation.load(turn.kept).proposal
    if proposal and proposal.route == screen.route:
        screen = _show_proposal(turn, screen, proposal)
    return keep_dispute(turn, keep_guess(turn, screen))


def check_proposal(proposal: TextProposal | None, digest: str) -> TextProposal:
    """Return the text that a button is about. Raises StaleCard if the card holds another."""
    if proposal is None or proposal.digest != digest:
        raise StaleCard
    return proposal


@on.act(view.CONFIRM)
def confirm_proposal(turn: Turn, digest: str) -> Screen:
    """Give the proposed text to its field, in place of any draft."""
    proposal = check_proposal(Conversation.load(turn.kept).proposal, digest)
    return _run_handler(replace(turn, text=proposal.text), proposal.asks)


@on.act(view.APPEND, light=True, typable=True)
def append_proposal(turn: Turn, digest: str) -> Screen:
    """Add the proposed text below the field's draft."""
    proposal = check_proposal(Conversation.load(turn.kept).proposal, digest)
    text = f"{read_draft(turn, proposal.asks)}\n{proposal.text}"
    return _run_handler(replace(turn, text=text), proposal.asks)


@on.act(view.DROP, light=True, typable=True)
def drop_proposal(turn: Turn, digest: str) -> Screen:
    """Forget the proposed text, and ask the question again."""
    proposal = check_proposal(Conversation.load(turn.kept).proposal, digest)
    question = render_question(turn, proposal.route)
    return question.with_notice(turn.t("All right, nothing has been done."))
