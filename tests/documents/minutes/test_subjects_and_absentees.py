"""Papers give each result with its subject, its occasion and its absentees."""

from datetime import timedelta

import pytest

from handlers.voting.wording.results_words import abbreviate_outcome
from models.meetings.actions import rollcall
from models.pledges.actions.agreement import (
    publish_agreement,
    record_paper_signature,
    sign_or_decline,
)
from models.pledges.rules.agreement import read_contents
from models.pledges.tables import Agreement, AgreementWord
from models.voting.rules.motion import MotionKind, VotingForm
from models.voting.tables import PaperCount
from tests.documents.minutes.minutes_helpers import split_annex
from tests.documents.minutes.test_minutes_wording import Conference
from tests.documents.papers import VI
from tests.meetings.meetings import Gathering
from tests.scoring.score_table.correcting_helpers import show
from tests.voting.deciding.deciding_helpers import RemoteReview, order_vote

ABSENT = "Cục Dự trữ"
PAGE = "a" * 64


def put_up_agreement(conference):
    sign_by = conference.stage.clock() + timedelta(days=7)
    contents = read_contents("Hoàn thành tốt nhiệm vụ")
    return conference.by(publish_agreement, conference.cluster_id, 2027, "key", contents, sign_by)


@pytest.mark.in_ci
async def test_one_page_from_the_hall_signs_only_for_those_present(either_stage):
    conference = Conference(either_stage, ABSENT)
    agreement_id = put_up_agreement(conference)

    for _ in range(2):
        conference.by(record_paper_signature, agreement_id, 0, PAGE, "trang-ky.jpg")

    signed = {word.unit_id for word in either_stage.rows(AgreementWord)}
    assert signed == {unit_id for unit_id, name in conference.units() if ABSENT not in name}
    assert "7/8 đơn vị đã ký giao ước" in conference.read_minutes()[0]

    conference.by(record_paper_signature, agreement_id, conference.unit(ABSENT), "b" * 64, "a.jpg")
    assert len(either_stage.rows(AgreementWord)) == 8


def test_a_text_that_goes_round_after_the_meeting_is_signed_by_all(flat):
    conference = Conference(flat, ABSENT)
    conference.end()
    flat.clock.advance(timedelta(days=7))

    conference.by(record_paper_signature, put_up_agreement(conference), 0, PAGE, "trang-ky.jpg")

    assert len(flat.rows(AgreementWord)) == 8


def test_an_absent_unit_that_signs_in_the_bot_is_said_to_sign_remotely(flat):
    conference = Conference(flat, ABSENT)
    agreement_id = put_up_agreement(conference)
    args = (agreement_id, conference.unit(ABSENT), flat.rows(Agreement)[0].text_hash, flat.clock())
    flat.do(lambda s: sign_or_decline(s, conference.actor(s, ABSENT), *args, signed=True))

    assert f"Ký từ xa, không dự họp: {ABSENT}" in conference.read_minutes()[0]


def hold_election(conference, names, *choices):
    options = conference.unit_options(*names)
    motion = conference.add(MotionKind.HEAD, VotingForm.SECRET, title="Bầu", options=options)
    conference.open(motion)
    keys = dict(enumerate(option.key for option in options))
    conference.cast_all(motion, *(keys.get(choice, choice) for choice in choices))
    conference.close_early(motion)


def test_a_defeated_sole_candidate_is_named_with_the_form_of_the_vote(flat):
    conference = Conference(flat)
    conference.vote_by_hands("Thông qua quy chế")
    hold_election(conference, ["Kho bạc"], *["no"] * 6, "yes", "yes")
    verdict = (
        "Kho bạc Nhà nước tỉnh không đạt tỷ lệ quy định nên không trúng cử Cụm trưởng năm 2027"
    )

    assert f"{verdict}." in conference.read_count_minutes()[0]
    assert f"{verdict} (bỏ phiếu kín). Đồng ý: 2/8" in conference.read_minutes()[0]


def test_a_nominee_without_a_vote_is_named_and_the_winner_is_said_to_be_elected(flat):
    conference = Conference(flat)
    hold_election(conference, ["Kho bạc", "Hải quan"], *[0] * 8)

    assert "Cục Hải quan Thanh Hóa: 0/8 phiếu" in conference.read_minutes()[0]
    assert abbreviate_outcome(conference.end().results[0], VI) == "Kho bạc Nhà nước trúng cử"


def test_a_unit_that_is_away_from_a_paper_ballot_is_absent(flat):
    conference = Conference(flat, ABSENT)
    motion = conference.add(form=VotingForm.PAPER, title="Kế hoạch giao lưu")
    conference.open(motion)
    numbers = {"issued": 7, "collected": 7, "written": 0, "invalid": 0}
    numbers |= {"option:yes": 7, "option:no": 0, "option:abstain": 0}
    for name in ("Kho bạc", "Ngân hàng"):
        teller = {"person_id": conference.find_person(name), "unit_id": conference.unit(name)}
        row = PaperCount(motion_id=motion, numbers=numbers, at=flat.clock(), **teller)
        flat.do(lambda session, row=row: session.add(row))
    conference.close_early(motion)

    assert (
        "với 7 phiếu đồng ý, đạt 87,5% trên tổng số 8 đơn vị có quyền biểu quyết. "
        "Vắng mặt khi biểu quyết: 1 đơn vị.\n"
    ) in conference.read_minutes()[0]


@pytest.mark.in_ci
async def test_a_remote_vote_has_its_day_and_count_and_no_conclusion_is_invented(either_stage):
    stage = either_stage
    head = await stage.head()
    review = RemoteReview(stage)
    meeting = Gathering(stage)
    await order_vote(head, "Thông qua", "Mở biểu quyết")
    [motion] = review.running
    review.cast_all(motion.id, *["yes"] * 8)
    review.close_early(motion.id)
    day = VI.date(stage.clock())
    stage.clock.set(meeting.row.starts_at)
    meeting.by(rollcall.open_roll, meeting.id, None)
    for unit_id, _ in review.units():
        meeting.by(rollcall.mark_unit_present, meeting.id, unit_id, 0)
    meeting.by(rollcall.end_meeting, meeting.id)

    await show(head, f"rollcall.minutes:{meeting.id}")

    minutes = split_annex(head.files[-2][1])[0]
    vote = minutes.partition("ĐÃ BIỂU QUYẾT TRƯỚC CUỘC HỌP\n")[2].splitlines()[0]
    assert f"biểu quyết ngoài cuộc họp, có kết quả ngày {day}:" in vote
    assert "8/8 đơn vị đồng ý" in vote
    assert minutes.partition("KẾT LUẬN\n")[2].lstrip().startswith("Cuộc họp kết thúc")


async def test_a_meeting_that_was_closed_before_its_time_is_listed_as_held(stage):
    head = await stage.head()
    meeting = Gathering(stage)
    stage.clock.set(meeting.row.starts_at - timedelta(minutes=20))
    meeting.by(rollcall.open_roll, meeting.id, None)
    meeting.by(rollcall.end_meeting, meeting.id)

    await show(head, "meeting.list:1")

    assert "đã họp" in head.card
