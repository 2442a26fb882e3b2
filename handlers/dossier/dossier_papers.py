"""The papers of a dossier (*hồ sơ đề nghị khen thưởng*): submission, proposals and contents.

Source of the form: Nghị định 30/2020/NĐ-CP, Phụ lục I and III (tờ trình).
"""

import math
from collections.abc import Sequence
from dataclasses import replace
from datetime import date

from markupsafe import Markup

from handlers.documents.paper.letterhead import (
    BLANK,
    Letterhead,
    format_letterhead,
    format_paper_number,
    list_recipients,
    list_signers,
)
from handlers.documents.paper_content import Column, Official, to_paper_text
from handlers.documents.stored_editions import cite_paper, describe_correction
from handlers.dossier.cluster_report import format_proposal_lines
from handlers.honours.honour_words import cite_vote, name_proposed_honour, name_proposed_unit
from handlers.scoring.papers import score_table_words
from handlers.toolkit.i18n import Translator
from handlers.voting.papers.corrections import explain_withdrawal
from models.honours.queries.honours import HonourCard, ProposedHonour, UnproposedUnit
from models.scoring.queries.score_table.scores import ScoreTable
from models.shared.issued_papers import Edition

CODE = "TTr"
"""The type of a submission in its number: *tờ trình*."""


def build_submission_paper(
    proposals: Sequence[ProposedHonour],
    basis: Sequence[str],
    papers: Sequence[str],
    year: int,
    head: Letterhead,
    t: Translator,
    *,
    replaces: date | None = None,
    replaced_number: str,
    corrections: Sequence[str],
) -> Official:
    """Write the submission: its grounds, who is proposed for what, and the enclosures."""
    subject = to_paper_text(t("On proposals for honours in %(year)s", year=year))
    paper = Official(subject, head.issuer)
    paper.add_letterhead(format_letterhead(head, t))
    paper.set_compact()
    paper.add_title(t("SUBMISSION"), subject)
    paper.add_centred_line(t("To: %(unit)s", unit=head.parent or BLANK * 4))
    paper.add_basis(basis, t)
    paper.say(_state_grounds(proposals, year, head.issuer, t))
    for line in format_proposal_lines(proposals, t):
        paper.say(line)
    if replaces:
        replaced = cite_paper(replaced_number, replaces, t)
        paper.say(t("This submission replaces the one %(cited)s.", cited=replaced))
    if corrections:
        paper.say(t("What is corrected:"))
    for correction in corrections:
        paper.say(f"- {correction}")
    paper.say(t("(Enclosed: %(papers)s.)", papers="; ".join(papers)))
    closing = t("%(cluster)s respectfully submits this for consideration./.", cluster=head.issuer)
    paper.say(closing, before_signing=True)
    copies = [to_paper_text(t("- As above;")), *list_recipients(replace(head, parent=""), t)]
    paper.add_closing(t("Recipients:"), copies, list_signers(head, t)[1])
    return paper


def _state_grounds(
    proposals: Sequence[ProposedHonour], year: int, cluster: str, t: Translator
) -> Markup:
    """Cite voting only if every proposal was voted on."""
    if all(proposal.vote for proposal in proposals):
        return t(
            "Pursuant to the results of scoring, review and voting in %(year)s, "
            "%(cluster)s proposes for honours:",
            year=year,
            cluster=cluster,
        )
    return t(
        "Pursuant to the results of scoring and review in %(year)s, "
        "%(cluster)s proposes for honours:",
        year=year,
        cluster=cluster,
    )


def build_proposals_paper(
    proposals: Sequence[ProposedHonour],
    honours: Sequence[HonourCard],
    table: ScoreTable | None,
    year: int,
    head: Letterhead,
    t: Translator,
) -> Official:
    """Write the list of proposed units, with their honours, ranks, points and votes."""
    subject = to_paper_text(t("Units proposed for honours in %(year)s", year=year))
    points = {row.unit_id: row.final for row in table.rows} if table else {}
    # A proposal keeps the rank of its day, which a corrected score may have moved.
    ranks = {proposal.unit_id: proposal.rank for proposal in proposals}
    ranks |= {row.unit_id: row.rank for row in table.rows} if table else {}
    by_rank = sorted(proposals, key=lambda proposal: ranks[proposal.unit_id] or math.inf)
    paper = Official(subject, head.issuer)
    paper.add_title(t("LIST"), subject)
    enclosed = t("(Enclosed with Submission No. %(number)s)", number=format_paper_number(head))
    paper.add_centred_line(enclosed)
    columns = [
        Column(t("No."), 1.3, centred=True),
        Column(t("Unit"), 4.5),
        Column(t("Proposed for"), 4.4),
        Column(t("Rank"), 1.4, centred=True),
        Column(t("Final points"), 2, centred=True),
        Column(t("Result of the vote"), 2.4, centred=True),
    ]
    rows = [
        [
            str(number),
            name_proposed_unit(proposal, t),
            name_proposed_honour(proposal, t),
            str(ranks[proposal.unit_id] or score_table_words.NONE),
            score_table_words.format_plain_points(points.get(proposal.unit_id), t),
            cite_vote(proposal.vote, t) or score_table_words.NONE,
        ]
        for number, proposal in enumerate(by_rank, start=1)
    ]
    paper.add_table(columns, rows)
    for note in score_table_words.explain_run_offs(table, t) if table else ():
        paper.say(note)
    for departure in score_table_words.list_departures(table, t) if table else ():
        paper.say(departure)
    if left := describe_unproposed_units(proposals, honours, t):
        paper.say(left)
    total = t.n("The list has %(count)s proposal.", "The list has %(count)s proposals.", len(rows))
    paper.say(total, before_signing=True)
    paper.add_signatures(list_signers(head, t))
    return paper


def describe_unproposed_units(
    proposals: Sequence[ProposedHonour], honours: Sequence[HonourCard], t: Translator
) -> str:
    """Name the units whose vote passed, as the minutes say, and that are not proposed."""
    proposed = {(proposal.unit_id, proposal.code) for proposal in proposals}
    names = list[str]()
    for card in honours:
        units: tuple[ProposedHonour | UnproposedUnit, ...] = (
            *card.proposals,
            *card.open,
            *card.left_out,
        )
        names += (
            f"{unit.unit_name} ({t.pick(card.vi, card.en)}){explain_withdrawal(unit.vote, t)}"
            for unit in units
            if unit.vote and unit.vote.passed and (unit.unit_id, card.code) not in proposed
        )
    sentence = t(
        "Passed the vote, but not proposed in this dossier: %(units)s.", units="; ".join(names)
    )
    return to_paper_text(sentence) if names else ""


def build_contents_paper(
    papers: Sequence[tuple[str, str]],
    year: int,
    head: Letterhead,
    t: Translator,
    corrects: Edition | None,
) -> Official:
    """Write the table of contents from (name, file) pairs. A missing paper has no file."""
    subject = to_paper_text(t("Dossier of proposals for honours %(year)s", year=year))
    paper = Official(subject, head.issuer)
    paper.add_title(t("CONTENTS"), subject)
    paper.add_centred_line(head.issuer)
    if corrects:
        paper.add_centred_line(describe_correction(corrects, t))
    columns = [
        Column(t("No."), 1.4, centred=True),
        Column(t("Paper"), 7),
        Column(t("File"), 7.6),
    ]
    rows = [[str(n), name, file or BLANK] for n, (name, file) in enumerate(papers, start=1)]
    paper.add_table(columns, rows)
    return paper
