"""A reader's language is the visitor's choice, the person's, the cluster's, or else LANGUAGE."""

import re

import pytest

from handlers.toolkit.i18n import choose_translator, set_default_language
from models.people.tables import Account, Cluster, Person
from tests.page.visitor import Visitor, served


@pytest.fixture
def english_installation():
    set_default_language("en")
    yield
    set_default_language("vi")


@pytest.fixture
async def visitor(stage):
    async with served(stage) as url:
        yield Visitor(stage, url)


def read_language(visitor):
    return visitor.tree.get("lang")


def list_stored_languages(stage):
    people = {account.person_id for account in stage.rows(Account)}
    return [person.locale for person in stage.rows(Person) if person.id in people]


async def accept_invitation(visitor):
    (route,) = visitor.tree.xpath("//button[starts-with(@value, 'join.accept')]")
    await visitor.tap(route.text_content().strip())


def test_each_source_gives_way_to_the_one_before_it(english_installation):
    person = Person(name="An", locale="en")
    cluster = Cluster(locale="vi")

    assert choose_translator().locale == "en"
    assert choose_translator(cluster=cluster).locale == "vi"
    assert choose_translator(person=person, cluster=cluster).locale == "en"
    assert choose_translator(visitor="vi", person=person).locale == "vi"
    assert choose_translator(visitor="fr", person=person).locale == "en"


async def test_a_choice_holds_through_joining_a_vietnamese_cluster(stage, visitor):
    await visitor.look("/vao?lang=en")
    await visitor.look("/no-such-page")
    assert read_language(visitor) == "en"

    await visitor.enter(stage.code_for("Kho bạc"))
    assert read_language(visitor) == "en"
    assert "Đúng" not in visitor.card

    await accept_invitation(visitor)
    assert read_language(visitor) == "en"
    assert list_stored_languages(stage) == ["en"]


async def test_without_a_choice_the_cluster_decides_before_the_installation(
    stage, visitor, english_installation
):
    await visitor.look("/vao")
    assert read_language(visitor) == "en"

    await visitor.enter(stage.code_for("Kho bạc"))
    assert read_language(visitor) == "vi"

    await visitor.tap("Đúng")
    assert list_stored_languages(stage) == ["vi"]


async def test_the_settings_change_a_language_that_was_chosen_at_the_door(stage, visitor):
    await visitor.look("/vao?lang=en")
    await visitor.enter(stage.code_for("Kho bạc"))
    await accept_invitation(visitor)

    await visitor.say("/settings")
    await visitor.tap("Tiếng Việt")
    await visitor.look()

    assert read_language(visitor) == "vi"
    assert list_stored_languages(stage) == ["vi"]


@pytest.mark.parametrize(("door", "language"), [("/vao?lang=en", "en"), ("/vao", "vi")])
async def test_only_a_choice_of_this_sign_in_changes_a_members_language(
    stage, visitor, door, language
):
    await visitor.joins("Kho bạc")
    devices = await visitor.wire.post("/may", data={"do": "code"})
    code = re.search(r"\b[A-Z0-9]{4}-[A-Z0-9]{4}\b", devices.text)[0]
    shared = Visitor(stage, visitor.url)
    await shared.look("/vao?lang=en")

    await shared.wire.post(door, data={"code": code})
    await shared.look()

    assert read_language(shared) == language
    assert list_stored_languages(stage) == [language]


async def test_a_pasted_link_that_names_a_language_is_read_as_its_code(stage, visitor):
    await visitor.enter(f"{visitor.url}/vao?lang=en#{stage.code_for('Kho bạc')}")

    assert "Kho bạc" in visitor.card
