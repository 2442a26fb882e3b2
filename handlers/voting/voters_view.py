"""Sentences about changed voters and proxies, for notices and minutes."""

from collections import defaultdict
from collections.abc import Sequence
from dataclasses import replace
from datetime import date

from markupsafe import Markup

from handlers.i18n import Translator
from handlers.screen import Screen, blocks, lines, to_plain_text
from models.voting.rules.voters import VoterNote

_ROOM = 300
"""Characters of one sentence in a message; the minutes have it whole."""


def describe_voters(notes: Sequence[VoterNote], t: Translator) -> list[Markup]:
    """Name the units that share a voter, have a new one, or vote by proxy."""
    shared = defaultdict[str, list[str]](list)
    for each in notes:
        if each.shares_with:
            shared[each.shares_with].append(each.name)
    changed = [
        f"{each.name} ({t.date(date.fromisoformat(each.changed_on))})"
        for each in notes
        if each.changed_on
    ]
    proxies = [each.name for each in notes if each.proxy]
    said = [t("One person votes for %(units)s.", units=t.joined(each)) for each in shared.values()]
    if changed:
        said.append(t("The voter has changed lately: %(units)s.", units=t.joined(changed)))
    if proxies:
        said.append(t("Voting by a registered proxy: %(units)s.", units=t.joined(proxies)))
    if late := [each.name for each in notes if each.late]:
        said.append(t("Joined while the vote was open: %(units)s.", units=t.joined(late)))
    return said


def list_voter_lines(notes: Sequence[VoterNote], t: Translator) -> Markup:
    """Word the notes for a message."""
    return lines(*(f"👤 {to_plain_text(each, _ROOM)}" for each in describe_voters(notes, t)))


def add_voter_lines(notice: Screen, notes: Sequence[VoterNote], t: Translator) -> Screen:
    """Put the notes below a notice."""
    return replace(notice, text=blocks(notice.text, list_voter_lines(notes, t)))
