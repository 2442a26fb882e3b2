"""The lines of a write-up, which its read-back, the units' letters and the group's post share."""

from collections import defaultdict
from collections.abc import Collection, Iterable, Mapping

from markupsafe import Markup

from handlers.scoring.score_table.correcting_view import name_change
from handlers.toolkit.formatting import bold, office_name
from handlers.toolkit.i18n import Translator
from handlers.toolkit.screen import join_lines, shorten_names, to_plain_text
from handlers.toolkit.turn import Turn
from handlers.voting.wording.results_words import name_threshold_base
from handlers.voting.wording.step_words import list_step_names
from models.elections.queries.election import OFFICE_OF
from models.meetings.queries.past_meeting import Occasion
from models.people.queries.members import map_unit_names
from models.people.tables import Cluster, Office
from models.shared.dates import get_local_date
from models.voting.rules.conference import StepKind
from models.voting.rules.motion import ABSTAIN, NO, YES
from models.voting.rules.paper_count_and_lots import BLANK, INVALID
from models.voting.rules.usual_motions import make_unit_option
from models.voting.rules.write_up import ELECTIONS, HallMatter
from models.voting.rules.write_up_outcome import Need, NeedRole, Outcome, VoteOutcome

Names = Mapping[int, str]
_CONTENT_SHOWN = 60
_REASON_SHOWN = 80


def name_matter(matter: HallMatter, cluster: Cluster, year: int, t: Translator) -> str:
    """Name a matter of a year's review; an office with the year for which it is given."""
    if matter in ELECTIONS:
        office = office_name(OFFICE_OF[ELECTIONS[matter]], cluster.kind, t)
        return f"{office.unescape()} {t.year(year + 1)}"
    return (t("Score table") if matter is HallMatter.TABLE else t("Honours")).unescape()


def name_line(key: str, cluster: Cluster, year: int, t: Translator) -> str:
    """Return the label of one of `describe_lines`."""
    if key in list(HallMatter):
        return name_matter(HallMatter(key), cluster, year, t)
    labels = {
        "held_at": t("Begins"),
        "place": t("Venue"),
        "chair": t("Chaired by"),
        "absent": t("Attendance"),
        "programme": t("Programme"),
        "contents": t("Emulation agreement"),
        "signing": t("Signatures"),
    }
    return labels[key].unescape()


def describe_lines(
    turn: Turn, occasion: Occasion, outcome: Outcome, ranked_ids: Collection[int] | None = None
) -> dict[str, Markup]:
    """Word each thing that a write-up states. `ranked_ids` limits the ranking to these units."""
    t = turn.t
    cluster = turn.session.get_one(Cluster, occasion.cluster_id)
    names = _map_names(turn, outcome)
    steps = list_step_names(cluster.kind, occasion.agreement_year, t)
    secretary = outcome.secretary and t("Secretary: %(name)s", name=outcome.secretary)
    lines: dict[str, Markup] = {
        "held_at": join_lines(t.moment(outcome.held_at)),
        "place": join_lines(outcome.place),
        "chair": join_lines(outcome.chair, secretary),
        "absent": _describe_attendance(outcome, names, t),
        "programme": Markup(", ").join(steps[StepKind(kind)] for kind in outcome.programme),
        HallMatter.TABLE: _describe_table(outcome, names, ranked_ids, t),
        HallMatter.HONOURS: _describe_honours(outcome, names, t),
        **{matter: _describe_office(outcome, matter, names, t) for matter in ELECTIONS},
        "contents": _describe_contents(outcome, t),
        "signing": _describe_signatures(outcome, names, t),
    }
    return {key: line for key, line in lines.items() if line}


def _map_names(turn: Turn, outcome: Outcome) -> Names:
    unit_ids = {*outcome.present, *outcome.absent}
    for rows in (outcome.ranking, outcome.changes, outcome.honours):
        unit_ids |= {row.unit_id for row in rows}
    unit_ids |= {unit_id for _, unit_id in outcome.named}
    for vote in outcome.votes:
        unit_ids.update([vote.honour.unit_id] if vote.honour else vote.candidates)
    names = map_unit_names(turn.session, sorted(unit_ids), get_local_date(outcome.held_at))
    return {unit_id: short_name for unit_id, (_, short_name) in names.items()}


def _list_units(unit_ids: Iterable[int], names: Names) -> str:
    return ", ".join(shorten_names([names[unit_id] for unit_id in unit_ids]))


def _describe_attendance(outcome: Outcome, names: Names, t: Translator) -> Markup:
    invited = len(outcome.present) + len(outcome.absent)
    if not outcome.absent:
        return t("All %(all)s units are present.", all=invited)
    absentees = shorten_names([names[unit_id] for unit_id in outcome.absent])
    return t(
        "Present: %(present)s of %(all)s. Absent: %(units)s.",
        present=len(outcome.present),
        all=invited,
        units=Markup(", ").join(
            _name_absentee(name, dict(outcome.excused).get(unit_id), t)
            for unit_id, name in zip(outcome.absent, absentees, strict=True)
        ),
    )


def _name_absentee(name: str, why: str | None, t: Translator) -> str:
    if why:
        return t("%(unit)s (excused: %(why)s)", unit=name, why=to_plain_text(why, _REASON_SHOWN))
    return name if why is None else t("%(unit)s (excused)", unit=name)


# -- the matters ----------------------------------------------------------------------------------


def _list_votes(outcome: Outcome, matter: HallMatter) -> list[VoteOutcome]:
    return [vote for vote in outcome.votes if vote.matter is matter]


def _say_agreed(t: Translator) -> Markup:
    return Markup("{}.").format(t("Agreed without a vote"))


def _describe_table(
    outcome: Outcome, names: Names, ranked_ids: Collection[int] | None, t: Translator
) -> Markup:
    results = [_describe_vote(vote, names, t) for vote in _list_votes(outcome, HallMatter.TABLE)]
    if HallMatter.TABLE in outcome.agreed:
        results.append(_say_agreed(t))
    if not results:
        return Markup()

    changes = (
        Markup("{}, {} ({})").format(
            names[change.unit_id],
            name_change(change.label, None, change.old_points, change.new_points, t),
            to_plain_text(change.why, _REASON_SHOWN),
        )
        for change in outcome.changes
    )
    ranks = Markup("; ").join(
        t(
            "%(unit)s %(points)s, rank %(rank)s",
            unit=names[place.unit_id],
            points=t.points(place.points),
            rank=place.rank,
        )
        for place in outcome.ranking
        if ranked_ids is None or place.unit_id in ranked_ids
    )
    return join_lines(*results, *changes, ranks)


def _describe_honours(outcome: Outcome, names: Names, t: Translator) -> Markup:
    """Give one line to all units that have the same honour by the same result."""
    units = defaultdict[tuple[str, Markup], list[int]](list)
    for honour in outcome.agreed_honours:
        units[honour.name, _say_agreed(t)].append(honour.unit_id)
    for vote in outcome.votes:
        if vote.honour:
            units[vote.honour.name, _describe_vote(vote, names, t)].append(vote.honour.unit_id)
    if not units and HallMatter.HONOURS in outcome.agreed:
        return t("No unit is proposed.")
    lines = (
        Markup("{}: {}. {}").format(name, _list_units(unit_ids, names), result)
        for (name, result), unit_ids in units.items()
    )
    return join_lines(*lines)


def _describe_office(outcome: Outcome, matter: HallMatter, names: Names, t: Translator) -> Markup:
    if unit_id := dict(outcome.named).get(matter):
        return Markup("{}. {}").format(bold(names[unit_id]), _say_agreed(t))
    rounds = [_describe_vote(vote, names, t) for vote in _list_votes(outcome, matter)]
    if len(rounds) > 1:
        rounds = [
            t("Round %(number)s: %(result)s", number=number, result=result)
            for number, result in enumerate(rounds, 1)
        ]
    return join_lines(*rounds)


# -- one vote -------------------------------------------------------------------------------------


def _describe_vote(vote: VoteOutcome, names: Names, t: Translator) -> Markup:
    """Give the verdict, the manner and the figures."""
    verdict = bold(_name_verdict(vote, names, t))
    if vote.is_declared:
        verdict = t("%(verdict)s, by a majority of those present", verdict=verdict)
    elif not vote.is_won and _count_best(vote) < vote.needed:
        verdict = t("%(verdict)s (%(needed)s votes needed)", verdict=verdict, needed=vote.needed)
    figures = Markup(", ").join(_list_figures(vote, names, t))
    if vote.is_on_slips:
        return t("%(verdict)s. Slips: %(figures)s.", verdict=verdict, figures=figures)
    return t("%(verdict)s. Hands: %(figures)s.", verdict=verdict, figures=figures)


def _count_best(vote: VoteOutcome) -> int:
    others = (NO, ABSTAIN, BLANK, INVALID)
    return max((count for mark, count in vote.figures if mark not in others), default=0)


def _name_verdict(vote: VoteOutcome, names: Names, t: Translator) -> Markup:
    if vote.matter not in ELECTIONS:
        return t("Passed") if vote.is_won else t("Not passed")
    if vote.is_won:
        return t("%(unit)s is elected", unit=names[vote.winner_id])
    if len(vote.candidates) == 1:
        return t("%(unit)s is not elected", unit=names[vote.candidates[0]])
    return t("Nobody is elected")


def _list_figures(vote: VoteOutcome, names: Names, t: Translator) -> list[Markup]:
    """List the votes for each answer. The hands of all but the first are named."""
    counts = dict(vote.figures)
    labels: dict[str, str] = {YES: t("in favour"), NO: t("against"), ABSTAIN: t("no opinion")}
    if is_choice := len(vote.candidates) > 1:
        candidates = {make_unit_option(key, "").key: names[key] for key in vote.candidates}
        labels = dict(sorted(candidates.items(), key=lambda item: -counts.get(item[0], 0)))
    always_shown = [*labels] if is_choice else [YES]
    labels |= {BLANK: t("blank") if vote.is_on_slips else t("no opinion"), INVALID: t("invalid")}

    figures = []
    for mark, label in labels.items():
        count = counts.get(mark, 0)
        units = [unit_id for unit_id, hand in vote.hands if (hand or BLANK) == mark]
        if mark == always_shown[0]:
            base = name_threshold_base(vote.base, t)
            figures.append(Markup("{} {}/{} {}").format(label, count, vote.base_size, base))
        elif units:
            figures.append(Markup("{} {} ({})").format(label, count, _list_units(units, names)))
        elif count or mark in always_shown:
            figures.append(Markup("{} {}").format(label, count))
    return figures


# -- the agreement, and whose word is needed ------------------------------------------------------


def _describe_contents(outcome: Outcome, t: Translator) -> Markup:
    """Count the agreement's contents, and quote both ends, so that a cut paste is noticed."""
    if not outcome.contents:
        return Markup()
    ends = dict.fromkeys((outcome.contents[0], outcome.contents[-1]))
    quoted = " … ".join(f"“{to_plain_text(text, _CONTENT_SHOWN)}”" for text in ends)
    return t("Contents: %(count)s. %(quoted)s", count=len(outcome.contents), quoted=quoted)


def _describe_signatures(outcome: Outcome, names: Names, t: Translator) -> Markup:
    if not outcome.page:
        return Markup()
    count = t(
        "%(signed)s of %(all)s units signed at the meeting.",
        signed=len(outcome.signers),
        all=len(outcome.present) + len(outcome.absent),
    )
    unsigned = sorted({*outcome.present, *outcome.absent}.difference(outcome.signers))
    if not unsigned:
        return count
    return Markup("{} {}").format(
        count, t("Not signed there: %(units)s.", units=_list_units(unsigned, names))
    )


def describe_needs(turn: Turn, outcome: Outcome) -> Markup:
    """Say before the sending whose word a write-up needs."""
    if not outcome.needs:
        return turn.t("It is recorded at once, and each unit is told.")
    needs = list_needs(turn, outcome, outcome.needs)
    return join_lines(turn.t("Nothing is recorded until it is confirmed."), *needs)


def list_needs(turn: Turn, outcome: Outcome, needs: Collection[Need]) -> list[Markup]:
    """Say who has to confirm. A teller or an impartial unit is the witness too."""
    has_stricter = any(need.role in (NeedRole.TELLER, NeedRole.CORRECTION) for need in needs)
    stated = (need for need in needs if not (has_stricter and need.role is NeedRole.WITNESS))
    return [*dict.fromkeys(_describe_need(turn, outcome, need) for need in stated)]


def _describe_need(turn: Turn, outcome: Outcome, need: Need) -> Markup:
    t = turn.t
    if need.role is NeedRole.SECOND_OFFICE:
        if len(need.unit_ids) > len(Office):
            barred = sorted({*outcome.present, *outcome.absent}.difference(need.unit_ids))
            units = _list_units(barred, _map_names(turn, outcome))
            return t("One unit other than %(units)s has to confirm.", units=units)
        names = map_unit_names(turn.session, need.unit_ids, turn.today)
        units = " / ".join(short_name for _, short_name in names.values())
        return t("%(units)s has to confirm; after three working days any unit can.", units=units)
    if need.role is NeedRole.CORRECTION:
        return t("A unit that attended and gains nothing has to confirm the correction.")
    if need.role is NeedRole.TELLER:
        return t.n(
            "%(count)s unit that attended and was not voted on has to confirm the slips.",
            "%(count)s units that attended and were not voted on have to confirm the slips.",
            need.count,
        )
    if need.may_lapse:
        return t("One other unit has to confirm, or three working days to pass without objection.")
    return t("One other unit that attended has to confirm.")
