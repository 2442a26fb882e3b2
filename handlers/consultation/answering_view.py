"""Screens on which the head answers comments and ends the consultation."""

from collections.abc import Collection, Iterator
from dataclasses import replace
from datetime import datetime

from markupsafe import Markup

from handlers.consultation.commenting_view import add_progress, list_verdicts
from handlers.consultation.words import (
    choose_change_route,
    is_comment_accepted,
    is_in_table,
    lay_out_part,
    list_unapplied_warnings,
    name_commented_article,
    name_document,
)
from handlers.toolkit.formatting import quote
from handlers.toolkit.i18n import Translator
from handlers.toolkit.layout import Layout
from handlers.toolkit.layout_parts import make_rows
from handlers.toolkit.navigation import back_button, make_back_row
from handlers.toolkit.route import pack
from handlers.toolkit.screen import Button, Rows, Screen, button, compose, join_lines, to_plain_text
from models.consultation.queries import CommentState, ConsultationState
from models.consultation.rules.consultation import WHOLE, CommentVerdict
from models.voting.queries.preparing.comment_motions import CommentOutcome

EXCERPT_LENGTH = 1500
"""Characters of a comment beside the question for a reason."""


def list_head_actions(
    consultation: ConsultationState,
    comment: CommentState,
    outcome: CommentOutcome | None,
    t: Translator,
) -> Rows:
    """Offer the answers to a comment; once it has one, offer to change the text and go on.

    `outcome` is that of the vote on the comment, if there is one.
    """
    consultation_id = consultation.consultation_id
    comment_id = comment.comment_id
    if consultation.ended_at is not None:
        is_repairable = comment in _list_repairs(consultation)
        return make_rows(is_repairable and _offer_wording(consultation, comment, t))
    if comment.verdict is None:
        accept = button(t("✅ Take it over"), "consult.accept", comment_id, style="primary")
        if (
            comment.proposes
            and consultation.followed_table
            and consultation.find_row(comment.article)
        ):
            to = pack("consult.wording", consultation_id, comment.article, comment_id)
            accept = replace(accept, to=to)
        why = ("consult.why", comment_id)
        others = (
            button(t("Take over a part"), *why, CommentVerdict.PARTLY.value, role="choice"),
            button(t("Do not take it over"), *why, CommentVerdict.DECLINED.value, role="choice"),
            button(
                t("Let the units vote"), "consult.vote", consultation_id, comment_id, role="choice"
            ),
        )
        return make_rows(accept, others)
    change = _offer_change(consultation, comment, outcome, t)
    style = "" if change and change.style else "primary"
    if waiting := len(consultation.unanswered):
        label = t("▶️ Next comment (%(count)s)", count=waiting)
        onward = button(label, "consult.waiting", consultation_id, style=style)
    else:
        onward = button(
            t("🏁 End the consultation"), "consult.ending", consultation_id, style=style
        )
    reconsider = button(t("Answer it anew"), "consult.anew", comment_id, role="link")
    return make_rows(change, onward, reconsider)


def _offer_change(
    state: ConsultationState, comment: CommentState, outcome: CommentOutcome | None, t: Translator
) -> Button | None:
    """Return the button that changes the comment's article, if there is a reason to."""
    if state.followed_table and comment in _list_repairs(state):
        return _offer_wording(state, comment, t)
    has_reason = is_comment_accepted(comment, outcome) or is_in_table(state, comment)
    if not has_reason or not state.draft.find_article(comment.article):
        return None
    if state.followed_table and not state.find_row(comment.article):
        return None
    label = t("✏️ Change %(article)s", article=name_commented_article(comment, state, t))
    style = "primary" if comment in state.unapplied else ""
    return button(
        label, choose_change_route(state), state.consultation_id, comment.article, style=style
    )


def _list_repairs(state: ConsultationState) -> list[CommentState]:
    """Return the accepted proposals that can still be written into their rows."""
    return [comment for comment in state.missing_wording if state.find_row(comment.article)]


def _offer_wording(state: ConsultationState, comment: CommentState, t: Translator) -> Button:
    label = t("✏️ Change %(article)s", article=name_commented_article(comment, state, t))
    return button(
        label,
        "consult.wording",
        state.consultation_id,
        comment.article,
        comment.comment_id,
        style="primary",
    )


def ask_verdict_reason(
    consultation: ConsultationState, comment: CommentState, verdict: CommentVerdict, t: Translator
) -> Screen:
    """Ask why a comment is declined, or accepted only in part."""
    question = (
        t("Please type what is taken over, and why not the rest.")
        if verdict is CommentVerdict.PARTLY
        else t("Please type why it is not taken over.")
    )
    layout = replace(
        lay_out_part(
            consultation, comment.draft, name_commented_article(comment, consultation, t), t
        ),
        body=join_lines(f"{comment.name}:", quote(to_plain_text(comment.said, EXCERPT_LENGTH))),
        question=question,
        placeholder=t("Reason"),
    )
    args = (comment.comment_id, verdict.value)
    back = back_button(t, "consult.comment", comment.comment_id)
    return compose(
        layout, ((back,),), route=pack("consult.why", *args), asks=pack("consult.because", *args)
    )


def confirm_ending_consultation(
    consultation: ConsultationState,
    now: datetime,
    t: Translator,
    *,
    joined_units: Collection[int] | None = None,
    table_changed: bool = False,
) -> Screen:
    """Ask before the consultation ends, showing the answers and the units not heard from."""
    consultation_id = consultation.consultation_id
    is_early = bool(consultation.silent) and consultation.takes_comments(now)
    text_changed = (
        consultation.writing is not None
        and consultation.writing.articles != consultation.draft.articles
    )
    is_changed = table_changed if consultation.followed_table else text_changed
    question = (
        t("End it before the deadline? The units can no longer comment then.")
        if is_early
        else t("End it and tell everybody what was taken over?")
    )
    layout = Layout(
        t("End the consultation"),
        context=name_document(consultation.kind, consultation.year, t),
        body=t("What has been written since is sent as the final text.") if is_changed else "",
        entries=(*list_verdicts(consultation, t), *list_unapplied_warnings(consultation, t)),
        footnote=join_lines(*_name_silent_units(consultation, joined_units, t)),
        question="" if consultation.unanswered or consultation.ended_at else question,
    )
    rows = make_rows(
        *_list_ending_actions(consultation, t, is_early=is_early),
        make_back_row(t, "consult.show", consultation.consultation_id),
    )
    return compose(
        add_progress(layout, consultation, now, t),
        rows,
        route=pack("consult.ending", consultation_id),
    )


def _name_silent_units(
    state: ConsultationState, joined_units: Collection[int] | None, t: Translator
) -> Iterator[Markup]:
    absent = [
        unit.short_name
        for unit in state.silent
        if joined_units is not None and unit.unit_id not in joined_units
    ]
    if silent := [unit.short_name for unit in state.silent if unit.short_name not in absent]:
        yield t("Nothing heard from: %(units)s", units=t.joined(silent))
    if absent:
        yield t("Not joined, so not asked here: %(units)s", units=t.joined(absent))


def _list_ending_actions(
    state: ConsultationState, t: Translator, *, is_early: bool
) -> list[Button]:
    consultation_id = state.consultation_id
    if state.ended_at is not None:
        return []
    more_time = button(t("More time for comments"), "consult.time", consultation_id, role="link")
    if state.unanswered:
        label = t("⚖️ Answer comments (%(count)s)", count=len(state.unanswered))
        return [
            button(label, "consult.waiting", consultation_id, style="primary"),
            button(
                t("Let the units vote on the rest"),
                "consult.vote",
                consultation_id,
                WHOLE,
                role="link",
            ),
            more_time,
        ]
    repairs = [_offer_wording(state, comment, t) for comment in _list_repairs(state)[:1]]
    label = t("🏁 End it early, tell everybody") if is_early else t("🏁 End it, tell everybody")
    style = "" if repairs else "primary"
    early = [1] if is_early else []
    end = button(label, "consult.end", consultation_id, *early, style=style)
    return [*repairs, end, more_time]
