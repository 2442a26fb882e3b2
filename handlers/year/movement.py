"""Movements: recorded and launched by the head, joined and reported by units, ended."""

from collections.abc import Mapping, Sequence
from dataclasses import replace
from functools import partial
from typing import Any

from handlers.forms import Field
from handlers.forms_view import offered, still_needed, with_faults
from handlers.screen import Screen
from handlers.turn import Turn
from handlers.year import movement_draft_view
from handlers.year import movement_view as view
from handlers.year.movement_form import MOVEMENT, MovementDraft
from models.people import access
from models.people.access import Right, may, units_of
from models.people.queries.members import others, unit_names
from models.scoring.queries.board import theme_of
from models.shared.refusals import UnknownButton
from models.shared.text import checked_reason, many_lines
from models.year.actions import movement as act
from models.year.queries.goal import untold_by
from models.year.queries.movement import (
    MovementState,
    UnitProgress,
    launched_before,
    movement_card,
    movement_for,
    movements,
    progress_of,
    proposed_to,
)
from models.year.refusals import MovementOver, NotAMember, NotRegistered
from models.year.rules.movement import as_plan, parse_percent

# -- movement -------------------------------------------------------------------------------------
# Movements: their list, the units that join and report, and their end.


def show_list(turn: Turn) -> Screen:
    """The cluster's movements."""
    cluster_id = turn.number(0)
    name = access.seat_in(turn.me, cluster_id).cluster_name
    rows = movements(turn.session, cluster_id)
    may_run = may(turn.me, cluster_id, Right.RUN)
    speaks = bool(units_of(turn.me, cluster_id))
    return view.listing(
        cluster_id,
        name,
        rows,
        turn.page_at(1),
        turn.today,
        turn.t,
        may_run=may_run,
        speaks=speaks,
    )


# -- a movement -------------------------------------------------------------------------------


def show(turn: Turn) -> Screen:
    """What it is about, and how far my units are."""
    return _show(turn, turn.number(0))


def _show(turn: Turn, movement_id: int) -> Screen:
    card = movement_card(turn.session, turn.me, movement_id, turn.today)
    found = card.movement
    untold = 0
    if found.takes_reports(turn.today):
        place = (found.cluster_id, found.year)
        untold = untold_by(turn.session, turn.me, *place, turn.now)
    return view.show(card, turn.today, turn.t, untold)


def _seen(turn: Turn) -> tuple[MovementState, tuple[UnitProgress, ...]]:
    """The movement with all its units, for those who may see them."""
    found = movement_for(turn.session, turn.me, turn.number(0))
    access.require(turn.me, found.cluster_id, Right.SEE_BOARD)
    return found, progress_of(turn.session, found, turn.today)


def board(turn: Turn) -> Screen:
    """How far each unit is."""
    found, units = _seen(turn)
    return view.board(found, units, turn.page_at(1), turn.today, turn.t)


def unit(turn: Turn) -> Screen:
    """What one unit set out to do, and has reported."""
    found, units = _seen(turn)
    return view.unit_card(found, _named(units, turn.number(1)), turn.t)


def _named(units: Sequence[UnitProgress], unit_id: int) -> UnitProgress:
    for each in units:
        if each.unit_id == unit_id:
            return each
    raise UnknownButton


# -- my unit ----------------------------------------------------------------------------------


def _mine(turn: Turn) -> tuple[MovementState, UnitProgress]:
    """The movement and the unit of mine that the arguments name."""
    found = movement_for(turn.session, turn.me, turn.number(0))
    if turn.number(1) not in units_of(turn.me, found.cluster_id):
        raise NotAMember
    units = progress_of(turn.session, found, turn.today)
    return found, _named(units, turn.number(1))


def _to_join(turn: Turn) -> tuple[MovementState, UnitProgress]:
    found, own = _mine(turn)
    if not found.runs(turn.today):
        raise MovementOver
    return found, own


def join(turn: Turn) -> Screen:
    """What does the unit set out to do?"""
    return view.join(*_to_join(turn), turn.t)


def pledged(turn: Turn) -> Screen:
    """A typed pledge; the next button registers the unit."""
    return view.confirm_join(*_to_join(turn), many_lines(turn.text), turn.t)


def joining(turn: Turn) -> Screen:
    """The confirmation again, with what was typed."""
    said = turn.kept_text("pledge")
    return view.confirm_join(*_to_join(turn), said, turn.t) if said else join(turn)


def register(turn: Turn) -> Screen:
    """Register the unit with the pledge on screen."""
    movement_id, unit_id = turn.number(0), turn.number(1)
    said = turn.kept_text("pledge")
    if not said:  # pressed twice: the first press has taken it
        return show(turn)
    act.register(turn.session, turn.me, movement_id, unit_id, said, turn.now)
    return _show(turn, movement_id).with_notice(turn.t("✅ The unit has registered."))


def _to_report(turn: Turn) -> tuple[MovementState, UnitProgress]:
    found, own = _mine(turn)
    if not found.takes_reports(turn.today):
        raise MovementOver
    if own.registered_at is None:
        raise NotRegistered
    return found, own


def report(turn: Turn) -> Screen:
    """How far is the unit?"""
    return view.ask_percent(*_to_report(turn), turn.today, turn.t)


def percent(turn: Turn) -> Screen:
    """A typed share, with or without words."""
    share, said = parse_percent(turn.text)
    if said:
        return _report(turn, share, said)
    return view.ask_words(*_to_report(turn), share, turn.t)


def say(turn: Turn) -> Screen:
    """A share that was pressed: what has been done?"""
    return view.ask_words(*_to_report(turn), turn.number(2), turn.t)


def said(turn: Turn) -> Screen:
    """The sentence that was typed."""
    return _report(turn, turn.number(2), turn.text)


def bare(turn: Turn) -> Screen:
    """The share without words."""
    return _report(turn, turn.number(2), "")


def _report(turn: Turn, share: int, words: str) -> Screen:
    movement_id, unit_id = turn.number(0), turn.number(1)
    act.report(turn.session, turn.me, movement_id, unit_id, share, words, turn.now)
    done = turn.t("✅ Progress recorded: %(percent)s%%.", percent=share)
    return _show(turn, movement_id).with_notice(done)


# -- ending it --------------------------------------------------------------------------------


def _to_end(turn: Turn) -> MovementState:
    found = movement_for(turn.session, turn.me, turn.number(0))
    access.require(turn.me, found.cluster_id, Right.RUN)
    if not found.runs(turn.today):
        raise MovementOver
    return found


def ask_end(turn: Turn) -> Screen:
    """Why is it ended?"""
    return view.ask_why(_to_end(turn), turn.today, turn.t)


def why(turn: Turn) -> Screen:
    """A typed reason; the next button ends it."""
    return _ending(turn, checked_reason(turn.text))


def ending(turn: Turn) -> Screen:
    """The confirmation again."""
    reason = turn.kept_text("why")
    return _ending(turn, reason) if reason else ask_end(turn)


def _ending(turn: Turn, reason: str) -> Screen:
    found = _to_end(turn)
    people = len(others(turn.session, turn.me, found.cluster_id, turn.today))
    return view.confirm_end(found, reason, people, turn.t)


def end(turn: Turn) -> Screen:
    """End it."""
    reason = turn.kept_text("why")
    act.end(turn.session, turn.me, turn.number(0), reason, turn.now)
    done = turn.t("⏹ The movement has been ended. Everybody is being told.")
    return _show(turn, turn.number(0)).with_notice(done)


# -- letters ----------------------------------------------------------------------------------


def _letter(turn: Turn, found: MovementState) -> Screen:
    own = units_of(turn.me, found.cluster_id)
    units = [each for each in progress_of(turn.session, found, turn.today) if each.unit_id in own]
    open_ = found.runs(turn.today)
    absent = tuple(each.unit_id for each in units if open_ and each.registered_at is None)
    joined = tuple(each.short_name for each in units if each.registered_at is not None)
    return view.launched(found, absent, joined, turn.today, turn.t)


def launched_letter(turn: Turn, params: Mapping[str, Any]) -> Screen | None:
    """A movement has been launched, unless it is over by now."""
    found = movement_for(turn.session, turn.me, params["movement"])
    return _letter(turn, found) if found.runs(turn.today) else None


def launched_again(
    turn: Turn, params: Mapping[str, Any], _tells: Sequence[tuple[str, str]]
) -> Screen:
    """The same once a unit of the reader's has registered."""
    return _letter(turn, movement_for(turn.session, turn.me, params["movement"]))


def ended_letter(turn: Turn, params: Mapping[str, Any]) -> Screen | None:
    """A movement has been ended."""
    found = movement_for(turn.session, turn.me, params["movement"])
    return view.ended(found, turn.today, turn.t)


# -- launching ------------------------------------------------------------------------------------
# The head fills in the form of a new movement, question by question, and launches it.


def _draft(turn: Turn) -> MovementDraft:
    """The draft on the card; a fresh one if there is none. Who runs no cluster may propose it."""
    cluster_id = turn.number(0)
    if not units_of(turn.me, cluster_id):
        access.require(turn.me, cluster_id, Right.RUN)
    found = movement_draft_view.read_draft(turn.kept, cluster_id)
    theme = theme_of(turn.session, cluster_id, turn.today.year)
    return found or MovementDraft(cluster_id, turn.draft_id, theme)


def new(turn: Turn) -> Screen:
    """The first question; with a draft on the card, the first that is open."""
    return _on(turn, _draft(turn))


def _on(turn: Turn, draft: MovementDraft) -> Screen:
    """The next question, or everything once none is open."""
    if field := MOVEMENT.missing(draft):
        return _ask(turn, draft, field)
    name = access.seat_in(turn.me, draft.cluster_id).cluster_name
    if not may(turn.me, draft.cluster_id, Right.RUN):
        return movement_draft_view.proposing(draft, name, turn.today, turn.t)
    people = len(others(turn.session, turn.me, draft.cluster_id, turn.today))
    return movement_draft_view.preview(draft, name, people, turn.today, turn.t)


def ask(turn: Turn) -> Screen:
    """One question again."""
    draft, field = _draft(turn), MOVEMENT.field(turn.word(1))
    if MOVEMENT.missing(draft) and not field.needed:
        return _on(turn, draft)
    return _ask(turn, draft, field)


def _ask(turn: Turn, draft: MovementDraft, field: Field[MovementDraft]) -> Screen:
    if turn.by_page:
        return movement_draft_view.fill_in(draft, field.name, turn.today, turn.t)
    return movement_draft_view.ask(draft, field, turn.today, turn.t)


def filled(turn: Turn) -> Screen:
    """What was filled in on a page, all at once."""
    before = _draft(turn)
    draft, wrong = MOVEMENT.filled(before, turn.filled, turn.now, empty=("theme",))
    if draft.starts != before.starts:
        draft = _with_theme(turn, draft)
    if not wrong:
        return still_needed(_on(turn, draft), MOVEMENT.missing(draft), turn.t)
    shown = movement_draft_view.fill_in(draft, next(iter(wrong)), turn.today, turn.t)
    return with_faults(shown, turn.filled, wrong, turn.t)


def answer(turn: Turn) -> Screen:
    """An answer that was typed, or a day that was pressed."""
    return _answered(turn, turn.word(1), turn.answer(2))


def reports(turn: Turn) -> Screen:
    """Each quarter, or once: more days than a button holds."""
    offers = offered(MOVEMENT.field("reports"), _draft(turn), turn.today, turn.t)
    return _answered(turn, "reports", offers[0 if turn.number(1) else -1].text)


def _answered(turn: Turn, name: str, text: str) -> Screen:
    draft = MOVEMENT.answered(_draft(turn), name, text, turn.now)
    return _on(turn, _with_theme(turn, draft) if name == "starts" else draft)


def _with_theme(turn: Turn, draft: MovementDraft) -> MovementDraft:
    """The theme of the year in which it starts, unless the head gave it one of its own."""
    theme_in = partial(theme_of, turn.session, draft.cluster_id)
    if draft.starts and draft.theme == theme_in(turn.today.year):
        return replace(draft, theme=theme_in(draft.starts.year))
    return draft


def launch(turn: Turn) -> Screen:
    """Launch the draft on the card; pressed again, the movement that it became."""
    cluster_id, stamp = turn.number(0), turn.word(1)
    access.require(turn.me, cluster_id, Right.RUN)
    movement_id = launched_before(turn.session, turn.me, stamp)
    if movement_id is None:
        draft = movement_draft_view.read_draft(turn.kept, cluster_id)
        if draft is None or draft.stamp != stamp or MOVEMENT.missing(draft):
            raise UnknownButton
        movement_id = act.launch(turn.session, turn.me, cluster_id, draft.plan(), turn.now)
    done = turn.t("✅ The movement has been launched. Everybody is being told.")
    return _show(turn, movement_id).with_notice(done)


def propose(turn: Turn) -> Screen:
    """Send the draft on the card to the head."""
    cluster_id, stamp = turn.number(0), turn.word(1)
    draft = movement_draft_view.read_draft(turn.kept, cluster_id)
    if draft is not None and draft.stamp == stamp and not MOVEMENT.missing(draft):
        act.propose(turn.session, turn.me, cluster_id, draft.plan(), turn.now)
    done = turn.t("📤 The head of the cluster is being asked to launch it.")
    return show_list(replace(turn, args=turn.args[:1])).with_notice(done)


def proposed(turn: Turn) -> Screen:
    """A unit's draft as my own, to be launched as it is or changed; or what it has become."""
    cluster_id, by, stamp = turn.number(0), turn.number(1), turn.word(2)
    access.require(turn.me, cluster_id, Right.RUN)
    mine = f"{by}-{stamp}"
    if movement_id := launched_before(turn.session, turn.me, mine):
        return _show(turn, movement_id)
    plan = proposed_to(turn.session, turn.me, by, stamp)
    if plan is None:
        raise UnknownButton
    draft = MovementDraft(cluster_id, mine, plan.theme, plan.name, plan.goal)
    if plan.starts_on < turn.today:  # it has waited too long: its days are asked anew
        return _on(turn, draft)
    return _on(
        turn,
        replace(
            draft,
            starts=plan.starts_on,
            ends=plan.ends_on,
            register=plan.register_by,
            reports=plan.report_on,
        ),
    )


def proposed_letter(turn: Turn, params: Mapping[str, Any]) -> Screen | None:
    """A unit asks the head to launch a movement."""
    cluster_id, by, plan = params["cluster"], params["by"], as_plan(params["plan"])
    if not may(turn.me, cluster_id, Right.RUN):
        return None
    name = access.seat_in(turn.me, cluster_id).cluster_name
    unit, _ = unit_names(turn.session, [params["unit"]], turn.today)[params["unit"]]
    return movement_draft_view.proposed(cluster_id, by, plan, unit, name, turn.t)


ROUTES = {
    "movement.list": show_list,
    "movement.show": show,
    "movement.board": board,
    "movement.unit": unit,
    "movement.join": join,
    "movement.joining": joining,
    "movement.report": report,
    "movement.say": say,
    "movement.end": ask_end,
    "movement.ending": ending,
    "movement.new": new,
    "movement.ask": ask,
    "movement.preview": new,
    "movement.proposed": proposed,
}


ACTS = {
    "movement.register": register,
    "movement.bare": bare,
    "movement.ended": end,
    "movement.day": answer,
    "movement.reports": reports,
    "movement.launch": launch,
    "movement.propose": propose,
}


ANSWERS = {
    "movement.pledged": pledged,
    "movement.percent": percent,
    "movement.said": said,
    "movement.why": why,
    "movement.typed": answer,
}


FORMS = {
    "movement.filled": filled,
}


LETTERS = {
    "movement": launched_letter,
    "movement-ended": ended_letter,
    "movement-proposed": proposed_letter,
}


FOLLOW_UPS = {
    "movement": launched_again,
}


DAYTIME_LETTERS = {
    "movement": True,
    "movement-ended": True,
    "movement-proposed": True,
}
