"""A cluster's criteria table as a workbook, written for a clerk and read back."""

from collections.abc import Iterator, Mapping
from dataclasses import dataclass, field
from decimal import Decimal
from typing import Any

from xlsxwriter.utility import xl_col_to_name
from xlsxwriter.worksheet import Worksheet

from handlers.criteria.criteria_layout import (
    BANDS,
    BONUS_PART,
    BREAKERS,
    CHECK_HEADING,
    DEDUCTION_PART,
    EVIDENCE,
    GROUNDS,
    HONOURS,
    INFORMATION,
    ITEMS,
    KIND_WORDS,
    LAYERS,
    MARK,
    PACKAGE,
    PARAMETERS,
    PARTS,
    PERIODS,
    TIERS,
    VIOLATIONS,
)
from handlers.documents.listbook.layout import Listing, Row
from handlers.documents.listbook.reading import Reader, WorkbookDocument, opened, read_form
from handlers.documents.listbook.writing import (
    FIRST,
    HEADINGS,
    PREPARED,
    SPARE_ROWS,
    Content,
    Writer,
)
from models.criteria.rules.kinds import ADDED, RULES, RuleKind
from models.criteria.rules.numbering import SHORT, numbered
from models.shared.documents import Path, as_list, as_mapping, as_number

# -- criteria reading -----------------------------------------------------------------------------
# A criteria table read from its workbook: the tree from the rows, the rest from lists and form.


LISTS: tuple[tuple[Listing, Path], ...] = (
    (BANDS, ("grades", "bands")),
    (HONOURS, ("honours",)),
    (GROUNDS, ("ineligibility",)),
    (BREAKERS, ("ranking", "tie_breakers")),
    (PERIODS, ("periods",)),
    (PACKAGE, ("submission_package",)),
    (LAYERS, ("score_layers",)),
)
SHEETS = (ITEMS, TIERS, VIOLATIONS, EVIDENCE, *(sheet for sheet, _ in LISTS), INFORMATION)
_TREE = frozenset({RuleKind.GROUP, *PARTS})
_BESIDE = frozenset({*_TREE, *ADDED})
"""Kinds whose parameters stand beside the other keys, or that have none."""


def read_criteria_workbook(content: bytes) -> WorkbookDocument:
    """The criteria table in a workbook. It never raises for what the file says."""
    reader = opened(content, MARK, [ITEMS.title, INFORMATION.title])
    if isinstance(reader, WorkbookDocument):
        return reader
    data: dict[str, Any] = {}
    tree = _Tree(reader)
    tree.read(data)
    read_form(reader, INFORMATION, data)
    _evidence(reader, data)
    for sheet, path in LISTS:
        if entries := reader.entries(sheet, path):
            _put(data, path, entries)
    tree.owned(TIERS, lambda _: "tiers")
    tree.owned(VIOLATIONS, _violations_key)
    return reader.document(numbered(data), {**KIND_WORDS})


def _put(data: dict[str, Any], path: Path, value: Any) -> None:
    for step in path[:-1]:
        data = data.setdefault(str(step), {})
    data[str(path[-1])] = value


def _violations_key(node: Mapping[str, Any]) -> str:
    """Where the item's kind has its violations in the document."""
    rule = RULES.get(node.get("kind", RuleKind.GROUP))
    return "item_deductions" if rule and "item_deductions" in rule.lists else "violations"


def _evidence(reader: Reader, data: dict[str, Any]) -> None:
    """Kinds of evidence are keyed by their code."""
    found: dict[str, Any] = {}
    for row in reader.rows(EVIDENCE, ("evidence_types",)):
        values = dict(row.values)
        code = values.pop("code", None)
        name = str(code or row.at)
        path: Path = ("evidence_types", name)
        if code is None or name in found:
            reader.row(EVIDENCE, row, (*path, row.at))
            kind = "missing_key" if code is None else "duplicate_code"
            reader.wrong((*path, row.at, "code"), kind, key="Mã", value=name)
            continue
        reader.row(EVIDENCE, row, path)
        found[name] = values
    if found:
        data["evidence_types"] = found


@dataclass(slots=True)
class _Node:
    """A row of the tree, what it says in the document's shape, and where that stands."""

    row: Row
    data: dict[str, Any]
    kind: Any
    parent: str
    path: Path | None = None
    children: list["_Node"] = field(default_factory=list)

    @property
    def may_hold(self) -> bool:
        """Whether others may stand below it; what has no kind gets the benefit of the doubt."""
        return self.kind is None or self.kind in _TREE

    @property
    def holds(self) -> str:
        """The key of what is inside."""
        return "items" if self.kind in PARTS else "children"


class _Tree:
    """The rows of “Tiêu chí” as the sections, bonus and deductions of a document."""

    def __init__(self, reader: Reader) -> None:
        self.reader = reader
        self.nodes: dict[str, _Node] = {}
        self.owners: dict[str, list[_Node]] = {}
        self.above: dict[int, _Node] = {}
        """The group that a row names, by the row: the nearest above it, as “1.” is in each part."""

    def read(self, data: dict[str, Any]) -> None:
        """Put the tree into `data`; a row that has no place in it is a fault."""
        nodes = [_node(row) for row in self.reader.rows(ITEMS, ("sections",))]
        near: dict[str, _Node] = {}
        for node in nodes:
            if node.parent in near:
                self.above[id(node)] = near[node.parent]
            code = str(node.data.get("code", ""))
            self.nodes.setdefault(code, node)
            self.owners.setdefault(code, []).append(node)
            if node.may_hold:
                near[code] = node
        tops = [node for node in nodes if self._is_top(node)]
        for node in tops:
            self._top(node, data)
        for node in nodes:
            if node.path is None and node.parent:
                self._misplaced(node)

    def _is_top(self, node: _Node) -> bool:
        """Whether a row heads a part; otherwise it is put under its parent, if it has one."""
        parent = self._parent(node) if node.parent else None
        if parent is not None and parent is not node and parent.may_hold:
            parent.children.append(node)
        return not node.parent

    def _parent(self, node: _Node) -> _Node | None:
        return self.above.get(id(node)) or self.nodes.get(node.parent)

    def _top(self, node: _Node, data: dict[str, Any]) -> None:
        part = PARTS.get(str(node.kind))
        if part is not None and part in data:
            self.reader.lost(ITEMS, node.row, "kind", "xlsx_part_twice", "")
        elif part is not None:
            data[part] = node.data
            self._below(node, (part,))
        elif node.kind in (None, RuleKind.GROUP):
            sections = data.setdefault("sections", [])
            self._below(node, ("sections", len(sections)))
            sections.append(node.data)
        else:
            self.reader.lost(ITEMS, node.row, "parent", "xlsx_parent_missing", "")

    def _below(self, node: _Node, path: Path) -> None:
        """Give every row below its path. Not by recursion: a file may be as deep as it likes."""
        waiting: list[tuple[_Node, Path]] = [(node, path)]
        while waiting:
            node, node.path = waiting.pop()
            self.reader.row(ITEMS, node.row, node.path, _inside(node.kind))
            for index, child in enumerate(node.children):
                node.data.setdefault(node.holds, []).append(child.data)
                waiting.append((child, (*node.path, node.holds, index)))

    def _misplaced(self, node: _Node) -> None:
        parent = self._parent(node)
        if parent is None:
            code = "xlsx_parent_unknown"
        elif not parent.may_hold:
            code = "xlsx_parent_not_group"
        elif self._goes_round(node):
            code = "xlsx_parent_circle"
        else:
            return  # its parent has no place: that is told there
        self.reader.lost(ITEMS, node.row, "parent", code, node.parent)

    def _goes_round(self, node: _Node) -> bool:
        """Whether going up from a row leads back to it."""
        passed: set[int] = set()
        here = self._parent(node)
        while here is not None and id(here) not in passed:
            if here is node:
                return True
            passed.add(id(here))
            here = self._parent(here) if here.parent else None
        return False

    def _owner(self, code: str, sheet: Listing) -> _Node | None:
        """The item of that code; where others have it too, the only one that has such a list."""
        found = self.owners.get(code, [])
        lists = {"tiers"} if sheet is TIERS else {"violations", "item_deductions"}
        having = [
            each for each in found if each.kind in RULES and lists & set(RULES[each.kind].lists)
        ]
        having = [each for each in having if each.kind not in ADDED] or having
        if len(having) > 1 and len(code) <= SHORT:
            return None  # each part has its own: which one is meant cannot be told
        return having[0] if having else next(iter(found), None)

    def owned(self, sheet: Listing, key_of: Any) -> None:
        """Give each row of a list to the item whose code stands in it."""
        for row in self.reader.rows(sheet, (sheet.title,)) if self.nodes else ():
            values = dict(row.values)
            owner = values.pop("owner", "")
            node = self._owner(str(owner), sheet)
            if node is None or node.path is None:
                self.reader.lost(sheet, row, "owner", "xlsx_owner_unknown", owner)
                continue
            entries = node.data.setdefault(key_of(node.data), [])
            self.reader.row(sheet, row, (*node.path, key_of(node.data), len(entries)))
            entries.append(values)


def _node(row: Row) -> _Node:
    """A row in the document's shape: parameters under `params`, no kind where a part has none."""
    data = dict(row.values)
    kind, parent = data.get("kind"), str(data.pop("parent", ""))
    if kind in PARTS:
        del data["kind"]
    elif kind not in _BESIDE and (given := [key for key in PARAMETERS if key in data]):
        data["params"] = {key: data.pop(key) for key in given}
    return _Node(row, data, kind, parent)


def _inside(kind: Any) -> Mapping[str, Path]:
    """The columns that stand deeper than the row itself."""
    return {} if kind in _BESIDE else {key: ("params", key) for key in PARAMETERS}


# -- criteria rows --------------------------------------------------------------------------------
# A criteria table as the rows of its workbook: the way there.


Data = Mapping[str, Any]
LEFT_OUT = frozenset({"worked_examples", "source"})
"""Not for clerks: examples that the program checks itself by, and the report of an import."""


def list_rows(data: Data) -> Iterator[tuple[Listing, list[Data]]]:
    """Every list of the workbook with its rows, in the order of its sheets."""
    nodes = list(_nodes(data))
    yield ITEMS, [row for row, _ in nodes]
    yield TIERS, list(_owned(nodes, "tiers"))
    yield VIOLATIONS, [*_owned(nodes, "violations", "item_deductions")]
    kinds = as_mapping(data.get("evidence_types"))
    yield EVIDENCE, [{"code": code, **as_mapping(each)} for code, each in kinds.items()]
    for sheet, path in LISTS:
        yield sheet, [as_mapping(each) for each in as_list(_at(data, path))]


def form_values(data: Data) -> dict[str, Any]:
    """Key -> value of the form, for every key that no list has."""
    found = {each.key: _at(data, each.path) for each in INFORMATION.fields}
    listed = {".".join(map(str, path)) for _, path in LISTS}
    for key, value in _leaves(data, ""):
        if key not in found and key not in listed and key.partition(".")[0] not in _ELSEWHERE:
            found[key] = value
    return found


_ELSEWHERE = frozenset({"sections", "evidence_types", *PARTS.values(), *LEFT_OUT})


def _leaves(value: Any, key: str) -> Iterator[tuple[str, Any]]:
    """What stands at the ends of nested mappings: a key that the form does not know is kept."""
    if not isinstance(value, Mapping):
        yield key, value
        return
    for name, inner in value.items():
        yield from _leaves(inner, f"{key}.{name}" if key else str(name))


def _at(data: Any, path: tuple[Any, ...]) -> Any:
    for step in path:
        data = as_mapping(data).get(step)
    return data


def _nodes(data: Data) -> Iterator[tuple[Data, Data]]:
    """Every group and item: its row, and what the document says of it."""
    for section in as_list(data.get("sections")):
        yield from _below(section, "", RuleKind.GROUP)
    for kind in (BONUS_PART, DEDUCTION_PART):
        part = data.get(PARTS[kind])
        if part is not None:
            yield from _below(part, "", kind)


def _below(node: Data, parent: str, kind: str) -> Iterator[tuple[Data, Data]]:
    row = {**as_mapping(node.get("params")), **node, "parent": parent or None}
    row["kind"] = node.get("kind") or kind
    yield row, node
    for key in ("children", "items"):
        for child in as_list(node.get(key)):
            yield from _below(child, node["code"], "")


def _owned(nodes: list[tuple[Data, Data]], *keys: str) -> Iterator[Data]:
    for _, node in nodes:
        for key in keys:
            for entry in as_list(node.get(key)):
                yield {"owner": node["code"], **entry}


# -- criteria workbook ----------------------------------------------------------------------------
# A cluster's criteria table as a workbook, written for a clerk and read by `criteria_reading`.


GUIDE = (
    (
        "Sửa các trang tính rồi lưu lại dưới dạng .xlsx; không đổi tên trang và tên cột. Được đổi "
        "thứ tự cột, thêm cột ghi chú riêng. Cột có tiêu đề tô đậm là bắt buộc."
    ),
    (
        "Trang “Tiêu chí”: mỗi dòng một mục. “Thuộc mã” là mã của mục cha; phần lớn nhất để trống. "
        "Muốn thêm mục, chèn dòng mới; muốn bỏ mục, xóa cả dòng."
    ),
    (
        "Cách tính “Theo mức”: ghi các mức ở trang “Mức điểm”. “Trừ dần”: ghi các vi phạm ở trang "
        "“Vi phạm”."
    ),
    (
        "Điểm của mục cha phải bằng tổng điểm các mục con; cột “Kiểm tra” báo chỗ lệch. Tổng các "
        "phần phải bằng “Tổng điểm chuẩn” ở trang “Thông tin”."
    ),
    "Số có tối đa hai chữ số thập phân: 7,5 hoặc 7.5. Tỷ lệ ghi từ 0 đến 1: 0,7 là 70%.",
    "Mã chỉ gồm chữ không dấu, chữ số, dấu chấm, gạch nối, gạch dưới; không được trùng nhau.",
    (
        "Ghi giá trị, không dùng công thức. Khi gửi lại, hệ thống chỉ ra từng ô chưa đúng; bản "
        "đang áp dụng không thay đổi cho đến khi bản mới được thông qua."
    ),
)
_PLACES = {column.key: place for place, column in enumerate(ITEMS.columns)}
_CHECK = len(ITEMS.columns)
CHECKED = 500
"""Rows with a formula beside them, if the table itself has fewer; each costs time to read."""


def criteria_workbook(data: Mapping[str, Any]) -> bytes:
    """A table without faults, as `check_table` knows them, as a workbook (.xlsx)."""
    lists = tuple((sheet, tuple(rows)) for sheet, rows in list_rows(data))
    writer = Writer()
    title = str(data.get("title_vi") or "Bảng tiêu chí")
    sheets = writer.write(Content(MARK, title, GUIDE, lists, INFORMATION, form_values(data)))
    _dress(writer, sheets[ITEMS.title], lists[0][1])
    sheets[ITEMS.title].activate()
    return writer.finish()


def _dress(writer: Writer, sheet: Worksheet, rows: tuple[Mapping[str, Any], ...]) -> None:
    """Headings stand out whatever rows the clerk adds, and the sums are checked beside them."""
    last = max(FIRST + len(rows) + SPARE_ROWS - 1, CHECKED)
    kind, parent = xl_col_to_name(_PLACES["kind"]), xl_col_to_name(_PLACES["parent"])
    group = KIND_WORDS[RuleKind.GROUP]
    for formula, look in (
        (f'=AND(${parent}{FIRST + 1}="",$A{FIRST + 1}<>"")', writer.style.part),
        (f'=${kind}{FIRST + 1}="{group}"', writer.style.group),
    ):
        sheet.conditional_format(
            FIRST, 0, last, _CHECK - 1, {"type": "formula", "criteria": formula, "format": look}
        )
    _checks(writer, sheet, rows, last)


def _checks(
    writer: Writer, sheet: Worksheet, rows: tuple[Mapping[str, Any], ...], last: int
) -> None:
    sheet.set_column(_CHECK, _CHECK, 12)
    sheet.write_string(HEADINGS, _CHECK, CHECK_HEADING, writer.style.heading)
    parent, kind, most = (xl_col_to_name(_PLACES[key]) for key in ("parent", "kind", "max"))
    for row in range(FIRST, last + 1):
        here, top, end = row + 1, FIRST + 1, max(last, PREPARED) + 1
        inside = (
            f"SUMPRODUCT((${parent}${top}:${parent}${end}=$A{here})*1,${most}${top}:${most}${end})"
        )
        formula = (
            f'=IF(${kind}{here}<>"{KIND_WORDS[RuleKind.GROUP]}","",'
            f'IF(ROUND({inside}-${most}{here},2)=0,"✓","Lệch "&ROUND({inside}-${most}{here},2)))'
        )
        sheet.write_formula(row, _CHECK, formula, writer.style.check, _check(rows, row - FIRST))
    sheet.conditional_format(
        FIRST,
        _CHECK,
        last,
        _CHECK,
        {"type": "text", "criteria": "begins with", "value": "Lệch", "format": writer.style.off},
    )


def _check(rows: tuple[Mapping[str, Any], ...], index: int) -> str:
    """What the formula comes to, so that it is right before any program has calculated it."""
    if index >= len(rows) or rows[index]["kind"] != RuleKind.GROUP:
        return ""
    code = rows[index]["code"]
    inside = sum((_points(row) for row in rows if row["parent"] == code), Decimal(0))
    off = inside - _points(rows[index])
    return f"Lệch {float(off):g}" if off else "✓"


def _points(row: Mapping[str, Any]) -> Decimal:
    return as_number(row.get("max")) or Decimal(0)
