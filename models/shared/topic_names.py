"""The names of topics: what an action invalidates, so that screens are redrawn.

Every screen follows its reader's clusters. Narrower topics are for what comes too often to redraw
a cluster (cells, ballots, deliveries), and for what concerns one person. The names are stored with
screens and letters, so they do not change.
"""

from collections.abc import Callable, Iterable


def read_topic_id(topic: str, make_topic: Callable[[int], str]) -> int | None:
    """Return the id from which `make_topic` makes this topic; None for a topic of another kind.

    It suits only topics that end in their one id.
    """
    prefix = make_topic(0).removesuffix("0")
    return int(topic.removeprefix(prefix)) if topic.startswith(prefix) else None


def list_topic_ids(topics: Iterable[str], make_topic: Callable[[int], str]) -> list[int]:
    """List the ids of those topics that `make_topic` makes."""
    ids = (read_topic_id(topic, make_topic) for topic in topics)
    return [topic_id for topic_id in ids if topic_id is not None]


def make_cluster_topic(cluster_id: int) -> str:
    """Return the topic of all of a cluster's screens; a dialog that names it is replaced, too."""
    return f"cluster:{cluster_id}"


def make_group_topic(cluster_id: int) -> str:
    """Return the topic of a cluster's group card, and of screens that follow all its votes."""
    return f"group:{cluster_id}"


def make_zalo_group_topic(cluster_id: int) -> str:
    """Return the topic of the screens that wait for a cluster's Zalo group to be linked."""
    return f"zalo-group:{cluster_id}"


def make_person_topic(person_id: int) -> str:
    """Return the topic of everything that is shown to one person."""
    return f"person:{person_id}"


def make_ended_login_topic(user_id: int) -> str:
    """Return the topic of the card of a Telegram account whose login was ended."""
    return f"ended:{user_id}"


def make_criteria_topic(criteria_id: int) -> str:
    """Return the topic of a table of criteria."""
    return f"criteria:{criteria_id}"


def make_sheet_topic(sheet_id: int) -> str:
    """Return the topic of a unit's sheet."""
    return f"sheet:{sheet_id}"


def make_board_topic(period_id: int) -> str:
    """Return the topic of a period's progress board."""
    return f"board:{period_id}"


def make_cross_task_topic(task_id: int) -> str:
    """Return the topic of one unit's cross-scoring of another."""
    return f"cross-task:{task_id}"


def make_ballot_topic(motion_id: int) -> str:
    """Return the topic of a vote's ballots, which do not change when others vote."""
    return f"ballot:{motion_id}"


def make_turnout_topic(motion_id: int) -> str:
    """Return the topic of a vote's turnout."""
    return f"votes:{motion_id}"


def make_announcement_topic(announcement_id: int) -> str:
    """Return the topic of an announcement's deliveries."""
    return f"announce:{announcement_id}"


def make_hall_topic(meeting_id: int) -> str:
    """Return the topic of what the chair shows on a meeting's hall screen."""
    return f"hall:{meeting_id}"
