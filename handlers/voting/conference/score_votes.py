"""Put one change of points to the vote, or make it during the vote on the table."""

from dataclasses import replace

from handlers.documents.stored_editions import in_cluster_language
from handlers.scoring.layouts import name_item
from handlers.scoring.score_table.correcting import (
    load_editable_item,
    load_pressed_ruling,
    record_change,
    weigh_change,
)
from handlers.scoring.score_table.correcting_view import (
    ChangeEffect,
    describe_new_ranks,
    format_points,
)
from handlers.toolkit import on
from handlers.toolkit.i18n import Translator
from handlers.toolkit.reply_words import Word
from handlers.toolkit.route import pack
from handlers.toolkit.screen import Screen, to_plain_text
from handlers.toolkit.turn import Turn
from handlers.voting.chair_screen.chair_view import load_meeting_step, show_chair_screen
from handlers.voting.chair_screen.roll_first import render_roll_question
from handlers.voting.conference.chair import open_step_votes, restart_table_vote
from handlers.voting.deciding.planned_vote import plan_vote
from handlers.voting.deciding.read_back import open_planned_vote
from handlers.voting.due_decisions.words import name_review_session
from handlers.voting.next_screen import follow_opened_vote
from handlers.voting.open_votes.opening import open_or_warn
from handlers.voting.opening_preview.ordered_terms import amend_ordered_terms
from models.people.access import Right
from models.voting.actions.conferences.scoring_session import draft_score_motion
from models.voting.queries.deciding.due_decisions import (
    Decision,
    find_meeting_without_roll,
    load_period_review,
)
from models.voting.queries.deciding.score_table_votes import (
    find_open_vote_on_scores,
    is_table_changed,
)
from models.voting.queries.motion import load_motion
from models.voting.rules.closing_time import choose_closing_time
from models.voting.rules.conference import StepKind
from models.voting.rules.motion_edits import TITLE_LIMIT
from models.voting.rules.score_motion import ScoreMotion


@on.act("scores.vote", word=Word.OPEN)
def open_vote_on_change(
    turn: Turn,
    sheet_id: int,
    number: int,
    exchange_id: int = 0,
    is_as_proposed: bool = False,
    stamp: str = "",
    is_remote: bool = False,
) -> Screen:
    """Open the vote on the change on screen; at a meeting, in its manner of voting."""
    opened, _, judged = load_editable_item(turn, sheet_id, number)
    ruling = load_pressed_ruling(turn, exchange_id, stamp, is_as_proposed=is_as_proposed)
    review = load_period_review(turn.session, opened.period, turn.now)

    # Only an objection's change comes here without having passed the list of decisions.
    meeting = find_meeting_without_roll(turn.session, review, turn.now)
    if meeting and exchange_id and not is_remote:
        remote = pack("scores.vote", sheet_id, number, exchange_id, int(is_as_proposed), stamp, 1)
        return replace(render_roll_question(turn, meeting.id, remote), kept=turn.kept)

    item = judged.item
    t = in_cluster_language(turn, opened.period.cluster_id).t
    effect = weigh_change(turn, opened, item.code, ruling, turn.me)
    unit = to_plain_text(effect.pair_rows()[0][0].name, 150)
    title = _word_title(effect, unit, t)
    group_title = t(
        "Change item %(code)s of %(unit)s as shown on your private ballot",
        code=item.label,
        unit=unit,
    )
    change = ScoreMotion(
        sheet_id,
        item.code,
        ruling.value,
        ruling.reason,
        exchange_id or None,
        item_name=name_item(item, t, 200),
        answer_if_declined=t("The units did not pass this change.").unescape(),
        group_title=group_title.unescape(),
        new_ranks=describe_new_ranks(effect, t).unescape(),
    )
    session_title = name_review_session(review)
    motion = draft_score_motion(turn.session, turn.me, change, title, turn.now, session_title)
    if review.meeting:
        return open_step_votes(turn, load_meeting_step(turn, review.meeting.id), [motion])

    turn = amend_ordered_terms(turn, is_remote=True)  # any question about the roll is answered
    until = choose_closing_time(turn.now)
    warning = open_or_warn(turn, motion.session_id, [motion.id], until=until)
    return warning or follow_opened_vote(turn, motion)


@on.act("scores.restart")
def change_points_and_restart_vote(
    turn: Turn,
    sheet_id: int,
    number: int,
    exchange_id: int = 0,
    is_as_proposed: bool = False,
    stamp: str = "",
) -> Screen:
    """Make the change on screen, and hold the running vote on the table again."""
    opened, _, _ = load_editable_item(turn, sheet_id, number)
    vote = find_open_vote_on_scores(turn.session, opened.period)
    if vote:
        load_motion(turn.session, turn.me, vote.id, Right.RUN, lock=True)  # first, as a count does
    table = record_change(turn, sheet_id, number, exchange_id, is_as_proposed, stamp)

    review = load_period_review(turn.session, opened.period, turn.now)
    if meeting := review.meeting:
        asked = restart_table_vote(turn, load_meeting_step(turn, meeting.id, StepKind.TABLE))
        return (asked or show_chair_screen(turn, meeting.id)).with_notice(table.notice)
    if vote is None or not is_table_changed(turn.session, vote):
        return table

    turn = amend_ordered_terms(turn, is_remote=True)  # like the vote that it replaces
    return open_planned_vote(plan_vote(turn, review, Decision.TABLE)).with_notice(table.notice)


def _word_title(change: ChangeEffect, unit: str, t: Translator) -> str:
    old, new = (format_points(points, t) for points in change.points)
    title = t(
        "Change item %(code)s of %(unit)s from %(old)s to %(new)s points",
        code=change.item.label,
        unit=unit,
        old=old,
        new=new,
    )
    if change.result:
        title += " " + t("(appraised result: %(result)s)", result=change.result)
    return to_plain_text(title, TITLE_LIMIT)
