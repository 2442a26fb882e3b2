"""What a release has stored under a name that no handler has any more gets one harmless answer."""

import pytest
from sqlmodel import select

from handlers.voting.chair_screen.back_to_chair import VOTE_KEY
from models.people.outbox import (
    GROUP_NEWS,
    enqueue_group_letter,
    enqueue_group_post,
    enqueue_letters,
)
from models.people.tables import Account
from models.scoring.tables import Evidence, Submission
from models.shared.messaging_tables import Card, GroupPost, Letter, LetterState
from tests.bot.group_helpers import linked
from tests.documents.sample_files import picture
from tests.page.visitor import Visitor, served
from tests.scoring.sheets.sheet_helpers import at_item
from tests.voting.deciding.deciding_helpers import RemoteReview, order_vote
from tests.zalo.platforms import Group
from tests.zalo.zalo_chat_helpers import answered, at_first_item, start

GONE = "Lựa chọn này không còn hiệu lực"
RETIRED = "retired.name:1"
DROPPED = "dropped a letter of the unknown kind retired"


def change_cards(stage, change):
    def work(session):
        for card in session.exec(select(Card)).all():
            change(card)

    stage.do(work)


def retire(stage, column):
    """Give each card that waits for a text or a file the name of a handler that has gone."""
    change_cards(stage, lambda card: getattr(card, column) and setattr(card, column, RETIRED))


async def test_a_button_is_refused_above_the_current_screen(stage):
    phone = await at_item(stage, 1)
    question = phone.card

    await phone.tap_data(RETIRED)

    assert GONE in phone.card
    assert phone.card.endswith(question)


@pytest.mark.parametrize("text", ["95", "Quyết định 12"])
async def test_a_question_in_telegram_is_refused_and_asked_anew(stage, text):
    phone = await at_item(stage, 1)
    retire(stage, "asks")

    await phone.send(text)

    assert GONE in phone.card
    assert answered(stage) == {}

    await stage.later(minutes=1)
    await phone.send("95")

    assert list(answered(stage)) == ["I.1.1"]


@pytest.mark.parametrize("text", ["95", "Quyết định 12"])
async def test_a_question_in_zalo_is_refused_and_asked_anew(stage, text):
    chat = await at_first_item(stage)
    retire(stage, "asks")

    assert GONE in await chat.send(text)
    assert answered(stage) == {}

    await stage.later(minutes=1)
    await chat.send("95")

    assert list(answered(stage)) == ["I.1.1"]


async def test_a_request_is_served_although_the_open_question_has_gone(stage):
    chat = await at_first_item(stage)
    retire(stage, "asks")

    assert "Hạn nộp là" in await chat.send("hạn nộp khi nào")


async def test_a_file_in_telegram_is_refused_and_then_taken(stage):
    phone = await at_item(stage, 1)
    retire(stage, "takes")

    await phone.send_photo(picture())

    assert GONE in phone.card
    assert stage.rows(Evidence) == []

    await phone.send_photo(picture())

    assert len(stage.rows(Evidence)) == 1


async def test_a_file_in_zalo_is_refused_and_then_taken(stage):
    chat = await at_first_item(stage)
    await chat.send("minh chứng")
    retire(stage, "takes")

    assert GONE in await chat.send("", picture())
    assert stage.rows(Evidence) == []

    await chat.send("", picture())

    assert len(stage.rows(Evidence)) == 1


async def test_a_form_is_refused_and_then_taken(stage):
    async with served(stage) as url:
        head = await Visitor(stage, url).joins("Cục Thuế")
        for label in ("Thêm", "Thông báo, hoạt động", "Phong trào", "Phát động"):
            await head.tap(label)
        change_cards(stage, lambda card: setattr(card, "screen", card.screen | {"fills": RETIRED}))

        await head.fill_in(name="Cải cách hành chính")
        assert GONE in head.card

        await head.fill_in(name="Cải cách hành chính")
        assert GONE not in head.card
        assert head.asked()[0].value == "Cải cách hành chính"


async def test_an_errand_is_saved_although_its_way_back_has_gone(stage):
    head = await stage.head()
    await stage.joins("Cục Thống kê")
    RemoteReview(stage, but=(1,))
    await order_vote(head, "Thông qua", "Nhập thay", "Cục Thống kê")
    await head.send("900")
    submitted = len(stage.rows(Submission))
    change_cards(stage, lambda card: setattr(card, "kept", card.kept | {VOTE_KEY: [RETIRED, {}]}))

    await head.tap("Lưu")

    assert len(stage.rows(Submission)) == submitted + 1
    assert stage.rows(Card, chat_id=head.person.id)[0].route == "home.show"


async def test_a_letter_is_dropped_and_logged(stage, caplog):
    phone = await stage.joins("Kho bạc")
    readers = [stage.rows(Account, user_id=phone.person.id)[0].person_id]
    before = phone.texts

    stage.do(lambda session: enqueue_letters(session, stage.clock(), "retired", "1", readers))
    await stage.settle()

    assert [letter.state for letter in stage.rows(Letter, kind="retired")] == [LetterState.DROPPED]
    assert phone.texts == before
    assert caplog.messages.count(DROPPED) == 1


@pytest.mark.parametrize("kind", ["retired", GROUP_NEWS])
async def test_a_letter_to_a_telegram_group_is_dropped_and_logged(stage, caplog, kind):
    _, group = await linked(stage)
    before = len(group.posts)

    def queue(session):
        enqueue_group_letter(session, stage.clock(), kind, "old", 1)
        letter = session.exec(select(Letter).where(Letter.kind == kind)).all()[-1]
        letter.params = {"kind": "retired", "cluster": 1}
        return letter.id

    letter_id = stage.do(queue)
    await stage.settle()

    assert stage.rows(Letter, id=letter_id)[0].state is LetterState.DROPPED
    assert len(group.posts) == before
    assert caplog.messages.count(DROPPED) == 1


async def test_a_post_to_a_zalo_group_is_dropped_and_holds_up_no_other(stage, caplog):
    group = Group(await start(stage))
    await group.link(await stage.head())
    before = len(group.posts)

    def queue(session):
        enqueue_group_post(session, stage.clock(), "answer", "old", 1)
        session.exec(select(GroupPost).where(GroupPost.kind == "answer")).one().kind = "retired"

    stage.do(queue)
    await group.ask("hạn nộp khi nào")

    assert [post.due_at for post in stage.rows(GroupPost, kind="retired")] == [None]
    assert len(group.posts) == before + 1
    assert caplog.messages.count(DROPPED) == 1
