"""Registration for the year: typed for a unit, confirmed by its leader, followed by the head."""

from collections.abc import Mapping, Sequence
from dataclasses import replace
from functools import partial
from typing import Any

from handlers.documents.file_names import build_file_name
from handlers.documents.paper.letterhead import load_letterhead
from handlers.documents.stored_editions import in_cluster_language
from handlers.pledges import registration_draft_view as draft_view
from handlers.pledges import registration_view as view
from handlers.pledges.registration_draft_view import RegistrationDraft
from handlers.pledges.registration_paper import render_registration_file
from handlers.toolkit import on
from handlers.toolkit.arguments import PageNumber
from handlers.toolkit.field_kinds import OwnDraft
from handlers.toolkit.formatting import describe_reminded
from handlers.toolkit.i18n import load_cluster_translator
from handlers.toolkit.screen import File, Screen
from handlers.toolkit.turn import Turn
from models.criteria.queries import find_current, get_cached_table
from models.honours.rules.honours import strip_honour_prefix
from models.people import access
from models.people.access import Right, holds_right, list_own_unit_ids
from models.people.refusals import NotForYou
from models.people.tables import Cluster
from models.pledges.actions import registration as act
from models.pledges.queries.agreement import find_current_agreement_id, load_agreement
from models.pledges.queries.registration import (
    Registered,
    RegistrationState,
    UnitRegistration,
    find_registration_by_draft_key,
    has_leader,
    load_registrations,
    locate_registration,
)
from models.pledges.rules.agreement import AgreementItem
from models.pledges.rules.registration import WHY_AT_MOST, append_titles, read_targets, read_titles
from models.reminders.actions.schedules import remind_now
from models.reminders.queries import load_snapshots
from models.reminders.rules.plan import hash_duty_subject
from models.shared.refusals import UnknownButton
from models.shared.text import require_reason
from models.year.refusals import NotAMember
from models.year.rules.steps import YearStep


def _load_registrations(turn: Turn, cluster_id: int, year: int | None) -> RegistrationState:
    """Load a year's registrations, by default this year's; refuse years that are not adjacent."""
    year = turn.get_current_year(cluster_id) if year is None else year
    if abs(year - turn.get_current_year(cluster_id)) > 1:
        raise UnknownButton
    return load_registrations(turn.session, turn.me, cluster_id, year, turn.now)


@on.show("registration.year", has_papers=True)
def open_registrations(turn: Turn, cluster_id: int, year: int | None = None) -> Screen:
    """Show the registration of the person's unit; without a unit, list those of all units."""
    state = _load_registrations(turn, cluster_id, year)
    my_units = list_own_unit_ids(turn.me, cluster_id)
    unit_id = turn.seat.unit_id if turn.seat.unit_id in my_units else min(my_units, default=None)
    return (
        _render_unit(turn, state, unit_id)
        if unit_id
        else list_unit_registrations(turn, cluster_id, year)
    )


@on.show("registration.show", has_papers=True)
def show_registration(
    turn: Turn, cluster_id: int, year: int, unit_id: int, page: PageNumber = 0
) -> Screen:
    """Show one unit's registration."""
    return _render_unit(turn, _load_registrations(turn, cluster_id, year), unit_id, page)


def _render_unit(turn: Turn, state: RegistrationState, unit_id: int, page: int = 0) -> Screen:
    unit = _get_readable_unit(turn, state, unit_id)
    my_units = list_own_unit_ids(turn.me, state.cluster_id)
    reader = view.RegistrationReader(
        speaks=unit_id in my_units,
        confirms=act.may_confirm(turn.me, state.cluster_id, unit_id),
        copies=act.may_type(turn.me, state.cluster_id, unit),
        sees_all=holds_right(turn.me, state.cluster_id, Right.SEE_BOARD),
        units=tuple(sorted(my_units)),
    )
    return view.render_registration(state, unit, page, reader, turn.now, turn.t)


def _get_readable_unit(turn: Turn, state: RegistrationState, unit_id: int) -> UnitRegistration:
    """Return a unit's registration. All but its own people and office holders get NotForYou."""
    is_own = unit_id in list_own_unit_ids(turn.me, state.cluster_id)
    if not is_own and not holds_right(turn.me, state.cluster_id, Right.SEE_BOARD):
        raise NotForYou
    return state.get_unit(unit_id)


@on.show("registration.changes")
def show_registration_changes(
    turn: Turn, cluster_id: int, year: int, unit_id: int, page: PageNumber = 0
) -> Screen:
    """Show what a unit has changed in its registration, and why."""
    state = _load_registrations(turn, cluster_id, year)
    return view.render_changes(state, _get_readable_unit(turn, state, unit_id), page, turn.t)


@on.act("registration.confirm")
def record_registration_approval(turn: Turn, registration_id: int) -> Screen:
    """Record that the unit's leader confirms the typed registration."""
    act.confirm_registration(turn.session, turn.me, registration_id, turn.now)
    return _show_outcome(turn, registration_id)


def _show_outcome(turn: Turn, registration_id: int) -> Screen:
    """Show the unit's registration, and say whether it is confirmed or waits for the leader."""
    cluster_id, year, unit_id = locate_registration(turn.session, turn.me, registration_id)
    state = load_registrations(turn.session, turn.me, cluster_id, year, turn.now)
    notice = turn.t("✅ The registration is confirmed.")
    if state.get_unit(unit_id).waiting:
        notice = (
            turn.t("📤 The unit's leader is being asked to confirm it.")
            if has_leader(turn.session, cluster_id, unit_id, turn.today)
            else turn.t(
                "⚠️ Saved. The unit's leader has not joined yet: please ask the head of the cluster "
                "for their invitation, so that they can confirm it."
            )
        )
    return _render_unit(turn, state, unit_id).with_notice(notice)


# -- the draft ------------------------------------------------------------------------------------


def _load_draft(
    turn: Turn, cluster_id: int, year: int, unit_id: int
) -> tuple[RegistrationDraft, UnitRegistration]:
    """Return the unsent draft, or a new one with what the unit has registered, and the unit."""
    unit = _load_registrations(turn, cluster_id, year).get_unit(unit_id)
    if not act.may_type(turn.me, cluster_id, unit):
        raise NotAMember
    if draft := draft_view.read_draft(turn.kept, (cluster_id, year, unit_id)):
        return draft, unit
    titles, targets = unit.last.said if unit.last else ((), ())
    expected_version = unit.last.registration_id if unit.last else 0
    draft = RegistrationDraft(
        cluster_id=cluster_id,
        year=year,
        unit_id=unit_id,
        draft_id=turn.draft_id,
        titles=titles,
        targets=targets,
        expected_version=expected_version,
    )
    return draft, unit


@on.show("registration.titles")
def ask_intended_honours(
    turn: Turn, cluster_id: int, year: int, unit_id: int, page: PageNumber = 0
) -> Screen:
    """Ask which titles the unit aims at."""
    return _render_titles(turn, *_load_draft(turn, cluster_id, year, unit_id), page)


def _render_titles(
    turn: Turn, draft: RegistrationDraft, unit: UnitRegistration, page: int = 0
) -> Screen:
    can_copy = not (draft.titles or draft.targets) and _load_last_year(turn, draft) is not None
    offered = _list_offered_titles(turn, draft)
    return draft_view.ask_intended_honours(
        draft, offered, unit.name, page, turn.t, last_year=can_copy
    )


def _load_last_year(turn: Turn, draft: RegistrationDraft) -> Registered | None:
    """Load the unit's confirmed registration of the year before, if there is one."""
    state = load_registrations(turn.session, turn.me, draft.cluster_id, draft.year - 1, turn.now)
    return state.get_unit(draft.unit_id).confirmed


@on.act("registration.again")
def copy_last_year(turn: Turn, cluster_id: int, year: int, unit_id: int) -> Screen:
    """Put last year's titles and targets into the draft, and show the targets for review."""
    draft, unit = _load_draft(turn, cluster_id, year, unit_id)
    last = _load_last_year(turn, draft)
    if last is None:
        raise UnknownButton
    return _render_targets(turn, replace(draft, titles=last.titles, targets=last.targets), unit)


def _list_offered_titles(turn: Turn, draft: RegistrationDraft) -> Sequence[str]:
    """List the usual titles, the honours of the criteria table, and those that were typed."""
    cluster = turn.session.get_one(Cluster, draft.cluster_id)
    t = load_cluster_translator(cluster)
    years = (draft.year, draft.year - 1)
    tables = (find_current(turn.session, draft.cluster_id, year) for year in years)
    row = next((table for table in tables if table is not None), None)
    honours = get_cached_table(turn.session, row.id, row.content_hash).table.honours if row else ()
    awards = [strip_honour_prefix(t.pick(honour.vi, honour.en)) for honour in honours] or [
        str(t("Government's Emulation Flag")),
        str(t("Provincial or ministerial Emulation Flag")),
        str(t("Certificate of Merit")),
    ]
    usual = [str(t("Advanced Labour Collective")), str(t("Excellent Labour Collective"))]
    return tuple(dict.fromkeys([*usual, *awards, *draft.titles]))


@on.act("registration.title", light=True)
def set_title_chosen(
    turn: Turn,
    cluster_id: int,
    year: int,
    unit_id: int,
    title_hash: str,
    chosen: bool,
    page: PageNumber = 0,
) -> Screen:
    """Add an offered title to the draft, or remove it."""
    draft, unit = _load_draft(turn, cluster_id, year, unit_id)
    offered = _list_offered_titles(turn, draft)
    name = next((title for title in offered if draft_view.hash_title(title) == title_hash), None)
    if name is None:
        raise UnknownButton
    if chosen:
        titles = append_titles(draft.titles, name)
    else:
        titles = tuple(title for title in draft.titles if title != name)
    return _render_titles(turn, replace(draft, titles=titles), unit, page)


@on.text("registration.titled", kind=OwnDraft())
def add_typed_titles(turn: Turn, cluster_id: int, year: int, unit_id: int) -> Screen:
    """Add the typed titles to the draft, and show the page that lists the last of them."""
    draft, unit = _load_draft(turn, cluster_id, year, unit_id)
    typed = read_titles(turn.text, _list_offered_titles(turn, draft))
    draft = replace(draft, titles=append_titles(draft.titles, "\n".join(typed)))
    position = _list_offered_titles(turn, draft).index(draft.titles[-1])
    return _render_titles(turn, draft, unit, position // draft_view.TITLES_PER_PAGE)


@on.show("registration.targets")
def ask_targets(
    turn: Turn, cluster_id: int, year: int, unit_id: int, page: PageNumber = 0
) -> Screen:
    """List the draft's targets, and ask for more."""
    return _render_targets(turn, *_load_draft(turn, cluster_id, year, unit_id), page)


def _render_targets(
    turn: Turn, draft: RegistrationDraft, unit: UnitRegistration, page: int = 0
) -> Screen:
    common = 0
    if agreement_id := find_current_agreement_id(turn.session, draft.cluster_id, draft.year):
        agreement = load_agreement(turn.session, turn.me, agreement_id, turn.today)
        common = sum(bool(content.plan) for content in agreement.contents)
    return draft_view.ask_targets(draft, unit.name, common, page, turn.t)


@on.text("registration.typed", kind=OwnDraft(is_content=True))
def add_typed_targets(turn: Turn, cluster_id: int, year: int, unit_id: int) -> Screen:
    """Add the typed targets to the draft, and show the last page, where they are listed."""
    draft, unit = _load_draft(turn, cluster_id, year, unit_id)
    targets = (*draft.targets, *read_targets(turn.text, len(draft.targets)))
    return _render_targets(turn, replace(draft, targets=targets), unit, len(targets))


@on.show("registration.target")
def edit_target(turn: Turn, cluster_id: int, year: int, unit_id: int, number: int) -> Screen:
    """Ask for the new wording of one target."""
    draft, _ = _load_draft(turn, cluster_id, year, unit_id)
    _check_number(draft, number)
    return draft_view.ask_target(draft, number, turn.t)


def _check_number(draft: RegistrationDraft, number: int) -> None:
    if not 1 <= number <= len(draft.targets):
        raise UnknownButton


@on.text("registration.changed", kind=OwnDraft(is_content=True))
def save_target(turn: Turn, cluster_id: int, year: int, unit_id: int, number: int) -> Screen:
    """Replace one target with those that were typed, one a line."""
    draft, unit = _load_draft(turn, cluster_id, year, unit_id)
    _check_number(draft, number)
    replacements = read_targets(turn.text, len(draft.targets) - 1)
    return _replace_target(turn, draft, unit, number, replacements)


@on.act("registration.drop")
def remove_target(turn: Turn, cluster_id: int, year: int, unit_id: int, number: int) -> Screen:
    """Remove one target from the draft."""
    draft, unit = _load_draft(turn, cluster_id, year, unit_id)
    _check_number(draft, number)
    return _replace_target(turn, draft, unit, number, ())


def _replace_target(
    turn: Turn,
    draft: RegistrationDraft,
    unit: UnitRegistration,
    number: int,
    replacements: Sequence[AgreementItem],
) -> Screen:
    targets = (*draft.targets[: number - 1], *replacements, *draft.targets[number:])
    page = (number - 1) // view.TARGETS_PER_PAGE
    return _render_targets(turn, replace(draft, targets=targets), unit, page)


@on.show("registration.sending")
def preview_registration(turn: Turn, cluster_id: int, year: int, unit_id: int) -> Screen:
    """Show the whole draft for confirmation."""
    return _show_next_step(turn, *_load_draft(turn, cluster_id, year, unit_id))


def _show_next_step(turn: Turn, draft: RegistrationDraft, unit: UnitRegistration) -> Screen:
    """Ask for titles if the draft is empty, or for the reason of a late change; else preview."""
    if not (draft.titles or draft.targets):
        return _render_titles(turn, draft, unit)
    if act.needs_reason(turn.me, draft.cluster_id, unit, turn.now) and not draft.why:
        return draft_view.ask_change_reason(draft, turn.t)
    confirms = act.counts_at_once(turn.me, draft.cluster_id, unit)
    other = unit.last if unit.last and unit.last.registration_id != draft.expected_version else None
    if other is not None:  # it is on screen now, and may be replaced
        draft = replace(draft, expected_version=other.registration_id)
    return draft_view.confirm_sending(draft, unit, turn.t, confirms=confirms, other=other)


@on.show("registration.why")
def ask_change_reason(turn: Turn, cluster_id: int, year: int, unit_id: int) -> Screen:
    """Ask why the registration changes after the deadline."""
    draft, _ = _load_draft(turn, cluster_id, year, unit_id)
    return draft_view.ask_change_reason(draft, turn.t)


@on.text("registration.reason", kind=OwnDraft())
def save_change_reason(turn: Turn, cluster_id: int, year: int, unit_id: int) -> Screen:
    """Put the typed reason into the draft, and show it all for confirmation."""
    draft, unit = _load_draft(turn, cluster_id, year, unit_id)
    return _show_next_step(turn, replace(draft, why=require_reason(turn.text, WHY_AT_MOST)), unit)


@on.act("registration.put")
def submit_registration(
    turn: Turn, cluster_id: int, year: int, unit_id: int, draft_id: str
) -> Screen:
    """Hand in the draft. A second press shows the registration that it became."""
    registration_id = find_registration_by_draft_key(
        turn.session, f"{turn.me.person_id}:{draft_id}"
    )
    if registration_id is None:
        draft = draft_view.read_draft(turn.kept, (cluster_id, year, unit_id))
        if draft is None or draft.draft_id != draft_id:
            raise UnknownButton
        registration_id = act.register_unit(
            turn.session,
            turn.me,
            *draft.at,
            draft_id,
            draft.titles,
            draft.targets,
            turn.now,
            why=draft.why,
            expected_version=draft.expected_version,
        )
    return _show_outcome(turn, registration_id)


# -- office holders -------------------------------------------------------------------------------


def _load_board(turn: Turn, cluster_id: int, year: int | None) -> RegistrationState:
    access.require_right(turn.me, cluster_id, Right.SEE_BOARD)
    return _load_registrations(turn, cluster_id, year)


@on.show("registration.units", overview=True, has_papers=True)
def list_unit_registrations(
    turn: Turn, cluster_id: int, year: int | None = None, page: PageNumber = 0
) -> Screen:
    """List which units have registered, and which are missing."""
    state = _load_board(turn, cluster_id, year)
    reminds = _can_remind(turn, state)
    is_head = holds_right(turn.me, cluster_id, Right.RUN)
    screen = view.render_unit_registrations(
        state, page, turn.now, turn.t, reminds=reminds, runs=is_head
    )
    return (
        screen.with_page(table=view.build_registration_table(state, turn.t))
        if turn.by_page
        else screen
    )


def _name_duty(state: RegistrationState) -> str:
    """Return the subject of the duty to register, which is the calendar's step."""
    return f"step:{state.year}:{YearStep.REGISTRATION.value}"


def _can_remind(turn: Turn, state: RegistrationState) -> bool:
    if not state.missing or not holds_right(turn.me, state.cluster_id, Right.RUN):
        return False
    book = load_snapshots(turn.session, [state.cluster_id], turn.now)[state.cluster_id]
    return any(duty.thing == _name_duty(state) for duty in book.duties)


@on.act("registration.remind")
def remind_unregistered(turn: Turn, cluster_id: int, year: int | None = None) -> Screen:
    """Remind everybody who has not registered, at most once a day."""
    mark = hash_duty_subject(_name_duty(_load_board(turn, cluster_id, year)))
    sent = remind_now(turn.session, turn.me, cluster_id, mark, turn.now)
    return list_unit_registrations(turn, cluster_id, year).with_notice(
        describe_reminded(sent, turn.t)
    )


@on.show("registration.missing")
def ask_paper_unit(
    turn: Turn, cluster_id: int, year: int | None = None, page: PageNumber = 0
) -> Screen:
    """Ask the head which of the missing units has registered on paper."""
    state = _load_board(turn, cluster_id, year)
    access.require_right(turn.me, cluster_id, Right.RUN)
    return view.ask_paper_unit(state, page, turn.t)


@on.show("registration.on")
def ask_signed_page(turn: Turn, cluster_id: int, year: int, unit_id: int) -> Screen:
    """Ask the head for the signed page on which a unit has registered."""
    state = _load_board(turn, cluster_id, year)
    access.require_right(turn.me, cluster_id, Right.RUN)
    return view.ask_signed_page(state, state.get_unit(unit_id), turn.t)


@on.file("registration.take")
def save_signed_page(turn: Turn, cluster_id: int, year: int, unit_id: int) -> Screen:
    """Record the uploaded page as the unit's registration; its contents can be typed next."""
    upload = turn.require_upload()
    key = (cluster_id, year, unit_id)
    act.record_paper_registration(turn.session, turn.me, key, upload.sha256, upload.name, turn.now)
    notice = turn.t("✅ The registration on paper has been noted.")
    return show_registration(turn, cluster_id, year, unit_id).with_notice(notice)


@on.show("registration.page", needs="file")
def send_signed_page(turn: Turn, cluster_id: int, year: int, unit_id: int) -> Screen:
    """Send the signed page of a unit's registration, if it has one."""
    state = _load_registrations(turn, cluster_id, year)
    last = _get_readable_unit(turn, state, unit_id).last
    screen = _render_unit(turn, state, unit_id)
    if last is None or not last.sha256:
        return screen
    return screen.with_files(File(last.file_name, stored=last.sha256))


@on.show("registration.paper", needs="file")
def export_registrations(turn: Turn, cluster_id: int, year: int, file_format: str) -> Screen:
    """Send the summary of all registrations as a Word or PDF paper."""
    state = _load_board(turn, cluster_id, year)
    suffix = "docx" if file_format == "docx" else "pdf"
    head = load_letterhead(turn.session, cluster_id, turn.today, year=year)
    name = build_file_name("tong-hop-dang-ky-thi-dua", state.cluster_name, str(year), suffix)
    paper_t = in_cluster_language(turn, cluster_id).t
    make = partial(render_registration_file, state, head, suffix, paper_t, turn.now)
    return list_unit_registrations(turn, cluster_id, year).with_files(File(name, make))


# -- letters --------------------------------------------------------------------------------------


@on.letter("registration", daytime=True, calls=True)
def write_confirmation_letter(turn: Turn, params: Mapping[str, Any]) -> Screen | None:
    """Ask the leader to confirm a registration, unless it is confirmed or replaced by now."""
    registration_id = params["registration"]
    cluster_id, year, unit_id = locate_registration(turn.session, turn.me, registration_id)
    state = load_registrations(turn.session, turn.me, cluster_id, year, turn.now)
    unit = state.get_unit(unit_id)
    waiting = unit.waiting
    if waiting is None or waiting.registration_id != registration_id:
        return None
    return view.render_confirmation_letter(state, unit, waiting, turn.t)
