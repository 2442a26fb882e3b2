"""Write down chats as their readers see them: when a message comes, whether it rings, its edits."""

import re
from collections import defaultdict
from dataclasses import dataclass
from datetime import datetime, timedelta

from models.shared.dates import convert_to_local

LEGEND = """\
→ is what the person sends, and [Label] a button.
RINGS and SILENT mark a message that came unasked; REPLY answers what its reader has just done.
EDIT and DELETED concern the earlier message with that number; without one, a message from before.
Of several edits in a row that nobody asked for, only the last is shown. A TOAST shows for a moment.
"""
UNASKED = ("RINGS", "SILENT")
_CODES = re.compile(r"\b[0-9A-Z]{5}-[0-9A-Z]{5}\b|\b[0-9A-Z]{4}-[0-9A-Z]{4}\b")
_HASH = re.compile(r"(?<=:)[0-9a-f]{16,}\b")
_PAUSE = timedelta(minutes=10)
"""After so long without an event in a chat, the time is written again."""


@dataclass
class Event:
    """Something that happens in a chat. `number` counts the bot's messages in that chat."""

    at: datetime
    kind: str
    text: str = ""
    number: int = 0
    is_asked: bool = False

    def write(self):
        if self.kind == "→":
            return f"→ {self.text}"
        heading = f"-- {self.kind} #{self.number}" if self.number else f"-- {self.kind}"
        return "\n".join([heading, *(f"   {line}".rstrip() for line in self.text.splitlines())])


class Transcript:
    """The events of all chats, by the chat's address."""

    def __init__(self, clock):
        self.clock = clock
        self.chats = defaultdict(list)
        self.writer = None
        """The chat in which somebody waits for a reply just now."""

    def add(self, chat, kind, text="", number=0):
        self.chats[chat].append(Event(self.clock(), kind, text, number, chat == self.writer))

    def add_edit(self, chat, text, number):
        """Add an edit. It replaces the event before it if both only keep one message up to date."""
        events = self.chats[chat]
        is_repeated = events and (events[-1].kind, events[-1].number) == ("EDIT", number)
        if is_repeated and not events[-1].is_asked and chat != self.writer:
            events.pop()
        self.add(chat, "EDIT", text, number)

    def add_message(self, chat, text):
        """Add a new message of the bot, and return its number."""
        number = 1 + max((event.number for event in self.chats[chat]), default=0)
        self.add(chat, "REPLY" if chat == self.writer else "RINGS", text, number)
        return number

    def list_unasked(self, chat, since):
        """Return the texts of the messages that a chat has got unasked from a moment on."""
        return [x.text for x in self.chats[chat] if x.kind in UNASKED and x.at >= since]

    def write(self, titles):
        """Return the chats that `titles` names by their addresses, without codes and hashes."""
        lines = [LEGEND]
        for chat, title in titles.items():
            lines.append(f"======== {title}")
            last = None
            for event in self.chats[chat]:
                if last is None or event.at - last >= _PAUSE:
                    lines.append(f"\n[{convert_to_local(event.at):%a %d %b, %H:%M}]")
                lines.append(event.write())
                last = event.at
            lines.append("")
        return _HASH.sub("…", _CODES.sub("…", "\n".join(lines)))


def record_telegram(world, transcript, monkeypatch):
    """From now on, add to the transcript whatever the imitated Telegram shows to people."""
    numbers = {}
    post, change, delete = world.post, world.change, world.delete
    answer_query, note_call = world.answer_query, world.calls.note

    def record_post(chat, sender, content, file=None):
        posted = post(chat, sender, content, file)
        if posted.is_service:
            return posted
        if sender == world.bot_id:
            numbers[chat.id, posted.id] = transcript.add_message(chat.id, _describe(posted))
        else:
            transcript.add(chat.id, "→", _describe(posted))
        return posted

    def record_change(chat, changed, content):
        old_text = changed.data.get("text")
        change(chat, changed, content)
        number = numbers.get((chat.id, changed.id), 0)
        if content.get("text") == old_text and "reply_markup" not in content:
            transcript.add(chat.id, "BUTTONS REMOVED", number=number)
        else:
            transcript.add_edit(chat.id, _describe(changed), number)

    def record_deletion(chat, deleted):
        delete(chat, deleted)
        number = numbers.get((chat.id, deleted.id), 0)
        transcript.add(chat.id, "DELETED", "" if number else f"→ {_describe(deleted)}", number)

    def record_toast(query_id, text, show_alert):
        query = world.queries.get(query_id)
        answer_query(query_id, text, show_alert)
        if text:
            transcript.add(query.chat_id, "TOAST", text)

    def record_silence(method, params, *outcome):
        note_call(method, params, *outcome)
        if method.startswith("send") and params.values.get("disable_notification") == "true":
            events = transcript.chats[int(params.values["chat_id"])]
            if events and events[-1].kind == "RINGS":
                events[-1].kind = "SILENT"

    monkeypatch.setattr(world, "post", record_post)
    monkeypatch.setattr(world, "change", record_change)
    monkeypatch.setattr(world, "delete", record_deletion)
    monkeypatch.setattr(world, "answer_query", record_toast)
    monkeypatch.setattr(world.calls, "note", record_silence)


def _describe(post):
    rows = post.data.get("reply_markup", {}).get("inline_keyboard", [])
    lines = [
        post.file and f"(file {post.file.name})",
        post.data.get("text") or post.data.get("caption"),
        *(" ".join(f"[{button['text']}]" for button in row) for row in rows),
    ]
    return "\n".join(filter(None, lines))


def record_zalo(platform, transcript, monkeypatch):
    """From now on, add each message in the imitated Zalo. It has no edits and no silent message."""
    append = platform.arrivals.append

    def record_arrival(arrival):
        append(arrival)
        if arrival.mine:
            transcript.add(arrival.address, "→", arrival.text)
        else:
            transcript.add_message(arrival.address, arrival.text)

    monkeypatch.setattr(platform.arrivals, "append", record_arrival)
