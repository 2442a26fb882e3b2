"""Give the sample cluster dates, and let its calendar act."""

from datetime import date, datetime

from models.autopilot.actions.daily_run import run_calendar
from models.meetings.actions.meeting import call_meeting, create_draft
from models.meetings.actions.planned_conference import call_off_conference
from models.meetings.actions.review_deadlines import adopt_schedule, propose_schedule
from models.meetings.tables import MeetingKind
from models.people.tables import Cluster
from models.scoring.tables import PeriodCode
from models.shared.dates import ZONE
from models.shared.messaging_tables import Card
from models.voting.rules.motion import MotionKind, VotingForm
from models.voting.tables import ReviewSession
from models.year.queries.open_conferences import YearConference
from models.year.rules.steps import YearStep, make_moment_at_hour
from tests.voting.sessions import SessionDriver
from tests.year.calendar_helpers import Year


async def run_on(stage, *day, hour=10):
    """Run the calendar twice on that day, as two processes would, and send what is due."""
    stage.clock.advance(datetime(*day, hour, tzinfo=ZONE) - stage.clock())
    for _ in range(2):
        stage.do(lambda session: run_calendar(session, 1, stage.clock()))
    await stage.later(seconds=5)


def set_conference(stage, day=date(2027, 1, 13), code=PeriodCode.YEAR_END):
    """Adopt the deadlines for a conference. By default, sheets are due on 21 December."""

    def adopt(session, head):
        now = stage.clock()
        shown = propose_schedule(session, head, 1, code, make_moment_at_hour(day), now).fingerprint
        adopt_schedule(session, head, 1, code, make_moment_at_hour(day), shown, now, year=None)

    Year(stage).does(adopt)


def call_conference(stage, day):
    """Send the invitation to the year-end conference, without adopting any deadline."""

    def call(session, head):
        now = stage.clock()
        draft = create_draft(
            session, head, 1, MeetingKind.YEAR_END, "Tổng kết", make_moment_at_hour(day), now
        )
        call_meeting(session, head, draft, now)

    Year(stage).does(call)


def call_off(year, step=YearStep.YEAR_REVIEW, shown_at=None):
    conference = YearConference(year.year, step)
    shown_at = shown_at or year.state(step).at
    year.does(lambda s, me: call_off_conference(s, me, 1, conference, shown_at, year.stage.clock()))


def change_cluster(stage, **values):
    stage.do(lambda session: session.get_one(Cluster, 1).sqlmodel_update(values))


def count_texts(phone, words):
    return sum(words in text for text in phone.texts)


def count_letters(phone, words):
    """Count the messages with these words, apart from home, which is redrawn in place."""
    [card] = phone.stage.rows(Card, chat_id=phone.user_id)
    assert card.route == "home.show"
    return count_texts(phone, words) - (words in phone.chat.posts[card.message_id].data["text"])


def vote_on_table(stage, choices=("yes",) * 8):
    """Put the score table of 2026 to the vote, and count these choices."""
    sitting = SessionDriver(stage)
    stage.do(lambda s: s.get_one(ReviewSession, sitting.id).sqlmodel_update({"year": 2026}))
    motion = sitting.add(MotionKind.SCORE_TABLE, VotingForm.OPEN, title="Thông qua bảng điểm")
    sitting.open(motion)
    sitting.cast_all(motion, *choices)
    sitting.close_early(motion)


async def note_as_held(head):
    """Answer in Telegram that the conference was held, without writing it up."""
    await head.tap("Đã họp rồi")
    await head.tap("Chỉ đánh dấu đã họp")
