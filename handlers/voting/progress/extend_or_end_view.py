"""The questions before a running vote is extended, ended early or cancelled."""

from collections.abc import Sequence
from dataclasses import replace
from datetime import datetime, timedelta

from handlers.toolkit.i18n import Translator
from handlers.toolkit.layout import Entry, Layout
from handlers.toolkit.layout_parts import list_warnings
from handlers.toolkit.navigation import list_ways_back
from handlers.toolkit.route import pack
from handlers.toolkit.screen import (
    NO_WORDS,
    Button,
    PageParts,
    Screen,
    button,
    compose,
    join_lines,
)
from handlers.voting.progress.progress_view import (
    TITLE,
    describe_vote,
    lay_out_turnout,
    warn_of_doubts,
)
from handlers.voting.wording.motion_words import (
    format_deadline,
    format_numbered_title,
    join_unit_names,
)
from models.shared.dates import round_up_to_minute
from models.shared.topic_names import make_turnout_topic
from models.voting.queries.running.open_votes import OnRoll, VoteBoard, VoteProgress
from models.voting.rules.motion import VotingForm


def ask_later_closing_time(state: VoteBoard, now: datetime, t: Translator) -> Screen:
    """Ask for a later closing time."""
    progress = state.progress
    motion_id = state.progress.motion_id
    offers = {5: t("+5 minutes"), 15: t("+15 minutes"), 60: t("+1 hour")}
    layout = replace(
        describe_vote(state, t),
        due=format_deadline(progress.closes_at, now, t),
        question=t("When should voting close?"),
        placeholder=t("17:00, or 17:00 28/11"),
        footnote=join_lines(
            t("You can also type a closing time: 17:00, or 17:00 28/11."),
            t(
                "Voting can only be extended, not shortened. The change is recorded and posted in "
                "the group."
            ),
            progress.form is not VotingForm.PAPER
            and t("Units that have not voted will be notified."),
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
        topic=make_turnout_topic(motion_id),
        page=PageParts(expects="moment"),
    )


def _list_back_links(progress: VoteProgress, t: Translator) -> tuple[Button, ...]:
    return list_ways_back(button(t("◀️ Back"), "voting.show", progress.motion_id), t)


def confirm_extension(state: VoteBoard, closes_at: datetime, t: Translator) -> Screen:
    """Read a typed closing time back before the vote is extended."""
    progress = state.progress
    entries = (
        Entry(t("Current closing time"), t.moment(progress.closes_at)),
        Entry(t("New closing time"), t.moment(closes_at)),
    )
    args = (progress.motion_id, closes_at)
    extend = button(t("✅ Give more time"), "voting.extend", *args, style="primary")
    layout = replace(describe_vote(state, t), entries=entries)
    return compose(
        layout,
        ((extend,), _list_back_links(progress, t)),
        route=pack("voting.later", *args),
        is_dialog=True,
    )


def confirm_ending_vote(state: VoteBoard, t: Translator) -> Screen:
    """Ask before a vote is ended and counted; warn of missing hands or a missing quorum."""
    progress = state.progress
    left_out = join_unit_names(state.hands_missing, t)
    by_hand = pack("hands.show", progress.motion_id)
    missing = [t("⚠️ Present, but no hand recorded: %(units)s.", units=left_out)] if left_out else []
    entries = list_warnings(missing, t("Record a show of hands"), by_hand) + warn_of_doubts(
        state.doubted, t
    )
    body = NO_WORDS
    if state.has_quorum:
        body = t("All ballots are opened at once; after that nobody can vote or change a vote.")
    else:
        entries += list_warnings(
            [t("⚠️ Too few units have voted. If you end the vote now, it will have no result.")]
        )
    question = t("End the vote now and count?") if state.has_quorum else ""
    label = t("⏹ End and count") if state.has_quorum else t("End without a result")
    end = button(
        label,
        "voting.end",
        progress.motion_id,
        int(not state.can_end),
        style="primary" if state.can_end else "danger",
    )
    return compose(
        replace(lay_out_turnout(state, t), body=body, entries=entries, question=question),
        ((end,), _list_back_links(progress, t)),
        route=pack("voting.ending", progress.motion_id),
        topic=make_turnout_topic(progress.motion_id),
    )


def confirm_ending_all(
    session_id: int,
    title: str,
    votes: Sequence[VoteProgress],
    t: Translator,
    doubted: Sequence[OnRoll],
) -> Screen:
    """Name the finished votes, and ask once before all of them are counted."""
    layout = Layout(
        t("End these votes now and count?"),
        context=title,
        entries=warn_of_doubts(doubted, t) + list_turnouts(votes, t),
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


def list_turnouts(votes: Sequence[VoteProgress], t: Translator) -> tuple[Entry, ...]:
    """Name each vote, with how many of its units have voted."""
    return tuple(
        Entry(
            format_numbered_title(vote, vote.title, vote.round, t, TITLE),
            f"{vote.voted}/{len(vote.roll)}",
        )
        for vote in votes
    )


def ask_void_reason(state: VoteBoard, t: Translator) -> Screen:
    """Ask why a vote is to be cancelled."""
    layout = replace(
        describe_vote(state, t),
        question=t("Why are you cancelling this vote?"),
        footnote=t("Or type another reason."),
        placeholder=t("Type the reason"),
    )
    motion_id = state.progress.motion_id
    mistake = button(t("Opened by mistake"), "voting.voiding", motion_id, 1)
    rows = ((mistake,), list_ways_back(button(t("◀️ Back"), "voting.follow", motion_id), t))
    return compose(
        layout, rows, route=pack("voting.voiding", motion_id), asks=pack("voting.why", motion_id)
    )
