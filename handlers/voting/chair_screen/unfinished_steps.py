"""Names the steps of a meeting that were skipped or are still to do."""

from markupsafe import Markup
from sqlmodel import Session

from handlers.toolkit.formatting import office_name
from handlers.toolkit.i18n import Translator
from handlers.voting.wording.step_words import name_step
from models.voting.queries.conferences.conference import Conference, find_last_vacancy
from models.voting.rules.conference import StepKind


def name_rest_of_step(
    session: Session, conference: Conference, kind: StepKind, t: Translator
) -> Markup:
    """Name what an unfinished step has left to do: of two elections, perhaps only one."""
    office = find_last_vacancy(session, conference) if kind is StepKind.ELECTION else None
    if office is None:
        return name_step(conference, kind, t)
    return t("Election of %(offices)s", offices=office_name(office, conference.cluster.kind, t))


def describe_unfinished_step(
    session: Session, conference: Conference, kind: StepKind, t: Translator
) -> Markup:
    """Say that a step was skipped, goes on after the meeting, or is still to do."""
    agreement = conference.agreement
    if kind is StepKind.AGREEMENT and agreement and kind in conference.meeting.skipped_steps:
        return t(
            "Agreement: %(signed)s of %(all)s have signed; the others will sign later",
            signed=agreement.signed,
            all=len(agreement.units),
        )
    name = name_rest_of_step(session, conference, kind, t)
    if kind in conference.meeting.skipped_steps:
        return t("Left out: %(step)s", step=name)
    return t("Still to do: %(step)s", step=name)
