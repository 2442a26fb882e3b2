"""A letter of invitation (*giấy mời*) to the standing body and other guests.

Source of the form: Nghị định 30/2020/NĐ-CP, Phụ lục III.
"""

from handlers.documents.paper.letterhead import BLANK, Letterhead, head_of_paper, signatures
from handlers.documents.word import Official, as_docx, said
from handlers.i18n import Translator
from handlers.year.meetings.meeting_letters_view import when_words
from models.year.queries.meeting import MeetingState

CODE = "GM"
"""The type of the letter in its number."""


def guests_docx(state: MeetingState, head: Letterhead, t: Translator) -> bytes:
    """Whom, to what, when and where; the head signs. Other guests are written in by hand."""
    paper = Official(said(t("Invitation")), head.issuer)
    paper.head(head_of_paper(head, t))
    paper.title(said(t("INVITATION")), state.title)
    paper.centred(said(t("To: %(unit)s", unit=head.parent or BLANK * 4)))
    paper.say(
        said(
            t(
                "%(cluster)s respectfully invites a representative to attend: %(title)s.",
                cluster=state.cluster_name,
                title=state.title,
            )
        )
    )
    for name, value in (
        (t("Time:"), when_words(state.starts_at, state.ends_at, t)),
        (t("Place:"), state.place or BLANK * 4),
        (t("Programme:"), "" if state.programme else BLANK * 4),
    ):
        paper.point(said(name), said(value))
    for each in state.programme.splitlines():
        paper.say(each)
    asked = t("The presence of the guests is the cluster's honour./.")
    paper.say(said(asked), before_signing=True)
    kept = [t("- As above;"), t("- Kept: registry.")]
    paper.closing(said(t("Recipients:")), [said(each) for each in kept], signatures(head, t)[1])
    return as_docx(paper, t)
