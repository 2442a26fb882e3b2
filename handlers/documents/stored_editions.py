"""Store the files of an issued paper, and hand the stored ones out."""

from collections.abc import Iterable
from dataclasses import replace
from datetime import date

from handlers.documents.paper_content import add_footnote, to_paper_text
from handlers.toolkit.i18n import Translator, load_cluster_translator
from handlers.toolkit.screen import File
from handlers.toolkit.turn import Turn
from models.people.tables import Cluster
from models.shared.issued_papers import Edition, add_edition, list_files


def in_cluster_language(turn: Turn, cluster_id: int) -> Turn:
    """Return the turn in the cluster's language: everybody gets the same stored paper."""
    t = load_cluster_translator(turn.session.get_one(Cluster, cluster_id))
    return replace(turn, t=t, about_cluster=cluster_id)


def store_edition(turn: Turn, edition: Edition, files: Iterable[File]) -> None:
    """Store the files as this edition; each page of a redrawn one says that it is."""
    note = turn.t(
        "Redrawn on %(today)s from the data of %(day)s; it may differ from the original.",
        today=turn.t.date(turn.today),
        day=turn.t.date(edition.dated),
    )
    rows = []
    for file in files:
        wording = file.wording
        if wording and edition.redrawn and not file.paper_id:
            wording = add_footnote(wording, to_paper_text(note))
        rows.append((file.name, wording, file.stored))
    add_edition(turn.session, edition, rows, turn.now)


def load_edition(turn: Turn, edition: Edition, suffix: str = "") -> tuple[File, ...]:
    """Return an edition's stored files, or only those with that suffix."""
    return tuple(
        File(row.name, stored=row.sha256, wording=row.wording, paper_id=row.id)
        for row in list_files(turn.session, edition)
        if row.name.endswith(suffix)
    )


def describe_correction(corrects: Edition, t: Translator) -> str:
    """Return the sentence by which an edition names the one before it."""
    sentence = t(
        "Edition %(number)s; it replaces edition %(old)s of %(day)s.",
        number=corrects.number + 1,
        old=corrects.number,
        day=t.date(corrects.dated),
    )
    return to_paper_text(sentence)


def cite_paper(number: str, dated: date, t: Translator) -> str:
    """Cite a paper by its number and date; by the date alone if it was numbered by hand."""
    if not number:
        return to_paper_text(t("dated %(day)s", day=t.date(dated)))
    return to_paper_text(t("numbered %(number)s, dated %(day)s", number=number, day=t.date(dated)))


def format_edition_suffix(year: int, number: int) -> str:
    """Return the end of an edition's file name: “2026”, then “2026-ban-2”."""
    return f"{year}-ban-{number}" if number > 1 else str(year)
