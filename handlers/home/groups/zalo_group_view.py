"""The head's screens about the cluster's Zalo group."""

from collections.abc import Sequence
from dataclasses import replace

from markupsafe import Markup

from handlers.home.groups.posts_view import say_nothing_about
from handlers.toolkit.i18n import N_, Translator
from handlers.toolkit.layout import Details, Entry, Layout, Status, warn
from handlers.toolkit.layout_parts import make_rows
from handlers.toolkit.navigation import make_back_row
from handlers.toolkit.route import pack
from handlers.toolkit.screen import Button, Screen, button, compose, shorten_names
from models.people.queries.zalo_group import GroupState
from models.people.rules.zalo_posts import PostTopic
from models.shared.messaging_tables import GroupProblem
from models.shared.topic_names import make_group_topic, make_zalo_group_topic

UNITS_NAMED = 8
_TOPICS = {
    PostTopic.REMINDERS: (
        N_("Deadlines"),
        N_("When a task is set, a few days before its deadline, and on the last day."),
    ),
    PostTopic.MEETINGS: (
        N_("Meeting invitations"),
        N_("When a meeting is called, changed or cancelled, and the day before it."),
    ),
    PostTopic.VOTES: (N_("Opened votes"), N_("When a vote opens, and on its last day.")),
    PostTopic.RESULTS: (
        N_("Published results"),
        N_("After a count, when the score table can be checked, and when it is published."),
    ),
    PostTopic.CHECKPOINTS: (
        N_("The record's checkpoint"),
        N_("With a remote result and after a meeting, to check later that nothing was altered."),
    ),
}
_PROBLEMS = {
    GroupProblem.REFUSED: N_("Zalo refused the last post. Is the bot still in the group?"),
    GroupProblem.SPENT: N_("The day's or the month's Zalo messages are used up."),
    GroupProblem.UNANSWERED: N_("Zalo does not answer. Please tell the administrator."),
}


def render_group(group: GroupState, t: Translator, *, can_join: bool, has_telegram: bool) -> Screen:
    """Show the state of the link, and the kinds of post."""
    cluster_id = group.cluster_id
    if not group.is_linked:
        status = Status(t("Not linked"), "waiting")
        body = (
            t("One post in the group also reaches the units that have not joined.")
            if can_join
            else t("The bot cannot join Zalo groups here. You can send its reminder yourself.")
        )
    elif group.problem:
        status = Status(t("Posts do not arrive"), "bad")
        body = t(_PROBLEMS[group.problem])
    elif group.posted_at is None:
        status = Status(t("Linked"), "waiting")
        body = t("The bot is about to greet the group.")
    else:
        status = Status(t("Linked"), "good")
        body = t("The bot last posted at %(when)s.", when=t.moment(group.posted_at))
    topics = tuple(
        Entry(
            t(name),
            status=_describe_switch(group, topic, t),
            to=pack("zalo.topic", cluster_id, topic.value),
        )
        for topic, (name, _) in _TOPICS.items()
    )
    manners = t(
        "Nothing is posted from 21:00 to 7:00, and news that comes together shares one post. "
        "Unpublished points, codes and ballots never appear in the group."
    )
    in_telegram = t(
        "These switches also hold for the Telegram group, except that it always gets votes, "
        "their results and checkpoints."
    )
    layout = Layout(
        t("Zalo group"),
        status=status,
        body=body,
        entries=topics if can_join or group.is_linked or has_telegram else (),
        footnote=in_telegram if has_telegram else "",
        details=Details(t("What the bot keeps to"), manners) if can_join else None,
    )
    rows = make_rows(*_list_actions(group, t, can_join=can_join))
    return compose(
        layout, rows, route=pack("zalo.show", cluster_id), topic=make_zalo_group_topic(cluster_id)
    )


def _list_actions(group: GroupState, t: Translator, *, can_join: bool) -> list[Button]:
    cluster_id = group.cluster_id
    needs_link = can_join and (not group.is_linked or group.problem is GroupProblem.REFUSED)
    by_hand = button(t("Send a reminder yourself"), "zalo.text", cluster_id, role="link")
    if needs_link:
        link = button(t("Link the Zalo group"), "zalo.code", cluster_id, style="primary")
        actions = [link, by_hand]
    elif group.is_linked and not group.problem:
        actions = [button(t("Done"), "home.show", style="primary"), by_hand]
    else:
        actions = [replace(by_hand, role="", style="primary")]
    if group.is_linked:
        actions.append(button(t("Stop posting there"), "zalo.unlink", cluster_id, role="link"))
    return [*actions, button(t("◀️ Back"), "reminders.plan", cluster_id, role="back")]


def _describe_switch(group: GroupState, topic: PostTopic, t: Translator) -> Status:
    return Status(t("Switched off")) if topic in group.muted else Status(t("Switched on"), "good")


def render_link_steps(cluster_id: int, invitation: str, code: str, t: Translator) -> Screen:
    """Explain how to link the group. The code goes in a message that is never stored."""
    layout = Layout(
        t("Link the Zalo group"),
        body=t("Send this link to the group. Its leader opens it and adds the bot."),
        to_share=invitation,
        question=t("Then, in the group, type @, choose the bot, and send it this code:"),
        footnote=t("The code holds for 30 minutes. This page changes as soon as it has arrived."),
    )
    rows = (
        (button(t("Another code"), "zalo.code", cluster_id, role="link"),),
        make_back_row(t, "zalo.show", cluster_id),
    )
    return compose(
        layout,
        rows,
        route=pack("zalo.show", cluster_id),
        topic=make_zalo_group_topic(cluster_id),
        secrets=(Markup("<b>{}</b>").format(code),),
    )


def render_topic(group: GroupState, topic: PostTopic, preview: str, t: Translator) -> Screen:
    """Show a kind of post with its switch, and how it would read now."""
    cluster_id = group.cluster_id
    (name, purpose) = _TOPICS[topic]
    is_on = topic not in group.muted
    layout = Layout(
        t(name),
        status=_describe_switch(group, topic, t),
        body=t(purpose),
        to_share=preview,
        footnote="" if preview else say_nothing_about(topic, t),
    )
    switch = button(
        t("Switch these posts off") if is_on else t("Switch these posts on"),
        "zalo.switch",
        cluster_id,
        topic.value,
        int(not is_on),
        style="" if is_on else "primary",
    )
    rows = ((switch,), make_back_row(t, "zalo.show", cluster_id))
    route = pack("zalo.topic", cluster_id, topic.value)
    return compose(layout, rows, route=route, topic=make_zalo_group_topic(cluster_id))


def say_switched(topic: PostTopic, t: Translator, *, is_on: bool) -> Markup:
    """Confirm that a kind of post was switched on or off."""
    name = t(_TOPICS[topic][0])
    if is_on:
        return t("✅ Switched on: %(name)s.", name=name)
    return t("✅ Switched off: %(name)s.", name=name)


def render_reminder_text(cluster_id: int, text: str, t: Translator, *, is_head: bool) -> Screen:
    """Show the reminder for the group, to be copied or shared."""
    instruction = (
        t("Please send this to the cluster's Zalo group.")
        if text
        else say_nothing_about(PostTopic.REMINDERS, t)
    )
    layout = Layout(t("Reminder for the Zalo group"), body=instruction, to_share=text)
    back = button(
        t("◀️ Back"), "zalo.show" if is_head else "reminders.plan", cluster_id, role="back"
    )
    rows = ((button(t("Done"), "home.show"),), (back,))
    return compose(
        layout, rows, route=pack("zalo.text", cluster_id), topic=make_group_topic(cluster_id)
    )


def warn_of_unreached(
    group: GroupState, units: Sequence[str], t: Translator, *, can_join: bool
) -> Entry:
    """Return the row that names the unreached units, and leads to the step that reaches them."""
    label = t.n("%(count)s unit gets no reminders", "%(count)s units get no reminders", len(units))
    names = ", ".join(shorten_names(units[:UNITS_NAMED], 200))
    note = f"{names}…" if len(units) > UNITS_NAMED else names
    if can_join and not group.is_linked:
        return warn(label, t("Link the Zalo group"), pack("zalo.show", group.cluster_id), note)
    if group.is_linked:
        return warn(label, t("Check Zalo group"), pack("zalo.show", group.cluster_id), note)
    return warn(label, t("Remind in Zalo"), pack("zalo.text", group.cluster_id), note)
