"""Take an erased person's name out of the screens that are stored for other people."""

import re
from collections.abc import Callable, Collection
from functools import partial
from typing import Any

from markupsafe import escape
from sqlmodel import Session, col, or_, select

from models.people.tables import Account, Cluster, Mandate, Person, UnitName
from models.shared.messaging_tables import Card, Letter, PageLetter


def replace_in_screens(session: Session, person_id: int, name: str, called: str) -> None:
    """Replace a name in the cards and letters of everybody in the person's clusters.

    A colleague's or a unit's name that contains it stays whole.
    """
    clusters = select(Mandate.cluster_id).where(Mandate.person_id == person_id)
    colleagues = select(Mandate.person_id).where(
        col(Mandate.cluster_id).in_(clusters), Mandate.person_id != person_id
    )
    other_names = {
        *session.exec(select(Person.name).where(col(Person.id).in_(colleagues))),
        *session.exec(select(UnitName.name)),
        *session.exec(select(UnitName.short_name)),
    }
    rename = _make_renamer(name, called, other_names)

    chats = select(Account.user_id).where(col(Account.person_id).in_(colleagues))
    groups = select(Cluster.group_chat_id).where(col(Cluster.id).in_(clusters))
    cards = (
        select(Card).where(col(Card.chat_id).in_(chats.union(groups))).order_by(col(Card.chat_id))
    )
    for card in session.exec(cards.with_for_update()).all():
        card.screen = _map_texts(card.screen, rename)
    for shown in session.exec(select(PageLetter).where(col(PageLetter.chat_id).in_(chats))).all():
        shown.screen = _map_texts(shown.screen, rename)

    is_theirs = or_(col(Letter.person_id).in_(colleagues), col(Letter.cluster_id).in_(clusters))
    for letter in session.exec(select(Letter).where(is_theirs)).all():
        # Longer parameters are what others have written, such as their own reminders.
        letter.params = _map_texts(letter.params, lambda text: called if text == name else text)
        letter.tells = _map_texts(letter.tells, rename)


def _make_renamer(name: str, called: str, other_names: Collection[str]) -> Callable[[str], str]:
    """Return a function that replaces a whole name in plain text or HTML.

    A name of one word is kept where another word follows, except after “đ/c”: “Đồng” also begins
    “Đồng ý”.
    """
    replacements = {name: called} | {other: other for other in other_names if name in other}
    replacements |= {str(escape(old)): str(escape(new)) for old, new in replacements.items()}
    longest_first = sorted(replacements, key=len, reverse=True)
    names = "|".join(map(_write_pattern, longest_first))
    pattern = re.compile(rf"(?<!\w)(?:{names})(?!\w)")
    return partial(pattern.sub, lambda match: replacements[match[0]])


def _write_pattern(name: str) -> str:
    escaped = re.escape(name)
    return escaped if " " in name else rf"(?<=đ/c ){escaped}|{escaped}(?! \w)"


def _map_texts(value: Any, change: Callable[[str], str]) -> Any:
    """Apply a function to every text in a JSON value."""
    if isinstance(value, str):
        return change(value)
    if isinstance(value, list):
        return [_map_texts(element, change) for element in value]
    if isinstance(value, dict):
        return {key: _map_texts(element, change) for key, element in value.items()}
    return value
