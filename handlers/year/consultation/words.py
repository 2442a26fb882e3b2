"""Drafts and comments, said one way on all their screens and papers."""

import re
from collections.abc import Iterable, Iterator, Sequence
from itertools import groupby

from markupsafe import Markup

from handlers.i18n import Translator
from handlers.screen import lines, to_plain_text
from handlers.words import bold
from models.voting.queries.consulted import Outcome
from models.year.queries.consultation import CommentState, ConsultationState
from models.year.rules.consultation import WHOLE, Article, DraftKind, Piece, Verdict

LEAF = 1800
"""Characters of a long text on one card."""
SIGNS = {"": Markup("{}"), "-": Markup("<s>{}</s>"), "+": Markup("<u>{}</u>")}


def topic(consultation_id: int) -> str:
    """What the cards about a consultation are about."""
    return f"consultation:{consultation_id}"


def document(kind: DraftKind, year: int, t: Translator) -> Markup:
    """The document that is drafted."""
    return t("%(document)s of %(year)s", document=kind.said(t), year=year)


def title(found: ConsultationState, number: int, t: Translator) -> Markup:
    """What a card is about: the document, which draft, whose."""
    named = document(found.kind, found.year, t)
    return lines(
        bold(t("💬 %(document)s, draft %(number)s", document=named, number=number)),
        Markup("{}").format(found.cluster_name),
    )


def called(each: Article | None, t: Translator) -> Markup:
    """An article as people call it; none is the whole draft."""
    if each is None:
        return t("The whole draft")
    return Markup("{}").format(each.label) if each.label else t("Opening part")


def short(each: Article, t: Translator) -> Markup:
    """The same on one of three buttons side by side: “Tiêu chí I.2.1” is “I.2.1”."""
    number = each.label.removeprefix("Tiêu chí ")
    return Markup("{}").format(number) if number else called(each, t)


def article_line(each: Article, at_most: int, t: Translator) -> Markup:
    """An article and its first words."""
    words = to_plain_text(each.text.partition("\n")[0], at_most)
    return Markup("{}. {}").format(bold(called(each, t)), words)


def leaves(text: Iterable[Piece], at_most: int = LEAF) -> list[Markup]:
    """A long text, with its changes marked, as what stands on one card after the other."""
    found: list[list[Piece]] = [[]]
    length = 0
    for sign, words in text:
        for word in re.findall(r"\S+\s*|\s+", words):
            if length + len(word) > at_most and found[-1]:
                found.append([])
                length = 0
            found[-1].append(Piece(sign, word))
            length += len(word)
    return [Markup("").join(_marked(each)) for each in found]


def _marked(words: Sequence[Piece]) -> Iterator[Markup]:
    """Tags do not cross the ends of lines, nor hold the spaces around what they mark."""
    before = Piece("", " ")
    for sign, same in groupby(words, key=lambda each: each.sign):
        run = list(same)
        if before.sign == "-" and not before.words[-1:].isspace():
            yield Markup(" ")  # what stands in its place is not to run into it
        before = run[-1]
        for line in "".join(each.words for each in run).splitlines(keepends=True):
            said = line.rstrip()
            yield SIGNS[sign].format(said) if said else Markup("")
            yield Markup("{}").format(line[len(said) :])


def verdict_words(verdict: Verdict | None, t: Translator) -> Markup:
    """What became of a comment."""
    if verdict is None:
        return t("⏳ Not answered yet")
    return {
        Verdict.ACCEPTED: t("✅ Taken over"),
        Verdict.PARTLY: t("☑️ Partly taken over"),
        Verdict.DECLINED: t("❌ Not taken over"),
        Verdict.VOTE: t("🗳 Put to the vote"),
    }[verdict]


def vote_words(outcome: Outcome | None, t: Translator) -> Markup:
    """What came of a vote on a comment."""
    if outcome is None:
        return Markup("")
    return {
        Outcome.COMING: t("The units have not voted on it yet."),
        Outcome.OPEN: t("The units are voting on it."),
        Outcome.PASSED: t("The units have adopted it."),
        Outcome.REJECTED: t("The units have not adopted it."),
        Outcome.VOID: t("The vote decided nothing."),
    }[outcome]


def is_taken(each: CommentState, outcome: Outcome | None) -> bool:
    """Whether a comment is taken over: by the head, all or part of it, or by a vote."""
    return each.verdict in (Verdict.ACCEPTED, Verdict.PARTLY) or outcome is Outcome.PASSED


def choose_change_route(state: ConsultationState) -> str:
    """Return the route that changes an article: in the criteria table, or in the next draft."""
    return "consult.wording" if state.followed_table else "consult.change"


def is_in_table(state: ConsultationState, comment: CommentState) -> bool:
    """Whether a row of the criteria table reads as the comment proposes."""
    row = state.find_row(comment.article)
    return row is not None and row.wording == state.read_proposal(comment)


def about_words(each: CommentState, found: ConsultationState, t: Translator) -> Markup:
    """The article that a comment is about, as it is called now, or was last."""
    if each.article == WHOLE:
        return called(None, t)
    article, _ = found.article(each.article)
    return called(article, t)


def warn_unapplied(found: ConsultationState, t: Translator) -> Markup:
    """Name the articles that have not been changed although a comment on them was accepted."""
    names = list(dict.fromkeys(about_words(each, found, t) for each in found.unapplied))
    if not names:
        return Markup()
    return t("⚠️ Accepted, but the text is not changed yet: %(articles)s.", articles=t.joined(names))
