"""Wording for drafts and comments that their screens and papers share."""

import re
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import replace
from itertools import groupby

from markupsafe import Markup

from handlers.toolkit.formatting import bold
from handlers.toolkit.i18n import Translator
from handlers.toolkit.layout import Entry, Layout, Status
from handlers.toolkit.layout_parts import list_warnings
from handlers.toolkit.route import pack
from handlers.toolkit.screen import to_plain_text
from models.consultation.queries import CommentState, ConsultationState
from models.consultation.rules.consultation import (
    WHOLE,
    Article,
    CommentVerdict,
    ConsultedKind,
    DiffPiece,
)
from models.voting.queries.preparing.comment_motions import CommentOutcome

PAGE_LENGTH = 1800
"""Characters of a long text on one screen."""
SIGNS = {"": Markup("{}"), "-": Markup("<s>{}</s>"), "+": Markup("<u>{}</u>")}


def name_document(kind: ConsultedKind, year: int, t: Translator) -> Markup:
    """Name the document that is being drafted, with its year."""
    return t("%(document)s of %(year)s", document=kind.describe(t), year=year)


def lay_out_heading(consultation: ConsultationState, number: int, t: Translator) -> Layout:
    """Lay out a screen's heading: the document, the draft's number, and the cluster."""
    name = name_document(consultation.kind, consultation.year, t)
    return Layout(
        t("%(document)s, draft %(number)s", document=name, number=number),
        context=consultation.cluster_name,
        section=t("Comments on drafts"),
    )


def lay_out_part(consultation: ConsultationState, number: int, title: str, t: Translator) -> Layout:
    """Lay out the heading of a screen about one part of a draft, such as an article."""
    heading = lay_out_heading(consultation, number, t)
    return replace(heading, title=title, context=heading.title)


def make_article_entry(
    article: Article, before: Article | None, at_most: int, t: Translator
) -> Entry:
    """Return an article's row, which says whether it differs from its text `before`."""
    status = None
    if before is None:
        status = Status(t("Newly added"))
    elif before.text != article.text:
        status = Status(t("It was changed"))
    label = format_article_line(article, at_most, t)
    return Entry(label, status=status, short=name_article(article, t))


def find_verdict_status(verdict: CommentVerdict | None, t: Translator) -> Status:
    """Return a comment's answer as a status."""
    label = describe_verdict(verdict, t).partition(" ")[2]
    if verdict in (None, CommentVerdict.VOTE):
        return Status(label, "waiting")
    return Status(label, "neutral" if verdict is CommentVerdict.DECLINED else "good")


def name_article(article: Article | None, t: Translator) -> Markup:
    """Return an article's label; None stands for the whole draft."""
    if article is None:
        return t("The whole draft")
    return Markup("{}").format(article.label) if article.label else t("Opening part")


def format_article_line(article: Article, at_most: int, t: Translator) -> Markup:
    """Format an article's label and its first words."""
    beginning = to_plain_text(article.text.partition("\n")[0], at_most)
    return Markup("{}. {}").format(bold(name_article(article, t)), beginning)


def split_into_pages(text: Iterable[DiffPiece], at_most: int = PAGE_LENGTH) -> list[Markup]:
    """Split a long text into pages, with its changes marked."""
    pages: list[list[DiffPiece]] = [[]]
    length = 0
    for sign, run_text in text:
        for word in re.findall(r"\S+\s*|\s+", run_text):
            if length + len(word) > at_most and pages[-1]:
                pages.append([])
                length = 0
            pages[-1].append(DiffPiece(sign, word))
            length += len(word)
    return [Markup("").join(_mark_changes(page)) for page in pages]


def _mark_changes(pieces: Sequence[DiffPiece]) -> Iterator[Markup]:
    """Mark removed and added words; tags span no line break and no trailing space."""
    before = DiffPiece("", " ")
    for sign, group in groupby(pieces, key=lambda piece: piece.sign):
        run = list(group)
        if before.sign == "-" and not before.words[-1:].isspace():
            yield Markup(" ")  # keeps the new words apart from the removed ones
        before = run[-1]
        for line in "".join(piece.words for piece in run).splitlines(keepends=True):
            content = line.rstrip()
            yield SIGNS[sign].format(content) if content else Markup("")
            yield Markup("{}").format(line[len(content) :])


def describe_verdict(verdict: CommentVerdict | None, t: Translator) -> Markup:
    """Say how a comment was answered."""
    if verdict is None:
        return t("⏳ Not answered yet")
    return {
        CommentVerdict.ACCEPTED: t("✅ Taken over"),
        CommentVerdict.PARTLY: t("☑️ Partly taken over"),
        CommentVerdict.DECLINED: t("❌ Not taken over"),
        CommentVerdict.VOTE: t("🗳 Put to the vote"),
    }[verdict]


def describe_comment_vote(outcome: CommentOutcome | None, t: Translator) -> Markup:
    """Say how the vote on a comment stands; empty if there is none."""
    if outcome is None:
        return Markup("")
    return {
        CommentOutcome.COMING: t("The units have not voted on it yet."),
        CommentOutcome.OPEN: t("The units are voting on it."),
        CommentOutcome.PASSED: t("The units have adopted it."),
        CommentOutcome.REJECTED: t("The units have not adopted it."),
        CommentOutcome.VOID: t("The vote decided nothing."),
    }[outcome]


def is_comment_accepted(comment: CommentState, outcome: CommentOutcome | None) -> bool:
    """Return whether a comment is accepted: by the head, wholly or partly, or by a vote."""
    return (
        comment.verdict in (CommentVerdict.ACCEPTED, CommentVerdict.PARTLY)
        or outcome is CommentOutcome.PASSED
    )


def choose_change_route(state: ConsultationState) -> str:
    """Return the route that changes an article: in the criteria table, or in the next draft."""
    return "consult.wording" if state.followed_table else "consult.change"


def is_in_table(state: ConsultationState, comment: CommentState) -> bool:
    """Return whether a row of the criteria table reads as the comment proposes."""
    row = state.find_row(comment.article)
    return row is not None and row.wording == state.read_proposal(comment)


def name_commented_article(
    comment: CommentState, consultation: ConsultationState, t: Translator
) -> Markup:
    """Return the present or last label of the article that a comment is about."""
    if comment.article == WHOLE:
        return name_article(None, t)
    article, _ = consultation.locate_article(comment.article)
    return name_article(article, t)


def warn_of_unapplied_comments(consultation: ConsultationState, t: Translator) -> Markup:
    """Name the articles that have not been changed although a comment on them was accepted."""
    names = list(
        dict.fromkeys(
            name_commented_article(comment, consultation, t) for comment in consultation.unapplied
        )
    )
    if not names:
        return Markup()
    return t("⚠️ Accepted, but the text is not changed yet: %(articles)s.", articles=t.joined(names))


def list_unapplied_warnings(state: ConsultationState, t: Translator) -> tuple[Entry, ...]:
    """Return a warning that opens the first accepted comment whose article is still unchanged."""
    if not state.unapplied:
        return ()
    to = pack("consult.comment", state.unapplied[0].comment_id)
    return list_warnings([warn_of_unapplied_comments(state, t)], t("Open the comment"), to)
