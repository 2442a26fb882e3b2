"""Calls that were written for 0.3.0 give right results, and their forms of 0.4.0 still do."""

from dataclasses import replace
from datetime import date, timedelta

import pytest
from markupsafe import Markup

from bot.page.rendering.tab_view import Bubble, Download, View
from handlers.criteria import outline_view
from handlers.dossier import dossier, dossier_files, dossier_view
from handlers.home import draft_kinds, feature_switches
from handlers.honours import honours_view
from handlers.i18n import Translator, translator
from handlers.layout import Layout
from handlers.pledges import agreement
from handlers.routing_tables import ACTS, ANSWERS, ROUTES
from handlers.screen import Screen, button
from handlers.turn import Turn
from handlers.voting.conference.chair_view import load_meeting_step
from handlers.voting.open_votes import progress_view, voter_invitations
from handlers.voting.outcome import tellers_view
from models.dossier.queries.dossier import dossier_state
from models.dossier.rules.dossier import PaperKind
from models.honours.queries.honour_plan import load_plan
from models.honours.tables import HonourProposal, HonourQuota
from models.people.access import find_actor, load_actor
from models.people.actions.channels import notification_addresses, zalo_group
from models.people.queries.features import load_features
from models.people.rules.features import Feature
from models.people.tables import AddressKind, NotificationAddress
from models.reminders.actions import absence
from models.shared.dates import local_date
from models.shared.refusals import UnknownButton
from models.voting.actions import open_votes as open_vote_actions
from models.voting.actions import score_table_votes
from models.voting.queries import motion as motion_queries
from models.voting.queries.open_votes import load_vote_board
from models.voting.queries.tellers import load_written_opinions
from models.voting.rules.conference import StepKind
from models.voting.rules.motion import Absent, MotionKind, VotingForm
from models.voting.tables import Motion, MotionState
from models.year.queries.calendar_rows import load_records
from tests.home.walking import list_buttons
from tests.honours.honours_helpers import FLAG, PROVINCE, TWO, Honours
from tests.pledges.agreement_helpers import put_up
from tests.scoring.period_changes.steps import november
from tests.scoring.way import PeriodDriver
from tests.voting.room import Room
from tests.voting.sessions import USUAL, SessionDriver

T = translator("vi")


@pytest.fixture
async def as_head(stage):
    """Return a function that runs `work(turn)` in one transaction, as a script of the head does."""
    user_id = (await stage.head()).user_id

    def run(work, *args, **fields):
        def in_transaction(session):
            now, words = stage.clock(), tuple(map(str, args))
            me = find_actor(session, user_id, local_date(now))
            turn = Turn(session, now, T, stage.rng, "bot", user_id, person=me, args=words)
            return work(replace(turn, **fields))

        return stage.do(in_transaction)

    return run


def read_dossier(turn):
    return dossier_state(turn.session, turn.me, 1, 2026, turn.now)


def list_routes(screen):
    return [choice.to for choice in list_buttons(screen)]


def answer(as_head, screen, text):
    name, *args = screen.asks.split(":")
    return as_head(ANSWERS[name], *args, text=text)


def press(as_head, screen, name):
    (route,) = [route for route in list_routes(screen) if route.startswith(f"{name}:")]
    return as_head(ACTS[name], *route.split(":")[1:], kept=screen.kept)


async def test_an_unsent_dossier_is_drawn_from_its_state(stage, as_head):
    Honours(stage, TWO).all_voted()
    state, propose = as_head(read_dossier), button("Đề nghị", "honours.making", 1, 2026)

    screen = dossier_view.show(found=state, t=T, propose=propose)
    paper = dossier_view.paper(state, state.paper(PaperKind.SCORES), T)

    states = {entry.to: entry.status.label for entry in screen.layout.entries}
    assert states["dossier.paper:1:2026:scores"] == "Đã có dự thảo"
    assert states["dossier.paper:1:2026:minutes"] == "Chưa xong"
    assert {propose.to, "dossier.zip:1:2026", "honours.sending:1:2026"} < set(list_routes(screen))
    assert len(list_routes(dossier_view.show(replace(state, may_run=False), T))) == 1
    assert "Bảng tổng hợp điểm" in paper.text
    assert list_routes(paper) == ["dossier.draft:1:2026:scores", "dossier.show:1:2026"]
    assert paper.takes == "dossier.file:1:2026:scores"
    assert as_head(dossier.correct, 1, 2026).route == "dossier.show:1:2026"


async def test_a_dossier_is_sent_received_and_corrected_by_the_old_screens(stage, as_head):
    honours = Honours(stage, TWO).all_voted()
    state, day = as_head(read_dossier), date(2026, 11, 8)
    assert "honours.sent:1:2026" in list_routes(
        honours_view.sending(honours.year(), None, state, T)
    )
    sending = honours_view.sending(found=honours.year(), day=day, papers=state, t=T)
    assert "Kho bạc" in sending.text
    assert "Biên bản họp bình xét · ⏳ Chưa xong" in sending.text

    press(as_head, sending, "honours.sent")
    answer(as_head, dossier_view.receipt(found=as_head(read_dossier), t=T), "125/BN, 09/11/2026")
    state = as_head(read_dossier)
    assert (state.sent_on, state.receipt_no) == (day, "125/BN")
    assert "125/BN" in dossier_view.show(state, T).text
    for route, is_offered in (("handover.show", True), ("honours.making", False)):
        way = button("Tiếp", route, 1, 2026)
        assert (way.to in list_routes(dossier_view.show(state, T, way))) is is_offered

    today = as_head(ROUTES["dossier.correct"], 1, 2026)
    assert as_head(dossier.correct, 1, 2026) == today
    assert as_head(lambda turn: dossier.correct(turn, 1, 2026)) == today
    assert "dossier.correct:1:2026:1" in list_routes(dossier_view.correction(state, T))
    press(as_head, dossier_view.confirm_correction(state, T), "dossier.corrected")
    assert [edition.number for edition in as_head(read_dossier).editions] == [1, 2]


async def test_a_snapshot_without_details_drafts_every_paper(stage, as_head):
    Honours(stage, TWO).all_voted()

    def draft(turn):
        today = dossier_files.take_snapshot(turn, read_dossier(turn), turn.today)
        old = dossier_files.DossierSnapshot(
            today.dossier, today.at, today.dated, today.issuer, today.report, table=today.table
        )
        assert old.head("TTr") == today.head("TTr")
        return [[file.name for file in dossier_files.draft_all(turn, x)] for x in (old, today)]

    old_names, names = as_head(draft)

    assert old_names == names
    assert "01_to-trinh_cum-thi-dua-so-10_2026.docx" in old_names


async def test_the_old_names_of_views_take_the_arguments_of_0_4_0(stage, as_head):
    honours, day = Honours(stage, TWO).all_voted().year(), date(2026, 11, 9)
    state, plan = as_head(read_dossier), stage.do(lambda session: load_plan(session, 1, 2026))
    progress = as_head(
        lambda turn: dossier_files.check_dossier(
            turn, dossier_files.take_snapshot(turn, state, day)
        )
    )
    honour = plan.ground.table.honours[0]

    screens = [
        dossier_view.show(dossier=state, t=T, handover=None),
        dossier_view.paper(progress, PaperKind.SCORES, day, T),
        dossier_view.receipt(dossier=state, t=T),
        dossier_view.correction(progress, T, day),
        dossier_view.confirm_correction(progress, T),
        honours_view.sending(progress, None, "", T),
        honours_view.show(honours, 0, T),
        honours_view.one(honours, 0, T),
        honours_view.making(plan, T),
        honours_view.quota(plan, honour, T),
        honours_view.quota_source(plan, honour, T),
    ]

    assert [screen.route.replace(":1:2026", "") for screen in screens] == [
        *("dossier.show", "dossier.paper:scores", "dossier.receipt", "dossier.correct"),
        *("dossier.correct:1", "honours.sending", "honours.show:0", "honours.show:0"),
        *("honours.making", f"honours.quota:{FLAG}", f"honours.quota:{FLAG}"),
    ]


async def test_honours_are_listed_and_proposed_by_the_old_screens(stage, as_head):
    honours = Honours(stage, TWO).all_voted()
    stage.do(lambda session: session.delete(session.get(HonourProposal, 1)))
    year, unit_id = honours.year(), honours.unit("Cục Thuế")

    assert list_routes(honours_view.show(year, T))[0] == "honours.making:1:2026"
    assert "honours.making:1:2026" not in list_routes(honours_view.show(honours.year("Kho bạc"), T))
    flag = honours_view.one(year, year.honour(FLAG), T)
    assert f"honours.pick:1:2026:{FLAG}:{unit_id}" in list_routes(flag)
    assert "0/1" in flag.text
    province = honours_view.one(found=year, card=year.honour(PROVINCE), t=T)
    assert f"honours.proposal:{honours.proposal('Kho bạc').id}" in list_routes(province)

    making = honours_view.making(year, T)
    assert "Cục Thuế" in making.text
    press(as_head, making, "honours.made")
    assert honours.proposal("Cục Thuế").code == FLAG


async def test_a_quota_is_set_by_the_old_questions(stage, as_head):
    year = Honours(stage, TWO).year()

    answer(as_head, honours_view.quota(year, year.honour(FLAG), T), "2")
    answer(as_head, honours_view.quota_source(year, year.honour(PROVINCE), 3, T), "Kế hoạch 12")

    quotas = {(row.code, row.count, row.source) for row in stage.rows(HonourQuota)}
    assert quotas == {(FLAG, 2, ""), (PROVINCE, 3, "Kế hoạch 12")}


async def test_the_number_after_the_session_is_the_unit_to_invite(stage, as_head):
    room = Room(stage)
    room.add(MotionKind.DOCUMENT, VotingForm.SECRET)
    unit_id = room.unit("Kho bạc")

    screens = [
        as_head(lambda turn: voter_invitations.invite(turn, room.id, unit_id)),
        as_head(lambda turn: voter_invitations.invite(turn, room.id, 0, unit_id)),
        as_head(voter_invitations.invite, room.id, 0, unit_id),
    ]

    assert [[file.name for file in screen.files] for screen in screens] == [["ma-qr.png"]] * 3
    assert ["Kho bạc" in screen.files[0].caption for screen in screens] == [True] * 3
    assert (
        as_head(lambda turn: voter_invitations.invite(turn, room.id)).files[0].name
        == "phieu-moi.pdf"
    )


async def test_a_vote_is_cancelled_by_the_old_confirmation(stage, as_head):
    motion_id = Honours(stage, TWO).votes("Kho bạc", PROVINCE, yes=0, cast=0)
    board = as_head(lambda turn: load_vote_board(turn.session, turn.me, motion_id, turn.now))

    screen = progress_view.confirm_void(board, "Mở nhầm nội dung", T)
    press(as_head, screen, "voting.void")

    assert "Lý do: Mở nhầm nội dung" in screen.text
    assert [motion.state for motion in stage.rows(Motion)] == [MotionState.VOID]


async def test_the_votes_of_the_table_are_opened_in_its_own_step(stage, as_head):
    stage.open_period()
    meeting_id = Room(stage).meeting.id

    context = as_head(lambda turn: load_meeting_step(turn, meeting_id, StepKind.TABLE))

    assert context.voting_step.kind is StepKind.TABLE


async def test_a_written_opinion_is_drafted_with_the_old_entry(stage, as_head):
    room = Room(stage, "Hải quan")
    motion_id = room.add(
        MotionKind.DOCUMENT, VotingForm.OPEN, terms=replace(USUAL, absent=Absent.WRITTEN)
    )
    Honours.everybody_joins(room)
    room.open()
    state = as_head(lambda turn: load_written_opinions(turn.session, turn.me, motion_id, turn.now))
    (unit,) = state.waiting
    entry = tellers_view.Entry(motion_id, unit.unit_id, ("yes",), file=("a", "a.pdf", "pdf", 1))

    screen = tellers_view.filling(state, unit, entry, 0, T)

    assert tellers_view.is_complete(state, entry)
    assert not tellers_view.is_complete(state, replace(entry, marks=()))
    assert f"tellers.heard:{motion_id}:{unit.unit_id}" in list_routes(screen)
    assert tellers_view.read_entry(screen.kept, motion_id, unit.unit_id) == entry


async def test_a_feature_is_named_by_its_code(stage, as_head):
    def is_on():
        return Feature.MOVEMENTS in stage.do(lambda session: load_features(session, 1))

    code = Feature.MOVEMENTS.value
    today = as_head(ROUTES["features.show"], 1, code)
    assert (
        as_head(lambda turn: feature_switches.show_feature(turn, cluster_id=1, code=code)) == today
    )
    assert (
        as_head(lambda turn: feature_switches.show_feature(turn, 1, feature=Feature(code))) == today
    )
    assert as_head(feature_switches.show_feature, 1, code) == today

    as_head(lambda turn: feature_switches.switch(turn, 1, code=code, wanted=0))
    assert not is_on()
    as_head(feature_switches.switch, 1, code, 1)
    assert is_on()
    with pytest.raises(UnknownButton):
        as_head(lambda turn: feature_switches.switch(turn, 1, "unknown", 1))


async def test_the_agreement_is_sent_in_the_named_form(stage, as_head):
    await put_up(stage)

    word = as_head(lambda turn: agreement.paper(turn, agreement_id=1, form="docx"))
    pdf = as_head(agreement.paper, 1, "pdf")

    assert [screen.files[0].name.rpartition(".")[2] for screen in (word, pdf)] == ["docx", "pdf"]


def test_a_finished_screen_is_made_to_ask_for_a_text():
    screen, asked = Screen(Markup("Mục 1"), asks="a.b:1"), Markup("Tên mới?")

    in_chat = outline_view.ask_to_rewrite(screen, asked, "A & B", by_page=False)
    on_page = outline_view.ask_to_rewrite(screen, asked, "A & B", by_page=True)
    of_layout = outline_view.ask_to_rewrite(
        Layout("Mục 1", question=asked), (), "A & B", route="", asks="a.b:1", by_page=True
    )

    assert in_chat.text == "Mục 1\n\n<code>A &amp; B</code>\n\n<b>Tên mới?</b>"
    assert [(field.title, field.value) for field in on_page.fields] == [("Tên mới?", "A & B")]
    assert (on_page.text, on_page.fills) == ("Mục 1", "a.b:1")
    assert of_layout.fields == on_page.fields


def test_a_translator_takes_a_dictionary_of_messages():
    messages = {"Hello %(name)s": ["Chào %(name)s"], "%(count)s unit": ["%(count)s đơn vị"]}
    t, english = Translator("vi", _messages=messages), Translator("en", {})

    assert t("Hello %(name)s", name="<Lan>") == "Chào &lt;Lan&gt;"
    assert t.n("%(count)s unit", "%(count)s units", 2) == "2 đơn vị"
    assert english("Hello %(name)s", name="Lan") == "Hello Lan"
    assert [english.n("one", "many", count) for count in (1, 2)] == ["one", "many"]


def test_a_kind_of_draft_names_the_handler_that_opens_it():
    old = draft_kinds.DraftKind(print, {"note"}, 1, ("note.send",))

    assert old == draft_kinds.DraftKind({"note"}, 1, ("note.send",))
    assert old.show is print
    assert draft_kinds.KINDS["practice.new"].show is ROUTES["practice.new"]


def test_a_view_takes_its_arguments_in_the_order_of_either_release():
    start = ({}, "a.b", {}, "", "", "", "", "", False, False, (), ())
    files, folded = [Download("/a", "a.pdf", 1, False, "")], [Bubble("Chào", True)]
    view = View(*start, files=files, secrets=["code"], toast="done")

    assert View(*start, files, ["code"], "done") == view
    assert View(*start, (), files, ["code"], "done") == view
    assert View(*start, (), (), ["code"]).secrets == ["code"]
    assert View(*start, (), files=files).files == files
    assert View(*start, folded).folded_bubbles == folded


def test_a_script_ends_the_personal_codes_in_a_text(flat):
    def make_code(session):
        me = load_actor(session, 1, local_date(flat.clock()))
        return notification_addresses.code_for_zalo(
            session, me, AddressKind.ZALO_BOT, flat.clock(), flat.rng
        )

    code = flat.do(make_code)
    flat.do(lambda session: zalo_group.end_personal_codes(session, "mã ABCD-EFGH"))

    assert flat.rows(NotificationAddress)[0].code_hash

    flat.do(lambda session: zalo_group.end_personal_codes(session, f"mã {code}"))

    assert flat.rows(NotificationAddress)[0].code_hash == ""


async def test_a_script_finds_the_units_whose_leader_has_joined(stage):
    user_id = (await stage.joins("Kho bạc")).user_id
    today = local_date(stage.clock())

    units = stage.do(lambda session: motion_queries.find_units_with_voters(session, 1, today))

    assert units == {stage.do(lambda session: find_actor(session, user_id, today)).seat.unit_id}


async def test_a_script_redraws_a_card_through_the_dispatcher(stage):
    chat_id = (await stage.joins("Kho bạc")).user_id
    dispatcher, now = stage.app.dispatcher, stage.clock()

    delivery = stage.do(lambda session: dispatcher.redraw(session, chat_id, now, below=True))

    assert delivery.chat_id == chat_id


async def test_a_script_makes_up_for_an_absence_and_stops_restored_votes(stage):
    sitting = SessionDriver(stage)
    motion = sitting.add()
    sitting.open(motion, minutes=15)
    since = stage.clock()
    now = since + timedelta(hours=1)

    stage.do(lambda session: absence.make_up_for_absence(session, since, now))
    stage.do(lambda session: open_vote_actions.extend_interrupted_votes(session, since, now))

    assert sitting.motion(motion).closes_at == now + timedelta(minutes=16)
    assert stage.do(lambda session: open_vote_actions.stop_restored_secret_votes(session, now)) == 1


async def test_a_script_tells_the_upkeep_whether_telegram_answers(stage):
    upkeep = stage.app.upkeep
    await upkeep.beat()
    upkeep.unheard()
    assert upkeep.is_telegram_silent()

    upkeep.heard()
    assert not upkeep.is_telegram_silent()


def test_a_script_presents_a_table_although_a_sheet_is_still_in_time(flat):
    way = PeriodDriver(flat)
    way.submit_all(but=(1,))
    args = (way.period_id, november(12, 16), flat.clock())
    flat.do(lambda session: score_table_votes.present_table(session, way.head(session), *args))

    assert flat.period().stage.is_open


def test_a_script_reads_whether_a_table_was_put_to_the_vote(flat):
    way = PeriodDriver(flat)
    way.submit_all()
    way.close()
    way.open()
    votes = SessionDriver(flat)
    votes.open(votes.add(MotionKind.SCORE_TABLE, VotingForm.OPEN, subject={"period": 1}))
    records = flat.do(lambda session: load_records(session, [1], [2026], local_date(flat.clock())))

    assert [row.is_voted for row in records.periods] == [True]
