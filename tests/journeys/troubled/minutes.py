"""Compare the meeting's minutes with the model."""

import re

from tests.journeys.troubled.checks import NAME, POINTS, read_places
from tests.journeys.troubled.model.counts import HONOURS
from tests.journeys.troubled.model.hall import name_delegate
from tests.journeys.troubled.story import Manner, Presence

HONOUR = "|".join(honour.value for honour in HONOURS)


def check_minutes(text, review):
    body, _, notes = text.partition("GHI CHÚ SAU CUỘC HỌP")
    closing = review.decisions.at_closing
    check_chair(text, review.hall)
    _check_attendance(_read_part(body, "THỜI GIAN, ĐỊA ĐIỂM"), review.hall, closing.counts)
    _check_table(body, closing)
    _check_votes(_read_part(body, "KẾT QUẢ BIỂU QUYẾT"), closing.counts)
    check_order(_read_part(body, "KẾT QUẢ BIỂU QUYẾT"), review.decisions)
    _check_ending(body, review.hall)
    _check_notes(notes, review.decisions)


def _read_part(text, heading):
    part = re.search(rf"^[IVX]+\. {heading}.*?(?=^[IVX]+\. |\Z)", text, re.MULTILINE | re.DOTALL)
    return part[0] if part else ""


def check_chair(text, hall):
    """The same person must be named as the chair, and sign."""
    unit = hall.chairing_unit
    [(name, of_unit)] = re.findall(rf"Chủ trì: đồng chí ([^,]+),.*?Xã ({NAME})", text)
    [signer] = re.findall(r"CHỦ TRÌ\n+(.+)", text)
    assert (name, of_unit, signer) == (name_delegate(unit), unit.name, name_delegate(unit))


def _check_attendance(part, hall, counts):
    assert f"đại diện {len(hall.attended)}/{len(hall.members)} đơn vị" in part
    assert _read_names(r"Vắng.*", part) == _name_units(hall.absent)
    assert _read_names(r"Đến sau khi.*", part) == _name_units(hall.arrived)

    listing = part.partition("Thành phần tham dự")[2].partition("Vắng")[0].partition("Có mặt")[0]
    _, *cells = re.split(f"Xã ({NAME})", listing)
    rows = dict(zip(cells[::2], cells[1::2], strict=True))
    assert list(rows) == _name_units(hall.attended)
    assert [name for name, row in rows.items() if "ra về" in row] == _name_units(hall.left)
    substituted = _name_units(hall.list_units(Presence.BY_SUBSTITUTE))
    assert [name for name, row in rows.items() if "dự thay" in row] == substituted
    for unit in hall.attended:
        is_named = name_delegate(unit) in rows[unit.name]
        if unit.name in substituted or _has_voted_by_phone(unit, counts):
            assert is_named
        elif unit.channel and not is_named:
            assert f"Đại diện Xã {unit.name}" in listing


def _has_voted_by_phone(unit, counts):
    """Say whether a unit's own vote in the hall shows who attended for it."""
    return unit.channel and any(
        unit in count.answers
        for count in counts
        if count.present is not None and count.manner in (Manner.NAMED, Manner.SECRET)
    )


def _read_names(line, text):
    return re.findall(NAME, "\n".join(re.findall(line, text)))


def _name_units(units):
    return [unit.name for unit in units]


def _check_table(body, closing):
    part = _read_part(body, "ĐIỂM THỐNG NHẤT").partition("trước khi thống nhất")[0]
    rows = re.findall(rf"^(\d+).*\nXã ({NAME})\n({POINTS})\n.*(?=\n(.*))", part, re.MULTILINE)
    if closing.is_table_agreed:
        assert read_places(row[:3] for row in rows) == closing.places
    else:
        assert not part, "a table that has not passed is called agreed"

    proposed = [(honour, name) for _, name, _, cell in rows for honour in re.findall(HONOUR, cell)]
    assert sorted(proposed) == sorted((x.honour.value, x.unit) for x in closing.proposals)


def _check_votes(part, counts):
    approvals = re.findall(r"(?:với|Đồng ý:) (\d+)(?:/\d+ | phiếu)", part)
    choices = re.findall(rf"Xã ({NAME}): (\d+)(?:/\d+ | phiếu)", part)
    shown = [count for count in counts if not (count.is_void or count.hides_figures)]
    assert sorted(map(int, approvals)) == sorted(
        count.in_favour for count in shown if not count.question.is_choice
    )
    assert sorted((name, int(votes)) for name, votes in choices) == sorted(
        (name, votes)
        for count in shown
        for name, votes in count.votes.items()
        if count.question.is_choice and (votes or _has_nominees(count))
    )


def _has_nominees(count):
    """Say whether only some units stood, so that each is named even without a vote."""
    return len(count.question.candidates) < count.rules.size - 1


def check_order(text, decisions):
    """A table that was corrected after the honours stands after them."""
    if decisions.is_corrected_in_hall:
        matters = re.findall(rf"^\d+\. .*?({HONOUR}|bảng điểm)", text, re.MULTILINE)
        assert matters[-1] == "bảng điểm", "the corrected table stands before the honours"


def _check_ending(body, hall):
    [ending] = re.findall(r"kết thúc lúc (.*?)\.(?:/\.)?$", body, re.MULTILINE)
    if hall.ended_at:
        assert ending.startswith(f"{hall.ended_at:%H:%M}, ngày {hall.ended_at:%d} ")
    else:
        assert set(ending) == {"…"}


def _check_notes(notes, decisions):
    """Whatever came after the closing is noted with its day."""
    withdrawn = [proposal._replace(day=day) for proposal, day in decisions.withdrawals]
    ever_proposed = [*decisions.proposals, *(x.proposal for x in decisions.withdrawals)]
    added = [x for x in ever_proposed if x not in decisions.at_closing.proposals]
    assert _read_noted_proposals(notes, "bổ sung đề nghị") == _format_proposals(added)
    assert _read_noted_proposals(notes, "rút đề nghị") == _format_proposals(withdrawn)

    corrections = [f"{day:%d/%m/%Y}" for day in [decisions.corrected_on] if day]
    assert re.findall(r"Ngày (\S+), điểm mục", notes) == corrections


def _read_noted_proposals(notes, change):
    return sorted(
        (honour, name, day)
        for day, units in re.findall(rf"Ngày (\S+), {change}(.*)", notes)
        for name, honour in re.findall(rf"Xã ({NAME}) \(({HONOUR})\)", units)
    )


def _format_proposals(proposals):
    return sorted((x.honour.value, x.unit, f"{x.day:%d/%m/%Y}") for x in proposals)
