"""A draft, and the table of its comments and answers, as official papers."""

import re
from collections.abc import Mapping, Sequence
from dataclasses import replace
from datetime import datetime

from handlers.consultation.words import describe_comment_vote, name_commented_article, name_document
from handlers.documents.docx_draft_text import WordText
from handlers.documents.paper.letterhead import Letterhead, format_letterhead, list_signers
from handlers.documents.paper_content import Column, Official, render_file, to_paper_text
from handlers.toolkit.i18n import Translator
from models.consultation.queries import CommentState, ConsultationState
from models.consultation.rules.consultation import (
    PARAGRAPH,
    Article,
    CommentVerdict,
    format_article,
)
from models.shared.text import fold_text
from models.voting.queries.preparing.comment_motions import CommentOutcome


def render_comments_file(
    consultation: ConsultationState,
    votes: Mapping[int, CommentOutcome],
    head: Letterhead,
    suffix: str,
    t: Translator,
    now: datetime,
) -> bytes:
    """Render the comments with their answers as a PDF or a Word file."""
    return render_file(build_comments_paper(consultation, votes, head, t), suffix, t, now)


def build_comments_paper(
    consultation: ConsultationState,
    votes: Mapping[int, CommentOutcome],
    head: Letterhead,
    t: Translator,
) -> Official:
    """Build the *Bảng tổng hợp, tiếp thu, giải trình ý kiến góp ý*, article by article."""
    name = name_document(consultation.kind, consultation.year, t)
    kind = to_paper_text(t("COMMENTS RECEIVED, TAKEN OVER AND ANSWERED"))
    paper = Official(
        to_paper_text(t("Comments on the draft: %(document)s", document=name)), head.issuer
    )
    paper.add_letterhead(format_letterhead(head, t))
    paper.add_title(kind, to_paper_text(t("Draft: %(document)s", document=name)))
    answered = sum(unit.unit_id in consultation.heard for unit in consultation.units)
    paper.say(
        to_paper_text(
            t(
                "%(all)s units were asked for comments; %(spoke)s have answered, of which "
                "%(agreed)s agree to the whole draft. There are %(count)s comments.",
                all=len(consultation.units),
                spoke=answered,
                agreed=len(_list_agreeing_units(consultation)),
                count=len(consultation.comments),
            )
        )
    )
    if agreeing := _list_agreeing_units(consultation):
        paper.say(to_paper_text(t("Agreeing to the whole: %(units)s.", units=t.joined(agreeing))))
    if consultation.comments:
        paper.add_table(
            [
                Column(to_paper_text(t("No.")), 1.2, centred=True),
                Column(to_paper_text(t("Article, clause")), 2.2),
                Column(to_paper_text(t("Who commented")), 2.9),
                Column(to_paper_text(t("Comment")), 4.9),
                Column(to_paper_text(t("Taken over, explained")), 4.8),
            ],
            [
                [
                    str(number),
                    to_paper_text(name_commented_article(comment, consultation, t)),
                    _name_authors(comment, t),
                    _format_comment(comment, t),
                    _format_answer(comment, votes.get(comment.comment_id), t),
                ]
                for number, comment in enumerate(consultation.in_order, start=1)
            ],
        )
    paper.add_signatures(list_signers(head, t))
    return paper


def _list_agreeing_units(state: ConsultationState) -> list[str]:
    """Name the units that agree to the last draft put to them, without a comment on it."""
    number = state.asked_draft.number
    commenters = {comment.unit_id for comment in state.comments if comment.draft == number}
    return [unit.name for unit in state.units if unit.unit_id in state.agreed - commenters]


def _name_authors(comment: CommentState, t: Translator) -> str:
    if not comment.seconds:
        return comment.name
    seconds = to_paper_text(
        t("Seconded by: %(units)s", units=t.joined(name for _, name in comment.seconds))
    )
    return f"{comment.name}\n{seconds}"


def _format_comment(comment: CommentState, t: Translator) -> str:
    return (
        to_paper_text(t("To read: “%(said)s”", said=comment.said))
        if comment.proposes
        else comment.said
    )


def _format_answer(comment: CommentState, outcome: CommentOutcome | None, t: Translator) -> str:
    if comment.verdict is None:
        return ""
    verdict = {
        CommentVerdict.ACCEPTED: t("Taken over."),
        CommentVerdict.PARTLY: t("Partly taken over."),
        CommentVerdict.DECLINED: t("Not taken over."),
        CommentVerdict.VOTE: t("Put to the vote."),
    }[comment.verdict]
    return " ".join(
        filter(
            None,
            (to_paper_text(verdict), to_paper_text(describe_comment_vote(outcome, t)), comment.why),
        )
    )


def render_draft_file(
    consultation: ConsultationState, head: Letterhead, suffix: str, t: Translator, now: datetime
) -> bytes:
    """Render the newest draft as a PDF or a Word file."""
    return render_file(build_draft_paper(consultation, head, t), suffix, t, now)


def _split_title(state: ConsultationState, t: Translator) -> tuple[str, str, Sequence[Article]]:
    """Return title, subject and articles; a text that begins with its own title keeps it."""
    articles = state.draft.articles
    first, *others = articles[0].text.split("\n") if articles else [""]
    if first.isupper() and articles[0].label in ("", f"{PARAGRAPH} 1"):
        has_subject = bool(others) and fold_text(others[0]).split()[:2] != ["can", "cu"]
        subject = (
            others.pop(0) if has_subject else to_paper_text(t("Year %(year)s", year=state.year))
        )
        opening = replace(articles[0], text="\n".join(others))
        return first, subject, (opening, *articles[1:])
    return *_make_default_title(state, t), articles


def _make_default_title(state: ConsultationState, t: Translator) -> tuple[str, str]:
    return to_paper_text(state.kind.describe(t)).upper(), to_paper_text(
        t("Year %(year)s", year=state.year)
    )


def remove_our_title(consultation: ConsultationState, text: WordText, t: Translator) -> WordText:
    """Remove what `build_draft_paper` adds: the file may be our own, changed and sent back."""
    top = text.lines[:2]
    rest = text.lines[2:]
    bare = [_DRAFTED.sub("", line) for line in top]
    if tuple(bare) == _make_default_title(consultation, t):
        return replace(text, lines=rest, left_out=text.left_out + top)
    marks = [mark.strip() for line in top for mark in _DRAFTED.findall(line)]
    return replace(text, lines=bare + rest, left_out=text.left_out + marks)


_DRAFTED = re.compile(r" \((?:Dự thảo|Draft) \d+\)$")


def build_draft_paper(consultation: ConsultationState, head: Letterhead, t: Translator) -> Official:
    """Build the paper of the newest draft; it is marked as a draft until the consultation ends."""
    kind, subject, articles = _split_title(consultation, t)
    if consultation.ended_at is None:
        drafted = t("Draft %(number)s", number=consultation.draft.number)
        subject = f"{subject} ({to_paper_text(drafted)})"
    paper = Official(
        to_paper_text(name_document(consultation.kind, consultation.year, t)), head.issuer
    )
    paper.add_letterhead(format_letterhead(head, t))
    paper.add_title(kind, subject)
    for article in articles:
        for row in filter(None, article.above.split("\n")):
            paper.add_heading(row)
        first, _, rest = format_article(article).partition("\n")
        if article.label and rest:
            paper.add_point(first, sticky=True)
        elif first:
            paper.say(first)
        for row in filter(None, rest.split("\n")):
            paper.say(row)
    paper.add_signatures(list_signers(head, t))
    return paper
