"""Screens of an imported table: its reading, and the questions that the command line asks."""

from collections.abc import Mapping, Sequence
from dataclasses import replace

from markupsafe import Markup

from handlers.criteria.issues_view import DIRECTIONS, ask_about
from handlers.criteria.proposals_view import describe_proposal
from handlers.criteria.table_question import WHICH_TABLE, label_tables
from handlers.criteria.transcript_grid import (
    build_grid,
    describe_numbers,
    describe_status,
    summarize_draft,
)
from handlers.toolkit.file_grid import shorten_cell
from handlers.toolkit.formatting import bold, small
from handlers.toolkit.i18n import N_, Translator
from handlers.toolkit.layout import Entry, Layout
from handlers.toolkit.paging import select_page
from handlers.toolkit.route import pack, url_of
from handlers.toolkit.screen import (
    Button,
    PageParts,
    Rows,
    Screen,
    button,
    compose,
    join_lines,
    join_paragraphs,
    to_plain_text,
)
from handlers.toolkit.turn import Turn
from models.criteria.queries import OpenTranscript
from models.criteria.rules.transcript.document import build_document
from models.criteria.rules.transcript.draft import DoubtAnswer, NumberDoubt, Open, Say, TableDraft
from models.criteria.rules.transcript.issues import Issue, sort_issues
from models.criteria.rules.transcript.model import ALL_TABLES
from models.criteria.rules.transcript.proposals import RuleProposal, list_proposals
from models.criteria.rules.transcript.review import Review
from models.criteria.rules.transcript.structure.tables import Line
from models.criteria.rules.validation import check_table
from models.shared.points import ZERO
from models.shared.topic_names import make_cluster_topic

NAME_SHOWN = 100
MOST_LISTED = 30
RULES_PER_PAGE = 3
EXAMPLES_SHOWN = 4
ISSUES_NAMED = 3
ROWS_QUOTED = 8
NAMES_SHOWN, LISTED = 600, 12
"""Characters that the lines of a group share in a question about its sum, from so many lines on."""


def render_reading(
    transcript: OpenTranscript,
    draft: TableDraft,
    review: Review | None,
    turn: Turn,
    *,
    needs_code: bool,
    page: int,
) -> Screen:
    """Ask whether the file is read correctly: on its grid, or in a chat by a summary and a link.

    A chat gets a `page` of the rules. While anything is open, the main button leads there.
    """
    t = turn.t
    args = (transcript.id, transcript.version)
    route = pack("transcript.show", transcript.id)
    layout = Layout(
        t("Was the file read correctly?"), transcript.file_name, section=t("Criteria table")
    )
    grid = build_grid(review, t) if review and turn.by_page else None
    issues, remarks = sort_issues(review) if review else ([], [])
    layout = replace(layout, confirms_list=grid is not None and not issues)
    has_start = any(node.line.assumed for node in draft.base)
    rows: list[tuple[Button, ...]] = []
    if issues:
        onward = button(
            t("Go to the next row to check"), "transcript.open", transcript.id, style="primary"
        )
        anyway = button(t("Use it as it is for now"), "transcript.confirm", *args, role="link")
        is_usable = draft.base and not (review and review.faults)
        rows += [(onward,), (anyway,)] if is_usable else [(onward,)]
    elif draft.base:
        rows.append((button(t("Yes, continue"), "transcript.confirm", *args, style="primary"),))
    links = []
    if grid is None:
        rules = (
            [rule for row in review.rows for rule in row.rules] if review else _list_rules(draft)
        )
        paging = select_page(rules, page, RULES_PER_PAGE, "transcript.show", transcript.id)
        layout = _add_summary(layout, draft, review, issues, t)
        notes = [ask_about(x, review, t).text for x in remarks if review and not x.is_about_item]
        layout = replace(layout, body=join_lines(layout.body, *notes[:ROWS_QUOTED]))
        examples = (f"• {describe_proposal(rule, t, EXAMPLES_SHOWN)}" for rule in paging.rows)
        if rules:
            title = bold(t("Scoring rules found (%(count)s):", count=len(rules)))
            layout = replace(
                layout, body=join_paragraphs(layout.body, join_lines(title, *examples))
            )
            links.append(button(t("Use none of them"), "transcript.skip", *args, role="link"))
        rows += paging.turning
        route = paging.route if paging.number else route
        if has_start:
            question = t("If units do not start from these points, please type the right number.")
            layout = replace(layout, question=question)
    rows += offer_grid_link(turn, route, needs_code=needs_code) if review else ()
    if transcript.answers or transcript.corrections:
        links.append(button(t("↩️ Undo the last change"), "transcript.back", *args, role="link"))
    if draft.base:
        links.append(
            button(t("📄 Correct in Excel"), "transcript.file", transcript.id, role="link")
        )
    return compose(
        layout,
        (*rows, *((link_button,) for link_button in links), _offer_back(transcript, t)),
        route=route,
        topic=make_cluster_topic(transcript.cluster_id),
        asks=pack("transcript.number", *args) if has_start else "",
        takes=pack("criteria.take", *_name_table(transcript)),
        page=PageParts(
            fills=pack("transcript.correct", transcript.id) if grid else "", file_grid=grid
        ),
    )


def _list_rules(draft: TableDraft) -> list[RuleProposal]:
    """List the rules of an import that an earlier version stored without the file's rows."""
    data = build_document(draft, "", draft.year or 0, {})
    return [] if check_table(data) else list_proposals(data)


def render_issue(
    transcript: OpenTranscript, review: Review, issues: Sequence[Issue], page: int, t: Translator
) -> Screen:
    """Ask about one open row where there is no grid to scroll: in a chat, or without scripts."""
    paging = select_page(issues, page, 1, "transcript.open", transcript.id)
    [issue] = paging.rows
    file = review.table.rows
    question = ask_about(issue, review, t)
    args = (transcript.id, transcript.version, paging.number)
    quoted = [at for at in dict.fromkeys((issue.row, *issue.related)) if at >= 0][:ROWS_QUOTED]
    layout = Layout(
        question.text,
        transcript.file_name,
        due=f"{paging.first}/{len(issues)}",
        body=join_lines(*(shorten_cell(file[at].text) for at in quoted)),
        section=t("Criteria table"),
    )
    fixes = [
        (button(fix.label, "transcript.choose", *args, index, 1, role="choice"),)
        for index, fix in enumerate(question.fixes)
        if fix.value
    ]
    typed = next((fix for fix in question.fixes if not fix.value), None)
    if typed:
        layout = replace(layout, footnote=t("Or type the correct points for this row."))
    return compose(
        layout,
        (*fixes, *paging.turning, (button(t("◀️ Back"), "transcript.show", transcript.id),)),
        route=paging.route,
        topic=make_cluster_topic(transcript.cluster_id),
        asks=pack("transcript.points", *args) if typed else "",
        takes=pack("criteria.take", *_name_table(transcript)),
    )


def offer_grid_link(turn: Turn, route: str, *, needs_code: bool) -> Rows:
    """Return a chat's link to a grid, and the way into the page for somebody who has none."""
    if turn.by_page or not turn.installation.page:
        return ()
    t = turn.t
    url = turn.installation.page.rstrip("/") + url_of(route)
    link = (Button(to_plain_text(t("🔎 Check and correct in the web app")), url=url),)
    code = (button(t("🔑 Get a code for the web app"), "ways.code"),)
    return (link, code) if needs_code else (link,)


def _add_summary(
    layout: Layout, draft: TableDraft, review: Review | None, issues: Sequence[Issue], t: Translator
) -> Layout:
    entries = tuple(
        Entry(to_plain_text(f"{x.line.number} {x.line.name}".strip()), t.points(x.worth or ZERO))
        for x in draft.base[:MOST_LISTED]
    )
    entries = (*entries, Entry("…")) if len(draft.base) > MOST_LISTED else entries
    layout = replace(layout, body=summarize_draft(draft, t), entries=entries)
    if review is None:
        return layout
    warnings = []
    for issue in issues[:ISSUES_NAMED]:
        text = review.table.rows[issue.row].text if issue.row >= 0 else ""
        row = text and f"“{shorten_cell(text, NAME_SHOWN)}”: "
        warnings.append(f"⚠️ {row}{ask_about(issue, review, t).text}")
    body = join_lines(layout.body, describe_numbers(review, t), *warnings)
    return replace(layout, status=describe_status(review, issues, t), body=body)


def render_question(transcript: OpenTranscript, t: Translator) -> Screen:
    """Ask which of the file's tables is meant, or for which year it is."""
    doubt = transcript.doubt
    if doubt is None:
        raise ValueError("there is nothing to ask")
    labels = enumerate(label_answer(transcript, doubt, answer, t) for answer in doubt.offers)
    rows = [
        (button(label, "transcript.say", transcript.id, transcript.version, at, role="choice"),)
        for at, label in labels
    ]
    layout = Layout(
        format_question(transcript, doubt, t),
        transcript.file_name,
        body=summarize_draft(transcript.draft, t) if transcript.draft else "",
        section=t("Criteria table"),
    )
    return compose(
        layout,
        (*rows, _offer_back(transcript, t)),
        route=pack("transcript.show", transcript.id),
        takes=pack("criteria.take", *_name_table(transcript)),
    )


def _name_table(transcript: OpenTranscript) -> tuple[int, ...]:
    year = transcript.tables[0].sent_for
    return (transcript.cluster_id, year) if year else (transcript.cluster_id,)


def _offer_back(transcript: OpenTranscript, t: Translator) -> tuple[Button]:
    return (button(t("◀️ Back"), "criteria.show", *_name_table(transcript)),)


def describe_import(transcript: OpenTranscript, t: Translator) -> Markup:
    """Say which file the draft comes from. Whether its sums agree is for the preview to say."""
    named = transcript.table.year if transcript.table else None
    year = transcript.draft.year if transcript.draft else None
    return join_lines(
        t("“%(name)s” has been read.", name=transcript.file_name),
        named not in (None, year)
        and t("The file says %(named)s, but this draft is for %(year)s.", named=named, year=year),
    )


# -- questions ------------------------------------------------------------------------------------


_OF_ALL: Mapping[Open, str] = {
    Open.TABLE: WHICH_TABLE,
    Open.YEAR: N_("Which year is the table for?"),
    Open.TOTAL: N_(
        "The file gives a total of %(given)s points, but its parts add up to %(found)s."
    ),
}
_OF_A_LINE: Mapping[Open, str] = {
    Open.NO_POINTS: N_("How many points is it worth? Type the number, or choose below."),
    Open.DIRECTION: N_("Are these points deducted or added?"),
    Open.SUM: N_("It says %(given)s points, but its rows add up to %(found)s. Which is right?"),
}


def format_question(transcript: OpenTranscript, doubt: NumberDoubt, t: Translator) -> Markup:
    """Word an ambiguity of the file as a question."""
    sums = {"given": t.points(doubt.given or ZERO), "found": t.points(doubt.found or ZERO)}
    if doubt.kind in _OF_ALL:
        return t(_OF_ALL[doubt.kind], **sums)
    details: list[str] = [to_plain_text(doubt.words, NAMES_SHOWN)]
    if doubt.kind is Open.SUM:
        details = [*_describe_children(transcript, doubt.line, t)]
    name = bold(_format_line_name(transcript, doubt.line))
    return join_lines(name, *details, t(_OF_A_LINE[doubt.kind], **sums))


def _get_line(transcript: OpenTranscript, at: int) -> Line:
    if transcript.table is None:
        raise ValueError("no table has been chosen")
    return transcript.table.lines[at]


def _format_line_name(transcript: OpenTranscript, at: int) -> Markup:
    line = _get_line(transcript, at)
    number = f"{line.number}. " if line.number else ""
    return Markup("{}").format(to_plain_text(f"{number}{line.name}", NAME_SHOWN))


def list_children(transcript: OpenTranscript, at: int) -> list[int]:
    """List the indexes of the lines directly below a group."""
    indexes: list[int] = []
    for index in range(at + 1, len(transcript.table.lines) if transcript.table else 0):
        if _get_line(transcript, index).level <= _get_line(transcript, at).level:
            break
        if _get_line(transcript, index).level == _get_line(transcript, at).level + 1:
            indexes.append(index)
    return indexes


def _describe_children(transcript: OpenTranscript, at: int, t: Translator) -> list[Markup]:
    """List the lines directly below a group, with their points."""
    typed = {
        answer.line: answer.value for answer in transcript.answers if answer.what is Say.POINTS
    }
    children = list_children(transcript, at)
    room = NAMES_SHOWN // max(len(children[:MOST_LISTED]), LISTED)
    shown = []
    for index in children[:MOST_LISTED]:
        points = typed.get(index, _get_line(transcript, index).points)
        if points is not None:
            name = to_plain_text(str(_format_line_name(transcript, index)), room)
            shown.append(small(Markup("{}: {}").format(name, t.points(points))))
    return [*shown, Markup("…")] if len(children) > MOST_LISTED else shown


_ANSWERS: Mapping[Say, str] = {
    Say.YEAR: N_("Year %(year)s"),
    Say.PART_OF: N_("It explains the line above"),
    Say.LEAVE_OUT: N_("Leave it out"),
    Say.LEVELS: N_("Only one of these lines is chosen"),
    Say.ADD_UP: N_("%(points)s points in total"),
    Say.POINTS: N_("%(points)s points"),
    **{answer: DIRECTIONS[answer] for answer in (Say.MINUS, Say.PLUS, Say.FREE)},
}


def label_answer(
    transcript: OpenTranscript, doubt: NumberDoubt, answer: DoubtAnswer, t: Translator
) -> Markup:
    """Return the short label of an offered answer."""
    value = answer.value or doubt.found or ZERO
    if answer.what is Say.TABLE:
        chosen = ALL_TABLES if answer.value is None else str(answer.value)
        return label_tables(transcript.tables, t)[chosen]
    if answer.what is Say.POINTS and answer.line != doubt.line:
        name = to_plain_text(str(_format_line_name(transcript, answer.line)), NAME_SHOWN // 4)
        return t("%(name)s: %(points)s points", name=name, points=t.points(value))
    if answer.what is Say.CEILING:
        return t("Count at most %(given)s", given=t.points(doubt.given or ZERO))
    if answer.what is Say.ONE_ITEM:
        return t("Score as one item, at most %(points)s", points=t.points(doubt.given or ZERO))
    if doubt.kind is Open.TOTAL:
        return t("The sum is %(points)s points", points=t.points(value))
    return t(_ANSWERS[answer.what], points=t.points(value), year=int(value))
