"""Letters that ask for comments on a draft, and that say what was taken over."""

from collections.abc import Mapping
from dataclasses import replace
from datetime import datetime

from markupsafe import Markup

from handlers.consultation.commenting_view import (
    ConsultationReader,
    describe_own_response,
    find_earlier_article,
    list_verdicts,
)
from handlers.consultation.words import (
    is_comment_accepted,
    lay_out_heading,
    name_article,
    name_commented_article,
    name_document,
)
from handlers.toolkit.formatting import format_deadline
from handlers.toolkit.i18n import Translator
from handlers.toolkit.layout import Entry, Layout
from handlers.toolkit.layout_parts import collect, group, make_rows
from handlers.toolkit.screen import LetterParts, Screen, button, compose, to_plain_text
from models.consultation.queries import ConsultationState
from models.consultation.rules.consultation import Article, CommentVerdict
from models.shared.duties import make_duty_key
from models.voting.queries.preparing.comment_motions import CommentOutcome

ARTICLES_NAMED = 8
"""Articles that a letter names."""


def _is_changed_or_new(state: ConsultationState, article: Article) -> bool:
    before = find_earlier_article(state, article)
    return before is None or before.text != article.text


def _lay_out_request(state: ConsultationState, number: int, t: Translator) -> Layout:
    request = t("%(cluster)s asks for comments on a draft.", cluster=state.cluster_name)
    return replace(lay_out_heading(state, number, t), context=request)


def render_replaced_letter(consultation: ConsultationState, number: int, t: Translator) -> Screen:
    """Render the letter about a draft that a newer one has replaced."""
    newest = consultation.draft.number
    layout = replace(
        _lay_out_request(consultation, number, t),
        body=t("Draft %(number)s has taken its place.", number=newest),
    )
    see = button(
        t("See draft %(number)s", number=newest), "consult.show", consultation.consultation_id
    )
    return compose(layout, ((see,),))


def render_request_letter(
    consultation: ConsultationState, reader: ConsultationReader, now: datetime, t: Translator
) -> Screen:
    """Render the letter that asks for comments, or shows how the reader's units responded.

    Once nobody can comment any more it names no duty, since such a duty would never be done.
    """
    consultation_id = consultation.consultation_id
    draft = consultation.draft
    asked = {unit.unit_id for unit in consultation.silent}
    waiting = [
        unit_id
        for unit_id, _ in reader.units
        if unit_id in asked and consultation.takes_comments(now)
    ]
    name = to_plain_text(name_document(consultation.kind, consultation.year, t))
    subject = f"consultation:{draft.draft_id}"
    tells = tuple(
        (make_duty_key(consultation.cluster_id, subject, consultation_id, unit_id), name)
        for unit_id in waiting
    )
    changed = [
        name_article(article, t)
        for article in draft.articles
        if _is_changed_or_new(consultation, article)
    ]
    named = [*changed[:ARTICLES_NAMED], *_count_unnamed(len(changed), t)]
    lines = collect(
        t.n("%(count)s article", "%(count)s articles", len(draft.articles)),
        bool(changed) and t("Changed or new: %(articles)s", articles=t.joined(named)),
        *(describe_own_response(consultation, unit, t) for unit in reader.units),
    )
    layout = replace(
        _lay_out_request(consultation, draft.number, t),
        due=format_deadline(draft.comment_by, now, t) if draft.comment_by else "",
        entries=tuple(map(Entry, lines)),
    )
    rows = make_rows(
        button(t("💬 Read and comment"), "consult.show", consultation_id, style="primary"),
        bool(waiting)
        and button(t("✅ Agree to all"), "consult.agree", consultation_id, draft.number),
    )
    return compose(layout, rows, letter=LetterParts(tells=tells))


def _count_unnamed(total: int, t: Translator) -> list[Markup]:
    more = total - ARTICLES_NAMED
    return [t("… and %(more)s more", more=more)] if more > 0 else []


def render_end_letter(
    consultation: ConsultationState, votes: Mapping[int, CommentOutcome], t: Translator
) -> Screen:
    """Render the one letter at the end, which lists the accepted comments."""
    accepted = [
        comment
        for comment in consultation.in_order
        if is_comment_accepted(comment, votes.get(comment.comment_id))
    ]
    entries = [
        Entry(
            name_commented_article(comment, consultation, t),
            Markup("{}{}").format(
                comment.short_name,
                t(" (partly)") if comment.verdict is CommentVerdict.PARTLY else "",
            ),
        )
        for comment in accepted[:ARTICLES_NAMED]
    ]
    layout = Layout(
        t(
            "The comments on %(document)s have been answered.",
            document=name_document(consultation.kind, consultation.year, t),
        ),
        context=consultation.cluster_name,
        entries=(
            *list_verdicts(consultation, t),
            *group(t("Taken over:"), entries),
            *map(Entry, _count_unnamed(len(accepted), t)),
        ),
    )
    rows = make_rows(
        button(t("See the text and the answers"), "consult.show", consultation.consultation_id),
        button(
            t("Comments and answers, PDF"), "consult.table", consultation.consultation_id, "pdf"
        ),
    )
    return compose(layout, rows)
