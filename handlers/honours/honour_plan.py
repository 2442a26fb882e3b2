"""The year's honours: the head chooses them by the ranking, and has them voted on or recorded."""

from handlers.honours import honour_plan_view as view
from handlers.honours.honour_year_view import render_planned_honours, render_proposals
from handlers.honours.unvoted_proposals import read_back_proposals
from handlers.toolkit import on
from handlers.toolkit.field_kinds import ForOthers, OwnValue
from handlers.toolkit.i18n import load_cluster_translator
from handlers.toolkit.screen import Screen
from handlers.toolkit.turn import Turn
from handlers.voting.chair_screen.chair_view import (
    load_meeting_step,
    render_conference_step,
    show_step,
)
from handlers.voting.deciding.planned_vote import keep_planned_vote
from handlers.voting.deciding.read_back import show_decision
from handlers.voting.open_votes import opening
from handlers.voting.wording.motion_words import make_motion_wording
from models.criteria.rules.settings import Honour
from models.honours.actions import honour_plan as act
from models.honours.actions.honours import propose_units, set_quota
from models.honours.queries.honour_plan import HonourPlan, find_due_review, load_plan
from models.honours.queries.honours import (
    list_proposals,
    load_year_honours,
    map_years_votes,
    require_honour_planner,
)
from models.people.access import (
    Right,
    holds_right,
    load_own_cluster,
)
from models.scoring.tables import PeriodCode
from models.shared.refusals import UnknownButton, WholeNumberNeeded
from models.voting.queries.deciding.due_decisions import Decision
from models.voting.queries.preparing.agenda import find_running_meeting
from models.voting.refusals import NoAgreedTable
from models.voting.rules.conference import StepKind, StepProgress
from models.year.queries.half_years import find_dossier_sent_day

MAX_DIGITS = 2


def _find_plan(turn: Turn, cluster_id: int, year: int, meeting_id: int = 0) -> HonourPlan | None:
    """Read the plan. Once the conference has decided anything and is over, nothing is suggested."""
    key = (turn.session, cluster_id, year)
    is_due = meeting_id or find_due_review(*key, turn.now)
    is_decided = not is_due and (list_proposals(*key) or map_years_votes(*key))
    return load_plan(
        *key,
        suggests=not (is_decided or find_dossier_sent_day(*key)),
        asks_level=True,
        meeting=find_running_meeting(turn.session, cluster_id, turn.now),
    )


def _require_plan(turn: Turn, cluster_id: int, year: int, meeting_id: int = 0) -> HonourPlan:
    require_honour_planner(turn.me, cluster_id, year)
    plan = _find_plan(turn, cluster_id, year, meeting_id)
    if plan is None:
        raise NoAgreedTable
    return plan


def _find_honour(plan: HonourPlan, code: str) -> Honour:
    """Find an honour by its code, or by the abbreviation of that."""
    for honour in plan.ground.table.honours:
        if code in (honour.code, view.abbreviate_code(honour.code)):
            return honour
    raise UnknownButton


@on.show("honours.show")
def show_honours(turn: Turn, cluster_id: int, year: int, page: int = 0) -> Screen:
    """Show the year's honours; the head can change them."""
    honours = load_year_honours(turn.session, turn.me, cluster_id, year, turn.today)
    plan = _find_plan(turn, cluster_id, year) if honours.may_run else None
    if plan is None:
        return render_proposals(honours, page, turn.t)
    is_head = holds_right(turn.me, cluster_id, Right.MANAGE, year)
    return render_planned_honours(honours, plan, turn.t, is_head=is_head)


def _show_result(turn: Turn, cluster_id: int, year: int, meeting_id: int) -> Screen:
    """Return to the ranking on which the change began."""
    if meeting_id == view.BEFORE_VOTE:
        return show_decision(turn, cluster_id, year, PeriodCode.YEAR_END, Decision.HONOURS)
    if meeting_id:
        # The ranking's main button opens votes, so it ignores the second tap of a double tap.
        return show_step(turn, meeting_id, StepKind.HONOURS).with_chat(unasked=True)
    return show_honours(turn, cluster_id, year)


def _find_later_step(turn: Turn, meeting_id: int) -> Screen | None:
    """Return the chair's screen if the browser's Back has led to a choice of a finished step."""
    if meeting_id in (0, view.BEFORE_VOTE):
        return None
    context = load_meeting_step(turn, meeting_id)
    honours = context.conference.find_step(StepKind.HONOURS)
    is_over = honours and honours is not context.step and honours.state is StepProgress.DONE
    return render_conference_step(context) if is_over else None


@on.show("honours.levels")
def ask_level(turn: Turn, cluster_id: int, year: int, meeting_id: int) -> Screen:
    """Ask whose honours the cluster proposes."""
    plan = _require_plan(turn, cluster_id, year, meeting_id)
    return keep_planned_vote(turn, view.ask_level(plan, meeting_id, turn.t))


@on.act("honours.level", light=True)
def save_level(turn: Turn, cluster_id: int, year: int, level: str, meeting_id: int) -> Screen:
    """Suggest that authority's honours."""
    act.set_level(turn.session, turn.me, cluster_id, year, level, turn.now)
    return _show_result(turn, cluster_id, year, meeting_id)


@on.show("honours.units")
def list_units(turn: Turn, cluster_id: int, year: int, meeting_id: int, page: int = 0) -> Screen:
    """List the whole ranking."""
    if moved_on := _find_later_step(turn, meeting_id):
        return moved_on
    plan = _require_plan(turn, cluster_id, year, meeting_id)
    return keep_planned_vote(turn, view.render_units(plan, meeting_id, page, turn.t))


@on.show("honours.row")
def ask_honour(turn: Turn, cluster_id: int, year: int, unit_id: int, meeting_id: int) -> Screen:
    """Ask which honour a unit is to be proposed for."""
    if moved_on := _find_later_step(turn, meeting_id):
        return moved_on
    plan = _require_plan(turn, cluster_id, year, meeting_id)
    row = plan.find_row(unit_id)
    if row is None:
        raise UnknownButton
    return keep_planned_vote(turn, view.ask_honour(plan, row, meeting_id, turn.t))


@on.act("honours.plan", light=True)
@on.act("honours.set")
def set_honour(
    turn: Turn, cluster_id: int, year: int, unit_id: int, code: str, meeting_id: int
) -> Screen:
    """Put one of the year's honours beside a unit, or none.

    That is only a draft, unless it gives a proposal its missing name, of which the unit is told.
    """
    plan = _require_plan(turn, cluster_id, year, meeting_id)
    chosen = "" if code == view.NO_HONOUR else _find_honour(plan, code).code
    act.choose_honour(turn.session, turn.me, cluster_id, year, [unit_id], chosen, turn.now)
    return _show_result(turn, cluster_id, year, meeting_id)


@on.text("honours.named", kind=ForOthers())
def assign_typed_honour(
    turn: Turn, cluster_id: int, year: int, unit_id: int, meeting_id: int
) -> Screen:
    """Put the typed honour beside a unit."""
    act.name_honour(turn.session, turn.me, cluster_id, year, unit_id, turn.text, turn.now)
    return _show_result(turn, cluster_id, year, meeting_id)


@on.act("honours.share")
def assign_honour_to_tied_units(
    turn: Turn, cluster_id: int, year: int, code: str, meeting_id: int
) -> Screen:
    """Put an honour beside all units that tie for it, in place of a choice among them."""
    plan = _require_plan(turn, cluster_id, year, meeting_id)
    honour = _find_honour(plan, code)
    units = plan.group_tied().get(honour.code, [])
    act.choose_honour(turn.session, turn.me, cluster_id, year, units, honour.code, turn.now)
    return _show_result(turn, cluster_id, year, meeting_id)


@on.act("honours.vote")
def prepare_votes(turn: Turn, cluster_id: int, year: int) -> Screen:
    """Lead to the vote on the planned honours: in a meeting that is due, else by itself."""
    cluster = load_own_cluster(turn.session, turn.me, cluster_id)
    plan = _require_plan(turn, cluster_id, year)
    if meeting_id := find_due_review(turn.session, cluster_id, year, turn.now):
        return show_step(turn, meeting_id, StepKind.HONOURS)
    if plan.lacks_level:
        return view.ask_level(plan, 0, turn.t)

    words, source = make_motion_wording(cluster.locale, cluster.kind, year, cluster.year_kind)
    t = load_cluster_translator(cluster)
    title = t("Proposals for honours in %(year)s", year=year).unescape()
    session_id = act.prepare_votes(turn.session, turn.me, plan, title, source, words, turn.now)
    return opening.preview_drafts(turn, session_id)


@on.show("honours.making")
def confirm_proposing_without_vote(turn: Turn, cluster_id: int, year: int) -> Screen:
    """Ask before honours become proposals without a vote in the bot."""
    plan = _require_plan(turn, cluster_id, year)
    if not plan.recordable:
        return show_honours(turn, cluster_id, year)
    return read_back_proposals(turn, plan)


@on.act("honours.made")
def record_honour_proposals(turn: Turn, cluster_id: int, year: int) -> Screen:
    """Propose exactly the honours that were read back."""
    picks = [(int(unit_id), str(code)) for unit_id, code in turn.kept.get("picks", [])]
    count = propose_units(turn.session, turn.me, cluster_id, year, picks, turn.now)
    t = turn.t
    notice = t.n(
        "✅ %(count)s proposal has been recorded.",
        "✅ %(count)s proposals have been recorded.",
        count,
    )
    screen = show_honours(turn, cluster_id, year)
    return screen.with_notice(notice if count else t("These proposals are recorded already."))


@on.show("honours.quotas")
def list_quotas(turn: Turn, cluster_id: int, year: int) -> Screen:
    """List how many units may be proposed for each honour in the year."""
    return view.render_quotas(_require_plan(turn, cluster_id, year), turn.t)


@on.show("honours.quota")
def ask_quota(turn: Turn, cluster_id: int, year: int, code: str) -> Screen:
    """Ask how many units may be proposed for one honour."""
    plan = _require_plan(turn, cluster_id, year)
    return view.ask_quota(plan, _find_honour(plan, code), turn.t)


@on.text("honours.counted", kind=OwnValue())
def save_quota(turn: Turn, cluster_id: int, year: int, code: str) -> Screen:
    """Save the typed quota of an honour."""
    number = turn.text.strip()
    if not (number.isascii() and number.isdecimal() and len(number) <= MAX_DIGITS):
        raise WholeNumberNeeded(number[:30])
    set_quota(turn.session, turn.me, cluster_id, year, code, int(number), turn.now)
    notice = turn.t("✅ The number of places has been recorded.")
    return show_honours(turn, cluster_id, year).with_notice(notice)
