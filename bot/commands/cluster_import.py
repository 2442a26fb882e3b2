"""The work of `thidua cluster import`: apply cluster files, asking about what is ambiguous."""

import sys
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace
from datetime import date, datetime
from functools import partial
from pathlib import Path
from typing import Any

import typer
from markupsafe import Markup

from bot.commands.cluster_import_preview import (
    advise_removal,
    describe_added_units,
    describe_known_unit,
    describe_left_out_unit,
    describe_people,
    format_seat,
)
from bot.commands.terminal import err, get_translator, print_line
from bot.database import Database
from bot.files.import_export import (
    count_members,
    find_stored_roster,
    import_cluster,
    list_renamed_or_shared_units,
    read_cluster,
)
from bot.files.roster_year import find_beginning, fit_defaults
from bot.system.refusals import FaultyFileError
from handlers.toolkit.i18n import Translator
from models.admin.rules.roster_defaults import RosterDefaults
from models.people.actions.roster_people import preview_people_changes
from models.people.actions.roster_units import KnownUnit, list_units_left_out, refuse_outdated
from models.people.queries.roster import list_unjoined_codes
from models.people.rules.beginning import (
    Beginning,
)
from models.people.rules.roster import read_roster
from models.people.rules.roster_people import PeopleChanges
from models.shared.dates import get_local_date

Data = dict[str, Any]


@dataclass(frozen=True, slots=True)
class Take:
    """An import of cluster files, with its options.

    `yes` skips the confirmation, and `check` only prints the changes. `same_people` treats slightly
    changed names as corrections. `same_units` treats a code that two clusters use as one unit.
    """

    yes: bool
    check: bool
    same_people: bool
    same_units: bool

    def import_files(self, database: Database, read: Sequence[Data], now: datetime) -> None:
        """Import each cluster, first printing who joins, moves and leaves."""
        for data in read:
            database.read(partial(refuse_outdated, roster=read_roster(data)))
        refused = ask_about_shared_units(database, read, sure=self.same_units, look=self.check)
        t = get_translator()
        today = get_local_date(now)
        for data in read:
            code = data["cluster"]["code"]
            roster = read_roster(data)
            look = partial(preview_people_changes, roster=roster, now=now)
            changes = database.read(look)
            same = self.same_people or (not self.check and ask_if_names_corrected(code, changes, t))
            if same:
                changes = database.read(partial(look, same_people=True))
            _print_units_left_out(database, data, today, t)
            for line in describe_people(changes, t) if changes else ():
                print_line(f"{code}: {line}")
            added = partial(describe_added_units, roster=roster, today=today, t=t)
            for line in database.read(added):
                print_line(f"{code}: {line}")
            if (
                self.check
                or code in refused
                or not (self.yes or _confirm_lost_seats(code, changes, t))
            ):
                print_line(t("%(code)s: nothing changed", code=code))
                continue
            before = database.read(partial(find_beginning, code=code))
            database.do(partial(import_cluster, data=data, now=now, same_people=same))
            beginning = database.read(partial(find_beginning, code=code))
            if beginning and (beginning != before or roster.cluster.first_step):
                print_line(_describe_beginning(code, beginning.narrow_to_day(today), t), to=err)
            count = partial(count_members, code=code, year=roster.cluster.year, today=today)
            members = database.read(count)
            print_line(f"{code}: {members} units")  # for programs to read, so never translated


def _print_units_left_out(database: Database, data: Data, today: date, t: Translator) -> None:
    """Name the members that a file omits, and say on standard error how to remove each."""
    code = data["cluster"]["code"]
    left_out = database.read(partial(list_units_left_out, roster=read_roster(data), today=today))
    stored = database.read(partial(find_stored_roster, data=data)) if left_out else None
    if stored is None:
        return

    entries = {unit["code"]: unit for unit in stored["units"]}
    for unit_code, name in left_out:
        print_line(f"{code}: {describe_left_out_unit(unit_code, name, t)}")
        print_line(f"{code}: {advise_removal(entries[unit_code], t)}", to=err)


def _describe_beginning(code: str, beginning: Beginning, t: Translator) -> str:
    line = t(
        "%(code)s: begins with “%(beginning)s”. A roster chooses this by next (start or review) "
        "and year_kind (calendar or school).",
        code=code,
        beginning=beginning.describe(t),
    )
    return line.unescape()


def read_again_if_stored(
    database: Database, path: Path, data: Data, t: Translator, defaults: RosterDefaults
) -> Data:
    """Return a file's roster; for a cluster that exists, stored values replace the defaults."""
    defaults = database.read(partial(fit_defaults, entry=data["cluster"], defaults=defaults))
    if defaults.today is None and defaults.year != data["cluster"]["year"]:
        data = read_cluster(path, t, defaults)

    stored = database.read(partial(find_stored_roster, data=data))
    if stored is None:
        return data
    unjoined = database.read(partial(list_unjoined_codes, cluster_code=data["cluster"]["code"]))
    return read_cluster(path, t, replace(defaults, stored=stored, unjoined_codes=unjoined))


def _ask_yes_or_no(question: Markup) -> bool:
    return typer.confirm(str(question.unescape()))


def _confirm_lost_seats(code: str, changes: PeopleChanges | None, t: Translator) -> bool:
    """Ask for confirmation if somebody would lose a seat. A script is not asked."""
    loses = changes is not None and (changes.ends or changes.moves)
    return (
        not loses
        or not sys.stdin.isatty()
        or _ask_yes_or_no(t("%(code)s: is that right?", code=code))
    )


def ask_about_shared_units(
    database: Database, files: Sequence[Data], *, sure: bool, look: bool
) -> frozenset[str]:
    """Ask about units shared with other clusters; return the clusters not to be imported.

    This keeps a file from renaming another cluster's unit by accident. Nothing is asked with `sure`
    (a shared code means one unit) or `look` (a dry run). Raises FaultyFileError, before anything is
    imported, if a rename needs an answer and there is no terminal.
    """
    t = get_translator()
    wrong = []
    answers: dict[tuple[str, str], bool] = {}
    refused = set[str]()
    for code, unit in _list_known_units(database, files):
        print_line(f"{code}: {describe_known_unit(unit, t)}")
        if not unit.elsewhere or sure or look:
            continue
        about = (unit.code, unit.name)
        if sys.stdin.isatty():
            if about not in answers:
                answers[about] = _ask_yes_or_no(
                    t("%(code)s: is that one and the same unit?", code=code)
                )
            if not answers[about]:
                print_line(t("%(code)s: give the unit another code in this file.", code=code))
                refused.add(code)
        elif unit.is_renamed:
            fault = t(
                "%(code)s: %(unit)s: give the unit another code, or say --same-units if it is the "
                "same one as in %(others)s under a new name",
                code=code,
                unit=unit.code,
                others=", ".join(unit.elsewhere),
            )
            wrong.append(str(fault.unescape()))
    if wrong:
        raise FaultyFileError(wrong)
    return frozenset(refused)


def _list_known_units(database: Database, files: Sequence[Data]) -> Iterator[tuple[str, KnownUnit]]:
    """Yield each unit known from the database or an earlier file, with its cluster's code."""
    before: dict[str, tuple[str, str]] = {}
    for data in files:
        cluster = data["cluster"]["code"]
        stored = database.read(partial(list_renamed_or_shared_units, data=data))
        yield from ((cluster, unit) for unit in stored)
        for unit in data["units"]:
            code = unit["code"]
            name = unit["name"]
            first, called = before.setdefault(code, (cluster, name))
            if first != cluster and code not in {unit.code for unit in stored}:
                yield cluster, KnownUnit(code, name, called, (first,))


def ask_if_names_corrected(code: str, changes: PeopleChanges | None, t: Translator) -> bool:
    """Ask whether slightly changed names are corrections. Without a terminal, return False."""
    if changes is None or not changes.alike or not sys.stdin.isatty():
        return False
    for entry, held in changes.alike:
        print_line(f"{code}: {held.name} → {format_seat(entry, t)}")
    return _ask_yes_or_no(
        t(
            "%(code)s: are these the same people, with their names corrected? Otherwise others "
            "take over",
            code=code,
        )
    )
