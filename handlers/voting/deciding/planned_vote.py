"""The votes that a decision would open now. Nothing of them is stored before the opening."""

from collections.abc import Sequence
from dataclasses import dataclass, replace
from datetime import datetime, timedelta
from functools import cached_property
from typing import Any, NamedTuple

from sqlmodel import Session

from handlers.toolkit.route import decode_moment, encode_moment
from handlers.toolkit.screen import Screen
from handlers.toolkit.turn import Turn
from handlers.voting.opening_preview.ordered_terms import OrderedTerms, get_ordered_terms
from handlers.voting.wording.motion_words import format_title, make_cluster_wording
from models.criteria.rules.settings import BallotRules
from models.people.queries.members import MemberUnit, list_member_units
from models.record.rules import hash_value
from models.scoring.queries.progress_board import list_sheets
from models.scoring.tables import Period, SheetState
from models.voting.queries.conferences.conference import Conference, load_conference
from models.voting.queries.conferences.conference_plan import NextVotes, fit_to_hall, plan_decision
from models.voting.queries.conferences.programme import list_motions
from models.voting.queries.deciding.due_decisions import (
    Decision,
    ReviewState,
    classify_decision,
)
from models.voting.queries.preparing.opening import load_voting_rules
from models.voting.queries.preparing.secret_ballot_access import must_use_paper
from models.voting.rules.closing_time import choose_closing_time
from models.voting.rules.motion import VotingForm
from models.voting.rules.stated_terms import has_majority
from models.voting.rules.voting_method import (
    Manner,
    choose_form,
    find_offered_manner,
    fit_form,
    list_possible_manners,
)
from models.voting.tables import MotionState

_KEY = "planned_vote"


class Choices(NamedTuple):
    """What the head has chosen so far; the card keeps it. Empty stands for what is usual."""

    nominees: Sequence[int] = ()
    manner: str = ""
    until: str = ""
    """The deadline, encoded as in a payload."""


@dataclass(frozen=True)
class PlannedVote:
    """A review's table, honours or next election, as the head would put it to the vote."""

    turn: Turn
    review: ReviewState
    decision: Decision
    votes: NextVotes
    conference: Conference | None
    is_paper_only: bool
    """Some voter can cast no secret ballot."""
    choices: Choices
    ordered: OrderedTerms
    """What her typed order has asked for. Her later choices go before it."""

    @property
    def args(self) -> tuple[object, ...]:
        """The arguments with which each of its routes begins."""
        return (*self.review.key, self.decision)

    @property
    def kept(self) -> dict[str, Any]:
        """The choices as the card stores them, under the name of the votes that they are for."""
        name = _name_votes(self.review, self.votes)
        return {**self.ordered.kept, _KEY: [name, list(self.choices)]}

    @cached_property
    def ballot(self) -> BallotRules:
        """The voting rules of the year's criteria table."""
        return load_voting_rules(self.turn.session, self.review.cluster.id, self.review.year)

    @cached_property
    def units(self) -> Sequence[MemberUnit]:
        """The units that are entitled to vote."""
        return list_member_units(self.turn.session, self.review.cluster.id, self.turn.today)

    @property
    def manners(self) -> list[Manner]:
        """The manners that can be chosen; hands are raised only at a meeting."""
        kinds = [motion.kind for motion in self.votes.planned]
        possible = list_possible_manners(kinds, self.ballot, is_paper_only=self.is_paper_only)
        return [manner for manner in possible if self.conference or manner is not Manner.HANDS]

    @property
    def secret_manner(self) -> Manner | None:
        """How the units can vote in secret: on phones, or else on paper."""
        for manner in self.manners:
            forms = {choose_form(manner, motion.kind, self.ballot) for motion in self.votes.planned}
            if VotingForm.OPEN not in forms:
                return manner
        return None

    @property
    def chosen_manner(self) -> Manner | None:
        """The manner that replaces the motions' own forms, if one does."""
        if self.choices.manner in self.manners:
            return Manner(self.choices.manner)
        if self.ordered.secrecy and self.secret_manner:
            return self.secret_manner

        # Units that do not meet cannot be handed paper ballots, unless their rules demand it.
        is_new = not (self.votes.drafts or self.votes.again)
        avoids_paper = self.is_paper_only and self.conference is None and is_new
        return Manner.NAMED if avoids_paper and Manner.NAMED in self.manners else None

    @property
    def manner(self) -> Manner:
        """How the units would vote."""
        usual = self.conference.manner if self.conference else Manner.PHONES
        first = self.votes.planned[0]
        form = fit_form(first.form, first.kind, is_paper_only=self.is_paper_only)
        return self.chosen_manner or find_offered_manner(form, usual, self.manners)

    @property
    def takes_nominees(self) -> bool:
        """Whether it is an election's first round. A repeated or further round has its own."""
        return self.votes.office_to_nominate is not None

    @property
    def eligible(self) -> list[MemberUnit]:
        """The units that can stand, as the chair's screen lists them."""
        return self.votes.list_eligible(self.units)

    @property
    def nominees(self) -> list[MemberUnit]:
        """The units that stand: those that the head has chosen, or else those of the motion."""
        unit_ids = self.choices.nominees or self.votes.nominee_ids
        return [unit for unit in self.eligible if unit.unit_id in unit_ids]

    @property
    def takes_deadline(self) -> bool:
        """Whether the vote runs until a set time. Hands and paper are counted on the spot."""
        return self.manner not in (Manner.HANDS, Manner.PAPER)

    @property
    def minutes(self) -> int:
        """The ordered duration, which runs from the opening; 0 if none applies."""
        return self.ordered.minutes if self.takes_deadline and not self.choices.until else 0

    @property
    def until(self) -> datetime | None:
        """The deadline; None for a meeting's usual minutes from the opening."""
        if self.minutes:
            return self.turn.now + timedelta(minutes=self.minutes)

        ordered = self.ordered.until if self.takes_deadline else ""
        usual = None if self.conference else choose_closing_time(self.turn.now)
        return decode_moment(self.choices.until or ordered) or usual

    @property
    def unmet_terms(self) -> list[str]:
        """The words of her order that the vote cannot follow."""
        ordered = self.ordered
        unmet = []
        if ordered.secrecy and self.secret_manner is None:
            unmet.append(ordered.secrecy)

        has_deadline = ordered.minutes or ordered.until or self.choices.until
        if ordered.deadline and not (self.takes_deadline and has_deadline):
            unmet.append(ordered.deadline)

        if ordered.majority and not self._has_ordered_majority():
            unmet.append(ordered.majority)
        return unmet

    def _has_ordered_majority(self) -> bool:
        return all(
            has_majority(rules.terms, self.ordered.majority, len(self.units))
            for rules in self.votes.list_rules()
        )

    @cached_property
    def titles(self) -> list[str]:
        """The motions' titles, as the ballots would have them."""
        titles = []
        for motion in (*self.votes.drafts, *self.votes.again):
            is_next_round = motion.state is MotionState.CLOSED
            title = format_title(motion.title, motion.round + is_next_round, self.turn.t)
            titles.append(title.unescape())
        words, _ = make_cluster_wording(self.review.cluster, self.review.year)
        return [*titles, *map(words, self.votes.new)]

    @property
    def stamp(self) -> str:
        """A short hash of what is read back, so that a button opens this and nothing else."""
        session = self.turn.session
        review = self.review
        motions = list_motions(session, cluster_id=review.cluster.id, year=review.year)
        facts = [
            self.titles,
            [unit.unit_id for unit in self.nominees],
            self.manner.value,
            self.minutes or (encode_moment(self.until) if self.until else ""),
            review.meeting.id if review.meeting else 0,
            hash_table_state(session, review.period) if review.period else "",
            [
                f"{motion.id} {motion.version} {motion.state}"
                for motion in motions
                if classify_decision(motion) is self.decision
            ],
        ]
        return hash_value(facts)[:8]

    def choose(self, **changes: Any) -> PlannedVote:
        """Return the plan with some of its `Choices` changed."""
        return replace(self, choices=self.choices._replace(**changes))


def plan_vote(turn: Turn, review: ReviewState, decision: Decision) -> PlannedVote:
    """Plan a decision's next votes, with the choices that the card keeps for them."""
    session = turn.session
    has_page = bool(turn.installation.page)
    _, source = make_cluster_wording(review.cluster, review.year)
    votes = plan_decision(session, review, decision, source)
    is_paper_only = must_use_paper(session, review.cluster.id, turn.now, has_page=has_page)

    conference = None
    if review.meeting:
        conference = load_conference(session, review.meeting, turn.now, has_page=has_page)
        new = [fit_to_hall(draft, conference) for draft in votes.new]
    else:
        new = [
            replace(draft, form=fit_form(draft.form, draft.kind, is_paper_only=is_paper_only))
            for draft in votes.new
        ]
    votes = replace(votes, new=tuple(new))

    ordered = get_ordered_terms(turn)
    name, stored = turn.kept.get(_KEY, ("", ()))
    if name == _name_votes(review, votes):
        choices = Choices(*stored)
    elif votes.office_to_nominate:
        choices = Choices(nominees=ordered.list_nominees(votes.office_to_nominate))
    else:
        choices = Choices()
    return PlannedVote(
        turn=turn,
        review=review,
        decision=decision,
        votes=votes,
        conference=conference,
        is_paper_only=is_paper_only,
        choices=choices,
        ordered=ordered,
    )


def keep_planned_vote(turn: Turn, screen: Screen) -> Screen:
    """Carry the head's order and choices over a screen that leads back to the read-back."""
    choices = {_KEY: turn.kept[_KEY]} if _KEY in turn.kept else {}
    return replace(screen, kept={**screen.kept, **get_ordered_terms(turn).kept, **choices})


def _name_votes(review: ReviewState, votes: NextVotes) -> str:
    kinds = sorted({motion.kind for motion in votes.planned})
    return " ".join(map(str, (*review.key, *kinds)))


def hash_table_state(session: Session, period: Period) -> str:
    """Return a short hash that changes with a table's version, or with the sheets that it has."""
    sheets = sorted(
        f"{sheet.id} {sheet.points} {sheet.appraised_at}"
        for sheet in list_sheets(session, period)
        if sheet.state == SheetState.SUBMITTED
    )
    return hash_value([period.version, sheets])[:8]
