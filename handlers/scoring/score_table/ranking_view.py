"""The score table of all units, and the words for ranks, grades and proposals."""

from collections.abc import Mapping, Sequence
from dataclasses import replace
from decimal import Decimal

from markupsafe import Markup

from handlers.criteria.final_score_words import label_score_layer
from handlers.scoring.buttons import lead_with_primary, make_secondary_button
from handlers.scoring.layouts import join_with_dots, list_warnings
from handlers.scoring.papers.score_table_words import has_unchecked_floor
from handlers.scoring.wording.approval_words import describe_approval, make_stage_status
from handlers.scoring.wording.method_words import (
    describe_method,
    has_usual_method,
    note_missing_scores,
)
from handlers.scoring.wording.proxy_words import format_who_entered_sheet
from handlers.toolkit.formatting import (
    bold,
    describe_departure,
    explain_lower_grade,
    period_of,
)
from handlers.toolkit.i18n import Translator
from handlers.toolkit.layout import Details, Entry, Figure, Layout, Status
from handlers.toolkit.navigation import make_home_row
from handlers.toolkit.paging import select_page
from handlers.toolkit.route import pack
from handlers.toolkit.screen import (
    NO_WORDS,
    Rows,
    Screen,
    WideRow,
    WideTable,
    compose,
    join_lines,
    join_paragraphs,
    to_plain_text,
)
from models.criteria.rules.labels import write_label
from models.criteria.rules.settings import Layer
from models.honours.rules.honours import strip_honour_prefix
from models.scoring.queries.score_table.scores import ScoreTable, TableItem, TableRow
from models.scoring.rules.stages import Stage, TableApproval
from models.shared.text import lower_article

PER_PAGE = 10


def join_reasons(scores: TableItem, t: Translator) -> str:
    """Return why an item was changed, as plain text; of two changes, each with its own reason."""
    if len(set(scores.reasons.values())) <= 1:
        return scores.why
    return "; ".join(
        f"{label_score_layer(layer, t).striptags()}: {reason.rstrip('. ')}"
        for layer, reason in scores.reasons.items()
    )


def render_table(
    state: ScoreTable,
    page: int,
    ways: Rows,
    t: Translator,
    own_unit_id: int | None,
    warnings: Sequence[Entry],
    *,
    is_head: bool,
) -> Screen:
    """Show one page of the score table; `ways` are the buttons for the reader's next steps.

    A member sees its own points first. The head comes for the whole list, which then begins higher.
    """
    period_id = state.period.period_id
    listed = select_page(state.rows, page, PER_PAGE, "ranking.show", period_id)
    is_provisional = state.ranked and not state.is_agreed
    is_published = state.stage is Stage.PUBLISHED
    details = join_paragraphs(
        join_lines(*(_explain_row(row, state, t) for row in listed.rows)),
        join_lines(
            format_legend(state, t),
            any(row.honour for row in listed.rows) and t("→ shows the proposed honour"),
            not is_published and has_usual_method(state) and describe_method(state, t),
        ),
    )
    own = next((row for row in state.rows if row.unit_id == own_unit_id), None)
    sensitive = state.sensitive and t(
        "Another fair way of adding up the cross-scores would propose other units. Please look at "
        "them before agreeing."
    )
    layout = Layout(
        t("The score table"),
        context=join_with_dots(
            period_of(state.period, t), is_provisional and t("provisional ranks")
        ),
        status=make_stage_status(state.stage, t, awaits_new_vote=state.awaits_new_vote),
        due=describe_objection_time(state, t),
        figure=_make_own_figure(state, own, t) if own and not is_head else None,
        body=_qualify_table(state, t),
        entries=(
            *warnings,
            *list_warnings(sensitive),
            *(replace(_list_unit(row, state, t), mine=row is own) for row in listed.rows),
        ),
        details=Details(t("Details"), details) if details else None,
        section=t("Scoring results"),
        keeps_list=is_published,
    )
    files = (
        make_secondary_button(t("🖼 Picture"), "ranking.picture", period_id),
        make_secondary_button("📄 PDF", "ranking.pdf", period_id),
        make_secondary_button("📊 Excel", "ranking.excel", period_id),
    )
    rows = (*lead_with_primary(ways), *listed.turning, files, make_home_row(t))
    return compose(layout, rows, route=listed.route)


def _make_own_figure(state: ScoreTable, row: TableRow, t: Translator) -> Figure | None:
    if row.final is None:
        return None
    rank = make_rank_status(state, row, t)
    return Figure(
        t.points(row.final), join_with_dots(t("points for our unit"), rank and rank.label)
    )


def make_rank_status(state: ScoreTable, row: TableRow, t: Translator) -> Status | None:
    """Return a unit's place among the ranked units; None if it has no rank."""
    if not state.ranked or row.rank is None:
        return None
    place = {"rank": row.rank, "all": sum(other.rank is not None for other in state.rows)}
    if row.tied:
        return Status(t("Shared rank %(rank)s/%(all)s", **place), "good")
    return Status(t("Rank %(rank)s/%(all)s", **place), "good")


def describe_objection_time(state: ScoreTable, t: Translator) -> Markup:
    """Say until when units may object; empty if they cannot."""
    if state.takes_objections_until_count:
        return t("Units can object until the votes are counted.")
    if state.stage is not Stage.REVIEW or state.period.is_review_over:
        return NO_WORDS
    until = state.period.review_due_at
    return t("Objections close at %(when)s.", when=t.moment(until)) if until else NO_WORDS


def explain_grade(row: TableRow, state: ScoreTable, t: Translator) -> Markup:
    """Name a unit's grade with the reason for a lower one, and its grounds of ineligibility."""
    bands = [band for band in state.table.grades if state.ranked and band.code == row.grade]
    grounds = [ground for ground in state.table.ineligibility if ground.code in row.grounds]
    return join_lines(
        *(Markup("{}: {}").format(band.code, t.pick(band.vi, band.en)) for band in bands),
        row.held_back and explain_lower_grade(row.held_back, t),
        _qualify_grade(row, state, t),
        describe_departure(row.left_on, t),
        *(t("⛔ %(grounds)s", grounds=t.pick(ground.vi, ground.en)) for ground in grounds),
    )


def list_proposals(row: TableRow, state: ScoreTable, t: Translator) -> Markup:
    """Name the honours that a unit is proposed for; empty if there are none."""
    return _describe_proposal(row, state, t).removeprefix("→ ") if row.honour else NO_WORDS


def name_honour(state: ScoreTable, code: str, t: Translator) -> str:
    """Name one of the table's honours by its code."""
    honour = next(candidate for candidate in state.table.honours if candidate.code == code)
    return t.pick(honour.vi, honour.en)


def name_honour_in_sentence(state: ScoreTable, code: str, t: Translator) -> str:
    """Name one of the table's honours without the “Propose” with which tables begin it."""
    return lower_article(strip_honour_prefix(name_honour(state, code, t)))


def tabulate_scores(state: ScoreTable, t: Translator, own_unit_id: int | None = None) -> WideTable:
    """Return all units as one table for the page; a layer is given where it is not the result."""
    layers = [
        layer
        for layer in state.layers
        if any(row.layers.get(layer, row.final) != row.final for row in state.rows)
    ]
    labels = (label_score_layer(x, t, of_periods=state.period.of_periods) for x in layers)
    titles = [t("%(layer)s, if different", layer=label.capitalize()) for label in labels]
    names = (t("Unit"), t("Rank"), t("Points"), *titles, t("Grade"), t("Proposal"), t("Note"))
    return WideTable(
        tuple(map(to_plain_text, names)),
        tuple(
            WideRow(
                _list_cells(row, state, layers, t),
                pack("ranking.unit", row.sheet_id, 0) if has_details(row, state) else "",
                mine=row.unit_id == own_unit_id,
            )
            for row in state.rows
        ),
    )


def _list_cells(
    row: TableRow, state: ScoreTable, layers: Sequence[Layer], t: Translator
) -> tuple[str, ...]:
    if not row.submitted:
        return (row.listed_name, *[""] * (len(layers) + 4), to_plain_text(t("no sheet")))
    held_back = row.held_back and state.ranked and explain_lower_grade(row.held_back, t)
    notes = (
        describe_departure(row.left_on, t),
        row.tied and t("tied"),
        note_missing_scores(state, row, t),
        held_back,
        format_who_entered_sheet(row.proxy, t),
        _qualify_grade(row, state, t),
        *(f"⛔ {note}" for note in row.grounds),
    )
    return (
        row.listed_name,
        str(row.rank or "") if state.ranked else "",
        t.points(row.final) if row.final is not None else to_plain_text(_explain_no_final(row, t)),
        *(_format_layer_cell(row, layer, t) for layer in layers),
        row.grade if state.ranked else "",
        _shorten_proposal(row, state, t) if row.honour else "",
        "; ".join(to_plain_text(note, 200) for note in notes if note),
    )


def _format_layer_cell(row: TableRow, layer: Layer, t: Translator) -> str:
    if layer not in row.layers:
        return "–"
    return "" if row.layers[layer] == row.final else t.points(row.layers[layer])


def _qualify_table(state: ScoreTable, t: Translator) -> Markup:
    """Say how far the table is agreed, by which unusual method, and what could still change it."""
    provisional = not state.stage.is_fixed
    approval = describe_approval(state.approval, state.version, t)
    is_settled = state.stage is Stage.PUBLISHED and state.approval is TableApproval.APPROVED
    return join_lines(
        approval and not is_settled and bold(approval),
        not has_usual_method(state) and describe_method(state, t),
        provisional
        and not state.ranked
        and t("Ranks are shown once all units' points are visible."),
        state.undecided
        and t(
            "Units are tied for %(honours)s, so a vote must decide.",
            honours=t.joined(name_honour_in_sentence(state, code, t) for code in state.undecided),
        ),
    )


def _list_unit(row: TableRow, state: ScoreTable, t: Translator) -> Entry:
    # Without ranks the rows have no numbers, which would be read as ranks.
    label = f"{row.rank or '–'}. {row.listed_name}" if state.ranked else row.listed_name
    if not row.submitted:
        return Entry(label, note=t("no sheet"))
    remarks = (
        _explain_no_final(row, t) if row.final is None else "",
        t("tied") if row.tied else "",
        row.grade if state.ranked else "",
    )
    proposal = row.honour and f"→ {_shorten_proposal(row, state, t)}"
    return Entry(
        label,
        value="" if row.final is None else t.points(row.final),
        note=join_lines(
            Markup(" ").join(filter(None, (join_with_dots(*remarks), proposal))),
            note_missing_scores(state, row, t),
            describe_departure(row.left_on, t),
            row.grounds and t("⛔ %(grounds)s", grounds=", ".join(row.grounds)),
            format_who_entered_sheet(row.proxy, t),
        ),
        to=pack("ranking.unit", row.sheet_id, 0) if has_details(row, state) else "",
        short=f"{row.rank}. {row.short_name}" if row.rank else row.short_name,
    )


def _explain_row(row: TableRow, state: ScoreTable, t: Translator) -> Markup:
    """Give a unit's layers where they differ, and the reason for a lower grade."""
    reasons = join_lines(
        len(set(row.layers.values())) > 1
        and format_layers(row.layers, state.layers, t, of_periods=row.of_periods),
        row.held_back and state.ranked and f"{row.grade} " + explain_lower_grade(row.held_back, t),
        _qualify_grade(row, state, t),
    )
    return bold(row.short_name) + ": " + reasons if reasons and row.submitted else Markup()


def _explain_no_final(row: TableRow, t: Translator) -> Markup:
    return t("submitted, result not shown yet") if row.withheld else t("not yet complete")


def _qualify_grade(row: TableRow, state: ScoreTable, t: Translator) -> Markup:
    if not (state.ranked and has_unchecked_floor(row)):
        return Markup()
    return t("Graded by the entered totals; the minimum of parts or items is unchecked.")


def _describe_proposal(row: TableRow, state: ScoreTable, t: Translator) -> Markup:
    decided = ""
    if row.decided_by:
        decided = t(" (decided by %(step)s)", step=name_tie_break(row.decided_by, t))
    honours = "; ".join(name_honour(state, code, t) for code in row.honours)
    return t("→ %(honour)s%(decided)s", honour=honours, decided=decided)


def _shorten_proposal(row: TableRow, state: ScoreTable, t: Translator) -> str:
    """Name the honours without the words that a column's heading or the legend says."""
    return (
        to_plain_text(_describe_proposal(row, state, t), 200)
        .removeprefix("→ ")
        .replace("Đề nghị tặng ", "")
    )


def name_tie_break(step: str, t: Translator) -> Markup:
    """Name the rule that decided between units with equal points."""
    criterion, _, argument = step.partition(":")
    if criterion == "section":
        return t("the points of part %(code)s", code=write_label(argument))
    if criterion == "deductions":
        return t("fewer deductions")
    if criterion == "bonus":
        return t("the bonus points")
    return t("the average %(layer)s points", layer=label_score_layer(Layer(argument), t))


def format_layers(
    points: Mapping[Layer, Decimal],
    layers: tuple[Layer, ...],
    t: Translator,
    *,
    of_periods: bool,
) -> Markup:
    """Format each layer's points in order, with a dash for a layer that has none."""
    return Markup(" · ").join(
        Markup("{} {}").format(
            label_score_layer(layer, t, of_periods=of_periods),
            t.points(points[layer]) if layer in points else "–",
        )
        for layer in layers
    )


def format_legend(state: ScoreTable, t: Translator) -> Markup:
    """Explain the codes of the grades and grounds of ineligibility that occur in the table."""
    used = {row.grade for row in state.rows}
    bands = [entry for entry in state.table.grades if entry.code in used]
    grounds = {code for row in state.rows for code in row.grounds}
    return join_lines(
        *(f"{entry.code}: {t.pick(entry.vi, entry.en)}" for entry in bands),
        *(
            f"{entry.code}: {t.pick(entry.vi, entry.en)}"
            for entry in state.table.ineligibility
            if entry.code in grounds
        ),
    )


def has_details(row: TableRow, state: ScoreTable) -> bool:
    """Return whether the reader may see any points of the unit's items."""
    return bool(row.submitted and state.layers and any(item.layers for item in row.items.values()))
