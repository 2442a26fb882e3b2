"""The year's agreement as an official paper, with the signatures that it has."""

from collections import defaultdict
from collections.abc import Sequence

from handlers.documents.paper.letterhead import Letterhead, format_letterhead, list_signers
from handlers.documents.paper_content import Official, add_audit_annex, to_paper_text
from handlers.people.invitation_view import is_unnamed
from handlers.pledges.agreement_text import write_closing_sentence
from handlers.toolkit.i18n import Translator
from handlers.toolkit.screen import split_into_rows
from models.pledges.queries.agreement import AgreementState, UnitWord

UNITS_PER_PAGE = 8
"""So many signatures fit one page, together with the closing sentence and the head's."""


def build_agreement_paper(
    agreement: AgreementState,
    basis: Sequence[str],
    head: Letterhead,
    t: Translator,
    notes: Sequence[str],
    codes: Sequence[str],
    venue: str,
) -> Official:
    """Build the paper: contents, targets, the units' signatures, and the head's at the end.

    `notes` are printed below the contents, `codes` at the foot of every page.
    """
    subject = to_paper_text(t("Between the units of %(cluster)s", cluster=agreement.cluster_name))
    paper = Official(
        to_paper_text(t("Emulation agreement %(year)s", year=agreement.year)), head.issuer
    )
    paper.add_letterhead(format_letterhead(head, t))
    paper.add_title(to_paper_text(t("EMULATION AGREEMENT %(year)s", year=agreement.year)), subject)
    paper.add_basis(basis, t)
    paper.say(_write_preamble(agreement, head, venue, t))
    for number, content in enumerate(agreement.contents, start=1):
        paper.say(f"{number}. {content.sentence}")
    for note in notes:
        paper.say(note, italic=True)
    units = (*agreement.units, *agreement.left)
    _add_remarks(paper, units, t)
    paper.say(write_closing_sentence(t))
    _add_signatures(paper, units, head, agreement.year, t)
    answered = defaultdict[str, list[str]](list)
    for unit in units:
        if unit.at:
            answered[t.moment(unit.at)].append(unit.name)
    confirmations = [f"{moment}: {'; '.join(names)}." for moment, names in answered.items()]
    code = to_paper_text(t("Code of the text: %(code)s", code=agreement.text_hash[:16]))
    paper.add_footer(" ".join([f"{code}.", *codes]))
    add_audit_annex(paper, [(t("When the answers were recorded"), confirmations)], t)
    return paper


def _write_preamble(agreement: AgreementState, head: Letterhead, venue: str, t: Translator) -> str:
    if venue and head.dated:
        return t(
            "Today, %(date)s, at %(venue)s, the units of %(cluster)s agree to compete in the "
            "following contents in %(year)s:",
            date=t.long_date(head.dated),
            venue=venue.rstrip("."),
            cluster=agreement.cluster_name,
            year=agreement.year,
        )
    return t(
        "The units of %(cluster)s agree to compete in the following contents in %(year)s:",
        cluster=agreement.cluster_name,
        year=agreement.year,
    )


def _add_remarks(paper: Official, units: Sequence[UnitWord], t: Translator) -> None:
    """Add the reservations and the reasons not to sign, which may not fit a signature's block."""
    remarking = [unit for unit in units if unit.said]
    if remarking:
        paper.add_heading(t("Remarks of individual units"))
    for unit in remarking:
        remark = (
            t("Reservation: %(said)s", said=unit.said)
            if unit.signed
            else t("Does not sign: %(why)s", why=unit.said)
        )
        paper.add_point(f"{unit.name}.", remark)


def _add_signatures(
    paper: Official, units: Sequence[UnitWord], head: Letterhead, year: int, t: Translator
) -> None:
    """Add the units' signatures page by page, with the secretary's and the head's on the last."""
    secretary, signer = list_signers(head, t)
    # The year is named, because its head may sign before her term begins.
    office = to_paper_text(t("%(office)s for %(year)s", office=signer["as"], year=year))
    signers = [secretary, {**signer, "as": office.upper()}]
    parties = [(unit.name, to_paper_text(_describe_signature(unit, t))) for unit in units]
    pages = split_into_rows(parties, UNITS_PER_PAGE)
    for number, page in enumerate(pages, start=1):
        paper.add_joint_signatures(page, signers if number == len(pages) else ())


def _describe_signature(unit: UnitWord, t: Translator) -> str:
    if unit.signed is None:
        return ""
    if not unit.signed:
        return t("Does not sign")
    if unit.sha256:
        return t("Signed on paper")
    name = t("The unit's representative") if is_unnamed(unit.by) else unit.by
    if unit.said:
        return t("%(name)s has confirmed, with a reservation", name=name)
    return t("%(name)s has confirmed", name=name)
