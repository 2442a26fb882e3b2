"""A classifier with one hidden layer over a bag of features.

It is small enough for plain Python, so only its training needs NumPy.
"""

import json
import math
from collections.abc import Iterable
from dataclasses import dataclass
from mmap import mmap
from operator import mul
from typing import NamedTuple, Self

from handlers.intents.classifier.feature_table import FeatureTable


class Guess(NamedTuple):
    """A label with its probability."""

    label: str
    probability: float


@dataclass(frozen=True, slots=True)
class Network:
    """The weights. Each feature has a row of `embeddings`, in whole multiples of `step`."""

    embeddings: FeatureTable
    step: float
    outputs: dict[str, list[float]]
    """Each label's weights of the hidden units."""

    @classmethod
    def from_bytes(cls, stored: bytes | mmap) -> Self:
        """Open a line of JSON and the embeddings' table, without copying the embeddings."""
        end = stored.find(b"\n")
        step, outputs = json.loads(stored[:end])
        return cls(FeatureTable(memoryview(stored)[end + 1 :]), step, outputs)

    def knows(self, feature: str) -> bool:
        """Say whether the feature has weights."""
        return self.embeddings.find_row(feature) is not None

    def rank(self, features: Iterable[str]) -> list[Guess]:
        """Return all labels, the likeliest first."""
        vectors = [row.tolist() for row in map(self.embeddings.find_row, features) if row]
        scale = self.step / math.sqrt(len(vectors) or 1)
        hidden = [max(total, 0) * scale for total in map(sum, zip(*vectors, strict=True))]
        # A text without any known feature leaves `hidden` empty, and all its scores are 0.
        scores = [sum(map(mul, hidden, weights, strict=False)) for weights in self.outputs.values()]
        best = max(scores)
        odds = [math.exp(score - best) for score in scores]
        total = sum(odds)
        guesses = (Guess(label, x / total) for label, x in zip(self.outputs, odds, strict=True))
        return sorted(guesses, key=lambda guess: -guess.probability)
