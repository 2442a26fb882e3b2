"""The ranking with each unit's honour, and the screens on which the head changes it."""

from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, replace

from markupsafe import Markup

from handlers.honours.honour_words import describe_state, describe_vote, format_honour_name
from handlers.toolkit.formatting import describe_departure
from handlers.toolkit.i18n import Translator
from handlers.toolkit.layout import Entry, Layout, Status
from handlers.toolkit.layout_parts import list_warnings, make_rows
from handlers.toolkit.navigation import back_button, make_back_row
from handlers.toolkit.paging import select_page
from handlers.toolkit.route import pack
from handlers.toolkit.screen import (
    Button,
    PageParts,
    Rows,
    Screen,
    WideRow,
    WideTable,
    button,
    compose,
    join_lines,
    to_plain_text,
)
from models.criteria.rules.settings import Honour
from models.honours.queries.honour_plan import HonourPlan, PlanRow, Stand, UnitHonour
from models.honours.queries.honours import ProposedHonour
from models.honours.rules.honour_plan import LEVELS, UNNAMED, HonourSource
from models.honours.tables import HonourState
from models.record.rules import hash_value

NO_HONOUR = "none"
BEFORE_VOTE = -1
"""In place of a meeting's id: the change began on the read-back of the vote, and returns there."""
_PER_PAGE = 12


@dataclass(frozen=True, slots=True)
class RankingRows:
    """Rows of the ranking: as a list for a phone, and as a table for a PC."""

    entries: tuple[Entry, ...]
    table: WideTable


def abbreviate_code(code: str) -> str:
    """Return what stands for an honour's code in a button, which has no room for a long one."""
    return hash_value(code)[:8]


def choose_top_rows(plan: HonourPlan) -> list[PlanRow]:
    """Return the units that have an honour beside them, and the best one that has none."""
    first_without = next((row for row in plan.rows if not row.honours), None)
    return [row for row in plan.rows if row.honours or row is first_without][:_PER_PAGE]


def lay_out_ranking(
    rows: Sequence[PlanRow],
    route_of: Callable[[PlanRow], str],
    t: Translator,
    proposals: Mapping[int, ProposedHonour] | None = None,
) -> RankingRows:
    """Lay out the rows; each is a button if `route_of` gives it a route."""
    entries = []
    cells = []
    for row in rows:
        honours = [_describe_honour(unit_honour, proposals or {}, t) for unit_honour in row.honours]
        honour = Markup("; ").join(honours) or t("Not proposed")
        if row.left_on:
            honour = Markup("{} · ⚠️ {}").format(honour, describe_departure(row.left_on, t))
        status = _describe_row(row, t)
        route = route_of(row)
        points = "" if row.points is None else t.points(row.points)
        label = f"{row.rank}. {row.short_name}" if row.rank else row.short_name
        entries.append(Entry(label, points, status, honour, to=route))
        state = status.to_text().unescape() if status else ""
        cells.append(
            WideRow((row.short_name, str(row.rank or "–"), points, honour.unescape(), state), route)
        )
    columns = (t("Unit"), t("Rank"), t("Points"), t("Proposed for"), t("State"))
    return RankingRows(tuple(entries), WideTable(tuple(map(str, columns)), tuple(cells)))


def _describe_honour(
    unit_honour: UnitHonour, proposals: Mapping[int, ProposedHonour], t: Translator
) -> Markup:
    proposal = proposals.get(unit_honour.proposal_id)
    detail = Markup()
    if (
        unit_honour.stand is Stand.PROPOSED
        and proposal
        and proposal.state is not HonourState.PROPOSED
    ):
        detail = describe_state(proposal, t)
    elif unit_honour.stand in (Stand.PROPOSED, Stand.FAILED):
        detail = describe_vote(unit_honour.vote, t)
    elif unit_honour.stand is Stand.WITHDRAWN:
        detail = t("withdrawn")
    elif unit_honour.stand is Stand.LEFT_OUT:
        detail = t("vote passed, not yet proposed")
    name = format_honour_name(unit_honour.honour, t)
    return Markup("{} ({})").format(name, detail) if detail else Markup("{}").format(name)


def _describe_row(row: PlanRow, t: Translator) -> Status | None:
    stands = {unit_honour.stand for unit_honour in row.honours}
    if any(
        unit_honour.is_barred and unit_honour.stand in (Stand.PLANNED, Stand.PROPOSED)
        for unit_honour in row.honours
    ):
        return Status(t("not eligible"), "bad")
    if Stand.VOTING in stands:
        return Status(t("being voted on"), "waiting")
    if Stand.TIED in stands:
        return Status(t("tied, to be chosen"), "waiting")
    if Stand.PROPOSED in stands and Stand.PLANNED not in stands:
        return Status(t("is proposed"), "good")
    return Status(t("tied"), "waiting") if row.shares_rank and stands else None


def explain_suggested_honours(plan: HonourPlan, t: Translator) -> Markup:
    """Say where the suggestion comes from, while it is not settled."""
    source = {
        HonourSource.TABLE: t("Suggested by the criteria table; tap a unit to change it."),
        HonourSource.LAST_YEAR: t("Suggested as last year; tap a unit to change it."),
        HonourSource.USUAL: t("Suggested as is usual; tap a unit to change it."),
    }[plan.ground.source]
    return Markup() if plan.is_settled else source


def warn_of_quotas(plan: HonourPlan, t: Translator, *, may_edit: bool) -> tuple[Entry, ...]:
    """Warn of each honour that has more units than its quota."""
    warnings = (
        t(
            "⚠️ %(honour)s: %(count)s units, the quota is %(quota)s.",
            honour=format_honour_name(honour, t),
            count=count,
            quota=quota,
        )
        for honour, count, quota in plan.list_excesses()
    )
    shared = list_warnings(_describe_unusual_numbers(plan, t))
    if not may_edit:
        return (*list_warnings(warnings), *shared)
    route = pack("honours.quotas", plan.cluster_id, plan.year)
    return (*list_warnings(warnings, t("Quotas"), route), *shared)


def _describe_unusual_numbers(plan: HonourPlan, t: Translator) -> list[Markup]:
    """Say where an honour has more units than its usual number, which is no quota."""
    over_quota = [honour for honour, _, _ in plan.list_excesses()]
    ranks = {row.unit_id: row.rank for row in plan.rows}
    sentences = []
    for honour in plan.ground.table.honours:
        planned = [ranks[x.unit_id] for x in plan.select(Stand.PLANNED) if x.honour == honour]
        places = plan.ground.compute_quota(honour)
        if honour in over_quota or not 0 < places < len(planned):
            continue

        params = {"honour": format_honour_name(honour, t), "count": len(planned), "places": places}
        if planned[places - 1] == planned[places]:
            sentence = t(
                "⚠️ %(honour)s: %(count)s units instead of %(places)s, because of a tie.", **params
            )
        else:
            sentence = t("⚠️ %(honour)s: %(count)s units instead of the usual %(places)s.", **params)
        sentences.append(sentence)
    return sentences


def list_plan_links(plan: HonourPlan, meeting_id: int, t: Translator) -> list[Button]:
    """List the buttons that propose all units of a tie, change the level, and show the others."""
    key = (plan.cluster_id, plan.year)
    links = []
    for code, unit_ids in plan.group_tied().items():
        label = t("Propose all %(count)s tied units", count=len(unit_ids))
        links.append(
            button(label, "honours.share", *key, abbreviate_code(code), meeting_id, role="link")
        )
    links += list_level_links(plan, meeting_id, t)
    if hidden := len(plan.rows) - len(choose_top_rows(plan)):
        label = t.n("%(count)s other unit", "%(count)s other units", hidden)
        links.append(button(label, "honours.units", *key, meeting_id, role="link"))
    return links


def list_level_links(plan: HonourPlan, meeting_id: int, t: Translator) -> list[Button]:
    """List the link that changes the level, as long as the suggestion follows from that."""
    if plan.ground.source is not HonourSource.USUAL or plan.is_settled:
        return []
    return [replace(offer_level(plan, meeting_id, t), role="link")]


def offer_level(plan: HonourPlan, meeting_id: int, t: Translator) -> Button:
    """Return the button to the question whose honours the cluster proposes."""
    label = t("Choose the level of honours")
    return button(label, "honours.levels", plan.cluster_id, plan.year, meeting_id)


def list_levels(plan: HonourPlan, meeting_id: int, t: Translator) -> Rows:
    """Offer each authority by the name of its flag."""
    return tuple(
        (
            button(
                format_honour_name(flag, t),
                "honours.level",
                plan.cluster_id,
                plan.year,
                level,
                meeting_id,
                role="option",
            ),
        )
        for level, (flag, _) in LEVELS.items()
    )


def ask_level(plan: HonourPlan, meeting_id: int, t: Translator) -> Screen:
    """Ask whose honours the cluster proposes."""
    link = offer_level(plan, meeting_id, t)
    rows = (*list_levels(plan, meeting_id, t), (_offer_back(plan, meeting_id, t),))
    return compose(Layout(link.label), rows, route=link.to)


def _offer_back(plan: HonourPlan, meeting_id: int, t: Translator) -> Button:
    if meeting_id == BEFORE_VOTE:
        return back_button(t, "decide.list", plan.cluster_id)
    if meeting_id:
        return back_button(t, "chair.show", meeting_id)
    return back_button(t, "honours.show", plan.cluster_id, plan.year)


def render_units(plan: HonourPlan, meeting_id: int, page: int, t: Translator) -> Screen:
    """List the whole ranking, for an honour further down."""
    key = (plan.cluster_id, plan.year)
    current_page = select_page(plan.rows, page, _PER_PAGE, "honours.units", *key, meeting_id)
    ranking = lay_out_ranking(
        current_page.rows, lambda row: pack("honours.row", *key, row.unit_id, meeting_id), t
    )
    layout = Layout(t("Which unit is proposed?"), entries=ranking.entries)
    go_on = None
    if meeting_id == BEFORE_VOTE and not plan.is_settled:
        go_on = button(t("Go on with this list"), "decide.honours", *key, style="primary")
    rows = make_rows(go_on, *current_page.turning, _offer_back(plan, meeting_id, t))
    return compose(layout, rows, route=current_page.route, page=PageParts(table=ranking.table))


def ask_honour(plan: HonourPlan, row: PlanRow, meeting_id: int, t: Translator) -> Screen:
    """Offer the year's honours for one unit; another one can be typed."""
    args = (plan.cluster_id, plan.year, row.unit_id)
    proposed = [unit_honour for unit_honour in row.honours if unit_honour.stand is Stand.PROPOSED]
    planned = {
        unit_honour.honour.code for unit_honour in row.honours if unit_honour.stand is Stand.PLANNED
    }
    hidden = {UNNAMED.code, *(unit_honour.honour.code for unit_honour in proposed)}
    is_unnamed = any(unit_honour.honour.code == UNNAMED.code for unit_honour in proposed)
    act = "honours.set" if is_unnamed else "honours.plan"

    def offer(name: str, code: str, *, chosen: bool = False) -> Button:
        label = f"✅ {name}" if chosen else name
        return button(label, act, *args, code, meeting_id, role="option", selected=chosen)

    choices = [
        offer(
            format_honour_name(honour, t),
            abbreviate_code(honour.code),
            chosen=honour.code in planned,
        )
        for honour in plan.ground.table.honours
        if honour.code not in hidden
    ]
    if planned or not proposed:
        choices.append(offer(t("Not proposed"), NO_HONOUR))
    question = (
        t("Which further honour is the unit proposed for?")
        if proposed and not is_unnamed
        else t("Which honour is the unit proposed for?")
    )
    layout = Layout(
        row.name,
        context=t("rank %(rank)s", rank=row.rank) if row.rank else t("not ranked"),
        status=Status(describe_departure(row.left_on, t), "bad") if row.left_on else None,
        entries=tuple(
            Entry(
                to_plain_text(format_honour_name(unit_honour.honour, t)),
                status=Status(t("is proposed"), "good"),
                to=pack("honours.proposal", unit_honour.proposal_id),
            )
            for unit_honour in proposed
        ),
        question=question,
        footnote=t("For another honour, type its name."),
        placeholder=t("Name of another honour"),
    )
    rows = make_rows(*choices, _offer_back(plan, meeting_id, t))
    route = pack("honours.row", *args, meeting_id)
    asks = pack("honours.named", *args, meeting_id)
    return compose(layout, rows, route=route, asks=asks)


def confirm_proposing_without_vote(
    plan: HonourPlan, t: Translator, *, needs_consent: bool
) -> Screen:
    """Read back the honours that become proposals without a vote in the bot."""
    key = (plan.cluster_id, plan.year)
    rows = {row.unit_id: row for row in plan.rows}
    layout = Layout(
        t("Has the cluster agreed on these honours?"),
        entries=tuple(
            Entry(
                rows[pick.unit_id].name,
                note=join_lines(
                    format_honour_name(pick.honour, t),
                    describe_departure(rows[pick.unit_id].left_on, t),
                ),
            )
            for pick in plan.recordable
        ),
        footnote=t("They go into the dossier without a further vote here; each unit is told."),
    )
    label = t("Yes, put them in the dossier")
    if needs_consent:
        warning = t(
            "⚠️ This year's honours were put to the vote, and no vote has passed these. Another "
            "office holder must confirm them, and all units are told."
        )
        layout = replace(layout, body=warning, footnote="")
        label = t("Ask for confirmation")
    yes = button(label, "honours.made", *key, style="primary")
    return compose(
        layout,
        ((yes,), (_offer_back(plan, 0, t),)),
        route=pack("honours.making", *key),
        kept={"picks": [[pick.unit_id, pick.honour.code] for pick in plan.recordable]},
    )


def render_quotas(plan: HonourPlan, t: Translator) -> Screen:
    """List the year's honours with their quotas."""
    key = (plan.cluster_id, plan.year)
    ground = plan.ground
    entries = tuple(
        Entry(
            format_honour_name(honour, t),
            str(ground.compute_quota(honour)),
            note=ground.quotas.get(honour.code, (0, ""))[1],
            to=pack("honours.quota", *key, honour.code),
        )
        for honour in ground.table.honours
        if honour.code != UNNAMED.code
    )
    layout = Layout(
        t("Quotas of %(year)s", year=plan.year),
        entries=entries,
        footnote=t("The suggestion follows these numbers. Proposing more only gives a warning."),
    )
    return compose(layout, ((_offer_back(plan, 0, t),),), route=pack("honours.quotas", *key))


def ask_quota(plan: HonourPlan, honour: Honour, t: Translator) -> Screen:
    """Ask for the year's quota of one honour."""
    key = (plan.cluster_id, plan.year)
    layout = Layout(
        format_honour_name(honour, t),
        body=t("Places so far: %(count)s", count=plan.ground.compute_quota(honour)),
        question=t("Please type how many units may be proposed."),
    )
    return compose(
        layout,
        (make_back_row(t, "honours.quotas", *key),),
        route=pack("honours.quota", *key, honour.code),
        asks=pack("honours.counted", *key, honour.code),
    )
