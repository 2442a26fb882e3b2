"""How far a dossier has got: which papers can be signed, and what has to be done first."""

from collections.abc import Sequence
from dataclasses import dataclass

from models.dossier.queries.dossier import DossierPaperState, DossierState
from models.dossier.queries.dossier_facts import FactDifference
from models.dossier.queries.paper_details import PaperDetails
from models.dossier.rules.dossier import PaperKind
from models.dossier.rules.paper_details import REPORT_TEXTS, PaperDetail
from models.honours.queries.doubtful_honours import DoubtfulHonour
from models.scoring.rules.stages import Stage

STATED = {
    PaperKind.SUBMISSION: (PaperDetail.PLACE, PaperDetail.COUNCIL, PaperDetail.SUBMISSION_NO),
    PaperKind.REPORT: (PaperDetail.PLACE, PaperDetail.REPORT_NO, *REPORT_TEXTS),
    PaperKind.SCORES: (PaperDetail.PLACE,),
    PaperKind.MINUTES: (
        PaperDetail.PLACE,
        PaperDetail.PREPARATORY_NO,
        PaperDetail.PREPARATORY_CONCLUSION,
        PaperDetail.MINUTES_NO,
        PaperDetail.VENUE,
        PaperDetail.CONCLUSION,
    ),
    PaperKind.COUNT: (PaperDetail.PLACE,),
    PaperKind.PROPOSALS: (PaperDetail.SUBMISSION_NO,),
}
"""The details that each paper states. They name its gaps; whether it has any, its wording says."""
COUNTERSIGNED = (PaperKind.SCORES, PaperKind.MINUTES, PaperKind.COUNT, PaperKind.PROPOSALS)
"""The papers that the secretary signs too. Without a secretary, the head signs them alone."""


@dataclass(frozen=True, slots=True)
class PaperCheck:
    """A paper as it would be enclosed now."""

    paper: DossierPaperState
    is_final: bool
    """What it reports is settled: the table is agreed, the meeting closed, the count numbered."""
    gaps: int | None
    """Its dotted places; None if they were not counted, as in a paper of an earlier version."""

    @property
    def is_ready(self) -> bool:
        """Whether nothing is left to do before it is signed."""
        return bool(self.paper.sha256) or (self.is_final and not self.gaps)


@dataclass(frozen=True, slots=True, kw_only=True)
class DossierProgress:
    """The dossier as its head sees it before she sends it, or its correction."""

    dossier: DossierState
    checks: tuple[PaperCheck, ...]
    details: PaperDetails
    proposals: int
    stage: Stage | None
    """Of the year-end period; None if it was never opened."""
    needs_new_vote: bool
    """The table was changed after the vote on it."""
    may_open_scoring: bool
    is_closing_year: bool
    """A year-end conference that began today would be this dossier's."""
    is_downloaded: bool
    open_session: int | None
    """A session whose count minutes wait for a vote that is still open."""
    bare_decrees: tuple[str, ...]
    """The numbers of the decrees that the submission cites without their subject."""
    differences: Sequence[FactDifference]
    """Where the edition that was sent last is no longer true."""
    doubtful_honours: Sequence[DoubtfulHonour] = ()
    open_revote: int | None
    """A vote that is being held again, on the score table or on another result of the year."""
    write_up_route: str
    """The screen of a write-up's correction that is not confirmed yet; empty for none."""
    naming_route: str
    """The screen on which the signer's name is given, while it is only a placeholder."""

    def check(self, kind: PaperKind) -> PaperCheck:
        """Return the check of one paper."""
        return next(check for check in self.checks if check.paper.kind is kind)

    def list_lacking(self, kind: PaperKind) -> list[PaperDetail]:
        """Return the unknown details that the paper would state."""
        return [detail for detail in self.details.lacking if detail in STATED[kind]]

    @property
    def unfinished(self) -> list[PaperCheck]:
        """The papers that are absent, unsettled or dotted."""
        return [check for check in self.checks if not check.is_ready]

    @property
    def to_ask(self) -> list[PaperDetail]:
        """The details not asked for yet, except those of papers that the head wrote herself."""
        drafts = [check.paper.kind for check in self.checks if not check.paper.sha256]
        stated = {detail for kind in drafts for detail in STATED[kind]}
        if any(kind in COUNTERSIGNED for kind in drafts):
            stated.add(PaperDetail.SECRETARY)
        return [detail for detail in self.details.unasked if detail in stated]

    @property
    def late_units(self) -> int:
        """How many units owe their report; they cannot hand it in once the dossier is sent."""
        return self.dossier.get_paper(PaperKind.REPORT).missing
