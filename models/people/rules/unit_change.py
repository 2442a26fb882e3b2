"""What the head can change about the cluster's units, and how she types it."""

import re
from dataclasses import asdict, dataclass
from datetime import date, datetime
from enum import StrEnum
from hashlib import sha256
from typing import Any

from models.shared.dates import get_local_date, parse_day
from models.shared.text import clean_line

NAME_LIMIT = 200
SHORT_NAME_LIMIT = 24
"""The preferred length of a short name. One that cannot be shortened stays longer, and wraps."""
_ABBREVIATIONS = {
    r"(?:ủy|uỷ) ban nhân dân": "UBND",
    r"hội đồng nhân dân": "HĐND",
    r"mặt trận tổ quốc(?: việt nam)?": "MTTQ",
    r"trung học phổ thông": "THPT",
    r"trung học cơ sở": "THCS",
    r"bảo hiểm xã hội": "BHXH",
    r"quản lý thị trường": "QLTT",
}
_DAYS_BACK = 270


class ChangeKind(StrEnum):
    """Add (*thêm*), rename (*đổi tên*), merge (*sáp nhập*), or end (*giải thể*, or leaving)."""

    ADD = "add"
    RENAME = "rename"
    MERGE = "merge"
    END = "end"


@dataclass(frozen=True, slots=True)
class UnitRequest:
    """A change to the units, in force from the beginning of `day`.

    In a merger `unit_id` becomes part of `other_id`; with a `name`, both become a new unit.
    """

    kind: ChangeKind
    day: date
    unit_id: int = 0
    other_id: int = 0
    name: str = ""
    short_name: str = ""
    unranked: bool = False
    """The leaving units get no rank in the score tables that are not locked yet."""

    @property
    def unit_ids(self) -> tuple[int, ...]:
        """The existing units that it is about."""
        if self.kind is ChangeKind.MERGE:
            return (self.unit_id, self.other_id)
        return () if self.kind is ChangeKind.ADD else (self.unit_id,)

    @property
    def founds_unit(self) -> bool:
        """Whether it creates a new unit."""
        return self.kind is ChangeKind.ADD or (self.kind is ChangeKind.MERGE and bool(self.name))

    @property
    def leaving(self) -> tuple[int, ...]:
        """The units whose membership ends."""
        if self.kind is ChangeKind.RENAME:
            return ()
        return self.unit_ids if self.founds_unit else (self.unit_id,)

    @property
    def fingerprint(self) -> str:
        """A short hash, so that a button confirms only the request that was shown."""
        return sha256(repr(self.serialize()).encode()).hexdigest()[:8]

    def serialize(self) -> dict[str, Any]:
        """Write the request as plain values."""
        values = asdict(self) | {"kind": self.kind.value, "day": self.day.isoformat()}
        if not self.unranked:  # buttons that people hold carry the fingerprint without it
            del values["unranked"]
        return values

    @classmethod
    def deserialize(cls, values: dict[str, Any]) -> UnitRequest:
        """Read what `serialize` wrote."""
        typed = {"kind": ChangeKind(values["kind"]), "day": date.fromisoformat(values["day"])}
        fields: dict[str, Any] = values | typed
        return cls(**fields)


def abbreviate_name(name: str) -> str:
    """Write the words that officials abbreviate as they do: “UBND xã Thọ Xuân”."""
    for words, letters in _ABBREVIATIONS.items():
        name = re.sub(words, letters, name, flags=re.IGNORECASE)
    return name


def shorten_name(name: str) -> str:
    """Return a long name with the usual abbreviations. It is never cut: papers print it."""
    return name if len(name) <= SHORT_NAME_LIMIT else abbreviate_name(name)


def restore_cut_name(name: str, short_name: str) -> str:
    """Return the short name, or a new one if it is only the name cut off with “…”."""
    for whole in (name, abbreviate_name(name)):
        lost_end = short_name.endswith("…") and whole.startswith(short_name[:-1])
        lost_start = short_name.startswith("…") and whole.endswith(short_name[1:])
        if lost_end or lost_start:
            return shorten_name(name)
    return short_name


def read_unit_names(text: str) -> tuple[str, str]:
    """Read a full name, and the short one that may follow a semicolon."""
    full, _, short = " ".join(text.split()).partition(";")
    name = clean_line(full, NAME_LIMIT)
    return name, clean_line(short, NAME_LIMIT) if short.strip() else shorten_name(name)


def read_effective_day(text: str, now: datetime) -> date:
    """Read a day, past or future. Without a year it is at most nine months back or three ahead."""
    return parse_day(text, get_local_date(now), _DAYS_BACK)
