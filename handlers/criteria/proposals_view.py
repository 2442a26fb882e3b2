"""The rules that were read from a file's wording, as worked examples."""

from collections.abc import Sequence
from decimal import Decimal

from markupsafe import Markup

from handlers.toolkit.formatting import bold
from handlers.toolkit.i18n import Translator
from handlers.toolkit.layout import Entry
from handlers.toolkit.route import pack
from handlers.toolkit.screen import join_lines, to_plain_text
from models.criteria.rules.kinds import ADDED, RuleKind
from models.criteria.rules.transcript.proposals import Example, RuleProposal

WORDS_SHOWN = 90
WORDS_IN_ROW = 24
NAME_SHOWN = 200
CONTRADICTIONS_SHOWN = 2
RULES_CONFIRMED = 6
NAME_CONFIRMED = 50
RULE_CONFIRMED = 110


def describe_example(example: Example, t: Translator) -> str:
    """Write an example as “2 lần → 8 điểm”, after its words if it has any."""
    times = "" if example.times is None else t.n("%(count)s time", "%(count)s times", example.times)
    case = ": ".join(filter(None, (to_plain_text(example.words, WORDS_SHOWN), times)))
    return t("%(case)s → %(points)s points", case=case, points=t.points(example.points)).unescape()


def describe_proposal(proposal: RuleProposal, t: Translator, most: int | None = None) -> str:
    """Write an item's code and name, and its examples, on one line."""
    examples = [describe_example(example, t) for example in proposal.examples]
    shown = [*examples[:most], "…"] if most and len(examples) > most else examples
    name = to_plain_text(proposal.item.name_vi, NAME_SHOWN)
    return f"{proposal.item.label} {name} · {'; '.join(shown)}"


def summarize_rule(proposal: RuleProposal, t: Translator) -> str:
    """Write a rule's examples as briefly as the row that holds its words allows."""
    item = proposal.item
    examples = proposal.examples
    if item.tiers:
        points = " / ".join(t.points(example.points) for example in examples)
        return t("One level: %(points)s", points=points).unescape()
    if item.kind is RuleKind.PROPORTIONAL:
        return "; ".join(f"{example.words} → {t.points(example.points)}" for example in examples)
    if item.counts_once:
        return f"{t('No')} → 0; {t('Yes')} → {t.points(examples[-1].points)} ({t('only once')})"
    times = (t.n("%(count)s time", "%(count)s times", example.times or 0) for example in examples)
    cases = [f"{case} → {t.points(x.points)}" for case, x in zip(times, examples, strict=True)]
    for at, loss in enumerate(item.violations, 1):
        cases[at] += _describe_limit(loss.points, loss.cap, t, is_loss=True)
    if item.kind in (*ADDED, RuleKind.COUNT):
        cases[-1] += _describe_limit(item.per_unit, item.max, t)
    if len(item.violations) <= 1:
        return f"{cases[0]}; {cases[-1]}"
    named = (to_plain_text(example.words, WORDS_IN_ROW) for example in examples)
    return "\n".join(f"{name}: {x}" if name else x for name, x in zip(named, cases, strict=True))


def _describe_limit(
    price: Decimal | None, limit: Decimal | None, t: Translator, *, is_loss: bool = False
) -> str:
    if not limit:
        return ""
    if is_loss and limit != price:  # beside the points that remain, “at most” would mean those
        words = t("takes away at most %(points)s points", points=t.points(limit))
    else:
        words = t("only once") if limit == price else t("up to %(points)s", points=t.points(limit))
    return f" ({words})"


def list_scoring_entries(rules: Sequence[RuleProposal], set_id: int, t: Translator) -> list[Entry]:
    """List the first of a table's scoring rules with their examples, and lead to the rest."""
    heading = t("Scoring rules that will apply (%(count)s):", count=len(rules))
    entries = [
        Entry(
            to_plain_text(f"{rule.item.label} {rule.item.name_vi}", NAME_CONFIRMED),
            note=to_plain_text(summarize_rule(rule, t).replace("\n", "; "), RULE_CONFIRMED),
            heading="" if position else heading,
        )
        for position, rule in enumerate(rules[:RULES_CONFIRMED])
    ]
    if rest := len(rules[RULES_CONFIRMED:]):
        label = t("Further rules (%(count)s)", count=rest)
        entries.append(Entry(label, to=pack("criteria.read", set_id, 0, 0)))
    return entries


def warn_of_contradictions(proposals: Sequence[RuleProposal], t: Translator) -> Markup:
    """Tell the head which rules of an adopted table may not do what their words mean."""
    if not proposals:
        return Markup()
    return join_lines(
        bold(t("⚠️ These items may not be scored as their words mean:")),
        *(f"• {describe_proposal(x, t, 3)}" for x in proposals[:CONTRADICTIONS_SHOWN]),
        ", ".join(proposal.item.label for proposal in proposals[CONTRADICTIONS_SHOWN:][:20]),
        t(
            "An earlier version guessed whether points are added or taken off. Nothing has been "
            "changed. Please choose each row's scoring rule, or send the file again."
        ),
    )
