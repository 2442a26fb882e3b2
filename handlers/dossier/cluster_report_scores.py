"""What the cluster's report says of the agreed points: results by part, the ranking, its change."""

import re
from collections import Counter
from collections.abc import Iterable, Mapping, Sequence
from decimal import ROUND_HALF_UP, Decimal

from handlers.documents.paper_content import Column, Official, to_paper_text
from handlers.scoring.papers import score_table_words
from handlers.scoring.wording.approval_words import summarize_approval
from handlers.toolkit.i18n import Translator
from models.criteria.rules.table import Group, Item
from models.scoring.queries.score_table.scores import ScoreTable, TableRow
from models.scoring.tables import PeriodCode
from models.shared.text import fold_text

Results = Sequence[tuple[str, Decimal]]
"""Units' names with their points."""
_TEXT_WIDTH = 16
_WEAKEST_NAMED = 3
_SYLLABLE = re.compile(
    r"(?!i+$)(?:ngh?|[cgknpt]h|tr|[bcdghklmnpqrstvx])?[aeiouy]{1,3}(?:ch|n[gh]|[cmnpt])?"
)
_PROPER_NAMES = ("Đảng", "Nhà nước", "Chính phủ", "Tổ quốc", "Việt Nam", "Hồ Chí Minh")


def join_unit_names_for_report(names: Iterable[str]) -> str:
    """Join units' names, which may themselves hold commas and “và”."""
    return "; ".join(names)


def _average(points: Iterable[Decimal]) -> Decimal:
    values = list(points)
    return (sum(values, Decimal(0)) / len(values)).quantize(Decimal("0.01"), ROUND_HALF_UP)


def _name_best(results: Results) -> tuple[str, Decimal]:
    best = max(points for _, points in results)
    return join_unit_names_for_report(name for name, points in results if points == best), best


# -- by part --------------------------------------------------------------------------------------


def write_scores_by_criteria_part(paper: Official, table: ScoreTable, t: Translator) -> None:
    """Write a sentence on each part of the criteria, from the units whose parts are known."""
    criteria = table.table
    scored = [row for row in table.rows if row.final is not None]
    results = {
        part.code: [
            (row.name, row.by_part[part.code]) for row in scored if part.code in row.by_part
        ]
        for part in criteria.parts
    }
    sections = [part for part in criteria.sections if results[part.code] and part.max]
    if len(criteria.sections) > 1:  # a single part would only repeat the totals
        if any(len(results[part.code]) < len(scored) for part in sections):
            basis = t(
                "Points by part are known of %(count)s of the %(all)s units that were scored. The "
                "figures below count only the units that have points for that part.",
                count=sum(any(part.code in row.by_part for part in sections) for row in scored),
                all=len(scored),
            )
            paper.say(basis)
        for part in sections:
            name = to_sentence_case(t.pick(part.name_vi, part.name_en).rstrip(".:"))
            paper.add_point(f"- {name}:", _describe_part(part, results[part.code], t), bold=False)
    if criteria.bonus and (given := [x for x in results[criteria.bonus.code] if x[1]]):
        names, best = _name_best(given)
        sentence = t(
            "%(count)s/%(all)s units earned bonus points; the most, %(points)s points: %(units)s.",
            count=len(given),
            all=len(results[criteria.bonus.code]),
            points=t.points(best),
            units=names,
        )
        paper.say(sentence)
    if criteria.deductions and (
        count := sum(bool(x[1]) for x in results[criteria.deductions.code])
    ):
        known = len(results[criteria.deductions.code])
        paper.say(t("%(count)s/%(all)s units had points deducted.", count=count, all=known))


def _list_item_results(table: ScoreTable) -> list[tuple[Item, Results]]:
    """Pair each standard criterion with the points of the units that were scored item by item."""
    rows = [row for row in table.rows if row.collapsed is None]
    pairs: list[tuple[Item, Results]] = []
    for item in (item for part in table.table.sections for item in part.items if item.max):
        scores = ((row.name, row.items[item.code].final) for row in rows if item.code in row.items)
        if results := [(name, points) for name, points in scores if points is not None]:
            pairs.append((item, results))
    return pairs


def _name_item(item: Item, t: Translator) -> str:
    """Return a criterion's name without the scoring rule that follows it in brackets."""
    name = t.pick(item.name_vi, item.name_en)
    return to_sentence_case((name.partition(" (")[0] or name).rstrip(".:;"))


def write_movement_scores(paper: Official, table: ScoreTable, t: Translator) -> None:
    """Write how the units did in the criteria that speak of emulation movements."""
    items = [
        pair for pair in _list_item_results(table) if "phong trao" in fold_text(pair[0].name_vi)
    ]
    if not items:
        return
    lead = t("The criteria on emulation movements were scored as follows:")
    if any(row.collapsed for row in table.rows):
        lead = t("Of the units with points by criterion, those on movements stand as follows:")
    paper.say(lead)
    for item, results in items:
        paper.add_point(f"- {_name_item(item, t)}:", _describe_part(item, results, t), bold=False)


def describe_weakest_criteria(table: ScoreTable, t: Translator) -> str:
    """Name the criteria in which most units lost points; nothing if none did.

    A criterion that is known of fewer than half of the units says nothing about the cluster.
    """
    # Of criteria in which equally many fell short, the lowest share of the maximum comes first.
    by_share = sorted(
        _list_item_results(table),
        key=lambda pair: sum(points for _, points in pair[1]) / (len(pair[1]) * pair[0].max or 1),
    )
    losses = [
        (sum(points < item.max for _, points in results), len(results), _name_item(item, t))
        for item, results in by_share
        if 2 * len(results) >= len(table.rows)
    ]
    weakest = sorted(losses, key=lambda loss: -loss[0])[:_WEAKEST_NAMED]
    lines = [
        t("- %(name)s: %(count)s/%(all)s units fell short.", name=name, count=count, all=scored)
        for count, scored, name in weakest
        if count
    ]
    lead = t("Some tasks were not fully carried out:")
    return "\n".join(map(to_paper_text, [lead, *lines])) if lines else ""


def to_sentence_case(name: str) -> str:
    """Rewrite the phrases of a name that are all in capitals; abbreviations such as UBND stay."""
    return re.sub(r"[^\W\d][^:.()]*", lambda phrase: _lower_phrase(phrase[0]), name)


def _lower_phrase(phrase: str) -> str:
    if not phrase.isupper():
        return phrase
    if phrase.isascii() and " " in phrase.strip():  # English words are no Vietnamese syllables
        return phrase.capitalize()
    lowered = re.sub(
        r"\w+",
        lambda word: word[0].lower() if _SYLLABLE.fullmatch(fold_text(word[0])) else word[0],
        phrase,
    )
    for name in _PROPER_NAMES:
        lowered = re.sub(rf"\b{name.lower()}\b(?! viên)", name, lowered)
    return lowered[:1].upper() + lowered[1:]


def _describe_part(part: Group | Item, results: Results, t: Translator) -> str:
    full = sum(points >= part.max for _, points in results)
    mean = _average(points for _, points in results)
    (names, best) = _name_best(results)
    params = {"mean": t.points(mean), "max": t.points(part.max), "all": len(results)}
    if all(points == part.max for _, points in results):
        return t("%(all)s/%(all)s units reached the full %(max)s points.", **params)
    if all(points == best for _, points in results):
        return t("%(all)s/%(all)s units scored %(mean)s of %(max)s points.", **params)
    if full and best == part.max:
        return t(
            "The average is %(mean)s of %(max)s points; %(full)s/%(all)s units have them all.",
            full=full,
            **params,
        )
    return t(
        "The average is %(mean)s of %(max)s points; the highest result is %(best)s points "
        "(%(units)s).",
        best=t.points(best),
        units=names,
        **params,
    )


# -- the ranking ----------------------------------------------------------------------------------


def write_ranking(
    paper: Official,
    table: ScoreTable,
    before: ScoreTable | None,
    mid_year: ScoreTable | None,
    t: Translator,
) -> None:
    """Write the outcome, its table, and how ranks have moved since mid-year and last year."""
    scored = [(row.name, row.final) for row in table.rows if row.final is not None]
    if not scored:
        return
    year = table.period.year
    paper.say(_describe_points(table, scored, t))
    caveat = t("These are the units' own points, which were not appraised.")
    source = caveat if table.period.is_unreviewed else ""
    for remark in filter(
        None, [source, _describe_leaders(table, t), *score_table_words.list_departures(table, t)]
    ):
        paper.say(remark)
    paper.add_table(*_tabulate(table, before, mid_year, t))
    if unscored := [row.name for row in table.rows if row.final is None]:
        paper.say(
            t(
                "No points are recorded for: %(units)s.",
                units=join_unit_names_for_report(unscored),
            )
        )
    for note in filter(
        None, (*score_table_words.explain_run_offs(table, t), _describe_grades(table, t))
    ):
        paper.say(note)
    last_year = t("the same period of %(year)s", year=year - 1)
    if table.period.code is PeriodCode.YEAR_END:
        last_year = t("the year %(year)s", year=year - 1)
    for earlier, when in ((mid_year, t("the mid-year review")), (before, last_year)):
        if earlier is not None:
            _write_comparison(paper, table, earlier, when, t)


def _write_comparison(
    paper: Official, table: ScoreTable, earlier: ScoreTable, when: str, t: Translator
) -> None:
    changes = (change(table, earlier, when, t) for change in (_describe_change, _compare_means))
    sentences = list(filter(None, changes))
    if sentences and earlier.period.is_unreviewed:
        caveat = t("The figures of %(when)s are self-scores, without appraisal.", when=when)
        sentences.append(caveat)
    for sentence in sentences:
        paper.say(sentence)


def _describe_points(table: ScoreTable, scored: Results, t: Translator) -> str:
    points = [final for _, final in scored]
    params = {"count": len(points), "low": t.points(min(points)), "high": t.points(max(points))}
    if min(points) == max(points):
        outcome = t("%(count)s units were scored, each with %(high)s points.", **params)
    else:
        outcome = t(
            "%(count)s units were scored, with %(low)s to %(high)s points and %(mean)s on average.",
            mean=t.points(_average(points)),
            **params,
        )
    approval = summarize_approval(table.approval, t)
    return f"{to_paper_text(outcome)} {to_paper_text(approval)}".strip()


def _describe_leaders(table: ScoreTable, t: Translator) -> str:
    """Name the first three places, unless that would name everybody for the same one."""
    if len({row.rank for row in table.rows if row.rank}) <= 1:
        return ""
    places = (t("In first place"), t("In second place"), t("In third place"))
    sentences = []
    for rank, place in enumerate(places, start=1):
        units = join_unit_names_for_report(
            to_paper_text(
                t("%(unit)s (%(points)s points)", unit=row.name, points=t.points(row.final))
            )
            for row in table.rows
            if row.rank == rank and row.final is not None
        )
        if units:
            sentences.append(to_paper_text(t("%(place)s is %(units)s.", place=place, units=units)))
    return " ".join(sentences)


def _describe_grades(table: ScoreTable, t: Translator) -> str:
    counts = Counter(row.grade for row in table.rows if row.grade)
    grades = [
        to_paper_text(t("“%(grade)s”: %(count)s", count=counts[x.code], grade=t.pick(x.vi, x.en)))
        for x in table.table.grades
        if counts[x.code]
    ]
    return to_paper_text(t("By grade: %(grades)s.", grades="; ".join(grades))) if grades else ""


def _map_ranks(table: ScoreTable | None) -> Mapping[int, int]:
    return {row.unit_id: row.rank for row in table.rows if row.rank} if table else {}


def _describe_change(table: ScoreTable, earlier: ScoreTable, when: str, t: Translator) -> str:
    old = _map_ranks(earlier)
    gains = [(x.name, old[x.unit_id] - x.rank) for x in table.rows if x.rank and x.unit_id in old]
    if not gains:
        return ""
    up, down = sum(gain > 0 for _, gain in gains), sum(gain < 0 for _, gain in gains)
    if not (up or down):
        return to_paper_text(t("Compared with %(when)s, no unit has changed its rank.", when=when))
    same = len(gains) - up - down
    moves = (
        up and t.n("%(count)s unit has risen", "%(count)s units have risen", up),
        same and t.n("%(count)s unit has stayed", "%(count)s units have stayed", same),
        down and t.n("%(count)s unit has fallen", "%(count)s units have fallen", down),
    )
    listed = ", ".join(to_paper_text(move) for move in moves if move)
    sentence = to_paper_text(t("Compared with %(when)s, %(moves)s.", when=when, moves=listed))
    if max(gain for _, gain in gains) <= 1:  # one place is no achievement to single out
        return sentence
    names, most = _name_best([(name, Decimal(gain)) for name, gain in gains])
    best = t("The largest rise (+%(count)s): %(units)s.", count=int(most), units=names)
    return f"{sentence} {to_paper_text(best)}"


def _compare_means(table: ScoreTable, before: ScoreTable, when: str, t: Translator) -> str:
    """Compare the averages of the units that were scored both times, if on the same scale."""
    old, new = (
        {x.unit_id: x.final for x in y.rows if x.final is not None} for y in (before, table)
    )
    both = old.keys() & new.keys()
    if not both or _sum_maxima(table) != _sum_maxima(before):
        return ""
    change = _average(new[unit] - old[unit] for unit in both)
    average = t("The average")
    if old.keys() != new.keys():
        average = t.n(
            "The result of the %(count)s unit that was scored both times",
            "The average of the %(count)s units that were scored both times",
            len(both),
        )
    params = {"average": average, "points": t.points(abs(change)), "when": when}
    if not change:
        return t("%(average)s is the same as in %(when)s.", **params)
    if change > 0:
        return t("%(average)s is %(points)s points higher than in %(when)s.", **params)
    return t("%(average)s is %(points)s points lower than in %(when)s.", **params)


def _sum_maxima(table: ScoreTable) -> Decimal:
    return sum((part.max for part in table.table.sections), Decimal(0))


def _tabulate(
    table: ScoreTable, before: ScoreTable | None, mid_year: ScoreTable | None, t: Translator
) -> tuple[list[Column], list[list[str]]]:
    titles = (t("Rank at mid-year"), t("Rank in %(year)s", year=table.period.year - 1))
    earlier = {
        to_paper_text(title): ranks
        for title, ranks in zip(titles, map(_map_ranks, (mid_year, before)), strict=True)
        if ranks
    }
    grades = {grade.code: t.pick(grade.vi, grade.en) for grade in table.table.grades}
    # Where all have the same grade, the sentence below the table says so.
    shows_grades = len({row.grade for row in table.rows if row.grade}) > 1
    others = [
        Column(t("Final points"), 2.3, centred=True),
        *(Column(title, 1.8, centred=True) for title in earlier),
        *([Column(t("Grade"), 3.4, centred=True)] if shows_grades else []),
    ]
    first = Column(t("Rank") if table.ranked else t("No."), 1.6, centred=True)
    width = _TEXT_WIDTH - sum(column.width for column in (first, *others))

    def list_cells(number: int, row: TableRow) -> list[str]:
        return [
            score_table_words.format_rank(row) if table.ranked else str(number),
            row.name,
            score_table_words.format_plain_points(row.final, t),
            *(str(ranks.get(row.unit_id, score_table_words.NONE)) for ranks in earlier.values()),
            *([grades.get(row.grade, score_table_words.NONE)] if shows_grades else []),
        ]

    rows = [list_cells(number, row) for number, row in enumerate(table.rows, start=1)]
    return [first, Column(t("Unit"), width), *others], rows
