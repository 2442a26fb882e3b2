"""Link a cluster's Zalo group, choose what is posted there, and record how posting goes."""

import re
from datetime import datetime, timedelta
from random import Random

from sqlmodel import Session, col, select

from models.people import access
from models.people.access import Actor, Right
from models.people.actions.audit_log import log_action
from models.people.actions.signing_in.invitation_codes import CODE_LETTERS, hash_code
from models.people.outbox import (
    enqueue_group_post,
    enqueue_letter_at,
    invalidate_screens,
    recheck_reminders,
)
from models.people.queries.members import list_office_people
from models.people.queries.zalo_group import find_group_cluster
from models.people.refusals import GroupTaken
from models.people.rules.zalo_posts import PostTopic, read_topics
from models.shared.dates import get_local_date
from models.shared.messaging_tables import GroupProblem, ZaloGroup
from models.shared.tables import insert_new
from models.shared.topic_names import make_cluster_topic, make_zalo_group_topic

CODE_LENGTH = 8
CODE_LASTS = timedelta(minutes=30)
"""Long enough for the group's leader to add the bot first."""
_CODE = re.compile(rf"(?<![\w-])[{CODE_LETTERS}]{{4}}[-–]?[{CODE_LETTERS}]{{4}}(?![\w-])")


def _lock_group(session: Session, me: Actor, cluster_id: int) -> ZaloGroup:
    access.require_right(me, cluster_id, Right.RUN)
    insert_new(session, ZaloGroup, cluster_id=cluster_id, code_hash="", muted="")
    return session.get_one(ZaloGroup, cluster_id, with_for_update=True)


def _redraw_screens(session: Session, cluster_id: int, but: int | None = None) -> None:
    invalidate_screens(
        session, make_zalo_group_topic(cluster_id), make_cluster_topic(cluster_id), but=but
    )


def make_link_code(session: Session, me: Actor, cluster_id: int, now: datetime, rng: Random) -> str:
    """Make the one-time code that links the group in which it is sent to the bot.

    Only the head may. Only its hash is stored, and it replaces an earlier code.
    """
    group = _lock_group(session, me, cluster_id)
    code = "".join(rng.choice(CODE_LETTERS) for _ in range(CODE_LENGTH))
    group.code_hash = hash_code(code)
    group.code_until = now + CODE_LASTS
    log_action(session, me, cluster_id, f"cluster:{cluster_id}", "zalo-code-made", now)
    return f"{code[:4]}-{code[4:]}"


def link_group(session: Session, address: str, text: str, now: datetime) -> bool:
    """Link a Zalo group to the cluster whose valid code its message holds; say whether one does.

    The cluster's former group gets nothing more. Raises GroupTaken.
    """
    hashes = _hash_codes(text)
    valid = (col(ZaloGroup.code_hash).in_(hashes), col(ZaloGroup.code_until) > now)
    group = session.exec(select(ZaloGroup).where(*valid).with_for_update()).first()
    if group is None:
        return False
    cluster_id = group.cluster_id
    group.code_hash = ""  # the whole group has read it
    group.code_until = None
    if find_group_cluster(session, address) not in (None, cluster_id):
        raise GroupTaken
    group.address = address
    group.trouble = None
    log_action(session, None, cluster_id, f"cluster:{cluster_id}", "zalo-linked", now)
    for kind in ("linked", "due"):
        enqueue_group_post(session, now, kind, f"linked:{hashes[0][:20]}", cluster_id)
    _redraw_screens(session, cluster_id)
    recheck_reminders(session, cluster_id, now)
    return True


def _hash_codes(text: str) -> list[str]:
    return [hash_code(code) for code in _CODE.findall(text.upper())[:5]]


def unlink_group(session: Session, me: Actor, cluster_id: int, now: datetime) -> None:
    """Stop posting in the cluster's group. Only the head may; repeating it changes nothing."""
    group = _lock_group(session, me, cluster_id)
    if group.address is None:
        return
    group.address = group.trouble = group.posted_at = None
    log_action(session, me, cluster_id, f"cluster:{cluster_id}", "zalo-unlinked", now)
    _redraw_screens(session, cluster_id, me.chat)


def switch_topic(
    session: Session, me: Actor, cluster_id: int, topic: PostTopic, now: datetime, *, on: bool
) -> None:
    """Switch a kind of post on or off, also for posts that wait. Only the head may."""
    group = _lock_group(session, me, cluster_id)
    muted = read_topics(group.muted)
    if on == (topic not in muted):
        return
    group.muted = " ".join(sorted(muted ^ {topic}))
    new = {topic.value: on}
    log_action(session, me, cluster_id, f"cluster:{cluster_id}", "zalo-switched", now, new=new)
    _redraw_screens(session, cluster_id, me.chat)


def record_posting(
    session: Session, cluster_id: int, problem: GroupProblem | None, now: datetime
) -> None:
    """Record that a post arrived, or why not. The head then learns whom to remind by hand."""
    group = session.get(ZaloGroup, cluster_id, with_for_update=True)
    if group is None or group.address is None:
        return
    if problem is None:
        group.posted_at = now
    elif group.trouble is None:
        today = get_local_date(now)
        key = f"{cluster_id}:group:{today}"
        params = {"cluster": cluster_id, "people": []}
        for head in list_office_people(session, cluster_id, today):
            enqueue_letter_at(session, now, now, "pass-on", key, head, params)
    if problem is not group.trouble:
        group.trouble = problem
        _redraw_screens(session, cluster_id)
