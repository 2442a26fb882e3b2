"""The steps of a meeting in words, for the chair's screen, the hall screen and the minutes."""

from markupsafe import Markup

from handlers.formatting import office_name
from handlers.i18n import Translator
from models.people.tables import ClusterKind, Office
from models.voting.queries.conferences.conference import Conference
from models.voting.rules.conference import StepKind


def name_step(conference: Conference, kind: StepKind, t: Translator) -> Markup:
    """Return a step's title, without its number."""
    return list_step_names(conference.cluster.kind, conference.agreement_year, t)[kind]


def list_step_names(
    cluster: ClusterKind, agreement_year: int, t: Translator
) -> dict[StepKind, Markup]:
    """Return the titles of all steps, as this kind of cluster calls them."""
    return {
        StepKind.ROLL: t("Roll call"),
        StepKind.REPORT: t("Presentation of the report"),
        StepKind.DISCUSSION: t("Discussion by the units"),
        StepKind.DECISIONS: t("Announcing the preparatory meeting's results"),
        StepKind.TASKS: t("Tasks of the second half-year"),
        StepKind.TABLE: t("The scores"),
        StepKind.APPROVAL: t("Approval of the scores"),
        StepKind.CRITERIA: t("Next year's criteria"),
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
