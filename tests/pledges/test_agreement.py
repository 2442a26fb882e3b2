"""The year's agreement: written by the head, signed by each unit's leader as it was read."""

from datetime import date, timedelta

import pytest
from sqlmodel import select

from handlers.pledges.agreement_view import format_agreement_clause
from models.people.queries.members import list_member_units
from models.people.tables import Membership, Role
from models.pledges.refusals import TooManyContents
from models.pledges.rules.agreement import (
    CONTENTS_AT_MOST,
    AgreementItem,
    read_contents,
    read_points,
)
from models.pledges.tables import Agreement, AgreementWord
from models.reminders.duties import agreements
from models.shared.dates import compute_day_end, get_local_date
from models.shared.messaging_tables import Letter
from models.shared.refusals import NothingTyped
from tests.databases import OTHER_CLUSTER
from tests.documents.papers import text_of
from tests.documents.sample_files import picture
from tests.pledges.agreement_helpers import cluster_in, put_up

# -- what is typed --------------------------------------------------------------------------------


def test_lines_and_tables_as_officials_copy_them():
    bare = (AgreementItem("Chấp hành tốt pháp luật"), AgreementItem("Trồng cây", "cây", "500"))

    assert read_contents("Chấp hành tốt pháp luật\nTrồng cây|cây|500") == bare
    assert read_contents("1. Chấp hành tốt pháp luật\n\n2) Trồng cây | cây | 500\n") == bare
    assert read_contents("- Chấp hành tốt pháp luật\n• Trồng cây |cây| 500") == bare
    heading = "STT\tNội dung\tĐơn vị tính\tKế hoạch"
    rows = "1\tChấp hành tốt pháp luật\t\t\r\n2\tTrồng cây\tcây\t500"
    assert read_contents(f"{heading}\r\n{rows}") == bare
    assert read_contents(f"{heading}\r\n{rows}".replace("\t", "  ")) == bare
    for row in ("Trồng cây\t\t500 cây", "Trồng cây\t500 cây", "2\t\tTrồng cây | 500 cây |"):
        [target] = read_contents(row)
        assert (target.text, target.planned) == ("Trồng cây", "500 cây")
    [in_words] = read_contents("Nộp thuế\tHoàn thành")
    assert "Hoàn thành" in format_agreement_clause(1, in_words)
    [by_whom] = read_contents("3\tTrồng cây\tcây\t500\tSở Xây dựng")
    assert by_whom.planned == "500 cây; Sở Xây dựng"
    assert read_contents("100% đơn vị hoàn thành nhiệm vụ") == (
        AgreementItem("100% đơn vị hoàn thành nhiệm vụ"),
    )


def test_targets_as_they_are_typed_on_a_phone():
    def read(typed):
        [content] = read_contents(typed)
        return content.text, content.planned

    assert read("2. Trồng cây xanh: 500 cây") == ("Trồng cây xanh", "500 cây")
    assert read("Thu ngân sách năm 2026: 105% dự toán.") == (
        "Thu ngân sách năm 2026",
        "105% dự toán",
    )
    assert read("Nợ thuế: dưới 5 %") == ("Nợ thuế", "dưới 5%")
    assert read("Thu xuất nhập khẩu ; tỷ đồng ; 14.500") == ("Thu xuất nhập khẩu", "14.500 tỷ đồng")
    for plain in (
        "Nộp hồ sơ: 30/6/2026",
        "Tỷ lệ 80:20",
        "Ba không: không muộn; không vắng; 3 sạch",
    ):
        assert read(plain) == (plain, "")


@pytest.mark.parametrize(
    "typed",
    [
        "GIAO ƯỚC THI ĐUA NĂM 2027\nCác đơn vị thống nhất:\n\n1. Đoàn kết\n2. Tiết kiệm",
        "Giao ước năm 2027\n15/1/2027, chúng tôi cam kết như sau.\n1) Đoàn kết\nTiết kiệm",
        "Giao ước năm 2027\nChúng tôi cam kết\n- Đoàn kết\n- Tiết kiệm",
        "GIAO ƯỚC THI ĐUA\nNĂM 2027\nChúng tôi cam kết:\nĐoàn kết\nTiết kiệm",
        "GIAO ƯỚC THI ĐUA\nĐoàn kết\nTiết kiệm",
        "Giao ước năm 2027\nSTT\tNội dung\n1\tĐoàn kết\n2\tTiết kiệm",
        "Đoàn kết\n2. Tiết kiệm",
        "Giao ước thi đua năm 2027\nCác đơn vị thống nhất:\nĐoàn kết\nTiết kiệm",
        "Các đơn vị cam kết:\n- Đoàn kết\n- Tiết kiệm",
    ],
)
def test_the_title_and_the_lead_in_are_no_points(typed):
    assert read_contents(typed) == (AgreementItem("Đoàn kết"), AgreementItem("Tiết kiệm"))


@pytest.mark.parametrize(
    "typed",
    [
        "ĐOÀN KẾT\nTIẾT KIỆM\nKỶ CƯƠNG",
        "Tiết kiệm:\n- điện\nĐoàn kết",
        "Điều 1. Tiết kiệm\n1. Điện\n2. Nước",
        "- ĐOÀN KẾT\nTiết kiệm\nKỷ cương",
        "Đoàn kết\nTiết kiệm:\n- điện",
        "Thực hành tiết kiệm, gồm:\n- điện\n- nước",
        "ATGT: 100%\nĐoàn kết\nKỷ cương",
        "GIAO ƯỚC\nTiết kiệm:\n- điện\nĐoàn kết",
        "GIAO ƯỚC\nI. Đoàn kết\nII. Tiết kiệm\n1. Điện",
        "Giao ước năm 2027\na) Đoàn kết\nb) Tiết kiệm:\n- điện",
    ],
)
def test_a_first_point_is_not_taken_for_a_title(typed):
    assert len(read_contents(typed)) == 3


def test_the_new_wording_of_a_point_keeps_each_line():
    assert len(read_points("Tiết kiệm:\n1. Điện\n2. Nước")) == 3


def test_an_empty_text_and_too_many_contents_are_refused():
    with pytest.raises(NothingTyped):
        read_contents(" \n | \n")
    with pytest.raises(TooManyContents):
        read_contents("\n".join(f"Nội dung {n}" for n in range(CONTENTS_AT_MOST + 1)))


# -- from the text to the last signature ----------------------------------------------------------


async def test_an_agreement_is_written_put_up_and_signed(either_stage):
    stage = either_stage
    leader, officer = await stage.joins("Kho bạc"), await stage.joins("Kho bạc", Role.OFFICER)
    head = await put_up(stage)

    assert "0/8 đơn vị đã ký" in head.card
    assert "4. Thu ngân sách nhà nước: 105% dự toán" in head.card

    await stage.later(minutes=1)
    assert "mời các đơn vị ký kết giao ước" in leader.text

    await officer.tap("Đọc và ký")
    assert "Thủ trưởng đơn vị ký giao ước" in officer.card
    assert not any("Ký giao ước" in label for label in officer.buttons)

    await leader.tap("Đọc và ký")
    await leader.tap("Ký giao ước")
    assert "Ký thay mặt: Kho bạc" in leader.card
    await leader.tap("✅ Ký")

    assert "1/8 đơn vị đã ký" in leader.card
    [word] = stage.rows(AgreementWord)
    assert word.signed

    await leader.tap("PDF")
    assert leader.files[-1][0].startswith("giao-uoc-thi-dua")


@pytest.mark.telegram  # the page opens the new text at once
async def test_a_text_that_was_changed_is_signed_anew(stage):
    leader = await stage.joins("Kho bạc")
    head = await put_up(stage)
    await stage.later(minutes=1)
    await leader.tap("Đọc và ký")
    await leader.tap("Ký giao ước")
    await head.tap("Soạn văn bản khác")
    await head.tap("2. Hưởng ứng")
    await head.send("Hưởng ứng mọi phong trào thi đua của tỉnh")
    await head.tap("Tiếp tục")
    await head.tap("Gửi các đơn vị ký")
    await leader.tap("✅ Ký")

    assert "Nội dung giao ước đã thay đổi" in leader.toast
    assert any("2. Hưởng ứng mọi phong trào" in text for text in leader.texts), (
        "it is shown at once"
    )
    assert not stage.rows(AgreementWord)
    assert [row.replaced_at is None for row in stage.rows(Agreement)] == [False, True]
    assert "Nội dung đã thay đổi. Mời đồng chí đọc và ký lại." in leader.text


async def test_a_reason_for_a_text_that_is_gone_leads_to_the_new_one(stage):
    leader = await stage.joins("Kho bạc")
    head = await put_up(stage)
    await stage.later(minutes=1)
    for label in ("Đọc và ký", "Ký giao ước", "Không ký, nêu lý do"):
        await leader.tap(label)
    await leader.send("Chỉ tiêu thu vượt khả năng")
    for label in ("Soạn văn bản khác", "Tiếp tục", "Gửi các đơn vị ký"):
        await head.tap(label)
    await leader.tap("❌ Không ký")

    assert any("Chỉ tiêu thu vượt khả năng" in text for text in leader.texts), (
        "it can be read still"
    )
    await leader.tap("Đọc văn bản mới")
    await leader.tap("Ký giao ước")
    await leader.tap("✅ Ký")
    assert stage.rows(AgreementWord)[0].signed


async def test_of_two_leaders_of_a_unit_the_second_reads_who_has_signed(stage):
    first, second = await stage.joins("Kho bạc"), await stage.joins("Kho bạc")
    await put_up(stage)
    for phone in (first, second):
        await phone.seeks("Giao ước thi đua")
        await phone.tap("2026")
        await phone.tap("Ký giao ước")
    pressed = second.data("✅ Ký")
    await first.tap("✅ Ký")
    assert "1/8 đơn vị đã ký" in second.card
    await second.tap_data(pressed)

    assert len(stage.rows(AgreementWord)) == 1
    assert "đã ký" in second.toast


async def test_a_reservation_and_a_refusal_are_read_by_all(stage):
    first, second = await stage.joins("Kho bạc"), await stage.joins("Cục Hải quan")
    head = await put_up(stage)
    await stage.later(minutes=1)
    for phone, way, comment, sure in (
        (first, "Ký kèm ý kiến", "Đề nghị làm rõ nội dung 3", "✅ Ký"),
        (second, "Không ký, nêu lý do", "Chỉ tiêu thu vượt khả năng", "❌ Không ký"),
    ):
        await phone.tap("Đọc và ký")
        await phone.tap("Ký giao ước")
        await phone.tap(way)
        await phone.send(comment)
        await phone.tap(sure)
    await head.tap("Đơn vị đã ký")

    assert "Ý kiến kèm theo: Đề nghị làm rõ nội dung 3" in head.card
    assert "Chỉ tiêu thu vượt khả năng" in head.card
    assert "1/8 đơn vị đã ký" in head.card


async def test_the_last_signature_ends_the_step_also_on_paper(stage):
    head = await put_up(stage)
    unit = await stage.joins("Kho bạc")
    await head.tap("Đơn vị đã ký")
    for label in ("Kho bạc", "Các đơn vị còn lại"):
        assert not stage.rows(Letter, kind="agreement-signed")
        await head.tap(label)
        assert ("Kho bạc Nhà nước" in head.card) is (label == "Kho bạc")
        await head.send_photo(picture("PNG"))

    assert "8/8 đơn vị đã ký" in head.card
    assert len(stage.rows(Letter, kind="agreement-signed")) == 1

    await unit.tap_data(f"agreement.units:{stage.rows(Agreement)[0].id}")
    await unit.tap("Cục Hải quan")
    assert unit.files, "everybody can see the signed page"
    assert unit.buttons == ["◀️ Quay lại"]

    await head.tap("Cục Hải quan")
    await head.tap("Ghi nhầm")
    assert "7/8 đơn vị đã ký" in head.card
    assert "agreement.unit:" in head.data("Cục Hải quan")


def belongs(stage, name, **days):
    """The unit is a member from, or until, another day; its id."""
    cluster_id = cluster_in(stage)

    def work(session):
        units = list_member_units(session, cluster_id, get_local_date(stage.clock()))
        unit_id = next(unit.unit_id for unit in units if name in unit.name)
        place = {"cluster_id": cluster_id, "unit_id": unit_id}
        row = session.exec(select(Membership).filter_by(**place)).one()
        row.sqlmodel_update(days)
        return unit_id

    return stage.do(work)


async def test_a_new_unit_signs_later_and_a_former_one_keeps_its_signature(stage):
    treasury, joined = await stage.joins("Kho bạc"), date(2026, 12, 1)
    customs, cluster_id = belongs(stage, "Hải quan", from_on=joined), cluster_in(stage)
    head = await put_up(stage)
    await stage.later(minutes=1)
    for label in ("Đọc và ký", "Ký giao ước", "✅ Ký"):
        await treasury.tap(label)
    assert "1/7 đơn vị đã ký" in treasury.card

    belongs(stage, "Kho bạc", to_on=joined - timedelta(days=1))
    stage.clock.advance(timedelta(days=30))

    def due():
        duties = stage.do(lambda s: agreements.list_duties(s, [cluster_id], stage.clock()))
        return {duty.unit_id: duty.due_at for duty in duties}

    assert due()[customs] == compute_day_end(date(2026, 12, 15))
    assert len(due()) == 7

    newcomer = await stage.joins("Hải quan")
    await newcomer.tap_data(f"agreement.year:{cluster_id}:2026")
    assert "0/7 đơn vị đã ký" in newcomer.card
    assert "15/12/2026" in newcomer.card
    for label in ("Ký giao ước", "✅ Ký"):
        await newcomer.tap(label)
    assert customs not in due()

    await head.tap_data(f"agreement.year:{cluster_id}:2026")
    await head.tap("PDF")
    paper = text_of(head.files[-1][1])
    assert "Kho bạc Nhà nước" in paper
    assert "Cục Hải quan" in paper


async def test_other_clusters_read_nothing_of_it(stage):
    await put_up(stage)
    other = await stage.joins("Kho bạc", cluster=OTHER_CLUSTER)
    agreement = stage.rows(Agreement)[0].id
    await other.tap_data(f"agreement.show:{agreement}")

    assert "Chấp hành tốt" not in other.card


async def test_the_next_year_begins_with_this_years_text(stage):
    head = await put_up(stage)
    stage.clock.advance(timedelta(days=80))
    await head.tap_data(f"agreement.new:{cluster_in(stage)}:2027")

    assert "1. Chấp hành tốt chủ trương" in head.card
    assert "Giao ước thi đua năm 2027" in head.card


def test_doubled_spaces_in_a_typed_list_make_no_target():
    contents = read_contents("1.  Chấp hành Nghị quyết  57\n2.  Thực hiện Đề án  06")

    assert [item.planned for item in contents] == ["", ""]
