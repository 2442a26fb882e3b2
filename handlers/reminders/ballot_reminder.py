"""The reminder of a named vote is its ballot, below whatever else the reminder has to say."""

from dataclasses import replace
from datetime import datetime

from markupsafe import Markup

from handlers.reminders import reminders_view as view
from handlers.toolkit.layout import Layout
from handlers.toolkit.route import pack
from handlers.toolkit.screen import LetterParts, Screen, compose, join_lines, join_paragraphs
from handlers.toolkit.turn import Turn
from handlers.voting.ballot_screens.ballot_call import render_call
from handlers.voting.ballot_screens.choice import BallotPaper
from models.shared.dates import get_local_date
from models.shared.duties import Duty, DutyKind
from models.voting.queries.running.ballot import BallotState, RollLine, load_ballot


def render_reminder_with_ballot(turn: Turn, state: view.Reminder) -> Screen:
    """Render a reminder; if it asks for a named vote, with that ballot next to the buttons."""
    reminder = view.render_reminder(state, turn.now, turn.t)
    for duty in state.own:
        if ballot := _find_named_ballot(turn, duty):
            return _put_ballot_last(turn, state, reminder, duty, ballot)
    return reminder


def _find_named_ballot(turn: Turn, duty: Duty) -> BallotState | None:
    """Find the one ballot that a duty still asks for, if it is named and the reader casts it."""
    if duty.kind is not DutyKind.BALLOT or duty.about["left"] != 1:
        return None
    ballot = load_ballot(turn.session, turn.me, duty.about["motion"], turn.now)
    is_uncast = any(not line.voted for line in ballot.mine)
    return ballot if is_uncast and not ballot.secret else None


def _put_ballot_last(
    turn: Turn, state: view.Reminder, reminder: Screen, duty: Duty, ballot: BallotState
) -> Screen:
    t = turn.t
    heading = ask_to_vote_by(turn, duty.due_at)
    call = render_call(turn, _leave_out_objections(ballot), heading)
    layout = call.layout or Layout("", body=call.text)
    remarks = join_lines(
        _name_other_units(turn, state, duty),
        state.sender and t("This reminder is from the %(office)s.", office=state.sender),
    )
    footnote = join_paragraphs(layout.footnote, remarks)
    layout = replace(layout, status=None, due="", footnote=footnote)

    to_ballot = pack("ballot.show", ballot.motion_id)
    links = (
        tuple(replace(link, style="", role="link") for link in row if link.to != to_ballot)
        for row in reminder.rows
    )
    screen = compose(
        layout,
        (*call.rows, *filter(None, links)),
        letter=LetterParts(
            silent=reminder.letter.silent, tells=reminder.letter.tells, link=call.letter.link
        ),
    )
    return screen.with_notice(join_paragraphs(_describe_other_duties(turn, state, duty), heading))


def render_reminded_ballot(turn: Turn, ballot: BallotState, line: RollLine) -> Screen:
    """Render a reminder's ballot for a chat without buttons. Its heading gives the deadline."""
    paper = BallotPaper(turn, _leave_out_objections(ballot), line).render_choosing()
    layout = replace(paper.layout or Layout("", body=paper.text), due="")
    return replace(paper, text=layout.to_text(), layout=layout)


def _leave_out_objections(ballot: BallotState) -> BallotState:
    """Return a ballot that does not mention objections: a reminder asks only for the vote."""
    return replace(ballot, takes_objections=False)


def ask_to_vote_by(turn: Turn, closes_at: datetime) -> Markup:
    """Word the first line of a vote's reminder."""
    t = turn.t
    if get_local_date(closes_at) == turn.today:
        return t("🔔 Please vote by %(time)s today", time=t.time(closes_at))
    return t("🔔 Please vote by %(when)s", when=t.moment(closes_at))


def _name_other_units(turn: Turn, state: view.Reminder, duty: Duty) -> Markup:
    """Name to the head the other units that have not voted."""
    behind = state.behind.get((duty.cluster_id, duty.thing), ())
    units = sorted({state.names.units.get(other.unit_id, "") for other in behind})
    if not units:
        return Markup()
    return turn.t("Also missing: %(units)s.", units=view.join_unit_names(units, turn.t))


def _describe_other_duties(turn: Turn, state: view.Reminder, duty: Duty) -> Markup:
    """Say what the reminder has to say besides this vote."""
    vote = duty.cluster_id, duty.thing
    items = [item for item in state.items if (item.duty.cluster_id, item.duty.thing) != vote]
    if items:
        return view.render_reminder(replace(state, items=items, sender=""), turn.now, turn.t).text
    if state.unreached:
        return view.render_pass_on_letter(state.unreached, turn.now, turn.t).text
    return Markup()
