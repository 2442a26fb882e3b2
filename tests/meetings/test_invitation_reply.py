"""An invited unit: comes, sends a substitute, is excused; what it owes; what it is refused."""

from datetime import UTC, datetime, timedelta

import icalendar
import pytest
from sqlalchemy import event

from handlers.meetings.meeting_letters_view import (
    PAGE,
    shorten_programme,
    split_programme,
    warn_of_day_off,
)
from handlers.toolkit.i18n import translator
from models.meetings.actions import invitation_reply, rollcall
from models.meetings.actions import meeting as calling
from models.meetings.actions.invitation_reply import InvitationAnswer
from models.meetings.queries.meeting import list_cluster_meetings, list_invited_units
from models.meetings.queries.rollcall import load_roll_call
from models.meetings.refusals import (
    AnswerAfterMeeting,
    DelegateNeeded,
    MeetingCancelled,
    MeetingMoved,
    MeetingStarted,
    NotInvited,
)
from models.meetings.rules import PROGRAMME_LIMIT, MeetingField
from models.meetings.tables import Invitee, Meeting, Reply
from models.people.refusals import NotYourCluster
from models.people.tables import Mandate, Role
from models.reminders.duties.meetings import list_duties
from models.schema import list_known_files
from models.scoring.actions.sheets.evidence import NewEvidence
from models.scoring.tables import EvidenceKind
from models.shared.audit import Audit
from models.shared.dates import get_local_date
from models.shared.messaging_tables import Alarm, Letter
from models.shared.refusals import HiddenCharacters, WhyNeeded
from tests.databases import OTHER_CLUSTER
from tests.documents import sample_files as sample
from tests.meetings.meetings import COMES, HEAD, OTHER_HEAD, STARTS, Gathering, living
from tests.remembered import remembered_conversation
from tests.scoring.one_moment_helpers import together

SUBSTITUTE = InvitationAnswer(Reply.SUBSTITUTE, "Nguyễn Văn An", "Phó Giám đốc")
EXCUSED = InvitationAnswer(Reply.EXCUSED, why="đi công tác nước ngoài")
PROOF = NewEvidence(EvidenceKind.PDF, "a" * 64, "uy-quyen.pdf", 10)


@remembered_conversation
async def invited_phone(stage, unit="Kho bạc", **terms):
    """A unit's person who has just got the invitation, and the meeting."""
    phone = await stage.joins(unit)
    meeting = Gathering(stage, **terms)
    await stage.settle()
    return phone, meeting


# -- talks ------------------------------------------------------------------------------------


async def test_one_press_on_the_letter_answers_and_a_second_one_changes_nothing(either_stage):
    phone, meeting = await invited_phone(either_stage)
    letter = phone.card_id
    await phone.tap("Dự họp")

    assert "Đã ghi nhận: Kho bạc Nhà nước tỉnh dự họp" in living(phone)
    assert "Trả lời của đơn vị: dự họp" in living(phone)

    await phone.tap("Dự họp", message_id=letter)

    assert meeting.invitee("Kho bạc").reply is Reply.COMES
    assert len([row for row in either_stage.rows(Audit) if row.verb == "answered"]) == 1


@pytest.mark.telegram  # a page asks for name and title together
async def test_a_substitute_is_named_with_title_and_authorisation(stage):
    head = await stage.head()
    phone, meeting = await invited_phone(stage)
    await phone.tap("Cử người thay")
    await phone.send("Nguyễn Văn An")
    await phone.send("Phó Giám đốc")

    assert "Người dự thay: đồng chí Nguyễn Văn An, Phó Giám đốc" in phone.card

    await phone.send_file("uy-quyen.pdf", sample.pdf())

    assert "Giấy ủy quyền: uy-quyen.pdf" in phone.card
    assert meeting.invitee("Kho bạc").reply is None, "not before it is confirmed"

    await phone.tap("Gửi trả lời")

    assert "dự thay" in phone.card

    await head.tap_data(f"meeting.answers:{meeting.id}")

    assert "1 cử người thay" in living(head)
    assert "Kho bạc Nhà nước · ✅ Cử người thay · cử đồng chí Nguyễn Văn An, Phó" in living(head)

    await head.tap("Kho bạc")
    await head.tap("Tải giấy ủy quyền")

    assert head.files[-1][0] == "uy-quyen.pdf"


@pytest.mark.telegram  # a page asks for name and title together
async def test_hesitating_at_the_substitutes_title_loses_nothing(stage):
    phone, _ = await invited_phone(stage)
    await phone.tap("Cử người thay")
    await phone.send("Nguyễn Văn An")
    await phone.send("khoan, để tôi xem lại đã")
    await phone.tap_data("no.such.button")  # a refusal draws the question again
    await phone.send("Phó Giám đốc")

    assert "Người dự thay: đồng chí Nguyễn Văn An, Phó Giám đốc" in phone.card


@pytest.mark.telegram
async def test_a_chair_names_her_substitute_for_another_meeting(stage):
    head, later = await stage.head(), Gathering(stage)
    await stage.settle()
    await head.send("/start")
    await head.tap_data("chair.begin:1:preparatory")
    await head.tap_data(f"invited.substitute:{later.id}")
    await head.send("Nguyễn Văn An")
    await head.send("Ghi nhầm")  # it could be a request, so the field first tries it

    assert "Về điều hành cuộc họp" in head.buttons
    assert "Nguyễn Văn An" in head.card


async def test_a_substitutes_title_may_be_typed_with_the_name(stage):
    phone, _ = await invited_phone(stage)
    await phone.tap("Cử người thay")
    await phone.send("Nguyễn Văn An, Phó Giám đốc")

    assert "Người dự thay: đồng chí Nguyễn Văn An, Phó Giám đốc" in phone.card


async def test_a_substitute_is_told_and_replaced_only_by_an_answer_that_names_them(stage):
    """The leader picks her officer by a press; later she attends herself, on purpose."""
    officer = await stage.joins("Kho bạc", role=Role.OFFICER)
    leader, meeting = await invited_phone(stage)
    letter = leader.card_id
    await leader.tap("Cử người thay")
    name = meeting.person("Kho bạc", Role.OFFICER)
    await leader.tap(name)
    await leader.tap("Gửi trả lời")
    await stage.settle()

    assert meeting.invitee("Kho bạc").delegate == name
    assert "ĐỒNG CHÍ ĐƯỢC CỬ DỰ HỌP" in officer.texts[-1]
    await officer.tap("Xem giấy mời")
    assert f"cử đồng chí {name}" in living(officer)
    assert "✅ Dự họp" not in officer.buttons

    await leader.tap_data(f"invited.comes:{meeting.id}:1:{meeting.unit('Kho bạc')}", letter)

    assert f"Đơn vị đang cử đồng chí {name}" in living(leader)
    assert meeting.invitee("Kho bạc").reply is Reply.SUBSTITUTE

    await leader.tap("✅ Thủ trưởng dự họp")
    await stage.settle()

    assert meeting.invitee("Kho bạc").reply is Reply.COMES
    assert "ĐỒNG CHÍ KHÔNG PHẢI DỰ HỌP NỮA" in officer.texts[-1]


async def test_another_substitute_is_read_back_with_whom_they_replace(stage):
    officer = await stage.joins("Kho bạc", role=Role.OFFICER)
    leader, meeting = await invited_phone(stage)
    name = meeting.person("Kho bạc", Role.OFFICER)
    meeting.answer("Kho bạc", InvitationAnswer(Reply.SUBSTITUTE, name.upper()))
    await stage.settle()
    assert "ĐỒNG CHÍ ĐƯỢC CỬ DỰ HỌP" in officer.texts[-1]
    await leader.tap("Cử người khác")
    await leader.send("Nguyễn Văn An, Phó Giám đốc")

    assert "Người dự thay: đồng chí Nguyễn Văn An, Phó Giám đốc" in leader.card
    assert f"Đơn vị đang cử đ/c {name.upper()}" in leader.card


@pytest.mark.telegram  # a page asks for name and title together
async def test_an_authorisation_may_follow_the_answer(stage):
    phone, meeting = await invited_phone(stage)
    await phone.tap("Cử người thay")
    await phone.send("Nguyễn Văn An")
    await phone.tap("Bỏ qua chức vụ")
    await phone.tap("Gửi trả lời")
    await phone.send_photo(sample.picture())

    assert "Đã tiếp nhận giấy ủy quyền" in phone.card
    assert meeting.invitee("Kho bạc").authorisation in stage.do(list_known_files)


@pytest.mark.by_page_too
async def test_an_absence_is_excused_with_its_reason_which_the_head_reads(stage):
    head = await stage.head()
    phone, meeting = await invited_phone(stage)
    await head.tap_data(f"meeting.answers:{meeting.id}")
    await phone.tap("Xin vắng")
    await phone.send("bận")

    assert "lý do bằng một vài từ" in phone.card

    await phone.send("đi công tác <nước ngoài>")
    data = phone.data("Gửi trả lời")
    await phone.tap("Gửi trả lời")
    await phone.tap_data(data)

    assert "Lý do: đi công tác <nước ngoài>" in living(phone)
    assert "Kho bạc Nhà nước · Xin vắng · Lý do: đi công tác <nước ngoài>" in living(head), "live"


@pytest.mark.telegram  # a page asks for name and title together
async def test_a_substitute_without_a_name_is_asked_for_again(stage):
    phone, meeting = await invited_phone(stage)
    await phone.tap("Cử người thay")
    await phone.send("-")

    assert "họ và tên người dự họp thay" in phone.card

    await phone.send("Nguyễn Văn An")
    await phone.tap("Bỏ qua chức vụ")
    await phone.tap("Gửi trả lời")

    assert meeting.invitee("Kho bạc").delegate == "Nguyễn Văn An"


async def test_an_answer_from_a_letter_about_another_time_is_asked_for_again(stage):
    phone, meeting = await invited_phone(stage)
    old = phone.card_id
    meeting.change({MeetingField.STARTS: STARTS + timedelta(days=3)})
    await stage.settle()
    await phone.tap("Dự họp", message_id=old)

    assert "Thời gian họp đã thay đổi" in living(phone)
    assert "08:00 ngày 18/12/2026" in living(phone)
    assert meeting.invitee("Kho bạc").reply is None

    await phone.tap("Dự họp")

    assert meeting.invitee("Kho bạc").seen_version == 2


async def test_an_answer_after_the_meeting_is_refused_wherever_it_is_pressed(stage):
    phone, meeting = await invited_phone(stage)
    await phone.tap("Xin vắng")
    letter = phone.posts[-2].id
    stage.clock.advance(STARTS - stage.clock())
    await phone.send("đi công tác nước ngoài")

    assert "đã bắt đầu lúc 08:00 ngày 15/12/2026" in living(phone)

    await phone.tap_data(f"invited.comes:{meeting.id}:1", letter)

    assert "không tiếp nhận trả lời" in living(phone)
    assert meeting.invitee("Kho bạc").reply is None


async def test_the_letter_says_itself_that_the_unit_has_answered(stage):
    phone, meeting = await invited_phone(stage)
    letter = stage.rows(Letter, kind="invitation")[0]
    unit = meeting.unit("Kho bạc")

    assert [key for key, _ in letter.tells] == [f"1/invite:{meeting.id}/{meeting.id}/{unit}"]

    meeting.answer("Kho bạc", role=Role.OFFICER)
    await stage.later(minutes=1)

    assert "Trả lời của đơn vị: dự họp" in phone.chat.posts[letter.message_id].data["text"]


async def test_a_long_programme_is_read_page_by_page_and_stands_whole_in_the_calendar(stage):
    phone, meeting = await invited_phone(stage, called=False)
    programme = "\n".join(f"{number}. Nội dung thảo luận" for number in range(1, 200))
    programme += "x" * (PROGRAMME_LIMIT - len(programme))
    meeting.change(
        {MeetingField.PROGRAMME: programme, MeetingField.MAP: "https://maps.app.goo.gl/abc"}
    )
    meeting.by(calling.call_meeting, meeting.id)
    await stage.settle()

    assert len(phone.text) < 4096
    assert phone.text.count("Nội dung") < 30

    await phone.tap("Toàn bộ chương trình")

    assert "100. Nội dung" in phone.card

    await phone.tap("▶️")

    assert "199. Nội dung" in phone.card

    await phone.tap("Về giấy mời")
    await phone.tap(".ics")
    calendar_event = icalendar.Calendar.from_ical(phone.files[-1][1]).walk("VEVENT")[0]

    assert str(calendar_event["DESCRIPTION"]) == programme
    assert calendar_event["DTSTART"].dt == STARTS


# -- answers ----------------------------------------------------------------------------------


def test_the_last_answer_of_anybody_of_the_unit_counts(flat):
    meeting = Gathering(flat)
    meeting.answer("Kho bạc", SUBSTITUTE)
    meeting.by(invitation_reply.attach_authorisation, meeting.id, PROOF, who="Kho bạc")
    meeting.answer("Kho bạc", EXCUSED, role=Role.OFFICER)
    row = meeting.invitee("Kho bạc")

    assert (row.reply, row.delegate, row.authorisation) == (Reply.EXCUSED, "", "")

    assert meeting.answer("Kho bạc", COMES)
    assert not meeting.answer("Kho bạc", COMES), "the same again changes nothing"
    assert meeting.invitee("Kho bạc").why == ""


def test_an_authorisation_stays_with_the_person_whom_it_names(flat):
    meeting = Gathering(flat)
    meeting.answer("Kho bạc", SUBSTITUTE)
    meeting.by(invitation_reply.attach_authorisation, meeting.id, PROOF, who="Kho bạc")
    meeting.answer("Kho bạc", InvitationAnswer(Reply.SUBSTITUTE, "Nguyễn Văn An", "Giám đốc"))

    assert meeting.invitee("Kho bạc").authorisation == PROOF.sha256

    meeting.answer("Kho bạc", InvitationAnswer(Reply.SUBSTITUTE, "Lê Thị Bình"))

    assert meeting.invitee("Kho bạc").authorisation == ""


@pytest.mark.parametrize(
    ("given", "refusal"),
    [
        (InvitationAnswer(Reply.SUBSTITUTE), DelegateNeeded),
        (InvitationAnswer(Reply.SUBSTITUTE, " . "), DelegateNeeded),
        (InvitationAnswer(Reply.SUBSTITUTE, "Nguyễn Văn An", "Phó\nGiám đốc"), HiddenCharacters),
        (InvitationAnswer(Reply.EXCUSED), WhyNeeded),
        (InvitationAnswer(Reply.EXCUSED, why=" … "), WhyNeeded),
    ],
    ids=["no name", "a dot", "two lines", "no reason", "dots"],
)
def test_an_answer_that_says_too_little_is_refused(flat, given, refusal):
    meeting = Gathering(flat)
    with pytest.raises(refusal):
        meeting.answer("Kho bạc", given)

    assert meeting.invitee("Kho bạc").reply is None


def test_an_authorisation_without_a_substitute_is_refused(flat):
    meeting = Gathering(flat)
    meeting.answer("Kho bạc")
    with pytest.raises(DelegateNeeded):
        meeting.by(invitation_reply.attach_authorisation, meeting.id, PROOF, who="Kho bạc")


def test_a_unit_that_is_not_invited_cannot_answer(flat):
    meeting = Gathering(flat, called=False)
    meeting.by(calling.set_invited_units, meeting.id, [meeting.unit("Kho bạc")])
    meeting.by(calling.call_meeting, meeting.id)
    with pytest.raises(NotInvited):
        meeting.answer("Cục Hải quan")
    other = Gathering(flat, cluster=OTHER_CLUSTER, head=OTHER_HEAD)
    with pytest.raises(NotYourCluster):
        other.by(invitation_reply.answer_invitation, meeting.id, COMES, 1)


def test_answers_are_taken_until_the_meeting_begins_and_not_after(flat):
    meeting = Gathering(flat)
    flat.clock.advance(STARTS - flat.clock() - timedelta(seconds=1))

    assert meeting.answer("Kho bạc")

    flat.clock.advance(timedelta(seconds=1))
    with pytest.raises(AnswerAfterMeeting):
        meeting.answer("Kho bạc", EXCUSED)


def test_a_cancelled_meeting_takes_no_answers(flat):
    meeting = Gathering(flat)
    meeting.by(calling.cancel_meeting, meeting.id, "trùng lịch họp")
    with pytest.raises(MeetingCancelled):
        meeting.answer("Kho bạc")


def test_an_answer_beside_a_cancellation_waits_and_is_refused(pg_flat):
    meeting = Gathering(pg_flat)
    now = pg_flat.clock()

    def cancel(session):
        calling.cancel_meeting(
            session, meeting.actor(session, HEAD), meeting.id, "trùng lịch họp", now
        )

    def answer(session):
        invitation_reply.answer_invitation(
            session, meeting.actor(session, "Kho bạc"), meeting.id, COMES, 1, now
        )

    assert isinstance(together(pg_flat, cancel, answer), MeetingCancelled)


def test_two_of_a_unit_who_answer_at_one_moment_leave_the_later_answer(pg_flat):
    meeting = Gathering(pg_flat)
    now = pg_flat.clock()

    def answer(given, role):
        def work(session):
            me = meeting.actor(session, "Kho bạc", role)
            return invitation_reply.answer_invitation(session, me, meeting.id, given, 1, now)

        return work

    assert together(pg_flat, answer(COMES, Role.LEADER), answer(EXCUSED, Role.OFFICER))
    assert meeting.invitee("Kho bạc").reply is Reply.EXCUSED
    assert len([row for row in pg_flat.rows(Audit) if row.verb == "answered"]) == 2


def test_an_answer_is_given_to_the_time_that_was_on_screen(flat):
    meeting = Gathering(flat)
    meeting.change({MeetingField.PLACE: "B"})

    assert meeting.answer("Kho bạc", version=1), "only the place has changed"

    meeting.change({MeetingField.STARTS: STARTS + timedelta(days=1)})
    with pytest.raises(MeetingMoved):
        meeting.answer("Kho bạc", version=2)


def test_a_person_who_speaks_in_two_clusters_answers_for_the_unit_of_that_meeting(flat):
    here = Gathering(flat)
    there = Gathering(flat, cluster=OTHER_CLUSTER, head=OTHER_HEAD)

    there_id, cluster_id = there.unit("Sở Tư pháp"), there.cluster_id

    def second_seat(session):
        me = here.actor(session, "Kho bạc")
        terms = {"role": Role.SUBSTITUTE, "from_on": get_local_date(flat.clock())}
        session.add(
            Mandate(person_id=me.person_id, cluster_id=cluster_id, unit_id=there_id, **terms)
        )

    flat.do(second_seat)
    there.by(
        invitation_reply.answer_invitation,
        there.id,
        EXCUSED,
        1,
        who="Sở Tư pháp",
        role=Role.SUBSTITUTE,
    )
    here.by(invitation_reply.answer_invitation, here.id, COMES, 1, who="Kho bạc")

    answered = {row.unit_id: row.reply for row in flat.rows(Invitee) if row.reply}
    assert answered == {there_id: Reply.EXCUSED, here.unit("Kho bạc"): Reply.COMES}


@pytest.mark.telegram  # a page asks for name and title together
async def test_a_representative_of_two_units_answers_for_the_one_on_the_letter(stage):
    phone = await stage.joins("Kho bạc")
    meeting = Gathering(stage, called=False)
    meeting.also_speaks("Kho bạc", "Cục Hải quan")
    meeting.by(calling.call_meeting, meeting.id)
    await stage.settle()
    letter = next(post.id for post in phone.from_bot if "gửi: Cục Hải quan" in post.data["text"])
    await phone.tap("Cử người thay", message_id=letter)
    await phone.send("Nguyễn Văn An")
    await phone.tap("Bỏ qua chức vụ")
    await phone.tap("Gửi trả lời")
    await phone.send_file("uy-quyen.pdf", sample.pdf())

    assert meeting.invitee("Cục Hải quan").authorisation_name == "uy-quyen.pdf"
    assert meeting.invitee("Kho bạc").reply is None


async def test_a_letter_about_a_unit_for_which_somebody_speaks_no_more_is_dropped(stage):
    phone = await stage.joins("Kho bạc")
    meeting = Gathering(stage, called=False)
    mandate = meeting.also_speaks("Kho bạc", "Cục Hải quan")
    meeting.by(calling.call_meeting, meeting.id)
    stage.do(lambda session: session.delete(session.get(Mandate, mandate)))
    await stage.settle()

    assert "Kính gửi: Kho bạc" in phone.text
    assert not any("Kính gửi: Cục Hải quan" in text for text in phone.texts)


async def test_a_meeting_that_was_ended_before_its_hour_asks_for_no_answers(stage):
    unit = await stage.joins("Kho bạc")
    meeting = Gathering(stage)
    stage.clock.advance(STARTS - timedelta(minutes=50) - stage.clock())
    meeting.by(rollcall.end_meeting, meeting.id)
    with pytest.raises(MeetingStarted):
        meeting.by(calling.remind_units, meeting.id)
    await stage.settle()
    await unit.tap_data(f"invited.show:{meeting.id}")

    assert "GIẤY MỜI" not in unit.card
    assert "✅ Dự họp" not in unit.buttons


def test_a_unit_that_has_left_the_cluster_is_asked_and_counted_no_more(flat):
    meeting = Gathering(flat)
    cluster_id = meeting.cluster_id
    unit = meeting.leaves("Kho bạc", get_local_date(flat.clock()))

    assert ("meeting", unit) in meeting.owed(), "on its last day it still belongs"

    flat.clock.advance(timedelta(days=1))

    def seen(session):
        today, row = get_local_date(flat.clock()), session.get(Meeting, meeting.id)
        roll_call = load_roll_call(session, meeting.actor(session, HEAD), meeting.id, today)
        listed = list_cluster_meetings(session, cluster_id, flat.clock(), runs=True)
        return (
            len(list_invited_units(session, row, today)),
            roll_call.quorum.units,
            listed[0].invited,
        )

    assert ("meeting", unit) not in meeting.owed()
    assert flat.do(seen) == (7, 7, 7)


# -- what is owed -----------------------------------------------------------------------------


def test_an_invited_unit_is_to_attend_unless_it_has_asked_to_be_excused(flat):
    meeting = Gathering(flat, called=False)
    units = [meeting.unit(name) for name in ("Kho bạc", "Cục Hải quan", "Bảo hiểm")]
    meeting.by(calling.set_invited_units, meeting.id, units)

    assert not meeting.owed()

    meeting.by(calling.call_meeting, meeting.id)
    treasury, customs, insurance = units

    assert meeting.owed() == {("meeting", unit) for unit in units}

    meeting.answer("Kho bạc")
    meeting.answer("Cục Hải quan", SUBSTITUTE)
    meeting.answer("Bảo hiểm", EXCUSED)

    assert meeting.owed() == {("meeting", treasury), ("meeting", customs)}

    meeting.change({MeetingField.PLACE: "B"})

    assert meeting.owed() == {("meeting", treasury), ("meeting", customs)}

    meeting.change({MeetingField.STARTS: STARTS + timedelta(days=1)})

    assert meeting.owed() == {("meeting", unit) for unit in units}

    meeting.answer("Bảo hiểm", EXCUSED)

    assert ("meeting", insurance) not in meeting.owed(), "the same answer, for the new time"

    flat.clock.advance(STARTS + timedelta(days=1) - flat.clock())

    assert not meeting.owed()


async def test_a_person_who_has_just_been_invited_is_not_reminded_the_same_morning(stage):
    officer = await stage.joins("Kho bạc", Role.OFFICER)
    Gathering(stage, starts_at=datetime(2026, 11, 16, 1, tzinfo=UTC))
    await stage.settle()
    told = len(officer.texts)
    await stage.later(minutes=40)

    assert len(officer.texts) == told

    await stage.later(days=4)

    assert "Kính nhắc: Dự họp" in officer.text


def test_duties_name_the_deadline_the_meeting_and_what_opens_it(flat):
    meeting = Gathering(flat)
    duty = flat.do(lambda s: list_duties(s, [meeting.cluster_id], flat.clock()))[0]

    assert (duty.thing, duty.ref) == (f"meeting:{meeting.id}", str(meeting.id))
    assert (duty.due_at, duty.until) == (STARTS, STARTS)
    assert duty.about == {"title": meeting.row.title, "starts": STARTS.isoformat(), "place": ""}


def test_many_clusters_are_looked_at_in_one_statement(flat):
    meeting = Gathering(flat)
    Gathering(flat, cluster=OTHER_CLUSTER, head=OTHER_HEAD)
    seen = []
    event.listen(flat.database.engine, "before_cursor_execute", lambda *args: seen.append(args[2]))
    duties = flat.do(lambda s: list_duties(s, range(1, 101), flat.clock()))

    assert len([statement for statement in seen if statement.lstrip().startswith("SELECT")]) == 1
    assert len({duty.cluster_id for duty in duties}) == 2
    assert not flat.do(lambda s: list_duties(s, [meeting.cluster_id + 50], flat.clock()))


def test_an_answer_wakes_the_reminders(flat):
    meeting = Gathering(flat)
    meeting_cluster = meeting.cluster_id
    flat.do(lambda s: setattr(s.get(Alarm, meeting_cluster), "at", STARTS))
    meeting.answer("Kho bạc")

    assert flat.rows(Alarm)[0].at == flat.clock()


# -- words ------------------------------------------------------------------------------------


@pytest.mark.parametrize(
    "programme",
    ["", "ngắn", "x" * 5000, "abc " * 1250, "\n".join(["dòng"] * 1000)],
    ids=["empty", "short", "one word", "words", "lines"],
)
def test_pages_hold_the_whole_programme(programme):
    pages = split_programme(programme)

    assert "".join(pages).replace("\n", "") == programme.replace("\n", "")
    assert all(len(page) <= PAGE for page in pages)
    assert len(shorten_programme(programme)) <= 601


def test_a_meeting_on_the_second_day_of_tet_is_warned_of():
    t = translator("vi")
    second = datetime(2027, 2, 7, 1, tzinfo=UTC)

    assert "Mùng hai Tết" in warn_of_day_off(second, t)
    assert "cuối tuần" in warn_of_day_off(datetime(2026, 12, 13, 1, tzinfo=UTC), t)
    assert not warn_of_day_off(STARTS, t)


def test_checking_in_answers_the_invitation_unless_the_meeting_is_postponed(flat):
    meeting = Gathering(flat)
    unit = meeting.unit("Kho bạc")

    def list_unanswered():
        duties = flat.do(lambda s: list_duties(s, [meeting.cluster_id], flat.clock()))
        return [duty.unit_id for duty in duties if duty.missing_reply]

    flat.clock.advance(STARTS - timedelta(minutes=30) - flat.clock())
    meeting.by(rollcall.open_roll, meeting.id, None)
    meeting.by(rollcall.check_in, meeting.id, unit, 0, who="Kho bạc")
    assert unit not in list_unanswered()

    meeting.change({MeetingField.STARTS: STARTS + timedelta(days=7)})

    assert unit in list_unanswered()
