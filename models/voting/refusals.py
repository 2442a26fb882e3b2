"""Refusals of scoring sessions, votes, honours and elections."""

from dataclasses import dataclass
from datetime import date, datetime
from typing import Any

from markupsafe import Markup

from models.shared.language import Language
from models.shared.refusals import Refusal

# -- preparing -------------------------------------------------------------------------------------


class SessionDropped(Refusal):
    words = (
        "This scoring session was given up, so nothing in it can be prepared or opened. Please "
        "open the list of sessions."
    )


class SessionHasVotes(Refusal):
    words = (
        "Something was opened in this session already, so it cannot be given up. Motions that are "
        "still being prepared can be removed one by one."
    )


class MotionChanged(Refusal):
    words = (
        "The motion has been changed since this screen was shown. Its present content is shown "
        "here; please check it and press again."
    )


class NotADraft(Refusal):
    words = (
        "Voting on this motion has been opened, so nothing of it can be changed any more. If it is "
        "wrong, the head of the cluster can declare the vote void and prepare a new motion."
    )


@dataclass(eq=False)
class OptionsNeeded(Refusal):
    least: int
    most: int
    count: int
    words = (
        "This kind of motion needs %(least)s to %(most)s options; there are %(count)s. Please add "
        "or remove options."
    )


class OptionTwice(Refusal):
    words = "Two options are the same. Please name each of them once and differently."


@dataclass(eq=False)
class SeatsBeyond(Refusal):
    options: int
    words = (
        "The number to be chosen must be at least 1 and smaller than the number of options "
        "(%(options)s). Please type another number."
    )


class TieRulesUndecisive(Refusal):
    words = (
        "The last step for a tie must settle it: a further ballot, a lot, or a shared place. "
        "Please add one of them."
    )


class OfficeShared(Refusal):
    words = "An office is not shared. Please choose a further ballot or a lot for a tie."


class ShareNeeded(Refusal):
    words = (
        "Please choose the majority that is needed, or type it as a share above 0 and up to the "
        "whole, for example 2/3 or 70%%."
    )


class SubjectNeeded(Refusal):
    """The motion lacks a title or subject, or its rules do not fit its form of voting."""

    words = (
        "Something of this motion is still missing or does not go with its form of voting. Please "
        "complete what it is about before opening."
    )


class FurtherRoundFixed(Refusal):
    words = (
        "The options of a further round and how many are chosen follow from the result before it, "
        "so they stay as they are. For another list, please prepare a new motion."
    )


class RevoteFixed(Refusal):
    words = "A vote that is held again keeps its question and the majority of the first vote."


class RevoteWeaker(Refusal):
    words = (
        "A new vote needs at least the quorum and the majority of the first, and is secret if that "
        "one was."
    )


@dataclass(eq=False)
class DecisionDiffers(Refusal):
    """The work was undone; `differences` are what it would have changed in that cluster."""

    cluster_id: int
    differences: list[dict[str, Any]]
    words = "This would change what the units have decided. It needs their vote or a second office."

    def _values(self, _t: Language) -> dict[str, object]:
        return {}


@dataclass(eq=False)
class AlreadyDecided(Refusal):
    """The draft must first be made a new vote, by `declare_revote`."""

    motion_id: int
    words = "The units have already decided this. A new vote on it needs a reason."


@dataclass(eq=False)
class AlreadyBeingVoted(Refusal):
    title: str
    words = "Another vote is about the same matter as “%(title)s”. Only one can be open at a time."


class NotRepeatable(Refusal):
    words = (
        "This vote cannot be held again: it has no final result, a later vote has replaced it, or "
        "the award has been decided."
    )


class NoAgreedTable(Refusal):
    words = (
        "The score table of this year has not been agreed yet. It is needed for this motion; the "
        "election of the head and the deputy can be prepared without it."
    )


class NotAVoter(Refusal):
    words = (
        "This person does not represent the unit at present. Please choose one of the unit's "
        "representatives, or invite the person first."
    )


class SessionOpened(Refusal):
    words = (
        "Voting in this session has begun, so who votes for a unit is fixed. It can be changed "
        "again once no vote of the session is open."
    )


# -- opening ---------------------------------------------------------------------------------------


class NothingToOpen(Refusal):
    words = (
        "None of the chosen motions is waiting to be opened. Please choose at least one motion "
        "that is being prepared."
    )


@dataclass(eq=False)
class ClosingTooSoon(Refusal):
    minutes: int
    words = (
        "A vote stays open for at least %(count)s minute. Please choose a later closing time.",
        "A vote stays open for at least %(count)s minutes. Please choose a later closing time.",
    )


@dataclass(eq=False)
class ClosingTooLate(Refusal):
    days: int
    words = (
        "A vote stays open for at most %(count)s day. Please choose an earlier closing time.",
        "A vote stays open for at most %(count)s days. Please choose an earlier closing time.",
    )


@dataclass(eq=False)
class NoQuorum(Refusal):
    present: int
    entitled: int
    needed: int
    words = (
        "Present: %(present)s/%(entitled)s units, not enough for a vote (at least %(needed)s). "
        "Nothing has been opened. Please continue the roll call, then open again."
    )


class RollNeeded(Refusal):
    words = (
        "This vote counts the units that are present, and roll has not been called. Please open "
        "the roll call of the meeting first; nothing has been opened."
    )


class NobodyVotes(Refusal):
    words = (
        "No unit has anybody who could vote on this motion. Please invite the unit leaders, or "
        "register who votes in their place."
    )


class SecretRankingImpossible(Refusal):
    words = (
        "Some units have only Zalo, which takes no secret ballot, and a ranking cannot be counted "
        "on paper. Please make it an open vote."
    )


class KeyStoreFailed(Refusal):
    words = (
        "The key of the secret ballot cannot be kept just now, so nothing has been opened. Please "
        "inform the administrator (the disk may be full) and open again afterwards; paper ballots "
        "remain possible."
    )


# -- casting ---------------------------------------------------------------------------------------


class NotAnElector(Refusal):
    words = (
        "None of your units is on the list of those that vote on this motion. The list was fixed "
        "when voting was opened; please contact the head of the cluster."
    )


class NotJoined(Refusal):
    words = "The bot does not know your unit yet. Send it your invitation code in a private chat."


class OtherGroup(Refusal):
    words = "This group is not linked to the cluster that holds this vote."


class SeveralUnits(Refusal):
    words = "You vote for several units. Please cast each vote in the private chat with the bot."


class PressOvertaken(Refusal):
    words = "It arrived late, and your later choice stands."


class NewHere(Refusal):
    words = (
        "This Telegram was added after voting was opened, so it cannot cast this secret ballot. "
        "Please vote on your page in a browser, or in the Telegram that you had before."
    )


@dataclass(eq=False)
class OtherVotes(Refusal):
    """Somebody else casts the unit's vote. `name` is empty if the unit had no voter."""

    name: str

    def said(self, t: Language) -> Markup:
        """Word the refusal, naming the voter if there is one."""
        if self.name:
            return t(
                "The vote of this unit is cast by %(name)s. Who votes was fixed when voting was "
                "opened.",
                name=self.name,
            )
        return t(
            "When voting was opened, nobody of this unit could vote in the chat, so its vote "
            "cannot be cast here. Please contact the head of the cluster."
        )


@dataclass(eq=False)
class VoterLeft(OtherVotes):
    """The voter on the roll no longer represents the unit."""

    has_vote: bool

    def said(self, t: Language) -> Markup:
        """Word the refusal, saying whether the unit's vote is in."""
        if self.has_vote:
            return t("The unit's vote is in. It stands although the representative has changed.")
        return t(
            "%(name)s left the unit without voting, and who votes was fixed when voting was "
            "opened. Please contact the head of the cluster.",
            name=self.name,
        )


@dataclass(eq=False)
class VoteBeforeLeaving(Refusal):
    """A voter's own handover waits for her ballot."""

    name: str

    def said(self, t: Language) -> Markup:
        """Word the refusal, naming the voter."""
        return t(
            "The seat cannot pass on yet: %(name)s has to vote first, or the unit would lose its "
            "vote. Please try again after that, or when voting has ended.",
            name=self.name,
        )


class OwnUnitExcluded(Refusal):
    words = "This motion is about the unit itself, and by its rules that unit does not vote on it."


class NotPresent(Refusal):
    words = (
        "Only units that are present at the meeting vote on this motion, and yours has not been "
        "noted as present. Please report to the roll call first."
    )


class WrittenOnly(Refusal):
    words = (
        "The unit is not at the meeting, so its opinion is taken in writing. Please send it to the "
        "secretary of the cluster, who enters it with the document."
    )


@dataclass(eq=False)
class VoteClosed(Refusal):
    at: datetime
    words = "Votes were taken until %(at)s. Please see the result."


class VoteVoid(Refusal):
    words = (
        "This vote was declared void; its ballots were not opened. A repetition is announced as a "
        "vote of its own."
    )


class NotOpenYet(Refusal):
    words = "Voting on this motion has not been opened yet. A message will be sent when it is."


class StaleBallot(Refusal):
    words = (
        "That button belongs to another screen or another vote; nothing has been cast by it. "
        "Please choose again on the present card."
    )


class MarksInvalid(Refusal):
    words = (
        "This choice does not go with the motion. Please choose again with the buttons of the card."
    )


class ReadFirst(Refusal):
    words = (
        "Before the first secret ballot, please read what it keeps secret and what it cannot, and "
        "confirm that."
    )


class BallotUnavailable(Refusal):
    words = (
        "Secret ballots cannot be cast just now, as the place of the keys cannot be reached. "
        "Nothing that was cast is lost. Please try again in a few minutes, or inform the "
        "administrator."
    )


@dataclass(eq=False)
class VoteRestored(Refusal):
    title: str
    words = (
        "The vote was stopped because the data were restored from a backup, and takes no ballots: "
        "“%(title)s”"
    )


class PaperOnly(Refusal):
    words = "This motion is voted on with paper ballots, not in the chat."


# -- running and closing ---------------------------------------------------------------------------


@dataclass(eq=False)
class VotesMissing(Refusal):
    missing: int
    words = (
        (
            "%(count)s unit has not voted yet. The vote can be closed before its time only when "
            "all have; please remind it or wait for the closing time."
        ),
        (
            "%(count)s units have not voted yet. The vote can be closed before its time only when "
            "all have; please remind them or wait for the closing time."
        ),
    )


class EverybodyVoted(Refusal):
    words = "All units that can vote have voted, so nobody needs to be reminded."


@dataclass(eq=False)
class RemindedLately(Refusal):
    again: datetime
    words = (
        "The units that have not voted were reminded a moment ago. They can be reminded again from "
        "%(again)s."
    )

    def _values(self, t: Language) -> dict[str, object]:
        return {"again": t.time(self.again)}


class NoSooner(Refusal):
    words = "The closing time can only be made later. Please choose a moment after the present one."


class StillOpen(Refusal):
    words = (
        "The vote has not been counted, so there is no result yet. Nobody sees numbers before it "
        "is closed."
    )


class NotClosed(Refusal):
    words = (
        "This needs a vote that was counted and has a result. Please open the session and see how "
        "the vote stands."
    )


class NoFurtherRound(Refusal):
    words = "The result asks for no further round. A new motion can be put on the agenda instead."


class KeysUnavailable(Refusal):
    words = (
        "The ballots could not be opened just now, as the place of the keys cannot be reached. All "
        "sealed envelopes are kept and nothing is lost. Please inform the administrator; counting "
        "is tried again by itself."
    )


# -- paper and writing -----------------------------------------------------------------------------


class MannerNotAllowed(Refusal):
    words = "The rules of this vote do not allow that manner of voting."


class NotOnPaper(Refusal):
    words = (
        "Counts of paper ballots are entered only for votes on paper, and not for rankings. Please "
        "open the vote's own card."
    )


@dataclass(eq=False)
class CountsDoNotAddUp(Refusal):
    """A teller's numbers are impossible; `what` names the line at fault.

    It is "issued", "collected", "invalid", "written", "blank", "option" (a single option's votes)
    or "options" (their sum).
    """

    what: str
    words = "The numbers do not add up: %(what)s. Please check and correct that line."

    def _values(self, t: Language) -> dict[str, object]:
        return {"what": self.wrong_line(t)}

    def wrong_line(self, t: Language) -> Markup:
        """Explain which line is impossible, and why."""
        return {
            "issued": t("more ballots were issued than there are units on the list"),
            "collected": t("more ballots were collected than were issued"),
            "invalid": t("there are more invalid ballots than were collected"),
            "written": t("there are more written opinions than ballots collected"),
            "blank": t("the blank ballots do not fit the votes"),
            "option": t("one option has more votes than there are valid ballots"),
            "options": t("the votes and the invalid ballots do not make up the ballots collected"),
        }[self.what]


@dataclass(eq=False)
class UnitIsVoting(Refusal):
    name: str
    day: date
    words = (
        "%(name)s is on the roll of a vote that is open until %(day)s. Keep it as a member through "
        "that day, or import the roster after the vote. Nothing was changed."
    )


@dataclass(eq=False)
class UnitLeavesFirst(Refusal):
    name: str
    day: date
    words = (
        "%(name)s is a member only until %(day)s and could not vote after that. Close the vote by "
        "that day, or open it later."
    )


class TellerOnBallot(Refusal):
    words = (
        "A unit that is voted on does not count the ballots. Two other units on the list are asked "
        "to count."
    )


class SecondTellerNeeded(Refusal):
    words = (
        "Two people of two different units must have entered their counts. Please ask a second "
        "unit to count."
    )


class CountsDiffer(Refusal):
    words = (
        "The counts of the tellers differ, so the vote cannot be closed. Please count again; each "
        "teller can correct the own numbers."
    )


class PaperNeeded(Refusal):
    words = (
        "A written opinion is entered together with its document. Please send a picture or a file "
        "of it."
    )


class NotWritten(Refusal):
    words = (
        "No written opinion can be entered here: the rules of the motion take none, or the unit is "
        "present or has voted itself."
    )


class NoHands(Refusal):
    words = "Hands are entered only in a named vote for or against, or between options."


class HandOfAbsent(Refusal):
    words = "This unit is not marked as present. Add it to the roll call first."


class WitnessNeeded(Refusal):
    words = "Another unit must confirm the entered votes before they are counted."


class ResultProvisional(Refusal):
    words = (
        "The shows of hands are not confirmed yet, so their results are provisional. The chair "
        "first asks for that, at the meeting's last step or on the result."
    )


class NotAWitness(Refusal):
    words = "Hands are confirmed by a voter who was in the room, of a unit that entered none."


class HandsChanged(Refusal):
    words = "The list of hands has changed. Please look at it again."


class BallotBeingMarked(Refusal):
    words = "A unit is casting its own vote just now. Please press again in a moment."


class NoHandCounted(Refusal):
    words = "Nothing that the office entered was counted for your unit in this vote."


class MinutesIssued(Refusal):
    words = "The minutes of this vote have been issued. Please raise the matter with the head."


class OwnVoteStands(Refusal):
    words = "This unit has voted itself. Its own vote stands."


@dataclass(eq=False)
class HeadOpensVotes(Refusal):
    """Somebody else than the head has put a question to the vote."""

    words = "Only the head unit (%(unit)s) can open a vote. Please send your question there."
    unit: str


@dataclass(eq=False)
class NothingToVoteOn(Refusal):
    """Somebody who cannot open votes has asked for a ballot, and has none."""

    words = "No vote is waiting for you. Votes are opened by the head unit (%(unit)s)."
    unit: str


class PollRulesFixed(Refusal):
    words = "A vote with several answers is held by name, and has no majority or quorum to set."


class SingleOption(Refusal):
    words = (
        "There is only one option. Type the question on one line for a yes or no vote, or add at "
        "least two options on the lines below it."
    )


# -- lots ------------------------------------------------------------------------------------------


class NoLot(Refusal):
    words = "The result of this vote asks for no lot."


class LotSourceNeeded(Refusal):
    words = (
        "Please name the public source that gives the number of the lot before it is known, for "
        "example the lottery draw of a certain day."
    )


class LotNotCommitted(Refusal):
    words = (
        "A lot is drawn only after its list and its source have been posted. Please post them "
        "first."
    )


class LotCommitted(Refusal):
    words = "The list and the source of this lot were posted already and stay as they are."


# -- starting again after a trial ------------------------------------------------------------------


class TrialIsVoting(Refusal):
    words = "A vote is still open. Please count or void it first."


class NoLongerATrial(Refusal):
    words = (
        "This cluster has worked for more than a year, and starting again would archive all of it. "
        "Please correct what is wrong, or ask the administrator."
    )


class NoScoringSession(Refusal):
    words = "A change of points is put to the vote only during a meeting about these scores."


class ScoreMotionOutdated(Refusal):
    words = "These points have changed since the motion was drafted. Please enter the change anew."


class ScoreMotionFixed(Refusal):
    words = (
        "A motion to change points cannot be edited. Please delete it and enter the change anew."
    )
