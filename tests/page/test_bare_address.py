"""What somebody finds who opens the page's address, signed in or not."""

import pytest

from tests.page.visitor import Visitor, served
from tests.voting.deciding.deciding_helpers import open_table_vote
from tests.zalo.zalo_chat_helpers import join_without_page


@pytest.fixture
async def visitor(stage):
    async with served(stage) as url:
        yield Visitor(stage, url)


async def test_the_bare_address_opens_home_and_going_back_the_latest_screen(stage, visitor):
    await visitor.joins("Hải quan")
    await visitor.say("/settings")
    settings = visitor.card
    await open_table_vote(stage)

    await visitor.look("/")
    assert visitor.tree.get_element_by_id("talk").get("data-url") == "/s/home.show"
    assert "Thông qua" in visitor.card

    await visitor.look("/may")
    await visitor.look(visitor.tree.xpath("//main//a[last()]/@href")[-1])
    assert visitor.card == settings


async def test_the_bare_address_shows_input_that_waits(stage, visitor):
    await visitor.joins("Hải quan")
    stage.open_period()
    await stage.settle()
    await visitor.say("mục I.1.1 được 92,5 điểm")
    read_back = visitor.card

    await visitor.look("/")

    assert "92,5" in read_back
    assert visitor.card == read_back


@pytest.mark.parametrize("has_zalo", [True, False])
async def test_the_page_for_a_code_shows_the_way_in_by_zalo_where_there_is_one(stage, has_zalo):
    if has_zalo:
        await join_without_page(stage, "Hải quan")
    async with served(stage) as url:
        visitor = Visitor(stage, url)
        await visitor.look("/")
        unfolded = visitor.tree.xpath("//main//p[not(ancestor::details)][contains(., 'Zalo')]")

        assert ("Zalo" in visitor.words, bool(unfolded)) == (has_zalo, has_zalo)
