"""Duties: what a unit has to do, such as a sheet, an answer or a paper. Derived, never stored."""

from collections.abc import Collection, Iterable, Mapping
from dataclasses import dataclass, field
from datetime import date, datetime
from enum import StrEnum
from typing import Any

from models.shared.topic_names import list_topic_ids


class DutyKind(StrEnum):
    """The kinds of duty; each has its own reminder schedule."""

    SHEET = "sheet"
    """A self-score sheet not handed in."""
    APPRAISAL = "appraisal"
    """Sheets that wait to be appraised."""
    ANSWER = "answer"
    """A question, an explanation or an objection without an answer."""
    CROSS = "cross"
    """A peer's sheet to be cross-scored."""
    MEETING = "meeting"
    """A meeting to go to."""
    DOCUMENT = "document"
    """A step of the year's calendar: a plan, a registration, a dossier."""
    MOVEMENT = "movement"
    """A registration for a movement, or a report of its progress."""
    BALLOT = "ballot"
    """Votes that are open and that the unit has not cast."""


@dataclass(frozen=True, slots=True)
class Duty:
    """Something that a unit has to do now.

    `thing` names what is due, and is the same for all units (`sheet:3` for period 3). `ref` is what
    a button opens (the sheet's id). After `until` nobody is reminded any more.
    """

    kind: DutyKind
    thing: str
    ref: str
    cluster_id: int
    unit_id: int
    due_at: datetime
    until: datetime | None = None
    about: Mapping[str, Any] = field(default_factory=dict, hash=False)
    """The names and numbers that its text needs. The properties say what its keys stand for."""
    since: datetime | None = None
    """When it arose; somebody who has just been told of it is not reminded at once."""
    quiet_after: datetime | None = None
    """From then on it is only listed, and nobody is reminded of it."""
    person_id: int | None = None
    """The only person who can do it; None if any representative of the unit can."""
    is_suggested: bool = False
    """Whether `due_at` is only expected or advised, and so is no deadline."""
    is_done_by_vote: bool = False
    """Whether opening a vote does it. Its date is then only suggested."""
    is_left_over: bool = False
    """Whether its deadline has passed and its review has ended. It can still be done."""
    reminder_days: tuple[date, ...] | None = None
    """The only days on which it is reminded; None if it follows its kind's schedule."""
    repeated_on: date | None = None
    """The day on which the one reminder of a suggested date comes once more."""
    accepted_at: datetime | None = None
    """When the unit said that it would attend the meeting."""
    missing_reply: str = ""
    """Names the reply to the meeting's invitation, as a `thing` would, until the unit gives it.

    It has no schedule: only an office can remind of it.
    """
    is_hosting: bool = False
    """Whether the unit is the one that holds the meeting."""

    def is_overdue(self, now: datetime) -> bool:
        """Say whether its deadline has passed, and still matters. A suggested date is none."""
        is_binding = not (self.is_suggested or self.is_left_over)
        return is_binding and now > self.due_at

    def is_among(self, things: Collection[str]) -> bool:
        """Say whether one of these `thing`s names the duty, or the reply that it still lacks."""
        return self.thing in things or self.missing_reply in things

    def is_late_advice(self, now: datetime) -> bool:
        """Say whether it is advice on the way to the vote, and its day has passed."""
        return self.is_done_by_vote and now > self.due_at

    @property
    def is_expected(self) -> bool:
        """Whether it is about a conference that stands in the calendar, and was not called."""
        return "conference" in self.about

    @property
    def is_optional(self) -> bool:
        """Whether it is only a right that runs out: the unit need not use it."""
        return "optional" in self.about

    @property
    def has_progress(self) -> bool:
        """Whether it tells how many of a sheet's items are scored."""
        return "done" in self.about

    @property
    def is_returned_sheet(self) -> bool:
        """Whether it is to submit a sheet again that was returned to the unit."""
        return "returned" in self.about

    @property
    def is_for_early_items(self) -> bool:
        """Whether it is only to score the items that are due before the rest of the sheet."""
        return "items" in self.about

    @property
    def is_report(self) -> bool:
        """Whether it is to submit the unit's mid-year or year-end report."""
        return "report" in self.about

    @property
    def is_agreement(self) -> bool:
        """Whether it is to sign the year's emulation agreement."""
        return "agreement" in self.about

    @property
    def is_consultation(self) -> bool:
        """Whether it is to comment on a draft, or to answer those comments."""
        return "consultation" in self.about

    @property
    def is_answering_comments(self) -> bool:
        """Whether it is the head's duty to answer the comments on a draft."""
        return "end" in self.about

    @property
    def is_inquiry(self) -> bool:
        """Whether it is the head's duty to answer a question that somebody has sent her."""
        return self.about.get("what") == "inquiry"

    @property
    def is_step_of_head(self) -> bool:
        """Whether it is a step of the calendar that the head does, and not every unit."""
        return "by_head" in self.about

    @property
    def has_start_time(self) -> bool:
        """Whether it is about a meeting, and tells when that begins."""
        return "starts" in self.about

    @property
    def to_begin(self) -> str | None:
        """What the head has to begin, as a value of `Begin`; None for any other duty."""
        return self.about.get("begin")

    @property
    def subject_unit_id(self) -> int | None:
        """The unit whose sheet is cross-scored or questioned, or that asks the head; else None."""
        return self.about.get("unit")

    @property
    def is_members(self) -> bool:
        """Whether the unit has it as a member, and not through an office such as the head's."""
        if self.kind is DutyKind.ANSWER:
            return bool(self.about["what"] == "question")
        by_office = self.to_begin or self.is_answering_comments or self.is_step_of_head
        return self.kind is not DutyKind.APPRAISAL and not by_office

    @property
    def key(self) -> str:
        """The key of this unit's duty, unique across all clusters."""
        return make_duty_key(self.cluster_id, self.thing, self.ref, self.unit_id)


def make_duty_key(cluster_id: int, thing: str, ref: object, unit_id: object) -> str:
    """Build a duty's key from its parts, without loading the duty."""
    return f"{cluster_id}/{thing}/{ref}/{unit_id}"


def make_duties_topic(cluster_id: int) -> str:
    """Return the topic whose invalidation has the cluster's reminders checked a moment later."""
    return f"duties:{cluster_id}"


def list_clusters_to_recheck(topics: Iterable[str]) -> list[int]:
    """List the clusters whose `make_duties_topic` is among these, in their locking order."""
    return sorted(list_topic_ids(topics, make_duties_topic))
