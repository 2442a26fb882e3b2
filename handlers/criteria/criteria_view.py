"""Screens of the criteria table: its overview, the faults of an upload, and a draft's changes."""

from collections.abc import Iterable, Mapping
from dataclasses import dataclass, replace
from typing import Any

from markupsafe import Markup

from handlers.criteria.difference_words import list_item_differences, list_setting_differences
from handlers.criteria.faults_view import describe_cell_fault
from handlers.criteria.import_report_view import describe_sums, describe_unused_entries
from handlers.criteria.proposals_view import (
    CONTRADICTIONS_SHOWN,
    list_scoring_entries,
    warn_of_contradictions,
)
from handlers.criteria.table_rules_view import (
    list_rule_entries,
    warn_of_added_rules,
)
from handlers.toolkit.formatting import period_name
from handlers.toolkit.i18n import Translator
from handlers.toolkit.layout import Details, Entry, Figure, Layout, warn
from handlers.toolkit.navigation import make_back_row, make_home_row
from handlers.toolkit.paging import select_page
from handlers.toolkit.route import pack
from handlers.toolkit.screen import (
    Button,
    Rows,
    Screen,
    button,
    compose,
    join_lines,
    join_paragraphs,
    shorten_names,
    split_into_rows,
    to_plain_text,
)
from models.criteria.queries import Editable, Outline, TablePart, Version
from models.criteria.rules.comparison import Comparison
from models.criteria.rules.terms import UNCAPPED
from models.criteria.rules.transcript.proposals import RuleProposal, list_proposals
from models.criteria.tables import SetState
from models.scoring.tables import PeriodCode
from models.shared.document_validation import Fault
from models.shared.topic_names import make_cluster_topic

FAULTS_SHOWN = 15
FAULTS_KEPT = 300
"""How many faults of a file can be paged through; the rest show after the next upload."""
MOST_ITEMS = 8
"""Changes listed on a draft; the rest are counted."""
_CHANGE_SHOWN = 160
NAME_SHOWN = 70
PARTS_ROOM = 700
VALUE_SHOWN = 120
"""Characters of a cell in the sentence that says what is wrong with it."""


@dataclass(frozen=True, slots=True)
class CriteriaScreenState:
    """A year's table on its screen. `before` is the last year that has one, if this has none."""

    cluster_id: int
    year: int
    years: tuple[int, ...]
    current: Outline | None
    versions: tuple[Version, ...]
    before: int | None
    waiting: int | None
    """The cluster's own file that has been read and still raises questions."""
    outdated: tuple[tuple[int, PeriodCode], ...]
    """The running periods that are scored by another version than the one in force."""
    contradictions: tuple[RuleProposal, ...]
    """The rules of the table in force that do not do what their words say."""
    codes: tuple[str, ...]
    """The codes of the adopted table's items, by which a contradicted one is found."""
    unvoted: frozenset[int]
    """The ids of the versions that came into force after a vote that did not pass them."""


@dataclass(frozen=True, slots=True)
class SentTable:
    """A table that waits to be adopted; `changes` against the version in force, if there is one."""

    outline: Outline
    current: int | None
    changes: Comparison | None
    opened: tuple[PeriodCode, ...]
    before: int | None = None
    """The year whose table `changes` is against, where the year itself has none in force."""


def render_table(state: CriteriaScreenState, t: Translator) -> Screen:
    """Render the overview of a year's table."""
    outdated = []
    for period_id, code in state.outdated:
        period = period_name(code, state.year, t)
        label = t("%(period)s still uses an earlier version.", period=period)
        outdated.append(warn(label, t("Switch the table"), pack("swap.show", period_id)))
    layout = Layout(
        t("Criteria table %(year)s", year=state.year),
        body=warn_of_contradictions(state.contradictions, t),
        entries=(*outdated, *_offer_rule_repairs(state, t)),
        details=Details(t("Versions"), _list_versions(state, t)),
        footnote=t(
            "Send the cluster's %(year)s table here as it is (Word, Excel or PDF), or paste its "
            "text. Nothing changes until it is adopted.",
            year=state.year,
        ),
        placeholder=t("Paste the table's text"),
        file_buttons="file",
    )
    if state.current:
        layout = _add_outline(layout, state.current, t)
    else:
        body = join_paragraphs(_explain_missing_table(state, t), layout.footnote)
        layout = replace(layout, body=body, footnote="")
    return compose(
        layout,
        _list_buttons(state, t),
        route=pack("criteria.show", state.cluster_id, state.year),
        topic=make_cluster_topic(state.cluster_id),
        takes=pack("criteria.take", state.cluster_id, state.year),
        asks=pack("transcript.paste", state.cluster_id, state.year),
    )


def _offer_rule_repairs(state: CriteriaScreenState, t: Translator) -> list[Entry]:
    """Lead to the rows of the first items that may be scored wrongly."""
    items = [rule.item for rule in state.contradictions[:CONTRADICTIONS_SHOWN]]
    return [
        warn(
            t("Item %(code)s", code=item.label),
            t("Scoring rule"),
            pack("outline.item", state.current.version.set_id, state.codes.index(item.code) + 1),
        )
        for item in items
        if state.current and item.code in state.codes
    ]


def _make_part_entry(part: TablePart, name: str, t: Translator) -> Entry:
    points = (
        t("without limit")
        if part.max == UNCAPPED
        else t("%(points)s points", points=t.points(part.max))
    )
    return Entry(f"{part.label}. {name}", points)


def _add_outline(layout: Layout, state: Outline, t: Translator) -> Layout:
    """Add the table's own title, its total and its parts to a card."""
    names = [to_plain_text(t.pick(part.name_vi, part.name_en), NAME_SHOWN) for part in state.parts]
    named = zip(state.parts, shorten_names(names, PARTS_ROOM), strict=True)
    parts = [_make_part_entry(part, name, t) for part, name in named]
    count = state.items - state.extra_items
    caption = t.n("standard points, %(count)s item", "standard points, %(count)s items", count)
    return replace(
        layout,
        context=t.pick(state.title_vi, state.title_en),
        figure=Figure(t.points(state.base_max), caption),
        entries=(*layout.entries, *parts),
    )


def _explain_missing_table(state: CriteriaScreenState, t: Translator) -> Markup:
    if state.before is None:
        return t("There is no adopted table yet.")
    return t(
        "There is no adopted table yet. You can reuse the %(year)s table.",
        year=state.before,
    )


def _list_versions(state: CriteriaScreenState, t: Translator) -> Markup:
    return join_lines(
        *(
            t(
                "Version %(number)s: %(state)s",
                number=version.version,
                state=_describe_state(version, t, lacks_vote=version.set_id in state.unvoted),
            )
            for version in state.versions[-MOST_ITEMS:]
        )
    )


def _describe_state(version: Version, t: Translator, *, lacks_vote: bool) -> Markup:
    if version.state == SetState.DRAFT:
        return t("draft, not adopted")
    if version.state == SetState.RETIRED:
        return t("no longer in force")
    when = t.date(version.adopted_at) if version.adopted_at else ""
    if lacks_vote:
        return t("in force since %(day)s, not passed by a vote", day=when)
    if version.state == SetState.FROZEN:
        return t("adopted on %(day)s, in use for scoring", day=when)
    return t("adopted on %(day)s", day=when)


def _list_buttons(state: CriteriaScreenState, t: Translator) -> Rows:
    steps: list[Button] = []
    for period_id, code in state.outdated[:1]:
        label = t("🔁 Use it for %(period)s", period=period_name(code, state.year, t))
        steps.append(button(label, "swap.show", period_id, style="primary"))
    if state.waiting is not None:
        label = t("📄 Continue with the uploaded file")
        steps.append(button(label, "transcript.show", state.waiting, style="primary"))
    draft = _find_waiting_draft(state)
    if draft is not None:
        label = t("Review version %(number)s", number=draft.version)
        steps.append(button(label, "criteria.preview", draft.set_id, style="primary"))
    args = (state.cluster_id, state.year)
    if state.before is not None:
        label = t("📋 Reuse the %(year)s table", year=state.before)
        steps.append(
            button(label, "criteria.reuse", *args, style="" if state.current else "primary")
        )
    menu: list[Button] = []
    if state.current:
        set_id = state.current.version.set_id
        menu += [_make_read_button(set_id, t), *_edit_buttons(set_id, t)]
    if state.current or state.before is not None:
        menu.append(button(t("Download the Excel workbook"), "criteria.file", *args, role="menu"))
    years = [
        button(t("Year %(year)s", year=year), "criteria.show", state.cluster_id, year, role="link")
        for year in state.years
        if year != state.year
    ]
    return (
        *split_into_rows(steps, 1),
        *split_into_rows(menu, 2),
        *split_into_rows(years, 3),
        make_home_row(t),
    )


def _make_read_button(set_id: int, t: Translator) -> Button:
    return button(t("Read it part by part"), "criteria.read", set_id, 0, 0, role="menu")


def _edit_buttons(set_id: int, t: Translator) -> tuple[Button, Button]:
    return (
        button(t("Edit the rows"), "outline.show", set_id, role="menu"),
        button(t("Grades, honours, votes"), "rules.show", set_id, role="menu"),
    )


def _find_waiting_draft(state: CriteriaScreenState) -> Version | None:
    """Return the newest version if it is a draft."""
    newest = state.versions[-1] if state.versions else None
    return newest if newest and newest.state == SetState.DRAFT else None


# -- what was sent --------------------------------------------------------------------------------


def render_faults(
    cluster_id: int,
    name: str,
    faults: list[tuple[str, Fault]],
    t: Translator,
    year: int | None = None,
) -> Screen:
    """Render a file's faults by cell, and store the first of them with the screen."""
    stored = {
        "name": name,
        "year": year,
        "all": len(faults),
        "faults": [
            [cell, fault.code, _shorten_params(fault)] for cell, fault in faults[:FAULTS_KEPT]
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
    pages = paging.last + 1
    year = [stored["year"]] if stored.get("year") else []
    rest = int(stored["all"]) - len(faults) if paging.number == paging.last else 0
    layout = Layout(
        t.n(
            "“%(name)s” has %(count)s error, so the table is unchanged.",
            "“%(name)s” has %(count)s errors, so the table is unchanged.",
            int(stored["all"]),
            name=stored["name"],
        ),
        body=t("Please correct the file and send it here again."),
        file_buttons="file",
        entries=tuple(
            Entry(describe_cell_fault(cell, Fault((), code, params), t))
            for cell, code, params in paging.rows
        ),
        footnote=join_lines(
            pages > 1 and t("Page %(page)s of %(pages)s", page=paging.number + 1, pages=pages),
            rest > 0
            and t.n(
                "%(count)s more error will be shown once these are corrected.",
                "%(count)s more errors will be shown once these are corrected.",
                rest,
            ),
        ),
    )
    return compose(
        layout,
        (*paging.turning, make_back_row(t, "criteria.show", cluster_id, *year)),
        route=paging.route,
        takes=pack("criteria.take", cluster_id, *year),
        kept=stored,
    )


def describe_unchanged(version: int, t: Translator) -> Markup:
    """Say that the uploaded file equals the version in force."""
    return t("The file is the same as version %(number)s, which is in force.", number=version)


def describe_adoption(version: int, year: int, t: Translator) -> Markup:
    """Say that a version has been adopted."""
    return t(
        "✅ Version %(number)s has been adopted for %(year)s. It applies to all periods opened "
        "from now on.",
        number=version,
        year=year,
    )


def offer_for_period(set_id: int, code: PeriodCode, year: int, t: Translator) -> Button:
    """Return the button that leads to adopting a draft for a running period."""
    label = t("Use it for %(period)s", period=period_name(code, year, t))
    return button(label, "swap.draft", set_id, style="primary")


def render_draft(
    state: SentTable,
    table: Editable,
    t: Translator,
    for_period: Button | None,
    vote: Button | None,
) -> Screen:
    """Render a draft: what it holds, what it changes, and the button that adopts it."""
    outline = state.outline
    set_id = state.outline.version.set_id
    layout = Layout(
        t(
            "Criteria table %(year)s, version %(number)s (draft)",
            year=outline.year,
            number=outline.version.version,
        ),
        body=join_lines(
            describe_sums(table, t),
            table.table.scale.may_exceed_base
            and t("Bonuses count on top of the standard points, outside the cap of any part."),
        ),
        details=Details(t("What was not used"), describe_unused_entries(table, t)),
        footnote=join_lines(
            state.opened
            and not for_period
            and t(
                "Already opened: %(periods)s. These keep the version they were opened with, in "
                "their documents too.",
                periods=t.joined(
                    [str(period_name(code, outline.year, t)) for code in state.opened]
                ),
            ),
            t("Please adopt it only when the members have agreed to it."),
        ),
    )
    if table.unused:
        label = t("Not used (%(count)s)", count=len(table.unused))
        layout = replace(layout, entries=(warn(label, t("View"), pack("outline.unused", set_id)),))
    layout = _add_outline(layout, outline, t)
    entries = (*layout.entries, *list_rule_entries(table, t), *_list_change_entries(state, t))
    edit_rows, edit_rules = _edit_buttons(set_id, t)
    adopt = button(t("✅ Adopt this version"), "criteria.adopting", set_id)
    votes = (vote, adopt) if vote and vote.style == "primary" else (adopt, vote)
    steps = [*filter(None, (for_period, *votes))]
    main, *others = [edit_rows, *steps] if table.differences else [*steps, edit_rows]
    menu = (
        *(replace(other, role="menu", style="") for other in others),
        edit_rules,
        _make_read_button(set_id, t),
        button(t("Version to print and sign"), "criteria.paper", set_id, role="menu"),
        button(t("Correct in Excel"), "criteria.drafted", set_id, role="menu"),
    )
    return compose(
        replace(layout, entries=entries),
        (
            (replace(main, style="primary", role=""),),
            *split_into_rows(menu, 2),
            make_back_row(t, "criteria.show", outline.cluster_id, outline.year),
        ),
        route=pack("criteria.preview", set_id),
        topic=make_cluster_topic(outline.cluster_id),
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
    added = warn_of_added_rules(table, t)
    check = replace(
        warn(added, t("View"), pack("rules.show", set_id)), short=t("Grades, honours, votes")
    )
    notified = t.n(
        "%(count)s representative will be notified and can read it.",
        "%(count)s representatives will be notified and can read it.",
        people,
    )
    layout = Layout(
        t(
            "Have the members agreed to version %(number)s of the %(year)s criteria table?",
            year=state.year,
            number=state.version.version,
        ),
        body=join_paragraphs(
            warning,
            table.differences and describe_sums(table, t),
            t(
                "It applies to all periods opened from now on. It cannot be withdrawn, only "
                "replaced."
            ),
        ),
        entries=(
            *([check] if added else []),
            *list_rule_entries(table, t),
            *list_scoring_entries(list_proposals(table.data), set_id, t),
        ),
        footnote=notified if people else "",
    )
    yes = button(
        t("✅ Yes, adopt it"), "criteria.adopt", *table.key, style="" if repairs else "primary"
    )
    no = button(t("◀️ No"), "criteria.preview", set_id)
    return compose(
        layout,
        (*repairs, (no,), (yes,)),
        route=pack("criteria.adopting", set_id),
        topic=make_cluster_topic(state.cluster_id),
    )


def _list_change_entries(state: SentTable, t: Translator) -> list[Entry]:
    """List the changes under a heading, or say in one line that all items are new."""
    if state.changes is None:
        return []
    heading = (
        t("Compared with version %(number)s, which is in force:", number=state.current)
        if state.before is None
        else t("Compared with the %(year)s table:", year=state.before)
    )
    if len(state.changes.added) >= state.outline.items:
        return [Entry(t("All items are new."), heading=heading)]
    changes = [*_describe_differences(state.changes, t)] or [
        t("There are no differences that affect scoring.")
    ]
    lines = [to_plain_text(change, _CHANGE_SHOWN) for change in changes[:MOST_ITEMS]]
    if more := changes[MOST_ITEMS:]:
        lines.append(t("Further changes: %(count)s.", count=len(more)))
    return [Entry(line, heading="" if position else heading) for position, line in enumerate(lines)]


def list_table_differences(comparison: Comparison, t: Translator) -> Iterable[Markup | bool]:
    """Yield a line for each difference between two tables."""
    if comparison.nothing:
        yield t("There are no differences that affect scoring.")
    yield from map(Markup("• {}").format, _describe_differences(comparison, t))


def _describe_differences(comparison: Comparison, t: Translator) -> Iterable[Markup]:
    yield from list_setting_differences(comparison.settings, t)
    yield from list_item_differences(comparison, t)
