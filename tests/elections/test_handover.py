"""The handover: ticked and explained by one head, confirmed by both, owed until it is done."""

from datetime import UTC, date, datetime

import pytest

from models.elections.actions import handover as act
from models.elections.queries.handover import load_handover
from models.elections.refusals import (
    HandoverChanged,
    HandoverDone,
    HandoverFull,
    HandoverOpen,
    NoSuchHandoverLine,
)
from models.elections.rules.handover import ITEMS, OWN_AT_MOST, find_line_position, parse_notes
from models.elections.tables import Handover
from models.people.refusals import NotForYou, NotYourCluster
from models.people.tables import Cluster, Mandate, Role
from models.record.rules import serialize_canonically
from models.record.tables import RecordEntry
from models.shared.dates import get_local_date
from models.shared.messaging_tables import Letter
from models.voting.rules.motion import MotionKind
from models.year.tables import StepDone
from tests.databases import CLUSTER, OTHER_CLUSTER
from tests.elections.election_helpers import USUAL
from tests.elections.handover_helpers import Handing
from tests.record.record_helpers import checked
from tests.scoring.one_moment_helpers import together
from tests.scoring.sheets.submission_helpers import presses
from tests.voting.sessions import SessionDriver


def line(phone, words):
    return next(row for row in phone.card.splitlines() if row.startswith(words))


# -- the talk ---------------------------------------------------------------------------------


async def test_both_heads_confirm_the_list_after_new_year(either_stage):
    stage = either_stage
    going = await stage.head()
    coming = await stage.joins("Kho bạc")
    member = await stage.joins("Bảo hiểm")
    handing = Handing(stage).new_year()
    number = handing.sitting.cluster_id
    await presses(going, f"handover.show:{number}:2026")

    assert "Bàn giao nhiệm vụ năm 2026" in going.card
    assert "⬜ 9. Cờ luân lưu của đơn vị trưởng" in going.card
    assert "✅ Xác nhận đã bàn giao" not in going.buttons
    await going.tap("⬜ 1. Quy chế")
    assert "☑️ 1. Quy chế" in going.card
    await going.tap("✏️ Ghi lý do")
    await going.enter("6 = chưa có văn bản trả lời\n8 - không có")
    assert line(going, "⬜ 6. Báo cáo").endswith(" · chưa có văn bản trả lời")
    await going.tap("➕ Thêm nội dung")
    await going.enter("Con dấu <cụm>")
    assert "⬜ 11. Con dấu <cụm>" in going.card
    await going.tap("☑️ Giao các tài liệu đã lưu")
    ticked = [line.code for line in handing.lines() if line.given]
    assert ticked == ["regulation", "contacts", "own:0"], "nobody has recorded the others"
    await going.tap("⬜ 9. Cờ luân lưu")
    await going.tap("✅ Xác nhận đã bàn giao")

    assert "Bên giao đã xác nhận" in going.card
    assert any("Mời Kho bạc Nhà nước tỉnh kiểm tra danh mục và xác nhận" in text
               for text in coming.texts)  # fmt: skip
    await coming.tap("🤝 Danh mục bàn giao")
    assert not any("Quy chế" in label for label in coming.buttons)
    await coming.tap("✅ Xác nhận đã nhận bàn giao")

    assert "Hoàn thành bàn giao" in coming.card
    assert any("Hai đơn vị đã xác nhận bàn giao: đã giao 4/6 nội dung" in text
               for text in member.texts)  # fmt: skip
    assert (coming.card.count("Đã giao"), coming.card.count("Chưa giao")) == (4, 2)
    assert "handover" in [entry.kind for entry in stage.rows(RecordEntry)]
    assert handing.is_done()


async def test_members_read_and_cannot_press(stage):
    await stage.head()
    member = await stage.joins("Bảo hiểm")
    handing = Handing(stage)
    await presses(member, f"handover.show:{handing.sitting.cluster_id}:2026")

    assert "Bên giao (Cụm trưởng): Cục Thuế Thanh Hóa" in member.card
    assert not any("Quy chế" in label for label in member.buttons)
    for data in ("tick:{}:0:1", "all:{}", "give:{}:1", "take:{}:1", "note:{}", "more:{}"):
        await presses(member, "handover." + data.format(handing.id))

        assert "Việc này do Cụm trưởng (Trưởng khối) thực hiện" in member.card, data
    assert not any(line.given for line in handing.lines())


async def test_without_another_head_nothing_is_handed_over(stage):
    head = await stage.head()
    number = stage.rows(Cluster, code=CLUSTER)[0].id
    await presses(head, f"handover.show:{number}:2026")

    assert "Nếu vẫn đơn vị cũ tiếp tục thì không phải bàn giao" in head.card


async def test_the_calendars_step_leads_to_the_list(stage):
    going = await stage.head()
    handing = Handing(stage).new_year()
    await presses(going, f"calendar.step:{handing.sitting.cluster_id}:2026:handover")
    await going.tap("🤝 Danh mục bàn giao")

    assert "Bàn giao nhiệm vụ năm 2026" in going.card


async def test_the_outgoing_head_is_reminded_though_it_is_head_no_more(stage):
    going = await stage.head()
    Handing(stage).new_year()
    stage.clock.advance(datetime(2027, 1, 29, 1, tzinfo=UTC) - stage.clock())
    await stage.later(hours=1)
    await stage.later(hours=2)

    assert any("Bàn giao" in text and "29/01" in text for text in going.texts)


async def test_a_typed_line_that_is_none_is_refused(stage):
    going = await stage.head()
    handing = Handing(stage)
    await presses(going, f"handover.note:{handing.id}")
    for typed in ("chưa có", "11 = x", "0 = x", "6 = x\nvà nữa"):
        await going.send(typed)

        assert "Đồng chí nhập số thứ tự từ 1 đến 10" in going.card, typed
    await going.send("6 = " + "dài " * 100)
    assert "300" in going.card
    await going.enter("6 = chưa có")

    assert "✅ Đã ghi nhận" in going.card


# -- rules of the list ------------------------------------------------------------------------


def test_what_is_recorded_is_given_or_explained_before_the_list_is_confirmed(flat):
    handing = Handing(flat).gives_all(but=[6, 8, 9])  # contacts, pennant, money
    with pytest.raises(HandoverOpen):
        handing.by(act.confirm_given, handing.row.version)
    handing.by(act.set_line_notes, {6: "gửi sau"})
    handing.by(act.confirm_given, handing.row.version)
    handing.by(act.confirm_given, handing.row.version)

    assert handing.row.outgoing_at is not None
    assert len(flat.rows(Letter, kind="handover-given")) == 1


def test_the_incoming_head_confirms_last_and_only_what_was_on_screen(flat):
    handing = Handing(flat).gives_all()
    version = handing.row.version
    with pytest.raises(HandoverOpen):
        handing.by(act.confirm_taken, version, who="Kho bạc")
    handing.by(act.confirm_given, version)
    handing.by(act.set_line_notes, {9: "12.000.000 đồng"})  # takes the confirmation back
    assert handing.row.outgoing_at is None
    for verb, who in ((act.confirm_given, "Cục Thuế"), (act.confirm_taken, "Kho bạc")):
        with pytest.raises(HandoverChanged):
            handing.by(verb, version, who=who)
    handing.by(act.confirm_given, handing.row.version)
    handing.by(act.confirm_taken, handing.row.version, who="Kho bạc")
    handing.by(act.confirm_taken, handing.row.version, who="Kho bạc")

    assert [entry.kind for entry in flat.rows(RecordEntry)].count("handover") == 1
    assert len(flat.rows(StepDone)) == 1


def test_a_handover_confirmed_by_both_cannot_be_changed(flat):
    handing = Handing(flat).gives_all()
    handing.by(act.confirm_given, handing.row.version)
    handing.by(act.confirm_taken, handing.row.version, who="Kho bạc")
    for verb, args, how in (
        (act.mark_handed_over, ([0],), {"given": False}),
        (act.set_line_notes, ({0: "mất"},), {}),
        (act.add_line, ("Con dấu",), {}),
    ):
        with pytest.raises(HandoverDone):
            handing.by(verb, *args, **how)
    handing.by(act.confirm_given, handing.row.version)  # again: nothing

    body = next(entry.body for entry in flat.rows(RecordEntry) if entry.kind == "handover")
    assert "nhật ký" in checked(flat).lower()
    assert '"incoming":"thanh-hoa-kho-bac' in body
    assert (
        serialize_canonically({"code": "pennant", "given": True, "note": "", "title": ""}) in body
    )


def test_repeating_a_handover_edit_changes_nothing(flat):
    handing = Handing(flat).gives_all()
    version = handing.row.version
    handing.gives_all()
    handing.by(act.set_line_notes, {0: "-"})
    handing.by(act.add_line, "Con dấu")
    handing.by(act.add_line, "Con dấu")

    assert handing.row.version == version + 1
    assert [line.title for line in handing.lines()[10:]] == ["Con dấu"]


def test_each_unit_confirms_for_itself_only(flat):
    handing = Handing(flat).gives_all()
    version = handing.row.version
    for who in ("Kho bạc", "Bảo hiểm"):
        for verb, args, how in (
            (act.mark_handed_over, ([0],), {"given": False}),
            (act.set_line_notes, ({0: "mất"},), {}),
            (act.add_line, ("Con dấu",), {}),
            (act.confirm_given, (version,), {}),
        ):
            with pytest.raises(NotForYou):
                handing.by(verb, *args, who=who, **how)
    for who in ("Cục Thuế", "Bảo hiểm"):
        with pytest.raises(NotForYou):
            handing.by(act.confirm_taken, version, who=who)
    other = SessionDriver(flat, cluster=OTHER_CLUSTER, head="Liên minh")
    with pytest.raises(NotYourCluster):
        flat.do(lambda s: act.mark_handed_over(
            s, other.actor(s, "Liên minh"), handing.id, [0], flat.clock(), given=True))  # fmt: skip
    with pytest.raises(NotYourCluster):
        flat.do(lambda s: load_handover(s, other.actor(s, "Liên minh"), handing.id))


def test_a_person_who_speaks_for_both_units_gives_and_takes(flat):
    handing = Handing(flat).gives_all()

    terms = {"cluster_id": handing.row.cluster_id, "unit_id": handing.row.incoming_id}
    terms |= {"role": Role.OFFICER, "from_on": get_local_date(flat.clock())}

    def work(session):
        person = handing.sitting.actor(session, "Cục Thuế").person_id
        session.add(Mandate(person_id=person, **terms))

    flat.do(work)
    handing.by(act.confirm_given, handing.row.version)
    handing.by(act.confirm_taken, handing.row.version)

    assert handing.row.incoming_at is not None


def test_lines_that_are_none(flat):
    handing = Handing(flat)
    for places in ([10], [-1], [99]):
        with pytest.raises(NoSuchHandoverLine):
            handing.by(act.mark_handed_over, places, given=True)
    for number in range(OWN_AT_MOST):
        handing.by(act.add_line, f"Nội dung {number}")
    with pytest.raises(HandoverFull):
        handing.by(act.add_line, "Thêm nữa")
    assert [find_line_position(line.code) for line in handing.lines()] == list(range(20))


def test_confirming_and_changing_at_one_moment(pg_flat):
    handing = Handing(pg_flat).gives_all()
    handing.by(act.confirm_given, handing.row.version)
    take = handing.doing(act.confirm_taken, handing.row.version, who="Kho bạc")
    change = handing.doing(act.set_line_notes, {0: "còn thiếu"})

    assert isinstance(together(pg_flat, change, take), HandoverChanged)
    assert handing.row.incoming_at is None


def test_the_handover_is_a_duty_of_the_unit_whose_turn_it_is(flat):
    handing = Handing(flat).new_year()
    tax, treasury = handing.row.outgoing_id, handing.row.incoming_id
    assert handing.owes() == {tax}
    handing.gives_all().by(act.confirm_given, handing.row.version)
    assert handing.owes() == {treasury}
    handing.by(act.mark_handed_over, [3], given=False)
    assert handing.owes() == {tax}
    handing.by(act.mark_handed_over, [3], given=True)
    handing.by(act.confirm_given, handing.row.version)
    handing.by(act.confirm_taken, handing.row.version, who="Kho bạc")
    assert handing.owes() == set()
    assert handing.is_done()


def test_a_second_election_does_not_begin_the_list_anew(flat):
    handing = Handing(flat).gives_all()
    motion = handing.sitting.elected(MotionKind.HEAD, "Ngân hàng")
    days = (date(2027, 6, 1), date(2027, 12, 31))
    handing.sitting.records(motion, days, shorten=True)

    assert len(flat.rows(Handover)) == 1
    assert all(line.given for line in handing.lines())
    assert days > USUAL


@pytest.mark.parametrize(("text", "found"), [
    ("6 = chưa có", ((6, "chưa có"),)),
    ("6: chưa có\n\n10. không", ((6, "chưa có"), (10, "không"))),
    ("6 -", ((6, "-"),)),
    ("6 = -", ((6, "-"),)),
    ("6", ()),
    ("sáu = x", ()),
    ("6 = x\nhai", ()),
    ("", ()),
])  # fmt: skip
def test_reading_notes(text, found):
    assert parse_notes(text) == found


def test_the_usual_lines_are_the_ten_of_the_checklist():
    assert len(ITEMS) == len(set(ITEMS)) == 10
