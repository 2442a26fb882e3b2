"""A write-up's draft on the head's card, with what is known of its meeting and what is due."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace
from functools import cached_property
from typing import Any, NamedTuple

from pydantic import TypeAdapter

from handlers.meetings.meeting_letters_view import propose_title
from handlers.pledges.agreement import suggest_deadline
from handlers.scoring.score_table.stage_changes import load_scores
from handlers.toolkit.i18n import load_cluster_translator
from handlers.toolkit.turn import Turn
from handlers.voting.wording.motion_words import make_cluster_wording
from models.honours.queries.honour_plan import HonourPlan
from models.meetings.queries.meeting import list_invited_ids
from models.meetings.queries.past_meeting import (
    Occasion,
    find_meeting_to_write_up,
    find_planned_start,
)
from models.meetings.tables import REVIEWED, Meeting, MeetingKind, has_current_roll, is_written_up
from models.people.access import Right, holds_right
from models.people.queries.members import MemberUnit, list_member_units
from models.people.tables import Cluster
from models.pledges.queries.agreement import (
    AgreementState,
    find_current_agreement_id,
    load_agreement,
    may_lead_signing,
)
from models.scoring.queries.period import find_period
from models.scoring.queries.score_table.scores import ScoreTable
from models.shared.dates import get_local_date
from models.voting.actions.score_table_votes import lock_table
from models.voting.actions.write_up.recorder import Recorder, rehearse_changes
from models.voting.actions.write_up.recording import plan_honours, present_table
from models.voting.queries.conferences.conference import Conference, load_conference
from models.voting.queries.due_decisions import (
    Decision,
    ReviewState,
    is_decision_due,
    list_vacant_offices,
)
from models.voting.queries.signers import find_signer
from models.voting.queries.write_up import DECISIONS
from models.voting.rules.write_up import ELECTIONS, HallMatter, PointChange, Way, WriteUp

KEY = "write_up"
_JSON = TypeAdapter(WriteUp)


class Ranking(NamedTuple):
    """The scores and the honours as a draft would leave them."""

    table: ScoreTable
    plan: HonourPlan | None
    """None unless the meeting decides honours."""
    unapproved: Sequence[PointChange]
    """The changes that a second office has to confirm."""


@dataclass(frozen=True)
class PastMeeting:
    """A meeting that the head is writing up, and her answers so far."""

    turn: Turn
    occasion: Occasion
    stored: Meeting | None
    """None if the meeting was never prepared."""
    draft: WriteUp

    @property
    def kept(self) -> dict[str, Any]:
        """The draft as the card stores it."""
        return {KEY: _JSON.dump_python(self.draft, mode="json"), "occasion": list(self.occasion)}

    def amend(self, **answers: Any) -> PastMeeting:
        """Return the write-up with some of its answers changed."""
        return replace(self, draft=replace(self.draft, **answers))

    def set_way(self, matters: Sequence[HallMatter], way: Way) -> PastMeeting:
        """Return the write-up in which these matters were decided in this way."""
        return self.amend(ways={**self.draft.ways, **dict.fromkeys(matters, way)})

    @cached_property
    def cluster(self) -> Cluster:
        """The meeting's cluster."""
        return self.turn.session.get_one(Cluster, self.occasion.cluster_id)

    @property
    def title(self) -> str:
        """The meeting's title; the usual one if it was never prepared."""
        if self.stored:
            return self.stored.title
        t = load_cluster_translator(self.cluster)
        return propose_title(self.occasion.kind, self.occasion.year, t)

    @cached_property
    def begun(self) -> Conference | None:
        """The meeting as the bot has it, if its roll was called in the hall or written up."""
        if self.stored is None or not has_current_roll(self.stored):
            return None
        return load_conference(self.turn.session, self.stored, self.turn.now)

    @property
    def is_roll_settled(self) -> bool:
        """Whether the bot knows who attended. A roll without a quorum was broken off."""
        begun = self.begun
        return begun is not None and (begun.quorum.met or is_written_up(begun.meeting))

    @cached_property
    def members(self) -> tuple[MemberUnit, ...]:
        """The cluster's units on the meeting's day."""
        day = get_local_date(self.draft.held_at or self.turn.now)
        return list_member_units(self.turn.session, self.cluster.id, day)

    @cached_property
    def numbered(self) -> Mapping[int, MemberUnit]:
        """The cluster's units under the numbers that they have at a roll call."""
        return dict(enumerate(sorted(self.members, key=lambda unit: unit.unit_id), 1))

    @cached_property
    def invited(self) -> Mapping[int, MemberUnit]:
        """The invited units, by their numbers."""
        if self.stored is None:
            return self.numbered
        unit_ids = list_invited_ids(self.turn.session, self.stored)
        return {number: unit for number, unit in self.numbered.items() if unit.unit_id in unit_ids}

    @property
    def present(self) -> Mapping[int, MemberUnit]:
        """The units that attended, by their numbers."""
        absent = {*(self.draft.absent or ())}
        if self.begun and self.is_roll_settled:
            absent = {unit.unit_id for unit in self.begun.units if not unit.stays}
        return {number: unit for number, unit in self.invited.items() if unit.unit_id not in absent}

    def name_unit(self, unit_id: int) -> str:
        """Return a member's short name."""
        return next((unit.short_name for unit in self.members if unit.unit_id == unit_id), "")

    @property
    def takes_chair(self) -> bool:
        """Whether the head says who chaired: not if the deputy began the meeting."""
        return self.stored is None or self.stored.acting_unit_id is None

    @cached_property
    def signer(self) -> str:
        """Who chairs and signs in the meeting's year; empty if the head has not said."""
        day = get_local_date(self.draft.held_at or self.turn.now)
        signer = find_signer(self.turn.session, self.cluster.id, self.occasion.year, day)
        return signer.name if signer else ""

    @cached_property
    def review(self) -> ReviewState | None:
        """The review that the meeting decides, if it is of such a kind."""
        cluster_id, kind, year, _ = self.occasion
        if kind not in REVIEWED:
            return None
        period = find_period(self.turn.session, cluster_id, year, REVIEWED[kind])
        # What is due depends on there being a meeting, even one that is not stored yet.
        now = self.turn.now
        meeting = self.stored or Meeting(
            cluster_id=cluster_id,
            kind=kind,
            year=year,
            title=self.title,
            starts_at=now,
            answer_by=now,
            made_by=self.turn.me.person_id,
            made_at=now,
        )
        return ReviewState(self.cluster, year, REVIEWED[kind], period, meeting)

    @cached_property
    def due(self) -> tuple[HallMatter, ...]:
        """The matters that nothing has decided yet. Elections are not an outgoing head's."""
        session = self.turn.session
        review = self.review
        if review is None:
            return ()
        scored = (HallMatter.TABLE, HallMatter.HONOURS)
        due = [matter for matter in scored if is_decision_due(session, review, DECISIONS[matter])]
        is_in_office = holds_right(self.turn.me, self.cluster.id, Right.RUN)
        if is_in_office and is_decision_due(session, review, Decision.ELECTION):
            vacant = list_vacant_offices(session, review)
            due += [matter for matter, kind in ELECTIONS.items() if kind in vacant]
        return tuple(due)

    @property
    def decided(self) -> list[HallMatter]:
        """The due matters that she has not left for later. Honours need a table."""
        left = {matter for matter in self.due if self.draft.ways.get(matter) is Way.LATER}
        period = self.review.period if self.review else None
        if period and not period.stage.is_fixed and HallMatter.TABLE in left:
            left.add(HallMatter.HONOURS)
        return [matter for matter in self.due if matter not in left]

    @property
    def agreement_year(self) -> int:
        """The year of the agreement that such a meeting signs."""
        return self.occasion.year + (self.occasion.kind is MeetingKind.YEAR_END)

    @cached_property
    def agreement(self) -> AgreementState | None:
        """That year's agreement, if the bot has its text."""
        turn = self.turn
        agreement_id = find_current_agreement_id(turn.session, self.cluster.id, self.agreement_year)
        return (
            load_agreement(turn.session, turn.me, agreement_id, turn.today)
            if agreement_id
            else None
        )

    @property
    def signers(self) -> Mapping[int, MemberUnit]:
        """The attending units whose signatures the head could enter, by their numbers."""
        is_signing = self.occasion.kind in (MeetingKind.SIGNING, MeetingKind.YEAR_END)
        if not (
            is_signing and may_lead_signing(self.turn.me, self.cluster.id, self.agreement_year)
        ):
            return {}
        units = self.agreement.units if self.agreement else ()
        answered = {unit.unit_id for unit in units if unit.signed is not None}
        return {key: unit for key, unit in self.present.items() if unit.unit_id not in answered}

    @cached_property
    def recorder(self) -> Recorder:
        """The context in which the draft is recorded or rehearsed."""
        turn = self.turn
        words, source = make_cluster_wording(self.cluster, self.occasion.year)
        return Recorder(
            session=turn.session,
            keys=turn.keys,
            me=turn.me,
            now=turn.now,
            rng=turn.rng,
            title=self.title,
            words=words,
            source=source,
            sign_by=suggest_deadline(turn, self.cluster.id, self.agreement_year),
        )

    @property
    def final_draft(self) -> WriteUp:
        """The draft without its answers on whatever has been settled since, or left for later."""
        ways = {matter: way for matter, way in self.draft.ways.items() if matter in self.decided}
        return replace(
            self.draft, ways=ways, absent=None if self.is_roll_settled else self.draft.absent
        )

    @cached_property
    def ranking(self) -> Ranking | None:
        """The scores and honours, if the meeting decides either, as a locked table gives them."""
        turn = self.turn
        review = self.review
        has_honours = HallMatter.HONOURS in self.decided
        if review is None or review.period is None:
            return None
        if not (has_honours or HallMatter.TABLE in self.decided):
            return None

        period = review.period
        with rehearse_changes(turn.session):
            unapproved = present_table(self.recorder, period, self.draft)
            if not period.stage.is_fixed:
                lock_table(turn.session, turn.me, period.id, turn.now)
            plan = plan_honours(self.recorder, review, self.draft) if has_honours else None
            return Ranking(load_scores(turn, period), plan, unapproved)


def load_past_meeting(turn: Turn, occasion: Occasion) -> PastMeeting:
    """Load the head's draft from her card, or begin one. Raises as `find_meeting_to_write_up`."""
    stored = find_meeting_to_write_up(turn.session, turn.me, occasion)
    if KEY in turn.kept and turn.kept.get("occasion") == list(occasion):
        return PastMeeting(turn, occasion, stored, _JSON.validate_python(turn.kept[KEY]))

    held_at = stored.starts_at if stored else find_planned_start(turn.session, occasion, turn.now)
    has_begun = stored is not None and has_current_roll(stored)
    draft = WriteUp(
        draft_id=turn.draft_id,
        held_at=held_at if held_at and (has_begun or held_at <= turn.now) else None,
        place=stored.place if stored else "",
    )
    meeting = PastMeeting(turn, occasion, stored, draft)
    if stored is None or not is_written_up(stored):
        return meeting

    # She is not asked again about what an earlier entry has left for later.
    left = [matter for matter in meeting.due if DECISIONS[matter] in stored.skipped_steps]
    return meeting.set_way(left, Way.LATER).amend(is_signing_left=True)
