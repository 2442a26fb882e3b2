"""Quick vote (*biểu quyết nhanh*): type a question, read it back, open it."""

from dataclasses import replace
from datetime import datetime, timedelta

from markupsafe import Markup

from handlers.documents.stored_editions import in_cluster_language
from handlers.toolkit import on
from handlers.toolkit.field_kinds import OwnDraft
from handlers.toolkit.i18n import Translator
from handlers.toolkit.route import encode_moment
from handlers.toolkit.screen import Screen, to_plain_text
from handlers.toolkit.turn import Turn
from handlers.toolkit.unsaved_input import UnsavedInput
from handlers.voting.next_screen import follow_opened_vote
from handlers.voting.open_votes.opening import open_or_warn
from handlers.voting.opening_preview.opening_warnings import list_voter_warnings
from handlers.voting.preparing import quick_vote_view as view
from handlers.voting.preparing.quick_vote_view import QuickQuestion
from handlers.voting.wording.majority_words import format_share
from models.people import access
from models.people.access import Right
from models.people.queries.members import list_member_units
from models.shared.dates import compute_day_end
from models.shared.refusals import Refusal, StaleCard, UnknownButton
from models.voting.actions.open_votes import LONGEST
from models.voting.actions.quick_vote import add_quick_vote
from models.voting.queries.deciding.due_decisions import has_due_decisions
from models.voting.queries.preparing.agenda import find_meeting_of_vote, find_running_meeting
from models.voting.queries.preparing.electorate import PlannedBallot, preview_electorate
from models.voting.queries.preparing.quick_vote import (
    find_chaired_year,
    find_quick_vote,
    read_question,
    require_right_to_outlast,
)
from models.voting.queries.preparing.secret_ballot_access import must_use_paper
from models.voting.refusals import ClosingTooLate, OutlastsChair
from models.voting.rules.closing_time import choose_closing_time
from models.voting.rules.further_options import (
    add_options,
    keep_options,
    may_be_order,
    may_name_person,
    read_further_options,
    split_draft,
)
from models.voting.rules.motion import VotingForm, choose_method
from models.voting.rules.motion_edits import (
    MotionContent,
    MotionPart,
    add_text_options,
    edit_content,
)
from models.voting.rules.quick_vote import (
    add_alternatives,
    amend_question,
    asks_which,
    convert_to_plurality,
    convert_to_poll,
    has_unclear_options,
    list_typed_lines,
    split_off_poll_request,
    split_question,
)
from models.voting.rules.typed_terms import (
    TypedLines,
    holds_only_terms,
    list_numbered_lines,
    read_typed_terms,
    sort_lines,
)

_WORKING_DAYS = (1, 3)
"""The deadlines on offer for a remote vote."""


def may_ask_question(turn: Turn, cluster_id: int) -> bool:
    """Say whether the reader may open a quick vote now."""
    year = find_chaired_year(turn.session, cluster_id, turn.now)
    return access.holds_right(turn.me.grant_chair_rights(), cluster_id, Right.RUN, year)


def _require_head(turn: Turn, cluster_id: int) -> None:
    year = find_chaired_year(turn.session, cluster_id, turn.now)
    access.require_right(turn.me.grant_chair_rights(), cluster_id, Right.RUN, year)


def _describe_question(turn: Turn, cluster_id: int) -> UnsavedInput | None:
    question = _find_question(turn, cluster_id)
    if question is None:
        return None
    title = to_plain_text(question.text.partition("\n")[0])
    return UnsavedInput(
        name=turn.t("the draft vote “%(title)s”", title=title), parts={f"quick:{cluster_id}": 0}
    )


@on.show("quick.new", holds=_describe_question, about={"proposal"})
def ask_question(
    turn: Turn, cluster_id: int, minutes: int = 0, quorum: str = "", until: str = ""
) -> Screen:
    """Ask for the question, or read back the one that was typed."""
    _require_head(turn, cluster_id)
    question = _find_question(turn, cluster_id)
    if question is None:
        return view.render_question_prompt(cluster_id, turn.t)
    question = question._replace(quorum=quorum or question.quorum, until=until or question.until)
    return _render_preview(turn, question, minutes)


@on.show("quick.answers")
def choose_answer_count(turn: Turn, cluster_id: int, minutes: int, is_poll: bool) -> Screen:
    """Read the typed question back as one that takes several answers, or only one."""
    _require_head(turn, cluster_id)
    question = _find_question(turn, cluster_id)
    if question is None:
        return ask_question(turn, cluster_id)

    if question.is_poll != is_poll:
        question = question._replace(is_poll=is_poll, stamp=_make_stamp(turn))
    return _render_preview(turn, question, minutes)


@on.show("quick.edit", holds=_describe_question)
def ask_change(turn: Turn, cluster_id: int, minutes: int, is_wording: bool) -> Screen:
    """Ask for another wording of the typed question, or else for another deadline."""
    _require_head(turn, cluster_id)
    question = _find_question(turn, cluster_id)
    if question is None:
        return ask_question(turn, cluster_id)
    if is_wording:
        options = _read_content(turn, question, VotingForm.OPEN).options
        return view.ask_change(question, minutes, (), turn.t, options=len(options))
    return _ask_deadline(turn, question, minutes)


def _ask_deadline(turn: Turn, question: QuickQuestion, minutes: int) -> Screen:
    meeting = find_running_meeting(turn.session, question.cluster_id, turn.now)
    if meeting:
        return view.ask_change(question, minutes, view.AT_MEETING, turn.t)

    moments = [choose_closing_time(turn.now, days) for days in _WORKING_DAYS]
    return view.ask_change(question, minutes, view.REMOTE[:1], turn.t, moments)


def _read_question(turn: Turn, cluster_id: int, _minutes: int = 0, is_new: bool = False) -> str:
    question = _find_question(turn, cluster_id)
    return question.text if question and not is_new else ""


def _name_replacing(draft: str, t: Translator) -> Markup:
    _, options = split_draft(draft)
    return t("Replace question and options") if options else t("Replace the question")


def _offers_person(
    turn: Turn, _cluster: int, _minutes: int = 0, _is_new: bool = False, takes_options: bool = False
) -> bool:
    """Say whether a text may offer a person, though “Anh Huy” is spelt like “I cancel”."""
    return takes_options and may_name_person(turn.text)


@on.text(
    "quick.typed",
    kind=OwnDraft(
        _read_question, takes_questions=True, name_replacing=_name_replacing, claims=_offers_person
    ),
)
def preview_typed_question(
    turn: Turn, cluster_id: int, minutes: int = 0, is_new: bool = False, takes_options: bool = False
) -> Screen:
    """Read back a typed question, or the draft with the options or terms that a text adds."""
    earlier = _find_question(turn, cluster_id) or QuickQuestion(cluster_id, "", "")
    if split_off_poll_request(turn.text) == ("", True):
        return choose_answer_count(turn, cluster_id, minutes, is_poll=True)

    text = _revise_draft(turn, earlier.text, is_new=is_new, takes_options=takes_options)
    if text is None:
        notice = turn.t("The question is unchanged. To change it, send the whole question.")
        return ask_question(turn, cluster_id, minutes).with_notice(notice)

    # Another wording may ask for another number of options.
    title, options = split_draft(earlier.text)
    if not text.startswith(title):
        earlier = earlier._replace(seats=1, is_proposal=False)
    lines = sort_lines(text, [*options, *list_numbered_lines(turn.text)], turn.now)
    return _preview_lines(turn, earlier, lines, minutes, None)


def _revise_draft(turn: Turn, draft: str, *, is_new: bool, takes_options: bool) -> str | None:
    """Return the draft after a further text; None if the text leaves it as it is."""
    text = turn.text
    if holds_only_terms(text, turn.now):
        return f"{draft}\n{text}"
    # She is asked about a doubtful text, unless it answers “What are the options?”.
    may_add = takes_options and (is_new or not may_be_order(text))
    if draft and may_add and (further := read_further_options(draft, text)):
        return add_options(draft, further)

    # Options that came one by one need not be sent again for a slip in the question.
    is_bare_choice = asks_which(text) and split_question(add_alternatives(text)) == (text, [])
    if is_new and is_bare_choice and not has_unclear_options(text):
        return add_options(text, split_draft(draft)[1])
    return amend_question(draft, text)


@on.show("quick.options")
def drop_options(turn: Turn, cluster_id: int, minutes: int, count: int) -> Screen:
    """Read the question back with only its first options; with none, as a proposal."""
    _require_head(turn, cluster_id)
    question = _find_question(turn, cluster_id)
    if question is None:
        return ask_question(turn, cluster_id)

    text = keep_options(question.text, count)
    question = question._replace(text=text, stamp=_make_stamp(turn), is_proposal=not count)
    return _render_preview(turn, question, minutes)


@on.show("quick.lines")
def settle_doubted_lines(turn: Turn, cluster_id: int, minutes: int, are_terms: bool) -> Screen:
    """Read the question back with its doubted lines as terms, or else as options."""
    _require_head(turn, cluster_id)
    question = _find_question(turn, cluster_id)
    if question is None or not question.doubted:
        return ask_question(turn, cluster_id, minutes)

    title, *options = list_typed_lines(question.text)
    count = len(options) - question.doubted if are_terms else len(options)
    lines = TypedLines(title, options[:count], doubted=(), terms=options[count:])
    return _preview_lines(turn, question, lines, minutes, None)


def preview_question(
    turn: Turn, question: QuickQuestion, minutes: int, until: datetime | None
) -> Screen:
    """Read back a new question; the terms that it states are taken out of it."""
    return _preview_lines(turn, question, sort_lines(question.text, (), turn.now), minutes, until)


def _preview_lines(
    turn: Turn, question: QuickQuestion, lines: TypedLines, minutes: int, until: datetime | None
) -> Screen:
    """Read back these lines under a new stamp, with the terms that they state."""
    _require_head(turn, question.cluster_id)
    asked = read_typed_terms(lines.question, turn.now)
    closing = read_typed_terms("\n".join(lines.terms), turn.now)
    text = "\n".join([asked.text, *lines.options, *lines.doubted]).strip()
    question = question._replace(
        text=add_alternatives(text),
        stamp=_make_stamp(turn),
        is_secret=closing.is_secret or asked.is_secret or question.is_secret,
        majority=closing.majority or asked.majority or question.majority,
        is_plurality=True,
        doubted=len(lines.doubted),
    )
    asks_for_poll = closing.is_poll or asked.is_poll
    if asks_for_poll and not question.is_secret:  # only a press gives up a wish for secrecy
        question = question._replace(is_poll=True)

    deadline = closing.deadline or asked.deadline or until
    if isinstance(deadline, datetime) and deadline > turn.now + LONGEST:
        deadline = ClosingTooLate(LONGEST.days)  # a day that has just passed is read as next year's
    if isinstance(deadline, Refusal):
        return _ask_deadline(turn, question, minutes).with_notice(deadline.describe(turn.t))
    if isinstance(deadline, datetime):
        question = question._replace(until=encode_moment(deadline))
        minutes = 0
    elif deadline:
        minutes = deadline

    screen = _render_preview(turn, question, minutes)
    if not (lines.options and lines.terms):
        return screen
    return screen.with_notice(view.name_closing_terms(lines.terms, turn.t))


def _make_stamp(turn: Turn) -> str:
    return f"{turn.rng.getrandbits(48):x}"


def _find_question(turn: Turn, cluster_id: int) -> QuickQuestion | None:
    question = QuickQuestion(*turn.kept["quick"]) if "quick" in turn.kept else None
    return question if question and question.cluster_id == cluster_id else None


def _find_deadline(turn: Turn, question: QuickQuestion, minutes: int) -> datetime | None:
    """Return when the vote would close if it were opened now; None until a time is chosen."""
    return turn.now + timedelta(minutes=minutes) if minutes else question.closes_at


def _read_content(
    turn: Turn, question: QuickQuestion, form: VotingForm, closes_at: datetime | None = None
) -> MotionContent:
    content = read_question(
        turn.session, question.cluster_id, question.text, form, turn.now, closes_at
    )
    if question.is_poll and content.options:
        return convert_to_poll(content)
    if 1 < question.seats < len(content.options):
        content = edit_content(content, MotionPart.SEATS, str(question.seats))
    if question.majority:
        content = edit_content(content, MotionPart.SHARE, question.majority)
    elif question.is_plurality and content.options:
        content = convert_to_plurality(content)
    return edit_content(content, MotionPart.QUORUM, question.quorum) if question.quorum else content


@on.show("quick.quorum", holds=_describe_question)
def ask_quorum(turn: Turn, cluster_id: int, minutes: int) -> Screen:
    """Ask how many units must vote on the typed question."""
    _require_head(turn, cluster_id)
    question = _find_question(turn, cluster_id)
    if question is None:
        return ask_question(turn, cluster_id)
    return view.ask_quorum(
        question, _read_content(turn, question, VotingForm.OPEN), minutes, turn.t
    )


@on.show("quick.majority", holds=_describe_question)
def ask_majority(turn: Turn, cluster_id: int, minutes: int) -> Screen:
    """Ask how many units must agree to the typed question."""
    _require_head(turn, cluster_id)
    question = _find_question(turn, cluster_id)
    if question is None:
        return ask_question(turn, cluster_id)

    content = _read_content(turn, question, VotingForm.OPEN)
    return view.ask_majority(question, content, minutes, turn.t)


@on.show("quick.needs")
def choose_majority(
    turn: Turn, cluster_id: int, minutes: int, num: int, den: int, is_more: bool
) -> Screen:
    """Read the typed question back as one that needs this share of the units, or more than it."""
    _require_head(turn, cluster_id)
    question = _find_question(turn, cluster_id)
    if question is None:
        return ask_question(turn, cluster_id)

    share = format_share(num, den)
    majority = f"> {share}" if is_more else share
    question = question._replace(majority=majority, stamp=_make_stamp(turn))
    return _render_preview(turn, question, minutes)


@on.show("quick.most")
def choose_plurality(turn: Turn, cluster_id: int, minutes: int) -> Screen:
    """Read the typed choice back as one in which the most votes win."""
    _require_head(turn, cluster_id)
    question = _find_question(turn, cluster_id)
    if question is None:
        return ask_question(turn, cluster_id)

    question = question._replace(majority="", is_plurality=True, stamp=_make_stamp(turn))
    return _render_preview(turn, question, minutes)


@on.show("quick.seats")
def choose_seats(turn: Turn, cluster_id: int, minutes: int, seats: int) -> Screen:
    """Read the typed question back as one by which so many options are chosen."""
    _require_head(turn, cluster_id)
    question = _find_question(turn, cluster_id)
    if question is None:
        return ask_question(turn, cluster_id)

    question = question._replace(seats=seats, stamp=_make_stamp(turn))
    return _render_preview(turn, question, minutes)


def _render_preview(turn: Turn, question: QuickQuestion, minutes: int) -> Screen:
    if minutes > view.DURATIONS[-1]:
        until = compute_day_end(turn.today + timedelta(minutes=minutes))
        question = question._replace(until=encode_moment(until))
        minutes = 0

    if question.doubted:
        return view.ask_option_or_term(question, minutes, turn.t)

    title, options = split_question(question.text)
    if len(options) == 1:
        content = _read_content(turn, question._replace(text=title), VotingForm.OPEN)
        content = add_text_options(replace(content, options=()), options[0])
        return view.ask_next_option(question, content, minutes, turn.t)

    closes_at = _find_deadline(turn, question, minutes)
    content = _read_content(turn, question, VotingForm.OPEN, closes_at)
    if has_unclear_options(question.text) and (options or not question.is_proposal):
        return view.ask_for_options(question, minutes, turn.t, may_be_proposal=not options)

    try:
        require_right_to_outlast(turn.session, turn.me, question.cluster_id, turn.now, closes_at)
    except OutlastsChair as refusal:
        return _ask_deadline(turn, question._replace(until=""), 0).with_notice(
            refusal.describe(turn.t)
        )

    running = find_running_meeting(turn.session, question.cluster_id, turn.now)
    meeting = find_meeting_of_vote(turn.session, question.cluster_id, turn.now, closes_at)
    if not (meeting or minutes or question.until):
        question = question._replace(until=encode_moment(choose_closing_time(turn.now)))
    needs_paper = must_use_paper(
        turn.session,
        question.cluster_id,
        turn.now,
        has_page=bool(turn.installation.page),
        closes_at=closes_at,
    )
    secret_form = VotingForm.PAPER if needs_paper else VotingForm.SECRET
    ballot = PlannedBallot(
        form=secret_form if question.is_secret else VotingForm.OPEN,
        method=choose_method(content.kind, content.options),
        terms=content.terms,
    )
    electorate = preview_electorate(turn.session, turn.me, question.cluster_id, meeting, turn.now)
    return view.render_question_preview(
        question,
        content,
        meeting.title if meeting else "",
        minutes,
        turn.t,
        list_voter_warnings(electorate, [ballot], turn.t),
        needs_paper=needs_paper,
        units=len(list_member_units(turn.session, question.cluster_id, turn.today)),
        now=turn.now,
        is_in_review=has_due_decisions(turn.session, question.cluster_id, turn.now),
        outlasts_meeting=running is not None and meeting is None,
    )


@on.act("quick.open")
def open_vote(turn: Turn, cluster_id: int, stamp: str, minutes: int, is_secret: bool) -> Screen:
    """Open the question on screen for some minutes, or else until its deadline; only once."""
    _require_head(turn, cluster_id)
    if minutes and minutes not in view.DURATIONS:
        raise UnknownButton
    question = _find_question(turn, cluster_id)
    until = question.closes_at if question and not minutes else None
    motion = find_quick_vote(turn.session, turn.me, cluster_id, stamp)
    if motion is None:
        if question is None or question.stamp != stamp or not (minutes or until):
            raise StaleCard
        form = VotingForm.SECRET if is_secret else VotingForm.OPEN
        closes_at = _find_deadline(turn, question, minutes)
        content = _read_content(turn, question, form, closes_at)
        t = in_cluster_language(turn, cluster_id).t
        title = t("Quick votes, %(year)s", year=turn.get_current_year(cluster_id)).unescape()
        motion = add_quick_vote(
            turn.session, turn.me, cluster_id, content, title, stamp, turn.now, minutes, closes_at
        )
    warning = open_or_warn(turn, motion.session_id, [motion.id], minutes, until=until)
    return warning or follow_opened_vote(turn, motion)
