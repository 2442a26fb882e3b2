"""The head links the cluster's Zalo group, previews its posts, or sends a reminder by hand."""

from dataclasses import replace
from datetime import datetime

from handlers.home.groups import zalo_group_view as view
from handlers.home.groups.posts import describe_topic
from handlers.home.reader_facts import Situation
from handlers.toolkit import on
from handlers.toolkit.i18n import load_cluster_translator
from handlers.toolkit.layout import Entry
from handlers.toolkit.screen import Screen
from handlers.toolkit.turn import Turn
from models.people import access
from models.people.access import Right
from models.people.actions.channels import zalo_group as act
from models.people.queries.consent import list_waiting, map_stranded_units
from models.people.queries.zalo_group import GROUP_INVITATION, list_notified_units, load_group
from models.people.rules.zalo_posts import PostTopic
from models.reminders.rules.group_reminders import find_topic, is_public
from models.shared.dates import count_days_between
from models.shared.duties import Duty, DutyKind

WARNED_DAYS = 7
"""So many days before a deadline, the head's home names the units that nothing reaches."""


def _can_join(turn: Turn) -> bool:
    return bool(turn.installation.notifier_contacts.get(GROUP_INVITATION))


def _preview(turn: Turn, cluster_id: int, topic: PostTopic, right: Right) -> str:
    cluster = access.load_cluster(turn.session, turn.me, cluster_id, right)
    return describe_topic(replace(turn, t=load_cluster_translator(cluster)), cluster_id, topic)


@on.show("zalo.show")
def show_zalo_group(turn: Turn, cluster_id: int) -> Screen:
    """Show whether the group is linked, and which kinds of post it gets."""
    cluster = access.load_cluster(turn.session, turn.me, cluster_id, Right.RUN)
    has_telegram = cluster.group_chat_id is not None
    group = load_group(turn.session, cluster_id)
    return view.render_group(group, turn.t, can_join=_can_join(turn), has_telegram=has_telegram)


@on.act("zalo.code")
def make_link_code(turn: Turn, cluster_id: int) -> Screen:
    """Explain how to add the bot to the group, with the code that links it."""
    if not _can_join(turn):
        return show_zalo_group(turn, cluster_id)
    code = act.make_link_code(turn.session, turn.me, cluster_id, turn.now, turn.rng)
    return view.render_link_steps(
        cluster_id, turn.installation.notifier_contacts[GROUP_INVITATION], code, turn.t
    )


@on.act("zalo.unlink")
def unlink_group(turn: Turn, cluster_id: int) -> Screen:
    """Stop posting in the group."""
    act.unlink_group(turn.session, turn.me, cluster_id, turn.now)
    notice = turn.t("✅ The bot no longer posts in the group.")
    return show_zalo_group(turn, cluster_id).with_notice(notice)


@on.show("zalo.topic")
def show_topic(turn: Turn, cluster_id: int, topic: PostTopic) -> Screen:
    """Say when a kind of post comes, and how it would read now."""
    preview = _preview(turn, cluster_id, topic, Right.RUN)
    return view.render_topic(load_group(turn.session, cluster_id), topic, preview, turn.t)


@on.act("zalo.switch")
def switch_topic(turn: Turn, cluster_id: int, topic: PostTopic, is_on: bool) -> Screen:
    """Switch a kind of post on or off."""
    act.switch_topic(turn.session, turn.me, cluster_id, topic, turn.now, on=is_on)
    notice = view.say_switched(topic, turn.t, is_on=is_on)
    return show_zalo_group(turn, cluster_id).with_notice(notice)


@on.show("zalo.text")
def show_reminder_text(turn: Turn, cluster_id: int) -> Screen:
    """Show what the members owe, as a text to copy or share."""
    text = _preview(turn, cluster_id, PostTopic.REMINDERS, Right.REMIND)
    is_head = access.holds_right(turn.me, cluster_id, Right.RUN)
    return view.render_reminder_text(cluster_id, text, turn.t, is_head=is_head)


def warn_of_unreached_units(situation: Situation) -> tuple[Entry, ...]:
    """Name the units that owe something soon and that nothing reaches, for the head's home."""
    turn = situation.turn
    cluster_id = situation.cluster_id
    own_units = access.list_own_unit_ids(turn.me, cluster_id)
    pressing = [
        duty
        for duty in situation.all_duties
        if duty.cluster_id == cluster_id
        and duty.unit_id not in own_units
        and is_public(duty)
        and _is_worth_a_reminder(duty, turn.now)
    ]
    if not pressing:
        return ()
    group = load_group(turn.session, cluster_id)
    unreached = {duty.unit_id for duty in pressing if not group.gets_posts(find_topic(duty))}
    if unreached:
        unreached -= list_notified_units(turn.session, cluster_id, turn.today)
    if unreached and situation.survey.has.seat_request:
        requests = list_waiting(turn.session, cluster_id, turn.now)
        unreached -= map_stranded_units(turn.session, requests, turn.today).get(cluster_id, set())
    names = [
        member.short_name
        for member in situation.survey.records.members
        if member.cluster_id == cluster_id and member.unit_id in unreached
    ]
    if not names:
        return ()
    return (view.warn_of_unreached(group, names, turn.t, can_join=_can_join(turn)),)


def _is_worth_a_reminder(duty: Duty, now: datetime) -> bool:
    """Say whether it is work whose deadline is near."""
    if duty.kind in (DutyKind.MEETING, DutyKind.BALLOT):
        return False
    return now <= duty.due_at and count_days_between(now, duty.due_at) <= WARNED_DAYS
