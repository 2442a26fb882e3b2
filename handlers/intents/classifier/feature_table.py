"""A hash table that is read where it lies, so that a mapped file needs no loading.

It holds the number of slots and the width of a row, then the slots, then the entries. A slot has
the offset of an entry, or 0; a taken slot passes an entry on to the next. An entry is the length
of a feature, the feature in UTF-8, and its row of signed bytes.
"""

from struct import Struct
from zlib import crc32

_HEADER = Struct("<II")
_NUMBER = Struct("<I")


class FeatureTable:
    """The rows of a model by their features."""

    def __init__(self, packed: memoryview) -> None:
        self._packed = packed
        self._numbers = packed.cast("b")
        self._slot_count, self._width = _HEADER.unpack_from(packed)

    def find_row(self, feature: str) -> memoryview | None:
        """Return a feature's row; None if the model does not know the feature."""
        key = _encode_feature(feature)
        slot = crc32(key) % self._slot_count
        while start := _NUMBER.unpack_from(self._packed, _HEADER.size + slot * _NUMBER.size)[0]:
            end = start + len(key)
            if self._packed[start:end] == key:
                return self._numbers[end : end + self._width]
            slot = (slot + 1) % self._slot_count
        return None


def _encode_feature(feature: str) -> bytes:
    encoded = feature.encode("utf-8", "surrogatepass")
    return _NUMBER.pack(len(encoded)) + encoded
