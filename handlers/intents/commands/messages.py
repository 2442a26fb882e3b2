"""Commands about messages and votes: announcing, a quick vote, reminding voters, quiet hours."""

from dataclasses import replace

from markupsafe import Markup

from handlers.intents.commands.command import (
    Command,
    CommandKind,
    CommandProposal,
    CommandSlot,
    name_units,
)
from handlers.intents.facts import Facts
from handlers.toolkit.formatting import quote
from handlers.toolkit.screen import Button, button, to_plain_text
from models.announcements import actions as announcement
from models.people.actions.preferences import choose_quiet_hours
from models.people.queries.delivery_settings import load_quiet_hours
from models.people.rules.quiet_hours import QUIET_HOURS, is_quiet_span
from models.shared.refusals import StaleCard
from models.voting.actions import open_votes


class Announce(CommandKind):
    """The head sends an announcement to all units, or to some."""

    needs = ("in_office",)
    required = (CommandSlot.TEXT,)
    optional = (CommandSlot.UNITS,)

    def name(self, facts: Facts) -> Markup:
        return facts.turn.t("Send the announcement")

    def ask_text(self, facts: Facts) -> Markup:
        return facts.turn.t("What is to be announced?")

    def propose(self, facts: Facts, command: Command) -> CommandProposal:
        t = facts.turn.t
        lines = (
            command.text and quote(command.text),
            t("To: %(names)s", names=name_units(facts, command.units) or t("all units")),
        )
        return CommandProposal(t("Send this announcement?"), lines, self.name(facts))

    def run(self, facts: Facts, command: Command) -> tuple[Markup, Button]:
        turn = facts.turn
        t = facts.turn.t
        draft = announcement.NewAnnouncement(
            command.stamp, command.text, units=frozenset(command.units) or None
        )
        sent = announcement.send_announcement(
            turn.session, turn.me, command.cluster, draft, turn.now
        )
        link = button(t("Who has read it"), "announce.show", sent)
        return t("✅ The announcement has been sent."), link


class QuickVote(CommandKind):
    """The head puts a question to the vote; the quick vote's own preview confirms it."""

    needs = ("run",)

    def name(self, facts: Facts) -> Markup:
        return facts.turn.t("Quick vote")

    def propose(self, facts: Facts, command: Command) -> CommandProposal:
        return CommandProposal(self.name(facts), (quote(command.text),), self.name(facts))

    def run(self, facts: Facts, command: Command) -> tuple[Markup, Button]:
        """Refuse: only the preview's own buttons say whether the vote is secret."""
        del facts, command
        raise StaleCard


class RemindVoters(CommandKind):
    """The head or the secretary reminds those who have not voted."""

    needs = ("remind", "vote")

    def name(self, facts: Facts) -> Markup:
        return facts.turn.t("Send the reminder")

    def complete(self, facts: Facts, command: Command) -> Command:
        return replace(command, subject=command.subject or facts.vote or 0)

    def propose(self, facts: Facts, command: Command) -> CommandProposal:
        t = facts.turn.t
        vote = next((vote for vote in facts.votes if vote.motion_id == command.subject), None)
        lines = (
            vote and ", ".join(voter.short_name for voter in vote.waiting),
            vote and quote(to_plain_text(vote.title, 120)),
            command.units and t("This reminder goes to all who have not voted."),
        )
        return CommandProposal(t("Remind them to vote?"), lines, self.name(facts))

    def run(self, facts: Facts, command: Command) -> tuple[Markup, Button]:
        turn = facts.turn
        t = facts.turn.t
        count = open_votes.remind_voters(turn.session, turn.me, command.subject, turn.now)
        receipt = t.n(
            "🔔 %(count)s person is being reminded.",
            "🔔 %(count)s people are being reminded.",
            count,
        )
        return receipt, button(t("Follow the vote"), "voting.show", command.subject)


class Quiet(CommandKind):
    """A person sets their quiet hours."""

    required = (CommandSlot.HOURS,)

    def name(self, facts: Facts) -> Markup:
        return facts.turn.t("Set the quiet hours")

    def complete(self, facts: Facts, command: Command) -> Command:
        """Keep the hour that was not said as it is."""
        if not command.hours:
            return command
        rest = load_quiet_hours(facts.session, facts.turn.me.person_id)
        present = (rest.quiet_from, rest.quiet_to)
        usual = present if present[0] != present[1] else QUIET_HOURS[0]
        hours = [
            kept if hour < 0 else hour for hour, kept in zip(command.hours, usual, strict=True)
        ]
        if is_quiet_span(*hours):
            return replace(command, hours=tuple(hours))
        remark = facts.turn.t(
            "Quiet hours can begin from 17:00 to 23:00, and end from 4:00 to 9:00."
        )
        return replace(command, hours=()).with_remark(remark)

    def propose(self, facts: Facts, command: Command) -> CommandProposal:
        t = facts.turn.t
        lines = (
            command.hours and _describe_hours(facts, command),
            t("Messages that can wait are held back until the morning."),
        )
        return CommandProposal(t("Set these quiet hours?"), lines, self.name(facts))

    def run(self, facts: Facts, command: Command) -> tuple[Markup, Button]:
        turn = facts.turn
        t = facts.turn.t
        choose_quiet_hours(turn.session, turn.me, *command.hours)
        receipt = t("✅ Quiet hours: %(hours)s.", hours=_describe_hours(facts, command))
        return receipt, button(t("See the settings"), "settings.show")


def _describe_hours(facts: Facts, command: Command) -> Markup:
    evening, morning = command.hours
    return facts.turn.t(
        "<b>%(evening)s:00</b> to <b>%(morning)s:00</b>", evening=evening, morning=morning
    )
