"""What the units and the head read of a written-up meeting, and how a unit confirms it."""

from collections.abc import Mapping
from dataclasses import replace
from typing import Any

from markupsafe import Markup

from handlers.meetings.outcome_view import offer_write_up
from handlers.record.record_view import describe_checkpoint
from handlers.scoring.score_table.session_view import list_change_lines
from handlers.toolkit import on
from handlers.toolkit.layout import Layout, Status
from handlers.toolkit.layout_parts import make_rows
from handlers.toolkit.navigation import make_home_row
from handlers.toolkit.route import pack
from handlers.toolkit.screen import Button, Screen, button, compose, join_lines, join_paragraphs
from handlers.toolkit.turn import Turn
from handlers.voting.wording.step_words import describe_attendance
from handlers.voting.wording.write_up_words import (
    describe_decisions,
    describe_signatures,
    list_ranks,
)
from models.meetings.queries.meeting import load_meeting, may_in_meeting
from models.meetings.queries.past_meeting import identify_occasion
from models.meetings.tables import is_written_up
from models.people.access import Right, list_own_unit_ids
from models.pledges.queries.agreement import may_lead_signing
from models.record.queries import ChainHead, find_chain_head, read_checkpoint
from models.scoring.queries.score_table.reopening import find_waiting_reopening
from models.shared.refusals import UnknownButton
from models.voting.actions.write_up.closing import awaits_entry, awaits_units, confirm_write_up
from models.voting.queries.conferences.conference import (
    Conference,
    find_awaited_vote,
    load_conference,
)
from models.voting.queries.conferences.scoring_session import list_meeting_changes
from models.voting.queries.motion import find_repetition
from models.voting.queries.provisional_results import list_provisional
from models.voting.queries.results import load_motion_results
from models.voting.queries.show_of_hands import OwnHand, list_own_hands
from models.voting.queries.tellers import load_paper_counts
from models.voting.queries.witnessing import hash_hand_lists
from models.voting.queries.write_up import (
    find_last_entry,
    list_meeting_hands,
    load_confirmation,
    map_waiting_slips,
)
from models.voting.refusals import HandsChanged
from models.voting.rules.conference import StepKind
from models.voting.tables import MotionState, is_denied


@on.show("writeup.news")
def show_write_up(turn: Turn, meeting_id: int) -> Screen:
    """Show the head what a written-up meeting waits for, and anybody else what was entered."""
    meeting = load_meeting(turn.session, turn.me, meeting_id)
    conference = load_conference(turn.session, meeting, turn.now)
    checkpoint = find_chain_head(turn.session, meeting.cluster_id, meeting.year)
    if may_in_meeting(turn.me, meeting, Right.MANAGE):
        screen = _render_state(turn, conference, checkpoint)
    elif is_written_up(meeting):
        screen = _render_notice(turn, conference, checkpoint)
    else:
        raise UnknownButton
    rows = (*screen.rows, make_home_row(turn.t))
    return replace(screen, rows=rows, route=pack("writeup.news", meeting_id))


@on.act("writeup.confirm", idempotent=True, coded=True)
def confirm_entries(turn: Turn, meeting_id: int, stamp: str) -> Screen:
    """Confirm the hands and slips that the message has shown."""
    t = turn.t
    try:
        confirm_write_up(turn.session, turn.keys, turn.me, meeting_id, stamp, turn.now)
    except HandsChanged as refusal:
        meeting = load_meeting(turn.session, turn.me, meeting_id)
        if load_confirmation(turn.session, turn.me, meeting, turn.now).is_due:
            return replace(show_write_up(turn, meeting_id), unasked=True).with_notice(
                refusal.describe(t)
            )
        title = t("There is nothing left for you to confirm.")
    else:
        title = t("Confirmed. Thank you.")
    results = button(t("See the results"), "writeup.news", meeting_id, role="link")
    rows = ((results,), make_home_row(t))
    route = pack("writeup.news", meeting_id)
    return compose(Layout(title, kind="success"), rows, route=route, is_dialog=True)


@on.letter("written-up", daytime=True)
def write_notice(turn: Turn, params: Mapping[str, Any]) -> Screen:
    """Tell a unit what the head has entered of a meeting, and ask whether that is right."""
    meeting = load_meeting(turn.session, turn.me, params["meeting"])
    conference = load_conference(turn.session, meeting, turn.now)
    return _render_notice(turn, conference, read_checkpoint(params))


@on.follow_up("written-up")
def update_notice(turn: Turn, params: Mapping[str, Any], _told: object) -> Screen:
    """Rewrite a unit's message, so that it asks only for what still has to be confirmed."""
    return write_notice(turn, params)


@on.letter("write-up-closed", daytime=True)
@on.letter("write-up-waits", daytime=True, calls=True)
def write_state_letter(turn: Turn, params: Mapping[str, Any]) -> Screen | None:
    """Tell the head that her write-up has closed its meeting or waits for her, while that holds."""
    meeting = load_meeting(turn.session, turn.me, params["meeting"], Right.MANAGE)
    if bool(meeting.closed_at) != params["is_closed"]:
        return None
    conference = load_conference(turn.session, meeting, turn.now)
    checkpoint = find_chain_head(turn.session, meeting.cluster_id, meeting.year)
    return _render_state(turn, conference, checkpoint)


# -- a unit's message -----------------------------------------------------------------------------


def describe_days(turn: Turn, conference: Conference) -> Markup:
    """Give the day of a written-up meeting, and the day of its entry."""
    meeting = conference.meeting
    entry = find_last_entry(turn.session, meeting.id)
    return turn.t(
        "Held on %(held)s, entered on %(entered)s.",
        held=turn.t.short_date(meeting.starts_at),
        entered=turn.t.short_date(entry.at if entry else turn.now),
    )


def _render_notice(turn: Turn, conference: Conference, checkpoint: ChainHead | None) -> Screen:
    t = turn.t
    meeting = conference.meeting
    own = list_own_unit_ids(turn.me, meeting.cluster_id)
    away = [unit for unit in conference.units if not unit.stays]
    hands = _list_own_hands(turn, conference)
    signatures = describe_signatures(conference, t)
    changes = list_change_lines(list_meeting_changes(turn.session, meeting), t)
    body = join_paragraphs(
        describe_attendance(len(conference.units), away, t),
        changes and Markup("{}:\n{}").format(t("Changed points"), changes),
        join_lines(*describe_decisions(turn, conference)),
        signatures and Markup("{}: {}").format(t("Emulation agreement"), signatures),
        join_lines(
            list_ranks(turn, conference, own),
            hands and t("Your unit's hand was entered in favour, except where it is named above."),
            any(unit.unit_id in own for unit in away)
            and t(
                "Your unit is listed as absent. If that is wrong, ask a unit that attended to "
                "object."
            ),
        ),
    )
    answers = _list_answers(turn, conference)
    is_waiting = not meeting.closed_at and not answers
    layout = Layout(
        meeting.title,
        context=describe_days(turn, conference),
        status=_name_awaited(turn, conference) if is_waiting else None,
        body=body,
        footnote=describe_checkpoint(checkpoint, turn.today, t),
        question=t("Is that what you saw in the hall?") if answers else "",
    )
    dispute = None
    if hands and not answers:
        dispute = button(t("That is not how we voted"), "hands.mine", hands[0].motion.session_id)
    return compose(layout, make_rows(*answers, dispute, _offer_signing(turn, conference)))


def _name_awaited(turn: Turn, conference: Conference) -> Status:
    if awaits_units(turn.session, conference, turn.now):
        return Status(turn.t("Waiting for another unit to confirm"), "waiting")
    return Status(turn.t("Waiting for the head to go on"), "waiting")


def _list_own_hands(turn: Turn, conference: Conference) -> list[OwnHand]:
    cluster_id = conference.cluster.id
    return [
        hand
        for session_id in sorted({motion.session_id for motion in conference.motions})
        for state in (MotionState.OPEN, MotionState.CLOSED)
        for hand in list_own_hands(turn.session, turn.me, cluster_id, state, session_id)
    ]


def _list_answers(turn: Turn, conference: Conference) -> list[Button]:
    """Return the buttons by which a witness or teller calls the entries right or wrong."""
    t = turn.t
    confirmation = load_confirmation(turn.session, turn.me, conference.meeting, turn.now)
    if not confirmation.is_due:
        return []
    stamp = confirmation.stamp
    answers = [
        button(t("That is right"), "writeup.confirm", conference.meeting_id, stamp, style="primary")
    ]
    if lists := confirmation.lists:
        args = (lists[0].session_id, hash_hand_lists(lists))
        answers.append(button(t("Not right"), "hands.object", *args))
    if confirmation.slips:
        label = t("The slips were different") if lists else t("Not right")
        answers.append(button(label, "tellers.show", min(confirmation.slips)))
    return answers


def _offer_signing(turn: Turn, conference: Conference) -> Button | None:
    agreement = conference.agreement
    own = list_own_unit_ids(turn.me, conference.cluster.id)
    if agreement is None or not describe_signatures(conference, turn.t):
        return None
    if not any(unit.unit_id in own and unit.signed is None for unit in agreement.units):
        return None
    return button(turn.t("Read the agreement"), "agreement.show", agreement.agreement_id)


# -- the head's screen ----------------------------------------------------------------------------


def _render_state(turn: Turn, conference: Conference, checkpoint: ChainHead | None) -> Screen:
    t = turn.t
    meeting = conference.meeting
    links: list[Button | None] = []
    action: Button | None
    if meeting.closed_at:
        status = Status(t("Meeting closed"), "good")
        body = t("Everything is recorded, and the minutes are ready.")
        action = button(t("Get the minutes"), "chair.papers", meeting.id)
        links.append(button(t("What comes next"), "chair.show", meeting.id))
    elif awaits_entry(turn.session, conference) or not is_written_up(meeting):
        status = Status(t("Not everything is finished"), "waiting")
        body = _name_denied_votes(turn, conference) or t("Please enter what is still open.")
        action = replace(
            offer_write_up(identify_occasion(meeting), t), label=t("Go on with the write-up")
        )
    else:
        status = Status(t("Waiting for confirmation"), "waiting")
        body, action = _explain_waiting(turn, conference)

    links.append(_offer_sending_page(turn, conference))
    footnote = describe_checkpoint(checkpoint, turn.today, t)
    layout = Layout(meeting.title, status=status, body=body, footnote=footnote)
    return compose(layout, make_rows(action and replace(action, style="primary"), *links))


def _offer_sending_page(turn: Turn, conference: Conference) -> Button | None:
    """Offer to send the photo of the signed agreement, if the write-up has come without one."""
    agreement = conference.agreement
    if agreement is None or conference.find_step(StepKind.AGREEMENT) is None:
        return None
    if agreement.complete or any(unit.sha256 for unit in agreement.units):
        return None
    if not may_lead_signing(turn.me, agreement.cluster_id, agreement.year):
        return None
    return button(
        turn.t("Photo of the signed agreement"), "agreement.unit", agreement.agreement_id, 0
    )


def _name_denied_votes(turn: Turn, conference: Conference) -> Markup:
    motions = conference.motions
    denied = [x for x in motions if is_denied(x) and find_repetition(motions, x) is None]
    return join_lines(
        *(
            turn.t(
                "%(units)s says that “%(title)s” was entered wrongly. Please enter it again.",
                units=turn.t.joined(result.objections),
                title=result.title,
            )
            for result in load_motion_results(turn.session, denied)
        )
    )


def _explain_waiting(turn: Turn, conference: Conference) -> tuple[Markup, Button | None]:
    """Say whom a write-up waits for. The button leads to a vote or request that is open."""
    t = turn.t
    session = turn.session
    lists = list_meeting_hands(session, conference.meeting_id, turn.now)
    ends = [hand_list.notice_ends_at for hand_list in lists if hand_list.notice_ends_at]
    slips = map_waiting_slips(session, conference.meeting_id)
    period = conference.period
    request = find_waiting_reopening(session, period.id) if period else None
    body = join_lines(
        any(hand_list.asked_at is None for hand_list in lists)
        and t("A unit says that some hands are wrong. Please correct them, or ask again."),
        ends
        and t(
            "One other unit that attended has to confirm the hands. If none does by %(day)s, the "
            "meeting is closed without a witness.",
            day=t.day(max(ends), turn.now),
        ),
        any(hand_list.asked_at and hand_list.replaces_result for hand_list in lists)
        and t("One other unit that attended has to confirm the hands that replace a result."),
        *dict.fromkeys(_explain_slips(turn, motion_id) for motion_id in slips),
        request
        and t("A second office has to confirm the changed points. The rest is asked afterwards."),
    )
    if period and request:
        return body, button(t("See the request"), "agreeing.second", period.id)
    vote = find_awaited_vote(session, conference)
    if not body:  # it waits for a vote that was not written up
        meeting = conference.meeting
        vote = vote or list_provisional(session, meeting.cluster_id, meeting.year)[0]
        body = t("The meeting is closed once “%(title)s” has its final result.", title=vote.title)
    return body, button(t("See the vote"), "voting.show", vote.id) if vote else None


def _explain_slips(turn: Turn, motion_id: int) -> Markup:
    t = turn.t
    counts = load_paper_counts(turn.session, turn.me, motion_id, turn.now)
    if counts.units > 1 and not counts.agreed:
        return t("The tellers' figures differ. Whoever has miscounted has to correct them.")
    if counts.units == 1:
        return t("One more unit that attended has to confirm the slips.")
    return t("Two units that attended have to confirm the slips. The rest is asked afterwards.")
