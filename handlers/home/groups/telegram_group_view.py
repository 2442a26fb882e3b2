"""The status card of a cluster's group: who has submitted, who has voted; never points."""

from collections.abc import Sequence
from dataclasses import replace
from datetime import datetime

from markupsafe import Markup

from handlers.home.groups.vote_posts_view import UNITS_ROOM, name_missing_units
from handlers.scoring.periods.progress_board_view import format_progress
from handlers.toolkit.formatting import bold, bot_button, small
from handlers.toolkit.i18n import Translator
from handlers.toolkit.layout import Entry, Layout
from handlers.toolkit.navigation import make_home_row
from handlers.toolkit.route import pack
from handlers.toolkit.screen import (
    NAMES_SHOWN,
    Button,
    Screen,
    button,
    compose,
    join_lines,
    join_paragraphs,
    shorten_names,
)
from handlers.voting.wording.motion_words import (
    format_deadline,
    format_title,
    format_turnout,
    name_form_in_sentence,
)
from models.people.queries.delivery_settings import Bar
from models.scoring.queries.progress_board import Board, BoardStatus
from models.shared.topic_names import make_group_topic
from models.voting.queries.running.open_votes import VoteProgress
from models.voting.rules.motion import VotingForm

MAX_DETAILED_VOTES = 8
"""Up to this many votes get a bar and a deadline; more get one line each."""
VOTES_SHOWN = 60
"""The votes that fit in a message. The card's button opens the bot, which has all."""
TITLE = 90
_VOTES_PINNED = 3


def render_scoring_status(state: Board, bot_name: str, now: datetime, t: Translator) -> Screen:
    """Render the group's pinned card with the units that have submitted, never their points."""
    full_names = [row.name for row in state.rows]
    fits = sum(map(len, full_names)) <= NAMES_SHOWN
    labels = full_names if fits else shorten_names([row.short_name for row in state.rows])
    names = [
        t(
            "%(mark)s %(unit)s%(returned)s",
            mark="✅" if row.standing == BoardStatus.SUBMITTED else "⬜",
            unit=name,
            returned=t(" (returned)") if row.standing == BoardStatus.RETURNED else Markup(""),
        )
        for row, name in zip(state.rows, labels, strict=True)
    ]
    text = join_paragraphs(format_progress(state, now, t), join_lines(*names))
    return Screen(
        text,
        ((bot_button(bot_name, t),),),
        route="group.status",
        topic=make_group_topic(state.period.cluster_id),
    )


def render_voting_status(
    cluster_id: int,
    cluster_name: str,
    votes: Sequence[VoteProgress],
    bot_name: str,
    now: datetime,
    t: Translator,
) -> Screen:
    """Render the open votes, their turnout and who has not voted, but never any choice."""
    more = len(votes) - VOTES_SHOWN
    is_detailed = len(votes) <= MAX_DETAILED_VOTES
    missing = sum(len(name_missing_units([vote], t)) for vote in votes)
    is_each_named = is_detailed and missing <= UNITS_ROOM
    paragraphs = (
        [
            join_lines(
                _describe_vote(vote, now, t), is_each_named and name_missing_units([vote], t)
            )
            for vote in votes
        ]
        if is_detailed
        else [_list_votes_briefly(votes, t)]
    )
    text = join_paragraphs(
        bold(Markup("🗳 {}").format(cluster_name)),
        *paragraphs,
        more > 0 and t.n("… and %(count)s more motion", "… and %(count)s more motions", more),
        not is_each_named and name_missing_units(votes, t),
    )
    return Screen(
        text,
        ((bot_button(bot_name, t),),),
        route="group.status",
        topic=make_group_topic(cluster_id),
    )


def add_open_votes(
    status: Screen, votes: Sequence[VoteProgress], now: datetime, t: Translator
) -> Screen:
    """Name the open votes above the status. Their own cards follow the turnout."""
    lines = []
    for vote in votes[:_VOTES_PINNED]:
        title = bold(format_title(vote.group_title or vote.title, vote.round, t, TITLE))
        form_or_deadline = (
            name_form_in_sentence(vote.form, t)
            if vote.form is VotingForm.PAPER
            else format_deadline(vote.closes_at, now, t)
        )
        lines.append(Markup("🗳 {} · {}").format(title, form_or_deadline))
    if more := len(votes[_VOTES_PINNED:]):
        lines.append(t.n("… and %(count)s more motion", "… and %(count)s more motions", more))
    return replace(status, text=join_paragraphs(join_lines(*lines), status.text))


def _list_votes_briefly(votes: Sequence[VoteProgress], t: Translator) -> Markup:
    """List many votes, each with only its title and turnout."""
    listed = votes[:VOTES_SHOWN]
    titles = shorten_names(
        [
            str(format_title(vote.group_title or vote.title, vote.round, t, TITLE).unescape())
            for vote in listed
        ]
    )
    return join_lines(
        *(
            Markup("• {}").format(title)
            if vote.form is VotingForm.PAPER
            else Markup("• {}: <b>{}/{}</b>").format(title, vote.voted, len(vote.roll))
            for title, vote in zip(titles, listed, strict=True)
        )
    )


def _describe_vote(vote: VoteProgress, now: datetime, t: Translator) -> Markup:
    title = bold(format_title(vote.group_title or vote.title, vote.round, t, TITLE))
    if vote.is_interrupted:
        return join_lines(title, small(t("interrupted, awaiting a decision")))
    form = name_form_in_sentence(vote.form, t)
    if vote.form is VotingForm.PAPER:
        return join_lines(title, small(form))
    until = (
        format_deadline(vote.closes_at, now, t)
        if vote.takes_votes(now)
        else t("time over, being counted")
    )
    return join_lines(title, small(Markup("{}, {}").format(form, until)), format_turnout(vote, t))


def render_idle_status(cluster_id: int, cluster_name: str, t: Translator) -> Screen:
    """Render the card of a linked group before any period is open."""
    layout = Layout(cluster_name, body=t("No self-scoring period is open."))
    return compose(layout, route="group.status", topic=make_group_topic(cluster_id))


def render_link_offer(added_by: int, t: Translator) -> Screen:
    """Offer to link a group that belongs to no cluster, without revealing anything to it."""
    text = t("If this is an emulation cluster's group, its head should press the button below.")
    return compose(
        Layout("", body=text),
        ((button(t("🔗 Link this group to the cluster"), "group.link", style="primary"),),),
        route="group.status",
        kept={"by": added_by},
    )


def render_link_steps(cluster_id: int, bot_name: str, t: Translator) -> Screen:
    """Say how the bot is added to a group, with the button that does it."""
    steps = t(
        "Add the bot to your Telegram group, and press “Link this group to the cluster” there. "
        "The group then gets reminders, votes and results."
    )
    add = replace(_make_appoint_button(bot_name, t), label=t("Add to a group").unescape())
    layout = Layout(t("The cluster's group"), body=steps)
    return compose(layout, ((add,), make_home_row(t)), route=pack("group.explain", cluster_id))


def add_pin_request(status: Screen, bot_name: str, t: Translator) -> Screen:
    """Add to the status card how to give the bot the right to pin it."""
    request = t(
        "📌 For this card to stay on top, whoever manages the group is asked to appoint the bot."
    )
    rows = (*status.rows, (_make_appoint_button(bot_name, t),))
    return replace(status, text=join_paragraphs(status.text, small(request)), rows=rows)


def render_missing_rights_letter(
    cluster_name: str, bot_name: str, t: Translator, *, bar: Bar
) -> Screen:
    """Say what the bot may not do in a group, and how to make it an administrator."""
    group = (
        t("the group of %(cluster)s", cluster=bold(cluster_name))
        if cluster_name
        else t("the group to which you have added it")
    )
    problem = (
        t("⚠️ The bot may not write in %(group)s: only its administrators may.", group=group)
        if bar == "write"
        else t(
            "📌 The bot may not pin its status card in %(group)s, so the card scrolls away.",
            group=group,
        )
    )
    layout = Layout(
        t("The cluster's group"),
        body=problem,
        entries=(
            Entry(
                t("1. Press the button below and choose the group."),
                heading=t("Whoever manages the group appoints it:"),
            ),
            Entry(t("2. Leave “Pin messages” switched on, and confirm.")),
        ),
        footnote=t("The card is then pinned by itself."),
    )
    return compose(layout, ((replace(_make_appoint_button(bot_name, t), style="primary"),),))


def _make_appoint_button(bot_name: str, t: Translator) -> Button:
    """Make a button that opens Telegram's group picker with the right to pin ticked."""
    url = f"https://t.me/{bot_name}?startgroup&admin=pin_messages"
    return Button(t("👮 Appoint the bot").unescape(), url=url)
