"""A person's reminders in a year: `python -m tests.bench.reminding.messages`."""

import tempfile
from collections import Counter, defaultdict
from pathlib import Path

from tests.bench.reminding.year import WHOLE, Run
from tests.bench.reminding.year_rows import FIRST_USER
from tests.databases import SqliteTemplate

CLUSTERS = 3


class CountingRun(Run):
    """A year that also counts each person's messages by kind."""

    def __init__(self, url):
        super().__init__(url, 1, CLUSTERS, *WHOLE, kills=0.0, habits=(0.2, 0.05), mends=False)
        self.received = defaultdict(Counter)

    def _arrive(self, letter, kind, tells, now):
        self.received[letter.chat_id - FIRST_USER][kind] += 1
        return super()._arrive(letter, kind, tells, now)


def group_by_role(country):
    """Return the people who can be written to and sit in one cluster, by role."""
    groups = defaultdict(list)
    for person in country.people:
        if person.joined and not person.blocked and len(person.seats) == 1:
            [(unit, leads)] = person.seats
            if unit is unit.cluster.units[0]:
                groups["head's leader" if leads else "head's officer"].append(person)
            elif unit not in unit.cluster.desk and not leads:
                groups["member's officer"].append(person)
    return groups


def main():
    with tempfile.TemporaryDirectory() as folder:
        run = CountingRun(SqliteTemplate(Path(folder)).copy(Path(folder)))
        findings = run.go()
    for role, people in sorted(group_by_role(run.country).items()):
        kinds = sum((run.received[person.id] for person in people), Counter())
        parts = ", ".join(f"{kind} {count / len(people):.1f}" for kind, count in kinds.items())
        print(f"{role} ({len(people)}): {kinds.total() / len(people):.1f} a year; {parts}")
    print(f"{findings.counts['due']} reminders were due; {len(findings.problems)} problems")
    print(*findings.problems[:10], sep="\n")


if __name__ == "__main__":
    main()
