"""The screens of a running vote. They say who has voted, never how."""

from collections.abc import Sequence
from dataclasses import replace
from datetime import datetime, timedelta

from markupsafe import Markup

from handlers.toolkit import layout as parts
from handlers.toolkit.i18n import Translator
from handlers.toolkit.layout import Details, Entry, Figure, Layout, Status
from handlers.toolkit.layout_parts import list_warnings, make_rows
from handlers.toolkit.navigation import list_ways_back, make_back_row, make_home_row
from handlers.toolkit.paging import select_page
from handlers.toolkit.route import pack
from handlers.toolkit.screen import (
    NO_WORDS,
    Button,
    PageParts,
    Rows,
    Screen,
    WideRow,
    WideTable,
    button,
    compose,
    join_lines,
    to_plain_text,
)
from handlers.voting.progress.interrupted_votes_view import explain_interruption
from handlers.voting.result_screens.results_view import offer_minutes
from handlers.voting.wording.majority_words import describe_current_quorum, describe_passing
from handlers.voting.wording.motion_words import (
    as_links,
    format_deadline,
    format_numbered_title,
    format_title,
    join_unit_names,
    list_agenda_and_home_links,
    name_form_in_sentence,
    name_voting_form,
)
from handlers.voting.wording.result_sentence import state_result
from models.shared.topic_names import make_group_topic, make_turnout_topic
from models.voting.queries.hall.witnessing import HandList, find_asked_last
from models.voting.queries.outcome.results import Result
from models.voting.queries.running.open_votes import OnRoll, VoteBoard, VoteProgress
from models.voting.rules.motion import Absent, VotingForm
from models.voting.rules.turnout import count_voters_needed
from models.voting.rules.voting_method import allows_hands
from models.voting.tables import MotionState

PER_PAGE = 7
LABEL = 30
TITLE = 80
ABOVE_BUTTONS = 200
"""Characters of a list of units that still leave the buttons on a phone's screen."""
_STEPS_BELOW_LIST = 2
LATE = timedelta(minutes=2)
"""A count that is later than this is reported as delayed."""
_ROUND_UP = timedelta(seconds=59)


# -- one motion -----------------------------------------------------------------------------------


def render_turnout_board(
    state: VoteBoard, now: datetime, t: Translator, *, is_reminded: bool, by_zalo: bool
) -> Screen:
    """Show who has voted, how many are needed and until when; `is_reminded`: a moment ago."""
    progress = state.progress
    if not progress.is_open:
        return render_ended_vote(state, t)
    is_paper = progress.form is VotingForm.PAPER
    listed = NO_WORDS if is_paper else _describe_missing_units(state, t)
    steps = list_next_steps(state, now, t, is_reminded=is_reminded)
    # Above many steps, the list would push the cancellation off a small phone.
    is_short = len(listed) <= ABOVE_BUTTONS and sum(map(len, steps)) <= _STEPS_BELOW_LIST
    layout = replace(
        lay_out_turnout(state, t),
        body=join_lines(_explain_ending(progress, now, t), is_short and listed),
        entries=(*list_vote_warnings(state, now, t), *warn_of_doubts(state.doubted, t)),
        footnote=join_lines(explain_wait(state, now, t), not is_short and listed),
    )
    if not progress.takes_votes(now):
        layout = replace(layout, status=None, ends_at=None)
    elif not is_paper:
        due = format_deadline(progress.closes_at, now, t)
        layout = replace(layout, due=due, figure=_make_needed_figure(state, t))

    more = as_links(button(t("More options"), "voting.options", progress.motion_id))
    if by_zalo:  # which has a “More options” of its own, for links and details
        more = _list_rare_acts(state, now, t)
        layout = replace(layout, details=Details(t("Voting rules"), _describe_rules(state, t)))
    rows = (*steps, *more, _list_board_exits(progress, t))
    route = pack("voting.show", progress.motion_id)
    return compose(
        layout,
        rows,
        route=route,
        topic=make_turnout_topic(progress.motion_id),
        page=PageParts(listed=listed),
    )


def _make_needed_figure(state: VoteBoard, t: Translator) -> Figure:
    """Return the turnout, with the number that the vote needs until that is reached."""
    progress = state.progress
    entitled = len(progress.roll)
    needed = count_voters_needed(progress.method, progress.terms, entitled, state.present)
    caption = t("/%(all)s units have voted", all=entitled)
    if progress.voted < needed and not progress.terms.is_poll:
        caption = t("/%(all)s units have voted; %(needed)s needed", all=entitled, needed=needed)
    return Figure(str(progress.voted), caption)


def render_vote_options(state: VoteBoard, now: datetime, t: Translator) -> Screen:
    """Show an open vote's rules, and the acts that are seldom needed."""
    motion_id = state.progress.motion_id
    return compose(
        replace(describe_vote(state, t), body=_describe_rules(state, t)),
        (*_list_rare_acts(state, now, t), make_back_row(t, "voting.show", motion_id)),
        route=pack("voting.options", motion_id),
        topic=make_turnout_topic(motion_id),
    )


def _describe_rules(state: VoteBoard, t: Translator) -> Markup:
    progress = state.progress
    counting = join_lines(
        t("Nobody can see any choices or totals until voting ends."),
        t("Votes are counted when time is up, or earlier by the chair once everyone has voted."),
    )
    if progress.form is VotingForm.PAPER:
        counting = t("Two tellers from different units count the ballots at the meeting.")
    return join_lines(
        describe_current_quorum(progress, state.present, t),
        describe_passing(progress.method, progress.terms, len(progress.roll), t),
        counting,
    )


def explain_wait(state: VoteBoard, now: datetime, t: Translator) -> Markup:
    """Say what the count waits for: units that can still vote, or a witness."""
    vote = state.progress
    hand_list = state.hand_list
    if hand_list and vote.takes_votes(now):
        if state.awaits_witness:
            return _explain_notice(hand_list, now, t)
        if hand_list.objectors:
            return NO_WORDS
    if marking := [unit for unit in vote.roll if unit.unit_id in state.marking]:
        return t("Voting right now: %(units)s.", units=join_unit_names(marking, t))
    return (
        _explain_missing(state, t)
        if vote.form is not VotingForm.PAPER and vote.takes_votes(now)
        else NO_WORDS
    )


def list_vote_warnings(state: VoteBoard, now: datetime, t: Translator) -> tuple[Entry, ...]:
    """Warn of a late count or of an objection; the screen's main button repairs either."""
    vote = state.progress
    hand_list = state.hand_list
    if vote.is_interrupted:
        return list_warnings([explain_interruption([vote], t)])
    if is_count_overdue(vote, now):
        return list_warnings([t("⚠️ The count is delayed. No votes have been lost.")])
    if not hand_list or state.awaits_witness or not vote.takes_votes(now):
        return ()
    objectors = [unit for unit in vote.roll if unit.unit_id in hand_list.objectors]
    units = join_unit_names(objectors, t)
    warning = (
        t(
            "⚠️ %(units)s: a vote was recorded wrongly. Correct it, or ask for the count again.",
            units=units,
        )
        if hand_list.written
        else t(
            "⚠️ %(units)s: the hands were recorded wrongly. Correct them, or ask for the count "
            "again.",
            units=units,
        )
    )
    return list_warnings([warning] if objectors else [])


def warn_of_doubts(units: Sequence[OnRoll], t: Translator) -> tuple[Entry, ...]:
    """Name the units whose last message left doubt about their vote, but not their choices."""
    warning = t(
        "⚠️ %(units)s wrote again after voting, and may want to change their vote. Please ask "
        "before you count.",
        units=join_unit_names(units, t),
    )
    return list_warnings([warning] if units else [])


def is_short_of_votes(state: VoteBoard) -> bool:
    """Return whether a vote lacks its quorum although everybody who can vote has voted."""
    return not (state.has_quorum or state.missing or state.hands_missing)


def _explain_missing(state: VoteBoard, t: Translator) -> Markup:
    if is_short_of_votes(state):
        return t("Wait for more units, or end this vote and hold it again another way.")
    if state.missing and state.waits_for_absent:
        return t(
            "Absent, but still entitled to vote: %(units)s. If they do not vote, the count starts "
            "automatically when time is up.",
            units=join_unit_names(state.missing, t),
        )
    return NO_WORDS


def _explain_notice(hand_list: HandList, now: datetime, t: Translator) -> Markup:
    if hand_list.replaces_result:
        return t(
            "A new vote counts only once another unit confirms the list, or all vote themselves."
        )
    ends_at = hand_list.notice_ends_at
    if ends_at is None or ends_at <= now:
        return t("Nobody has confirmed the list. If you count now, the minutes will say so.")
    witness_note = (
        t("Ask a delegate from another unit to press <b>That is right</b> on their phone.")
        if hand_list.witnesses
        else t("No other unit is here to confirm the list. The units on it have been notified.")
    )
    return join_lines(
        witness_note,
        bool(find_asked_last([hand_list])) and t("Units that the vote is about are asked last."),
        t("From %(time)s, you can count without a witness.", time=t.time(ends_at + _ROUND_UP)),
    )


def describe_vote(state: VoteBoard, t: Translator) -> Layout:
    """Return a vote's title, form and session, with which a question about it begins."""
    progress = state.progress
    title = format_title(progress.title, progress.round, t)
    return Layout(title, context=name_voting_form(progress.form, t), section=state.session_title)


def lay_out_turnout(state: VoteBoard, t: Translator) -> Layout:
    """Return the motion's title and, while votes come in, its turnout."""
    progress = state.progress
    entitled = len(state.progress.roll)
    layout = describe_vote(state, t)
    if progress.form is VotingForm.PAPER or not progress.is_open:
        return layout
    if state.awaits_witness:
        status = Status(t("Waiting for a witness"), "waiting")
    elif state.can_end:
        status = Status(t("Ready to count"), "good")
    elif state.missing or state.hands_missing:
        status = Status(t("Voting is open"), "waiting")
    else:
        status = Status(t("Too few votes"), "bad")
    return replace(
        layout,
        status=status,
        figure=Figure(str(progress.voted), t("/%(all)s units have voted", all=entitled)),
        progress=parts.ProgressBar(progress.voted, entitled),
        ends_at=progress.closes_at,
    )


def tabulate_turnout(state: VoteBoard, t: Translator) -> WideTable | None:
    """Tabulate whether each unit on the roll has voted; None for a paper or an ended vote."""
    if not state.progress.is_open or state.progress.form is VotingForm.PAPER:
        return None
    awaited = {*state.hands_missing, *state.missing}
    rows = (
        WideRow((unit.name, to_plain_text(_describe_unit_state(unit, awaited, t))))
        for unit in state.progress.roll
    )
    return WideTable((to_plain_text(t("Unit")), to_plain_text(t("State"))), tuple(rows))


def _describe_unit_state(unit: OnRoll, awaited: set[OnRoll], t: Translator) -> Markup:
    if unit.voted:
        return Status(t("has voted"), "good").to_text()
    if unit.excluded:
        return t("does not vote on itself")
    if unit in awaited:
        return Status(t("not voted yet"), "waiting").to_text()
    if not unit.voter:
        return Status(t("has no voter"), "bad").to_text()
    return t("not at the meeting")


def _explain_ending(progress: VoteProgress, now: datetime, t: Translator) -> Markup:
    """Say how a vote ends that has no closing time ahead."""
    if progress.is_interrupted:
        return NO_WORDS
    if progress.form is VotingForm.PAPER:
        return t(
            "Open since %(when)s; it ends when the count is confirmed.",
            when=t.moment(progress.opened_at),
        )
    if progress.takes_votes(now):
        return NO_WORDS
    return t(
        "⏰ Voting closed at %(when)s; the votes are being counted.",
        when=t.moment(progress.closes_at),
    )


def is_count_overdue(progress: VoteProgress, now: datetime) -> bool:
    """Return whether the automatic count is overdue."""
    return (
        progress.is_open
        and progress.form is not VotingForm.PAPER
        and not progress.is_restored
        and now >= progress.closes_at + LATE
    )


def _describe_missing_units(state: VoteBoard, t: Translator) -> Markup:
    """Name the units that have not voted, and say why some cannot."""
    progress = state.progress
    missing = [unit for unit in progress.roll if unit in (*state.missing, *state.hands_missing)]
    silent = [unit for unit in progress.silent if unit not in missing]
    absent = [unit for unit in progress.waiting if unit not in missing]
    excluded = [unit for unit in progress.roll if unit.excluded]
    not_voted = (
        t(
            "Not voted yet (%(count)s): %(units)s",
            count=len(missing),
            units=join_unit_names(missing, t),
        )
        if missing
        else t("All units that can vote have voted.")
    )
    return join_lines(
        not_voted,
        absent and t("Not at the meeting: %(units)s", units=join_unit_names(absent, t)),
        silent and t("No voter: %(units)s", units=join_unit_names(silent, t)),
        excluded
        and t("Not voting on a motion about itself: %(units)s", units=join_unit_names(excluded, t)),
    )


def list_next_steps(
    state: VoteBoard, now: datetime, t: Translator, *, is_reminded: bool = False
) -> Rows:
    """List what brings an open vote forward, the likeliest first."""
    progress = state.progress
    motion_id = state.progress.motion_id
    if progress.is_interrupted:
        decide = button(t("Decide on the vote"), "voting.decide", motion_id, style="primary")
        return ((decide,),) if state.may_run else ()
    if progress.form is VotingForm.PAPER:
        label = t("🧮 Tellers' counts")
        return ((button(label, "tellers.show", motion_id, style="primary"),),)
    return _list_voting_steps(state, now, t, is_reminded=is_reminded)


def _list_voting_steps(
    state: VoteBoard, now: datetime, t: Translator, *, is_reminded: bool
) -> Rows:
    progress = state.progress
    motion_id = progress.motion_id
    hand_list = state.hand_list
    steps = _list_counting_steps(state, now, t)
    links = []
    if progress.takes_votes(now):
        by_hand = list_hand_steps(state, t)
        if hand_list and hand_list.objectors and not state.awaits_witness:
            steps = [*by_hand, *steps]
        elif state.needs_hands:
            steps += by_hand
        else:
            links += by_hand

        if state.offers_last_call:
            steps.append(offer_last_call(motion_id, t))
        if state.may_remind and state.missing:
            remind = button(t("🔔 Remind those yet to vote"), "voting.remind", motion_id)
            if is_reminded:  # it would be refused, so it is no main button
                links.append(remind)
            else:
                steps.append(remind)
    main = replace(steps[0], style="primary") if steps else None
    return make_rows(main, *as_links(*steps[1:], *links))


def offer_last_call(motion_id: int, t: Translator) -> Button:
    """Return the button that closes a vote in five minutes."""
    label = t("Announce the last five minutes")
    return button(label, "voting.last_call", motion_id)


def _list_counting_steps(state: VoteBoard, now: datetime, t: Translator) -> list[Button]:
    progress = state.progress
    motion_id = progress.motion_id
    hand_list = state.hand_list
    steps = []
    if hand_list and state.awaits_witness and progress.takes_votes(now):
        if state.may_run and hand_list.is_notice_over(now):
            steps.append(button(t("Count without a witness"), "voting.end", motion_id))
        label = t("See the recorded votes") if hand_list.written else t("See the list of hands")
        steps.append(button(label, "hands.check", progress.session_id))
    elif state.may_run and state.can_end and not state.at_meeting:
        steps.append(button(t("Count the votes now"), "voting.count", motion_id))
    elif state.may_run and (state.can_end or is_count_overdue(progress, now)):
        # At a meeting everybody has watched the vote, so there is nothing to confirm.
        route = "voting.end" if state.at_meeting else "voting.ending"
        steps.append(button(t("⏹ End and count"), route, motion_id))
    elif state.may_run and is_short_of_votes(state) and progress.takes_votes(now):
        steps.append(button(t("End it and vote again"), "voting.ending", motion_id))
    return steps


def list_hand_steps(state: VoteBoard, t: Translator) -> list[Button]:
    """List the ways to enter hands. Only in a show of hands does one press enter agreement."""
    progress = state.progress
    remaining = state.remaining_hands
    if not (
        state.may_prepare and state.at_meeting and allows_hands(progress.form, progress.method)
    ):
        return []
    by_unit = button(t("Record a show of hands"), "hands.show", progress.motion_id)
    if not state.takes_agreement:
        return [by_unit]
    label = (
        t("Other %(count)s hands in favour", count=remaining)
        if progress.voted or state.marking
        else t("All %(count)s hands in favour", count=remaining)
    )
    return [button(label, "hands.all", progress.motion_id), by_unit]


def _list_rare_acts(state: VoteBoard, now: datetime, t: Translator) -> Rows:
    """List the links to written opinions, more time, an early end and voiding."""
    progress = state.progress
    links = dict[str, str]()
    takes_written = progress.form is VotingForm.OPEN and progress.terms.absent is not Absent.NONE
    if state.may_prepare and takes_written:
        links["tellers.written"] = t("📄 Written opinions")
    if state.may_run and progress.takes_votes(now) and progress.form is not VotingForm.PAPER:
        links["voting.more"] = t("⏰ More time")
        if not (state.missing or state.can_end or is_short_of_votes(state)):
            links["voting.ending"] = t("End early")
    if state.may_run:
        links["voting.voiding"] = t("Cancel the vote")
    return as_links(*(button(label, to, progress.motion_id) for to, label in links.items()))


def _list_board_exits(progress: VoteProgress, t: Translator) -> tuple[Button, ...]:
    if progress.is_quick:
        return make_home_row(t)
    return list_ways_back(button(t("◀️ All votes"), "voting.run", progress.session_id), t)


def render_ended_vote(state: VoteBoard, t: Translator, result: Result | None = None) -> Screen:
    """Say how and when the vote ended, and lead to its details and its minutes."""
    progress = state.progress
    when = t.moment(progress.closed_at or progress.closes_at)
    outcome = (
        t("The vote ended without a result at %(when)s.", when=when)
        if progress.state is MotionState.VOID
        else t("The votes were counted at %(when)s.", when=when)
    )
    outcome = join_lines(result and state_result(result, t), outcome)
    details = button(t("📊 Results"), "results.show", progress.motion_id, style="primary")
    minutes = offer_minutes(result, t) if result and state.may_prepare else ()
    rows = ((details,), *minutes, _list_board_exits(progress, t))
    route = pack("voting.show", progress.motion_id)
    return compose(
        replace(lay_out_turnout(state, t), body=outcome),
        rows,
        route=route,
        topic=make_turnout_topic(progress.motion_id),
    )


# -- all of a session -----------------------------------------------------------------------------


def render_open_votes(
    session_id: int,
    title: str,
    votes: Sequence[VoteProgress],
    page: int,
    now: datetime,
    t: Translator,
    *,
    may_vote: bool,
    to_end: int = 0,
    may_cancel: bool,
) -> Screen:
    """List a session's open votes with their turnout.

    `to_end` is the number of finished votes, which the reader may count all at once.
    """
    open_now = [vote for vote in votes if vote.is_open]
    current_page = select_page(open_now, page, PER_PAGE, "voting.run", session_id)
    ended_count = len(votes) - len(open_now)
    footnote = (
        t.n("%(count)s vote has ended.", "%(count)s votes have ended.", ended_count)
        if ended_count
        else ""
    )
    layout = Layout(
        t("Votes in progress"),
        context=title,
        body="" if open_now else t("No votes are open in this session."),
        entries=tuple(
            _render_entry(vote, now, t, is_lone=len(open_now) == 1) for vote in current_page.rows
        ),
        footnote=footnote,
    )
    cast = button(t("🗳 Vote"), "ballot.list", session_id, style="" if to_end else "primary")
    results = button(t("📊 Results"), "results.list", session_id)
    casting = may_vote and any(
        vote.takes_votes(now) and vote.form is not VotingForm.PAPER for vote in open_now
    )
    on_paper = [vote for vote in open_now if vote.form is VotingForm.PAPER and may_vote]
    style = "" if to_end or casting else "primary"
    cancel = None
    if may_cancel and open_now:
        newest = max(open_now, key=lambda vote: vote.opening)
        cancel = button(t("Cancel the vote"), "voting.voiding", newest.motion_id)
    rows = make_rows(
        offer_finished_votes(session_id, to_end, t) if to_end else None,
        *(
            button(t("Paper ballot count"), "tellers.show", vote.motion_id, style=style)
            for vote in on_paper[:1]
        ),
        cast if casting else None,
        *current_page.turning,
        *as_links(results if ended_count else None),
        cancel,
        list_agenda_and_home_links(session_id, t),
    )
    screen_topic = make_group_topic(votes[0].cluster_id) if votes else ""
    return compose(layout, rows, route=current_page.route, topic=screen_topic)


def offer_finished_votes(session_id: int, count: int, t: Translator) -> Button:
    """Return the button that leads to counting a session's finished votes together."""
    label = t.n("⏹ Count %(count)s finished vote", "⏹ Count %(count)s finished votes", count)
    return button(label, "voting.ending_all", session_id, style="primary")


def _render_entry(vote: VoteProgress, now: datetime, t: Translator, *, is_lone: bool) -> Entry:
    title = format_numbered_title(vote, vote.title, vote.round, t, TITLE)
    is_too_long = len(to_plain_text(title)) > LABEL
    label = t("See the vote") if is_lone and is_too_long else to_plain_text(title, LABEL)
    entry = Entry(title, to=pack("voting.show", vote.motion_id), short=label)
    if vote.form is VotingForm.PAPER:
        return replace(entry, note=name_form_in_sentence(vote.form, t))
    until = format_deadline(vote.closes_at, now, t)
    return replace(entry, value=f"{vote.voted}/{len(vote.roll)}", note=until)
