"""Move motions to paper where units have not joined, print the ballots and call the tellers."""

from collections.abc import Mapping
from dataclasses import replace
from functools import partial
from typing import Any

from handlers.documents.stored_editions import in_cluster_language
from handlers.toolkit import on
from handlers.toolkit.layout import Layout
from handlers.toolkit.layout_parts import make_rows
from handlers.toolkit.screen import File, LetterParts, Screen, button, compose, join_lines
from handlers.toolkit.turn import Turn
from handlers.voting.next_screen import follow_session
from handlers.voting.open_votes import opening
from handlers.voting.opening_preview.opening_plan import get_vote_opening_plan
from handlers.voting.papers.printed_ballots import print_ballots
from handlers.voting.wording.motion_words import format_title
from models.people.access import Right
from models.shared.refusals import UnknownButton
from models.voting.actions.voters.missing_voters import move_drafts_to_paper
from models.voting.queries.hall.tellers import load_paper_counts, shares_slip
from models.voting.queries.motion import list_session_motions, load_session
from models.voting.queries.preparing.agenda import load_agenda
from models.voting.queries.preparing.opening import load_opening
from models.voting.queries.running.open_votes import load_opening_progress
from models.voting.refusals import NotOnPaper
from models.voting.rules.motion import VotingForm
from models.voting.rules.paper_count_and_lots import is_counted_by_hand
from models.voting.tables import MotionState


@on.act("voting.paper")
def move_to_paper(turn: Turn, session_id: int, opens: bool) -> Screen:
    """Move the remaining secret motions to paper, open those on screen, and send the ballots."""
    if not opens:  # no vote is opened by a button that has not said so
        raise UnknownButton
    load_session(turn.session, turn.me, session_id, Right.RUN)
    plan = get_vote_opening_plan(turn.kept, session_id)
    if plan is None:  # a second press
        return follow_session(turn, session_id)
    move_drafts_to_paper(turn.session, turn.me, session_id, plan.versions, turn.now)
    state = load_opening(
        turn.session, turn.me, session_id, turn.now, has_page=bool(turn.installation.page)
    )
    plan = replace(
        plan, versions={draft.motion_id: draft.version for draft in plan.list_chosen(state)}
    )
    screen = opening.open_selected_motions(turn, state, plan) or follow_session(turn, session_id)
    if not turn.by_zalo:  # it carries no files
        screen = screen.with_files(_make_ballots(turn, session_id))
    return screen.with_notice(opening.announce_paper(turn))


@on.show("voting.ballots", needs="file")
def send_ballots(turn: Turn, session_id: int) -> Screen:
    """Send the ballots of every paper motion that has not ended."""
    ballots = _make_ballots(turn, session_id)
    return follow_session(turn, session_id).with_files(ballots)


def _make_ballots(turn: Turn, session_id: int) -> File:
    review = load_session(turn.session, turn.me, session_id, Right.PREPARE)
    full_agenda = load_agenda(turn.session, review, turn.now, whole=True)
    remaining = [
        item for item in full_agenda.motions if item.is_draft or item.state is MotionState.OPEN
    ]
    motions = [item for item in remaining if item.form is VotingForm.PAPER and item.missing is None]
    if not motions:
        raise NotOnPaper
    t = in_cluster_language(turn, review.cluster_id).t
    shared_slips: dict[int, list[int]] = {}
    for motion in filter(shares_slip, list_session_motions(turn.session, session_id)):
        shared_slips.setdefault(motion.opening, []).append(motion.id)
    make = partial(print_ballots, full_agenda, motions, turn.now, t, [*shared_slips.values()])
    return File("phieu-bieu-quyet.pdf", make)


@on.letter("tellers-called", urgency="count", calls=True)
def write_count_request(turn: Turn, params: Mapping[str, Any]) -> Screen | None:
    """Lead a teller to the first paper vote of an opening that they may count."""
    for vote in load_opening_progress(turn.session, params["agenda"], params["opening"], turn.now):
        countable = vote.is_open and is_counted_by_hand(vote.form, vote.method)
        if (
            countable
            and load_paper_counts(turn.session, turn.me, vote.motion_id, turn.now).may_count
        ):
            body = turn.t("Please count the paper ballots and enter your count here.")
            count = button(
                turn.t("Paper ballot count"), "tellers.show", vote.motion_id, style="primary"
            )
            return compose(Layout(turn.t("Paper ballot count"), body=body), ((count,),))
    return None


@on.letter("counts-differ", urgency="count", calls=True)
def write_difference_letter(turn: Turn, params: Mapping[str, Any]) -> Screen | None:
    """Ask a teller to count again, while another teller's count differs from hers."""
    state = load_paper_counts(turn.session, turn.me, params["motion"], turn.now)
    if not state.differs:
        return None

    t = turn.t
    layout = Layout(t("The counts differ"), body=format_title(state.title, state.round, t))
    count = button(t("Paper ballot count"), "tellers.show", state.motion_id, style="primary")
    return compose(layout, ((count,),))


@on.letter("paper-opened", calls=True)
def write_paper_call(turn: Turn, params: Mapping[str, Any]) -> Screen | None:
    """Tell a voter outside a meeting that a vote is on paper, and how to cast it."""
    t = turn.t
    agenda = load_session(turn.session, turn.me, params["agenda"])
    opened = load_opening_progress(turn.session, agenda.id, params["opening"], turn.now)
    votes = [vote for vote in opened if vote.is_open and vote.form is VotingForm.PAPER]
    if not votes:
        return None
    title = agenda.title if len(votes) > 1 else format_title(votes[0].title, votes[0].round, t)
    body = join_lines(
        t("This vote is by paper ballot, not in the chat."),
        t("Get a ballot from the chair, mark it, and hand it to the tellers."),
    )
    link = button(t("Details"), "ballot.list", agenda.id, role="link")
    return compose(Layout(title, body=body), ((link,),))


@on.letter("counts-agreed", calls=True)
def write_agreement_letter(turn: Turn, params: Mapping[str, Any]) -> Screen | None:
    """Offer the head to end a paper vote, if its tellers still agree."""
    state = load_paper_counts(turn.session, turn.me, params["motion"], turn.now)
    t = turn.t
    if not (state.state is MotionState.OPEN and state.agreed and state.may_run):
        return None
    body = join_lines(t("The tellers' counts agree"), state.lacks_quorum and t("Too few votes"))
    rows = make_rows(
        button(
            t("⏹ End the vote with this count"), "voting.count", state.motion_id, style="primary"
        ),
        button(t("Details"), "tellers.show", state.motion_id, role="link"),
    )
    return compose(
        Layout(format_title(state.title, state.round, t), body=body),
        rows,
        letter=LetterParts(matter=t("The tellers' counts agree")),
    )
