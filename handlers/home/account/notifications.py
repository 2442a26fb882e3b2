"""Notification settings for people who use the page: push, e-mail and Zalo."""

from handlers.home.account import notifications_view as view
from handlers.toolkit import on
from handlers.toolkit.field_kinds import OwnValue
from handlers.toolkit.screen import Screen
from handlers.toolkit.turn import Turn
from models.people.actions.channels import notification_addresses as act
from models.people.actions.channels.push import delete_subscription
from models.people.actions.signing_in.devices import create_sign_in_code
from models.people.queries.delivery_settings import list_notification_addresses
from models.people.queries.push import PUSH, PushDevice, list_signed_in_browsers
from models.people.refusals import NoSuchAddress
from models.people.tables import AddressKind
from models.shared.refusals import UnknownButton


def _require_channel(turn: Turn, kind: AddressKind) -> None:
    """Raise UnknownButton unless the operator has set up this channel."""
    if kind not in turn.installation.notifier_contacts:
        raise UnknownButton


def _get_topic(turn: Turn) -> str:
    return act.make_addresses_topic(turn.me.person_id)


@on.show("bells.show", needs="token")
def show_notification_settings(turn: Turn) -> Screen:
    """Show the addresses and devices at which the person is notified."""
    addresses = list_notification_addresses(turn.session, turn.me.person_id)
    devices = _list_devices(turn)
    return view.render_notification_settings(
        addresses,
        turn.installation.notifier_contacts,
        _get_topic(turn),
        turn.t,
        devices,
        turn.device,
        offers_sign_in=turn.installation.mail_signs_in,
    )


def _list_devices(turn: Turn) -> tuple[PushDevice, ...]:
    return (
        list_signed_in_browsers(turn.session, turn.me.person_id)
        if PUSH in turn.installation.notifier_contacts
        else ()
    )


@on.show("bells.device", needs="token")
def explain_push(turn: Turn) -> Screen:
    """Say why this browser shows no notifications. Where it can, a script answers the button."""
    kind = next((device.kind for device in _list_devices(turn) if device.id == turn.device), "")
    return view.explain_push(kind, turn.t)


@on.act("bells.mute", needs="token")
def stop_push(turn: Turn, device_id: str) -> Screen:
    """Switch off the notifications of one of my browsers."""
    delete_subscription(turn.session, turn.me, device_id, turn.now)
    return show_notification_settings(turn).with_notice(view.say_address_removed(turn.t))


@on.show("bells.mail", needs="token")
def ask_mail_address(turn: Turn) -> Screen:
    """Ask for an e-mail address, if the operator has set up mail."""
    _require_channel(turn, AddressKind.MAIL)
    return view.ask_email_address(turn.t)


@on.text("bells.mail", kind=OwnValue())
def save_mail_address(turn: Turn) -> Screen:
    """Send a confirmation code to the typed address."""
    act.ask_mail(turn.session, turn.me, turn.text, turn.now)
    return show_notification_settings(turn)


@on.text("bells.code", kind=OwnValue())
def confirm_mail_code(turn: Turn) -> Screen:
    """Confirm the address by its code, or take a corrected address instead."""
    if "@" in turn.text:
        return save_mail_address(turn)
    is_confirmed = act.confirm_mail(turn.session, turn.me, turn.text, turn.now)
    return show_notification_settings(turn).with_notice(
        view.say_address_confirmed(turn.t) if is_confirmed else view.say_code_wrong(turn.t)
    )


@on.act("bells.zalo", needs="token", signs_in=True)
def add_zalo_login(turn: Turn, kind: AddressKind) -> Screen:
    """Show a sign-in code to send in Zalo, where its sender is asked to agree to work there."""
    _require_channel(turn, kind)
    place = turn.installation.notifier_contacts[kind]
    if not place:
        return show_notification_settings(turn).with_notice(view.say_zalo_unavailable(turn.t))
    code = create_sign_in_code(turn.session, turn.me.chat, turn.now, turn.rng)
    return view.render_zalo_code(kind, place, code, _get_topic(turn), turn.t, signs_in=True)


@on.act("bells.bind", needs="token")
def connect_zalo(turn: Turn, kind: AddressKind) -> Screen:
    """Show a code that connects the Zalo account from which it is sent, for reminders only."""
    _require_channel(turn, kind)
    if not turn.installation.notifier_contacts[kind]:
        return show_notification_settings(turn).with_notice(view.say_zalo_unavailable(turn.t))
    code = act.make_zalo_code(turn.session, turn.me, kind, turn.now, turn.rng)
    return view.render_zalo_code(
        kind, turn.installation.notifier_contacts[kind], code, _get_topic(turn), turn.t
    )


@on.act("bells.try", needs="token")
def send_trial_notification(turn: Turn, kind: AddressKind) -> Screen:
    """Send a trial notification, unless one was sent a moment ago."""
    _require_channel(turn, kind)
    is_queued = act.queue_test_message(turn.session, turn.me, kind, turn.now)
    return show_notification_settings(turn).with_notice(
        view.say_trial_sent(turn.t, is_queued=is_queued)
    )


@on.act("bells.remove", needs="token")
def remove_notification_address(turn: Turn, kind: AddressKind) -> Screen:
    """Stop notifying the person through this channel."""
    act.remove_address(turn.session, turn.me, kind, turn.now)
    return show_notification_settings(turn).with_notice(view.say_address_removed(turn.t))


@on.show("bells.login", needs="token")
def ask_sign_in(turn: Turn) -> Screen:
    """Say what signing in by mail means, before it is allowed."""
    for state in list_notification_addresses(turn.session, turn.me.person_id):
        if state.kind is AddressKind.MAIL and state.address:
            return view.ask_sign_in(state.address, turn.t)
    raise NoSuchAddress


@on.act("bells.allow", needs="token")
def choose_sign_in(turn: Turn, allowed: bool) -> Screen:
    """Allow or forbid signing in by mail."""
    act.allow_sign_in(turn.session, turn.me, turn.now, allowed=allowed)
    return show_notification_settings(turn)
