"""Describes to the operator what importing a cluster file would change."""

import json
from collections.abc import Iterator, Mapping
from datetime import date
from typing import Any

from sqlmodel import Session, col, select

from handlers.people.units_view import list_newcomer_notes
from handlers.toolkit.i18n import Translator
from models.people.actions.roster_units import KnownUnit
from models.people.rules.roster import PersonEntry, Roster
from models.people.rules.roster_people import DAY, PeopleChanges, StoredMandate
from models.people.tables import Cluster, Membership, Unit
from models.year.queries.affected_periods import list_affected_periods


def describe_people(changes: PeopleChanges, t: Translator) -> Iterator[str]:
    """Yield a line for each person whom the import affects, or whom the file omits."""
    former = {id(entry): held for entry, held in changes.alike}
    for entry, held in changes.corrected:
        yield t(
            "corrected: %(old)s → %(who)s", old=held.called, who=format_seat(entry, t)
        ).unescape()
    for newcomer in changes.comes:
        who = format_seat(newcomer, t)
        if id(newcomer) in former:
            old = former[id(newcomer)].name
            yield t("comes: %(who)s; takes over from %(old)s", who=who, old=old).unescape()
        else:
            yield t("comes: %(who)s", who=who).unescape()
    for entry, _ in changes.returns:
        yield t("comes back: %(who)s", who=format_seat(entry, t)).unescape()
    for entry, held in changes.moves:
        to = {"who": format_seat(held, t), "unit": entry.unit or t("no unit"), "role": entry.role}
        move = (
            t("moves: %(who)s → %(unit)s, %(role)s", **to)
            if entry.unit == held.unit
            else t("moves: %(who)s → %(unit)s, %(role)s; needs a new invitation", **to)
        )
        yield move.unescape()
    last = changes.since - DAY
    for held in changes.ends:
        yield t(
            "ends: %(who)s, last day %(day)s", who=format_seat(held, t), day=t.date(last)
        ).unescape()
    for held in changes.unlisted:
        yield t(
            "not in the file, goes on: %(who)s; to end it, name it there with a last day (to:)",
            who=format_seat(held, t),
        ).unescape()


def format_seat(seat: PersonEntry | StoredMandate, t: Translator) -> str:
    """Format a person's name, unit and role."""
    return f"{seat.name} ({seat.unit or t('no unit')}, {seat.role})"


def describe_left_out_unit(code: str, name: str, t: Translator) -> str:
    """Describe a member unit that the cluster's file omits."""
    line = t(
        "not in the file, stays a member: %(code)s, “%(name)s”; to end it, name it there with a "
        "last day (to:)",
        code=code,
        name=name,
    )
    return str(line.unescape())


def advise_removal(unit: Mapping[str, Any], t: Translator) -> str:
    """Give the roster's line that ends a stored unit's membership on its first day."""
    name = json.dumps(unit["name"], ensure_ascii=False)
    entry = f"- {{code: {unit['code']}, name: {name}, from: {unit['from']}, to: {unit['from']}}}"
    line = t(
        "if it was listed by mistake, import once more with this among the units: %(entry)s",
        entry=entry,
    )
    return str(line.unescape())


def describe_known_unit(unit: KnownUnit, t: Translator) -> str:
    """Describe a known unit that the import renames or shares with another cluster."""
    names = {"code": unit.code, "old": unit.before, "new": unit.name}
    others = ", ".join(unit.elsewhere)
    if not others:
        line = t("renamed: %(code)s, “%(old)s” → “%(new)s”", **names)
    elif unit.is_renamed:
        line = t(
            "a unit of %(others)s, too: %(code)s, “%(old)s” → “%(new)s”; it would be renamed there",
            others=others,
            **names,
        )
    else:
        line = t("a unit of %(others)s, too: %(code)s, “%(new)s”", others=others, **names)
    return str(line.unescape())


def describe_added_units(session: Session, roster: Roster, today: date, t: Translator) -> list[str]:
    """Say which periods will score the units that a file adds to a stored cluster."""
    cluster = session.exec(select(Cluster).filter_by(code=roster.cluster.code)).first()
    if cluster is None:
        return []
    members = select(Unit.code).join(Membership, col(Membership.unit_id) == Unit.id)
    known = set(session.exec(members.where(Membership.cluster_id == cluster.id)))
    t = t.for_years(cluster.year_kind)

    lines: list[str] = []
    for unit in roster.units:
        has_left = unit.to is not None and unit.to < today
        if unit.code not in known and not has_left:
            periods = list_affected_periods(session, cluster.id, unit.start, today)
            notes = list_newcomer_notes(unit.short_name, unit.start, periods, t)
            lines += [note.unescape() for note in notes]
    return lines
