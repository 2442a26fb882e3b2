"""The questions of a write-up, and which of them is next."""

from collections.abc import Iterator, Sequence
from enum import StrEnum
from typing import NamedTuple

from handlers.write_up.draft import PastMeeting
from handlers.write_up.vote_answers import has_rivals
from models.voting.queries.write_up_plans import check_quorum
from models.voting.refusals import TooFewToVote
from models.voting.rules.write_up import ELECTIONS, HallMatter, HallVote, Way

ALL = "-"
"""The subject of a question that is not about one matter or vote."""
SCORED = (HallMatter.TABLE, HallMatter.HONOURS)


class Topic(StrEnum):
    """What a question asks for."""

    DAY = "held_at"
    PLACE = "place"
    CHAIR = "chair"
    ABSENT = "absent"
    LEVEL = "level"
    """The authority whose honours are proposed."""
    RANKING = "ranking"
    """Changes to the points and honours, and then their manner."""
    ITEM = "item"
    """The item that a change of points has not named."""
    OFFICES = "offices"
    WAY = "way"
    COUNT = "count"
    """A vote's figures, or who did not agree."""
    SLIPS = "slips"
    """The slips that the figures leave out."""
    SUPPORTERS = "names"
    SEQUEL = "sequel"
    CONTENTS = "contents"
    SIGNING = "signing"


class Question(NamedTuple):
    """A topic, with the matter or the vote that it is about."""

    topic: Topic
    subject: str = ALL

    @property
    def line_key(self) -> str:
        """The key of the read-back's line that is corrected by this question."""
        return self.topic if self.subject == ALL else self.subject


def find_next_question(meeting: PastMeeting) -> Question | None:
    """Find the first thing that is not known."""
    return next(_list_open_questions(meeting), None)


def _list_open_questions(meeting: PastMeeting) -> Iterator[Question]:
    draft = meeting.draft
    if draft.held_at is None:
        yield Question(Topic.DAY)
    if not draft.place:
        yield Question(Topic.PLACE)
    if meeting.takes_chair and not (draft.chair or meeting.signer):
        yield Question(Topic.CHAIR)
    if not meeting.is_roll_settled and (draft.absent is None or find_missed_quorum(meeting)):
        yield Question(Topic.ABSENT)

    if meeting.progress.change_without_item:
        yield Question(Topic.ITEM)
    scored = [matter for matter in meeting.decided if matter in SCORED]
    if _shares_question(meeting, _list_unanswered(meeting, scored)) or _lacks_honours(meeting):
        yield Question(Topic.RANKING)
    yield from _list_vote_questions(meeting, scored)

    offices = [matter for matter in meeting.decided if matter in ELECTIONS]
    if list_open_offices(meeting, ALL):
        yield Question(Topic.OFFICES)
    unanswered = _list_unanswered(meeting, offices)
    if len(unanswered) > 1 and _shares_question(meeting, unanswered):
        yield Question(Topic.WAY)
    yield from _list_vote_questions(meeting, offices)

    if meeting.signers and not (draft.page or meeting.progress.is_signing_left):
        yield Question(Topic.SIGNING if meeting.takes_page else Topic.CONTENTS)


def _list_unanswered(meeting: PastMeeting, matters: Sequence[HallMatter]) -> list[HallMatter]:
    return [matter for matter in matters if matter not in meeting.draft.ways]


def _lacks_honours(meeting: PastMeeting) -> bool:
    return HallMatter.HONOURS in meeting.decided and not meeting.draft.honours


def _shares_question(meeting: PastMeeting, matters: Sequence[HallMatter]) -> bool:
    """Say whether one question asks how all these matters were decided."""
    progress = meeting.progress
    return bool(matters) and not any(
        matter in progress.asked_apart or matter in progress.figures or has_rivals(meeting, matter)
        for matter in matters
    )


def _list_vote_questions(meeting: PastMeeting, matters: Sequence[HallMatter]) -> Iterator[Question]:
    for matter in matters:
        if matter not in meeting.draft.ways:
            yield Question(Topic.WAY, matter)
        for vote in meeting.list_votes(matter):
            if topic := find_vote_topic(meeting, vote):
                yield Question(topic, vote.key)


def find_vote_topic(meeting: PastMeeting, vote: HallVote) -> Topic | None:
    """Find what is not known of a vote."""
    draft = meeting.draft
    if not draft.lacks_figures(vote):
        return Topic.SEQUEL if _lacks_sequel(meeting, vote) else None
    if vote.key not in meeting.progress.figures:
        return Topic.COUNT
    if draft.get_way(vote.matter) is Way.SLIPS:
        return Topic.SLIPS
    return Topic.SUPPORTERS if len(meeting.list_candidates(vote)) > 1 else Topic.COUNT


def _lacks_sequel(meeting: PastMeeting, vote: HallVote) -> bool:
    if vote.round > 1:
        return False
    sequels = meeting.foresee(vote).sequels
    return len(sequels) > 1 and meeting.draft.sequels.get(vote.key) not in sequels


def list_votable(meeting: PastMeeting) -> list[HallMatter]:
    """List the matters that were put to the vote, or may have been."""
    return [matter for matter in meeting.decided if meeting.draft.get_way(matter) is not Way.AGREED]


def find_missed_quorum(meeting: PastMeeting) -> TooFewToVote | None:
    """Return the refusal of an attendance that is too low for the meeting's votes."""
    if meeting.draft.absent is None or not list_votable(meeting):
        return None
    try:
        check_quorum(meeting.turn.session, meeting.occasion, meeting.final_draft)
    except TooFewToVote as refusal:
        return refusal
    return None


def list_matters(meeting: PastMeeting, question: Question) -> list[HallMatter]:
    """List the matters that a question is about: its subject, or those that lack their manner."""
    if question.subject != ALL:
        return [HallMatter(question.subject)]
    unanswered = _list_unanswered(meeting, meeting.decided)
    if question.topic is Topic.WAY:
        return [matter for matter in unanswered if matter not in list_open_offices(meeting, ALL)]
    scored = [matter for matter in unanswered if matter in SCORED]
    return scored or [matter for matter in meeting.decided if matter is HallMatter.HONOURS]


def list_open_offices(meeting: PastMeeting, subject: str) -> list[HallMatter]:
    """List the offices that a question asks for: its subject, or all that have no nominee yet."""
    if subject != ALL:
        return [office for office in meeting.due if office in ELECTIONS and office == subject]
    offices = (matter for matter in meeting.decided if matter in ELECTIONS)
    return [office for office in offices if office not in meeting.draft.nominees]


def find_vote(meeting: PastMeeting, subject: str) -> HallVote | None:
    """Find a vote by its key. Version 0.10.0 named an honour's vote by its unit's id."""
    votes = meeting.draft.list_votes()
    return next((vote for vote in votes if subject in (vote.key, vote.key.split("-")[0])), None)


def list_lines(meeting: PastMeeting) -> dict[int, Question]:
    """Number the lines of the read-back that she can correct, each with its question."""
    details = {
        Topic.DAY: not meeting.is_day_settled,
        Topic.PLACE: True,
        Topic.CHAIR: meeting.takes_chair,
        Topic.ABSENT: not meeting.is_roll_settled,
    }
    agreement = {Topic.CONTENTS: meeting.takes_contents, Topic.SIGNING: meeting.takes_page}
    questions = (
        *(Question(topic) for topic, is_hers in details.items() if is_hers),
        *(Question(Topic.WAY, matter) for matter in meeting.due),
        *(Question(topic) for topic, is_hers in agreement.items() if is_hers),
    )
    return dict(enumerate(questions, 1))
