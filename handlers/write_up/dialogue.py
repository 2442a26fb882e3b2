"""The routes of a write-up: ask what is not known, read everything back, and record it."""

from dataclasses import replace

from markupsafe import Markup

from handlers.meetings.venues import resembles_venue
from handlers.pledges.agreement_files import store_signed_agreement_edition
from handlers.toolkit import on
from handlers.toolkit.field_kinds import OwnDraft, is_name
from handlers.toolkit.forms_view import add_form_faults
from handlers.toolkit.reply_words import Word
from handlers.toolkit.screen import NO_WORDS, Screen
from handlers.toolkit.turn import Turn
from handlers.voting.due_decisions.words import explain_waiting, say_changed_meanwhile
from handlers.voting.result_screens.write_up_news import show_write_up
from handlers.write_up import answers, form, readers
from handlers.write_up.answers import Question, Topic
from handlers.write_up.draft import KEY, PastMeeting, load_past_meeting
from handlers.write_up.questions_view import ask_question, introduce, render_obstacle
from handlers.write_up.read_back import (
    describe_recording,
    hash_lines,
    render_read_back,
    render_refused,
)
from models.meetings.queries.past_meeting import Occasion
from models.meetings.tables import MeetingKind, is_written_up
from models.pledges.queries.agreement import find_current_agreement_id
from models.scoring.access import forget_sheets
from models.shared.name_parsing import has_title_in_name
from models.shared.refusals import Refusal
from models.shared.savepoint import open_savepoint
from models.voting.actions.write_up.closing import awaits_entry
from models.voting.actions.write_up.recorder import rehearse_changes
from models.voting.actions.write_up.recording import record_write_up
from models.voting.queries.decision_obstacles import Obstacle, find_obstacle
from models.voting.queries.due_decisions import ReviewState
from models.voting.queries.write_up import DECISIONS
from models.voting.refusals import FiguresNeeded
from models.voting.rules.write_up import HallMatter, SignedPage, name_vote

_SETTLED_BY_WRITE_UP = (None, Obstacle.LOCK, Obstacle.TABLE)


def _show_other_screen(past: PastMeeting) -> Screen | None:
    """Show a meeting that takes no entry now, or what has to be settled before one."""
    turn = past.turn
    meeting = past.stored
    if meeting and meeting.closed_at:
        return show_write_up(turn, meeting.id)
    begun = past.begun
    if begun and is_written_up(begun.meeting) and not awaits_entry(turn.session, begun):
        return show_write_up(turn, begun.meeting_id)
    return _show_obstacle(past, past.review) if past.review else None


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
    if question := answers.find_next_question(past):
        is_new = past.turn.by_page and not past.draft.is_form_filled
        return form.render_form(past, {}) if is_new else ask_question(past, question)

    # The page takes the photo at the read-back. A rehearsal finds the votes that lack figures.
    signing = None if past.turn.by_page else answers.find_signing_question(past)
    if signing and not past.final_draft.needs_figures:
        return ask_question(past, signing)
    try:
        with rehearse_changes(past.turn.session):
            meeting = record_write_up(past.recorder, past.occasion, past.final_draft)
            lines = describe_recording(past, meeting)
    except FiguresNeeded as needed:
        vote = name_vote(HallMatter(needed.matter), needed.unit_id)
        return ask_question(past, Question(Topic.COUNT, vote))
    except Refusal as refusal:
        return render_refused(past, refusal)
    return ask_question(past, signing) if signing else render_read_back(past, lines)


@on.show("writeup.show", has_papers=True)
def open_write_up(
    turn: Turn, cluster_id: int, kind: MeetingKind, year: int, meeting_id: int
) -> Screen:
    """Begin a write-up, or go on with the unsent one."""
    past = load_past_meeting(turn, Occasion(cluster_id, kind, year, meeting_id))
    screen = _go_on(past)
    is_first = KEY in screen.kept and screen.kept[KEY] != turn.kept.get(KEY)
    return introduce(past, screen) if is_first else screen


@on.show("writeup.ask")
def show_question(
    turn: Turn,
    cluster_id: int,
    kind: MeetingKind,
    year: int,
    meeting_id: int,
    topic: Topic,
    subject: str,
) -> Screen:
    """Show one question."""
    past = load_past_meeting(turn, Occasion(cluster_id, kind, year, meeting_id))
    return _show_other_screen(past) or ask_question(past, Question(topic, subject))


@on.act("writeup.again", light=True)
def ask_line_again(
    turn: Turn,
    cluster_id: int,
    kind: MeetingKind,
    year: int,
    meeting_id: int,
    topic: Topic,
    subject: str,
) -> Screen:
    """Ask a line of the read-back again; a matter, with the way in which it was decided."""
    past = load_past_meeting(turn, Occasion(cluster_id, kind, year, meeting_id))
    if topic is not Topic.WAY:
        return ask_question(past, Question(topic, subject))
    return _go_on(answers.ask_again(past, answers.get_matter(subject)))


@on.act("writeup.pick", light=True, typable=True)
def take_choice(
    turn: Turn,
    cluster_id: int,
    kind: MeetingKind,
    year: int,
    meeting_id: int,
    topic: Topic,
    subject: str,
    choice: str,
) -> Screen:
    """Put a button's answer into the draft."""
    past = load_past_meeting(turn, Occasion(cluster_id, kind, year, meeting_id))
    return _go_on(answers.apply_choice(past, Question(topic, subject), choice))


def _doubt_answer(
    turn: Turn, _cluster_id: int, _kind: MeetingKind, _year: int, _meeting_id: int, topic: Topic
) -> Markup:
    """Ask whether a text is the answer, at the questions that would take any text."""
    if topic is Topic.PLACE and not resembles_venue(turn.text):
        return turn.t("Is this the venue?")
    if topic is Topic.CHAIR and not _is_answer_on_chair(turn):
        return turn.t("Is this who chaired?")
    if topic is Topic.CONTENTS and not _is_answer_on_agreement(turn.text):
        return turn.t("Is this the whole text of the agreement?")
    return NO_WORDS


def _is_answer_on_chair(turn: Turn) -> bool:
    name = turn.text.partition(",")[0]
    return is_name(replace(turn, text=name)) or has_title_in_name(name)


def _is_answer_on_agreement(text: str) -> bool:
    return "\n" in text.strip() or readers.read_whether_signed(text) is not None


def _is_answer(
    turn: Turn,
    cluster_id: int,
    kind: MeetingKind,
    year: int,
    meeting_id: int,
    topic: Topic,
    subject: str,
) -> bool:
    """Say whether a text reads as the answer, so that it is not taken for a request."""
    if _doubt_answer(turn, cluster_id, kind, year, meeting_id, topic):
        return False
    if topic is Topic.CONTENTS or (topic is Topic.CHAIR and has_title_in_name(turn.text)):
        return True
    try:
        past = load_past_meeting(turn, Occasion(cluster_id, kind, year, meeting_id))
        answers.apply_text(past, Question(topic, subject), turn.text)
    except Refusal:
        return False
    return True


@on.text("writeup.answer", kind=OwnDraft(is_stored=True, doubt=_doubt_answer, claims=_is_answer))
def take_text(
    turn: Turn,
    cluster_id: int,
    kind: MeetingKind,
    year: int,
    meeting_id: int,
    topic: Topic,
    subject: str,
) -> Screen:
    """Put a typed answer into the draft."""
    past = load_past_meeting(turn, Occasion(cluster_id, kind, year, meeting_id))
    return _go_on(answers.apply_text(past, Question(topic, subject), turn.text))


@on.file("writeup.page")
def take_signed_page(
    turn: Turn, cluster_id: int, kind: MeetingKind, year: int, meeting_id: int
) -> Screen:
    """Put the photo of the signed agreement into the draft."""
    past = load_past_meeting(turn, Occasion(cluster_id, kind, year, meeting_id))
    upload = turn.require_upload()
    return _go_on(past.amend(page=SignedPage(upload.sha256, upload.name), is_signing_left=False))


@on.form("writeup.filled")
def take_form(turn: Turn, cluster_id: int, kind: MeetingKind, year: int, meeting_id: int) -> Screen:
    """Put the web app's form into the draft, or show it again with what is wrong."""
    past = load_past_meeting(turn, Occasion(cluster_id, kind, year, meeting_id))
    if screen := _show_other_screen(past):
        return screen
    filled, refusals = form.fill_form(past, turn.filled)
    if refusals:
        texts = {key: turn.filled.get(key, "") for key in (*turn.filled, *refusals)}
        return add_form_faults(form.render_form(past, texts), texts, refusals, turn.t)
    return _go_on(filled.amend(is_form_filled=True))


@on.act("writeup.record", word=Word.RECORD)
def record_meeting(
    turn: Turn, cluster_id: int, kind: MeetingKind, year: int, meeting_id: int, stamp: str
) -> Screen:
    """Record the write-up, if it comes out as it was read back. A second press shows it."""
    past = load_past_meeting(turn, Occasion(cluster_id, kind, year, meeting_id))
    if _show_other_screen(past) or answers.find_next_question(past):
        return _go_on(past)

    with open_savepoint(turn.session) as savepoint:
        meeting = record_write_up(past.recorder, past.occasion, past.final_draft)
        is_as_read = hash_lines(describe_recording(past, meeting)) == stamp
        if not is_as_read:
            savepoint.undo()
    if not is_as_read:
        forget_sheets(turn.session)
        return _go_on(past).with_notice(say_changed_meanwhile(turn.t))

    agreement_id = find_current_agreement_id(turn.session, cluster_id, past.agreement_year)
    if agreement_id and past.draft.page:
        store_signed_agreement_edition(turn, agreement_id)
    return show_write_up(turn, meeting.id).with_notice(turn.t("✅ The meeting has been recorded."))
