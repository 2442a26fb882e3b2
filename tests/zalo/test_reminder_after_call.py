"""A reminder that is set in Zalo returns only to a question that was asked."""

from tests.zalo.zalo_chat_helpers import answered, at_first_item, reminded

REQUEST = "7h30 sáng mai nhắc tôi uống thuốc"


async def test_a_reminder_does_not_open_the_task_of_the_last_notification(stage):
    chat = await reminded(stage)

    await chat.send(REQUEST)

    assert "07:30" in chat.last
    assert "I.1.1" not in chat.last

    await chat.send("85")

    assert not answered(stage)


async def test_a_reminder_leaves_an_item_open_that_she_has_opened(stage):
    chat = await at_first_item(stage)

    await chat.send(REQUEST)
    await chat.send("85")

    assert [*answered(stage)] == ["I.1.1"]
