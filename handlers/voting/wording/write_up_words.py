"""What a written-up meeting has decided, in the words of its read-back, letters and post."""

from collections import defaultdict
from collections.abc import Collection, Mapping
from dataclasses import replace

from markupsafe import Markup

from handlers.honours.honour_words import format_honour_name
from handlers.toolkit.formatting import office_name
from handlers.toolkit.i18n import Translator
from handlers.toolkit.screen import join_lines, shorten_names
from handlers.toolkit.turn import Turn
from handlers.voting.wording.hands_words import NO_OPTION, map_answers_to_labels
from handlers.voting.wording.result_sentence import state_result
from models.elections.queries.election import OFFICE_OF
from models.elections.queries.succession import find_named_deputy, find_named_term, find_naming_time
from models.honours.queries.honours import list_proposals
from models.honours.rules.honours import strip_honour_prefix
from models.honours.tables import HonourState
from models.meetings.tables import REVIEWED
from models.people.queries.members import list_member_units, map_unit_names
from models.people.tables import Cluster
from models.scoring.queries.score_table.published import list_open_places
from models.scoring.tables import PeriodCode
from models.voting.queries.conferences.conference import Conference
from models.voting.queries.conferences.programme import list_motions
from models.voting.queries.due_decisions import is_motion_on
from models.voting.queries.results import Result, load_motion_results
from models.voting.queries.show_of_hands import load_hands
from models.voting.queries.write_up import DECISIONS, find_entered_slips
from models.voting.rules.conference import StepKind
from models.voting.rules.motion import YES, MotionKind
from models.voting.rules.paper_count_and_lots import COLLECTED, INVALID, ISSUED, OPTION
from models.voting.rules.write_up import ELECTIONS, HallMatter
from models.voting.tables import Motion, MotionState, is_set_aside


def name_matter(matter: HallMatter, cluster: Cluster, year: int, t: Translator) -> str:
    """Name a matter of a year's review; an office with the year for which it is given."""
    if matter in ELECTIONS:
        office = office_name(OFFICE_OF[ELECTIONS[matter]], cluster.kind, t)
        return f"{office.unescape()} {t.year(year + 1)}"
    return (t("Score table") if matter is HallMatter.TABLE else t("Honours")).unescape()


def describe_decisions(turn: Turn, conference: Conference) -> list[Markup]:
    """Give each matter that a meeting has decided, under its name."""
    if conference.meeting.kind not in REVIEWED:
        return []
    paragraphs = []
    for matter in HallMatter:
        lines = describe_matter(turn, conference, matter, with_earlier=False)
        name = name_matter(matter, conference.cluster, conference.meeting.year, turn.t)
        if lines:
            separator = "\n" if matter is HallMatter.HONOURS else " "
            paragraphs.append(Markup("{}:{}{}").format(name, separator, join_lines(*lines)))
    return paragraphs


def describe_matter(
    turn: Turn, conference: Conference, matter: HallMatter, *, with_earlier: bool
) -> list[Markup]:
    """Give a matter's standing votes, and what was agreed without one.

    `with_earlier` adds what was decided outside this meeting.
    """
    review = conference.review
    if matter is not HallMatter.TABLE and review.code is not PeriodCode.YEAR_END:
        return []
    session = turn.session
    names = {
        x.unit_id: x.short_name for x in list_member_units(session, review.cluster.id, turn.today)
    }
    motions = conference.motions
    if with_earlier:
        motions = list(list_motions(session, cluster_id=review.cluster.id, year=review.year))
    motions = [motion for motion in motions if _is_standing_vote(turn, conference, motion, matter)]

    lines = []
    for motion, result in zip(motions, load_motion_results(session, motions), strict=True):
        line = _describe_vote(turn, result, names)
        is_own = motion in conference.motions
        lines.append(line if is_own else turn.t("%(result)s (decided before)", result=line))
    return [*lines, *_list_agreed(turn, conference, matter, names, with_earlier=with_earlier)]


def _is_standing_vote(
    turn: Turn, conference: Conference, motion: Motion, matter: HallMatter
) -> bool:
    if motion.state not in (MotionState.OPEN, MotionState.CLOSED) or is_set_aside(motion):
        return False
    if matter in ELECTIONS:
        return motion.kind is ELECTIONS[matter]
    if matter is HallMatter.TABLE and motion.kind is not MotionKind.SCORE_TABLE:
        return False
    return is_motion_on(turn.session, motion, conference.review, DECISIONS[matter])


def _describe_vote(turn: Turn, result: Result, names: Mapping[int, str]) -> Markup:
    t = turn.t
    parts = []
    if result.honour:
        unit = result.unit.short_name if result.unit else ""
        subject = ", ".join(filter(None, (unit, format_honour_name(result.honour, t))))
        parts.append(Markup("{}:").format(subject))
    if result.state is MotionState.CLOSED:
        parts.append(state_result(replace(result, is_provisional=False), t))
    elif len(result.options) == 1:
        parts.append(Markup("{}.").format(result.names[result.options[0].key].short_name))

    labels = map_answers_to_labels(result.method, result.options, t)
    labels |= {key: named.short_name for key, named in result.names.items()}
    figures = find_entered_slips(turn.session, result.motion_id)
    if figures is None:
        parts += _list_hands(turn, result, labels, names)
    elif result.state is MotionState.OPEN:
        parts.append(_describe_slips(figures, labels, t))
    return Markup(" ").join(parts)


def _list_hands(
    turn: Turn, result: Result, labels: Mapping[str, str], names: Mapping[int, str]
) -> list[Markup]:
    """Name the units by their answers. Those in favour are only counted, unless a result has."""
    units = defaultdict[str, list[str]](list)
    for unit_id, hand in load_hands(turn.session, [result.motion_id])[result.motion_id].items():
        units[next(iter(hand.marks), NO_OPTION)].append(names.get(unit_id, ""))

    in_favour = len(units.pop(YES, ()))
    lines = [
        Markup("{}: {}.").format(
            labels.get(mark) or turn.t("No opinion"), ", ".join(shorten_names(x))
        )
        for mark, x in units.items()
    ]
    if in_favour and result.state is MotionState.OPEN:
        return [turn.t("Hands in favour: %(count)s.", count=in_favour), *lines]
    return lines


def _describe_slips(figures: Mapping[str, int], labels: Mapping[str, str], t: Translator) -> Markup:
    counts = [
        f"{label} {count}" for key, label in labels.items() if (count := figures.get(OPTION + key))
    ]
    return t(
        "Slips: %(counts)s (%(issued)s issued, %(collected)s returned, %(invalid)s invalid).",
        counts=", ".join(counts),
        issued=figures[ISSUED],
        collected=figures[COLLECTED],
        invalid=figures[INVALID],
    )


def _list_agreed(
    turn: Turn,
    conference: Conference,
    matter: HallMatter,
    names: Mapping[int, str],
    *,
    with_earlier: bool,
) -> list[Markup]:
    """Give what stands of a matter without any vote."""
    session = turn.session
    t = turn.t
    key = (conference.cluster.id, conference.meeting.year)
    since = None if with_earlier else conference.meeting.roll_opened_at
    agreed = t("Agreed without a vote")
    if matter is HallMatter.TABLE:
        return [Markup("{}.").format(agreed)] if conference.waives_approval else []
    if matter is HallMatter.HONOURS:
        return [
            Markup("{}, {}: {}.").format(
                names.get(row.unit_id, ""), strip_honour_prefix(t.pick(row.vi, row.en)), agreed
            )
            for row in list_proposals(session, *key)
            if row.motion_id is None and row.state is not HonourState.WITHDRAWN
            if since is None or row.at >= since
        ]

    find_term = find_named_term if matter is HallMatter.HEAD else find_named_deputy
    term = find_term(session, *key)
    named_at = find_naming_time(session, *key)
    if term is None or (since and named_at and named_at < since):
        return []
    return [Markup("{}. {}.").format(names.get(term.unit_id, ""), agreed)]


def list_ranks(
    turn: Turn, conference: Conference, unit_ids: Collection[int] | None = None
) -> Markup:
    """Give the ranks and points of these units, or of all, in a table that the units can see."""
    t = turn.t
    period = conference.period
    if period is None or not period.stage.is_open:
        return Markup()
    places = [
        (unit_id, total, rank)
        for unit_id, total, rank in list_open_places(turn.session, period)
        if rank and total is not None and (unit_ids is None or unit_id in unit_ids)
    ]
    names = map_unit_names(turn.session, [unit_id for unit_id, _, _ in places], turn.today)
    return Markup("; ").join(
        t(
            "%(unit)s %(points)s, rank %(rank)s",
            unit=names[unit_id][1],
            points=t.points(total),
            rank=rank,
        )
        for unit_id, total, rank in places
    )


def describe_signatures(conference: Conference, t: Translator) -> Markup:
    """Count the signatures of a meeting's agreement, and name who has yet to sign."""
    agreement = conference.agreement
    if agreement is None or conference.find_step(StepKind.AGREEMENT) is None:
        return Markup()
    if not agreement.signed:  # the page from the hall may still come
        return t("No signature has been noted yet.")
    unsigned = shorten_names([unit.short_name for unit in agreement.units if not unit.signed])
    count = t(
        "%(signed)s of %(all)s units have signed.",
        signed=agreement.signed,
        all=len(agreement.units),
    )
    if not unsigned:
        return count
    return Markup("{} {}").format(count, t("Still to sign: %(units)s", units=t.joined(unsigned)))
