"""Signing in leads to what one came for, in one's language, or says why it cannot."""

from random import Random
from urllib.parse import urljoin, urlsplit

import pytest
import segno

from bot.page.signing_in.destination import restrict_to_local_path
from bot.page.signing_in.rate_limit import WrongTries
from models.people.queries.logins import LASTS
from tests.page.signing_in.arrival_helpers import make_device_code
from tests.page.visitor import Visitor, served
from tests.scoring.way import PeriodDriver


@pytest.fixture
async def url(stage):
    async with served(stage) as server_url:
        yield server_url


@pytest.fixture
async def owner(stage, url):
    return await Visitor(stage, url).joins("Hải quan")


async def test_a_used_invitation_leads_its_owner_home_and_nobody_else(stage, url, owner):
    code, invited = stage.code_for("Kho bạc"), Visitor(stage, url)
    await invited.enter(code)
    await invited.tap("Đúng")
    await invited.enter(code)

    assert "Kho bạc" in invited.card
    for other in (owner, Visitor(stage, url)):
        assert (await other.enter(code)).status_code == 422


async def test_the_qr_code_holds_the_link_with_the_code(url, owner):
    code = await make_device_code(owner)
    expected = segno.make_qr(f"{url}/vao#{code}", error="m").svg_inline()

    assert owner.tree.xpath("//figure//path/@d")[-1] in expected


@pytest.mark.parametrize(("wanted", "reached"), [("/may", "/may"), ("//localhost/may", "/")])
async def test_the_destination_survives_a_language_switch_and_a_typo(
    stage, url, owner, wanted, reached
):
    new = Visitor(stage, url)
    await new.look(f"/vao?next={wanted}")
    await new.look(new.tree.get_element_by_id("language").get("href"))
    await new.press("Continue", code="AAAA-2222")
    new.wire.follow_redirects = False
    admitted = await new.press("Continue", code=await make_device_code(owner))
    checked = await new.wire.get(admitted.headers["Location"])

    assert checked.headers["Location"] == reached


async def test_a_link_opens_its_task_after_joining_but_gives_no_rights(stage, url):
    task = f"/s/sheet.show:{PeriodDriver(stage).sheet_of('Kho bạc')}"
    for unit, reached in (("Kho bạc", task), ("Hải quan", "/s/home.show")):
        new = Visitor(stage, url)
        await new.look(f"{task}?utm_source=zalo")
        await new.press("Tiếp tục", code=stage.code_for(unit))

        assert (await new.tap("Đúng")).url.path == reached


async def test_use_renews_the_cookie_and_disuse_ends_it(stage, owner):
    for _ in range(2):
        stage.clock.advance(LASTS * 0.9)
        cookie = (await owner.look()).headers["Set-Cookie"]

        assert f"Max-Age={LASTS.total_seconds():.0f}" in cookie

    stage.clock.advance(LASTS * 1.1)

    assert "Set-Cookie" not in (await owner.look()).headers
    assert not owner.card


def test_no_destination_leaves_the_site():
    rng = Random(1)  # noqa: S311 - repeatable
    pieces = ["/", "/", "\\", "\t", "\n", " ", ".", "..", "@", ":", "?", "%2f", "https:", "b.test"]
    for _ in range(3000):
        path = restrict_to_local_path("".join(rng.choices(pieces, k=rng.randrange(6))))

        assert urlsplit(urljoin("https://a.test/", path.replace("\\", "/"))).netloc == "a.test"


@pytest.mark.parametrize(("scheme", "reason"), [("http", "https://"), ("https", "chặn cookie")])
async def test_a_cookie_that_does_not_come_back_is_explained(stage, url, scheme, reason):
    visitor, code = Visitor(stage, url), stage.code_for("Kho bạc")
    visitor.wire.headers.update({"Host": "thidua.test", "Origin": f"{scheme}://thidua.test"})
    await visitor.enter(code)

    assert reason in visitor.words

    elsewhere = Visitor(stage, url)
    await elsewhere.enter(code)

    assert "Kho bạc" in elsewhere.card


@pytest.mark.race
async def test_processes_count_wrong_tries_together_for_an_hour(either_stage):
    stage, delays = either_stage, []

    async def sleep(seconds):
        delays.append(seconds)

    first, second = (WrongTries(stage.database, stage.clock, sleep) for _ in range(2))
    for process, address in ((first, "a"), (second, "a"), (first, "a"), (second, "b")):
        await process.count_wrong_try(address)
    await stage.later(hours=1)
    await second.count_wrong_try("a")

    assert delays == [0, 0.5, 1, 0, 0]
