"""The head starts again after a trial, with the cluster's set-up kept."""

from collections.abc import Mapping
from dataclasses import replace
from typing import Any

from handlers.home.home import show_home
from handlers.people.consent_summary import describe_cause, describe_restart
from handlers.toolkit import on
from handlers.toolkit.correction_preview import Correction, preview_correction
from handlers.toolkit.layout import Layout
from handlers.toolkit.navigation import make_back_row, make_home_row
from handlers.toolkit.route import pack
from handlers.toolkit.screen import Screen, button, compose, join_paragraphs
from handlers.toolkit.turn import Turn
from models.people import access
from models.shared.topic_names import make_cluster_topic
from models.voting.actions.units.trial_reset import restart_cluster
from models.voting.queries.units.trial_reset import load_trial
from models.voting.refusals import TrialIsVoting


@on.show("trial.ask")
def preview_restart(turn: Turn, cluster_id: int) -> Screen:
    """Show what starting again archives and keeps, and who has to agree."""
    t = turn.t
    trial = load_trial(turn.session, turn.me, cluster_id, turn.now)
    if trial.open_session_id:
        layout = Layout(t("Start again after a trial"), body=TrialIsVoting().describe(t))
        to_vote = button(t("View"), "agenda.show", trial.open_session_id, style="primary")
        rows = ((to_vote,), make_back_row(t, "repairs.list", cluster_id))
        route = pack("trial.ask", cluster_id)
        return compose(layout, rows, route=route, topic=make_cluster_topic(cluster_id))

    who_confirms = (
        t("The deputy head confirms, or else every unit that has joined.")
        if trial.consenting_units
        else None
    )
    correction = Correction(
        section=access.get_seat(turn.me, cluster_id).cluster_name,
        change=t("Start again after a trial"),
        consequences=(
            t(
                "All work goes to the archive. Sheets begun: %(sheets)s, votes: %(votes)s, "
                "meetings: %(meetings)s.",
                sheets=trial.sheets,
                votes=trial.votes,
                meetings=trial.meetings,
            ),
            t("The sent dossier is archived too.") if trial.is_dossier_sent else None,
            who_confirms,
            t("The units are told, and the record notes it."),
        ),
        stays=t("Units, people, criteria table and dates are kept. Nobody needs a new invitation."),
        question=t("Archive the trial and start again?"),
    )
    label = t("Ask to start again") if trial.consenting_units else t("Archive and start again")
    return preview_correction(
        correction,
        button(label, "trial.restart", cluster_id),
        pack("repairs.list", cluster_id),
        t,
        route=pack("trial.ask", cluster_id),
        topic=make_cluster_topic(cluster_id),
    )


@on.act("trial.restart")
def restart_after_trial(turn: Turn, cluster_id: int) -> Screen:
    """Start again, or ask for the consent that this needs."""
    restart_cluster(turn.session, turn.me, cluster_id, turn.now)
    turn = replace(turn, person=access.find_actor(turn.session, turn.me.chat, turn.today))
    return show_home(turn).with_notice(turn.t("✅ The trial is archived. You can start again."))


@on.letter("restarted")
def write_restart_letter(turn: Turn, params: Mapping[str, Any]) -> Screen:
    """Tell the cluster's people that their work so far counts as a trial."""
    layout = Layout(
        turn.t("The cluster starts again after a trial"),
        context=access.get_seat(turn.me, params["cluster"]).cluster_name,
        body=join_paragraphs(
            describe_restart(turn.t), describe_cause(turn.session, params, turn.t)
        ),
    )
    return compose(layout, (make_home_row(turn.t),))
