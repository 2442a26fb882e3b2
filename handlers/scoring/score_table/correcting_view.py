"""The screens and letters about changing one score of the open table."""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace
from datetime import datetime
from decimal import Decimal

from markupsafe import Markup

from handlers.scoring.buttons import make_secondary_button
from handlers.scoring.layouts import lay_out_news, name_item
from handlers.scoring.rulings.offered_points import list_choice_buttons, offer_points
from handlers.scoring.rulings.typed_points_view import (
    ask_for_points,
    list_waiting_reason,
    store_ruling,
)
from handlers.scoring.score_table.ranking_view import name_honour_in_sentence
from handlers.scoring.score_table.stage_changes_view import render_letter_with_table_link
from handlers.scoring.score_table.unit_result_view import list_layers
from handlers.scoring.wording.item_points import format_caption, format_item_points
from handlers.toolkit.correction_preview import Correction, preview_correction
from handlers.toolkit.formatting import cite_item, format_highest_points
from handlers.toolkit.i18n import Translator
from handlers.toolkit.layout import Entry, Figure, Layout, Status
from handlers.toolkit.navigation import make_back_row
from handlers.toolkit.route import pack
from handlers.toolkit.screen import NO_WORDS, Button, Screen, button, compose, join_lines
from models.criteria.rules.kinds.rule import Compared
from models.criteria.rules.table import Item
from models.scoring.queries.period import PeriodState
from models.scoring.queries.score_table.changes import ListedChange
from models.scoring.queries.score_table.scores import ScoreTable, TableRow
from models.scoring.rules.typed_points import Ruling
from models.scoring.tables import Reopening
from models.shared.topic_names import make_cluster_topic
from models.voting.rules.motion import MotionKind

OTHERS_SHOWN = 4
"""Other units whose new rank gets a row; the rest are counted."""


@dataclass(frozen=True, slots=True)
class ChangeEffect:
    """The table before and after one item's correction, and what rests on the table."""

    before: ScoreTable
    after: ScoreTable
    sheet_id: int
    item: Item
    reason: str
    confirmers: Sequence[str]
    """The units that have somebody to confirm it."""
    needs_vote: bool
    has_honours: bool
    is_sent: bool
    is_alone: bool
    """No other unit has ever joined, so the head needs no confirmation."""
    needs_approval: bool
    """It takes a vote or a second office."""
    is_head: bool
    is_chairing: bool
    earlier_points: Decimal | None
    """The item's points before its last change, if that can be taken back."""
    running_vote: MotionKind | None
    """The open vote on the scores, if the reader is the head; no other can be opened beside it."""
    outdates_vote: bool
    """The units are voting on the table as it is before the change."""
    result: str
    """The new result with its unit, as plain text, if the item's points are computed."""
    needs_seconding: bool
    """After one of the `confirmers`, another unit must confirm it too."""

    @property
    def item_args(self) -> tuple[int, int]:
        """The sheet's id and the item's number, as routes take them."""
        return self.sheet_id, list(self.pair_rows()[0][0].items).index(self.item.code) + 1

    @property
    def points(self) -> tuple[Decimal | None, Decimal | None]:
        """The item's points before and after."""
        old, new = self.pair_rows()[0]
        return old.items[self.item.code].final, new.items[self.item.code].final

    @property
    def period_id(self) -> int:
        """The id of the table's period."""
        return self.before.period.period_id

    def pair_rows(self) -> list[tuple[TableRow, TableRow]]:
        """Return each unit's old and new row, the corrected unit's first."""
        old = {row.sheet_id: row for row in self.before.rows}
        pairs = [(old[row.sheet_id], row) for row in self.after.rows]
        return sorted(pairs, key=lambda pair: pair[0].sheet_id != self.sheet_id)


def format_points(points: Decimal | None, t: Translator) -> str:
    """Format points, or a dash for none."""
    return "–" if points is None else t.points(points)


def name_change(
    label: str, item: Item | None, old: Decimal | None, new: Decimal | None, t: Translator
) -> Markup:
    """Say in one line how an item's points change."""
    code = cite_item(label, t)
    if old == new:
        return t("%(code)s: different result, same points", code=code)
    return t(
        "%(code)s: %(old)s → %(new)s points",
        code=code,
        old=format_item_points(item, old, t),
        new=format_item_points(item, new, t),
    )


def offer_retraction(change: ListedChange, number: int, t: Translator) -> Button:
    """Return the button that leads to taking back the last change of the item with this number."""
    label = t("Undo %(code)s for %(unit)s", code=cite_item(change.label, t), unit=change.short_name)
    return button(label, "agreeing.retract", change.sheet_id, number, role="link")


def ask_right_points(
    row: TableRow,
    item: Item,
    number: int,
    ruling: Ruling,
    t: Translator,
    links: Sequence[Button] = (),
    *,
    for_vote: bool,
) -> Screen:
    """Ask for the right points and the reason; once there are points, for the reason alone."""
    if typed := ruling.value:
        question = t("Why should it be %(points)s?", points=typed)
    elif ruling.choices:
        question = ask_for_points(item, t)
    elif isinstance(item.rule, Compared):
        question = t("Please type the correct result and the reason: 108.5 because …")
    else:
        question = t(
            "What are the correct points (0 to %(max)s), and why?",
            max=format_highest_points(item, t),
        )
    final = format_item_points(item, row.items[item.code].final, t)
    layout = Layout(
        name_item(item, t, 200),
        context=row.name,
        figure=Figure(final, format_caption(item, t)),
        entries=(*list_layers(row, item, t), *list_waiting_reason(ruling, t)),
        question=question,
        section=t("Correct the points of %(unit)s", unit=row.short_name),
        placeholder=t("Reason") if typed else t("Correction and reason"),
    )
    details = make_secondary_button(t("Evidence, history"), "ranking.item", row.sheet_id, number)
    back = make_back_row(t, "decide.unit" if for_vote else "ranking.unit", row.sheet_id, 0)
    purpose = [1] if for_vote else []
    screen = compose(
        layout,
        ((*links, details), back),
        route=pack("agreeing.correcting", row.sheet_id, number, *purpose),
        asks=pack("agreeing.corrected", row.sheet_id, number, *purpose),
        kept=store_ruling(ruling) if ruling.may_change or ruling.reason else {},
    )
    return offer_points(screen, list_choice_buttons(ruling.choices, t))


def _describe(change: ChangeEffect, t: Translator, confirming: Entry | None = None) -> Correction:
    old, _ = change.pair_rows()[0]
    what_stays = (
        t("What was sent and the record stay as they are.")
        if change.is_sent
        else t("The record keeps the earlier points and the reason.")
    )
    return Correction(
        section=t("Correct the points of %(unit)s", unit=old.short_name),
        change=name_change(change.item.label, change.item, *change.points, t),
        reason=change.reason,
        consequences=[
            *list_moves(change, t),
            confirming,
            t("The units vote on the score table again") if change.needs_vote else None,
            t("The sent dossier needs a correction") if change.is_sent else None,
        ],
        stays=join_lines(
            change.has_honours
            and t("The honours stay as they were voted; only a new vote changes them."),
            what_stays,
        ),
        context=f"{old.short_name} · {name_item(change.item, t)}",
    )


def list_moves(change: ChangeEffect, t: Translator, others: int = OTHERS_SHOWN) -> Iterator[Entry]:
    """Yield the new result and total, and each honour, rank, grade and running vote that moves."""
    pairs = change.pair_rows()
    old, new = pairs[0]
    yield from _list_new_result(change, t)
    totals = f"{format_points(old.final, t)} → {format_points(new.final, t)}"
    yield Entry(t("Total of %(unit)s", unit=old.short_name), totals)
    if change.outdates_vote:
        yield Entry(t("The open vote on the table will have to be held again"), warns=True)
    for old, new in pairs:
        if old.grade != new.grade:
            yield Entry(t("Grade of %(unit)s", unit=old.short_name), f"{old.grade} → {new.grade}")
    if not change.before.ranked:
        return
    for old, new in pairs:
        if old.honour != new.honour and not change.has_honours:
            yield Entry(_describe_honour(change.after, old, new, t), warns=True)
    moved = [(old, new) for old, new in pairs if old.rank != new.rank]
    for old, new in moved[: others + 1]:
        ranks = f"{_format_rank(old, t)} → {_format_rank(new, t)}"
        yield Entry(t("Rank of %(unit)s", unit=old.short_name), ranks)
    if more := len(moved[others + 1 :]):
        yield Entry(t.n("%(count)s more rank changes", "%(count)s more ranks change", more))
    if not moved:
        yield Entry(t("No change in the ranking"))


def describe_new_ranks(change: ChangeEffect, t: Translator) -> Markup:
    """Tell voters which ranks a change would move, best first; nothing if it moves none."""
    moved = [
        (old, new)
        for old, new in change.pair_rows()
        if (old.rank, old.tied) != (new.rank, new.tied)
    ]
    if not (change.before.ranked and moved):
        return NO_WORDS

    moved.sort(key=lambda pair: pair[1].rank or len(change.after.rows) + 1)
    moves = [
        Markup("{} {} → {}").format(old.short_name, _format_rank(old, t), _format_rank(new, t))
        for old, new in moved[:OTHERS_SHOWN]
    ]
    if more := len(moved[OTHERS_SHOWN:]):
        moves.append(t.n("%(count)s more rank changes", "%(count)s more ranks change", more))
    return t("If it passes, the ranks change: %(moves)s.", moves=Markup("; ").join(moves))


def _list_new_result(change: ChangeEffect, t: Translator) -> list[Entry]:
    return [Entry(t("New result"), describe_new_result(change, t))] if change.result else []


def describe_new_result(change: ChangeEffect, t: Translator) -> Markup:
    """Give a computed item's new result with its unit and its points."""
    points = format_points(change.points[1], t)
    return t("%(result)s, giving %(points)s points", result=change.result, points=points)


def _format_rank(row: TableRow, t: Translator) -> str:
    return t("%(rank)s (shared)", rank=row.rank) if row.rank and row.tied else str(row.rank or "–")


def _describe_honour(table: ScoreTable, old: TableRow, new: TableRow, t: Translator) -> Markup:
    honour, *earlier = (
        name_honour_in_sentence(table, code, t) for code in (new.honour, old.honour) if code
    )
    if earlier:
        return t(
            "%(unit)s is now suggested for %(honour)s instead of %(old)s",
            unit=new.short_name,
            honour=honour,
            old=earlier[0],
        )
    if new.honour:
        return t("%(unit)s is now suggested for %(honour)s", unit=new.short_name, honour=honour)
    return t("%(unit)s is no longer suggested for %(honour)s", unit=new.short_name, honour=honour)


def _name_confirmers(change: ChangeEffect, t: Translator) -> Entry:
    if not change.confirmers:
        return Entry(t("No other office holder has joined who could confirm it"), warns=True)
    return Entry(t("To be confirmed by %(units)s", units=_join_confirmers(change, t)))


def _join_confirmers(change: ChangeEffect, t: Translator) -> Markup:
    units = t(" or ").join(change.confirmers)
    return t("%(units)s and then another unit", units=units) if change.needs_seconding else units


def name_approval(change: ChangeEffect, t: Translator) -> Entry | None:
    """Say whose approval a change needs; None if it needs nobody's."""
    if change.is_alone or not change.needs_approval:
        return None
    if not change.is_head:
        return Entry(
            t("This item was put to the vote. Only the head can propose changing it."),
            warns=True,
        )
    if change.is_chairing and change.confirmers and not change.running_vote:
        units = _join_confirmers(change, t)
        return Entry(t("This needs a vote, or confirmation from %(units)s", units=units))
    return _name_confirmers(change, t)


def list_change_buttons(
    change: ChangeEffect,
    t: Translator,
    exchange_id: int = 0,
    *,
    is_as_proposed: bool = False,
    stamp: str = "",
) -> list[Button]:
    """List the ways to make a change, the usual one first; `exchange_id` is its objection.

    `stamp` is that of the typed points and reason, so that a press confirms only these.
    """
    args = (*change.item_args, exchange_id, int(is_as_proposed), *([stamp] if stamp else []))
    is_requested = change.needs_approval and change.is_head
    if change.running_vote is MotionKind.SCORE_TABLE and not is_requested:
        return [button(t("Change it and vote again"), "scores.restart", *args)]
    if is_as_proposed:
        label = t("Accept it")
    elif is_requested and not change.is_alone:
        label = t("Correct it and ask for confirmation")
    elif change.is_chairing and change.points[1] == change.earlier_points and not exchange_id:
        label = t("Undo the change")
    else:
        label = t("Change now, and minute it") if change.is_chairing else t("Make the correction")
    make = button(label, "agreeing.request" if is_requested else "objections.record", *args)
    may_move = change.is_chairing or (change.is_head and exchange_id)
    if change.running_vote or not may_move:
        return [make]
    vote = button(t("Put the change to the vote"), "scores.vote", *args)
    is_disputable = is_as_proposed or (is_requested and not change.is_alone)
    return [vote, make] if is_disputable and change.is_chairing else [make, vote]


def preview_request(change: ChangeEffect, ruling: Ruling, t: Translator) -> Screen:
    """Show what a change entails; further text changes its points or reason."""
    first, *others = list_change_buttons(change, t, stamp=ruling.stamp)
    return preview_correction(
        _describe(change, t, name_approval(change, t)),
        first,
        pack("ranking.unit", change.sheet_id, 0),
        t,
        other_rows=tuple((other,) for other in others),
        route=pack("agreeing.correcting", *change.item_args),
        asks=pack("agreeing.corrected", *change.item_args),
        kept=store_ruling(ruling),
    )


def preview_motion(
    change: ChangeEffect, ruling: Ruling, until: datetime | None, t: Translator
) -> Screen:
    """Read back the vote on a change; `until` is the deadline of a remote vote."""
    terms = join_lines(
        t("The points change only if the units agree."),
        until and t("Open until %(time)s %(day)s.", time=t.time(until), day=t.day(until)),
    )
    return preview_correction(
        replace(_describe(change, t), stays=terms),
        button(t("Open the vote"), "scores.vote", *change.item_args, 0, 0, ruling.stamp),
        pack("decide.unit", change.sheet_id, 0),
        t,
        route=pack("agreeing.correcting", *change.item_args, 1),
        asks=pack("agreeing.corrected", *change.item_args, 1),
        kept=store_ruling(ruling),
    )


def ask_second_office(change: ChangeEffect, request_id: int, t: Translator) -> Screen:
    """Show a second office what the correction entails, for its yes or no."""
    period_id = change.period_id
    seconding = Entry(t("After you, another unit has to confirm it too."))
    return preview_correction(
        _describe(change, t, seconding if change.needs_seconding else None),
        button(t("Confirm the correction"), "agreeing.confirm", period_id, request_id),
        pack("ranking.show", period_id, 0),
        t,
        other_rows=((button(t("I do not agree"), "agreeing.declining", period_id),),),
        route=pack("agreeing.second", period_id),
        topic=make_cluster_topic(change.before.period.cluster_id),
    )


def render_waiting(change: ChangeEffect, t: Translator, *, may_drop: bool) -> Screen:
    """Show a correction that waits for somebody else's confirmation."""
    correction = _describe(change, t)
    period_id = change.period_id
    layout = Layout(
        correction.change,
        context=correction.context,
        status=Status(t("Waiting for confirmation"), "waiting"),
        body=t("Reason: %(reason)s", reason=change.reason),
        entries=(_name_confirmers(change, t),),
        section=correction.section,
    )
    drop = make_secondary_button(t("Withdraw the request"), "agreeing.dropped", period_id)
    rows = (*([(drop,)] if may_drop else []), make_back_row(t, "ranking.show", period_id, 0))
    return compose(layout, rows, route=pack("agreeing.second", period_id))


def render_correction_request(change: ChangeEffect, t: Translator, *, decides: bool) -> Screen:
    """Announce a requested correction; a reader who `decides` gets a button for that."""
    period = change.before.period
    unit = change.pair_rows()[0][0].short_name
    title = t("The head asks to correct the points of %(unit)s", unit=unit)
    body = join_lines(_describe(change, t).change, t("Reason: %(reason)s", reason=change.reason))
    if not decides:
        return render_letter_with_table_link(title, period, t, body)
    decide = button(
        t("Decide on the correction"), "agreeing.second", period.period_id, style="primary"
    )
    return compose(lay_out_news(title, period, t, body=body), ((decide,),))


def render_corrected_letter(
    period: PeriodState,
    unit: str,
    request: Reopening,
    label: str,
    item: Item | None,
    by: str,
    t: Translator,
    *,
    is_own: bool,
) -> Screen:
    """Say which points were corrected, why, and who confirmed it."""
    title = (
        t("Your unit's points have been corrected")
        if is_own
        else t("The points of %(unit)s have been corrected", unit=unit)
    )
    confirmation = (
        t("Done, confirmed by %(who)s", who=by)
        if by
        else t("The units have voted for this change.")
    )
    body = join_lines(
        name_change(label, item, request.old_points, request.new_points, t),
        t("Reason: %(reason)s", reason=request.why),
        confirmation,
    )
    return render_letter_with_table_link(title, period, t, body)
