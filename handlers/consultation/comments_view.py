"""Screens of comments on a draft: their list, one comment, and one that is not sent yet."""

from collections.abc import Sequence
from dataclasses import replace
from datetime import datetime
from typing import NamedTuple

from markupsafe import Markup

from handlers.consultation.commenting_view import EXCERPT_LENGTH, ConsultationReader
from handlers.consultation.words import (
    PAGE_LENGTH,
    find_verdict_status,
    format_article_line,
    is_in_table,
    lay_out_heading,
    lay_out_part,
    name_article,
    name_commented_article,
    split_into_pages,
)
from handlers.toolkit.formatting import bold, quote
from handlers.toolkit.forms_view import fact
from handlers.toolkit.i18n import Translator
from handlers.toolkit.layout import Entry
from handlers.toolkit.layout_parts import collect, join_parts, list_warnings, make_rows
from handlers.toolkit.navigation import make_back_row
from handlers.toolkit.paging import select_page
from handlers.toolkit.route import pack
from handlers.toolkit.screen import (
    Button,
    Rows,
    Screen,
    button,
    compose,
    join_lines,
    join_paragraphs,
    to_plain_text,
)
from models.consultation.queries import CommentState, ConsultationState
from models.consultation.rules.consultation import WHOLE, Article, CommentVerdict, DiffPiece

COMMENTS_PER_PAGE = 5


def render_comments(
    consultation: ConsultationState, key: int | None, page: int, t: Translator
) -> Screen:
    """List the comments on an article (0: on the draft as a whole), or all if `key` is None."""
    consultation_id = consultation.consultation_id
    comments = consultation.in_order if key is None else consultation.list_comments_on(key)
    pager = select_page(
        comments,
        page,
        COMMENTS_PER_PAGE,
        "consult.comments",
        consultation_id,
        "all" if key is None else key,
    )
    title = (
        t("All comments") if key is None else name_article(consultation.locate_article(key)[0], t)
    )
    layout = replace(
        lay_out_part(consultation, consultation.draft.number, title, t),
        body="" if comments else t("Nobody has commented yet."),
        entries=tuple(
            _make_comment_entry(position, comment, consultation, t)
            for position, comment in enumerate(pager.rows, pager.first)
        ),
    )
    rows = (*pager.turning, make_back_row(t, "consult.show", consultation.consultation_id))
    return compose(layout, rows, route=pager.route)


def _make_comment_entry(
    position: int, comment: CommentState, state: ConsultationState, t: Translator
) -> Entry:
    excerpt = to_plain_text(" ".join(comment.said.split()), EXCERPT_LENGTH * 2)
    seconds = t.n("%(count)s unit seconds it", "%(count)s units second it", len(comment.seconds))
    return Entry(
        Markup("{}. {} · {}").format(
            position, name_commented_article(comment, state, t), comment.short_name
        ),
        status=find_verdict_status(comment.verdict, t),
        note=join_parts(f"“{excerpt}”", bool(comment.seconds) and seconds),
        to=pack("consult.comment", comment.comment_id),
    )


def render_comment(
    consultation: ConsultationState,
    comment: CommentState,
    page: int,
    acts: Sequence[tuple[Button, ...]],
    t: Translator,
    *,
    voted: Markup | str = "",
) -> Screen:
    """Show a comment, who seconds it, and its answer. `acts` are the reader's buttons."""
    consultation_id = consultation.consultation_id
    article = name_commented_article(comment, consultation, t)
    pager = select_page(
        split_into_pages([DiffPiece("", comment.said)]),
        page,
        1,
        "consult.comment",
        comment.comment_id,
    )
    row = consultation.find_row(comment.article)
    kind = t("proposes to write:") if comment.proposes else t("says:")
    warnings = collect(
        _describe_later_change(consultation, comment, t),
        comment in consultation.unapplied and t("The draft has not been changed accordingly yet."),
        comment.verdict is CommentVerdict.DECLINED
        and is_in_table(consultation, comment)
        and t("The draft table still has this wording."),
    )
    layout = replace(
        lay_out_part(consultation, comment.draft, article, t),
        status=find_verdict_status(comment.verdict, t),
        body=join_paragraphs(
            row and to_plain_text(row.wording, EXCERPT_LENGTH * 4),
            join_lines(Markup("{} {}").format(bold(comment.name), kind), quote(pager.rows[0])),
        ),
        entries=collect(
            bool(comment.seconds)
            and Entry(
                t("Seconded by: %(units)s", units=t.joined(name for _, name in comment.seconds))
            ),
            bool(voted) and Entry(voted),
            bool(comment.why) and fact(t("The head's explanation"), comment.why),
            *list_warnings(warnings),
        ),
    )
    links = collect(
        comment.article != WHOLE
        and button(
            t("See %(article)s", article=article),
            "consult.read",
            consultation_id,
            comment.article,
            role="link",
        ),
        button(t("All comments"), "consult.comments", consultation_id, role="link"),
    )
    rows = (*pager.turning, *acts, links, make_back_row(t, "consult.show", consultation_id))
    return compose(layout, rows, route=pager.route)


def _describe_later_change(
    state: ConsultationState, comment: CommentState, t: Translator
) -> Markup:
    """Say if the article has been changed or removed since it was commented on."""
    if comment.article == WHOLE:
        return Markup("")
    now = state.draft.find_article(comment.article)
    if now is None:
        return t("This article is not in draft %(number)s.", number=state.draft.number)
    commented_draft = next(draft for draft in state.drafts if draft.number == comment.draft)
    then = commented_draft.find_article(comment.article)
    if then is None or then.text == now.text:
        return Markup("")
    return t("It has been changed since, in draft %(number)s.", number=state.draft.number)


def make_vote_row(comment: CommentState, t: Translator) -> tuple[Button, ...]:
    """Make the row with the button to the open vote on a comment."""
    return (button(t("🗳 To the vote"), "ballot.show", comment.motion_id, style="primary"),)


def list_unit_actions(
    consultation: ConsultationState,
    comment: CommentState,
    reader: ConsultationReader,
    t: Translator,
    *,
    mine: bool,
) -> Rows:
    """Offer to withdraw one's own unanswered comment, or to second another's until the end."""
    if mine:
        label = t("Take it back and change it")
        withdraw = button(label, "consult.withdraw", comment.comment_id, role="link")
        return ((withdraw,),) if comment.verdict is None else ()
    own_units = {unit_id for unit_id, _ in reader.units}
    if not own_units or consultation.ended_at is not None:
        return ()
    second = ("consult.second", comment.comment_id)
    if own_units & {unit_id for unit_id, _ in comment.seconds}:
        return make_rows(button(t("Second it no more"), *second, 0, role="link"))
    return make_rows(button(t("👍 Second it"), *second, 1, style="primary"))


class Typed(NamedTuple):
    """A comment that is typed but not sent yet; `number` is that of the draft that was read."""

    said: str
    stamp: str
    number: int


def confirm_comment(
    consultation: ConsultationState, key: int, typed: Typed, now: datetime, t: Translator
) -> Screen:
    """Show the typed comment for confirmation, beside the article's present text."""
    consultation_id = consultation.consultation_id
    (article, draft) = consultation.locate_article(key)
    is_removed = draft != consultation.draft
    is_open = consultation.takes_comments(now)
    name = name_article(article, t)
    is_same = typed.number == consultation.draft.number
    args = (consultation_id, consultation.draft.number, WHOLE if is_removed else key)
    warnings = collect(
        is_removed and t("%(article)s is no longer in this draft.", article=name),
        not is_same
        and not is_removed
        and t("This draft has come since the comment was typed; the article above is its text."),
        not is_open and t("Comments are no longer taken. What was typed stands here to be copied."),
    )
    layout = replace(
        lay_out_heading(consultation, consultation.draft.number, t),
        body=join_paragraphs(_quote_article(article, is_same, t), quote(typed.said)),
        entries=list_warnings(warnings),
        question=t("Send it? Or type it anew.") if is_open else "",
    )
    send = t("💬 Send it as a comment on the whole") if is_removed else t("💬 Send the comment")
    propose = t("Send it as the new text of %(article)s", article=name)
    rows = make_rows(
        is_open and button(send, "consult.send", *args, 0, typed.stamp, style="primary"),
        is_open
        and article is not None
        and not is_removed
        and button(propose, "consult.send", *args, 1, typed.stamp, role="link"),
        make_back_row(t, "consult.show", consultation.consultation_id),
    )
    return compose(
        layout,
        rows,
        route=pack("consult.typing", consultation_id, key),
        asks=pack("consult.typed", consultation_id, key) if is_open else "",
        kept={"comment": list(typed)},
    )


def _quote_article(article: Article | None, same: bool, t: Translator) -> Markup:
    """Quote the article's first words; as much as fits if it may have changed since typing."""
    if article is None:
        return bold(name_article(None, t))
    if same:
        return format_article_line(article, EXCERPT_LENGTH * 2, t)
    return join_lines(
        bold(name_article(article, t)),
        split_into_pages([DiffPiece("", article.text)], PAGE_LENGTH // 2)[0],
    )
