"""Screens of the criteria table: its overview, the faults of an upload, and a draft's changes."""

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass
from typing import Any

from markupsafe import Markup

from handlers.criteria.faults_view import describe_cell_fault
from handlers.criteria.import_report_view import describe_sums, describe_unused_entries
from handlers.criteria.proposals_view import warn_of_contradictions
from handlers.criteria.table_rules_view import describe_rules, warn_of_added_rules
from handlers.i18n import Translator
from handlers.paging import select_page
from handlers.route import pack
from handlers.screen import (
    Button,
    Rows,
    Screen,
    button,
    join_lines,
    join_paragraphs,
    shorten_names,
    to_plain_text,
)
from handlers.words import bold, format_standard_points, home_button, period_name, small
from models.criteria.queries import Editable, Outline, Part, Version
from models.criteria.rules.changes import Comparison
from models.criteria.rules.table import Item
from models.criteria.rules.terms import UNCAPPED
from models.criteria.rules.transcript.proposals import Proposal
from models.criteria.tables import SetState
from models.scoring.tables import PeriodCode
from models.shared.documents import Fault

FAULTS_SHOWN = 15
FAULTS_KEPT = 300
"""How many faults of a file can be paged through; the rest show after the next upload."""
MOST_ITEMS = 8
"""Items listed under each kind of change; the rest are counted."""
NAME_SHOWN = 70
PARTS_ROOM = 700
VALUE_SHOWN = 120
"""Characters of a cell in the sentence that says what is wrong with it."""


@dataclass(frozen=True, slots=True)
class Shown:
    """A year's table on its screen. `before` is the last year that has one, if this has none."""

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
    contradictions: tuple[Proposal, ...] = ()
    """The rules of the table in force that do not do what their words say."""


@dataclass(frozen=True, slots=True)
class SentTable:
    """A table that waits to be adopted; `changes` against the version in force, if there is one."""

    outline: Outline
    current: int | None
    changes: Comparison | None
    opened: tuple[PeriodCode, ...]
    before: int | None = None
    """The year whose table `changes` is against, where the year itself has none in force."""


def render_table(state: Shown, t: Translator) -> Screen:
    """Render the overview of a year's table."""
    text = join_paragraphs(
        bold(t("📑 Criteria table %(year)s", year=state.year)),
        _describe_outline(state.current, t) if state.current else _explain_missing_table(state, t),
        warn_of_contradictions(state.contradictions, t),
        _list_versions(state.versions, t),
        join_lines(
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
        _list_buttons(state, t),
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


def _describe_outline(state: Outline, t: Translator) -> Markup:
    names = shorten_names(
        [_shorten_name(t.pick(part.name_vi, part.name_en)) for part in state.parts], PARTS_ROOM
    )
    parts = [_describe_part(*pair, t) for pair in zip(state.parts, names, strict=True)]
    return join_paragraphs(
        Markup("{}").format(t.pick(state.title_vi, state.title_en)),
        join_lines(
            *parts,
            t.n(
                "In all %(points)s points, %(count)s item.",
                "In all %(points)s points, %(count)s items.",
                state.items - state.extra_items,
                points=t.points(state.base_max),
            ),
        ),
    )


def _explain_missing_table(state: Shown, t: Translator) -> Markup:
    if state.before is None:
        return t("There is no adopted table yet.")
    return t(
        "There is no adopted table yet. The table of %(before)s can be used again.",
        before=state.before,
    )


def _list_versions(versions: Sequence[Version], t: Translator) -> Markup:
    return join_lines(
        *(
            t(
                "Version %(number)s: %(state)s",
                number=version.version,
                state=_describe_state(version, t),
            )
            for version in versions[-MOST_ITEMS:]
        )
    )


def _describe_state(version: Version, t: Translator) -> Markup:
    if version.state == SetState.DRAFT:
        return t("draft, not adopted")
    if version.state == SetState.RETIRED:
        return t("no longer in force")
    when = t.date(version.adopted_at) if version.adopted_at else ""
    if version.state == SetState.FROZEN:
        return t("adopted on %(day)s, sheets are scored by it", day=when)
    return t("adopted on %(day)s", day=when)


def _list_buttons(state: Shown, t: Translator) -> tuple[tuple[Button, ...], ...]:
    rows: list[tuple[Button, ...]] = []
    for period_id, code in state.outdated:
        label = t("🔁 Use it for %(period)s", period=period_name(code, state.year, t))
        rows.append((button(label, "swap.show", period_id, style="primary"),))
    if state.waiting is not None:
        label = t("📄 Go on with the file that was read")
        rows.append((button(label, "transcript.show", state.waiting, style="primary"),))
    draft = _find_waiting_draft(state)
    if draft is not None:
        label = t("Review version %(number)s", number=draft.version)
        rows.append((button(label, "criteria.preview", draft.set_id, style="primary"),))
    if state.current:
        read = button(t("📖 Read it by part"), "criteria.read", state.current.version.set_id, 0, 0)
        rows += [(read,), _edit_buttons(state.current.version.set_id, t)]
    if state.before is not None:
        label = t("📋 Use the table of %(year)s again", year=state.before)
        style = "" if rows else "primary"
        rows.append((button(label, "criteria.reuse", state.cluster_id, state.year, style=style),))
    if state.current or state.before is not None:
        args = (state.cluster_id, state.year)
        rows.append((button(t("📄 Fetch the Excel workbook"), "criteria.file", *args),))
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


def _find_waiting_draft(state: Shown) -> Version | None:
    """Return the newest version if it is a draft."""
    newest = state.versions[-1] if state.versions else None
    return newest if newest and newest.state == SetState.DRAFT else None


# -- what was sent --------------------------------------------------------------------------------


def render_faults(
    cluster_id: int,
    name: str,
    found: list[tuple[str, Fault]],
    t: Translator,
    year: int | None = None,
) -> Screen:
    """Render a file's faults by cell, and store the first of them with the screen."""
    stored = {
        "name": name,
        "year": year,
        "all": len(found),
        "faults": [
            [cell, fault.code, _shorten_params(fault)] for cell, fault in found[:FAULTS_KEPT]
        ],
    }
    return _render_fault_page(cluster_id, stored, 0, t)


def _shorten_params(fault: Fault) -> dict[str, str]:
    """Return a fault's parameters with users' text cut short; a cell may hold 30,000 letters."""
    return {
        name: value if name == "choices" else to_plain_text(value, VALUE_SHOWN)
        for name, value in fault.params.items()
    }


def render_stored_faults(
    cluster_id: int, kept: Mapping[str, Any], page: int, t: Translator
) -> Screen | None:
    """Render another page of the stored faults; None if none are stored."""
    return _render_fault_page(cluster_id, kept, page, t) if kept.get("faults") else None


def _render_fault_page(
    cluster_id: int, stored: Mapping[str, Any], page: int, t: Translator
) -> Screen:
    faults = stored["faults"]
    paging = select_page(faults, page, FAULTS_SHOWN, "criteria.faults", cluster_id)
    sentences = [
        describe_cell_fault(cell, Fault((), code, params), t) for cell, code, params in paging.rows
    ]
    pages, year = paging.last + 1, [stored["year"]] if stored.get("year") else []
    rest = int(stored["all"]) - len(faults) if paging.number == paging.last else 0
    text = join_paragraphs(
        bold(
            t.n(
                "⚠️ “%(name)s” has %(count)s fault; the table is unchanged.",
                "⚠️ “%(name)s” has %(count)s faults; the table is unchanged.",
                int(stored["all"]),
                name=stored["name"],
            )
        ),
        join_lines(*(Markup("• {}").format(sentence) for sentence in sentences)),
        pages > 1 and small(t("Page %(page)s of %(pages)s", page=paging.number + 1, pages=pages)),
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
        (*paging.turning, (_make_back_button(cluster_id, t, *year),)),
        route=paging.route,
        takes=pack("criteria.take", cluster_id, *year),
        kept=stored,
    )


def _make_back_button(cluster_id: int, t: Translator, *year: int) -> Button:
    return button(t("◀️ Back"), "criteria.show", cluster_id, *year)


def describe_unchanged(version: int, t: Translator) -> Markup:
    """Say that the uploaded file equals the version in force."""
    return t("The file says the same as version %(number)s, which is in force.", number=version)


def describe_adoption(version: int, year: int, t: Translator) -> Markup:
    """Say that a version has been adopted."""
    return t(
        "✅ Version %(number)s has been adopted for %(year)s. Periods opened from now on are "
        "scored by it.",
        number=version,
        year=year,
    )


def render_draft(state: SentTable, table: Editable, t: Translator) -> Screen:
    """Render a draft: what it holds, what it changes, and the button that adopts it."""
    outline = state.outline
    text = join_paragraphs(
        bold(
            t(
                "📑 Criteria table %(year)s, version %(number)s (draft)",
                year=outline.year,
                number=outline.version.version,
            )
        ),
        join_lines(_describe_outline(outline, t), describe_sums(table, t)),
        table.table.scale.may_exceed_base
        and t("Bonuses count on top of the standard points, outside the cap of any part."),
        describe_unused_entries(table, t),
        describe_rules(table, t),
        state.changes
        and join_lines(
            bold(
                t("Against version %(number)s, which is in force:", number=state.current)
                if state.before is None
                else t("Against the table of %(year)s:", year=state.before)
            ),
            *_summarize_changes(state.changes, outline.items, t),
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
            (_make_back_button(outline.cluster_id, t, outline.year),),
        ),
        route=pack("criteria.preview", outline.version.set_id),
        topic=f"cluster:{outline.cluster_id}",
        takes=pack("criteria.take", outline.cluster_id, outline.year),
    )


def confirm_adoption(
    state: Outline,
    table: Editable,
    people: int,
    t: Translator,
    warning: str = "",
    repairs: Rows = (),
) -> Screen:
    """Ask before adopting a draft: what it means, who is told, and what to settle first."""
    set_id = state.version.set_id
    text = join_paragraphs(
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


def _summarize_changes(changes: Comparison, items: int, t: Translator) -> Iterable[Markup | bool]:
    """List the changes, or say in one line that all items are new."""
    if len(changes.added) < items:
        return list_table_differences(changes, t)
    return [t("• All items are new.")]


def list_table_differences(found: Comparison, t: Translator) -> Iterable[Markup | bool]:
    """Yield a line for each kind of difference between two tables."""
    if found.nothing:
        yield t("Nothing that counts is different.")
    yield from _format_change(t("Added"), [_describe_item(item, t) for item in found.added], t)
    yield from _format_change(
        t("Taken out"), [_describe_item(item, t) for item in found.removed], t
    )
    yield from _format_change(
        t("Other maximum"), [_describe_new_maximum(*pair, t) for pair in found.revalued], t
    )
    codes = [Markup("{}").format(item.code) for item in found.reworded]
    yield from _format_change(t("Changed in name, rule or evidence"), codes, t)
    yield found.regrouped and t("• Groups, or the places of items in them, are different.")
    yield found.resettled and t("• General information, grades or other lists are different.")


def _format_change(heading: Markup, entries: list[Markup], t: Translator) -> Iterable[Markup]:
    if not entries:
        return
    more = len(entries) - MOST_ITEMS
    items = Markup("; ").join(entries[:MOST_ITEMS])
    rest = t.n(" and %(count)s more", " and %(count)s more", more) if more > 0 else Markup()
    yield Markup("• {}: {}{}").format(heading, items, rest)


def _describe_item(item: Item, t: Translator) -> Markup:
    name = _shorten_name(t.pick(item.name_vi, item.name_en))
    return t(
        "%(code)s %(name)s (%(points)s points)",
        code=item.code,
        name=name,
        points=format_standard_points(item, t),
    )


def _describe_new_maximum(old: Item, new: Item, t: Translator) -> Markup:
    return Markup("{} {} → {}").format(
        new.code, format_standard_points(old, t), format_standard_points(new, t)
    )


def _shorten_name(name: str) -> str:
    return name if len(name) <= NAME_SHOWN else name[: NAME_SHOWN - 1].rstrip() + "…"
