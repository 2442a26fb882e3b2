"""The one screen of a year's honours: the ranking for the head, the proposals for all others."""

from dataclasses import replace

from markupsafe import Markup

from handlers.honours.honour_plan_view import (
    choose_top_rows,
    explain_suggested_honours,
    lay_out_ranking,
    list_plan_links,
    offer_level,
    warn_of_quotas,
)
from handlers.honours.honour_words import (
    describe_state,
    explain_omission,
    format_vote_count,
    name_proposed_honour,
)
from handlers.toolkit.i18n import Translator
from handlers.toolkit.layout import Entry, Layout
from handlers.toolkit.layout_parts import list_warnings
from handlers.toolkit.navigation import home_button
from handlers.toolkit.paging import select_page
from handlers.toolkit.route import pack
from handlers.toolkit.screen import (
    Button,
    PageParts,
    Rows,
    Screen,
    button,
    compose,
    join_lines,
    join_paragraphs,
)
from handlers.voting.wording.motion_words import as_links
from models.honours.queries.honour_plan import HonourPlan, PlanRow, Stand
from models.honours.queries.honours import ProposedHonour, UnproposedUnit, Vote, YearHonours
from models.honours.rules.honour_plan import UNNAMED
from models.honours.rules.honours import BARRING, HonourObstacle
from models.honours.tables import HonourState

_PER_PAGE = 10
_ACTIVE_STATES = (HonourState.PROPOSED, HonourState.FORWARDED, HonourState.AWARDED)


def render_proposals(honours: YearHonours, page: int, t: Translator) -> Screen:
    """List the year's proposals and what came of them."""
    key = (honours.cluster_id, honours.year)
    proposals = [proposal for card in honours.honours for proposal in card.proposals]
    current_page = select_page(proposals, page, _PER_PAGE, "honours.show", *key)
    listed = (
        Entry(
            proposal.unit_name,
            note=_describe_proposal(proposal, t),
            to=pack("honours.proposal", proposal.proposal_id),
        )
        for proposal in current_page.rows
    )
    layout = _lay_out_honours(honours, t)
    layout = replace(
        layout,
        entries=(*layout.entries, *listed),
        footnote=join_lines(
            not proposals and t("No unit has been proposed for this year yet."),
            not honours.agreed
            and t("Proposals are made once the score table of the year is agreed."),
        ),
    )
    dossier = button(t("🗂 Dossier"), "dossier.show", *key, role="link")
    rows = (*current_page.turning, *_list_exits(honours, [dossier], t))
    return compose(layout, rows, route=current_page.route)


def render_planned_honours(
    honours: YearHonours, plan: HonourPlan, t: Translator, *, is_head: bool
) -> Screen:
    """Show the ranking with each unit's honour to the head, or to a deputy in the chair."""
    key = (plan.cluster_id, plan.year)
    proposals = {
        proposal.proposal_id: proposal for card in honours.honours for proposal in card.proposals
    }
    ranking = lay_out_ranking(
        choose_top_rows(plan), lambda row: _make_row_route(plan, row), t, proposals
    )
    layout = _lay_out_honours(honours, t)
    layout = replace(
        layout,
        body=join_paragraphs(explain_suggested_honours(plan, t), layout.body),
        entries=(*layout.entries, *warn_of_quotas(plan, t, may_edit=True), *ranking.entries),
    )
    main, *others = _list_steps(plan, t, is_head=is_head)
    links = [*others, *list_plan_links(plan, 0, t), button(t("Quotas"), "honours.quotas", *key)]
    rows = ((replace(main, style="primary"),), *_list_exits(honours, links, t))
    route = pack("honours.show", *key)
    return compose(layout, rows, route=route, page=PageParts(table=ranking.table))


def _lay_out_honours(honours: YearHonours, t: Translator) -> Layout:
    changed = [pair for card in honours.honours for pair in card.changed if honours.may_see]
    return Layout(
        t("Proposals for honours in %(year)s", year=honours.year),
        body=_count_against_quotas(honours, t),
        entries=(
            *list_warnings([_warn_of_old_ranks(honours, t)]),
            *(
                Entry(
                    t("Changed since it was proposed"),
                    note=_describe_change(was, now, t),
                    warns=True,
                )
                for was, now in changed
            ),
        ),
    )


def _count_against_quotas(honours: YearHonours, t: Translator) -> Markup:
    """Say how many of each honour's places are taken, once somebody is proposed for it."""
    return join_lines(
        *(
            t(
                "%(honour)s: %(count)s/%(quota)s of the quota",
                honour=name_proposed_honour(card.proposals[0], t),
                count=count,
                quota=card.quota,
            )
            for card in honours.honours
            if card.quota
            and (count := sum(proposal.state in _ACTIVE_STATES for proposal in card.proposals))
        )
    )


def _make_row_route(plan: HonourPlan, row: PlanRow) -> str:
    """Return the route to the unit's one proposal, else to the choice of its honour."""
    if [unit_honour.stand for unit_honour in row.honours] == [Stand.PROPOSED]:
        return pack("honours.proposal", row.honours[0].proposal_id)
    return pack("honours.row", plan.cluster_id, plan.year, row.unit_id, 0)


def _list_steps(plan: HonourPlan, t: Translator, *, is_head: bool) -> list[Button]:
    """List what can be done next, the most pressing first."""
    key = (plan.cluster_id, plan.year)
    steps = [offer_level(plan, 0, t)] if plan.lacks_level else []
    unnamed = [
        unit_honour
        for unit_honour in plan.select(Stand.PROPOSED)
        if unit_honour.honour.code == UNNAMED.code
    ]
    if is_head and unnamed:
        steps.append(button(t("Name the honour"), "honours.row", *key, unnamed[0].unit_id, 0))
    if plan.needs_votes:
        steps.append(button(t("Put them to the vote"), "honours.vote", *key))
    if is_head and plan.recordable:
        steps.append(button(t("Agreed already: put in the dossier"), "honours.making", *key))
    return [*steps, button(t("🗂 Dossier"), "dossier.show", *key)]


def _list_exits(honours: YearHonours, links: list[Button], t: Translator) -> Rows:
    years = [
        button(t("🏅 Year %(year)s", year=year), "honours.show", honours.cluster_id, year)
        for year in honours.other_years
    ]
    return as_links(*links, *years, home_button(t))


def _describe_proposal(proposal: ProposedHonour, t: Translator) -> Markup:
    details = _format_rank_and_vote(proposal.rank, proposal.vote, t)
    return Markup("{}{}: {}").format(
        name_proposed_honour(proposal, t), details, describe_state(proposal, t)
    )


def _format_rank_and_vote(rank: int | None, vote: Vote | None, t: Translator) -> Markup:
    details = [t("rank %(rank)s", rank=rank) if rank else Markup(), format_vote_count(vote, t)]
    joined = Markup(", ").join(detail for detail in details if detail)
    return Markup(" ({})").format(joined) if joined else Markup()


def _warn_of_old_ranks(honours: YearHonours, t: Translator) -> Markup:
    """Tell every reader when the ranks beside the proposals may not be the table's."""
    if honours.agreed:
        moved = any(was.rank != now.rank for card in honours.honours for was, now in card.changed)
        warning = t("⚠️ The ranking has changed. Each proposal shows the rank of its day.")
        return warning if moved else Markup()
    if not any(proposal.rank for card in honours.honours for proposal in card.proposals):
        return Markup()
    return t(
        "⚠️ The score table has been reopened. Ranks and votes below are those of the day of the "
        "proposal; the present ranks may differ."
    )


def _describe_change(was: ProposedHonour, now: UnproposedUnit, t: Translator) -> Markup:
    change = t("rank %(rank)s when it was proposed", rank=was.rank or "–")
    if now.why in BARRING | {HonourObstacle.NOT_PASSED} or was.rank == now.rank:
        change = explain_omission(now, t)
    return Markup("{}{}: {}").format(
        now.unit_name, _format_rank_and_vote(now.rank, now.vote, t), change
    )
