"""Screens on which the head writes a draft and sends it to the units."""

from collections.abc import Iterator, Sequence
from dataclasses import replace
from datetime import datetime

from markupsafe import Markup

from handlers.consultation.commenting_view import ARTICLES_PER_PAGE, EXCERPT_LENGTH
from handlers.consultation.words import (
    lay_out_heading,
    list_unapplied_warnings,
    make_article_entry,
    name_article,
    name_document,
    split_into_pages,
)
from handlers.toolkit.formatting import format_deadline
from handlers.toolkit.i18n import Translator
from handlers.toolkit.layout import Details, Entry, Layout, Status
from handlers.toolkit.layout_parts import collect, list_warnings, make_rows
from handlers.toolkit.navigation import back_button, make_back_row
from handlers.toolkit.paging import select_page
from handlers.toolkit.route import pack
from handlers.toolkit.screen import (
    Button,
    PageParts,
    Screen,
    button,
    compose,
    join_lines,
    split_into_rows,
)
from models.consultation.queries import CommentState, ConsultationState, ConsultedTable, DraftState
from models.consultation.rules.consultation import Article, CommentVerdict, ConsultedKind, DiffPiece
from models.shared.topic_names import make_cluster_topic

OFFERED_PROPOSALS = 2
"""Proposals, accepted or put to the vote, that are offered as an article's new text."""


def ask_document_kind(cluster_id: int, name: str, year: int, other: int, t: Translator) -> Screen:
    """Ask which document is drafted, and offer the other year."""
    layout = Layout(
        t("New draft for %(year)s", year=year),
        context=name,
        body=t("Which document is it?"),
        entries=tuple(
            Entry(kind.describe(t), to=pack("consult.begin", cluster_id, year, kind.value))
            for kind in ConsultedKind
        ),
        footnote=t("It begins with the text of the year before, if there is one."),
    )
    rows = make_rows(
        button(
            t("Draft it for %(year)s", year=other), "consult.new", cluster_id, other, role="link"
        ),
        back_button(t, "consult.list", cluster_id),
    )
    return compose(layout, rows, route=pack("consult.new", cluster_id, year))


def _make_back_row(state: ConsultationState, t: Translator) -> tuple[Button, ...]:
    """Lead back to the draft that the units have; before the first draft, to the list."""
    if state.drafts:
        label = t("◀️ Draft %(number)s", number=state.draft.number)
        return (button(label, "consult.show", state.consultation_id, role="back"),)
    return make_back_row(t, "consult.list", state.cluster_id)


def _make_text_button(state: ConsultationState, t: Translator) -> Button:
    return button(t("◀️ Back to the text"), "consult.write", state.consultation_id, role="back")


def _lay_out_writing(state: ConsultationState, draft: DraftState, t: Translator) -> Layout:
    """Lay out a heading that tells the unsent draft from the one that the units have."""
    status = Status(t("It is being written"), "waiting")
    return replace(lay_out_heading(state, draft.number, t), status=status)


def _lay_out_text(
    state: ConsultationState, draft: DraftState, articles: Sequence[Entry], t: Translator
) -> Layout:
    entries = collect(
        *list_unapplied_warnings(state, t),
        *articles,
        bool(draft.file_name) and Entry(t("The whole as a file: %(name)s", name=draft.file_name)),
    )
    return replace(_lay_out_writing(state, draft, t), entries=entries)


def render_unsent_draft(
    consultation: ConsultationState, draft: DraftState, page: int, t: Translator
) -> Screen:
    """Show the text so far; typed text is added at its end."""
    if consultation.followed_table:
        return _render_table_draft(consultation, consultation.followed_table, draft, page, t)
    consultation_id = consultation.consultation_id
    has_text = bool(draft.articles or draft.sha256)
    pager = select_page(draft.articles, page, ARTICLES_PER_PAGE, "consult.write", consultation_id)
    articles = [
        replace(
            _make_article_entry(consultation, article, t),
            to=pack("consult.edit", consultation_id, article.key),
            action=t("Edit"),
        )
        for article in pager.rows
    ]
    question = (
        t("Press an article to change it, or type what is to be added.")
        if draft.articles
        else t("Please paste the text, or send it as a Word file.")
    )
    layout = replace(
        _lay_out_text(consultation, draft, articles, t),
        question=question,
        details=Details(
            t("How the text is divided"),
            t(
                "“Điều 1.”, “1.” or “a)” begins an article, else each paragraph does. A long text"
                " may come in several messages."
            ),
        ),
        placeholder=t("Text of the draft"),
    )
    rows = make_rows(
        *pager.turning,
        has_text and button(t("▶️ Continue"), "consult.sending", consultation_id, style="primary"),
        has_text
        and button(t("Replace the whole text"), "consult.replace", consultation_id, role="link"),
        _make_back_row(consultation, t),
    )
    return compose(
        layout,
        rows,
        route=pager.route,
        topic=make_cluster_topic(consultation.cluster_id),
        asks=pack("consult.more", consultation_id),
        takes=pack("consult.enclose", consultation_id),
        page=PageParts(expects="text"),
    )


def _render_table_draft(
    state: ConsultationState, table: ConsultedTable, draft: DraftState, page: int, t: Translator
) -> Screen:
    """List the rows that the units will get; they are changed in the table itself."""
    consultation_id = state.consultation_id
    pager = select_page(draft.articles, page, ARTICLES_PER_PAGE, "consult.write", consultation_id)
    layout = replace(
        _lay_out_text(state, draft, [_make_article_entry(state, row, t) for row in pager.rows], t),
        footnote=t("These are the rows of the criteria table for %(year)s.", year=state.year),
    )
    rows = make_rows(
        button(t("▶️ Continue"), "consult.sending", consultation_id, style="primary"),
        *pager.turning,
        button(t("Edit the rows"), "outline.show", table.set_id, role="link"),
        _make_back_row(state, t),
    )
    takes = pack("consult.enclose", consultation_id)
    return compose(layout, rows, route=pager.route, takes=takes)


def _make_article_entry(state: ConsultationState, article: Article, t: Translator) -> Entry:
    before = state.draft.find_article(article.key) if state.drafts else article
    return make_article_entry(article, before, EXCERPT_LENGTH, t)


def ask_new_text(consultation: ConsultationState, draft: DraftState, t: Translator) -> Screen:
    """Ask for a text that replaces the whole draft."""
    consultation_id = consultation.consultation_id
    layout = replace(
        _lay_out_writing(consultation, draft, t),
        question=t("Please paste the whole new text, or send it as a Word file."),
        footnote=t("The comments stay with the articles that are still there."),
        placeholder=t("Text of the draft"),
    )
    back = button(t("◀️ Leave it as it is"), "consult.write", consultation_id, role="back")
    return compose(
        layout,
        ((back,),),
        route=pack("consult.replace", consultation_id),
        asks=pack("consult.replaced", consultation_id),
        takes=pack("consult.reread", consultation_id),
        page=PageParts(expects="text"),
    )


def ask_article_text(
    consultation: ConsultationState, draft: DraftState, article: Article, page: int, t: Translator
) -> Screen:
    """Ask for an article's new text, showing its present one and offering the units' proposals."""
    consultation_id = consultation.consultation_id
    key = article.key
    pager = select_page(
        split_into_pages([DiffPiece("", article.text)]),
        page,
        1,
        "consult.edit",
        consultation_id,
        key,
    )
    heading = _lay_out_writing(consultation, draft, t)
    layout = replace(
        heading,
        title=name_article(article, t),
        context=heading.title,
        body=join_lines(*pager.rows),
        question=t("Please type what is to stand there instead."),
        placeholder=t("The new wording"),
    )
    comments = consultation.list_comments_on(key)
    proposed = [
        comment
        for comment in comments
        if comment.proposes
        and comment.verdict in (CommentVerdict.ACCEPTED, CommentVerdict.PARTLY, CommentVerdict.VOTE)
        and comment.said != article.text
    ]
    rows = make_rows(
        *pager.turning,
        *(_offer_proposal(comment, draft.version, t) for comment in proposed[-OFFERED_PROPOSALS:]),
        collect(
            bool(comments)
            and button(
                t("All comments (%(count)s)", count=len(comments)),
                "consult.comments",
                consultation_id,
                key,
                role="link",
            ),
            button(
                t("Remove this content"),
                "consult.drop",
                consultation_id,
                draft.version,
                key,
                role="link",
            ),
        ),
        _make_text_button(consultation, t),
    )
    return compose(
        layout,
        rows,
        route=pager.route,
        asks=pack("consult.edited", consultation_id, draft.version, key),
        page=PageParts(expects="text"),
    )


def _offer_proposal(proposal: CommentState, version: int, t: Translator) -> Button:
    label = t("📥 Put in the words of %(unit)s", unit=proposal.short_name)
    return button(label, "consult.take", proposal.comment_id, version, style="primary")


def ask_comment_deadline(
    consultation: ConsultationState, offers: Sequence[datetime], t: Translator
) -> Screen:
    """Ask for the deadline for comments."""
    consultation_id = consultation.consultation_id
    layout = Layout(
        name_document(consultation.kind, consultation.year, t),
        question=t("Until when may the units comment? Press a day, or type it: 15/03."),
        placeholder="15/03",
    )
    days = [
        button(t.day(day), "consult.sending", consultation_id, day, role="choice") for day in offers
    ]
    return compose(
        layout,
        make_rows(*split_into_rows(days, 2), _make_text_button(consultation, t)),
        route=pack("consult.date", consultation_id),
        asks=pack("consult.dated", consultation_id),
        page=PageParts(expects="date"),
    )


def ask_more_time(
    consultation: ConsultationState, offers: Sequence[datetime], t: Translator
) -> Screen:
    """Ask for a later deadline for the draft that the units have."""
    consultation_id = consultation.consultation_id
    until = consultation.draft.comment_by
    layout = replace(
        lay_out_heading(consultation, consultation.draft.number, t),
        body=t("Comments are taken until %(when)s.", when=t.moment(until)) if until else "",
        question=t("Until when may the units comment? Press a day, or type it: 15/03."),
        placeholder="15/03",
    )
    days = [
        button(t.day(day), "consult.extend", consultation_id, day, role="choice") for day in offers
    ]
    return compose(
        layout,
        make_rows(*split_into_rows(days, 2), back_button(t, "consult.ending", consultation_id)),
        route=pack("consult.time", consultation_id),
        asks=pack("consult.extended", consultation_id),
        page=PageParts(expects="date"),
    )


def confirm_sending(
    consultation: ConsultationState,
    draft: DraftState,
    comment_by: datetime,
    now: datetime,
    t: Translator,
    *,
    units: int,
) -> Screen:
    """Ask before the draft goes to the units, listing what has changed in it."""
    consultation_id = consultation.consultation_id
    waiting = len(consultation.unanswered)
    layout = _lay_out_text(
        consultation, draft, list(map(Entry, _describe_changes(consultation, draft, t))), t
    )
    unanswered = t.n(
        "%(count)s comment on the last draft has no answer yet. It stays.",
        "%(count)s comments on the last draft have no answer yet. They stay.",
        waiting,
    )
    layout = replace(
        layout,
        due=format_deadline(comment_by, now, t),
        entries=(
            *layout.entries,
            *list_warnings(
                [unanswered] if waiting else [],
                t("Answer them"),
                pack("consult.waiting", consultation_id),
            ),
        ),
        question=t.n(
            "%(count)s unit is asked for comments.",
            "%(count)s units are asked for comments.",
            units,
        ),
    )
    stamp = [consultation.followed_table.stamp] if consultation.followed_table else []
    rows = make_rows(
        button(
            t("📤 Ask the units for comments"),
            "consult.put",
            consultation_id,
            draft.draft_id,
            draft.version,
            comment_by,
            *stamp,
            style="primary",
        ),
        button(t("Another deadline for comments"), "consult.date", consultation_id, role="link"),
        _make_text_button(consultation, t),
    )
    return compose(layout, rows, route=pack("consult.sending", consultation_id, comment_by))


def _describe_changes(
    state: ConsultationState, draft: DraftState, t: Translator
) -> Iterator[Markup]:
    """Yield how many articles there are, and which differ from the draft that the units have."""
    yield t.n("%(count)s article", "%(count)s articles", len(draft.articles))
    if not state.drafts:
        return
    old = {article.key: article for article in state.draft.articles}
    if changed := [
        name_article(article, t)
        for article in draft.articles
        if old.get(article.key, article).text != article.text
    ]:
        yield t("Changed: %(articles)s", articles=t.joined(changed))
    if new := [name_article(article, t) for article in draft.articles if article.key not in old]:
        yield t("New: %(articles)s", articles=t.joined(new))
    if removed := [
        name_article(article, t) for key, article in old.items() if not draft.find_article(key)
    ]:
        yield t("Left out: %(articles)s", articles=t.joined(removed))
