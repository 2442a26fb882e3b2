"""Write a draft as the document of a criteria table, with a report of all that it leaves out."""

import re
from collections import defaultdict
from collections.abc import Collection, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from decimal import ROUND_DOWN, Decimal
from textwrap import wrap
from typing import Any

from models.criteria.rules.default_names import FIRST_PART, ONLY_PART, TITLE
from models.criteria.rules.document_schema import DEEPEST
from models.criteria.rules.editing.rows import RowEdit, give_rule
from models.criteria.rules.import_report import Unused, UnusedKind, write_source
from models.criteria.rules.kinds import ADDED, RuleKind
from models.criteria.rules.setting_origins import DEFAULT_GRADES, GRADES, complete_rules
from models.criteria.rules.settings import REVIEWS
from models.criteria.rules.transcript.bonuses_and_deductions import (
    find_exact_price,
    find_limit,
    find_open_proviso,
    find_open_step,
    find_own_cap,
    find_price,
    find_stated_cap,
    has_rule,
    is_plain_amount,
    list_leaves,
)
from models.criteria.rules.transcript.draft import TableDraft
from models.criteria.rules.transcript.entries import (
    NAME_AT_MOST,
    Entry,
    add_zero_level,
    assign_codes,
    convert_bonus,
    convert_deduction,
    list_siblings,
    remove_rule,
    write_ceiling,
)
from models.criteria.rules.transcript.item_rules import (
    LoosePrice,
    find_direction,
    find_item_proviso,
    find_loose_price,
    list_details,
    list_words,
    read_scoring,
    write_worded_levels,
)
from models.criteria.rules.transcript.model import Direction, Grade, RowKind, Times, Transcript
from models.criteria.rules.transcript.occasions import list_plain_losses
from models.criteria.rules.transcript.provisos import Proviso, find_proviso, join_words
from models.criteria.rules.transcript.scoring import (
    SAID_AT_MOST,
    Scoring,
    convert_to_document_number,
    find_loss,
    find_points,
    serialize_levels,
    shorten_text,
    split_rules,
    write_every,
)
from models.criteria.rules.transcript.shared_limits import find_shared_limit
from models.criteria.rules.transcript.shortfalls import find_shortfall, is_plain_share
from models.criteria.rules.transcript.tree import ZERO, Node, describe_line, list_levels
from models.criteria.rules.transcript.wording import is_bonus_or_deduction, is_each, limits_losses
from models.criteria.rules.validation import MOST_PARTS
from models.shared.document_validation import coerce_list

_CONTEXT_AT_MOST = 120
_LINE = "line"
"""A key that ties an entry to its line until the entry has its final code."""
_FIGURES = (UnusedKind.NUMBER, UnusedKind.NOTE)
_YEARS = re.compile(r"(?<=năm )(?:học )?20[0-9]{2}(?: ?[-–] ?20[0-9]{2})?", re.IGNORECASE)


@dataclass(frozen=True, slots=True)
class Written:
    """A draft's document. The other fields go by the indexes of the transcript's lines."""

    data: dict[str, Any]
    codes: Sequence[tuple[int, str]]
    """The entries that each line has become."""
    prices: Mapping[int, LoosePrice]
    """The prices that need a direction or count nowhere."""
    unsettled: Collection[int]
    """The lines of those prices about which nothing has been chosen."""
    times: Mapping[int, str]
    """How often the amounts without a stated rate count; empty for one that is given freely."""
    figures: Mapping[int, Decimal]
    """The first number of a line that no score depends on."""
    provisos: Mapping[int, Proviso]
    """The words that no rule can count, until the owner has seen to them."""
    owners: Mapping[int, int]
    """The line that each explanation or level belongs to."""
    ruled: Mapping[int, bool]
    """The lines with a rule of the row editor, and whether that has the numbers that it needs."""


def build_document(
    draft: TableDraft, title: str, year: int, before: Mapping[str, Any], file_name: str = ""
) -> dict[str, Any]:
    """Build a draft's complete document; `before` is the cluster's last table, or empty."""
    return write_document(draft, title, year, before, file_name).data


def write_document(
    draft: TableDraft, title: str, year: int, before: Mapping[str, Any], file_name: str = ""
) -> Written:
    """Build what `build_document` returns, and say what has become of each line."""
    source = draft.source or Transcript(title, year, None, (), name=title)
    title = _move_year(title, year - (source.year or year)) or TITLE.format(year=year)
    writer = _Writer(source, draft.bonus_limits)
    grades = _write_grades(source.grades, draft.stated or draft.total)
    data: Entry = {
        "schema_version": 1,
        "id": f"tieu-chi-{year}",
        "title_vi": title,
        "year": year,
        "scale": {
            "base_max": convert_to_document_number(draft.total),
            "may_exceed_base": bool(draft.bonus) and not source.is_total_capped,
        },
        "periods": _choose_periods(before),
        **complete_rules({GRADES: grades}, before),
        "sections": writer.write_sections(draft.base),
    }
    for key, kind, nodes, cap in (
        ("bonus", RuleKind.BONUS, draft.bonus, draft.bonus_cap),
        ("deductions", RuleKind.DEDUCTION, draft.minus, draft.minus_cap),
    ):
        if nodes:
            data[key] = writer.write_beside(nodes, kind, cap)
        if nodes and cap:
            data[key]["max"] = data["scale"][f"{kind.value}_max"] = convert_to_document_number(cap)
    if writer.proofs:
        data["evidence_types"] = {code: {"vi": words} for words, code in writer.proofs.items()}
    if draft.frame:
        writer.leave_out(draft.frame)
    data = assign_codes(data)
    unused = list(writer.report(data))
    if not grades:
        unused += [
            Unused(UnusedKind.NUMBER, grade.name, points=grade.least) for grade in source.grades
        ]
    if source.total not in (None, draft.stated):
        unused.append(Unused(UnusedKind.NUMBER, "Tổng kể cả điểm thưởng", points=source.total))
    data["source"] = write_source(file_name, source.replaced_total or draft.stated, unused)
    return Written(
        data=data,
        codes=writer.codes,
        prices=writer.prices,
        unsettled=writer.unsettled,
        times=writer.times,
        figures=writer.figures,
        provisos=writer.list_provisos(),
        owners=writer.owners,
        ruled=writer.ruled,
    )


def _move_year(title: str, years: int) -> str:
    """Let the title of an older file name the year that it is used for."""

    def move(named: re.Match[str]) -> str:
        return re.sub(r"[0-9]+", lambda year: str(int(year[0]) + years), named[0])

    return _YEARS.sub(move, title, count=1)


def _choose_periods(before: Mapping[str, Any]) -> list[dict[str, Any]]:
    """Return the last table's periods without their optional sections, or the usual two."""
    known = [{**period} for period in coerce_list(before.get("periods"))]
    for period in known:
        period.pop("optional_sections", None)
    return known or [{"code": code, "name_vi": name} for code, name in REVIEWS.items()]


def _write_grades(grades: Sequence[Grade], total: Decimal) -> Entry | None:
    """Write grades as shares of the total, rounded down so that the stated points reach them."""
    if not grades or grades[0].least > total:
        return None
    rest = [Grade("Không xếp loại", ZERO)] if grades[-1].least else []
    usual = {band["vi"].lower(): band["code"] for band in DEFAULT_GRADES["bands"]}
    bands = [
        {
            "code": usual.pop(grade.name.lower(), f"XL{place}"),
            "vi": grade.name,
            "min_total": convert_to_document_number(
                (100 * grade.least / total).quantize(Decimal("0.0001"), ROUND_DOWN)
            ),
        }
        for place, grade in enumerate([*grades, *rest], 1)
    ]
    return {"basis": "percent_of_base", "bands": bands}


class _Writer:
    """Writes entries and ticks off the lines that they use; every other line is reported."""

    def __init__(self, source: Transcript, bonus_limits: Mapping[int, Decimal]) -> None:
        self.source = source
        self.bonus_limits = bonus_limits
        self.proofs: dict[str, str] = {}
        self.used: set[int] = set()
        self.unused: dict[int, list[Unused]] = defaultdict(list)
        self.codes: list[tuple[int, str]] = []
        self.prices: dict[int, LoosePrice] = {}
        self.unsettled: set[int] = set()
        self.free: set[int] = set()
        self.times: dict[int, str] = {}
        self.provisos: dict[int, Proviso] = {}
        self.scored: set[int] = set()
        self.owners: dict[int, int] = {}
        self.ruled: dict[int, bool] = {}

    @property
    def figures(self) -> dict[int, Decimal]:
        """The first unused number of each line that has been written."""
        left = ((at, x) for at, entries in self.unused.items() for x in reversed(entries))
        return {at: x.points for at, x in left if x.points and x.kind in _FIGURES}

    def list_provisos(self) -> dict[int, Proviso]:
        """List the open provisos of the items, and those of headings and remarks."""
        provisos = dict(self.provisos)
        for at, line in enumerate(self.source.lines):
            is_open = at not in self.scored and not (line.is_waived or line.is_typed)
            words = find_proviso(join_words([line]), is_priced=False) if is_open else ""
            if words and not is_bonus_or_deduction(words):
                provisos[at] = Proviso(words, may_waive=True, is_item=False)
        return provisos

    def _note_proviso(self, node: Node, proviso: Proviso) -> None:
        self.scored.update(row.at for row in node.walk())
        if proviso.words and node.line.direction != Direction.FREE:
            self.provisos[node.at] = proviso

    def write_sections(self, base: Sequence[Node]) -> list[Entry]:
        """Write each part as a group; a plain list of items becomes a single part."""
        if len(base) > MOST_PARTS or (len(base) > 1 and not any(map(_is_group, base))):
            total = convert_to_document_number(sum((node.worth or ZERO for node in base), ZERO))
            part = {
                "code": "I",
                "name_vi": ONLY_PART,
                "kind": RuleKind.GROUP.value,
                "max": total,
            }
            return [{**part, "children": list(self._write_entries(base, 2))}]
        parts = list(self._write_entries(base, 1))
        if (count := _count_orphans(base)) > 1:
            total = convert_to_document_number(
                sum((node.worth or ZERO for node in base[:count]), ZERO)
            )
            part = {"name_vi": FIRST_PART, "kind": RuleKind.GROUP.value}
            part |= {"code": "I" if base[count].line.number == "II" else "A", "max": total}
            parts[:count] = [{**part, "children": parts[:count]}]
            base = base[count - 1 :]
        for at, section in enumerate(parts):
            if section["kind"] != RuleKind.GROUP:
                name = shorten_text(base[at].line.name, NAME_AT_MOST)
                parts[at] = {"code": section["code"], "name_vi": name, "max": section["max"]}
                parts[at] |= {"kind": RuleKind.GROUP.value, "children": [{**section, "code": "1"}]}
        return parts

    def _write_entries(self, nodes: Sequence[Node], depth: int) -> Iterator[Entry]:
        for node in nodes:
            if node.takes:
                yield self._write_losses(node, depth)
            elif node.gives:
                yield self._write_gains(node.gives, node.worth or ZERO, depth)
            elif not _is_group(node):
                yield self._write_item(node)
            elif depth <= DEEPEST:
                yield self._write_group(node, depth)
            elif node.ceiling:
                yield self._write_item(_fold_ceiling(node))
            else:
                yield from self._write_entries(node.children, depth)

    def _write_group(self, node: Node, depth: int) -> Entry:
        entry = self._write_words(node, Scoring(RuleKind.GROUP, {}, kept=list_words(node)))
        entry["children"] = list(self._write_entries(node.children, depth + 1))
        self._note_price(node, find_loose_price(node, is_group=True), node.line.direction)
        if node.line.direction == Direction.MINUS:
            scoring = read_scoring(node, Direction.MINUS)
            losses = {"code": "", "name_vi": "Điểm trừ", "max": 0, _LINE: node.at}
            losses |= {"kind": scoring.kind.value, **scoring.values}
            entry["children"] += [losses] if scoring.kind is RuleKind.SUBTRACT else []
            applied = set(_list_numbers(scoring.values))
            self.unused[node.at] = [x for x in self.unused[node.at] if x.points not in applied]
        limit = find_shared_limit(node, Direction.MINUS)
        if limit and _are_losses_counted(entry, is_chosen=bool(node.line.loss_limit)):
            entry["taken_max"] = convert_to_document_number(limit)
        limits = (entry.get("taken_max") and limit, self.bonus_limits.get(node.line.row))
        self.unused[node.at] = [
            x for x in self.unused[node.at] if not (x.points and x.points in limits)
        ]
        line = self.source.lines[node.at] if self.source.lines else None
        if line and line.is_scored and line.summing != RowKind.SUM:
            entry["stated_max"] = convert_to_document_number(line.points or ZERO)
        ceiling = write_ceiling(node.worth or ZERO, entry) if node.ceiling else {}
        return {**entry, "max": convert_to_document_number(node.added), **ceiling}

    def _write_item(self, node: Node) -> Entry:
        is_unanswered = node.line.direction != Direction.FREE and not node.line.times
        if is_unanswered and (shortfall := find_shortfall(node)) and shortfall.is_certain:
            line = replace(node.line, direction=Direction.FREE, rule=RowEdit.SHORTFALL)
            node = replace(node, line=line)
        elif is_unanswered and is_plain_share(node):
            line = replace(node.line, direction=Direction.FREE, rule=RowEdit.TARGET)
            node = replace(node, line=line)
        direction = find_direction(node)
        if node.levels:
            scoring = Scoring(
                RuleKind.TIERED, serialize_levels(list_levels(node)), kept=list_words(node)
            )
        else:
            scoring = read_scoring(node, direction)
        price = find_loose_price(node, is_group=False)
        proviso = find_item_proviso(node, scoring)
        self._note_proviso(node, Proviso(proviso, may_waive=scoring.kind is not RuleKind.POINTS))
        if proviso and not node.levels:
            scoring = Scoring(RuleKind.POINTS, {}, kept=list_words(node))
        if scoring.kind is RuleKind.POINTS and direction in (Direction.MINUS, Direction.PLUS):
            direction = ""  # a heading or a column has given one that makes no rule
        self._note_price(node, price, direction)
        entry = {
            **self._write_words(node, scoring),
            "max": convert_to_document_number(node.worth or ZERO),
        }
        if scoring.kind is RuleKind.SUBTRACT and node.line.direction != Direction.FREE:
            self.times.update(list_plain_losses(node))
        is_replaced = node.line.direction == Direction.FREE
        return self._replace_rule(node, entry) if is_replaced else add_zero_level(entry)

    def _replace_rule(self, node: Node, entry: Entry) -> Entry:
        """Give an entry the rule that was chosen for it; without one, its points are typed."""
        line = node.line
        free = remove_rule(entry)
        if not line.rule:
            return free
        shortfall = find_shortfall(node) if line.rule == RowEdit.SHORTFALL else None
        terms = line.terms.replace(";", "\n") or (f"{shortfall.price:.2f}" if shortfall else "")
        if line.rule == RowEdit.LEVELS and not terms:
            terms = write_worded_levels(node)
        item = {key: value for key, value in free.items() if key != _LINE}
        ruled = give_rule(item, RowEdit(line.rule), terms)
        self.ruled[node.at] = ruled is not None
        if ruled is None:
            return free
        if shortfall:
            ruled["target"] = convert_to_document_number(shortfall.target)
        if shortfall or (terms and not line.terms):
            self.unused[node.at] = [x for x in self.unused[node.at] if not x.points]
        return {**ruled, _LINE: node.at}

    def _note_price(self, node: Node, price: LoosePrice | None, direction: str) -> None:
        """Remember a price that the file leaves open, and report it unless it has a direction."""
        if price is None:
            return
        self.prices[node.at] = price
        if direction not in (Direction.FREE, Direction.READ, *price.directions):
            self.unsettled.add(node.at)
            kind = UnusedKind.DEDUCTION if price.is_deduction else UnusedKind.PRICE
            self.unused[node.at].append(Unused(kind, price.words, points=price.points))

    def _write_losses(self, node: Node, depth: int) -> Entry:
        """Write a deduction or a block of them as rows of the heading that they take from."""
        rows = list_leaves([node])
        cap = find_stated_cap([node])
        entries = self._write_beside_rows(rows, RuleKind.DEDUCTION, cap, depth + 1)
        if rows[0].at == node.at:
            return convert_deduction(entries[0])
        block = self._write_words(node, Scoring(RuleKind.GROUP, {}))
        self.unused[node.at] = [x for x in self.unused[node.at] if abs(x.points or ZERO) != cap]
        return convert_deduction(
            {**block, "max": cap and convert_to_document_number(cap), "children": entries}
        )

    def _write_gains(self, node: Node, most: Decimal, depth: int) -> Entry:
        """Write a bonus or a block of them as rows of the heading whose points include them."""
        rows = list_leaves([node])
        entries = self._write_beside_rows(rows, RuleKind.BONUS, most, depth + 1)
        entries = list(map(convert_bonus, entries))
        if rows[0].at == node.at:
            return entries[0]
        block = self._write_words(
            node, Scoring(RuleKind.GROUP, {"max": convert_to_document_number(most)})
        )
        self.unused[node.at] = [x for x in self.unused[node.at] if x.points != most]
        is_capped = sum(Decimal(str(entry["max"])) for entry in entries) > most
        return block | {"children": entries} | (write_ceiling(most, block) if is_capped else {})

    def write_beside(self, nodes: Sequence[Node], kind: RuleKind, cap: Decimal | None) -> Entry:
        """Write the part of bonuses or of deductions."""
        code, name = ("DT", "Điểm thưởng") if kind is RuleKind.BONUS else ("TR", "Điểm trừ")
        for row in (row for node in nodes for row in node.walk() if row.line.is_unsigned):
            points = find_price(row) or find_own_cap(row) or ZERO
            loose = LoosePrice(describe_line(row.line), points, (Direction.MINUS, Direction.PLUS))
            self._note_price(row, loose, row.line.direction)
            if row.line.direction not in loose.directions:
                self.free.update(inner.at for inner in row.walk())
        items = self._write_beside_rows(list_leaves(nodes), kind, cap, 2)
        head = nodes[0]
        split_off = [node for node in nodes if node.line.marked and node.line.cell < 0]
        for node in split_off:
            if node.children:  # their limit stands in the words of their part
                left = self.unused[node.at]
                self.unused[node.at] = [x for x in left if x.points != node.line.points]
        if len(nodes) > 1 or not is_bonus_or_deduction(head.line.name):
            for node in nodes:
                # The name of a block that the owner has marked is in those of its rows.
                is_applied = len(nodes) > 1 or node.line.points in (None, cap)
                is_bare = not (node.line.more or node.line.proof)
                is_named = node.line.marked or (split_off and is_bonus_or_deduction(node.line.name))
                if is_named and node.children and is_applied and is_bare:
                    self.used.add(node.at)
            return {"code": code, "name_vi": name, "items": items}
        if items[0][_LINE] == head.at:
            items[0]["code"] = "1"
        bare = (
            replace(head.line, points=None) if abs(head.line.points or ZERO) == cap else head.line
        )
        if describe_line(bare) == shorten_text(head.line.name) and not head.line.proof:
            self.used.add(head.at)
        code = code if head.line.level else head.line.number or code
        return {
            "code": code,
            "name_vi": shorten_text(head.line.name),
            "items": items,
            _LINE: head.at,
        }

    def _write_beside_rows(
        self, rows: Sequence[Node], kind: RuleKind, cap: Decimal | None, depth: int
    ) -> list[Entry]:
        """Write the lines under a cap; those that share a cap of their own make a group."""
        caps = [find_own_cap(row) or ZERO for row in rows]
        are_caps = len(caps) > 1 and all(caps) and sum(caps) == cap
        entries = []
        for row, own in zip(rows, caps, strict=True):
            if row.ceiling and depth <= DEEPEST:
                most = min(own, cap or own)
                scoring = Scoring(
                    RuleKind.GROUP, {"max": convert_to_document_number(most)}, kept=list_words(row)
                )
                entry = self._write_words(row, scoring)
                self.unused[row.at] = [x for x in self.unused[row.at] if x.points != most]
                entry["children"] = self._write_beside_rows(row.children, kind, most, depth + 1)
                entries.append(entry | write_ceiling(most, entry))
            else:
                node = _fold_ceiling(row) if row.ceiling else row
                entry = self._write_beside_item(node, kind, cap, is_capped=are_caps)
                is_free = row.at in self.free or row.line.direction == Direction.FREE
                entries.append(self._replace_rule(node, entry) if is_free else entry)
        return entries

    def _write_beside_item(
        self, node: Node, kind: RuleKind, cap: Decimal | None, *, is_capped: bool
    ) -> Entry:
        """Write a bonus or deduction. `is_capped`: the rows' points add up to their part's cap."""
        own = find_limit(node, is_gain=kind is RuleKind.BONUS)
        own = find_own_cap(node) if is_capped and not node.line.times else own
        most = min(filter(None, (own, cap)), default=None)
        values: Entry = {"max": convert_to_document_number(most)} if most else {}
        if kind is RuleKind.BONUS and most == node.worth and (levels := _find_worded_levels(node)):
            self.scored.add(node.at)
            return self._write_words(node, Scoring(kind, {**values, **levels}))
        if node.levels and most == node.worth:
            values |= serialize_levels(list_levels(node))
        elif node.levels:
            node = replace(node, children=[], details=node.children)
        elif (once := find_exact_price(node)) and (kind is RuleKind.DEDUCTION or has_rule(node)):
            # A deduction's bare number is what it takes; a bonus's is only its maximum.
            rules = [x for inner in node.walk() for x in split_rules(inner.line.text) if is_each(x)]
            values |= {
                "per_unit": convert_to_document_number(min(once, most or once)),
                **write_every(" ".join(rules)),
            }
        if node.line.is_unsigned and node.at in self.free:
            self.scored.update(row.at for row in node.walk())
        else:
            waived = replace(node, line=replace(node.line, is_waived=True))
            is_step = bool(find_open_step(node))
            may_waive = bool(find_exact_price(waived)) and not is_step
            self._note_proviso(node, Proviso(find_open_proviso(node), may_waive, is_step=is_step))
        if is_plain_amount(node) and node.at not in self.free:
            times = Times.ONCE if own else Times.EACH
            self.times[node.at] = times if "per_unit" in values else ""
        elif find_price(node) and "per_unit" not in values and node.at not in self.free:
            self.times[node.at] = ""
        return self._write_words(node, Scoring(kind, values, kept=list_words(node)))

    def _write_words(self, node: Node, scoring: Scoring) -> Entry:
        """Write an entry but for its standard points, and note what its rule does not cover."""
        line = node.line
        context = [shorten_text(note.rstrip(":."), _CONTEXT_AT_MOST) for note in node.notes]
        name = " – ".join([*context, line.name])
        name += f" ({'; '.join(scoring.kept)})" if scoring.kept else ""
        entry = {"code": line.number, "name_vi": shorten_text(name, NAME_AT_MOST), _LINE: node.at}
        entry |= {"kind": scoring.kind.value, **scoring.values}
        if line.scorer:
            entry["scored_by"] = line.scorer
        inside = [*list_details(node), *(node.children if node.levels else ())]
        # A row with points in two columns is written twice: as an item, then as its bonus.
        counted = (
            self.source.lines[node.at].points
            if self.source.lines and node.at in self.used
            else None
        )
        explaining = [*node.sources, *(descendant.at for descendant in inside)]
        self.owners |= dict.fromkeys(explaining, node.at)
        self.used |= {node.at, *explaining}
        proofs = list(
            dict.fromkeys(filter(None, (source_node.line.proof for source_node in (node, *inside))))
        )
        if proofs and scoring.kind is not RuleKind.GROUP:
            entry["evidence"] = list(dict.fromkeys(map(self._register_proof, proofs)))
            proofs = [proof for proof in proofs if len(proof) > SAID_AT_MOST]
        cut = [
            step.words
            for step in list_levels(node)
            if node.levels and len(step.words) > SAID_AT_MOST
        ]
        if len(name) > NAME_AT_MOST:
            cut += wrap(name[name.rfind(" ", 0, NAME_AT_MOST - 1) + 1 :], NAME_AT_MOST)
        noted = {(entry.text, entry.points) for entry in self.unused[node.at]}
        is_split_off = node.whole and line.cell < 0 and line.marked  # typed by its owner's choice
        left = () if is_split_off else _report_rules(node, scoring, counted)
        self.unused[node.at] += [x for x in left if (x.text, x.points) not in noted]
        self.unused[node.at] += [Unused(UnusedKind.PARAGRAPH, text) for text in (*cut, *proofs)]
        return entry

    def leave_out(self, frame: Node) -> None:
        """Report the heading around all parts as mere words, if its points are theirs."""
        line = self.source.lines[frame.at] if self.source.lines else None
        if line and line.points in (None, frame.added):
            self.used.add(frame.at)
            self.unused[frame.at].append(
                Unused(UnusedKind.PARAGRAPH, f"{describe_line(line)} {line.proof}")
            )

    def _register_proof(self, words: str) -> str:
        return self.proofs.setdefault(shorten_text(words), f"M{len(self.proofs) + 1:02}")

    def report(self, data: Entry) -> Iterator[Unused]:
        """Yield all that is unused in the order of the file, and untie the entries from it."""
        entries = (entry for siblings in list_siblings(data) for entry in siblings)
        self.codes = [(entry.pop(_LINE), entry["code"]) for entry in entries if _LINE in entry]
        codes = dict(self.codes)
        yield from self.source.unused
        code = ""
        for at, line in enumerate(self.source.lines):
            code = codes.get(at, code)
            if at not in self.used:
                text = describe_line(replace(line, points=None))
                loss = find_loss(text) if line.points is None else None
                kind = UnusedKind.DEDUCTION if loss else UnusedKind.ROW
                yield Unused(kind, f"{text} {line.proof}", code, line.number, loss or line.points)
            yield from (
                replace(unused_row, after=code) for unused_row in (*self.unused[at], *line.unused)
            )


def _count_orphans(base: Sequence[Node]) -> int:
    """Count the items before the second part, where the first part's own row is missing."""
    count = next((at for at, node in enumerate(base) if _is_group(node)), 0)
    return count if base and base[count].line.number in ("II", "B") else 0


def _find_worded_levels(node: Node) -> Mapping[str, Any] | None:
    """Return the levels down to 0 that are all a row says: “Có: 2 điểm; không: 0 điểm”."""
    if node.children or node.details or not node.worth:
        return None
    scoring = read_scoring(node, "")
    are_levels = scoring.kind is RuleKind.TIERED and not scoring.kept
    return scoring.values if are_levels and not scoring.values["tiers"][-1]["points"] else None


def _is_group(node: Node) -> bool:
    return bool(node.children) and not node.levels


def _are_losses_counted(group: Entry, *, is_chosen: bool) -> bool:
    """Tell whether a group has counted deductions, and none that hides in typed points.

    A limit that the owner has chosen applies to the counted ones all the same.
    """
    rows = [group]
    for row in rows:
        rows += row.get("children", ())
    typed = (row["name_vi"] for row in rows if row["kind"] == RuleKind.POINTS)
    is_typed = ("trừ " in x.lower() and not limits_losses(x) for x in typed)
    return any(row["kind"] == RuleKind.SUBTRACT for row in rows) and (
        is_chosen or not any(is_typed)
    )


def _fold_ceiling(group: Node) -> Node:
    """Make one freely scored item of a ceiling that lies deeper than a table can nest."""
    return replace(group, children=[], details=[*group.details, *group.children], whole=True)


def _report_rules(node: Node, scoring: Scoring, counted: Decimal | None) -> Iterator[Unused]:
    """Yield the notes of an entry, and each number of its lines that no score depends on."""
    line = node.line
    kept = set(scoring.kept)
    is_added = scoring.kind in ADDED
    applied = {ZERO, *_list_numbers(scoring.values), counted if is_added else node.worth}

    def find_unused(rules: Sequence[str]) -> Decimal | None:
        return next((n for rule in rules for n in find_points(rule) if n not in applied), None)

    for rule in split_rules(line.text):
        if points := find_unused([rule]):
            yield Unused(UnusedKind.NUMBER, rule, points=points)
    for source_node in (node, *(node.children if node.levels else ())):
        cells = {
            "Điểm": source_node.line.points,
            "Điểm thưởng": source_node.line.plus,
            "Điểm trừ": source_node.line.minus,
        }
        for label, points in cells.items():
            is_read = is_added or (label == "Điểm" and source_node.line.is_scored)
            is_read |= label == "Điểm trừ" and scoring.kind is RuleKind.SUBTRACT
            if points and not (is_read and abs(points) in applied):
                yield Unused(UnusedKind.NUMBER, f"{label}: {source_node.line.name}", points=points)
    for detail in list_details(node):
        if rules := [rule for rule in split_rules(describe_line(detail.line)) if rule in kept]:
            points = find_unused(rules)
            yield Unused(UnusedKind.NOTE, "; ".join(rules), "", detail.line.number, points)


def _list_numbers(value: object) -> Iterator[Decimal]:
    if isinstance(value, int | float):
        yield Decimal(str(value))
    elif isinstance(value, dict | list):
        for child in value.values() if isinstance(value, dict) else value:
            yield from _list_numbers(child)
