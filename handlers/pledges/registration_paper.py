"""What all units have registered for a year, as an official paper."""

from collections.abc import Iterator
from datetime import datetime

from handlers.documents.paper.letterhead import Letterhead, format_letterhead, list_signers
from handlers.documents.paper_content import Column, Official, render_file, to_paper_text
from handlers.toolkit.i18n import Translator
from models.pledges.queries.registration import RegistrationState


def render_registration_file(
    registration: RegistrationState, head: Letterhead, suffix: str, t: Translator, now: datetime
) -> bytes:
    """Render the summary of registrations as a PDF or a Word file."""
    return render_file(build_registration_paper(registration, head, t), suffix, t, now)


def build_registration_paper(
    registration: RegistrationState, head: Letterhead, t: Translator
) -> Official:
    """Build the summary: titles and targets by unit, late changes, and missing units."""
    paper = Official(
        to_paper_text(t("Registrations for %(year)s", year=registration.year)), head.issuer
    )
    paper.add_letterhead(format_letterhead(head, t))
    subject = to_paper_text(
        t("Year %(year)s, %(cluster)s", year=registration.year, cluster=registration.cluster_name)
    )
    paper.add_title(to_paper_text(t("SUMMARY OF REGISTRATIONS")), subject)
    confirmed = [
        (unit, text) for unit in registration.units if (text := unit.confirmed) and any(text.said)
    ]
    paper.add_heading(to_paper_text(t("Titles and awards")))
    columns = [
        Column(to_paper_text(t("No.")), 1.4, centred=True),
        Column(to_paper_text(t("Unit")), 6),
        Column(to_paper_text(t("Titles and awards")), 8.6),
    ]
    rows = [
        [str(number), unit.name, "; ".join(text.titles)]
        for number, (unit, text) in enumerate(confirmed, start=1)
    ]
    paper.add_table(columns, rows)
    if any(text.targets for _, text in confirmed):
        paper.add_heading(to_paper_text(t("Targets of the units")))
        paper.add_table(
            [
                Column(to_paper_text(t("Unit")), 4),
                Column(to_paper_text(t("Content")), 6.4),
                Column(to_paper_text(t("Unit of measure")), 2.6, centred=True),
                Column(to_paper_text(t("Plan")), 3, centred=True),
            ],
            [
                [unit.short_name, target.text, target.measure, target.plan]
                for unit, text in confirmed
                for target in text.targets
            ],
        )
    if late := list(_describe_late_changes(registration, t)):
        paper.add_heading(to_paper_text(t("Changed after the day for registering")))
        for change in late:
            paper.say(change)
    typed = {unit.unit_id for unit, _ in confirmed}
    done = (unit for unit in registration.units if unit.told or unit.confirmed)
    if without_contents := [unit.name for unit in done if unit.unit_id not in typed]:
        sentence = t(
            "Registered, contents not given here: %(units)s.", units=t.joined(without_contents)
        )
        paper.say(to_paper_text(sentence))
    if registration.missing:
        names = t.joined(unit.name for unit in registration.missing)
        paper.say(to_paper_text(t("Not registered yet: %(units)s.", units=names)))
    paper.say(
        to_paper_text(
            t(
                "%(part)s of %(all)s units have registered.",
                part=registration.done,
                all=len(registration.units),
            )
        ),
        before_signing=True,
    )
    paper.add_signatures(list_signers(head, t))
    return paper


def _describe_late_changes(state: RegistrationState, t: Translator) -> Iterator[str]:
    for unit in state.units:
        for text in unit.texts:
            if text.why and text.confirmed_at:
                day = t.date(text.confirmed_at)
                yield to_paper_text(
                    t("%(unit)s, %(day)s: %(why)s", unit=unit.short_name, day=day, why=text.why)
                )
