"""What a typed answer, or that of a button, does to a write-up's draft."""

from contextlib import suppress

from handlers.toolkit.grammar.sentence import Sentence
from handlers.write_up import honour_readers, readers, vote_answers, vote_readers
from handlers.write_up.draft import PastMeeting
from handlers.write_up.questions import (
    ALL,
    Question,
    Topic,
    find_vote,
    find_vote_topic,
    list_matters,
    list_open_offices,
    list_votable,
)
from handlers.write_up.ranking import (
    Ranking,
    change_honours,
    change_points,
    list_known_honours,
    load_ranking,
    name_changed_item,
)
from models.honours.rules.honour_plan import LEVELS
from models.honours.rules.honours import strip_honour_prefix
from models.people.queries.members import list_representatives
from models.people.tables import Role
from models.pledges.queries.agreement import load_first_draft
from models.pledges.rules.agreement import read_contents
from models.shared.refusals import DateInFuture, UnknownButton
from models.voting.queries.write_up_plans import check_day
from models.voting.refusals import (
    ChangedItemNeeded,
    ChoiceNotRead,
    ContentsNeeded,
    DayOfOtherYear,
    FinalPointsNeeded,
    HonourNameNeeded,
    HonoursNotRead,
    HonoursTied,
    NewPointsNeeded,
    NomineesNotRead,
    PointsNotRead,
    SignedPageNeeded,
    SlipsNotRead,
    SupportersMiscounted,
    TooManyVotes,
    UnitsNotRead,
    WayNotRead,
)
from models.voting.rules.motion import ABSTAIN, NO
from models.voting.rules.paper_count_and_lots import BLANK, INVALID
from models.voting.rules.write_up import ELECTIONS, HallMatter, HallVote, Sequel, Way

NOBODY, SUGGESTED, REST, APART = "nobody", "suggested", "rest", "apart"
"""The answers of buttons, beside each `Way`, `Sequel`, level and mark."""
REFUSED_ANSWERS = (
    DateInFuture,
    DayOfOtherYear,
    FinalPointsNeeded,
    HonourNameNeeded,
    NewPointsNeeded,
    SupportersMiscounted,
    TooManyVotes,
)
"""The refusals of a text that was read as the answer, and so is no request."""
_VOTE_TOPICS = (Topic.COUNT, Topic.SLIPS, Topic.SUPPORTERS, Topic.SEQUEL)


def is_applicable(meeting: PastMeeting, question: Question) -> bool:
    """Say whether the draft has what a question is about."""
    topic, subject = question
    if topic in _VOTE_TOPICS:
        vote = find_vote(meeting, subject)
        return vote is not None and topic in (Topic.COUNT, find_vote_topic(meeting, vote))
    if topic is Topic.OFFICES:
        return bool(list_open_offices(meeting, subject))
    if topic in (Topic.LEVEL, Topic.RANKING, Topic.WAY):
        return subject in (ALL, *meeting.due) and bool(list_matters(meeting, question))
    is_hers = {
        Topic.DAY: not meeting.is_day_settled,
        Topic.ABSENT: not meeting.is_roll_settled,
        Topic.ITEM: bool(meeting.progress.change_without_item),
    }
    return is_hers.get(topic, True)


def find_leader(meeting: PastMeeting) -> str:
    """Return the name of the leader of the head's own unit; empty if it has none."""
    turn = meeting.turn
    own = {seat.unit_id for seat in turn.me.seats if seat.cluster_id == meeting.cluster.id}
    people = list_representatives(turn.session, meeting.cluster.id, turn.today)
    return next((x.name for x in people if x.unit_id in own and x.role == Role.LEADER), "")


def suggest_contents(meeting: PastMeeting) -> str:
    """Return the text that a new agreement starts from, as it would be typed."""
    items = load_first_draft(
        meeting.turn.session, meeting.cluster.id, meeting.occasion.agreement_year
    )
    rows = ((x.text, x.measure, x.plan) if x.measure or x.plan else (x.text,) for x in items)
    return "\n".join(" | ".join(row) for row in rows)


def list_slip_marks(meeting: PastMeeting, vote: HallVote) -> tuple[str, ...]:
    """List what can have become of a slip that was neither in favour nor for a candidate."""
    if len(meeting.list_candidates(vote)) > 1:
        return (BLANK, INVALID, vote_answers.NOT_CAST)
    return (NO, ABSTAIN, INVALID, vote_answers.NOT_CAST)


def list_further_approvals(meeting: PastMeeting, vote: HallVote) -> list[HallVote]:
    """List the later yes-or-no votes of the same manner that still lack their figures."""
    draft = meeting.draft
    votes = meeting.final_draft.list_votes()
    return [
        later
        for later in votes[votes.index(vote) + 1 :]
        if draft.lacks_figures(later) and not vote_answers.has_rivals(meeting, later.matter)
        if draft.get_way(later.matter) is draft.get_way(vote.matter)
    ]


# -- typed answers --------------------------------------------------------------------------------


def apply_text(meeting: PastMeeting, question: Question, text: str) -> PastMeeting:
    """Return the write-up with a typed answer. Raises a Refusal if the text is none."""
    topic, subject = question
    if not is_applicable(meeting, question):
        raise UnknownButton
    if _is_left_for_later(topic, text):
        names_honours = topic is Topic.RANKING and Sentence.read(text).find("khen")
        return _leave_for_later(meeting, Question(Topic.LEVEL) if names_honours else question)
    if topic in _VOTE_TOPICS:
        return _enter_figures(meeting, topic, _get_vote(meeting, subject), text)
    if topic in (Topic.RANKING, Topic.WAY) or subject in ELECTIONS:
        return _describe_matters(meeting, question, text)
    if topic is Topic.OFFICES:
        return _enter_nominees(meeting, list_open_offices(meeting, subject), text)
    if topic is Topic.LEVEL:
        return _name_honours(meeting, text)
    return _enter_detail(meeting, topic, text)


def _is_left_for_later(topic: Topic, text: str) -> bool:
    if topic is Topic.CONTENTS:
        return readers.read_whether_signed(text) is False
    needed = (Topic.DAY, Topic.PLACE, Topic.CHAIR, Topic.ABSENT, Topic.ITEM, Topic.SEQUEL)
    return topic not in needed and readers.says_not_yet(text)


def _get_vote(meeting: PastMeeting, subject: str) -> HallVote:
    vote = find_vote(meeting, subject)
    if vote is None:
        raise UnknownButton
    return vote


def _enter_detail(meeting: PastMeeting, topic: Topic, text: str) -> PastMeeting:
    turn = meeting.turn
    draft = meeting.draft
    match topic:
        case Topic.DAY:
            start = readers.read_start(text, draft.held_at, turn.now)
            check_day(turn.session, meeting.occasion, start, turn.now)
            return meeting.amend(held_at=start)
        case Topic.PLACE:
            return meeting.amend(place=readers.read_venue(text))
        case Topic.CHAIR:
            return meeting.amend(chair=readers.read_chair(text))
        case Topic.ABSENT:
            units = (meeting.members, meeting.invited)
            absent = readers.read_absent_units(text, draft.absent or (), *units)
            excused = readers.read_excused_units(text, draft.excused, *units)
            return vote_answers.change_attendance(meeting, absent, excused)
    readers_by_topic = {Topic.ITEM: name_changed_item, Topic.CONTENTS: _enter_contents}
    return readers_by_topic.get(topic, _enter_signatures)(meeting, text)


def _enter_contents(meeting: PastMeeting, text: str) -> PastMeeting:
    if readers.read_whether_signed(text) is not None:
        raise ContentsNeeded
    read_contents(text)
    is_first = not meeting.draft.contents
    meeting = meeting.amend(contents=text.strip())
    return meeting.note(is_signing_left=False) if is_first else meeting


def continues_contents(meeting: PastMeeting, text: str) -> bool:
    """Say whether a text at the question for signatures is a further part of the agreement."""
    if not (meeting.takes_contents and readers.resembles_contents(text)):
        return False
    try:
        readers.read_unsigned_units(text, meeting.draft.unsigned, meeting.members, meeting.signers)
    except SignedPageNeeded:
        return True
    return False


def _enter_signatures(meeting: PastMeeting, text: str) -> PastMeeting:
    draft = meeting.draft
    if continues_contents(meeting, text):
        is_double = f"\n{text.strip()}\n" in f"\n{draft.contents}\n"
        return (
            meeting if is_double else _enter_contents(meeting, f"{draft.contents}\n{text.strip()}")
        )
    unsigned = readers.read_unsigned_units(text, draft.unsigned, meeting.members, meeting.signers)
    return meeting.amend(unsigned=unsigned).note(is_signing_left=False)


def _describe_matters(meeting: PastMeeting, question: Question, text: str) -> PastMeeting:
    """Take a manner, or whatever else she says of the matters that a question is about."""
    matters = list_matters(meeting, question)
    if way := vote_readers.read_way(text):
        return _choose_way(meeting, question, way)
    if question.subject != ALL and (corrected := _correct_figures(meeting, matters[0], text)):
        return corrected

    offices = [matter for matter in matters if matter in ELECTIONS]
    if offices and question.subject == ALL:
        raise WayNotRead
    try:
        if offices:
            return _enter_nominees(meeting, offices, text)
        return _change_ranking(meeting, text)
    except (ChangedItemNeeded, HonoursNotRead, NomineesNotRead, PointsNotRead) as refusal:
        if question.topic is not Topic.OFFICES and vote_readers.mentions_way(text):
            raise WayNotRead from refusal
        raise


def _correct_figures(meeting: PastMeeting, matter: HallMatter, text: str) -> PastMeeting | None:
    """Take other slips, or other dissent, for a matter's only vote; None if the text is neither."""
    votes = meeting.list_votes(matter)
    if len(votes) != 1:
        return None
    is_on_slips = meeting.draft.get_way(matter) is Way.SLIPS
    if is_on_slips or vote_readers.states_dissent(text):
        with suppress(SlipsNotRead, UnitsNotRead):
            return _enter_figures(meeting, Topic.COUNT, votes[0], text)
    return None


def _enter_nominees(meeting: PastMeeting, offices: list[HallMatter], text: str) -> PastMeeting:
    nomination = vote_readers.read_nominees(text, offices, meeting.members)
    return vote_answers.enter_nomination(meeting, nomination)


def _load_ranking(meeting: PastMeeting) -> Ranking:
    ranking = load_ranking(meeting)
    if ranking is None:
        raise UnknownButton
    return ranking


def _name_honours(meeting: PastMeeting, text: str) -> PastMeeting:
    """Take the honours of an authority that was not offered, with or without their units."""
    known = list_known_honours(meeting, _load_ranking(meeting))
    try:
        names = honour_readers.read_honour_names(text, meeting.members, known)
    except HonoursNotRead:
        return _change_ranking(meeting, text)
    for level, honours in LEVELS.items():
        if {*names} <= {strip_honour_prefix(honour.vi) for honour in honours}:
            return meeting.amend(level=level)
    return meeting.note(honour_names=tuple(names))


def _change_ranking(meeting: PastMeeting, text: str) -> PastMeeting:
    """Take a change of a unit's honours, or else of its points."""
    has_points = HallMatter.TABLE in meeting.decided
    ranking = _load_ranking(meeting)
    if ranking.plan is None:
        return change_points(meeting, text)
    try:
        known = list_known_honours(meeting, ranking)
        typed = honour_readers.read_honours(text, meeting.members, known)
    except HonoursNotRead:
        if has_points and any(map(str.isdigit, text)):
            return change_points(meeting, text)
        raise
    return change_honours(meeting, ranking, ranking.plan, typed)


def _enter_figures(meeting: PastMeeting, topic: Topic, vote: HallVote, text: str) -> PastMeeting:
    draft = meeting.draft
    members = meeting.members
    candidates = meeting.list_candidates(vote)
    if vote.round > 1:
        text = vote_readers.strip_second_round(text)
    if topic is Topic.SUPPORTERS and not vote_readers.states_figures(text, members):
        unit_ids = vote_readers.read_supporters(text, members, meeting.present)
        return vote_answers.enter_supporters(meeting, vote, unit_ids)
    if topic is Topic.SEQUEL and not any(map(str.isdigit, text)):
        raise ChoiceNotRead
    if len(candidates) > 1 or draft.get_way(vote.matter) is Way.SLIPS:
        figures = vote_readers.read_figures(text, candidates, members, meeting.count_voters(vote))
        return vote_answers.enter_figures(meeting, vote, figures)
    earlier = vote_answers.get_marks(meeting, vote)
    marks = vote_readers.read_dissent(text, earlier, members, meeting.present)
    return vote_answers.enter_hands(meeting, vote, marks)


# -- buttons --------------------------------------------------------------------------------------


def apply_choice(meeting: PastMeeting, question: Question, choice: str) -> PastMeeting:
    """Return the write-up with the answer of a button. Raises UnknownButton."""
    topic, subject = question
    if not is_applicable(meeting, question):
        raise UnknownButton
    if choice == Way.LATER:
        return _leave_for_later(meeting, question)
    if topic in _VOTE_TOPICS:
        return _apply_choice_on_vote(meeting, topic, _get_vote(meeting, subject), choice)
    if topic in (Topic.RANKING, Topic.WAY) and choice in (*Way, APART):
        return _choose_way(meeting, question, None if choice == APART else Way(choice))
    return _apply_choice_on_detail(meeting, question, choice)


def _apply_choice_on_detail(meeting: PastMeeting, question: Question, choice: str) -> PastMeeting:
    topic = question.topic
    if topic is Topic.CHAIR and choice == SUGGESTED:
        return meeting.amend(chair=find_leader(meeting))
    if topic is Topic.CONTENTS and choice == SUGGESTED:
        return apply_text(meeting, question, suggest_contents(meeting))
    if topic is Topic.ABSENT and choice == NOBODY:
        return vote_answers.change_attendance(meeting, (), {})
    if topic is Topic.ITEM and choice == NOBODY:
        return meeting.note(change_without_item="")
    if topic is Topic.LEVEL and choice in LEVELS:
        return meeting.amend(level=choice)
    raise UnknownButton


def _apply_choice_on_vote(
    meeting: PastMeeting, topic: Topic, vote: HallVote, choice: str
) -> PastMeeting:
    is_approval = len(meeting.list_candidates(vote)) <= 1
    if topic is Topic.COUNT and is_approval and choice in (NOBODY, REST):
        further = list_further_approvals(meeting, vote) if choice == REST else []
        return vote_answers.enter_no_dissent(meeting, [vote, *further])
    if topic is Topic.SLIPS and choice in list_slip_marks(meeting, vote):
        return vote_answers.enter_missing_slips(meeting, vote, choice)
    if topic is Topic.SEQUEL and choice in meeting.foresee(vote).sequels:
        return vote_answers.enter_sequel(meeting, vote, Sequel(choice))
    raise UnknownButton


def _choose_way(meeting: PastMeeting, question: Question, way: Way | None) -> PastMeeting:
    """Enter one manner for a question's matters; without one, or for slips, each is asked apart."""
    matters = list_matters(meeting, question)
    if HallMatter.HONOURS in matters and not meeting.draft.honours:
        meeting = _confirm_honours(meeting)
    if way is None or (way is Way.SLIPS and len(matters) > 1):
        return meeting.note(asked_apart=(*meeting.progress.asked_apart, *matters))
    for matter in matters:
        meeting = vote_answers.set_way(meeting, matter, way)
    return meeting


def _confirm_honours(meeting: PastMeeting) -> PastMeeting:
    """Make the list that she has been shown her own. Raises HonoursTied, HonoursNotRead."""
    ranking = _load_ranking(meeting)
    if ranking.tied:
        raise HonoursTied
    if not ranking.honours:
        raise HonoursNotRead
    return meeting.amend(honours=ranking.honours).note(honours={})


def _leave_for_later(meeting: PastMeeting, question: Question) -> PastMeeting:
    topic, subject = question
    match topic:
        case Topic.CONTENTS:
            return meeting.amend(contents="", page=None, unsigned=()).note(is_signing_left=True)
        case Topic.SIGNING:
            return meeting.amend(page=None, unsigned=()).note(is_signing_left=True)
        case Topic.ABSENT:
            matters = list_votable(meeting)
        case Topic.LEVEL:
            matters = [HallMatter.HONOURS]
        case Topic.OFFICES:
            matters = list_open_offices(meeting, subject)
        case Topic.RANKING | Topic.WAY:
            matters = list_matters(meeting, question)
        case _:
            matters = [_get_vote(meeting, subject).matter]
    for matter in matters:
        meeting = vote_answers.set_way(meeting, matter, Way.LATER)
    return meeting
