"""Sentences about changed voters and proxies, for notices and minutes."""

from collections import defaultdict
from collections.abc import Sequence
from datetime import date

from markupsafe import Markup

from handlers.toolkit.i18n import Translator
from handlers.toolkit.screen import Screen, join_lines, to_plain_text
from handlers.voting.wording.motion_words import extend_letter
from models.voting.rules.voters import VoterNote

_ROOM = 300
"""Characters of one sentence in a message; the minutes have it in full."""


def describe_voter_exceptions(
    notes: Sequence[VoterNote], t: Translator, *, names_people: bool = False
) -> list[Markup]:
    """Name the units that share a voter, have a new one, or vote by proxy.

    `names_people` is for papers: each proxy is named, with who gave him or her the vote.
    """
    shared = defaultdict[str, list[str]](list)
    for note in notes:
        if note.shares_with:
            shared[note.shares_with].append(note.name)
    changed = [
        f"{note.name} ({t.date(date.fromisoformat(note.changed_on))})"
        for note in notes
        if note.changed_on
    ]
    named = [note for note in notes if names_people and note.proxy_name]
    proxies = [note.name for note in notes if note.proxy and note not in named]
    sentences = [
        t("The same person votes on behalf of %(units)s.", units=t.joined(units))
        for units in shared.values()
    ]
    if changed:
        # Without a PIN nothing shows that whoever uses a new code is the same person.
        units = t.joined(changed)
        sentences.append(t("New voter, or signed in with a new code: %(units)s.", units=units))
    if proxies:
        sentences.append(t("Voting by proxy: %(units)s.", units=t.joined(proxies)))
    sentences += [_describe_proxy(note, t) for note in named]
    if late := [note.name for note in notes if note.late]:
        sentences.append(t("Joined while the vote was open: %(units)s.", units=t.joined(late)))
    return sentences


def _describe_proxy(note: VoterNote, t: Translator) -> Markup:
    params = {"name": note.proxy_name, "unit": note.name}
    if not note.given_by:
        return t("%(name)s voted on behalf of %(unit)s, sent by the unit.", **params)
    return t(
        "%(name)s voted on behalf of %(unit)s, given the vote by %(giver)s.",
        giver=note.given_by,
        **params,
    )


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
