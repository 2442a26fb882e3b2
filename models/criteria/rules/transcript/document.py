"""Write a draft as the document of a criteria table, with a report of all that it leaves out."""

import re
from collections import Counter, defaultdict
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace
from decimal import ROUND_DOWN, Decimal
from itertools import count
from textwrap import wrap
from typing import Any

from models.criteria.rules.check import MOST_PARTS
from models.criteria.rules.kinds import ADDED, RuleKind
from models.criteria.rules.numbering import LONGEST, coded
from models.criteria.rules.origins import DEFAULT_GRADES, GRADES, complete_rules
from models.criteria.rules.settings import REVIEWS
from models.criteria.rules.shape import DEEPEST
from models.criteria.rules.source import Unused, UnusedKind, write_source
from models.criteria.rules.transcript.beside import has_rule, leaves, own_cap, price
from models.criteria.rules.transcript.doubts import Draft
from models.criteria.rules.transcript.model import Grade, Line, Transcript
from models.criteria.rules.transcript.scoring import (
    SAID_AT_MOST,
    Scoring,
    find_points,
    levels_of,
    plain,
    scoring_of,
    shorten,
    split_rules,
    write_every,
)
from models.criteria.rules.transcript.tree import ZERO, Node, describe, steps
from models.criteria.rules.transcript.wording import (
    Priced,
    clean,
    find_reference,
    has_other_numbers,
    is_beside,
    is_each,
    limits_losses,
    most_in,
)
from models.shared.documents import as_list

NAME_AT_MOST = 1000
_CONTEXT_AT_MOST = 120
_LINE = "line"
"""A key that ties an entry to its line until the entry has its final code."""
_YEARS = re.compile(r"(?<=năm )(?:học )?20[0-9]{2}(?: ?[-–] ?20[0-9]{2})?", re.IGNORECASE)

Entry = dict[str, Any]


def document(
    draft: Draft, title: str, year: int, before: Mapping[str, Any], file_name: str = ""
) -> dict[str, Any]:
    """Build a draft's complete document; `before` is the cluster's last table, or empty."""
    source = draft.source or Transcript(title, year, None, ())
    title = _move_year(title, year - (source.year or year)) or f"Bảng tiêu chí năm {year}"
    writer = _Writer(source)
    grades = _write_grades(source.grades, draft.stated or draft.total)
    data: Entry = {
        "schema_version": 1,
        "id": f"bang-tieu-chi-{year}",
        "title_vi": title,
        "year": year,
        "scale": {"base_max": plain(draft.total), "may_exceed_base": bool(draft.bonus)},
        "periods": _periods(before),
        **complete_rules({GRADES: grades}, before),
        "sections": writer.write_sections(draft.base, title),
    }
    for key, kind, nodes, cap in (
        ("bonus", RuleKind.BONUS, draft.bonus, draft.bonus_cap),
        ("deductions", RuleKind.DEDUCTION, draft.minus, draft.minus_cap),
    ):
        if nodes:
            data[key] = writer.write_beside(nodes, kind, cap)
        if nodes and cap:
            data[key]["max"] = data["scale"][f"{kind.value}_max"] = plain(cap)
    if writer.proofs:
        data["evidence_types"] = {code: {"vi": words} for words, code in writer.proofs.items()}
    data = _assign_codes(data)
    unused = list(writer.report(data))
    if not grades:
        unused += [
            Unused(UnusedKind.NUMBER, each.name, points=each.least) for each in source.grades
        ]
    if source.total != draft.stated:
        unused.append(Unused(UnusedKind.NUMBER, "Tổng kể cả điểm thưởng", points=source.total))
    return {**data, "source": write_source(file_name, draft.stated, unused)}


def _move_year(title: str, years: int) -> str:
    """Let the title of an older file name the year that it is used for."""

    def move(named: re.Match[str]) -> str:
        return re.sub(r"[0-9]+", lambda year: str(int(year[0]) + years), named[0])

    return _YEARS.sub(move, title, count=1)


def _periods(before: Mapping[str, Any]) -> list[dict[str, Any]]:
    """Return the last table's periods without their optional sections, or the usual two."""
    known = [{**each} for each in as_list(before.get("periods"))]
    for each in known:
        each.pop("optional_sections", None)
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
            "min_total": plain((100 * grade.least / total).quantize(Decimal("0.0001"), ROUND_DOWN)),
        }
        for place, grade in enumerate([*grades, *rest], 1)
    ]
    return {"basis": "percent_of_base", "bands": bands}


def _list_siblings(data: Entry) -> Iterator[list[Entry]]:
    """Yield the parts of a document, then the entries inside each heading."""
    waiting = [[*data["sections"], *(data[key] for key in ("bonus", "deductions") if key in data)]]
    while waiting:
        entries = waiting.pop()
        yield entries
        waiting += filter(None, (each.get("children") or each.get("items") for each in entries))


def _assign_codes(data: Entry) -> Entry:
    """Make codes of the file's own numbers; where these grow too long, count the rows instead."""
    for entries in _list_siblings(data):
        taken, seen = {each["code"] for each in entries}, Counter[str]()
        free = (number for number in map(str, count(1)) if number not in taken)
        for entry in entries:
            number = entry["code"] if re.search(r"[A-Za-z0-9đĐăâê]", entry["code"]) else next(free)
            seen[number] += 1
            entry["code"] = number if seen[number] == 1 else f"{number}-{seen[number]}"
    made = coded(data)
    codes = [each["code"] for entries in _list_siblings(made) for each in entries]
    if len(set(codes)) == len(codes) and all(len(code) <= LONGEST for code in codes):
        return made
    for entries in _list_siblings(data):
        for place, entry in enumerate(entries, 1):
            entry["code"] = str(place)
    return coded(data)


class _Writer:
    """Writes entries and ticks off the lines that they use; every other line is reported."""

    def __init__(self, source: Transcript) -> None:
        self.source = source
        self.proofs: dict[str, str] = {}
        self.used: set[int] = set()
        self.unused: dict[int, list[Unused]] = defaultdict(list)

    def write_sections(self, base: Sequence[Node], title: str) -> list[Entry]:
        """Write each part as a group; a plain list of items becomes a single part."""
        if len(base) > MOST_PARTS or (len(base) > 1 and not any(map(_is_group, base))):
            total = plain(sum((each.worth or ZERO for each in base), ZERO))
            part = {"code": "I", "name_vi": title, "kind": RuleKind.GROUP.value, "max": total}
            return [{**part, "children": list(self._write_entries(base, 2))}]
        parts = list(self._write_entries(base, 1))
        if (count := _count_orphans(base)) > 1:
            total = plain(sum((node.worth or ZERO for node in base[:count]), ZERO))
            part = {"name_vi": "Nội dung chung", "kind": RuleKind.GROUP.value}
            part |= {"code": "I" if base[count].line.number == "II" else "A", "max": total}
            parts[:count], base = [{**part, "children": parts[:count]}], base[count - 1 :]
        for at, each in enumerate(parts):
            if each["kind"] != RuleKind.GROUP:
                name = shorten(base[at].line.name, NAME_AT_MOST)
                parts[at] = {"code": each["code"], "name_vi": name, "max": each["max"]}
                parts[at] |= {"kind": RuleKind.GROUP.value, "children": [{**each, "code": "1"}]}
        return parts

    def _write_entries(self, nodes: Sequence[Node], depth: int) -> Iterator[Entry]:
        for node in nodes:
            if node.ceiling and depth > 1:  # only a part can have a ceiling
                yield self._write_item(
                    replace(node, children=[], details=node.children, whole=True)
                )
            elif not _is_group(node):
                yield self._write_item(node)
            elif depth > DEEPEST:
                yield from self._write_entries(node.children, depth)
            else:
                entry = self._write_words(node, Scoring(RuleKind.GROUP, {}, kept=_list_words(node)))
                entry["children"] = list(self._write_entries(node.children, depth + 1))
                if self.source.lines and (line := self.source.lines[node.at]).is_scored:
                    entry["stated_max"] = plain(line.points or ZERO)
                yield {**entry, "max": plain(node.added), **_write_ceiling(node, entry)}

    def _write_item(self, node: Node) -> Entry:
        worth = node.worth or ZERO
        if node.levels:
            scoring = Scoring(RuleKind.TIERED, levels_of(steps(node)), kept=_list_words(node))
        else:
            scoring = _read_scoring(node, worth)
        return {**self._write_words(node, scoring), "max": plain(worth)}

    def write_beside(self, nodes: Sequence[Node], kind: RuleKind, cap: Decimal | None) -> Entry:
        """Write the part of bonuses or of deductions."""
        code, name = ("DT", "Điểm thưởng") if kind is RuleKind.BONUS else ("TR", "Điểm trừ")
        caps = [own_cap(leaf) or ZERO for leaf in leaves(nodes)]
        are_caps = len(caps) > 1 and all(caps) and sum(caps) == cap
        items = [self._write_beside_item(x, kind, cap, is_capped=are_caps) for x in leaves(nodes)]
        head = nodes[0]
        if len(nodes) > 1 or not is_beside(head.line.name):
            return {"code": code, "name_vi": name, "items": items}
        if items[0][_LINE] == head.at:
            items[0]["code"] = "1"
        bare = replace(head.line, points=None) if head.line.points == cap else head.line
        if describe(bare) == shorten(head.line.name) and not head.line.proof:
            self.used.add(head.at)
        code = code if head.line.level else head.line.number or code
        return {"code": code, "name_vi": shorten(head.line.name), "items": items, _LINE: head.at}

    def _write_beside_item(
        self, node: Node, kind: RuleKind, cap: Decimal | None, *, is_capped: bool
    ) -> Entry:
        """Write a bonus or deduction. `is_capped`: the rows' points add up to their part's cap."""
        own = own_cap(node)
        is_capped = is_capped or bool(most_in(node.line.text))
        if kind is RuleKind.DEDUCTION and own == price(node) and not is_capped:
            own = None  # a fault can be repeated, whether or not the row says “each”
        most = min(filter(None, (own, cap)), default=None)
        values: Entry = {"max": plain(most)} if most else {}
        if node.levels and most == node.worth:
            values |= levels_of(steps(node))
        elif node.levels:
            node = replace(node, children=[], details=node.children)
        elif (once := price(node)) and (kind is RuleKind.DEDUCTION or has_rule(node)):
            # A deduction's bare number is the price of a fault; a bonus's is only its maximum.
            rules = [x for inner in node.walk() for x in split_rules(inner.line.text) if is_each(x)]
            if not any(map(has_other_numbers, rules)):
                values |= {
                    "per_unit": plain(min(once, most or once)),
                    **write_every(" ".join(rules)),
                }
        return self._write_words(node, Scoring(kind, values, kept=_list_words(node)))

    def _write_words(self, node: Node, scoring: Scoring) -> Entry:
        """Write an entry but for its standard points, and note what its rule does not cover."""
        line = node.line
        context = [shorten(each.rstrip(":."), _CONTEXT_AT_MOST) for each in node.notes]
        name = " – ".join([*context, line.name])
        name += f" ({'; '.join(scoring.kept)})" if scoring.kept else ""
        entry = {"code": line.number, "name_vi": shorten(name, NAME_AT_MOST), _LINE: node.at}
        entry |= {"kind": scoring.kind.value, **scoring.values}
        if line.scorer:
            entry["scored_by"] = line.scorer
        inside = [*_list_details(node), *(node.children if node.levels else ())]
        # A row with points in two columns is written twice: as an item, then as its bonus.
        counted = (
            self.source.lines[node.at].points
            if self.source.lines and node.at in self.used
            else None
        )
        self.used |= {node.at, *(each.at for each in inside)}
        proofs = list(dict.fromkeys(filter(None, (each.line.proof for each in (node, *inside)))))
        if proofs and scoring.kind is not RuleKind.GROUP:
            entry["evidence"] = list(dict.fromkeys(map(self._register_proof, proofs)))
            proofs = [each for each in proofs if len(each) > SAID_AT_MOST]
        cut = [each.words for each in steps(node) if node.levels and len(each.words) > SAID_AT_MOST]
        if len(name) > NAME_AT_MOST:
            cut += wrap(name[name.rfind(" ", 0, NAME_AT_MOST - 1) + 1 :], NAME_AT_MOST)
        self.unused[node.at] += _report_rules(node, scoring, counted)
        self.unused[node.at] += [Unused(UnusedKind.PARAGRAPH, text) for text in (*cut, *proofs)]
        return entry

    def _register_proof(self, words: str) -> str:
        return self.proofs.setdefault(shorten(words), f"M{len(self.proofs) + 1:02}")

    def report(self, data: Entry) -> Iterator[Unused]:
        """Yield all that is unused in the order of the file, and untie the entries from it."""
        entries = (each for siblings in _list_siblings(data) for each in siblings)
        codes = {each.pop(_LINE, None): each["code"] for each in entries}
        yield from self.source.unused
        code = ""
        for at, line in enumerate(self.source.lines):
            code = codes.get(at, code)
            if at not in self.used:
                text = describe(replace(line, points=None))
                yield Unused(UnusedKind.ROW, f"{text} {line.proof}", code, line.number, line.points)
            yield from (replace(each, after=code) for each in (*self.unused[at], *line.unused))


def _count_orphans(base: Sequence[Node]) -> int:
    """Count the items before the second part, where the first part's own row is missing."""
    count = next((at for at, node in enumerate(base) if _is_group(node)), 0)
    return count if base and base[count].line.number in ("II", "B") else 0


def _is_group(node: Node) -> bool:
    return bool(node.children) and not node.levels


def _write_ceiling(part: Node, entry: Entry) -> Entry:
    """Cap a part. Its name says so, because every screen and paper shows the name."""
    if not part.ceiling:
        return {}
    name, most = entry["name_vi"], plain(part.worth or ZERO)
    said = "" if most_in(name) else f" (tối đa {most:g} điểm)".replace(".", ",")
    return {"max": most, "ceiling": True, "name_vi": shorten(name, NAME_AT_MOST - len(said)) + said}


def _list_details(node: Node) -> list[Node]:
    return list(replace(node, children=[]).walk())[1:]


def _list_words(node: Node) -> tuple[str, ...]:
    texts = (node.line.more, *(describe(each.line) for each in _list_details(node)))
    return tuple(split_rules("\n".join(texts)))


def _read_scoring(node: Node, worth: Decimal) -> Scoring:
    """Read an item's rule from its words and from the prices in the rows below it."""
    free = Scoring(RuleKind.POINTS, {}, kept=_list_words(node))
    losses, texts, remarks = [], [node.line.more], []
    for each in _list_details(node):
        line, loss = each.line, _get_loss(each.line)
        is_nested = any(inner.children and inner.line.number for inner in each.children)
        if is_nested or (loss and (each.children or _is_range(line))):
            return free
        if loss and not line.plus and not (line.points and line.minus):
            words = clean(line.text)
            losses.append(Priced(words, loss, most_in(words)))
        elif limits_losses(line.text) and _names_other_row(line, node.line):
            remarks += split_rules(line.text)
        else:
            texts.append(describe(line))
    scoring = scoring_of(node.line.name, "\n".join(texts), worth, losses)
    if node.whole or scoring.kind is RuleKind.POINTS:
        return free
    long = (each.words for each in losses if len(each.words) > SAID_AT_MOST)
    return replace(scoring, kept=(*scoring.kept, *remarks, *long))


def _is_range(line: Line) -> bool:
    return line.up_to and not most_in(line.text)


def _names_other_row(note: Line, item: Line) -> bool:
    """Tell whether a note below an item refers to another row, such as the whole part."""
    named = find_reference(note.text).replace(".", "")
    return named not in ("", item.number.replace(".", ""))


def _get_loss(line: Line) -> Decimal:
    """Return what one occasion costs by a line's cells."""
    return line.minus or -min(line.points or ZERO, ZERO)


def _report_rules(node: Node, scoring: Scoring, counted: Decimal | None) -> Iterator[Unused]:
    """Yield the notes of an entry, and each number of its lines that no score depends on."""
    line, kept = node.line, set(scoring.kept)
    is_added = scoring.kind in ADDED
    applied = {ZERO, *_list_numbers(scoring.values), counted if is_added else node.worth}

    def find_unused(rules: Sequence[str]) -> Decimal | None:
        return next((n for rule in rules for n in find_points(rule) if n not in applied), None)

    for rule in split_rules(line.text):
        if points := find_unused([rule]):
            yield Unused(UnusedKind.NUMBER, rule, points=points)
    for each in (node, *(node.children if node.levels else ())):
        cells = {
            "Điểm": each.line.points,
            "Điểm thưởng": each.line.plus,
            "Điểm trừ": each.line.minus,
        }
        for label, points in cells.items():
            is_read = is_added or (label == "Điểm" and each.line.is_scored)
            if points and not (is_read and abs(points) in applied):
                yield Unused(UnusedKind.NUMBER, f"{label}: {each.line.name}", points=points)
    for each in _list_details(node):
        if rules := [rule for rule in split_rules(describe(each.line)) if rule in kept]:
            points = find_unused(rules)
            yield Unused(UnusedKind.NOTE, "; ".join(rules), "", each.line.number, points)


def _list_numbers(value: object) -> Iterator[Decimal]:
    if isinstance(value, int | float):
        yield Decimal(str(value))
    elif isinstance(value, dict | list):
        for each in value.values() if isinstance(value, dict) else value:
            yield from _list_numbers(each)
