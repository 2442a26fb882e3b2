"""Tampering with exports at random: whatever is done to one, the verifier must not call it good.

    python -m tests.record.record_tampering 100000 [seed]

The last entry's hash is given as the checkpoint, as the cluster's group has it. What reads as
the same record (a space between fields; `exported_at`, which is no part of it) is counted apart.
"""

import json
import sys
import time
from collections import Counter
from random import Random

from bot.verify import BrokenError, UnreadableError, report, verify
from models.record.rules import FIRST, hash_entry, serialize_canonically
from tests.record.record_samples import as_bytes, rich

SOURCES = 5
SOME = (0, 1, -1, 2, 7, True, False, None, "", "yes", "no", "A", "B", [], {}, ["A"], "0" * 64)


class Tampering:
    """Good exports, and ways to spoil one."""

    def __init__(self, seed=1):
        self.rng = Random(seed)  # noqa: S311 - the same chances each time
        self.chains = [rich(seed * 100 + number) for number in range(SOURCES)]
        self.written = [chain.written() for chain in self.chains]
        self.parsed = [self.meant(content) for content in self.written]

    @staticmethod
    def meant(content):
        """What an export says, the moment of its writing left out."""
        document = json.loads(content)
        document.pop("exported_at", None)
        return json.dumps(document, sort_keys=True)

    def once(self):
        """One tampering; how it was done and what came of it."""
        number = self.rng.randrange(SOURCES)
        way = self.rng.choice(WAYS)
        content = way(self, number)
        chain = self.chains[number]
        verdict = judged(content, f"{len(chain.entries)}:{chain.head[:16]}")
        if verdict == "good" and self._same(content, number):
            verdict = "harmless"
        return way.__name__, verdict, content

    def _same(self, content, number):
        return self.meant(content) == self.parsed[number]

    # -- the file as bytes --------------------------------------------------------------------

    def change_byte(self, number):
        content = bytearray(self.written[number])
        for _ in range(self.rng.choice([1, 1, 1, 2, 5])):
            content[self.rng.randrange(len(content))] = self.rng.randrange(256)
        return bytes(content)

    def flip_bit(self, number):
        content = bytearray(self.written[number])
        content[self.rng.randrange(len(content))] ^= 1 << self.rng.randrange(8)
        return bytes(content)

    def remove_bytes(self, number):
        content = self.written[number]
        begin = self.rng.randrange(len(content))
        return content[:begin] + content[begin + self.rng.choice([1, 1, 2, 10, 1000]) :]

    def insert_bytes(self, number):
        content = self.written[number]
        begin, new = self.rng.randrange(len(content)), self.rng.randbytes(3)
        copied = content[begin : begin + self.rng.randrange(40)]
        return content[:begin] + self.rng.choice([new[:1], new, copied, b" "]) + content[begin:]

    def cut_file(self, number):
        return self.written[number][: self.rng.randrange(len(self.written[number]))]

    def swap_bytes(self, number):
        content = bytearray(self.written[number])
        one, other = (self.rng.randrange(len(content)) for _ in range(2))
        content[one], content[other] = content[other], content[one]
        return bytes(content)

    def change_digit(self, number):
        """A digit for another: the most natural forgery."""
        content = bytearray(self.written[number])
        digits = [place for place, byte in enumerate(content) if 48 <= byte <= 57]
        content[self.rng.choice(digits)] = self.rng.randrange(48, 58)
        return bytes(content)

    # -- entries ------------------------------------------------------------------------------

    def drop_entry(self, number):
        entries = self._entries(number)
        del entries[self.rng.randrange(len(entries))]
        return self._export(number, entries, rehash=self.rng.randrange(2))

    def double_entry(self, number):
        entries = self._entries(number)
        entries.insert(self.rng.randrange(len(entries)), self.rng.choice(entries))
        return self._export(number, entries, rehash=self.rng.randrange(2))

    def swap_entries(self, number):
        entries = self._entries(number)
        one, other = self.rng.sample(range(len(entries)), 2)
        entries[one], entries[other] = entries[other], entries[one]
        return self._export(number, entries, rehash=self.rng.randrange(2))

    def cut_entries(self, number):
        entries = self._entries(number)
        return self._export(number, entries[: self.rng.randrange(len(entries))], rehash=True)

    def foreign_entry(self, number):
        entries = self._entries(number)
        other = self.rng.choice(self.chains)
        entries[self.rng.randrange(len(entries))] = dict(self.rng.choice(other.entries))
        return self._export(number, entries, rehash=self.rng.randrange(2))

    def rewrite(self, number):
        """A fact of an entry becomes another one, and every hash after it is made anew."""
        entries = self._entries(number)
        chosen = self.rng.choice(entries)
        content = json.loads(chosen["body"])
        self._change(content)
        chosen["body"] = serialize_canonically(content)
        return self._export(number, entries, rehash=True)

    def renumber(self, number):
        """An entry is taken out, and all after it are numbered and hashed anew."""
        entries = self._entries(number)
        del entries[self.rng.randrange(len(entries))]
        for seq, entry in enumerate(entries, 1):
            entry["body"] = serialize_canonically(json.loads(entry["body"]) | {"seq": seq})
        return self._export(number, entries, rehash=True)

    def other_head(self, number):
        head = self.rng.choice([FIRST, f"{self.rng.getrandbits(256):064x}", "", None])
        return as_bytes(self.chains[number].export(head=head))

    def other_frame(self, number):
        name = self.rng.choice(["cluster", "year", "format", "entries", "head"])
        return as_bytes(self.chains[number].export(**{name: self.rng.choice(SOME)}))

    def _entries(self, number):
        return [dict(entry) for entry in self.chains[number].entries]

    def _export(self, number, entries, *, rehash):
        before = FIRST
        for entry in entries:
            if rehash:
                entry["hash"] = hash_entry(before, entry["body"])
            before = entry["hash"]
        return as_bytes(self.chains[number].export(entries=entries, head=before))

    def _change(self, value):
        """Something deep inside becomes something else."""
        while True:
            places = list(value) if isinstance(value, dict) else list(range(len(value)))
            place = self.rng.choice(places)
            if isinstance(value[place], dict | list) and value[place] and self.rng.randrange(8):
                value = value[place]
                continue
            others = [
                replacement for replacement in SOME if repr(replacement) != repr(value[place])
            ]
            value[place] = self.rng.choice(others)
            return


WAYS = (
    Tampering.change_byte, Tampering.flip_bit, Tampering.remove_bytes, Tampering.insert_bytes,
    Tampering.cut_file, Tampering.swap_bytes, Tampering.change_digit, Tampering.drop_entry,
    Tampering.double_entry, Tampering.swap_entries, Tampering.cut_entries, Tampering.foreign_entry,
    Tampering.rewrite, Tampering.renumber, Tampering.other_head, Tampering.other_frame,
)  # fmt: skip


def judged(content, *checkpoints):
    """What the verifier says; anything but these three words would be a crash."""
    try:
        report(verify(content), checkpoints, [])
    except BrokenError:
        return "broken"
    except UnreadableError:
        return "unreadable"
    return "good"


def main(count, seed=1):
    """Tamper so often, and say what came of it; whether nothing was called good."""
    began, tampering = time.perf_counter(), Tampering(seed)
    counts = Counter()
    for _ in range(count):
        way, verdict, _ = tampering.once()
        counts[way, verdict] += 1
    seconds = time.perf_counter() - began
    for way in WAYS:
        name = way.__name__
        print(
            f"{name:16}",
            *(f"{verdict} {counts[name, verdict]:6}" for verdict in VERDICTS),
            sep="  ",
        )
    totals = {verdict: sum(counts[way.__name__, verdict] for way in WAYS) for verdict in VERDICTS}
    print(f"{count} tamperings in {seconds:.0f} s:", totals)
    return totals["good"] == 0


VERDICTS = ("broken", "unreadable", "harmless", "good")

if __name__ == "__main__":
    sys.exit(0 if main(*map(int, sys.argv[1:3])) else 1)
