"""The paragraphs by which papers mention a corrected vote or table, or a reopened meeting."""

from handlers.documents.paper_content import Official, to_paper_text
from handlers.meetings.rollcall_view import format_hour
from handlers.toolkit.i18n import Translator
from handlers.voting.wording.correction_words import describe_corrections, state_reason
from models.honours.queries.honours import Vote
from models.voting.queries.outcome.minutes import Minutes
from models.voting.queries.outcome.results import Result


def add_corrections(paper: Official, t: Translator, *votes: Result) -> None:
    """Add below a question what was done to its votes afterwards, and why."""
    for vote in votes:
        for paragraph in describe_corrections(vote, t):
            paper.add_point(t("Note on this vote:"), to_paper_text(paragraph))


def add_table_corrections(paper: Official, vote: Result, t: Translator) -> None:
    """Add below a vote on the score table that the table was corrected before it, or after it."""
    for correction in vote.table_corrections:
        day = t.date(correction.day)
        sentence = (
            t("After this vote, on %(day)s, the score table was corrected.", day=day)
            if correction.is_after(vote.opened_at)
            else t("This is the score table as corrected on %(day)s.", day=day)
        )
        note = " ".join(map(to_paper_text, (sentence, state_reason(correction.reason, t))))
        paper.add_point(t("Note on this vote:"), note)


def add_reopenings(paper: Official, minutes: Minutes, t: Translator) -> None:
    """Add that a meeting was closed and then went on."""
    for closed_at, reopened_at in minutes.proceedings.reopenings:
        if minutes.roll.is_entered_late(closed_at):
            continue
        sentence = t(
            "The meeting was closed at %(closed)s, and the chair reopened it at %(reopened)s.",
            closed=format_hour(closed_at, minutes.roll, t),
            reopened=format_hour(reopened_at, minutes.roll, t),
        )
        paper.say(sentence)


def explain_withdrawal(vote: Vote, t: Translator) -> str:
    """Return what follows the name of a unit whose passed honour was withdrawn; else nothing."""
    if vote.correction is None or not vote.correction.why:
        return ""
    reason = to_paper_text(state_reason(vote.correction.why, t)).removesuffix(".")
    return f", {to_paper_text(t('the proposal was withdrawn'))}. {reason}"
