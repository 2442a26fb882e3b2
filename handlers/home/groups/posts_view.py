"""The wording of the posts and answers in a cluster's groups."""

from datetime import datetime

from markupsafe import Markup

from handlers.reminders.public_duties_view import NAMES_ROOM, format_link
from handlers.scoring.wording.objection_time import announce_objection_time
from handlers.toolkit import advertised
from handlers.toolkit.formatting import bold, period_name
from handlers.toolkit.i18n import Translator
from handlers.toolkit.route import pack
from handlers.toolkit.screen import join_lines, shorten_names
from handlers.year.calling_off_view import say_day_cancelled
from handlers.year.review_deadlines_view import name_with_year
from models.meetings.queries.notices import MeetingNotice
from models.people.rules.zalo_posts import PostTopic
from models.scoring.queries.score_table.published import PublicTable
from models.scoring.rules.stages import Stage
from models.year.queries.calendar_state import StepState
from models.year.queries.open_conferences import YearConference


def greet_group(cluster_name: str, t: Translator) -> Markup:
    """Tell a group that has just been linked what the bot does there."""
    return join_lines(
        bold(t("✅ This group now gets the reminders of %(cluster)s.", cluster=cluster_name)),
        t("To ask about deadlines or meetings, type @ and choose the bot."),
    )


def describe_meeting(
    notice: MeetingNotice, page: str, now: datetime, t: Translator, news: str = "near"
) -> Markup:
    """Say when and where a meeting is. The `news` is that it is called, changed or near."""
    when = t.moment(notice.starts_at)
    if notice.is_cancelled:
        return join_lines(
            bold(t("❌ Meeting cancelled: %(title)s", title=notice.title)),
            t("It was to begin at %(when)s.", when=when),
        )
    title = {
        "called": t("📅 Invitation: %(title)s", title=notice.title),
        "changed": t("📅 Meeting changed: %(title)s", title=notice.title),
        "near": t("📅 Upcoming meeting: %(title)s", title=notice.title),
    }[news]
    invited = ", ".join(shorten_names(notice.only_units, NAMES_ROOM // 2))
    return join_lines(
        bold(title),
        t("Begins at %(when)s", when=when),
        notice.place and t("Venue: %(place)s", place=notice.place),
        invited and t("Invited units: %(units)s.", units=invited),
        now < notice.answer_by
        and t("Please say by %(when)s who will come.", when=t.moment(notice.answer_by)),
        format_link(page, pack("invited.show", notice.meeting_id), t),
    )


def say_conference_moved(year: int, state: StepState, t: Translator) -> Markup:
    """Give the new day of a conference that has only a date."""
    name = name_with_year(YearConference(year, state.step), t)
    return join_lines(
        bold(t("📅 Meeting changed: %(title)s", title=name)),
        t("Begins at %(when)s", when=t.moment(state.starts_at)),
    )


def say_conference_cancelled(year: int, state: StepState, t: Translator) -> Markup:
    """Say that a conference has lost its date."""
    name = name_with_year(YearConference(year, state.step), t)
    return join_lines(
        bold(Markup("❌ {}").format(t("Date cancelled: %(conference)s", conference=name))),
        say_day_cancelled(state, t),
    )


def describe_table(
    table: PublicTable, page: str, t: Translator, *, until_count: bool = False
) -> Markup:
    """Give the published results, or say that the table can be checked; empty at other stages."""
    period = period_name(table.code, table.year, t)
    link = format_link(page, pack("ranking.show", table.period_id), t)
    if table.stage is Stage.REVIEW and table.review_due_at:
        return join_lines(
            bold(t("📊 The score table for %(period)s is ready to check", period=period)),
            announce_objection_time(table.review_due_at, t, until_count=until_count),
            link,
        )
    if table.stage is not Stage.PUBLISHED:
        return Markup()
    names = shorten_names([place.unit for place in table.places], NAMES_ROOM)
    lines = (
        f"{f'{place.rank}.' if place.rank else '•'} {name}: {t.points(place.points)}"
        for place, name in zip(table.places, names, strict=True)
    )
    return join_lines(
        bold(t("🏆 Results for %(period)s", period=period)),
        table.replaces_earlier and t("This score table replaces the one published earlier."),
        *lines,
        link,
    )


def say_period_cancelled(table: PublicTable, t: Translator) -> Markup:
    """Say that no sheet is due any more; empty if the period has been restored."""
    if table.stage is not Stage.CANCELLED:
        return Markup()
    period = period_name(table.code, table.year, t)
    return t("❌ Self-scoring for %(period)s is cancelled. Nothing is due for it.", period=period)


def say_nothing_about(topic: PostTopic, t: Translator) -> Markup:
    """Say that there is nothing to tell in a topic."""
    return {
        PostTopic.REMINDERS: t("The units have nothing due just now."),
        PostTopic.MEETINGS: t("No meeting has been called."),
        PostTopic.VOTES: t("No vote is open just now."),
        PostTopic.RESULTS: t("No results have been published yet."),
        PostTopic.CHECKPOINTS: t("The record has no entry yet."),
    }[topic]


def say_answered_privately(t: Translator) -> Markup:
    """Point the asker to their private chat."""
    return t("The answer is in your private chat with the bot.")


def refer_personal_matter(page: str, t: Translator) -> Markup:
    """Say where to go with a request that neither the group nor the writer's own chat can serve."""
    return join_lines(
        t("Please do this in the private chat with the bot."), format_link(page, "", t)
    )


def explain_questions(page: str, t: Translator, *, is_telegram: bool) -> Markup:
    """Say what can be asked in the group. Telegram delivers a mention only to a group's admin."""
    how_to_ask = (
        t(
            "To ask, reply to one of the bot's messages, or send %(command)s.",
            command=advertised.DEADLINE.spell(t),
        )
        if is_telegram
        else t("To ask about deadlines or meetings, type @ and choose the bot.")
    )
    return join_lines(
        t(
            "To open a vote, the head writes %(vote)s and the question. %(results)s shows results.",
            vote=advertised.VOTE.spell(t),
            results=advertised.RESULTS.spell(t),
        ),
        how_to_ask,
        t("Here you can ask: “deadline”, “when is the meeting” or “who has not voted”."),
        format_link(page, "", t),
    )


def say_message_is_no_vote(t: Translator, *, has_card: bool, is_on_paper: bool) -> Markup:
    """Warn whoever has written a choice in the group."""
    if is_on_paper:
        way = t("Get a ballot from the chair, mark it, and hand it to the tellers.")
    elif has_card:
        way = t("To vote, press a button below the question.")
    else:
        way = t("To vote, answer the bot's private message.")
    return join_lines(t("A message in the group does not count as a vote."), way)


def explain_linking(t: Translator) -> Markup:
    """Reply in a group that belongs to no cluster, without revealing anything to it."""
    return t(
        "This group is not linked to a cluster, or the code has expired. The head gets a code on "
        "the page, under “Zalo group”."
    )
