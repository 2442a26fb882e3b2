"""The cluster's report on the year (*báo cáo sơ kết, tổng kết*), drafted for the head to finish.

What the bot does not know stands as a line of dots. Source of its parts: the reports that clusters
publish; of its form: Nghị định 30/2020/NĐ-CP, Phụ lục I.
"""

from collections.abc import Callable, Iterable, Iterator, Sequence
from dataclasses import replace
from decimal import Decimal
from itertools import groupby

from handlers.documents.paper.letterhead import (
    BLANK,
    Letterhead,
    head_of_paper,
    recipients,
    roman,
    signatures,
)
from handlers.documents.word import Column, Official, as_docx, said
from handlers.i18n import Translator
from handlers.scoring.approval_words import describe_approval
from handlers.scoring.papers import standing_words
from handlers.screen import to_plain_text
from handlers.voting.honour_words import honour_name, vote_words
from handlers.year.report_paper import subject
from models.scoring.queries.scores import ScoreTable
from models.shared.text import fold
from models.voting.queries.cluster_report import ClusterReport, Figures
from models.voting.queries.honours import Proposal
from models.year.queries.report import ReportState

DOTS = " ".join([BLANK] * 4)
"""To be filled in; the line may break between them."""


def cluster_report_docx(
    found: ClusterReport,
    head: Letterhead,
    table: ScoreTable | None,
    before: ScoreTable | None,
    t: Translator,
) -> bytes:
    """The report as a Word file, to be completed."""
    return as_docx(cluster_report_paper(found, head, table, before, t), t)


def cluster_report_paper(
    found: ClusterReport,
    head: Letterhead,
    table: ScoreTable | None,
    before: ScoreTable | None,
    t: Translator,
) -> Official:
    """`table`: the agreed points; `before`: those of the year before."""
    about = subject(found.half, t)
    paper = Official(about, head.issuer)
    paper.head(head_of_paper(head, t))
    paper.title(said(t("REPORT")), about)
    parts: tuple[tuple[str, Callable[[], None]], ...] = (
        (t("LEADERSHIP AND ORGANISATION"), lambda: _organised(paper, found, t)),
        (t("RESULTS OF THE TASKS"), lambda: _results(paper, found, t)),
        (t("EMULATION MOVEMENTS"), lambda: _movements(paper, found, t)),
        (t("SCORING, REVIEW AND COMMENDATION"), lambda: _scores(paper, found, table, before, t)),
        (t("NEW MODELS, GOOD EXAMPLES"), lambda: _stood_out(paper, found)),
        (t("SHORTCOMINGS AND THEIR CAUSES"), lambda: _from_units(paper, found, "difficulties")),
        (t("TASKS OF THE TIME TO COME"), lambda: _tasks(paper, found, t)),
        (t("PROPOSALS"), lambda: _from_units(paper, found, "proposals")),
    )
    for number, (title, write) in enumerate(parts, start=1):
        paper.heading(f"{roman(number)}. {said(title)}")
        write()
    paper.say(said(t("This is the report of %(cluster)s./.", cluster=found.cluster_name)),
              before_signing=True)  # fmt: skip
    paper.closing(said(t("Recipients:")), recipients(head, t), signatures(head, t)[1])
    return paper


# -- the parts ------------------------------------------------------------------------------------


def _organised(paper: Official, found: ClusterReport, t: Translator) -> None:
    """What was done by the whole cluster, and its figures beside last year's."""
    facts = {"cluster": found.cluster_name, "count": found.figures.units}
    paper.say(said(t("%(cluster)s has %(count)s member units.", **facts)))
    if found.theme:
        paper.say(said(t("Theme of the year: “%(theme)s”.", theme=found.theme)))
    for each in found.meetings:
        facts = {"title": each.title, "day": t.date(each.starts_at)}
        there = {"present": each.present, "all": each.invited}
        paper.say(
            said(t("- %(title)s, %(day)s: %(present)s/%(all)s units.", **facts, **there))
            if each.present
            else said(t("- %(title)s, %(day)s.", **facts))
        )
    paper.blank(2)
    years = [(found.half.year - 1, found.before), (found.half.year, found.figures)]
    known = [(year, figures) for year, figures in years if figures]
    columns = [
        Column(said(t("Figure")), 16 - 4 * len(known)),
        *(Column(said(t("Year %(year)s", year=year)), 4, centred=True) for year, _ in known),
    ]
    shown = [_figures(figures, t) for _, figures in known]
    paper.table(columns, [[name, *(each[name] for each in shown)] for name in shown[0]])


def _figures(each: Figures, t: Translator) -> dict[str, str]:
    signed = BLANK if each.signed is None else f"{each.signed}/{each.units}"
    return {
        said(t("Member units")): str(each.units),
        said(t("Units that signed the agreement")): signed,
        # None that the bot knows of is not none.
        said(t("Emulation movements")): str(each.movements or BLANK),
        said(t("Meetings")): str(each.meetings or BLANK),
        said(t("Proposals for honours")): str(each.proposals or BLANK),
    }


def _results(paper: Official, found: ClusterReport, t: Translator) -> None:
    """The common targets, then what each unit has achieved in its own words."""
    common = [
        goal
        for goal in found.goals.common
        if goal.content.plan or any(unit.goal(goal.key).told for unit in found.goals.units)
    ]
    if common:
        columns = [
            Column(said(t("No.")), 1.4, centred=True),
            Column(said(t("Target")), 7.6),
            Column(said(t("Plan")), 3.6, centred=True),
            Column(said(t("Units that reached it")), 3.4, centred=True),
        ]
        rows = []
        for number, goal in enumerate(common, start=1):
            each = [unit.goal(goal.key) for unit in found.goals.units]
            reached = f"{sum(one.done for one in each)}/{len(each)}"
            told = any(one.told for one in each)
            rows.append(
                [str(number), goal.content.text, goal.content.planned, reached if told else BLANK]
            )
        paper.table(columns, rows)
    annexes = number_annexes(found)
    for unit in found.units:
        paper.point(f"{unit.unit_name}:", _achieved(unit, annexes.get(unit.unit_id), t))


def number_annexes(found: ClusterReport) -> dict[int, int]:
    """Return unit id -> annex number, for the units that handed in their report as a file."""
    units = (each.unit_id for each in found.units if each.handed_in_at and each.sha256)
    return {unit_id: number for number, unit_id in enumerate(units, start=1)}


def _achieved(unit: ReportState, annex: int | None, t: Translator) -> str:
    if unit.handed_in_at is None:
        return DOTS
    enclosed = said(t("Its report is enclosed as Annex %(number)s.", number=annex)) if annex else ""
    return f"{unit.words.results} {enclosed}".strip()


def _movements(paper: Official, found: ClusterReport, t: Translator) -> None:
    for movement, units in found.movements:
        joined = [each for each in units if each.registered_at]
        days = {"first": t.date(movement.starts_on), "last": t.date(movement.ends_on)}
        counts = {"part": len(joined), "all": len(units)}
        paper.point(
            f"{movement.name}:",
            said(t("%(first)s–%(last)s, %(part)s/%(all)s units take part.", **days, **counts)),
        )
        if progress := [f"{each.short_name} {each.last.percent}%" for each in joined if each.last]:
            paper.say(said(t("Progress: %(units)s.", units="; ".join(progress))))
    if not found.movements:
        paper.blank(3)


def _scores(
    paper: Official,
    found: ClusterReport,
    table: ScoreTable | None,
    before: ScoreTable | None,
    t: Translator,
) -> None:
    """The agreed points beside last year's, and who is proposed for what."""
    if table is None:
        paper.blank(3)
    else:
        paper.table(*_score_table(table, before, found.half.year, t))
        if approval := describe_approval(table.approval, table.version, t):
            paper.say(said(approval))
        for note in standing_words.list_proxies(table, t):
            paper.say(note)
    if found.proposals:
        paper.say(said(t("The cluster proposes:")))
        for line in proposed_lines(found.proposals, t):
            paper.say(line)


def proposed_lines(proposals: Sequence[Proposal], t: Translator) -> Iterator[str]:
    """Each honour with the units proposed for it, and their votes."""
    for name, group in groupby(proposals, key=lambda each: honour_name(each, t)):
        units = []
        for each in group:
            votes = to_plain_text(vote_words(each.vote, t))
            units.append(f"{each.unit_name} ({votes})" if votes else each.unit_name)
        yield f"- {name}: {'; '.join(units)}."


def _score_table(
    table: ScoreTable, before: ScoreTable | None, year: int, t: Translator
) -> tuple[list[Column], list[list[str]]]:
    old = {row.unit_id: row.final for row in before.rows} if before else {}
    grades = {each.code: t.pick(each.vi, each.en) for each in table.table.grades}
    columns = [
        Column(said(t("Rank")), 1.6, centred=True),
        Column(said(t("Unit")), 4.4 if before else 6.4),
        *([Column(said(t("Year %(year)s", year=year - 1)), 2.3, centred=True)] if before else []),
        Column(said(t("Year %(year)s", year=year)), 2.3, centred=True),
        *([Column(said(t("Change")), 2, centred=True)] if before else []),
        Column(said(t("Grade")), 3.4 if before else 5.7, centred=True),
    ]
    rows = []
    for row in table.rows:
        last = old.get(row.unit_id)
        grade = grades.get(row.grade, row.grade) or standing_words.NONE
        change = standing_words.signed(row.final - last, t) if row.final and last else ""
        rows.append(
            [
                standing_words.rank_of(row),
                row.name,
                *([standing_words.points_of(last, t)] if before else []),
                standing_words.points_of(row.final, t),
                *([change] if before else []),
                grade,
            ]
        )
    means = [_mean(old.values(), t)] if before else []
    means += [_mean([row.final for row in table.rows], t), *([""] if before else [])]
    rows.append(["", said(t("Mean")), *means, ""])
    if table.ranked:
        return columns, rows
    rank, unit, *points, grade_column = columns
    unit = replace(unit, width=rank.width + unit.width + grade_column.width)
    return [unit, *points], [row[1:-1] for row in rows]


def _mean(points: Iterable[Decimal | None], t: Translator) -> str:
    known = [each for each in points if each is not None]
    return (
        standing_words.points_of(round(sum(known, Decimal(0)) / len(known), 2), t) if known else ""
    )


def _stood_out(paper: Official, found: ClusterReport) -> None:
    """The good practices that units have told of, then what their reports say."""
    for each in found.practices:
        paper.point(f"{each.name} ({each.short_name}):", each.results)
    if not found.practices or any(unit.words.stood_out for unit in found.units):
        _from_units(paper, found, "stood_out")


def _from_units(paper: Official, found: ClusterReport, part: str) -> None:
    """What the units say of it, each under its name; the same words once."""
    told: dict[str, tuple[str, list[str]]] = {}
    for unit in found.units:
        words = getattr(unit.words, part)
        if unit.handed_in_at and words:
            told.setdefault(fold(words), (words, []))[1].append(unit.short_name)
    for words, units in told.values():
        paper.point(f"{_joined(units)}:", words)
    if not told:
        paper.blank(3)


def _tasks(paper: Official, found: ClusterReport, t: Translator) -> None:
    """What the units agree to for the next year; the rest is the head's to write."""
    if found.tasks:
        paper.say(said(t("The units' agreement for %(year)s:", year=found.half.year + 1)))
        for number, each in enumerate(found.tasks, start=1):
            plan = f": {each.planned}" if each.planned else ""
            paper.say(f"{number}. {each.text}{plan}")
    paper.blank(2 if found.tasks else 4)


def _joined(names: Sequence[str]) -> str:
    return ", ".join(names)
