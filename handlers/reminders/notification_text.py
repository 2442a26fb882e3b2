"""The text of a notification by mail, Zalo or push, cut from the letters that it announces.

It has their matter, their dates, a meeting's venue and their main action; never a person's name, a
typed title, a choice, or points other than the own unit's published total.
"""

import re
from collections.abc import Collection, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from typing import Any

from markupsafe import escape

from handlers.meetings.meeting_letters_view import format_meeting_kind
from handlers.record.record_view import describe_checkpoint
from handlers.reminders.letters import (
    find_implied_cluster,
    find_letter_link,
    find_letter_subject,
    rewrite_sent_letter,
)
from handlers.reminders.public_wording import PublicTranslator
from handlers.toolkit.i18n import Translator
from handlers.toolkit.layout import Layout
from handlers.toolkit.route import url_of
from handlers.toolkit.screen import Screen, join_lines, to_plain_text
from handlers.toolkit.turn import Turn
from models.meetings.tables import Meeting
from models.people.queries.members import map_unit_names
from models.voting.queries.outcome.record import find_letter_checkpoint

MAX_ALERT_LENGTH = 300
"""The characters of one line of a notification: what a phone shows of it."""
MAX_LINES = 8
"""The lines below the first one; the page has the rest."""
_LONGEST_NAME = 100
_WARNINGS = (
    "seat-taken",
    "seat-ended",
    "wrong-pins",
    "consent-asked",
    "consent-overdue",
    "seat-changed",
    "hands-counted",
    "witness-asked",
    "hands-entered",
    "hand-disputed",
)
"""The letters that come before any deadline; the gravest first."""
_MEETING_KEY = re.compile(r"/(?:invite|meeting):(\d+)/")
Letters = Sequence[tuple[str, Mapping[str, Any]]]
"""Each letter's kind and parameters, the oldest first."""


@dataclass(frozen=True, slots=True)
class Alert:
    """What a mail, a Zalo text or a notification says, as plain text."""

    cluster: str
    what: str
    checkpoint: str
    link: str
    also: str = ""
    """The further lines: other dates, and other letters."""
    route: str = ""
    """The screen that it is about, to which a chat leads even without a link."""
    action: str = ""
    """What the reader does on that screen."""
    meetings: tuple[int, ...] = ()
    """The ids of the meetings that it is about."""

    def to_text(self, t: Translator) -> tuple[str, str]:
        """Return subject and text."""
        name = to_plain_text(self.cluster, _LONGEST_NAME)
        link = t("Open: %(page)s", page=self.link).striptags()
        if self.action:
            link = f"{self.action}: {self.link}"
        lines = (name, _end_sentence(self.what), self.also, self.checkpoint, self.link and link)
        return f"{self.what} ({name})" if name else self.what, "\n".join(filter(None, lines))


@dataclass(frozen=True, slots=True)
class _Excerpt:
    """The public part of one letter."""

    headline: str
    lines: Sequence[str]
    action: str
    route: str
    cluster: str
    """Empty if it is implied, or unclear."""
    rank: tuple[int, ...]
    """The lowest leads the notification."""


def make_blank_alert(turn: Turn) -> Alert:
    """Make the alert that only points to the page."""
    return Alert(
        _name_cluster(turn, ()), turn.t("A new message").striptags(), "", turn.installation.page
    )


def sum_up_letters(turn: Turn, letters: Letters, told: Collection[str] = ()) -> Alert | None:
    """Sum up letters, the most urgent first; None if all are outdated.

    `told` are the keys of the duties that they mentioned when they were sent.
    """
    meetings = _load_meetings(turn, letters, told)
    excerpts = (_cut_letter(turn, *letter, meetings) for letter in reversed(letters))
    ranked = sorted(filter(None, excerpts), key=lambda excerpt: excerpt.rank)
    if not ranked:
        return None
    first = ranked[0]
    heads = (find_letter_checkpoint(turn.session, *letter) for letter in reversed(letters))
    head = next(filter(None, heads), None)
    link = (
        turn.installation.page.rstrip("/") + url_of(first.route)
        if turn.installation.page and first.route
        else turn.installation.page
    )
    return Alert(
        cluster=first.cluster,
        what=to_plain_text(first.headline.removesuffix("."), MAX_ALERT_LENGTH),
        checkpoint=describe_checkpoint(head, turn.today, turn.t).striptags(),
        link=link,
        also=_join_further_lines(ranked, turn.t),
        route=first.route,
        action=first.action,
        meetings=tuple(meetings),
    )


def _join_further_lines(excerpts: Sequence[_Excerpt], t: Translator) -> str:
    first, *others = excerpts
    further = []
    for other in others:
        headline = other.headline
        if other.cluster not in ("", first.cluster):
            headline = f"{other.cluster}: {headline}"
        if headline != first.headline:
            further.append(" ".join(map(_end_sentence, (f"• {headline}", *other.lines))))

    lines = list(dict.fromkeys((*first.lines, *further)))
    if more := len(lines[MAX_LINES:]):
        lines[MAX_LINES:] = [t.n("And %(count)s more thing.", "And %(count)s more things.", more)]
    return "\n".join(to_plain_text(_end_sentence(line), MAX_ALERT_LENGTH) for line in lines)


def _load_meetings(turn: Turn, letters: Letters, told: Collection[str]) -> dict[int, Meeting]:
    ids = {int(params["meeting"]) for _, params in letters if params.get("meeting")}
    ids |= {int(match[1]) for key in told if (match := _MEETING_KEY.search(key))}
    meetings = (turn.session.get(Meeting, meeting_id) for meeting_id in sorted(ids))
    clusters = {seat.cluster_id for seat in turn.person.everywhere} if turn.person else ()
    return {row.id: row for row in meetings if row and row.cluster_id in clusters}


def _cut_letter(
    turn: Turn, kind: str, params: Mapping[str, Any], meetings: Mapping[int, Meeting]
) -> _Excerpt | None:
    names = {row.title: format_meeting_kind(row.kind, turn.t) for row in meetings.values()}
    # Somebody who works in Zalo reads her unit's name there anyway.
    units = {name: name if turn.by_zalo else turn.t("Your unit") for name in _list_own_units(turn)}
    t = PublicTranslator.wrap(turn.t, names | units)
    letter = rewrite_sent_letter(replace(turn, t=t), kind, params)
    if letter is None:
        return None
    layout = letter.layout or Layout("", body=letter.text)
    if letter.letter.matter:
        layout = replace(layout, body="", entries=())
    if layout.details and not turn.by_zalo:  # a mail has no further message to hold them
        layout = replace(layout, footnote=join_lines(layout.details.text, layout.footnote))
    public = dict.fromkeys(_list_lines(layout, t, _list_seat_names(turn)))
    lines = [line for line in public if not t.mentions_person(line)]
    dates = list(filter(t.has_date, lines))
    matter = _strip(letter.letter.matter) or _keep_public(layout.title, t) or next(iter(lines), "")
    meeting = meetings.get(params.get("meeting", 0))
    if meeting and meeting.place and dates:
        lines.append(turn.t("Venue: %(place)s", place=meeting.place).striptags())
    context = _strip(names[meeting.title]) if meeting else _name_context(letter, t)
    headline = (matter or _strip(t(find_letter_subject(kind)))).rstrip(".:")
    if context not in headline:
        headline = f"{headline} · {context}"
    if dates and not t.has_date(headline):
        headline = f"{_end_sentence(headline)} {_strip(dates[0])}"
    return _Excerpt(
        headline,
        [line for line in lines if line.strip("•. ") not in headline],
        *_name_action(letter, headline, t),
        _name_cluster(turn, _list_clusters(turn, letter, params)),
        _rank_letter(kind, params, letter, has_date=bool(dates)),
    )


def _list_own_units(turn: Turn) -> list[str]:
    seats = turn.person.everywhere if turn.person else ()
    units = map_unit_names(
        turn.session, [seat.unit_id for seat in seats if seat.unit_id], turn.today
    )
    return [name for names in units.values() for name in names]


def _list_seat_names(turn: Turn) -> list[str]:
    """List the names that tell a reader's seats apart, as far as the channel may carry them."""
    seats = turn.person.everywhere if turn.person else ()
    if len(seats) <= 1:
        return []

    clusters = [seat.cluster_name for seat in seats]
    return [*clusters, *_list_own_units(turn)] if turn.by_zalo else clusters


def _rank_letter(
    kind: str, params: Mapping[str, Any], letter: Screen, *, has_date: bool
) -> tuple[int, ...]:
    # A letter that only edited a message must not hide a new one.
    is_edit = "alerted_at" in params
    return (
        is_edit,
        (*_WARNINGS, kind).index(kind),
        not (letter.letter.tells or letter.letter.duty),
        not has_date,
    )


def _name_action(letter: Screen, headline: str, t: PublicTranslator) -> tuple[str, str]:
    """Return the main action's label and route; without one, the letter is read on the page."""
    link = find_letter_link(letter)
    if link is None or link.style != "primary":
        return "", ""
    label = _keep_public(link.full_label or link.label, t)
    return "" if label in headline else label, link.to


def _name_context(letter: Screen, t: PublicTranslator) -> str:
    """Return what a letter's context says besides names, and how its duty stands."""
    if letter.layout is None or letter.letter.matter:
        return ""
    status = letter.layout.status if letter.letter.tells else None
    lines = (*escape(letter.layout.context).splitlines(), status.label if status else "")
    parts = (part for line in lines for part in _keep_public(line, t).split(" · "))
    return " · ".join(part for part in parts if part and part not in t.altered)


def _list_lines(layout: Layout, t: PublicTranslator, seat_names: Collection[str]) -> Iterator[str]:
    """Yield the whole sentences of a letter's body, and every line with a date."""
    for line in (layout.due, *escape(layout.body).splitlines()):
        text = _keep_public(line, t)
        if text.endswith(".") or (t.has_date(text) and not text.endswith(":")):
            yield text
    for entry in layout.entries:
        label = _keep_public(entry.label, t)
        text = _keep_public(entry.to_text(), t, seat_names)
        if label and t.has_date(text) and not t.has_date(label):
            yield f"• {text}" if entry.note else text
        elif entry.warns and label and entry.heading:
            yield f"• {_keep_public(entry.heading, t)}"
    if t.has_date(layout.footnote):  # then it states terms, such as the cost of being late
        yield from filter(None, (_keep_public(x, t) for x in escape(layout.footnote).splitlines()))


def _keep_public(line: str, t: PublicTranslator, names: Collection[str] = ()) -> str:
    """Return the public parts of a line, and those that are one of `names`, as plain text."""
    parts = escape(line).striptags().split(" · ")
    kept = (part for part in parts if part in names or t.is_public(part))
    return " · ".join(filter(None, map(_strip, kept)))


def _strip(text: str) -> str:
    """Remove markup, and the signs before the first word."""
    return re.sub(r"^\W+", "", escape(text).striptags())


def _end_sentence(text: str) -> str:
    return text if text.endswith((".", "…", "?")) else f"{text}."


def _list_clusters(turn: Turn, letter: Screen, params: Mapping[str, Any]) -> list[int]:
    """List those of the reader's clusters that a letter may be about."""
    if letter.letter.tells:
        return [int(letter.letter.tells[0][0].partition("/")[0])]
    if "cluster" in params:
        return [params["cluster"]]
    seats = turn.person.everywhere if turn.person else ()
    return [seat.cluster_id for seat in seats if escape(seat.cluster_name) in letter.text]


def _name_cluster(turn: Turn, clusters: Collection[int]) -> str:
    """Name the cluster concerned; empty if that is implied, or unclear among several."""
    seats = turn.person.everywhere if turn.person else ()
    names = {seat.cluster_name for seat in seats if not clusters or seat.cluster_id in clusters}
    return names.pop() if len(names) == 1 and not find_implied_cluster(turn) else ""
