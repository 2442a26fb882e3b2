"""A meeting's minutes (*biên bản*): a short body to sign, and an annex for checking it."""

import re
from collections.abc import Collection, Sequence
from dataclasses import replace
from datetime import datetime
from itertools import count, zip_longest

from handlers.documents.paper.letterhead import (
    BLANK,
    Letterhead,
    build_letterhead,
    format_job_title,
    format_letterhead,
    format_roman,
    make_secretary_signer,
)
from handlers.documents.paper_content import (
    Column,
    Official,
    add_audit_annex,
    render_docx,
    render_pdf,
    to_paper_text,
)
from handlers.formatting import office_name
from handlers.i18n import Translator
from handlers.meetings.rollcall_view import format_hour, get_meeting_day
from handlers.people.invitation_view import is_unnamed
from handlers.scoring.papers import score_table_words
from handlers.scoring.papers.correction_words import describe_corrections
from handlers.voting.conference.words import list_step_names
from handlers.voting.papers.corrections import add_reopenings
from handlers.voting.papers.later_corrections import (
    describe_corrected_totals,
    describe_replacement,
    explain_corrected_table,
    list_later_events,
)
from handlers.voting.papers.preparatory_decisions import add_decisions
from handlers.voting.papers.resolution import (
    add_resolutions,
    cite_checkpoint,
    drop_table_versions,
    list_vote_notes,
    make_programme_sort_key,
    number_criteria_votes,
)
from handlers.voting.papers.score_changes import add_score_changes
from handlers.voting.papers.signers import describe_member, get_real_name, list_recipients
from models.criteria.rules.settings import Layer
from models.meetings.queries.rollcall import Roll, RollUnit
from models.meetings.rules import Span, count_peak_attendance, find_quorate_spans, split_guest_names
from models.meetings.tables import Reply
from models.people.tables import Office
from models.scoring.queries.score_table.scores import ScoreTable
from models.scoring.rules.stages import TableApproval
from models.voting.queries.conferences.proceedings import HeldStep, Proceedings
from models.voting.queries.minutes import REVIEWS, Minutes
from models.voting.rules.conference import StepKind

CODE = "BB"
"""The type of the paper in its number: *biên bản*."""
MANY = 60
"""Points of a programme that are numbered; the rest follows as it was typed."""
_BULLET = re.compile(r"^\s*(?:[-–•*+]+|[0-9]{1,2}[.)]|[IVX]{1,4}[.)])\s+")


def render_minutes_docx(state: Minutes, t: Translator, table: ScoreTable | None = None) -> bytes:
    """Return the meeting's minutes as a Word file."""
    return render_docx(build_minutes_paper(state, t, table), t)


def render_minutes_pdf(
    state: Minutes, t: Translator, now: datetime, table: ScoreTable | None = None
) -> bytes:
    """Return the meeting's minutes as a PDF."""
    return render_pdf(build_minutes_paper(state, t, table), t, now)


def build_minutes_paper(
    state: Minutes,
    t: Translator,
    table: ScoreTable | None = None,
    *,
    with_annex: bool = True,
    closing_table: ScoreTable | None = None,
) -> Official:
    """Write the minutes: place, attendance, quorum, programme, points and votes.

    `table` holds the points that were agreed, if the meeting is about any. Without the annex, its
    notes on hands, witnesses and new voters follow the results, since units check them there.
    A `closing_table` stands in the place of a `table` that was corrected since, which a note gives.
    """
    roll = state.roll
    head = _make_letterhead(state)
    paper = Official(roll.title, head.issuer)
    paper.head(format_letterhead(head, t))
    paper.title(to_paper_text(t("MINUTES")), roll.title)
    parts = map(format_roman, count(1))
    _add_attendance(paper, state, next(parts), t)
    if contents := _list_contents(state, t):
        paper.heading(f"{next(parts)}. {to_paper_text(t('BUSINESS'))}")
        for line in contents:
            paper.say(line)
    if state.preparation:
        add_decisions(paper, state.preparation, next(parts), t)
    if state.score_changes or state.table_events:
        add_score_changes(paper, state, next(parts), t)
    if table is not None:
        explanation = explain_corrected_table(state, table, t, is_as_closed=bool(closing_table))
        _add_agreed_points(paper, state, closing_table or table, explanation, next(parts), t)
        _note_later_honours(paper, table, state.proceedings.later_honours, t)
        earlier = tuple(x for x in table.corrections if not x.is_after(roll.closed_at))
        for sentence in describe_corrections(replace(table, corrections=earlier), t):
            paper.say(sentence)
    results = drop_table_versions(state.results, table.version if table else 0, t)
    results = number_criteria_votes(results, t)
    held = [result for result in results if not result.is_after_meeting]
    if held:
        paper.heading(f"{next(parts)}. {to_paper_text(t('RESULTS OF VOTES AND BALLOTS'))}")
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


def _add_vote_notes(paper: Official, notes: Sequence[str], t: Translator) -> None:
    if notes:
        paper.point(f"{to_paper_text(t('How the votes were entered'))}:")
    for note in notes:
        paper.say(f"- {note}")


def _list_contents(state: Minutes, t: Translator) -> list[str]:
    """List the programme, or without one the steps that were held, and then the opinions."""
    points = split_programme(state.roll.programme)
    contents = [f"{number}. {point}" for number, point in enumerate(points[:MANY], start=1)]
    contents = contents or _list_agenda(state, t)
    if points[MANY:]:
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
    held, kind = state.proceedings, state.issuing.kind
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
    """List each step with its time, in the order held."""
    timeline, locked_at = [], state.proceedings.locked_at
    for step in _list_steps(state):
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
        paper.heading(f"{part}. {to_paper_text(t('CONCLUSIONS'))}")
    for line in conclusions:
        paper.say(line)
    if lacks_conclusion:
        paper.blank(3)


def _list_conclusions(state: Minutes, t: Translator) -> list[str]:
    """List what came of the agreement, an election left half done, and the chair's own words."""
    held, conclusions = state.proceedings, []
    kinds = {step.kind for step in held.steps}
    if StepKind.AGREEMENT in kinds:
        conclusions.append(_describe_signing(held, t))
        if held.sign_by:
            conclusions.append(
                t("The other units can sign until %(day)s.", day=t.date(held.sign_by))
            )
    for office in held.skipped_offices if StepKind.ELECTION in kinds else ():
        name = office_name(office, state.issuing.kind, t)
        conclusions.append(t("The meeting held no vote on the %(office)s.", office=name))
    if state.tasks:
        conclusions.append(t("The meeting agreed on these tasks for the second half-year:"))
    return [
        *map(to_paper_text, conclusions),
        *filter(None, map(str.strip, f"{state.tasks}\n{state.conclusion}".splitlines())),
    ]


def _describe_signing(held: Proceedings, t: Translator) -> str:
    """Count the units that signed the agreement, and name them unless all did."""
    figures = {"signed": held.signed, "all": held.signers, "year": held.agreement_year}
    if held.signed in (0, held.signers):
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
    paper.heading(f"{part}. {to_paper_text(title)}")
    if explanation:
        paper.point(explanation, bold=False, sticky=True)
    points = t("Self-scored") if table.period.is_unreviewed else t("Final points")
    graded = table.is_graded
    grade_width = (3.2 if proposed else 5.8) if graded else 0
    proposal_width = (4.2 if graded else 5.8) if proposed else 0
    columns = [
        Column(
            to_paper_text(t("Rank")) if table.ranked else to_paper_text(t("No.")), 1.4, centred=True
        ),
        Column(to_paper_text(t("Unit")), 12.2 - grade_width - proposal_width),
        Column(to_paper_text(points), 2.4, centred=True),
        *([Column(to_paper_text(t("Grade")), grade_width, centred=True)] if graded else []),
        *([Column(to_paper_text(t("Proposal")), proposal_width)] if proposed else []),
    ]
    grades = {grade.code: t.pick(grade.vi, grade.en) for grade in table.table.grades}
    rows = [
        [
            score_table_words.format_rank(row) if table.ranked else str(number),
            row.name,
            score_table_words.format_points(row.final, t),
            *([grades.get(row.grade, row.grade) or score_table_words.NONE] if graded else []),
            *([score_table_words.join_proposals(table, row, t)] if proposed else []),
        ]
        for number, row in enumerate(table.rows, start=1)
    ]
    paper.table(columns, rows)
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
    paper.point(to_paper_text(t("The totals before the points were agreed:")), bold=False)
    columns = [
        Column(to_paper_text(t("Unit")), 16 - 2.6 * len(layers)),
        *(Column(score_table_words.label_score_layer(x, t), 2.6, centred=True) for x in layers),
    ]
    rows = [
        [row.name, *(score_table_words.format_points(row.layers.get(x), t) for x in layers)]
        for row in table.rows
    ]
    paper.table(columns, rows)


def _note_later_honours(
    paper: Official, table: ScoreTable, later: Collection[tuple[int, str]], t: Translator
) -> None:
    """Name the proposals in the table that the meeting did not make."""
    names = [
        f"{row.name} ({t.pick(honour.vi, honour.en)})"
        for row in table.rows
        for honour in table.table.honours
        if row.honour and (row.unit_id, honour.code) in later
    ]
    if names:
        note = t("Proposed after the meeting, without a vote: %(units)s.", units="; ".join(names))
        paper.say(to_paper_text(note))


def _make_letterhead(state: Minutes) -> Letterhead:
    return build_letterhead(state.issuing, get_meeting_day(state.roll), CODE, state.number)


# -- time, place, people --------------------------------------------------------------------------


def _add_attendance(paper: Official, state: Minutes, part: str, t: Translator) -> None:
    roll = state.roll
    office = to_paper_text(office_name(Office.HEAD, state.issuing.kind, t))
    if state.is_chair_outgoing:
        office = to_paper_text(t("%(office)s of %(year)s", office=office, year=roll.year))
    chair = describe_member(state.chair, t)
    attendance = t(
        "representatives of %(present)s/%(all)s units that were invited.",
        present=len(roll.attended),
        all=len(roll.units),
    )
    paper.heading(f"{part}. {to_paper_text(t('TIME, PLACE AND ATTENDANCE'))}")
    paper.facts(
        [
            (t("Begun at"), _format_moment(state.begun_at, t)),
            (t("Venue"), roll.place),
            (t("Chair of the meeting"), chair and f"{chair} ({office})"),
            (t("Secretary of the meeting"), describe_member(state.secretary, t)),
            (t("In attendance"), to_paper_text(attendance)),
        ]
    )
    _add_attendees(paper, state, t)
    if roll.absent:
        absent = "; ".join(_describe_absence(unit, t) for unit in roll.absent)
        paper.say(to_paper_text(t("Absent: %(units)s.", units=absent)))
    quorum = describe_meeting_quorum(roll, t)
    paper.say(quorum[:1].upper() + quorum[1:])
    if arrivals := _list_arrivals_after_first_vote(state, t):
        sentence = t("Arrived after voting had begun: %(units)s.", units="; ".join(arrivals))
        paper.say(to_paper_text(sentence))


def _list_arrivals_after_first_vote(state: Minutes, t: Translator) -> list[str]:
    first_vote_at = state.first_vote_at
    return [
        f"{unit.name} ({format_hour(unit.stays[0].span.since, state.roll, t)})"
        for unit in state.roll.attended
        if first_vote_at and unit.stays[0].span.since > first_vote_at
    ]


def _add_attendees(paper: Official, state: Minutes, t: Translator) -> None:
    """Add who came: as a table if all are known by name, else as a list without empty places."""
    units = state.roll.attended
    people = [_name_attendees(unit, state) for unit in units]
    remarks = [_describe_attendance(unit, state, t) for unit in units]
    if not all(people):
        for unit, names, remark in zip(units, people, remarks, strict=True):
            named = "; ".join(to_paper_text(t("Mr/Ms %(name)s", name=name)) for name in names)
            unnamed = to_paper_text(t("A representative of %(unit)s", unit=unit.name))
            line = f"{unit.name}: {named}" if named else unnamed
            paper.say(f"- {line} ({'; '.join(remark.splitlines())})." if remark else f"- {line}.")
        return
    has_titles = all(", " in name for names in people for name in names)
    heading = t("Represented by") if has_titles else t("Who attended")
    columns = [
        Column(to_paper_text(t("No.")), 1.3, centred=True),
        Column(to_paper_text(t("Unit")), 5.6 if any(remarks) else 7.7),
        Column(to_paper_text(heading), 5.3 if any(remarks) else 7),
        *([Column(to_paper_text(t("Remarks")), 3.8)] if any(remarks) else []),
    ]
    rows = [
        [str(number), unit.name, "\n".join(names), remark][: len(columns)]
        for number, (unit, names, remark) in enumerate(zip(units, people, remarks, strict=True), 1)
    ]
    if rows:
        paper.table(columns, rows)


def _format_moment(moment: datetime, t: Translator) -> str:
    return f"{t.time(moment)}, {t.long_date(moment)}"


def _name_attendees(unit: RollUnit, state: Minutes) -> list[str]:
    """Name who stood for the unit, by the best evidence that there is."""
    officers = [member for member in (state.chair, state.secretary) if member.unit == unit.name]
    known = state.attendees.get(unit.unit_id, ())
    others = {officer.name: officer.title for officer in officers if officer.name}
    if unit.reply is Reply.SUBSTITUTE and unit.delegate:
        others[unit.delegate] = unit.delegate_title
    others |= {attendee.name: attendee.title for attendee in known}
    for people in (
        _name_roll_attendees(unit).splitlines(),
        [", ".join(filter(None, person)) for person in others.items()],
    ):
        if named := [person for person in people if not is_unnamed(person)]:
            return named
    return []


def _name_roll_attendees(unit: RollUnit) -> str:
    """Name everybody whom the roll call lists for the unit, once each, with their title."""
    return "\n".join(dict.fromkeys(person for stay in unit.stays for person in stay.people))


def _describe_attendance(unit: RollUnit, state: Minutes, t: Translator) -> str:
    """Say who is a substitute, and when a unit was there that was not there throughout."""
    roll = state.roll
    is_announced = unit.reply is Reply.SUBSTITUTE and any(
        unit.delegate in split_guest_names(stay.name) for stay in unit.stays
    )
    remarks = [t("authorised")] if is_announced or unit.unit_id in state.units_with_stand_in else []
    if unit.late:
        remarks.append(t.n("%(count)s minute late", "%(count)s minutes late", unit.late))
    reopenings = dict(state.proceedings.reopenings)
    for stay, following in zip_longest(unit.stays, unit.stays[1:]):
        if stay.span.until is None:
            continue
        left = format_hour(stay.span.until, roll, t)
        if following is None and unit.left_at_closing:
            remarks.append(t("present until the closing at %(when)s", when=left))
        elif following is None:
            remarks.append(t("left early, at %(when)s", when=left))
        elif reopened_at := reopenings.get(stay.span.until):
            back = format_hour(following.span.since, roll, t)
            if back != format_hour(reopened_at, roll, t):
                remarks.append(t("noted again at %(when)s", when=back))
        elif (back := format_hour(following.span.since, roll, t)) != left:
            remarks.append(t("away %(since)s–%(until)s", since=left, until=back))
    return "\n".join(map(to_paper_text, remarks))


def _describe_absence(unit: RollUnit, t: Translator) -> str:
    if unit.reply is Reply.EXCUSED:
        return to_paper_text(
            t("%(unit)s (excused: %(why)s)", unit=unit.name, why=unit.why.rstrip("."))
        )
    return to_paper_text(t("%(unit)s (no reason given)", unit=unit.name))


def describe_meeting_quorum(roll: Roll, t: Translator) -> str:
    """Say how many of the invited units were present, and when they made a quorum."""
    stays = [stay.span for unit in roll.units for stay in unit.stays]
    spans = find_quorate_spans(stays, roll.quorum.needed)
    params = {
        "present": len(roll.attended),
        "all": len(roll.units),
        "share": roll.share,
        "needed": roll.quorum.needed,
    }
    if not spans:
        return to_paper_text(
            t(
                "at most %(most)s/%(all)s units present at one time, which is not the quorum "
                "(at least %(share)s, which is %(needed)s units).",
                most=count_peak_attendance(stays),
                **params,
            )
        )
    when = t.joined([_format_span(span, roll, t) for span in spans])
    return to_paper_text(
        t(
            "%(present)s/%(all)s units present; the quorum (at least %(share)s, "
            "which is %(needed)s units) was there %(when)s.",
            when=when,
            **params,
        )
    )


def _format_span(span: Span, roll: Roll, t: Translator) -> str:
    since = format_hour(span.since, roll, t)
    if span.until is None:
        return to_paper_text(t("from %(since)s to the end", since=since))
    return to_paper_text(
        t("from %(since)s to %(until)s", since=since, until=format_hour(span.until, roll, t))
    )


# -- contents and the end -------------------------------------------------------------------------


def split_programme(programme: str) -> list[str]:
    """Split a programme into its points, without their leading numbers or dashes."""
    lines = (_BULLET.sub("", line).strip() for line in programme.splitlines())
    return [line for line in lines if line]


def _add_ending(paper: Official, state: Minutes, later: Sequence[str], t: Translator) -> None:
    """Add when the meeting ended, and apart from it what has happened since."""
    closing = _format_closing(state.roll, t)
    notes = [*(f"- {event}" for event in later), *filter(None, [describe_replacement(state, t)])]
    if not notes:
        paper.say(closing, before_signing=True)
        return
    # The mark “./.” ends a paper's whole text, so it moves to the last note.
    paper.say(closing.removesuffix("/."))
    paper.heading(to_paper_text(t("NOTE AFTER THE MEETING")))
    for note in notes[:-1]:
        paper.say(note)
    paper.say(f"{notes[-1].removesuffix('.')}./.", before_signing=True)


def _format_closing(roll: Roll, t: Translator) -> str:
    ended = _format_moment(roll.closed_at, t) if roll.closed_at else BLANK * 4
    return to_paper_text(t("The meeting ended at %(when)s./.", when=ended))


def _add_signatures(paper: Official, state: Minutes, t: Translator) -> None:
    """Add the signers and the recipients, who stand beside the chair if she signs alone."""
    secretary, chair = _list_signers(state, t)
    title, recipients = to_paper_text(t("Recipients:")), list_recipients(state.issuing, t)
    if secretary["name"]:
        paper.signatures([secretary, chair])
        paper.recipients(title, recipients)
    else:
        paper.closing(title, recipients, chair)


def _list_signers(state: Minutes, t: Translator) -> list[dict[str, str]]:
    return [
        make_secretary_signer(get_real_name(state.secretary), t),
        {
            "for": "",
            "as": to_paper_text(t("CHAIR")),
            "name": get_real_name(state.chair),
            "post": format_job_title(state.chair.title, state.chair.unit),
        },
    ]
