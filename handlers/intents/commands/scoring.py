"""Commands about sheets: more time, reminding, returning, objecting."""

from contextlib import suppress
from dataclasses import replace
from datetime import datetime, timedelta
from enum import Enum, auto

from markupsafe import Markup

from handlers.intents.commands.command import (
    Command,
    CommandKind,
    CommandProposal,
    CommandSlot,
    format_when,
    name_units,
)
from handlers.intents.facts import Facts
from handlers.people.reminder_receipt import mention_quiet_hours, mention_unreached
from handlers.scoring.schedule import cap_deadlines_to_schedule, warn_of_date
from handlers.toolkit.formatting import bold, name_with_number, office_name, period_name, quote
from handlers.toolkit.screen import Button, button, join_lines
from models.meetings.actions.review_deadlines import move_review_deadline
from models.people.access import Right, holds_right
from models.people.tables import Office
from models.scoring import access
from models.scoring.actions import deadline_extension, period
from models.scoring.queries.progress_board import UnitRow, find_sheet_id
from models.scoring.refusals import NoMoreTime
from models.scoring.tables import Period
from models.shared.dates import compute_day_end, get_local_date
from models.shared.grammar.leftovers import refuse_leftovers
from models.shared.refusals import RemindedToday, StaleCard
from models.voting.actions.conferences.scoring_session import propose_change
from models.year.rules.review_deadlines import Milestone

DAYS_TO_CORRECT = 3


class _OfPeriod(CommandKind):
    """A command about the latest period, which must still be the latest when it is run."""

    may_name_leavers = True

    def complete(self, facts: Facts, command: Command) -> Command:
        return replace(command, subject=command.subject or _get_period(facts, command).id)


def _get_period(facts: Facts, command: Command) -> Period:
    if facts.latest is None or command.subject not in (0, facts.latest.id):
        raise StaleCard
    return facts.latest


def _name_period(facts: Facts, command: Command) -> Markup:
    latest = _get_period(facts, command)
    return period_name(latest.code, latest.year, facts.turn.t)


def _list_rows(facts: Facts, command: Command) -> list[UnitRow]:
    return [row for row in facts.rows if row.unit_id in command.units]


def _list_sheets(facts: Facts, command: Command) -> list[int]:
    _get_period(facts, command)
    return [row.sheet_id for row in _list_rows(facts, command)]


class _Exclusion(Enum):
    """Why a command cannot be about a unit."""

    NO_SHEET = auto()
    SUBMITTED = auto()
    REMINDED_TODAY = auto()
    NOT_JOINED = auto()
    NOT_SUBMITTED = auto()


def _keep_units(facts: Facts, command: Command, possible: list[int]) -> Command:
    """Drop the units that the command cannot be about, and give each reason once."""
    dropped: dict[_Exclusion, list[int]] = {}
    for unit_id in command.units:
        if unit_id not in possible:
            dropped.setdefault(_find_exclusion(facts, unit_id), []).append(unit_id)
    for reason, unit_ids in dropped.items():
        command = command.with_remark(_explain_exclusion(facts, reason, tuple(unit_ids)))
    return replace(command, units=tuple(unit for unit in command.units if unit in possible))


def _find_exclusion(facts: Facts, unit_id: int) -> _Exclusion:
    row = next((row for row in facts.rows if row.unit_id == unit_id), None)
    if row is None:
        return _Exclusion.NO_SHEET
    if unit_id not in facts.owing:
        return _Exclusion.SUBMITTED
    if row.reminded_today:
        return _Exclusion.REMINDED_TODAY
    if facts.board and row in facts.board.unheard:
        return _Exclusion.NOT_JOINED
    return _Exclusion.NOT_SUBMITTED


def _explain_exclusion(facts: Facts, reason: _Exclusion, unit_ids: tuple[int, ...]) -> Markup:
    t = facts.turn.t
    count = len(unit_ids)
    names = name_units(facts, unit_ids)
    sentences = {
        _Exclusion.NO_SHEET: t.n(
            "%(unit)s has no sheet in this period.",
            "%(unit)s have no sheets in this period.",
            count,
            unit=names,
        ),
        _Exclusion.SUBMITTED: t.n(
            "%(units)s <b>has submitted</b>.",
            "%(units)s <b>have submitted</b>.",
            count,
            units=names,
        ),
        _Exclusion.REMINDED_TODAY: t.n(
            "%(unit)s has not submitted, and was reminded today.",
            "%(unit)s have not submitted, and were reminded today.",
            count,
            unit=names,
        ),
        _Exclusion.NOT_JOINED: t.n(
            "%(unit)s has not submitted, and nobody from there has joined.",
            "%(unit)s have not submitted, and nobody from there has joined.",
            count,
            unit=names,
        ),
        _Exclusion.NOT_SUBMITTED: t.n(
            "%(units)s <b>has not submitted</b>.",
            "%(units)s <b>have not submitted</b>.",
            count,
            units=names,
        ),
    }
    return sentences[reason]


def _count_days(command: Command, start: datetime) -> Command:
    """Turn a number of days into the end of the day that many days after `start`."""
    if not command.days:
        return command
    due_at = compute_day_end(get_local_date(start) + timedelta(days=command.days))
    return replace(command, at=due_at.isoformat(), days=0)


def _describe_deadline(facts: Facts, command: Command) -> Markup | str:
    t = facts.turn.t
    return command.at and t("Until <b>%(when)s</b>", when=format_when(facts, command.moment))


def describe_reason(facts: Facts, command: Command) -> Markup | str:
    """Return the line with the reason; empty without one."""
    return command.text and facts.turn.t("Reason: %(reason)s", reason=command.text)


def _link_board(facts: Facts, command: Command) -> Button:
    return button(facts.turn.t("Progress board"), "board.show", command.subject)


class Extend(_OfPeriod):
    """The head gives some units a later deadline."""

    needs = ("run", "running")
    required = (CommandSlot.UNITS, CommandSlot.AT)
    optional = (CommandSlot.TEXT,)

    def name(self, facts: Facts) -> Markup:
        return facts.turn.t("Give more time")

    def list_units(self, facts: Facts) -> list[int]:
        return facts.owing

    def complete(self, facts: Facts, command: Command) -> Command:
        turn = facts.turn
        period = _get_period(facts, command)
        due_at = period.due_at
        command = _keep_units(facts, super().complete(facts, command), facts.owing)
        rows = _list_rows(facts, command)
        if rows:
            own = (row.own_due_at for row in rows if row.own_due_at)
            command = _count_days(command, max(turn.now, due_at, *own))
        if command.at and command.moment <= due_at:
            command = replace(command, at="").with_remark(NoMoreTime(due_at).describe(turn.t))
        if command.text or not rows:
            return command
        sheet = access.load_sheet_for_head(
            turn.session, turn.me, rows[0].sheet_id, turn.today
        ).sheet
        is_head = holds_right(turn.me, period.cluster_id, Right.MANAGE, period.year)
        office = office_name(
            Office.HEAD if is_head else Office.DEPUTY, turn.seat.cluster_kind, turn.t
        )
        usual = turn.t("By decision of the %(head)s", head=office).unescape()
        return replace(command, text=(len(rows) <= 1 and sheet.time_asked_why) or usual)

    def propose(self, facts: Facts, command: Command) -> CommandProposal:
        t = facts.turn.t
        count = len(command.units)
        latest = _get_period(facts, command)
        title = t.n("Give %(count)s unit more time?", "Give %(count)s units more time?", count)
        lines = (
            name_units(facts, command.units),
            _describe_deadline(facts, command),
            command.days and t("Days to add: %(count)s", count=command.days),
            describe_reason(facts, command),
            *(
                t(
                    "%(unit)s has asked for more time, and is waiting for a reply.",
                    unit=row.short_name,
                )
                for row in _list_rows(facts, command)
                if row.asks_time
            ),
            _name_period(facts, command),
            command.at and warn_of_date(facts.turn, latest, Milestone.LATE, command.moment),
        )
        return CommandProposal(title, lines, self.name(facts))

    def run(self, facts: Facts, command: Command) -> tuple[Markup, Button]:
        turn = facts.turn
        for sheet_id in _list_sheets(facts, command):
            deadline_extension.grant_time(
                turn.session, turn.me, sheet_id, command.moment, command.text, turn.now
            )
        names = name_units(facts, command.units)
        when = format_when(facts, command.moment)
        receipt = turn.t("✅ %(unit)s has until %(when)s.", unit=names, when=when)
        return receipt, _link_board(facts, command)


class MoveDeadline(_OfPeriod):
    """The head moves the deadline of the whole cluster."""

    needs = ("run", "scoring")
    required = (CommandSlot.AT,)

    def name(self, facts: Facts) -> Markup:
        return facts.turn.t("Change the deadline")

    def complete(self, facts: Facts, command: Command) -> Command:
        start = max(facts.turn.now, _get_period(facts, command).due_at)
        return _count_days(super().complete(facts, command.drop_text(facts.turn.t)), start)

    def propose(self, facts: Facts, command: Command) -> CommandProposal:
        t = facts.turn.t
        latest = _get_period(facts, command)
        lines = (
            _describe_deadline(facts, command),
            t("Current deadline: %(when)s", when=format_when(facts, latest.due_at)),
            _name_period(facts, command),
            command.at and warn_of_date(facts.turn, latest, Milestone.LATE, command.moment),
        )
        return CommandProposal(t("Move the deadline for all units?"), lines, self.name(facts))

    def run(self, facts: Facts, command: Command) -> tuple[Markup, Button]:
        turn = facts.turn
        when = format_when(facts, command.moment)
        move_review_deadline(turn.session, turn.me, command.subject, command.moment, turn.now)
        receipt = turn.t(
            "✅ The deadline is now %(when)s. All units are being notified.", when=when
        )
        return receipt, _link_board(facts, command)


class AskTime(_OfPeriod):
    """A unit asks the head for more time."""

    needs = ("running", "unsent", "may_ask_time")
    required = (CommandSlot.TEXT,)
    optional = (CommandSlot.AT,)

    def name(self, facts: Facts) -> Markup:
        return facts.turn.t("Ask for more time")

    def complete(self, facts: Facts, command: Command) -> Command:
        turn = facts.turn
        command = super().complete(facts, command)
        return _count_days(
            command, max(turn.now, facts.status.due_at if facts.status else turn.now)
        )

    def propose(self, facts: Facts, command: Command) -> CommandProposal:
        lines = (
            name_units(facts, (facts.unit or 0,)),
            _describe_deadline(facts, command),
            describe_reason(facts, command),
            _name_period(facts, command),
        )
        t = facts.turn.t
        return CommandProposal(t("Ask for more time?"), lines, t("Send the request"))

    def run(self, facts: Facts, command: Command) -> tuple[Markup, Button]:
        turn = facts.turn
        t = facts.turn.t
        reason = command.text
        if command.at:
            when = format_when(facts, command.moment)
            reason = t("%(why)s (asks for time until %(when)s)", why=reason, when=when).unescape()
        deadline_extension.ask_for_time(turn.session, turn.me, facts.sheet or 0, reason, turn.now)
        receipt = t("✅ Your request has been sent. You will get the reply by message.")
        return receipt, button(t("Continue scoring"), "sheet.next", facts.sheet)


class Remind(_OfPeriod):
    """The head or the secretary reminds units of their sheets."""

    needs = ("remind", "running")
    required = (CommandSlot.UNITS,)

    def name(self, facts: Facts) -> Markup:
        return facts.turn.t("Send the reminder")

    def list_units(self, facts: Facts) -> list[int]:
        return [row.unit_id for row in facts.board.to_remind] if facts.board else []

    def complete(self, facts: Facts, command: Command) -> Command:
        return _keep_units(facts, super().complete(facts, command), self.list_units(facts))

    def propose(self, facts: Facts, command: Command) -> CommandProposal:
        t = facts.turn.t
        count = len(command.units)
        title = t.n("Remind %(count)s unit to submit?", "Remind %(count)s units to submit?", count)
        lines = (name_units(facts, command.units), _name_period(facts, command))
        return CommandProposal(title, lines, self.name(facts))

    def run(self, facts: Facts, command: Command) -> tuple[Markup, Button]:
        turn = facts.turn
        _get_period(facts, command)
        reminded = []
        for row in _list_rows(facts, command):
            # A unit whose people have blocked the bot must not cost the others their reminder.
            with suppress(RemindedToday):
                period.remind_missing_units(
                    turn.session, turn.me, command.subject, row.sheet_id, turn.now
                )
                reminded.append(row.unit_id)
        if not reminded:
            raise RemindedToday

        missed = tuple(unit for unit in command.units if unit not in reminded)
        owing = facts.board.owing if facts.board else ()
        unreached = sum(row.is_unreached for row in owing if row.unit_id in reminded)
        receipt = join_lines(
            turn.t("🔔 Reminded: %(names)s.", names=name_units(facts, tuple(reminded))),
            missed
            and turn.t("⚠️ Notifications do not reach: %(units)s.", units=name_units(facts, missed)),
            mention_quiet_hours(turn, "reminder"),
            unreached and mention_unreached(turn, unreached),
        )
        return receipt, _link_board(facts, command)


class Return(_OfPeriod):
    """The head returns sheets for correction."""

    needs = ("run", "running")
    required = (CommandSlot.UNITS, CommandSlot.TEXT)
    optional = (CommandSlot.AT,)

    def name(self, facts: Facts) -> Markup:
        return facts.turn.t("Return the sheet")

    def list_units(self, facts: Facts) -> list[int]:
        return [row.unit_id for row in facts.rows if row.unit_id not in facts.owing]

    def complete(self, facts: Facts, command: Command) -> Command:
        turn = facts.turn
        latest = _get_period(facts, command)
        command = _keep_units(facts, super().complete(facts, command), self.list_units(facts))
        command = _count_days(command, turn.now)
        sheets = (
            access.load_sheet_for_head(turn.session, turn.me, row.sheet_id, turn.today).sheet
            for row in _list_rows(facts, command)
        )
        due_at = max([latest.due_at, *(sheet.due_at for sheet in sheets if sheet.due_at)])
        if command.at and command.moment >= due_at:
            return command
        if command.at:
            when = format_when(facts, command.moment)
            remark = turn.t(
                "%(when)s is before the current deadline, which still applies.", when=when
            )
            return replace(command, at=due_at.isoformat()).with_remark(remark)
        usual = compute_day_end(turn.today + timedelta(days=DAYS_TO_CORRECT))
        (fitting,) = cap_deadlines_to_schedule(turn, latest, Milestone.APPRAISAL, [usual])
        return replace(command, at=max(fitting, due_at).isoformat())

    def propose(self, facts: Facts, command: Command) -> CommandProposal:
        t = facts.turn.t
        lines = (
            bold(name_units(facts, command.units)) if command.units else "",
            describe_reason(facts, command),
            t("Resubmit by <b>%(when)s</b>", when=format_when(facts, command.moment)),
            _name_period(facts, command),
        )
        return CommandProposal(t("Return the sheet for correction?"), lines, self.name(facts))

    def run(self, facts: Facts, command: Command) -> tuple[Markup, Button]:
        turn = facts.turn
        for sheet_id in _list_sheets(facts, command):
            period.return_sheet(
                turn.session, turn.me, sheet_id, command.text, command.moment, turn.now
            )
        receipt = turn.t("↩️ Returned to %(names)s.", names=name_units(facts, command.units))
        return receipt, _link_board(facts, command)


class Object(_OfPeriod):
    """A unit objects to an item's points, its own or another unit's."""

    needs = ("review", "unit")
    required = (CommandSlot.ITEM, CommandSlot.TEXT)
    optional = (CommandSlot.UNITS,)

    def name(self, facts: Facts) -> Markup:
        return facts.turn.t("Send the objection")

    def ask_text(self, facts: Facts) -> Markup:
        return facts.turn.t("What is the objection?")

    def complete(self, facts: Facts, command: Command) -> Command:
        refuse_leftovers((), [name_units(facts, command.units[1:])])
        units = command.units[:1] or (facts.unit or 0,)
        return replace(super().complete(facts, command), units=units)

    def propose(self, facts: Facts, command: Command) -> CommandProposal:
        t = facts.turn.t
        item = facts.get_item(command.item)
        unit = name_units(facts, command.units)
        lines = (
            t("About the points of your own unit, <b>%(unit)s</b>", unit=unit)
            if command.units == (facts.unit,)
            else t("About the points of <b>%(unit)s</b>", unit=unit),
            item and bold(name_with_number(item, facts.turn.t.pick(item.name_vi, item.name_en))),
            command.text and quote(command.text),
            _name_period(facts, command),
        )
        return CommandProposal(facts.turn.t("Object to these points?"), lines, self.name(facts))

    def run(self, facts: Facts, command: Command) -> tuple[Markup, Button]:
        turn = facts.turn
        t = facts.turn.t
        item = facts.get_item(command.item)
        sheet_id = find_sheet_id(turn.session, _get_period(facts, command).id, command.units[0])
        if item is None or sheet_id is None:
            raise StaleCard
        propose_change(turn.session, turn.me, sheet_id, item.code, "", command.text, turn.now)
        receipt = t("📨 Your objection has been received. You will get the reply by message.")
        return receipt, button(t("See the objections"), "objections.objections", command.subject)
