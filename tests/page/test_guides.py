"""The guides are served to anybody, are linked from Help, and quote only labels that exist."""

import re
from urllib.parse import unquote

import pytest
from babel.messages.pofile import read_po
from lxml import html

from bot.page.guides import MANUAL
from bot.page.rendering.richtext import split_sign
from bot.page.security_headers import POLICY
from handlers.home.guide_passages import load_passages
from tests.notifications.mail_helpers import PAGE
from tests.page.guides_helpers import GUIDES
from tests.page.visitor import Visitor, served
from tests.zalo.zalo_chat_helpers import start

MEMBER, HEAD = "/huong-dan/dai-dien", "/huong-dan/cum-truong"
BY_ROLE = [("Hải quan", [MEMBER]), ("Cục Thuế", [MEMBER, HEAD])]
CATALOGUE = MANUAL.parents[2] / "handlers" / "locales" / "vi" / "messages.po"


def list_labels():
    """Return each Vietnamese message without its emoji, and with `…` for its parameters."""
    with CATALOGUE.open("rb") as file:
        texts = [
            message.string[0] if message.pluralizable else message.string
            for message in read_po(file)
        ]
    return {re.sub(r"%\(\w+\)s", "…", split_sign(text)[1]) for text in texts}


def test_every_label_that_a_guide_quotes_is_in_the_catalogue():
    text = "".join((MANUAL / f"{name}.md").read_text("utf-8") for name in GUIDES)
    quoted = set(re.findall(r"\*\*(.+?)\*\*", text))

    assert "Kiểm tra và nộp" in quoted
    assert quoted - list_labels() == set()


async def test_a_table_is_drawn_on_the_page_and_quoted_row_by_row_in_a_chat(stage):
    async with served(stage) as url:
        reader = Visitor(stage, url)
        await reader.look(HEAD)
    mistakes = reader.tree.xpath("//tbody/tr/td[1]/text()")
    passages = [passage.text for passage in load_passages()]

    assert "Bầu nhầm đơn vị" in mistakes
    assert set(mistakes) <= {text.partition(":")[0] for text in passages}
    assert [text for text in passages if "|" in text] == []


@pytest.mark.parametrize("name", GUIDES)
async def test_a_stranger_reads_a_guide_and_all_that_it_links_to(stage, name):
    async with served(stage) as url:
        reader = Visitor(stage, url)
        answer = await reader.look(f"/huong-dan/{name}")
        tree = reader.tree

        assert answer.status_code == 200
        assert answer.headers["Content-Security-Policy"] == POLICY
        assert "set-cookie" not in answer.headers
        assert tree.xpath("//nav/a/text()") == tree.xpath("//h2/text()") != []
        for link in tree.xpath("//main//a/@href"):
            path, _, anchor = link.partition("#")
            target = await reader.wire.get(f"/huong-dan/{path or name}")
            assert target.status_code == 200, link
            ids = html.fromstring(target.text).xpath("//@id")
            if anchor:
                assert unquote(anchor) in ids, link
        pictures = tree.xpath("//main//img")
        assert pictures
        for picture in pictures:
            file = await reader.wire.get(f"/huong-dan/{picture.get('src')}")
            assert file.headers["Content-Type"] == "image/png"
            assert len(file.content) < 40_000
            assert picture.get("alt")
            assert (picture.get("loading"), picture.get("width")) == ("lazy", "360")


async def test_only_guides_and_pictures_are_served(stage):
    names = ("", "khac", "khac.png", "dai-dien.md", "join", "..%2Fguides.py", "%2E%2E", "a%00.png")
    async with served(stage) as url:
        reader = Visitor(stage, url)
        statuses = {(await reader.look(f"/huong-dan/{name}")).status_code for name in names}

    assert statuses == {404}


@pytest.mark.parametrize(("unit", "paths"), BY_ROLE)
async def test_help_on_the_page_links_by_role_without_a_public_address(stage, unit, paths):
    async with served(stage) as url:
        person = await Visitor(stage, url).joins(unit)
        await person.look("/s/help.show")

        assert person.tree.xpath("//section[@id='card']//a[@target]/@href") == paths


async def test_the_menu_of_every_screen_leads_to_help(stage):
    async with served(stage) as url:
        person = await Visitor(stage, url).joins("Hải quan")
        (path,) = person.tree.xpath("//*[@id='menu']//a[.='Hướng dẫn']/@href")
        await person.look(path)

        assert person.tree.xpath("//section[@id='card']//a[@target]/@href") == [MEMBER]


@pytest.mark.telegram
@pytest.mark.parametrize("address", ["", PAGE])
@pytest.mark.parametrize(("unit", "paths"), BY_ROLE)
async def test_help_in_telegram_links_only_with_a_public_address(stage, address, unit, paths):
    stage.address = address
    await stage.restart()
    person, stranger = await stage.joins(unit), stage.stranger()
    for phone in (person, stranger):
        await phone.send("/help")

    assert find_links(person.card) == [address + path for path in paths if address]
    assert find_links(stranger.card) == []


@pytest.mark.parametrize(("unit", "paths"), BY_ROLE)
async def test_help_in_zalo_links_by_role(stage, unit, paths):
    chat = await (await start(stage)).join(unit)
    await chat.send("hướng dẫn")

    assert find_links(chat.last) == [PAGE + path for path in paths]


def find_links(text):
    return re.findall(r"\S*/huong-dan/\S*", text)
