"""Somebody with a browser and nothing else: reads the page's forms, and sends them."""

import contextlib
import ssl

import httpx
from lxml import html

from bot.page.service import serve_page
from bot.page.site import Site
from models.people.queries.zalo_consent import ZALO_KINDS
from models.people.tables import AddressKind
from tests.page.reading import hidden_fields, label_of, prose_of, record_views


def plain_client(**options):
    """A client for plain HTTP. It trusts no certificate: reading them takes longer than a talk."""
    return httpx.AsyncClient(verify=ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT), **options)


@contextlib.asynccontextmanager
async def served(stage, address="", *, plain_http=False):
    """The stage's page at a free port; its URL."""

    async def at_once(_seconds):
        stage.waited.append(_seconds)

    stage.waited, stage.wires = [], []
    site = Site(
        stage.database,
        stage.page,
        stage.app.accept,
        stage.keys,
        stage.clock,
        address,
        at_once,
        mails=AddressKind.MAIL in stage.notifiers,
        store=stage.store,
        plain_http=plain_http,
        has_zalo=any(kind in stage.notifiers for kind in ZALO_KINDS),
    )
    async with serve_page(site.make_app(), stage.page, "127.0.0.1:0") as url:
        try:
            yield url
        finally:
            for wire in stage.wires:
                await wire.aclose()


class Visitor:
    """A browser without scripts."""

    def __init__(self, stage, url):
        self.stage, self.url = stage, url
        self._views = record_views()
        self.wire = plain_client(
            base_url=url, headers={"Origin": url}, follow_redirects=True, timeout=30
        )
        stage.wires.append(self.wire)

    async def look(self, path=""):
        """Open an address; without one, the latest screen of a browser that has signed in."""
        return self._read(await self.wire.get(path or ("/s/" if self.wire.cookies else "/")))

    def _read(self, answer):
        self.answer = answer
        self.tree = html.fromstring(answer.text) if answer.text else None
        return answer

    async def enter(self, code):
        """Type a code on the way in."""
        await self.look("/vao")
        return self._read(await self.wire.post("/vao", data={"code": code}))

    async def joins(self, unit, **more):
        """By an invitation, as a new person does."""
        await self.enter(self.stage.code_for(unit, **more))
        await self.tap("Đúng")
        return self

    async def tap(self, label):
        """Press the button that holds `label`, here or in a chat; the card's before a letter's."""
        places = self.tree.xpath("//article") + self.tree.xpath("//header | //section[@id='card']")
        for button in (
            control for at in reversed(places) for control in at.xpath(".//*[@name='to']")
        ):
            if any(label in text for text in [label_of(button), *self._chat_labels(button)]):
                fields = hidden_fields(self.tree, button.get("form"))
                self.sent = fields | {"to": button.get("value")}
                return self._read(await self.wire.post("/bam", data=self.sent))
        raise LookupError(f"no button {label!r}; there are {self.buttons}\n{self.card}")

    def _chat_labels(self, button):
        view = self._views.get(hidden_fields(self.tree)["form"])
        if view is None:  # another process serves the page
            return []
        screens = {f"reply-{letter.id}": letter.screen for letter in view.letters}
        rows = screens.get(button.get("form"), view.screen)["rows"]
        return [
            stored_button["label"]
            for row in rows
            for stored_button in row
            if stored_button.get("to") == button.get("value")
        ]

    async def say(self, text="", file=None):
        """Write, or send a file."""
        fields = hidden_fields(self.tree, "composer") or hidden_fields(self.tree)
        files = {"file": file or ("", b"")}
        answer = await self.wire.post("/gui", data=fields | {"text": text}, files=files)
        return self._read(answer)

    async def press(self, label, **typed):
        """A button of a page beside the talk, with what is typed into its form."""
        for form in self.tree.xpath("//main[@class='entry']//form"):
            for button in form.xpath(".//button"):
                if label in button.text_content():
                    fields = {
                        field.get("name"): field.get("value") for field in form.xpath(".//input")
                    }
                    if button.get("name"):
                        fields[button.get("name")] = button.get("value")
                    sent = {name: value or "" for name, value in (fields | typed).items()}
                    return self._read(await self.wire.post(form.get("action"), data=sent))
        raise LookupError(f"no button {label!r} in {self.words}")

    @property
    def words(self):
        """What a page beside the talk says."""
        return self._one("//main[@class='entry']")

    async def fill(self, **answers):
        """The whole table at once: only what is filled in."""
        (form,) = self.tree.xpath("//details[@id='whole']//form")
        fields = {field.get("name"): field.get("value") for field in form.xpath(".//input[@value]")}
        lines = {f"line.{number.removeprefix('n')}": answer for number, answer in answers.items()}
        answer = await self.wire.post("/gui", data=fields | lines, files={"file": ("", b"")})
        return self._read(answer)

    def asked(self):
        """The fields of the form on the card."""
        return self.tree.xpath("//form[@class='asked']//*[@id][@name]")

    async def fill_in(self, **answers):
        """Fill in some of them; the others stay as they are."""
        (form,) = self.tree.xpath("//form[@class='asked']")
        fields = {
            field.name: field.value or "" for field in form.xpath(".//*[@name][not(self::button)]")
        }
        fields |= {f"line.{name}": answer for name, answer in answers.items()}
        return self._read(await self.wire.post("/gui", data=fields, files={"file": ("", b"")}))

    def _one(self, path):
        nodes = self.tree.xpath(path)
        return nodes[0].text_content().strip() if nodes else ""

    @property
    def card(self):
        return "".join(map(prose_of, self.tree.xpath("//section[@id='card']")))

    @property
    def secret(self):
        return self._one("//div[@class='secret']")

    @property
    def field(self):
        return self._one("//textarea")

    @property
    def toast(self):
        return self._one("//p[@class='toast']")

    @property
    def letters(self):
        return [prose_of(article) for article in self.tree.xpath("//article")]

    @property
    def buttons(self):
        keys = self.tree.xpath("//section[@id='card']//*[@name='to' or @target][not(parent::th)]")
        return [label_of(button) for button in keys]

    @property
    def files(self):
        return self.tree.xpath("//p[@class='file']/a/@href")
