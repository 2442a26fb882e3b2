"""Train a classifier by AdaGrad.

Leaving out most features at each step makes it rely on many words rather than on one, which
scikit-learn's network cannot do.
"""

import math
from collections import Counter
from typing import NamedTuple

import numpy as np
from scipy.sparse import csr_matrix
from scipy.special import softmax

from tests.intents.training.packing import pack_network

BATCH = 128
UNITS_KEPT = 0.8
EMBEDDING_RATE, OUTPUT_RATE = 0.035, 0.05
SEEN_AT_LEAST = 7
WORD_WEIGHT = 2


class Recipe(NamedTuple):
    width: int
    epochs: int
    features_kept: float = 0.4
    most_features: int = 0
    """A limit on the file's size; without one, every feature that is not rare gets weights."""
    steps_per_deviation: float = 1.5
    """How coarsely the embeddings are rounded, so that their file compresses well."""
    sharpness: float = 1
    """The inverse temperature. Leaving out features makes a network doubt short sentences."""


def encode_features(samples, rows):
    """Return a sparse matrix with a row of length 1 for each set of features."""
    known = [
        sorted(rows[feature] for feature in features if feature in rows) for features in samples
    ]
    lengths = np.array([len(columns) for columns in known])
    values = np.repeat(np.maximum(lengths, 1) ** -0.5, lengths).astype("f")
    starts = np.concatenate([[0], np.cumsum(lengths)])
    return csr_matrix((values, np.concatenate(known), starts), shape=(len(known), len(rows)))


def rank_features(data, counts):
    """Sort the features by how much they say about the label; a word counts more than a pair."""
    labels = Counter(label for _, label in data)
    together = Counter((feature, label) for features, label in data for feature in features)
    gains = Counter()
    for (feature, label), count in sorted(together.items()):
        lift = count / counts[feature] * len(data) / labels[label]
        gains[feature] += (count - 1) * math.log(lift) * (WORD_WEIGHT if feature.isalpha() else 1)
    return [feature for feature, _ in gains.most_common()]


def train_network(data, recipe):
    """Fit a network to pairs of features and a label, and return the bytes of its file."""
    counts = Counter(feature for features, _ in data for feature in features)
    if recipe.most_features:
        kept = rank_features(data, counts)[: recipe.most_features]
    else:
        kept = [feature for feature in counts if counts[feature] >= SEEN_AT_LEAST]
    rows = {feature: row for row, feature in enumerate(sorted(kept))}
    labels, wanted = np.unique([label for _, label in data], return_inverse=True)
    inputs = encode_features([features for features, _ in data], rows)
    embeddings, outputs = descend(inputs, wanted, len(labels), recipe)
    outputs *= recipe.sharpness
    step = float(embeddings.std()) / recipe.steps_per_deviation
    rounded = np.clip(np.round(embeddings / step), -127, 127).astype("b")
    weights = dict(zip(labels.tolist(), outputs.T.astype("d").round(3).tolist(), strict=True))
    return pack_network({x: rounded[row].tobytes() for x, row in rows.items()}, step, weights)


def descend(inputs, wanted, label_count, recipe):
    rng = np.random.default_rng(1)
    embeddings = rng.normal(0, 0.01, (inputs.shape[1], recipe.width)).astype("f")
    outputs = rng.normal(0, 0.1, (recipe.width, label_count)).astype("f")
    embedding_squares, output_squares = (
        np.full(len(embeddings), 1e-4, "f"),
        np.full_like(outputs, 1e-3),
    )

    def draw_mask(shape, kept):
        return (rng.random(shape) < kept) / np.float32(kept)

    for _ in range(recipe.epochs):
        for chosen in np.array_split(rng.permutation(len(wanted)), len(wanted) // BATCH):
            batch = inputs[chosen]
            used, columns = np.unique(batch.indices, return_inverse=True)
            values = batch.data * draw_mask(len(columns), recipe.features_kept)
            batch = csr_matrix((values, columns, batch.indptr), shape=(len(chosen), len(used)))

            sums = batch @ embeddings[used]
            gates = (sums > 0) * draw_mask(sums.shape, UNITS_KEPT)
            hidden = sums * gates
            errors = softmax(hidden @ outputs, axis=1)
            errors[np.arange(len(chosen)), wanted[chosen]] -= 1

            slopes = batch.T @ (errors @ outputs.T * gates)
            embedding_squares[used] += (slopes**2).mean(axis=1)
            embeddings[used] -= EMBEDDING_RATE * slopes / np.sqrt(embedding_squares[used, None])
            slopes = hidden.T @ errors
            output_squares += slopes**2
            outputs -= OUTPUT_RATE * slopes / np.sqrt(output_squares)
    return embeddings, outputs
