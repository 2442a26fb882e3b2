"""What stands in a cluster on the matters that its units decide, and how two readings differ.

A difference is plain JSON, because a request for a second office stores it.
`models.voting.rules.differences` lists the keys that must keep their form.
"""

from collections.abc import Collection, Iterator, Mapping, Sequence
from dataclasses import dataclass
from datetime import date, datetime, timedelta
from decimal import Decimal
from typing import Any, NamedTuple

from sqlmodel import Session, col, select

from models.criteria.queries import read_table_document
from models.criteria.rules.comparison import compare_tables
from models.criteria.tables import CriteriaSet, SetState
from models.elections.queries.election import OFFICE_OF
from models.elections.rules.terms_of_office import compute_usual_term, is_curtailed
from models.honours.queries.honour_list import is_about_honour
from models.honours.queries.honours import list_proposals, map_years_votes
from models.honours.queries.unvoted_honours import list_bypassing
from models.honours.tables import HonourProposal, HonourState
from models.people.access import Actor, Right, list_own_unit_ids, may_in_review
from models.people.queries.members import list_member_units
from models.people.queries.unit_changes import load_memberships
from models.people.rules.consent import ConsentState
from models.people.tables import Cluster, ConsentRequest, Office, OfficeTerm
from models.scoring.queries.score_table.changes import (
    favours_units,
    is_item_voted,
    list_favoured_units,
)
from models.scoring.queries.score_table.ranking import load_score_table
from models.scoring.queries.score_table.scores import ScoreTable, TableRow
from models.scoring.rules.stages import Stage, TableApproval
from models.scoring.tables import Entry, Period, Sheet
from models.scoring.visibility import build_reader
from models.shared.dates import get_local_date
from models.shared.years import YearKind
from models.voting.queries.deciding.score_table_votes import find_approval, find_unsettled_vote
from models.voting.queries.deciding.voted_criteria import (
    contradicts_votes,
    describe_lowering,
    has_counted_vote,
    is_rejected,
    read_voting_rule,
)
from models.voting.queries.mending.corrections import list_winners
from models.voting.queries.mending.told_votes import (
    ToldVote,
    Unvoted,
    list_told_votes,
    list_unvoted,
)
from models.voting.queries.outcome.void_votes import has_asked_units
from models.voting.rules.motion import MotionKind
from models.voting.rules.score_motion import CHANGE
from models.voting.rules.strictness import is_weaker
from models.voting.tables import Motion, MotionState, ReviewSession, is_set_aside

Difference = dict[str, Any]
"""Its `kind` is `term`, `honour`, `criteria`, `period`, `table`, `ranking` or `told`."""
SCORE_DIFFERENCES = frozenset({"period", "table", "ranking"})
YEARS_BACK = 2
"""Votes and periods of earlier years are not read: no office can act on them any more."""
_ENDED = (HonourState.WITHDRAWN, HonourState.NOT_AWARDED)


class Term(NamedTuple):
    """What has become of an election. `unit_id` is 0 if it chose nobody."""

    office: Office
    year: int
    unit_id: int
    days: tuple[date, date] | None
    rivals: frozenset[int]
    """The units that hold the office although they have not won it."""
    has_left: bool
    year_kind: YearKind


class Scores(NamedTuple):
    """A period's score table. Only one under review is read whole; a locked one has its version."""

    stage: Stage
    version: int
    approval: TableApproval
    table: ScoreTable | None
    is_unsettled: bool
    """The units were asked, and neither a passed vote nor a second office has answered."""


@dataclass(frozen=True, slots=True)
class DecidedFacts:
    """One reading of a cluster. It holds no database row, so later writes leave it as it is."""

    cluster_id: int
    terms: Mapping[int, Term]
    """By the id of the election."""
    honours_as_voted: Mapping[int, bool]
    """By the id of each proposal on which there was a vote."""
    criteria: Mapping[int, int]
    """The id of the table in force, by year."""
    scores: Mapping[int, Scores]
    """By the id of the period."""
    score_counts: frozenset[int]
    """The counted votes on a score table or on a change of points."""
    consents: frozenset[int]
    unvoted_honours: frozenset[int]
    """The standing proposals without any vote, in the `honour_years`."""
    honour_years: frozenset[int]
    """The years in which a vote on an honour has been opened."""
    told_votes: Mapping[ToldVote, set[Unvoted]]
    """What stands without a vote, in each matter that an unapplied write-up tells as voted."""

    def list_changed_kinds(self, later: DecidedFacts) -> set[str]:
        """List the kinds of difference about whose matter a later reading says something else."""
        kinds = {
            "term": self.terms != later.terms,
            "honour": self.honours_as_voted != later.honours_as_voted
            or self.unvoted_honours != later.unvoted_honours,
            "criteria": self.criteria != later.criteria,
            "told": self.told_votes != later.told_votes,
            **dict.fromkeys(SCORE_DIFFERENCES, _list_versions(self) != _list_versions(later)),
        }
        return {kind for kind, has_changed in kinds.items() if has_changed}


def _list_versions(facts: DecidedFacts) -> list[tuple[Stage, int, TableApproval]]:
    return [(x.stage, x.version, x.approval) for _, x in sorted(facts.scores.items())]


def read_decided_facts(
    session: Session, me: Actor | None, cluster_id: int, now: datetime
) -> DecidedFacts:
    """Read a cluster's terms, honours, criteria and score tables, whether passed or rejected."""
    cluster = session.get(Cluster, cluster_id)  # the work may have removed it
    year_kind = cluster.year_kind if cluster else YearKind.CALENDAR
    since = year_kind.get_year(get_local_date(now)) - YEARS_BACK
    opened = session.exec(
        select(Motion, ReviewSession.year)
        .join(ReviewSession, col(ReviewSession.id) == Motion.session_id)
        .where(Motion.cluster_id == cluster_id, Motion.state != MotionState.DRAFT)
        .where(ReviewSession.year >= since)
        .order_by(col(Motion.closed_at).nulls_last(), col(Motion.id))
    ).all()
    counted = [(vote, year) for vote, year in opened if vote.state is MotionState.CLOSED]
    adopted = (
        select(CriteriaSet.year, CriteriaSet.id)
        .where(CriteriaSet.cluster_id == cluster_id)
        .where(col(CriteriaSet.state).in_((SetState.ADOPTED, SetState.FROZEN)))
        .order_by(col(CriteriaSet.version))
    )
    periods = select(Period).where(Period.cluster_id == cluster_id, Period.year >= since)
    given = select(ConsentRequest.id).filter_by(cluster_id=cluster_id, state=ConsentState.GIVEN)
    score_counts = frozenset(
        vote.id
        for vote, _ in counted
        if vote.kind is MotionKind.SCORE_TABLE or CHANGE in vote.subject
    )
    honour_years = {year for vote, year in opened if is_about_honour(vote)}
    honours_as_voted, unvoted_honours = _read_honours(session, cluster_id, honour_years)
    return DecidedFacts(
        cluster_id=cluster_id,
        terms=_read_terms(session, cluster_id, opened, year_kind),
        honours_as_voted=honours_as_voted,
        criteria=dict(session.exec(adopted).all()),
        scores={
            period.id: _read_scores(session, me, period, now, has_votes=bool(score_counts))
            for period in session.exec(periods).all()
        },
        score_counts=score_counts,
        consents=frozenset(session.exec(given)),
        unvoted_honours=unvoted_honours,
        honour_years=frozenset(honour_years),
        told_votes={
            told: list_unvoted(session, cluster_id, told)
            for told in list_told_votes(session, cluster_id, since)
        },
    )


def _is_standing_election(session: Session, motion: Motion) -> bool:
    """Say whether a vote has asked the units about an office, and no later one has replaced it."""
    if motion.kind not in OFFICE_OF:
        return False
    if motion.state is MotionState.CLOSED:
        return not is_set_aside(motion)
    return has_asked_units(session, motion)


def _find_winner(election: Motion) -> int:
    is_counted = election.state is MotionState.CLOSED
    return min(list_winners(election), default=0) if is_counted else 0


def _read_terms(
    session: Session, cluster_id: int, opened: Sequence[tuple[Motion, int]], year_kind: YearKind
) -> dict[int, Term]:
    elections = [(vote, year) for vote, year in opened if _is_standing_election(session, vote)]
    if not elections:
        return {}
    rows = session.exec(select(OfficeTerm).filter_by(cluster_id=cluster_id)).all()
    memberships = load_memberships(session, cluster_id)
    # An election that chose somebody outranks a later one that did not.
    by_weight = sorted(elections, key=lambda election: bool(_find_winner(election[0])))
    last_word = {(vote.kind, year): vote.id for vote, year in by_weight}
    terms = {}
    for vote, year in elections:
        office = OFFICE_OF[vote.kind]
        winner = _find_winner(vote)
        held = [row for row in rows if row.office is office]
        days = next(((row.from_on, row.to_on) for row in held if row.motion_id == vote.id), None)
        if days is None and last_word[vote.kind, year] != vote.id:
            continue
        voted_at = vote.closed_at or vote.opened_at
        elected_on = get_local_date(voted_at) if voted_at else date.min
        first, last = days or compute_usual_term(year, elected_on, year_kind)
        later = [row for row in held if elected_on < row.from_on <= last and row.to_on >= first]
        # An office that this election has left vacant may be filled by another one.
        rivals = {row.unit_id for row in later if winner or row.motion_id is None} - {winner}
        has_left = winner in memberships and (memberships[winner].to_on or last) < last
        terms[vote.id] = Term(
            office=office,
            year=year,
            unit_id=winner,
            days=days,
            rivals=frozenset(rivals),
            has_left=has_left,
            year_kind=year_kind,
        )
    return terms


def _read_honours(
    session: Session, cluster_id: int, years: Collection[int]
) -> tuple[dict[int, bool], frozenset[int]]:
    """Return whether each voted proposal is as voted, and the ids of the standing other ones."""
    is_as_voted = {}
    unvoted = set()
    for year in years:
        proposals = list_proposals(session, cluster_id, year)
        votes = map_years_votes(session, cluster_id, year) if proposals else {}
        for row in proposals:
            if (vote := votes.get((row.unit_id, row.code))) and not vote.waits:
                is_as_voted[row.id] = vote.passed != (row.state in _ENDED)
            elif row.motion_id is None and row.state is not HonourState.WITHDRAWN:
                unvoted.add(row.id)
    return is_as_voted, frozenset(unvoted)


def _read_scores(
    session: Session, me: Actor | None, period: Period, now: datetime, *, has_votes: bool
) -> Scores:
    approval = TableApproval.NONE
    is_unsettled = False
    table = None
    today = get_local_date(now)
    if (has_votes or period.voted_version is not None) and period.stage.is_open:
        approval = find_approval(session, period)
        is_unsettled = find_unsettled_vote(session, period) is not None
    if period.stage is Stage.REVIEW:
        table = load_score_table(
            session, period, build_reader(session, me, period, today), now, today
        )
    return Scores(period.stage, period.version, approval, table, is_unsettled)


def list_differences(
    session: Session, me: Actor | None, before: DecidedFacts, after: DecidedFacts, today: date
) -> list[Difference]:
    """List what has changed between two readings that no count and no second office covers.

    Call it while the database is as `after` found it.
    """
    if after.consents - before.consents:
        return []
    own = list_own_unit_ids(me, before.cluster_id) if me else set()
    return [
        *_compare_terms(before.terms, after.terms, own, today),
        *_compare_honours(session, before.honours_as_voted, after.honours_as_voted),
        *_compare_unvoted_honours(session, before, after),
        *_compare_criteria(session, before, after, today),
        *_compare_scores(session, me, before, after, own),
        *_compare_told_votes(before, after),
    ]


def _compare_told_votes(before: DecidedFacts, after: DecidedFacts) -> Iterator[Difference]:
    for told in sorted(before.told_votes.keys() & after.told_votes.keys()):
        for unit_id, what in sorted(after.told_votes[told] - before.told_votes[told]):
            yield {
                "kind": "told",
                "year": told.year,
                "review": told.review.value,
                "matter": told.matter.value,
                "unit": unit_id,
                "what": what,
                "gaining": [unit_id] if unit_id else [],
            }


def _compare_terms(
    before: Mapping[int, Term], after: Mapping[int, Term], own: Collection[int], today: date
) -> Iterator[Difference]:
    pairs = {key: (before[key], new) for key, new in after.items() if key in before}
    # A unit may give up its own term, and a winner its lesser office.
    promoted = {new.unit_id for old, new in pairs.values() if new.days and not old.days}
    for motion_id, (old, new) in pairs.items():
        if old.days:
            is_cut = new.days != old.days and new.unit_id not in promoted
            last_day = new.year_kind.get_last_day(new.year)
            is_cut &= new.days is None or new.days[1] <= last_day or _is_short(new, today)
        else:
            is_cut = _is_short(new, today)
        days = new.days
        if postponed := _find_postponed_days(old, new, today):
            is_cut = True
            days = postponed
        rivals = sorted(new.rivals - old.rivals)
        leaves = new.has_left and not old.has_left
        if (is_cut or rivals or leaves) and new.unit_id not in own:
            yield {
                "kind": "term",
                "motion": motion_id,
                "office": new.office.value,
                "unit": new.unit_id,
                "days": [day.isoformat() for day in days or ()] if is_cut else [],
                "rivals": rivals,
                "gaining": rivals,
                "leaves": leaves,
            }


def _find_postponed_days(old: Term, new: Term, today: date) -> tuple[date, date] | None:
    """Return the days of an unrecorded term, if another kind of year delays or shortens it."""
    if new.days or not new.unit_id:
        return None
    days = compute_usual_term(new.year, today, new.year_kind)
    return days if is_curtailed(days, compute_usual_term(old.year, today, old.year_kind)) else None


def _is_short(term: Term, today: date) -> bool:
    if term.days is None:
        return False
    eve = min(today, term.days[0] - timedelta(days=1))
    return is_curtailed(term.days, compute_usual_term(term.year, eve, term.year_kind))


def _compare_honours(
    session: Session, before: Mapping[int, bool], after: Mapping[int, bool]
) -> Iterator[Difference]:
    for proposal_id, is_as_voted in after.items():
        if not is_as_voted and before.get(proposal_id, True):
            yield _describe_proposal(session.get_one(HonourProposal, proposal_id))


def _compare_unvoted_honours(
    session: Session, before: DecidedFacts, after: DecidedFacts
) -> Iterator[Difference]:
    added_ids = sorted(after.unvoted_honours - before.unvoted_honours)
    added = [session.get_one(HonourProposal, proposal_id) for proposal_id in added_ids]
    for year in sorted(before.honour_years):
        rows = {(row.unit_id, row.code): row for row in added if row.year == year}
        for pair in sorted(list_bypassing(session, before.cluster_id, year, rows)):
            yield {**_describe_proposal(rows[pair]), "is_undecided": True}


def _describe_proposal(row: HonourProposal) -> Difference:
    honour = {"unit": row.unit_id, "vi": row.vi, "en": row.en, "year": row.year, "code": row.code}
    gaining = [] if row.state in _ENDED else [row.unit_id]
    return {"kind": "honour", "state": row.state.value, "gaining": gaining, **honour}


def _compare_criteria(
    session: Session, before: DecidedFacts, after: DecidedFacts, today: date
) -> Iterator[Difference]:
    for year, set_id in after.criteria.items():
        if before.criteria.get(year) == set_id:
            continue
        new = session.get_one(CriteriaSet, set_id)
        lowering = {}
        changed = []
        if earlier := [known for known in before.criteria if known <= year]:
            old = session.get_one(CriteriaSet, before.criteria[max(earlier)])
            terms = read_voting_rule(session, new)
            rule = read_voting_rule(session, old)
            entitled = len(list_member_units(session, before.cluster_id, today))
            if is_weaker(terms, rule, entitled):
                lowering = describe_lowering(terms, rule, entitled)
            changed = _list_changed_items(old, new)
        verdict = contradicts_votes(session, new)
        is_uncounted = not has_counted_vote(session, new)
        if verdict or (lowering and verdict is None):
            yield {
                "kind": "criteria",
                "year": year,
                "stamp": new.stamp,
                "changed": changed,
                "is_voted": bool(verdict),
                **({"is_rejected": True} if is_rejected(session, new) else {}),
                **({"is_undecided": True} if verdict and is_uncounted else {}),
                **lowering,
            }


def _list_changed_items(old: CriteriaSet, new: CriteriaSet) -> list[str]:
    changes = compare_tables(read_table_document(old), read_table_document(new))
    revalued = (item for _, item in changes.revalued)
    return [item.code for item in (*changes.added, *changes.removed, *revalued, *changes.reworded)]


def _compare_scores(
    session: Session,
    me: Actor | None,
    before: DecidedFacts,
    after: DecidedFacts,
    own: Collection[int],
) -> Iterator[Difference]:
    if before.score_counts != after.score_counts:  # a count or its annulment has made the change
        return
    for period_id, old in before.scores.items():
        new = after.scores.get(period_id, old)
        about = {"period": period_id, "version": old.version}
        if new.stage is Stage.CANCELLED and old.stage is not Stage.CANCELLED:
            if _list_answering_units(session, period_id).difference(own):
                yield {"kind": "period", **about}
        elif old.stage.is_fixed and (new.version != old.version or not new.stage.is_fixed):
            yield {"kind": "table", "is_rejected": False, **about}
        elif _passes_over_vote(old, new):
            yield {
                "kind": "table",
                "is_rejected": old.approval is TableApproval.REJECTED,
                "is_undecided": old.approval is not TableApproval.REJECTED,
                "is_publishing": new.stage is Stage.PUBLISHED,
                **about,
            }
        elif old.table and new.table and old.table.rows != new.table.rows:
            is_head = me and may_in_review(me, old.table.period, Right.RUN)
            change = _compare_rows(session, old.table, new.table, own if is_head else ())
            is_unapproved = old.approval is TableApproval.APPROVED and new.version != old.version
            if is_unapproved or change["voted"] or change["is_favoured"]:
                yield {"kind": "ranking", "is_approved": is_unapproved, **about, **change}


def _passes_over_vote(old: Scores, new: Scores) -> bool:
    """Say whether a table was locked or published although a vote on it is unsettled."""
    has_advanced = new.stage.is_fixed and new.stage is not old.stage
    # Somebody else may have opened the vote between the two readings.
    return has_advanced and (old.is_unsettled or new.is_unsettled)


def _list_answering_units(session: Session, period_id: int) -> set[int]:
    """List the units with any answer. Drafts count, or the head could return the sheets first."""
    has_answer = select(Entry.sheet_id).where(Entry.sheet_id == Sheet.id).exists()
    return {*session.exec(select(Sheet.unit_id).where(Sheet.period_id == period_id, has_answer))}


def _compare_rows(
    session: Session, before: ScoreTable, after: ScoreTable, own: Collection[int]
) -> Difference:
    old_rows = {row.sheet_id: row for row in before.rows}
    pairs = [(old_rows[row.sheet_id], row) for row in after.rows if row.sheet_id in old_rows]
    return {
        "is_favoured": favours_units(before, after, own),
        "gaining": list_favoured_units(before, after),
        "voted": [
            code
            for old, new in pairs
            for code in sorted(old.items.keys() | new.items.keys())
            if _get_points(old, code) != _get_points(new, code)
            and is_item_voted(session, old.sheet_id, code)
        ],
        "totals": [
            [old.unit_id, *(None if row.final is None else str(row.final) for row in (old, new))]
            for old, new in pairs
            if old.final != new.final
        ],
        "ranks": [[old.unit_id, old.rank, new.rank] for old, new in pairs if old.rank != new.rank],
        "grounds": [
            [old.unit_id, code, code in new.grounds]
            for old, new in pairs
            for code in sorted({*old.grounds} ^ {*new.grounds})
        ],
    }


def _get_points(row: TableRow, code: str) -> Decimal | None:
    return row.items[code].final if code in row.items else None
