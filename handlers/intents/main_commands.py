"""The commands for the main jobs. Each only shows a screen, and none asks the classifier."""

from dataclasses import replace

from handlers.home.home import show_home
from handlers.intents.answering.stage_answers import describe_opening, describe_stage
from handlers.intents.commands import confirmation
from handlers.intents.commands.command import Command, Verb
from handlers.intents.facts import Facts
from handlers.intents.replies import render_route
from handlers.intents.reply_view import render_reply
from handlers.scoring.sheets.loading import load_sheet
from handlers.scoring.sheets.submitting.submission_view import name_sheet
from handlers.toolkit import advertised, on
from handlers.toolkit.formatting import format_deadline
from handlers.toolkit.route import pack
from handlers.toolkit.screen import Screen, button, join_lines
from handlers.toolkit.turn import Turn
from models.reminders.queries import load_own_duties
from models.shared.duties import DutyKind


@on.slash_command(*advertised.SCORE.names)
def open_own_sheet(turn: Turn) -> Screen:
    """Serve `/tucham` and CHẤM: the first unfinished part, or the check if none is left."""
    return _show_own_sheet(turn, "sheet.next")


@on.slash_command(*advertised.SUBMIT.names)
def check_own_sheet(turn: Turn) -> Screen:
    """Serve `/nop` and NỘP: read the sheet back before it is submitted, or show its receipt."""
    return _show_own_sheet(turn, "sheet.check")


def _show_own_sheet(turn: Turn, route: str) -> Screen:
    """Show the unit's sheet. Between two periods, whoever may open the next is offered that."""
    if not (_is_in_cluster(turn) or _is_former_member(turn)):
        return show_home(turn)
    facts = Facts(turn)
    sheet_id = _choose_sheet(facts)
    is_between_periods = facts.latest is None or (facts.fixed and sheet_id == facts.sheet)
    opening = facts.find_target("open_period") if is_between_periods else None
    if sheet_id and not opening:
        return _name_sheet_above_item(turn, render_route(turn, pack(route, sheet_id)), sheet_id)

    ways = [facts.make_button(opening)] if opening else []
    if sheet_id:
        ways.append(button(turn.t("Our sheet"), "sheet.show", sheet_id))
    sentence = join_lines(turn.t("You have no sheet to fill in."), describe_stage(facts))
    return render_reply(sentence, ways, turn.t, route="ask.offer")


def _name_sheet_above_item(turn: Turn, screen: Screen, sheet_id: int) -> Screen:
    """Say which sheet a command has opened, where it begins with a single item's question."""
    if turn.by_zalo or screen.layout is None or screen.layout.kind != "question":
        return screen
    status = load_sheet(turn, sheet_id).status
    due = format_deadline(status.due_at, turn.now, turn.t)
    return screen.with_notice(join_lines(name_sheet(status, turn.t), due))


def _choose_sheet(facts: Facts) -> int | None:
    """Return the unit's latest sheet; once that is closed, another one that the unit still owes."""
    if facts.status and facts.status.editable:
        return facts.sheet
    me = facts.turn.me
    units = {facts.unit, *(seat.unit_id for seat in me.former)}
    for duty in load_own_duties(facts.session, me, facts.turn.now):
        if duty.kind is DutyKind.SHEET and duty.unit_id in units:
            return int(duty.ref)
    return facts.sheet


@on.slash_command(*advertised.RESULTS.names)
def show_latest_results(turn: Turn) -> Screen:
    """Serve `/ketqua`: the latest count, or the ranking if there was no vote."""
    if not (_is_in_cluster(turn) or _is_former_member(turn)):
        return show_home(turn)
    facts = Facts(turn)
    target = facts.find_target("vote_results") or facts.find_target("ranking")
    return render_route(turn, facts.make_button(target).to) if target else show_home(turn)


@on.slash_command(*advertised.DEADLINE.names)
def tell_deadline(turn: Turn) -> Screen:
    """Serve `/hannop`: say when the self-assessments are due."""
    if not _is_in_cluster(turn):
        return show_home(turn)
    return render_route(turn, pack("ask.answer", "deadline"))


@on.slash_command(*advertised.OPEN.names)
def offer_opening(turn: Turn) -> Screen:
    """Serve `/modot`: ask which period to open, or say that one is open, or who opens it."""
    if not _is_in_cluster(turn):
        return show_home(turn)
    facts = Facts(turn)
    if facts.look_up("open_scoring") and not facts.look_up("scoring"):
        return render_route(turn, pack("period.new", facts.cluster))
    return tell_if_open(turn)


@on.slash_command(*advertised.STATUS.names)
def show_progress(turn: Turn) -> Screen:
    """Serve `/tiendo`: the latest period's progress board."""
    if not _is_in_cluster(turn):
        return show_home(turn)
    period_id = Facts(turn).period
    return render_route(turn, pack("board.show", period_id)) if period_id else tell_if_open(turn)


@on.show("ask.opened")
def tell_if_open(turn: Turn, period_key: str = "") -> Screen:
    """Say whether the named or latest period is open, and lead to what the reader can do."""
    t = turn.t
    cluster_id = turn.seat.cluster_id
    facts = Facts(turn)
    facts.focus((), period_key)

    ways = []
    if facts.sheet:
        ways.append(button(t("Our sheet"), "sheet.show", facts.sheet))
    if facts.period:
        ways.append(button(t("📊 Progress board"), "board.show", facts.period))
    if facts.look_up("open_scoring"):
        label = t("Open another period") if facts.period else t("Open a self-scoring period")
        ways.append(button(label, "period.new", cluster_id))
    route = pack("ask.opened", period_key) if period_key else "ask.opened"
    return render_reply(describe_opening(facts), ways, t, route=route)


@on.slash_command(*advertised.REMIND.names)
def propose_reminding(turn: Turn) -> Screen:
    """Serve `/nhacviec`: an office is asked whether to remind the units; others see what is due."""
    if not _is_in_cluster(turn):
        return show_home(turn)
    facts = Facts(turn)
    if not facts.look_up("remind"):
        return render_route(turn, "reminders.mine")

    command = Command(Verb.REMIND, facts.cluster, stamp=turn.draft_id, intent="remind")
    if any(vote.waiting for vote in facts.votes):
        command = replace(command, verb=Verb.REMIND_VOTERS, intent="remind_voters")
    elif facts.running and facts.owing:
        command = replace(command, units=tuple(facts.owing))
    else:
        return render_route(turn, pack("reminders.plan", facts.cluster))
    return confirmation.render_command(facts, command)


@on.slash_command(*advertised.REMINDERS.names)
def show_reminders(turn: Turn) -> Screen:
    """Serve `/lichnhac`: show all that the reader will be sent, or has ordered."""
    if not _is_in_cluster(turn):
        return show_home(turn)
    return render_route(turn, pack("reminders.plan", turn.seat.cluster_id))


def _is_former_member(turn: Turn) -> bool:
    return bool(turn.person and turn.person.body and turn.person.body.places)


def _is_in_cluster(turn: Turn) -> bool:
    """Say whether the writer has a seat at hand. Home asks a stranger to join."""
    return bool(turn.person and turn.person.seat and not turn.person.body)
