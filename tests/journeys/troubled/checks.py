"""Compare what people read, and what is stored, with the model."""

import re
from datetime import timedelta
from decimal import Decimal

from tests.journeys.troubled.model import count_majority, count_quorum
from tests.journeys.troubled.review import VIETNAM
from tests.journeys.troubled.story import NAMES, RETURNED

NAME = "|".join(NAMES)
POINTS = r"\d+(?:,\d+)?"


def read_places(rows):
    return {name: (int(rank), read_points(total)) for rank, name, total in rows}


def read_points(text):
    return Decimal(text.replace(",", "."))


def check_waiting(head, awaited):
    assert not head.is_offered("Mở biểu quyết"), "the vote would shorten a unit's time"
    assert set(re.findall(NAME, head.screen)) == {unit.name for unit in awaited}


def check_told_of_ended_time(review):
    for person in review.people.values():
        if person is not review.head:
            assert any("đã kết thúc" in text for text in person.texts), f"{person.name} not told"


def check_totals(read_back, table):
    """The totals may be left out only where opening the vote can still change them."""
    listed = re.findall(rf"({NAME}): ({POINTS})", read_back)
    totals = {name: read_points(total) for name, total in listed}
    has_returned = any(unit.sheet in RETURNED for unit in table.story.units)
    if totals or not (table.story.compares_units or has_returned):
        assert totals == {name: place.total for name, place in table.rank_units().items()}
    assert _read_unranked(read_back) == table.list_unranked()


def check_needed_votes(read_back, size):
    """Where no quorum is named, the votes in favour must be enough by themselves."""
    [majority] = re.findall(r"(\d+)(?:/\d+)? (?:đơn vị đồng ý|phiếu)", read_back)
    [quorum] = re.findall(r"(\d+)/\d+ đơn vị bỏ phiếu", read_back) or [majority]
    assert (int(quorum), int(majority)) == (count_quorum(size), count_majority(size))


def check_deadline(read_back, vote):
    if span := re.search(r"Hạn: (\d+) phút", read_back):
        promised = vote.opened_at + timedelta(minutes=int(span[1]))
        assert abs(vote.closes_at - promised) < timedelta(minutes=1)
    else:
        closes_at = vote.closes_at.astimezone(VIETNAM)
        assert re.search(rf"Hạn {closes_at:%H:%M} \D+{closes_at:%d/%m}", read_back)


def check_ballot(ballot, table):
    listed = re.findall(rf"Hạng (\d+) · ({NAME}): ({POINTS})", ballot)
    assert read_places(listed) == table.rank_units()
    assert _read_unranked(ballot) == table.list_unranked()


def _read_unranked(text):
    lines = re.findall(r"(?i).*không xếp hạng.*", text)
    return re.findall(NAME, "\n".join(lines))


def check_lock(review):
    is_locked = review.period.locked_at is not None
    assert is_locked == review.is_agreed


def check_result(results, count):
    """The last result that is listed must be this count."""
    verdict = re.findall(r"· (.*(?:phiếu|kết quả).*)", results)[-1]
    if count.is_void:
        assert "có kết quả" in verdict
    else:
        assert f"{count.in_favour}/{count.size} phiếu" in verdict
        assert ("không đạt" not in verdict) == count.has_passed
