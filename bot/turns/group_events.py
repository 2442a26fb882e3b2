"""What is written and pressed in a Telegram group, apart from its status card."""

import re
from dataclasses import replace
from datetime import datetime

from sqlmodel import Session

from bot.turns import inbox
from bot.turns.events import Event
from bot.turns.outcome import Effects
from handlers.route import get_route_name, unpack
from handlers.routing_tables import IDEMPOTENT_ACTS
from handlers.screen import TOAST_LIMIT, to_plain_text
from handlers.turn import Turn
from models.people import access
from models.people.actions.preferences import switch_to_head_seat
from models.people.outbox import enqueue_telegram_news
from models.people.rules.zalo_posts import GroupQuestion, read_question, read_request
from models.scoring.queries.progress_board import cluster_of_group
from models.shared.dates import local_date
from models.shared.refusals import Refusal

VOTE_ROUTE = "group.vote"


def is_vote_press(event: Event) -> bool:
    """Say whether a choice on a vote's card in a group was pressed."""
    return event.kind == "tap" and not event.private and get_route_name(event.text) == VOTE_ROUTE


def handle_vote_press(turn: Turn, event: Event, update_id: int) -> Effects:
    """Cast a vote and answer its presser alone. No card is locked, so all can press at once."""
    overtaken_at = inbox.list_overtaking_times(turn.session, event.user_id, update_id, turn.now)
    _, args = unpack(event.text)
    screen = IDEMPOTENT_ACTS[VOTE_ROUTE](replace(turn, args=args, overtaken_at=overtaken_at))
    return answer_presser(event, update_id, screen.toast, is_alert=turn.me.loud)


def refuse_vote_press(turn: Turn, event: Event, update_id: int, refusal: Refusal) -> Effects:
    """Tell the presser alone why her press did not count."""
    sentence = turn.t("This press did not count. %(why)s", why=refusal.said(turn.t))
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


def forward_request(session: Session, event: Event, bot_name: str, now: datetime) -> Event:
    """Move a personal request, or the head's for a vote, to the private chat, and say so."""
    question = _read_event(event, bot_name)
    if question not in (GroupQuestion.NEW_VOTE, GroupQuestion.PERSONAL):
        return event
    cluster = cluster_of_group(session, event.chat_id)
    writer = access.find_actor(session, event.user_id, local_date(now))
    if cluster is None or writer is None or not writer.reachable:
        return event
    is_head = switch_to_head_seat(session, writer, cluster.id)
    is_seated = writer.seat is not None and writer.seat.cluster_id == cluster.id
    if not (is_head or (is_seated and question is GroupQuestion.PERSONAL)):
        return event
    key = f"forwarded:{writer.person_id}:{question}:{now:%F %R}"
    enqueue_telegram_news(
        session, now, "answer", key, cluster.id, question=question, forwarded=True
    )
    return replace(
        event,
        chat_id=event.user_id,
        private=True,
        from_group=True,
        message_id=0,
        text=_drop_mention(event.text, bot_name),
    )


def answer_question(session: Session, event: Event, bot_name: str, now: datetime) -> bool:
    """Queue a linked group's answer, once a minute for each question; False if none was asked."""
    question = _read_event(event, bot_name)
    cluster = cluster_of_group(session, event.chat_id) if question else None
    if question is None or cluster is None:
        return False
    key = f"{question}:{now:%F %R}"
    enqueue_telegram_news(session, now, "answer", key, cluster.id, question=question.value)
    return True


def _read_event(event: Event, bot_name: str) -> GroupQuestion | None:
    """Classify a group's message. An admin bot hears all talk, and must keep out of most of it."""
    if event.private or event.kind not in ("command", "text"):
        return None
    if event.kind == "command":
        is_ours = event.mention.lower() in ("", bot_name.lower())
        return read_request(f"/{event.command}") if is_ours else None
    text = _drop_mention(event.text, bot_name)
    return read_request(text) if text == event.text else read_question(text, is_mention=True)


def _drop_mention(text: str, bot_name: str) -> str:
    return re.sub(rf"@{re.escape(bot_name)}\b[ ,:]*", "", text, flags=re.IGNORECASE)
