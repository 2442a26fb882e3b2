"""Helpers and values that `test_passing_on.py` shares with other tests."""

from sqlmodel import select

from models.people.tables import PAGE_NUMBERS, Account
from models.shared.messaging_tables import Letter


def moves_to_the_page(stage, phone, number=0):
    """The same person, reached by the page alone."""

    def work(session):
        account = session.exec(select(Account).where(Account.user_id == phone.user_id)).one()
        account.user_id, account.channel = PAGE_NUMBERS + 8 * (number + 1), "page"

    stage.do(work)


def passed_on(stage):
    """The letters that list whom to tell by hand, alone or within a reminder."""
    return [row for row in stage.rows(Letter) if row.key.startswith("pass-on:")]
