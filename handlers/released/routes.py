"""Handlers under the parameters that they had in 0.3.0. Each also takes the turn alone."""

from handlers.arguments import with_args
from handlers.dossier.dossier import show_editable_papers
from handlers.home import feature_switches
from handlers.released.classes import allow_turn_alone
from handlers.screen import Screen
from handlers.turn import Turn
from handlers.voting.open_votes.voter_invitations import issue_voter_invitation_codes
from models.people.rules.features import Feature
from models.released import also_accepts
from models.shared.refusals import UnknownButton


def _read_feature(code: str) -> Feature:
    if code not in set(Feature):
        raise UnknownButton
    return Feature(code)


@allow_turn_alone
@also_accepts(feature_switches.explain_feature)
def show_feature(turn: Turn, cluster_id: int, code: str) -> Screen:
    """Explain the feature with this code."""
    return feature_switches.explain_feature(turn, cluster_id, _read_feature(code))


@allow_turn_alone
@also_accepts(feature_switches.set_feature)
def switch_feature(turn: Turn, cluster_id: int, code: str, wanted: int) -> Screen:
    """Switch the feature with this code on (1) or off (0)."""
    return feature_switches.set_feature(turn, cluster_id, _read_feature(code), wanted == 1)


@also_accepts(show_editable_papers)
def correct_dossier(turn: Turn) -> Screen:
    """Show the draft of a correction to the dossier that the turn's payload names."""
    return with_args(show_editable_papers)(turn)


@also_accepts(issue_voter_invitation_codes)
def invite_voters(turn: Turn, session_id: int, unit_id: int = 0) -> Screen:
    """Show one unit's code, or print them all. A page comes before the unit only in a payload."""
    return issue_voter_invitation_codes(turn, session_id, unit_id=unit_id)
