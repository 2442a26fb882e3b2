"""Somebody with a browser in a talk: does and sees what a person with Telegram does and sees.

The page is asked for, read and answered as HTML. What stands on it is laid out as a chat would have
it: letters and the card in the order in which they came, in a chat's wording, once it has been
checked that all their words and buttons are in the HTML.
"""

import asyncio
import secrets
from types import MappingProxyType, SimpleNamespace
from urllib.parse import unquote

import httpx
from lxml.html import fromstring

from bot.page.channel import CARD
from bot.page.signing_in.visitor_cookies import name_plain_http_cookie
from models.people.actions.signing_in import devices
from models.shared.messaging_tables import Card
from models.shared.topic_versions import count_changes, make_chat_topic
from tests.page.reading import assert_shows, chat_text, hidden_fields, record_views
from tests.phone import Phone

HERE = "http://127.0.0.1"
COOKIE = name_plain_http_cookie(None)
BOT = -1
FIRST_PLACE = 100_000
"""Above the numbers that letters have in their rows."""


class PagePhone(Phone):
    """A person whose phone has a browser and no Telegram."""

    def __init__(self, stage):
        self.stage, self.user_id = stage, 0
        self.chat = SimpleNamespace(posts=_Posts())
        self.person = SimpleNamespace(toasts=[])
        self.wire = httpx.AsyncClient(
            transport=httpx.ASGITransport(stage.serve_page),
            base_url=HERE,
            headers={"Origin": HERE},
            follow_redirects=True,
        )
        self.tree, self._views = None, record_views()
        self._places, self._next, self._seen = {}, FIRST_PLACE, {}
        self._field = ""
        self._waiting = []
        self._drawn = None
        stage.page_phones.append(self)

    def sign_in(self):
        """With a seat already: what an invitation's code leads to, without the talk about it."""
        self.user_id, token = devices.draw_account_number(self.stage.rng), secrets.token_urlsafe(32)
        self.wire.cookies.set(COOKIE, token, domain="127.0.0.1")
        self.stage.do(
            lambda session: devices.sign_in(session, self.user_id, token, self.stage.clock())
        )
        return self.user_id

    def close(self):
        """The process that would ring is no more."""
        self._drawn = None

    # -- acts ---------------------------------------------------------------------------------

    async def _do(self, act, *, settle=True):
        self._waiting.append(act)
        if settle:
            await self.stage.settle()

    async def go_on(self):
        """What was done and has not been sent yet, one after the other as in any browser."""
        while self._waiting:
            answer = await self._waiting.pop(0)()
            assert answer.status_code < 500
            self._places.pop(CARD, None)  # it is read now, below all that stands there
            await self._read(answer)
            self.person.toasts += [
                SimpleNamespace(text=toast.text_content(), show_alert=toast.get("role") == "alert")
                for toast in self.tree.xpath("//p[@class='toast']")
            ]

    async def send(self, text):
        await self._do(lambda: self._write(text))

    async def enter(self, text):
        """Type a text and confirm it; a form's own button is its confirmation."""
        is_form = self.tree is not None and self.tree.xpath("//form[@class='asked']")
        await (self.send(text) if is_form else super().enter(text))

    async def send_file(
        self,
        name="anh.pdf",
        content=b"%PDF-1.4",
        kind="document",
        caption="",
        album="",
        *,
        mime="application/octet-stream",
        settle=True,
    ):
        del kind, album  # a page sends one file after the other, and all of them alike
        sent = (name or "anh.jpg", content, mime)
        await self._do(lambda: self._write(caption, sent), settle=settle)

    async def _write(self, text, file=("", b"")):
        if not self.user_id:
            code = text.removeprefix("/start").strip()
            answer = await self.wire.post("/vao", data={"code": code})
            if token := self.wire.cookies.get(COOKIE):
                who = devices.find_signed_in_account
                self.user_id = self.stage.do(lambda s: who(s, token, self.stage.clock())) or 0
            return answer
        if self.tree is None:
            await self.look()
        if (asked := self.tree.xpath("//form[@class='asked'][.//*[@data-asked]]")) and not file[1]:
            return await self._fill(asked[0], text)
        fields = hidden_fields(self.tree) | {"text": text}
        return await self.wire.post("/gui", data=fields, files={"file": file})

    async def _fill(self, form, text):
        """An answer to a question goes into the field that the form begins with."""
        (begins,) = form.xpath(".//*[@data-asked]/@name")
        begins, self._field = self._field or begins, ""
        return await self._send_form(form, {begins: text})

    async def send_form(self):
        """Submit the card's form with the values that it shows."""
        (form,) = self.tree.xpath("//form[@class='asked']")
        await self._do(lambda: self._send_form(form, {}))

    async def _send_form(self, form, answers):
        there = {field.name: field.value or "" for field in form.xpath(".//*[@id][@name]")}
        fields = _hidden(form) | there | answers
        return await self.wire.post("/gui", data=fields, files={"file": ("", b"")})

    async def tap(self, label, *, message_id=None, settle=True):
        if self._point_at(label):
            return
        if offer := self._offer(label):
            form, answer = offer
            await self._do(lambda: self._send_form(form, answer), settle=settle)
            return
        place, button = self._button(label, message_id)
        await self._press(place, button["callback_data"], settle=settle)

    def _point_at(self, label):
        """A press on a field's name: what is typed next goes there."""
        for field_label in self.tree.xpath("//form[@class='asked']//label"):
            if label.removeprefix("✏️ ") in field_label.text_content():
                self._field = field_label.get("for")
        return bool(self._field)

    def _offer(self, label):
        """What a form offers for one of its fields."""
        for form in self.tree.xpath("//form[@class='asked']"):
            for button in form.xpath(".//button[@value]"):
                if label in button.text_content():
                    return form, {button.get("name"): button.get("value")}
        return None

    async def tap_data(self, data, message_id=None):
        await self._press(message_id or self.card_id, data)

    def prepare_press(self, label):
        """Return the fields that a button would post, even if the page changes meanwhile."""
        place, button = self._button(label)
        return self.at(place).form | {"to": button["callback_data"]}

    async def send_press(self, fields, *, settle=True):
        await self._do(lambda: self.wire.post("/bam", data=fields), settle=settle)

    async def _press(self, place, data, *, settle=True):
        await self.send_press(self.at(place).form | {"to": data}, settle=settle)

    # -- what is to be seen -------------------------------------------------------------------

    def at(self, message_id):
        """What stands there; or what stood there once, as the browser's "back" shows it."""
        return self._seen[message_id]

    async def look(self):
        """Load the latest screen."""
        await self._read(await self.wire.get("/s/"))

    async def look_if_rung(self):
        """As the page's script does."""
        if self.user_id and (drawn := self.stage.do(self._count_drawings)) != self._drawn:
            self._drawn = drawn
            await self.look()

    def _count_drawings(self, session):
        card = session.get(Card, self.user_id)
        undrawn = [card.topic] if card and card.screen.get("outdated") else []
        return card and card.wanted, count_changes(
            session, [make_chat_topic(self.user_id), *undrawn]
        )

    async def _read(self, answer):
        self.tree = fromstring(answer.text)
        seen, shown = self.chat.posts, {}
        view = self._views.pop(hidden_fields(self.tree).get("form"), None)
        for letter in view.letters if view else ():
            name = f"letter-{letter.id}"
            shown[name] = self._read_screen(name, letter.screen, f"reply-{letter.id}")
        for file in self.tree.xpath("//p[@class='file']"):
            (link,) = file.xpath("./a")
            words = file.text_content().removeprefix(link.text_content())
            place = self._places.get(link.get("href"))
            shown[link.get("href")] = (
                seen[place] if place in seen else await self._file(link.get("href"), words)
            )
        downloaded = {
            name: seen[at] for name, at in self._places.items() if at in seen and seen[at].file
        }
        shown = downloaded | shown
        if self.tree.xpath("//section[@id='card']"):
            shown[CARD] = self._read_screen("card", view.screen, "press")
            assert len(self.tree.xpath("//h1")) == 1
        for secret in self.tree.xpath("//div[@class='secret']/div[@class='words']"):
            shown[f"secret {secret.text_content()}"] = _post(secret.text_content())
        for typed in self.tree.xpath("//textarea[@name='text'][normalize-space()]"):
            shown["typed"] = _seen(
                sender=self.user_id, data={"text": typed.text.strip("\n")}, file=None, form={}
            )
        if not self.tree.xpath("//section[@id='card']"):
            shown["entry"] = _post(self.tree.xpath("//main")[0].text_content())
        for name in shown:
            if name not in self._places:
                self._places[name], self._next = self._next, self._next + 1
        self.chat.posts = _Posts({self._places[name]: post for name, post in shown.items()})
        self.chat.posts.places = self._places
        for place, post in self.chat.posts.items():
            post.id = place
        self._seen |= self.chat.posts

    async def _file(self, link, caption):
        answer = await self.wire.get(link)
        file = SimpleNamespace(name=unquote(link.rpartition("/")[2]), content=answer.content)
        return _seen(sender=BOT, data={"caption": caption}, file=file, form={})

    def _read_screen(self, element_id, screen, form):
        assert_shows(self.tree.get_element_by_id(element_id), screen, form)
        return _post(chat_text(screen), screen["rows"], hidden_fields(self.tree, form))

    @property
    def toast(self):
        """What a press has led to; where the card says so itself, the card."""
        toasts = self.tree.xpath("//p[@class='toast']")
        if toasts:
            return toasts[0].text_content().partition("\n\n")[0]
        if CARD not in self.chat.posts.places:  # a stranger is only asked for a code
            return ""
        return self.at(self.chat.posts.places[CARD]).data["text"].partition("\n\n")[0]


class _Posts(dict):
    """What stands on the page, by its place; card and letters also by their rows' numbers."""

    places = MappingProxyType({})

    def __missing__(self, number):
        if place := self.places.get(CARD if number == CARD else f"letter-{number}"):
            return self[place]
        raise KeyError(number)


def _hidden(form):
    return {
        field.get("name"): field.get("value") for field in form.xpath(".//input[@type='hidden']")
    }


def _post(words, rows=(), form=None):
    data = {"text": words.strip()}
    if rows:
        data["reply_markup"] = {
            "inline_keyboard": [[_key(button) for button in row] for row in rows]
        }
    return _seen(sender=BOT, data=data, file=None, form=form or {})


def _key(button):
    target = {"url": button["url"]} if "url" in button else {"callback_data": button["to"]}
    return {"text": button["label"], "style": button.get("style", ""), **target}


async def all_go_on(phones):
    """Everybody at once, each in their own order."""
    await asyncio.gather(*(phone.go_on() for phone in phones))


def _seen(**facts):
    """What stands on the page, as a message in Telegram that nobody has deleted for themselves."""
    return SimpleNamespace(hidden_from=(), **facts)
