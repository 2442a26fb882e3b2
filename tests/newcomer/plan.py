"""What differs between clusters: their units, when they start, how they score and vote."""

from dataclasses import dataclass, replace
from datetime import date
from random import Random

from models.shared.dates import find_working_day_from
from tests.newcomer.mishaps import Mishap, draw_mishaps

UNITS = (
    "Cục Thuế",
    "Cục Thống kê",
    "Kho bạc Nhà nước",
    "Ngân hàng Nhà nước Chi nhánh tỉnh Thanh Hóa",
    "Cục Hải quan",
)
HANDS, PHONES, PAPER = MANNERS = ("Giơ tay", "Điện thoại", "Phiếu giấy")
OFF_EVERY = 9
MISHAP_SEEDS = 5200
"""From this number on, twenty seeds make every mistake at each of its moments."""


@dataclass(frozen=True)
class Plan:
    """The first unit is head, the second deputy; the first `joined` units use the product."""

    units: tuple[str, ...]
    joined: int
    start: date
    lost_points: tuple[int, ...]
    """What each unit lacks of the best score; equal numbers are a tie."""
    manner: str = HANDS
    has_own_table: bool = True
    has_all_features: bool = False
    name: str = "Cụm thi đua số 10"
    conference: str = "07/01/2027"
    preparatory: str = ""
    """The day of the first year's preparatory meeting, if there is one."""
    successors: tuple[str, ...] = ()
    """Next year's head and deputy; else the two units after the present head."""
    honours: tuple[tuple[str, str], ...] = ()
    """Units for which the conference wants a certain honour, whatever is suggested."""
    agreement: tuple[str, ...] = ("Hoàn thành tốt nhiệm vụ được giao", "Nhân rộng điển hình")
    mishaps: tuple[Mishap, ...] = ()
    nights_off: range = range(0)
    """The nights, counted from the start, through which the server is switched off."""


def draw_plan(seed):
    """Vary everything by the seed. Twelve seeds in a row start in twelve months."""
    rng = Random(seed)  # noqa: S311 - repeatable
    has_own_table = seed % 5 != 4
    units = UNITS[: 3 if seed % 4 == 1 else rng.randint(3, len(UNITS))]
    lost_points = rng.sample(range(len(units)), len(units))
    if seed % 2:
        tied = rng.randrange(len(units) - 1)
        lost_points = [tied if lost == tied + 1 else lost for lost in lost_points]
    plan = Plan(
        units,
        joined=(2, len(units), 2, 1)[seed % 4] if has_own_table else 1 + seed % 2,
        start=find_working_day_from(date(2026, (seed + 10) % 12 + 1, rng.randint(1, 18))),
        lost_points=tuple(lost_points),
        manner=MANNERS[seed % 3],
        has_own_table=has_own_table,
        has_all_features=rng.random() < 1 / 3,
        conference=rng.choice(("29/12/2026", "07/01/2027")),
    )
    if seed % 4 == 2:
        plan = replace(plan, preparatory="15/01/2027", conference="21/01/2027")
    nights_off = range(rng.randrange(OFF_EVERY), 1000, OFF_EVERY)
    mishaps = draw_mishaps(plan, Random(MISHAP_SEEDS + seed))  # noqa: S311 - repeatable
    return replace(plan, mishaps=mishaps, nights_off=nights_off)
