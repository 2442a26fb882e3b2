"""Take the form that version 0.10.0 has left open in a browser. What it cannot read is asked."""

from collections.abc import Mapping
from contextlib import suppress

from handlers.write_up import answers, vote_answers
from handlers.write_up.draft import PastMeeting
from handlers.write_up.questions import ALL, Question, Topic
from handlers.write_up.ranking import change_points, load_ranking
from models.honours.rules.honour_plan import DEFAULT_LEVEL, LEVELS
from models.shared.refusals import Refusal
from models.voting.rules.write_up import ELECTIONS, HallMatter, Way

_TYPED = (Topic.DAY, Topic.PLACE, Topic.CHAIR, Topic.COUNT, Topic.CONTENTS)


def fill_old_form(meeting: PastMeeting, texts: Mapping[str, str]) -> PastMeeting:
    """Return the write-up with the fields' answers, in the order of the form."""
    marks = {x.unit_id: texts.get(f"absent-{x.unit_id}") for x in meeting.invited.values()}
    if all(marks.values()):
        meeting = meeting.amend(absent=tuple(key for key in marks if marks[key] == "absent"))
    for key, text in texts.items():
        if text.strip():
            with suppress(Refusal):
                meeting = _apply_field(meeting, key, text.strip())
    with suppress(Refusal):
        meeting = _note_honours(meeting, texts)
    return meeting


def _apply_field(meeting: PastMeeting, key: str, text: str) -> PastMeeting:
    topic, _, subject = key.partition("-")
    if topic in _TYPED:
        return answers.apply_text(meeting, Question(Topic(topic), subject or ALL), text)
    if key == Topic.LEVEL:
        return answers.apply_choice(meeting, Question(Topic.LEVEL), text)
    if key == "points":
        return change_points(meeting, text)
    if topic == Topic.WAY and subject in meeting.due and text in Way:
        return vote_answers.set_way(meeting, HallMatter(subject), Way(text))

    numbered = {str(n): x for n, x in enumerate(sorted(x.unit_id for x in meeting.members), 1)}
    if topic == Topic.OFFICES and subject in ELECTIONS and text in numbered:
        nominee = {HallMatter(subject): (numbered[text],)}
        return meeting.amend(nominees={**meeting.draft.nominees, **nominee})
    return meeting


def _note_honours(meeting: PastMeeting, texts: Mapping[str, str]) -> PastMeeting:
    """Note the chosen honours for her to confirm, since the form had preselected some."""
    ranking = load_ranking(meeting)
    if ranking is None or ranking.plan is None:
        return meeting
    names = ranking.names_by_code
    # A form that asked for the authority offered the honours of the usual one.
    pairs = zip(LEVELS[DEFAULT_LEVEL], LEVELS.get(meeting.draft.level, ()), strict=False)
    names |= {usual.code: names[own.code] for usual, own in pairs if own.code in names}
    chosen = {x.unit_id: texts.get(f"ranking-{x.unit_id}") for x in meeting.members}
    typed = {key: (names[code],) if code in names else () for key, code in chosen.items() if code}
    return meeting.note(honours=typed)
