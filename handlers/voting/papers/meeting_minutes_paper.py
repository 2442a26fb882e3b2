"""A meeting's minutes (*biên bản*): a short body to sign, and an annex for checking it."""

import re
from collections.abc import Iterator, Sequence
from dataclasses import replace
from itertools import count

from markupsafe import Markup

from handlers.documents.paper.letterhead import (
    BLANK,
    build_letterhead,
    format_letterhead,
    format_roman,
    make_secretary_signer,
)
from handlers.documents.paper_content import (
    Column,
    Official,
    add_audit_annex,
    to_paper_text,
)
from handlers.meetings.rollcall_view import format_hour, get_meeting_day
from handlers.scoring.papers import score_table_words
from handlers.scoring.papers.correction_words import describe_corrections
from handlers.toolkit.formatting import office_name
from handlers.toolkit.i18n import Translator
from handlers.voting.papers.attendance import (
    add_attendance,
    describe_write_up,
    format_long_moment,
)
from handlers.voting.papers.corrections import add_corrections, add_reopenings
from handlers.voting.papers.later_corrections import (
    describe_corrected_totals,
    describe_dated_vote,
    describe_replacement,
    explain_corrected_table,
    list_later_events,
    rewind_proposals,
)
from handlers.voting.papers.preparatory_decisions import add_decisions
from handlers.voting.papers.resolution import (
    add_resolutions,
    cite_checkpoint,
    describe_votes,
    drop_table_versions,
    introduce_prior_vote,
    list_vote_notes,
    make_programme_sort_key,
    number_criteria_votes,
)
from handlers.voting.papers.score_changes import add_score_changes
from handlers.voting.papers.signers import get_real_name, list_recipients, make_signer
from handlers.voting.wording.step_words import list_step_names
from models.criteria.rules.settings import Layer
from models.people.tables import Office
from models.scoring.queries.score_table.scores import ScoreTable
from models.scoring.rules.stages import TableApproval
from models.voting.queries.conferences.proceedings import HeldStep, Proceedings
from models.voting.queries.conferences.write_up_notes import WriteUpNotes
from models.voting.queries.outcome.minutes import Minutes
from models.voting.queries.outcome.signers import REVIEWS
from models.voting.rules.conference import StepKind

CODE = "BB"
"""The type of the paper in its number: *biên bản*."""
MANY = 60
"""Points of a programme that are numbered; the rest follows as it was typed."""
_BULLET = re.compile(r"^\s*(?:[-–•*+]+|[0-9]{1,2}[.)]|[IVX]{1,4}[.)])\s+")


def build_minutes_paper(
    state: Minutes,
    t: Translator,
    table: ScoreTable | None = None,
    *,
    with_annex: bool,
    closing_table: ScoreTable | None,
) -> Official:
    """Write the minutes: place, attendance, quorum, programme, points and votes.

    `table` holds the points that were agreed, if the meeting is about any. Without the annex, its
    notes on hands, witnesses and new voters follow the results, since units check them there.
    A `closing_table` stands in the place of a `table` that was corrected since, which a note gives.
    """
    roll = state.roll
    head = build_letterhead(state.issuing, get_meeting_day(roll), CODE, state.number)
    paper = Official(roll.title, head.issuer)
    paper.add_letterhead(format_letterhead(head, t))
    paper.add_title(t("MINUTES"), roll.title)
    parts = map(format_roman, count(1))
    add_attendance(paper, state, next(parts), t)
    if contents := _list_contents(state, t):
        paper.add_heading(f"{next(parts)}. {to_paper_text(t('BUSINESS'))}")
        for line in contents:
            paper.say(line)
    if state.preparation:
        add_decisions(paper, state.preparation, next(parts), t)
    _add_prior_votes(paper, state, table, parts, t)
    if state.score_changes or state.table_events:
        paper.add_heading(f"{next(parts)}. {to_paper_text(t('POINTS CHANGED AT THE MEETING'))}")
        add_score_changes(paper, state, state.results, t)
    if table is not None and state.later_lock_at is None:
        explanation = explain_corrected_table(state, table, t, is_as_closed=bool(closing_table))
        as_closed = rewind_proposals(closing_table or table, state.proposal_changes)
        _add_agreed_points(paper, state, as_closed, explanation, next(parts), t)
        earlier = tuple(x for x in table.corrections if not x.is_after(roll.ended_by))
        for sentence in describe_corrections(replace(table, corrections=earlier), t):
            paper.say(sentence)
    results = drop_table_versions(state.results, table.version if table else 0, t)
    results = number_criteria_votes(results, t)
    held = [result for result in results if not result.is_after_meeting]
    if held or state.earlier_votes:
        paper.add_heading(f"{next(parts)}. {to_paper_text(t('RESULTS OF VOTES AND BALLOTS'))}")
        _add_earlier_votes(paper, state, table, t)
        add_resolutions(paper, held, t, state.named)
        _add_vote_notes(paper, () if with_annex else list_vote_notes(held, t), t)
    _add_conclusions(paper, state, next(parts), t)
    add_reopenings(paper, state, t)
    later = list_later_events(state, results, table, t)
    if table and closing_table:
        later.append(describe_corrected_totals(table, t))
    _add_ending(paper, state, later, t)
    _add_signatures(paper, state, t)
    if with_annex:
        codes = [cite_checkpoint(checkpoint, t) for checkpoint in state.checkpoints]
        annex = [
            (t("Course of the meeting"), _list_timeline(state, t)),
            (t("The score table"), score_table_words.list_provenance(table, t) if table else []),
            (t("How the votes were entered"), list_vote_notes(held, t)),
            (t("Codes for checking"), codes),
        ]
        add_audit_annex(paper, annex, t)
    return paper


def _add_prior_votes(
    paper: Official, state: Minutes, table: ScoreTable | None, parts: Iterator[str], t: Translator
) -> None:
    if state.prior_votes:
        paper.add_heading(f"{next(parts)}. {to_paper_text(t('VOTED ON BEFORE THE MEETING'))}")
    for vote in drop_table_versions(state.prior_votes, table.version if table else 0, t):
        figures = describe_votes(vote, state.named.get(vote.motion_id, ()), t, with_form=True)
        paper.say(f"- {to_paper_text(introduce_prior_vote(vote, t))} {figures}")
        add_corrections(paper, t, vote)


def _add_earlier_votes(
    paper: Official, state: Minutes, table: ScoreTable | None, t: Translator
) -> None:
    for vote in drop_table_versions(state.earlier_votes, table.version if table else 0, t):
        paper.say(describe_dated_vote(vote, vote.opened_at or state.begun_at, state, t))


def _add_vote_notes(paper: Official, notes: Sequence[str], t: Translator) -> None:
    if notes:
        paper.add_point(f"{to_paper_text(t('How the votes were entered'))}:")
    for note in notes:
        paper.say(f"- {note}")


def _list_contents(state: Minutes, t: Translator) -> list[str]:
    """List the programme, or without one the steps that were held, and then the opinions."""
    points = split_programme(state.roll.programme)
    contents = [f"{number}. {point}" for number, point in enumerate(points[:MANY], start=1)]
    contents = contents or _list_agenda(state, t)
    if len(points) > MANY:
        contents.append("\n".join(points[MANY:]))
    if state.roll.said:
        contents += [
            to_paper_text(t("Opinions at the meeting:")),
            *(f"- {x}" for x in state.roll.said),
        ]
    return contents


def _list_agenda(state: Minutes, t: Translator) -> list[str]:
    """Number the steps that were held, in the programme's order; the annex has their times."""
    steps = [step for step in _list_steps(state) if step.kind is not StepKind.CLOSE]
    if all(step.number for step in steps):
        steps.sort(key=lambda step: make_programme_sort_key(step.number))
    return [_end_sentence(f"{n}. {_name_step(step, state, t)}") for n, step in enumerate(steps, 1)]


def _end_sentence(text: str) -> str:
    return text if text.endswith(("?", "!", ".")) else f"{text}."


def _list_steps(state: Minutes) -> tuple[HeldStep, ...]:
    """Return the steps held; none if the meeting had only a roll call and a closing."""
    steps = state.proceedings.steps
    return steps if any(step.kind.is_movable for step in steps) else ()


def _name_step(step: HeldStep, state: Minutes, t: Translator) -> str:
    held = state.proceedings
    kind = state.issuing.kind
    offices = ", ".join(
        to_paper_text(office_name(office, kind, t)) for office in held.voted_offices
    )
    names = list_step_names(kind, held.agreement_year, t) | {
        StepKind.ELECTION: t("Election of %(offices)s", offices=offices),
        StepKind.TABLE: t("Review of the score table"),
        StepKind.CLOSE: t("Closing of the meeting"),
    }
    return to_paper_text(
        t("Vote on “%(title)s”", title=step.title) if step.title else names[step.kind]
    )


def _list_timeline(state: Minutes, t: Translator) -> list[str]:
    """List each step with its time, in the order held; one entered afterwards has none."""
    timeline = []
    locked_at = state.proceedings.locked_at
    if locked_at and state.roll.is_entered_late(locked_at):
        locked_at = None
    for step in _list_steps(state):
        if state.roll.is_entered_late(step.at):
            continue
        name = _name_step(step, state, t)
        if step.kind is StepKind.TABLE and locked_at:
            remark = t("locked at %(when)s", when=format_hour(locked_at, state.roll, t))
            name += f" ({to_paper_text(remark)})"
        timeline.append(_end_sentence(f"{format_hour(step.at, state.roll, t)}: {name}"))
    return timeline


def _add_conclusions(paper: Official, state: Minutes, part: str, t: Translator) -> None:
    conclusions = _list_conclusions(state, t)
    lacks_conclusion = state.roll.kind in REVIEWS and not state.conclusion
    if conclusions or lacks_conclusion:
        paper.add_heading(f"{part}. {to_paper_text(t('CONCLUSIONS'))}")
    for line in conclusions:
        paper.say(line)
    if lacks_conclusion:
        paper.add_blank_lines(3)


def _list_conclusions(state: Minutes, t: Translator) -> list[str]:
    """List what came of the agreement, the offices without a vote, and the chair's own words."""
    held = state.proceedings
    conclusions: list[str] = []
    kinds = {step.kind for step in held.steps}
    if StepKind.AGREEMENT in kinds or held.page_entered_at:
        conclusions += _describe_agreement(held, t)
    conclusions += [_describe_naming(state, office, unit, t) for office, unit in held.named]
    for office in held.skipped_offices if StepKind.ELECTION in kinds else ():
        name = office_name(office, state.issuing.kind, t)
        conclusions.append(t("The meeting held no vote on the %(office)s.", office=name))
    if state.tasks:
        conclusions.append(t("The meeting agreed on these tasks for the second half-year:"))
    return [
        *map(to_paper_text, conclusions),
        *filter(None, map(str.strip, f"{state.tasks}\n{state.conclusion}".splitlines())),
    ]


def _describe_naming(state: Minutes, office: Office, unit: str, t: Translator) -> str:
    """Name who takes an office without an election, and the day if it was not the meeting's."""
    held = state.proceedings
    params = {
        "unit": unit,
        "office": office_name(office, state.issuing.kind, t),
        "year": state.roll.year + 1,
    }
    if held.named_on is None:
        return t("%(unit)s is %(office)s for %(year)s, without an election.", **params)
    return t(
        "%(unit)s is %(office)s for %(year)s, without an election (recorded on %(day)s).",
        day=t.date(held.named_on),
        **params,
    )


def _describe_agreement(held: Proceedings, t: Translator) -> Iterator[str]:
    """Give the agreement's contents, who has signed it, and until when the others can."""
    if held.contents:
        yield t("Contents of the emulation agreement for %(year)s:", year=held.agreement_year)
    for content in held.contents:
        yield Markup("- {}").format(content.sentence)
    yield _describe_signing(held, t)
    if held.page_entered_at:
        yield t("The signed page was noted on %(day)s.", day=t.date(held.page_entered_at))
    if held.absent_signers:
        units = "; ".join(held.absent_signers)
        yield t("Signed remotely, without attending: %(units)s.", units=units)
    if held.sign_by and held.signed:
        yield t("The other units can sign until %(day)s.", day=t.date(held.sign_by))
    elif held.sign_by:
        yield t("The units can sign until %(day)s.", day=t.date(held.sign_by))


def _describe_signing(held: Proceedings, t: Translator) -> str:
    """Count the units that signed the agreement, and name them unless all did."""
    figures = {"signed": held.signed, "all": held.signers, "year": held.agreement_year}
    if not held.signed:
        return t("No signature of the emulation agreement has been noted yet.")
    if held.signed == held.signers:
        return t("%(signed)s/%(all)s units signed the emulation agreement for %(year)s.", **figures)
    return t(
        "%(signed)s/%(all)s units signed the emulation agreement for %(year)s: %(units)s.",
        units="; ".join(held.signed_names),
        **figures,
    )


def _add_agreed_points(
    paper: Official, state: Minutes, table: ScoreTable, explanation: str, part: str, t: Translator
) -> None:
    """Add the table of agreed points, with the proposed honours if there are any."""
    proposed = any(row.honour for row in table.rows)
    title = t("AGREED POINTS, PROPOSED HONOURS") if proposed else t("AGREED POINTS")
    if table.period.is_unreviewed:
        title = t("THE UNITS' SELF-SCORES")
    if table.approval is TableApproval.OUTDATED:
        title = t("POINTS CHANGED AFTER THE VOTE, NOT APPROVED")
    if table.approval is TableApproval.REJECTED or table.approval.is_by_second_office:
        title = t("POINTS THAT THE VOTE DID NOT APPROVE")
    paper.add_heading(f"{part}. {to_paper_text(title)}")
    if explanation:
        paper.add_point(explanation, bold=False, sticky=True)
    points = t("Self-scored") if table.period.is_unreviewed else t("Final points")
    graded = table.is_graded
    grade_width = 0.0
    proposal_width = 0.0
    if graded:
        grade_width = 3.2 if proposed else 5.8
    if proposed:
        proposal_width = 4.2 if graded else 5.8
    columns = [
        Column(t("Rank") if table.ranked else t("No."), 1.4, centred=True),
        Column(t("Unit"), 12.2 - grade_width - proposal_width),
        Column(points, 2.4, centred=True),
        *([Column(t("Grade"), grade_width, centred=True)] if graded else []),
        *([Column(t("Proposal"), proposal_width)] if proposed else []),
    ]
    grades = {grade.code: t.pick(grade.vi, grade.en) for grade in table.table.grades}
    rows = [
        [
            score_table_words.format_rank(row) if table.ranked else str(number),
            row.name,
            score_table_words.format_plain_points(row.final, t),
            *([grades.get(row.grade, row.grade) or score_table_words.NONE] if graded else []),
            *([score_table_words.join_proposals(table, row, t)] if proposed else []),
        ]
        for number, row in enumerate(table.rows, start=1)
    ]
    paper.add_table(columns, rows)
    for warning in (
        *score_table_words.explain_run_offs(table, t),
        *score_table_words.list_warnings(table, t),
    ):
        paper.say(warning)
    if any(step.kind is StepKind.TABLE for step in state.proceedings.steps):
        _add_reviewed_totals(paper, table, t)


def _add_reviewed_totals(paper: Official, table: ScoreTable, t: Translator) -> None:
    """Add the totals from which the meeting started, unless they all are the agreed ones."""
    layers = [
        layer
        for layer in score_table_words.list_visible_layers(table)
        if layer is not Layer.AGREED and any(layer in row.layers for row in table.rows)
    ]
    if all(row.layers.get(x, row.final) == row.final for row in table.rows for x in layers):
        return
    paper.add_point(t("The totals before the points were agreed:"), bold=False)
    columns = [
        Column(t("Unit"), 16 - 2.6 * len(layers)),
        *(
            Column(score_table_words.label_table_layer(table, x, t), 2.6, centred=True)
            for x in layers
        ),
    ]
    rows = [
        [row.name, *(score_table_words.format_plain_points(row.layers.get(x), t) for x in layers)]
        for row in table.rows
    ]
    paper.add_table(columns, rows)


def split_programme(programme: str) -> list[str]:
    """Split a programme into its points, without their leading numbers or dashes."""
    lines = (_BULLET.sub("", line).strip() for line in programme.splitlines())
    return [line for line in lines if line]


def _add_write_up(paper: Official, notes: WriteUpNotes, t: Translator) -> None:
    paper.say(describe_write_up(notes, t))
    for unit, objection in notes.objections:
        said = {"unit": unit, "why": objection.why.rstrip(".")}
        if objection.is_earlier:
            paper.say(t("%(unit)s objected to an earlier version: “%(why)s”.", **said))
        else:
            paper.say(t("%(unit)s objects to the write-up: “%(why)s”.", **said))


def _add_ending(paper: Official, state: Minutes, later: Sequence[str], t: Translator) -> None:
    """Add when the meeting ended, and apart from it what has happened since."""
    roll = state.roll
    if state.write_up:
        _add_write_up(paper, state.write_up, t)
    ended = format_long_moment(roll.ended_at, t) if roll.ended_at else BLANK * 4
    if roll.closed_at and not roll.ended_at:
        paper.optional_blanks += 1
    closing = to_paper_text(t("The meeting ended at %(when)s./.", when=ended))
    notes = [*(f"- {event}" for event in later), *filter(None, [describe_replacement(state, t)])]
    if not notes:
        paper.say(closing, before_signing=True)
        return
    # The mark “./.” ends a paper's whole text, so it moves to the last note.
    paper.say(closing.removesuffix("/."))
    paper.add_heading(t("NOTE AFTER THE MEETING"))
    for note in notes[:-1]:
        paper.say(note)
    paper.say(f"{notes[-1].removesuffix('.')}./.", before_signing=True)


def _add_signatures(paper: Official, state: Minutes, t: Translator) -> None:
    """Add the signers and the recipients, who stand beside the chair if she signs alone."""
    secretary = make_secretary_signer(get_real_name(state.secretary), t)
    chair = make_signer(t("CHAIR"), state.chair)
    title = t("Recipients:")
    recipients = list_recipients(state.issuing, t)
    if secretary["name"]:
        paper.add_signatures([secretary, chair])
        paper.add_recipients(title, recipients)
    else:
        paper.add_closing(title, recipients, chair)
