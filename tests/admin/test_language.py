"""The switch of the administrator's pages, and the language of what is made on them."""

from models.people.tables import Cluster
from tests.admin.clerk import CODE, NAME, UNITS


async def switch_language(admin):
    (link,) = admin.tree.xpath("//a[@id='language']/@href")
    await admin.open(admin.path + link)


async def test_the_switch_keeps_the_page_and_holds_until_it_is_pressed_again(admin):
    await admin.create()
    await admin.open(f"/tieu-chi?cum={CODE}")

    await switch_language(admin)
    assert (admin.tree.get("lang"), admin.answer.url.params["cum"]) == ("en", CODE)

    await admin.open("/cai-dat")
    assert admin.tree.get("lang") == "en"

    await switch_language(admin)
    await admin.open()
    assert admin.tree.get("lang") == "vi"


async def test_a_cluster_created_in_english_invites_in_english(admin, stage):
    await admin.open("/tao-cum?lang=en")
    await admin.press("Continue", name=NAME, units=UNITS)
    await admin.press("Create the cluster")

    await admin.open("?lang=vi")
    code, *_ = await admin.invite()

    assert [cluster.locale for cluster in stage.rows(Cluster, code=CODE)] == ["en"]
    assert f"/vao?lang=en#{code}" in admin.words
