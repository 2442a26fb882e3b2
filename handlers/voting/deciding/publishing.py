"""Publish a period's result, and record whom its review has elected."""

from handlers.scoring.score_table.ranking import show_table
from handlers.scoring.score_table.undecided_matters import warn_of_undecided_matters
from handlers.toolkit import on
from handlers.toolkit.formatting import period_name
from handlers.toolkit.layout import Layout
from handlers.toolkit.layout_parts import make_rows
from handlers.toolkit.navigation import make_back_row
from handlers.toolkit.route import pack
from handlers.toolkit.screen import Screen, button, compose, join_lines
from handlers.toolkit.turn import Turn
from handlers.voting.chair_screen.election_panel import describe_term
from models.elections.queries.election import Election, load_election
from models.scoring import access
from models.scoring.rules.stages import Stage
from models.scoring.tables import Period
from models.voting.actions.conferences.conference import record_won_terms
from models.voting.actions.score_table_votes import publish_table, refuse_during_vote
from models.voting.queries.outcome.published_terms import list_elections_to_record


@on.show("decide.publishing")
def confirm_publishing(turn: Turn, period_id: int) -> Screen:
    """Ask before the result is published, and name the terms that are recorded with it."""
    t = turn.t
    period = access.load_period_to_finish(turn.session, turn.me, period_id)
    if period.stage is not Stage.LOCKED:
        return show_table(turn, period_id)

    terms = tuple(describe_term(winner, t) for winner in _list_unrecorded_winners(turn, period))
    layout = Layout(
        t("Publish the result"),
        context=period_name(period.code, period.year, t),
        body=join_lines(
            t("All units will be notified that the result is final."),
            warn_of_undecided_matters(turn, period),
            terms and t("These terms of office are recorded with it:"),
        ),
        entries=terms,
    )
    rows = make_rows(
        button(t("📣 Publish"), "decide.publish", period_id, style="primary"),
        make_back_row(t, "ranking.show", period_id, 0),
    )
    return compose(layout, rows, route=pack("decide.publishing", period_id), is_dialog=True)


def _list_unrecorded_winners(turn: Turn, period: Period) -> list[Election]:
    votes = list_elections_to_record(turn.session, turn.me, period, turn.now)
    return [load_election(turn.session, turn.me, vote.id, turn.now) for vote in votes]


@on.act("decide.publish", "agreeing.published")
def publish_result(turn: Turn, period_id: int) -> Screen:
    """Publish the result, and record the elected terms. A second press changes nothing."""
    period = access.load_period_to_finish(turn.session, turn.me, period_id, lock=True)
    if period.stage is not Stage.PUBLISHED:
        refuse_during_vote(turn.session, period)
        publish_table(turn.session, turn.me, period_id, turn.now)
    if _list_unrecorded_winners(turn, period):
        record_won_terms(turn.session, turn.me, period.cluster_id, period.year, turn.now)

    t = turn.t
    notice = join_lines(
        t("📣 The result has been published."),
        bool(_list_unrecorded_winners(turn, period))
        and t("⚠️ A term of office could not be recorded. Please check that election's result."),
    )
    return show_table(turn, period_id).with_notice(notice)
