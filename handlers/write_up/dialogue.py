"""The routes of a write-up: ask what is not known, read everything back, and send it."""

from dataclasses import replace

from markupsafe import Markup

from handlers.intents.request import extract_meaningful_words
from handlers.toolkit import on
from handlers.toolkit.field_kinds import OwnDraft, is_name
from handlers.toolkit.grammar.venues import resembles_venue
from handlers.toolkit.reply_words import Word
from handlers.toolkit.screen import NO_WORDS, Screen
from handlers.toolkit.turn import Turn
from handlers.voting.due_decisions.words import explain_waiting, say_changed_meanwhile
from handlers.voting.result_screens.write_up_news import show_write_up
from handlers.voting.wording.write_up_words import name_line
from handlers.write_up import answers, readers
from handlers.write_up.draft import KEY, PastMeeting
from handlers.write_up.loading import load_past_meeting
from handlers.write_up.old_form import fill_old_form
from handlers.write_up.questions import Question, Topic, find_next_question, list_lines
from handlers.write_up.questions_view import ask_question, introduce, render_obstacle
from handlers.write_up.read_back import render_read_back
from handlers.write_up.vote_answers import reopen_matter
from handlers.write_up.vote_readers import read_way, tells_of_decision
from models.meetings.queries.past_meeting import Occasion
from models.shared.grammar.name_parsing import has_title_in_name
from models.shared.refusals import Refusal, UnknownButton
from models.shared.text import fold_text
from models.voting.actions.write_up.sending import send_write_up
from models.voting.actions.write_up.striking import refuse_overtaken_lines
from models.voting.queries.deciding.decision_obstacles import Obstacle, find_obstacle
from models.voting.queries.deciding.due_decisions import ReviewState
from models.voting.queries.write_up import is_correctable
from models.voting.queries.write_up_plans import DECISIONS
from models.voting.refusals import (
    ChangedSinceWriteUp,
    LineNotRead,
    LineNumberNeeded,
    OutcomeChanged,
)
from models.voting.rules.write_up import AGREEMENT, ELECTIONS, HallMatter, SignedPage
from models.voting.tables import WriteUpState

_SETTLED_BY_WRITE_UP = (None, Obstacle.LOCK, Obstacle.TABLE)


def _show_other_screen(past: PastMeeting) -> Screen | None:
    """Show a meeting that takes no entry now, or what has to be settled before one."""
    turn = past.turn
    sent = past.sent
    is_closed = past.stored is not None and past.stored.closed_at is not None
    if not is_correctable(turn.session, sent) if sent else is_closed:
        return show_write_up(turn, past.occasion)
    if past.review is None or (sent and sent.applied):
        return None
    return _show_obstacle(past, past.review)


def _show_obstacle(past: PastMeeting, review: ReviewState) -> Screen | None:
    turn = past.turn
    for matter in past.decided:
        decision = DECISIONS[matter]
        if find_obstacle(turn.session, review, decision, turn.now) in _SETTLED_BY_WRITE_UP:
            continue
        if waiting := explain_waiting(turn, review, decision):
            return render_obstacle(past, matter, waiting)
    return None


def _go_on(past: PastMeeting) -> Screen:
    """Ask the next question; when none is left, read the write-up back."""
    if screen := _show_other_screen(past):
        return screen
    if past.sent and past.sent.applied:
        refuse_overtaken_lines(past.final_draft, past.sent.applied, past.overtaken)
    question = find_next_question(past)
    return ask_question(past, question) if question else render_read_back(past)


def _ask(past: PastMeeting, question: Question) -> Screen:
    """Ask this question if the draft has its subject, and otherwise the next one."""
    if _show_other_screen(past) or not answers.is_applicable(past, question):
        return _go_on(past)
    return ask_question(past, question, is_answered=find_next_question(past) is None)


def _take_answer(past: PastMeeting, question: Question, text: str) -> Screen:
    answered = answers.apply_text(past, question, text)
    # The agreement may go on in the next message, which only that question takes.
    if answered.draft.contents and answered.draft.contents != past.draft.contents:
        return ask_question(answered, Question(Topic.SIGNING))
    return _go_on(answered)


@on.show("writeup.show", has_papers=True)
def open_write_up(turn: Turn, occasion: Occasion) -> Screen:
    """Begin a write-up, go on with the unsent one, or read the sent one back to correct it."""
    past = load_past_meeting(turn, occasion)
    screen = _go_on(past)
    is_first = KEY in screen.kept and turn.kept.get("occasion") != screen.kept["occasion"]
    return introduce(past, screen) if is_first and past.sent is None else screen


@on.show("writeup.ask")
def show_question(turn: Turn, occasion: Occasion, topic: Topic, subject: str) -> Screen:
    """Show one question."""
    past = load_past_meeting(turn, occasion)
    return _ask(past, Question(topic, subject))


@on.act("writeup.pick", light=True, typable=True)
def take_choice(turn: Turn, occasion: Occasion, topic: Topic, subject: str, choice: str) -> Screen:
    """Put a button's answer into the draft."""
    past = load_past_meeting(turn, occasion)
    return _go_on(answers.apply_choice(past, Question(topic, subject), choice))


# -- typed answers --------------------------------------------------------------------------------


def _doubt_answer(turn: Turn, _occasion: Occasion, topic: Topic) -> Markup:
    """Ask whether a text is the answer, at the questions that would take any text."""
    if topic is Topic.PLACE and not _is_answer_on_venue(turn.text):
        return turn.t("Is this the venue?")
    if topic is Topic.CHAIR and not _is_answer_on_chair(turn):
        return turn.t("Is this who chaired?")
    if topic is Topic.CONTENTS and not _is_answer_on_agreement(turn.text):
        return turn.t("Is this the whole text of the agreement?")
    return NO_WORDS


def _is_answer_on_venue(text: str) -> bool:
    return resembles_venue(text) and not readers.may_tell_more_than_venue(text)


def _is_answer_on_chair(turn: Turn) -> bool:
    name = readers.separate_title(turn.text).partition(",")[0]
    return is_name(replace(turn, text=name)) or has_title_in_name(name)


def _is_answer_on_agreement(text: str) -> bool:
    return "\n" in text.strip() or readers.read_whether_signed(text) is not None


def _is_answer(turn: Turn, occasion: Occasion, topic: Topic, subject: str) -> bool:
    """Say whether a text is meant as the answer, so that it is not taken for a request.

    What she says of votes or points is about the past meeting, even if it cannot be read.
    """
    if topic is Topic.PLACE and readers.tells_more_than_venue(turn.text):
        return True
    if _doubt_answer(turn, occasion, topic):
        return tells_of_decision(turn.text, counts_approval=False)  # “đồng ý” may end the doubt
    names_chair = topic is Topic.CHAIR and has_title_in_name(turn.text)
    names_way = topic in (Topic.RANKING, Topic.WAY) and read_way(turn.text)
    if topic is Topic.CONTENTS or names_chair or names_way:
        return True
    question = Question(topic, subject)
    try:
        past = load_past_meeting(turn, occasion)
        if tells_of_decision(turn.text, counts_approval=True):
            return not _is_label(turn.text, _ask(past, question))
        answers.apply_text(past, question, turn.text)
    except Refusal as refusal:
        return isinstance(refusal, answers.REFUSED_ANSWERS)
    return True


def _is_label(text: str, screen: Screen) -> bool:
    words = extract_meaningful_words(text)
    return any(words == extract_meaningful_words(x.label) for row in screen.rows for x in row)


_ANSWER = OwnDraft(is_stored=True, doubt=_doubt_answer, claims=_is_answer)


@on.text("writeup.answer", kind=_ANSWER)
@on.text("writeup.contents", kind=replace(_ANSWER, is_content=True))
def take_text(turn: Turn, occasion: Occasion, topic: Topic, subject: str) -> Screen:
    """Put a typed answer into the draft."""
    past = load_past_meeting(turn, occasion)
    return _take_answer(past, Question(topic, subject), turn.text)


@on.file("writeup.page")
def take_signed_page(turn: Turn, occasion: Occasion) -> Screen:
    """Put the photo of the signed agreement into the draft."""
    past = load_past_meeting(turn, occasion)
    upload = turn.require_upload()
    past = past.amend(page=SignedPage(upload.sha256, upload.name))
    return _go_on(past.note(is_signing_left=False))


@on.form("writeup.filled")
def take_old_form(turn: Turn, occasion: Occasion) -> Screen:
    """Put the form of version 0.10.0 into the draft, and ask the rest."""
    past = load_past_meeting(turn, occasion)
    return _show_other_screen(past) or _go_on(fill_old_form(past, turn.filled))


# -- the read-back --------------------------------------------------------------------------------


def _open_line(past: PastMeeting, line: Question) -> tuple[PastMeeting, Question]:
    """Return the question that corrects a line, and the draft in which it can be asked."""
    if line not in list_lines(past).values():
        raise UnknownButton
    part = AGREEMENT if line.topic in (Topic.CONTENTS, Topic.SIGNING) else line.subject
    if part in past.overtaken:
        raise ChangedSinceWriteUp
    if line.topic is not Topic.WAY:
        return past, line
    matter = HallMatter(line.subject)
    topic = Topic.OFFICES if matter in ELECTIONS else Topic.RANKING
    return reopen_matter(past, matter), Question(topic, matter)


@on.act("writeup.again", light=True)
def ask_line_again(turn: Turn, occasion: Occasion, topic: Topic, subject: str) -> Screen:
    """Ask a line of the read-back again. Its answer stays until she gives another."""
    past = load_past_meeting(turn, occasion)
    return _ask(*_open_line(past, Question(topic, subject)))


def _find_labelled_line(past: PastMeeting) -> tuple[int, str] | None:
    """Find the number and label of the line whose label begins the text: “giờ bắt đầu là 8h”."""
    text = fold_text(past.turn.text.strip())
    for number, line in list_lines(past).items():
        label = name_line(line.line_key, past.cluster, past.occasion.year, past.turn.t)
        if text.startswith(fold_text(label)):
            return number, label
    return None


def _names_line(turn: Turn) -> bool:
    """Claim a text that is about a line: “1 8h ngày 7/1” is no invitation."""
    has_number = readers.split_off_line_number(turn.text) is not None
    return has_number or tells_of_decision(turn.text, counts_approval=False)


@on.text("writeup.line", kind=OwnDraft(is_stored=True, claims=_names_line))
def correct_line(turn: Turn, occasion: Occasion) -> Screen:
    """Take “8 Thanh tra” as the answer to a line of the read-back; ask it for a number alone."""
    past = load_past_meeting(turn, occasion)
    number, text = readers.split_off_line_number(turn.text) or (0, "")
    line = list_lines(past).get(number)
    if line is None:
        named = _find_labelled_line(past)
        raise LineNumberNeeded(*named) if named else LineNotRead()
    past, question = _open_line(past, line)
    return _take_answer(past, question, text) if text else _ask(past, question)


@on.act("writeup.record", word=Word.RECORD)
def send_draft(turn: Turn, occasion: Occasion, stamp: str) -> Screen:
    """Send the write-up to the units, if it comes out as it was read back."""
    past = load_past_meeting(turn, occasion)
    if _show_other_screen(past) or find_next_question(past):
        return _go_on(past)
    try:
        sent = send_write_up(past.recorder, past.occasion, past.final_draft, stamp)
    except OutcomeChanged:
        return _go_on(past).with_notice(say_changed_meanwhile(turn.t))
    receipt = turn.t("✅ The meeting has been recorded.")
    if sent.state is WriteUpState.WAITING:
        receipt = turn.t("✅ The write-up has been sent to the units.")
    return show_write_up(turn, sent.occasion).with_notice(receipt)
