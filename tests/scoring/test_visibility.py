"""Role by state by surface: marked numbers of one unit, sought on everything a person can reach."""

from decimal import Decimal

import pytest
from sqlmodel import select

from models.criteria.rules.answers import Answer
from models.people.tables import Office, OfficeTerm, Role, Unit
from tests.databases import OTHER_CLUSTER
from tests.scoring.appraising.outsiders import comes
from tests.scoring.visibility_helpers import words_of
from tests.scoring.way import PeriodDriver
from tests.stage import MONDAY

UNIT = "Cục Hải quan"
PLACE = 4
PARTS = ("", "I", "II")
"""Of the last two, a body from outside is to score something."""
OWN, OWN_TOTAL = "93,37", "993,37"
STANDING, STANDING_TOTAL, WHY = "81,13", "981,13", "bằng chứng mờ"

SURFACES = (
    "board.show:{p}", "board.unit:{s}", "board.sheet:{s}:0", "sheet.show:{s}", "sheet.item:{s}:1",
    "sheet.part:{s}:0", "sheet.history:{s}:1", "sheet.check:{s}", "ranking.show:{p}:0",
    "ranking.unit:{s}:0", "ranking.item:{s}:1", "ranking.history:{s}:1",
    "ranking.imagine:{s}:1", "ranking.items:{s}:0", "ranking.own:{p}", "agreeing.next:{p}",
    "agreeing.grounds:{s}", "objections.object:{s}:1", "agreeing.correct:{s}:1",
    "objections.objections:{p}", "evidence.of:{s}:1", "appraisal.show:{p}", "appraisal.sheet:{s}:0",
    "appraisal.item:{s}:1", "explaining.show:{s}", "home.show",
)  # fmt: skip

SEES = {  # who sees (own points, appraised points) at which step
    "own": ("scoring:S closed:S appraised:S told:SA review:SA locked:SA published:SA"),
    "head": ("scoring:S closed:S appraised:SA told:SA review:SA locked:SA published:SA"),
    "deputy": ("scoring:S closed:S appraised:SA told:SA review:SA locked:SA published:SA"),
    "observer": ("scoring:S closed:S appraised:SA told:SA review:SA locked:SA published:SA"),
    "member": ("scoring: closed: appraised: told: review:SA locked:SA published:SA"),
    "outside": ("scoring: closed: appraised: told: review: locked: published:"),
    "stranger": ("scoring: closed: appraised: told: review: locked: published:"),
}


def expected(role, step):
    return dict(entry.split(":") for entry in SEES[role].split())[step]


FILES = ("ranking.pdf:{p}", "ranking.excel:{p}", "ranking.picture:{p}", "workbook.get:{s}")
FILES_LOOKED_AT = ("appraised", "told", "review")
"""The steps between which rights change: files take long to draw."""


async def everything(phone, period_id, sheet_id, surfaces):
    """All that this phone can be brought to show, by forged buttons, with the files it gets."""
    await phone.send("/start")
    seen = []
    for surface in surfaces:
        before = len(phone.files)
        await phone.tap_data(surface.format(p=period_id, s=sheet_id))
        seen.append(phone.card + phone.toast)
        seen += [words_of(name, content) for name, content in phone.files[before:]]
    return "\n".join([*seen, *phone.texts])


@pytest.fixture
async def people(stage):
    """Phones of every role, joined before anything happens."""
    unit = stage.do(_deputy)

    assert unit
    return {
        "own": await stage.joins(UNIT),
        "head": await stage.head(),
        "deputy": await stage.joins("Cục Dự trữ"),
        "observer": await stage.joins("", Role.OBSERVER),
        "member": await stage.joins("Bảo hiểm"),
        "outside": await comes(stage, "I.1.2", "II"),
        "stranger": await stage.joins("Liên minh", cluster=OTHER_CLUSTER),
    }


def _deputy(session):
    """A second deputy, who is neither the secretary nor asked to appraise."""
    unit = session.exec(select(Unit).where(Unit.code == "thanh-hoa-du-tru")).one()
    session.add(
        OfficeTerm(cluster_id=1, unit_id=unit.id, office=Office.DEPUTY,
                   from_on=MONDAY.date(), to_on=MONDAY.date().replace(month=12)),
    )  # fmt: skip
    return unit.id


@pytest.mark.before_release
async def test_no_role_sees_in_any_state_on_any_surface_what_is_not_for_it(stage, people):
    way = PeriodDriver(stage)
    sheet_id = way.sheet_of(UNIT)

    async def look(step):
        await stage.later(seconds=5)
        for role, phone in people.items():
            files = FILES if step in FILES_LOOKED_AT else ()
            seen = await everything(phone, way.period_id, sheet_id, SURFACES + files)
            may = expected(role, step)

            assert (OWN in seen or OWN_TOTAL in seen) == ("S" in may), (step, role)
            is_seen = any(text in seen for text in (STANDING, STANDING_TOTAL, WHY))
            assert is_seen == ("A" in may), (step, role)

    way.submit_all({PLACE: {"I.1.1": Answer(Decimal("93.37"))}})
    await look("scoring")
    way.close()
    await look("closed")
    way.appraise_all({PLACE: {"I.1.1": ("81,13", WHY)}}, tell_but=(PLACE,), parts=PARTS)
    await look("appraised")
    way.tell(PLACE)
    await look("told")
    way.open()
    await look("review")
    await stage.later(days=8)
    way.agree()
    await look("locked")
    way.publish()
    await look("published")


def read_all(phone):
    """Return the card with its buttons, which may be the rows of its list."""
    return "\n".join((phone.card, *phone.buttons))


async def test_before_all_may_be_seen_neither_rank_nor_order_gives_anything_away(stage, people):
    way = PeriodDriver(stage)
    way.submit_all({PLACE: {"I.1.1": Answer(Decimal("93.37"))}, 0: {"I.1.1": Answer(Decimal(71))}})
    way.close()
    way.appraise_all({0: {"I.1.1": ("70,01", WHY)}}, tell_but=(0,), parts=PARTS)
    head = people["head"]
    await stage.later(seconds=5)
    await head.send("/start")
    await head.tap("Bảng tổng hợp điểm")

    assert "Thứ hạng hiển thị khi" in head.card, "its own unit's appraisal is not told yet"
    assert "70,01" not in read_all(head)
    assert "970,01" not in read_all(head)
    assert "đồng hạng" not in read_all(head)
    assert read_all(head).index("Cục Thuế") < read_all(head).index("Cục Thống kê"), (
        "the order of the roster"
    )

    way.tell(0)
    await stage.later(seconds=5)
    await head.send("/start")
    await head.seeks("Bảng tổng hợp điểm")

    assert "970,01" in read_all(head)
    assert read_all(head).index("Cục Thống kê") < read_all(head).index("Cục Thuế")
