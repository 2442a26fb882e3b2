"""Handles what the bot hears in a Zalo group: mentions, and replies to its posts.

No text from a group is stored, unless it is passed on to its writer's own private chat.
"""

from datetime import datetime
from typing import NamedTuple

from sqlmodel import Session

from bot.turns.group_requests import pass_to_private_chat, read_question
from bot.zalo.incoming_messages import ZaloMessage
from handlers.home.groups.posts_view import explain_linking
from handlers.people.exposed_codes import say_code_spent
from handlers.toolkit.i18n import choose_translator
from models.people import access
from models.people.actions.channels.zalo_group import link_group
from models.people.actions.signing_in.exposed_codes import spend_exposed_codes
from models.people.outbox import enqueue_group_post
from models.people.queries.zalo_consent import find_link, get_chat_number
from models.people.queries.zalo_group import find_group_cluster
from models.people.refusals import GroupTaken
from models.people.rules.zalo_posts import GroupQuestion
from models.shared.dates import get_local_date

ANSWERED_FOR = 300
"""Seconds during which one answer serves everybody who asks the same."""


class Heard(NamedTuple):
    """What remains to be done with a message from a group."""

    reply: str = ""
    """The direct reply, which a group gets even if it is not linked."""
    is_private: bool = False
    """The message goes on to its writer's private chat."""
    is_rationed: bool = True
    """The reply is dropped if the group has had one in this minute."""


def handle_group_message(session: Session, message: ZaloMessage, now: datetime) -> Heard:
    """Link the group, spend exposed codes, or else answer a question."""
    t = choose_translator()
    try:
        linking = Heard() if link_group(session, message.group, message.text, now) else None
    except GroupTaken as refusal:
        linking = Heard(t(refusal.words).striptags())
    if spend_exposed_codes(session, message.text, now):
        return Heard(say_code_spent(t).striptags(), is_rationed=False)
    if linking is not None:
        return linking
    cluster_id = find_group_cluster(session, message.group)
    if cluster_id is None:
        return Heard(explain_linking(t).striptags())
    return Heard(is_private=_answer_question(session, message, cluster_id, now))


def _answer_question(
    session: Session, message: ZaloMessage, cluster_id: int, now: datetime
) -> bool:
    """Queue the group's answer, and say whether the writer's private chat serves the message."""
    question = read_question(message.text, is_mention=message.is_mention)
    chat = get_chat_number(message.kind, message.address)
    may_forward = message.text and find_link(session, chat)
    writer = access.find_actor(session, chat, get_local_date(now)) if may_forward else None
    is_private = pass_to_private_chat(session, question, writer, cluster_id)
    # Every post costs one of the month's messages, and a new vote is soon posted itself.
    if not (is_private and question is GroupQuestion.NEW_VOTE):
        key = f"{question}:{is_private}:{int(now.timestamp()) // ANSWERED_FOR}"
        enqueue_group_post(
            session,
            now,
            "answer",
            key,
            cluster_id,
            question=question.value,
            forwarded=is_private,
            asked=message.is_mention,
        )
    return is_private
