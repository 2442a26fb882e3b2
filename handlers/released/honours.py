"""The honours' screens for callers of 0.3.0, who pass `YearHonours` instead of the head's plan."""

from dataclasses import replace

from handlers.honours.honour_plan_view import ask_quota as ask_planned_quota
from handlers.honours.honour_plan_view import confirm_proposing_without_vote
from handlers.honours.honour_words import describe_state, explain_omission, name_proposed_honour
from handlers.honours.honour_year_view import render_proposals
from handlers.i18n import Translator
from handlers.layout import Entry, Layout
from handlers.navigation import back_button, make_back_row
from handlers.route import pack
from handlers.screen import Screen, button, compose, join_lines, split_into_rows
from models.honours.queries.honours import HonourCard, YearHonours
from models.honours.rules.honours import Why
from models.released import also_accepts


@also_accepts(render_proposals)
def show_honours(found: YearHonours, t: Translator) -> Screen:
    """List the year's proposals; the head is led on to those that can still be made."""
    screen = render_proposals(found, 0, t)
    if not (found.may_run and found.open):
        return screen
    label = t("🏅 Make the proposals (%(count)s)", count=len(found.open))
    propose = button(label, "honours.making", found.cluster_id, found.year, style="primary")
    return replace(screen, rows=((propose,), *screen.rows))


@also_accepts(render_proposals)
def show_honour(found: YearHonours, card: HonourCard, t: Translator) -> Screen:
    """Draw one honour: its places, who is proposed, and who is left out and why."""
    key = (found.cluster_id, found.year, card.code)
    entries = [
        Entry(
            proposal.unit_name,
            note=describe_state(proposal, t),
            to=pack("honours.proposal", proposal.proposal_id),
        )
        for proposal in card.proposals
    ]
    entries += [
        Entry(unit.unit_name, note=t("vote passed, not yet proposed")) for unit in found.voted(card)
    ]
    if found.may_see:
        entries += [Entry(unit.unit_name, note=explain_omission(unit, t)) for unit in card.left_out]
    buttons = []
    if found.may_run and found.agreed:
        passed_over = [unit for unit in card.left_out if unit.why in {Why.TIED, Why.LOWER}]
        buttons = [
            button(
                t("➕ Propose %(unit)s", unit=unit.unit_name), "honours.pick", *key, unit.unit_id
            )
            for unit in (*card.open, *passed_over)
        ]
        buttons.append(button(t("🔢 Change the number of places"), "honours.quota", *key))
    layout = Layout(
        name_proposed_honour(card, t),
        context=t("%(part)s/%(all)s places", part=len(card.proposals), all=card.quota),
        body=card.source,
        entries=tuple(entries),
    )
    rows = split_into_rows(
        [*buttons, back_button(t, "honours.show", found.cluster_id, found.year)], 1
    )
    return compose(layout, rows, route=pack("honours.one", *key[:2]))


@also_accepts(confirm_proposing_without_vote)
def confirm_proposing(found: YearHonours, t: Translator) -> Screen:
    """Read back every proposal that can be made now."""
    key = (found.cluster_id, found.year)
    layout = Layout(
        t("Has the cluster agreed on these honours?"),
        entries=tuple(
            Entry(unit.unit_name, note=name_proposed_honour(card, t))
            for card in found.honours
            for unit in card.open
        ),
    )
    yes = button(t("Yes, put them in the dossier"), "honours.made", *key, style="primary")
    return compose(
        layout,
        ((yes,), make_back_row(t, "honours.show", found.cluster_id, found.year)),
        route=pack("honours.making", *key),
        kept={"picks": [list(pick) for pick in found.open]},
    )


@also_accepts(ask_planned_quota)
def ask_quota(found: YearHonours, card: HonourCard, t: Translator) -> Screen:
    """Ask how many units may be proposed for one honour."""
    key = (found.cluster_id, found.year, card.code)
    layout = Layout(
        name_proposed_honour(card, t),
        body=join_lines(t("Places so far: %(count)s", count=card.quota), card.source),
        question=t("Please type how many units may be proposed."),
    )
    route = pack("honours.quota", *key)
    asks = pack("honours.counted", *key)
    return compose(
        layout,
        (make_back_row(t, "honours.show", found.cluster_id, found.year),),
        route=route,
        asks=asks,
    )


@also_accepts(ask_planned_quota)
def ask_quota_source(found: YearHonours, card: HonourCard, count: int, t: Translator) -> Screen:
    """Ask which document gives the new quota; the answer saves both."""
    args = (found.cluster_id, found.year, card.code, count)
    layout = Layout(
        name_proposed_honour(card, t),
        body=t("Places: %(count)s", count=count),
        question=t("Please type the plan or letter that gives this number."),
    )
    route = pack("honours.source", *args[:3])
    asks = pack("honours.sourced", *args)
    return compose(
        layout,
        (make_back_row(t, "honours.show", found.cluster_id, found.year),),
        route=route,
        asks=asks,
    )
