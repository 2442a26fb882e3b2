"""How minutes name people, and who receives minutes."""

from handlers.documents.paper.letterhead import format_job_title, format_signer_name
from handlers.documents.paper_content import to_paper_text
from handlers.people.invitation_view import is_unnamed
from handlers.toolkit.i18n import Translator
from models.voting.queries.outcome.minutes import Issuing
from models.voting.queries.outcome.signers import Signatory


def get_real_name(member: Signatory) -> str:
    """Return the person's name; nothing if it only stands in for a unit's representative."""
    return "" if is_unnamed(member.name) else member.name


def describe_member(member: Signatory, t: Translator) -> str:
    """Name a person with title and unit, else the unit's representative, else nobody."""
    if name := get_real_name(member):
        parts = (
            to_paper_text(t("Mr/Ms %(name)s", name=name)),
            format_job_title(member.title, member.unit),
        )
        return ", ".join(filter(None, parts))
    return (
        to_paper_text(t("the representative of %(unit)s", unit=member.unit)) if member.unit else ""
    )


def make_signer(role: str, member: Signatory) -> dict[str, str]:
    """Return a person's place among the signers of minutes, with name and job title."""
    title = format_job_title(member.title, member.unit)
    name = format_signer_name(member.name)
    return {"for": "", "as": to_paper_text(role), "name": name, "post": title}


def list_recipients(issuer: Issuing, t: Translator) -> list[str]:
    """List the lines under *Nơi nhận*."""
    council = issuer.parent
    recipients = [
        t("- %(council)s (for reporting);", council=council) if council else "",
        t("- The units of the cluster;"),
        t("- Kept: registry, file of the meeting."),
    ]
    return [to_paper_text(line) for line in recipients if line]


def add_elected_name(unit: str, elected_name: str, t: Translator) -> str:
    """Follow a renamed unit's name by the one under which it was elected."""
    if not elected_name:
        return unit
    return t("%(unit)s (elected as %(former)s)", unit=unit, former=elected_name).unescape()
