"""The screens and letters of a running vote. They say who has voted, never how."""

from collections.abc import Sequence
from dataclasses import replace
from datetime import datetime, timedelta

from markupsafe import Markup

from handlers import layout as parts
from handlers.i18n import Translator
from handlers.layout import Details, Entry, Figure, Layout, Status
from handlers.paging import select_page
from handlers.route import pack
from handlers.screen import (
    NO_WORDS,
    Button,
    Row,
    Rows,
    Screen,
    Table,
    button,
    compose,
    join_lines,
    split_into_rows,
    to_plain_text,
)
from handlers.voting.opening_view import round_up_to_minute
from handlers.voting.words import (
    as_links,
    describe_current_quorum,
    describe_required_majority,
    format_deadline,
    format_numbered_title,
    format_title,
    format_vote_number,
    join_unit_names,
    list_agenda_and_home_links,
    list_ways_back,
    name_form_in_sentence,
    name_voting_form,
)
from handlers.words import bot_button
from handlers.year.layout_parts import list_warnings
from models.voting.queries.running import Board, OnRoll, Progress
from models.voting.queries.witnessing import HandList, find_asked_last
from models.voting.rules.motion import Absent, Form, Method
from models.voting.rules.turnout import allows_hands
from models.voting.tables import MotionState

PER_PAGE = 7
LABEL = 30
TITLE = 80
ABOVE_BUTTONS = 200
"""Characters of a list of units that still leave the buttons on a phone's screen."""
_STEPS_BELOW_LIST = 2
LATE = timedelta(minutes=2)
"""A count that is later than this is waiting for the key store."""
_ROUND_UP = timedelta(seconds=59)


def make_topic(motion_id: int) -> str:
    """Return the topic of the screens that show a motion's turnout."""
    return f"votes:{motion_id}"


# -- one motion -----------------------------------------------------------------------------------


def render_turnout_board(
    state: Board, now: datetime, t: Translator, *, is_reminded: bool = False
) -> Screen:
    """Show who has not voted, and what the head can do next; `is_reminded`: a moment ago."""
    progress = state.progress
    if not progress.is_open:
        return render_ended_vote(state, t)
    is_paper, entitled = progress.form is Form.PAPER, len(progress.roll)
    listed = NO_WORDS if is_paper else _describe_missing_units(state, t)
    steps = list_next_steps(state, now, t, is_reminded=is_reminded)
    # Above many steps, the list would push the cancellation off a small phone.
    is_short = len(listed) <= ABOVE_BUTTONS and sum(map(len, steps)) <= _STEPS_BELOW_LIST
    rules = join_lines(
        describe_current_quorum(progress, state.present, t),
        describe_required_majority(progress.method, progress.terms, entitled, t),
        t("The ballots are counted at the meeting by two tellers of two different units.")
        if is_paper
        else t("Nobody sees how anybody votes, nor any numbers, before the end."),
    )
    layout = replace(
        _lay_out_turnout(state, t),
        body=join_lines(_describe_deadline(progress, now, t), is_short and listed),
        entries=list_vote_warnings(state, now, t),
        footnote=join_lines(explain_wait(state, now, t), not is_short and listed),
        details=Details(t("Voting rules"), rules),
    )
    if not progress.takes_votes(now):
        layout = replace(layout, status=None, ends_at=None)
    rows = (
        *steps,
        *_list_other_actions(state, now, t),
        _list_board_exits(progress, t),
    )
    route = pack("voting.show", progress.motion_id)
    return compose(layout, rows, route=route, topic=make_topic(progress.motion_id), listed=listed)


def explain_wait(state: Board, now: datetime, t: Translator) -> Markup:
    """Say what the count waits for: units that can still vote, or a witness."""
    vote, hand_list = state.progress, state.hand_list
    if hand_list and vote.takes_votes(now):
        if state.awaits_witness:
            return _explain_notice(hand_list, now, t)
        if hand_list.objectors:
            return NO_WORDS
    if marking := [unit for unit in vote.roll if unit.unit_id in state.marking]:
        return t("Voting themselves just now: %(units)s.", units=join_unit_names(marking, t))
    return (
        _explain_missing(state, t)
        if vote.form is not Form.PAPER and vote.takes_votes(now)
        else NO_WORDS
    )


def list_vote_warnings(state: Board, now: datetime, t: Translator) -> tuple[Entry, ...]:
    """Warn of a late count or of an objection; the screen's main button repairs either."""
    vote, hand_list = state.progress, state.hand_list
    if is_count_overdue(vote, now):
        return list_warnings([_explain_late_count(t)])
    if not hand_list or state.awaits_witness or not vote.takes_votes(now):
        return ()
    objectors = [unit for unit in vote.roll if unit.unit_id in hand_list.objectors]
    units = join_unit_names(objectors, t)
    warning = (
        t(
            "⚠️ %(units)s: a vote was entered wrongly. Correct it, or ask for the count again.",
            units=units,
        )
        if hand_list.written
        else t(
            "⚠️ %(units)s: the hands are not right. Correct them, or ask for the count again.",
            units=units,
        )
    )
    return list_warnings([warning] if objectors else [])


def is_short_of_votes(state: Board) -> bool:
    """Return whether a vote lacks its quorum although everybody who can vote has voted."""
    return not (state.has_quorum or state.missing or state.hands_missing)


def _explain_missing(state: Board, t: Translator) -> Markup:
    if is_short_of_votes(state):
        return t("Wait for more units, or end this vote and hold it again in another way.")
    if not state.missing:
        return NO_WORDS
    if state.waits_for_absent:
        return t(
            "Not here, but still entitled to vote: %(units)s. If they do not, the votes are "
            "counted by themselves when time is up.",
            units=join_unit_names(state.missing, t),
        )
    return t("It is counted when all have voted or time is up.")


def _explain_notice(hand_list: HandList, now: datetime, t: Translator) -> Markup:
    ends_at = hand_list.notice_ends_at
    if ends_at is None or ends_at <= now:
        return t("Nobody has confirmed the list. If you count now, the minutes will say so.")
    return join_lines(
        t("Ask a delegate of another unit to press <b>That is right</b> on their phone.")
        if hand_list.witnesses
        else t("No other unit is here to confirm the list. The units on it have been told."),
        bool(find_asked_last([hand_list])) and t("Units that the vote is about are asked last."),
        t("From %(time)s you can count without that.", time=t.time(ends_at + _ROUND_UP)),
    )


def _lay_out_turnout(state: Board, t: Translator) -> Layout:
    """Return the motion's title and, while votes come in, its turnout."""
    progress, entitled = state.progress, len(state.progress.roll)
    layout = _describe_vote(state, t)
    if progress.form is Form.PAPER or not progress.is_open:
        return layout
    return replace(
        layout,
        status=Status(t("Waiting for a witness"), "waiting")
        if state.awaits_witness
        else Status(t("Ready to count"), "good")
        if state.can_end
        else Status(t("Voting is open"), "waiting")
        if state.missing or state.hands_missing
        else Status(t("Too few votes"), "bad"),
        figure=Figure(str(progress.voted), t("/%(all)s units have voted", all=entitled)),
        progress=parts.Progress(progress.voted, entitled),
        ends_at=progress.closes_at,
    )


def tabulate_turnout(state: Board, t: Translator) -> Table | None:
    """Tabulate whether each unit on the roll has voted; None for a paper or an ended vote."""
    if not state.progress.is_open or state.progress.form is Form.PAPER:
        return None
    awaited = {*state.hands_missing, *state.missing}
    rows = (
        Row((unit.name, to_plain_text(_describe_unit_state(unit, awaited, t))))
        for unit in state.progress.roll
    )
    return Table((to_plain_text(t("Unit")), to_plain_text(t("State"))), tuple(rows))


def _describe_unit_state(unit: OnRoll, awaited: set[OnRoll], t: Translator) -> Markup:
    if unit.voted:
        return Status(t("has voted"), "good").to_text()
    if unit.excluded:
        return t("not on its own matter")
    if unit in awaited:
        return Status(t("not voted yet"), "waiting").to_text()
    if not unit.voter:
        return Status(t("nobody votes for it"), "bad").to_text()
    return t("not at the meeting")


def _describe_deadline(progress: Progress, now: datetime, t: Translator) -> Markup:
    if progress.form is Form.PAPER:
        return t(
            "Open since %(when)s; it ends when the count is closed.",
            when=t.moment(progress.opened_at),
        )
    if progress.takes_votes(now):
        return t("⏰ Open %(until)s", until=format_deadline(progress.closes_at, now, t))
    return t(
        "⏰ Its time was over at %(when)s; it is being counted.", when=t.moment(progress.closes_at)
    )


def is_count_overdue(progress: Progress, now: datetime) -> bool:
    """Return whether the automatic count is overdue."""
    return progress.is_open and progress.form is not Form.PAPER and now >= progress.closes_at + LATE


def _explain_late_count(t: Translator) -> Markup:
    return t(
        "⚠️ It could not be counted yet, as the place of the keys cannot be reached. All envelopes "
        "are kept and nothing is lost. Please inform the administrator."
    )


def _describe_missing_units(state: Board, t: Translator) -> Markup:
    """Name the units that have not voted, and say why some cannot."""
    progress = state.progress
    missing = [unit for unit in progress.roll if unit in (*state.missing, *state.hands_missing)]
    silent = [unit for unit in progress.silent if unit not in missing]
    absent = [unit for unit in progress.waiting if unit not in missing]
    excluded = [unit for unit in progress.roll if unit.excluded]
    return join_lines(
        t(
            "Not voted yet (%(count)s): %(units)s",
            count=len(missing),
            units=join_unit_names(missing, t),
        )
        if missing
        else t("All units that can vote have voted."),
        absent and t("Not at the meeting: %(units)s", units=join_unit_names(absent, t)),
        silent and t("Nobody votes for: %(units)s", units=join_unit_names(silent, t)),
        excluded
        and t("Not voting on its own matter: %(units)s", units=join_unit_names(excluded, t)),
    )


def list_next_steps(
    state: Board, now: datetime, t: Translator, *, is_reminded: bool = False
) -> Rows:
    """List what brings an open vote forward, the likeliest first."""
    progress, motion_id = state.progress, state.progress.motion_id
    if progress.form is Form.PAPER:
        label = t("🧮 Counts of the tellers")
        return ((button(label, "tellers.show", motion_id, style="primary"),),)
    steps, hand_list = [], state.hand_list
    if hand_list and state.awaits_witness and progress.takes_votes(now):
        if state.may_run and hand_list.is_notice_over(now):
            steps.append(button(t("Count without a witness"), "voting.end", motion_id))
        label = t("See the entered votes") if hand_list.written else t("See the list of hands")
        steps.append(button(label, "hands.check", progress.session_id))
    elif state.may_run and (state.can_end or is_count_overdue(progress, now)):
        # At a meeting everybody has watched the vote, so there is nothing to confirm.
        route = "voting.end" if state.at_meeting else "voting.ending"
        steps.append(button(t("⏹ End and count"), route, motion_id))
    elif state.may_run and is_short_of_votes(state) and progress.takes_votes(now):
        steps.append(button(t("End it, to vote again"), "voting.ending", motion_id))
    if progress.takes_votes(now):
        is_contested = hand_list and hand_list.objectors and not state.awaits_witness
        by_hand = _list_hand_steps(state, t)
        steps = [*by_hand, *steps] if is_contested else [*steps, *by_hand]
        if state.may_remind and state.missing:
            remind = button(t("🔔 Remind who has not voted"), "voting.remind", motion_id)
            if is_reminded and not steps:  # it would be refused, so it is no main button
                return ((replace(remind, role="link"),),)
            steps.append(remind)
    first = [replace(step, style="primary") for step in steps[:1]]
    return (
        *split_into_rows(first, 1),
        *split_into_rows([replace(step, role="link") for step in steps[1:]], 2),
    )


def _list_hand_steps(state: Board, t: Translator) -> list[Button]:
    progress, remaining = state.progress, state.remaining_hands
    if not (
        state.may_prepare and state.at_meeting and allows_hands(progress.form, progress.method)
    ):
        return []
    by_unit = button(t("Enter hands"), "hands.show", progress.motion_id)
    if not remaining or progress.method is not Method.APPROVE:
        return [by_unit]
    label = (
        t("The other %(count)s agree by hand", count=remaining)
        if progress.voted or state.marking
        else t("All %(count)s agree by hand", count=remaining)
    )
    return [button(label, "hands.all", progress.motion_id), by_unit]


def _list_other_actions(state: Board, now: datetime, t: Translator) -> Rows:
    """List the links to written opinions, more time, an early end and voiding."""
    progress, links = state.progress, dict[str, str]()
    if state.may_prepare and progress.form is Form.OPEN and _takes_written(progress):
        links["tellers.written"] = t("📄 Written opinions")
    if state.may_run and progress.takes_votes(now) and progress.form is not Form.PAPER:
        links["voting.more"] = t("⏰ More time")
        if not (state.missing or state.can_end or is_short_of_votes(state)):
            links["voting.ending"] = t("End early")
    if state.may_run:
        links["voting.voiding"] = t("Cancel the vote")
    return split_into_rows(
        [button(label, to, progress.motion_id, role="link") for to, label in links.items()], 2
    )


def _takes_written(progress: Progress) -> bool:
    return progress.terms.absent is not Absent.NONE


def _list_board_exits(progress: Progress, t: Translator) -> tuple[Button, ...]:
    return list_ways_back(button(t("◀️ All votes"), "voting.run", progress.session_id), t)


def render_ended_vote(state: Board, t: Translator) -> Screen:
    """Say when the vote was counted or declared void, and lead to its result."""
    progress = state.progress
    when = t.moment(progress.closed_at or progress.closes_at)
    outcome = (
        t("This vote was declared void at %(when)s.", when=when)
        if progress.state is MotionState.VOID
        else t("The votes were counted at %(when)s.", when=when)
    )
    result = button(t("📊 Result"), "results.show", progress.motion_id, style="primary")
    rows = ((result,), _list_board_exits(progress, t))
    route = pack("voting.show", progress.motion_id)
    return compose(replace(_lay_out_turnout(state, t), body=outcome), rows, route=route)


# -- all of a session -----------------------------------------------------------------------------


def render_open_votes(
    session_id: int,
    title: str,
    votes: Sequence[Progress],
    page: int,
    now: datetime,
    t: Translator,
    *,
    may_vote: bool,
    to_end: int = 0,
) -> Screen:
    """List a session's open votes with their turnout.

    `to_end` is the number of finished votes, which the reader may count all at once.
    """
    open_now = [vote for vote in votes if vote.is_open]
    current_page = select_page(open_now, page, PER_PAGE, "voting.run", session_id)
    ended_count = len(votes) - len(open_now)
    layout = Layout(
        t("Votes under way"),
        context=title,
        body="" if open_now else t("No vote of this session is open at present."),
        entries=tuple(_draw_entry(vote, now, t) for vote in current_page.rows),
        footnote=t.n("%(count)s motion has ended.", "%(count)s motions have ended.", ended_count)
        if ended_count
        else "",
    )
    cast = button(t("🗳 Cast my vote"), "ballot.list", session_id, style="" if to_end else "primary")
    label = t.n(
        "⏹ Count %(count)s finished vote",
        "⏹ Count %(count)s finished votes",
        to_end,
    )
    end = button(label, "voting.ending_all", session_id, style="primary")
    results = button(t("📊 Results"), "results.list", session_id)
    casting = may_vote and any(
        vote.takes_votes(now) and vote.form is not Form.PAPER for vote in open_now
    )
    on_paper = [vote for vote in open_now if vote.form is Form.PAPER and may_vote]
    style = "" if to_end or casting else "primary"
    rows = (
        *(((end,),) if to_end else ()),
        *(
            (button(t("Count of paper ballots"), "tellers.show", vote.motion_id, style=style),)
            for vote in on_paper[:1]
        ),
        *(((cast,),) if casting else ()),
        *current_page.turning,
        *as_links(results if ended_count else None),
        list_agenda_and_home_links(session_id, t),
    )
    screen_topic = f"group:{votes[0].cluster_id}" if votes else f"session:{session_id}"
    return compose(layout, rows, route=current_page.route, topic=screen_topic)


def _draw_entry(vote: Progress, now: datetime, t: Translator) -> Entry:
    title = format_numbered_title(vote, vote.title, vote.round, t, TITLE)
    entry = Entry(title, to=pack("voting.show", vote.motion_id), short=to_plain_text(title, LABEL))
    if vote.form is Form.PAPER:
        return replace(entry, note=name_form_in_sentence(vote.form, t))
    until = format_deadline(vote.closes_at, now, t)
    return replace(entry, value=f"{vote.voted}/{len(vote.roll)}", note=until)


def _describe_vote(state: Board, t: Translator) -> Layout:
    """Return a vote's title, form and session, with which a question about it begins."""
    progress = state.progress
    title = format_title(progress.title, progress.round, t)
    return Layout(title, context=name_voting_form(progress.form, t), section=state.session_title)


# -- more time, an early end, voiding --------------------------------------------------------------


def ask_later_closing_time(state: Board, now: datetime, t: Translator) -> Screen:
    """Ask for a later closing time."""
    progress, motion_id = state.progress, state.progress.motion_id
    offers = {5: t("+5 minutes"), 15: t("+15 minutes"), 60: t("+1 hour")}
    layout = replace(
        _describe_vote(state, t),
        due=format_deadline(progress.closes_at, now, t),
        question=t("Until when is it to be open?"),
        placeholder=t("17:00, or 17:00 28/11"),
        footnote=join_lines(
            t("A closing time can be typed, too: 17:00, or 17:00 28/11."),
            t("The closing time can only be made later; it is recorded and posted in the group."),
            progress.form is not Form.PAPER and t("Units that have not voted are told."),
        ),
    )
    choices = tuple(
        button(
            label,
            "voting.extend",
            motion_id,
            round_up_to_minute(progress.closes_at + timedelta(minutes=minutes)),
            role="choice",
        )
        for minutes, label in offers.items()
    )
    return compose(
        layout,
        (choices, _list_back_links(progress, t)),
        route=pack("voting.more", motion_id),
        asks=pack("voting.later", motion_id),
        expects="moment",
        topic=make_topic(motion_id),
    )


def _list_back_links(progress: Progress, t: Translator) -> tuple[Button, ...]:
    return list_ways_back(button(t("◀️ Back"), "voting.show", progress.motion_id), t)


def confirm_extension(state: Board, closes_at: datetime, t: Translator) -> Screen:
    """Read a typed closing time back before the vote is extended."""
    progress = state.progress
    entries = (
        Entry(t("Closing time until now"), t.moment(progress.closes_at)),
        Entry(t("New closing time"), t.moment(closes_at)),
    )
    args = (progress.motion_id, closes_at)
    extend = button(t("✅ Give more time"), "voting.extend", *args, style="primary")
    layout = replace(_describe_vote(state, t), entries=entries)
    return compose(
        layout, ((extend,), _list_back_links(progress, t)), route=pack("voting.later", *args)
    )


def confirm_ending_vote(state: Board, t: Translator) -> Screen:
    """Ask before a vote is ended and counted; warn of missing hands or a missing quorum."""
    progress = state.progress
    left_out = join_unit_names(state.hands_missing, t)
    by_hand = pack("hands.show", progress.motion_id)
    missing = [t("⚠️ Present, but no hand entered: %(units)s.", units=left_out)] if left_out else []
    entries, body = list_warnings(missing, t("Enter hands"), by_hand), NO_WORDS
    if state.has_quorum:
        body = t("All ballots are opened at once; after that nobody can vote or change a vote.")
    else:
        entries += list_warnings(
            [t("⚠️ Too few units have taken part. Ended now, the vote has no result.")]
        )
    question = t("End the vote now and count?") if state.has_quorum else ""
    label = t("⏹ End and count") if state.has_quorum else t("End without a result")
    args = (progress.motion_id, int(not state.can_end))
    end = button(label, "voting.end", *args, style="primary" if state.can_end else "danger")
    return compose(
        replace(_lay_out_turnout(state, t), body=body, entries=entries, question=question),
        ((end,), _list_back_links(progress, t)),
        route=pack("voting.ending", progress.motion_id),
        topic=make_topic(progress.motion_id),
    )


def confirm_ending_all(
    session_id: int, title: str, votes: Sequence[Progress], t: Translator
) -> Screen:
    """Name the finished votes, and ask once before all of them are counted."""
    layout = Layout(
        t("End these votes now and count?"),
        context=title,
        entries=tuple(
            Entry(
                format_numbered_title(vote, vote.title, vote.round, t, TITLE),
                f"{vote.voted}/{len(vote.roll)}",
            )
            for vote in votes
        ),
        body=t("All ballots are opened at once; after that nobody can vote or change a vote."),
    )
    label = t.n("⏹ End and count %(count)s vote", "⏹ End and count %(count)s votes", len(votes))
    end = button(label, "voting.end_all", session_id, style="primary")
    return compose(
        layout,
        ((end,), list_ways_back(button(t("◀️ All votes"), "voting.run", session_id), t)),
        route=pack("voting.ending_all", session_id),
        kept={"ending": [vote.motion_id for vote in votes]},
    )


def ask_void_reason(state: Board, t: Translator) -> Screen:
    """Ask why a vote is to be cancelled."""
    layout = replace(
        _describe_vote(state, t),
        question=t("Why is this vote to be cancelled?"),
        footnote=t("For another reason, type it."),
        placeholder=t("Type the reason"),
    )
    motion_id = state.progress.motion_id
    mistake = button(t("Opened by mistake"), "voting.voiding", motion_id, 1)
    rows = ((mistake,), list_ways_back(button(t("◀️ Back"), "voting.follow", motion_id), t))
    return compose(
        layout, rows, route=pack("voting.voiding", motion_id), asks=pack("voting.why", motion_id)
    )


# -- letters ---------------------------------------------------------------------------------------


FEW = 5
"""Up to this many motions are announced in full; of more, each gets two lines."""
SHORT_TITLE = 60
MOTIONS_SHOWN = 24


def render_reminder(
    session_id: int,
    title: str,
    cluster: str,
    votes: Sequence[Progress],
    now: datetime,
    t: Translator,
    *,
    is_extended: bool = False,
) -> Screen:
    """Remind a voter of the motions that still wait for their unit's vote."""
    layout = Layout(
        t.n(
            "%(count)s motion waits for your vote",
            "%(count)s motions wait for your vote",
            len(votes),
        ),
        context=f"{title} · {cluster}",
        due=format_deadline(min(vote.closes_at for vote in votes), now, t),
    )
    if is_extended:
        title = t("Voting has been extended until %(when)s", when=t.moment(votes[0].closes_at))
        layout = replace(layout, title=title, body=layout.title, due="")
    cast = button(t("🗳 Cast the vote"), "ballot.list", session_id, style="primary")
    return compose(layout, ((cast,),))


# -- the group ------------------------------------------------------------------------------------


def render_group_notice(
    cluster: str, title: str, votes: Sequence[Progress], bot_name: str, t: Translator
) -> Screen | None:
    """Announce opened votes to the group, with their hashes, which nobody can take back there."""
    if not votes:
        return None
    is_brief = len(votes) > FEW
    entries = [
        Entry(
            Markup("{}. {}").format(
                format_vote_number(vote),
                format_title(vote.title, vote.round, t, SHORT_TITLE if is_brief else 200),
            ),
            note=join_lines(not is_brief and _summarise_terms([vote], t), _format_hash(vote)),
        )
        for vote in votes[:MOTIONS_SHOWN]
    ]
    if hidden := len(votes[MOTIONS_SHOWN:]):
        entries.append(
            Entry(t.n("… and %(count)s more motion", "… and %(count)s more motions", hidden))
        )
    layout = Layout(
        t("%(cluster)s has opened voting", cluster=cluster),
        context=title,
        body=_summarise_terms(votes, t) if is_brief else "",
        entries=tuple(entries),
        footnote=t(
            "The line of digits is the fingerprint of the motion, its options, its rules and "
            "the list of units: whoever keeps this message can show later that nothing of it "
            "was changed."
        ),
    )
    return compose(layout, ((bot_button(bot_name, t),),))


def _summarise_terms(votes: Sequence[Progress], t: Translator) -> Markup:
    """State the forms, closing times and majorities of a long list, each of them once."""
    forms = dict.fromkeys(str(name_form_in_sentence(vote.form, t)) for vote in votes)
    ends = dict.fromkeys(t.moment(vote.closes_at) for vote in votes if vote.form is not Form.PAPER)
    needs = dict.fromkeys(
        describe_required_majority(vote.method, vote.terms, len(vote.roll), t) for vote in votes
    )
    return join_lines(
        t.joined(forms),
        ends and t("⏰ Until %(when)s", when=t.joined(ends)),
        *list(needs)[:FEW],
    )


def _format_hash(vote: Progress) -> Markup:
    return Markup("<code>{}</code>").format(vote.manifest_hash)
