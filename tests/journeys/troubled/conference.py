"""From the last sheet to the published result, in the hall or by remote votes."""

from datetime import timedelta

from models.meetings.tables import Meeting
from tests.journeys.troubled import attendance, chairing, checks, hands, long_question
from tests.journeys.troubled.choices import decide_honours, elect_head
from tests.journeys.troubled.corrections import correct_in_hall
from tests.journeys.troubled.review import MONDAY, VIETNAM
from tests.journeys.troubled.table_votes import agree_table, complete_quorum, open_on_eve
from tests.journeys.year_helpers import take_task, wait_for_news
from tests.meetings.signer_helpers import let_leaders_sign

PROGRAMME_STEPS = 6
MORNING = timedelta(hours=3, minutes=30)
LATE_CLOSING = timedelta(days=5, hours=6)


async def decide_review(review):
    if review.hall.is_held:
        await _hold_meeting(review)
    else:
        await _decide_from_afar(review)

    await wait_for_news(review.stage)
    checks.check_lock(review)
    assert (review.period.published_at is not None) == review.decisions.is_table_agreed


async def _decide_from_afar(review):
    if review.story.has_meeting:
        await review.wait_until(review.meeting_time)
    await agree_table(review)
    if review.decisions.is_table_agreed:
        await decide_honours(review)
        await elect_head(review)
        await _publish_results(review)


async def _publish_results(review):
    head = review.head
    await take_task(review.stage, head)
    if not head.is_offered("Công bố"):
        await head.choose("Kết quả")
    await head.choose("Công bố")
    checks.check_undecided(head, review.decisions)
    await head.choose("Công bố")


async def _hold_meeting(review):
    story = review.story
    substitutes = await attendance.send_substitutes(review)
    can_vote_by_phone = sum(bool(x.channel) for x in review.hall.present) >= review.rules.quorum
    early_round = await open_on_eve(review) if story.opens_on_eve and can_vote_by_phone else None
    await _begin_meeting(review, substitutes)

    await agree_table(review, early_round and await complete_quorum(review, early_round))
    if review.decisions.is_table_agreed:
        if not story.postpones_honours:
            await decide_honours(review)
            if story.corrects_in_hall:
                await correct_in_hall(review)
        await elect_head(review)
    if story.asks_long_question:
        await long_question.ask(review)
    await _leave_hall(review)

    await long_question.answer(review)
    if story.postpones_honours and review.decisions.is_table_agreed:
        await review.wait_for_day(MONDAY)
        await decide_honours(review)
    if story.closes_late:
        await review.wait_until(review.meeting_time + LATE_CLOSING)
        await review.head.go_home()
        await review.head.send("bế mạc")
        await _close_meeting(review)


async def _begin_meeting(review, substitutes):
    review.voters |= substitutes
    await review.wait_until(review.meeting_time)
    review.stage.do(let_leaders_sign)
    await chairing.take_chair(review)
    await attendance.call_roll(review)
    review.hall.is_sitting = True


async def _leave_hall(review):
    chair = review.chair
    await review.return_to_chair()
    for _ in range(PROGRAMME_STEPS):
        if "Bế mạc, biên bản (" not in chair.screen:
            await chair.choose("Bỏ qua bước")
    await hands.confirm_hands(review)
    await chairing.name_chair(review)
    checks.check_undecided(chair, review.decisions)
    if not review.story.closes_late:
        review.hall.ended_at = await _close_meeting(review)
    assert review.now < review.meeting_time + MORNING, "the meeting has outlasted its morning"

    review.hall.is_sitting = False
    review.decisions.close_meeting(review.table)
    review.voters = dict(review.people)
    review.chair = review.head


async def _close_meeting(review):
    checks.check_doubtful_honours(review.chair, review.decisions)
    await review.chair.choose("Bế mạc và")

    [meeting] = review.stage.rows(Meeting)
    assert meeting.closed_at, "the meeting has not ended"
    return meeting.closed_at.astimezone(VIETNAM)
