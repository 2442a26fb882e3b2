"""A member has a sheet or a meeting's minutes mailed to her."""

from collections.abc import Mapping
from functools import partial
from typing import Any

from handlers.home.papers import mailing_view as view
from handlers.home.papers.mailing_view import Paper
from handlers.scoring.sheet_downloads import make_sheet_pdf
from handlers.scoring.sheets.sheet import load_readable_sheet
from handlers.toolkit import on
from handlers.toolkit.field_kinds import OwnValue
from handlers.toolkit.reply_words import Word
from handlers.toolkit.screen import Screen
from handlers.toolkit.turn import Turn
from handlers.voting.conference.meeting_minutes_download import load_readable_roll, make_minutes_pdf
from models.people.actions.channels.paper_mails import request_paper_mail
from models.people.queries.members import name_head_unit
from models.people.queries.paper_mails import find_usual_address
from models.people.refusals import NoSuchAddress
from models.people.rules.email_addresses import read_address
from models.people.tables import AddressKind, MailedPaper


def load_paper(turn: Turn, kind: MailedPaper, subject_id: int) -> Paper:
    """Load a paper, and refuse as its download would."""
    if kind is MailedPaper.SHEET:
        sheet = load_readable_sheet(turn, subject_id)
        title = turn.t("Self-assessment of %(unit)s", unit=sheet.status.unit_name)
        return Paper(
            kind,
            subject_id,
            sheet.status.period.cluster_id,
            title,
            partial(make_sheet_pdf, turn, sheet),
        )

    roll = load_readable_roll(turn, subject_id)
    title = turn.t("Minutes: %(title)s", title=roll.title)
    return Paper(kind, subject_id, roll.cluster_id, title, partial(make_minutes_pdf, turn, roll))


def can_mail(turn: Turn) -> bool:
    """Say whether the operator has set up mail."""
    return AddressKind.MAIL in turn.installation.notifier_contacts


def _load_paper_to_mail(turn: Turn, kind: MailedPaper, subject_id: int) -> Paper:
    paper = load_paper(turn, kind, subject_id)
    if not can_mail(turn):
        raise NoSuchAddress
    return paper


@on.show("mailing.ask")
def ask_address(turn: Turn, kind: MailedPaper, subject_id: int) -> Screen:
    """Ask where to mail a paper, or read back the address that is known."""
    paper = _load_paper_to_mail(turn, kind, subject_id)
    address = turn.get_kept_text(view.ADDRESS) or find_usual_address(
        turn.session, turn.me.person_id
    )
    return view.ask_address(paper, address, turn.t)


@on.text("mailing.typed", kind=OwnValue(is_bare=lambda turn: "@" in turn.text))
def read_back_address(turn: Turn, kind: MailedPaper, subject_id: int) -> Screen:
    """Read a typed address back, before anything is sent there."""
    paper = _load_paper_to_mail(turn, kind, subject_id)
    addresses = " ".join(word for word in turn.text.split() if "@" in word)
    return view.ask_address(paper, read_address(addresses), turn.t)


@on.act("mailing.send", word=Word.SEND)
def send_paper(turn: Turn, kind: MailedPaper, subject_id: int) -> Screen:
    """Queue the paper for the address that was read back."""
    paper = _load_paper_to_mail(turn, kind, subject_id)
    address = turn.get_kept_text(view.ADDRESS)
    if not address:
        return ask_address(turn, kind, subject_id)

    request_paper_mail(turn.session, turn.me, kind, subject_id, address, turn.now)
    return view.render_receipt(paper, address, turn.t)


@on.letter("paper-unsent")
def write_unsent_letter(turn: Turn, params: Mapping[str, Any]) -> Screen:
    """Say that a paper could not be mailed, and who has it."""
    paper = load_paper(turn, MailedPaper(params["paper"]), params["subject"])
    holder = name_head_unit(turn.session, paper.cluster_id, turn.today)
    return view.render_failure(paper, holder, turn.t)
