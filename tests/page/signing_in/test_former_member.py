"""The page of somebody whose last seat has ended keeps nothing of the unit's work."""

from functools import partial

from models.admin.actions.clusters import set_archived
from models.people.actions.mandates import close_mandate
from models.people.actions.seat_notices import Cause, notify_holder_of_end
from models.people.tables import Account, Mandate, Role
from models.shared.dates import get_local_date
from tests.page.visitor import Visitor, served
from tests.scoring.way import PeriodDriver


def end_seat(stage, mandate_id, session):
    mandate, today = session.get_one(Mandate, mandate_id), get_local_date(stage.clock())
    close_mandate(session, mandate, Cause(stage.clock(), None), today)
    notify_holder_of_end(session, mandate, Cause(stage.clock(), None), today)


async def test_a_former_members_page_keeps_only_the_farewell(either_stage):
    stage = either_stage
    async with served(stage) as url:
        visitor = await Visitor(stage, url).joins("Kho bạc", role=Role.OFFICER)
        PeriodDriver(stage).submit_all()
        await stage.settle()
        await visitor.look()

        assert "910 điểm" in visitor.letters[-1]

        await visitor.say("điểm của đơn vị tôi")
        (seat,) = stage.rows(Mandate, person_id=stage.rows(Account)[0].person_id)
        stage.do(partial(end_seat, stage, seat.id))
        for days in (0, 2):
            await stage.later(days=days)
            await visitor.look()

            assert "910 điểm" not in visitor.answer.text
            (farewell,) = visitor.letters
            assert "thôi đại diện" in farewell


async def test_home_comes_back_with_an_archived_cluster(stage):
    phone = await stage.joins("Hải quan")
    async with served(stage) as url:
        visitor = await Visitor(stage, url).joins("Kho bạc")
        for is_archived in (True, False):
            stage.do(partial(set_archived, cluster_id=1, now=stage.clock(), archived=is_archived))
            await stage.later(seconds=2)
            await visitor.look("/")

            assert ("Kho bạc" in visitor.card) is not is_archived
            assert ("Hải quan" in phone.text) is not is_archived
