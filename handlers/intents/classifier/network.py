"""A classifier with one hidden layer over a bag of features.

It is small enough for plain Python, so only its training needs NumPy.
"""

import json
import math
from array import array
from collections.abc import Iterable
from dataclasses import dataclass
from operator import mul
from typing import NamedTuple, Self


class Guess(NamedTuple):
    """A label with its probability."""

    label: str
    probability: float


@dataclass(frozen=True, slots=True)
class Network:
    """The weights. Each feature has a row of `embeddings`, in whole multiples of `step`."""

    rows: dict[str, int]
    embeddings: "array[int]"
    step: float
    outputs: dict[str, list[float]]
    """Each label's weights of the hidden units."""

    @classmethod
    def from_bytes(cls, stored: bytes) -> Self:
        """Load what `to_bytes` wrote."""
        header, _, embeddings = stored.partition(b"\n")
        features, step, outputs = json.loads(header)
        rows = {feature: row for row, feature in enumerate(features)}
        return cls(rows, array("b", embeddings), step, outputs)

    def to_bytes(self) -> bytes:
        """Write a line of JSON, and after it one byte for each number of the embeddings."""
        header = json.dumps([list(self.rows), self.step, self.outputs])
        return header.encode() + b"\n" + self.embeddings.tobytes()

    def rank(self, features: Iterable[str]) -> list[Guess]:
        """Return all labels, the likeliest first."""
        width = len(self.embeddings) // len(self.rows)
        starts = [self.rows[feature] * width for feature in features if feature in self.rows]
        vectors = [self.embeddings[start : start + width] for start in starts]
        scale = self.step / math.sqrt(len(vectors) or 1)
        hidden = [max(total, 0) * scale for total in map(sum, zip(*vectors, strict=True))]
        scores = [sum(map(mul, hidden, weights)) for weights in self.outputs.values()]
        best = max(scores)
        odds = [math.exp(score - best) for score in scores]
        total = sum(odds)
        guesses = (Guess(label, x / total) for label, x in zip(self.outputs, odds, strict=True))
        return sorted(guesses, key=lambda guess: -guess.probability)
