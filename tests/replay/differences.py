"""Compare two recordings, and word what differs."""

import json
import re
from collections import defaultdict
from dataclasses import dataclass, field
from difflib import SequenceMatcher, ndiff
from itertools import zip_longest

from tests.replay.masks import mask_record, name_chats

SHOWN_LINES = 14
SHOWN_WIDTH = 200


@dataclass(frozen=True)
class Difference:
    """A record that has changed. `before` or `after` is None if only one recording has it."""

    test: str
    chat: str
    before: dict | None
    after: dict | None

    @property
    def group(self):
        """The kind and route under which it is counted, such as “turn sheet.show”."""
        names = [f"{x['kind']} {x['route']}" for x in (self.before, self.after) if x]
        if self.before is None:
            return f"{names[0]} (new)"
        if self.after is None:
            return f"{names[0]} (gone)"
        return " → ".join(dict.fromkeys(names))


@dataclass
class Comparison:
    """What two recordings have in common, and where they differ."""

    tests: int = 0
    records: int = 0
    groups: dict = field(default_factory=lambda: defaultdict(list))
    only_before: list = field(default_factory=list)
    only_after: list = field(default_factory=list)
    changed_outcomes: list = field(default_factory=list)
    """The tests that have failed in only one of the two."""

    @property
    def is_equal(self):
        return bool(self.tests) and not (self.groups or self.changed_outcomes)


def compare_recordings(before, after):
    """Compare the tests that both recordings hold."""
    comparison = Comparison(
        only_before=sorted(before.names - after.names),
        only_after=sorted(after.names - before.names),
    )
    for name in sorted(before.names & after.names):
        old = before.read_test(name)
        new = after.read_test(name)
        comparison.tests += 1
        comparison.records += len(new["records"])
        if old["failed"] != new["failed"]:
            comparison.changed_outcomes.append(name)
        for difference in compare_test(name, old["records"], new["records"]):
            comparison.groups[difference.group].append(difference)
    return comparison


def compare_test(name, old_records, new_records):
    """Yield the differences of one test."""
    old = split_streams(old_records, name)
    new = split_streams(new_records, name)
    for chat, kind in sorted(old.keys() | new.keys()):
        for before, after in pair_changed_records(old[chat, kind], new[chat, kind]):
            yield Difference(name, chat, before, after)


def split_streams(records, test):
    """Sort records by chat and kind, since only within these is their order not left to chance."""
    chats = name_chats(records)
    streams = defaultdict(list)
    for record in records:
        streams[chats[record["chat"]], record["kind"]].append(mask_record(record, chats, test))
    return streams


def pair_changed_records(old, new):
    """Align two streams by their routes, so that one more message shifts none of the later ones."""
    if old == new:
        return
    old_routes = [record["route"] for record in old]
    new_routes = [record["route"] for record in new]
    matcher = SequenceMatcher(None, old_routes, new_routes, autojunk=False)
    for _, old_start, old_end, new_start, new_end in matcher.get_opcodes():
        pairs = zip_longest(old[old_start:old_end], new[new_start:new_end])
        yield from ((before, after) for before, after in pairs if before != after)


def list_lines(value, path=""):
    """Write a record with one value on a line, so that a comparison shows only what differs."""
    if isinstance(value, dict):
        return [line for key in value for line in list_lines(value[key], f"{path}.{key}")]
    if isinstance(value, list) and any(isinstance(part, dict | list) for part in value):
        return [line for part in value for line in list_lines(part, path)]
    text = value if isinstance(value, str) else json.dumps(value, ensure_ascii=False)
    return [f"{path.removeprefix('.')}: {line}" for line in text.split("\n")]


def describe_difference(difference):
    """Return the lines that show one difference: its test, what was sent, and what has changed."""
    lines = [f"{difference.test}, {difference.chat}"]
    record = difference.after or difference.before
    if event := record["content"].get("event"):
        lines.append(f"after the {event['kind']} {event['command'] or event['text']!r}")

    old = list_lines(difference.before["content"]) if difference.before else []
    new = list_lines(difference.after["content"]) if difference.after else []
    changes = [line for line in ndiff(old, new) if line.startswith(("-", "+"))]
    changes.sort(key=lambda line: not re.match(r"..(card\.)?(screen\.)?(text|rows\.label):", line))
    lines += changes[:SHOWN_LINES]
    if len(changes) > SHOWN_LINES:
        lines.append(f"and {len(changes) - SHOWN_LINES} more lines")
    return [line[:SHOWN_WIDTH] for line in lines]


def write_report(comparison):
    """Return the differences by route, the commonest first, with an example of each."""
    lines = []
    for group, found in sorted(comparison.groups.items(), key=lambda x: (-len(x[1]), x[0])):
        tests = {difference.test for difference in found}
        lines.append(f"{group}: {len(found)} in {len(tests)} tests")
        lines += [f"    {line}" for line in describe_difference(found[0])]
    lines += [f"passes in only one checkout: {name}" for name in comparison.changed_outcomes]

    count = sum(map(len, comparison.groups.values()))
    lines.append(
        f"{count} of {comparison.records} turns and letters differ, in {comparison.tests} tests. "
        f"Not compared: {len(comparison.only_before)} tests that only the other checkout has, "
        f"and {len(comparison.only_after)} that only this one has."
    )
    return "\n".join(lines)
