"""The same conference gives the same decisions, whether it is run live or written up."""

from datetime import date

import pytest

from models.honours.actions.honour_plan import choose_honour, set_level
from models.honours.tables import HonourProposal
from models.people.tables import Office, OfficeTerm
from models.scoring.queries.score_table.ranking import serialize_score_table
from models.scoring.tables import Period
from models.voting.tables import Motion
from tests.meetings.meetings import STARTS
from tests.voting.conference.chairing import Hall
from tests.voting.witnesses import witness_hands
from tests.voting.write_up.write_up_helpers import CERTIFICATE, FLAG, PastConference

BY_HANDS = ("giơ tay đồng ý", "Kiểm phiếu")


async def run_live(stage):
    head = await stage.head()
    past = PastConference(stage, at=STARTS)
    hall = Hall.__new__(Hall)
    hall.stage, hall.phone, hall.meeting = stage, head, past
    past.by(set_level, 1, 2026, "province")
    await past.wait()
    await hall.show()
    await head.send("vắng Bảo hiểm")
    await hall.tap(hall.action)
    await hall.follow("Trình bảng điểm")
    await hall.tap("Giơ tay")
    await hall.follow("Mở biểu quyết thông qua", *BY_HANDS)
    past.by(choose_honour, 1, 2026, [past.units[4]], CERTIFICATE)
    await hall.show()
    await hall.follow("Mở", *BY_HANDS)
    for unit in ("Kho bạc", "Ngân hàng"):
        await hall.tap(unit)
        await hall.follow("Mở bầu", *BY_HANDS)
    await hall.tap("Bỏ qua bước")
    await hall.follow("Mời xác nhận")
    await witness_hands(stage)
    await hall.follow("Bế mạc")
    return past


async def write_up(stage):
    await stage.head()
    past = PastConference(stage)
    past.record()
    return past


@pytest.mark.parametrize("hold", [run_live, write_up])
async def test_honours_offices_ranking_and_counts(stage, hold):
    past = await hold(stage)

    def read_table(session, _me, now):
        return serialize_score_table(session, session.get_one(Period, 1), now)["units"]

    honours = [(row.unit_id, row.code) for row in stage.rows(HonourProposal)]
    terms = [
        (row.unit_id, row.office, row.from_on) for row in stage.rows(OfficeTerm) if row.motion_id
    ]
    ranking = [(row["rank"], row["unit"], row["final"]) for row in past.by(read_table)]
    counts = [(vote.result["sizes"], vote.result["votes"]) for vote in stage.rows(Motion)]

    assert honours == [(2, FLAG), (3, CERTIFICATE), (4, CERTIFICATE), (5, CERTIFICATE)]
    assert terms == [(3, Office.HEAD, date(2027, 1, 1)), (4, Office.DEPUTY, date(2027, 1, 1))]
    order = enumerate((2, 3, 4, 5, 1, 6, 7, 8), 1)
    assert ranking == [(rank, unit_id, f"{1001 - rank}.00") for rank, unit_id in order]
    sizes = {"entitled": 8, "present": 7, "cast": 7}
    assert counts == [(sizes, {"yes": 7, "no": 0, "abstain": 0})] * 7
