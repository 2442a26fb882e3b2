"""What a meeting's minutes say of the corrections and votes that came after its closing."""

from collections.abc import Sequence
from dataclasses import replace
from datetime import datetime

from sqlmodel import Session

from handlers.documents.paper_content import to_paper_text
from handlers.i18n import Translator
from handlers.scoring.papers.correction_words import describe_corrections
from handlers.scoring.papers.score_table_words import format_plain_points, format_rank
from handlers.scoring.score_table.approval_words import summarize_approval
from handlers.voting.corrections import correction_words
from handlers.voting.outcome.results_words import format_result_title
from handlers.voting.papers.resolution import describe_votes
from models.scoring.queries.score_table.reopening import rewind_totals
from models.scoring.queries.score_table.scores import ScoreTable
from models.scoring.rules.stages import TableApproval
from models.voting.queries.minutes import Minutes
from models.voting.queries.results import Result
from models.voting.rules.conference import StepKind


def find_closing_table(session: Session, state: Minutes, table: ScoreTable) -> ScoreTable | None:
    """Return the table that the meeting ended with, if it has been corrected since."""
    closed_at = state.roll.closed_at
    earlier = rewind_totals(session, table, closed_at) if closed_at else None
    if earlier is None:
        return None
    votes = (*state.results, *(state.preparation.results if state.preparation else ()))
    passed = {x.table_version for x in votes if x.passed and 0 < x.table_version <= earlier.version}
    approval = TableApproval.OUTDATED if passed else TableApproval.NONE
    return replace(
        earlier, approval=TableApproval.APPROVED if earlier.version in passed else approval
    )


def describe_corrected_totals(table: ScoreTable, t: Translator) -> str:
    """Give every unit's total and rank after the corrections, and say if they await a vote."""
    totals = []
    for row in table.rows:
        total = f"{row.name}: {format_plain_points(row.final, t)}"
        rank = to_paper_text(t("rank %(rank)s", rank=format_rank(row)))
        totals.append(f"{total} ({rank})" if table.ranked and row.rank else total)
    sentences = [t("The totals after the correction: %(totals)s.", totals="; ".join(totals))]
    if table.approval.needs_vote:
        sentences.append(summarize_approval(table.approval, t))
    return " ".join(map(to_paper_text, sentences))


def explain_corrected_table(
    state: Minutes, table: ScoreTable, t: Translator, *, is_as_closed: bool = False
) -> str:
    """Say what has changed in the minutes' table since the meeting; nothing if nothing has."""
    closed_at = state.roll.closed_at
    sentences = []
    if is_as_closed:
        sentences.append(
            t("These are the points at the meeting's end. For later changes, see the last note.")
        )
    elif any(correction.is_after(closed_at) for correction in table.corrections):
        sentences.append(
            t("The table below was corrected after the meeting (see the note at the end).")
        )
        if any(step.kind is StepKind.HONOURS for step in state.proceedings.steps):
            sentences.append(t("The meeting decided on honours by the earlier points and ranks."))
    corrections = (x for result in state.results if result.honour for x in result.corrections)
    is_changed = any(named.correction.is_after(closed_at) for named in corrections)
    if is_changed and any(row.honour for row in table.rows):
        sentences.append(t("The proposals in the table include the changes since the meeting."))
    return " ".join(map(to_paper_text, sentences))


def list_later_events(
    state: Minutes, results: Sequence[Result], table: ScoreTable | None, t: Translator
) -> list[str]:
    """Describe the table's corrections and the votes since the closing, in the order of time."""
    events = list[tuple[datetime, str]]()
    if table is not None:
        for correction in table.corrections:
            if correction.at and correction.is_after(state.roll.closed_at):
                (sentence,) = describe_corrections(replace(table, corrections=(correction,)), t)
                if correction.confirmer:
                    confirmed = t("It was confirmed by %(name)s.", name=correction.confirmer)
                    sentence += f" {to_paper_text(confirmed)}"
                events.append((correction.at, sentence))
    for vote in results:
        if vote.opened_at and vote.is_after_meeting:
            events.append((vote.opened_at, _describe_vote(vote, vote.opened_at, state, t)))
    return [sentence for _, sentence in sorted(events, key=lambda event: event[0])]


def _describe_vote(vote: Result, opened_at: datetime, state: Minutes, t: Translator) -> str:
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
