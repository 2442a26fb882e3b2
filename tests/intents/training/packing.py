"""Write the models in the format that the program reads."""

import json
from collections.abc import Mapping
from zlib import crc32

from handlers.intents.classifier.feature_table import _HEADER, _NUMBER, _encode_feature


def pack_table(rows: Mapping[str, bytes]) -> bytes:
    """Write rows of equal width as `FeatureTable` reads them."""
    (width,) = {len(row) for row in rows.values()}
    slots = [0] * (2 * len(rows))
    entries = bytearray()
    first_entry = _HEADER.size + len(slots) * _NUMBER.size
    for feature, row in rows.items():
        key = _encode_feature(feature)
        slot = crc32(key) % len(slots)
        while slots[slot]:
            slot = (slot + 1) % len(slots)
        slots[slot] = first_entry + len(entries)
        entries += key + row
    return _HEADER.pack(len(slots), width) + b"".join(map(_NUMBER.pack, slots)) + entries


def pack_network(
    embeddings: Mapping[str, bytes], step: float, outputs: Mapping[str, list[float]]
) -> bytes:
    """Write a line of JSON, and after it the table of the embeddings."""
    return json.dumps([step, outputs]).encode() + b"\n" + pack_table(embeddings)
