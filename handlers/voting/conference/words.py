"""The steps of a meeting in words, for the chair's screen, the hall screen and the minutes."""

from markupsafe import Markup

from handlers.i18n import Translator
from handlers.words import office_name
from models.people.tables import Office
from models.voting.queries.conference import Conference
from models.voting.rules.conference import StepKind


def name_step(conference: Conference, kind: StepKind, t: Translator) -> Markup:
    """Return a step's title, without its number."""
    return {
        StepKind.ROLL: t("Roll call"),
        StepKind.TABLE: t("The scores"),
        StepKind.APPROVAL: t("Approval of the scores"),
        StepKind.HONOURS: t("Choice of honours"),
        StepKind.ELECTION: t(
            "Election of %(head)s and %(deputy)s",
            head=office_name(Office.HEAD, conference.cluster.kind, t),
            deputy=office_name(Office.DEPUTY, conference.cluster.kind, t),
        ),
        StepKind.AGREEMENT: t("Signing the agreement for %(year)s", year=conference.agreement_year),
        StepKind.OTHER: t("Other votes"),
        StepKind.CLOSE: t("Closing and minutes"),
    }[kind]
