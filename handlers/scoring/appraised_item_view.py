"""One item before its appraiser: declared, recognised, given by peers, asked about."""

from collections.abc import Sequence
from dataclasses import replace
from decimal import Decimal

from markupsafe import Markup

from handlers.i18n import Translator
from handlers.layout import Details
from handlers.paging import neighbours, page_with, paged
from handlers.route import pack
from handlers.scoring.appraisal_view import (
    MARKS,
    address,
    can_appraise,
    declared_words,
    recognised_words,
)
from handlers.scoring.buttons import as_role, back_row
from handlers.scoring.crossing_view import topic
from handlers.scoring.explaining_view import SAID_AT_MOST, exchange_blocks, said_words
from handlers.scoring.sheets.evidence_view import use_lines
from handlers.scoring.sheets.item_view import (
    answer_words,
    asked_line,
    declared_lines,
    item_title,
    lay_out_item,
    terms,
)
from handlers.screen import (
    NO_WORDS,
    Button,
    Rows,
    Screen,
    blocks,
    button,
    compose,
    lines,
    split_into_rows,
    to_plain_text,
)
from handlers.words import (
    PART_SHOWN,
    bold,
    comrade,
    home_button,
    period_name,
    quote,
    sheet_topic,
    small,
    standard,
    with_code,
)
from models.criteria.rules.answers import Answer
from models.criteria.rules.settings import Layer
from models.criteria.rules.table import Group
from models.scoring.queries.appraisal import AppraisalView, AppraisedItem, Mark, Said
from models.scoring.queries.crossing import ItemResult, PeerScore, SheetResults
from models.scoring.queries.evidence import Piece, Uses
from models.scoring.queries.sheet import Change
from models.scoring.rules.stages import Stage
from models.scoring.tables import ExchangeKind

# -- appraised item -------------------------------------------------------------------------------
# One item before its appraiser: declared and recognised, the reason, what was asked.


def item(
    view: AppraisalView,
    found: AppraisedItem,
    pieces: Sequence[Piece],
    uses: Uses,
    computed: Decimal | None,
    t: Translator,
) -> Screen:
    """An item: what the unit says, what proves it, what is recognised; agree, or type.

    `uses`: evidence that other units use, too. `computed`: the points that the recognised results
    of the whole cluster bring, where points are computed.
    """
    where = address(view, found)
    body = (
        bold(view.sheet.status.unit_name),
        declared_lines(found.state, found.working, NO_WORDS, t),
        *(line for piece in pieces for line in use_lines(piece, uses[piece.evidence_id], t)),
        _recognised(found, computed, t),
        *exchange_blocks(found, t),
    )
    rules = lines(terms(found.state, t), asked_line(view.sheet, found.state, t))
    layout = replace(
        lay_out_item(view.sheet, found.state, t, *body),
        details=Details(t("Rules"), rules) if rules else None,
        footnote=_how(found, t) if can_appraise(view) else "",
        placeholder=t("Correction and reason") if can_appraise(view) else "",
        section=t("Appraising"),
    )
    return compose(
        layout,
        _rows(view, found, t),
        route=pack("appraisal.item", *where),
        topic=sheet_topic(where[0]),
        asks=pack("appraisal.typed", *where, found.version) if can_appraise(view) else "",
    )


def _recognised(found: AppraisedItem, computed: Decimal | None, t: Translator) -> Markup:
    judgement = found.judgement
    if judgement is None:
        return lines(
            t("%(mark)s Not appraised yet.", mark=MARKS[Mark.WAITING]),
            found.scored_by and t("🏛 Scored by %(body)s", body=found.scored_by),
        )
    return lines(
        t(
            "%(mark)s Recognised: <b>%(value)s</b>",
            mark=MARKS[found.mark],
            value=recognised_words(found, t),
        ),
        computed is not None
        and t("→ <b>%(points)s points</b> in the whole cluster", points=t.points(computed)),
        judgement.reason
        and t("Reason: %(reason)s", reason=to_plain_text(judgement.reason, SAID_AT_MOST)),
        t("%(who)s, %(when)s", who=comrade(judgement.by, t), when=t.moment(judgement.at)),
        found.stale and t("⚠️ The unit has changed its answer since; please appraise it again."),
    )


def _how(found: AppraisedItem, t: Translator) -> Markup:
    if found.working.not_assigned:
        return t("The unit was not given this target: it is left out of the total.")
    if found.computed:
        return t("To change it, type the result and why. All units' points are computed anew.")
    return t("To change it, type the points and why: 90 vì chưa đủ minh chứng")


def _rows(view: AppraisalView, found: AppraisedItem, t: Translator) -> Rows:
    rows: list[tuple[Button, ...]] = []
    if can_appraise(view):
        rows += _answers(view, found, t)
    proof = found.state.proof.pieces
    where = address(view, found)
    if proof:
        rows.append((button(t("📎 Evidence (%(count)s)", count=proof), "evidence.of", *where),))
    aside = [button(t("🕘 History"), "appraisal.history", *where)]
    if can_appraise(view):
        aside.insert(0, button(t("❓ Ask the unit"), "appraisal.question", *where))
    return (
        *rows,
        *as_role("link", (aside, _turning(view, found, t))),
        back_row(t("📋 Sheet"), "appraisal.sheet", where[0]),
    )


def _answers(view: AppraisalView, found: AppraisedItem, t: Translator) -> list[tuple[Button, ...]]:
    rows: list[tuple[Button, ...]] = [
        (button(t("💬 Answer the explanation"), "appraisal.exchange", said.exchange_id),)
        for said in found.of_kind(ExchangeKind.EXPLANATION)
        if said.waits
    ]
    if found.mark is not Mark.AGREED:
        words = t("✅ Agree: %(value)s", value=declared_words(found, t))
        where = (*address(view, found), found.version)
        style = "" if rows or found.mark is Mark.CHANGED else "primary"
        rows.append((button(words, "appraisal.agree", *where, style=style),))
    return rows


def _turning(view: AppraisalView, found: AppraisedItem, t: Translator) -> tuple[Button, ...]:
    sheet_id, number = address(view, found)
    part = [each.code for each in view.sheet.loaded.table.parts].index(found.state.part)
    page = page_with(found.state, view.sheet.in_part(found.state.part), PART_SHOWN)
    numbers = [each.state.number for each in view.items.values()]
    return neighbours(
        [("", pack("appraisal.item", sheet_id, n)) for n in numbers],
        numbers.index(number),
        button(t("Part %(code)s", code=found.state.part), "appraisal.sheet", sheet_id, part, page),
    )


def because(
    view: AppraisalView, found: AppraisedItem, typed: str, version: int, t: Translator
) -> Screen:
    """The points were typed without a reason: asks for it."""
    where = (*address(view, found), version)
    back = button(t("◀️ Back"), "appraisal.item", *where[:2])
    return Screen(
        reason_wanted(view, found, typed, t),
        ((back,),),
        route=pack("appraisal.why", *where),
        topic=sheet_topic(where[0]),
        asks=pack("appraisal.because", *where),
        kept={"typed": typed},
    )


def reason_wanted(view: AppraisalView, found: AppraisedItem, typed: str, t: Translator) -> Markup:
    """Asks for the reason of the points that were typed."""
    return blocks(
        item_title(view.sheet, found.state, t),
        t(
            "Declared %(declared)s, recognised <b>%(typed)s</b>.",
            declared=declared_words(found, t),
            typed=typed,
        ),
        bold(t("Please type the reason, which the unit will read.")),
    )


def history(
    view: AppraisalView, found: AppraisedItem, changes: Sequence[Change], t: Translator
) -> Screen:
    """Who changed the recognised points, when, from what to what, and why."""
    where = address(view, found)
    told = [_change_words(found, each, t) for each in changes if each.layer is Layer.STANDING]
    text = blocks(
        item_title(view.sheet, found.state, t),
        bold(t("History of the appraisal")),
        lines(*told) if told else t("Nothing has been changed yet."),
    )
    back = (button(t("◀️ Back"), "appraisal.item", *where),)
    return Screen(
        text,
        (back,),
        route=pack("appraisal.history", *where),
        topic=sheet_topic(where[0]),
    )


def _change_words(found: AppraisedItem, change: Change, t: Translator) -> Markup:
    reason = to_plain_text(change.why, SAID_IN_HISTORY)
    return t(
        "• %(when)s, %(who)s: %(old)s → %(new)s%(why)s",
        when=t.moment(change.at),
        who=comrade(change.by, t),
        old=_value(found, change.old, change.old_points, t),
        new=_value(found, change.new, change.new_points, t),
        why=f" – {reason}" if reason else "",
    )


SAID_IN_HISTORY = 150
"""Characters of a reason in the history: eight changes fit on a card."""


def _value(found: AppraisedItem, answer: Answer | None, points: str, t: Translator) -> str:
    if answer is not None:
        return to_plain_text(answer_words(found.state.item, answer, t))
    return t.points(Decimal(points)) if points else "–"


# -- answering ------------------------------------------------------------------------------------
# Asking the unit, and answering what it explains.


def question(view: AppraisalView, found: AppraisedItem, t: Translator) -> Screen:
    """Asks for a question to the unit."""
    where = address(view, found)
    text = blocks(
        item_title(view.sheet, found.state, t),
        *exchange_blocks(found, t),
        bold(t("Please type the question to the unit (at most 1000 characters).")),
    )
    back = button(t("◀️ Back"), "appraisal.item", *where)
    return Screen(
        text,
        ((back,),),
        route=pack("appraisal.question", *where),
        topic=sheet_topic(where[0]),
        asks=pack("appraisal.asked", *where),
    )


def exchange(view: AppraisalView, found: AppraisedItem, said: Said, t: Translator) -> Screen:
    """An explanation before the appraiser: other points for a reason, or the same."""
    text = blocks(
        lines(
            Markup("{}").format(view.sheet.status.unit_name),
            item_title(view.sheet, found.state, t),
        ),
        _points_in_question(found, t),
        said_words(said, t),
        can_appraise(view)
        and said.waits
        and lines(
            bold(t("Type other points and the reason, or keep what was recognised.")),
            small(t("For example: 95 vì đã bổ sung quyết định")),
        ),
    )
    answerable = said.waits and can_appraise(view)
    return Screen(
        text,
        _exchange_rows(view, found, said, answerable=answerable, t=t),
        route=pack("appraisal.exchange", said.exchange_id),
        topic=sheet_topic(view.sheet.status.sheet_id),
        asks=pack("appraisal.conceded", said.exchange_id) if answerable else "",
    )


def _points_in_question(found: AppraisedItem, t: Translator) -> Markup:
    judgement = found.judgement
    return lines(
        t("Declared: <b>%(answer)s</b>", answer=declared_words(found, t)),
        judgement
        and t(
            "%(mark)s Recognised: <b>%(value)s</b>",
            mark=MARKS[found.mark],
            value=recognised_words(found, t),
        ),
        judgement and judgement.reason and quote(judgement.reason),
    )


def _exchange_rows(
    view: AppraisalView, found: AppraisedItem, said: Said, *, answerable: bool, t: Translator
) -> Rows:
    where = address(view, found)
    rows: list[tuple[Button, ...]] = []
    if answerable:
        words = t("✋ Keep %(value)s", value=recognised_words(found, t))
        rows.append((button(words, "appraisal.keep", said.exchange_id),))
    if found.state.proof.pieces:
        count = found.state.proof.pieces
        rows.append((button(t("📎 Evidence (%(count)s)", count=count), "evidence.of", *where),))
    period_id = view.sheet.status.period.period_id
    back = (
        button(t("◀️ Back to the item"), "appraisal.item", *where),
        button(t("💬 Explanations"), "appraisal.answers", period_id),
    )
    return (*rows, back)


def keeping(view: AppraisalView, found: AppraisedItem, said: Said, t: Translator) -> Screen:
    """Asks why what was recognised stays."""
    text = blocks(
        item_title(view.sheet, found.state, t),
        said_words(said, t),
        bold(t("Please type why it stays as appraised; the unit will read it.")),
    )
    back = button(t("◀️ Back"), "appraisal.exchange", said.exchange_id)
    return Screen(
        text,
        ((back,),),
        route=pack("appraisal.keep", said.exchange_id),
        topic=sheet_topic(view.sheet.status.sheet_id),
        asks=pack("appraisal.kept", said.exchange_id),
    )


def granting(
    view: AppraisalView, found: AppraisedItem, said: Said, typed: str, t: Translator
) -> Screen:
    """Other points were typed without a reason: asks for it."""
    back = button(t("◀️ Back"), "appraisal.exchange", said.exchange_id)
    return Screen(
        reason_wanted(view, found, typed, t),
        ((back,),),
        route=pack("appraisal.granting", said.exchange_id),
        topic=sheet_topic(view.sheet.status.sheet_id),
        asks=pack("appraisal.granted", said.exchange_id),
        kept={"typed": typed},
    )


# -- cross results --------------------------------------------------------------------------------
# What peers have given, before who appraises: by section, and one item with every comment.


SAID = 80
"""Characters of a name or a comment in a list."""
SHOWN = 12
"""Items of a part on a page; each may have peers that stand out, with their comments."""


def sheets(period_id: int, rows: Sequence[tuple[int, str]], t: Translator) -> Screen:
    """The sheets whose results may be read."""
    text = blocks(
        bold(t("🔎 Results of cross-scoring")),
        t("Choose a unit. A unit's own results are shown when the score table is opened."),
    )
    buttons = [button(short, "cross.results", sheet_id, 0) for sheet_id, short in rows]
    return Screen(
        text,
        (*split_into_rows(buttons, 2), (home_button(t),)),
        route=pack("cross.sheets", period_id),
        topic=topic(period_id),
    )


def part(
    found: SheetResults, parts: Sequence[Group], place: int, page: int, t: Translator
) -> Screen:
    """A section: each item's declared points, what peers make of it, and what stands out."""
    here = parts[place]
    items = paged(found.in_part(here.code), page, SHOWN, "cross.results", found.sheet_id, place)
    text = blocks(
        lines(
            bold(
                t(
                    "🔎 Results of cross-scoring · %(period)s",
                    period=period_name(found.code, found.year, t),
                )
            ),
            Markup("{}").format(found.unit_name),
            bold(with_code(here, t)),
        ),
        *(_item_lines(item, t) for item in items.rows),
        small(t("Missing scores are left out; they never count as 0 points.")),
    )
    buttons = [
        button(f"{'💬 ' if item.remarkable else ''}{item.item.code}", "cross.result",
               found.sheet_id, item.number)
        for item in items.rows
    ]  # fmt: skip
    return Screen(
        text,
        (
            *split_into_rows(buttons, 3),
            *items.turning,
            *_parts(found, parts, place, t),
            _back(found, t),
        ),
        route=items.route,
        topic=topic(found.period_id),
    )


def _parts(
    found: SheetResults, parts: Sequence[Group], place: int, t: Translator
) -> tuple[tuple[Button, ...], ...]:
    others = [
        button(t("Part %(code)s", code=each.code), "cross.results", found.sheet_id, number)
        for number, each in enumerate(parts)
        if number != place
    ]
    return split_into_rows(others, 3)


def _back(found: SheetResults, t: Translator) -> tuple[Button, ...]:
    row = [button(t("◀️ All units"), "cross.sheets", found.period_id)]
    if found.stage is Stage.APPRAISAL:
        row.append(button(t("⚖️ Appraisal"), "appraisal.sheet", found.sheet_id))
    return tuple(row)


def _item_lines(item: ItemResult, t: Translator) -> Markup:
    return lines(
        t(
            "<b>%(code)s</b> %(name)s",
            code=item.item.code,
            name=to_plain_text(t.pick(item.item.name_vi, item.item.name_en), SAID),
        ),
        summary(item, t),
        *(_score_line(each, t) for each in item.remarkable if each.outlying),
    )


def summary(item: ItemResult, t: Translator) -> Markup:
    """Declared; what the peers' scores come to, of how many; how far they disagree."""
    declared, highest = t.points(item.declared), standard(item.item, t)
    received = f"{len(item.scores)}/{item.expected}"
    if item.aggregate is None:
        return t(
            "declared %(declared)s/%(max)s · too few scores (%(received)s)",
            declared=declared,
            max=highest,
            received=received,
        )
    return t(
        "declared %(declared)s/%(max)s · cross <b>%(points)s</b> (%(received)s) · disagreement "
        "%(spread)s",
        declared=declared,
        max=highest,
        points=t.points(item.aggregate.points),
        received=received,
        spread=t.points(item.disagreement) if item.disagreement is not None else "–",
    )


def _score_line(score: PeerScore, t: Translator) -> Markup:
    said = to_plain_text(score.comment, SAID)
    return t(
        "⚠️ %(rater)s: %(points)s%(comment)s",
        rater=score.rater,
        points=t.points(score.points),
        comment=f" – {said}" if said else "",
    )


def peers_item(found: SheetResults, result: ItemResult, t: Translator) -> Screen:
    """Every peer's points for one item, with the whole comments."""
    here = result.item
    text = blocks(
        lines(
            Markup("{}").format(found.unit_name),
            bold(with_code(here, t)),
            summary(result, t),
        ),
        *(_whole_score(each, result, t) for each in result.scores),
        not result.scores and t("No score has been received."),
    )
    parts = [each for each in found.loaded.table.parts if found.in_part(each.code)]
    place = [each.code for each in parts].index(result.part)
    page = page_with(result, found.in_part(result.part), SHOWN)
    row = [button(t("◀️ Back"), "cross.results", found.sheet_id, place, page)]
    if found.stage is Stage.APPRAISAL:
        row.append(button(t("⚖️ Go to the item"), "appraisal.item", found.sheet_id, result.number))
    return Screen(
        text,
        (tuple(row),),
        route=pack("cross.result", found.sheet_id, result.number),
        topic=topic(found.period_id),
    )


def _whole_score(score: PeerScore, result: ItemResult, t: Translator) -> Markup:
    limit = max(SAID, 3000 // max(len(result.scores), 1))
    return lines(
        t(
            "%(mark)s%(rater)s: <b>%(points)s</b>%(left)s",
            mark="⚠️ " if score.outlying else "• ",
            rater=score.rater,
            points=t.points(score.points),
            left=Markup(" ") + t("(left out as an extreme)") if score.trimmed else "",
        ),
        score.comment and quote(to_plain_text(score.comment, limit)),
    )
