"""Notifications, invitations and secret votes where nobody else can open the page."""

from models.shared.messaging_tables import Card
from models.voting.queries.preparing.secret_ballot_access import must_use_paper
from models.voting.rules.motion import MotionKind, Option, VotingForm
from models.voting.tables import Motion, MotionState
from tests.notifications.mail_helpers import opens_a_period
from tests.voting.conference.chairing import Hall
from tests.voting.room import SparseSitting
from tests.zalo.zalo_chat_helpers import join_without_page, notified, start


async def join_in_zalo(stage):
    zalo = await start(stage)
    chat = await zalo.join("Kho bạc")
    stage.address = ""
    await zalo.restart()
    return chat


async def wait_for_notification(stage):
    await stage.settle()
    await stage.later(seconds=6)
    await stage.later(minutes=11)


async def test_a_reminder_has_no_link_and_still_leads_to_its_task(stage):
    chat = await join_in_zalo(stage)
    await opens_a_period(stage)

    assert "http" not in chat.last
    assert "Mở:" not in chat.last

    await chat.send("A")

    assert "sheet." in "".join(card.route for card in stage.rows(Card))


async def test_only_a_voter_without_telegram_and_the_page_calls_for_paper(either_stage):
    stage = either_stage

    def needs_paper(*, has_page):
        return stage.do(
            lambda session: must_use_paper(session, 1, stage.clock(), has_page=has_page)
        )

    await stage.head()
    assert not needs_paper(has_page=False)

    await join_in_zalo(stage)
    assert needs_paper(has_page=False)
    assert not needs_paper(has_page=True)


async def test_a_secret_vote_goes_to_paper_and_is_counted_in_zalo(stage):
    teller, head = await join_in_zalo(stage), await stage.head()
    sitting = SparseSitting(stage)
    motion_id = sitting.add(form=VotingForm.SECRET)
    await head.tap_data(f"voting.open:{sitting.id}")

    assert "chỉ dùng Zalo nên sẽ bỏ phiếu kín bằng phiếu giấy" in head.card

    await head.tap("Mở")
    await wait_for_notification(stage)
    await teller.send("8 8 0 8 0 0")
    await teller.choose("Xác nhận")
    await head.tap_data(f"tellers.show:{motion_id}")
    await head.tap_data(f"tellers.unanimous:{motion_id}:8")
    await head.tap_data(f"tellers.close:{motion_id}")

    (motion,) = stage.rows(Motion)
    assert (motion.form, motion.state) == (VotingForm.PAPER, MotionState.CLOSED)
    assert not motion.public_key


async def test_a_secret_ranking_is_not_offered_but_an_open_one_is(stage):
    await join_in_zalo(stage)
    head, sitting = await stage.head(), SparseSitting(stage)
    options = (Option("a", "Huế"), Option("b", "Vinh"))
    for form in (VotingForm.SECRET, VotingForm.OPEN):
        sitting.add(kind=MotionKind.RANKING, form=form, options=options)
    await head.tap_data(f"voting.open:{sitting.id}")

    assert "phiếu xếp hạng thì không kiểm được trên giấy" in head.card

    await head.tap("Vẫn mở")

    assert {motion.form: motion.state for motion in stage.rows(Motion)} == {
        VotingForm.SECRET: MotionState.DRAFT,
        VotingForm.OPEN: MotionState.OPEN,
    }


async def test_a_conference_elects_on_paper_and_offers_phones_only_for_a_named_vote(stage):
    await join_in_zalo(stage)
    hall = Hall(stage, await stage.head())
    await hall.arrive()
    await hall.follow("Có mặt đủ 8")
    await hall.tap("bầu tự do")

    assert hall.manners == ["Giơ tay", "✅ Phiếu giấy", "Điện thoại, ghi tên"]
    assert "có đơn vị chỉ dùng Zalo" in hall.text

    await hall.follow("Mở bầu")

    assert [motion.form for motion in hall.open_motions] == [VotingForm.PAPER]


async def test_new_deadlines_are_told_with_their_dates(stage):
    zalo = await start(stage)
    working, reminded = await zalo.join("Kho bạc"), await zalo.join("Hải quan", agrees=False)
    stage.address = ""
    await zalo.restart()
    head = await stage.head()
    await head.tap_data("schedule.day:1")
    await head.send("25/12/2026")
    await head.tap("Dùng các thời hạn này")
    await wait_for_notification(stage)

    assert "Hội nghị tổng kết: 08:00 thứ Sáu 25/12/2026" in working.last
    assert "Tự chấm điểm cuối năm: 17:00 thứ Năm 03/12" in reminded.last


async def test_a_head_in_zalo_is_warned_of_paper_and_led_to_the_page_at_the_machine(stage):
    zalo = await start(stage)
    stage.address = ""
    await zalo.restart()
    head = await zalo.accept_invitation(stage.code_for("Cục Thuế"), "head")
    await head.send("/bieuquyet Góp 2 triệu?")

    assert "bằng phiếu giấy" in await head.choose("kín")
    assert [motion.state for motion in stage.rows(Motion)] == [MotionState.DRAFT]
    assert "QR" not in head.last
    assert "Muốn in phiếu phải mở trang trên máy tính" in head.last
    assert "mở trang trên máy tính để in" in await head.choose("Mở bỏ phiếu")
    assert [motion.form for motion in stage.rows(Motion)] == [VotingForm.PAPER]
    assert "trên máy tính đang chạy bot" in await head.send("đăng nhập")


async def test_a_paper_vote_outside_a_meeting_calls_voters_tellers_and_then_the_head(stage):
    units = ("Cục Thuế", "Kho bạc", "Hải quan", "Thống kê")
    head, candidate, *tellers = await join_without_page(stage, *units)
    sitting = SparseSitting(stage)
    motion = sitting.add(form=VotingForm.PAPER, title="Tặng cờ cho Kho bạc Nhà nước?")
    sitting.open()
    await notified(stage)

    assert "nộp cho tổ kiểm phiếu" in candidate.last
    assert "Kiểm phiếu giấy" not in candidate.last

    for teller in tellers:
        assert "khớp nhau" not in head.last
        assert "Mời đồng chí kiểm phiếu giấy" in teller.last
        await teller.send("8 8 0 8 0 0")
        await teller.choose("Xác nhận")
        await notified(stage)
    await head.send("chốt kết quả kiểm phiếu")

    assert sitting.motion(motion).state is MotionState.CLOSED
