"""The report on the disk space that stored files use."""

import shutil
from collections import defaultdict

from sqlmodel import Session, col, select

from bot.config import Config
from bot.database import Database
from bot.files.store import Store
from bot.settings.installation_folder import find_installation_folder
from handlers.toolkit.i18n import Translator
from models.people.tables import Cluster
from models.schema import list_known_files
from models.scoring.tables import Evidence, Period, Sheet

MEGABYTE = 10**6


def write_disk_report(database: Database, config: Config, t: Translator) -> list[str]:
    """List the size of each cluster's evidence by year, largest first, then the totals."""
    store = Store(config.files_dir)
    sizes = {path.name: path.stat().st_size for path in store.root.glob("??/*")}
    evidence = database.read(_map_evidence)
    known = database.read(list_known_files)
    of = {
        where: sum(sizes.get(file_hash, 0) for file_hash in files)
        for where, files in evidence.items()
    }
    proofs = frozenset[str]().union(*evidence.values())
    lines = [
        t(
            "%(mb)s MB  %(cluster)s, evidence of %(year)s: %(count)s files",
            mb=_format_megabytes(of[where]),
            cluster=where[0],
            year=where[1],
            count=len(evidence[where]),
        )
        for where in sorted(of, key=lambda cluster_year: (-of[cluster_year], cluster_year))
    ]
    papers = [size for name, size in sizes.items() if name in known - proofs]
    stray = [size for name, size in sizes.items() if name not in known]
    free = shutil.disk_usage(store.root if store.root.exists() else find_installation_folder()).free
    most = config.files_most_gb
    return [
        *lines,
        t(
            "%(mb)s MB  other papers: %(count)s files",
            mb=_format_megabytes(sum(papers)),
            count=len(papers),
        ),
        t(
            "%(mb)s MB  belong to nothing: %(count)s files (thidua files sweep)",
            mb=_format_megabytes(sum(stray)),
            count=len(stray),
        ),
        t(
            "%(mb)s MB  all files; allowed are %(most)s; %(free)s MB are free on the disk",
            mb=_format_megabytes(sum(sizes.values())),
            most=f"{most:g} GB" if most else "∞",
            free=_format_megabytes(free),
        ),
    ]


def _map_evidence(session: Session) -> dict[tuple[str, int], set[str]]:
    """Map each cluster code and year to the hashes of its evidence files."""
    query = (
        select(Cluster.code, Period.year, Evidence.sha256)
        .join(Period, col(Period.cluster_id) == Cluster.id)
        .join(Sheet, col(Sheet.period_id) == Period.id)
        .join(Evidence, col(Evidence.sheet_id) == Sheet.id)
        .where(Evidence.sha256 != "", Evidence.url == "")
    )
    hashes = defaultdict[tuple[str, int], set[str]](set)
    for code, year, sha256 in session.exec(query):
        hashes[code, year].add(sha256)
    return hashes


def _format_megabytes(size: int) -> str:
    return f"{size / MEGABYTE:.1f}".rjust(8)
