"""Screens and letters of drafts as the units read them: the list, a draft, articles, comments."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import datetime
from typing import NamedTuple

from markupsafe import Markup

from handlers.forms_view import fact
from handlers.i18n import Translator
from handlers.layout import Entry, Layout, Progress, Status
from handlers.paging import list_neighbour_buttons, select_page
from handlers.route import pack
from handlers.screen import (
    Button,
    Rows,
    Screen,
    button,
    compose,
    join_lines,
    join_paragraphs,
    to_plain_text,
)
from handlers.words import bold, format_deadline, home_button, quote
from handlers.year.consultation.words import (
    PAGE_LENGTH,
    choose_change_route,
    find_verdict_status,
    format_article_line,
    is_comment_accepted,
    is_in_table,
    lay_out_heading,
    lay_out_part,
    make_article_entry,
    make_topic,
    name_article,
    name_commented_article,
    name_document,
    split_into_pages,
)
from handlers.year.layout_parts import collect, count_units, group, list_warnings, make_rows
from models.shared.duties import key_of
from models.voting.queries.consulted import Outcome
from models.year.queries.consultation import (
    CommentState,
    ConsultationState,
    ListedConsultation,
)
from models.year.rules.consultation import WHOLE, Article, Piece, Verdict, pieces

ARTICLES_PER_PAGE = 6
"""Articles on one page of a draft, each with a button."""
DRAFTS_PER_PAGE = 6
COMMENTS_PER_PAGE = 5
EXCERPT_LENGTH = 70
ARTICLES_NAMED = 8
"""Articles that a letter names."""


@dataclass(frozen=True, slots=True)
class Reader:
    """The reader's role, which decides their buttons. `units` holds (id, short name) pairs."""

    units: Sequence[tuple[int, str]]
    runs: bool
    """They are the head: they write the draft and answer the comments."""


def make_back_row(found: ConsultationState, t: Translator) -> tuple[Button, ...]:
    """Make the row with the button back to the draft."""
    return (button(t("◀️ Back to the draft"), "consult.show", found.consultation_id, role="back"),)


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
    return compose(layout, buttons, route=pager.route, topic=f"cluster:{cluster_id}")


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
    found: ConsultationState, reader: Reader, page: int, now: datetime, t: Translator
) -> Screen:
    """Show the newest draft: its articles, their changes, and how many units have responded."""
    consultation_id, draft = found.consultation_id, found.draft
    pager = select_page(draft.articles, page, ARTICLES_PER_PAGE, "consult.show", consultation_id)
    asks = found.takes(now) and not reader.runs
    before = found.drafts[1].articles if found.drafts[1:] else ()
    removed = [name_article(article, t) for article in before if not draft.article(article.key)]
    layout = replace(
        add_progress(lay_out_heading(found, draft.number, t), found, now, t),
        body=join_lines(*(_describe_own_response(found, unit, t) for unit in reader.units)),
        entries=tuple(_make_article_entry(found, article, t) for article in pager.rows),
        question=t("Press an article to read it, or type a comment: “Điều 5: …”.")
        if asks and pager.rows
        else "",
        footnote=join_lines(
            removed and t("No longer in it: %(articles)s", articles=t.joined(removed)),
            draft.file_name and t("The whole as a file: %(name)s", name=draft.file_name),
        ),
        placeholder=t("The unit's comment") if asks else "",
    )
    comments = t("All comments (%(count)s)", count=len(found.comments))
    rows = make_rows(
        *pager.turning,
        *(
            _list_head_actions(found, now, t)
            if reader.runs
            else _list_draft_actions(found, reader, now, t)
        ),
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
        topic=make_topic(consultation_id),
        asks=pack("consult.typed", consultation_id, WHOLE) if asks else "",
    )


def _make_article_entry(state: ConsultationState, article: Article, t: Translator) -> Entry:
    count, before = len(state.about(article.key)), _find_earlier(state, article)
    return replace(
        make_article_entry(article, before, EXCERPT_LENGTH, t),
        note=t.n("%(count)s comment", "%(count)s comments", count) if count else "",
        to=pack("consult.read", state.consultation_id, article.key),
    )


def _find_earlier(state: ConsultationState, article: Article) -> Article | None:
    """Return the article in the draft before; in a first draft, nothing counts as new."""
    return state.earlier(article.key) if state.drafts[1:] else article


def _is_changed_or_new(state: ConsultationState, article: Article) -> bool:
    before = _find_earlier(state, article)
    return before is None or before.text != article.text


def describe_status(found: ConsultationState, now: datetime, t: Translator) -> Markup:
    """Say how many units have responded and until when they can, or when it ended."""
    return add_progress(Layout(""), found, now, t).to_text()


def add_progress(layout: Layout, found: ConsultationState, now: datetime, t: Translator) -> Layout:
    """Add how many units have responded and until when they can, or when it ended."""
    if found.ended_at is not None:
        return replace(
            layout, status=Status(t("Ended at %(when)s.", when=t.moment(found.ended_at)))
        )
    units, until = len(found.units), found.draft.comment_by
    responded = units - len(found.silent)
    return replace(
        layout,
        due=format_deadline(until, now, t) if until else "",
        figure=count_units(responded, units, t("units have been heard")),
        progress=Progress(responded, units),
    )


def _list_draft_actions(
    state: ConsultationState, reader: Reader, now: datetime, t: Translator
) -> tuple[Button, ...]:
    if not state.takes(now):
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
    consultation_id, waiting = state.consultation_id, len(state.unanswered)
    write = button(t("Next draft"), "consult.next", consultation_id, role="link")
    if state.ended_at is not None:
        if state.followed_table and state.followed_table.is_draft:
            label, set_id = t("📑 Review and adopt the table"), state.followed_table.set_id
            return button(label, "criteria.preview", set_id, style="primary"), write
        return (write,)
    if waiting:
        label = t("⚖️ Answer comments (%(count)s)", count=waiting)
        return button(label, "consult.waiting", consultation_id, style="primary"), write
    style = "" if state.takes(now) and state.silent else "primary"
    return button(t("🏁 End it"), "consult.ending", consultation_id, style=style), write


def _describe_own_response(
    state: ConsultationState, unit: tuple[int, str], t: Translator
) -> Markup:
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
    found: ConsultationState, key: int, page: int, reader: Reader, now: datetime, t: Translator
) -> Screen:
    """Show an article with its changes marked; typed text is a comment on it."""
    consultation_id, (article, draft) = found.consultation_id, found.article(key)
    pager = select_page(
        _split_article(found, article), page, 1, "consult.read", consultation_id, key
    )
    count, is_current = len(found.about(key)), draft == found.draft
    takes = found.takes(now) and not reader.runs and is_current
    before = _find_earlier(found, article) if article and is_current else None
    layout = replace(
        lay_out_part(found, draft.number, name_article(article, t), t),
        body=join_lines(*pager.rows),
        entries=list_warnings(
            []
            if is_current
            else [t("This article is not in draft %(number)s.", number=found.draft.number)]
        ),
        footnote=t(
            "Struck out: left out since draft %(number)s; underlined: new.",
            number=found.drafts[1].number,
        )
        if before and article and before.text != article.text
        else "",
        question=_format_question(article, t) if takes else "",
        placeholder=t("The unit's comment") if takes else "",
    )
    may_change = reader.runs and found.ended_at is None and article is not None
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
            choose_change_route(found),
            consultation_id,
            key,
            role="link",
        ),
        _link_neighbours(found, key, t),
        make_back_row(found, t),
    )
    return compose(
        layout,
        rows,
        route=pager.route,
        topic=make_topic(consultation_id),
        asks=pack("consult.typed", consultation_id, key) if takes else "",
    )


def _split_article(state: ConsultationState, article: Article | None) -> list[Markup]:
    """Split an article into pages, marking what the newest draft has changed."""
    if article is None:
        return [Markup("")]
    before = state.earlier(article.key)
    if before is not None and state.draft.article(article.key) is not None:
        return split_into_pages(pieces(before.text, article.text))
    return split_into_pages([Piece("", article.text)])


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


# -- comments ---------------------------------------------------------------------------------


def render_comments(found: ConsultationState, key: int | None, page: int, t: Translator) -> Screen:
    """List the comments on an article (0: on the draft as a whole), or all if `key` is None."""
    consultation_id = found.consultation_id
    comments = found.in_order if key is None else found.about(key)
    args = (consultation_id, "all" if key is None else key)
    pager = select_page(comments, page, COMMENTS_PER_PAGE, "consult.comments", *args)
    title = t("All comments") if key is None else name_article(found.article(key)[0], t)
    layout = replace(
        lay_out_part(found, found.draft.number, title, t),
        body="" if comments else t("Nobody has commented yet."),
        entries=tuple(
            _make_comment_entry(position, comment, found, t)
            for position, comment in enumerate(pager.rows, pager.first)
        ),
    )
    rows = (*pager.turning, make_back_row(found, t))
    return compose(layout, rows, route=pager.route, topic=make_topic(consultation_id))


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
        note=Markup(" · ").join(collect(f"“{excerpt}”", bool(comment.seconds) and seconds)),
        to=pack("consult.comment", comment.comment_id),
    )


def render_comment(
    found: ConsultationState,
    each: CommentState,
    page: int,
    acts: Sequence[tuple[Button, ...]],
    t: Translator,
    *,
    voted: Markup | str = "",
) -> Screen:
    """Show a comment, who seconds it, and its answer. `acts` are the reader's buttons."""
    consultation_id, article = found.consultation_id, name_commented_article(each, found, t)
    pager = select_page(
        split_into_pages([Piece("", each.said)]), page, 1, "consult.comment", each.comment_id
    )
    row = found.find_row(each.article)
    kind = t("proposes to write:") if each.proposes else t("says:")
    warnings = collect(
        _describe_later_change(found, each, t),
        each in found.unapplied and t("The draft has not been changed accordingly yet."),
        each.verdict is Verdict.DECLINED
        and is_in_table(found, each)
        and t("The draft table still has this wording."),
    )
    layout = replace(
        lay_out_part(found, each.draft, article, t),
        status=find_verdict_status(each.verdict, t),
        body=join_paragraphs(
            row and to_plain_text(row.wording, EXCERPT_LENGTH * 4),
            join_lines(Markup("{} {}").format(bold(each.name), kind), quote(pager.rows[0])),
        ),
        entries=collect(
            bool(each.seconds)
            and Entry(t("Seconded by %(units)s", units=t.joined(name for _, name in each.seconds))),
            bool(voted) and Entry(voted),
            bool(each.why) and fact(t("The head's explanation"), each.why),
            *list_warnings(warnings),
        ),
    )
    links = collect(
        each.article != WHOLE
        and button(
            t("See %(article)s", article=article),
            "consult.read",
            consultation_id,
            each.article,
            role="link",
        ),
        button(t("All comments"), "consult.comments", consultation_id, role="link"),
    )
    rows = (*pager.turning, *acts, links, make_back_row(found, t))
    return compose(layout, rows, route=pager.route, topic=make_topic(consultation_id))


def _describe_later_change(
    state: ConsultationState, comment: CommentState, t: Translator
) -> Markup:
    """Say if the article has been changed or removed since it was commented on."""
    if comment.article == WHOLE:
        return Markup("")
    if state.draft.article(comment.article) is None:
        return t("This article is not in draft %(number)s.", number=state.draft.number)
    commented_draft = next(draft for draft in state.drafts if draft.number == comment.draft)
    then, now = commented_draft.article(comment.article), state.draft.article(comment.article)
    if then is None or now is None or then.text == now.text:
        return Markup("")
    return t("It has been changed since, in draft %(number)s.", number=state.draft.number)


def make_vote_row(each: CommentState, t: Translator) -> tuple[Button, ...]:
    """Make the row with the button to the open vote on a comment."""
    return (button(t("🗳 To the vote"), "ballot.show", each.motion_id, style="primary"),)


def list_unit_actions(
    found: ConsultationState, each: CommentState, reader: Reader, t: Translator, *, mine: bool
) -> Rows:
    """Offer to withdraw one's own unanswered comment, or to second another's until the end."""
    if mine:
        label = t("Take it back and change it")
        withdraw = button(label, "consult.withdraw", each.comment_id, role="link")
        return ((withdraw,),) if each.verdict is None else ()
    own_units = {unit_id for unit_id, _ in reader.units}
    if not own_units or found.ended_at is not None:
        return ()
    if own_units & {unit_id for unit_id, _ in each.seconds}:
        return (
            (button(t("Second it no more"), "consult.second", each.comment_id, 0, role="link"),),
        )
    label = t("👍 Second it")
    return ((button(label, "consult.second", each.comment_id, 1, style="primary"),),)


# -- commenting -------------------------------------------------------------------------------


class Typed(NamedTuple):
    """A comment that is typed but not sent yet; `number` is that of the draft that was read."""

    said: str
    stamp: str
    number: int


def confirm_comment(
    found: ConsultationState, key: int, typed: Typed, now: datetime, t: Translator
) -> Screen:
    """Show the typed comment for confirmation, beside the article's present text."""
    consultation_id, (article, draft) = found.consultation_id, found.article(key)
    is_removed, is_open, name = draft != found.draft, found.takes(now), name_article(article, t)
    is_same = typed.number == found.draft.number
    args = (consultation_id, found.draft.number, WHOLE if is_removed else key)
    warnings = collect(
        is_removed and t("%(article)s is no longer in this draft.", article=name),
        not is_same
        and not is_removed
        and t("This draft has come since the comment was typed; the article above is its text."),
        not is_open and t("Comments are no longer taken. What was typed stands here to be copied."),
    )
    layout = replace(
        lay_out_heading(found, found.draft.number, t),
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
        make_back_row(found, t),
    )
    return compose(
        layout,
        rows,
        route=pack("consult.typing", consultation_id, key),
        topic=make_topic(consultation_id),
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
        split_into_pages([Piece("", article.text)], PAGE_LENGTH // 2)[0],
    )


# -- papers -----------------------------------------------------------------------------------


def render_papers(found: ConsultationState, t: Translator) -> Screen:
    """Offer the draft and the table of comments and answers as files."""
    consultation_id, draft = found.consultation_id, found.draft
    papers = collect(
        Entry(t("Answers, PDF"), to=pack("consult.table", consultation_id, "pdf")),
        Entry(t("Answers, Word"), to=pack("consult.table", consultation_id, "docx")),
        Entry(t("Text, PDF"), to=pack("consult.text", consultation_id, "pdf")),
        Entry(t("Text, Word"), to=pack("consult.text", consultation_id, "docx")),
        bool(draft.sha256) and Entry(draft.file_name, to=pack("consult.file", consultation_id)),
    )
    layout = replace(lay_out_part(found, draft.number, t("Papers of the draft"), t), entries=papers)
    return compose(
        layout,
        (make_back_row(found, t),),
        route=pack("consult.papers", consultation_id),
        topic=make_topic(consultation_id),
    )


def _lay_out_request(state: ConsultationState, number: int, t: Translator) -> Layout:
    request = t("%(cluster)s asks for comments on a draft.", cluster=state.cluster_name)
    return replace(lay_out_heading(state, number, t), context=request)


# -- letters ----------------------------------------------------------------------------------


def render_replaced_letter(found: ConsultationState, number: int, t: Translator) -> Screen:
    """Render the letter about a draft that a newer one has replaced."""
    newest = found.draft.number
    layout = replace(
        _lay_out_request(found, number, t),
        body=t("Draft %(number)s has taken its place.", number=newest),
    )
    see = button(t("See draft %(number)s", number=newest), "consult.show", found.consultation_id)
    return compose(layout, ((see,),))


def render_request_letter(
    found: ConsultationState, reader: Reader, now: datetime, t: Translator
) -> Screen:
    """Render the letter that asks for comments, or shows how the reader's units responded.

    Once nobody can comment any more it names no duty, since such a duty would never be done.
    """
    consultation_id, draft = found.consultation_id, found.draft
    asked = {unit.unit_id for unit in found.silent}
    waiting = [unit_id for unit_id, _ in reader.units if unit_id in asked and found.takes(now)]
    name = to_plain_text(name_document(found.kind, found.year, t))
    subject = f"consultation:{draft.draft_id}"
    tells = tuple(
        (key_of(found.cluster_id, subject, consultation_id, unit_id), name) for unit_id in waiting
    )
    changed = [
        name_article(article, t) for article in draft.articles if _is_changed_or_new(found, article)
    ]
    named = [*changed[:ARTICLES_NAMED], *_count_unnamed(len(changed), t)]
    lines = collect(
        t.n("%(count)s article", "%(count)s articles", len(draft.articles)),
        bool(changed) and t("Changed or new: %(articles)s", articles=t.joined(named)),
        *(_describe_own_response(found, unit, t) for unit in reader.units),
    )
    layout = replace(
        _lay_out_request(found, draft.number, t),
        due=format_deadline(draft.comment_by, now, t) if draft.comment_by else "",
        entries=tuple(map(Entry, lines)),
    )
    rows = make_rows(
        button(t("💬 Read and comment"), "consult.show", consultation_id, style="primary"),
        bool(waiting)
        and button(t("✅ Agree to all"), "consult.agree", consultation_id, draft.number),
    )
    return compose(layout, rows, tells=tells)


def _count_unnamed(total: int, t: Translator) -> list[Markup]:
    more = total - ARTICLES_NAMED
    return [t("… and %(more)s more", more=more)] if more > 0 else []


def render_end_letter(
    found: ConsultationState, votes: Mapping[int, Outcome], t: Translator
) -> Screen:
    """Render the one letter at the end, which lists the accepted comments."""
    accepted = [
        comment
        for comment in found.in_order
        if is_comment_accepted(comment, votes.get(comment.comment_id))
    ]
    entries = [
        Entry(
            name_commented_article(comment, found, t),
            Markup("{}{}").format(
                comment.short_name, t(" (partly)") if comment.verdict is Verdict.PARTLY else ""
            ),
        )
        for comment in accepted[:ARTICLES_NAMED]
    ]
    layout = Layout(
        t(
            "The comments on %(document)s have been answered.",
            document=name_document(found.kind, found.year, t),
        ),
        context=found.cluster_name,
        entries=(
            *list_verdicts(found, t),
            *group(t("Taken over:"), entries),
            *map(Entry, _count_unnamed(len(accepted), t)),
        ),
    )
    rows = make_rows(
        button(t("See the text and the answers"), "consult.show", found.consultation_id),
        button(t("Comments and answers, PDF"), "consult.table", found.consultation_id, "pdf"),
    )
    return compose(layout, rows)


def summarize_verdicts(found: ConsultationState, t: Translator) -> Markup:
    """Say how many comments there are, and how many got each answer."""
    return Layout("", entries=list_verdicts(found, t)).to_text()


def list_verdicts(found: ConsultationState, t: Translator) -> tuple[Entry, ...]:
    """Return the rows that say how many comments there are, and how many got each answer."""
    totals = {
        kind: sum(comment.verdict is kind for comment in found.comments)
        for kind in (*Verdict, None)
    }
    return (
        Entry(t.n("%(count)s comment", "%(count)s comments", len(found.comments))),
        *(
            Entry(find_verdict_status(kind, t).label, str(total))
            for kind, total in totals.items()
            if total
        ),
    )
