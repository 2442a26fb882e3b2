"""Sentences about changed voters and proxies, for notices and minutes."""

from collections import defaultdict
from collections.abc import Sequence
from datetime import date

from markupsafe import Markup

from handlers.i18n import Translator
from handlers.screen import Screen, join_lines, to_plain_text
from handlers.voting.words import extend_letter
from models.voting.rules.voters import VoterNote

_ROOM = 300
"""Characters of one sentence in a message; the minutes have it in full."""


def describe_voter_exceptions(notes: Sequence[VoterNote], t: Translator) -> list[Markup]:
    """Name the units that share a voter, have a new one, or vote by proxy."""
    shared = defaultdict[str, list[str]](list)
    for note in notes:
        if note.shares_with:
            shared[note.shares_with].append(note.name)
    changed = [
        f"{note.name} ({t.date(date.fromisoformat(note.changed_on))})"
        for note in notes
        if note.changed_on
    ]
    proxies = [note.name for note in notes if note.proxy]
    sentences = [
        t("One person votes for %(units)s.", units=t.joined(units)) for units in shared.values()
    ]
    if changed:
        sentences.append(t("The voter has changed lately: %(units)s.", units=t.joined(changed)))
    if proxies:
        sentences.append(t("Voting by a registered proxy: %(units)s.", units=t.joined(proxies)))
    if late := [note.name for note in notes if note.late]:
        sentences.append(t("Joined while the vote was open: %(units)s.", units=t.joined(late)))
    return sentences


def list_voter_lines(notes: Sequence[VoterNote], t: Translator) -> Markup:
    """Format the notes about voters for a message."""
    return join_lines(
        *(
            f"👤 {to_plain_text(sentence, _ROOM)}"
            for sentence in describe_voter_exceptions(notes, t)
        )
    )


def add_voter_lines(notice: Screen, notes: Sequence[VoterNote], t: Translator) -> Screen:
    """Put the notes below a notice."""
    return extend_letter(notice, footnote=list_voter_lines(notes, t))
