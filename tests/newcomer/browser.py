"""A browser without scripts that sees a page by its shape: main button, choices, fields."""

import httpx
from lxml import etree, html

from handlers.toolkit.i18n import translator

HERE = "http://127.0.0.1"
_ANSWER = translator("vi")("Your answer")
_CLASS = "contains(concat(' ', @class, ' '), ' {} ')".format
_PARSER = html.HTMLParser()
# The default lookup calls Python for each element, and reading a page's text visits them all.
_CLASSES = etree.ElementNamespaceClassLookup(etree.ElementDefaultClassLookup(html.HtmlElement))
_CLASSES.get_namespace(None).update(html.HtmlElementClassLookup._default_element_classes)
_PARSER.set_element_class_lookup(_CLASSES)


def read_text(element):
    """Return an element's words on one line."""
    return " ".join(" ".join(element.itertext()).split())


class Browser:
    """Follows links and sends forms. It knows no address but the one that it is given."""

    def __init__(self, site):
        self.client = httpx.AsyncClient(
            transport=httpx.ASGITransport(site),
            base_url=HERE,
            headers={"Origin": HERE},
            follow_redirects=True,
        )
        self.tree = None

    async def open(self, address):
        self._show(await self.client.get(address))

    async def download(self, link):
        return (await self.client.get(link.get("href"))).content

    async def press(self, control, typed=None, file=None):
        """Follow a link, or send a button's form with what was typed into it."""
        if control.tag == "a":
            await self.open(control.get("href") or self.tree.base_url)
            return
        form = self.find_form(control)
        fields = dict(form.form_values()) | (typed or {})
        if control.get("name"):
            fields[control.get("name")] = control.get("value")
        files = {"file": file or ("", b"")} if form.get("enctype") else None
        address = form.get("action") or self.tree.base_url
        self._show(await self.client.post(address, data=fields, files=files))

    def find_form(self, control):
        if control.get("form"):
            return self.tree.get_element_by_id(control.get("form"))
        return next(control.iterancestors("form"), None)

    def _show(self, response):
        assert response.status_code < 500, response.text
        self.tree = html.fromstring(response.text, base_url=str(response.url), parser=_PARSER)

    def _find(self, path):
        return next(iter(self.card.xpath(path)), None)

    @property
    def card(self):
        """What is to be done now: the chat's current screen, or the whole of another page."""
        return (self.tree.xpath("//section[@id='card']") or self.tree.xpath("//main"))[0]

    @property
    def text(self):
        return read_text(self.card)

    @property
    def title(self):
        return self.card.xpath("string(.//h1)")

    @property
    def home_button(self):
        """The first link of the menu."""
        return self.tree.xpath("//nav/a")[0]

    @property
    def main_button(self):
        return self._find(f".//*[self::a or self::button][{_CLASS('primary')}]")

    @property
    def buttons(self):
        return self.card.xpath(".//button[@name][not(parent::th)]")

    @property
    def choices(self):
        """The answers that a question offers: no links, no menu, nothing that deletes."""
        light = " or ".join(map(_CLASS, ("link", "danger", "primary")))
        return self.card.xpath(f".//div[{_CLASS('current')}]//button[@name][not({light})]")

    @property
    def rows_to_confirm(self):
        """The rows of a list for all of which the main button answers."""
        return self.card.xpath(f"./div[div[{_CLASS('after-list')}]]//li/button")

    @property
    def options(self):
        """The options of a ballot."""
        return self.card.xpath(f".//button[{_CLASS('option')}]")

    @property
    def asks_to_choose(self):
        return self._find(f".//*[{_CLASS('ask')} or {_CLASS('question')}]") is not None

    @property
    def asks_to_type(self):
        """Whether the line for typing waits for an answer, as a screen reader would announce."""
        return self.tree.xpath("string(//textarea[@name='text']/@aria-label)") == _ANSWER

    @property
    def send_button(self):
        return self.tree.xpath("//form[@id='composer']/button")[0]

    @property
    def is_overdue(self):
        return self._find("./div/p[@class='state']/*[@class='status bad']") is not None

    @property
    def refusal(self):
        alert = self._find(".//*[@role='alert' or @class='wrong']")
        return "" if alert is None else read_text(alert)

    @property
    def files(self):
        return self.card.xpath(".//p[@class='file']/a")

    @property
    def messages(self):
        return [read_text(letter) for letter in self.tree.xpath("//article")]

    def list_fields(self, button):
        """List (label, input) of the form that a button sends."""
        form = None if button.tag == "a" else self.find_form(button)
        path = ".//input[not(@type='hidden' or @type='checkbox')] | .//textarea | .//select"
        return [(_read_label(field), field) for field in ([] if form is None else form.xpath(path))]


def _read_label(field):
    if "data-correction" in field.attrib:
        return ""  # a file's grid shows its reading, which a newcomer leaves as it is
    if field.get("type") == "radio":
        return field.xpath("string(ancestor::fieldset/legend)")
    if field.label is None and field.get("aria-label"):
        return field.get("aria-label")
    label = next(field.iterancestors("label"), None)
    return " ".join((field.label if label is None else label).text.split())
