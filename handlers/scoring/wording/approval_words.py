"""Whether a score table is the one that was voted on, in the same words on screens and papers."""

from markupsafe import Markup

from handlers.toolkit.i18n import Translator
from handlers.toolkit.layout import Status
from models.scoring.rules.stages import Stage, TableApproval


def make_stage_status(stage: Stage, t: Translator, *, awaits_new_vote: bool) -> Status:
    """Name a period's stage. A locked table is not called agreed while it awaits a new vote."""
    if awaits_new_vote:
        return Status(t("Awaiting a new vote"), "waiting")
    return Status(stage.describe(t), "good" if stage.is_fixed else "waiting")


def describe_approval(approval: TableApproval, version: int, t: Translator) -> Markup:
    """Say whether a vote approved this version; empty without a vote."""
    if approval is TableApproval.APPROVED:
        return t("Version %(number)s of the score table was approved by vote.", number=version)
    if approval is TableApproval.OUTDATED:
        return t(
            "The score table was reopened or changed after it was put to the vote. Version "
            "%(number)s is not approved and needs a new vote.",
            number=version,
        )
    return summarize_approval(approval, t)


def summarize_approval(approval: TableApproval, t: Translator) -> Markup:
    """Say in a paper's words what the units have said about a table; empty without a vote."""
    if approval is TableApproval.APPROVED:
        return t("The units approved the score table by vote.")
    if approval is TableApproval.OUTDATED:
        return t("The score table was changed after the vote and is not approved.")
    if approval is TableApproval.CONFIRMED:
        return t("No vote has approved these points. They stand by a second unit's confirmation.")
    if approval is TableApproval.NONE:
        return Markup()
    return t("The units voted on the score table, and did not approve it.")
