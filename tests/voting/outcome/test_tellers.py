"""Paper ballots counted by two people, and what absent units have written."""

from dataclasses import replace
from datetime import UTC, datetime, timedelta

import pytest

from models.meetings.actions import rollcall
from models.people.refusals import NotForYou, NotYourCluster
from models.people.tables import Role
from models.schema import list_known_files
from models.scoring.actions.sheets.evidence import NewEvidence
from models.scoring.tables import EvidenceKind
from models.shared.audit import Audit
from models.shared.messaging_tables import Letter
from models.shared.refusals import NothingTyped, TextTooLong
from models.voting.actions import tellers as act
from models.voting.actions.counting import close_agreed_count
from models.voting.actions.open_votes import tell_of_extension, void_vote
from models.voting.queries.hall.tellers import load_paper_counts
from models.voting.refusals import (
    CountsDiffer,
    CountsDoNotAddUp,
    MarksInvalid,
    NotAnElector,
    NotOnPaper,
    NotOpenYet,
    NotWritten,
    OwnUnitExcluded,
    PaperNeeded,
    SecondTellerNeeded,
    TellerOnBallot,
    VoteClosed,
    VoteVoid,
)
from models.voting.rules.motion import Absent, Method, MotionKind, Option, OwnUnitRule, VotingForm
from models.voting.rules.paper_count_and_lots import (
    check_numbers,
    is_counted_by_hand,
    list_count_lines,
    list_eligible_tellers,
    normalize_numbers,
)
from models.voting.tables import Motion, MotionState, OpenVote, PaperCount
from tests.databases import OTHER_CLUSTER
from tests.documents.sample_files import pdf
from tests.meetings.meetings import Gathering, living
from tests.voting.open_votes.voting_helpers import buttons, primary
from tests.voting.outcome.tellers_helpers import put
from tests.voting.refusing import read_database
from tests.voting.sessions import USUAL, SessionDriver

EIGHT = datetime(2026, 11, 10, 1, tzinfo=UTC)
GOOD = {"issued": 8, "collected": 8, "invalid": 1, "option:yes": 6, "option:no": 1,
        "option:abstain": 0}  # fmt: skip
PAPER = NewEvidence(EvidenceKind.PDF, "a" * 64, "y-kien.pdf", 100)


def write(sitting, motion, unit, marks=("yes",), said="", paper=PAPER, who=None):
    return sitting.by(
        act.enter_written_opinion, motion, sitting.unit(unit), marks, said, paper, who=who
    )


# -- paper ballots: talks -------------------------------------------------------------------------


async def test_two_tellers_count_and_the_head_ends_it_by_one_press(either_stage):
    stage = either_stage
    head, other = await stage.head(), await stage.joins("Kho bạc")
    sitting = SessionDriver(stage)
    motion = sitting.add(form=VotingForm.PAPER, title="Đề nghị tặng Cờ thi đua")
    sitting.open()
    await head.tap_data(f"voting.show:{motion}")

    assert "Phiếu giấy" in living(head)
    assert primary(head) == ["🧮 Kiểm phiếu giấy"]

    await head.tap("🧮")

    assert "0/2 người đã nhập" in living(head)

    await head.tap("✍️ Nhập số liệu")

    assert "Dòng 1/6 – Phiếu phát ra" in living(head)

    await head.tap("8")

    assert "Dòng 2/6 – Phiếu thu về" in living(head)

    await head.send("8")
    await head.send("1 6 1 0")

    assert "Các số liệu trên đã đúng chưa?" in living(head)
    assert "4. Đồng ý: 6" in living(head)

    await head.tap("✅ Xác nhận", settle=False)
    await head.tap("✅ Xác nhận", settle=False)
    await stage.settle()

    assert "Còn chờ số liệu của người thuộc đơn vị thứ hai" in living(head)
    assert len(stage.rows(PaperCount)) == 1
    assert not any("Chốt" in label for label in buttons(head))

    await other.tap_data(f"ballot.show:{motion}")
    await other.tap("🧮 Kiểm phiếu giấy")

    assert "Đã nhập số liệu" in living(other)
    assert "Đồng ý: 6" not in living(other), "each counts without seeing the other's numbers"

    await other.tap("✍️ Nhập số liệu")
    await other.send("8 8 1 5 2 0")
    await other.tap("✅ Xác nhận")
    await stage.later(seconds=2)

    assert "Đồng ý: 6 | 5 · ⚠️ lệch" in living(head)
    assert "kiểm lại các dòng bị lệch" in living(head)
    assert not any("Chốt" in label for label in buttons(head))

    await other.tap("✏️ Sửa số liệu")
    await other.send("4=6\n5=1")

    assert "4. Đồng ý: 6" in living(other)

    await other.tap("✅ Xác nhận")
    await stage.later(seconds=2)

    assert "Số liệu trùng khớp" in living(head)
    assert primary(head) == ["⏹ Chốt kết quả kiểm phiếu"]

    await head.tap("⏹ Chốt", settle=False)
    await head.tap("⏹ Chốt", settle=False)
    await stage.settle()

    assert primary(head) == ["📊 Kết quả"]
    result = sitting.motion(motion)
    assert result.state is MotionState.CLOSED
    assert result.result["votes"] == {"yes": 6, "no": 1, "abstain": 0}
    assert [entry.verb for entry in stage.rows(Audit, thing=f"motion:{motion}")].count(
        "paper-counted"
    ) == 3


@pytest.mark.by_page_too
async def test_numbers_that_do_not_add_up_are_shown_with_their_line_and_corrected(stage):
    head = await stage.head()
    sitting = SessionDriver(stage)
    motion = sitting.add(form=VotingForm.PAPER)
    sitting.open()
    await head.tap_data(f"tellers.enter:{motion}")
    await head.send("8 8 1 6 2 0")

    assert "tổng số phiếu các dòng và phiếu không hợp lệ không khớp" in living(head)
    assert not any("Xác nhận" in label for label in buttons(head))

    await head.tap_data(f"tellers.put:{motion}")

    assert "Số liệu chưa khớp" in living(head)
    assert not stage.rows(PaperCount)

    await head.send("5=1")

    assert "đã đúng chưa" in living(head)

    await head.send("1=9")

    assert "số phiếu phát ra nhiều hơn số đơn vị" in living(head)

    await head.tap("↩️ Dòng trước")

    assert "Dòng 6/6" in living(head)

    await head.tap("🔁 Nhập lại từ đầu")

    assert "Dòng 1/6" in living(head)


@pytest.mark.parametrize(
    ("typed", "said"),
    [
        ("tám", "“tám”"),
        ("-1", "nhỏ hơn 0"),
        ("1,5", "số nguyên"),
        ("1 2 3 4 5 6 7", "6 số"),
        ("9=1", "“9”"),
        ("999999", "100.000"),
    ],
)
async def test_an_invalid_count_is_refused_and_the_form_stays(stage, typed, said):
    head = await stage.head()
    sitting = SessionDriver(stage)
    motion = sitting.add(form=VotingForm.PAPER)
    sitting.open()
    await head.tap_data(f"tellers.enter:{motion}")
    await head.send(typed)

    assert said in living(head)
    assert "Dòng 1/6" in living(head)


async def test_forged_lines_and_presses_without_a_count(stage):
    head = await stage.head()
    sitting = SessionDriver(stage)
    motion = sitting.add(form=VotingForm.PAPER)
    sitting.open()
    await head.tap_data(f"tellers.show:{motion}")
    for data in (f"tellers.put:{motion}", f"tellers.say:{motion}:3:1", f"tellers.say:{motion}:0:-1",
                 f"tellers.say:{motion}:0:200000"):  # fmt: skip
        await head.tap_data(data)

        assert "⚠️" in living(head)
    assert not stage.rows(PaperCount)


def test_a_unit_that_is_voted_on_is_no_teller(flat):
    sitting = SessionDriver(flat)
    motion = sitting.add(form=VotingForm.PAPER, subject={"unit": sitting.unit("Hải quan")})
    sitting.open()

    with pytest.raises(TellerOnBallot):
        put(sitting, motion, "Hải quan", GOOD)

    put(sitting, motion, "Kho bạc", GOOD)

    assert len(flat.rows(PaperCount)) == 1


@pytest.mark.parametrize(
    ("on_ballot", "count"), [((), {1, 2, 3, 4}), ((1, 2), {3, 4}), ((1, 2, 3), {1, 2, 3, 4})]
)
def test_all_count_where_fewer_than_two_others_vote(on_ballot, count):
    assert list_eligible_tellers([1, 2, 3, 4], on_ballot) == count


async def test_a_count_is_taken_back(stage):
    head = await stage.head()
    sitting = SessionDriver(stage)
    motion = sitting.add(form=VotingForm.PAPER)
    sitting.open()
    put(sitting, motion, "Cục Thuế", GOOD)
    await head.tap_data(f"tellers.show:{motion}")
    await head.tap("↩️ Rút số liệu", settle=False)
    await head.tap("↩️ Rút số liệu", settle=False)
    await stage.settle()

    assert "0/2 người đã nhập" in living(head)
    assert not stage.rows(PaperCount)


async def test_choosing_two_of_many_on_paper(stage):
    head = await stage.head()
    sitting = SessionDriver(stage)
    options = [Option(f"o{n}", f"Tập thể số {n} <&>") for n in range(30)]
    terms = replace(USUAL, seats=2)
    motion = sitting.add(MotionKind.CHOICE, VotingForm.PAPER, options=options, terms=terms)
    sitting.open()
    await head.tap_data(f"tellers.enter:{motion}")
    await head.send("8 8 0 " + " ".join(["8", "7"] + ["0"] * 28))

    assert "không chọn ai: bao nhiêu" in living(head)

    await head.send("0")

    assert "đã đúng chưa" in living(head)

    await head.send("4=9")

    assert "có dòng nhiều phiếu hơn số phiếu hợp lệ" in living(head)

    await head.send("4=8\n6=2")

    assert "không khớp" in living(head)

    await head.send("6=1")
    await head.tap("✅ Xác nhận")
    put(sitting, motion, "Kho bạc", stage.rows(PaperCount)[0].numbers)
    sitting.close_early(motion)

    assert sitting.motion(motion).result["elected"] == ["o0", "o1"]


async def test_strangers_members_and_other_forms(stage):
    await stage.head()
    member = await stage.joins("Kho bạc")
    other = await stage.joins("Liên minh", cluster=OTHER_CLUSTER)
    sitting = SessionDriver(stage)
    secret, paper = sitting.add(), sitting.add(form=VotingForm.PAPER)
    sitting.open()
    await stage.later(seconds=2)
    await member.tap_data(f"tellers.show:{secret}")

    assert "Chỉ nhập số liệu kiểm phiếu đối với nội dung bỏ phiếu giấy" in living(member)

    for data in (f"tellers.show:{paper}", f"tellers.written:{paper}"):
        await other.tap_data(data)

        assert "đồng chí không tham gia" in living(other)
    await member.tap_data(f"tellers.close:{paper}")

    assert "Việc này do Cụm trưởng" in living(member)


# -- paper ballots: refusals ----------------------------------------------------------------------


@pytest.mark.parametrize(
    ("change", "what"),
    [
        ({"issued": 9}, "issued"),
        ({"issued": -1}, "issued"),
        ({"issued": 7}, "collected"),
        ({"invalid": 9}, "invalid"),
        ({"written": 9}, "written"),
        ({"option:yes": 7}, "options"),
        ({"option:yes": 5}, "options"),
    ],
)
def test_counts_of_an_approval_that_do_not_add_up(flat, change, what):
    sitting = SessionDriver(flat)
    motion = sitting.add(form=VotingForm.PAPER)
    sitting.open()
    with pytest.raises(CountsDoNotAddUp) as refused:
        put(sitting, motion, "Kho bạc", GOOD | change)

    assert refused.value.what == what


def test_the_rule_itself():
    base = {"issued": 8, "collected": 7, "invalid": 1, "written": 0}
    check_numbers(Method.CHOOSE, 2, 8, base | {"option:a": 6, "option:b": 6})
    check_numbers(Method.CHOOSE, 2, 8, base | {"option:a": 0, "option:b": 0})
    for votes, what in (((7, 0), "option"), ((6, 6, 1), "options")):
        numbers = base | {f"option:{n}": count for n, count in enumerate(votes)}
        with pytest.raises(CountsDoNotAddUp) as refused:
            check_numbers(Method.CHOOSE, 2, 8, numbers)
        assert refused.value.what == what
    options = [Option("a"), Option("b")]
    assert is_counted_by_hand(VotingForm.PAPER, Method.APPROVE)
    assert not is_counted_by_hand(VotingForm.PAPER, Method.RANK)
    assert not is_counted_by_hand(VotingForm.SECRET, Method.APPROVE)
    written = replace(USUAL, absent=Absent.WRITTEN)
    assert "written" in list_count_lines(Method.CHOOSE, options, written)
    assert "written" not in list_count_lines(Method.CHOOSE, options, USUAL)
    assert normalize_numbers(Method.CHOOSE, options, {"issued": 1, "x": 5}) == {
        "issued": 1,
        "collected": 0,
        "invalid": 0,
        "written": 0,
        "option:a": 0,
        "option:b": 0,
    }


def test_two_people_of_one_unit_are_one_teller(flat):
    sitting = SessionDriver(flat)
    motion = sitting.add(form=VotingForm.PAPER)
    sitting.open()
    with pytest.raises(SecondTellerNeeded):
        sitting.close_early(motion)
    put(sitting, motion, "Kho bạc", GOOD)
    put(sitting, motion, "Kho bạc", GOOD, role=Role.OFFICER)
    with pytest.raises(SecondTellerNeeded):
        sitting.close_early(motion)
    put(sitting, motion, "Hải quan", GOOD | {"option:yes": 5, "option:no": 2})
    with pytest.raises(CountsDiffer):
        sitting.close_early(motion)
    put(sitting, motion, "Hải quan", GOOD)
    with pytest.raises(NotForYou):
        sitting.close_early(motion, who="Kho bạc")
    sitting.close_early(motion)
    sitting.close_early(motion)
    with pytest.raises(VoteClosed):
        put(sitting, motion, "Hải quan", GOOD)
    with pytest.raises(VoteClosed):
        sitting.by(act.delete_own_count, motion, who="Hải quan")

    assert sitting.motion(motion).state is MotionState.CLOSED


def test_a_paper_count_needs_the_right_person_and_an_open_paper_vote(flat):
    sitting, other = (
        SessionDriver(flat),
        SessionDriver(flat, cluster=OTHER_CLUSTER, head="Liên minh"),
    )
    paper, secret = sitting.add(form=VotingForm.PAPER), sitting.add()
    with pytest.raises(NotForYou):
        put(sitting, paper, "Kho bạc", GOOD)
    with pytest.raises(NotOpenYet):
        put(sitting, paper, "Cục Thuế", GOOD)
    sitting.open()
    with pytest.raises(NotYourCluster):
        put(other, paper, "Liên minh", GOOD)
    with pytest.raises(NotOnPaper):
        put(sitting, secret, "Kho bạc", GOOD)
    observer = flat.do(lambda s: sitting.actor(s, "Kho bạc"))
    watching = replace(observer, seats=tuple(replace(seat, unit_id=None, role=Role.OBSERVER)
                                             for seat in observer.seats))  # fmt: skip
    with pytest.raises(NotAnElector):
        flat.do(lambda s: act.put_count(s, watching, paper, GOOD, flat.clock()))
    sitting.by(void_vote, paper, "Thiếu phiếu in sẵn")
    with pytest.raises(VoteVoid):
        put(sitting, paper, "Kho bạc", GOOD)


def test_a_ranking_is_not_opened_on_paper(flat):
    sitting = SessionDriver(flat)
    sitting.add(MotionKind.RANKING, VotingForm.PAPER, options=[Option("a", "A"), Option("b", "B")])

    with pytest.raises(NotOnPaper):
        sitting.open()


def test_an_office_without_a_count_sees_numbers_once_two_units_have_counted(flat):
    sitting = SessionDriver(flat)
    motion = sitting.add(form=VotingForm.PAPER)
    sitting.open()

    def seen_by(unit):
        state = flat.do(
            lambda s: load_paper_counts(s, sitting.actor(s, unit), motion, flat.clock())
        )
        return [count.numbers is not None for count in state.counts]

    put(sitting, motion, "Kho bạc", GOOD)

    assert (seen_by("Cục Thuế"), seen_by("Hải quan"), seen_by("Kho bạc")) == (
        [False],
        [False],
        [True],
    )

    put(sitting, motion, "Thống kê", GOOD)

    assert seen_by("Cục Thuế") == [True, True]
    assert seen_by("Hải quan") == [False, False]


# -- written opinions: talks ----------------------------------------------------------------------


async def test_the_head_enters_what_an_absent_unit_has_written(either_stage):
    stage = either_stage
    head = await stage.head()
    sitting = SessionDriver(stage)
    motion = sitting.add(MotionKind.SCORE_TABLE, VotingForm.OPEN, title="Thông qua bảng điểm")
    sitting.open()
    sitting.cast(motion, "Hải quan", "yes")
    await stage.later(seconds=2)
    await head.tap_data(f"voting.show:{motion}")
    await head.tap("Thêm")
    await head.tap("📄 Ý kiến bằng văn bản")

    assert "Chưa bỏ phiếu, chưa có ý kiến: 7" in living(head)
    assert not any("Hải quan" in label for label in buttons(head))

    await head.tap("Kho bạc")

    assert "Đơn vị có ý kiến thế nào?" in living(head)
    assert not any("Ghi nhận" in label for label in buttons(head))

    await head.tap("⬜ Không đồng ý")

    assert "Đồng chí gửi ảnh hoặc tệp" in living(head)
    assert not any("Ghi nhận" in label for label in buttons(head))

    await head.tap_data(f"tellers.heard:{motion}:{sitting.unit('Kho bạc')}")

    assert "phải nhập kèm tài liệu" in living(head)

    await head.send_file("y-kien.pdf", pdf())

    assert "Văn bản: y-kien.pdf" in living(head)

    await head.tap("✅ Ghi nhận ý kiến", settle=False)
    await head.tap("✅ Ghi nhận ý kiến", settle=False)
    await stage.settle()

    row = stage.rows(OpenVote, unit_id=sitting.unit("Kho bạc"))[0]
    assert (row.marks, row.written_name) == (["no"], "y-kien.pdf")
    assert row.written in stage.do(list_known_files)

    await head.tap_data(f"tellers.written:{motion}:0")

    assert any(label == "Kho bạc Nhà nước · ✅ đã ghi nhận" for label in buttons(head))

    await head.tap("Kho bạc")

    assert "Ý kiến bằng văn bản" in living(head)
    assert "Không đồng ý" in living(head)

    await head.tap("📎 Xem văn bản")

    assert head.files[-1][0] == "y-kien.pdf"

    await head.tap_data(f"voting.show:{motion}")

    assert "2/8 đơn vị đã bỏ phiếu" in living(head)

    for _, name in sitting.units():
        if "Kho bạc" not in name:
            sitting.cast(motion, name, "yes")
    sitting.count_or_ask(motion)
    stage.clock.advance(timedelta(minutes=5))  # outside a meeting nobody can be a witness
    sitting.close_early(motion)

    assert sitting.motion(motion).result["votes"] == {"yes": 7, "no": 1, "abstain": 0}


async def test_choosing_ranking_and_answering_in_writing(stage):
    head = await stage.head()
    sitting = SessionDriver(stage)
    options = [Option(f"o{n}", f"Tập thể {n}") for n in range(3)]
    choice = sitting.add(
        MotionKind.CHOICE, VotingForm.OPEN, options=options, terms=replace(USUAL, seats=2)
    )
    ranking = sitting.add(MotionKind.RANKING, VotingForm.OPEN, options=options)
    question = sitting.add(MotionKind.QUESTION, VotingForm.OPEN)
    sitting.open()
    unit = sitting.unit("Kho bạc")
    await head.tap_data(f"tellers.fill:{choice}:{unit}:0")
    await head.tap("⬜ Tập thể 0")
    await head.tap("⬜ Tập thể 2")
    await head.tap("⬜ Tập thể 1")

    assert "Lựa chọn không phù hợp" in living(head)

    await head.tap("☑️ Tập thể 0")
    await head.tap("⬜ Tập thể 1")
    await head.send_file("mot.pdf", pdf())
    await head.tap("✅ Ghi nhận")

    await head.tap_data(f"tellers.fill:{ranking}:{unit}:0")
    await head.tap("Tập thể 2")
    await head.tap("Tập thể 0")
    await head.tap("↩️ Bỏ lựa chọn cuối")
    await head.tap("Tập thể 1")
    await head.tap("Tập thể 0")

    assert "1. Tập thể 2\n2. Tập thể 1\n3. Tập thể 0" in living(head)

    await head.send_file("hai.pdf", pdf())
    await head.tap("✅ Ghi nhận")

    await head.tap_data(f"tellers.fill:{question}:{unit}:0")
    await head.send("Đề nghị bổ sung <tiêu chí>")
    await head.send_file("ba.pdf", pdf())
    await head.tap("✅ Ghi nhận")

    rows = {row.motion_id: row for row in stage.rows(OpenVote)}
    assert rows[choice].marks == ["o2", "o1"]
    assert rows[ranking].marks == ["o2", "o1", "o0"]
    assert rows[question].said == "Đề nghị bổ sung <tiêu chí>"

    for data in (f"tellers.mark:{choice}:{unit}:zz:1:0", f"tellers.fill:{choice}:999:0",
                 f"tellers.paper:{choice}:{sitting.unit('Hải quan')}"):  # fmt: skip
        await head.tap_data(data)

        assert "⚠️" in living(head)


# -- written opinions: refusals -------------------------------------------------------------------


def test_written_opinions_by_name(flat):
    sitting, other = (
        SessionDriver(flat),
        SessionDriver(flat, cluster=OTHER_CLUSTER, head="Liên minh"),
    )
    motion, secret = sitting.add(form=VotingForm.OPEN), sitting.add()
    closed = sitting.add(form=VotingForm.OPEN, terms=USUAL)
    question = sitting.add(MotionKind.QUESTION, VotingForm.OPEN)
    own = sitting.add(
        MotionKind.HONOUR,
        VotingForm.OPEN,
        terms=replace(USUAL, own_unit=OwnUnitRule.EXCLUDED),
        subject={"unit": sitting.unit("Kho bạc"), "honour": "BK"},
    )
    with pytest.raises(NotOpenYet):
        write(sitting, motion, "Kho bạc")
    sitting.open()
    with pytest.raises(NotForYou):
        write(sitting, motion, "Kho bạc", who="Hải quan")
    with pytest.raises(NotYourCluster):
        other.by(act.enter_written_opinion, motion, sitting.unit("Kho bạc"), ("yes",), "", PAPER)
    with pytest.raises(NotAnElector):
        sitting.by(act.enter_written_opinion, motion, other.units()[0][0], ("yes",), "", PAPER)
    with pytest.raises(NotWritten):
        write(sitting, secret, "Kho bạc")
    with pytest.raises(OwnUnitExcluded):
        write(sitting, own, "Kho bạc")
    with pytest.raises(PaperNeeded):
        write(sitting, motion, "Kho bạc", paper=None)
    for marks in ((), ("maybe",), ("yes", "no")):
        with pytest.raises(MarksInvalid):
            write(sitting, motion, "Kho bạc", marks)
    with pytest.raises(NothingTyped):
        write(sitting, question, "Kho bạc", (), "  ")
    with pytest.raises(TextTooLong):
        write(sitting, question, "Kho bạc", (), "x" * 1001)
    sitting.cast(motion, "Kho bạc", "yes")
    with pytest.raises(NotWritten):
        write(sitting, motion, "Kho bạc")
    flat.clock.advance(timedelta(hours=1))
    with pytest.raises(VoteClosed):
        write(sitting, closed, "Kho bạc")


def test_the_same_again_changes_nothing_and_the_units_own_vote_outweighs_it(flat):
    sitting = SessionDriver(flat)
    motion = sitting.add(form=VotingForm.OPEN)
    sitting.open()
    write(sitting, motion, "Kho bạc")
    write(sitting, motion, "Kho bạc")
    write(sitting, motion, "Kho bạc", ("no",))

    notes = flat.rows(Audit, thing=f"motion:{motion}", verb="written-opinion")
    assert [note.new["marks"] for note in notes] == [["yes"], ["no"]]

    sitting.cast(motion, "Kho bạc", "abstain")

    assert [(row.marks, row.written) for row in flat.rows(OpenVote)] == [(["abstain"], "")]


def test_where_absent_units_write_those_present_do_not(flat):
    flat.clock.advance(EIGHT - flat.clock())
    meeting = Gathering(flat, starts_at=EIGHT + timedelta(minutes=30))
    meeting.by(rollcall.open_roll, meeting.id, None)
    for who in ("Hải quan", "Kho bạc"):
        meeting.by(rollcall.check_in, meeting.id, meeting.unit(who), 0, who=who)
    sitting = SessionDriver(flat, meeting_id=meeting.id)
    terms = replace(USUAL, absent=Absent.WRITTEN)
    motion = sitting.add(form=VotingForm.OPEN, terms=terms)
    nobody = sitting.add(form=VotingForm.OPEN, terms=replace(USUAL, absent=Absent.NONE))
    sitting.open()
    with pytest.raises(NotWritten):
        write(sitting, motion, "Kho bạc")
    with pytest.raises(NotWritten):
        write(sitting, nobody, "Thống kê")
    write(sitting, motion, "Thống kê")

    assert len(flat.rows(OpenVote)) == 1


def test_the_same_count_again_changes_nothing(flat):
    sitting = SessionDriver(flat)
    motion = sitting.add(form=VotingForm.PAPER)
    sitting.open()
    put(sitting, motion, "Kho bạc", GOOD)
    counted = read_database(flat)

    put(sitting, motion, "Kho bạc", GOOD)

    assert [row.numbers for row in flat.rows(PaperCount)] == [GOOD | {"written": 0}]
    assert read_database(flat) == counted


def test_the_clock_ends_an_agreed_count_only_at_the_closing_time(flat):
    sitting = SessionDriver(flat)
    motion = sitting.add(form=VotingForm.PAPER)
    sitting.open()
    put(sitting, motion, "Kho bạc", GOOD)
    put(sitting, motion, "Hải quan", GOOD)
    closes_at = sitting.motion(motion).closes_at

    flat.do(lambda session: close_agreed_count(session, motion, closes_at - timedelta(seconds=1)))
    assert sitting.motion(motion).state is MotionState.OPEN

    flat.do(lambda session: close_agreed_count(session, motion, closes_at))
    assert sitting.motion(motion).state is MotionState.CLOSED


@pytest.mark.parametrize(("form", "reminded"), [(VotingForm.PAPER, 0), (VotingForm.OPEN, 7)])
def test_an_extension_reminds_nobody_of_a_paper_ballot(flat, form, reminded):
    sitting = SessionDriver(flat)
    motion_id = sitting.add(form=form)
    sitting.open()

    def tell(session, me, now):
        motion = session.get_one(Motion, motion_id)
        tell_of_extension(session, me, motion, motion.closes_at, now)

    sitting.by(tell)

    assert len(flat.rows(Letter, kind="ballot-remind")) == reminded
