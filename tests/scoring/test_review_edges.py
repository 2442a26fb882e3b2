"""The edges of appraisal and review: what never comes back, what counts nothing, two seats."""

from dataclasses import replace
from datetime import timedelta
from decimal import Decimal

import pytest

from bot.files.import_export import import_criteria
from models.criteria.rules.answers import Answer, serialize_answer
from models.criteria.rules.settings import Layer
from models.scoring.access import load_own_sheet
from models.scoring.actions import appraisal as appraisal_act
from models.scoring.actions import explanations
from models.scoring.actions import period as period_act
from models.scoring.actions import stage_changes as stage_act
from models.scoring.actions.score_table import review
from models.scoring.actions.sheets import evidence as evidence_act
from models.scoring.actions.sheets import submission
from models.scoring.actions.sheets.evidence import NewEvidence
from models.scoring.queries.appraisal import load_appraisal
from models.scoring.queries.score_table.scores import gather_scores
from models.scoring.refusals import LeftOut, OtherOfficeNeeded, SheetNotHandedIn, SheetsAwaited
from models.scoring.rules.stages import Stage
from models.scoring.tables import Agreed, Appraisal, Entry, EvidenceKind, Period, Sheet
from models.shared.dates import compute_day_end, get_local_date
from tests.authorization.cast import make_criteria
from tests.databases import CLUSTER
from tests.scoring.way import PeriodDriver

WHY = "theo biên bản kiểm tra của khối"
LEADER = "I.1.2"
BEST = {2: {LEADER: Answer(Decimal(140), Decimal(100))}}


def sheet_at(session, way, place):
    return way.sheets(session)[place]


def actor_at(session, way, place):
    return way.actors(session)[sheet_at(session, way, place).unit_id]


def returned(stage, way, place):
    """Sent back, to come again today."""

    def work(session):
        due = compute_day_end(get_local_date(stage.clock()))
        sheet = sheet_at(session, way, place)
        period_act.return_sheet(session, way.head(session), sheet.id, WHY, due, stage.clock())

    stage.do(work)


def in_appraisal(stage, answers=None, **how):
    way = PeriodDriver(stage)
    way.submit_all(answers or {}, **how)
    way.close()
    return way


def under_review(stage, answers=None):
    way = in_appraisal(stage, answers)
    way.appraise_all()
    way.open()
    return way


# -- a returned sheet that never comes back -------------------------------------------------------


async def test_a_returned_sheet_that_never_comes_back_does_not_hold_up_the_table(stage):
    way = in_appraisal(stage, BEST)
    returned(stage, way, 2)
    way.appraise_all()

    with pytest.raises(SheetsAwaited):
        way.open()

    stage.clock.advance(timedelta(days=40))
    way.open()

    assert stage.period().stage is Stage.REVIEW


async def test_a_sheet_that_never_came_back_is_compared_as_last_submitted(stage):
    way = in_appraisal(stage, BEST)
    before = stage.do(lambda s: sheet_at(s, way, 1).computed[LEADER])
    returned(stage, way, 2)
    stage.clock.advance(timedelta(days=40))
    way.open()

    assert before == "37.50"
    assert stage.do(lambda s: sheet_at(s, way, 1).computed[LEADER]) == before
    assert stage.do(lambda s: sheet_at(s, way, 2).computed[LEADER]) == "60.00"


async def test_an_explanation_of_a_sheet_that_never_comes_back_needs_no_answer(stage):
    way = in_appraisal(stage)
    way.appraise_all({1: {"I.1.1": ("80", WHY)}})

    def explains(session):
        me, sheet = actor_at(session, way, 1), sheet_at(session, way, 1)
        explanations.explain_item(session, me, sheet.id, "I.1.1", WHY, stage.clock())

    stage.do(explains)
    returned(stage, way, 1)
    stage.clock.advance(timedelta(days=40))
    way.open()

    assert stage.period().stage is Stage.REVIEW


@pytest.mark.in_ci
async def test_the_appraiser_looks_again_when_proof_comes_with_the_returned_sheet(stage):
    way = in_appraisal(stage)
    way.appraise_all()
    stage.clock.advance(timedelta(minutes=5))
    returned(stage, way, 1)
    stage.clock.advance(timedelta(minutes=5))

    def proves(session):
        me, sheet = actor_at(session, way, 1), sheet_at(session, way, 1)
        given = NewEvidence(EvidenceKind.PDF, "a" * 64, "qd.pdf", 10)
        evidence_act.attach_file(session, me, sheet.id, "I.1.1", given, "", stage.clock())

    stage.do(proves)

    def comes_back(session):
        me, sheet = actor_at(session, way, 1), sheet_at(session, way, 1)
        submission.submit_sheet(session, me, sheet.id, stage.clock())

    stage.do(comes_back)

    def amended(session):
        sheet = sheet_at(session, way, 1)
        seen = load_appraisal(session, way.head(session), sheet.id, stage.clock())
        return [item.code for item in seen.items.values() if item.is_amended], seen.is_sent

    assert stage.do(amended) == (["I.1.1"], False)


# -- what the conference agrees ------------------------------------------------------------------


def agrees_points(stage, way, place, code, typed, why=WHY):
    def work(session):
        sheet = sheet_at(session, way, place)
        review.record_agreed_points(
            session, way.head(session), sheet.id, code, typed, why, stage.clock()
        )

    stage.do(work)


@pytest.mark.in_ci
async def test_points_are_not_agreed_where_they_would_count_nothing(stage):
    way = in_appraisal(stage)

    def is_not_assigned(session):
        entry = session.get_one(Entry, (sheet_at(session, way, 1).id, "I.1.1"))
        entry.answer = serialize_answer(Answer(not_assigned=True))

    stage.do(is_not_assigned)
    way.appraise_all()
    way.open()

    with pytest.raises(LeftOut):
        agrees_points(stage, way, 1, "I.1.1", "80")


@pytest.mark.in_ci
async def test_points_are_not_agreed_for_a_unit_without_a_sheet(stage):
    way = PeriodDriver(stage)
    way.submit_all(but=(1,))
    stage.clock.advance(timedelta(days=40))
    way.close()
    way.appraise_all()
    way.open()

    with pytest.raises(SheetNotHandedIn):
        agrees_points(stage, way, 1, "I.1.1", "80")


def sheet_period(session, way):
    return session.get_one(Period, way.period_id)


@pytest.mark.in_ci
async def test_the_same_result_recognised_twice_is_one_version(stage):
    way = under_review(stage)
    before = stage.period().version
    agrees_points(stage, way, 1, LEADER, "130")
    agrees_points(stage, way, 1, LEADER, "130")

    assert stage.period().version == before + 1


async def test_a_result_agreed_alone_is_measured_by_the_target_that_the_unit_stated(stage):
    way = under_review(stage)
    agrees_points(stage, way, 1, LEADER, "130")

    [row] = [appraisal for appraisal in stage.rows(Appraisal, code=LEADER) if appraisal.answer]
    standing = stage.do(
        lambda s: {
            place: gather_scores(s, sheet_period(s, way)).layers[sheet.id][Layer.STANDING][LEADER]
            for place, sheet in enumerate(way.sheets(s))
        }
    )

    assert Decimal(row.answer["target"]) == 100
    assert standing[1] == Decimal("60.00")
    assert standing[2] == Decimal("40.00")


@pytest.mark.in_ci
def test_an_item_has_its_own_units_final_points_once_no_layer_is_missing(flat):
    table = make_criteria()
    table["final_score"] = {"method": "weighted", "weights": {"self": "0.5", "standing": "0.5"}}
    flat.do(lambda s: import_criteria(s, CLUSTER, table, flat.clock(), adopted=True))
    way = in_appraisal(flat, {1: {"I.3": Answer(Decimal(9))}})

    def find_points(session):
        me, sheet = actor_at(session, way, 1), sheet_at(session, way, 1)
        opened = load_own_sheet(session, me, sheet.id, get_local_date(flat.clock()))
        return review.find_item_points(session, opened, "I.3")

    assert flat.do(find_points) == 9
    way.appraise_all({1: {"I.3": ("7", WHY)}})
    assert flat.do(find_points) == 8


# -- who may, with two seats ---------------------------------------------------------------------


def seated(actor, *others):
    """The actor with the seats of others as well."""
    return replace(actor, seats=(*actor.seats, *(seat for other in others for seat in other.seats)))


async def test_a_colleague_of_the_head_does_not_confirm_a_reopening_as_the_deputy(stage):
    way = under_review(stage)
    stage.clock.advance(timedelta(days=7))
    way.agree()

    def asks(session):
        stage_act.ask_reopening(session, way.head(session), way.period_id, WHY, stage.clock())

    stage.do(asks)

    def confirms(session):
        deputy, head = way.deputy(session), way.head(session)
        until = stage.clock() + timedelta(days=3)
        me = seated(deputy, head)
        stage_act.confirm_reopening(session, me, way.period_id, until, stage.clock())

    with pytest.raises(OtherOfficeNeeded):
        stage.do(confirms)


async def test_a_person_who_speaks_for_two_units_objects_for_the_one_at_hand(stage):
    way = under_review(stage)

    def objects(session):
        first, second = actor_at(session, way, 3), actor_at(session, way, 4)
        me = replace(seated(first, second), seat=second.seats[0])
        return review.find_represented_unit(me, sheet_period(session, way)), second.seats[0].unit_id

    speaking_unit_id, at_hand = stage.do(objects)

    assert speaking_unit_id == at_hand


async def test_a_person_who_has_two_seats_appraises_for_the_unit_that_was_named(stage):
    way = in_appraisal(stage)

    def names(session):
        unit = sheet_at(session, way, 5).unit_id
        appraisal_act.appoint_appraiser(
            session, way.head(session), way.period_id, unit, stage.clock()
        )

    stage.do(names)

    def recognises(session):
        plain, named = actor_at(session, way, 6), actor_at(session, way, 5)
        sheet = sheet_at(session, way, 1)
        me = seated(plain, named)
        appraisal_act.accept_item(session, me, sheet.id, "I.1.1", 0, stage.clock())
        return named.seats[0].unit_id

    named = stage.do(recognises)

    assert [row.unit_id for row in stage.rows(Appraisal)] == [named]


async def test_under_review_the_head_may_name_who_answers_objections_to_its_own_points(stage):
    head = await stage.head()
    named = await stage.joins("Cục Hải quan")
    way = under_review(stage)

    def objects(session):
        sheet = stage_sheet(session, way)
        me = next(actor for unit, actor in way.actors(session).items() if unit != sheet.unit_id)
        review.object_to(session, me, sheet.id, "I.1.1", WHY, stage.clock())

    stage.do(objects)
    await stage.later(seconds=5)
    await head.send("/start")
    await head.tap_data(f"objections.objections:{way.period_id}")
    await head.tap("1. ")
    await head.tap("👥")
    await head.tap("Hải quan")
    await stage.later(seconds=5)
    await named.send("/start")
    await named.tap_data("objections.objection:1")
    await named.send("90 vì số liệu được kiểm tra lại")
    await named.tap("📨")

    assert "thẩm định" in "".join(named.texts)
    assert [row.points for row in stage.rows(Agreed)] == [Decimal(90)]


def stage_sheet(session, way):
    """The head unit's own."""
    units = {seat.unit_id for seat in way.head(session).seats}
    return next(sheet for sheet in way.sheets(session) if sheet.unit_id in units)


async def test_the_letter_of_the_opening_is_still_true_after_a_change_of_points(stage):
    member = await stage.joins("Cục Hải quan")
    way = in_appraisal(stage)
    way.appraise_all()
    await stage.later(seconds=5)
    way.open()
    agrees_points(stage, way, 1, "I.1.1", "80")
    await stage.later(seconds=5)

    assert sum("Đã mở bảng tổng hợp điểm" in text for text in member.texts) == 1


async def test_an_explanation_reaches_the_head_when_its_appraiser_has_been_dismissed(stage):
    head = await stage.head()
    await stage.joins("Cục Hải quan")
    way = in_appraisal(stage)

    def appraised_and_dismissed(session):
        now, sheets = stage.clock(), way.sheets(session)
        customs = next(s for s in sheets if s.id == way_sheet)
        sheet = next(sheet for sheet in sheets if sheet not in (customs, stage_sheet(session, way)))
        named = way.actors(session)[customs.unit_id]
        appraisal_act.appoint_appraiser(
            session, way.head(session), way.period_id, customs.unit_id, now
        )
        session.flush()
        appraisal_act.change_item(session, named, sheet.id, "I.1.1", "80", WHY, None, now)
        appraisal_act.agree_rest(session, named, sheet.id, "", now)
        session.flush()
        appraisal_act.send_appraisal(session, named, sheet.id, now)
        appraisal_act.dismiss_appraiser(
            session, way.head(session), way.period_id, customs.unit_id, now
        )
        return sheet.id

    way_sheet = way.sheet_of("Cục Hải quan")
    sheet_id = stage.do(appraised_and_dismissed)

    def explains(session):
        me = way.actors(session)[session.get_one(Sheet, sheet_id).unit_id]
        explanations.explain_item(session, me, sheet_id, "I.1.1", WHY, stage.clock())

    stage.do(explains)
    await stage.later(seconds=5)

    assert any("giải trình" in text for text in head.texts)


@pytest.mark.in_ci
async def test_every_objection_can_be_reached_however_many_there_are(stage):
    head = await stage.head()
    way = under_review(stage)

    def objects(session):
        me, sheets = actor_at(session, way, 3), way.sheets(session)
        for code in ("I.1.1", "I.1.2", "I.1.3"):
            for sheet in sheets:
                review.object_to(session, me, sheet.id, code, WHY, stage.clock())
        return 3 * len(sheets)

    count = stage.do(objects)
    await head.send("/start")
    await head.tap_data(f"objections.objections:{way.period_id}")
    listed = [label for label in head.buttons if " · " in label]
    while any("▶️" in label for label in head.buttons):
        await head.tap("▶️")
        listed += [label for label in head.buttons if " · " in label]

    assert len(listed) == len(set(listed)) == count > 12
