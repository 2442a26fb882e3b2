"""A voter's screens: the list of motions, the receipt, and the parts that ballots share."""

from collections.abc import Sequence
from dataclasses import replace
from datetime import datetime

from markupsafe import Markup

from handlers.criteria.version_words import summarize_criteria_changes
from handlers.toolkit.formatting import bold, quote
from handlers.toolkit.i18n import Translator
from handlers.toolkit.layout import Details, Entry, Layout, Status
from handlers.toolkit.navigation import home_button, make_home_row
from handlers.toolkit.paging import select_page
from handlers.toolkit.route import pack
from handlers.toolkit.screen import (
    Button,
    Rows,
    Screen,
    button,
    compose,
    join_lines,
    join_paragraphs,
    to_plain_text,
    to_uncut_text,
)
from handlers.toolkit.shortening import shorten_among
from handlers.voting.wording.correction_words import state_reason
from handlers.voting.wording.motion_words import (
    as_links,
    explain_restored_vote,
    format_numbered_title,
    format_title,
    name_empty_vote,
    name_voting_form,
)
from handlers.voting.wording.round_words import describe_last_round
from handlers.voting.wording.score_words import describe_ranking, describe_voted_points
from models.scoring.tables import Sheet
from models.shared.topic_names import make_ballot_topic
from models.voting.queries.running.ballot import BallotState, RollLine, Vote, list_joint_votes
from models.voting.refusals import VotePaused
from models.voting.rules.motion import ABSTAIN, NO, YES, BallotReceipt, Method, VotingForm
from models.voting.tables import MotionState

PER_PAGE = 8
LABEL = 30
"""Characters of a label that a small phone with a large font shows in full."""
NAMES_LENGTH = 2400
"""Characters that the names of a choice share, so that the text after them is never cut off."""
_CITED_LENGTH = 120


def get_ballot_topic(state: BallotState) -> str:
    """Return the topic that is invalidated when the vote is opened, extended or ended."""
    return make_ballot_topic(state.motion_id)


def describe_motion(state: BallotState, t: Translator) -> Layout:
    """Return what every screen of a motion begins with: its title, and how it is voted on."""
    section = t("Named vote") if state.form is VotingForm.OPEN else name_voting_form(state.form, t)
    return Layout(format_title(state.title, state.round, t, len(state.title)), section=section)


def describe_ballot(state: BallotState, line: RollLine, t: Translator) -> Layout:
    """Return a ballot without its options: whose it is, who can see it, and until when."""
    privacy = (
        t("Secret ballot: the bot does not show your choice to anyone else.")
        if state.secret
        else t("Named vote: your choice is recorded with your unit's name.")
    )
    terms = privacy
    # A table that has changed since it was presented has had an announcement, which said this.
    if state.takes_objections and not state.score_changes:
        terms += " " + t("Units can object until the votes are counted.")
    until = state.closes_at and t("Voting closes at %(when)s.", when=t.moment(state.closes_at))
    return replace(
        describe_motion(state, t),
        kind="ballot",
        context=t("Voting on behalf of %(unit)s", unit=line.name),
        due=until or "",
        body=join_lines(
            state.criteria and summarize_criteria_changes(state.criteria, t),
            describe_voted_points(state, t),
            _describe_repeat(state, t),
            state.terms and describe_last_round(state.method, state.terms, state.round, t),
        ),
        # On the page this stands below the choices, which a long ranking would push off a phone.
        footnote=join_paragraphs(terms, describe_ranking(state, line.unit_id, t)),
        ends_at=state.closes_at,
    )


def describe_subject(state: BallotState, unit_id: int, t: Translator) -> Markup:
    """Give the points or criteria that a named ballot has shown, for what takes its place."""
    if state.secret:
        return Markup()
    return join_paragraphs(
        state.criteria and summarize_criteria_changes(state.criteria, t),
        describe_voted_points(state, t),
        describe_ranking(state, unit_id, t),
    )


def _describe_repeat(state: BallotState, t: Translator) -> Markup:
    """Say which result a repeated vote may replace, and why; empty for any other vote."""
    if state.replaced_at is None:
        return Markup()
    repeat = t(
        "This is a repeat vote. It may replace the result of %(day)s on “%(title)s”.",
        day=t.date(state.replaced_at),
        title=to_plain_text(state.replaced_title, _CITED_LENGTH),
    )
    return join_lines(repeat, state.replaces_why and state_reason(state.replaces_why, t))


def name_joint_vote(number: int, state: BallotState, t: Translator) -> Markup:
    """Name one of the motions that share a ballot paper."""
    return Markup("{}. {}").format(number, format_title(state.title, state.round, t, 200))


def name_option(state: BallotState, key: str, t: Translator) -> Markup:
    """Return the name of the answer or option with this key."""
    if state.method is Method.APPROVE:
        return {YES: t("Agree"), NO: t("Disagree"), ABSTAIN: t("No opinion")}[key]
    labels = {option.key: option.label or option.key for option in state.options}
    return Markup("{}").format(labels[key])


def format_ballot_choice(state: BallotState, marks: Sequence[str], t: Translator) -> Markup:
    """Format a complete choice: one name, a list, a ranking or an abstention."""
    room = NAMES_LENGTH // max(len(marks), 1)
    labels = [option.label for option in state.options]
    names = [
        bold(shorten_among(to_uncut_text(name_option(state, key, t)), labels, room))
        for key in marks
    ]
    if not names:
        empty_choice = (
            t("Blank ballot (no opinion)")
            if state.secret
            else name_empty_vote(t, is_poll=state.is_poll)
        )
        return bold(empty_choice)
    if state.method is Method.RANK:
        return join_lines(
            *(Markup("{}. {}").format(*numbered) for numbered in enumerate(names, start=1))
        )
    return join_lines(*names)


def list_secondary_ballot_buttons(
    state: BallotState, t: Translator, line: RollLine | None = None
) -> Rows:
    """Return the secondary actions: what is voted on, what secrecy means, other motions, home."""
    back = button(t("◀️ All votes"), "ballot.list", state.session_id, 0, role="back")
    exits = make_home_row(t) if state.is_quick else (back, home_button(t))
    return (*list_subject_links(state, t, line), exits)


def list_subject_links(state: BallotState, t: Translator, line: RollLine | None) -> Rows:
    """Return the links to what is voted on, and to what secrecy means."""
    links = []
    if state.comment_id:
        links.append(button(t("💬 Read the comment"), "consult.comment", state.comment_id))
    if state.criteria:
        links.append(button(t("See the criteria"), "criteria.changes", state.motion_id))
    if state.sha256:
        links.append(
            button(
                t("📎 See the document"),
                "ballot.paper",
                state.motion_id,
                *((line.unit_id,) if line else ()),
            )
        )
    if state.secret and line is not None:
        label = t("ℹ️ How secret ballots work")
        links.append(button(label, "ballot.about", state.motion_id, line.unit_id))
    return tuple((replace(link, role="link"),) for link in links)


def render_public_ballot(state: BallotState, line: RollLine, t: Translator) -> Screen:
    """Render what may be stored in clear while somebody chooses: nothing of the choice."""
    reopen = button(t("↩️ Open the ballot"), "ballot.show", state.motion_id, line.unit_id)
    layout = replace(describe_ballot(state, line, t), body=t("Choosing …"))
    return compose(layout, ((reopen,), *list_secondary_ballot_buttons(state, t)))


def format_cast_count(done: int, whole: int, t: Translator) -> Markup:
    """Say on how many of their motions the reader has voted."""
    return t("Votes you have cast: %(done)s of %(count)s.", done=done, count=whole)


def shorten_label(sign: str, words: str, others: Sequence[str]) -> str:
    """Join a sign and a text, and cut them to a label that a small phone shows in full.

    The text keeps the words that tell it from the `others`.
    """
    prefix = f"{sign} ".lstrip()
    return (prefix + shorten_among(words, others, LABEL - len(prefix))).strip()


# -- one motion: the receipt, the unit, the end ----------------------------------------------------


def _compose_motion(
    state: BallotState, layout: Layout, rows: Rows, t: Translator, line: RollLine | None = None
) -> Screen:
    route = pack("ballot.show", state.motion_id, *((line.unit_id,) if line else ()))
    rows += list_secondary_ballot_buttons(state, t, line)
    return compose(layout, rows, route=route, topic=get_ballot_topic(state))


def render_receipt(
    state: BallotState,
    line: RollLine,
    votes: Sequence[Vote],
    now: datetime,
    t: Translator,
    offers: Rows,
    remark: str,
) -> Screen:
    """Render the receipt of a vote. Nothing on it shows that a secret vote was cast again."""
    paper = [vote for vote in list_joint_votes(votes, state, line) if vote[1].voted]
    state, line = paper[0] if paper else (state, line)
    layout = replace(
        describe_motion(state, t),
        kind="success",
        body=join_lines(
            bold(describe_recording(state, line, t)),
            len(paper) <= 1 and _describe_vote(state, line, t),
            remark,
            len(votes) > 1 and summarize_own_votes(votes, t),
        ),
        footnote=_explain_voting_again(state, t),
    )
    if len(paper) > 1:
        codes = tuple(
            Entry(name_joint_vote(number, motion, t), note=_format_check_code(motion, own, t))
            for number, (motion, own) in enumerate(paper, 1)
        )
        layout = replace(layout, title=t("Vote on honours"), entries=codes)
    rows: list[tuple[Button, ...]] = []
    if following := find_next_vote(state, line, votes):
        number = sum(own.voted for _, own in votes) + 1
        label = t("▶️ Next vote (%(number)s/%(all)s)", number=number, all=len(votes))
        rows.append(
            (
                button(
                    label,
                    "ballot.show",
                    following[0].motion_id,
                    following[1].unit_id,
                    style="primary",
                ),
            )
        )
    rows += offers
    if state.takes_ballots(now):
        label = t("↩️ Vote again")
        rows.append((button(label, "ballot.vote", state.motion_id, line.unit_id, role="link"),))
    return _compose_motion(state, layout, tuple(rows), t, line)


def offer_waiting_work(work: Vote | Sheet | None, t: Translator) -> Rows:
    """Return the button from a session's last receipt to another ballot, or back to a sheet."""
    if work is None:
        return ()
    if isinstance(work, Sheet):
        label = t("📋 Continue self-scoring") if work.answered else t("📋 Start self-scoring")
        return ((button(label, "sheet.next", work.id, style="primary"),),)

    state, line = work
    label = t("▶️ Next vote: %(title)s", title=to_plain_text(state.title))
    return ((button(label, "ballot.show", state.motion_id, line.unit_id, style="primary"),),)


def describe_recording(state: BallotState, line: RollLine, t: Translator) -> Markup:
    """Say that a unit's vote is in, and whether the office has entered it."""
    if state.secret:
        return t("Your ballot has been recorded on behalf of %(unit)s.", unit=line.name)
    if line.by_hand:
        return t("A raised hand has been recorded for %(unit)s.", unit=line.name)
    if line.written:
        return t(
            "The chair or secretary has recorded the written opinion of %(unit)s.", unit=line.name
        )
    return t("Your vote has been recorded on behalf of %(unit)s.", unit=line.name)


def _describe_vote(state: BallotState, line: RollLine, t: Translator) -> Markup:
    """Give a secret ballot's check code, or the content of a named vote."""
    if state.secret:
        return _format_check_code(state, line, t)
    if state.method is Method.COMMENT:
        return quote(line.said)
    heading = t("Your vote:") if state.state is MotionState.OPEN else t("Choice:")
    return join_lines(heading, format_ballot_choice(state, line.marks or (), t))


def _format_check_code(state: BallotState, line: RollLine, t: Translator) -> Markup:
    if state.receipt is BallotReceipt.NOTHING or not line.fingerprint:
        return Markup("")
    return t(
        "Check code: <code>%(code)s</code> (it does not reveal your choice)", code=line.fingerprint
    )


def _explain_voting_again(state: BallotState, t: Translator) -> Markup:
    if state.closes_at is None:
        return Markup("")
    when = t.moment(state.closes_at)
    return t(
        "You can change your vote until the count (%(when)s at the latest). Only your last ballot "
        "counts.",
        when=when,
    )


def find_next_vote(state: BallotState, line: RollLine, votes: Sequence[Vote]) -> Vote | None:
    """Return the next uncast vote in the agenda's order, starting over at its end."""
    position = (state.place, state.motion_id, line.unit_id)
    uncast = [vote for vote in votes if not vote[1].voted]
    later = [
        vote for vote in uncast if (vote[0].place, vote[0].motion_id, vote[1].unit_id) > position
    ]
    return next(iter(later or uncast), None)


def ask_unit(state: BallotState, votes: Sequence[RollLine], t: Translator) -> Screen:
    """Ask somebody who votes for several units which one they mean."""
    recorded = Status(t("recorded"), "good")
    not_voted = Status(t("not voted yet"), "waiting")
    entries = tuple(
        Entry(
            line.name,
            status=recorded if line.voted else not_voted,
            to=pack("ballot.show", state.motion_id, line.unit_id),
        )
        for line in votes
    )
    onward = [
        (button(t("🗳 Vote"), "ballot.show", state.motion_id, line.unit_id, style="primary"),)
        for line in votes
        if not line.voted
    ]
    body = t("Each unit has its own vote. Which unit are you representing?")
    layout = replace(describe_motion(state, t), body=body, entries=entries)
    return _compose_motion(state, layout, tuple(onward[:1]), t)


def render_no_vote(state: BallotState, why: Sequence[Markup], t: Translator) -> Screen:
    """Show a motion on which the reader cannot vote, with the reason for each of their units."""
    layout = replace(describe_motion(state, t), body=join_paragraphs(*why))
    counts = button(t("🧮 Tellers' counts"), "tellers.show", state.motion_id)
    is_counted = state.form is VotingForm.PAPER and state.state is MotionState.OPEN
    return _compose_motion(state, layout, ((counts,),) if is_counted else (), t)


def render_ended(state: BallotState, t: Translator, outcome: str) -> Screen:
    """Show an ended vote, its outcome, and whether the reader's units have voted."""
    rows = []
    if state.state is not MotionState.OPEN:
        label = t("📊 See the results")
        rows.append((button(label, "results.show", state.motion_id, style="primary"),))
    if state.state is MotionState.CLOSED and any(
        line.by_hand or line.written for line in state.lines
    ):
        rows.append((button(t("That is not how we voted"), "hands.counted", state.session_id),))
    body = join_paragraphs(
        outcome,
        _describe_end(state, t),
        *(_describe_own_vote(state, line, t) for line in state.lines),
    )
    layout = replace(describe_motion(state, t), status=Status(t("Voting has ended")), body=body)
    return _compose_motion(state, layout, tuple(rows), t)


def _describe_end(state: BallotState, t: Translator) -> Markup:
    ended_at = state.closed_at or state.closes_at
    when = t.moment(ended_at) if ended_at else ""
    if state.state is MotionState.VOID:
        return t("The vote ended without a result at %(when)s.", when=when)
    if state.state is MotionState.CLOSED:
        return t("The votes were counted at %(when)s.", when=when)
    if state.is_restored:
        return explain_restored_vote(t)
    if state.is_key_away:
        return VotePaused().describe(t)
    return t("Voting closed at %(when)s. The result will follow after the count.", when=when)


def _describe_own_vote(state: BallotState, line: RollLine, t: Translator) -> Markup:
    if not (line.mine or line.voted) or state.state is MotionState.VOID or state.is_restored:
        return Markup("")  # what was cast on a void vote was destroyed unread
    if not line.voted:
        return t("%(unit)s: no vote recorded", unit=line.name)
    is_shown = state.secret or line.mine or not line.has_own_vote
    return join_lines(
        describe_recording(state, line, t), is_shown and _describe_vote(state, line, t)
    )


# -- a session's motions ---------------------------------------------------------------------------


def render_ballots(
    session_id: int,
    title: str,
    states: Sequence[BallotState],
    votes: Sequence[Vote],
    page: int,
    now: datetime,
    t: Translator,
) -> Screen:
    """List a session's opened motions; while some take votes, the ended ones are folded."""
    states = sorted(states, key=lambda ballot: not ballot.takes_ballots(now))
    current_page = select_page(states, page, PER_PAGE, "ballot.list", session_id)
    open_now = [ballot for ballot in current_page.rows if ballot.takes_ballots(now)]
    ended = [
        _describe_row(ballot, now, t)
        for ballot in current_page.rows
        if not ballot.takes_ballots(now)
    ]
    folded = join_lines(*(entry.to_text() for entry in ended if open_now))
    layout = Layout(
        title,
        body=_describe_progress(states, votes, t),
        entries=tuple([_describe_row(ballot, now, t) for ballot in open_now] or ended),
        details=Details(t("Closed votes (%(count)s)", count=len(ended)), folded),
    )
    onward = [
        (button(t("🗳 Vote"), "ballot.show", state.motion_id, style="primary"),)
        for state, line in votes
        if not line.voted
    ]
    results = button(t("📊 Results"), "results.list", session_id) if ended else None
    rows = (
        *onward[:1],
        *current_page.turning,
        *as_links(results),
        make_home_row(t),
    )
    return compose(layout, rows, route=current_page.route)


def _describe_row(state: BallotState, now: datetime, t: Translator) -> Entry:
    label = format_numbered_title(state, state.title, state.round, t, 300)
    status = _describe_own_state(state, now, t)
    to = pack("ballot.show", state.motion_id)
    return Entry(label, status=status, to=to, short=to_plain_text(label, LABEL))


def _describe_own_state(state: BallotState, now: datetime, t: Translator) -> Status:
    if not state.takes_ballots(now):
        return Status(t("ended"))
    if state.form is VotingForm.PAPER:
        return Status(t("paper ballots"))
    if not state.mine:  # a colleague votes, or the unit is absent or excluded
        return Status(t("you have no ballot"))
    if not all(line.voted for line in state.mine):
        return Status(t("not voted yet"), "waiting")
    by_hand = any(line.by_hand for line in state.mine)
    return Status(t("recorded by show of hands") if by_hand else t("recorded"), "good")


def _describe_progress(
    states: Sequence[BallotState], votes: Sequence[Vote], t: Translator
) -> Markup:
    if votes:
        return bold(summarize_own_votes(votes, t))
    if not states:
        return t("No motion in this session has been opened yet.")
    return t("There is nothing to vote on right now.")


def summarize_own_votes(votes: Sequence[Vote], t: Translator) -> Markup:
    """Say how many votes the reader has cast, and apart from them how many were entered."""
    own = sum(line.has_own_vote for _, line in votes)
    hands = sum(line.by_hand for _, line in votes)
    by_hand = hands and t("Recorded by show of hands: %(count)s.", count=hands)
    written = sum(line.written for _, line in votes)
    in_writing = written and t("Recorded as a written opinion: %(count)s.", count=written)
    cast = (own or not (hands or written)) and format_cast_count(own, len(votes), t)
    return join_lines(cast, by_hand, in_writing)
