"""Refusals of the actions on invitations, seats, names and reminders; each changes nothing."""

from datetime import timedelta
from functools import partial

import pytest
from sqlalchemy import delete

from handlers.people.second_office import give_consent
from models.admin.actions.invitations import describe_codes, invite_members
from models.admin.refusals import InvitationsOutdated, NobodyToInvite
from models.people import access
from models.people.actions import (
    joining,
    mandates,
    outside_bodies,
    person_moves,
    person_names,
    questions_to_head,
)
from models.people.actions.channels import notification_addresses, push, zalo_consent
from models.people.actions.consent import ask_consent
from models.people.queries.logins import SHOWN
from models.people.queries.members import list_representatives
from models.people.refusals import (
    AlreadyReplied,
    ChangeBuiltOn,
    ConsentNeeded,
    InvitationOver,
    MandateOver,
    NoSuchAddress,
    NotForYou,
    NotYourCluster,
    OnBothSides,
    RequestOutdated,
    WrongInvitation,
)
from models.people.rules.invitation_expiry import VALID_FOR
from models.people.tables import (
    PAGE_NUMBERS,
    Account,
    AddressKind,
    Cluster,
    Device,
    Inquiry,
    Invitation,
    Mandate,
    NotificationAddress,
    OfficeTerm,
    Person,
    PushSubscription,
    Role,
)
from tests.people.units_helpers import END, Units
from tests.secrecy.looking import dump

HOLDER, NEWCOMER, THIRD = 101, 102, 103
UNKNOWN_ID = 999_999


class Seats(Units):
    """The sample cluster, whose seats are taken by the actions themselves."""

    @property
    def now(self):
        return self.stage.clock()

    def refuse(self, refusal, action, *args):
        """Assert that the call is refused and leaves every table as it was."""
        before = dump(self.stage.database, masked=False)
        with pytest.raises(refusal):
            action(*args)
        assert dump(self.stage.database, masked=False) == before

    def run(self, action, *args):
        """Call an action whose last parameter is the time."""
        return self.stage.do(lambda s: action(s, *args, self.now))

    def run_as_head(self, action, *args):
        return self.stage.do(lambda s: action(s, self.head(s), *args))

    def find_leader(self, unit):
        people = self.stage.do(lambda s: list_representatives(s, self.cluster_id, self.today))
        wanted = self.find(unit), Role.LEADER
        return next(person for person in people if (person.unit_id, person.role) == wanted)

    def find_actor(self, user_id):
        return self.stage.do(lambda s: access.find_actor(s, user_id, self.today))

    def invite(self, mandate_id):
        """Make a code as the operator, whose codes need no consent."""
        return self.stage.do(
            lambda s: mandates.create_invitation(s, None, mandate_id, self.now, self.stage.rng)
        )

    def present(self, user_id, code):
        state = self.stage.do(
            lambda s: joining.load_invitation_for_code(s, user_id, code, self.now, self.today)
        )
        return state.invitation_id

    def join(self, user_id, mandate_id):
        return self.run(
            joining.accept_invitation, user_id, self.present(user_id, self.invite(mandate_id))
        )

    def ask_for_seat(self, user_id, mandate_id):
        """Use the head's code for a seat that needs consent; return the request's id."""
        code = self.run_as_head(mandates.create_invitation, mandate_id, self.now, self.stage.rng)
        invitation_id = self.present(user_id, code)

        def work(session):
            with pytest.raises(ConsentNeeded) as needed:
                joining.accept_invitation(session, user_id, invitation_id, self.now)
            return ask_consent(session, needed.value.change, self.now).id

        return self.stage.do(work)

    def invite_as_administrator(self, *, heads=False):
        def work(session):
            cluster = session.get_one(Cluster, self.cluster_id)
            return invite_members(session, cluster, str, self.now, self.stage.rng, heads=heads)

        return self.stage.do(work)


@pytest.fixture
def seats(flat):
    return Seats(flat)


def test_a_code_that_was_never_made_invites_to_nothing(flat, seats):
    code = flat.code_for("Kho bạc")

    seats.refuse(WrongInvitation, seats.present, NEWCOMER, "AAAAA-AAAAA")

    assert seats.present(NEWCOMER, code) == flat.rows(Invitation)[-1].id


def test_a_code_is_good_until_it_expires(flat, seats):
    code = flat.code_for("Kho bạc")
    flat.clock.advance(VALID_FOR - timedelta(seconds=1))

    assert seats.present(NEWCOMER, code) == flat.rows(Invitation)[-1].id

    flat.clock.advance(timedelta(seconds=1))
    seats.refuse(InvitationOver, seats.present, NEWCOMER, code)


def test_of_two_who_present_one_code_only_the_first_to_accept_is_seated(flat, seats):
    code = flat.code_for("Kho bạc")
    first, second = seats.present(HOLDER, code), seats.present(NEWCOMER, code)
    seats.run(joining.accept_invitation, HOLDER, first)

    seats.refuse(InvitationOver, seats.run, joining.accept_invitation, NEWCOMER, second)

    assert seats.find_actor(HOLDER).seat.unit_id == seats.find("Kho bạc")
    assert seats.find_actor(NEWCOMER) is None


def test_a_seat_that_ended_after_its_code_was_presented_is_not_taken(flat, seats):
    invitation_id = seats.present(NEWCOMER, flat.code_for("Kho bạc"))
    seats.change(END, "Kho bạc")

    seats.refuse(InvitationOver, seats.run, joining.accept_invitation, NEWCOMER, invitation_id)


def test_consent_does_not_seat_an_account_that_has_joined_elsewhere_since(seats):
    mandate_id = seats.find_leader("Kho bạc").mandate_id
    seats.join(HOLDER, mandate_id)
    outdated = seats.ask_for_seat(NEWCOMER, mandate_id)
    seats.join(NEWCOMER, seats.find_leader("Hải quan").mandate_id)

    seats.refuse(RequestOutdated, seats.run, give_consent, None, outdated)

    seats.run(give_consent, None, seats.ask_for_seat(THIRD, mandate_id))

    assert seats.find_actor(THIRD).seat.mandate_id == mandate_id


def test_consent_does_not_unseat_somebody_whom_the_request_did_not_name(seats):
    held = seats.find_leader("Kho bạc").mandate_id
    seats.join(HOLDER, held)
    successor = seats.run_as_head(
        person_moves.name_successor, held, "Lê Thị Lan", seats.now, seats.today
    )
    outdated = seats.ask_for_seat(NEWCOMER, successor)
    seats.join(THIRD, held)

    seats.refuse(RequestOutdated, seats.run, give_consent, None, outdated)

    seats.run(give_consent, None, seats.ask_for_seat(NEWCOMER, successor))

    assert seats.find_actor(NEWCOMER).seat.mandate_id == successor


def test_a_representative_does_not_also_score_for_an_outside_body(seats):
    seats.join(HOLDER, seats.find_leader("Kho bạc").mandate_id)
    body = seats.run(outside_bodies.name_body, None, seats.cluster_id, seats.year, "Sở Nội vụ")
    appraiser = seats.cluster_id, body, "Lê Thị Lan", Role.APPRAISER
    mandate_id = seats.run_as_head(mandates.add_speaker, *appraiser, seats.now, seats.today)
    invitation_id = seats.present(HOLDER, seats.invite(mandate_id))

    seats.refuse(OnBothSides, seats.run, joining.accept_invitation, HOLDER, invitation_id)

    seats.run(joining.accept_invitation, NEWCOMER, invitation_id)

    assert seats.find_actor(NEWCOMER).body.mandate_id == mandate_id


def test_codes_are_revoked_only_for_a_seat_that_exists(flat, seats):
    mandate_id = seats.find_leader("Kho bạc").mandate_id
    seats.invite(mandate_id)

    seats.refuse(
        NotYourCluster, seats.run_as_head, mandates.revoke_invitations, UNKNOWN_ID, seats.now
    )

    seats.run_as_head(mandates.revoke_invitations, mandate_id, seats.now)

    assert flat.rows(Invitation)[-1].revoked_at == seats.now


def test_a_seat_that_was_moved_is_neither_moved_again_nor_handed_over(flat, seats):
    old, unit_id = seats.find_leader("Kho bạc").mandate_id, seats.find("Hải quan")
    when = seats.now, seats.today
    new = seats.run_as_head(person_moves.move_person, old, unit_id, *when)

    assert flat.rows(Mandate, id=new)[0].unit_id == unit_id
    seats.refuse(MandateOver, seats.run_as_head, person_moves.move_person, old, unit_id, *when)
    seats.refuse(
        MandateOver, seats.run_as_head, person_moves.name_successor, old, "Lê Thị Lan", *when
    )


def test_an_observers_seat_is_not_handed_on(flat, seats):
    leader = seats.find_leader("Kho bạc")
    observer = Mandate(
        person_id=leader.person_id,
        cluster_id=seats.cluster_id,
        role=Role.OBSERVER,
        from_on=seats.today,
    )
    flat.do(lambda s: s.add(observer))
    [observer] = flat.rows(Mandate, role=Role.OBSERVER, person_id=leader.person_id)
    successor = "Lê Thị Lan", seats.now, seats.today

    seats.refuse(
        NotYourCluster, seats.run_as_head, person_moves.name_successor, observer.id, *successor
    )
    assert seats.run_as_head(person_moves.name_successor, leader.mandate_id, *successor)


def test_the_head_does_not_rename_somebody_who_never_had_a_seat(flat, seats):
    flat.do(lambda s: s.add(Person(name="Người ngoài")))
    outsider, member = flat.rows(Person)[-1].id, seats.find_leader("Kho bạc").person_id
    name = "Lê Thị Lan"

    seats.refuse(NotForYou, seats.run_as_head, person_names.correct_name, outsider, name, seats.now)

    seats.run_as_head(person_names.correct_name, member, name, seats.now)

    assert flat.rows(Person, id=member)[0].name == name


def test_a_change_is_not_undone_once_a_seat_that_it_ends_was_edited(flat, seats):
    mandate_id = seats.find_leader("Kho bạc").mandate_id
    seats.undo(seats.change(END, "Kho bạc", days=5))

    assert flat.rows(Mandate, id=mandate_id)[0].to_on is None

    change = seats.change(END, "Kho bạc", days=5)
    seats.run_as_head(mandates.end_mandate, mandate_id, seats.now, seats.today)

    seats.refuse(ChangeBuiltOn, seats.undo, change)


def test_a_question_keeps_its_first_reply(flat, seats):
    seats.join(HOLDER, seats.find_leader("Kho bạc").mandate_id)
    seats.join(THIRD, seats.find_leader("Cục Thuế").mandate_id)
    asker, head = seats.find_actor(HOLDER), seats.find_actor(THIRD)
    inquiry_id = seats.run(questions_to_head.ask_head, asker, seats.cluster_id, "Họp ở đâu?")
    for _ in range(2):
        seats.run(questions_to_head.reply_to_inquiry, head, inquiry_id, "Hội trường A")

    seats.refuse(
        AlreadyReplied,
        seats.run,
        questions_to_head.reply_to_inquiry,
        head,
        inquiry_id,
        "Hội trường B",
    )

    assert [row.reply for row in flat.rows(Inquiry)] == ["Hội trường A"]


def test_only_a_subscribed_browser_confirms_a_notification(flat, seats):
    page, token_hash = PAGE_NUMBERS + 1, "a" * 64
    seats.join(page, seats.find_leader("Kho bạc").mandate_id)
    device = Device(token_hash=token_hash, user_id=page, made_at=seats.now, seen_at=seats.now)
    flat.do(lambda s: s.add(device))
    browser = seats.find_actor(page), token_hash[:SHOWN]

    seats.refuse(NoSuchAddress, seats.run, push.confirm_shown, *browser)

    address = {"endpoint": "https://push.invalid/1", "p256dh": "key", "auth": "secret"}
    flat.do(lambda s: s.add(PushSubscription(device=token_hash, since=seats.now, **address)))
    stranger = seats.find_actor(page), "b" * SHOWN
    seats.refuse(NoSuchAddress, seats.run, push.confirm_shown, *stranger)
    seats.run(push.confirm_shown, *browser)

    assert [row.confirmed for row in flat.rows(PushSubscription)] == [True]


def test_only_a_confirmed_zalo_chat_may_act_for_its_person(flat, seats):
    person_id = seats.join(HOLDER, seats.find_leader("Kho bạc").mandate_id)

    def set_address(kind, address):
        flat.do(
            lambda s: s.merge(NotificationAddress(person_id=person_id, kind=kind, address=address))
        )

    seats.refuse(NoSuchAddress, seats.run, zalo_consent.allow_chat, person_id, AddressKind.ZALO_BOT)
    for kind, address in ((AddressKind.ZALO_BOT, ""), (AddressKind.MAIL, "lan@example.org")):
        set_address(kind, address)
        seats.refuse(NoSuchAddress, seats.run, zalo_consent.allow_chat, person_id, kind)

    set_address(AddressKind.ZALO_BOT, "chat-1")
    seats.run(zalo_consent.allow_chat, person_id, AddressKind.ZALO_BOT)

    assert [row.person_id for row in flat.rows(Account, channel="zalo")] == [person_id]


def test_the_administrator_invites_units_without_seats_but_no_head_if_none_is_named(flat, seats):
    people = flat.do(lambda s: list_representatives(s, seats.cluster_id, seats.today))

    def end_all_seats(session):
        head = seats.head(session)
        for person in people:
            mandates.end_mandate(session, head, person.mandate_id, seats.now, seats.today)

    assert seats.invite_as_administrator()

    flat.do(end_all_seats)

    assert [slip.speaker.role for slip in seats.invite_as_administrator()] == [Role.LEADER] * 8

    flat.do(lambda session: session.execute(delete(OfficeTerm)))

    seats.refuse(NobodyToInvite, partial(seats.invite_as_administrator, heads=True))


def test_codes_are_described_for_printing_only_while_they_are_good(flat, seats):
    invited = seats.invite_as_administrator()
    cluster, codes = flat.rows(Cluster, id=seats.cluster_id)[0], [slip.code for slip in invited]

    assert seats.run(describe_codes, cluster, codes) == invited

    flat.clock.advance(VALID_FOR)
    seats.refuse(InvitationsOutdated, seats.run, describe_codes, cluster, codes)


def test_no_code_is_checked_and_no_test_is_sent_without_an_address(flat, seats):
    person_id = seats.join(HOLDER, seats.find_leader("Kho bạc").mandate_id)
    me = seats.find_actor(HOLDER)
    send_test = notification_addresses.queue_test_message

    seats.refuse(NoSuchAddress, seats.run, notification_addresses.confirm_mail, me, "123456")
    seats.refuse(NoSuchAddress, seats.run, send_test, me, AddressKind.MAIL)

    address = {"person_id": person_id, "kind": AddressKind.MAIL, "address": "lan@example.org"}
    flat.do(lambda s: s.add(NotificationAddress(**address)))
    assert seats.run(send_test, me, AddressKind.MAIL)


def test_only_a_confirmed_address_may_get_codes_that_sign_in(flat, seats):
    person_id = seats.join(HOLDER, seats.find_leader("Kho bạc").mandate_id)
    allow, me = (
        partial(notification_addresses.allow_sign_in, allowed=True),
        seats.find_actor(HOLDER),
    )

    def set_address(address):
        flat.do(
            lambda s: s.merge(
                NotificationAddress(person_id=person_id, kind=AddressKind.MAIL, address=address)
            )
        )

    seats.refuse(NoSuchAddress, seats.run, allow, me)
    set_address("")
    seats.refuse(NoSuchAddress, seats.run, allow, me)

    set_address("lan@example.org")
    seats.run(allow, me)

    assert [row.signs_in for row in flat.rows(NotificationAddress, kind=AddressKind.MAIL)] == [True]
