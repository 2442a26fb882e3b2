"""Write the posts in a cluster's groups, Telegram's and Zalo's: only what every member may know."""

from collections.abc import Callable, Collection, Mapping, Sequence
from datetime import datetime, timedelta
from typing import Any

from markupsafe import Markup

from handlers.home.groups import posts_view as view
from handlers.home.groups.telegram_group_view import render_voting_status
from handlers.home.groups.vote_posts import (
    describe_last_result,
    format_queued_checkpoint,
    is_in_telegram,
    link_to_voted_table,
    write_call,
)
from handlers.home.groups.vote_posts_view import link_to_table
from handlers.record.record_view import describe_checkpoint
from handlers.reminders.public_duties_view import describe_public_duties, format_link
from handlers.reminders.reminders import load_public_duties
from handlers.reminders.restore_notice import render_loss
from handlers.toolkit import on
from handlers.toolkit.formatting import bold, bot_button
from handlers.toolkit.handler_tables import log_unknown_letter
from handlers.toolkit.on import GROUP_LETTERS
from handlers.toolkit.screen import (
    ChatParts,
    LetterParts,
    Rows,
    Screen,
    join_lines,
    join_paragraphs,
)
from handlers.toolkit.turn import Turn
from handlers.voting.result_screens.write_up_news import find_earlier_outcome
from handlers.voting.result_screens.write_up_view import describe_days, format_lines
from handlers.year.calling_off import find_cancelled_conference
from models.meetings.queries.notices import list_coming_meetings, load_meeting_notice
from models.meetings.tables import Meeting
from models.people.outbox import GROUP_NEWS
from models.people.queries.zalo_group import load_group
from models.people.rules.zalo_posts import (
    NEWS_LASTS,
    POST_RULES,
    REPLY_LASTS,
    GroupQuestion,
    PostTopic,
    find_daytime,
)
from models.people.tables import Cluster
from models.record.queries import MEETING_CHECKPOINT, find_chain_head
from models.reminders.queries import list_public_duties
from models.reminders.rules.group_reminders import find_topic
from models.scoring.queries.score_table.published import (
    find_last_published_period,
    load_public_table,
    load_published_table,
)
from models.scoring.rules.stages import Stage
from models.scoring.tables import Period
from models.shared.refusals import Refusal
from models.voting.queries.conferences.programme import find_reviewed_period
from models.voting.queries.conferences.scoring_session import takes_objections_until_count
from models.voting.queries.running.group_votes import find_last_counted_motion
from models.voting.queries.running.open_votes import list_open_vote_progress
from models.voting.queries.write_up import read_version
from models.voting.rules.motion import VotingForm
from models.voting.rules.write_up import HallMatter
from models.voting.tables import WriteUpVersion
from models.year.queries.calendar import load_year_calendar
from models.year.rules.steps import YearStep

Params = Mapping[str, Any]


@on.group_letter(GROUP_NEWS)
def write_news_letter(turn: Turn, params: Params) -> Screen | None:
    """Write a queued post for a Telegram group, with a button to the private chat."""
    if params.get("is_edit"):
        return _rewrite_vote_reminder(turn, params)
    cluster_id = params["cluster"]
    muted = load_group(turn.session, cluster_id).muted
    topics = [topic for topic in PostTopic if topic not in muted]
    ((_, kind, news),) = merge_posts([(0, params["kind"], params)], topics)
    if kind == "ballot-opened":
        return write_call(turn, news)
    text = write_post(turn, cluster_id, kind, news)
    rows = _link_answer_to_table(turn, params) or (
        (bot_button(turn.installation.bot_name, turn.t),),
    )
    is_silent = bool(params.get("forwarded"))
    thread = params.get("thread", 0)
    return (
        Screen(text, rows, letter=LetterParts(silent=is_silent), chat=ChatParts(thread=thread))
        if text
        else None
    )


def _rewrite_vote_reminder(turn: Turn, params: Params) -> Screen | None:
    """Bring a posted reminder of votes up to date."""
    _, opening = _treat_as_opening(params["kind"], params, [PostTopic.VOTES])
    return write_call(turn, {**opening, "is_edit": True})


def _link_answer_to_table(turn: Turn, params: Params) -> Rows:
    """Lead from an answer about results to the table of the last vote, or to the published one."""
    if params.get("question") != GroupQuestion.RESULTS:
        return ()
    motion_id = find_last_counted_motion(turn.session, params["cluster"])
    if motion_id and (link := link_to_voted_table(turn, [motion_id])):
        return link
    published = find_last_published_period(turn.session, params["cluster"])
    return link_to_table(published.id, turn.installation.bot_name, turn.t) if published else ()


@on.group_letter("ranking")
def write_ranking(turn: Turn, params: Params) -> Screen | None:
    """Post a published ranking above its checkpoint; only the checkpoint if results are muted."""
    table = load_public_table(turn.session, params["period"], turn.today)
    checkpoint = format_queued_checkpoint(turn, params)
    is_muted = PostTopic.RESULTS in load_group(turn.session, params["cluster"]).muted
    if is_muted or table.stage is not Stage.PUBLISHED:
        return Screen(checkpoint, letter=LetterParts(silent=True)) if checkpoint else None

    text = join_paragraphs(view.describe_table(table, turn.installation.page, turn.t), checkpoint)
    is_night = find_daytime(turn.now) > turn.now
    return Screen(
        text,
        link_to_table(table.period_id, turn.installation.bot_name, turn.t),
        letter=LetterParts(silent=is_night),
    )


@on.group_letter("meeting-summary")
def write_meeting_summary(turn: Turn, params: Params) -> Screen:
    """Post what a written-up meeting has decided; only the checkpoint if results are muted."""
    checkpoint = format_queued_checkpoint(turn, params)
    if PostTopic.RESULTS in load_group(turn.session, params["cluster"]).muted:
        return Screen(checkpoint, letter=LetterParts(silent=True))

    meeting = turn.session.get_one(Meeting, params["meeting"])
    parts = [bold(meeting.title)]
    before = find_earlier_outcome(turn, params)
    # Release 0.10.0 queued this post without a version.
    version = turn.session.get(WriteUpVersion, params.get("version", 0))
    sent = read_version(turn.session, version) if version else None
    if sent:
        parts = [join_lines(*parts, describe_days(sent, turn.t))]
    period = find_reviewed_period(turn.session, meeting)
    has_same_ranking = sent and before and before.ranking == sent.outcome.ranking
    if period and period.stage is Stage.PUBLISHED and not has_same_ranking:
        table = load_public_table(turn.session, period.id, turn.today)
        parts.append(view.describe_table(table, turn.installation.page, turn.t))
    if sent:
        parts.append(format_lines(turn, sent, (), before, keys=list(HallMatter)))
    is_night = find_daytime(turn.now) > turn.now
    return Screen(join_paragraphs(*parts, checkpoint), letter=LetterParts(silent=is_night))


def is_post_wanted(kind: str, age: timedelta, muted: Collection[PostTopic]) -> bool:
    """Say whether a waiting post is still to be sent. A reminder's topic is that of each duty."""
    if kind not in POST_RULES:
        log_unknown_letter(kind)
        return False
    topic = POST_RULES[kind].topic
    return age <= (NEWS_LASTS if topic else REPLY_LASTS) and (topic not in muted or kind == "due")


def write_post(turn: Turn, cluster_id: int, kind: str, params: Params) -> Markup:
    """Write a queued post as things stand now; empty if it is no longer true."""
    try:
        if kind in _WRITERS:
            return _WRITERS[kind](turn, cluster_id, params)
        # The other posts have letters of their own in Telegram, whose buttons are left out.
        letter = GROUP_LETTERS[kind](turn, params)
    except Refusal:
        return Markup()
    return letter.text if letter else Markup()


def _write_greeting(turn: Turn, cluster_id: int, _params: Params) -> Markup:
    return view.greet_group(turn.session.get_one(Cluster, cluster_id).name, turn.t)


def _write_reminder(turn: Turn, cluster_id: int, params: Params) -> Markup:
    """Remind of the `things`, or of all that is near if None, within the `topics` that are on."""
    things = params["things"]
    duties = [
        duty
        for duty in list_public_duties(turn.session, cluster_id, turn.now, things)
        if find_topic(duty) in params["topics"]
    ]
    text = describe_public_duties(load_public_duties(turn, cluster_id, duties), turn.now, turn.t)
    if not text or turn.installation.page or is_in_telegram(turn):
        return text
    return join_paragraphs(text, turn.t("To do it, send MENU to the bot in a private chat."))


def _write_meeting(turn: Turn, _cluster_id: int, params: Params) -> Markup:
    notice = load_meeting_notice(turn.session, params["meeting"])
    if notice.starts_at <= turn.now:
        return Markup()
    return view.describe_meeting(
        notice, turn.installation.page, turn.now, turn.t, news=params["news"]
    )


def _write_meeting_eve(turn: Turn, cluster_id: int, params: Params) -> Markup:
    notice = load_meeting_notice(turn.session, params["meeting"])
    if notice.is_cancelled or notice.starts_at != datetime.fromisoformat(params["starts"]):
        return Markup()
    return _write_meeting(turn, cluster_id, {**params, "news": "near"})


def _write_conference(turn: Turn, cluster_id: int, params: Params) -> Markup:
    calendar = load_year_calendar(turn.session, cluster_id, params["year"], turn.now)
    if cancelled := find_cancelled_conference(calendar, params):
        return view.say_conference_cancelled(calendar.year, cancelled, turn.t)
    state = calendar.get_conference(YearStep(params["step"]))
    if state.link or state.starts_at <= turn.now:  # an invitation has its own post
        return Markup()
    return view.say_conference_moved(calendar.year, state, turn.t)


def _write_table(turn: Turn, cluster_id: int, params: Params) -> Markup:
    """Say that the table can be checked, unless the call to the vote on it has done so."""
    table = load_public_table(turn.session, params["period"], turn.today)
    if params.get("stage", table.stage) != table.stage:
        return Markup()
    period = turn.session.get_one(Period, table.period_id)
    until_count = takes_objections_until_count(turn.session, period, turn.now)
    muted = load_group(turn.session, cluster_id).muted
    if until_count and (is_in_telegram(turn) or PostTopic.VOTES not in muted):
        return Markup()
    return view.describe_table(table, turn.installation.page, turn.t, until_count=until_count)


def _write_cancellation(turn: Turn, _cluster_id: int, params: Params) -> Markup:
    table = load_public_table(turn.session, params["period"], turn.today)
    return view.say_period_cancelled(table, turn.t)


def _write_restore(turn: Turn, _cluster_id: int, params: Params) -> Markup:
    return render_loss(params, turn.t).to_text()


def _write_answer(turn: Turn, cluster_id: int, params: Params) -> Markup:
    question = GroupQuestion(params["question"])
    t = turn.t
    # What is not understood may be the name of an option.
    warning = question is GroupQuestion.UNKNOWN and _warn_of_typed_choice(turn, cluster_id)
    if params.get("forwarded"):
        return join_paragraphs(warning, view.say_answered_privately(t))
    if question is GroupQuestion.FILE:
        return t("Files in the group are not read. Please send it to the bot in your own chat.")
    if question in (GroupQuestion.PERSONAL, GroupQuestion.NEW_VOTE):
        return view.refer_personal_matter(turn.installation.page, t)
    if question in (GroupQuestion.UNKNOWN, GroupQuestion.HELP):
        ways = view.explain_questions(turn.installation.page, t, is_telegram=is_in_telegram(turn))
        return join_paragraphs(warning, ways)
    if question is GroupQuestion.CHOICE:
        no_vote = params.get("asked") and view.say_nothing_about(PostTopic.VOTES, t)
        return _warn_of_typed_choice(turn, cluster_id) or join_lines(no_vote)
    topic = PostTopic.REMINDERS if question is GroupQuestion.DUE else PostTopic(question.value)
    return describe_topic(turn, cluster_id, topic) or view.say_nothing_about(topic, t)


def _warn_of_typed_choice(turn: Turn, cluster_id: int) -> Markup:
    votes = list_open_vote_progress(turn.session, cluster_id, turn.now)
    if not votes:
        return Markup()
    is_on_paper = all(vote.form is VotingForm.PAPER for vote in votes)
    return view.say_message_is_no_vote(
        turn.t, has_card=is_in_telegram(turn), is_on_paper=is_on_paper
    )


def describe_topic(turn: Turn, cluster_id: int, topic: PostTopic) -> Markup:
    """Say how things stand in a topic, as an answer or a preview; empty if there is nothing."""
    session = turn.session
    t = turn.t
    if topic is PostTopic.REMINDERS:
        return _write_reminder(turn, cluster_id, {"things": None, "topics": [*PostTopic]})
    if topic is PostTopic.MEETINGS:
        notices = list_coming_meetings(session, cluster_id, turn.now)[:2]
        return join_paragraphs(
            *(view.describe_meeting(n, turn.installation.page, turn.now, t) for n in notices)
        )
    if topic is PostTopic.VOTES:
        return _describe_open_votes(turn, cluster_id)
    if topic is PostTopic.RESULTS:
        table = load_published_table(session, cluster_id, turn.today)
        return join_paragraphs(
            _describe_open_votes(turn, cluster_id),
            describe_last_result(turn, cluster_id),
            table and view.describe_table(table, turn.installation.page, t),
        )
    return describe_checkpoint(find_chain_head(session, cluster_id), turn.today, t)


def _describe_open_votes(turn: Turn, cluster_id: int) -> Markup:
    votes = list_open_vote_progress(turn.session, cluster_id, turn.now)
    if not votes:
        return Markup()
    name = turn.session.get_one(Cluster, cluster_id).name
    status = render_voting_status(cluster_id, name, votes, "", turn.now, turn.t)
    return join_lines(status.text, format_link(turn.installation.page, "", turn.t))


def merge_posts(
    posts: Sequence[tuple[int, str, Params]], topics: Sequence[PostTopic]
) -> list[tuple[list[int], str, Params]]:
    """Merge waiting posts (id, kind, parameters) so that nothing is said twice.

    All reminders become one, as do the news of one meeting or table. A meeting's checkpoint comes
    last. Each result has the ids of the posts that it stands for.
    """
    merged: dict[object, tuple[list[int], str, Params]] = {}
    for post_id, queued_kind, queued_params in posts:
        kind, params = _treat_as_opening(queued_kind, queued_params, topics)
        same = "" if kind == "due" else SUBJECT_PARAMS.get(kind)
        key = (kind, params.get(same) if same is not None else post_id)
        if kind == "ballot-opened":
            key = (kind, (params["agenda"], params["opening"]))
        ids, _, before = merged.get(key, ([], kind, {}))
        if kind == "due":
            things = before.get("things", [])
            everything = things is None or "thing" not in params
            news: Params = {"things": None if everything else [*things, params["thing"]]}
            news = {**news, "topics": topics}
        elif kind == "ballot-opened":  # a call that still waits says all that its reminder would
            news = before or params
        else:  # whoever has not read the invitation yet needs no word of its change
            news = before if before.get("news") == "called" else {**before, **params}
        if PostTopic.CHECKPOINTS not in topics:
            news = {name: value for name, value in news.items() if name != "checkpoint"}
        merged[key] = [*ids, post_id], kind, news
    return sorted(merged.values(), key=lambda post: post[1] == MEETING_CHECKPOINT)


def _treat_as_opening(kind: str, params: Params, topics: Sequence[PostTopic]) -> tuple[str, Params]:
    """Turn the reminder of open votes into their call, which names their questions."""
    subject, *numbers = params.get("thing", "").split(":")
    if kind != "due" or subject != "ballot" or PostTopic.VOTES not in topics:
        return kind, params
    opening = {"agenda": int(numbers[0]), "opening": int(numbers[1])}
    return "ballot-opened", {**opening, "is_reminder": True}


SUBJECT_PARAMS = {
    "due": "thing",
    "meeting": "meeting",
    "conference": "conference",
    "table": "period",
    "ranking": "period",
}
"""For each kind, the parameter that is equal in posts of which one is enough."""
_WRITERS: Mapping[str, Callable[[Turn, int, Params], Markup]] = {
    "linked": _write_greeting,
    "answer": _write_answer,
    "due": _write_reminder,
    "period-cancelled": _write_cancellation,
    "meeting": _write_meeting,
    "meeting-eve": _write_meeting_eve,
    "conference": _write_conference,
    "table": _write_table,
    "backup-restored": _write_restore,
}
