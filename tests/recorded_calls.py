"""Shows that moving code changed nothing for people: every call of the Bot API, before and after.

    pytest --calls before.jsonl …      # writes down what the bot asked for in each talk
    pytest --calls after.jsonl …
    python -m tests.recorded_calls before.jsonl after.jsonl [--common]

With `--common`, talks that only one of the files has are passed over: a part of the suite was run.
Talks are found again by their names, whatever file they stand in. What differs by chance alone
(the words on the buttons of a secret ballot, sizes of drawn files) is made alike first. On a busy
machine two edits of a card may become one: run such a talk again by itself before believing it.
"""

import json
import os
import re
import sys
from collections import defaultdict
from itertools import zip_longest
from pathlib import Path

CHANCE = [
    (re.compile(r'"size": \d+'), '"size": 0'),
    (re.compile(r"\b(?:attached)?(?:[0-9a-f]{10}|[0-9a-f]{16,64})\b"), "<hash>"),
    (re.compile(r'"callback_data": "ballot\.[^"]*"'), '"callback_data": "<ballot>"'),
    (re.compile(r"\b[0-9A-F]{8}\b"), "<reference>"),
]


def keep(path, calls):
    """Add the calls of the test that is ending; several processes may write to one file."""
    name = os.environ["PYTEST_CURRENT_TEST"].partition("::")[2].removesuffix(" (teardown)")
    lines = [
        [row["method"], row["params"], row["ok"], row["error_code"]]
        for row in calls
        if row["method"] != "getUpdates"
    ]
    text = json.dumps([name, lines], ensure_ascii=False, sort_keys=True) + "\n"
    with Path(path).open("ab", buffering=0) as file:
        file.write(text.encode())


def _read(path):
    """Talk -> chat -> its calls: which chat comes first is chance, what one chat sees is not."""
    talks = defaultdict(lambda: defaultdict(list))
    for line in Path(path).read_text("utf-8").splitlines():
        for pattern, alike in CHANCE:
            line = pattern.sub(alike, line)  # noqa: PLW2901 - the line, made alike step by step
        name, calls = json.loads(line)
        for call in calls:
            chat = str(call[1].get("chat_id", call[0]))
            talks[name][chat].append(json.dumps(call, ensure_ascii=False))
    return talks


def differences(before, after, *, common=False):
    """The names of talks that differ, each with the first call that does."""
    old, new = _read(before), _read(after)
    for name in sorted(old.keys() | new.keys()):
        if name not in old or name not in new:
            if not common:
                yield name, "only before" if name in old else "only after"
        elif old[name] != new[name]:
            chat = next(
                chat_id
                for chat_id in old[name] | new[name]
                if old[name][chat_id] != new[name][chat_id]
            )
            pairs = zip_longest(old[name][chat], new[name][chat], fillvalue="(no call)")
            yield name, _apart(*next(pair for pair in pairs if pair[0] != pair[1]))


def _apart(one, other):
    """Two texts from shortly before the place where they part."""
    same = next(
        (at for at, pair in enumerate(zip(one, other, strict=False)) if len({*pair}) > 1), 0
    )
    return "\n  ".join(call[max(same - 60, 0) : same + 140] for call in (one, other))


if __name__ == "__main__":
    found = list(differences(*sys.argv[1:3], common="--common" in sys.argv))
    for talk, first in found:
        print(f"{talk}\n  {first}")
    print(f"{len(found)} talks differ")
    sys.exit(bool(found))
