"""The two lists behind an opening: its motions to choose from, and its voters."""

from collections.abc import Collection
from dataclasses import replace

from markupsafe import Markup

from handlers.toolkit.i18n import Translator
from handlers.toolkit.layout import Entry, Layout, Status
from handlers.toolkit.navigation import list_ways_back
from handlers.toolkit.paging import select_page
from handlers.toolkit.route import pack
from handlers.toolkit.screen import (
    Screen,
    button,
    compose,
    to_plain_text,
)
from handlers.voting.opening_preview.opening_plan import OpeningPlan
from handlers.voting.wording.motion_words import (
    as_links,
    format_numbered_title,
    format_vote_number,
    list_agenda_and_home_links,
)
from models.voting.queries.motion import VotingUnit
from models.voting.queries.preparing.opening import MotionToOpen, Opening

PER_PAGE = 8
VOTERS_PER_PAGE = 15
LABEL = 28
LONGEST_TITLE = 120


def ask_motions(state: Opening, plan: OpeningPlan, page: int, t: Translator) -> Screen:
    """Ask which motions are opened together; a press marks or unmarks one."""
    session_id = state.session_id
    current_page = select_page(state.drafts, page, PER_PAGE, "voting.choose", session_id)
    layout = Layout(
        t("Which motions do you want to open?"),
        context=t(
            "Chosen: %(count)s of %(all)s motions", count=len(plan.versions), all=len(state.drafts)
        ),
        entries=tuple(
            _describe_draft(state, plan, draft, current_page.number, t)
            for draft in current_page.rows
        ),
        footnote=t("The others stay as drafts. You can open them later, one by one or together."),
    )
    rows = (
        *current_page.turning,
        *as_links(
            button(t("All motions"), "voting.all", session_id, 1, current_page.number),
            button(t("Clear the selection"), "voting.all", session_id, 0, current_page.number),
        ),
        (button(t("➡️ Continue"), "voting.open", session_id, style="primary"),),
        list_agenda_and_home_links(session_id, t),
    )
    return compose(layout, rows, route=current_page.route, kept=plan.to_kept())


def _describe_draft(
    state: Opening, plan: OpeningPlan, draft: MotionToOpen, page: int, t: Translator
) -> Entry:
    is_chosen = draft.motion_id in plan.versions
    return Entry(
        format_numbered_title(draft, draft.title, draft.round, t, LONGEST_TITLE),
        status=Status(t("incomplete"), "bad") if draft.missing else None,
        to=pack("voting.pick", state.session_id, draft.motion_id, int(not is_chosen), page),
        short=f"{format_vote_number(draft)}. {to_plain_text(draft.title, LABEL)}",
        selected=is_chosen,
    )


def _make_voter_row(unit: VotingUnit, session_id: int, t: Translator, *, can_change: bool) -> Entry:
    row = Entry(unit.short_name, note=unit.person_name)
    if unit.person_id is None:
        row = replace(row, status=Status(t("nobody yet"), "bad"))
    elif unit.substitute:
        row = replace(row, note=t("%(name)s (substitute)", name=unit.person_name))
    if not can_change:
        return row
    action = t("Hand over the vote")
    to = pack("agenda.voter", session_id, unit.unit_id)
    return replace(row, to=to, action=action, short=Markup("{}: {}").format(action, row.label))


def render_voters(
    state: Opening, plan: OpeningPlan, page: int, t: Translator, changeable: Collection[int]
) -> Screen:
    """List who would vote for each unit now. The `changeable` units have somebody else who can."""
    current_page = select_page(
        state.units, page, VOTERS_PER_PAGE, "voting.voters", state.session_id
    )
    layout = Layout(
        t("Who votes for each unit"),
        entries=tuple(
            _make_voter_row(unit, state.session_id, t, can_change=unit.unit_id in changeable)
            for unit in current_page.rows
        ),
        footnote=t("This list is fixed when voting opens. Units without a voter stay on it."),
    )
    exits = list_ways_back(button(t("◀️ Back"), "voting.open", state.session_id), t)
    return compose(
        layout, (*current_page.turning, exits), route=current_page.route, kept=plan.to_kept()
    )
