"""Somebody at the administrator's pages, in a browser without scripts."""

import contextlib

from lxml import html

from bot.admin.admin_request import AdminVisits, Services
from bot.admin.links import ROOT
from bot.admin.routes import list_admin_routes
from bot.config import Config
from bot.page.service import serve_page
from bot.page.site import Site
from models.admin.actions.sign_in import make_link
from models.admin.tables import AdminRole
from tests.page.visitor import plain_client

UNITS = "1. Sở Nội vụ (Cụm trưởng)\n2. Sở Tư pháp - Cụm phó\n3. Sở Tài chính"
NAME, CODE = "Cụm thi đua số 7", "cum-thi-dua-so-7"


@contextlib.asynccontextmanager
async def served(stage, folder, **settings):
    """The stage's page with the administrator's pages, at a free port; its URL."""
    stage.config = Config(_env_file=None, **settings).resolve_paths(folder)
    stage.wires = []
    database, clock = stage.database, stage.clock
    visits, contacts = AdminVisits(database, clock), stage.app.dispatcher.notifier_contacts
    services = Services(stage.config, database, stage.store, clock, visits, str, contacts)
    site = Site(
        database, stage.page, stage.app.accept, stage.keys, clock,
        store=stage.store, more_routes=list_admin_routes(services),has_zalo=False,
    )  # fmt: skip
    async with serve_page(site.make_app(), stage.page, "127.0.0.1:0") as url:
        yield url
        for wire in stage.wires:
            await wire.aclose()


def new_secret(stage, role=AdminRole.ADMIN):
    return stage.do(lambda session: make_link(session, role, stage.clock()))


class Clerk:
    def __init__(self, stage, url):
        self.stage, self.url = stage, url
        self.wire = plain_client(
            base_url=url, headers={"Origin": url}, follow_redirects=True, timeout=90
        )
        stage.wires.append(self.wire)

    async def sign_in(self, role=AdminRole.ADMIN):
        await self.enter(new_secret(self.stage, role))
        return self

    async def enter(self, link):
        await self.open("/vao")
        await self.press("Đăng nhập", link=link)

    async def open(self, path=""):
        return self._read(await self.wire.get(ROOT + path))

    async def post(self, path, **fields):
        """Send fields that no form has offered."""
        data = {f"line.{name}": value for name, value in fields.items()}
        return self._read(await self.wire.post(ROOT + path, data=data))

    def _read(self, answer):
        self.answer = answer
        if answer.headers.get("content-type", "").startswith("text/html"):
            self.tree = html.fromstring(answer.text, base_url=str(answer.url))
        return answer

    async def press(self, label, file=None, **typed):
        """Follow the link, or send the form of the button, that holds `label`."""
        controls = [x for x in self.tree.xpath("//main//a | //button") if label in x.text_content()]
        assert controls, f"no {label!r} in {self.words}"
        if controls[0].tag == "a":
            return self._read(await self.wire.get(controls[0].get("href") or self.tree.base_url))
        form = next(controls[0].iterancestors("form"))
        fields = dict(form.form_values()) | {f"line.{name}": x for name, x in typed.items()}
        for radio in form.xpath(".//input[@type='radio'][@required]"):  # a browser insists on one
            fields.setdefault(radio.name, radio.get("value"))
        if controls[0].get("name"):
            fields[controls[0].get("name")] = controls[0].get("value")
        files = {"file": file} if file else None
        self._sent = {"url": form.action or self.tree.base_url, "data": fields, "files": files}
        return await self.send_again()

    async def send_again(self):
        return self._read(await self.wire.post(**self._sent))

    async def create(self, name=NAME, units=UNITS, **more):
        await self.open("/tao-cum")
        await self.press("Tiếp tục", name=name, units=units, **more)
        await self.press("Tạo cụm")

    async def invite(self, code=CODE, label="Mời các đại diện"):
        """Return the new codes, the head's first."""
        await self.open(f"/cum/{code}")
        await self.press(label)
        return self.tree.xpath("//input[@name='line.codes']/@value")[0].split()

    @property
    def path(self):
        return self.answer.url.path.removeprefix(ROOT)

    @property
    def words(self):
        return " ".join(self.tree.xpath("//main")[0].text_content().split())
