"""Screens of a registration's draft: titles, targets, the reason for a change, the preview."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace
from typing import Any
from zlib import crc32

from handlers.pledges.agreement_draft_view import lay_out_rewording, make_clause_entry
from handlers.pledges.registration_view import (
    TARGETS_PER_PAGE,
    lay_out_heading,
    list_honours,
    list_targets,
)
from handlers.toolkit.formatting import address_as_comrade
from handlers.toolkit.forms_view import fact
from handlers.toolkit.i18n import Translator
from handlers.toolkit.layout import Entry
from handlers.toolkit.layout_parts import collect, make_rows
from handlers.toolkit.navigation import back_button
from handlers.toolkit.paging import select_page
from handlers.toolkit.route import pack
from handlers.toolkit.screen import Button, PageParts, Screen, button, compose, join_lines
from models.pledges.queries.registration import Registered, UnitRegistration
from models.pledges.rules.agreement import AgreementItem, deserialize_contents, serialize_contents

EXCERPT_LENGTH = 300
"""Characters shown of a colleague's text; the unit's registration shows all of it."""
TITLES_PER_PAGE = 5
"""Titles on a page: each has a row of its own, as their names are long."""


@dataclass(frozen=True, slots=True, kw_only=True)
class RegistrationDraft:
    """An unsent registration. `expected_version`: the id of the one it replaces, or 0."""

    cluster_id: int
    year: int
    unit_id: int
    draft_id: str
    titles: tuple[str, ...] = ()
    targets: tuple[AgreementItem, ...] = ()
    why: str = ""
    expected_version: int

    @property
    def at(self) -> tuple[int, int, int]:
        """The ids of cluster, year and unit, with which its payloads begin."""
        return self.cluster_id, self.year, self.unit_id

    def to_kept(self) -> dict[str, Any]:
        """Serialize the draft for the screen to keep."""
        contents = {
            "titles": list(self.titles),
            "targets": serialize_contents(self.targets),
            "why": self.why,
        }
        return {
            "registration": {"at": [*self.at, self.draft_id, self.expected_version], **contents}
        }


def read_draft(kept: Mapping[str, Any], at: tuple[int, int, int]) -> RegistrationDraft | None:
    """Return the draft that a screen keeps, or None if it is not for this unit and year."""
    values = kept.get("registration")
    if not values or tuple(values["at"][:3]) != at:
        return None
    draft_id, expected_version = values["at"][3:]
    cluster_id, year, unit_id = at
    return RegistrationDraft(
        cluster_id=cluster_id,
        year=year,
        unit_id=unit_id,
        draft_id=draft_id,
        titles=tuple(values["titles"]),
        targets=deserialize_contents(values["targets"]),
        why=values["why"],
        expected_version=expected_version,
    )


def hash_title(name: str) -> str:
    """Return a hash of a title that is short enough for a button's payload."""
    return f"{crc32(name.encode()):08x}"


def ask_intended_honours(
    draft: RegistrationDraft,
    offered: Sequence[str],
    unit: str,
    page: int,
    t: Translator,
    *,
    last_year: bool,
) -> Screen:
    """Ask which titles the unit aims at; pressing one ticks or unticks it.

    `last_year` offers to begin with the previous year's registration.
    """
    pager = select_page(offered, page, TITLES_PER_PAGE, "registration.titles", *draft.at)
    elsewhere = [name for name in draft.titles if name not in pager.rows]
    layout = replace(
        lay_out_heading(draft.year, unit, t),
        body=t("Which titles and awards does the unit aim at?"),
        footnote=join_lines(
            elsewhere and t("Also chosen: %(titles)s", titles="; ".join(elsewhere)),
            t("Press them, or type others, each on a line of its own."),
        ),
        placeholder=t("Another title"),
    )
    again = t("Begin with that of %(year)s", year=draft.year - 1)
    rows = make_rows(
        *(_offer_title(draft, name, pager.number) for name in pager.rows),
        *pager.turning,
        button(t("▶️ Targets"), "registration.targets", *draft.at, style="primary"),
        last_year and button(again, "registration.again", *draft.at, role="link"),
        back_button(t, "registration.show", *draft.at),
    )
    return compose(
        layout,
        rows,
        route=pager.route,
        asks=pack("registration.titled", *draft.at),
        kept=draft.to_kept(),
    )


def _offer_title(draft: RegistrationDraft, name: str, page: int) -> Button:
    """Return a title's option. Its typed name goes to the field, so typing never unticks it."""
    is_chosen = name in draft.titles
    sign = "☑️" if is_chosen else "⬜"
    args = (*draft.at, hash_title(name), int(not is_chosen), page)
    return button(f"{sign} {name}", "registration.title", *args, role="option", selected=is_chosen)


def ask_targets(
    draft: RegistrationDraft, unit: str, common: int, page: int, t: Translator
) -> Screen:
    """List the unit's own targets, and ask for more. `common` counts those of the agreement."""
    pager = select_page(draft.targets, page, TARGETS_PER_PAGE, "registration.targets", *draft.at)
    agreed = t.n(
        "The %(count)s target of the emulation agreement holds for all units and need not be "
        "typed.",
        "The %(count)s targets of the emulation agreement hold for all units and need not be "
        "typed.",
        common,
    )
    layout = replace(
        lay_out_heading(draft.year, unit, t),
        body=agreed if common else "",
        entries=tuple(
            make_clause_entry(number, target, pack("registration.target", *draft.at, number), t)
            for number, target in enumerate(pager.rows, pager.first)
        ),
        question=t("Please type the unit's own targets, each on a line of its own."),
        footnote=t(
            "For example: “Trees planted: 500 trees”. A table may be copied from Word or Excel."
        ),
        placeholder=t("Targets of the unit"),
    )
    rows = make_rows(
        *pager.turning,
        bool(draft.titles or draft.targets)
        and button(t("▶️ Continue"), "registration.sending", *draft.at, style="primary"),
        button(t("◀️ Titles"), "registration.titles", *draft.at, role="back"),
    )
    return compose(
        layout,
        rows,
        route=pager.route,
        asks=pack("registration.typed", *draft.at),
        kept=draft.to_kept(),
        page=PageParts(expects="text"),
    )


def ask_target(draft: RegistrationDraft, number: int, t: Translator) -> Screen:
    """Ask for a target's new wording, with a button that removes it."""
    args = (*draft.at, number)
    rows = make_rows(
        button(t("Remove this content"), "registration.drop", *args, role="link"),
        back_button(t, "registration.targets", *draft.at),
    )
    return compose(
        lay_out_rewording(number, draft.targets[number - 1], t),
        rows,
        route=pack("registration.target", *args),
        asks=pack("registration.changed", *args),
        kept=draft.to_kept(),
    )


def ask_change_reason(draft: RegistrationDraft, t: Translator) -> Screen:
    """Ask why the registration changes after the deadline."""
    layout = replace(
        lay_out_heading(draft.year, "", t),
        body=t(
            "The day for registering is over. The head of the cluster reads what changes, and why."
        ),
        question=t("Please type the reason for the change."),
        placeholder=t("Reason"),
    )
    return compose(
        layout,
        make_rows(back_button(t, "registration.targets", *draft.at)),
        route=pack("registration.why", *draft.at),
        asks=pack("registration.reason", *draft.at),
        kept=draft.to_kept(),
    )


def _summarize_targets(targets: Sequence[AgreementItem], t: Translator) -> tuple[Entry, ...]:
    """List the targets; of many give only the number, as they have just been shown."""
    if not targets:
        return (Entry(t("No target of its own.")),)
    if len(targets) <= TARGETS_PER_PAGE:
        return list_targets(targets, 1, t)
    return (
        Entry(t.n("%(count)s target of the unit", "%(count)s targets of the unit", len(targets))),
    )


def _warn_of_other_text(other: Registered, t: Translator) -> Entry:
    contents = "; ".join([*other.titles, *(target.text for target in other.targets)])
    label = t(
        "%(who)s has typed another text at %(when)s: %(what)s. This one takes its place.",
        who=address_as_comrade(other.by, t),
        when=t.time(other.at),
        what=contents[:EXCERPT_LENGTH],
    )
    return Entry(label, warns=True)


def confirm_sending(
    draft: RegistrationDraft,
    unit: UnitRegistration,
    t: Translator,
    *,
    confirms: bool,
    other: Registered | None = None,
) -> Screen:
    """Show the whole draft for confirmation.

    `confirms` means that it counts at once, without waiting for the unit's leader. `other` is what
    a colleague has typed meanwhile, which this draft would replace.
    """
    layout = replace(
        lay_out_heading(draft.year, unit.name, t),
        entries=collect(
            other is not None and _warn_of_other_text(other, t),
            bool(draft.why) and fact(t("Reason for the change"), draft.why),
            *(list_honours(draft.titles, t) or [Entry(t("No title or award."))]),
            *_summarize_targets(draft.targets, t),
        ),
        question=t("Register this?") if confirms else t("Have the unit's leader confirm this?"),
    )
    label = t("✅ Confirm the registration") if confirms else t("📤 Send it to the leader")
    rows = make_rows(
        button(label, "registration.put", *draft.at, draft.draft_id, style="primary"),
        button(t("◀️ Back to the targets"), "registration.targets", *draft.at, role="back"),
    )
    return compose(
        layout, rows, route=pack("registration.sending", *draft.at), kept=draft.to_kept()
    )
