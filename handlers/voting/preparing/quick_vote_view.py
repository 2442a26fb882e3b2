"""The two screens of a quick vote."""

from collections.abc import Sequence
from dataclasses import replace
from typing import NamedTuple

from handlers.i18n import Translator
from handlers.layout import Details, Entry, Layout
from handlers.route import pack
from handlers.screen import Screen, button, compose, join_lines, shorten_names
from handlers.voting.majority_words import describe_threshold, format_share
from handlers.voting.preparing.motion_rules_view import QUORUMS
from handlers.voting.words import (
    as_links,
    describe_voting_duration,
    make_choice_button,
    name_absent_rule,
)
from models.voting.rules.motion_edits import MotionContent

AT_MEETING: tuple[int, ...] = (5, 10, 30)
REMOTE = (60, 24 * 60, 3 * 24 * 60)
"""The minutes on offer; the middle one is preselected."""
DURATIONS = range(5, 7 * 24 * 60 + 1)
"""The minutes that can be typed with the question."""


class QuickQuestion(NamedTuple):
    """A typed question. The stamp ties the opening buttons to this very text."""

    cluster_id: int
    text: str
    stamp: str
    quorum: str = ""
    """A share such as `1-2` in place of the cluster's usual one."""
    is_secret: bool = False
    """A secret ballot was asked for, so the main button opens one."""


def render_question_prompt(cluster_id: int, t: Translator) -> Screen:
    """Ask for the question."""
    layout = Layout(
        t("What is to be voted on?"),
        body=t("Type the question. For a choice, add each option on a line of its own."),
        footnote=t("For example: Where do we meet next?\nBy the sea\nIn the hills"),
        kind="question",
        section=t("Quick vote"),
        placeholder=t("Type the question"),
    )
    rows = ((button(t("🏠 Home"), "home.show", role="back"),),)
    route, asks = pack("quick.new", cluster_id), pack("quick.typed", cluster_id)
    return compose(layout, rows, route=route, asks=asks, expects="text")


def render_question_preview(
    question: QuickQuestion,
    content: MotionContent,
    meeting: str,
    minutes: int,
    t: Translator,
    warnings: Sequence[Entry] = (),
    *,
    needs_paper: bool = False,
) -> Screen:
    """Read the question back; one press opens it, by name or in secret."""
    spans, cluster_id, terms = AT_MEETING if meeting else REMOTE, question.cluster_id, content.terms
    minutes = minutes if minutes in DURATIONS else spans[1]
    spans = tuple(sorted({*spans, minutes}))
    labels = shorten_names([option.label for option in content.options])
    rules = join_lines(
        t("Passes with %(majority)s", majority=describe_threshold(terms.thresholds[0], t)),
        t("At least %(share)s of the units must vote", share=format_share(*terms.quorum)),
        name_absent_rule(terms.absent, t) if meeting else "",
    )
    layout = Layout(
        content.title,
        context=meeting,
        body="" if labels else " · ".join([t("Agree"), t("Disagree"), t("No opinion")]),
        entries=(
            *warnings,
            *(Entry(f"{number}. {label}") for number, label in enumerate(labels, 1)),
        ),
        footnote=t("To vote among options, send the question again with them: Where? Huế / Vinh")
        if " hay " in content.title and not labels
        else "",
        details=Details(t("Voting rules"), rules),
        section=t("Quick vote"),
        placeholder=t("Type again to correct it"),
    )
    args = (cluster_id, question.stamp, minutes)
    in_secret = t("Hold a secret ballot on paper") if needs_paper else t("Open a secret ballot")
    by_name = button(t("Open a named vote"), "quick.open", *args, 0)
    secretly = button(in_secret, "quick.open", *args, 1)
    main, other = (secretly, by_name) if question.is_secret else (by_name, secretly)
    rows = (
        tuple(
            make_choice_button(
                describe_voting_duration(span, t),
                "quick.new",
                cluster_id,
                span,
                selected=span == minutes,
            )
            for span in spans
        ),
        (replace(main, style="primary"),),
        (other,),
        *as_links(
            button(
                t("Quorum: %(share)s", share=format_share(*terms.quorum)),
                "quick.quorum",
                cluster_id,
                minutes,
            )
        ),
        (button(t("🏠 Home"), "home.show", role="back"),),
    )
    route, asks = pack("quick.new", cluster_id, minutes), pack("quick.typed", cluster_id, minutes)
    kept = {"quick": list(question), "quick_minutes": minutes}
    return compose(layout, rows, route=route, asks=asks, kept=kept)


def ask_quorum(
    question: QuickQuestion, content: MotionContent, minutes: int, t: Translator
) -> Screen:
    """Offer the usual quorums; each leads back to the question."""
    args, present = (question.cluster_id, minutes), format_share(*content.terms.quorum)
    shares = {quorum: quorum.replace("-", "/") for quorum in QUORUMS}
    entries = tuple(
        Entry(
            t("At least %(share)s of the units must vote", share=share),
            to=pack("quick.new", *args, quorum),
            selected=share == present,
        )
        for quorum, share in shares.items()
    )
    layout = Layout(t("Quorum"), context=content.title, entries=entries, section=t("Quick vote"))
    back = button(t("◀️ Back"), "quick.new", *args, role="back")
    return compose(
        layout, ((back,),), route=pack("quick.quorum", *args), kept={"quick": list(question)}
    )
