"""Refusals about honours."""

from dataclasses import dataclass

from models.shared.refusals import Refusal


class UnitIneligible(Refusal):
    words = (
        "The unit cannot be proposed for this honour: a ground excludes it, or its grade is too "
        "low. Please see the reason beside its name."
    )


class BallotNeeded(Refusal):
    words = (
        "This honour is proposed only after a vote that passed. Please put it to the vote first."
    )


@dataclass(eq=False)
class TooManyLines(Refusal):
    count: int
    words = (
        "This count has %(count)s lines, and these would be more. Go back to a line to change it, "
        "or type all of them again."
    )


class DecisionNeeded(Refusal):
    words = (
        "An award is recorded with its decision: number, date and issuer. Please type all three, "
        "for example: Số 123/QĐ-UBND ngày 12/03/2026 của UBND tỉnh"
    )


class HonourSettled(Refusal):
    words = "What came of this proposal is recorded already and stays as it is."


class ProposalNotSent(Refusal):
    words = "The dossier with this proposal has not been sent, so it cannot have been refused."
