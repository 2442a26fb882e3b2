"""Personal settings, seats and reminders."""

from dataclasses import replace
from functools import partial
from random import SystemRandom

from bot.turns.events import Event
from bot.turns.routing import handle_event
from handlers.intents.conversation_keys import REMINDER
from handlers.routing_tables import on
from models.people.actions import mandates
from models.people.actions.channels import notification_addresses
from models.people.actions.signing_in import devices, logins, pins
from models.people.queries.members import map_unit_names
from models.people.tables import AddressKind, Invitation, NotificationAddress, PushSubscription
from models.shared.messaging_tables import Card, ZaloGroup
from tests.authorization.cast import ROLES
from tests.authorization.scenarios.scoring import open_period

CHANCE = SystemRandom()


def play_settings(play):
    leader, do = play.leader, play.database.do
    leader.press("settings.language:en", "settings.loud:1", "settings.rest:22:6", keep=False)
    leader.press("home.seat:2", "personal.file", keep=False)
    leader.type("settings.named", "Lê Văn An")
    leader.type("settings.zone", "Asia/Tokyo", keep=False)
    with play.preparing():
        for role in ROLES.keys() - {"removed", "stranger"}:
            getattr(play, role).type("settings.zone", "Asia/Tokyo")
    leader.press("settings.clocks", "bells.zalo:zalo-bot", "bells.bind:zalo-bot")
    leader.type("bells.mail", "an@example.org")
    code = do(
        lambda s: notification_addresses.make_mail_code(
            s.get(NotificationAddress, (2, AddressKind.MAIL)), play.now, CHANCE
        )
    )
    leader.type("bells.code", code)
    play.wait(hours=1)
    leader.press("bells.try:mail", "bells.allow:1", "bells.remove:mail", "ways.code")
    play.stranger.start(do(lambda s: devices.create_sign_in_code(s, 2, play.now, CHANCE)))
    play.stranger.press("join.way", keep=False)
    do(
        lambda s: devices.sign_in(
            s, logins.ensure_page_account(s, 2, play.now, CHANCE), "token", play.now
        )
    )
    do(lambda s: pins.store_pin(s, "token", "hash", play.now))
    device = devices.hash_token("token")
    address = {"endpoint": "https://web.push.apple.com/a", "p256dh": "", "auth": ""}
    do(lambda s: s.add(PushSubscription(device=device, since=play.now, **address)))
    shown = device[: logins.SHOWN]
    leader.press(f"bells.mute:{shown}", "ways.forget", f"ways.end:{shown}")
    play.head.press("group.link", "features.switch:1:practices:0")
    play.head.press("zalo.code:1", "zalo.switch:1:votes:0")
    do(lambda s: setattr(s.get(ZaloGroup, 1), "address", "g1"))
    play.head.press("zalo.unlink:1")


def play_seats(play):
    head = play.head
    head.type("people.named:1:2:officer", "Lê Văn An", keep=False)
    head.type("secretary.named:1", "Lê Văn An", keep=False)
    head.press("people.invite:11", "people.revoke:11")
    head.type("people.renamed:11", "Lê Văn Bình")
    head.press("moving.name:11")
    head.type("moving.other:11", "Lê Thị Cúc")
    head.press("moving.replace:11", "moving.move:11:2", "people.end:11", keep=False)
    play.attempt("moving.move:11:9", case="foreign-unit")
    play.attempt("moving.move:9:2", "moving.replace:9", case="observer")
    head.press("moving.move:7:3", case="joined", keep=False)
    play.officer.type("moving.other:7", "Lê Thị Cúc", case="own")
    play.officer.press("moving.replace:7", case="own", keep=False)
    head.press("people.end:2", case="joined")
    play.leader.press("consent.give:1", "consent.decline:1", keep=False)

    code = play.database.do(lambda s: mandates.create_invitation(s, None, 11, play.now, CHANCE))
    play.stranger.start(code)
    answers = ("join.accept:2", "join.same:2", "join.new:2:1")
    play.stranger.press(answers[0], keep=False)
    play.leader.start(code)
    play.leader.press(answers[2], case="unit-unconfirmed", keep=False)
    with play.preparing():
        play.leader.press(answers[0])
    play.leader.press(*answers[1:], keep=False)
    play.removed.press(*answers, case="no-code", keep=False)

    play.edit(Invitation, 2, made_by=ROLES["head"])
    play.leader.press(*answers[1:], case="heads-code", keep=False)

    play.stranger.type("start.answer", "Cụm 2", keep=False)
    play.stranger.press(
        "start.add", "start.choose:head:0", "start.change:name", "start.create", keep=False
    )

    head.press("units.ask:1:end:2")
    head.press("units.change:*", case="joined", keep=False)
    head.type("units.name:1:add:0:0", "Sở Nội vụ")
    head.type("units.day:1", "09/11/2026")
    head.press("units.change:*")
    play.attempt("people.inviting:1", "units.show:1", "units.undo:1")
    play.attempt("seats.show:1:2")
    head.press("people.all:1:1", "units.undone:1", keep=False)
    name, _ = play.database.do(lambda s: map_unit_names(s, [2], play.now.date()))[2]
    head.type("units.name:1:rename:2:0", name.upper(), case="spelling")
    head.press("units.respell:*", keep=False)
    play.attempt("repairs.list:1", "trial.ask:1")
    head.press("trial.restart:1", keep=False)

    head.type("outside.named:1:2026", "Sở Tư pháp")
    head.type("outside.typed:1:2026:7", "I.2")
    head.press("outside.choose:1:2026:7:0:1", "outside.invite:1:2026:7", "outside.release:1:2026:7")


def play_inquiry(play):
    play.leader.type("ask.typed:1")
    play.leader.press("ask.send:*")
    play.head.type("ask.drafted:1")
    play.head.press("ask.reply:*")
    play.attempt("ask.keep:0", "ask.take", "ask.confirm:0", "ask.append:0", "ask.drop:0")
    play.attempt("points.choose:20")
    open_period(play)
    play.head.press("ask.command:extend", "ask.fill:units:4")
    play.head.type("ask.slot:at", "thêm 3 ngày")
    play.head.press("ask.run:*")


def play_commands(play):
    open_period(play)
    for name in on.COMMANDS:
        play.head.command(name, keep=False)
    for case, text in {"own": "9h mai xin chữ ký", "units": "9h mai các đơn vị mang dấu"}.items():
        play.tried.add(("COMMANDS", f"remind/{case}"))
        play.compare(f"remind/{case}", partial(_send_remind, text))


def _send_remind(text, turn):
    """Send `/remind` with words, which take the way of a typed request."""
    event = Event("command", turn.chat_id, private=True, command="remind", text=text)
    return handle_event(turn, event, Card(chat_id=turn.chat_id)).screen


def play_reminders(play):
    head = play.head
    open_period(play)
    play.leader.press("reminders.snooze:hours", keep=False)
    play.leader.card = replace(play.leader.card, kept={REMINDER: {"text": "xin chữ ký"}})
    play.leader.press("ask.reminder", "ask.when:*")
    play.leader.press("ask.unremind:*", keep=False)
    play.leader.press("reminders.list:1", "reminders.cancel:*")
    draft = {"text": "in tài liệu", "lacks_addressee": True, "at": "2026-12-01T01:00:00+00:00"}
    play.leader.card = replace(play.leader.card, kept={REMINDER: draft})
    play.leader.press("ask.reminder", "ask.whom:0")
    draft = {"text": "mang dấu", "cluster": 1, "at": "2026-12-01T01:00:00+00:00"}
    head.card = replace(head.card, kept={REMINDER: draft})
    head.press("ask.reminder", "ask.schedule:*")
    head.press("reminders.list:1", "reminders.slot:*", "reminders.hold:*", "reminders.release:*")
    head.press("reminders.now:*")
    head.type("ladders.days:1:sheet", "5, 2")
    play.attempt("ladders.hours:1:sheet", "ladders.afters:1:sheet", "ladders.sure:1:sheet")
    head.press("ladders.hour:1:sheet:10", "ladders.daily:1:sheet:1", "ladders.after:1:sheet:0")
    head.press("ladders.tone:1:sheet:5:urgent", "ladders.audience:1:sheet:5:l")
    head.type("ladders.typed_hour:1:sheet", "8:00")
    play.attempt("ladders.propose:1:sheet:10,2:14")
    head.press("ladders.save:1:sheet:10,2:14", "ladders.reset:1:sheet")
