"""The questions of a write-up, which of them is next, and what each answer does to the draft."""

from collections.abc import Iterator, Sequence
from datetime import datetime
from enum import StrEnum
from typing import NamedTuple

from handlers.intents.facts import Facts
from handlers.intents.score_sentence import read_score_sentence
from handlers.toolkit.forms import Field, Form, make_line_reader
from handlers.toolkit.i18n import N_
from handlers.toolkit.steering import require_name
from handlers.write_up import readers
from handlers.write_up.draft import PastMeeting
from models.honours.queries.honour_plan import Stand
from models.honours.rules.honour_plan import LEVELS
from models.meetings.rules import NAME_LIMIT, PLACE_LIMIT
from models.people.queries.members import list_representatives
from models.people.tables import Role
from models.pledges.queries.agreement import load_first_draft
from models.pledges.rules.agreement import read_contents
from models.shared.dates import get_local_date, parse_past_day, read_hour
from models.shared.name_parsing import split_name_and_title
from models.shared.refusals import DateInFuture, UnknownButton
from models.shared.text import clean_line, require_reason
from models.voting.actions.write_up.recorder import rehearse_changes
from models.voting.actions.write_up.recording import present_table
from models.voting.refusals import (
    ChoiceNotRead,
    ContentsNeeded,
    FinalPointsNeeded,
    HonoursNotRead,
    PointsNotRead,
)
from models.voting.rules.write_up import ELECTIONS, HallMatter, PointChange, Way, WriteUp, name_vote
from models.year.rules.steps import USUAL_HOUR, make_moment_at_hour

ALL = "-"
"""The subject of a question that is not about one matter or vote."""
NOBODY, SUGGESTED, CHECKED, REST = "nobody", "suggested", "checked", "rest"
"""The answers of buttons, beside each `Way` and level."""


class Topic(StrEnum):
    """What a question asks for. The first four are the fields of `DETAILS`."""

    DAY = "held_at"
    PLACE = "place"
    CHAIR = "chair"
    CONTENTS = "contents"
    ABSENT = "absent"
    LEVEL = "level"
    RANKING = "ranking"
    OFFICES = "offices"
    WAY = "way"
    COUNT = "count"
    SIGNING = "signing"


class Question(NamedTuple):
    """A topic, with the matter or the vote that it is about."""

    topic: Topic
    subject: str = ALL


def _read_start(text: str, _draft: WriteUp, now: datetime) -> datetime:
    day = parse_past_day(text, get_local_date(now))
    hour = read_hour(text)
    start = make_moment_at_hour(day, (hour and hour.convert_to_time()) or USUAL_HOUR)
    if start > now:
        raise DateInFuture(day)
    return start


def _read_chair(text: str, _draft: WriteUp, _now: datetime) -> str:
    name, title = split_name_and_title(require_name(text))
    return clean_line(f"{name}, {title}" if title else name, NAME_LIMIT)


def _read_agreement(text: str, _draft: WriteUp, _now: datetime) -> str:
    if readers.read_whether_signed(text) is not None:
        raise ContentsNeeded
    read_contents(text)
    return text.strip()


DETAILS = Form[WriteUp](
    Field(Topic.DAY, N_("When was it held? For example: 8:00 15/12"), _read_start, N_("Begins")),
    Field(Topic.PLACE, N_("Where was it held?"), make_line_reader(PLACE_LIMIT), N_("Venue")),
    Field(
        Topic.CHAIR,
        N_("Who chaired, and signs the papers? For example: An Nguyen, Director"),
        _read_chair,
        N_("Chaired by"),
    ),
    Field(
        Topic.CONTENTS,
        N_("Was the agreement signed? Paste its contents, a line for each."),
        _read_agreement,
        N_("Emulation agreement"),
        needed=False,
        long=True,
    ),
)


# -- what is asked next ---------------------------------------------------------------------------


def find_next_question(meeting: PastMeeting) -> Question | None:
    """Find the first thing that is not known, apart from the figures of a vote."""
    return next(map(Question, _list_open_topics(meeting)), None)


def _list_open_topics(meeting: PastMeeting) -> Iterator[Topic]:
    draft = meeting.draft
    if draft.held_at is None:
        yield Topic.DAY
    if not draft.place:
        yield Topic.PLACE
    if meeting.takes_chair and not (draft.chair or meeting.signer):
        yield Topic.CHAIR
    if draft.absent is None and not meeting.is_roll_settled:
        yield Topic.ABSENT
    if not draft.is_ranking_checked and (ranking := meeting.ranking):
        yield Topic.LEVEL if ranking.plan and ranking.plan.lacks_level else Topic.RANKING
    if list_open_offices(meeting, ALL):
        yield Topic.OFFICES
    if list_matters(meeting, ALL):
        yield Topic.WAY


def find_signing_question(meeting: PastMeeting) -> Question | None:
    """Find what is not known of the agreement: its text, and then its signatures."""
    draft = meeting.draft
    if draft.page or draft.is_signing_left or not meeting.signers:
        return None
    return Question(Topic.SIGNING if meeting.agreement or draft.contents else Topic.CONTENTS)


def list_matters(meeting: PastMeeting, subject: str) -> list[HallMatter]:
    """List the matters whose way a question asks for: its subject, or all that have none yet."""
    if subject == ALL:
        return [matter for matter in meeting.decided if matter not in meeting.draft.ways]
    if subject not in meeting.due:
        raise UnknownButton
    return [HallMatter(subject)]


def list_open_offices(meeting: PastMeeting, subject: str) -> list[HallMatter]:
    """List the offices that a question asks for: its subject, or all that have no nominee yet."""
    if subject != ALL:
        return [matter for matter in list_matters(meeting, subject) if matter in ELECTIONS]
    offices = (matter for matter in meeting.decided if matter in ELECTIONS)
    return [matter for matter in offices if matter not in meeting.draft.nominees]


def get_matter(vote: str) -> HallMatter:
    """Return the matter of a vote's key. Raises UnknownButton."""
    if vote.isdecimal():
        return HallMatter.HONOURS
    if vote not in list(HallMatter):
        raise UnknownButton
    return HallMatter(vote)


def has_tie(meeting: PastMeeting) -> bool:
    """Say whether the ranking leaves open which of several units gets an honour."""
    ranking = meeting.ranking
    return bool(ranking and ranking.plan and ranking.plan.select(Stand.TIED))


def find_leader(meeting: PastMeeting) -> str:
    """Return the name of the leader of the head's own unit; empty if it has none."""
    turn = meeting.turn
    own = {seat.unit_id for seat in turn.me.seats if seat.cluster_id == meeting.cluster.id}
    people = list_representatives(turn.session, meeting.cluster.id, turn.today)
    return next((x.name for x in people if x.unit_id in own and x.role == Role.LEADER), "")


def suggest_contents(meeting: PastMeeting) -> str:
    """Return the text that a new agreement starts from, as it would be typed."""
    items = load_first_draft(meeting.turn.session, meeting.cluster.id, meeting.agreement_year)
    rows = ((x.text, x.measure, x.plan) if x.measure or x.plan else (x.text,) for x in items)
    return "\n".join(" | ".join(row) for row in rows)


# -- answers --------------------------------------------------------------------------------------


def apply_text(meeting: PastMeeting, question: Question, text: str) -> PastMeeting:
    """Return the write-up with a typed answer. Raises a Refusal if the text is none."""
    topic, subject = question
    if _is_left_for_later(topic, text):
        return _leave_for_later(meeting, question)
    match topic:
        case Topic.RANKING:
            return _change_ranking(meeting, text)
        case Topic.OFFICES:
            offices = list_open_offices(meeting, subject)
            nominees = readers.read_nominees(text, offices, meeting.members, meeting.numbered)
            meeting = _forget_votes(meeting, [*nominees])
            return meeting.amend(nominees={**meeting.draft.nominees, **nominees})
        case Topic.COUNT:
            return _enter_figures(meeting, subject, text)
        case Topic.LEVEL | Topic.WAY:
            raise ChoiceNotRead
    return _enter_detail(meeting, topic, text)


def _is_left_for_later(topic: Topic, text: str) -> bool:
    if topic is Topic.CONTENTS:
        return readers.read_whether_signed(text) is False
    can_wait = topic not in (Topic.DAY, Topic.PLACE, Topic.CHAIR, Topic.ABSENT)
    return can_wait and readers.says_not_yet(text)


def _enter_detail(meeting: PastMeeting, topic: Topic, text: str) -> PastMeeting:
    if topic is Topic.ABSENT:
        absent = readers.read_absent_units(text, meeting.members, meeting.invited)
        return meeting.amend(absent=absent)
    if topic is Topic.SIGNING:
        unsigned = readers.read_unsigned_units(text, meeting.members, meeting.signers)
        return meeting.amend(unsigned=unsigned, page=None, is_signing_left=False)
    draft = DETAILS.answered(meeting.draft, topic, text, meeting.turn.now)
    meeting = meeting.amend(**{topic: getattr(draft, topic)})
    return meeting.amend(is_signing_left=False) if topic is Topic.CONTENTS else meeting


def apply_choice(meeting: PastMeeting, question: Question, choice: str) -> PastMeeting:
    """Return the write-up with the answer of a button. Raises UnknownButton."""
    topic = question.topic
    if choice == Way.LATER:
        return _leave_for_later(meeting, question)
    if topic is Topic.CHAIR and choice == SUGGESTED:
        return meeting.amend(chair=find_leader(meeting))
    if topic is Topic.CONTENTS and choice == SUGGESTED:
        return apply_text(meeting, question, suggest_contents(meeting))
    if topic is Topic.ABSENT and choice == NOBODY:
        return meeting.amend(absent=())
    return _apply_choice_on_decision(meeting, question, choice)


def _apply_choice_on_decision(meeting: PastMeeting, question: Question, choice: str) -> PastMeeting:
    topic, subject = question
    if topic is Topic.LEVEL and choice in LEVELS:
        return meeting.amend(level=choice, honours={}, is_ranking_checked=False)
    if topic is Topic.RANKING and choice == CHECKED:
        return meeting.amend(is_ranking_checked=not has_tie(meeting))
    if topic is Topic.COUNT and choice in (NOBODY, REST):
        return enter_no_dissent(meeting, [subject] if choice == NOBODY else _list_votes(meeting))
    if topic in (Topic.RANKING, Topic.WAY) and choice in list(Way):
        matters = list_matters(meeting, subject)
        meeting = _forget_votes(meeting, matters).set_way(matters, Way(choice))
        return meeting.amend(is_ranking_checked=True) if topic is Topic.RANKING else meeting
    raise UnknownButton


def ask_again(meeting: PastMeeting, matter: HallMatter) -> PastMeeting:
    """Return the write-up without what it says of a matter, so that all of it is asked again."""
    meeting = _forget_votes(meeting, [matter])
    if matter not in ELECTIONS:
        return meeting.amend(is_ranking_checked=False)
    nominees = {
        office: ids for office, ids in meeting.draft.nominees.items() if office is not matter
    }
    return meeting.amend(nominees=nominees)


def _leave_for_later(meeting: PastMeeting, question: Question) -> PastMeeting:
    topic, subject = question
    match topic:
        case Topic.CONTENTS:
            return meeting.amend(contents="", page=None, is_signing_left=True)
        case Topic.SIGNING:
            return meeting.amend(page=None, is_signing_left=True)
        case Topic.LEVEL:
            matters = [HallMatter.HONOURS]
        case Topic.RANKING:
            scored = [matter for matter in meeting.decided if matter not in ELECTIONS]
            matters = [matter for matter in scored if matter not in meeting.draft.ways] or scored
        case Topic.OFFICES:
            matters = list_open_offices(meeting, subject)
        case Topic.WAY:
            matters = list_matters(meeting, subject)
        case Topic.COUNT:
            matters = [get_matter(subject)]
        case _:
            raise UnknownButton
    return meeting.set_way(matters, Way.LATER)


def _forget_votes(meeting: PastMeeting, matters: Sequence[HallMatter]) -> PastMeeting:
    draft = meeting.draft
    return meeting.amend(
        ways={matter: way for matter, way in draft.ways.items() if matter not in matters},
        hands={key: marks for key, marks in draft.hands.items() if get_matter(key) not in matters},
        slips={key: slips for key, slips in draft.slips.items() if get_matter(key) not in matters},
    )


def _change_ranking(meeting: PastMeeting, text: str) -> PastMeeting:
    """Take a change of a unit's points, or of honours. The ranking is then shown again."""
    ranking = meeting.ranking
    if ranking is None:
        raise UnknownButton
    meeting = meeting.amend(is_ranking_checked=False)
    if ranking.plan is not None:
        try:
            honours = readers.read_honours(text, meeting.members, ranking.plan.ground.table.honours)
        except HonoursNotRead:
            if not any(map(str.isdigit, text)):
                raise
        else:
            return meeting.amend(honours={**meeting.draft.honours, **honours})
    return change_points(meeting, text)


def change_points(meeting: PastMeeting, text: str) -> PastMeeting:
    """Return the write-up with a change such as “Y tế mục 3 còn 9 vì …” from each line."""
    turn = meeting.turn
    period = meeting.review.period if meeting.review else None
    if period is None or HallMatter.TABLE not in meeting.decided:
        raise HonoursNotRead

    changes = {(change.sheet_id, change.code): change for change in meeting.draft.changes}
    with rehearse_changes(turn.session):
        present_table(meeting.recorder, period, meeting.draft)
        for line in filter(str.strip, text.splitlines()):
            sentence = read_score_sentence(Facts(turn), line, period.id)
            change = sentence.read_change() if sentence else None
            if sentence is None or change is None or not change.ruling.value:
                raise PointsNotRead
            sentence.refuse_further_changes()
            key = (sentence.opened.sheet.id, change.judged.item.code)
            # It may correct the earlier change, or add to it.
            if key in changes and sentence.is_difference(change):
                raise FinalPointsNeeded
            changes[key] = PointChange(
                *key, change.ruling.value, require_reason(change.ruling.reason)
            )
    return meeting.amend(changes=tuple(changes.values()))


def _enter_figures(meeting: PastMeeting, vote: str, text: str) -> PastMeeting:
    draft = meeting.draft
    matter = get_matter(vote)
    candidates = draft.nominees.get(matter, ())
    if draft.get_way(matter) is Way.SLIPS:
        slips = readers.read_slips(text, candidates, meeting.members, len(meeting.present))
        return meeting.amend(slips={**draft.slips, vote: slips})
    marks = readers.read_hands(text, candidates, meeting.members, meeting.present)
    return meeting.amend(hands={**draft.hands, vote: marks})


def _list_votes(meeting: PastMeeting) -> list[str]:
    """List the keys of all yes-or-no votes that the meeting could have held."""
    draft = meeting.draft
    sole = (matter for matter in meeting.decided if len(draft.nominees.get(matter, ())) <= 1)
    return [name_vote(matter, unit.unit_id) for matter in sole for unit in meeting.members]


def enter_no_dissent(meeting: PastMeeting, votes: Sequence[str]) -> PastMeeting:
    """Return the write-up in which all agreed in those of these votes that have no hands yet."""
    return meeting.amend(hands={**{vote: {} for vote in votes}, **meeting.draft.hands})
