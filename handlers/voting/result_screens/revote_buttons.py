"""The buttons that lead to holding a vote again and to reopening a meeting."""

from markupsafe import Markup

from handlers.toolkit.i18n import Translator
from handlers.toolkit.screen import Button, button
from handlers.toolkit.turn import Turn
from models.elections.queries.election import OFFICE_OF
from models.meetings.actions.rollcall import get_right_to_reopen
from models.meetings.tables import Meeting, can_reopen
from models.people.access import Right, holds_right
from models.voting.queries.mending.corrections import can_vote_again
from models.voting.queries.motion import may_in_vote
from models.voting.rules.motion import MotionKind
from models.voting.tables import Motion


def name_revote(kind: MotionKind, t: Translator) -> Markup:
    """Return what holding a vote of this kind again is called."""
    return t("Elect again") if kind in OFFICE_OF else t("Hold the vote again")


def offer_revote(turn: Turn, motion: Motion | None) -> Button | None:
    """Return the button if the reader may have this vote held again."""
    if motion is None or not may_in_vote(turn.session, turn.me, motion, Right.RUN):
        return None
    if not can_vote_again(turn.session, motion):
        return None
    return button(name_revote(motion.kind, turn.t), "revote.ask", motion.id, role="link")


def offer_reopening(turn: Turn, meeting: Meeting) -> Button | None:
    """Return the button if the reader may let this closed meeting go on."""
    if not (
        can_reopen(meeting, turn.now)
        and holds_right(
            turn.me, meeting.cluster_id, get_right_to_reopen(turn.me, meeting.id), meeting.year
        )
    ):
        return None
    return button(turn.t("Reopen the meeting"), "chair.reopening", meeting.id, role="link")
