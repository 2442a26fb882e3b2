"""The head corrects what the cluster was set up to begin with."""

from collections.abc import Mapping
from dataclasses import replace
from typing import Any

from handlers.home.home import show_home
from handlers.toolkit import on
from handlers.toolkit.correction_preview import Correction, preview_correction
from handlers.toolkit.layout import Layout
from handlers.toolkit.navigation import make_home_row
from handlers.toolkit.route import pack
from handlers.toolkit.screen import Screen, button, compose
from handlers.toolkit.turn import Turn
from models.people import access
from models.people.access import Right
from models.people.rules.beginning import list_beginnings, read_beginning
from models.year.actions.beginning import correct_beginning
from models.year.queries.beginning import can_correct_beginning, load_beginning
from models.year.refusals import BeginningSettled


@on.show("beginning.ask")
def ask_what_comes_next(turn: Turn, cluster_id: int) -> Screen:
    """Show what was chosen at set-up, and offer the other choices."""
    access.require_right(turn.me, cluster_id, Right.RUN)
    if not can_correct_beginning(turn.session, cluster_id, turn.today):
        raise BeginningSettled

    t = turn.t
    chosen = load_beginning(turn.session, cluster_id).narrow_to_day(turn.today)
    body = t("Chosen so far: %(beginning)s", beginning=chosen.describe(t))
    rows = [
        (button(choice.describe(t), "beginning.sure", cluster_id, choice.key),)
        for choice in list_beginnings(turn.today)
        if choice != chosen
    ]
    layout = Layout(t("What comes next?"), body=body)
    return compose(layout, (*rows, make_home_row(t)), route=pack("beginning.ask", cluster_id))


@on.show("beginning.sure")
def preview_beginning(turn: Turn, cluster_id: int, key: str) -> Screen:
    """Show what another choice changes."""
    access.require_right(turn.me, cluster_id, Right.RUN)
    t = turn.t
    correction = Correction(
        section=t("Change the emulation year"),
        change=read_beginning(key, turn.today).describe(t),
        consequences=(t("Dates must be chosen again, and any open self-scoring is cancelled."),),
        stays=t("Units, people, the criteria table and votes are kept."),
    )
    return preview_correction(
        correction,
        button(t("Change the emulation year"), "beginning.set", cluster_id, key),
        pack("beginning.ask", cluster_id),
        t,
        route=pack("beginning.sure", cluster_id, key),
    )


@on.act("beginning.set")
def save_beginning(turn: Turn, cluster_id: int, key: str) -> Screen:
    """Correct the choice, and lead on from the home card."""
    chosen = read_beginning(key, turn.today)
    correct_beginning(turn.session, turn.me, cluster_id, chosen, turn.now)

    turn = replace(turn, person=access.find_actor(turn.session, turn.me.chat, turn.today))
    notice = turn.t("✅ Changed to “%(beginning)s”.", beginning=chosen.describe(turn.t))
    return show_home(turn).with_notice(notice)


@on.letter("began-anew")
def write_beginning_letter(turn: Turn, params: Mapping[str, Any]) -> Screen:
    """Tell a member that the dates which it was sent are withdrawn."""
    t = turn.t
    seat = access.get_seat(turn.me, params["cluster"])
    chosen = load_beginning(turn.session, seat.cluster_id).narrow_to_day(turn.today)
    layout = Layout(
        t("The dates announced earlier no longer apply"),
        context=seat.cluster_name,
        body=t("Next: %(step)s", step=chosen.describe(t)),
    )
    return compose(layout, (make_home_row(t),))
