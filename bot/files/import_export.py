"""Imports and exports clusters and criteria tables; each fault names its line or cell."""

import re
from collections.abc import Callable, Iterator, Mapping
from contextlib import contextmanager
from dataclasses import dataclass, replace
from datetime import date, datetime
from functools import partial
from pathlib import Path
from typing import Any

import yaml
from sqlmodel import Session, select

from bot.files.cluster_lookup import load_cluster_by_code
from bot.files.criteria_conversion import Ask, ClosingYear, convert_own_table
from bot.files.inspection import TEXT_SUFFIXES, inspect_upload
from bot.files.roster_year import apply_beginning, find_present_year
from bot.files.worker_pool import Workers
from bot.files.yaml_file import load_yaml
from bot.system.refusals import FaultyFileError
from handlers.criteria.criteria_workbook import read_criteria_workbook
from handlers.criteria.faults_view import describe_cell_fault, describe_fault
from handlers.criteria.table_file_reader import is_in_senders_layout
from handlers.documents.list_workbook.grids import MOST_BYTES
from handlers.documents.list_workbook.reading import WorkbookDocument
from handlers.documents.text_files import decode_text
from handlers.documents.unsupported_formats import is_legacy_office_file, refuse_other_kinds
from handlers.people.representatives_view import make_placeholder_name
from handlers.people.roster_workbook import read_roster_workbook
from handlers.toolkit.i18n import Translator, translator
from models.admin.queries.clusters import find_year
from models.admin.rules.roster_defaults import RosterDefaults, complete_roster
from models.criteria.actions import add_version, adopt_version
from models.criteria.queries import (
    find_dropped_by_adoption,
    find_newest_version,
    load_current_criteria,
    load_latest_content,
    read_table_document,
)
from models.criteria.refusals import NoCriteria
from models.criteria.rules.assignments import Unmatched
from models.criteria.rules.numbering import assign_unique_codes
from models.criteria.rules.validation import check_table
from models.criteria.tables import CriteriaSet, SetState
from models.people.actions.roster import take_roster
from models.people.actions.roster_units import KnownUnit, list_known_units
from models.people.queries.members import list_member_units
from models.people.queries.roster import build_roster
from models.people.rules.roster import read_roster
from models.people.rules.roster_check import check_roster
from models.people.tables import Cluster
from models.scoring.actions.membership import align_sheets
from models.shared.document_validation import Fault
from models.shared.refusals import FileTooLarge, Refusal
from models.shared.years import YearKind
from models.voting.queries.units.membership import keep_open_rolls

SAMPLES = Path(__file__).parent.parent / "samples"
CRITERIA_SAMPLE = SAMPLES / "criteria" / "co-quan-trung-uong.yaml"
CLUSTER_SAMPLE = SAMPLES / "clusters" / "cum-10-thanh-hoa.yaml"
WORKBOOK = ".xlsx"
DOCUMENTS = (".yaml", ".yml", WORKBOOK)
_OWN_TABLES = (".docx", ".doc", ".xls", ".pdf", ".jpg", ".jpeg", ".png", ".webp", ".heic")
_YAML_KEY = re.compile(r"title_vi\W?:")
"""Every criteria table in YAML has it; Notepad may have added “.txt” to the file's name."""
_ZIP = b"PK"
"""The signature of a ZIP archive, and so of .docx and .xlsx files."""
NOTHING: Mapping[str, Any] = {}
Check = Callable[[Any], list[Fault]]


@dataclass(frozen=True, slots=True)
class Taken:
    """The result of an import: the cluster's code and the number of units in its file."""

    code: str
    units: int


def expand_document_paths(paths: list[Path]) -> list[Path]:
    """Expand folders into the documents that they hold. Raises OSError if one holds none."""
    documents: list[Path] = []
    for path in paths:
        inside = sorted(filter(_is_document, path.iterdir())) if path.is_dir() else [path]
        if not inside:
            kinds = ", ".join(DOCUMENTS)
            raise FileNotFoundError(f"There is no file to import in {path}: it holds no {kinds}")
        documents += inside
    return documents


def _is_document(path: Path) -> bool:
    """Tell whether a file can be imported, skipping Office's lock files ("~$name.xlsx")."""
    return path.suffix.lower() in DOCUMENTS and not path.name.startswith("~$")


def is_workbook(path: Path) -> bool:
    """Tell whether a file's name marks it as an Excel workbook."""
    return path.suffix.lower() == WORKBOOK


def read_cluster(
    path: Path, t: Translator, defaults: RosterDefaults | None = None
) -> dict[str, Any]:
    """Read and validate a cluster's roster. Raises FaultyFileError.

    With `defaults`, a roster may leave out all but the cluster's name, its units and its head.
    """
    with _name_file_in_refusals(path, t):
        content = _read_limited(path)
        refuse_other_kinds(content)
    if content.startswith(_ZIP) and not is_workbook(path):
        words = t(
            "A list in Word cannot be read. Please make a workbook with “thidua cluster template "
            "list.xlsx”, copy the rows into it, and import that."
        )
        raise FaultyFileError([f"{path}: {words}"])

    complete = partial(_complete_if_needed, defaults=defaults)
    if is_workbook(path):
        return _load_from_workbook(path, read_roster_workbook, check_roster, t, complete)
    return _load_from_yaml(path, check_roster, t, complete)


def _complete_if_needed(data: Any, defaults: RosterDefaults | None) -> Any:
    """Complete a roster, unless it is complete: then what it leaves out is meant to be empty."""
    if defaults is None or not isinstance(data, Mapping) or not check_roster(data):
        return data
    return complete_roster(data, defaults)


def make_roster_defaults(t: Translator, today: date) -> RosterDefaults:
    """Return the values that the set-up pages would give a new cluster."""
    council = t("Emulation and Commendation Council").striptags()
    year = YearKind.CALENDAR.get_year(today)
    return RosterDefaults(
        year=year,
        language=t.locale,
        council=council,
        name_representative=partial(make_placeholder_name, t=t),
        today=today,
    )


def find_stored_roster(session: Session, data: Mapping[str, Any]) -> dict[str, Any] | None:
    """Return what is stored of a roster's cluster and year; None for a new cluster."""
    code = data["cluster"]["code"]
    cluster = session.exec(select(Cluster).where(Cluster.code == code)).first()
    return None if cluster is None else build_roster(session, cluster, data["cluster"]["year"])


def read_criteria(
    path: Path,
    t: Translator,
    today: date | None = None,
    before: Mapping[str, Any] = NOTHING,
    ask: Ask | None = None,
    year: int | None = None,
    closing: ClosingYear | None = None,
) -> dict[str, Any]:
    """Read and validate a criteria table. Raises FaultyFileError, UnsettledError.

    If `today` is given, a table in the cluster's own layout (Word, Excel, PDF, text) is accepted,
    too: `ask` resolves its ambiguities, and its grades and honours come from the table `before`.
    It is for `year`, or else this year, unless its heading names this year, the next or `closing`.
    """
    with _name_file_in_refusals(path, t):
        content = _read_limited(path)
        if today and (kind := find_own_kind(content, path.suffix.lower())):
            data = convert_own_table(content, kind, t, today, before, ask, path.name, year, closing)
            if faults := check_table(data):
                raise FaultyFileError(
                    [f"{path}: {describe_fault(x, t).striptags()}" for x in faults]
                )
            return data
        refuse_other_kinds(content)
    if is_workbook(path):
        return _load_from_workbook(path, read_criteria_workbook, check_table, t)
    return _load_from_yaml(path, check_table, t, assign_unique_codes)


def read_sample_criteria() -> dict[str, Any]:
    """Return the sample table, for a cluster that has none of its own."""
    return read_criteria(CRITERIA_SAMPLE, translator("vi"))


def _read_limited(path: Path) -> bytes:
    with path.open("rb") as file:
        return file.read(MOST_BYTES + 1)


@contextmanager
def _name_file_in_refusals(path: Path, t: Translator) -> Iterator[None]:
    """Turn a refusal into a FaultyFileError that names the file."""
    try:
        yield
    except Refusal as refusal:
        raise FaultyFileError([f"{path}: {refusal.describe(t).striptags()}"]) from None


def find_own_kind(content: bytes, suffix: str) -> str:
    """Return the kind of a cluster's own table; empty for YAML and for our workbook."""
    if suffix in TEXT_SUFFIXES and not _is_criteria_yaml(content):
        return "txt"
    if suffix == WORKBOOK and not is_legacy_office_file(content):
        return "xlsx" if Workers().run(is_in_senders_layout, content, "xlsx") else ""
    if (
        suffix not in _OWN_TABLES
        and not is_legacy_office_file(content)
        and not content.startswith(b"%PDF")
    ):
        return ""
    if len(content) > MOST_BYTES:
        raise FileTooLarge(MOST_BYTES >> 20)
    return Workers().run(inspect_upload, "", content, "").kind


def _is_criteria_yaml(content: bytes) -> bool:
    decoded = decode_text(content)
    return decoded is not None and _YAML_KEY.search(decoded.text) is not None


def _load_from_yaml(
    path: Path, check: Check, t: Translator, ready: Callable[[Any], Any] = lambda data: data
) -> dict[str, Any]:
    """Load a YAML file, transform its data with `ready`, and validate it with `check`."""
    document = load_yaml(path)
    data = ready(document.data)
    faults = list(document.faults) or check(data)
    if faults:
        raise FaultyFileError(
            [
                f"{path}:{document.find_line(fault.path)}: {describe_fault(fault, t).striptags()}"
                for fault in faults
            ]
        )
    return dict(data)


def _load_from_workbook(
    path: Path,
    read: Callable[[bytes], WorkbookDocument],
    check: Check,
    t: Translator,
    ready: Callable[[Any], Any] = lambda data: data,
) -> dict[str, Any]:
    """Read a workbook, transform its data with `ready`, and validate it with `check`."""
    document = read(_read_limited(path))
    document = replace(document, data=ready(document.data))
    faults = document.list_faults(check)
    if faults:
        lines = [
            describe_cell_fault(document.find_line(fault.path), fault, t).striptags()
            for fault in faults
        ]
        raise FaultyFileError([f"{path}: {line}" for line in lines])
    return dict(document.data)


def list_renamed_or_shared_units(session: Session, data: dict[str, Any]) -> tuple[KnownUnit, ...]:
    """List the units that an import would rename, or that another cluster also has."""
    return list_known_units(session, read_roster(data))


def import_cluster(
    session: Session, data: dict[str, Any], now: datetime, *, same_people: bool = False
) -> Taken:
    """Create or update a cluster from its roster."""
    roster = read_roster(data)
    apply_beginning(session, data["cluster"], now)
    with keep_open_rolls(session, roster.cluster.code, now):
        align_sheets(session, take_roster(session, roster, now, same_people=same_people), now)
    return Taken(roster.cluster.code, len(roster.units))


def count_members(session: Session, code: str, year: int, today: date) -> int:
    """Count a cluster's members on that day of a year which is nearest to today."""
    cluster = load_cluster_by_code(session, code)
    day = min(
        max(today, cluster.year_kind.get_first_day(year)), cluster.year_kind.get_last_day(year)
    )
    return len(list_member_units(session, cluster.id, day))


def import_criteria(
    session: Session, code: str, data: dict[str, Any], now: datetime, *, adopted: bool
) -> CriteriaSet:
    """Add a version of a cluster's table, adopted at once if asked."""
    cluster = load_cluster_by_code(session, code)
    version = add_version(session, cluster.id, data, now)
    return adopt_version(session, version, now) if adopted else version


def load_latest_criteria(session: Session, code: str, year: int) -> Mapping[str, Any]:
    """Return the cluster's table of this or the latest earlier year; empty if there is none."""
    return load_latest_content(session, load_cluster_by_code(session, code).id, year)


def load_closing_year(session: Session, code: str, today: date) -> ClosingYear:
    """Load the year of the cluster's current review, which in January may be last year."""
    year = find_year(session, load_cluster_by_code(session, code).id, today)
    return ClosingYear(year, load_latest_criteria(session, code, year))


def choose_criteria_year(session: Session, code: str, given: int | None, today: date) -> int:
    """Return the year that a `criteria` command was given, or else the one the cluster works on.

    A cluster that is still closing last year means the new one as soon as that has a table.
    """
    if given:
        return given
    cluster_id = load_cluster_by_code(session, code).id
    present = find_present_year(session, cluster_id, today)
    table = select(CriteriaSet.id).filter_by(cluster_id=cluster_id, year=present)
    return present if session.exec(table).first() else find_year(session, cluster_id, today)


def choose_year(session: Session, code: str, given: int | None, today: date) -> int:
    """Return the year that a command was given, or else the cluster's present one."""
    return given or find_present_year(session, load_cluster_by_code(session, code).id, today)


def load_newest_criteria(session: Session, code: str, year: int) -> CriteriaSet:
    """Load the year's newest version. Raises NoCriteria if the year has none."""
    newest = find_newest_version(session, load_cluster_by_code(session, code).id, year)
    if newest is None:
        raise NoCriteria(year)
    return newest


def adopt_criteria(session: Session, set_id: int, now: datetime) -> tuple[CriteriaSet, Unmatched]:
    """Adopt a version; return it, and the items whose assignments it has no place for."""
    version = session.get_one(CriteriaSet, set_id)
    if version.state != SetState.DRAFT:
        return version, Unmatched()
    dropped = find_dropped_by_adoption(session, version)
    return adopt_version(session, version, now), dropped


def export_roster_data(session: Session, code: str, year: int) -> dict[str, Any]:
    """Return the cluster's roster in the format of an import."""
    return build_roster(session, load_cluster_by_code(session, code), year)


def export_criteria_data(session: Session, code: str, year: int) -> dict[str, Any]:
    """Return the year's adopted table. Raises NoCriteria if there is none."""
    cluster = load_cluster_by_code(session, code)
    return dict(read_table_document(load_current_criteria(session, cluster.id, year)))


def to_yaml(data: Mapping[str, Any]) -> bytes:
    """Serialize a document as YAML in UTF-8."""
    text = yaml.safe_dump(dict(data), allow_unicode=True, sort_keys=False, width=100)
    return text.encode()
