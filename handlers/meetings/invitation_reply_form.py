"""The form for a unit whose leader does not attend: its substitute, or its excuse."""

from dataclasses import dataclass

from handlers.toolkit.forms import Field, Form
from handlers.toolkit.i18n import N_
from handlers.toolkit.steering import require_name
from models.meetings.rules import NAME_LIMIT, clean_reason, clean_substitute_name
from models.shared.text import clean_line


@dataclass(frozen=True, slots=True)
class AnswerDraft:
    """An unsent answer to an invitation, with the uploaded authorisation."""

    name: str = ""
    title: str = ""
    why: str = ""
    file: str = ""
    sha256: str = ""
    kind: str = ""


ANSWER = Form[AnswerDraft](
    Field(
        "name",
        N_("Who comes in the leader's place? Please type the full name."),
        lambda text, _draft, _now: clean_substitute_name(require_name(text)),
    ),
    Field(
        "title",
        N_("What is the title of this person? For example: Deputy Director."),
        lambda text, _draft, _now: clean_line(require_name(text), NAME_LIMIT),
        needed=False,
    ),
    Field(
        "why",
        N_("Why can nobody of the unit attend? Please type the reason."),
        lambda text, _draft, _now: clean_reason(text),
        hint=N_("The head of the cluster will read it."),
    ),
)
