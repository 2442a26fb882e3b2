"""The criteria table: what it holds, what is wrong with one that was sent, what it would change."""

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass
from typing import Any

from markupsafe import Markup

from handlers.criteria.faults_view import cell_fault
from handlers.criteria.import_report_view import describe_sums, describe_unused
from handlers.criteria.table_rules_view import describe_rules, warn_of_added_rules
from handlers.i18n import Translator
from handlers.paging import paged
from handlers.route import pack
from handlers.screen import (
    Button,
    Rows,
    Screen,
    blocks,
    button,
    lines,
    shorten_names,
    to_plain_text,
)
from handlers.words import bold, home_button, period_name, small, standard
from models.criteria.queries import Editable, Outline, Part, Version
from models.criteria.rules.changes import Comparison
from models.criteria.rules.table import Item
from models.criteria.rules.terms import UNCAPPED
from models.criteria.tables import SetState
from models.scoring.tables import PeriodCode
from models.shared.documents import Fault

FAULTS_SHOWN = 15
FAULTS_KEPT = 300
"""Faults of a file that can be gone through; whoever has corrected these sends it again."""
MOST_ITEMS = 8
"""Items listed under each kind of change; the rest are counted."""
NAME_SHOWN = 70
PARTS_ROOM = 700
VALUE_SHOWN = 120
"""Characters of a cell in the sentence that says what is wrong with it."""


@dataclass(frozen=True, slots=True)
class Shown:
    """A year's table on its card. `before`: the last year that has one, if this has none."""

    cluster_id: int
    year: int
    years: tuple[int, ...]
    current: Outline | None
    versions: tuple[Version, ...]
    before: int | None
    waiting: int | None = None
    """The cluster's own file that has been read and still raises questions."""
    outdated: tuple[tuple[int, PeriodCode], ...] = ()
    """The running periods that are scored by another version than the one in force."""


@dataclass(frozen=True, slots=True)
class SentTable:
    """A table that waits to be adopted; `changes` against the version in force, if there is one."""

    outline: Outline
    current: int | None
    changes: Comparison | None
    opened: tuple[PeriodCode, ...]
    before: int | None = None
    """The year whose table `changes` is against, where the year itself has none in force."""


def shown(state: Shown, t: Translator) -> Screen:
    """The card."""
    text = blocks(
        bold(t("📑 Criteria table %(year)s", year=state.year)),
        _outline(state.current, t) if state.current else _none(state, t),
        _versions(state.versions, t),
        lines(
            *(
                t(
                    "⚠️ %(period)s is still scored by an earlier version.",
                    period=period_name(code, state.year, t),
                )
                for _, code in state.outdated
            )
        ),
        t(
            "📎 Send the cluster's table for %(year)s here as it is (Word, Excel or PDF), or paste "
            "its text. Nothing changes until it is adopted.",
            year=state.year,
        ),
    )
    return Screen(
        text,
        _rows(state, t),
        route=pack("criteria.show", state.cluster_id, state.year),
        topic=f"cluster:{state.cluster_id}",
        takes=pack("criteria.take", state.cluster_id, state.year),
        asks=pack("transcript.paste", state.cluster_id, state.year),
    )


def _describe_part(part: Part, name: str, t: Translator) -> Markup:
    if part.max == UNCAPPED:
        return t("%(code)s. %(name)s: no cap", code=part.code, name=name)
    points = t.points(part.max)
    return t("%(code)s. %(name)s: %(points)s points", code=part.code, name=name, points=points)


def _outline(state: Outline, t: Translator) -> Markup:
    names = shorten_names(
        [_brief(t.pick(each.name_vi, each.name_en)) for each in state.parts], PARTS_ROOM
    )
    parts = [_describe_part(*pair, t) for pair in zip(state.parts, names, strict=True)]
    return blocks(
        Markup("{}").format(t.pick(state.title_vi, state.title_en)),
        lines(
            *parts,
            t.n(
                "In all %(points)s points, %(count)s item.",
                "In all %(points)s points, %(count)s items.",
                state.items - state.extra_items,
                points=t.points(state.base_max),
            ),
        ),
    )


def _none(state: Shown, t: Translator) -> Markup:
    if state.before is None:
        return t("There is no adopted table yet.")
    return t(
        "There is no adopted table yet. The table of %(before)s can be used again.",
        before=state.before,
    )


def _versions(found: Sequence[Version], t: Translator) -> Markup:
    return lines(
        *(
            t("Version %(number)s: %(state)s", number=each.version, state=_state(each, t))
            for each in found[-MOST_ITEMS:]
        )
    )


def _state(version: Version, t: Translator) -> Markup:
    if version.state == SetState.DRAFT:
        return t("draft, not adopted")
    if version.state == SetState.RETIRED:
        return t("no longer in force")
    when = t.date(version.adopted_at) if version.adopted_at else ""
    if version.state == SetState.FROZEN:
        return t("adopted on %(day)s, sheets are scored by it", day=when)
    return t("adopted on %(day)s", day=when)


def _rows(state: Shown, t: Translator) -> tuple[tuple[Button, ...], ...]:
    rows: list[tuple[Button, ...]] = []
    for period_id, code in state.outdated:
        words = t("🔁 Use it for %(period)s", period=period_name(code, state.year, t))
        rows.append((button(words, "swap.show", period_id, style="primary"),))
    if state.waiting is not None:
        words = t("📄 Go on with the file that was read")
        rows.append((button(words, "transcript.show", state.waiting, style="primary"),))
    waiting = _waiting(state)
    if waiting is not None:
        words = t("Review version %(number)s", number=waiting.version)
        rows.append((button(words, "criteria.preview", waiting.set_id, style="primary"),))
    if state.current:
        look = button(t("📖 Read it by part"), "criteria.read", state.current.version.set_id, 0, 0)
        rows += [(look,), _edit_buttons(state.current.version.set_id, t)]
    if state.before is not None:
        words = t("📋 Use the table of %(year)s again", year=state.before)
        style = "" if rows else "primary"
        rows.append((button(words, "criteria.reuse", state.cluster_id, state.year, style=style),))
    if state.current or state.before is not None:
        place = (state.cluster_id, state.year)
        rows.append((button(t("📄 Fetch the Excel workbook"), "criteria.file", *place),))
    rows.append(
        tuple(
            button(t("Year %(year)s", year=year), "criteria.show", state.cluster_id, year)
            for year in state.years
            if year != state.year
        )
    )
    rows.append((home_button(t),))
    return tuple(rows)


def _edit_buttons(set_id: int, t: Translator, *, urgent: bool = False) -> tuple[Button, ...]:
    return (
        button(t("✏️ Edit the rows"), "outline.show", set_id, style="primary" if urgent else ""),
        button(t("✏️ Grades, honours, votes"), "rules.show", set_id),
    )


def _waiting(state: Shown) -> Version | None:
    """The newest version, if it is a draft."""
    newest = state.versions[-1] if state.versions else None
    return newest if newest and newest.state == SetState.DRAFT else None


# -- what was sent --------------------------------------------------------------------------------


def faulty(
    cluster_id: int,
    name: str,
    found: list[tuple[str, Fault]],
    t: Translator,
    year: int | None = None,
) -> Screen:
    """The faults of a file: cell, what is wrong, what to do. The card keeps the first of them."""
    kept = {
        "name": name,
        "year": year,
        "all": len(found),
        "faults": [[cell, each.code, _told(each)] for cell, each in found[:FAULTS_KEPT]],
    }
    return _faulty(cluster_id, kept, 0, t)


def _told(found: Fault) -> dict[str, str]:
    """What a fault's sentence needs; cut, unless it is ours: a cell may hold 30,000 letters."""
    return {
        name: value if name == "choices" else to_plain_text(value, VALUE_SHOWN)
        for name, value in found.params.items()
    }


def faulty_again(
    cluster_id: int, kept: Mapping[str, Any], page: int, t: Translator
) -> Screen | None:
    """The same from what the card has kept, another page of it; none if it has kept nothing."""
    return _faulty(cluster_id, kept, page, t) if kept.get("faults") else None


def _faulty(cluster_id: int, kept: Mapping[str, Any], page: int, t: Translator) -> Screen:
    found = kept["faults"]
    here = paged(found, page, FAULTS_SHOWN, "criteria.faults", cluster_id)
    told = [cell_fault(cell, Fault((), code, params), t) for cell, code, params in here.rows]
    pages, year = here.last + 1, [kept["year"]] if kept.get("year") else []
    rest = int(kept["all"]) - len(found) if here.number == here.last else 0
    text = blocks(
        bold(
            t.n(
                "⚠️ “%(name)s” has %(count)s fault; the table is unchanged.",
                "⚠️ “%(name)s” has %(count)s faults; the table is unchanged.",
                int(kept["all"]),
                name=kept["name"],
            )
        ),
        lines(*(Markup("• {}").format(each) for each in told)),
        pages > 1 and small(t("Page %(page)s of %(pages)s", page=here.number + 1, pages=pages)),
        rest > 0
        and t.n(
            "%(count)s more fault will be told once these are corrected.",
            "%(count)s more faults will be told once these are corrected.",
            rest,
        ),
        t("Please correct the file and send it here again."),
    )
    return Screen(
        text,
        (*here.turning, (_back(cluster_id, t, *year),)),
        route=here.route,
        takes=pack("criteria.take", cluster_id, *year),
        kept=kept,
    )


def _back(cluster_id: int, t: Translator, *year: int) -> Button:
    return button(t("◀️ Back"), "criteria.show", cluster_id, *year)


def nothing_new(version: int, t: Translator) -> Markup:
    """The file says what is in force."""
    return t("The file says the same as version %(number)s, which is in force.", number=version)


def adopted(version: int, year: int, t: Translator) -> Markup:
    """It is in force."""
    return t(
        "✅ Version %(number)s has been adopted for %(year)s. Periods opened from now on are "
        "scored by it.",
        number=version,
        year=year,
    )


def draft(state: SentTable, table: Editable, t: Translator) -> Screen:
    """A table that was sent without a fault: what it holds, what it changes, adopt it or not."""
    outline = state.outline
    text = blocks(
        bold(
            t(
                "📑 Criteria table %(year)s, version %(number)s (draft)",
                year=outline.year,
                number=outline.version.version,
            )
        ),
        lines(_outline(outline, t), describe_sums(table, t)),
        table.table.scale.may_exceed_base
        and t("Bonuses count on top of the standard points, outside the cap of any part."),
        describe_unused(table, t),
        describe_rules(table, t),
        state.changes
        and lines(
            bold(
                t("Against version %(number)s, which is in force:", number=state.current)
                if state.before is None
                else t("Against the table of %(year)s:", year=state.before)
            ),
            *_changes(state.changes, outline.items, t),
        ),
        state.opened
        and t(
            "Opened already: %(periods)s. They keep the version that they were opened with; "
            "after adoption, a running one can be switched to this.",
            periods=t.joined([str(period_name(code, outline.year, t)) for code in state.opened]),
        ),
        t("Please adopt it only when the members have agreed to it."),
    )
    set_id = outline.version.set_id
    look = (
        button(t("📖 Read it by part"), "criteria.read", set_id, 0, 0),
        button(t("📄 To print and sign"), "criteria.paper", set_id),
    )
    unused = button(t("🔎 Not used (%(count)s)", count=len(table.unused)), "outline.unused", set_id)
    correct = button(t("📄 Correct in Excel"), "criteria.drafted", set_id)
    style = "" if table.differences else "primary"
    adopt = button(t("✅ Adopt this version"), "criteria.adopting", set_id, style=style)
    return Screen(
        text,
        (
            _edit_buttons(set_id, t, urgent=bool(table.differences)),
            (unused, correct) if table.unused else (correct,),
            look,
            (adopt,),
            (_back(outline.cluster_id, t, outline.year),),
        ),
        route=pack("criteria.preview", outline.version.set_id),
        topic=f"cluster:{outline.cluster_id}",
        takes=pack("criteria.take", outline.cluster_id, outline.year),
    )


def adopting(
    state: Outline,
    table: Editable,
    people: int,
    t: Translator,
    warning: str = "",
    repairs: Rows = (),
) -> Screen:
    """Before a draft is adopted: what that means, who is told, and what to settle first."""
    set_id = state.version.set_id
    text = blocks(
        bold(
            t(
                "Have the members agreed to the criteria table of %(year)s, version %(number)s?",
                year=state.year,
                number=state.version.version,
            )
        ),
        warning,
        table.differences and describe_sums(table, t),
        warn_of_added_rules(table, t),
        t("Periods opened from now on are scored by it. It cannot be taken back, only replaced."),
        t.n(
            "%(count)s representative is told and can read it.",
            "%(count)s representatives are told and can read it.",
            people,
        ),
    )
    yes = button(
        t("✅ Yes, adopt it"), "criteria.adopt", *table.key, style="" if repairs else "primary"
    )
    no = button(t("◀️ No"), "criteria.preview", set_id)
    return Screen(
        text,
        (*repairs, (no,), (yes,)),
        route=pack("criteria.adopting", set_id),
        topic=f"cluster:{state.cluster_id}",
    )


def _changes(found: Comparison, items: int, t: Translator) -> Iterable[Markup | bool]:
    """The same, in short where another table takes the place of the old one."""
    if len(found.added) < items:
        return change_lines(found, t)
    return [t("• All items are new.")]


def change_lines(found: Comparison, t: Translator) -> Iterable[Markup | bool]:
    """What is different, a line for each kind of difference."""
    if found.nothing:
        yield t("Nothing that counts is different.")
    yield from _listed(t("Added"), [_named(item, t) for item in found.added], t)
    yield from _listed(t("Taken out"), [_named(item, t) for item in found.removed], t)
    yield from _listed(t("Other maximum"), [_revalued(*pair, t) for pair in found.revalued], t)
    codes = [Markup("{}").format(item.code) for item in found.reworded]
    yield from _listed(t("Changed in name, rule or evidence"), codes, t)
    yield found.regrouped and t("• Groups, or the places of items in them, are different.")
    yield found.resettled and t("• General information, grades or other lists are different.")


def _listed(heading: Markup, found: list[Markup], t: Translator) -> Iterable[Markup]:
    if not found:
        return
    more = len(found) - MOST_ITEMS
    items = Markup("; ").join(found[:MOST_ITEMS])
    rest = t.n(" and %(count)s more", " and %(count)s more", more) if more > 0 else Markup()
    yield Markup("• {}: {}{}").format(heading, items, rest)


def _named(item: Item, t: Translator) -> Markup:
    name = _brief(t.pick(item.name_vi, item.name_en))
    return t(
        "%(code)s %(name)s (%(points)s points)",
        code=item.code,
        name=name,
        points=standard(item, t),
    )


def _revalued(old: Item, new: Item, t: Translator) -> Markup:
    return Markup("{} {} → {}").format(new.code, standard(old, t), standard(new, t))


def _brief(name: str) -> str:
    return name if len(name) <= NAME_SHOWN else name[: NAME_SHOWN - 1].rstrip() + "…"
