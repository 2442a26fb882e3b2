"""Write a cluster's criteria table as a workbook for a clerk, and read it back."""

from collections.abc import Iterator, Mapping
from dataclasses import dataclass, field
from decimal import Decimal
from typing import TYPE_CHECKING, Any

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
from handlers.documents.cell_names import spell_column
from handlers.documents.list_workbook.layout import Listing, ListRow
from handlers.documents.list_workbook.reading import (
    WorkbookDocument,
    WorkbookReader,
    open_document,
    read_form,
)
from handlers.documents.list_workbook.writing import (
    FIRST,
    HEADINGS,
    PREPARED,
    SPARE_ROWS,
    WorkbookContent,
    Writer,
)
from models.criteria.rules.kinds import ADDED, RULES, RuleKind
from models.criteria.rules.numbering import SHORT, assign_unique_codes
from models.shared.document_validation import (
    Path,
    coerce_list,
    coerce_mapping,
    coerce_number,
    get_at_path,
)

if TYPE_CHECKING:
    from xlsxwriter.worksheet import Worksheet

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
_TREE = frozenset({RuleKind.GROUP, *PARTS})
_BESIDE = frozenset({*_TREE, *ADDED})
"""Kinds whose parameters stand beside the other keys, or that have none."""


def read_criteria_workbook(content: bytes) -> WorkbookDocument:
    """Read the criteria table in a workbook. Bad content gives faults, never an exception."""
    reader = open_document(content, MARK, [ITEMS])
    if isinstance(reader, WorkbookDocument):
        return reader
    data: dict[str, Any] = {}
    tree = _Tree(reader)
    tree.read(data)
    read_form(reader, INFORMATION, data)
    _read_evidence(reader, data)
    for sheet, path in LISTS:
        if entries := reader.read_entries(sheet, path):
            _set_at_path(data, path, entries)
    tree.assign_rows(TIERS, lambda _: "tiers")
    tree.assign_rows(VIOLATIONS, _name_violations_key)
    return reader.to_document(assign_unique_codes(data), {**KIND_WORDS})


def _set_at_path(data: dict[str, Any], path: Path, value: Any) -> None:
    for step in path[:-1]:
        data = data.setdefault(str(step), {})
    data[str(path[-1])] = value


def _name_violations_key(node: Mapping[str, Any]) -> str:
    """Return the document key under which this kind of item has its violations."""
    rule = RULES.get(node.get("kind", RuleKind.GROUP))
    return "item_deductions" if rule and "item_deductions" in rule.lists else "violations"


def _read_evidence(reader: WorkbookReader, data: dict[str, Any]) -> None:
    """Read the kinds of evidence into `data`, keyed by their code."""
    by_code: dict[str, Any] = {}
    for row in reader.read_rows(EVIDENCE, ("evidence_types",)):
        values = dict(row.values)
        code = values.pop("code", None)
        name = str(code or row.at)
        path: Path = ("evidence_types", name)
        if code is None or name in by_code:
            reader.note_row(EVIDENCE, row, (*path, row.at))
            kind = "missing_key" if code is None else "duplicate_code"
            reader.note_fault((*path, row.at, "code"), kind, key="Mã", value=name)
            continue
        reader.note_row(EVIDENCE, row, path)
        by_code[name] = values
    if by_code:
        data["evidence_types"] = by_code


@dataclass(slots=True)
class _Node:
    """A row of the tree, with its content in the document's shape and its path there."""

    row: ListRow
    data: dict[str, Any]
    kind: Any
    parent: str
    path: Path | None = None
    children: list[_Node] = field(default_factory=list)

    @property
    def may_hold(self) -> bool:
        """Whether rows may stand below it; a row without a kind is assumed to be a group."""
        return self.kind is None or self.kind in _TREE

    @property
    def holds(self) -> str:
        """The document key of its children."""
        return "items" if self.kind in PARTS else "children"


class _Tree:
    """The rows of “Tiêu chí” as the sections, bonus and deductions of a document."""

    def __init__(self, reader: WorkbookReader) -> None:
        self.reader = reader
        self.nodes: dict[str, _Node] = {}
        self.owners: dict[str, list[_Node]] = {}
        self.above: dict[int, _Node] = {}
        """The group that a row names, by the row: the nearest above it, as “1.” is in each part."""

    def read(self, data: dict[str, Any]) -> None:
        """Put the tree into `data`; a row that has no place in it is a fault."""
        nodes = [_read_node(row) for row in self.reader.read_rows(ITEMS, ("sections",))]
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
            self._place_top_row(node, data)
        for node in nodes:
            if node.path is None and node.parent:
                self._note_misplaced(node)

    def _is_top(self, node: _Node) -> bool:
        """Whether a row heads a part; otherwise it is put under its parent, if it has one."""
        parent = self._find_parent(node) if node.parent else None
        if parent is not None and parent is not node and parent.may_hold:
            parent.children.append(node)
        return not node.parent

    def _find_parent(self, node: _Node) -> _Node | None:
        return self.above.get(id(node)) or self.nodes.get(node.parent)

    def _place_top_row(self, node: _Node, data: dict[str, Any]) -> None:
        part = PARTS.get(str(node.kind))
        if part is not None and part in data:
            self.reader.note_stray_row(ITEMS, node.row, "kind", "xlsx_part_twice", "")
        elif part is not None:
            data[part] = node.data
            self._place_rows_below(node, (part,))
        elif node.kind in (None, RuleKind.GROUP):
            sections = data.setdefault("sections", [])
            self._place_rows_below(node, ("sections", len(sections)))
            sections.append(node.data)
        else:
            self.reader.note_stray_row(ITEMS, node.row, "parent", "xlsx_parent_missing", "")

    def _place_rows_below(self, node: _Node, path: Path) -> None:
        """Give every row below its path. Not by recursion: a file may be as deep as it likes."""
        waiting: list[tuple[_Node, Path]] = [(node, path)]
        while waiting:
            node, node.path = waiting.pop()
            self.reader.note_row(ITEMS, node.row, node.path, _map_nested_columns(node.kind))
            for index, child in enumerate(node.children):
                node.data.setdefault(node.holds, []).append(child.data)
                waiting.append((child, (*node.path, node.holds, index)))

    def _note_misplaced(self, node: _Node) -> None:
        parent = self._find_parent(node)
        if parent is None:
            code = "xlsx_parent_unknown"
        elif not parent.may_hold:
            code = "xlsx_parent_not_group"
        elif self._goes_round(node):
            code = "xlsx_parent_circle"
        else:
            return  # its parent has no place: that is told there
        self.reader.note_stray_row(ITEMS, node.row, "parent", code, node.parent)

    def _goes_round(self, node: _Node) -> bool:
        """Whether going up from a row leads back to it."""
        passed: set[int] = set()
        ancestor = self._find_parent(node)
        while ancestor is not None and id(ancestor) not in passed:
            if ancestor is node:
                return True
            passed.add(id(ancestor))
            ancestor = self._find_parent(ancestor) if ancestor.parent else None
        return False

    def _find_owner(self, code: str, sheet: Listing) -> _Node | None:
        """The item of that code; where others have it too, the only one that has such a list."""
        candidates = self.owners.get(code, [])
        lists = {"tiers"} if sheet is TIERS else {"violations", "item_deductions"}
        having = [
            node
            for node in candidates
            if node.kind in RULES and lists & set(RULES[node.kind].lists)
        ]
        having = [node for node in having if node.kind not in ADDED] or having
        if len(having) > 1 and len(code) <= SHORT:
            return None  # each part has its own: which one is meant cannot be told
        return having[0] if having else next(iter(candidates), None)

    def assign_rows(self, sheet: Listing, key_of: Any) -> None:
        """Give each row of a list to the item whose code stands in it."""
        for row in self.reader.read_rows(sheet, (sheet.title,)) if self.nodes else ():
            values = dict(row.values)
            owner = values.pop("owner", "")
            node = self._find_owner(str(owner), sheet)
            if node is None or node.path is None:
                self.reader.note_stray_row(sheet, row, "owner", "xlsx_owner_unknown", owner)
                continue
            entries = node.data.setdefault(key_of(node.data), [])
            self.reader.note_row(sheet, row, (*node.path, key_of(node.data), len(entries)))
            entries.append(values)


def _read_node(row: ListRow) -> _Node:
    """Convert a row to the document's shape: parameters under `params`, no kind for a part."""
    data = dict(row.values)
    kind = data.get("kind")
    parent = str(data.pop("parent", ""))
    if kind in PARTS:
        del data["kind"]
    elif kind not in _BESIDE and (given := [key for key in PARAMETERS if key in data]):
        data["params"] = {key: data.pop(key) for key in given}
    return _Node(row, data, kind, parent)


def _map_nested_columns(kind: Any) -> Mapping[str, Path]:
    """Map the columns that stand below `params` to their paths."""
    return {} if kind in _BESIDE else {key: ("params", key) for key in PARAMETERS}


# -- criteria rows --------------------------------------------------------------------------------
# A criteria table as the rows of its workbook: the way there.


Data = Mapping[str, Any]
LEFT_OUT = frozenset({"worked_examples", "source"})
"""Not for clerks: examples that the program checks itself by, and the report of an import."""


def list_rows(data: Data) -> Iterator[tuple[Listing, list[Data]]]:
    """Yield every list of the workbook with its rows, in the order of its sheets."""
    nodes = list(_list_nodes(data))
    yield ITEMS, [row for row, _ in nodes]
    yield TIERS, list(_list_owned_rows(nodes, "tiers"))
    yield VIOLATIONS, [*_list_owned_rows(nodes, "violations", "item_deductions")]
    kinds = coerce_mapping(data.get("evidence_types"))
    yield EVIDENCE, [{"code": code, **coerce_mapping(entry)} for code, entry in kinds.items()]
    for sheet, path in LISTS:
        yield sheet, [coerce_mapping(entry) for entry in coerce_list(get_at_path(data, path))]


def collect_form_values(data: Data) -> dict[str, Any]:
    """Return the form's values by key, including every key that no list holds."""
    values = {
        form_field.key: get_at_path(data, form_field.path) for form_field in INFORMATION.fields
    }
    listed = {".".join(map(str, path)) for _, path in LISTS}
    for key, value in _list_leaves(data, ""):
        if key not in values and key not in listed and key.partition(".")[0] not in _ELSEWHERE:
            values[key] = value
    return values


_ELSEWHERE = frozenset({"sections", "evidence_types", *PARTS.values(), *LEFT_OUT})


def _list_leaves(value: Any, key: str) -> Iterator[tuple[str, Any]]:
    """Yield the leaves of nested mappings, so that a key unknown to the form is kept."""
    if not isinstance(value, Mapping):
        yield key, value
        return
    for name, inner in value.items():
        yield from _list_leaves(inner, f"{key}.{name}" if key else str(name))


def _list_nodes(data: Data) -> Iterator[tuple[Data, Data]]:
    """Yield every group and item as its row and its entry in the document."""
    for section in coerce_list(data.get("sections")):
        yield from _list_subtree(section, "", RuleKind.GROUP)
    for kind in (BONUS_PART, DEDUCTION_PART):
        part = data.get(PARTS[kind])
        if part is not None:
            yield from _list_subtree(part, "", kind)


def _list_subtree(node: Data, parent: str, kind: str) -> Iterator[tuple[Data, Data]]:
    row = {**coerce_mapping(node.get("params")), **node, "parent": parent or None}
    row["kind"] = node.get("kind") or kind
    yield row, node
    for key in ("children", "items"):
        for child in coerce_list(node.get(key)):
            yield from _list_subtree(child, node["code"], "")


def _list_owned_rows(nodes: list[tuple[Data, Data]], *keys: str) -> Iterator[Data]:
    for _, node in nodes:
        for key in keys:
            for entry in coerce_list(node.get(key)):
                yield {"owner": node["code"], **entry}


# -- criteria workbook ----------------------------------------------------------------------------
# A cluster's criteria table as a workbook, written for a clerk.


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


def write_criteria_workbook(data: Mapping[str, Any]) -> bytes:
    """Write a table that has passed `check_table` as a workbook (.xlsx)."""
    lists = tuple((sheet, tuple(rows)) for sheet, rows in list_rows(data))
    writer = Writer()
    title = str(data.get("title_vi") or "Bảng tiêu chí")
    sheets = writer.write(
        WorkbookContent(
            mark=MARK,
            title=title,
            guide=GUIDE,
            lists=lists,
            form=INFORMATION,
            values=collect_form_values(data),
        )
    )
    _format_items_sheet(writer, sheets[ITEMS.title], lists[0][1])
    sheets[ITEMS.title].activate()
    return writer.finish()


def _format_items_sheet(
    writer: Writer, sheet: Worksheet, rows: tuple[Mapping[str, Any], ...]
) -> None:
    """Highlight headings whatever rows the clerk adds, and check the sums beside them."""
    last = max(FIRST + len(rows) + SPARE_ROWS - 1, CHECKED)
    kind = spell_column(_PLACES["kind"])
    parent = spell_column(_PLACES["parent"])
    group = KIND_WORDS[RuleKind.GROUP]
    for formula, cell_format in (
        (f'=AND(${parent}{FIRST + 1}="",$A{FIRST + 1}<>"")', writer.style.part),
        (f'=${kind}{FIRST + 1}="{group}"', writer.style.group),
    ):
        sheet.conditional_format(
            FIRST,
            0,
            last,
            _CHECK - 1,
            {"type": "formula", "criteria": formula, "format": cell_format},
        )
    _write_sum_checks(writer, sheet, rows, last)


def _write_sum_checks(
    writer: Writer, sheet: Worksheet, rows: tuple[Mapping[str, Any], ...], last: int
) -> None:
    sheet.set_column(_CHECK, _CHECK, 12)
    sheet.write_string(HEADINGS, _CHECK, CHECK_HEADING, writer.style.heading)
    parent, kind, most = (spell_column(_PLACES[key]) for key in ("parent", "kind", "max"))
    for row in range(FIRST, last + 1):
        line = row + 1
        top = FIRST + 1
        end = max(last, PREPARED) + 1
        inside = (
            f"SUMPRODUCT((${parent}${top}:${parent}${end}=$A{line})*1,${most}${top}:${most}${end})"
        )
        is_capped = row - FIRST < len(rows) and rows[row - FIRST].get("ceiling")
        inside = f"MIN({inside},${most}{line})" if is_capped else inside
        formula = (
            f'=IF(${kind}{line}<>"{KIND_WORDS[RuleKind.GROUP]}","",'
            f'IF(ROUND({inside}-${most}{line},2)=0,"✓","Lệch "&ROUND({inside}-${most}{line},2)))'
        )
        sheet.write_formula(
            row, _CHECK, formula, writer.style.check, _compute_sum_check(rows, row - FIRST)
        )
    sheet.conditional_format(
        FIRST,
        _CHECK,
        last,
        _CHECK,
        {"type": "text", "criteria": "begins with", "value": "Lệch", "format": writer.style.off},
    )


def _compute_sum_check(rows: tuple[Mapping[str, Any], ...], index: int) -> str:
    """Compute a check's result, so that it is right before any program recalculates it."""
    if index >= len(rows) or rows[index]["kind"] != RuleKind.GROUP:
        return ""
    code = rows[index]["code"]
    inside = sum((_read_maximum(row) for row in rows if row["parent"] == code), Decimal(0))
    difference = inside - _read_maximum(rows[index])
    difference = min(difference, Decimal(0)) if rows[index].get("ceiling") else difference
    return f"Lệch {float(difference):g}" if difference else "✓"


def _read_maximum(row: Mapping[str, Any]) -> Decimal:
    return coerce_number(row.get("max")) or Decimal(0)
