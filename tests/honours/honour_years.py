"""A conference that has come to its honours, with a criteria table that may state none."""

import json
from decimal import Decimal
from hashlib import sha256

from sqlmodel import select

from models.criteria.rules.answers import Answer
from models.criteria.tables import CriteriaSet
from models.honours.tables import HonourProposal, HonourState
from models.people.tables import Cluster, UnitName
from models.scoring.tables import TableVersion
from tests.remembered import remembered_conversation
from tests.scoring.way import PeriodDriver
from tests.voting.conference.chairing import Hall

SHARED_THIRD = (100, 99, 98, 98, 97, 96, 95, 94)


def edit_honours(session, edit):
    """Replace the honours of every criteria table by what `edit` makes of them."""
    for row in session.exec(select(CriteriaSet)).all():
        data = json.loads(row.content)
        data["honours"] = edit(data["honours"])
        data |= {"tie_breakers": [], "ballot_defaults": {}}
        row.content = json.dumps({key: value for key, value in data.items() if value})
        row.content_hash = sha256(row.content.encode()).hexdigest()


def tie_all_units(session):
    """Give all units of the agreed table the first rank."""
    version = session.exec(select(TableVersion)).one()
    content = json.loads(version.content)
    content["units"] = [{**unit, "rank": 1, "honour": ""} for unit in content["units"]]
    version.content = json.dumps(content)


@remembered_conversation
async def reach_honours(stage, edit=lambda _honours: [], percents=SHARED_THIRD, level="province"):
    """Return the hall with everybody present and the table locked."""
    stage.do(lambda session: edit_honours(session, edit))
    stage.do(lambda session: setattr(session.get_one(Cluster, 1), "honour_level", level))
    way = PeriodDriver(stage)
    way.submit_all({n: {"I.1.1": Answer(Decimal(percent))} for n, percent in enumerate(percents)})
    way.close()
    way.appraise_all()
    way.open()
    hall = Hall(stage, await stage.head())
    await hall.arrive()
    way.agree()
    await hall.show()
    await hall.follow("Có mặt đủ 8")
    await hall.follow("Mở biểu quyết thông qua")
    await hall.vote(*["yes"] * 8)
    hall.period_id = way.period_id
    return hall


def list_proposed(stage):
    """Return (rank, honour) of every standing proposal."""
    rows = stage.rows(HonourProposal)
    return sorted((x.rank, x.vi) for x in rows if x.state is not HonourState.WITHDRAWN)


def name_proposed(stage):
    """Return (unit name, honour) of every proposal."""
    names = {row.unit_id: row.name for row in stage.rows(UnitName)}
    return {(names[row.unit_id], row.vi) for row in stage.rows(HonourProposal)}
