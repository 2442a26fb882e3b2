"""A meeting while its write-up is being applied."""

from collections.abc import Callable, Sequence
from dataclasses import dataclass, field
from datetime import date
from typing import NamedTuple

from models.meetings.queries.past_meeting import Occasion
from models.meetings.tables import Meeting
from models.people.access import Actor
from models.people.tables import Office
from models.voting.actions.corrections.comparison import keep_decisions
from models.voting.actions.write_up.confirmers import Confirmers
from models.voting.actions.write_up.recorder import Recorder
from models.voting.refusals import DecisionDiffers, VotedOtherwise
from models.voting.rules.write_up import WriteUp
from models.voting.rules.write_up_outcome import Entries, VoteOutcome


class StruckTerm(NamedTuple):
    """A term that the corrected version had given."""

    office: Office
    unit_id: int
    days: tuple[date, date]
    is_elected: bool


@dataclass(slots=True, kw_only=True)
class Sitting:
    """What the steps of applying share. The recorder acts as the writer."""

    recorder: Recorder
    occasion: Occasion
    meeting: Meeting
    draft: WriteUp
    confirmers: Confirmers
    entries: Entries
    present: tuple[int, ...]
    first_sent_on: date
    """A change of members after this day stops neither the write-up nor its correction."""
    needs_word: bool
    """A witness's silence does not suffice: a unit has objected, or this is a correction."""
    struck_terms: Sequence[StruckTerm]
    votes: list[VoteOutcome] = field(default_factory=list)
    has_quorum: bool = False
    """The attendance has been found enough, which holds for all of its votes."""

    @property
    def former_days(self) -> dict[tuple[Office, int], tuple[date, date]]:
        """The days of each struck term, by its office and unit."""
        return {(term.office, term.unit_id): term.days for term in self.struck_terms}

    def ask_witness(self, *, is_required: bool = False) -> dict[int, Actor]:
        """Return who confirms what the hall did, by unit; nobody if that is not waited for."""
        may_lapse = not (is_required or self.needs_word)
        return self.confirmers.ask_witness(self.present, may_lapse=may_lapse)

    def settle_without_vote(self, work: Callable[[], object]) -> None:
        """Do what no vote has decided, unless it passes over one. Refuses: VotedOtherwise."""
        recorder = self.recorder
        cluster_ids = [self.occasion.cluster_id]
        try:
            keep_decisions(recorder.session, recorder.me, cluster_ids, recorder.now, work)
        except DecisionDiffers as refusal:
            if any(difference["kind"] != "told" for difference in refusal.differences):
                raise VotedOtherwise from None
            work()  # a second office is asked about the whole write-up
