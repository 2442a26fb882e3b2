"""Screens of the notification settings, and the messages that confirm an address."""

from collections.abc import Mapping, Sequence
from dataclasses import replace

from markupsafe import Markup

from handlers.reminders.notification_text import Alert
from handlers.toolkit.formatting import bold
from handlers.toolkit.i18n import Translator
from handlers.toolkit.layout import Details, Entry, Layout, Status
from handlers.toolkit.navigation import make_back_row
from handlers.toolkit.screen import Button, PageParts, Screen, button, compose, to_plain_text
from models.people.queries.delivery_settings import AddressState
from models.people.queries.push import PushDevice, PushState
from models.people.tables import AddressKind, AddressProblem


def name_channel(kind: AddressKind, t: Translator) -> Markup:
    """Name a notification channel."""
    return {
        AddressKind.MAIL: t("Email"),
        AddressKind.ZALO_BOT: t("Zalo (bot)"),
        AddressKind.ZALO_OA: t("Zalo (official account)"),
    }[kind]


def render_notification_settings(
    addresses: Sequence[AddressState],
    places: Mapping[str, str],
    topic: str,
    t: Translator,
    devices: Sequence[PushDevice] = (),
    this_device: str = "",
    *,
    offers_sign_in: bool = True,
) -> Screen:
    """Render the person's addresses and devices with their states, and what can be added."""
    by_kind = {state.kind: state for state in addresses}
    awaits_code = AddressKind.MAIL in by_kind and by_kind[AddressKind.MAIL].asked
    current = next((device for device in devices if device.id == this_device), None)
    subscribed = [device for device in devices if device.state is not PushState.OFF]
    is_set_up = any(state.address for state in addresses) or any(
        device.state is PushState.WORKING for device in devices
    )
    is_in_app = current is not None and _is_in_app(current.kind)
    sign_in_warning = (
        t("🔑 Signing in by e-mail is on: whoever reads that mailbox can act in your name.")
        if any(state.signs_in for state in addresses)
        else ""
    )
    layout = Layout(
        t("Notifications"),
        body=sign_in_warning,
        entries=(
            *(_describe_device(device, t, is_here=device is current) for device in subscribed),
            *(_describe_address(state, t) for state in addresses if state.address),
        ),
        footnote=_advise_on_push("Zalo", t) if is_in_app and not is_set_up else "",
    )
    if awaits_code:
        layout = replace(layout, question=_ask_for_code(by_kind[AddressKind.MAIL], t))
    elif not (addresses or subscribed):
        question = t("Choose where reminders of deadlines, meetings and votes should come.")
        layout = replace(layout, question=question)
    choices = [
        _make_setup_button(kind, t)
        for kind in sorted(AddressKind, key=lambda kind: kind is AddressKind.MAIL)
        if kind in places and not (kind in by_kind and by_kind[kind].address)
    ]
    if current and current.state is not PushState.WORKING and not _is_in_app(current.kind):
        is_off = current.state is PushState.OFF
        label = t("Notifications on this device") if is_off else t("Send another trial")
        choices.insert(0, button(label, "bells.device"))
    if is_set_up:
        choices.insert(0, button(t("Done"), "join.next"))
    else:
        choices.append(button(t("Later"), "join.next", role="link"))
    if not awaits_code and not choices[0].role:
        choices[0] = replace(choices[0], style="primary")
    rows: list[tuple[Button, ...]] = [(choice,) for choice in choices]
    rows += [
        row
        for state in addresses
        if state.address
        for row in _list_address_buttons(state, t, offers_sign_in)
    ]
    for device in subscribed:
        label = t("Switch off: %(name)s", name=_name_device(device, t, is_here=device is current))
        rows.append((button(label, "bells.mute", device.id, role="link"),))
    back = make_back_row(t, "settings.show")
    return compose(
        layout,
        (*rows, back),
        route="bells.show",
        topic=topic,
        asks="bells.code" if awaits_code else "",
        page=PageParts(per_device=bool(devices)),
    )


def _is_in_app(kind: str) -> bool:
    """Tell whether the page is shown inside another app, where no browser has Web Push."""
    return kind.startswith(("Zalo", "Facebook"))


def _name_device(device: PushDevice, t: Translator, *, is_here: bool) -> str:
    return t("This device") if is_here else device.kind or t("Another device")


def _describe_device(device: PushDevice, t: Translator, *, is_here: bool) -> Entry:
    name = _name_device(device, t, is_here=is_here)
    if device.state is PushState.WORKING:
        return Entry(name, status=Status(t("notifications arrive"), "good"))
    if device.state is PushState.TRIED:
        return Entry(name, status=Status(t("a trial notification is on its way"), "waiting"))
    return Entry(name, status=Status(t("the last notification did not arrive"), "bad"))


def _advise_on_push(kind: str, t: Translator) -> Markup:
    if _is_in_app(kind):
        return t("For notifications on this phone, open the page in Chrome or Safari.")
    if kind.endswith(("iPhone", "iPad")):
        return t(
            "An iPhone or iPad needs iOS 16.4 or later. In Safari press Share, then “Add to Home "
            "Screen”. Open the page from the new icon, sign in and try again."
        )
    return t(
        "Press the sign to the left of the page's address, allow notifications and try again. "
        "Private windows show none."
    )


def explain_push(kind: str, t: Translator) -> Screen:
    """Say what to do on a kind of device where notifications could not be switched on."""
    layout = Layout(t("Notifications could not be switched on"), body=_advise_on_push(kind, t))
    rows = (
        (button(t("Try again"), "bells.device", style="primary"),),
        (button(t("Choose another way"), "bells.show", role="link"),),
    )
    return compose(layout, rows, route="bells.device", page=PageParts(per_device=True))


def _make_setup_button(kind: AddressKind, t: Translator) -> Button:
    if kind is AddressKind.MAIL:
        return button(t("By e-mail"), "bells.mail")
    label = t("By Zalo (bot)") if kind is AddressKind.ZALO_BOT else t("By Zalo (official account)")
    return button(label, "bells.zalo", kind.value)


def _describe_address(state: AddressState, t: Translator) -> Entry:
    notes = [state.address] if state.kind is AddressKind.MAIL else []
    if state.problem is not None:
        status = Status(t("paused"), "bad")
        notes.append(_describe_problem(state.problem, t))
    elif state.fault:
        status = Status(t("the last text could not be sent"), "bad")
    elif state.on_its_way:
        status = Status(t("a text is on its way"), "waiting")
    else:
        status = Status(t("ready for texts"), "good")
        if state.rang_at is not None:
            notes.append(t("last used at %(when)s", when=t.moment(state.rang_at)))
    return Entry(name_channel(state.kind, t), status=status, note=Markup(" · ").join(notes))


def _describe_problem(problem: AddressProblem, t: Translator) -> Markup:
    return {
        AddressProblem.GONE: t("takes no messages any more"),
        AddressProblem.CLOSED: t("please write a word there in Zalo, then it works again"),
        AddressProblem.SPENT: t("the day's or the month's messages are used up"),
        AddressProblem.OFF: t("switched off by the administrator"),
    }[problem]


def _ask_for_code(state: AddressState, t: Translator) -> Markup:
    if state.undelivered:
        return t(
            "⚠️ No code could be sent to %(address)s. Please check the address and enter it again.",
            address=state.asked,
        )
    return t(
        "A code of 6 digits is on its way to <b>%(address)s</b>. Please type it here. If it does "
        "not come, please look among the unwanted mail, too.",
        address=state.asked,
    )


def _list_address_buttons(
    state: AddressState, t: Translator, offers_sign_in: bool
) -> list[tuple[Button, ...]]:
    name = name_channel(state.kind, t)
    kind = state.kind.value
    trial = button(t("Try %(name)s", name=name), "bells.try", kind, role="link")
    remove = button(t("Remove %(name)s", name=name), "bells.remove", kind, role="link")
    change = button(t("Another address"), "bells.mail", role="link")
    login = (
        button(t("Switch off signing in by e-mail"), "bells.allow", 0, role="link")
        if state.signs_in
        else button(t("Sign in by e-mail"), "bells.login", role="link")
    )
    mail_rows = [(change,), (login,)] if offers_sign_in or state.signs_in else [(change,)]
    return [(trial, remove), *(mail_rows if state.kind is AddressKind.MAIL else [])]


def ask_sign_in(address: str, t: Translator) -> Screen:
    """Warn of shared mailboxes before an address may be used to sign in."""
    layout = Layout(
        t("Sign in by e-mail"),
        body=t(
            "If you lose your phone, a code sent to %(address)s opens your page.", address=address
        ),
        question=t(
            "⚠️ Whoever reads that mailbox can then sign in, change the sheet and vote in your "
            "name. Do not allow it for a shared mailbox, such as the clerk's."
        ),
    )
    rows = (
        (button(t("No, reminders only"), "bells.allow", 0, style="primary"),),
        (button(t("Only I read it: allow"), "bells.allow", 1),),
        make_back_row(t, "bells.show"),
    )
    return compose(layout, rows, route="bells.login")


def ask_email_address(t: Translator) -> Screen:
    """Ask for the e-mail address to notify."""
    layout = Layout(
        t("By e-mail"),
        question=t("What is your e-mail address? A code is sent there to confirm it."),
        placeholder="van.an@tinh.gov.vn",
    )
    return compose(layout, (make_back_row(t, "bells.show"),), route="bells.mail", asks="bells.mail")


def render_zalo_code(
    kind: AddressKind, place: str, code: str, topic: str, t: Translator, *, signs_in: bool = False
) -> Screen:
    """Explain how to connect Zalo, for work (`signs_in`) or reminders. The code is never stored."""
    purpose = (
        t("Be reminded, score and vote right in Zalo.") if signs_in else t("Only be reminded there")
    )
    instruction = (
        t("Open Zalo, press “Follow” (Quan tâm), and send this code there:")
        if kind is AddressKind.ZALO_OA
        else t("Open Zalo, and send this code to the bot:")
    )
    layout = Layout(
        name_channel(kind, t),
        body=purpose,
        question=instruction,
        footnote=t(
            "It holds for 5 minutes and is for you alone. If nothing happens, send it again."
        ),
        details=Details(t("Zalo is on another device"), t("Open %(place)s there.", place=place)),
    )
    route = "bells.zalo" if signs_in else "bells.bind"
    another = button(t("Another code"), route, kind.value, role="link")
    reminders_only = button(t("Only be reminded there"), "bells.bind", kind.value, role="link")
    rows = (
        (Button(to_plain_text(t("Open Zalo")), url=place, style="primary"),),
        (another, reminders_only) if signs_in else (another,),
        make_back_row(t, "bells.show"),
    )
    return compose(layout, rows, route="bells.show", topic=topic, secrets=(bold(code),))


def say_zalo_unavailable(t: Translator) -> Markup:
    """Say that Zalo cannot be connected now, because the bot's address there is unknown."""
    return t("⚠️ Zalo does not answer just now. Please try again later.")


def say_address_confirmed(t: Translator) -> Markup:
    """Say that an address has been confirmed."""
    return t("✅ The texts come there from now on.")


def say_code_wrong(t: Translator) -> Markup:
    """Say that the typed code is wrong or has expired."""
    return t(
        "⚠️ That is not the code, or it is over. Please look at the newest mail, or enter the "
        "address again for a new code."
    )


def say_trial_sent(t: Translator, *, is_queued: bool) -> Markup:
    """Say that a trial is being sent (`is_queued`), or that one was sent a moment ago."""
    if is_queued:
        return t("A short text is being sent. It may take a minute to arrive.")
    return t("One was sent a moment ago. Please wait a minute.")


def say_address_removed(t: Translator) -> Markup:
    """Say that an address or device gets no more notifications."""
    return t("✅ Nothing more is sent there.")


# -- texts that leave ------------------------------------------------------------------------------


def write_code_mail(code: str, t: Translator) -> tuple[str, str]:
    """Return the subject and text of the mail that confirms an address."""
    text = t(
        "The code that confirms this address: %(code)s. Please type it on the page of the "
        "emulation cluster within 30 minutes. If you did not ask for it, nothing needs to be done.",
        code=code,
    )
    return to_plain_text(t("Code: %(code)s", code=code)), to_plain_text(text, 300)


def write_trial_message(page: str, t: Translator) -> tuple[str, str]:
    """Return the subject and text of a trial notification."""
    subject = t("The reminders of the emulation cluster reach you here")
    opens = t("Open: %(page)s", page=page) if page else ""
    plain_subject = to_plain_text(subject, 200)
    return plain_subject, f"{plain_subject}. {to_plain_text(opens, 90)}".strip()


def render_trial_push(t: Translator) -> Alert:
    """Return the notification that shows that a browser gets them."""
    return Alert(
        "", to_plain_text(t("Reminders will appear like this on this device."), 200), "", ""
    )


def write_zalo_reply(page: str, t: Translator, *, bound: bool) -> str:
    """Reply to a message from Zalo. `bound`: that message has just connected the account."""
    opens = t("Open: %(page)s", page=page) if page else ""
    if bound:
        reply = t("✅ Connected. News of the emulation cluster is told here from now on.")
    else:
        reply = t("Only short reminders are sent here; everything is done on the page.")
    return to_plain_text(f"{reply.striptags()} {opens}".strip(), 300)


def write_reply_to_unreadable_message(page: str, t: Translator) -> str:
    """Reply to a stranger's empty message: one with a link, or any of a protected account."""
    reply = t(
        "Please type only the code from your invitation: the bot cannot read a message with a "
        "link.\nIf you did, Zalo does not let the bot read your account. Ask the head of the "
        "cluster for another way."
    )
    opens = t("Open: %(page)s", page=page).striptags() if page else ""
    return f"{reply.unescape()} {opens}".strip()
