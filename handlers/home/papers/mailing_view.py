"""The screens of mailing a paper, and the mail itself."""

from collections.abc import Callable
from dataclasses import dataclass

from markupsafe import Markup

from handlers.toolkit.i18n import Translator
from handlers.toolkit.layout import Layout
from handlers.toolkit.navigation import make_home_row
from handlers.toolkit.route import pack
from handlers.toolkit.screen import Button, File, LetterParts, Screen, button, compose, join_lines
from models.people.tables import MailedPaper

ADDRESS = "mail_to"
"""The key under which a card keeps the address that it has read back."""


@dataclass(frozen=True, slots=True)
class Paper:
    """A paper that its reader may have. `make_file` needs the session in which it was loaded."""

    kind: MailedPaper
    subject_id: int
    cluster_id: int
    title: Markup
    make_file: Callable[[], File]


def offer_mail(kind: MailedPaper, subject_id: int, t: Translator) -> Button:
    """Return the button by which a paper is asked for."""
    return button(t("Get the PDF by email"), "mailing.ask", kind, subject_id)


def ask_address(paper: Paper, address: str, t: Translator) -> Screen:
    """Ask for an address, or read one back while another can still be typed."""
    rows = [make_home_row(t)]
    if address:
        body = join_lines(
            t("To: <b>%(address)s</b>", address=address), t("For another address, just type it.")
        )
        layout = Layout(paper.title, body=body)
        send = button(
            t("Send the mail"), "mailing.send", paper.kind, paper.subject_id, style="primary"
        )
        rows.insert(0, (send,))
    else:
        layout = Layout(paper.title, question=t("To which e-mail address shall it go?"))

    return compose(
        layout,
        tuple(rows),
        route=pack("mailing.ask", paper.kind, paper.subject_id),
        asks=pack("mailing.typed", paper.kind, paper.subject_id),
        kept={ADDRESS: address} if address else {},
    )


def render_receipt(paper: Paper, address: str, t: Translator) -> Screen:
    """Say that the mail is queued."""
    body = join_lines(paper.title, t("If it is not there in a few minutes, look among the spam."))
    layout = Layout(t("✅ Being sent to %(address)s", address=address), body=body)
    return compose(layout, (make_home_row(t),), route="home.show", is_dialog=True)


def render_failure(paper: Paper, holder: str, t: Translator) -> Screen:
    """Say that the mail was given up."""
    title = t("The paper could not be mailed")
    advice = t("Please check the address and try again, or ask %(unit)s for the file.", unit=holder)
    layout = Layout(title, body=join_lines(paper.title, advice))
    return compose(
        layout, ((offer_mail(paper.kind, paper.subject_id, t),),), letter=LetterParts(matter=title)
    )


def write_mail(paper: Paper, asker: str, t: Translator) -> tuple[str, str]:
    """Return the subject and text of the mail that carries a paper."""
    text = t("The attached paper is sent at the request of %(name)s.", name=asker)
    return paper.title.unescape(), text.unescape()
