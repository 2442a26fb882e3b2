"""Load the head's draft from her card, or begin one: empty, or from the version she has sent."""

from collections.abc import Mapping
from dataclasses import replace
from typing import Any

from handlers.toolkit.turn import Turn
from handlers.write_up.draft import (
    DRAFT_JSON,
    KEY,
    PROGRESS_JSON,
    PROGRESS_KEY,
    PastMeeting,
    Progress,
)
from handlers.write_up.ranking import load_ranking
from models.meetings.queries.past_meeting import (
    Occasion,
    find_meeting_to_write_up,
    find_planned_start,
)
from models.meetings.tables import is_written_up
from models.voting.actions.write_up.striking import list_overtaken_parts
from models.voting.queries.write_up import find_applied_version, find_write_up
from models.voting.queries.write_up_plans import DECISIONS, list_due_matters
from models.voting.rules.write_up import HallMatter, HallVote, Way, WriteUp


def load_past_meeting(turn: Turn, occasion: Occasion) -> PastMeeting:
    """Load a meeting with the head's answers. Raises as `find_meeting_to_write_up`."""
    session = turn.session
    applied = find_applied_version(session, occasion)
    meeting = PastMeeting(
        turn=turn,
        occasion=occasion,
        stored=find_meeting_to_write_up(session, turn.me, occasion),
        sent=find_write_up(session, occasion),
        due=list_due_matters(session, turn.me, occasion, turn.now),
        overtaken=list_overtaken_parts(session, applied) if applied else (),
        draft=WriteUp(turn.draft_id),
        progress=Progress(),
    )
    meeting = _load_draft(meeting)
    if meeting.sent and meeting.sent.applied:  # the draft may be older than the later change
        draft = meeting.draft.restore_parts(meeting.sent.applied, meeting.overtaken)
        return replace(meeting, draft=draft)
    return meeting


def _load_draft(meeting: PastMeeting) -> PastMeeting:
    turn = meeting.turn
    if KEY not in turn.kept or turn.kept.get("occasion") != list(meeting.occasion):
        return _begin_draft(meeting)
    progress = PROGRESS_JSON.validate_python(turn.kept.get(PROGRESS_KEY, {}))
    # Her other chat has sent a version since, which this draft would silently undo.
    if meeting.sent and meeting.sent.version_id != progress.version_id:
        return _begin_draft(meeting)
    if PROGRESS_KEY not in turn.kept:
        return _convert_old_draft(meeting, turn.kept[KEY])
    return replace(meeting, draft=DRAFT_JSON.validate_python(turn.kept[KEY]), progress=progress)


def _begin_draft(meeting: PastMeeting) -> PastMeeting:
    turn = meeting.turn
    stored = meeting.stored
    if sent := meeting.sent:
        ways = {matter: sent.draft.get_way(matter) for matter in meeting.due}
        draft = replace(sent.draft, draft_id=turn.draft_id, ways=ways)
        progress = Progress(sent.version_id, is_signing_left=draft.page is None)
        return replace(meeting, draft=draft, progress=progress)

    if stored is None:
        start = find_planned_start(turn.session, meeting.occasion, turn.now)
        return meeting.amend(held_at=start if start and start <= turn.now else None)
    has_begun = meeting.is_day_settled or stored.starts_at <= turn.now
    meeting = meeting.amend(held_at=stored.starts_at if has_begun else None, place=stored.place)
    if not is_written_up(stored):
        return meeting

    # She is not asked again about what a write-up of version 0.10.0 has left for later.
    left = [matter for matter in meeting.due if DECISIONS[matter] in stored.skipped_steps]
    return meeting.amend(ways=dict.fromkeys(left, Way.LATER)).note(is_signing_left=True)


def _convert_old_draft(meeting: PastMeeting, old: Mapping[str, Any]) -> PastMeeting:
    """Convert a draft of version 0.10.0.

    It has only the codes of the honours that differ from the suggestion, and keeps the figures of
    an honour under its unit's id.
    """
    meeting = replace(meeting, draft=DRAFT_JSON.validate_python({**old, "honours": None}))
    meeting = meeting.note(is_signing_left=old["is_signing_left"])
    ranking = load_ranking(meeting) if HallMatter.HONOURS in meeting.decided else None
    if ranking is None:
        return meeting

    typed = {
        int(unit_id): (ranking.names_by_code[code],) if code in ranking.names_by_code else ()
        for unit_id, code in old["honours"].items()
    }
    meeting = meeting.note(honours=typed)
    if not (old["is_ranking_checked"] or HallMatter.HONOURS in meeting.draft.ways):
        return meeting

    honours = (load_ranking(meeting) or ranking).honours
    keys = {str(honour.unit_id): HallVote(HallMatter.HONOURS, honour).key for honour in honours}
    return meeting.note(honours={}).amend(
        honours=honours,
        hands={keys.get(key, key): marks for key, marks in meeting.draft.hands.items()},
        slips={keys.get(key, key): slips for key, slips in meeting.draft.slips.items()},
    )
