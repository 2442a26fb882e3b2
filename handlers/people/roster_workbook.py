"""Write a cluster's roster as a workbook for a clerk to edit, and read it back."""

from collections.abc import Mapping
from typing import Any

from handlers.documents.list_workbook.layout import (
    DAY,
    FLAG,
    NUMBER,
    TEXT,
    CellKind,
    ListColumn,
    ListField,
    ListForm,
    Listing,
    make_choice_kind,
    make_list_kind,
)
from handlers.documents.list_workbook.reading import (
    WorkbookDocument,
    WorkbookReader,
    open_document,
    read_form,
)
from handlers.documents.list_workbook.writing import WorkbookContent, Writer
from handlers.people.plain_roster import PLAIN_ROSTER, read_plain_roster
from models.shared.document_validation import coerce_list, coerce_mapping, get_at_path

# -- roster layout --------------------------------------------------------------------------------


MARK = "thidua:roster"
OFFICE_WORDS = {
    "head": "Trưởng cụm (khối)",
    "deputy": "Phó trưởng cụm (khối)",
    "secretary": "Thư ký",
}
ROLE_WORDS = {
    "leader": "Lãnh đạo",
    "officer": "Cán bộ thi đua",
    "substitute": "Người được ủy quyền",
    "observer": "Quan sát viên",
    "appraiser": "Người chấm theo lĩnh vực",
}
_SINCE = ListColumn("Từ ngày", "from", DAY, 13, hint="Ngày/tháng/năm: 01/01/2026")
_UNTIL = ListColumn("Đến ngày", "to", DAY, 13, hint="Ngày cuối cùng; để trống nếu chưa kết thúc")
_UNIT = ListColumn("Mã đơn vị", "unit", width=34, hint="Mã ở trang Đơn vị")


def _make_field(key: str, label: str, kind: CellKind = TEXT, hint: str = "") -> ListField:
    return ListField(label, ("cluster", *key.split(".")), kind, hint=hint)


CLUSTER = ListForm(
    "Cụm",
    "Thông tin của cụm, khối thi đua. Chỉ sửa cột Giá trị.",
    (
        _make_field("code", "Mã", hint="Chữ thường không dấu, chữ số, gạch nối: cum-10-thanh-hoa"),
        _make_field("kind", "Loại", make_choice_kind({"cum": "Cụm", "khoi": "Khối"})),
        _make_field("number", "Số thứ tự", NUMBER, "Để trống nếu không đánh số"),
        _make_field("name", "Tên"),
        _make_field("short_name", "Tên viết tắt", hint="Dùng trong số, ký hiệu văn bản: CTĐ10"),
        _make_field("council", "Hội đồng"),
        _make_field("standing_body", "Cơ quan thường trực"),
        _make_field("province", "Tỉnh, thành phố", hint="Để trống nếu gồm nhiều tỉnh"),
        _make_field("year", "Năm", NUMBER, "Năm học 2026–2027 thì ghi 2026"),
        _make_field("theme", "Chủ đề thi đua của năm"),
        _make_field(
            "settings.points_visible",
            "Xem điểm của đơn vị khác",
            make_choice_kind({"published": "Khi công bố", "always": "Luôn luôn"}),
        ),
        _make_field(
            "settings.language",
            "Ngôn ngữ",
            make_choice_kind({"vi": "Tiếng Việt", "en": "Tiếng Anh"}),
        ),
        _make_field(
            "year_kind",
            "Thi đua theo",
            make_choice_kind({"calendar": "Năm dương lịch", "school": "Năm học"}),
            "Để trống nếu theo năm dương lịch",
        ),
        _make_field(
            "next",
            "Việc sắp tới",
            make_choice_kind({"start": "Phát động hoặc sơ kết", "review": "Tổng kết"}),
            "Chỉ cần khi mới lập cụm, khối",
        ),
    ),
)
UNITS = Listing(
    "Đơn vị",
    "Các đơn vị thành viên, theo thứ tự hiển thị.",
    (
        ListColumn("Mã", "code", width=34, hint="Không dấu, gạch nối: thanh-hoa-cuc-thue"),
        ListColumn("Tên đơn vị", "name", width=48, needed=True),
        ListColumn("Tên ngắn", "short_name", width=26, hint="Nên trong 24 ký tự"),
        ListColumn("Từ ngày", "from", DAY, 13, hint="Ngày vào cụm, khối"),
        ListColumn("Đến ngày", "to", DAY, 13, hint="Để trống nếu còn là thành viên"),
        ListColumn("Sáp nhập vào", "merged_into", width=34, hint="Mã đơn vị nhận"),
    ),
)
FORMER_NAMES = Listing(
    "Tên cũ",
    "Tên của đơn vị trước khi đổi tên, từ tên cũ nhất.",
    (
        ListColumn("Mã đơn vị", "owner", width=34, needed=True),
        ListColumn("Tên cũ", "name", width=48, needed=True),
        ListColumn("Đến ngày", "until", DAY, 13, needed=True, hint="Ngày cuối cùng mang tên này"),
    ),
)
OFFICES = Listing(
    "Chức vụ",
    "Mỗi ngày trong năm có đúng một đơn vị làm trưởng cụm (khối).",
    (
        ListColumn("Mã đơn vị", "unit", width=34, needed=True, hint="Mã ở trang Đơn vị"),
        ListColumn("Chức vụ", "office", make_choice_kind(OFFICE_WORDS), 26, needed=True),
        ListColumn("Từ ngày", "from", DAY, 13),
        ListColumn("Đến ngày", "to", DAY, 13),
    ),
)
PEOPLE = Listing(
    "Người đại diện",
    "Người thay mặt đơn vị; quan sát viên không thuộc đơn vị nào.",
    (
        ListColumn("Họ và tên", "name", width=30, needed=True),
        _UNIT,
        ListColumn("Tư cách", "role", make_choice_kind(ROLE_WORDS), 22, needed=True),
        ListColumn("Chức danh", "title", width=44),
        _SINCE,
        _UNTIL,
    ),
)
TARGETS = Listing(
    "Chỉ tiêu",
    "Chỉ tiêu giao cho từng đơn vị theo mã tiêu chí; không bắt buộc.",
    (
        ListColumn("Mã đơn vị", "unit", width=34, needed=True, hint="Mã ở trang Đơn vị"),
        ListColumn("Mã tiêu chí", "criterion", width=16, needed=True),
        ListColumn("Chỉ tiêu", "value", NUMBER, 18),
        ListColumn("Không giao", "not_assigned", FLAG, 12, hint="Có: không giao chỉ tiêu này"),
    ),
)
OUTSIDE = Listing(
    "Cơ quan chuyên môn",
    "Cơ quan ngoài cụm, khối chấm nội dung thuộc lĩnh vực của mình; không bắt buộc.",
    (
        ListColumn(
            "Mã", "code", width=34, needed=True, hint="Không dấu, gạch nối: thanh-hoa-so-y-te"
        ),
        ListColumn("Tên cơ quan", "name", width=48, needed=True),
        ListColumn("Tên ngắn", "short_name", width=26, needed=True, hint="Nên trong 24 ký tự"),
        ListColumn(
            "Chấm", "scores", make_list_kind(), 26, hint="Mã phần, mục, tiêu chí: II, III.2"
        ),
    ),
    later=True,
)


# -- roster workbook ------------------------------------------------------------------------------


GUIDE = (
    (
        "Sửa các trang tính rồi lưu lại dưới dạng .xlsx; không đổi tên trang và tên cột. Được đổi "
        "thứ tự cột, thêm cột ghi chú riêng. Cột có tiêu đề tô đậm là bắt buộc."
    ),
    (
        "Mã đơn vị gồm chữ thường không dấu, chữ số, gạch nối giữa các từ; không trùng với đơn vị "
        "của cụm, khối khác. Các trang khác dùng mã này."
    ),
    "Ngày ghi theo thứ tự ngày/tháng/năm, tính cả ngày đầu và ngày cuối.",
    (
        "Mỗi ngày trong năm có đúng một đơn vị làm trưởng cụm (khối); các nhiệm kỳ cùng chức vụ "
        "không trùng ngày nhau."
    ),
    (
        "Đơn vị sáp nhập: ghi ngày rời và mã đơn vị nhận. Đơn vị đổi tên: ghi tên mới ở trang “Đơn "
        "vị”, tên trước đó ở trang “Tên cũ”."
    ),
    "Ghi giá trị, không dùng công thức. Khi nhập tệp, hệ thống chỉ ra từng ô chưa đúng.",
)
_LISTS = (
    (OFFICES, "offices"),
    (PEOPLE, "people"),
    (TARGETS, "targets"),
    (OUTSIDE, "outside"),
)
_MAY_BE_MISSING = frozenset({"targets", "outside"})


def build_roster_workbook(data: Mapping[str, Any]) -> bytes:
    """Build the workbook (.xlsx) of a roster that has passed `check_roster`."""
    units = [coerce_mapping(unit) for unit in coerce_list(data.get("units"))]
    former = (
        {"owner": unit.get("code"), **former_name}
        for unit in units
        for former_name in coerce_list(unit.get("former_names"))
    )
    lists = (
        (UNITS, tuple(units)),
        (FORMER_NAMES, tuple(former)),
        *((sheet, tuple(map(coerce_mapping, coerce_list(data.get(key))))) for sheet, key in _LISTS),
    )
    cluster = {"cluster": data.get("cluster")}
    values = {field.key: get_at_path(cluster, field.path) for field in CLUSTER.fields}
    title = str(values.get("cluster.name") or "Cụm, khối thi đua")
    writer = Writer()
    sheets = writer.write(
        WorkbookContent(
            mark=MARK,
            title=title,
            guide=GUIDE,
            lists=lists,
            form=CLUSTER,
            values=values,
            form_first=True,
        )
    )
    sheets[CLUSTER.title].activate()
    return writer.finish()


def read_roster_workbook(content: bytes) -> WorkbookDocument:
    """Read the roster from a workbook. Errors in the file are reported, never raised."""
    reader = open_document(content, MARK, [UNITS, PLAIN_ROSTER])
    if isinstance(reader, WorkbookDocument):
        return reader
    if PLAIN_ROSTER.title in reader.grids and not reader.has_headings(UNITS):
        return read_plain_roster(reader)

    data: dict[str, Any] = {}
    read_form(reader, CLUSTER, data)
    data["units"] = reader.read_entries(UNITS, ("units",))
    _read_former_names(reader, data["units"])
    for sheet, key in _LISTS:
        entries = reader.read_entries(sheet, (key,))
        if entries or key not in _MAY_BE_MISSING:
            data[key] = entries
    return reader.to_document(data, {**OFFICE_WORDS, **ROLE_WORDS})


def _read_former_names(reader: WorkbookReader, units: list[dict[str, Any]]) -> None:
    """Give each former name to the unit whose code stands in its row."""
    index_by_code = {
        str(unit.get("code")): index for index, unit in reversed(list(enumerate(units)))
    }
    for row in reader.read_rows(FORMER_NAMES, (FORMER_NAMES.title,)):
        values = dict(row.values)
        owner = values.pop("owner", "")
        index = index_by_code.get(str(owner))
        if index is None:
            reader.note_stray_row(FORMER_NAMES, row, "owner", "xlsx_owner_unknown", owner)
            continue
        names = units[index].setdefault("former_names", [])
        path = ("units", index, "former_names", len(names))
        reader.note_row(FORMER_NAMES, row, path)
        names.append(values)
