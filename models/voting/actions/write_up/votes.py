"""Open a write-up's votes, and enter their hands or slips as a live meeting would."""

from collections.abc import Mapping, Sequence
from contextlib import suppress

from models.meetings.tables import Meeting
from models.people.actions.audit_log import log_action
from models.people.queries.members import list_member_units
from models.people.rules.consent import ANSWER_DAYS
from models.people.tables import Cluster
from models.shared.audit_verbs import SLIPS_ENTERED
from models.shared.dates import compute_working_day_end, get_local_date
from models.voting.actions.conferences.voting_method import apply_manner
from models.voting.actions.corrections.decision_guard import DEFAULT_REASONS
from models.voting.actions.corrections.revoting import declare_revote
from models.voting.actions.opening import open_motions
from models.voting.actions.show_of_hands import enter_hand, enter_hands_in_all
from models.voting.actions.tellers import put_count
from models.voting.actions.witnessing import count_or_ask
from models.voting.actions.write_up.closing import count_agreed_slips
from models.voting.actions.write_up.recorder import Recorder
from models.voting.queries.decisions import find_unnamed_vote
from models.voting.queries.motion import list_roll
from models.voting.refusals import (
    CountsDoNotAddUp,
    FiguresNeeded,
    MembersChanged,
    NotAnElector,
    TellerOnBallot,
    VotedSinceMeeting,
)
from models.voting.rules.motion import YES, Method, choose_method, list_choices, read_options
from models.voting.rules.paper_count_and_lots import (
    BLANK,
    COLLECTED,
    INVALID,
    ISSUED,
    OPTION,
    check_numbers,
    normalize_numbers,
)
from models.voting.rules.voting_method import Manner
from models.voting.rules.write_up import HallMatter, Way, WriteUp, name_vote
from models.voting.tables import Motion


def enter_votes(
    recorder: Recorder,
    meeting: Meeting,
    motions: Sequence[Motion],
    matter: HallMatter,
    draft: WriteUp,
) -> None:
    """Open a matter's drafts together, enter what the hall voted, and count what can be counted.

    Who: the head. Refuses: FiguresNeeded, MembersChanged, VotedSinceMeeting, and what the live
    actions refuse.
    """
    if not motions:
        return
    is_on_slips = draft.get_way(matter) is Way.SLIPS
    _open_votes(recorder, meeting, motions, Manner.PAPER if is_on_slips else Manner.HANDS)
    if is_on_slips:
        for motion in motions:
            _enter_slips(recorder, motion, _get_figures(draft.slips, matter, motion))
        count_agreed_slips(recorder.session, recorder.me, meeting, recorder.now)
    else:
        _enter_hands(recorder, motions, matter, draft)


def _open_votes(
    recorder: Recorder, meeting: Meeting, motions: Sequence[Motion], manner: Manner
) -> None:
    session = recorder.session
    now = recorder.now
    # A vote's roll holds today's members.
    then, today = (
        {
            unit.unit_id
            for unit in list_member_units(session, meeting.cluster_id, get_local_date(moment))
        }
        for moment in (meeting.starts_at, now)
    )
    if then != today:
        raise MembersChanged

    _declare_revotes(recorder, meeting, motions)
    apply_manner(session, recorder.me, [motion.id for motion in motions], manner, now)
    open_motions(
        session,
        recorder.keys,
        recorder.me,
        motions[0].session_id,
        {motion.id: motion.version for motion in motions},
        compute_working_day_end(now, ANSWER_DAYS),
        now,
        recorder.rng,
        by_hands=manner is Manner.HANDS,
    )


def _declare_revotes(recorder: Recorder, meeting: Meeting, motions: Sequence[Motion]) -> None:
    """Make each draft a new vote, if the units had voted on its question before the meeting."""
    session = recorder.session
    now = recorder.now
    why = DEFAULT_REASONS[session.get_one(Cluster, meeting.cluster_id).locale]
    for motion in motions:
        earlier = find_unnamed_vote(session, motion, get_local_date(now))
        if earlier is None or earlier.closed_at is None:
            continue
        if earlier.closed_at >= meeting.starts_at:
            raise VotedSinceMeeting(earlier.title)
        declare_revote(session, recorder.me, motion.id, why, now)


def _get_figures[T](figures: Mapping[str, T], matter: HallMatter, motion: Motion) -> T:
    unit_id = motion.subject.get("unit", 0)
    if name_vote(matter, unit_id) not in figures:
        raise FiguresNeeded(matter, unit_id)
    return figures[name_vote(matter, unit_id)]


def _get_method(motion: Motion) -> Method:
    return choose_method(motion.kind, read_options(motion.options))


def _enter_hands(
    recorder: Recorder, motions: Sequence[Motion], matter: HallMatter, draft: WriteUp
) -> None:
    session = recorder.session
    me = recorder.me
    now = recorder.now
    is_choice = _get_method(motions[0]) is Method.CHOOSE
    if is_choice or draft.get_way(matter) is Way.HANDS:
        for motion in motions:
            for unit_id, mark in _get_figures(draft.hands, matter, motion).items():
                enter_hand(session, me, motion.id, unit_id, [mark], now)

    motion_ids = [motion.id for motion in motions]
    enter_hands_in_all(session, me, motion_ids, [] if is_choice else [YES], now)
    count_or_ask(session, recorder.keys, me, motion_ids, now)


def _enter_slips(recorder: Recorder, motion: Motion, slips: Mapping[str, int]) -> None:
    """Keep the head's figures for the tellers to confirm; they are her own count, if she is one."""
    session = recorder.session
    method = _get_method(motion)
    options = read_options(motion.options)
    if not slips.keys() <= {*list_choices(method, options), INVALID, BLANK}:
        raise CountsDoNotAddUp("options")

    voters = sum(x.present and not x.excluded for x in list_roll(session, motion.id))
    numbers = {OPTION + key: count for key, count in slips.items()}
    numbers |= {ISSUED: voters, COLLECTED: sum(slips.values()), INVALID: slips.get(INVALID, 0)}
    figures = normalize_numbers(method, options, numbers)
    check_numbers(method, 1, voters, figures)

    thing = f"motion:{motion.id}"
    now = recorder.now
    log_action(session, recorder.me, motion.cluster_id, thing, SLIPS_ENTERED, now, new=figures)
    with suppress(TellerOnBallot, NotAnElector):  # both are raised before anything is written
        put_count(session, recorder.me, motion.id, figures, now)
