"""The text that `thidua status` prints."""

from collections.abc import Iterator
from datetime import datetime

from bot.backups.nightly import NightlyBackup
from bot.config import Config
from bot.storage.disk_space import Room
from handlers.toolkit.i18n import Translator
from models.installation_status import Overview


def write_status_lines(overview: Overview, disk: Room, files: int, t: Translator) -> Iterator[str]:
    """Yield a line for each cluster, then lines on queues, failures and disk space."""
    for cluster in overview.clusters:
        yield t(
            "%(code)s: %(units_joined)s/%(units)s units have somebody; %(joined)s/%(people)s "
            "people have joined, %(invited)s more have a code",
            code=cluster.code,
            units_joined=cluster.units_joined,
            units=cluster.units,
            joined=cluster.joined,
            people=cluster.people,
            invited=cluster.invited,
        ).unescape()
    yield t.n(
        "Together: %(count)s cluster, %(units)s units; %(joined)s/%(people)s people have joined",
        "Together: %(count)s clusters, %(units)s units; %(joined)s/%(people)s people have joined",
        len(overview.clusters),
        units=sum(cluster.units for cluster in overview.clusters),
        joined=sum(cluster.joined for cluster in overview.clusters),
        people=sum(cluster.people for cluster in overview.clusters),
    ).unescape()
    yield t(
        "Waiting: %(updates)s presses and texts%(first)s, %(letters)s messages%(second)s, "
        "%(cards)s screens, %(rings)s short texts",
        updates=overview.updates_waiting,
        first=_format_since(overview.updates_since, t),
        letters=overview.letters_waiting,
        second=_format_since(overview.letters_since, t),
        cards=overview.cards_waiting,
        rings=overview.rings_waiting,
    ).unescape()
    yield t(
        "Failed in 7 days: %(letters)s messages, %(errors)s errors%(which)s; %(unreachable)s "
        "accounts take no messages",
        letters=overview.letters_failed,
        errors=len(overview.errors),
        which=f" ({', '.join(overview.errors[-5:])})" if overview.errors else "",
        unreachable=overview.unreachable,
    ).unescape()
    for fault in overview.delivery_faults:
        yield t(
            "Not delivered by %(channel)s to %(count)s addresses, last at %(at)s: %(reason)s",
            channel=fault.channel,
            count=fault.addresses,
            at=t.moment(fault.last_at),
            reason=fault.reason,
        ).unescape()
    yield t(
        "Disk: %(free)s free; database %(database)s, files %(files)s",
        free=_format_size(disk.free),
        database="–" if disk.database is None else _format_size(disk.database),
        files=_format_size(files),
    ).unescape()


def describe_backup(config: Config, newest: NightlyBackup | None, t: Translator) -> str:
    """Say when the newest nightly backup was made."""
    if not config.backup_keep:
        return t("switched off (BACKUP_KEEP=0)")
    if newest is None:
        return t("none yet")
    at = t.moment(newest.made_at)
    return at if newest.complete else t("%(at)s, but files were missing in FILES_DIR", at=at)


def _format_since(moment: datetime | None, t: Translator) -> str:
    return str(t(" (since %(at)s)", at=t.moment(moment))) if moment else ""


def _format_size(count: int) -> str:
    """Format a number of bytes in MB, or in GB from 1,000 MB."""
    million = count / 1e6
    return f"{million / 1000:.1f} GB" if million >= 1000 else f"{million:.1f} MB"  # noqa: PLR2004
