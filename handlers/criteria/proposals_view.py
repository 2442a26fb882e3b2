"""The rules that were read from a file's wording, shown as worked examples to be accepted."""

from collections.abc import Collection, Sequence
from dataclasses import replace

from markupsafe import Markup

from handlers.file_grid import Cell, FileGrid, GridRow, Section, offer_choice, shorten_cell
from handlers.i18n import Translator
from handlers.layout import Layout, Status
from handlers.paging import select_page
from handlers.route import pack
from handlers.screen import (
    Screen,
    button,
    compose,
    join_lines,
    join_paragraphs,
    split_into_rows,
    to_plain_text,
)
from handlers.words import bold
from models.criteria.queries import OpenTranscript
from models.criteria.rules.transcript.corrections import ACCEPT, DECLINE
from models.criteria.rules.transcript.proposals import Example, Proposal

PER_PAGE = 4
EXAMPLES_SHOWN = 6
WORDS_SHOWN, NAME_SHOWN, RULE_SHOWN = 90, 200, 1300
CONTRADICTIONS_SHOWN = 2


def describe_example(example: Example, t: Translator) -> str:
    """Write an example as “2 lần → 8 điểm”, after its words if it has any."""
    times = "" if example.times is None else t.n("%(count)s time", "%(count)s times", example.times)
    case = ": ".join(filter(None, (to_plain_text(example.words, WORDS_SHOWN), times)))
    return t("%(case)s → %(points)s points", case=case, points=t.points(example.points)).unescape()


def describe_proposal(proposal: Proposal, t: Translator, most: int | None = None) -> str:
    """Write an item's code and name, and its examples, on one line."""
    examples = [describe_example(example, t) for example in proposal.examples]
    shown = [*examples[:most], "…"] if most and examples[most:] else examples
    name = to_plain_text(proposal.item.name_vi, NAME_SHOWN)
    return f"{proposal.item.code} {name} · {'; '.join(shown)}"


def build_rules_grid(
    proposals: Sequence[Proposal], declined: Collection[str], t: Translator
) -> FileGrid:
    """Show each rule's words beside what it would give, with the choice to use it or not."""
    labels = {ACCEPT: t("✓ Correct"), DECLINE: t("Points are typed")}
    rows = []
    for proposal in proposals:
        item, is_free = proposal.item, proposal.item.code in declined
        label = t("Rule of item %(code)s", code=item.code)
        present = labels[DECLINE if is_free else ACCEPT]
        words, examples = [f"{item.code} {item.name_vi}"], proposal.examples
        if len(item.violations) == 1:
            words += [] if item.violations[0].vi in item.name_vi else [item.violations[0].vi]
            examples = tuple(replace(example, words="") for example in examples)
        worth = t("at most %(points)s points", points=t.points(item.max)) if item.max else ""
        cells = (
            Cell(shorten_cell(" · ".join(words), RULE_SHOWN), "name", worth and f"· {worth}"),
            Cell("\n".join(describe_example(example, t) for example in examples), "examples"),
        )
        control = offer_choice(f"rule.{item.code}", label, present, labels)
        rows.append(GridRow(control, cells, "skipped" if is_free else ""))
    count = _count_accepted(proposals, declined)
    status = t.n("%(count)s item is worked out", "%(count)s items are worked out", count)
    return FileGrid(
        Status(status.unescape()), _explain(t).unescape(), (Section((), tuple(rows)),), ""
    )


def _explain(t: Translator) -> Markup:
    return t("Please check each example. Without a rule, units type the item's points themselves.")


def _count_accepted(proposals: Sequence[Proposal], declined: Collection[str]) -> int:
    return sum(proposal.item.code not in declined for proposal in proposals)


def render_rules(
    found: OpenTranscript,
    proposals: Sequence[Proposal],
    declined: Collection[str],
    page: int | None,
    t: Translator,
) -> Screen:
    """Ask which rules are right: all on the page's grid, or in a chat a `page` at a time."""
    count, args = _count_accepted(proposals, declined), (found.id, found.version)
    title, section = t("Are these items scored correctly?"), t("Criteria table")
    label = t.n("Correct, use %(count)s rule", "Correct, use these %(count)s rules", count)
    main = button(label if count else t("Continue"), "transcript.confirm", *args, style="primary")
    others = (
        *([(button(t("Use none of them"), "transcript.skip", *args, role="link"),)] * bool(count)),
        (button(t("◀️ Back"), "transcript.show", found.id),),
    )
    topic = f"transcription:{found.id}"
    if page is None:
        return compose(
            Layout(title, found.file_name, section=section),
            ((main,), *others),
            route=pack("transcript.rules", found.id),
            topic=topic,
            fills=pack("transcript.decide", found.id),
            file_grid=build_rules_grid(proposals, declined, t),
        )
    paging = select_page(proposals, page, PER_PAGE, "transcript.rules", found.id)
    lines, toggles = [], []
    for number, proposal in enumerate(paging.rows, paging.first):
        is_free = proposal.item.code in declined
        words = describe_proposal(proposal, t, EXAMPLES_SHOWN)
        lines.append(Markup("{} {}").format("⬜" if is_free else "☑️", words))
        code = proposal.item.code
        label = t("Use %(code)s", code=code) if is_free else t("Do not use %(code)s", code=code)
        toggles.append(button(label, "transcript.rule", *args, number - 1, int(is_free)))
    if paging.number < paging.last:
        following = paging.number + 1
        main = button(
            t("Correct, continue"), "transcript.rules", found.id, following, style="primary"
        )
    return compose(
        Layout(title, found.file_name, body=join_paragraphs(*lines), question=_explain(t)),
        ((main,), *split_into_rows(toggles, 2), *others),
        route=paging.route,
        topic=topic,
    )


def warn_of_contradictions(found: Sequence[Proposal], t: Translator) -> Markup:
    """Tell the head which rules of an adopted table do not do what their words say."""
    if not found:
        return Markup()
    return join_lines(
        bold(t("⚠️ These items are not scored as their words say:")),
        *(f"• {describe_proposal(x, t, 3)}" for x in found[:CONTRADICTIONS_SHOWN]),
        ", ".join(proposal.item.code for proposal in found[CONTRADICTIONS_SHOWN:][:20]),
        t("Nothing has been changed. Please edit these rows, or send the file again."),
    )
