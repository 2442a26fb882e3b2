"""The announcement that a unit has got its voter while a named vote is open."""

from collections.abc import Mapping
from typing import Any

from handlers.toolkit import on
from handlers.toolkit.layout import Layout
from handlers.toolkit.screen import Screen, button, compose
from handlers.toolkit.turn import Turn
from models.people.queries.members import map_unit_names
from models.voting.queries.running.ballot import load_ballot


@on.letter("voter-admitted")
def write_admission_notice(turn: Turn, params: Mapping[str, Any]) -> Screen:
    """Name the unit; lead its new voter to the ballot."""
    t = turn.t
    unit_id = params["unit"]
    ballot = load_ballot(turn.session, turn.me, params["motion"], turn.now)
    unit = map_unit_names(turn.session, [unit_id], turn.today)[unit_id][0]
    layout = Layout(
        t("%(unit)s has joined and can take part in the open vote", unit=unit), body=ballot.title
    )
    if ballot.takes_ballots(turn.now) and any(line.unit_id == unit_id for line in ballot.mine):
        return compose(layout, ((button(t("See the vote"), "ballot.show", ballot.motion_id),),))
    return compose(layout, ())
