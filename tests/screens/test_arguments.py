from datetime import UTC, datetime
from inspect import signature
from typing import NamedTuple

import pytest

from handlers.toolkit.arguments import PageNumber, with_args
from handlers.toolkit.turn import Installation, Turn
from models.scoring.rules.stages import Stage
from models.shared.refusals import UnknownButton

NOON = datetime(2027, 1, 7, 5, tzinfo=UTC)


@with_args
def echo(turn, sheet_id: int, code: str, until: datetime, confirmed: bool = False):
    return sheet_id, code, until, confirmed


@with_args
def echo_list(turn, stage: Stage, unit_id: int | None = None, page: PageNumber = 0, *ids: int):
    return stage, unit_id, page, ids


class Step(NamedTuple):
    period_id: int
    stage: Stage


@with_args
def echo_step(turn, step: Step, code: str):
    return step, code


def press(payload, handler=echo):
    return handler(
        Turn(
            None,
            NOON,
            None,
            None,
            1,
            args=tuple(payload.split(":")),
            installation=Installation(bot_name="bot"),
        )
    )


def test_arguments_arrive_with_their_types_and_defaults():
    assert press("7:I.1:20270107T0500Z:1") == (7, "I.1", NOON, True)
    assert press("7:I.1:20270107T0500Z") == (7, "I.1", NOON, False)


@pytest.mark.parametrize("payload", ["7:I.1", "x:I.1:20270107T0500Z", "7:I.1:noon"])
def test_missing_and_malformed_arguments_are_refused(payload):
    with pytest.raises(UnknownButton):
        press(payload)


def test_a_named_tuple_takes_an_argument_for_each_field():
    step, code = press("7:scoring:I.1", echo_step)

    assert (step.period_id, step.stage, code) == (7, Stage.SCORING, "I.1")
    assert list(signature(echo_step).parameters) == ["turn", "period_id", "stage", "code"]
    with pytest.raises(UnknownButton):
        press("7", echo_step)


def test_choices_pages_and_remaining_arguments():
    assert press("scoring", echo_list) == (Stage.SCORING, None, 0, ())
    assert press("scoring:4:-2:5:6", echo_list) == (Stage.SCORING, 4, 0, (5, 6))


@pytest.mark.parametrize("payload", ["dancing", "scoring:x", "scoring:4:0:5:x"])
def test_unknown_choices_and_malformed_optional_arguments_are_refused(payload):
    with pytest.raises(UnknownButton):
        press(payload, echo_list)
