"""How a score table's final points were found, and where that is not the adopted method."""

from collections.abc import Sequence

from markupsafe import Markup, escape

from handlers.criteria.final_score_words import describe_final_score, name_method
from handlers.scoring.layouts import list_warnings
from handlers.toolkit.formatting import period_name
from handlers.toolkit.i18n import Translator
from handlers.toolkit.layout import Entry
from handlers.toolkit.screen import NO_WORDS, Button, button, shorten_names
from models.criteria.rules.derived_periods import is_averaged, is_weighted
from models.criteria.rules.settings import Layer
from models.scoring.queries.score_table.scores import PeriodGap, ScoreTable, TableRow
from models.scoring.rules.final_points import (
    DEFAULT_METHOD,
    counts_appraisal,
    counts_cross_scores,
    drop_cross_scores,
    list_precedence,
)
from models.scoring.rules.stages import Stage
from models.scoring.tables import PeriodCode

_USUAL_ORDER = list_precedence(DEFAULT_METHOD)
_ROOM_FOR_NAMES = 400
_PERIODS_NAMED = 4


def has_usual_method(table: ScoreTable) -> bool:
    """Say whether the table counts as that of a cluster which has chosen no method."""
    rule = table.table.final_score
    if table.period.of_periods or rule.method == "weighted":
        return False
    return list_precedence(rule) == _USUAL_ORDER


def describe_method(table: ScoreTable, t: Translator) -> Markup:
    """State the method that the table has applied."""
    sentences = (
        [_describe_derivation(table, t)]
        if table.period.of_periods
        else _describe_counted_layers(table, t)
    )
    return Markup(" ").join(sentences)


def _describe_derivation(table: ScoreTable, t: Translator) -> Markup:
    count = len(table.table.items)
    if is_weighted(table.table):
        return t(
            "Final points are the average of %(count)s periods, weighted so that each month counts "
            "the same.",
            count=count,
        )
    if is_averaged(table.table):
        return t("Final points are the average of the totals of %(count)s periods.", count=count)
    return t.n(
        "Final points are the total of %(count)s period.",
        "Final points are the sum of the totals of %(count)s periods.",
        count,
    )


def _describe_counted_layers(table: ScoreTable, t: Translator) -> list[Markup]:
    rule = table.table.final_score
    without_peers = drop_cross_scores(rule, keeps_self_scores=table.keeps_self_scores)
    sentences = [describe_final_score(rule if table.asked_of_peers else without_peers, t)]
    if table.asked_of_peers and not counts_cross_scores(rule):
        sentences.append(t("Cross-scores do not count towards them."))
    if rule.method != "weighted":
        return sentences

    if has_counted_cross_scores(table) and _has_items_without_peers(table):
        method = name_method(without_peers, t)
        sentences.append(t("Items without cross-scores count %(method)s.", method=method))
    if any(Layer.AGREED in item.reasons for row in table.rows for item in row.items.values()):
        sentences.append(t("An item that was changed in the open table counts as agreed."))
    return sentences


def _has_items_without_peers(table: ScoreTable) -> bool:
    is_partial = not table.asked_of_peers.issuperset(table.table.codes)
    return is_partial or any(row.lacks_cross_scores for row in table.rows)


# -- where the method could not be followed --------------------------------------------------------


def _lacks_cross_scoring(table: ScoreTable) -> bool:
    return counts_cross_scores(table.table.final_score) and not table.asked_of_peers


def warn_of_method(table: ScoreTable, t: Translator) -> Markup:
    """Say that the adopted method needs a cross-scoring which has not taken place."""
    if not _lacks_cross_scoring(table):
        return NO_WORDS
    method = name_method(table.table.final_score, t)
    return t(
        "No cross-scoring has taken place, although the criteria table counts %(method)s.",
        method=method,
    )


def uses_appraisal(table: ScoreTable, row: TableRow) -> bool:
    """Say whether an appraisal would count for any of a unit's standard items."""
    rule = table.table.final_score
    is_all_asked = table.asked_of_peers.issuperset(table.table.standard_codes)
    if is_all_asked and not row.lacks_cross_scores:
        return counts_appraisal(rule)
    return counts_appraisal(drop_cross_scores(rule))


def has_counted_cross_scores(table: ScoreTable) -> bool:
    """Say whether cross-scoring has taken place, and goes into the final points."""
    return bool(table.asked_of_peers) and counts_cross_scores(table.table.final_score)


def say_unappraised(table: ScoreTable, units: str, t: Translator) -> Markup:
    """Name units that nobody has appraised, and say what counts instead."""
    if has_counted_cross_scores(table):
        return t(
            "Not appraised, so items without cross-scores keep their self-scores: %(units)s.",
            units=units,
        )
    return t("Not appraised, so their self-scores count: %(units)s.", units=units)


def offer_cross_scoring(table: ScoreTable, t: Translator) -> Button | None:
    """Lead the head to the cross-scoring that the method needs, while it can still be opened."""
    if not _lacks_cross_scoring(table) or table.stage.is_open:
        return None
    route = "agreeing.close" if table.stage is Stage.SCORING else "cross.setup"
    return button(t("Cross-score first"), route, table.period.period_id)


def list_method_warnings(table: ScoreTable, t: Translator) -> tuple[Entry, ...]:
    """Warn the head of what has not been counted as the criteria table provides."""
    unscored = [row.short_name for row in table.rows if row.lacks_cross_scores]
    has_zeros = not table.stage.is_fixed and any(
        item.gap is PeriodGap.NOT_SUBMITTED and not item.final
        for row in table.rows
        for item in row.items.values()
    )
    return list_warnings(
        warn_of_method(table, t),
        unscored and _say_unscored(t.joined(shorten_names(unscored, _ROOM_FOR_NAMES)), t),
        has_zeros
        and t(
            "A period that was not submitted counts 0. To enter its points, choose the unit in the "
            "score table."
        ),
    )


def _say_unscored(units: str, t: Translator) -> Markup:
    return t("Counted without cross-scores, as too few were received: %(units)s.", units=units)


def note_missing_scores(table: ScoreTable, row: TableRow, t: Translator) -> Markup:
    """Say briefly which scores a unit's total lacks, for its row on a screen."""
    if row.lacks_cross_scores:
        return t("no cross-scores")
    if codes := _list_gaps(row, PeriodGap.NOT_SUBMITTED):
        return t("not submitted: %(periods)s", periods=name_periods(codes, table.period.year, t))
    return NO_WORDS


def name_periods(codes: Sequence[str], year: int, t: Translator) -> Markup:
    """Name a few periods of a year for a screen, or count many."""
    if len(codes) > _PERIODS_NAMED:
        return t.n("%(count)s period", "%(count)s periods", len(codes))
    return _join_periods(codes, year, t)


def list_method_remarks(table: ScoreTable, t: Translator) -> list[Markup]:
    """List for a paper an unusual method, and every score that it has had to do without."""
    unscored = [row.name for row in table.rows if row.lacks_cross_scores]
    remarks = [
        NO_WORDS if has_usual_method(table) else describe_method(table, t),
        warn_of_method(table, t),
        _say_unscored(t.joined(unscored), t) if unscored else NO_WORDS,
        *(remark for row in table.rows for remark in _explain_gaps(table, row, t)),
    ]
    return [remark for remark in remarks if remark]


def _explain_gaps(table: ScoreTable, row: TableRow, t: Translator) -> list[Markup]:
    unsubmitted = _list_gaps(row, PeriodGap.NOT_SUBMITTED)
    entered = [code for code in unsubmitted if row.items[code].final]
    zeros = [code for code in unsubmitted if code not in entered]
    uncounted = _list_gaps(row, PeriodGap.NOT_COUNTED)

    def name(codes: list[str]) -> dict[str, str]:
        return {"unit": row.name, "periods": _join_periods(codes, table.period.year, t)}

    remarks = []
    if zeros:
        remarks.append(t("%(unit)s: %(periods)s not submitted, counted as 0.", **name(zeros)))
    if entered:
        remarks.append(
            t("%(unit)s: %(periods)s not submitted; points were entered later.", **name(entered))
        )
    if uncounted:
        remarks.append(t("%(unit)s: %(periods)s left out of the average.", **name(uncounted)))
    return remarks


def _list_gaps(row: TableRow, gap: PeriodGap) -> list[str]:
    if not row.of_periods:
        return []
    return [code for code, item in row.items.items() if item.gap is gap]


def _join_periods(codes: Sequence[str], year: int, t: Translator) -> Markup:
    return escape(t.joined(period_name(PeriodCode(code), year, t) for code in codes))
