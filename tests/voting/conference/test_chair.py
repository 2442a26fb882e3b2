"""The chair's screen leads through a meeting, whatever happens in it."""

from datetime import timedelta

import pytest

from models.elections.tables import Handover
from models.honours.tables import HonourProposal
from models.meetings.actions import rollcall
from models.meetings.actions.invitation_reply import InvitationAnswer
from models.meetings.tables import Meeting, MeetingKind, Presence, Reply
from models.people.tables import OfficeTerm
from models.scoring.rules.stages import Stage
from models.scoring.tables import Period, PeriodCode
from models.voting.rules.motion import Absent, MotionKind, Option, VotingForm, make_poll_terms
from models.voting.tables import Motion
from tests.late_starter.late_starter_helpers import read_word
from tests.page.tab import Tab
from tests.people.consents import confirm_latest
from tests.scoring.way import PeriodDriver
from tests.stage import EVERYBODY
from tests.voting.conference.chairing import BACK, Hall


@pytest.fixture
async def hall(stage):
    return Hall(stage, await stage.head())


@pytest.fixture
async def election(hall):
    """Everybody is present. Nothing was scored, so the election comes next."""
    await hall.arrive()
    await hall.follow("Có mặt đủ 8")
    return hall


@pytest.fixture
async def scored(stage):
    """Everybody is present, and all eight units have the same points."""
    way = PeriodDriver(stage)
    way.submit_all()
    way.close()
    hall = Hall(stage, await stage.head())
    await hall.arrive()
    await hall.follow("Có mặt đủ 8", "Trình bảng điểm")
    return hall


async def test_tied_honours_are_chosen_one_after_the_other(stage, scored):
    await scored.follow("Mở biểu quyết thông qua")
    await scored.vote(*["yes"] * 8)
    for choice in (0, 0):
        await scored.follow("Mở bình xét")
        await scored.vote(*[choice] * 8)
    await scored.follow("Mở bình xét")
    await scored.vote(*[tuple(x["key"] for x in scored.open_motions[0].options[:2])] * 8)
    assert len({proposal.unit_id for proposal in stage.rows(HonourProposal)}) == 4
    assert "\n\nBầu Cụm trưởng, Cụm phó (bước 4/" in scored.text


async def test_the_first_ranks_always_show_the_own_unit(scored):
    labels = [button["label"] for row in scored.card.screen["rows"] for button in row]
    (own,) = [label for label in labels if "👉" in label]
    assert "1. Cục Thuế" in own


async def test_a_rejected_table_is_not_locked_and_can_be_put_again(stage, scored):
    await scored.follow("Mở biểu quyết thông qua")
    await scored.vote(*["no"] * 8)
    assert "Chưa thông qua" in scored.text
    assert stage.period().stage is Stage.REVIEW
    await scored.follow("Mở bỏ phiếu lại")
    await scored.phone.enter("Đã giải trình thêm")
    await scored.follow("Mở bỏ phiếu")
    await scored.vote(*["yes"] * 8)
    assert stage.period().stage is Stage.LOCKED


async def test_with_its_approval_skipped_the_table_is_locked_without_a_vote(stage, scored):
    await scored.tap("không biểu quyết")
    assert "Bình xét khen thưởng (bước 3/" in scored.text
    assert not stage.rows(Motion)


async def test_a_mid_year_meeting_approves_its_own_table_and_elects_nobody(stage, scored):
    def make_mid_year(session):
        session.get_one(Meeting, scored.meeting.id).kind = MeetingKind.MID_YEAR
        session.get_one(Period, 1).code = PeriodCode.MID_YEAR

    stage.do(make_mid_year)
    await scored.show()
    await scored.tap("Đã trình bày")
    await scored.follow("Kết thúc thảo luận", "Mở biểu quyết thông qua")
    assert "sơ kết" in scored.open_motions[0].title
    await scored.vote(*["yes"] * 8)
    await scored.tap("thống nhất nhiệm vụ")
    await scored.follow("Bế mạc")
    assert stage.period().stage is Stage.PUBLISHED
    await scored.tap(scored.action)
    assert scored.card.route.startswith("report.")


async def test_missing_sheets_come_before_the_table(stage, hall):
    PeriodDriver(stage).submit_all(but=(6, 7))
    await hall.arrive()
    await hall.follow("Có mặt đủ 8")
    assert "6/8 đơn vị có điểm" in hall.text
    await hall.follow("Nhập thay")
    await hall.tap("Bảo hiểm xã hội · ⏳ Chưa nộp", BACK, "Bỏ qua bước")
    assert "chờ thông qua bảng điểm" in hall.text


async def test_a_tie_leads_to_another_round_and_the_winner_does_not_stand_for_deputy(
    stage, election
):
    await election.open_free_election()
    await election.vote(*[0, 1] * 4)
    await election.follow("Mở vòng tiếp theo")
    winner, _ = election.open_motions[0].options
    await election.vote(*[0] * 8)
    await election.open_free_election()
    (deputy,) = election.open_motions
    assert deputy.kind is MotionKind.DEPUTY
    assert winner not in deputy.options
    await election.vote(*[0] * 8)
    await election.tap("Bỏ qua bước")
    await election.follow("Bế mạc")
    terms = {term.office: term.unit_id for term in stage.rows(OfficeTerm) if term.motion_id}
    assert (terms["head"], terms["deputy"]) == (winner["unit_id"], deputy.options[0]["unit_id"])


async def elect_head_and_skip_deputy(hall):
    await hall.open_free_election()
    winner = hall.open_motions[0].options[-1]
    await hall.vote(*[winner["key"]] * 8)
    await hall.tap("Bỏ qua bước", "Bỏ qua bước")
    return winner["unit_id"]


async def test_closing_records_a_head_who_was_elected_in_a_skipped_step(stage, election):
    winner = await elect_head_and_skip_deputy(election)
    assert "01/01/2027 – 31/12/2027" in election.text
    await election.follow("Bế mạc")
    assert [x.unit_id for x in stage.rows(OfficeTerm, office="head") if x.motion_id] == [winner]
    assert len(stage.rows(Handover)) == 1


async def test_other_days_can_be_chosen_for_a_term_before_closing(stage, election):
    await elect_head_and_skip_deputy(election)
    await election.tap("Nhiệm kỳ", "ngày khác")
    await election.phone.send("01/02/2027 - 31/01/2028")
    await election.follow("Ghi nhận từ ngày", "Bế mạc")
    terms = [x for x in stage.rows(OfficeTerm, office="head") if x.motion_id]
    assert [str(term.from_on) for term in terms] == ["2027-02-01"]


async def test_after_an_end_without_the_chair_the_handover_leads_to_the_term(stage, election):
    member = await stage.joins("Kho bạc")
    await elect_head_and_skip_deputy(election)
    election.meeting.by(rollcall.end_meeting, election.meeting.id)
    for phone in (member, election.phone):
        await phone.send("/start")
        await phone.tap_data("handover.show:1:2026")
    assert "Ghi nhận" not in "".join(member.buttons)
    await election.follow("Ghi nhận nhiệm kỳ", "Ghi nhận từ ngày")
    assert len(stage.rows(Handover)) == 1


@pytest.mark.parametrize("closes_first", [False, True])
async def test_an_honour_passed_in_a_skipped_step_is_still_proposed(stage, scored, closes_first):
    await scored.tap("không biểu quyết")
    await scored.follow("Mở bình xét")
    winner = scored.open_motions[0].options[0]
    await scored.vote(*[0] * 8)
    await scored.tap(*["Bỏ qua bước"] * 3)
    if closes_first:
        await scored.tap("Bế mạc ")
    assert [proposal.unit_id for proposal in stage.rows(HonourProposal)] == [winner["unit_id"]]


async def test_a_tie_that_needs_a_lot_leads_to_it(stage, election):
    await election.tap("bầu tự do", "Thể lệ")
    for part, value in (("share", "1/2"), ("ties", "lot")):
        (draft,) = stage.rows(Motion)
        payload = f"agenda.set:{draft.id}:{draft.version}:{part}:{value}"
        await election.phone.tap_data(payload, election.card.message_id)
    await election.tap(BACK)
    await election.follow("Mở bầu")
    await confirm_latest(stage)  # one half is below the cluster's rule
    await election.follow("Tiếp tục mở", "Mở bỏ phiếu")
    await election.vote(*[0, 1] * 4)
    await election.follow("Bốc thăm")
    assert election.card.route == f"lots.show:{draft.id}"


async def test_the_screen_follows_a_vote_and_offers_a_void_one_again(stage, election):
    await election.open_free_election()
    (motion,) = election.open_motions
    assert motion.closes_at - motion.opened_at <= timedelta(minutes=31)
    assert election.action == "Bỏ phiếu của đơn vị mình"
    election.votes.cast(motion.id, "Kho bạc", motion.options[0]["key"])
    await stage.later(seconds=1)
    assert "1/8 đã bỏ phiếu" in election.text
    assert "Kho bạc" not in election.text

    for _ in range(2):
        await election.votes.run_out(election.open_motions[0].id)
        await stage.later(seconds=1)
        await election.follow("Mở bỏ phiếu lại")
    assert [motion.state for motion in stage.rows(Motion)] == ["void", "void", "open"]


@pytest.mark.telegram  # the page sets a step's state apart from its label
async def test_an_excused_unit_holds_up_no_count_and_votes_if_it_comes_late(stage, hall):
    _, last = hall.votes.units()[-1]
    hall.meeting.answer(last, InvitationAnswer(Reply.EXCUSED, why="Đi công tác"))
    await hall.arrive()
    await hall.follow("Có mặt 7")
    await hall.open_free_election()
    await hall.vote(*[0] * 7)
    await hall.open_free_election()
    await hall.tap("1. Điểm danh · 7/8", "từng đơn vị", "⬜", BACK)
    await hall.vote(*[0] * 8)
    assert [motion.result["sizes"]["cast"] for motion in stage.rows(Motion)] == [7, 8]


@pytest.mark.telegram  # the page sets a step's state apart from its label
async def test_order_and_skipping_outlast_a_restart(stage, election):
    await election.tap("3. Ký giao ước", "Làm bước này")
    assert "Ký giao ước năm 2027 (bước 3/" in election.text
    await election.tap("Bỏ qua bước")
    await stage.restart()
    await election.show()
    assert election.text.startswith("Bầu Cụm trưởng, Cụm phó (bước 2/")
    await election.tap("3. Ký giao ước năm 2027 · Bỏ qua", "Làm bước này")
    assert election.action == "Soạn giao ước"


async def test_neither_kind_of_double_tap_takes_the_following_step(stage, election):
    repeated = election.phone.data("Bỏ qua bước")
    stage.mind_reading()
    await election.tap("Bỏ qua bước")
    await election.phone.tap("Bỏ qua bước")  # the same place on the next screen
    assert election.text.count("Đã bỏ qua bước: Bầu") == 1
    stage.clock.advance(timedelta(seconds=5))
    await election.phone.tap_data(repeated, election.card.message_id)
    assert election.meeting.row.skipped_steps == ["election"]


async def test_a_repeated_opening_does_not_open_the_next_vote(stage, election):
    await election.tap("bầu tự do")
    repeated = election.phone.data("Mở bầu")
    await election.follow("Mở bầu")
    await election.vote(*[0] * 8)
    await election.tap("bầu tự do")
    await election.phone.tap_data(repeated, election.card.message_id)
    assert not election.open_motions


async def test_a_vote_from_elsewhere_comes_first_and_holds_up_closing(stage, election):
    election.votes.open(election.votes.add(form=VotingForm.OPEN, title="Thông qua quy chế"))
    await election.show()
    assert election.text.startswith("Thông qua quy chế")
    await election.tap("Cả chương trình", "Bế mạc")
    routes = [button["to"] for row in election.card.screen["rows"] for button in row]
    assert not any(route.startswith("chair.close") for route in routes)
    await election.tap(BACK)
    await election.vote(*["yes"] * 8)
    by_page = election.phone.stage.by_page
    subject = "Vừa rồi:" if by_page else "Kết quả vừa rồi:\nThông qua quy chế:"
    assert election.text.startswith(f"{subject} đạt, 8/8 phiếu\n\nBầu Cụm")
    assert election.text.count("Thông qua quy chế") == (0 if by_page else 1)


async def test_a_meeting_can_start_days_early(stage, hall):
    await hall.show()
    await hall.tap("Bắt đầu họp ngay")
    assert hall.meeting.row.starts_at == stage.clock()
    await hall.follow("Có mặt đủ 8")
    assert len(stage.rows(Presence)) == 8


async def test_a_meeting_that_was_never_scheduled_starts_once(stage):
    head = await stage.head()
    await head.send("/start")
    await head.tap_data("meeting.new:1:thematic")
    await head.tap("Họp ngay")
    start = head.data("Bắt đầu họp ngay")
    await head.tap_data(start)
    await head.tap_data(start)
    await head.tap("Có mặt đủ 8")
    assert len(stage.rows(Meeting)) == 1
    assert head.buttons[0] == "Biểu quyết nhanh"


async def test_the_deputy_follows_without_the_heads_buttons_and_a_member_cannot(stage, election):
    deputy, member = await stage.joins("Quản lý thị trường"), await stage.joins("Kho bạc")
    for phone in (deputy, member):
        await phone.send("/start")
        await phone.tap_data(f"chair.show:{election.meeting.id}")
    assert deputy.card.startswith("Bầu Cụm trưởng, Cụm phó (bước 2/")
    assert not {"Không giới thiệu, bầu tự do", "Bỏ qua bước này"} & {*deputy.buttons}
    assert "(bước 2/" not in member.card


async def test_the_way_back_ends_at_home(election):
    await election.tap("1. Điểm danh", "Danh sách có mặt")
    assert BACK in election.phone.buttons[-1]
    await election.phone.send("/start")
    await election.phone.tap_data(f"rollcall.show:{election.meeting.id}")
    assert BACK not in election.phone.buttons[-1]


@pytest.mark.telegram  # on the page a caption is the link
async def test_closing_hands_over_minutes_in_the_order_of_counting(stage, election):
    await election.tap("bầu tự do", "Biểu quyết nhanh")  # the election is drafted first
    await election.phone.send("Đi thăm mô hình ở Sầm Sơn?")
    await election.tap(election.action)
    await election.show()
    await election.vote(*["yes"] * 8)
    await election.follow("Mở bầu")
    await election.vote(*[0] * 8)
    await election.tap("Bỏ qua bước", "Bỏ qua bước")
    assert election.action == "Bế mạc và nhận biên bản"
    assert sum("Đã bỏ qua: " in label for label in election.phone.buttons) == 2
    assert "chưa xong" not in election.text.lower()
    await election.tap("Bế mạc ")
    minutes, count = (read_word(x) for name, x in election.phone.files if name.endswith(".docx"))
    contents, _, results = minutes.partition("KẾT QUẢ BIỂU QUYẾT")
    assert contents.index("Bầu Cụm trưởng") < contents.index("Sầm Sơn")  # as in the programme
    assert results.index("Sầm Sơn") < results.index("Hội nghị bầu")
    assert count.index("Sầm Sơn") < count.index("Bầu Cụm trưởng")
    assert "Ký giao ước" not in minutes
    assert [x.data["caption"] for x in election.phone.posts if x.file][-4:] == [
        f"{title} ({kind})"
        for title in ("Biên bản họp", "Biên bản kiểm phiếu 1")
        for kind in ("Word", "PDF")
    ]
    assert minutes.count("KẾT QUẢ BIỂU QUYẾT") == 1
    assert "muộn" not in minutes, "the roll call itself began ten minutes late"
    assert "Phụ lục" not in minutes
    await election.tap("Biên bản kèm phụ lục")
    held = read_word(election.phone.files[-2][1]).partition("Trình tự đã tiến hành")[2]
    assert held.index("Sầm Sơn") < held.index("Bầu Cụm trưởng")


@pytest.mark.parametrize(
    ("votes", "line"),
    [
        (1, "2. Bầu Cụm trưởng."),
        (2, "2. Bầu Cụm trưởng, Cụm phó."),
    ],
)
async def test_the_minutes_name_only_the_elections_that_were_held(election, votes, line):
    for _ in range(votes):
        await election.open_free_election()
        await election.vote(*[0] * 8)
    await election.tap(*["Bỏ qua bước"] * (3 - votes))
    await election.tap("Bế mạc ")
    minutes, _ = (read_word(x) for name, x in election.phone.files if name.endswith(".docx"))
    assert line in minutes
    assert ("Hội nghị chưa bầu Cụm phó." in minutes) is (votes == 1)


async def test_her_own_secret_ballot_leads_back_to_those_who_are_missing(election):
    await election.open_free_election()
    await election.follow("Bỏ phiếu của đơn vị mình")
    await election.tap("Kho bạc", "Xác nhận", BACK)
    assert "1/8 đã bỏ phiếu" in election.text
    await election.follow("Nhắc")
    assert "primary" not in str(election.card.screen["rows"]), "a second reminder would be refused"
    assert election.card.route == f"chair.show:{election.meeting.id}"


async def test_a_result_is_announced_while_another_vote_runs(stage, election):
    await election.open_free_election()
    assert "0/8 đã bỏ phiếu" in election.text
    await stage.later(seconds=5)
    question = election.votes.add(form=VotingForm.OPEN, title="Nghỉ giải lao?")
    election.votes.open(question)
    election.votes.cast_all(question, *["yes"] * 8)
    await election.show()
    assert "8/8 đã bỏ phiếu" in election.text

    await election.follow("Kiểm phiếu")
    await election.show()
    subject = "Vừa rồi:" if stage.by_page else "Kết quả vừa rồi:\nNghỉ giải lao?"
    assert election.text.startswith(f"{subject} đạt, 8/8 phiếu\n\nBầu")
    stage.clock.advance(timedelta(minutes=2))
    await election.show()
    assert election.text.startswith("Bầu")
    await election.tap("chi tiết", "Thêm")
    assert "đủ phiếu thì chủ trì kiểm sớm" in election.text


@pytest.mark.telegram
async def test_many_results_are_summed_up_and_folded(election):
    title = "Thông qua dự thảo quy chế hoạt động và tiêu chí bình xét của Cụm, phần"
    election.votes.open(*[election.votes.add(title=f"{title} {n}") for n in range(3)])
    await election.show()
    await election.vote(*["yes"] * 8)
    assert election.text.startswith("Kết quả vừa rồi: 3/3 nội dung đạt")
    assert "<blockquote expandable>" in election.card.screen["notice"]


@pytest.mark.parametrize("by_page", [EVERYBODY])
async def test_the_way_back_survives_a_reload_of_a_side_screen(stage, election):
    await election.tap("bầu tự do", "Thể lệ")
    tab = await Tab(election.phone).open(election.card.route)
    (back,) = tab.tree.xpath(f"//button[contains(., '{BACK}') or contains(@title, '{BACK}')]")
    await tab.press(back.get("value"))
    assert tab.route == f"chair.show:{election.meeting.id}"


async def test_going_back_to_the_choice_of_an_honour_shows_the_present_step(stage, scored):
    picker = f"honours.row:{scored.meeting.cluster_id}:2026:1:{scored.meeting.id}"
    await scored.tap("không biểu quyết")
    await scored.phone.tap_data(picker)
    assert scored.card.route == picker

    await scored.show()
    while not scored.card.screen["text"].count("Giới thiệu đơn vị nào"):
        await scored.follow("Mở bình xét")
        motion = scored.open_motions[0]
        keys = tuple(option["key"] for option in motion.options[: motion.terms["seats"]])
        await scored.vote(*[keys] * 8)
    await scored.phone.tap_data(picker)
    assert scored.card.route == f"chair.show:{scored.meeting.id}"


async def test_an_agreement_that_is_being_signed_is_not_called_skipped(election):
    await election.tap("Bỏ qua bước", "Soạn giao ước")
    await election.phone.send("Hưởng ứng các phong trào thi đua")
    await election.tap("Tiếp tục", "Gửi các đơn vị ký", "Họp tiếp, ký sau")

    assert "0/8 đã ký, còn lại ký sau" in election.text + "".join(election.phone.buttons)
    await election.tap("Bế mạc ")
    minutes = next(read_word(x) for name, x in election.phone.files if name.endswith(".docx"))
    assert "Hưởng ứng các phong trào thi đua" in minutes
    assert "Hạn ký giao ước là ngày" in minutes


async def test_the_sum_of_many_results_leaves_out_a_poll(election):
    votes = election.votes
    title = "Thông qua dự thảo quy chế hoạt động và tiêu chí bình xét của Cụm, phần"
    decisions = [votes.add(title=f"{title} {n}") for n in range(3)]
    days = [Option("o1", "7/1"), Option("o2", "8/1")]
    terms = make_poll_terms(2, Absent.NONE)
    poll = votes.add(MotionKind.QUICK, VotingForm.OPEN, options=days, terms=terms)
    votes.open(*decisions, poll)
    for motion in decisions:
        votes.cast_all(motion, *["yes"] * 8)
    votes.cast_all(poll, *["o1"] * 8)
    await election.show()
    await election.tap("Kiểm phiếu")

    if election.phone.stage.by_page:
        assert election.text.startswith("Vừa rồi: 3/3 nội dung đạt\n\n")
    else:
        assert election.text.startswith("Kết quả vừa rồi: 3/3 nội dung đạt")
        assert "7/1" in election.card.screen["notice"]
