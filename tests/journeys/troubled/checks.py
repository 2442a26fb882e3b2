"""Compare what people read, and what is stored, with the model."""

import re
from datetime import timedelta
from decimal import Decimal

from tests.journeys.troubled.model.counts import HONOURS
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
    for unit, person in review.people.items():
        if unit in review.story.units and person is not review.head:
            assert any("đã kết thúc" in text for text in person.texts), f"{person.name} not told"


def check_totals(read_back, table):
    """The totals may be left out only where opening the vote can still change them."""
    listed = re.findall(rf"({NAME}): ({POINTS})", read_back)
    totals = {name: read_points(total) for name, total in listed}
    has_returned = any(unit.sheet in RETURNED for unit in table.story.units)
    if totals or not (table.story.compares_units or has_returned):
        assert totals == {name: place.total for name, place in table.rank_units().items()}
    assert _read_unranked(read_back) == table.list_unranked()


def check_needed_votes(read_back, rules):
    """Where no quorum is named, the votes in favour must be enough by themselves."""
    [majority] = re.findall(r"(\d+)(?:/\d+)? (?:đơn vị đồng ý|phiếu)", read_back)
    [quorum] = re.findall(r"(\d+)/\d+ đơn vị bỏ phiếu", read_back) or [majority]
    assert (int(quorum), int(majority)) == (rules.quorum, rules.majority)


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
    assert is_locked == review.decisions.is_table_agreed


def check_undecided(chair, decisions):
    """Before the results are published, whatever a vote has left open must be named."""
    labels = [matter.value for matter in decisions.list_undecided()]
    assert [label for label in labels if label in chair.screen or chair.is_offered(label)] == labels


def check_doubtful_honours(chair, decisions):
    if decisions.exchanged:
        first, second = decisions.exchanged
        assert f"thuộc về {second}, không phải {first}" in chair.screen, "no warning of the honours"


def check_result(results, count):
    """The last result that is listed on this matter must be this count."""
    question = count.question
    is_about_one = question.matter in HONOURS and not question.is_choice
    subject = f"cho Xã {question.candidates[0]}" if is_about_one else ""
    verdict = re.findall(rf"{question.matter.value}.*{subject}.*· (.*)", results)[-1]
    if count.is_void:
        assert "có kết quả" in verdict
    elif not question.is_choice:
        assert bool(re.search("không (đạt|trúng)", verdict)) != count.has_passed
        if not count.hides_figures:
            assert re.search(f"{count.in_favour}/{count.rules.size} (phiếu|đơn vị)", verdict)
