"""Commands about meetings: calling and moving one, and answering its invitation."""

from dataclasses import replace
from datetime import datetime, timedelta

from markupsafe import Markup

from handlers.documents.stored_editions import in_cluster_language
from handlers.intents.commands.command import (
    Command,
    CommandKind,
    CommandProposal,
    CommandSlot,
    format_when,
    name_units,
)
from handlers.intents.commands.scoring import describe_reason
from handlers.intents.facts import Facts
from handlers.meetings.invitation_reply import show_invitation
from handlers.meetings.meeting import call_and_attend
from handlers.meetings.meeting_letters_view import propose_title
from handlers.meetings.meeting_view import warn_of_lost_roll
from handlers.people.reminder_receipt import say_units_reminded
from handlers.toolkit.formatting import bold
from handlers.toolkit.screen import Button, button, join_lines
from models.autopilot.queries.reviews import list_running_calendars
from models.meetings.actions import invitation_reply, meeting
from models.meetings.queries.meeting import (
    find_start_time,
    has_begun,
    list_colleagues,
    list_invited_units,
    load_meeting,
    lock_meeting_for_changes,
    lock_movable_meeting,
)
from models.meetings.queries.meeting_year import choose_meeting_year
from models.meetings.rules import Changes, MeetingField, Value, clean_meeting_text
from models.meetings.tables import Meeting, MeetingKind, Reply
from models.shared.dates import get_local_date
from models.shared.text import fold_text
from models.voting.actions.voters.substitutes import answer_invitation
from models.year.queries.coming_meetings import list_meetings_to_call
from models.year.queries.named_reviews import find_meeting_step
from models.year.rules.steps import make_moment_at_hour

_INVITED_AHEAD = timedelta(weeks=4)
"""How long before a planned conference an invitation without a day is taken to be for it."""


def _describe_place(facts: Facts, place: str) -> Markup | str:
    return place and facts.turn.t("It will be held at %(place)s.", place=place)


def _find_end(command: Command) -> datetime | None:
    is_said = command.at and command.minutes
    return command.moment + timedelta(minutes=command.minutes) if is_said else None


def _link_meeting(facts: Facts, meeting_id: int) -> Button:
    return button(facts.turn.t("Open the invitation"), "meeting.show", meeting_id)


def _fill_from_calendar(facts: Facts, command: Command) -> Command:
    """Give an invitation the kind and the start that the head has planned and does not repeat.

    A meeting without a name or a subject is the conference of its day, or else the near one.
    """
    is_unnamed = command.title == MeetingKind.THEMATIC
    if is_unnamed and (command.name or command.text or command.units):
        return command

    now = facts.turn.now
    kinds = {find_meeting_step(kind): kind.value for kind in MeetingKind}
    planned = (
        state
        for calendar in list_running_calendars(facts.session, facts.cluster, now)
        for state in list_meetings_to_call(calendar, now)
        if not state.is_suggested and (is_unnamed or kinds[state.step] == command.title)
    )
    for state in sorted(planned, key=lambda state: state.starts_at):
        if command.at and get_local_date(command.moment) == get_local_date(state.starts_at):
            return replace(command, title=kinds[state.step])
        if not command.at and now < state.starts_at <= now + _INVITED_AHEAD:
            return replace(command, title=kinds[state.step], at=state.starts_at.isoformat())
    return command


class CallMeeting(CommandKind):
    """The head calls a meeting."""

    needs = ("run",)
    required = (CommandSlot.AT, CommandSlot.PLACE)
    optional = (CommandSlot.NAME, CommandSlot.TEXT, CommandSlot.UNITS)

    def name(self, facts: Facts) -> Markup:
        return facts.turn.t("Send the invitations")

    def ask_text(self, facts: Facts) -> Markup:
        return facts.turn.t("What is the meeting about?")

    def ask_name(self, facts: Facts) -> Markup:
        return facts.turn.t("What is the meeting called?")

    def complete(self, facts: Facts, command: Command) -> Command:
        if command.days:
            start = make_moment_at_hour(facts.turn.today + timedelta(days=command.days))
            command = replace(command, at=start.isoformat(), days=0)
        place = command.place and clean_meeting_text(MeetingField.PLACE, command.place)
        command = replace(command, place=place, title=command.title or MeetingKind.THEMATIC.value)
        return _fill_from_calendar(facts, command)

    def _make_title(self, facts: Facts, command: Command) -> str:
        if command.name:
            return clean_meeting_text(MeetingField.TITLE, command.name)
        kind = MeetingKind(command.title)
        t = in_cluster_language(facts.turn, facts.cluster).t
        start = command.moment if command.at else facts.turn.now
        return propose_title(
            kind, choose_meeting_year(facts.session, facts.cluster, kind, start), t
        )

    def propose(self, facts: Facts, command: Command) -> CommandProposal:
        t = facts.turn.t
        coming = facts.coming
        lines = (
            self._make_title(facts, command),
            command.at and bold(format_when(facts, command.moment)),
            (end := _find_end(command)) and t("Ends at %(time)s", time=t.time(end)),
            _describe_place(facts, command.place),
            command.text and t("About: %(text)s", text=command.text),
            t("To: %(names)s", names=name_units(facts, command.units) or t("all units")),
            coming
            and t(
                "Already called: %(title)s, %(when)s.",
                title=coming.title,
                when=format_when(facts, coming.starts_at),
            ),
        )
        return CommandProposal(t("Call this meeting?"), lines, self.name(facts))

    def run(self, facts: Facts, command: Command) -> tuple[Markup, Button]:
        turn = facts.turn
        title = self._make_title(facts, command)
        session = turn.session
        kind = MeetingKind(command.title)
        meeting_id = meeting.create_draft(
            session, turn.me, command.cluster, kind, title, command.moment, turn.now
        )
        changes: dict[MeetingField, Value] = {MeetingField.PLACE: command.place}
        changes |= {MeetingField.PROGRAMME: command.text} if command.text else {}
        changes |= {MeetingField.ENDS: end} if (end := _find_end(command)) else {}
        meeting.change_meeting(session, turn.me, meeting_id, changes, 0, turn.now)
        units = [*command.units, facts.unit or 0] if command.units else self.list_units(facts)
        meeting.set_invited_units(session, turn.me, meeting_id, units, turn.now)
        call_and_attend(turn, meeting_id)
        when = format_when(facts, command.moment)
        receipt = turn.t("✅ The invitations for %(when)s are being sent.", when=when)
        return receipt, _link_meeting(facts, meeting_id)


class _OfMeeting(CommandKind):
    """A command about the named or else the coming meeting, as it was when it was first shown."""

    def complete(self, facts: Facts, command: Command) -> Command:
        if command.subject:
            return command
        coming = load_meeting(facts.session, facts.turn.me, facts.meeting or 0)
        return replace(command, subject=coming.id, version=coming.version)

    def _load(self, facts: Facts, command: Command) -> Meeting:
        return load_meeting(facts.session, facts.turn.me, command.subject)

    def _describe(self, facts: Facts, command: Command) -> Markup:
        called = self._load(facts, command)
        return Markup("{}, {}").format(called.title, format_when(facts, find_start_time(called)))


class MoveMeeting(_OfMeeting):
    """The head changes the time or the place of a called meeting."""

    needs = ("run",)
    optional = (CommandSlot.AT, CommandSlot.PLACE)

    def find_lack(self, facts: Facts, command: Command) -> str:
        if lack := super().find_lack(facts, command):
            return lack
        named = facts.find_meeting_to_move(command.title)
        if named is None and facts.coming:
            return "named_meeting"
        if named is None:
            return "ahead"
        # For a meeting that goes on, `complete` says what keeps it from moving.
        called = load_meeting(facts.session, facts.turn.me, named.meeting_id)
        is_over = called.closed_at or called.is_held_on_paper
        return "ahead" if is_over and called.starts_at <= facts.turn.now else ""

    def name(self, facts: Facts) -> Markup:
        return facts.turn.t("Change it and notify the units")

    def list_required(self, command: Command) -> tuple[CommandSlot, ...]:
        return () if command.place else (CommandSlot.AT,)

    def complete(self, facts: Facts, command: Command) -> Command:
        command = super().complete(facts, command)
        if command.days:
            start = find_start_time(self._load(facts, command)) + timedelta(days=command.days)
            command = replace(command, at=start.isoformat(), days=0)
        turn = facts.turn
        if changes := self._list_changes(command):
            lock_meeting_for_changes(turn.session, turn.me, command.subject, changes, turn.now)
        else:
            lock_movable_meeting(turn.session, turn.me, command.subject, turn.now)
        return command.drop_text(turn.t)

    def _list_changes(self, command: Command) -> Changes:
        changes: dict[MeetingField, Value] = (
            {MeetingField.STARTS: command.moment} if command.at else {}
        )
        return changes | {MeetingField.PLACE: command.place} if command.place else changes

    def propose(self, facts: Facts, command: Command) -> CommandProposal:
        t = facts.turn.t
        loses_roll = has_begun(self._load(facts, command), facts.turn.now)
        lines = (
            self._describe(facts, command),
            command.at and t("New time: <b>%(when)s</b>", when=format_when(facts, command.moment)),
            command.place and t("New place: <b>%(place)s</b>", place=command.place),
            command.at and loses_roll and warn_of_lost_roll(t),
        )
        return CommandProposal(t("Change the meeting?"), lines, self.name(facts))

    def run(self, facts: Facts, command: Command) -> tuple[Markup, Button]:
        turn = facts.turn
        changes = self._list_changes(command)
        meeting.change_meeting(
            turn.session, turn.me, command.subject, changes, command.version, turn.now
        )
        receipt = turn.t("✅ The meeting has been changed. The units are being notified.")
        return receipt, _link_meeting(facts, command.subject)


class RemindInvited(_OfMeeting):
    """The head or the secretary reminds the units that have not answered the invitation."""

    needs = ("remind", "ahead")

    def name(self, facts: Facts) -> Markup:
        return facts.turn.t("Send the reminder")

    def propose(self, facts: Facts, command: Command) -> CommandProposal:
        t = facts.turn.t
        called = self._load(facts, command)
        units = list_invited_units(facts.session, called, facts.turn.today)
        lines = (
            ", ".join(unit.short_name for unit in units if not unit.stands),
            self._describe(facts, command),
            command.units and t("This reminder goes to all who have not answered."),
        )
        return CommandProposal(t("Remind them to answer the invitation?"), lines, self.name(facts))

    def run(self, facts: Facts, command: Command) -> tuple[Markup, Button]:
        turn = facts.turn
        count = meeting.remind_units(turn.session, turn.me, command.subject, turn.now)
        receipt = say_units_reminded(turn, count, "invitation-reminder")
        return receipt, _link_meeting(facts, command.subject)


class Attend(_OfMeeting):
    """A unit answers that its leader comes."""

    needs = ("ahead", "invited")
    reply = Reply.COMES

    def name(self, facts: Facts) -> Markup:
        return facts.turn.t("Confirm attendance")

    def _ask(self, facts: Facts) -> Markup:
        return facts.turn.t("Confirm that the unit attends?")

    def propose(self, facts: Facts, command: Command) -> CommandProposal:
        person = ", ".join(filter(None, (command.name, command.title)))
        lines = (
            person and bold(person),
            describe_reason(facts, command),
            name_units(facts, (facts.unit or 0,)),
            self._describe(facts, command),
        )
        return CommandProposal(self._ask(facts), lines, self.name(facts))

    def run(self, facts: Facts, command: Command) -> tuple[Markup, Button]:
        turn = facts.turn
        answer = invitation_reply.InvitationAnswer(
            self.reply, command.name, command.title, command.text
        )
        answer_invitation(
            turn.session,
            turn.me,
            command.subject,
            answer,
            command.version,
            turn.now,
            unit_id=facts.unit,
        )
        link = button(turn.t("Open the invitation"), "invited.show", command.subject)
        return turn.t("✅ The answer to the invitation has been sent."), link


class Excuse(Attend):
    """A unit answers that nobody can come."""

    required = (CommandSlot.TEXT,)
    reply = Reply.EXCUSED

    def name(self, facts: Facts) -> Markup:
        return facts.turn.t("Ask to be excused")

    def _ask(self, facts: Facts) -> Markup:
        return facts.turn.t("Ask to be excused from the meeting?")


class SendSubstitute(Attend):
    """A unit answers that somebody comes in its leader's place."""

    required = (CommandSlot.NAME,)
    reply = Reply.SUBSTITUTE

    def name(self, facts: Facts) -> Markup:
        return facts.turn.t("Send a substitute")

    def _ask(self, facts: Facts) -> Markup:
        return facts.turn.t("Send a substitute to the meeting?")

    def run(self, facts: Facts, command: Command) -> tuple[Markup, Button]:
        receipt, link = super().run(facts, command)
        invitation = show_invitation(facts.turn, command.subject, unit_id=facts.unit)
        for offer, *_ in invitation.rows:
            if offer.to.startswith("invited.code"):
                need = facts.turn.t("To vote on a phone, the substitute has to join by a code.")
                return join_lines(receipt, need), offer
        hint = facts.turn.t(
            "A substitute who has not joined needs a code to vote. The leader gets it in the "
            "invitation."
        )
        return join_lines(receipt, hint), link

    def complete(self, facts: Facts, command: Command) -> Command:
        """Complete “chị Hạnh” to the one colleague of that name."""
        turn = facts.turn
        command = super().complete(facts, command)
        people = list_colleagues(
            turn.session,
            turn.me,
            self._load(facts, command),
            facts.unit or 0,
            get_local_date(turn.now),
        )
        named = [
            person
            for person in people
            if f" {fold_text(person.name)}".endswith(f" {fold_text(command.name)}")
        ]
        if len(named) != 1:
            return command
        return replace(command, name=named[0].name, title=command.title or named[0].title)
