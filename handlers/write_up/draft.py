"""A write-up's draft on the head's card, with what is known of its meeting and what is due."""

from collections.abc import Collection, Mapping
from dataclasses import dataclass, field, replace
from functools import cached_property
from typing import Any

from pydantic import TypeAdapter

from handlers.toolkit.turn import Turn
from handlers.voting.wording.write_up_recorder import make_recorder
from models.meetings.queries.meeting import list_invited_ids
from models.meetings.queries.past_meeting import Occasion
from models.meetings.tables import Meeting
from models.people.queries.members import MemberUnit, list_member_units
from models.people.tables import Cluster
from models.pledges.queries.agreement import may_lead_signing
from models.shared.dates import get_local_date
from models.voting.actions.write_up.recorder import Recorder
from models.voting.queries import write_up_plans as plans
from models.voting.queries.conferences.conference import load_conference
from models.voting.queries.deciding.due_decisions import ReviewState
from models.voting.queries.outcome.signers import find_signer
from models.voting.queries.preparing.opening import load_voting_rules
from models.voting.queries.write_up import SentWriteUp, load_writer
from models.voting.rules.motion import OwnUnitRule
from models.voting.rules.write_up import HallMatter, HallVote, Way, WriteUp

KEY = "write_up"
PROGRESS_KEY = "progress"


@dataclass(frozen=True, slots=True)
class Progress:
    """The head's answers that are not yet part of the write-up, or only steer its questions."""

    version_id: int = 0
    """The sent version that the draft corrects."""
    honour_names: tuple[str, ...] = ()
    """Those of an authority that the bot does not know."""
    honours: Mapping[int, tuple[str, ...]] = field(default_factory=dict)
    """What she has typed for some units, until she has confirmed the whole list."""
    change_without_item: str = ""
    """A change of points as she has typed it, until she has named its item."""
    asked_apart: tuple[HallMatter, ...] = ()
    """The matters that do not share a question on their manner."""
    figures: Mapping[str, Mapping[str, int]] = field(default_factory=dict)
    """Each vote's numbers by mark, while its manner, its names or some slips are unknown."""
    supporters: Mapping[str, Mapping[int, str]] = field(default_factory=dict)
    """Each vote's marks by unit, until they fit its figures and the attendance."""
    is_signing_left: bool = False
    """Nobody signed at the meeting, or the photo is sent later."""


DRAFT_JSON = TypeAdapter(WriteUp)
PROGRESS_JSON = TypeAdapter(Progress)


@dataclass(frozen=True)
class PastMeeting:
    """A meeting that the head is writing up, and her answers so far."""

    turn: Turn
    occasion: Occasion
    stored: Meeting | None
    """None if the meeting was never prepared."""
    sent: SentWriteUp | None
    """The version that she has sent last, which the draft corrects."""
    due: tuple[HallMatter, ...]
    """The matters that nothing but a write-up of this meeting has decided."""
    overtaken: Collection[str]
    """The parts of the version in force that have been changed by other means."""
    draft: WriteUp
    progress: Progress

    @property
    def kept(self) -> dict[str, Any]:
        """The draft as the card stores it."""
        return {
            KEY: DRAFT_JSON.dump_python(self.draft, mode="json"),
            PROGRESS_KEY: PROGRESS_JSON.dump_python(self.progress, mode="json"),
            "occasion": list(self.occasion),
        }

    def amend(self, **answers: Any) -> PastMeeting:
        """Return the write-up with some of its answers changed."""
        return replace(self, draft=replace(self.draft, **answers))

    def note(self, **answers: Any) -> PastMeeting:
        """Return the write-up with some fields of its progress changed."""
        return replace(self, progress=replace(self.progress, **answers))

    # -- the meeting and its units ----------------------------------------------------------------

    @cached_property
    def cluster(self) -> Cluster:
        """The meeting's cluster."""
        return self.turn.session.get_one(Cluster, self.occasion.cluster_id)

    @cached_property
    def recorder(self) -> Recorder:
        """The context in which the draft is rehearsed and sent."""
        return make_recorder(self.turn, self.occasion)

    @cached_property
    def is_day_settled(self) -> bool:
        """Whether the meeting was begun with the bot, so that its day is not hers to say."""
        return plans.has_settled_day(self.turn.session, self.occasion)

    @cached_property
    def is_roll_settled(self) -> bool:
        """Whether the roll was called with the bot, so that the attendance is not hers to say."""
        return plans.has_settled_roll(self.turn.session, self.occasion, self.turn.now)

    @cached_property
    def members(self) -> tuple[MemberUnit, ...]:
        """The cluster's units on the meeting's day."""
        day = get_local_date(self.draft.held_at or self.turn.now)
        return list_member_units(self.turn.session, self.cluster.id, day)

    @cached_property
    def invited(self) -> Mapping[int, MemberUnit]:
        """The invited units, under the numbers that they have at a roll call."""
        numbered = dict(enumerate(sorted(self.members, key=lambda unit: unit.unit_id), 1))
        if self.stored is None:
            return numbered
        unit_ids = list_invited_ids(self.turn.session, self.stored)
        return {number: unit for number, unit in numbered.items() if unit.unit_id in unit_ids}

    @cached_property
    def present(self) -> Mapping[int, MemberUnit]:
        """The units that attended, by their numbers."""
        absent = {*(self.draft.absent or ())}
        if self.stored and self.is_roll_settled:
            conference = load_conference(self.turn.session, self.stored, self.turn.now)
            absent = {unit.unit_id for unit in conference.units if not unit.stays}
        return {number: unit for number, unit in self.invited.items() if unit.unit_id not in absent}

    @property
    def present_ids(self) -> set[int]:
        """The ids of the units that attended."""
        return {unit.unit_id for unit in self.present.values()}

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

    # -- its decisions ----------------------------------------------------------------------------

    @cached_property
    def review(self) -> ReviewState | None:
        """The review that the meeting decides, if it is of such a kind."""
        turn = self.turn
        return plans.load_occasion_review(turn.session, turn.me, self.occasion, turn.now)

    @property
    def decided(self) -> list[HallMatter]:
        """The due matters that she has not left for later. Honours need a table."""
        left = {matter for matter in self.due if self.draft.ways.get(matter) is Way.LATER}
        if HallMatter.TABLE in left and not self._has_fixed_table():
            left.add(HallMatter.HONOURS)
        return [matter for matter in self.due if matter not in left]

    @property
    def decided_elsewhere(self) -> list[HallMatter]:
        """The matters that she has told, and that something else has decided since."""
        told = {*self.draft.decided, *(self.sent.draft.decided if self.sent else ())}
        return [matter for matter in HallMatter if matter in told and matter not in self.due]

    def _has_fixed_table(self) -> bool:
        """Say whether the table is locked, and not merely by the write-up that she corrects."""
        applied = self.sent.applied if self.sent else None
        if applied and applied.get_way(HallMatter.TABLE) is not Way.LATER:
            return False
        period = self.review.period if self.review else None
        return period is not None and period.stage.is_fixed

    def list_votes(self, matter: HallMatter) -> list[HallVote]:
        """List the votes that she has stated on a matter."""
        return [vote for vote in self.draft.list_votes() if vote.matter is matter]

    def foresee(self, vote: HallVote) -> plans.Forecast:
        """Count a vote whose figures are in the draft."""
        return plans.foresee_vote(self.turn.session, self.occasion, self.final_draft, vote)

    def count_voters(self, vote: HallVote) -> int:
        """Count the units that could vote. The criteria may bar a unit from its own honour."""
        if vote.honour is None or vote.honour.unit_id not in self.present_ids:
            return len(self.present)
        ballot = load_voting_rules(self.turn.session, self.cluster.id, self.occasion.year)
        is_barred = plans.build_hall_terms(vote.matter, ballot).own_unit is OwnUnitRule.EXCLUDED
        return len(self.present) - is_barred

    def list_candidates(self, vote: HallVote) -> tuple[int, ...]:
        """Return the ids of the units that stood in a vote; none unless it is an election."""
        if vote.round > 1:
            return self.foresee(HallVote(vote.matter)).candidates
        return self.draft.nominees.get(vote.matter, ())

    # -- its agreement ----------------------------------------------------------------------------

    @cached_property
    def signers(self) -> Mapping[int, MemberUnit]:
        """The attending units whose signatures the head could enter, by their numbers."""
        if not self.occasion.signs_agreement:
            return {}
        writer = load_writer(self.turn.session, self.turn.me, self.occasion)
        if not may_lead_signing(writer, self.cluster.id, self.occasion.agreement_year):
            return {}
        settled = plans.list_settled_signers(self.turn.session, self.occasion)
        return {key: unit for key, unit in self.present.items() if unit.unit_id not in settled}

    @cached_property
    def takes_contents(self) -> bool:
        """Whether the head gives the agreement's text, since the bot has no other."""
        return bool(self.signers) and plans.takes_contents(self.turn.session, self.occasion)

    @property
    def takes_page(self) -> bool:
        """Whether there is an agreement under which the head could enter signatures."""
        return bool(self.signers) and bool(self.draft.contents or not self.takes_contents)

    # -- what is sent -----------------------------------------------------------------------------

    @cached_property
    def final_draft(self) -> WriteUp:
        """The draft without its answers on whatever has been settled since, or left for later."""
        draft = self.draft
        decided = self.decided
        draft = replace(
            draft,
            absent=None if self.is_roll_settled else draft.absent,
            changes=draft.changes if HallMatter.TABLE in decided else (),
            level=draft.level if HallMatter.HONOURS in decided else "",
            honours=draft.honours if HallMatter.HONOURS in decided else None,
            nominees={matter: ids for matter, ids in draft.nominees.items() if matter in decided},
            ways={matter: way for matter, way in draft.ways.items() if matter in decided},
        )
        keys = {vote.key for vote in draft.list_votes()}
        return replace(
            draft,
            hands={key: marks for key, marks in draft.hands.items() if key in keys},
            slips={key: slips for key, slips in draft.slips.items() if key in keys},
            sequels={key: sequel for key, sequel in draft.sequels.items() if key in keys},
        )

    @property
    def is_unchanged(self) -> bool:
        """Whether the draft says what the version that she has sent says."""
        if self.sent is None:
            return False
        return self.final_draft == replace(self.sent.draft, draft_id=self.draft.draft_id)
