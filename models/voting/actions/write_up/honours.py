"""Enter the honours that a hall proposed, and take them back for a correction."""

from collections.abc import Mapping, Sequence
from dataclasses import replace
from functools import partial

from sqlalchemy import delete

from models.criteria.rules.settings import Honour
from models.honours.actions.honour_plan import choose_honour, ensure_honour, set_level
from models.honours.actions.honours import drop_proposal, propose_units
from models.honours.queries.honour_plan import HonourPlan, load_plan
from models.honours.queries.honours import list_proposals
from models.honours.tables import HonourChoice
from models.meetings.queries.past_meeting import Occasion
from models.scoring.tables import Period
from models.shared.refusals import UnknownButton
from models.voting.actions.write_up.recorder import Recorder
from models.voting.actions.write_up.sitting import Sitting
from models.voting.actions.write_up.votes import hold_votes, plan_vote
from models.voting.queries.deciding.score_table_votes import find_approval
from models.voting.refusals import HonoursNeedTable
from models.voting.rules.write_up import HallMatter, HallVote, StatedHonour, Way
from models.voting.rules.write_up_outcome import Entries
from models.voting.tables import Motion


def load_level_plan(recorder: Recorder, occasion: Occasion, level: str) -> HonourPlan:
    """Store whose honours are proposed, and return the plan. Refuses: HonoursNeedTable."""
    key = (occasion.cluster_id, occasion.year)
    if level:
        set_level(recorder.session, recorder.me, *key, level, recorder.now)
    plan = load_plan(recorder.session, *key, asks_level=True)
    if plan is None:
        raise HonoursNeedTable
    return plan


def enter_honours(sitting: Sitting, period: Period) -> None:
    """Put exactly the stated honours to the vote, or propose them without one.

    Refuses: HonoursNeedTable, and what naming, proposing and voting refuse.
    """
    recorder = sitting.recorder
    session = recorder.session
    draft = sitting.draft
    if draft.honours is None:
        raise UnknownButton
    if not period.stage.is_fixed or find_approval(session, period).needs_vote:
        raise HonoursNeedTable

    plan = load_level_plan(recorder, sitting.occasion, draft.level)
    key = (plan.cluster_id, plan.year)
    # The ranking is to suggest nothing beside her list.
    choose_honour(session, recorder.me, *key, [row.unit_id for row in plan.rows], "", recorder.now)
    names = dict.fromkeys(stated.name for stated in draft.honours)
    by_name = {name: ensure_honour(session, recorder.me, *key, name) for name in names}
    honours = {stated: by_name[stated.name] for stated in draft.honours}
    if draft.get_way(HallMatter.HONOURS) is Way.AGREED:
        _propose_without_vote(sitting, honours)
    elif honours:
        _vote_on_honours(sitting, plan, honours)


def _propose_without_vote(sitting: Sitting, honours: Mapping[StatedHonour, Honour]) -> None:
    recorder = sitting.recorder
    session = recorder.session
    key = (sitting.occasion.cluster_id, sitting.occasion.year)
    before = {(row.id, row.state) for row in list_proposals(session, *key)}
    picks = [(stated.unit_id, honour.code) for stated, honour in honours.items()]
    sitting.settle_without_vote(
        partial(propose_units, session, recorder.me, *key, picks, recorder.now)
    )
    made = (row for row in list_proposals(session, *key) if (row.id, row.state) not in before)
    sitting.entries.proposal_ids = tuple(row.id for row in made)


def _vote_on_honours(
    sitting: Sitting, plan: HonourPlan, honours: Mapping[StatedHonour, Honour]
) -> None:
    planned = {}
    for stated, honour in honours.items():
        row = plan.find_row(stated.unit_id)
        if row is None:
            raise UnknownButton
        vote = HallVote(HallMatter.HONOURS, stated)
        subject = {"unit": row.unit_id, "honour": honour.code, "period": plan.ground.period_id}
        usual = plan_vote(sitting, vote)
        planned[vote] = replace(usual, subject=subject, unit_name=row.name, honour=honour)
    hold_votes(sitting, planned)


def strike_honours(
    recorder: Recorder, occasion: Occasion, motions: Sequence[Motion], entries: Entries
) -> None:
    """Delete what a write-up has proposed, so that the ranking suggests its honours again."""
    session = recorder.session
    motion_ids = {motion.id for motion in motions}
    for row in list_proposals(session, occasion.cluster_id, occasion.year):
        if row.id in entries.proposal_ids or row.motion_id in motion_ids:
            drop_proposal(session, recorder.me, row, recorder.now)
    choices = delete(HonourChoice).filter_by(cluster_id=occasion.cluster_id, year=occasion.year)
    session.execute(choices)
    entries.proposal_ids = ()
