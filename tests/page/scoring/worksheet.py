"""A worksheet over HTTP, posted as its script or its plain form would, and in a browser."""

from lxml import html

from tests.page.tab import IN_PLACE

PASTE = """(text) => {
  const clipboardData = new DataTransfer();
  clipboardData.setData("text/plain", text);
  const options = {clipboardData, bubbles: true, cancelable: true};
  document.activeElement.dispatchEvent(new ClipboardEvent("paste", options));
}"""


class Worksheet:
    """It keeps showing what it loaded, like a tab that has heard of no change."""

    def __init__(self, visitor, route):
        self.visitor, self.wire, self.url = visitor, visitor.wire, f"/bang/{route}"

    async def load(self):
        return self._read((await self.wire.get(self.url)).raise_for_status())

    def _read(self, answer):
        self.answer, self.tree = answer, html.fromstring(answer.text)
        return self

    def row(self, code):
        (row,) = self.tree.xpath("//tbody[tr/th = $code]", code=code)
        return row

    def key(self, code):
        return self.row(code).get("data-key")

    @property
    def fields(self):
        return dict(self.tree.get_element_by_id("grid").fields)

    @property
    def total(self):
        return self.tree.find_class("figure")[0].findtext("b")

    def value(self, code, cell="result"):
        return self.fields[f"v.{self.key(code)}.{cell}"]

    def edit(self, code, *, sure=False, **cells):
        """Return the fields that change these cells."""
        key = self.key(code)
        seen = {f"s.{key}.{name}": self.fields[f"s.{key}.{name}"] for name in cells}
        typed = {f"v.{key}.{name}": value for name, value in cells.items()}
        return seen | typed | ({f"sure.{key}": "1"} if sure else {})

    async def post(self, fields):
        return await self.wire.post(self.url, data=fields, headers=IN_PLACE)

    async def save(self, code, **cells):
        """Return the row's fault; None if it was saved."""
        self.answer = await self.post(self.edit(code, **cells))
        return self.answer.json()["faults"].get(self.key(code))

    async def paste(self, code, text, cell="result"):
        """Paste as the script does, and return any refusal. The visitor opens a preview."""
        form = {"field": f"v.{self.key(code)}.{cell}", "text": text}
        answer = await self.wire.post(f"{self.url}/chep", data=form, headers=IN_PLACE)
        match answer.raise_for_status().json():
            case {"fields": fields}:
                seen = {name: stamp for name, stamp in self.fields.items() if name[:2] == "s."}
                patch = (await self.post(seen | fields)).json()
                self.url, self.faults = patch["url"], patch["faults"]
                await self.load()
                return ""
            case {"url": url}:
                await self.visitor.look(url)
                return " ".join(
                    self.visitor.tree.xpath("//*[@id='card']//*[@role='alert']//text()")
                )
        return answer.json()["why"]

    async def save_preview(self, choice="Lưu"):
        labels = self.visitor.buttons
        await self.visitor.tap(next(x for x in labels if choice.casefold() in x.casefold()))

    async def ask_for_news(self, ballot=""):
        """Ask as the script does: the answer is held while this tab is up to date."""
        seen = self.tree.get_element_by_id("grid").get("data-revision")
        main = self.tree.get_element_by_id("worksheet")
        (badge,) = self.tree.find_class("unread")
        query = {"seen": seen, "ballot": ballot, "ticket": main.get("data-ticket")}
        query["unread"] = badge.get("data-count")
        answer = await self.wire.get(f"{self.url}/moi", params=query, headers=IN_PLACE, timeout=30)
        main.set("data-ticket", answer.headers.get("X-Ticket", query["ticket"]))
        badge.set("data-count", answer.headers.get("X-Unread", query["unread"]))
        return answer

    async def submit(self, fields):
        """Send the whole form, as a browser without scripts does."""
        form = {name: value or "" for name, value in self.fields.items() if "sure." not in name}
        return self._read(await self.wire.post(self.url, data=form | fields))

    async def attach(self, code, name, content):
        url = f"{self.url}/muc/{self.key(code)}"
        return await self.wire.post(url, files={"file": (name, content)}, headers=IN_PLACE)

    async def list_pictures(self, code):
        answer = await self.wire.get(f"{self.url}/muc/{self.key(code)}")
        return html.fromstring(answer.raise_for_status().text).xpath("//figure//img/@src")


async def open_grid(page, route):
    """Open a screen in a wide browser, and wait for the worksheet that takes its place."""
    await page.goto(f"/s/{route}", wait_until="commit")
    await page.wait_for_selector("#worksheet.scripted")


def row(page, code):
    return page.locator(f'tbody:has(th:text-is("{code}"))')


def cell(page, code, name="result"):
    return row(page, code).locator(f'[name^="v."][name$=".{name}"]')
