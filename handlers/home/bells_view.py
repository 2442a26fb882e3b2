"""How somebody is told whose page makes no sound: their bells, and the texts that set them up."""

from collections.abc import Mapping, Sequence
from dataclasses import replace

from markupsafe import Markup

from handlers.i18n import Translator
from handlers.reminders.ringing import Alert
from handlers.screen import Button, Screen, blocks, button, lines, to_plain_text
from handlers.words import bold, small
from models.people.queries.push import PushDevice, PushState
from models.people.queries.reach import BellState
from models.people.tables import BellKind, BellTrouble


def bell_name(kind: BellKind, t: Translator) -> Markup:
    """What a kind is called."""
    return {
        BellKind.MAIL: t("E-mail"),
        BellKind.ZALO_BOT: t("Zalo (bot)"),
        BellKind.ZALO_OA: t("Zalo (official account)"),
    }[kind]


def shown(
    bells: Sequence[BellState],
    places: Mapping[str, str],
    topic: str,
    t: Translator,
    devices: Sequence[PushDevice] = (),
    this_device: str = "",
    *,
    offers_sign_in: bool = True,
) -> Screen:
    """What rings, how it does, and what may be added on this device."""
    mine = {each.kind: each for each in bells}
    waits = BellKind.MAIL in mine and mine[BellKind.MAIL].asked
    here = next((each for each in devices if each.id == this_device), None)
    subscribed = [each for each in devices if each.state is not PushState.OFF]
    is_set_up = any(each.address for each in bells) or any(
        each.state is PushState.WORKING for each in devices
    )
    text = blocks(
        bold(t("🔔 Being told of news")),
        not (bells or subscribed)
        and t("Choose where reminders of deadlines, meetings and votes should come."),
        lines(
            *(_describe_device(each, t, is_here=each is here) for each in subscribed),
            *(_line(each, t) for each in bells),
        ),
        any(each.signs_in for each in bells)
        and t("🔑 Signing in by e-mail is on: whoever reads that mailbox can act in your name."),
        waits and _asked(mine[BellKind.MAIL], t),
        here and _is_in_app(here.kind) and not is_set_up and small(_advise(here.kind, t)),
    )
    ways = [
        button(_adding(kind, t), *_way(kind))
        for kind in sorted(BellKind, key=lambda kind: kind is BellKind.MAIL)
        if kind in places and not (kind in mine and mine[kind].address)
    ]
    if here and here.state is not PushState.WORKING and not _is_in_app(here.kind):
        is_off = here.state is PushState.OFF
        label = t("🔔 Notifications on this device") if is_off else t("🔔 Send another trial")
        ways.insert(0, button(label, "bells.device"))
    if is_set_up:
        ways.insert(0, button(t("✅ Done"), "join.next"))
    else:
        ways.append(button(t("Later"), "join.next", role="link"))
    if not waits and not ways[0].role:
        ways[0] = replace(ways[0], style="primary")
    rows: list[tuple[Button, ...]] = [(each,) for each in ways]
    rows += [row for each in bells if each.address for row in _of_one(each, t, offers_sign_in)]
    for each in subscribed:
        label = t("Switch off: %(name)s", name=_name_device(each, t, is_here=each is here))
        rows.append((button(label, "bells.mute", each.id, role="link"),))
    back = (button(t("◀️ Settings"), "settings.show", role="back"),)
    return Screen(
        text,
        (*rows, back),
        route="bells.show",
        topic=topic,
        asks="bells.code" if waits else "",
        per_device=bool(devices),
    )


def _is_in_app(kind: str) -> bool:
    """Tell whether the page is shown inside another app, where no browser has Web Push."""
    return kind.startswith(("Zalo", "Facebook"))


def _name_device(device: PushDevice, t: Translator, *, is_here: bool) -> str:
    return t("This device") if is_here else device.kind or t("Another device")


def _describe_device(device: PushDevice, t: Translator, *, is_here: bool) -> Markup:
    name = _name_device(device, t, is_here=is_here)
    if device.state is PushState.WORKING:
        return t("✅ %(name)s: notifications arrive", name=name)
    if device.state is PushState.TRIED:
        return t("⏳ %(name)s: a trial notification is on its way", name=name)
    return t("⚠️ %(name)s: the last notification did not arrive", name=name)


def _advise(kind: str, t: Translator) -> Markup:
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
    text = blocks(bold(t("Notifications could not be switched on")), _advise(kind, t))
    rows = (
        (button(t("Try again"), "bells.device", style="primary"),),
        (button(t("Choose another way"), "bells.show"),),
    )
    return Screen(text, rows, route="bells.device", per_device=True)


def _way(kind: BellKind) -> tuple[str, ...]:
    return ("bells.mail",) if kind is BellKind.MAIL else ("bells.bind", kind.value)


def _adding(kind: BellKind, t: Translator) -> Markup:
    return {
        BellKind.MAIL: t("➕ By e-mail"),
        BellKind.ZALO_BOT: t("➕ By Zalo (bot)"),
        BellKind.ZALO_OA: t("➕ By Zalo (official account)"),
    }[kind]


def _line(bell: BellState, t: Translator) -> Markup | str:
    if not bell.address:
        return ""
    name = bell_name(bell.kind, t)
    if bell.kind is BellKind.MAIL:
        name += Markup(" {}").format(bell.address)
    if bell.trouble is not None:
        return Markup("🔕 {}: {}").format(name, _trouble(bell.trouble, t))
    if bell.fault:
        return t("⚠️ %(name)s: the last text could not be sent", name=name)
    if bell.on_its_way:
        return t("🔔 %(name)s: a text is on its way", name=name)
    if bell.rang_at is not None:
        return t("🔔 %(name)s: last used at %(when)s", name=name, when=t.moment(bell.rang_at))
    return t("🔔 %(name)s: ready", name=name)


def _trouble(trouble: BellTrouble, t: Translator) -> Markup:
    return {
        BellTrouble.GONE: t("takes no messages any more"),
        BellTrouble.CLOSED: t("please write a word there in Zalo, then it works again"),
        BellTrouble.SPENT: t("this month's messages are used up"),
        BellTrouble.OFF: t("switched off by the administrator"),
    }[trouble]


def _asked(bell: BellState, t: Translator) -> Markup:
    if bell.undelivered:
        return t(
            "⚠️ No code could be sent to %(address)s. Please check the address and enter it again.",
            address=bell.asked,
        )
    return t(
        "A code of 6 digits is on its way to <b>%(address)s</b>. Please type it here. If it does "
        "not come, please look among the unwanted mail, too.",
        address=bell.asked,
    )


def _of_one(bell: BellState, t: Translator, offers_sign_in: bool) -> list[tuple[Button, ...]]:
    name = bell_name(bell.kind, t)
    first = button(t("🔔 Try %(name)s", name=name), "bells.try", bell.kind.value)
    last = button(t("Remove %(name)s", name=name), "bells.remove", bell.kind.value)
    other = button(t("✏️ Another address"), "bells.mail")
    login = (
        button(t("Switch off signing in by e-mail"), "bells.allow", 0)
        if bell.signs_in
        else button(t("🔑 Sign in by e-mail"), "bells.login")
    )
    of_mail = [(other,), (login,)] if offers_sign_in or bell.signs_in else [(other,)]
    return [(first, last), *(of_mail if bell.kind is BellKind.MAIL else [])]


def ask_sign_in(address: str, t: Translator) -> Screen:
    """Warn of shared mailboxes before an address becomes a way in."""
    text = blocks(
        bold(t("🔑 Sign in by e-mail")),
        t("If you lose your phone, a code sent to %(address)s opens your page.", address=address),
        t(
            "⚠️ Whoever reads that mailbox can then sign in, change the sheet and vote in your "
            "name. Do not allow it for a shared mailbox, such as the clerk's."
        ),
    )
    rows = (
        (button(t("No, reminders only"), "bells.allow", 0, style="primary"),),
        (button(t("Only I read it: allow"), "bells.allow", 1),),
    )
    return Screen(text, rows, route="bells.login")


def ask_mail(t: Translator) -> Screen:
    """To which address."""
    text = blocks(
        bold(t("➕ By e-mail")),
        t(
            "Please type your e-mail address, for example van.an@tinh.gov.vn. A code is sent "
            "there, which is then typed here."
        ),
    )
    back = (button(t("◀️ Back"), "bells.show"),)
    return Screen(text, (back,), route="bells.mail", asks="bells.mail")


def binding(kind: BellKind, place: str, code: str, topic: str, t: Translator) -> Screen:
    """The code that is to be sent from Zalo; it stands in a message that is kept nowhere."""
    secret = t(
        "The code to send in Zalo: <b>%(code)s</b>. It holds for 5 minutes and for this account "
        "alone; please do not pass it on.",
        code=code,
    )
    text = blocks(
        bold(bell_name(kind, t)),
        lines(
            t("1. Open “%(place)s” in Zalo on your phone.", place=place),
            kind is BellKind.ZALO_OA and t("2. Press “Follow” (Quan tâm) there."),
            t("Then send the code as a message. This page shows it as soon as it has arrived."),
        ),
        small(t("If nothing happens within a minute, please send the code once more.")),
    )
    rows = (
        (Button(to_plain_text(t("Open Zalo")), url=place, style="primary"),),
        (button(t("🔄 Another code"), "bells.bind", kind.value),),
        (button(t("◀️ Back"), "bells.show"),),
    )
    return Screen(text, rows, route="bells.show", topic=topic, secrets=(secret,))


def zalo_away(t: Translator) -> Markup:
    """Nobody knows yet where a code could be sent."""
    return t("⚠️ Zalo does not answer just now. Please try again later.")


def bound(t: Translator) -> Markup:
    """An address is confirmed."""
    return t("✅ The texts come there from now on.")


def wrong_code(t: Translator) -> Markup:
    """Nothing was confirmed."""
    return t(
        "⚠️ That is not the code, or it is over. Please look at the newest mail, or enter the "
        "address again for a new code."
    )


def tried(t: Translator, *, owed: bool) -> Markup:
    """Whether a text leaves now."""
    if owed:
        return t("A short text is being sent. It may take a minute to arrive.")
    return t("One was sent a moment ago. Please wait a minute.")


def removed(t: Translator) -> Markup:
    """Nothing more comes there."""
    return t("✅ Nothing more is sent there.")


# -- texts that leave ------------------------------------------------------------------------------


def code_mail(code: str, t: Translator) -> tuple[str, str]:
    """The mail that confirms an address."""
    text = t(
        "The code that confirms this address: %(code)s. Please type it on the page of the "
        "emulation cluster within 30 minutes. If you did not ask for it, nothing needs to be done.",
        code=code,
    )
    return to_plain_text(t("Code: %(code)s", code=code)), to_plain_text(text, 300)


def trial(page: str, t: Translator) -> tuple[str, str]:
    """The text of “ring once now”."""
    subject = t("The reminders of the emulation cluster reach you here")
    opens = t("Open: %(page)s", page=page) if page else ""
    return to_plain_text(
        subject, 200
    ), f"{to_plain_text(subject, 200)}. {to_plain_text(opens, 90)}".strip()


def word_trial_push(t: Translator) -> Alert:
    """Return the notification that shows that a browser gets them."""
    return Alert(
        "", to_plain_text(t("Reminders will appear like this on this device."), 200), "", ""
    )


def answer(page: str, t: Translator, *, bound: bool) -> str:
    """What somebody is told who has written from Zalo."""
    opens = t("Open: %(page)s", page=page) if page else ""
    if bound:
        said = t("✅ Connected. News of the emulation cluster is told here from now on.")
    else:
        said = t("Only short reminders are sent here; everything is done on the page.")
    return to_plain_text(f"{said.striptags()} {opens}".strip(), 300)
