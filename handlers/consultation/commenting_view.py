"""Screens of drafts as the units read them: the list, a draft, its articles and papers."""

from collections.abc import Sequence
from dataclasses import dataclass, replace
from datetime import datetime

from markupsafe import Markup

from handlers.consultation.words import (
    choose_change_route,
    find_verdict_status,
    lay_out_heading,
    lay_out_part,
    make_article_entry,
    name_article,
    name_document,
    split_into_pages,
)
from handlers.toolkit.formatting import format_deadline
from handlers.toolkit.i18n import Translator
from handlers.toolkit.layout import Entry, Layout, ProgressBar, Status
from handlers.toolkit.layout_parts import collect, count_units, list_warnings, make_rows
from handlers.toolkit.navigation import home_button, make_back_row
from handlers.toolkit.paging import list_neighbour_buttons, select_page
from handlers.toolkit.route import pack
from handlers.toolkit.screen import Button, Screen, button, compose, join_lines, to_plain_text
from models.consultation.queries import ConsultationState, ListedConsultation
from models.consultation.rules.consultation import (
    WHOLE,
    Article,
    CommentVerdict,
    DiffPiece,
    diff_words,
)
from models.shared.topic_names import make_cluster_topic

ARTICLES_PER_PAGE = 6
"""Articles on one page of a draft, each with a button."""
DRAFTS_PER_PAGE = 6
EXCERPT_LENGTH = 70


@dataclass(frozen=True, slots=True)
class ConsultationReader:
    """The reader's role, which decides their buttons. `units` holds (id, short name) pairs."""

    units: Sequence[tuple[int, str]]
    runs: bool
    """They are the head: they write the draft and answer the comments."""


# -- the list ---------------------------------------------------------------------------------


def render_list(
    cluster_id: int,
    name: str,
    rows: Sequence[ListedConsultation],
    page: int,
    t: Translator,
    *,
    runs: bool,
) -> Screen:
    """List the cluster's drafts, the newest first."""
    pager = select_page(rows, page, DRAFTS_PER_PAGE, "consult.list", cluster_id)
    layout = Layout(
        t("Comments on drafts"),
        context=name,
        body="" if rows else t("No draft has been put up yet."),
        entries=tuple(_make_list_entry(listed, t) for listed in pager.rows),
    )
    new = button(t("✏️ New draft"), "consult.new", cluster_id, style="primary")
    buttons = make_rows(runs and new, *pager.turning, home_button(t))
    return compose(layout, buttons, route=pager.route, topic=make_cluster_topic(cluster_id))


def _make_list_entry(listed: ListedConsultation, t: Translator) -> Entry:
    route = "consult.show" if listed.number else "consult.write"  # not sent yet
    entry = Entry(
        name_document(listed.kind, listed.year, t), to=pack(route, listed.consultation_id)
    )
    if listed.ended_at is not None:
        return replace(entry, status=Status(t("It has ended")))
    if listed.comment_by is None:
        return replace(entry, status=Status(t("It is being written"), "waiting"))
    return replace(
        entry,
        note=t(
            "draft %(number)s, comments until %(when)s",
            number=listed.number,
            when=t.moment(listed.comment_by),
        ),
    )


# -- a draft ----------------------------------------------------------------------------------


def render_draft(
    consultation: ConsultationState,
    reader: ConsultationReader,
    page: int,
    now: datetime,
    t: Translator,
) -> Screen:
    """Show the newest draft: its articles, their changes, and how many units have responded."""
    consultation_id = consultation.consultation_id
    draft = consultation.draft
    pager = select_page(draft.articles, page, ARTICLES_PER_PAGE, "consult.show", consultation_id)
    asks = consultation.takes_comments(now) and not reader.runs
    before = consultation.drafts[1].articles if len(consultation.drafts) > 1 else ()
    removed = [
        name_article(article, t) for article in before if not draft.find_article(article.key)
    ]
    question = (
        t("Press an article to read it, or type a comment: “Điều 5: …”.")
        if asks and pager.rows
        else ""
    )
    layout = replace(
        add_progress(lay_out_heading(consultation, draft.number, t), consultation, now, t),
        body=join_lines(*(describe_own_response(consultation, unit, t) for unit in reader.units)),
        entries=tuple(_make_article_entry(consultation, article, t) for article in pager.rows),
        question=question,
        footnote=join_lines(
            removed and t("No longer in it: %(articles)s", articles=t.joined(removed)),
            draft.file_name and t("The whole as a file: %(name)s", name=draft.file_name),
        ),
        placeholder=t("The unit's comment") if asks else "",
    )
    comments = t("All comments (%(count)s)", count=len(consultation.comments))
    actions = (
        _list_head_actions(consultation, now, t)
        if reader.runs
        else _list_draft_actions(consultation, reader, now, t)
    )
    rows = make_rows(
        *pager.turning,
        *actions,
        (
            button(comments, "consult.comments", consultation_id, role="link"),
            button(t("Papers of the draft"), "consult.papers", consultation_id, role="link"),
        ),
        home_button(t),
    )
    return compose(
        layout,
        rows,
        route=pager.route,
        topic=make_cluster_topic(consultation.cluster_id),
        asks=pack("consult.typed", consultation_id, WHOLE) if asks else "",
    )


def _make_article_entry(state: ConsultationState, article: Article, t: Translator) -> Entry:
    count = len(state.list_comments_on(article.key))
    before = find_earlier_article(state, article)
    return replace(
        make_article_entry(article, before, EXCERPT_LENGTH, t),
        note=t.n("%(count)s comment", "%(count)s comments", count) if count else "",
        to=pack("consult.read", state.consultation_id, article.key),
    )


def find_earlier_article(state: ConsultationState, article: Article) -> Article | None:
    """Return the article in the draft before; in a first draft, nothing counts as new."""
    return state.find_earlier_article(article.key) if len(state.drafts) > 1 else article


def add_progress(
    layout: Layout, consultation: ConsultationState, now: datetime, t: Translator
) -> Layout:
    """Add how many units have responded and until when they can, or when it ended."""
    if consultation.ended_at is not None:
        return replace(
            layout, status=Status(t("Ended at %(when)s.", when=t.moment(consultation.ended_at)))
        )
    units = len(consultation.units)
    until = consultation.draft.comment_by
    responded = units - len(consultation.silent)
    return replace(
        layout,
        due=format_deadline(until, now, t) if until else "",
        figure=count_units(responded, units, t("units have been heard")),
        progress=ProgressBar(responded, units),
    )


def _list_draft_actions(
    state: ConsultationState, reader: ConsultationReader, now: datetime, t: Translator
) -> tuple[Button, ...]:
    if not state.takes_comments(now):
        return ()
    args = (state.consultation_id, state.draft.number)
    own_units = {unit_id for unit_id, _ in reader.units}
    respond = (
        button(t("Agree no more"), "consult.disagree", *args, role="link")
        if own_units <= state.agreed
        else button(t("✅ Agree to all"), "consult.agree", *args, style="primary")
    )
    return collect(
        bool(own_units) and respond,
        button(t("On the whole"), "consult.read", args[0], WHOLE, role="link"),
    )


def _list_head_actions(
    state: ConsultationState, now: datetime, t: Translator
) -> tuple[Button, ...]:
    """Return the head's buttons; the main one answers comments, or else ends the consultation."""
    consultation_id = state.consultation_id
    waiting = len(state.unanswered)
    write = button(t("Next draft"), "consult.next", consultation_id, role="link")
    if state.ended_at is not None:
        if state.followed_table and state.followed_table.is_draft:
            label = t("📑 Review and adopt the table")
            set_id = state.followed_table.set_id
            return button(label, "criteria.preview", set_id, style="primary"), write
        return (write,)
    if waiting:
        label = t("⚖️ Answer comments (%(count)s)", count=waiting)
        return button(label, "consult.waiting", consultation_id, style="primary"), write
    style = "" if state.takes_comments(now) and state.silent else "primary"
    return button(t("🏁 End it"), "consult.ending", consultation_id, style=style), write


def describe_own_response(state: ConsultationState, unit: tuple[int, str], t: Translator) -> Markup:
    """Say how one of the reader's units has responded to the draft, until it ends."""
    unit_id, name = unit
    if state.ended_at is not None or all(member.unit_id != unit_id for member in state.units):
        return Markup("")
    comment_count = sum(comment.unit_id == unit_id for comment in state.comments)
    if unit_id not in state.spoke:
        return t("%(unit)s has said nothing to this draft yet.", unit=name)
    if comment_count:
        return t.n(
            "%(unit)s: %(count)s comment",
            "%(unit)s: %(count)s comments",
            comment_count,
            unit=name,
        )
    if unit_id in state.agreed:
        return t("✅ %(unit)s agrees to all of it.", unit=name)
    return t("%(unit)s seconds what others say.", unit=name)


# -- an article -------------------------------------------------------------------------------


def render_article(
    consultation: ConsultationState,
    key: int,
    page: int,
    reader: ConsultationReader,
    now: datetime,
    t: Translator,
) -> Screen:
    """Show an article with its changes marked; typed text is a comment on it."""
    consultation_id = consultation.consultation_id
    (article, draft) = consultation.locate_article(key)
    pager = select_page(
        _split_article(consultation, article), page, 1, "consult.read", consultation_id, key
    )
    count = len(consultation.list_comments_on(key))
    is_current = draft == consultation.draft
    takes = consultation.takes_comments(now) and not reader.runs and is_current
    before = find_earlier_article(consultation, article) if article and is_current else None
    warnings = (
        []
        if is_current
        else [t("This article is not in draft %(number)s.", number=consultation.draft.number)]
    )
    legend = (
        t(
            "Struck out: left out since draft %(number)s; underlined: new.",
            number=consultation.drafts[1].number,
        )
        if before and article and before.text != article.text
        else ""
    )
    layout = replace(
        lay_out_part(consultation, draft.number, name_article(article, t), t),
        body=join_lines(*pager.rows),
        entries=list_warnings(warnings),
        footnote=legend,
        question=_format_question(article, t) if takes else "",
        placeholder=t("The unit's comment") if takes else "",
    )
    may_change = reader.runs and consultation.ended_at is None and article is not None
    rows = make_rows(
        *pager.turning,
        bool(count)
        and button(
            t("What was said about it (%(count)s)", count=count),
            "consult.comments",
            consultation_id,
            key,
            role="link",
        ),
        may_change
        and button(
            t("Change it in the next draft"),
            choose_change_route(consultation),
            consultation_id,
            key,
            role="link",
        ),
        _link_neighbours(consultation, key, t),
        make_back_row(t, "consult.show", consultation.consultation_id),
    )
    return compose(
        layout,
        rows,
        route=pager.route,
        topic=make_cluster_topic(consultation.cluster_id),
        asks=pack("consult.typed", consultation_id, key) if takes else "",
    )


def _split_article(state: ConsultationState, article: Article | None) -> list[Markup]:
    """Split an article into pages, marking what the newest draft has changed."""
    if article is None:
        return [Markup("")]
    before = state.find_earlier_article(article.key)
    if before is not None and state.draft.find_article(article.key) is not None:
        return split_into_pages(diff_words(before.text, article.text))
    return split_into_pages([DiffPiece("", article.text)])


def _format_question(article: Article | None, t: Translator) -> Markup:
    if article is None:
        return t("Please type what the unit has to say about the draft as a whole.")
    return t("Please type a comment, or how it should read.")


def _link_neighbours(state: ConsultationState, key: int, t: Translator) -> tuple[Button, ...]:
    """Return the buttons to the previous and the next article."""
    keys = [article.key for article in state.draft.articles]
    if key not in keys:
        return ()
    links = [
        (
            to_plain_text(name_article(article, t)),
            pack("consult.read", state.consultation_id, article.key),
        )
        for article in state.draft.articles
    ]
    return list_neighbour_buttons(links, keys.index(key))


# -- papers -----------------------------------------------------------------------------------


def render_papers(consultation: ConsultationState, t: Translator) -> Screen:
    """Offer the draft and the table of comments and answers as files."""
    consultation_id = consultation.consultation_id
    draft = consultation.draft
    papers = collect(
        Entry(t("Answers, PDF"), to=pack("consult.table", consultation_id, "pdf")),
        Entry(t("Answers, Word"), to=pack("consult.table", consultation_id, "docx")),
        Entry(t("Text, PDF"), to=pack("consult.text", consultation_id, "pdf")),
        Entry(t("Text, Word"), to=pack("consult.text", consultation_id, "docx")),
        bool(draft.sha256) and Entry(draft.file_name, to=pack("consult.file", consultation_id)),
    )
    layout = replace(
        lay_out_part(consultation, draft.number, t("Papers of the draft"), t), entries=papers
    )
    return compose(
        layout,
        (make_back_row(t, "consult.show", consultation.consultation_id),),
        route=pack("consult.papers", consultation_id),
    )


# -- letters ----------------------------------------------------------------------------------


def list_verdicts(consultation: ConsultationState, t: Translator) -> tuple[Entry, ...]:
    """Return the rows that say how many comments there are, and how many got each answer."""
    totals = {
        kind: sum(comment.verdict is kind for comment in consultation.comments)
        for kind in (*CommentVerdict, None)
    }
    return (
        Entry(t.n("%(count)s comment", "%(count)s comments", len(consultation.comments))),
        *(
            Entry(find_verdict_status(kind, t).label, str(total))
            for kind, total in totals.items()
            if total
        ),
    )
