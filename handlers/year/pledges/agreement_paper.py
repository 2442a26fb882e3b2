"""The year's agreement as an official paper, with the signatures that it has."""

from collections.abc import Sequence

from handlers.documents.paper.letterhead import Letterhead, head_of_paper, signatures
from handlers.documents.word import Column, Official, said
from handlers.i18n import Translator
from models.year.queries.agreement import AgreementState, UnitWord


def agreement_paper(
    found: AgreementState,
    basis: Sequence[str],
    head: Letterhead,
    t: Translator,
    notes: Sequence[str] = (),
) -> Official:
    """Contents, targets, who has signed; the cluster's head signs at the end."""
    about = said(t("Between the units of %(cluster)s", cluster=found.cluster_name))
    paper = Official(said(t("Emulation agreement %(year)s", year=found.year)), head.issuer)
    paper.head(head_of_paper(head, t))
    paper.title(said(t("EMULATION AGREEMENT %(year)s", year=found.year)), about)
    paper.basis(basis, t)
    paper.say(
        said(
            t(
                "The units of %(cluster)s agree to compete in the following contents in %(year)s:",
                cluster=found.cluster_name,
                year=found.year,
            )
        )
    )
    for number, each in enumerate(found.contents, start=1):
        text = f"{each.text.rstrip('.:')}: {each.planned}." if each.planned else each.text
        paper.say(f"{number}. {text}")
    for note in notes:
        paper.say(note, italic=True)
    paper.heading(said(t("Signatures of the units")))
    paper.table(
        [
            Column(said(t("No.")), 1.4, centred=True),
            Column(said(t("Unit")), 6.6),
            Column(said(t("Signature")), 8),
        ],
        [
            [str(number), each.name, _signature(each, t)]
            for number, each in enumerate((*found.units, *found.left), start=1)
        ],
    )
    paper.say(said(t("The units will carry out what they have agreed to.")), before_signing=True)
    paper.signatures(signatures(head, t))
    paper.foot(said(t("Code of the text: %(code)s", code=found.text_hash[:16])))
    return paper


def _signature(each: UnitWord, t: Translator) -> str:
    if each.signed is None:
        return ""
    if not each.signed:
        return said(t("Does not sign: %(why)s", why=each.said))
    when = t.moment(each.at) if each.at else ""
    if each.sha256:
        return said(t("Signed on paper, noted at %(when)s", when=when))
    signed = said(t("%(name)s, confirmed at %(when)s", name=each.by, when=when))
    return f"{signed}. {said(t('Reservation: %(said)s', said=each.said))}" if each.said else signed
