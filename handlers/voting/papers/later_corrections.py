"""What a meeting's minutes say of the corrections and decisions that came after its closing."""

from collections.abc import Sequence
from dataclasses import replace
from datetime import datetime
from itertools import groupby

from sqlmodel import Session

from handlers.documents.paper_content import to_paper_text
from handlers.scoring.papers.correction_words import describe_corrections
from handlers.scoring.papers.score_table_words import format_plain_points, format_rank
from handlers.scoring.wording.approval_words import summarize_approval
from handlers.toolkit.i18n import Translator
from handlers.voting.papers.resolution import describe_votes
from handlers.voting.wording import correction_words
from handlers.voting.wording.results_words import format_result_title
from models.honours.rules.honour_plan import merge_honours
from models.honours.rules.honours import strip_honour_prefix
from models.scoring.queries.score_table.reopening import rewind_totals
from models.scoring.queries.score_table.scores import ScoreTable
from models.scoring.rules.stages import TableApproval
from models.shared.dates import get_local_date
from models.voting.queries.conferences.later_decisions import ProposalChange
from models.voting.queries.outcome.minutes import Minutes
from models.voting.queries.outcome.results import Result
from models.voting.rules.conference import StepKind


def find_closing_table(session: Session, state: Minutes, table: ScoreTable) -> ScoreTable | None:
    """Return the table that the meeting ended with, if it has been corrected since."""
    ended_by = state.roll.ended_by
    earlier = rewind_totals(session, table, ended_by) if ended_by else None
    if earlier is None:
        return None
    prepared = state.preparation.results if state.preparation else ()
    votes = (*state.prior_votes, *state.earlier_votes, *state.results, *prepared)
    passed = {x.table_version for x in votes if x.passed and 0 < x.table_version <= earlier.version}
    approval = TableApproval.OUTDATED if passed else TableApproval.NONE
    return replace(
        earlier, approval=TableApproval.APPROVED if earlier.version in passed else approval
    )


def rewind_proposals(table: ScoreTable, changes: Sequence[ProposalChange]) -> ScoreTable:
    """Return a table with the proposals as they stood before these changes."""
    if not changes:
        return table

    proposed = {(row.unit_id, code) for row in table.rows for code in row.honours}
    for change in reversed(changes):
        pick = {(change.unit_id, change.honour.code)}
        proposed = proposed - pick if change.is_added else proposed | pick

    honours = merge_honours(table.table.honours, tuple(change.honour for change in changes))
    rows = []
    for row in table.rows:
        codes = [honour.code for honour in honours if (row.unit_id, honour.code) in proposed]
        rows.append(replace(row, honour=next(iter(codes), ""), further_honours=tuple(codes[1:])))
    return replace(table, rows=tuple(rows), table=replace(table.table, honours=honours))


def describe_corrected_totals(table: ScoreTable, t: Translator) -> str:
    """Give every unit's total and rank after the corrections, and say if they await a vote."""
    sentences = [t("The totals after the correction: %(totals)s.", totals=_join_totals(table, t))]
    if table.approval.needs_vote:
        sentences.append(summarize_approval(table.approval, t))
    return " ".join(map(to_paper_text, sentences))


def _join_totals(table: ScoreTable, t: Translator) -> str:
    totals = []
    for row in table.rows:
        total = f"{row.name}: {format_plain_points(row.final, t)}"
        rank = to_paper_text(t("rank %(rank)s", rank=format_rank(row)))
        totals.append(f"{total} ({rank})" if table.ranked and row.rank else total)
    return "; ".join(totals)


def explain_corrected_table(
    state: Minutes, table: ScoreTable, t: Translator, *, is_as_closed: bool
) -> str:
    """Say what has changed in the minutes' table since the meeting; nothing if nothing has."""
    sentences = []
    if is_as_closed:
        sentences.append(
            t("These are the points at the meeting's end. For later changes, see the last note.")
        )
    elif any(correction.is_after(state.roll.ended_by) for correction in table.corrections):
        sentences.append(
            t("The table below was corrected after the meeting (see the note at the end).")
        )
        if any(step.kind is StepKind.HONOURS for step in state.proceedings.steps):
            sentences.append(t("The meeting decided on honours by the earlier points and ranks."))
    return " ".join(map(to_paper_text, sentences))


def list_later_events(
    state: Minutes, results: Sequence[Result], table: ScoreTable | None, t: Translator
) -> list[str]:
    """Describe the votes, corrections and decisions since the closing, in the order of time."""
    events = list[tuple[datetime, str]]()
    if table is not None:
        for correction in table.corrections:
            if correction.at and correction.is_after(state.roll.ended_by):
                (sentence,) = describe_corrections(replace(table, corrections=(correction,)), t)
                if correction.confirmer:
                    confirmed = t("It was confirmed by %(name)s.", name=correction.confirmer)
                    sentence += f" {to_paper_text(confirmed)}"
                events.append((correction.at, sentence))
    for vote in results:
        if vote.opened_at and vote.is_after_meeting:
            events.append((vote.opened_at, describe_dated_vote(vote, vote.opened_at, state, t)))
    if table is not None:
        events += _describe_later_lock(state, table, t)
        events += _describe_proposal_changes(state.proposal_changes, table, t)
    return [sentence for _, sentence in sorted(events, key=lambda event: event[0])]


def _describe_later_lock(
    state: Minutes, table: ScoreTable, t: Translator
) -> list[tuple[datetime, str]]:
    if state.later_lock_at is None:
        return []
    sentence = t(
        "The meeting did not agree the score table. It was locked on %(day)s, and now has these "
        "totals: %(totals)s.",
        day=t.date(state.later_lock_at),
        totals=_join_totals(table, t),
    )
    return [(state.later_lock_at, to_paper_text(sentence))]


def _describe_proposal_changes(
    changes: Sequence[ProposalChange], table: ScoreTable, t: Translator
) -> list[tuple[datetime, str]]:
    """Describe the changes, with one sentence for those of one kind that followed each other."""
    names = {row.unit_id: row.name for row in table.rows}
    listed = (change for change in changes if change.unit_id in names)
    events = []
    for _, run in groupby(listed, key=lambda x: (get_local_date(x.at), x.is_added, x.has_vote)):
        alike = list(run)
        last = alike[-1]
        units = "; ".join(f"{names[x.unit_id]} ({_name_honour(x, t)})" for x in alike)
        params = {"day": t.date(last.at), "units": units}
        if not last.is_added:
            sentence = t("Proposals withdrawn on %(day)s: %(units)s.", **params)
        elif last.has_vote:
            sentence = t("Proposed on %(day)s, by a vote: %(units)s.", **params)
        else:
            sentence = t("Proposed on %(day)s, without a vote: %(units)s.", **params)
        events.append((last.at, to_paper_text(sentence)))
    return events


def _name_honour(change: ProposalChange, t: Translator) -> str:
    return strip_honour_prefix(t.pick(change.honour.vi, change.honour.en))


def describe_dated_vote(vote: Result, opened_at: datetime, state: Minutes, t: Translator) -> str:
    """Say when a vote that the meeting did not open was put to the units, and how it ended."""
    opening = t(
        "At %(when)s the units were asked to vote on “%(title)s”.",
        when=t.moment(opened_at),
        title=to_paper_text(format_result_title(vote, t)).removesuffix("."),
    )
    outcome = describe_votes(vote, state.named.get(vote.motion_id, ()), t, with_form=True)
    notes = map(to_paper_text, correction_words.describe_corrections(vote, t))
    return " ".join([to_paper_text(opening), outcome, *notes])


def describe_replacement(state: Minutes, t: Translator) -> str:
    """Say that these minutes replace the ones that were sent; nothing if they do not."""
    if state.corrected_on is None or state.sent_on is None:
        return ""
    sentence = t(
        "This copy of %(day)s corrects and replaces the minutes of the same number "
        "in the dossier of %(sent)s.",
        day=t.date(state.corrected_on),
        sent=t.date(state.sent_on),
    )
    return to_paper_text(sentence)
