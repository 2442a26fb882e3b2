"""The worked examples of a criteria table, run as they are written in its document."""

from decimal import Decimal

from models.criteria.rules.answers import Answer
from models.criteria.rules.items import check_answer, compute_item_points
from models.criteria.rules.kinds import RuleKind
from models.criteria.rules.kinds.target_leader import compute_leader_points
from models.criteria.rules.points import find_highest_grade, sum_sheet

HUNDRED = Decimal(100)
STATED = ("tier", "met", "count")


def run_examples(table, examples):
    """(example, unit, points or grade that came out, what the document expects), one by one."""
    for example in examples:
        for unit, came, expected in _run(table, example):
            yield example["id"], unit, came, expected


def _run(table, example):
    results = example["results"]
    expected = [result["expect"] for result in results]
    if "section" in example:
        came = [_part_points(table, example["section"], result) for result in results]
    elif "item" in example:
        came = _item_points(table.get_item(example["item"]), results)
    else:
        came = [_grade(table, result) for result in results]
    for result, points, wanted in zip(results, came, expected, strict=True):
        yield result["unit"], points, wanted if isinstance(wanted, str) else exact(wanted)


def exact(number):
    return None if number is None else Decimal(str(number))


def _item_points(item, results):
    answers = {number: _answer(item, result) for number, result in enumerate(results)}
    for answer in answers.values():
        check_answer(item, answer)
    if item.kind is RuleKind.TARGET_LEADER:
        points = compute_leader_points(item, answers)
        return [points[number] for number in answers]
    return [
        compute_item_points(item, answers[number], automatic=_automatic(item, result)).points
        for number, result in enumerate(results)
    ]


def _answer(item, result):
    stated = {name: result[name] for name in STATED if name in result}
    if item.kind is RuleKind.COUNT and "actual" in result:
        stated["count"] = result["actual"]
    return Answer(
        actual=exact(result.get("actual")),
        target=exact(result.get("target")),
        counts={
            violation.code: result[violation.code]
            for violation in item.counted
            if violation.code in result
        },
        **stated,
    )


def _automatic(item, result):
    return {
        violation.auto_from: result[violation.code]
        for violation in item.violations
        if violation.auto_from
    }


def _part_points(table, code, result):
    answers = {item: Answer(count=times) for item, times in result["counts"].items()}
    return sum_sheet(table, answers).by_part[code]


def _grade(table, result):
    sections = [(exact(percent), HUNDRED) for percent in result["sections_percent"]]
    return find_highest_grade(table, (exact(result["total_percent"]), HUNDRED), sections)
