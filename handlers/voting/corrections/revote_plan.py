"""What a vote that is held again asks, after each kind of mistake, and what follows from it."""

from collections.abc import Iterator
from dataclasses import dataclass, replace
from enum import StrEnum

from markupsafe import Markup

from handlers.honours.honour_plan_view import abbreviate_code
from handlers.honours.honour_words import format_honour_name
from handlers.toolkit.i18n import Translator, load_cluster_translator
from handlers.toolkit.turn import Turn
from handlers.voting.wording.motion_words import make_motion_wording
from models.criteria.rules.settings import Honour
from models.elections.queries.election import OFFICE_OF, find_term_of_vote
from models.elections.queries.handover import find_handover
from models.honours.queries.doubtful_honours import find_present_rank
from models.honours.queries.honour_plan import HonourPlan, PlanRow, Stand, load_plan
from models.honours.rules.honour_plan import INSTEAD_OF, UNNAMED
from models.honours.rules.honours import BARRING, judge_unit
from models.people.tables import Cluster, Office
from models.shared.refusals import UnknownButton
from models.voting.actions.corrections.revoting import NewQuestion, find_revote_meeting
from models.voting.queries.conferences.conference import find_other_winners
from models.voting.queries.mending.corrections import list_proposals_by, list_winners
from models.voting.queries.outcome.results import Result
from models.voting.queries.preparing.opening import list_members
from models.voting.rules.closing_time import choose_closing_time
from models.voting.rules.motion import MotionKind, read_options
from models.voting.rules.usual_motions import Member, MotionDraft, make_unit_option
from models.voting.tables import Motion
from models.year.queries.half_years import find_dossier_sent_day

ALL_UNITS = "all"
SAME_UNIT = "same"


class Mistake(StrEnum):
    """What was wrong with a vote. The new one changes only that."""

    COUNT = "count"
    """The question was right, and is put again as it was."""
    UNIT = "unit"
    HONOUR = "honour"
    SCORE = "score"
    """The unit was right until a score was corrected."""
    WITHDRAWN = "gone"
    """A nominee has withdrawn, and the others stand again."""

    @property
    def changes_unit(self) -> bool:
        """Whether the new vote is on another unit."""
        return self in (Mistake.UNIT, Mistake.SCORE)


@dataclass(frozen=True, slots=True)
class EarlierVote:
    """The vote that is to be held again, as the head sees it in one turn."""

    turn: Turn
    motion: Motion
    result: Result

    @property
    def is_election(self) -> bool:
        """Whether it filled an office."""
        return self.motion.kind in OFFICE_OF

    @property
    def winners(self) -> str:
        """The names of the units that it elected or proposed."""
        unit = self.result.unit
        return (
            unit.name
            if unit
            else self.turn.t.joined(self.result.list_full_names(self.result.elected))
        )

    @property
    def cluster(self) -> Cluster:
        """The cluster, in whose language titles and reasons are stored."""
        return self.turn.session.get_one(Cluster, self.motion.cluster_id)


def load_honour_plan(vote: EarlierVote) -> HonourPlan | None:
    """Return the year's ranking if the vote gave one named honour to one unit."""
    result = vote.result
    if not (result.kind is MotionKind.HONOUR and result.honour and result.passed):
        return None
    return load_plan(vote.turn.session, result.cluster_id, result.year, suggests=False)


def has_rank_changed(vote: EarlierVote) -> bool:
    """Tell whether a unit that the vote proposed has another rank today."""
    session = vote.turn.session
    proposals = list_proposals_by(session, vote.motion)
    return any(find_present_rank(session, row) != row.rank for row in proposals)


def list_nominees(vote: EarlierVote) -> list[Member]:
    """List the units that can stand in a new election: all but the winner of the other office."""
    turn = vote.turn
    result = vote.result
    taken = find_other_winners(turn.session, result.cluster_id, result.year, result.kind)
    members = list_members(turn.session, result.cluster_id, turn.today)
    return [member for member in members if member.unit_id not in taken]


def list_other_units(vote: EarlierVote, plan: HonourPlan) -> list[PlanRow]:
    """List the units that could have the honour instead."""
    honour = vote.result.honour
    return [row for row in plan.rows if honour and _is_open_to(plan, row, honour)]


def list_other_honours(vote: EarlierVote, plan: HonourPlan) -> list[Honour]:
    """List the honours that the unit could have instead."""
    row = plan.find_row(vote.motion.subject["unit"])
    honours = (honour for honour in plan.ground.table.honours if honour.code != UNNAMED.code)
    return [honour for honour in honours if row and _is_open_to(plan, row, honour)]


def _is_open_to(plan: HonourPlan, row: PlanRow, honour: Honour) -> bool:
    taken = (Stand.PROPOSED, Stand.VOTING, Stand.LEFT_OUT)
    if any(held.honour.code == honour.code and held.stand in taken for held in row.honours):
        return False
    return _qualifies(plan, row.unit_id, honour)


def can_keep_unit(vote: EarlierVote) -> bool:
    """Tell whether the unit that the vote proposed could still have its honour."""
    plan = load_honour_plan(vote)
    honour = vote.result.honour
    return bool(plan and honour and _qualifies(plan, vote.motion.subject["unit"], honour))


def _qualifies(plan: HonourPlan, unit_id: int, honour: Honour) -> bool:
    return any(
        unit.unit_id == unit_id
        and judge_unit(plan.ground.table, honour, unit, {}).why not in BARRING
        for unit in plan.ground.contenders
    )


def plan_question(vote: EarlierVote, mistake: Mistake, choice: str) -> NewQuestion:
    """Return the new question; `choice` names the right unit or honour. Raises UnknownButton."""
    motion = vote.motion
    same = NewQuestion(motion.title, dict(motion.subject), read_options(motion.options))
    if mistake is Mistake.WITHDRAWN:
        others = tuple(option for option in same.options if str(option.unit_id) != choice)
        if not vote.is_election or len(others) == len(same.options):
            raise UnknownButton
        same = replace(same, options=others)
    if vote.is_election:
        return _plan_election(vote, same, choice if mistake.changes_unit else "")
    if mistake is Mistake.COUNT or (choice == SAME_UNIT and can_keep_unit(vote)):
        return same
    return _plan_honour(vote, same, mistake, choice)


def _plan_election(vote: EarlierVote, same: NewQuestion, choice: str) -> NewQuestion:
    earlier = {option.unit_id for option in same.options}
    options = tuple(
        make_unit_option(member.unit_id, member.name)
        for member in list_nominees(vote)
        if choice == str(member.unit_id)
        or (choice == ALL_UNITS and not member.head)
        or (not choice and member.unit_id in earlier)
    )
    if not options:
        raise UnknownButton
    return replace(same, options=options)


def _plan_honour(
    vote: EarlierVote, same: NewQuestion, mistake: Mistake, choice: str
) -> NewQuestion:
    plan = load_honour_plan(vote)
    result = vote.result
    cluster = vote.cluster
    if plan is None or result.honour is None:
        raise UnknownButton
    t = load_cluster_translator(cluster)
    honour: Honour | None
    if mistake.changes_unit:
        row = next((x for x in list_other_units(vote, plan) if str(x.unit_id) == choice), None)
        honour = result.honour
        replaced = vote.winners
    else:
        honours = {abbreviate_code(x.code): x for x in list_other_honours(vote, plan)}
        row = plan.find_row(vote.motion.subject["unit"])
        honour = honours.get(choice)
        replaced = format_honour_name(result.honour, t)
    if row is None or honour is None:
        raise UnknownButton
    write_title, _ = make_motion_wording(
        cluster.locale, cluster.kind, result.year, cluster.year_kind
    )
    draft = MotionDraft(result.kind, result.form, result.terms, unit_name=row.name, honour=honour)
    # The ballot must tell the units what their yes takes away.
    title = t("%(title)s (in place of %(earlier)s)", title=write_title(draft), earlier=replaced)
    subject = same.subject | {"unit": row.unit_id, "honour": honour.code}
    subject.pop(INSTEAD_OF, None)  # it stands in place of the earlier vote, and of nothing else
    return replace(same, title=title.unescape(), subject=subject)


def state_usual_reason(mistake: Mistake, t: Translator) -> str:
    """Return the reason that is recorded unless the head types her own."""
    return {
        Mistake.COUNT: t("Votes were cast or entered by mistake"),
        Mistake.UNIT: t("The wrong unit was put to the vote"),
        Mistake.SCORE: t("The points were corrected after the vote"),
        Mistake.HONOUR: t("The wrong honour was put to the vote"),
        Mistake.WITHDRAWN: t("A nominee has withdrawn"),
    }[mistake].unescape()


def list_consequences(vote: EarlierVote, mistake: Mistake, choice: str) -> Iterator[Markup]:
    """List who votes when, and what a new result would change."""
    turn = vote.turn
    t = vote.turn.t
    result = vote.result
    if find_revote_meeting(turn.session, vote.motion, turn.now):
        yield t("The units vote now, in the meeting")
    else:
        until = t.moment(choose_closing_time(turn.now))
        yield t("The units vote on their phones until %(when)s", when=until)
    if vote.is_election:
        yield t("The unit that is elected replaces %(unit)s, which is told", unit=vote.winners)
        yield from _list_term_consequences(vote)
    elif list_proposals_by(turn.session, vote.motion):
        yield (
            t("Whoever does not pass again is no longer proposed, and is told")
            if mistake is Mistake.COUNT or choice == SAME_UNIT
            else t("If it passes, the earlier proposal for %(unit)s ends", unit=vote.winners)
        )
    yield t("The minutes give both votes and the reason")
    concerns_dossier = result.honour or (vote.is_election and list_winners(vote.motion))
    if concerns_dossier and find_dossier_sent_day(turn.session, result.cluster_id, result.year):
        yield t("The dossier that was sent will need a correction")


def _list_term_consequences(vote: EarlierVote) -> Iterator[Markup]:
    session = vote.turn.session
    t = vote.turn.t
    result = vote.result
    term = find_term_of_vote(session, result.motion_id)
    if term is None:
        return
    yield t("The recorded term passes to the unit that is elected")
    handover = find_handover(session, result.cluster_id, result.year)
    if term.office is Office.HEAD and handover and handover.outgoing_at:
        yield t("With another head, the handover begins anew")
