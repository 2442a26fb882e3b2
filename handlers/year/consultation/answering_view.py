"""What the head does with comments: answers each, and ends it all."""

from datetime import datetime

from markupsafe import Markup

from handlers.i18n import Translator
from handlers.route import pack
from handlers.screen import Button, Rows, Screen, blocks, button, lines, to_plain_text
from handlers.words import bold, quote
from handlers.year.consultation.commenting_view import back_to, counts, standing
from handlers.year.consultation.words import about_words, is_taken, title, topic, warn_unapplied
from models.voting.queries.consulted import Outcome
from models.year.queries.consultation import CommentState, ConsultationState
from models.year.rules.consultation import WHOLE, Verdict

LONG = 1500
"""Characters of a comment beside the question for a reason."""


def head_acts(
    found: ConsultationState, each: CommentState, outcome: Outcome | None, t: Translator
) -> Rows:
    """The answers; once there is one, to change the text and to go on. `outcome`: of a vote."""
    if found.ended_at is not None:
        return ()
    comment_id = each.comment_id
    if each.verdict is None:
        return (
            (
                button(t("✅ Take it over"), "consult.accept", comment_id, style="primary"),
                button(t("☑️ Partly"), "consult.why", comment_id, Verdict.PARTLY.value),
            ),
            (
                button(t("❌ Decline"), "consult.why", comment_id, Verdict.DECLINED.value),
                button(
                    t("🗳 Let the units vote"), "consult.vote", found.consultation_id, comment_id
                ),
            ),
        )
    rows: list[tuple[Button, ...]] = []
    is_unapplied = each.article != WHOLE and each in found.unapplied
    if is_taken(each, outcome) and found.draft.article(each.article):
        words = t("✏️ Change %(article)s", article=about_words(each, found, t))
        style = "primary" if is_unapplied else ""
        change = button(words, "consult.change", found.consultation_id, each.article, style=style)
        rows.append((change,))
    again = button(t("↩️ Answer it anew"), "consult.anew", comment_id)
    waiting = len(found.unanswered)
    if waiting:
        words = t("▶️ Next comment (%(count)s)", count=waiting)
        style = "" if is_unapplied else "primary"
        onward = button(words, "consult.waiting", found.consultation_id, style=style)
        return (*rows, (again, onward))
    return (*rows, (again,))


def ask_why(
    found: ConsultationState, each: CommentState, verdict: Verdict, t: Translator
) -> Screen:
    """Why a comment is not taken over, or not all of it."""
    asked = (
        t("Please type what is taken over, and why not the rest.")
        if verdict is Verdict.PARTLY
        else t("Please type why it is not taken over.")
    )
    text = blocks(
        title(found, each.draft, t),
        lines(bold(about_words(each, found, t)), Markup("{}:").format(each.name)),
        quote(to_plain_text(each.said, LONG)),
        bold(asked),
    )
    args = (each.comment_id, verdict.value)
    back = button(t("◀️ Back to the comment"), "consult.comment", each.comment_id)
    return Screen(
        text,
        ((back,),),
        route=pack("consult.why", *args),
        asks=pack("consult.because", *args),
        topic=topic(found.consultation_id),
    )


def ending(found: ConsultationState, now: datetime, t: Translator) -> Screen:
    """Before everybody is told: what became of the comments, and what is still open."""
    number, waiting = found.consultation_id, len(found.unanswered)
    silent = [each.short_name for each in found.silent]
    early = bool(silent) and found.takes(now)
    changed = found.writing is not None and found.writing.articles != found.draft.articles
    text = blocks(
        title(found, found.draft.number, t),
        counts(found, t),
        lines(
            standing(found, now, t),
            silent and t("Nothing heard from: %(units)s", units=t.joined(silent)),
        ),
        warn_unapplied(found, t),
        changed and t("✏️ What has been written since is sent as the final text."),
        early and t("It can be ended once that time is over, or all have said something."),
        not waiting and not early and bold(t("End it and tell everybody what was taken over?")),
    )
    back = back_to(found, t)
    if early and not waiting:
        rows: Rows = (back,)
    elif waiting:
        answer = button(
            t("⚖️ Answer comments (%(count)s)", count=waiting),
            "consult.waiting",
            number,
            style="primary",
        )
        vote = button(t("🗳 Let the units vote on the rest"), "consult.vote", number, WHOLE)
        rows = ((answer,), (vote,), back)
    else:
        end = button(t("🏁 End it, tell everybody"), "consult.end", number, style="primary")
        rows = ((end,), back)
    if found.ended_at is None:
        rows = (*rows[:-1], (button(t("🗓 More time for comments"), "consult.time", number),), back)
    return Screen(text, rows, route=pack("consult.ending", number), topic=topic(number))
