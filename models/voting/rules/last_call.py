"""The last call: the chair announces that a vote closes in five minutes.

Verifiers allow no earlier deadline, and no early count while a unit has yet to vote. So the record
ends the ballot and continues it under a new manifest, which differs in its times and its id. The
votes that were cast stay, as do the motion, its key and its buttons.
"""

from collections.abc import Collection, Mapping
from datetime import datetime, timedelta
from typing import Any

LAST_CALL = timedelta(minutes=5)
CONTINUED = "by_head:Chủ trì báo còn 5 phút. Các phiếu đã bỏ được giữ nguyên và kiểm theo mã "
"""Begins the reason with which the record ends such a ballot; the id of the new one follows."""
_SEPARATOR = "-"


def choose_last_call_end(now: datetime) -> datetime:
    """Return the first whole minute that leaves five minutes to vote."""
    earliest = now + LAST_CALL
    whole_minute = earliest.replace(second=0, microsecond=0)
    return whole_minute if whole_minute == earliest else whole_minute + timedelta(minutes=1)


def continue_manifest(
    manifest: Mapping[str, Any],
    with_voters: Collection[str],
    opened_at: datetime,
    closes_at: datetime,
) -> dict[str, Any]:
    """Return the manifest that takes over at a last call.

    `with_voters` holds the codes of the units that have a voter by now, latecomers included.
    """
    seal, _, number = manifest["ballot"].partition(_SEPARATOR)
    motion_id, _, _ = str(manifest["motion"]).partition(_SEPARATOR)
    suffix = f"{_SEPARATOR}{int(number or 1) + 1}"
    roll = [
        {**elector, "voter": elector["voter"] or elector["unit"] in with_voters}
        for elector in manifest["roll"]
    ]
    return {
        **manifest,
        "ballot": seal + suffix,
        "motion": motion_id + suffix,
        "roll": roll,
        "opened_at": opened_at.isoformat(),
        "closes_at": closes_at.isoformat(),
    }


def extract_seal(ballot_id: str) -> str:
    """Return the seal of the motion that the record knows under an id."""
    return ballot_id.partition(_SEPARATOR)[0]
