"""What the head's answers on nominees, manners and figures do to a write-up's draft.

The draft holds only complete figures. Until then they wait in its `Progress`.
"""

from collections import Counter
from collections.abc import Collection, Mapping, Sequence

from handlers.write_up.draft import PastMeeting
from handlers.write_up.vote_readers import Candidates, Nomination, check_figures, mark_candidate
from models.voting.refusals import DeputyAgreedAlone, OneNomineeAgreed, SupportersMiscounted
from models.voting.rules.motion import YES
from models.voting.rules.write_up import HallMatter, HallVote, Sequel, Way

NOT_CAST = "none"
"""The mark of the slips that were not handed in."""


def _omit[K, V](mapping: Mapping[K, V], keys: Collection[K]) -> dict[K, V]:
    return {key: value for key, value in mapping.items() if key not in keys}


# -- manners --------------------------------------------------------------------------------------


def may_be_agreed(meeting: PastMeeting, matters: Sequence[HallMatter]) -> bool:
    """Say whether these matters can have been settled without a vote: a deputy, with the head."""
    has_agreed_head = HallMatter.HEAD in matters or _is_agreed(meeting, HallMatter.HEAD)
    return HallMatter.DEPUTY not in matters or has_agreed_head


def _is_agreed(meeting: PastMeeting, matter: HallMatter) -> bool:
    return meeting.draft.get_way(matter) is Way.AGREED


def has_rivals(meeting: PastMeeting, matter: HallMatter) -> bool:
    """Say whether several units stood for an office."""
    return len(meeting.draft.nominees.get(matter, ())) > 1


def set_way(meeting: PastMeeting, matter: HallMatter, way: Way) -> PastMeeting:
    """Return the write-up in which a matter was decided in this way, whose figures are asked anew.

    The candidates keep their votes if only the manner changes. Raises OneNomineeAgreed,
    DeputyAgreedAlone.
    """
    if way is Way.AGREED and has_rivals(meeting, matter):
        raise OneNomineeAgreed
    if way is Way.AGREED and not may_be_agreed(meeting, [matter]):
        raise DeputyAgreedAlone
    if way is Way.UNANIMOUS and has_rivals(meeting, matter):
        way = Way.HANDS

    first = HallVote(matter)
    earlier = meeting.draft.ways.get(matter)
    keeps_votes = earlier is None or (has_rivals(meeting, matter) and way is not earlier)
    figures = _get_figures(meeting, first) if keeps_votes else {}
    meeting = _forget_figures(meeting, meeting.list_votes(matter) or [first])
    ways = {**meeting.draft.ways, matter: way}
    if matter is HallMatter.HEAD and way is not Way.AGREED:
        ways = _omit(ways, [HallMatter.DEPUTY] if _is_agreed(meeting, HallMatter.DEPUTY) else [])
    meeting = meeting.amend(ways=ways)
    return enter_figures(meeting, first, figures) if figures else meeting


def reopen_matter(meeting: PastMeeting, matter: HallMatter) -> PastMeeting:
    """Return the write-up in which a matter that was left for later is asked about again."""
    if matter in meeting.decided:
        return meeting
    meeting = meeting.amend(ways=_omit(meeting.draft.ways, [matter]))
    return meeting if matter in meeting.decided else reopen_matter(meeting, HallMatter.TABLE)


# -- nominees -------------------------------------------------------------------------------------


def enter_nomination(meeting: PastMeeting, nomination: Nomination) -> PastMeeting:
    """Return the write-up with these candidates. Raises as `set_way` and `check_figures`."""
    for office in HallMatter:
        if office in nomination.candidates:
            meeting = _enter_candidates(meeting, office, nomination.candidates[office])
        way = nomination.ways.get(office)
        if way and way is not meeting.draft.ways.get(office):
            meeting = set_way(meeting, office, way)
    return meeting


def _enter_candidates(
    meeting: PastMeeting, office: HallMatter, candidates: Candidates
) -> PastMeeting:
    """Enter who stood. The manner stays, and so do the figures if one unit replaces another."""
    vote = HallVote(office)
    earlier = meeting.draft.nominees.get(office, ())
    is_sole = len(candidates) == 1
    figures = {
        YES if is_sole else mark_candidate(unit_id): votes
        for unit_id, votes in candidates.items()
        if votes is not None
    }
    check_figures(figures, len(meeting.present))
    meeting = meeting.amend(nominees={**meeting.draft.nominees, office: tuple(candidates)})
    is_same_vote = {*earlier} == {*candidates} or (is_sole and len(earlier) == 1)
    if is_same_vote and not figures:
        return meeting

    if _is_agreed(meeting, office):
        meeting = meeting.amend(ways=_omit(meeting.draft.ways, [office]))
    elif meeting.draft.get_way(office) is Way.UNANIMOUS:
        meeting = meeting.amend(ways={**meeting.draft.ways, office: Way.HANDS})
    standing = {*map(mark_candidate, candidates)}
    supporters = {x: mark for x, mark in get_marks(meeting, vote).items() if mark in standing}
    meeting = _forget_figures(meeting, [vote])
    meeting = _note_supporters(meeting, vote, {} if is_sole else supporters)
    return enter_figures(meeting, vote, figures) if figures else meeting


# -- figures --------------------------------------------------------------------------------------


def _forget_figures(meeting: PastMeeting, votes: Sequence[HallVote]) -> PastMeeting:
    """Forget the figures of these votes, and whatever followed from them."""
    draft = meeting.draft
    progress = meeting.progress
    keys = {key for vote in votes for key in (vote.key, vote._replace(round=2).key)}
    meeting = meeting.amend(
        hands=_omit(draft.hands, keys),
        slips=_omit(draft.slips, keys),
        sequels=_omit(draft.sequels, keys),
    )
    return meeting.note(
        figures=_omit(progress.figures, keys), supporters=_omit(progress.supporters, keys)
    )


def _get_figures(meeting: PastMeeting, vote: HallVote) -> Mapping[str, int]:
    waiting = meeting.progress.figures.get(vote.key)
    return (
        waiting or meeting.draft.slips.get(vote.key) or Counter(get_marks(meeting, vote).values())
    )


def get_marks(meeting: PastMeeting, vote: HallVote) -> Mapping[int, str]:
    """Return the hands that she has named in a vote, whether or not they are complete."""
    return meeting.progress.supporters.get(vote.key) or meeting.draft.hands.get(vote.key, {})


def _note_supporters(meeting: PastMeeting, vote: HallVote, marks: Mapping[int, str]) -> PastMeeting:
    return meeting.note(supporters={**meeting.progress.supporters, vote.key: marks})


def enter_figures(meeting: PastMeeting, vote: HallVote, figures: Mapping[str, int]) -> PastMeeting:
    """Return the write-up with a vote's numbers. They wait until all about them is known."""
    way = meeting.draft.ways.get(vote.matter)
    voters = meeting.count_voters(vote)
    is_choice = len(meeting.list_candidates(vote)) > 1
    supporters = get_marks(meeting, vote) if is_choice else {}
    meeting = _forget_figures(meeting, [vote])
    if way is Way.SLIPS and sum(figures.values()) == voters:
        slips = {mark: count for mark, count in figures.items() if count and mark != NOT_CAST}
        return meeting.amend(slips={**meeting.draft.slips, vote.key: slips})
    if way in (Way.UNANIMOUS, Way.HANDS) and figures.get(YES) == voters:
        return enter_hands(meeting, vote, {})

    meeting = meeting.note(figures={**meeting.progress.figures, vote.key: figures})
    meeting = _note_supporters(meeting, vote, supporters)
    return _complete_supporters(meeting, vote) if is_choice and way is Way.HANDS else meeting


def count_missing_slips(meeting: PastMeeting, vote: HallVote) -> int:
    """Count the attending units for which a vote's figures have no slip."""
    return meeting.count_voters(vote) - sum(meeting.progress.figures[vote.key].values())


def enter_missing_slips(meeting: PastMeeting, vote: HallVote, mark: str) -> PastMeeting:
    """Return the write-up in which the slips that a vote's figures leave out had this mark."""
    figures = Counter(meeting.progress.figures[vote.key])
    figures[mark] += count_missing_slips(meeting, vote)
    return enter_figures(meeting, vote, figures)


def enter_hands(meeting: PastMeeting, vote: HallVote, marks: Mapping[int, str]) -> PastMeeting:
    """Return the write-up with the marks of a show of hands."""
    meeting = _forget_figures(meeting, [vote])
    if marks:
        meeting = meeting.amend(ways={**meeting.draft.ways, vote.matter: Way.HANDS})
    if meeting.draft.is_unanimous(vote.matter):
        return meeting
    return meeting.amend(hands={**meeting.draft.hands, vote.key: marks})


def enter_no_dissent(meeting: PastMeeting, votes: Sequence[HallVote]) -> PastMeeting:
    """Return the write-up in which all agreed in these votes, but for those she has named."""
    for vote in votes:
        if named := get_marks(meeting, vote):
            meeting = enter_hands(meeting, vote, named)
        else:
            meeting = enter_figures(meeting, vote, {YES: meeting.count_voters(vote)})
    return meeting


def list_unnamed_votes(meeting: PastMeeting, vote: HallVote) -> list[tuple[int, int]]:
    """List the candidates whose votes lack their units' names, with those votes, fewest first."""
    figures = meeting.progress.figures[vote.key]
    named = Counter(get_marks(meeting, vote).values())
    unnamed = [
        (unit_id, figures.get(mark, 0))
        for unit_id in meeting.list_candidates(vote)
        if named[mark := mark_candidate(unit_id)] != figures.get(mark, 0)
    ]
    return sorted(unnamed, key=lambda candidate: candidate[1])


def enter_supporters(meeting: PastMeeting, vote: HallVote, unit_ids: Sequence[int]) -> PastMeeting:
    """Return the write-up in which these units chose the candidate that she was asked about.

    Raises SupportersMiscounted.
    """
    candidate, votes = list_unnamed_votes(meeting, vote)[0]
    if len(unit_ids) != votes:
        raise SupportersMiscounted(len(unit_ids), votes)
    mark = mark_candidate(candidate)
    others = {unit_id: x for unit_id, x in get_marks(meeting, vote).items() if x != mark}
    meeting = _note_supporters(meeting, vote, others | dict.fromkeys(unit_ids, mark))
    return _complete_supporters(meeting, vote)


def _complete_supporters(meeting: PastMeeting, vote: HallVote) -> PastMeeting:
    """Enter a choice's hands once all are named, or the rest can only be the last candidate's."""
    marks = dict(get_marks(meeting, vote))
    match list_unnamed_votes(meeting, vote):
        case []:
            return enter_hands(meeting, vote, marks)
        case [(candidate, votes)]:
            mark = mark_candidate(candidate)
            marks |= dict.fromkeys(sorted(meeting.present_ids - marks.keys()), mark)
            if Counter(marks.values())[mark] == votes:
                return enter_hands(meeting, vote, marks)
    return meeting


def enter_sequel(meeting: PastMeeting, vote: HallVote, sequel: Sequel) -> PastMeeting:
    """Return the write-up with what the hall made of a vote that missed its majority."""
    return meeting.amend(sequels={**meeting.draft.sequels, vote.key: sequel})


# -- attendance -----------------------------------------------------------------------------------


def change_attendance(
    meeting: PastMeeting, absent: tuple[int, ...], excused: Mapping[int, str]
) -> PastMeeting:
    """Return the write-up with these absentees. Figures that no longer fit are asked again."""
    before = meeting
    meeting = meeting.amend(
        absent=absent,
        excused={x: excused[x] for x in absent if x in excused},
        unsigned=tuple(x for x in meeting.draft.unsigned if x not in absent),
    )
    if meeting.present_ids == before.present_ids:
        return meeting

    meeting = meeting.note(figures={}, supporters={})
    for vote in before.draft.list_votes():
        meeting = _fit_to_attendance(meeting, before, vote)
    return meeting


def _fit_to_attendance(meeting: PastMeeting, before: PastMeeting, vote: HallVote) -> PastMeeting:
    draft = meeting.draft
    present = meeting.present_ids
    if vote.key in draft.slips and len(present) != len(before.present):
        slips = draft.slips[vote.key]
        if sum(slips.values()) > meeting.count_voters(vote):
            return _forget_figures(meeting, [vote])
        return enter_figures(meeting, vote, slips)
    if vote.key not in draft.hands:
        return meeting

    marks = {unit_id: mark for unit_id, mark in draft.hands[vote.key].items() if unit_id in present}
    if not present <= before.present_ids:  # she has not said what the other unit did
        return _note_supporters(_forget_figures(meeting, [vote]), vote, marks)
    if len(before.list_candidates(vote)) > 1:
        return enter_hands(meeting, vote, marks)
    return meeting.amend(hands={**draft.hands, vote.key: marks})
