"""What the units and their head will do in one review, drawn from a seed."""

from dataclasses import dataclass, replace
from enum import Enum, auto
from random import Random

NAMES = (
    *("Lê Lợi", "Nguyễn Trãi", "Quang Trung", "Hàm Rồng", "Đông Sơn", "Ba Đình"),
    *(
        f"{first} {second}"
        for first in ("Tân", "Phú", "Vĩnh", "Xuân")
        for second in ("Lộc", "Thịnh", "Giang", "Khê", "Châu", "Lâm")
    ),
)


class Channel(Enum):
    ZALO = auto()
    TELEGRAM = auto()
    PAGE = auto()


class Sheet(Enum):
    EARLY = auto()
    ON_LAST_DAY = auto()
    LATE = auto()
    RESUBMITTED = auto()
    """The head returns it, and it comes back on the last day with fewer points."""
    LEFT_RETURNED = auto()
    """The head returns it. The unit changes its points, but does not submit them."""
    ON_PAPER = auto()
    NEVER = auto()


RETURNED = (Sheet.RESUBMITTED, Sheet.LEFT_RETURNED)


class Choice(Enum):
    YES = "Đồng ý"
    NO = "Không đồng ý"
    ABSTAIN = "Không có ý kiến"
    SILENT = ""


class Pace(Enum):
    PATIENT = auto()
    """She waits until no more sheets are taken."""
    HASTY = auto()
    """She tries to open the vote on the first day, but waits if the bot says so."""
    ENDS_TIME = auto()
    """She tries on the first day, and ends the time for the missing sheets."""


@dataclass(frozen=True)
class Unit:
    """A unit without a channel never joins. `result` is a percentage of its target."""

    name: str
    channel: Channel | None
    points: int
    result: int = 100
    sheet: Sheet = Sheet.EARLY
    attends: bool = True
    first_choice: Choice = Choice.YES
    later_choice: Choice = Choice.YES
    objects: bool = False


@dataclass(frozen=True)
class Story:
    """The first unit is the head's, and the second the deputy's."""

    units: tuple[Unit, ...]
    pace: Pace = Pace.PATIENT
    has_meeting: bool = False
    compares_units: bool = False
    accepts_objection: bool = False
    tries_to_lock: bool = False
    answers_before_count: bool = False
    objections_in_round: int = 1


def draw_story(seed):
    rng = Random(seed)  # noqa: S311 - the same story each time
    sizes = _draw(rng, {range(2, 6): 12, range(6, 10): 7, range(10, 31): 1})
    size = rng.choice(sizes)
    opposition = _draw(rng, {1: 3, 15: 1})
    points = rng.sample(range(35, 70), size)
    head, *members = (
        _draw_unit(rng, NAMES[place], points[place], opposition) for place in range(size)
    )
    head = replace(
        head,
        channel=rng.choice(list(Channel)),
        sheet=Sheet.EARLY,
        attends=True,
        first_choice=_draw(rng, {Choice.YES: 2, Choice.SILENT: 1}),
        later_choice=Choice.YES,
        objects=False,
    )
    return Story(
        (head, *members),
        pace=rng.choice(list(Pace)),
        has_meeting=rng.random() < 0.5,
        compares_units=rng.random() < 0.3,
        accepts_objection=rng.random() < 0.5,
        tries_to_lock=rng.random() < 0.5,
        answers_before_count=rng.random() < 0.3,
        objections_in_round=_draw(rng, {1: 3, 2: 1}),
    )


def _draw_unit(rng, name, points, opposition):
    channel = _draw(rng, {Channel.ZALO: 7, Channel.TELEGRAM: 4, Channel.PAGE: 2, None: 1})
    if channel is None:
        return Unit(
            name,
            None,
            points,
            sheet=rng.choice([Sheet.ON_PAPER, Sheet.NEVER]),
            attends=False,
            first_choice=Choice.SILENT,
            later_choice=Choice.SILENT,
        )

    choice = _draw(
        rng, {Choice.YES: 10, Choice.NO: opposition, Choice.ABSTAIN: 1, Choice.SILENT: 2}
    )
    return Unit(
        name,
        channel,
        points,
        result=rng.choice([80, 100, 110, 120]),
        sheet=_draw(rng, dict.fromkeys(Sheet, 1) | {Sheet.EARLY: 6}),
        attends=rng.random() < 0.85,
        first_choice=choice,
        later_choice=choice if rng.random() < 0.3 else Choice.YES,
        objects=choice is Choice.NO and rng.random() < 0.5,
    )


def _draw(rng, weights):
    return rng.choices(list(weights), list(weights.values()))[0]
