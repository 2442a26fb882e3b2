"""What is written and pressed in a Telegram group, apart from its status card."""

import re
from dataclasses import replace
from datetime import datetime

from sqlmodel import Session

from bot.turns import inbox
from bot.turns.events import Event
from bot.turns.group_requests import pass_to_private_chat, read_question, read_request
from bot.turns.outcome import Effects
from handlers.routing_tables import on
from handlers.toolkit.route import get_route_name, unpack
from handlers.toolkit.screen import TOAST_LIMIT, to_plain_text
from handlers.toolkit.turn import Turn
from models.people import access
from models.people.outbox import enqueue_telegram_news
from models.people.rules.zalo_posts import GroupQuestion
from models.scoring.queries.progress_board import find_cluster_of_group
from models.shared.dates import get_local_date
from models.shared.refusals import Refusal

VOTE_ROUTE = "group.vote"


def is_vote_press(event: Event) -> bool:
    """Say whether a choice on a vote's card in a group was pressed."""
    return event.kind == "tap" and not event.private and get_route_name(event.text) == VOTE_ROUTE


def handle_vote_press(turn: Turn, event: Event, update_id: int) -> Effects:
    """Cast a vote and answer its presser alone. No card is locked, so all can press at once."""
    overtaken_at = inbox.list_overtaking_times(turn.session, event.user_id, update_id, turn.now)
    _, args = unpack(event.text)
    screen = on.IDEMPOTENT_ACTS[VOTE_ROUTE](replace(turn, args=args, overtaken_at=overtaken_at))
    return answer_presser(event, update_id, screen.chat.toast, is_alert=turn.me.loud)


def refuse_vote_press(turn: Turn, event: Event, update_id: int, refusal: Refusal) -> Effects:
    """Tell the presser alone why her press did not count."""
    sentence = turn.t("This press did not count. %(why)s", why=refusal.describe(turn.t))
    return answer_presser(event, update_id, sentence)


def answer_presser(event: Event, update_id: int, text: str, *, is_alert: bool = True) -> Effects:
    """Answer a press on a vote's card, and send nothing to the group."""
    return Effects(
        update_id,
        event.kind,
        VOTE_ROUTE,
        callback_id=event.callback_id,
        toast=to_plain_text(text, TOAST_LIMIT),
        alert=is_alert,
        chat_id=event.chat_id,
    )


def route_message(session: Session, event: Event, bot_name: str, now: datetime) -> Event | None:
    """Queue the answer to a group's message, once a minute for each question.

    Returns what is left for a handler: the message in its writer's private chat, or a command that
    shows the group's card. An admin bot hears all talk, and keeps out of most of it.
    """
    is_ours = bool(event.mention) and event.mention.lower() == bot_name.lower()
    if event.kind == "command" and event.mention and not is_ours:
        return None
    text = re.sub(rf"@{re.escape(bot_name)}\b[ ,:]*", "", event.text, flags=re.IGNORECASE)
    is_asked = event.kind == "command" or text != event.text
    is_addressed = is_asked or is_ours
    cluster = find_cluster_of_group(session, event.chat_id)
    if cluster is None or (event.command == "start" and not event.thread):
        return replace(event, kind="command", text="") if is_addressed else None
    typed = f"/{event.command}" if event.kind == "command" else text
    question = read_question(typed, is_mention=is_asked) if is_addressed else read_request(typed)
    if event.file and is_addressed:
        question = GroupQuestion.FILE
    if question is None:
        return None
    may_forward = event.user_id and typed.strip() and event.kind != "file"
    writer = access.find_actor(session, event.user_id, get_local_date(now)) if may_forward else None
    is_private = pass_to_private_chat(session, question, writer, cluster.id)
    key = f"{question}:{is_private}:{is_asked}:{event.thread}:{now:%F %R}"
    enqueue_telegram_news(
        session,
        now,
        "answer",
        key,
        cluster.id,
        thread=event.thread,
        question=question.value,
        forwarded=is_private,
        asked=is_asked,
    )
    if not is_private:
        return None
    return replace(
        event, chat_id=event.user_id, private=True, from_group=True, message_id=0, text=text
    )
