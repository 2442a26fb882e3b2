"""What the receipt of a named vote offers to a voter who disagrees, or who has given a reason.

A vote records only the choice. The reason stays with her screen until she sends it herself.
"""

from dataclasses import replace
from typing import NamedTuple

from markupsafe import Markup

from handlers.toolkit.formatting import office_name
from handlers.toolkit.i18n import Translator
from handlers.toolkit.screen import Rows, Screen, button
from handlers.toolkit.turn import Turn
from models.people.access import Right, get_seat, holds_right
from models.people.tables import Office
from models.scoring.tables import Period
from models.voting.queries.conferences.scoring_session import may_object
from models.voting.queries.deciding.score_table_votes import find_voted_period
from models.voting.queries.motion import load_motion
from models.voting.queries.running.ballot import BallotState, RollLine
from models.voting.rules.motion import NO, Method

VOTE_REASON = "vote-reason"
"""The key under which a screen stores an `UnsentReason`."""


class UnsentReason(NamedTuple):
    """The words with which a voter has explained a unit's named vote; empty if she has not."""

    motion_id: int
    unit_id: int
    text: str = ""


def load_reason(turn: Turn, motion_id: int, unit_id: int) -> UnsentReason:
    """Return the reason that the screen holds for this vote, or an empty one."""
    stored = UnsentReason(*turn.kept.get(VOTE_REASON, (0, 0)))
    is_for_vote = (stored.motion_id, stored.unit_id) == (motion_id, unit_id)
    return stored if is_for_vote else UnsentReason(motion_id, unit_id)


def keep_reason(screen: Screen, reason: UnsentReason) -> Screen:
    """Store a reason with a screen, unless it is empty."""
    if not reason.text:
        return screen
    return replace(screen, kept={**screen.kept, VOTE_REASON: list(reason)})


def say_reason_is_unsent(t: Translator) -> Markup:
    """Say that a typed reason has reached nobody."""
    return t("Your reason has not been sent.")


def list_dissent_offers(turn: Turn, state: BallotState, line: RollLine, reason: str) -> Rows:
    """Offer the objection after a no to the score table, and sending the reason to the head."""
    is_no = state.method is Method.APPROVE and line.marks == (NO,)
    if state.secret or not (is_no or reason) or holds_right(turn.me, state.cluster_id, Right.RUN):
        return ()

    t = turn.t
    vote = (state.motion_id, line.unit_id)
    to_head = button(name_sending_reason(turn, state), "ask.reason", *vote)
    if not (is_no and find_period_to_object_to(turn, state)):
        return ((to_head,),)

    label = t("Object to the points, with this reason") if reason else t("Object to the points")
    return ((button(label, "ask.objection", *vote),), (to_head,))


def name_sending_reason(turn: Turn, state: BallotState) -> Markup:
    """Name the step that brings a voter's reason to the head of her cluster."""
    head = office_name(Office.HEAD, get_seat(turn.me, state.cluster_id).cluster_kind, turn.t)
    return turn.t("Tell the %(head)s your reason", head=head)


def find_period_to_object_to(turn: Turn, state: BallotState) -> Period | None:
    """Return the period whose table is voted on, if the reader can still object to its points."""
    period = find_voted_period(turn.session, load_motion(turn.session, turn.me, state.motion_id))
    return period if period and may_object(turn.session, turn.me, period, turn.now) else None
