"""Inviting, joining and consenting, for tests that are about a change of seats."""

from handlers.people.second_office import give_consent
from models.people import access
from models.people.actions import mandates
from models.people.actions.consent import ask_consent
from models.people.refusals import ConsentNeeded
from models.people.tables import Account, ConsentRequest, Mandate, Person
from models.shared.dates import get_local_date
from models.shared.messaging_tables import Card
from models.shared.text import is_placeholder_name


async def confirm_latest(stage):
    request = stage.rows(ConsentRequest)[-1]
    stage.do(lambda session: give_consent(session, None, request.id, stage.clock()))
    await stage.later(seconds=2)


def do_with_consent(stage, work):
    def run(session):
        try:
            work(session)
        except ConsentNeeded as needed:
            request = ask_consent(session, needed.change, stage.clock())
            give_consent(session, None, request.id, stage.clock())

    stage.do(run)


def actor(phone):
    stage = phone.stage
    return stage.do(
        lambda session: access.find_actor(session, phone.user_id, get_local_date(stage.clock()))
    )


def seat(phone):
    me = actor(phone)
    return me and me.seat


def sees(phone, words):
    return any(words in text for text in phone.texts)


def mandate_of(stage, name):
    return stage.rows(Mandate, named=name)[0].id


def invite(head, mandate_id):
    stage, me = head.stage, actor(head)
    return stage.do(
        lambda s: mandates.create_invitation(s, me, mandate_id, stage.clock(), stage.rng)
    )


async def use(phone, code):
    await phone.send(code)
    await accept(phone)
    return phone


async def accept(phone):
    """Confirm an invitation; whoever has joined before takes its seat as herself."""
    if not _is_asked_who(phone):
        await phone.tap("Đúng")
    if _is_asked_who(phone):
        name = actor(phone).name
        await phone.tap("Tôi vẫn dùng từ trước" if is_placeholder_name(name) else f"Tôi là {name}")


def _is_asked_who(phone):
    return any("is_of_unit" in card.kept for card in phone.stage.rows(Card, chat_id=phone.user_id))


def name_last_joiner(stage):
    return stage.rows(Person, id=stage.rows(Account)[-1].person_id)[0].name


async def answer(phone, verb="give", number=-1):
    await phone.tap_data(f"consent.{verb}:{phone.stage.rows(ConsentRequest)[number].id}")
