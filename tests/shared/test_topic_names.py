"""Topics are read back by the functions that make them."""

from inspect import getmembers, isfunction, signature

from models.people.actions.channels.notification_addresses import make_addresses_topic
from models.shared import topic_names
from models.shared.duties import make_duties_topic
from models.shared.topic_names import list_topic_ids, make_sheet_topic, read_topic_id
from models.shared.topic_versions import make_chat_topic, make_draft_topic
from models.voting.queries.conferences.vote_auto_open import make_opening_topic

ONE_ID_TOPICS = [
    function
    for name, function in getmembers(topic_names, isfunction)
    if name.endswith("_topic") and len(signature(function).parameters) == 1
] + [make_addresses_topic, make_chat_topic, make_draft_topic, make_duties_topic, make_opening_topic]


def test_a_topic_gives_its_id_only_to_the_function_that_made_it():
    assert len(ONE_ID_TOPICS) > 10
    for make_topic in ONE_ID_TOPICS:
        readers = [other for other in ONE_ID_TOPICS if read_topic_id(make_topic(70), other)]

        assert readers == [make_topic]
        assert read_topic_id(make_topic(70), make_topic) == 70


def test_ids_are_listed_in_order_and_other_topics_are_left_out():
    topics = ["sheet:12", "", "year:1:2026", "sheet:0", "cross-task:4", "sheet:3"]

    assert list_topic_ids(topics, make_sheet_topic) == [12, 0, 3]
