"""How the head writes a draft and puts it up."""

from collections.abc import Sequence
from datetime import datetime

from markupsafe import Markup

from handlers.i18n import Translator
from handlers.layout import Layout
from handlers.paging import paged
from handlers.route import pack
from handlers.screen import Button, Rows, Screen, blocks, button, compose, lines, split_into_rows
from handlers.words import bold, deadline, small
from handlers.year.consultation.commenting_view import FIRST_WORDS, SHOWN
from handlers.year.consultation.words import (
    article_line,
    called,
    document,
    leaves,
    short,
    title,
    topic,
    warn_unapplied,
)
from models.year.queries.consultation import (
    CommentState,
    ConsultationState,
    ConsultedTable,
    DraftState,
)
from models.year.rules.consultation import Article, DraftKind, Piece, Verdict

TAKEN = 2
"""Proposals that were taken over and are offered as an article's new text."""


def kinds(cluster_id: int, name: str, year: int, other: int, t: Translator) -> Screen:
    """Which document is drafted, for which year."""
    text = blocks(
        lines(bold(t("✏️ New draft for %(year)s", year=year)), Markup("{}").format(name)),
        small(t("It begins with the text of the year before, if there is one.")),
        bold(t("Which document is it?")),
    )
    offered = [
        button(each.said(t), "consult.begin", cluster_id, year, each.value) for each in DraftKind
    ]
    rows = (
        *split_into_rows(offered, 2),
        (button(t("🗓 For %(year)s", year=other), "consult.new", cluster_id, other),),
        (button(t("◀️ All drafts"), "consult.list", cluster_id),),
    )
    return Screen(text, rows, route=pack("consult.new", cluster_id, year))


def _back(found: ConsultationState, t: Translator) -> tuple[Button, ...]:
    """To what the units have; before the first draft, to the list."""
    if found.drafts:
        words = t("◀️ Draft %(number)s", number=found.draft.number)
        return (button(words, "consult.show", found.consultation_id),)
    return (button(t("◀️ All drafts"), "consult.list", found.cluster_id),)


def _title(found: ConsultationState, draft: DraftState, t: Translator) -> Markup:
    """What is being written: not to be taken for what the units have."""
    return lines(bold(_name_writing(found, draft, t)), Markup("{}").format(found.cluster_name))


def _name_writing(state: ConsultationState, draft: DraftState, t: Translator) -> Markup:
    name = document(state.kind, state.year, t)
    return t("✏️ Being written: %(document)s, draft %(number)s", document=name, number=draft.number)


def write(found: ConsultationState, draft: DraftState, page: int, t: Translator) -> Screen:
    """The text so far; what is typed is added at its end."""
    if found.followed_table:
        return _render_table_draft(found, found.followed_table, draft, page, t)
    number = found.consultation_id
    here = paged(draft.articles, page, SHOWN, "consult.write", number)
    text = blocks(
        _title(found, draft, t),
        lines(*(_row(found, each, t) for each in here.rows)),
        warn_unapplied(found, t),
        draft.file_name and t("📎 The whole as a file: %(name)s", name=draft.file_name),
        small(
            t(
                "“Điều 1.”, “1.” or “a)” begins an article, else each paragraph does. A long text "
                "may come in several messages."
            )
        ),
        bold(
            t("Press an article to change it, or type what is to be added.")
            if draft.articles
            else t("Please paste the text, or send it as a Word file.")
        ),
    )
    edits = [
        button(Markup("✏️ {}").format(short(each, t)), "consult.edit", number, each.key)
        for each in here.rows
    ]
    rows: list[tuple[Button, ...]] = [*split_into_rows(edits, 3), *here.turning]
    if draft.articles or draft.sha256:
        rows.append(
            (
                button(t("🔄 Another text"), "consult.replace", number),
                button(t("▶️ Continue"), "consult.sending", number, style="primary"),
            )
        )
    return Screen(
        text,
        (*rows, _back(found, t)),
        route=here.route,
        topic=topic(number),
        asks=pack("consult.more", number),
        expects="text",
        takes=pack("consult.enclose", number),
    )


def _render_table_draft(
    state: ConsultationState, table: ConsultedTable, draft: DraftState, page: int, t: Translator
) -> Screen:
    """List the rows that the units will get; they are changed in the table itself."""
    consultation_id = state.consultation_id
    here = paged(draft.articles, page, SHOWN, "consult.write", consultation_id)
    layout = Layout(
        _name_writing(state, draft, t),
        context=state.cluster_name,
        body=blocks(
            lines(*(_row(state, article, t) for article in here.rows)),
            warn_unapplied(state, t),
            draft.file_name and t("📎 The whole as a file: %(name)s", name=draft.file_name),
        ),
        footnote=t("These are the rows of the criteria table for %(year)s.", year=state.year),
    )
    rows = (
        (button(t("▶️ Continue"), "consult.sending", consultation_id, style="primary"),),
        (button(t("✏️ Edit the rows"), "outline.show", table.set_id),),
        *here.turning,
        _back(state, t),
    )
    takes = pack("consult.enclose", consultation_id)
    return compose(layout, rows, route=here.route, topic=topic(consultation_id), takes=takes)


def _row(found: ConsultationState, each: Article, t: Translator) -> Markup:
    before = found.draft.article(each.key) if found.drafts else each
    sign = " 🆕" if before is None else "" if before.text == each.text else " ✏️"
    return article_line(each, FIRST_WORDS, t) + sign


def replacing(found: ConsultationState, draft: DraftState, t: Translator) -> Screen:
    """A whole new text."""
    number = found.consultation_id
    text = blocks(
        _title(found, draft, t),
        t("The comments stay with the articles that are still there."),
        bold(t("Please paste the whole new text, or send it as a Word file.")),
    )
    back = button(t("◀️ Leave it as it is"), "consult.write", number)
    return Screen(
        text,
        ((back,),),
        route=pack("consult.replace", number),
        topic=topic(number),
        asks=pack("consult.replaced", number),
        expects="text",
        takes=pack("consult.reread", number),
    )


def edit(
    found: ConsultationState, draft: DraftState, article: Article, page: int, t: Translator
) -> Screen:
    """An article: all its text, and what the units proposed for it."""
    number, key = found.consultation_id, article.key
    here = paged(leaves([Piece("", article.text)]), page, 1, "consult.edit", number, key)
    text = blocks(
        _title(found, draft, t),
        lines(bold(called(article, t)), *here.rows),
        bold(t("Please type what is to stand there instead.")),
    )
    said = found.about(key)
    proposed = [
        each
        for each in said
        if each.proposes
        and each.verdict in (Verdict.ACCEPTED, Verdict.PARTLY, Verdict.VOTE)
        and each.said != article.text
    ]
    seen = button(t("💬 Comments (%(count)s)", count=len(said)), "consult.comments", number, key)
    drop = button(t("🗑 Leave it out"), "consult.drop", number, draft.version, key)
    rows = (
        *here.turning,
        *_proposals(proposed[-TAKEN:], draft.version, t),
        (*((seen,) * bool(said)), drop),
        (button(t("◀️ Back to the text"), "consult.write", number),),
    )
    return Screen(
        text,
        rows,
        route=here.route,
        topic=topic(number),
        asks=pack("consult.edited", number, draft.version, key),
        expects="text",
    )


def _proposals(found: Sequence[CommentState], version: int, t: Translator) -> Rows:
    return tuple(
        (
            button(
                t("📥 Put in the words of %(unit)s", unit=each.short_name),
                "consult.take",
                each.comment_id,
                version,
                style="primary",
            ),
        )
        for each in found
    )


def ask_date(found: ConsultationState, offers: Sequence[datetime], t: Translator) -> Screen:
    """Until when the units comment."""
    number = found.consultation_id
    text = bold(t("Until when may the units comment? Press a day, or type it: 15/03."))
    days = [button(t.day(day), "consult.sending", number, day) for day in offers]
    back = button(t("◀️ Back to the text"), "consult.write", number)
    return Screen(
        text,
        (*split_into_rows(days, 2), (back,)),
        route=pack("consult.date", number),
        asks=pack("consult.dated", number),
        expects="date",
    )


def ask_more_time(found: ConsultationState, offers: Sequence[datetime], t: Translator) -> Screen:
    """A later deadline for the draft that the units have."""
    number, until = found.consultation_id, found.draft.comment_by
    text = blocks(
        title(found, found.draft.number, t),
        until and t("Comments are taken until %(when)s.", when=t.moment(until)),
        bold(t("Until when may the units comment? Press a day, or type it: 15/03.")),
    )
    days = [button(t.day(day), "consult.extend", number, day) for day in offers]
    back = button(t("◀️ Back"), "consult.ending", number)
    return Screen(
        text,
        (*split_into_rows(days, 2), (back,)),
        route=pack("consult.time", number),
        asks=pack("consult.extended", number),
        expects="date",
        topic=topic(number),
    )


def sending(
    found: ConsultationState,
    draft: DraftState,
    comment_by: datetime,
    now: datetime,
    t: Translator,
    *,
    units: int,
) -> Screen:
    """Before the units get it."""
    number = found.consultation_id
    before = found.draft.articles if found.drafts else ()
    changed = [
        called(each, t)
        for each in draft.articles
        if found.drafts and (found.draft.article(each.key) or each).text != each.text
    ]
    new = [
        called(each, t)
        for each in draft.articles
        if found.drafts and found.draft.article(each.key) is None
    ]
    gone = [called(each, t) for each in before if draft.article(each.key) is None]
    waiting = len(found.unanswered)
    text = blocks(
        _title(found, draft, t),
        lines(
            t.n("%(count)s article", "%(count)s articles", len(draft.articles)),
            draft.file_name and t("📎 The whole as a file: %(name)s", name=draft.file_name),
            changed and t("Changed: %(articles)s", articles=t.joined(changed)),
            new and t("New: %(articles)s", articles=t.joined(new)),
            gone and t("Left out: %(articles)s", articles=t.joined(gone)),
        ),
        warn_unapplied(found, t),
        waiting
        and t.n(
            "⚠️ %(count)s comment on the last draft has no answer yet. It stays.",
            "⚠️ %(count)s comments on the last draft have no answer yet. They stay.",
            waiting,
        ),
        lines(
            t.n(
                "%(count)s unit is asked for comments.",
                "%(count)s units are asked for comments.",
                units,
            ),
            deadline(comment_by, now, t),
        ),
    )
    put = button(
        t("📤 Ask the units for comments"),
        "consult.put",
        number,
        draft.draft_id,
        draft.version,
        comment_by,
        *([found.followed_table.stamp] if found.followed_table else []),
        style="primary",
    )
    rows = (
        (put,),
        (button(t("🗓 Another day"), "consult.date", number),),
        (button(t("◀️ Back to the text"), "consult.write", number),),
    )
    return Screen(
        text, rows, route=pack("consult.sending", number, comment_by), topic=topic(number)
    )
