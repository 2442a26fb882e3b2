"""Reads a criteria table in the cluster's own layout, asking about what is ambiguous."""

from collections.abc import Callable, Mapping, Sequence
from dataclasses import replace
from datetime import date
from typing import Any, NamedTuple

from markupsafe import Markup

from bot.files.worker_pool import Workers
from bot.system.refusals import UnsettledError
from handlers.criteria.import_report_view import LISTED, describe_entry, describe_sums
from handlers.criteria.proposals_view import describe_proposal
from handlers.criteria.table_file_reader import read_file
from handlers.criteria.table_question import WHICH_TABLE, label_tables
from handlers.criteria.table_rules_view import describe_rules
from handlers.criteria.transcript_view import format_question, label_answer
from handlers.toolkit.i18n import Translator
from models.criteria.queries import Editable, OpenTranscript, apply_transcript_answers
from models.criteria.rules.editing.lines import read_lines
from models.criteria.rules.table import read_table
from models.criteria.rules.transcript.answers import convert_answers
from models.criteria.rules.transcript.corrections import Corrections, read_corrected
from models.criteria.rules.transcript.document import Written, write_document
from models.criteria.rules.transcript.draft import DoubtAnswer, NumberDoubt, Open, Say
from models.criteria.rules.transcript.issues import note_open_rows
from models.criteria.rules.transcript.model import Transcript
from models.criteria.rules.transcript.proposals import list_proposals
from models.criteria.rules.transcript.review import review_file
from models.criteria.tables import SetState

Ask = Callable[[str, Sequence[str]], int]
"""Takes a question and its possible answers; returns the index of the chosen answer."""


class ClosingYear(NamedTuple):
    """The year of the review that a cluster still works on, and its latest table until then."""

    year: int
    table: Mapping[str, Any]


def convert_own_table(
    content: bytes,
    kind: str,
    t: Translator,
    today: date,
    before: Mapping[str, Any],
    ask: Ask | None,
    file_name: str,
    default_year: int | None,
    closing: ClosingYear | None,
) -> dict[str, Any]:
    """Convert a cluster's own table into a criteria document. Raises UnsettledError, Refusal.

    Without `ask`, an item whose price has no direction is scored freely, and reported. So is each
    row with points or words on scoring that no rule applies. The table is for `default_year`, or
    else this year, unless its heading names this year, the next, or the `closing` one.
    """
    rows, tables = Workers().run(read_file, content, kind, False)
    table = tables[0]
    chosen: Corrections = ()
    if len(tables) > 1:
        chosen = [("table", _ask_for_table(tables, t, ask))]
        table = Workers().run(read_corrected, rows, chosen).transcript

    default_year = default_year or today.year
    closing = closing or ClosingYear(default_year, before)
    years = sorted({closing.year, default_year, today.year, today.year + 1})
    if table.year not in years:
        table = replace(table, sent_for=default_year)

    answers: tuple[DoubtAnswer, ...] = ()
    while True:
        transcript = apply_transcript_answers((table,), answers, years)
        doubt = transcript.doubt
        if doubt is None and transcript.draft:
            year = transcript.draft.year or default_year
            last_table = closing.table if year == closing.year else before
            written = write_document(transcript.draft, table.title, year, last_table, file_name)
            doubt = _find_open_price(written, answers)
            if doubt is None or ask is None:
                corrections = [*chosen, *convert_answers(table, answers)]
                review = Workers().run(review_file, rows, corrections, year)
                return note_open_rows(written.data, review)
        if doubt is None or ask is None:
            raise UnsettledError(_list_questions(transcript, t))
        answers = (*answers, _answer(transcript, doubt, t, ask))


def _ask_for_table(tables: Sequence[Transcript], t: Translator, ask: Ask | None) -> str:
    """Return the value of the correction `table`. Raises UnsettledError if nobody can be asked."""
    labels = {value: _join_lines(label) for value, label in label_tables(tables, t).items()}
    question = _join_lines(t(WHICH_TABLE))
    if ask is None:
        names = [f"- {label}" for label in labels.values()]
        advice = t("To import without this question, leave only one table in the file.")
        raise UnsettledError([question, *names, _join_lines(advice)])
    return list(labels)[ask(question, list(labels.values()))]


def _find_open_price(written: Written, answers: Sequence[DoubtAnswer]) -> NumberDoubt | None:
    """Return the question about the first price that a direction would turn into a rule."""
    answered = {x.line for x in answers if x.what in (Say.MINUS, Say.PLUS, Say.FREE)}
    for at in sorted(set(written.unsettled) - answered):
        if directions := written.prices[at].directions:
            offers = tuple(DoubtAnswer(Say(choice), at) for choice in (*directions, Say.FREE))
            return NumberDoubt(Open.DIRECTION, at, offers=offers, words=written.prices[at].words)
    return None


def report_import(
    data: Mapping[str, Any], t: Translator, *, with_examples: bool = True
) -> list[str]:
    """Describe an imported table as the preview does: its sums, rules and unused lines."""
    if "source" not in data:
        return []
    table = Editable(
        set_id=0,
        stamp="",
        version=0,
        state=SetState.DRAFT,
        data=data,
        table=read_table(data),
        lines=read_lines(data),
        can_undo=False,
    )
    unused = (describe_entry(table.lines[at], LISTED, t) for at in table.unused)
    parts = (describe_sums(table, t), describe_rules(table, t), *unused)
    report = [line.striptags() for part in parts for line in part.splitlines()]
    if not with_examples:
        return report
    for group in (x for part in table.table.sections for x in (part, *part.limited)):
        ceiling = t("Count at most %(given)s", given=t.points(group.max))
        report += [f"{group.label} {group.name_vi} · {ceiling}"] if group.has_ceiling else []
    return report + [describe_proposal(rule, t) for rule in list_proposals(data)]


def _list_questions(transcript: OpenTranscript, t: Translator) -> list[str]:
    doubts = transcript.draft.doubts if transcript.draft else ()
    return [_join_lines(format_question(transcript, doubt, t)) for doubt in doubts]


def _answer(transcript: OpenTranscript, doubt: NumberDoubt, t: Translator, ask: Ask) -> DoubtAnswer:
    offers = [_join_lines(label_answer(transcript, doubt, offer, t)) for offer in doubt.offers]
    return doubt.offers[ask(_join_lines(format_question(transcript, doubt, t)), offers)]


def _join_lines(words: Markup) -> str:
    return "; ".join(line.striptags() for line in words.splitlines())
