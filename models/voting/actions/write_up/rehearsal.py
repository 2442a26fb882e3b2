"""Try a write-up out and undo it again, with stand-ins for those who would confirm it."""

from collections.abc import Iterator, Mapping, Sequence
from contextlib import contextmanager
from dataclasses import dataclass, replace

from models.honours.queries.doubtful_honours import DoubtfulHonour, list_doubtful_honours
from models.honours.queries.honour_plan import HonourPlan, Stand
from models.honours.rules.honours import strip_honour_prefix
from models.meetings.actions.past_meeting import lock_past_meeting
from models.meetings.queries.past_meeting import Occasion
from models.people.outbox import silence_letters
from models.scoring.tables import Period
from models.shared.dates import get_local_date
from models.shared.refusals import Refusal, UnknownButton
from models.voting.actions.score_table_votes import lock_table
from models.voting.actions.write_up.confirmers import Confirmers, map_other_people
from models.voting.actions.write_up.honours import load_level_plan
from models.voting.actions.write_up.recorder import Recorder, rehearse_changes
from models.voting.actions.write_up.recording import record_meeting
from models.voting.actions.write_up.scores import present_table
from models.voting.actions.write_up.striking import strike_version
from models.voting.queries.hall.witnessing import NOTICE
from models.voting.queries.write_up import find_applied_version, load_writer
from models.voting.queries.write_up_plans import load_occasion_review
from models.voting.rules.write_up import HallMatter, StatedHonour, Way, WriteUp
from models.voting.rules.write_up_outcome import Entries, Outcome


@dataclass(frozen=True, slots=True)
class Rehearsal:
    """What a draft would come to, and why any of its matters cannot be decided."""

    outcome: Outcome
    obstacles: Mapping[HallMatter, Refusal]
    doubts: Sequence[DoubtfulHonour]
    """The honours that were proposed by other means, and that its points no longer support."""


def rehearse_write_up(recorder: Recorder, occasion: Occasion, draft: WriteUp) -> Rehearsal:
    """Return what applying a draft would give, and change nothing.

    Who: the head. Refuses: what `lock_past_meeting` and `record_meeting` refuse.
    """
    with _rehearse_as_writer(recorder, occasion) as (writer, stand_ins):
        recording = record_meeting(writer, occasion, draft, stand_ins)
        key = (occasion.cluster_id, occasion.year)
        doubts = list_doubtful_honours(recorder.session, *key, get_local_date(recorder.now))
        return Rehearsal(recording.outcome, recording.obstacles, doubts)


@contextmanager
def rehearse_table(recorder: Recorder, occasion: Occasion, draft: WriteUp) -> Iterator[Period]:
    """Yield the period with the draft's changes of points, and without an earlier version's.

    Who: the head. Refuses: what `lock_past_meeting`, `strike_version` and `present_table` refuse.
    """
    session = recorder.session
    with _rehearse_as_writer(recorder, occasion) as (writer, stand_ins):
        period = _load_period(recorder, occasion)
        entries = Entries()
        if applied := find_applied_version(session, occasion):
            # Her answer on the table may still be to come.
            told = replace(draft, ways={HallMatter.TABLE: Way.AGREED})
            entries = strike_version(writer, applied, told, confirmed_by=0).entries
        present_table(writer, period, draft.changes, stand_ins, entries)
        yield period


def plan_honours(recorder: Recorder, occasion: Occasion, draft: WriteUp) -> HonourPlan:
    """Lock the table inside `rehearse_table`, and return the honours that its ranking suggests."""
    period = _load_period(recorder, occasion)
    if not period.stage.is_fixed:
        lock_table(recorder.session, recorder.me, period.id, recorder.now)
    return load_level_plan(recorder, occasion, draft.level)


def list_suggested_honours(plan: HonourPlan) -> tuple[StatedHonour, ...]:
    """List a plan's honours that are not tied, as a write-up states them."""
    picks = plan.select(Stand.PLANNED)
    return tuple(StatedHonour(x.unit_id, strip_honour_prefix(x.honour.vi)) for x in picks)


def _load_period(recorder: Recorder, occasion: Occasion) -> Period:
    review = load_occasion_review(recorder.session, recorder.me, occasion, recorder.now)
    if review is None or review.period is None:
        raise UnknownButton
    return review.period


@contextmanager
def _rehearse_as_writer(
    recorder: Recorder, occasion: Occasion
) -> Iterator[tuple[Recorder, Confirmers]]:
    session = recorder.session
    now = recorder.now
    with rehearse_changes(session), silence_letters(session):
        lock_past_meeting(session, recorder.me, occasion)
        writer = load_writer(session, recorder.me, occasion)
        people = map_other_people(session, writer, occasion.cluster_id, get_local_date(now))
        stand_ins = Confirmers(
            session=session,
            writer=writer,
            cluster_id=occasion.cluster_id,
            now=now,
            people=people,
            asked_at=now - NOTICE,
            is_overdue=not people,  # with nobody left to ask, it is applied once the days are over
        )
        yield replace(recorder, me=writer), stand_ins
