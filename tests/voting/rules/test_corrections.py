"""What a correction sets aside, and when an outcome can be foreseen."""

import pytest

from models.voting.rules.corrections import (
    CorrectionKind,
    VoteCorrection,
    can_be_foreseen,
    find_standing_correction,
)
from models.voting.rules.motion import MotionTerms


@pytest.mark.slow
def test_a_withdrawal_for_one_unit_leaves_the_vote_standing_for_the_others():
    withdrawal = VoteCorrection(CorrectionKind.WITHDRAWN, None, unit_id=3)

    assert find_standing_correction([withdrawal], 3) == withdrawal
    assert find_standing_correction([withdrawal], 4) is None
    assert find_standing_correction([withdrawal]) is None


@pytest.mark.slow
def test_a_poll_has_no_outcome_to_foresee():
    assert can_be_foreseen(MotionTerms(()), 8, 8)
    assert not can_be_foreseen(MotionTerms((), is_poll=True), 8, 8)
