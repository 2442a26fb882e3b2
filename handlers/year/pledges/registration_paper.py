"""What all units have registered for a year, as an official paper."""

from collections.abc import Iterator
from datetime import datetime

from handlers.documents.paper.letterhead import Letterhead, head_of_paper, signatures
from handlers.documents.word import Column, Official, as_file, said
from handlers.i18n import Translator
from models.year.queries.registration import RegistrationState


def registration_file(
    found: RegistrationState, head: Letterhead, suffix: str, t: Translator, now: datetime
) -> bytes:
    """The paper as a PDF or a Word file."""
    return as_file(registration_paper(found, head, t), suffix, t, now)


def registration_paper(found: RegistrationState, head: Letterhead, t: Translator) -> Official:
    """Titles by unit, targets by unit, what was changed after the day, who is missing."""
    paper = Official(said(t("Registrations for %(year)s", year=found.year)), head.issuer)
    paper.head(head_of_paper(head, t))
    about = said(t("Year %(year)s, %(cluster)s", year=found.year, cluster=found.cluster_name))
    paper.title(said(t("SUMMARY OF REGISTRATIONS")), about)
    counts = [(each, text) for each in found.units if (text := each.confirmed) and any(text.said)]
    paper.heading(said(t("Titles and awards")))
    columns = [
        Column(said(t("No.")), 1.4, centred=True),
        Column(said(t("Unit")), 6),
        Column(said(t("Titles and awards")), 8.6),
    ]
    rows = [
        [str(number), unit.name, "; ".join(text.titles)]
        for number, (unit, text) in enumerate(counts, start=1)
    ]
    paper.table(columns, rows)
    if any(text.targets for _, text in counts):
        paper.heading(said(t("Targets of the units")))
        paper.table(
            [
                Column(said(t("Unit")), 4),
                Column(said(t("Content")), 6.4),
                Column(said(t("Unit of measure")), 2.6, centred=True),
                Column(said(t("Plan")), 3, centred=True),
            ],
            [
                [unit.short_name, each.text, each.measure, each.plan]
                for unit, text in counts
                for each in text.targets
            ],
        )
    if late := list(_late(found, t)):
        paper.heading(said(t("Changed after the day for registering")))
        for each in late:
            paper.say(each)
    typed = {each.unit_id for each, _ in counts}
    done = (each for each in found.units if each.told or each.confirmed)
    if ticked := [each.name for each in done if each.unit_id not in typed]:
        words = t("Registered, contents not given here: %(units)s.", units=t.joined(ticked))
        paper.say(said(words))
    if found.missing:
        names = t.joined(each.name for each in found.missing)
        paper.say(said(t("Not registered yet: %(units)s.", units=names)))
    paper.say(
        said(
            t(
                "%(part)s of %(all)s units have registered.",
                part=found.done,
                all=len(found.units),
            )
        ),
        before_signing=True,
    )
    paper.signatures(signatures(head, t))
    return paper


def _late(found: RegistrationState, t: Translator) -> Iterator[str]:
    for unit in found.units:
        for text in unit.texts:
            if text.why and text.confirmed_at:
                day = t.date(text.confirmed_at)
                yield said(
                    t("%(unit)s, %(day)s: %(why)s", unit=unit.short_name, day=day, why=text.why)
                )
