"""Which mistakes a seed's cluster makes, and when they are noticed."""

from dataclasses import dataclass
from enum import Enum, auto


class Moment(Enum):
    """A screen at the end of a year, known by words that stand on it."""

    REVIEW = "Xem xét, thống nhất .*Bảng tổng hợp điểm"
    TABLE = r"Bảng điểm \(bước .*Mở biểu quyết thông qua"
    HONOURS = r"Bình xét khen thưởng \(bước \S+ (?!Đề nghị sửa).*Mở bình xét"
    ELECTION = "Giới thiệu đơn vị nào làm Cụm trưởng"
    DEPUTY = "Giới thiệu đơn vị nào làm Cụm phó"
    CLOSING = "Bế mạc và nhận biên bản"
    DRAFT = "Bấm để lưu về máy Chưa gửi .*văn bản sẵn sàng ký"
    SENT = "Đã gửi ngày .*Đã gửi kèm"


class Kind(Enum):
    """Mistakes that are noticed at the same moment are mended in this order."""

    MISSPELT_UNIT = auto()
    MISSPELT_PERSON = auto()
    UNDESERVED_HONOUR = auto()
    WRONG_SCORE = auto()
    EARLY_CLOSING = auto()
    STRAY_VOTE = auto()
    WRONG_HONOUR = auto()
    WRONG_ELECTION = auto()


MOMENTS = {
    Kind.MISSPELT_UNIT: (Moment.REVIEW, Moment.DRAFT, Moment.SENT),
    Kind.MISSPELT_PERSON: (Moment.DRAFT, Moment.SENT),
    Kind.UNDESERVED_HONOUR: (Moment.DRAFT, Moment.SENT),
    Kind.WRONG_SCORE: (Moment.HONOURS, Moment.SENT),
    Kind.EARLY_CLOSING: (Moment.HONOURS, Moment.ELECTION, Moment.DEPUTY),
    Kind.STRAY_VOTE: (Moment.TABLE, Moment.HONOURS, Moment.ELECTION),
    Kind.WRONG_HONOUR: (Moment.ELECTION,),
    Kind.WRONG_ELECTION: (Moment.DEPUTY, Moment.CLOSING),
}
"""When each kind can be noticed."""


@dataclass(frozen=True)
class Mishap:
    """One mistake of an emulation year. `unit` is whose name, person or score is wrong."""

    kind: Kind
    moment: Moment
    year: int = 2026
    unit: str = ""


def draw_mishaps(plan, rng):
    """Choose two or three mistakes that the plan's cluster can make."""
    possible = [kind for kind in Kind if _is_possible(kind, plan)]
    kinds = sorted(rng.sample(possible, rng.randint(2, 3)), key=lambda kind: kind.value)
    return tuple(_draw_mishap(kind, plan, rng) for kind in kinds)


def _is_possible(kind, plan):
    return {
        # An agreed score changes only with a second office.
        Kind.WRONG_SCORE: plan.has_own_table and plan.joined > 1,
        # Tied units get a run-off, and the sample table suggests the government's flag itself.
        Kind.WRONG_HONOUR: plan.has_own_table and plan.lost_points.count(0) == 1,
        # A dossier needs an honour that is left.
        Kind.UNDESERVED_HONOUR: len(plan.units) > 3,
    }.get(kind, True)


def _draw_mishap(kind, plan, rng):
    # Names are typed only once, at the start.
    is_name = kind in (Kind.MISSPELT_UNIT, Kind.MISSPELT_PERSON)
    year = 2026 if is_name else rng.choice((2026, 2027))
    units = {
        Kind.MISSPELT_UNIT: plan.units,
        Kind.MISSPELT_PERSON: plan.units[: plan.joined],
        Kind.WRONG_SCORE: [x for x, lost in zip(plan.units, plan.lost_points, strict=True) if lost],
    }.get(kind, [""])
    return Mishap(kind, rng.choice(MOMENTS[kind]), year, rng.choice(units))
