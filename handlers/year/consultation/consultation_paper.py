"""A draft, and what was said to it with the answers, as official papers."""

import re
from collections.abc import Mapping, Sequence
from dataclasses import replace
from datetime import datetime

from handlers.documents.paper.letterhead import Letterhead, head_of_paper, signatures
from handlers.documents.word import Column, Official, as_file, said
from handlers.documents.word_text import WordText
from handlers.i18n import Translator
from handlers.year.consultation.words import about_words, document, vote_words
from models.shared.text import fold
from models.voting.queries.consulted import Outcome
from models.year.queries.consultation import CommentState, ConsultationState
from models.year.rules.consultation import PARAGRAPH, Article, Verdict, numbered


def table_file(
    found: ConsultationState,
    votes: Mapping[int, Outcome],
    head: Letterhead,
    suffix: str,
    t: Translator,
    now: datetime,
) -> bytes:
    """The comments with their answers, as a PDF or a Word file."""
    return as_file(table_paper(found, votes, head, t), suffix, t, now)


def table_paper(
    found: ConsultationState, votes: Mapping[int, Outcome], head: Letterhead, t: Translator
) -> Official:
    """*Bảng tổng hợp, tiếp thu, giải trình ý kiến góp ý*, article by article."""
    named = document(found.kind, found.year, t)
    kind = said(t("COMMENTS RECEIVED, TAKEN OVER AND ANSWERED"))
    paper = Official(said(t("Comments on the draft: %(document)s", document=named)), head.issuer)
    paper.head(head_of_paper(head, t))
    paper.title(kind, said(t("Draft: %(document)s", document=named)))
    spoke = sum(each.unit_id in found.heard for each in found.units)
    paper.say(
        said(
            t(
                "%(all)s units were asked for comments; %(spoke)s have answered, of which "
                "%(agreed)s agree to the whole draft. There are %(count)s comments.",
                all=len(found.units),
                spoke=spoke,
                agreed=len(_agreeing(found)),
                count=len(found.comments),
            )
        )
    )
    if agreeing := _agreeing(found):
        paper.say(said(t("Agreeing to the whole: %(units)s.", units=t.joined(agreeing))))
    if found.comments:
        paper.table(
            [
                Column(said(t("No.")), 1.2, centred=True),
                Column(said(t("Article, clause")), 2.2),
                Column(said(t("Who commented")), 2.9),
                Column(said(t("Comment")), 4.9),
                Column(said(t("Taken over, explained")), 4.8),
            ],
            [
                [
                    str(number),
                    said(about_words(each, found, t)),
                    _who(each, t),
                    _what(each, t),
                    _answer(each, votes.get(each.comment_id), t),
                ]
                for number, each in enumerate(found.in_order, start=1)
            ],
        )
    paper.signatures(signatures(head, t))
    return paper


def _agreeing(found: ConsultationState) -> list[str]:
    """Units that agree to the newest draft and have no comment of their own on it."""
    number = found.draft.number
    own = {each.unit_id for each in found.comments if each.draft == number}
    return [each.name for each in found.units if each.unit_id in found.agreed - own]


def _who(each: CommentState, t: Translator) -> str:
    if not each.seconds:
        return each.name
    seconds = said(t("Seconded by: %(units)s", units=t.joined(name for _, name in each.seconds)))
    return f"{each.name}\n{seconds}"


def _what(each: CommentState, t: Translator) -> str:
    return said(t("To read: “%(said)s”", said=each.said)) if each.proposes else each.said


def _answer(each: CommentState, outcome: Outcome | None, t: Translator) -> str:
    if each.verdict is None:
        return ""
    words = {
        Verdict.ACCEPTED: t("Taken over."),
        Verdict.PARTLY: t("Partly taken over."),
        Verdict.DECLINED: t("Not taken over."),
        Verdict.VOTE: t("Put to the vote."),
    }[each.verdict]
    return " ".join(filter(None, (said(words), said(vote_words(outcome, t)), each.why)))


def draft_file(
    found: ConsultationState, head: Letterhead, suffix: str, t: Translator, now: datetime
) -> bytes:
    """The newest draft as a PDF or a Word file."""
    return as_file(draft_paper(found, head, t), suffix, t, now)


def _titled(found: ConsultationState, t: Translator) -> tuple[str, str, Sequence[Article]]:
    """Title, subject, and the articles: a text that begins with its own title gives it."""
    articles = found.draft.articles
    first, *others = articles[0].text.split("\n") if articles else [""]
    if first.isupper() and articles[0].label in ("", f"{PARAGRAPH} 1"):
        named = bool(others) and fold(others[0]).split()[:2] != ["can", "cu"]
        subject = others.pop(0) if named else said(t("Year %(year)s", year=found.year))
        opening = replace(articles[0], text="\n".join(others))
        return first, subject, (opening, *articles[1:])
    return *_usual_title(found, t), articles


def _usual_title(found: ConsultationState, t: Translator) -> tuple[str, str]:
    return said(found.kind.said(t)).upper(), said(t("Year %(year)s", year=found.year))


def remove_our_title(found: ConsultationState, text: WordText, t: Translator) -> WordText:
    """Leave out what `draft_paper` adds: the file may be our own paper, changed and sent back."""
    top, rest = text.lines[:2], text.lines[2:]
    bare = [_DRAFTED.sub("", each) for each in top]
    if tuple(bare) == _usual_title(found, t):
        return replace(text, lines=rest, left_out=text.left_out + top)
    marks = [mark.strip() for each in top for mark in _DRAFTED.findall(each)]
    return replace(text, lines=bare + rest, left_out=text.left_out + marks)


_DRAFTED = re.compile(r" \((?:Dự thảo|Draft) \d+\)$")


def draft_paper(found: ConsultationState, head: Letterhead, t: Translator) -> Official:
    """Its articles as they stand; that it is a draft, until the comments have been answered."""
    kind, subject, articles = _titled(found, t)
    if found.ended_at is None:
        drafted = t("Draft %(number)s", number=found.draft.number)
        subject = f"{subject} ({said(drafted)})"
    paper = Official(said(document(found.kind, found.year, t)), head.issuer)
    paper.head(head_of_paper(head, t))
    paper.title(kind, subject)
    for each in articles:
        for row in filter(None, each.above.split("\n")):
            paper.heading(row)
        first, _, rest = numbered(each).partition("\n")
        if each.label and rest:
            paper.point(first, sticky=True)
        elif first:
            paper.say(first)
        for row in filter(None, rest.split("\n")):
            paper.say(row)
    paper.signatures(signatures(head, t))
    return paper
