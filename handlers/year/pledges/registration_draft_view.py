"""A unit's registration while it is being typed: titles, targets, why it changes, and the end."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from typing import Any
from zlib import crc32

from markupsafe import Markup

from handlers.i18n import Translator
from handlers.paging import paged
from handlers.route import pack
from handlers.screen import Button, Screen, blocks, button, lines, split_into_rows
from handlers.words import bold, comrade, quote, small
from handlers.year.pledges.agreement_view import content_line
from handlers.year.pledges.registration_view import SHOWN, targets_lines, title, titles_lines
from models.year.queries.registration import Registered, UnitRegistration
from models.year.rules.agreement import Content, as_contents, stored

SAID = 300
"""Characters of a colleague's text; all of it stands on the unit's own card."""
OFFERED = 5
"""Titles on a page: each has a row of its own, as their names are long."""


@dataclass(frozen=True, slots=True)
class RegistrationDraft:
    """What has been typed so far. `seen`: the text that was there already, 0 for none."""

    cluster_id: int
    year: int
    unit_id: int
    stamp: str
    titles: tuple[str, ...] = ()
    targets: tuple[Content, ...] = ()
    why: str = ""
    seen: int = 0

    @property
    def at(self) -> tuple[int, int, int]:
        """What its buttons name."""
        return self.cluster_id, self.year, self.unit_id

    def kept(self) -> dict[str, Any]:
        """As the card keeps it."""
        said = {"titles": list(self.titles), "targets": stored(self.targets), "why": self.why}
        return {"registration": {"at": [*self.at, self.stamp, self.seen], **said}}


def read_draft(kept: Mapping[str, Any], at: tuple[int, int, int]) -> RegistrationDraft | None:
    """The draft on the card, if it is that unit's."""
    found = kept.get("registration")
    if not found or tuple(found["at"][:3]) != at:
        return None
    said = (tuple(found["titles"]), as_contents(found["targets"]), found["why"])
    stamp, seen = found["at"][3:]
    return RegistrationDraft(*at, stamp, *said, seen)


def mark_of(name: str) -> str:
    """A title in the few characters that a button has for it."""
    return f"{crc32(name.encode()):08x}"


def titles(
    draft: RegistrationDraft,
    offered: Sequence[str],
    unit: str,
    page: int,
    t: Translator,
    *,
    last_year: bool,
) -> Screen:
    """Which titles the unit aims at; a press marks one or takes its mark away.

    `last_year`: nothing has been typed yet, and there is a registration to begin with.
    """
    here = paged(offered, page, OFFERED, "registration.titles", *draft.at)
    ticks = [
        button(
            f"{'✅' if each in draft.titles else '⬜'} {each}",
            "registration.title",
            *draft.at,
            mark_of(each),
            int(each not in draft.titles),
            here.number,
        )
        for each in here.rows
    ]
    text = blocks(
        title(draft.year, unit, t),
        titles_lines(draft.titles, t),
        lines(
            bold(t("Which titles and awards does the unit aim at?")),
            t("Press them, or type others, each on a line of its own."),
        ),
    )
    back = button(t("◀️ Back"), "registration.show", *draft.at)
    words = t("📋 Begin with that of %(year)s", year=draft.year - 1)
    again = ((button(words, "registration.again", *draft.at),),) if last_year else ()
    on = button(t("▶️ Targets"), "registration.targets", *draft.at, style="primary")
    return Screen(
        text,
        (*again, *((each,) for each in ticks), *here.turning, (back, on)),
        route=here.route,
        asks=pack("registration.titled", *draft.at),
        kept=draft.kept(),
    )


def targets(draft: RegistrationDraft, unit: str, common: int, page: int, t: Translator) -> Screen:
    """The unit's own targets so far; more are typed. `common`: those that the agreement has."""
    here = paged(draft.targets, page, SHOWN, "registration.targets", *draft.at)
    text = blocks(
        title(draft.year, unit, t),
        draft.targets and targets_lines(here.rows, here.first, t),
        common
        and small(
            t.n(
                "The %(count)s target of the emulation agreement holds for all units and need not "
                "be typed.",
                "The %(count)s targets of the emulation agreement hold for all units and need not "
                "be typed.",
                common,
            )
        ),
        lines(
            bold(t("Please type the unit's own targets, each on a line of its own.")),
            small(
                t(
                    "For example: “Trees planted: 500 trees”. A table may be copied from Word or "
                    "Excel."
                )
            ),
        ),
    )
    numbers = range(here.first, here.first + len(here.rows))
    edits = [button(f"✏️ {each}", "registration.target", *draft.at, each) for each in numbers]
    back = button(t("◀️ Titles"), "registration.titles", *draft.at)
    on = button(t("▶️ Continue"), "registration.sending", *draft.at, style="primary")
    last = (back, on) if draft.titles or draft.targets else (back,)
    return Screen(
        text,
        (*split_into_rows(edits, 3), *here.turning, last),
        route=here.route,
        asks=pack("registration.typed", *draft.at),
        expects="text",
        kept=draft.kept(),
    )


def ask_target(draft: RegistrationDraft, number: int, t: Translator) -> Screen:
    """One of them, to be typed anew or left out."""
    args = (*draft.at, number)
    text = blocks(
        content_line(number, draft.targets[number - 1]),
        bold(t("Please type what is to stand there instead.")),
    )
    rows = (
        (button(t("🗑 Leave it out"), "registration.drop", *args),),
        (button(t("◀️ Back"), "registration.targets", *draft.at),),
    )
    return Screen(
        text,
        rows,
        route=pack("registration.target", *args),
        asks=pack("registration.changed", *args),
        kept=draft.kept(),
    )


def ask_why(draft: RegistrationDraft, t: Translator) -> Screen:
    """Why what was registered changes after the day."""
    text = blocks(
        t("The day for registering is over. The head of the cluster reads what changes, and why."),
        bold(t("Please type the reason for the change.")),
    )
    back = (button(t("◀️ Back"), "registration.targets", *draft.at),)
    return Screen(
        text,
        (back,),
        route=pack("registration.why", *draft.at),
        asks=pack("registration.reason", *draft.at),
        kept=draft.kept(),
    )


def _targets_said(targets: Sequence[Content], t: Translator) -> Markup:
    """The targets read back; of many their number, as they have just been gone through."""
    if not targets:
        return t("No target of its own.")
    if len(targets) <= SHOWN:
        return targets_lines(targets, 1, t)
    return t.n("%(count)s target of the unit", "%(count)s targets of the unit", len(targets))


def sending(
    draft: RegistrationDraft,
    unit: UnitRegistration,
    t: Translator,
    *,
    confirms: bool,
    other: Registered | None = None,
) -> Screen:
    """Everything read back. `confirms`: the reader is the unit's leader, so it counts at once.

    `other`: what a colleague has typed meanwhile, and what this would replace.
    """
    text = blocks(
        title(draft.year, unit.name, t),
        other
        and t(
            "⚠️ %(who)s has typed another text at %(when)s: %(what)s. This one takes its place.",
            who=comrade(other.by, t),
            when=t.time(other.at),
            what="; ".join([*other.titles, *(each.text for each in other.targets)])[:SAID],
        ),
        titles_lines(draft.titles, t) or t("No title or award."),
        _targets_said(draft.targets, t),
        draft.why and lines(t("Reason for the change:"), quote(draft.why)),
        bold(t("Register this?") if confirms else t("Have the unit's leader confirm this?")),
    )
    words = t("✅ Confirm the registration") if confirms else t("📤 Send it to the leader")
    rows: list[tuple[Button, ...]] = [
        (button(words, "registration.put", *draft.at, draft.stamp, style="primary"),),
        (button(t("◀️ Back to the targets"), "registration.targets", *draft.at),),
    ]
    return Screen(
        text, tuple(rows), route=pack("registration.sending", *draft.at), kept=draft.kept()
    )
