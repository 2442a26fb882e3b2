"""The steps of a meeting in words, for the chair's screen, the hall screen and the minutes."""

from markupsafe import Markup
from sqlmodel import Session

from handlers.i18n import Translator
from handlers.words import office_name
from models.people.tables import ClusterKind, Office
from models.voting.queries.conference import Conference, find_last_vacancy
from models.voting.rules.conference import StepKind


def name_step(conference: Conference, kind: StepKind, t: Translator) -> Markup:
    """Return a step's title, without its number."""
    return list_step_names(conference.cluster.kind, conference.agreement_year, t)[kind]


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
    """Say that the chair has skipped a step, or else that it is still to do."""
    name = name_rest_of_step(session, conference, kind, t)
    if kind in conference.meeting.skipped_steps:
        return t("Left out: %(step)s", step=name)
    return t("Still to do: %(step)s", step=name)


def list_step_names(
    cluster: ClusterKind, agreement_year: int, t: Translator
) -> dict[StepKind, Markup]:
    """Return the titles of all steps, as this kind of cluster calls them."""
    return {
        StepKind.ROLL: t("Roll call"),
        StepKind.TABLE: t("The scores"),
        StepKind.APPROVAL: t("Approval of the scores"),
        StepKind.CRITERIA: t("Next year's criteria and regulation"),
        StepKind.HONOURS: t("Choice of honours"),
        StepKind.ELECTION: t(
            "Election of %(head)s and %(deputy)s",
            head=office_name(Office.HEAD, cluster, t),
            deputy=office_name(Office.DEPUTY, cluster, t),
        ),
        StepKind.AGREEMENT: t("Signing the agreement for %(year)s", year=agreement_year),
        StepKind.OTHER: t("Other votes"),
        StepKind.CLOSE: t("Closing and minutes"),
    }
