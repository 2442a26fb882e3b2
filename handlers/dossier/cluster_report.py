"""The cluster's mid-year or annual report (*báo cáo sơ kết, tổng kết*), written from its data.

Every sentence states something that is recorded, or is the head's own. A part with nothing to say
is left out with its heading; one that she has still to write is dotted.
Source of the form: Nghị định 30/2020/NĐ-CP, Phụ lục I.
"""

from collections.abc import Callable, Iterator, Mapping, Sequence
from dataclasses import dataclass
from datetime import date
from functools import partial
from itertools import groupby

from handlers.criteria.version_words import list_criteria_changes
from handlers.documents.blanks import shorten_dots
from handlers.documents.paper.letterhead import (
    Letterhead,
    format_letterhead,
    format_roman,
    list_recipients,
    list_signers,
)
from handlers.documents.paper_content import Column, Official, to_paper_text
from handlers.documents.stored_editions import cite_paper
from handlers.dossier.cluster_report_scores import (
    join_unit_names_for_report,
    write_movement_scores,
    write_ranking,
    write_scores_by_criteria_part,
)
from handlers.honours.honour_words import cite_vote, name_proposed_honour, name_proposed_unit
from handlers.toolkit.formatting import office_name
from handlers.toolkit.i18n import Translator
from handlers.voting.papers.signers import add_elected_name
from handlers.year.report_names import format_report_subject
from models.dossier.queries.cluster_report import ClusterReport, HeldMeeting, OfficeHolder
from models.dossier.rules.paper_details import PaperDetail
from models.honours.queries.honours import ProposedHonour
from models.movements.queries import MovementState, UnitProgress
from models.pledges.rules.agreement import AgreementItem
from models.scoring.queries.score_table.scores import ScoreTable
from models.scoring.tables import PeriodCode
from models.shared.text import fold_text

Section = tuple[str, Callable[[Official], None]]
"""A heading, and what writes the text under it."""
_BLANK_LINES = 3


@dataclass(frozen=True, slots=True)
class OwnParts:
    """What the head has written for the report, and the sent report that it replaces, if any."""

    texts: Mapping[PaperDetail, str]
    replaces: date | None = None
    replaced_number: str = ""


def build_cluster_report_paper(
    cluster_report: ClusterReport,
    head: Letterhead,
    table: ScoreTable | None,
    before: ScoreTable | None,
    t: Translator,
    mid_year: ScoreTable | None,
    own: OwnParts | None,
) -> Official:
    """Write the report from the agreed `table`, that of the year `before`, and of `mid_year`."""
    report = cluster_report
    subject = format_report_subject(cluster_report.half, t)
    params = {"cluster": report.cluster_name, "subject": subject[:1].lower() + subject[1:]}
    paper = Official(subject, head.issuer)
    paper.add_letterhead(format_letterhead(head, t))
    paper.add_title(t("REPORT"), subject)
    paper.say(t("%(cluster)s reports on its %(subject)s as follows:", **params))

    def bind(write: Callable[..., None], *more: object) -> Callable[[Official], None]:
        return lambda text: write(text, report, *more, t)

    results: list[Section] = [
        (t("Main achievements"), lambda text: _write_own_part(text, own, PaperDetail.ACHIEVEMENTS)),
        (t("Tasks and targets"), bind(_write_tasks)),
        (t("Emulation movements"), bind(_write_movements, table)),
        (t("New models and good examples"), bind(_write_examples)),
    ]
    if table:
        ranking = partial(write_ranking, table=table, before=before, mid_year=mid_year, t=t)
        by_part = partial(write_scores_by_criteria_part, table=table, t=t)
        results.append((t("Results by part of the criteria"), by_part))
        results.append((t("Points and ranking") if table.ranked else t("Points awarded"), ranking))
    results.append((t("Honours that are proposed"), bind(_write_honours)))
    sections: list[Section] = [
        (t("GENERAL SITUATION"), bind(_write_situation, head)),
        (t("RESULTS ACHIEVED"), lambda text: _add_sections(text, results, is_main=False)),
        (t("SHORTCOMINGS AND THEIR CAUSES"), bind(_write_shortcomings, own)),
        (t("TASKS OF THE TIME TO COME"), bind(_write_outlook, head, own)),
        (t("PROPOSALS"), lambda text: _quote_unit_reports(text, report, "proposals")),
    ]
    _add_sections(paper, sections, is_main=True)
    if own and own.replaces:
        replaced = cite_paper(own.replaced_number, own.replaces, t)
        paper.say(t("This report replaces the one %(cited)s.", cited=replaced))
    closing = t("This is the report of %(cluster)s on its %(subject)s./.", **params)
    paper.say(closing, before_signing=True)
    paper.add_closing(t("Recipients:"), list_recipients(head, t), list_signers(head, t)[1])
    return paper


def _add_sections(paper: Official, sections: Sequence[Section], *, is_main: bool) -> None:
    """Add the sections that have something to say, numbered without gaps."""
    number = 0
    for title, write in sections:
        text = Official(paper.name, paper.author)
        write(text)
        if not text.blocks:
            continue
        number += 1
        if is_main:
            paper.add_heading(f"{format_roman(number)}. {to_paper_text(title)}")
        else:
            paper.add_point(f"{number}. {to_paper_text(title)}")
        paper.blocks += text.blocks


def _end_sentence(text: str) -> str:
    """Return somebody's own words with a full stop."""
    text = shorten_dots(text.strip()).rstrip(";,")
    return text if text.endswith((".", "!", "?", "…")) else f"{text}."


def _quote_unit_reports(paper: Official, report: ClusterReport, part: str) -> None:
    """Add one part of the units' own reports, each under its name; the same words once."""
    quotes: dict[str, tuple[str, list[str]]] = {}
    for unit in report.units:
        if unit.handed_in_at and (text := getattr(unit.words, part)):
            quotes.setdefault(fold_text(text), (text, []))[1].append(unit.unit_name)
    for text, names in quotes.values():
        paper.add_point(f"- {join_unit_names_for_report(names)}:", _end_sentence(text), bold=False)


def _write_own_part(paper: Official, own: OwnParts | None, detail: PaperDetail) -> None:
    """Add the head's paragraphs, or dotted lines while she has not written them."""
    if own is None:
        return
    paragraphs = [line.strip() for line in own.texts.get(detail, "").splitlines() if line.strip()]
    for paragraph in paragraphs:
        paper.say(paragraph if paragraph[-1] in ".!?…:;" else f"{paragraph}.")
    if not paragraphs and detail is not PaperDetail.ACHIEVEMENTS:  # the data have results, too
        paper.add_blank_lines(_BLANK_LINES)


def _list_contents(paper: Official, contents: Sequence[AgreementItem]) -> None:
    for content in contents:
        text = f"{content.text.rstrip('.;:')}: {content.planned}" if content.plan else content.text
        paper.say(f"- {_end_sentence(text)}")


# -- the situation --------------------------------------------------------------------------------


def _write_situation(
    paper: Official, report: ClusterReport, head: Letterhead, t: Translator
) -> None:
    year = report.half.year
    count = len(report.units)
    members = t(
        "%(cluster)s has %(count)s member units: %(units)s.",
        cluster=report.cluster_name,
        count=count,
        units=join_unit_names_for_report(unit.unit_name for unit in report.units),
    )
    paper.say(
        f"{to_paper_text(members)} {_describe_offices(report.offices, year, head, t)}".strip()
    )
    sentences: list[str] = []
    if report.theme:
        sentences.append(t("The theme of the year is “%(theme)s”.", theme=report.theme.rstrip(".")))
    if signed := report.figures.signed:
        sentences.append(
            t(
                "%(signed)s/%(all)s units have signed the emulation agreement of %(year)s.",
                signed=signed,
                all=report.figures.asked_to_sign,
                year=year,
            )
        )
    if sentences:
        paper.say(" ".join(map(to_paper_text, sentences)))
    for meeting in report.meetings:
        paper.say(_describe_meeting(meeting, t))


def _describe_meeting(meeting: HeldMeeting, t: Translator) -> str:
    params = {"title": meeting.title, "day": t.date(meeting.starts_at)}
    if meeting.present:
        return t(
            "“%(title)s” was held on %(day)s, with %(present)s/%(all)s units present.",
            present=meeting.present,
            all=meeting.invited,
            **params,
        )
    if meeting.is_confirmed:
        return t("“%(title)s” was held on %(day)s.", **params)
    return t("The units were invited to “%(title)s” on %(day)s.", **params)


def _describe_offices(
    holders: Sequence[OfficeHolder],
    year: int,
    head: Letterhead,
    t: Translator,
    *,
    elected: bool = False,
) -> str:
    offices = []
    for holder in holders:
        params = {
            "unit": add_elected_name(holder.unit_name, holder.elected_name, t),
            "office": office_name(holder.office, head.kind, t),
        }
        if elected and holder.is_elected:
            offices.append(to_paper_text(t("%(unit)s was elected %(office)s", **params)))
        else:
            offices.append(to_paper_text(t("%(unit)s is %(office)s", **params)))
    sentence = t("For %(year)s, %(offices)s.", year=year, offices="; ".join(offices))
    return to_paper_text(sentence) if offices else ""


# -- results --------------------------------------------------------------------------------------


def _write_tasks(paper: Official, report: ClusterReport, t: Translator) -> None:
    """Write the common targets on which units gave a verdict, then each unit's own account."""
    rows: list[list[str]] = []
    for target in report.goals.common:
        goals = [unit.get_goal(target.key) for unit in report.goals.units]
        reported = [goal for goal in goals if goal.has_verdict]
        if reported:
            reached = f"{sum(goal.done for goal in reported)}/{len(reported)}"
            plan = target.content.planned if target.content.plan else ""
            rows.append([str(len(rows) + 1), shorten_dots(target.content.text), plan, reached])
    if rows:
        paper.say(t("By the units' reports, the agreed targets stand as follows:"))
        columns = [
            Column(t("No."), 1.4, centred=True),
            Column(t("Target"), 7.6),
            Column(t("Plan"), 3.2, centred=True),
            Column(t("Units that reached it, of those that reported"), 3.8, centred=True),
        ]
        paper.add_table(columns, rows)
    annexes = number_annexes(report)
    units = [x for x in report.units if x.handed_in_at and not x.empty]
    if units:
        lead = t(
            "%(count)s/%(all)s units have sent their reports, with these main results:",
            count=len(units),
            all=len(report.units),
        )
        paper.say(lead)
    for unit in units:
        sentences = [_end_sentence(unit.words.results)] if unit.words.results else []
        if annex := annexes.get(unit.unit_id):
            sentences.append(
                to_paper_text(t("Its report is enclosed as Annex %(number)s.", number=annex))
            )
        paper.add_point(f"- {unit.unit_name}:", " ".join(sentences), bold=False)


def number_annexes(report: ClusterReport) -> dict[int, int]:
    """Return unit id -> annex number, for the units that handed in their report as a file."""
    units = (unit.unit_id for unit in report.units if unit.handed_in_at and unit.sha256)
    return {unit_id: number for number, unit_id in enumerate(units, start=1)}


def _write_movements(
    paper: Official, report: ClusterReport, table: ScoreTable | None, t: Translator
) -> None:
    """Write what the units agreed to, the movements launched, and the points given for them."""
    contents = [goal.content for goal in report.goals.common]
    if contents and report.figures.signed and report.half.code is PeriodCode.YEAR_END:
        lead = t("In %(year)s the units competed under this agreement:", year=report.half.year)
        paper.say(lead)
        _list_contents(paper, contents)
    for movement, units in report.movements:
        paper.say(" ".join(map(to_paper_text, _describe_movement(report, movement, units, t))))
    if table:
        write_movement_scores(paper, table, t)


def _describe_movement(
    report: ClusterReport, movement: MovementState, units: Sequence[UnitProgress], t: Translator
) -> Iterator[str]:
    yield t(
        "The movement “%(name)s” was launched for %(first)s to %(last)s.",
        name=movement.name,
        first=t.date(movement.starts_on),
        last=t.date(movement.ends_on),
    )
    if movement.goal:
        yield t("Its aim: %(goal)s", goal=_end_sentence(movement.goal))
    if movement.ended_at and report.covers(movement.ended_at):
        yield t("It was ended on %(day)s.", day=t.date(movement.ended_at))
    if joined := sum(unit.registered_at is not None for unit in units):
        yield t("%(count)s/%(all)s units registered for it.", count=joined, all=len(units))
    reports = {unit.name: [x for x in unit.reports if report.covers(x.at)] for unit in units}
    if progress := [f"{name} {own[-1].percent}%" for name, own in reports.items() if own]:
        listed = join_unit_names_for_report(progress)
        yield t("Progress as the units report it: %(units)s.", units=listed)


def _write_examples(paper: Official, report: ClusterReport, t: Translator) -> None:
    """Write the good practices that units have shared, then what their reports single out."""
    for practice in report.practices:
        shared = t(
            "%(unit)s shared the practice “%(name)s”, with this result: %(results)s",
            unit=practice.unit_name,
            name=practice.name,
            results=_end_sentence(practice.results),
        )
        sentences = [shared]
        if count := len(practice.followers):
            sentences.append(t("Other units that have taken it up: %(count)s.", count=count))
        if practice.commended_at:
            sentences.append(t("It was commended to all units."))
        paper.say(" ".join(map(to_paper_text, sentences)))
    if any(unit.handed_in_at and unit.words.stood_out for unit in report.units):
        paper.say(t("The units' reports single out:"))
        _quote_unit_reports(paper, report, "stood_out")


def _write_honours(paper: Official, report: ClusterReport, t: Translator) -> None:
    if report.proposals:
        lead = t(
            "From the results of the review, %(cluster)s proposes to the competent authority:",
            cluster=report.cluster_name,
        )
        paper.say(lead)
        for line in format_proposal_lines(report.proposals, t):
            paper.say(line)


def format_proposal_lines(proposals: Sequence[ProposedHonour], t: Translator) -> Iterator[str]:
    """Yield a line for each honour with the units proposed for it and their votes."""
    for name, group in groupby(proposals, key=lambda proposal: name_proposed_honour(proposal, t)):
        units = []
        for proposal in group:
            votes = cite_vote(proposal.vote, t)
            unit = name_proposed_unit(proposal, t)
            units.append(f"{unit} ({votes})" if votes else unit)
        yield f"- {name}: {'; '.join(units)}."


# -- shortcomings, and what comes next ------------------------------------------------------------


def _write_shortcomings(
    paper: Official, report: ClusterReport, own: OwnParts | None, t: Translator
) -> None:
    def write_shortcomings(text: Official) -> None:
        _write_own_part(text, own, PaperDetail.SHORTCOMINGS)
        if any(unit.handed_in_at and unit.words.difficulties for unit in report.units):
            text.say(t("The units report these difficulties:"))
            _quote_unit_reports(text, report, "difficulties")

    parts: list[Section] = [
        (t("Shortcomings"), write_shortcomings),
        (t("Their causes"), lambda text: _write_own_part(text, own, PaperDetail.CAUSES)),
    ]
    _add_sections(paper, parts, is_main=False)


def _write_outlook(
    paper: Official, report: ClusterReport, head: Letterhead, own: OwnParts | None, t: Translator
) -> None:
    """Write the head's tasks, then what is agreed for the rest of the year or for the next one."""
    _write_own_part(paper, own, PaperDetail.TASKS)
    year = report.half.year
    if report.half.code is PeriodCode.MID_YEAR:
        contents = [goal.content for goal in report.goals.common]
        lead = t("In the second half of %(year)s the units go on with their agreement:", year=year)
    else:
        if offices := _describe_offices(report.next_offices, year + 1, head, t, elected=True):
            paper.say(offices)
        _write_next_criteria(paper, report, t)
        contents = list(report.tasks)
        lead = t("The agreement that is put to the units for %(year)s says:", year=year + 1)
        if report.tasks_signed:
            lead = t(
                "%(signed)s/%(all)s units have signed the agreement of %(year)s, which says:",
                signed=report.tasks_signed,
                all=report.tasks_asked,
                year=year + 1,
            )
    if contents:
        paper.say(lead)
    _list_contents(paper, contents)
    if report.sign_by and report.tasks_signed:
        day = t.date(report.sign_by)
        paper.say(t("The other units can sign until %(day)s.", day=day))


def _write_next_criteria(paper: Official, report: ClusterReport, t: Translator) -> None:
    if report.next_criteria is None:
        return
    year = report.half.year + 1
    changes = list_criteria_changes(report.next_criteria, t)[1:]
    lead = t("The units have adopted the criteria of %(year)s.", year=year)
    if changes:
        lead = t("The units have adopted the criteria of %(year)s with these changes:", year=year)
    paper.say(lead)
    for change in changes:
        paper.say(f"- {to_paper_text(change)}")
