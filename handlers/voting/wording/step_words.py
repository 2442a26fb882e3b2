"""The steps of a meeting in words, for the chair's screen, the hall screen and the minutes."""

from collections.abc import Sequence

from markupsafe import Markup

from handlers.toolkit.formatting import office_name
from handlers.toolkit.i18n import Translator
from handlers.toolkit.layout import Figure, Layout, ProgressBar
from handlers.toolkit.screen import shorten_names
from models.meetings.queries.rollcall import RollUnit
from models.people.queries.members import MemberUnit
from models.people.tables import ClusterKind, Office
from models.voting.queries.conferences.conference import Conference
from models.voting.rules.conference import StepKind


def name_step(conference: Conference, kind: StepKind, t: Translator) -> Markup:
    """Return a step's title, without its number."""
    return list_step_names(conference.cluster.kind, conference.agreement_year, t)[kind]


def lay_out_count(conference: Conference, kind: StepKind, title: str, t: Translator) -> Layout:
    """Show how many units have signed the agreement; at any other step, how many are present."""
    done = conference.quorum.present
    total = conference.quorum.units
    caption = t("/%(all)s units present", all=total)
    if kind is StepKind.AGREEMENT and conference.agreement:
        done = conference.agreement.signed
        total = len(conference.agreement.units)
        caption = t("/%(all)s units have signed", all=total)
    return Layout(title, figure=Figure(str(done), caption), progress=ProgressBar(done, total))


def describe_attendance(
    invited: int, away: Sequence[RollUnit | MemberUnit], t: Translator
) -> Markup:
    """Count the units that are present, and name the others."""
    if not away:
        return t("All %(all)s units are present.", all=invited)
    return t(
        "Present: %(present)s of %(all)s. Absent: %(units)s.",
        present=invited - len(away),
        all=invited,
        units=t.joined(shorten_names([unit.short_name for unit in away])),
    )


def name_table_change(t: Translator) -> Markup:
    """Say why a running vote on the score table can approve nothing."""
    return t("The table was changed during the vote")


def list_step_names(
    cluster: ClusterKind, agreement_year: int, t: Translator
) -> dict[StepKind, Markup]:
    """Return the titles of all steps, as this kind of cluster calls them."""
    return {
        StepKind.ROLL: t("Roll call"),
        StepKind.REPORT: t("Presentation of the report"),
        StepKind.DISCUSSION: t("Discussion by the units"),
        StepKind.DECISIONS: t("Announcing the preparatory meeting's results"),
        StepKind.TASKS: t("Tasks for the second half of the year"),
        StepKind.TABLE: t("The scores"),
        StepKind.APPROVAL: t("Approval of the scores"),
        StepKind.CRITERIA: t("Next year's criteria"),
        StepKind.HONOURS: t("Vote on honours"),
        StepKind.ELECTION: t(
            "Election of the %(head)s and %(deputy)s",
            head=office_name(Office.HEAD, cluster, t),
            deputy=office_name(Office.DEPUTY, cluster, t),
        ),
        StepKind.AGREEMENT: t("Signing the agreement for %(year)s", year=agreement_year),
        StepKind.OTHER: t("Other votes"),
        StepKind.CLOSE: t("Closing and minutes"),
    }
