"""The standing body's workbook: every cluster's ranking on one sheet, the honours on another."""

from collections.abc import Iterator, Sequence
from dataclasses import replace

from handlers.documents.list_workbook.layout import NUMBER, ListColumn, Listing
from handlers.documents.list_workbook.writing import Entry, Writer
from handlers.honours.honour_words import describe_state
from handlers.toolkit.i18n import Translator
from models.admin.queries.results import ClusterResult
from models.honours.queries.honours import DECIDED, ProposedHonour
from models.shared.years import find_common_kind


def build_results_workbook(results: Sequence[ClusterResult], year: int, t: Translator) -> bytes:
    """Build the workbook of all clusters' rankings and proposed honours in a year."""
    t = t.for_years(find_common_kind(result.year_kind for result in results))
    results = [_name_other_year(result, year, t) for result in results]

    unit_columns = (
        ListColumn(str(t("Cluster")), "cluster", width=36),
        ListColumn(str(t("Unit")), "unit", width=44),
        ListColumn(str(t("Rank")), "rank", NUMBER, width=10),
    )
    note = ListColumn(str(t("Note")), "note", width=40)
    points = (
        ListColumn(str(t("Points")), "points", NUMBER, width=12),
        ListColumn(str(t("Grade")), "grade", width=34),
        note,
    )
    honours = (
        ListColumn(str(t("Proposed honour")), "honour", width=44),
        ListColumn(str(t("Where it stands")), "state", width=40),
        note,
    )
    guide = str(t("%(year)s, from the score tables that the clusters have agreed", year=year))
    writer = Writer()
    ranked = [entry for result in results for entry in _list_ranks(result, t)]
    writer.list(Listing(str(t("Rankings")), guide, (*unit_columns, *points)), ranked)
    proposed = [entry for result in results for entry in _list_proposals(result, t)]
    writer.list(Listing(str(t("Proposed honours")), guide, (*unit_columns, *honours)), proposed)
    return writer.finish()


def _name_other_year(result: ClusterResult, year: int, t: Translator) -> ClusterResult:
    """Add its year to the name of a cluster whose year is not the workbook's."""
    if result.year_kind is t.year_kind:
        return result
    return replace(result, name=f"{result.name} ({result.year_kind.format_number(year)})")


def _list_ranks(result: ClusterResult, t: Translator) -> Iterator[Entry]:
    if not result.ranking:
        yield {
            "cluster": result.name,
            "grade": str(t("the points are not agreed yet")),
            "note": _describe_return(result, t),
        }
    for row in result.ranking:
        yield {
            "cluster": result.name,
            "unit": row.name,
            "rank": row.rank,
            "points": row.points,
            "grade": t.pick(row.grade.vi, row.grade.en) if row.grade else "",
            "note": _describe_return(result, t),
        }


def _list_proposals(result: ClusterResult, t: Translator) -> Iterator[Entry]:
    for proposal in result.proposals:
        yield {
            "cluster": result.name,
            "unit": proposal.unit_name,
            "rank": proposal.rank,
            "honour": t.pick(proposal.vi, proposal.en),
            "state": _describe_standing(result, proposal, t),
            "note": _describe_return(result, t),
        }


def _describe_standing(result: ClusterResult, proposal: ProposedHonour, t: Translator) -> str:
    """Say where a proposal stands, and what holds it up while it is not decided."""
    remarks = [describe_state(proposal, t)]
    if proposal.state not in DECIDED and not result.ranking:
        remarks.append(t("the points are not agreed yet"))
    return "; ".join(remark.striptags() for remark in remarks)


def _describe_return(result: ClusterResult, t: Translator) -> str:
    if not result.returned_why:
        return ""
    return t("The dossier was returned: %(why)s", why=result.returned_why).unescape()
