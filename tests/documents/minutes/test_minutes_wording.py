"""Minutes read as a clerk would write them: sums add up, people are named, nothing is technical."""

import re
from dataclasses import replace
from types import SimpleNamespace

import pytest
from sqlalchemy import delete, update

from handlers.documents.paper_content import render_docx
from handlers.scoring.papers.score_table_words import list_provenance
from handlers.voting.papers.count_minutes import explain_counting
from handlers.voting.papers.meeting_minutes_paper import build_minutes_paper
from handlers.voting.papers.resolution import describe_votes
from models.criteria.rules.settings import Layer
from models.meetings.actions import rollcall
from models.meetings.actions.invitation_reply import InvitationAnswer
from models.meetings.queries.rollcall import load_roll_call
from models.meetings.tables import Invitee, MeetingKind, Reply
from models.people.tables import Account, Cluster, ClusterKind, Mandate, Person, Role
from models.scoring.rules.proxy import Proxy
from models.scoring.tables import Period
from models.shared.dates import get_local_date
from models.voting.actions.show_of_hands import enter_remaining_hands
from models.voting.actions.witnessing import count_or_ask
from models.voting.queries.conferences.proceedings import HeldStep, Proceedings
from models.voting.queries.deciding.score_table_votes import find_supporters
from models.voting.queries.outcome.minutes import load_minutes
from models.voting.rules.conference import StepKind
from models.voting.rules.motion import Absent, MotionKind, VotingForm
from models.voting.tables import HandCheck, Motion, PaperCount
from tests.documents.minutes.count_minutes_helpers import numbered, state_of
from tests.documents.minutes.minutes_helpers import split_annex, words
from tests.documents.papers import VI
from tests.documents.rendering_helpers import render_count_minutes_docx, render_minutes_docx
from tests.documents.years import Year
from tests.meetings.rollcall_helpers import EIGHT, CalledMeeting, at
from tests.scoring.score_tables import score_table
from tests.voting.sessions import USUAL, SessionDriver
from tests.voting.witnesses import confirm_waiting_hands


class Conference(SessionDriver):
    """A meeting whose roll the head has ticked, so that it names nobody else."""

    def __init__(self, stage, *absent):
        self.meeting = CalledMeeting(stage)
        self.meeting.answers("Thống kê", InvitationAnswer(Reply.COMES))
        self.meeting.opened()
        stage.clock.advance(EIGHT - stage.clock())
        super().__init__(stage, meeting_id=self.meeting.id)
        for _, name in self.units():
            if not name.startswith(absent):
                self.meeting.doing(rollcall.mark_unit_present, self.head, name, 0)

    def vote_by_hands(self, title, against=""):
        motion = self.add(
            form=VotingForm.OPEN, title=title, terms=replace(USUAL, absent=Absent.NONE)
        )
        self.open(motion)
        if against:
            self.cast(motion, against, "no")
        self.by(enter_remaining_hands, motion, ["yes"])
        self.stage.do(
            lambda session: count_or_ask(
                session,
                self.stage.keys,
                self.actor(session, self.head),
                [motion],
                self.stage.clock(),
            )
        )
        confirm_waiting_hands(self.stage)

    def vote_on_paper(self, **numbers):
        motion = self.add(form=VotingForm.PAPER, title="Kế hoạch giao lưu")
        self.open(motion)
        lines = {"issued": 8, "collected": 8, "written": 0, "invalid": numbers.pop("invalid")}
        lines |= {f"option:{key}": votes for key, votes in numbers.items()}
        for name in ("Kho bạc", "Ngân hàng"):
            teller = {"person_id": self.find_person(name), "unit_id": self.unit(name)}
            row = PaperCount(motion_id=motion, numbers=lines, at=self.stage.clock(), **teller)
            self.stage.do(lambda session, row=row: session.add(row))
        self.close_early(motion)

    def find_person(self, unit):
        return self.stage.do(lambda session: self.actor(session, unit).person_id)

    def name_leader(self, unit):
        return self.stage.do(lambda session: self.actor(session, unit).name)

    def add_leader(self, unit, name):
        """Let another leader of the unit join."""
        first = self.find_person(unit)
        mandate = self.stage.rows(Mandate, person_id=first)[0].model_dump(exclude={"id"})

        def add(session):
            session.add(person := Person(**session.get(Person, first).model_dump(exclude={"id"})))
            person.name = name
            session.flush()
            session.add(Mandate(**mandate | {"person_id": person.id, "role": Role.LEADER}))
            session.add(Account(channel="telegram", user_id=9000 + person.id, person_id=person.id))

        self.stage.do(add)

    def end(self):
        """Close the meeting; return what its minutes are made of."""
        self.meeting.doing(rollcall.end_meeting, self.head, now=at(150))

        def load(session):
            head = self.actor(session, self.head)
            return load_minutes(
                session, load_roll_call(session, head, self.meeting.id, get_local_date(EIGHT))
            )

        return self.stage.do(load)

    def read_minutes(self):
        return split_annex(render_minutes_docx(self.end(), VI))

    def read_count_minutes(self):
        return split_annex(render_count_minutes_docx(state_of(self, numbered(self)), VI))


def test_a_unanimous_vote_takes_one_sentence_and_the_rest_is_in_the_annex(flat):
    conference = Conference(flat)
    for title in ("Thông qua quy chế", "Chọn Sầm Sơn làm nơi họp"):
        conference.vote_by_hands(title)

    counted, minutes = conference.read_count_minutes(), conference.read_minutes()

    assert "thống nhất thông qua quy chế, với 8/8 đơn vị đồng ý, đạt 100%.\n" in minutes[0]
    assert "thống nhất thông qua nội dung “Chọn Sầm Sơn làm nơi họp”, với 8/8" in minutes[0]
    assert minutes[0].count("giơ tay") == 1
    figures = "Đồng ý: 8/8 đơn vị, đạt 100%; không đồng ý: 0; không có ý kiến: 0."
    assert counted[0].count(figures) == 2
    for body, annex in (counted, minutes):
        assert "Hình thức: biểu quyết bằng giơ tay." in body
        assert "…" not in body.partition("BIÊN BẢN")[2]
        assert re.search(r"Về nội dung 1 và 2: Đồng chí .* cả 8 đơn vị giơ tay “Đồng ý”\.", annex)
        assert (body.count("mã đối chiếu"), annex.count("mã đối chiếu")) == (0, 1)


def test_notes_on_hands_have_a_heading_and_name_the_units_unless_all_raised_one(flat):
    conference = Conference(flat)
    conference.vote_by_hands("Thông qua quy chế")
    state = conference.end()
    (vote,) = state.results
    unit, hand = vote.hands[0]
    state = replace(state, results=(replace(vote, hands=vote.hands[:1]),))

    assert (
        f"\nViệc ghi nhận biểu quyết:\n- Về nội dung 1: Đồng chí {hand.entered_by} ghi nhận {unit} "
        f"giơ tay “Đồng ý”. {vote.witness} đã xác nhận danh sách giơ tay.\n"
    ) in words(
        render_docx(build_minutes_paper(state, VI, with_annex=False, closing_table=None), VI)
    )


def test_minutes_give_the_totals_that_were_reviewed_and_name_the_first_signers(flat):
    state, table = Conference(flat).end(), score_table(2)

    def read(*kinds, names=("Sở Tài chính",)):
        steps = tuple(HeldStep(kind, EIGHT) for kind in kinds)
        held = Proceedings(steps, None, 2027, len(names), 2, signed_names=names)
        return words(render_minutes_docx(replace(state, proceedings=held), VI, table))

    self_scored = VI.points(table.rows[0].layers[Layer.SELF])
    assert self_scored in read(StepKind.TABLE)
    assert self_scored not in read(StepKind.AGREEMENT)
    assert "1/2 đơn vị đã ký giao ước thi đua năm 2027: Sở Tài chính." in read(StepKind.AGREEMENT)
    assert "ký giao ước thi đua năm 2027.\n" in read(StepKind.AGREEMENT, names=("A", "B"))


def test_the_chair_signs_count_minutes_as_chair_and_the_venue_is_the_room(flat):
    conference = Conference(flat)
    conference.vote_by_hands("Thông qua quy chế")
    body, _ = conference.read_count_minutes()
    state = conference.end()

    assert f"2. Địa điểm: {state.roll.place}.\n3. Chủ trì: đồng chí Phạm Thanh Sơn" in body
    assert f"xác nhận việc ghi biểu quyết: {state.results[0].witness}." in body
    assert not re.search("tổ kiểm phiếu|tổ trưởng|thư ký", body, re.IGNORECASE)


def test_each_vote_names_its_form_where_the_forms_differ(flat):
    conference = Conference(flat)
    conference.vote_by_hands("Thông qua quy chế")
    conference.vote_on_paper(yes=8, no=0, abstain=0, invalid=0)
    body, _ = conference.read_minutes()

    assert "8/8 đơn vị đồng ý, đạt 100% (biểu quyết bằng giơ tay)." in body
    assert "8/8 phiếu đồng ý, đạt 100% (bỏ phiếu kín bằng phiếu giấy)." in body
    assert "Hình thức" not in body


def test_an_open_vote_names_who_was_against_however_it_voted(flat):
    conference = Conference(flat, "Cục Dự trữ")
    conference.vote_by_hands("Thông qua quy chế", against="Hải quan")

    assert "“Không đồng ý”: Cục Hải quan Thanh Hóa." in conference.read_count_minutes()[0]
    assert (
        "với 6/8 đơn vị đồng ý, đạt 75% trên tổng số 8 đơn vị có quyền biểu quyết. "
        "Không đồng ý: 1 đơn vị (Cục Hải quan Thanh Hóa); Vắng mặt khi biểu quyết: 1 đơn vị.\n"
    ) in conference.read_minutes()[0]


@pytest.mark.parametrize(
    ("numbers", "figures"),
    [
        (
            {"yes": 6, "no": 1, "abstain": 0, "invalid": 1},
            "Không đồng ý: 1 phiếu; Không hợp lệ: 1 phiếu.",
        ),
        (
            {"yes": 3, "no": 0, "abstain": 5, "invalid": 0},
            "không được thông qua. Đồng ý: 3/8 phiếu, đạt 37,5%; Không có ý kiến: 5 phiếu.",
        ),
    ],
)
def test_the_figures_of_a_vote_add_up_to_its_total(flat, numbers, figures):
    conference = Conference(flat)
    conference.vote_on_paper(**numbers)
    (result,) = conference.end().results

    assert describe_votes(result, (), VI).endswith(figures)


def test_minutes_name_only_those_who_voted_counted_or_witnessed(flat):
    conference = Conference(flat)
    for _, unit in conference.units():
        conference.add_leader(unit, "Vũ Thứ Hai")
    conference.vote_by_hands("Thông qua quy chế", against="Hải quan")
    conference.vote_on_paper(yes=8, no=0, abstain=0, invalid=0)
    body, _ = conference.read_minutes()

    for unit in ("Hải quan", "Kho bạc", "Ngân hàng"):
        assert conference.name_leader(unit) in body
    assert conference.name_leader("Thống kê") not in body, "she has only accepted the invitation"
    assert conference.name_leader("Dự trữ") not in body
    assert "Vũ Thứ Hai" not in body
    assert flat.rows(Person, id=flat.rows(HandCheck)[0].witness_id)[0].name in body
    assert len(re.findall(r"^- Đại diện [^:\n]+\.$", body.partition("II. ")[0], re.MULTILINE)) == 3
    assert "Đại diện đơn vị" not in body


def test_a_unit_that_was_only_ticked_is_not_represented_by_whoever_holds_its_code(flat):
    conference = Conference(flat)
    flat.do(lambda session: session.execute(delete(Account)).rowcount)
    conference.add_leader("Kho bạc", "Vũ Duy Nhất")
    for name in ("Vũ Thứ Hai", "Vũ Thứ Ba"):
        conference.add_leader("Hải quan", name)
    body, _ = conference.read_minutes()

    assert "Vũ Duy Nhất" not in body
    assert "- Đại diện Kho bạc" in body
    assert "Vũ Thứ" not in body
    assert conference.name_leader("Dự trữ") not in body, "she is only in the roster"


def test_of_two_leaders_the_one_who_witnessed_the_hands_is_named(flat):
    conference = Conference(flat)
    conference.add_leader("Kho bạc", "Vũ Thứ Hai")
    conference.add_leader("Kho bạc", "Vũ Làm Chứng")
    conference.vote_by_hands("Thông qua quy chế")
    (person,), (result,) = flat.rows(Person, name="Vũ Làm Chứng"), flat.rows(Motion)
    witness = {"witness_id": person.id, "witness_unit_id": conference.unit("Kho bạc")}
    check = HandCheck(motion_id=result.id, asked_at=flat.clock(), **witness)
    flat.do(lambda session: session.merge(check).motion_id)
    body, _ = conference.read_minutes()

    assert "Vũ Làm Chứng" in body
    assert "Vũ Thứ Hai" not in body


def test_a_teller_who_enters_her_figures_on_a_later_day_is_not_named(flat):
    conference = Conference(flat)
    conference.vote_on_paper(yes=8, no=0, abstain=0, invalid=0)
    late = update(PaperCount).filter_by(unit_id=conference.unit("Kho bạc"))
    flat.do(lambda session: session.execute(late.values(at=at(24 * 60))).rowcount)
    attendees = conference.end().attendees

    assert attendees[conference.unit("Kho bạc")] == ()
    assert len(attendees[conference.unit("Ngân hàng")]) == 1


@pytest.mark.parametrize("is_on_roll", [True, False])
def test_a_substitute_is_named_by_the_roll_and_not_by_the_reply(flat, is_on_roll):
    conference = Conference(flat, "Kho bạc") if is_on_roll else Conference(flat)
    reply = {"reply": Reply.SUBSTITUTE, "delegate": "Trần Thị Thay", "delegate_title": "Kế toán"}
    change = update(Invitee).filter_by(unit_id=conference.unit("Kho bạc")).values(reply)
    flat.do(lambda session: session.execute(change).rowcount)
    conference.meeting.doing(rollcall.mark_unit_present, conference.head, "Kho bạc", 0)
    body, _ = conference.read_minutes()

    assert ("Trần Thị Thay, Kế toán" in body) is is_on_roll
    assert conference.name_leader("Kho bạc") not in body


def test_count_minutes_claim_no_second_count_where_one_teller_counted(flat):
    conference = Conference(flat)
    conference.vote_on_paper(yes=8, no=0, abstain=0, invalid=0)
    state = state_of(conference, numbered(conference))
    _, by_two = split_annex(render_count_minutes_docx(state, VI))
    _, by_one = split_annex(
        render_count_minutes_docx(replace(state, tellers=state.tellers[:1]), VI)
    )

    assert "hai người" in by_two
    assert "hai người" not in by_one
    assert "do một người kiểm" in by_one


def test_a_stand_in_name_is_not_printed_as_a_person(flat):
    conference = Conference(flat)
    person_id = conference.find_person("Cục Thuế")
    flat.do(lambda session: setattr(session.get(Person, person_id), "name", "Đại diện Cục Th…"))
    body, _ = conference.read_minutes()

    assert "Chủ trì: đại diện Cục Thuế Thanh Hóa (Cụm trưởng)." in body
    assert "đồng chí Đại diện" not in body


def test_only_a_review_leaves_room_for_a_missing_conclusion(flat):
    state = Conference(flat).end()
    concluded = replace(state, conclusion="Giao Cụm trưởng trình hồ sơ.\n\nHọp lại vào tháng 3.")
    thematic = replace(state, roll=replace(state.roll, kind=MeetingKind.THEMATIC))

    assert "KẾT LUẬN" in split_annex(render_minutes_docx(state, VI))[0]
    assert "KẾT LUẬN" not in split_annex(render_minutes_docx(thematic, VI))[0]
    assert (
        "III. KẾT LUẬN\nGiao Cụm trưởng trình hồ sơ.\nHọp lại vào tháng 3.\n"
        in split_annex(render_minutes_docx(concluded, VI))[0]
    )


@pytest.mark.parametrize(("absent", "issued"), [(Absent.NONE, 7), (Absent.CAST, 8)])
async def test_ballots_count_as_issued_only_to_units_that_could_cast_them(stage, absent, issued):
    conference = Conference(stage, "Cục Dự trữ")
    motion = conference.add(terms=replace(USUAL, absent=absent))
    conference.open(motion)
    for _, name in conference.units():
        if "Dự trữ" not in name:
            conference.cast(motion, name, "yes")
    await conference.run_out(motion)
    body, _ = conference.read_count_minutes()

    assert f"có mặt: 7; phiếu phát ra: {issued}; phiếu thu về: 7" in body
    assert ("phát cả cho đơn vị không có mặt" in body) is (absent is Absent.CAST)


def test_steps_follow_the_programme_and_votes_the_order_of_counting(flat):
    conference = Conference(flat)
    for title in ("Góp quỹ", "Nơi họp"):
        conference.vote_by_hands(title)
    state = conference.end()
    steps = (
        HeldStep(StepKind.ROLL, at(0), number="1"),
        HeldStep(StepKind.OTHER, at(10), "Góp quỹ", number="3.10"),
        HeldStep(StepKind.OTHER, at(20), "Nơi họp", number="3.9"),
        HeldStep(StepKind.AGREEMENT, at(30), number="2"),
    )
    numbers = zip(state.results, ("3.10", "3.9"), strict=True)
    state = replace(
        state,
        roll=replace(state.roll, programme=""),
        proceedings=replace(state.proceedings, steps=steps),
        results=tuple(replace(result, programme_no=number) for result, number in numbers),
    )
    body, annex = split_annex(render_minutes_docx(state, VI))
    agenda, _, votes = body.partition("II. NỘI DUNG")[2].partition("KẾT QUẢ BIỂU QUYẾT")

    assert re.findall(r"\n([\d.]+)\. ", agenda) == ["1", "2", "3", "4"]
    assert re.findall(r"\n([\d.]+)\. ", votes) == ["1", "2"]
    assert agenda.index("giao ước") < agenda.index("Nơi họp") < agenda.index("Góp quỹ")
    assert votes.index("Góp quỹ") < votes.index("Nơi họp")
    assert annex.index("Góp quỹ") < annex.index("Nơi họp") < annex.index("giao ước")


async def test_a_unit_that_voted_for_the_table_is_not_called_unconfirmed(stage):
    year = await Year.play(stage)
    motion = year.add(
        kind=MotionKind.SCORE_TABLE, form=VotingForm.OPEN, title="Thông qua bảng điểm"
    )
    year.open(motion)
    for _, name in year.units():
        year.cast(motion, name, "no" if "Hải quan" in name else "yes")
    await year.run_out(motion)
    supporters = stage.do(lambda s: find_supporters(s, s.get_one(Period, year.period_id)))
    table, proxy = (
        score_table(2),
        Proxy(1, 1, "Lan", EIGHT, get_local_date(EIGHT), "", replacing=False),
    )
    rows = tuple(
        replace(row, unit_id=year.unit(name), proxy=proxy)
        for row, name in zip(table.rows, ("Kho bạc", "Hải quan"), strict=True)
    )
    agreed, against = list_provenance(replace(table, rows=rows, supporters=supporters), VI)

    assert agreed.endswith("nhập thay, nhận ngày 11/11/2026.")
    assert against.endswith("đơn vị chưa xác nhận.")


def test_the_minutes_of_a_bloc_name_no_office_of_a_cluster(flat):
    flat.do(lambda session: setattr(session.get_one(Cluster, 1), "kind", ClusterKind.KHOI))
    conference = Conference(flat)
    conference.vote_by_hands("Thông qua quy chế")
    state = conference.end()
    results = [SimpleNamespace(form=form, are_slips_confirmed=False) for form in VotingForm]
    text = " ".join([*split_annex(render_minutes_docx(state, VI)), *explain_counting(results, VI)])

    assert "Trưởng khối" in text
    assert not re.search("cụm trưởng|cụm phó", text, re.IGNORECASE)
