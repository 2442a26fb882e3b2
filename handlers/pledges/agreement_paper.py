"""The year's agreement as an official paper, with the signatures that it has."""

from collections import defaultdict
from collections.abc import Sequence

from handlers.documents.paper.letterhead import Letterhead, format_letterhead, list_signers
from handlers.documents.paper_content import Column, Official, add_audit_annex, to_paper_text
from handlers.i18n import Translator
from handlers.people.invitation_view import is_unnamed
from models.pledges.queries.agreement import AgreementState, UnitWord

SIGNING_ROOM = 4.2
"""The height of a unit's row in centimetres: a seal is 3.6 across, and the name stands below it."""


def build_agreement_paper(
    agreement: AgreementState,
    basis: Sequence[str],
    head: Letterhead,
    t: Translator,
    notes: Sequence[str] = (),
    codes: Sequence[str] = (),
    venue: str = "",
) -> Official:
    """Build the paper: contents, targets, the units' signatures, and the head's at the end.

    `notes` are printed below the contents, `codes` at the foot of every page.
    """
    subject = to_paper_text(t("Between the units of %(cluster)s", cluster=agreement.cluster_name))
    paper = Official(
        to_paper_text(t("Emulation agreement %(year)s", year=agreement.year)), head.issuer
    )
    paper.head(format_letterhead(head, t))
    paper.title(to_paper_text(t("EMULATION AGREEMENT %(year)s", year=agreement.year)), subject)
    paper.basis(basis, t)
    paper.say(_write_preamble(agreement, head, venue, t))
    for number, content in enumerate(agreement.contents, start=1):
        text = (
            f"{content.text.rstrip('.:')}: {content.planned}." if content.planned else content.text
        )
        paper.say(f"{number}. {text}")
    for note in notes:
        paper.say(note, italic=True)
    paper.heading(to_paper_text(t("Signatures of the units")))
    paper.table(
        [
            Column(to_paper_text(t("No.")), 1.4, centred=True),
            Column(to_paper_text(t("Unit")), 6.6),
            Column(to_paper_text(t("Signature")), 8),
        ],
        [
            [str(number), unit.name, _describe_signature(unit, t)]
            for number, unit in enumerate((*agreement.units, *agreement.left), start=1)
        ],
        may_break=True,
        row_height=SIGNING_ROOM,
    )
    paper.say(
        to_paper_text(t("The units will carry out what they have agreed to.")), before_signing=True
    )
    secretary, signer = list_signers(head, t)
    # The year is named, because its head may sign before her term begins.
    office = to_paper_text(t("%(office)s for %(year)s", office=signer["as"], year=agreement.year))
    paper.signatures([secretary, {**signer, "as": office.upper()}])
    answered = defaultdict[str, list[str]](list)
    for unit in (*agreement.units, *agreement.left):
        if unit.at:
            answered[t.moment(unit.at)].append(unit.name)
    confirmations = [f"{moment}: {'; '.join(units)}." for moment, units in answered.items()]
    code = to_paper_text(t("Code of the text: %(code)s", code=agreement.text_hash[:16]))
    paper.foot(" ".join([f"{code}.", *codes]))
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


def _describe_signature(unit: UnitWord, t: Translator) -> str:
    if unit.signed is None:
        return ""
    if not unit.signed:
        return to_paper_text(t("Does not sign: %(why)s", why=unit.said))
    if unit.sha256:
        return to_paper_text(t("Signed on paper"))
    name = t("The unit's representative") if is_unnamed(unit.by) else unit.by
    signed = to_paper_text(t("%(name)s has confirmed", name=name))
    return (
        f"{signed}. {to_paper_text(t('Reservation: %(said)s', said=unit.said))}"
        if unit.said
        else signed
    )
