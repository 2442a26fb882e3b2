"""The names of topics. A screen follows a topic, and an action invalidates all screens that do.

Both sides call the same function, since a misspelt name would silently leave a screen stale. The
names are stored with screens and letters, so they do not change.
"""

from collections.abc import Callable, Iterable


def read_topic_id(topic: str, make_topic: Callable[[int], str]) -> int | None:
    """Return the id from which `make_topic` makes this topic; None for a topic of another kind."""
    prefix = make_topic(0).removesuffix("0")
    return int(topic.removeprefix(prefix)) if topic.startswith(prefix) else None


def list_topic_ids(topics: Iterable[str], make_topic: Callable[[int], str]) -> list[int]:
    """List the ids of those topics that `make_topic` makes."""
    ids = (read_topic_id(topic, make_topic) for topic in topics)
    return [topic_id for topic_id in ids if topic_id is not None]


def cluster_topic(cluster_id: int) -> str:
    """Return the topic of a cluster's home screens, and of its screens without another topic."""
    return f"cluster:{cluster_id}"


def group_topic(cluster_id: int) -> str:
    """Return the topic of a cluster's group card, and of screens that follow all its votes."""
    return f"group:{cluster_id}"


def zalo_group_topic(cluster_id: int) -> str:
    """Return the topic of the screens that show a cluster's Zalo group."""
    return f"zalo-group:{cluster_id}"


def chair_topic(cluster_id: int) -> str:
    """Return the topic of the chair's screen, which follows the cluster and its group."""
    return f"chair:{cluster_id}"


def people_topic(cluster_id: int) -> str:
    """Return the topic of a cluster's lists of units and people."""
    return f"people:{cluster_id}"


def person_topic(person_id: int) -> str:
    """Return the topic of everything that is shown to one person."""
    return f"person:{person_id}"


def ended_login_topic(user_id: int) -> str:
    """Return the topic of the card of a Telegram account whose login was ended."""
    return f"ended:{user_id}"


def reminders_topic(cluster_id: int) -> str:
    """Return the topic of a cluster's planned reminders and their schedules."""
    return f"reminders:{cluster_id}"


def criteria_topic(criteria_id: int) -> str:
    """Return the topic of a table of criteria."""
    return f"criteria:{criteria_id}"


def transcription_topic(transcription_id: int) -> str:
    """Return the topic of a file that is being read as a table of criteria."""
    return f"transcription:{transcription_id}"


def sheet_topic(sheet_id: int) -> str:
    """Return the topic of a unit's sheet."""
    return f"sheet:{sheet_id}"


def board_topic(period_id: int) -> str:
    """Return the topic of a period's progress board."""
    return f"board:{period_id}"


def appraisal_topic(period_id: int) -> str:
    """Return the topic of a period's appraisal overview."""
    return f"appraisal:{period_id}"


def cross_round_topic(period_id: int) -> str:
    """Return the topic of a period's round of cross-scoring."""
    return f"cross:{period_id}"


def cross_task_topic(task_id: int) -> str:
    """Return the topic of one unit's cross-scoring of another."""
    return f"cross-task:{task_id}"


def score_table_topic(period_id: int) -> str:
    """Return the topic of a period's score table."""
    return f"table:{period_id}"


def record_topic(cluster_id: int) -> str:
    """Return the topic of a cluster's record."""
    return f"record:{cluster_id}"


def meeting_topic(meeting_id: int) -> str:
    """Return the topic of a meeting and the answers to its invitation."""
    return f"meeting:{meeting_id}"


def roll_call_topic(meeting_id: int) -> str:
    """Return the topic of a meeting's roll call."""
    return f"roll:{meeting_id}"


def agenda_topic(session_id: int) -> str:
    """Return the topic of a voting session's agenda and results."""
    return f"session:{session_id}"


def ballot_topic(motion_id: int) -> str:
    """Return the topic of a vote's ballots, which do not change when others vote."""
    return f"ballot:{motion_id}"


def turnout_topic(motion_id: int) -> str:
    """Return the topic of a vote's turnout."""
    return f"votes:{motion_id}"


def election_topic(motion_id: int) -> str:
    """Return the topic of an election's outcome and term."""
    return f"election:{motion_id}"


def handover_topic(handover_id: int) -> str:
    """Return the topic of a handover's checklist."""
    return f"handover:{handover_id}"


def honours_topic(cluster_id: int, year: int) -> str:
    """Return the topic of a year's proposed honours."""
    return f"honours:{cluster_id}:{year}"


def dossier_topic(cluster_id: int, year: int) -> str:
    """Return the topic of a year's dossier."""
    return f"dossier:{cluster_id}:{year}"


def year_topic(cluster_id: int, year: int) -> str:
    """Return the topic of a cluster's year."""
    return f"year:{cluster_id}:{year}"


def agreement_topic(agreement_id: int) -> str:
    """Return the topic of an agreement and its signatures."""
    return f"agreement:{agreement_id}"


def registration_topic(cluster_id: int, year: int) -> str:
    """Return the topic of the units' registrations of a year."""
    return f"registration:{cluster_id}:{year}"


def targets_topic(cluster_id: int, year: int) -> str:
    """Return the topic of the units' progress on their targets."""
    return f"goals:{cluster_id}:{year}"


def reports_topic(cluster_id: int, year: int, period_code: str) -> str:
    """Return the topic of the units' reports for a review."""
    return f"reports:{cluster_id}:{year}:{period_code}"


def announcement_topic(announcement_id: int) -> str:
    """Return the topic of an announcement and its confirmations."""
    return f"announce:{announcement_id}"


def announcement_list_topic(cluster_id: int) -> str:
    """Return the topic of a cluster's list of announcements."""
    return f"news:{cluster_id}"


def consultation_topic(consultation_id: int) -> str:
    """Return the topic of a consultation and its comments."""
    return f"consultation:{consultation_id}"


def movement_topic(movement_id: int) -> str:
    """Return the topic of a movement."""
    return f"movement:{movement_id}"


def practice_topic(practice_id: int) -> str:
    """Return the topic of a good practice."""
    return f"practice:{practice_id}"


def practice_list_topic(cluster_id: int) -> str:
    """Return the topic of a cluster's list of good practices."""
    return f"practices:{cluster_id}"


def inquiry_topic(inquiry_id: int) -> str:
    """Return the topic of a question to the head and its answer."""
    return f"inquiry:{inquiry_id}"
