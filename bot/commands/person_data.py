"""The work of `thidua person`: show, export or delete a person's data."""

import sys
from dataclasses import dataclass
from datetime import datetime
from functools import partial
from pathlib import Path

import typer
from markupsafe import Markup

from bot.commands.terminal import get_translator, print_line
from bot.database import Database
from handlers.home.account.data_export_view import describe_person, describe_retained_data
from models.personal_data import PersonalData, erase_person, find_people_by_name, load_personal_data

SHOWN_AT_MOST = 20
"""How many people who match one name are listed."""


@dataclass(frozen=True, slots=True)
class PersonRequest:
    """The operator's requests about one person, named by part of a name or by `#NUMBER`."""

    database: Database
    now: datetime

    def tell(self, name: str, messages: int) -> None:
        """Print the person's details and messages; if several match, omit the messages."""
        dossiers = self._load_matches(name, brief=True)
        t = get_translator()
        for dossier in dossiers:
            for line in describe_person(
                dossier, self.now, t, messages if len(dossiers) == 1 else 0
            ):
                print_line(line.unescape())
        if len(dossiers) > 1:
            print_line(
                t(
                    "Several people are called so: name one by its number, such as #%(id)s.",
                    id=dossiers[0].person_id,
                )
            )

    def write(self, name: str, path: Path) -> None:
        """Export the person's data to a new workbook that only the file's owner can read."""
        from handlers.home.account.data_export_workbook import (
            build_personal_workbook,  # loads slowly
        )

        one = self._load_only_match(name)
        t = get_translator()
        with path.open("xb") as file:
            path.chmod(0o600)
            file.write(build_personal_workbook(one, self.now, t))
        print_line(t("%(path)s: written", path=path))

    def forget(self, name: str, *, yes: bool) -> None:
        """Print what must be retained, ask for confirmation, and delete the rest."""
        one = self._load_only_match(name)
        t = get_translator()
        print_line(Markup("{}  #{}").format(one.name, one.person_id).unescape())
        print_line(describe_retained_data(one, t).unescape())
        if not yes and not (
            sys.stdin.isatty() and typer.confirm(str(t("Delete the rest for good?")))
        ):
            print_line(t("Nothing was deleted; --yes deletes without asking."))
            return
        called = str(t("Former representative"))
        self.database.do(
            partial(erase_person, person_id=one.person_id, called=called, now=self.now)
        )
        print_line(
            t("Deleted. Please take the name out of the cluster's file, too, if it stands there.")
        )
        if not self.database.purge_deleted():
            print_line(
                t(
                    "The database file is busy or its disk is full, so it may hold traces. Please "
                    "repeat this command later for #%(id)s.",
                    id=one.person_id,
                )
            )

    def _load_only_match(self, name: str) -> PersonalData:
        dossiers = self._load_matches(name)
        if len(dossiers) > 1:
            t = get_translator()
            known = ", ".join(f"#{dossier.person_id} {dossier.name}" for dossier in dossiers)
            raise LookupError(str(t("Several people are called so: %(known)s", known=known)))
        return dossiers[0]

    def _load_matches(self, name: str, *, brief: bool = False) -> list[PersonalData]:
        ids = self.database.read(partial(find_people_by_name, words=name))[:SHOWN_AT_MOST]
        look = partial(load_personal_data, now=self.now, brief=brief)
        dossiers = [self.database.read(partial(look, person_id=person_id)) for person_id in ids]
        if not dossiers:
            t = get_translator()
            raise LookupError(str(t("Nobody is called %(name)s.", name=name)))
        return dossiers
