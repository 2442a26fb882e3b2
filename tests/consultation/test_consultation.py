"""Drafts that the units comment on: from the first text to the letter of what was taken over."""

from datetime import timedelta
from io import BytesIO

import pytest
from docx import Document
from sqlmodel import select

from bot.files.import_export import SAMPLES, import_cluster, read_cluster
from handlers.toolkit.i18n import translator
from models.consultation.actions import consultation as act
from models.consultation.refusals import DraftChanged
from models.consultation.rules.consultation import CommentVerdict, ConsultedKind
from models.consultation.tables import Comment, ConsultedDraft
from models.people import access
from models.people.tables import Role
from models.pledges.tables import Agreement
from models.reminders.queries import list_all_duties
from models.shared.dates import get_local_date
from models.shared.messaging_tables import Letter
from models.voting.tables import Motion, ReviewSession
from tests.consultation.consultation_helpers import REGULATION, cluster_in, put_up, puts_up, says
from tests.databases import CLUSTER, OTHER_CLUSTER, SEEDED_AT
from tests.documents.papers import text_of

PROVINCES = "cum-9-tinh-bac-bo"


async def test_nine_provinces_complete_their_regulation_and_criteria(either_stage):
    """As the news has it: “Đại diện lãnh đạo các tỉnh tham gia đóng góp ý kiến nhằm hoàn thiện quy
    chế và tiêu chí bình xét thi đua”; the central board comments, too."""
    stage = either_stage
    roster = read_cluster(SAMPLES / "clusters" / f"{PROVINCES}.yaml", translator("vi"))
    stage.do(lambda session: import_cluster(session, roster, SEEDED_AT))
    names = ("Bắc Ninh", "Ninh Bình", "Lào Cai")
    north, south, third = [await stage.joins(name, cluster=PROVINCES) for name in names]
    board = await stage.joins("", Role.OBSERVER, cluster=PROVINCES)
    head = await stage.joins("Quảng Ninh", cluster=PROVINCES)
    await puts_up(head, PROVINCES, "Quy chế", REGULATION)

    assert "mời các đơn vị góp ý dự thảo" in north.text
    for phone in (north, south, board):
        await phone.tap("Đọc và góp ý")
    await says(north, "Điều 2", "Các tỉnh tự chấm điểm, gửi trước ngày 25/11.", "Đề nghị sửa")
    await says(south, "Điều 3", "Nên bầu ngay tại cuộc họp trù bị")
    await says(board, "Góp ý chung", "Cần bám sát hướng dẫn của Trung ương")
    await third.tap("Nhất trí toàn bộ")
    assert "3/8 đơn vị đã có ý kiến" in third.card

    await head.tap_data("consult.show:1")
    await head.tap("Trả lời ý kiến (3)")
    await head.tap("✅ Tiếp thu")
    await head.tap("Ý kiến tiếp theo")
    await head.tap("✅ Tiếp thu")
    await head.tap("Sửa Điều 2")
    await head.tap("Sửa theo đề nghị của Bắc Ninh")
    await head.tap("◀️ Dự thảo 1")
    await head.tap("Trả lời ý kiến (1)")
    await head.tap("Một phần")
    await head.enter("Họp trù bị thống nhất giới thiệu, hội nghị tổng kết bầu")
    stage.clock.advance(timedelta(days=14))
    await head.tap_data("consult.ending:1")
    await head.tap("Kết thúc, thông báo các đơn vị")
    await stage.later(minutes=1)

    assert "Điều 2: Bắc Ninh" in north.text
    assert "Điều 3: Ninh Bình (một phần)" in north.text
    await north.tap("Xem văn bản")
    await north.tap("Điều 2")
    assert "trước ngày 15/11. 25/11." in north.card  # the one struck out, the other underlined
    assert "Chấm điểm, bình xét" in north.card

    await puts_up(head, PROVINCES, "Tiêu chí", "1. Phát triển kinh tế: 600 điểm\n2. Khen thưởng")
    assert "Tiêu chí thi đua năm 2027, dự thảo 1" in south.text


async def test_a_comment_typed_for_an_older_draft_is_kept(stage):
    unit, other = await stage.joins("Kho bạc"), await stage.joins("Hải quan")
    head = await put_up(stage)
    await unit.tap("Đọc và góp ý")
    await says(unit, "Điều 3", "Nên bầu tại họp trù bị")
    for phone, article in ((unit, "Điều 2"), (other, "Điều 3")):
        await phone.tap_data("consult.show:1")
        await phone.tap(article)
        stage.clock.advance(timedelta(minutes=1))
        await phone.send(f"Ý kiến về {article}")
    await head.tap_data("consult.next:1")
    await head.tap("Điều 2")
    await head.enter("Các tỉnh nộp trước ngày 20/11.")
    await head.tap("Điều 3")
    await head.tap("Bỏ nội dung này")
    await head.tap("Tiếp tục")
    assert "Đã bỏ: Điều 3" in head.card
    presses = [phone.data("💬 Gửi ý kiến") for phone in (unit, other)]
    await head.tap("Gửi các đơn vị góp ý")
    await unit.tap_data(presses[0])

    assert "Đã có dự thảo mới sau khi nhập ý kiến;" in unit.card
    assert "Điều 2\nCác tỉnh nộp trước ngày 20/11." in unit.card
    assert "Ý kiến về Điều 2" in unit.card
    await unit.tap("💬 Gửi ý kiến")
    await other.tap_data(presses[1])
    assert "Điều 3 không còn trong dự thảo này" in other.card
    await other.tap("Gửi thành ý kiến chung")
    assert [(comment.article, comment.said) for comment in stage.rows(Comment)] == [
        (3, "Nên bầu tại họp trù bị"),
        (2, "Ý kiến về Điều 2"),
        (0, "Ý kiến về Điều 3"),
    ]

    await unit.tap_data("consult.comment:1")  # it stays with the article that is gone
    assert "Nội dung này không còn trong dự thảo 2" in unit.card
    await unit.tap("Xem Điều 3")
    assert "Bầu tại hội nghị tổng kết" in unit.card


async def test_seconding_and_taking_back_are_one_press_each(stage):
    unit, other = await stage.joins("Kho bạc"), await stage.joins("Hải quan")
    await put_up(stage)
    await unit.tap("Đọc và góp ý")
    await unit.tap("Điều 2")
    await unit.send("Nộp trước ngày 25/11")
    send = unit.data("💬 Gửi ý kiến")
    await unit.tap_data(send)
    await unit.tap_data(send)
    assert len(stage.rows(Comment)) == 1

    await other.tap_data("consult.comment:1")
    await other.tap("Đồng tình")
    assert "Đồng tình: Cục Hải quan" in other.card
    await other.tap("Thôi đồng tình")
    assert "Đồng tình: Cục Hải quan" not in other.card

    await unit.tap_data("consult.comment:1")
    stage.clock.advance(timedelta(minutes=1))
    await unit.tap("Rút lại để sửa")
    assert "Nộp trước ngày 25/11" in unit.card
    await unit.tap("💬 Gửi ý kiến")
    assert [comment.withdrawn_at is None for comment in stage.rows(Comment)] == [False, True]


async def test_an_answered_comment_cannot_be_taken_back(stage):
    unit = await stage.joins("Kho bạc")
    head = await put_up(stage)
    await unit.tap("Đọc và góp ý")
    await says(unit, "Điều 2", "Nộp trước ngày 25/11")
    await unit.tap_data("consult.comment:1")
    take_back, now = unit.data("Rút lại để sửa"), stage.clock()
    me = stage.do(lambda session: access.find_actor(session, head.user_id, get_local_date(now)))
    stage.do(lambda session: act.answer_comment(session, me, 1, CommentVerdict.ACCEPTED, "", now))

    await unit.tap_data(take_back)

    assert [(row.verdict, row.withdrawn_at) for row in stage.rows(Comment)] == [
        (CommentVerdict.ACCEPTED, None)
    ]


async def test_a_unit_that_has_not_responded_is_reminded_until_the_deadline(stage):
    unit, other = await stage.joins("Kho bạc"), await stage.joins("Hải quan")
    head = await put_up(stage)
    await unit.tap("Nhất trí toàn bộ")

    def owing():
        cluster_id = cluster_in(stage)
        open_duties = stage.do(
            lambda session: list_all_duties(session, [cluster_id], stage.clock())
        )
        return sum("consultation" in duty.about for duty in open_duties)

    assert owing() == 7  # six units, and the head who is to answer
    await stage.later(days=7, hours=2)
    assert "Góp ý dự thảo Quy chế hoạt động năm 2027" in other.text
    assert "Góp ý dự thảo" not in unit.text
    await other.tap_data("consult.read:1:2")
    await other.send("Ý kiến gửi muộn")
    late = other.data("💬 Gửi ý kiến")
    await stage.later(days=7)
    assert owing() == 1
    await other.tap_data(late)

    assert "Thời gian góp ý đã hết" in other.toast
    assert "Ý kiến gửi muộn" in other.card
    assert not stage.rows(Comment)

    await head.tap_data("consult.time:1")
    await head.enter("30/11")
    await stage.later(minutes=1)
    await other.tap("💬 Gửi ý kiến")
    assert len(stage.rows(Comment)) == 1

    stage.clock.advance(timedelta(days=400))  # nobody heads the cluster any more
    assert owing() == 0


async def test_open_comments_are_put_to_the_vote_with_one_press(stage):
    unit = await stage.joins("Kho bạc")
    head = await put_up(stage)
    await unit.tap("Đọc và góp ý")
    for article in ("Điều 1", "Điều 2"):
        await unit.tap_data("consult.show:1")
        await says(unit, article, f"Sửa {article}")
    await head.tap_data("consult.comment:1")
    await head.tap("Không tiếp thu")
    await head.send("ok")
    assert "lý do" in head.card
    await head.enter("Đã thống nhất tại hội nghị")
    await head.tap_data("consult.ending:1")
    vote = head.data("Đưa các ý kiến còn lại ra biểu quyết")
    await head.tap_data(vote)
    await head.tap_data(vote)

    assert "Tiếp thu ý kiến của Kho bạc Nhà nước tỉnh về Điều 2" in head.card
    assert [motion.subject for motion in stage.rows(Motion)] == [{"comment": 2}]
    assert len(stage.rows(ReviewSession)) == 1
    await unit.tap_data("consult.comment:2")
    assert "Các đơn vị chưa biểu quyết" in unit.card


async def test_the_comments_and_the_text_come_on_paper(stage):
    unit, other = await stage.joins("Kho bạc"), await stage.joins("Hải quan")
    head = await put_up(stage)
    await unit.tap("Đọc và góp ý")
    await says(unit, "Điều 2", "Nộp trước <25/11> & không trễ", "Đề nghị sửa")
    await other.tap("Nhất trí toàn bộ")
    await head.tap_data("consult.comment:1")
    await head.tap("Không tiếp thu")
    await head.enter("Hạn của Trung ương là 20/11")
    await other.tap_data("consult.papers:1")
    await other.tap("Giải trình, PDF")
    await other.tap("Giải trình, Word")
    await other.tap("Văn bản, Word")
    (name, pdf), (_, table), (_, draft) = other.files[-3:]

    assert name == "tong-hop-gop-y-quy-che_cum-thi-dua-so-10_2027.pdf"
    for text in (text_of(pdf), words_of(table)):
        assert "BẢNG TỔNG HỢP, TIẾP THU, GIẢI TRÌNH Ý KIẾN GÓP Ý" in text
        assert "Đề nghị sửa thành: “Nộp trước <25/11> & không trễ”" in text
        assert "Không tiếp thu. Hạn của Trung ương là 20/11" in text
        assert "nhất trí toàn bộ: Cục Hải quan" in text
    assert "Điều 3. Bầu Cụm trưởng, Cụm phó" in words_of(draft)

    await head.tap_data("consult.next:1")
    await head.tap("Thay toàn văn")
    await head.send_file("quy-che.docx", changed(draft, "15/11", "20/11"))
    assert "Đã lấy 3 điều, mục từ tệp" in head.card
    await head.tap("Tiếp tục")
    assert "Đã sửa: Điều 2" in head.card
    assert "Đã bỏ" not in head.card
    await head.tap("Gửi các đơn vị góp ý")
    await head.tap_data("consult.papers:1")
    await head.tap("Giải trình, Word")
    assert "số đơn vị đã có ý kiến: 2" in words_of(head.files[-1][1]), "on whichever draft"


async def test_the_paper_counts_by_the_last_draft_that_the_units_were_asked_about(stage):
    unit, other = await stage.joins("Kho bạc"), await stage.joins("Hải quan")
    head = await put_up(stage)
    await unit.tap("Đọc và góp ý")
    await says(unit, "Điều 2", "Gửi về Cụm trưởng trước ngày 30/11.", press="Đề nghị sửa")
    await other.tap("Nhất trí toàn bộ")
    await head.tap_data("consult.waiting:1")
    await head.tap("✅")

    def reword_and_end(session):
        me = access.find_actor(session, head.user_id, get_local_date(stage.clock()))
        act.start_consultation(
            session, me, me.seat.cluster_id, 2027, ConsultedKind.REGULATION, stage.clock()
        )
        act.append_draft_text(session, me, 1, "Điều 4. Hiệu lực\nTừ ngày ký.")
        act.end_consultation(session, me, 1, stage.clock(), early=True)

    stage.do(reword_and_end)
    await head.tap_data("consult.papers:1")
    await head.tap("Giải trình, Word")
    paper = words_of(head.files[-1][1])

    assert [bool(draft.comment_by) for draft in stage.rows(ConsultedDraft)] == [True, False]
    assert "Số đơn vị được lấy ý kiến: 7; số đơn vị đã có ý kiến: 2" in paper
    assert "nhất trí toàn bộ: Cục Hải quan" in paper


def changed(docx, old, new):
    """The paper as it comes back when somebody has worked on it in Word."""
    made, after = Document(BytesIO(docx)), BytesIO()
    for paragraph in made.paragraphs:
        if old in paragraph.text:
            paragraph.text = paragraph.text.replace(old, new)
    made.save(after)
    return after.getvalue()


def words_of(docx):
    """The words of a Word file on one line."""
    made = Document(BytesIO(docx))
    cells = [cell.text for table in made.tables for row in table.rows for cell in row.cells]
    return " ".join(" ".join([*(paragraph.text for paragraph in made.paragraphs), *cells]).split())


async def test_a_year_begins_with_the_text_of_the_last(stage):
    head = await stage.head()
    await head.tap_data(f"consult.new:{cluster_in(stage)}:2026")
    await head.tap("Quy chế")
    await head.send(REGULATION)
    await head.tap("Tiếp tục")
    await head.tap("Gửi các đơn vị góp ý")
    await head.tap_data(f"consult.new:{cluster_in(stage)}:2027")
    await head.tap("Quy chế")

    assert "Quy chế hoạt động năm 2027, dự thảo 1" in head.card
    assert "Điều 2. Chấm điểm, bình xét" in head.buttons
    assert [draft.at is None for draft in stage.rows(ConsultedDraft)] == [False, True]


async def test_a_comment_may_be_typed_right_under_the_draft(stage):
    unit, other = await stage.joins("Kho bạc"), await stage.joins("Hải quan")
    await put_up(stage)
    await unit.tap("Đọc và góp ý")
    await unit.send("Điều 2: nộp trước 25/11")
    await unit.tap("💬 Gửi ý kiến")
    await other.tap("Đọc và góp ý")
    await other.send("Nhất trí.")
    assert "bấm “✅ Nhất trí toàn bộ”" in other.card
    await other.enter("Thống nhất.")

    assert [comment.article for comment in stage.rows(Comment)] == [2]
    assert "Cục Hải quan nhất trí toàn bộ" in other.card


@pytest.mark.parametrize("text", ["Bác đồng ý", "thống nhất đi"])
async def test_any_more_than_a_bare_consent_is_a_comment(stage, text):
    unit = await stage.joins("Kho bạc")
    await put_up(stage)
    await unit.tap("Đọc và góp ý")
    await unit.send(text)

    assert "💬 Gửi ý kiến" in unit.buttons
    assert text in unit.card


async def test_a_first_draft_begins_with_what_the_year_says(stage):
    head = await stage.head()
    for kind, first in (
        ("Kế hoạch", "2. Ký kết giao ước, phát động thi đua"),
        ("Tiêu chí", "Tiêu chí I.1.1. Mức hoàn thành kế hoạch, dự toán được giao"),
    ):
        await head.tap_data(f"consult.new:{cluster_in(stage)}")
        await head.tap(kind)
        assert first in " ".join([head.card, *head.buttons])
    await head.tap("Các dự thảo")
    assert "Kế hoạch hoạt động năm 2027 · ⏳ Đang soạn" in head.card
    await head.tap("Kế hoạch hoạt động")
    assert head.card.startswith("Kế hoạch")
    assert "Đang soạn" in head.card


async def test_the_agreement_is_signed_as_it_was_commented_on(stage):
    head = await stage.head()
    await puts_up(head, CLUSTER, "Giao ước", "1. Chấp hành pháp luật\n2. Trồng cây | cây | 500")
    await head.tap_data(f"agreement.new:{cluster_in(stage)}:2027")
    assert "2. Trồng cây: 500 cây" in head.buttons

    await head.tap("Tiếp tục")
    assert "Các đơn vị được góp ý dự thảo giao ước này đến" in head.card
    assert "Xem dự thảo, ý kiến góp ý" in "".join(head.buttons)
    stage.clock.advance(timedelta(days=40))  # past the day until which it was to be signed, too
    await head.tap("Xem lại nội dung")
    await head.tap("Tiếp tục")
    await head.tap("Gửi các đơn vị ký")
    [signed] = stage.rows(Agreement)
    assert signed.sign_by > stage.clock()


async def test_other_clusters_read_nothing_of_it(stage):
    await put_up(stage)
    other = await stage.joins("Kho bạc", cluster=OTHER_CLUSTER)
    for route in ("consult.show:1", "consult.read:1:1", "consult.papers:1"):
        await other.tap_data(route)
        assert "Nguyên tắc" not in other.card
    assert not stage.rows(Letter, kind="consultation-ended")


async def test_accepted_words_are_pointed_out_until_the_draft_has_them(stage):
    unit = await stage.joins("Kho bạc")
    head = await put_up(stage)
    await unit.tap_data("consult.show:1")
    await says(unit, "Điều 2", "Gửi về Cụm trưởng trước ngày 30/11.", press="Đề nghị sửa")
    await head.tap_data("consult.waiting:1")
    await head.tap("✅")
    assert "Dự thảo chưa được sửa" in head.card
    for route in ("consult.next:1", "consult.sending:1", "consult.ending:1"):
        await head.tap_data(route)
        assert "chưa sửa vào dự thảo: Điều 2" in head.card

    await head.tap("Mở ý kiến")
    await head.tap("✏️")
    await head.tap("📥")
    assert "chưa sửa" not in head.card
    assert "30/11" in str(stage.rows(ConsultedDraft, number=2)[0].articles)


@pytest.mark.parametrize(("sha256", "files"), [("", [""]), ("a" * 64, ["", "ban-cuoi.docx"])])
async def test_ending_keeps_a_new_draft_that_has_only_a_file(stage, sha256, files):
    head = await put_up(stage)
    cluster_id, now = cluster_in(stage), stage.clock()

    def end_with_file(session):
        me = access.find_actor(session, head.user_id, get_local_date(now))
        number = act.start_consultation(
            session, me, cluster_id, 2027, ConsultedKind.REGULATION, now
        )
        act.attach_draft_file(session, me, number, sha256, "ban-cuoi.docx")
        act.end_consultation(session, me, number, now, early=True)

    stage.do(end_with_file)

    assert [row.file_name for row in stage.rows(ConsultedDraft) if row.at] == files


async def test_a_draft_is_not_sent_with_a_file_that_was_enclosed_after_it_was_shown(stage):
    head = await put_up(stage)
    cluster_id, now = cluster_in(stage), stage.clock()

    def enclose_and_send(session):
        me = access.find_actor(session, head.user_id, get_local_date(now))
        number = act.start_consultation(
            session, me, cluster_id, 2027, ConsultedKind.REGULATION, now
        )
        draft = session.exec(select(ConsultedDraft).filter_by(number=2)).one()
        shown, until = draft.version, now + timedelta(days=5)
        act.attach_draft_file(session, me, number, "a" * 64, "ban-moi.docx")
        with pytest.raises(DraftChanged):
            act.publish_draft(session, me, number, draft.id, shown, until, now)

        shown = draft.version
        act.attach_draft_file(
            session, me, number, "a" * 64, "ban-moi.docx"
        )  # the same upload again
        act.publish_draft(session, me, number, draft.id, shown, until, now)

    stage.do(enclose_and_send)

    assert [row.file_name for row in stage.rows(ConsultedDraft) if row.at] == ["", "ban-moi.docx"]
