"""A letter of invitation (*giấy mời*) to the standing body and other guests.

Source of the form: Nghị định 30/2020/NĐ-CP, Phụ lục III.
"""

from handlers.documents.paper.letterhead import BLANK, Letterhead, format_letterhead, list_signers
from handlers.documents.paper_content import Official, render_docx, to_paper_text
from handlers.meetings.meeting_letters_view import format_time_span
from handlers.toolkit.i18n import Translator
from models.meetings.queries.meeting import MeetingState

CODE = "GM"
"""The abbreviation of the letter's type in its reference number."""


def build_guest_invitation(state: MeetingState, head: Letterhead, t: Translator) -> bytes:
    """Build the Word invitation that the head signs. Other guests are written in by hand."""
    paper = Official(to_paper_text(t("Invitation")), head.issuer)
    paper.add_letterhead(format_letterhead(head, t))
    paper.add_title(t("INVITATION"), state.title)
    paper.add_centred_line(t("To: %(unit)s", unit=head.parent or BLANK * 4))
    paper.say(
        t(
            "%(cluster)s respectfully invites a representative to attend: %(title)s.",
            cluster=state.cluster_name,
            title=state.title,
        )
    )
    for name, value in (
        (t("Time:"), format_time_span(state.starts_at, state.ends_at, t)),
        (t("Place:"), state.place or BLANK * 4),
        (t("Programme:"), "" if state.programme else BLANK * 4),
    ):
        paper.add_point(name, to_paper_text(value))
    for line in state.programme.splitlines():
        paper.say(line)
    courtesy = t("The presence of the guests is the cluster's honour./.")
    paper.say(courtesy, before_signing=True)
    recipients = [t("- As above;"), t("- Kept: registry.")]
    paper.add_closing(
        t("Recipients:"),
        [to_paper_text(recipient) for recipient in recipients],
        list_signers(head, t)[1],
    )
    return render_docx(paper, t)
