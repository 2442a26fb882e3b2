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
        "This voting session was cancelled, so nothing in it can be prepared or opened. Please go "
        "to “Votes and results”."
    )


class SessionHasVotes(Refusal):
    words = (
        "Voting has already started in this session, so it cannot be cancelled. You can still "
        "remove draft motions one by one."
    )


class MotionChanged(Refusal):
    words = (
        "The motion has changed since you saw it. Please check the current version here and "
        "choose again."
    )


class NotADraft(Refusal):
    words = (
        "Voting on this motion has opened, so it can no longer be changed. If it is wrong, the "
        "head of the cluster can cancel the vote and prepare a new motion."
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
    words = "Two options are the same. Please give each a different name."


@dataclass(eq=False)
class SeatsBeyond(Refusal):
    options: int
    words = (
        "The number to be chosen must be at least 1 and smaller than the number of options "
        "(%(options)s). Please type another number."
    )


class TieRulesUndecisive(Refusal):
    words = (
        "The last tie-break must be decisive: a run-off vote, drawing lots or a shared place. "
        "Please add one of these."
    )


class OfficeShared(Refusal):
    words = (
        "An office cannot be shared. Please choose a run-off vote or drawing lots as the tie-break."
    )


class ShareNeeded(Refusal):
    words = "Please choose the majority needed, or type a share such as 2/3 or 70%%."


class SubjectNeeded(Refusal):
    """The motion lacks a title or subject, or its rules do not fit its form of voting."""

    words = (
        "This motion is incomplete, or does not suit its voting method. Please complete it before "
        "opening."
    )


class FurtherRoundFixed(Refusal):
    words = (
        "The options in a further round, and how many are chosen, follow from the previous result "
        "and cannot be changed. For a different list, please prepare a new motion."
    )


class RevoteFixed(Refusal):
    words = "A repeat vote keeps the question and the majority of the first vote."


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
    words = (
        "This would change what the units have decided. It needs a new vote, or confirmation from "
        "another office holder."
    )

    def _get_values(self, _t: Language) -> dict[str, object]:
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
        "This motion needs the year's score table, which has not been agreed yet. You can still "
        "prepare the election of the head and the deputy."
    )


class NotAVoter(Refusal):
    words = (
        "This person does not currently represent the unit. Please choose one of its "
        "representatives, or invite the person first."
    )


class SessionOpened(Refusal):
    words = "Voters cannot be changed while a vote in this session is open."


# -- opening ---------------------------------------------------------------------------------------


class NothingToOpen(Refusal):
    words = (
        "None of the chosen motions is waiting to be opened. Please choose at least one draft "
        "motion."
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
        "Only %(present)s of %(entitled)s units are present, and a vote needs at least "
        "%(needed)s. Nothing has been opened. Please continue the roll call, then try again."
    )


class RollNeeded(Refusal):
    words = (
        "This vote depends on who is present, but the roll has not been called. Nothing has been "
        "opened. Please open the meeting's roll call first."
    )


class NobodyVotes(Refusal):
    words = (
        "No unit has a voter for this motion. Please invite the unit leaders, or register their "
        "proxies."
    )


class SecretRankingImpossible(Refusal):
    words = (
        "Some units only have Zalo, which cannot take secret ballots, and a ranking cannot be "
        "counted on paper. Please make it a named vote."
    )


class KeyStoreFailed(Refusal):
    words = (
        "The key for the secret ballot could not be stored, so nothing has been opened. Please "
        "tell the administrator (the disk may be full) and try again afterwards, or use paper "
        "ballots."
    )


# -- casting ---------------------------------------------------------------------------------------


class NotAnElector(Refusal):
    words = (
        "Your unit is not on the voter list for this motion, which was fixed when voting opened. "
        "Please contact the head of the cluster."
    )


class NotJoined(Refusal):
    words = "The bot does not know your unit yet. Send it your invitation code in a private chat."


class OtherGroup(Refusal):
    words = "This group is not linked to the cluster that holds this vote."


class SeveralUnits(Refusal):
    words = (
        "You vote on behalf of several units. Please cast each vote in your private chat with the "
        "bot."
    )


class PressOvertaken(Refusal):
    words = "It arrived late, and your later choice stands."


class NewHere(Refusal):
    words = (
        "This Telegram account was added after voting opened, so it cannot cast this secret "
        "ballot. Please vote in the web app, or from your earlier Telegram account."
    )


@dataclass(eq=False)
class OtherVotes(Refusal):
    """Somebody else casts the unit's vote. `name` is empty if the unit had no voter."""

    name: str

    def describe(self, t: Language) -> Markup:
        """Word the refusal, naming the voter if there is one."""
        if self.name:
            return t(
                "This unit's voter is %(name)s. The voter list was fixed when voting opened.",
                name=self.name,
            )
        return t(
            "This unit had no voter here when voting opened, so its vote cannot be cast here. "
            "Please contact the head of the cluster."
        )


@dataclass(eq=False)
class VoterLeft(OtherVotes):
    """The voter on the roll no longer represents the unit."""

    has_vote: bool

    def describe(self, t: Language) -> Markup:
        """Word the refusal, saying whether the unit's vote is in."""
        if self.has_vote:
            return t(
                "The unit has already voted. Its vote stands even though the representative has "
                "changed."
            )
        return t(
            "%(name)s left the unit without voting, and the voter list was fixed when voting "
            "opened. Please contact the head of the cluster.",
            name=self.name,
        )


@dataclass(eq=False)
class VoteBeforeLeaving(Refusal):
    """A voter's own handover waits for her ballot."""

    name: str

    def describe(self, t: Language) -> Markup:
        """Word the refusal, naming the voter."""
        return t(
            "The seat cannot be handed over yet: %(name)s must vote first, or the unit would lose "
            "its vote. Please try again after that, or when voting has ended.",
            name=self.name,
        )


class OwnUnitExcluded(Refusal):
    words = "This motion is about your own unit, which does not vote on it under its rules."


class NotPresent(Refusal):
    words = (
        "Only units present at the meeting can vote on this motion, and yours has not been marked "
        "as present. Please check in first."
    )


class WrittenOnly(Refusal):
    words = (
        "Your unit is not at the meeting, so it gives its opinion in writing. Please send the "
        "document to the cluster's secretary, who will record it."
    )


@dataclass(eq=False)
class VoteClosed(Refusal):
    at: datetime
    words = "Voting closed at %(at)s. Please see the result."


class VoteVoid(Refusal):
    words = (
        "This vote was declared void, and its ballots were not opened. If it is held again, you "
        "will get a new message."
    )


class VoteWithoutQuorum(VoteVoid):
    words = (
        "Voting has ended, and too few units took part. If it is held again, you will get a new "
        "message."
    )


class NotOpenYet(Refusal):
    words = "Voting on this motion has not opened yet. You will get a message when it does."


class StaleBallot(Refusal):
    words = (
        "That button belongs to another screen or vote, so no vote was cast. Please choose again "
        "on the current screen."
    )


class MarksInvalid(Refusal):
    words = "That is not an option for this motion. Please choose again below."


class ReadFirst(Refusal):
    words = (
        "Before your first secret ballot, please read and confirm what it does and does not keep "
        "secret."
    )


class BallotUnavailable(Refusal):
    words = (
        "Secret ballots cannot be cast right now, because the key store is unavailable. No "
        "ballots have been lost. Please try again in a few minutes, or tell the administrator."
    )


@dataclass(eq=False)
class VoteRestored(Refusal):
    title: str = ""
    words = (
        "The vote was stopped because the data were restored from a backup, and takes no ballots: "
        "“%(title)s”"
    )


class VotePaused(Refusal):
    words = (
        "This vote is paused: the bot cannot reach the key of its secret ballots. No ballot has "
        "been lost. The vote will go on once the administrator has brought the key back."
    )


class PaperOnly(Refusal):
    words = "This vote is by paper ballot, not in the chat."


# -- running and closing ---------------------------------------------------------------------------


@dataclass(eq=False)
class VotesMissing(Refusal):
    missing: int
    words = (
        (
            "%(count)s unit has not voted yet. Voting can only close early once all have voted, "
            "so please send a reminder or wait for the closing time."
        ),
        (
            "%(count)s units have not voted yet. Voting can only close early once all have voted, "
            "so please send a reminder or wait for the closing time."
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

    def _get_values(self, t: Language) -> dict[str, object]:
        return {"again": t.time(self.again)}


class NoLastCall(Refusal):
    """No quorate meeting waits for the vote, or it lacks its quorum of ballots."""

    words = (
        "The last five minutes can be announced once the roll call shows a quorum, enough units "
        "have voted, and others have yet to."
    )


class NoSooner(Refusal):
    words = "Voting can only be extended. Please choose a time after the current closing time."


class OutlastsChair(Refusal):
    words = (
        "A later deadline makes this a remote vote, which only the head in office can open. "
        "Please choose a deadline within the meeting's day."
    )


class StillOpen(Refusal):
    words = (
        "The votes have not been counted, so there is no result yet. Nobody can see any totals "
        "until voting closes."
    )


class NotClosed(Refusal):
    words = (
        "This needs a vote that was counted and has a result. Please open the session and see how "
        "the vote stands."
    )


class NoFurtherRound(Refusal):
    words = (
        "This result does not need another round. You can add a new motion to the agenda instead."
    )


class KeysUnavailable(Refusal):
    words = (
        "The ballots could not be opened, because the key store is unavailable. None has been "
        "lost, and the count will be retried automatically. Please tell the administrator."
    )


# -- paper and writing -----------------------------------------------------------------------------


class MannerNotAllowed(Refusal):
    words = "The rules of this vote do not allow that voting method."


class NotOnPaper(Refusal):
    words = (
        "Counts can only be entered for paper ballots, and not for rankings. Please open the "
        "vote's own screen."
    )


@dataclass(eq=False)
class CountsDoNotAddUp(Refusal):
    """A teller's numbers are impossible; `what` names the line at fault.

    It is "issued", "collected", "invalid", "written", "blank", "option" (a single option's votes)
    or "options" (their sum).
    """

    what: str
    words = "The numbers do not add up: %(what)s. Please check and correct that line."

    def _get_values(self, t: Language) -> dict[str, object]:
        return {"what": self.explain_wrong_line(t)}

    def explain_wrong_line(self, t: Language) -> Markup:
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
class MoreBallotsThanUnits(Refusal):
    ballots: int
    present: int
    words = (
        "There are %(ballots)s ballots, but the roll call has only %(present)s units that may "
        "vote. Correct the count, or have the chair record who has arrived."
    )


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
        "A unit that is on the ballot cannot count the votes. Please ask two other units to count."
    )


class SecondTellerNeeded(Refusal):
    words = (
        "Two people from different units must enter their counts. Please ask a second unit to "
        "count."
    )


class CountsDiffer(Refusal):
    words = (
        "The tellers' counts differ, so the vote cannot be closed. Please count again; each "
        "teller can correct their own figures."
    )


class PaperNeeded(Refusal):
    words = "A written opinion needs its document. Please send a photo or file of it."


class NotWritten(Refusal):
    words = (
        "A written opinion cannot be entered here: either the motion does not allow them, or the "
        "unit is present or has already voted."
    )


class NoHands(Refusal):
    words = (
        "A show of hands can only be recorded in a named vote, either for or against or between "
        "options."
    )


class HandOfAbsent(Refusal):
    words = "This unit is not marked as present. Add it to the roll call first."


class WitnessNeeded(Refusal):
    words = "Another unit must confirm the recorded votes before they are counted."


class ResultProvisional(Refusal):
    words = (
        "The shows of hands have not been confirmed, so their results are provisional. The chair "
        "must first choose “Ask for a witness”, at the meeting's last step or on the result."
    )


class NotAWitness(Refusal):
    words = (
        "The witness must be a voter who was in the room, from a unit that did not record the "
        "hands."
    )


class HandsChanged(Refusal):
    words = "The list of hands has changed. Please look at it again."


class BallotBeingMarked(Refusal):
    words = "A unit is casting its own vote right now. Please try again in a moment."


class NoHandCounted(Refusal):
    words = "No vote recorded on your unit's behalf was counted for this motion."


class MinutesIssued(Refusal):
    words = "The minutes of this vote have been issued. Please raise the matter with the head."


class OwnVoteStands(Refusal):
    words = "This unit has cast its own vote, which stands."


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
    words = "A vote with several answers is always a named vote, and has no majority or quorum."


class SingleOption(Refusal):
    words = (
        "There is only one option. Type the question on one line for a yes or no vote, or add at "
        "least two options on the lines below it."
    )


# -- lots ------------------------------------------------------------------------------------------


class NoLot(Refusal):
    words = "This result does not need lots to be drawn."


class LotNumberNeeded(Refusal):
    """A name or other words were typed as a lot's number."""

    words = (
        "Only a number counts, such as 35142, and no name or text from a slip. The bot works out "
        "the winner from that number."
    )


class LotSourceNeeded(Refusal):
    words = (
        "Please name the public source that gives the number of the lot before it is known, for "
        "example the lottery draw of a certain day."
    )


class LotNotCommitted(Refusal):
    words = (
        "Lots can only be drawn after the list and the source have been announced. Please "
        "announce them first."
    )


class LotCommitted(Refusal):
    words = (
        "The list and the source for this draw have already been announced, and cannot be changed."
    )


# -- starting again after a trial ------------------------------------------------------------------


class TrialIsVoting(Refusal):
    words = "A vote is still open. Please count or cancel it first."


class NoLongerATrial(Refusal):
    words = (
        "This cluster has worked for more than a year, and starting again would archive all of it. "
        "Please correct what is wrong, or ask the administrator."
    )


class NoScoringSession(Refusal):
    words = "A score change can only be put to the vote during a meeting about these scores."


class ScoreMotionOutdated(Refusal):
    words = "These points have changed since the motion was drafted. Please enter the change again."


class ScoreMotionFixed(Refusal):
    words = (
        "A motion to change points cannot be edited. Please delete it and enter the change again."
    )


# -- write-ups ------------------------------------------------------------------------------------


class FiguresNeeded(Refusal):
    words = "The hands or slips of a vote are still missing."


@dataclass(eq=False)
class DayOfOtherYear(Refusal):
    day: date
    words = "%(day)s does not fit this meeting's emulation year. Please check the year."


@dataclass(eq=False)
class TooFewToVote(Refusal):
    present: int
    needed: int
    words = "Only %(present)s units took part, and a vote needs at least %(needed)s."


@dataclass(eq=False)
class VoteAwaited(Refusal):
    title: str
    words = "“%(title)s” has no final result yet. Please write the rest up once it has."


class MatterDecided(Refusal):
    words = "This has been decided outside the write-up, and that result stands."


class VotedOtherwise(Refusal):
    words = "The units have voted on this before, so only another vote can settle it."


class HonoursNeedTable(Refusal):
    words = "Honours follow from the score table, which has not been agreed."


class NobodyToConfirm(Refusal):
    words = "This needs another unit's confirmation, and none that may give it has joined."


class OutcomeChanged(Refusal):
    words = "Something has changed meanwhile. Please check the write-up again."


class NothingCorrected(Refusal):
    words = "Nothing differs from what is recorded. Please choose the line to correct."


class CorrectionTooLate(Refusal):
    words = (
        "This write-up can no longer be changed: the dossier is sent, an award is recorded, or "
        "the meeting has ended otherwise."
    )


class ChangedSinceWriteUp(Refusal):
    words = (
        "This line stays, because its matter has been changed since the meeting was recorded. "
        "Points are now corrected in the score table, honours and offices by a new vote under "
        "“Fix a mistake”, and the agreement on its own screen."
    )


class AttendanceOvertaken(Refusal):
    words = (
        "The attendance stays, because a later change rests on a vote of these units. A unit that "
        "is listed wrongly can object to the write-up, and the minutes print that."
    )


class HeadInOffice(Refusal):
    words = "The recorded head has taken office, so only a new vote can replace that unit."


class WriteUpReplaced(Refusal):
    words = "The head has changed the write-up since. Please read it again."


class NothingToConfirm(Refusal):
    words = "There is nothing left for you to confirm."


class MembersChanged(Refusal):
    words = (
        "The cluster's members have changed since the meeting, so its votes cannot be entered. "
        "Please leave these matters open, and put them to a new vote."
    )


@dataclass(eq=False)
class VotedSinceMeeting(Refusal):
    title: str
    words = (
        "The units have voted on “%(title)s” since the meeting began, and that result stands. "
        "Please mark this matter “Not decided yet”, or correct the meeting's time."
    )


class HonoursTied(Refusal):
    words = "Some units are tied for an honour. Please say which of them the meeting chose."


class OneNomineeAgreed(Refusal):
    words = "Without a vote, please name only one unit for each office."


class DeputyAgreedAlone(Refusal):
    words = (
        "Without a vote, the deputy can be recorded only together with the head. Please enter the "
        "vote on the deputy, or leave that office open."
    )


class ChoiceNotRead(Refusal):
    words = "That was not noted. Please choose one of the answers."


class WayNotRead(Refusal):
    words = (
        "That was not noted. Please first send only how it was decided, such as “hands” or "
        "“slips”. Any figures are asked for next."
    )


class ContentsNeeded(Refusal):
    words = "If the agreement was signed, please paste its contents."


class UnitsNotRead(Refusal):
    words = "That was not noted. Please send only the units that are asked for, by name or number."


class HonoursNotRead(Refusal):
    words = "That was not noted. Please send a unit with its honour, or with “none”."


class FinalPointsNeeded(Refusal):
    words = (
        "That was not noted, as this item has been changed already. Please send its final points: "
        "the unit, item 3 to 9 because …"
    )


class SignedPageNeeded(Refusal):
    words = (
        "Signatures are noted only with a photo of the page. Please send it, or the units that did "
        "not sign. It can also be sent later."
    )


class PointsNotRead(Refusal):
    words = (
        "That was not noted. To change points, send the unit, the item, its points and the reason."
    )


@dataclass(eq=False)
class ChangedItemNeeded(Refusal):
    unit: str
    words = (
        "That was not noted. To change points, please name one item by its number or name: "
        "%(unit)s item 3 to 9 because …"
    )


@dataclass(eq=False)
class NewPointsNeeded(Refusal):
    unit: str
    item: str
    points: str
    words = (
        "That was not noted, as the new points are unclear. Before the meeting, item %(item)s had "
        "%(points)s. Please send: %(unit)s item %(item)s to … because …"
    )


class VenueNotAlone(Refusal):
    words = (
        "That was not noted. Please send only the venue. You can correct the hour and the chair "
        "before anything is recorded."
    )


class DayNeeded(Refusal):
    words = "That was not noted. Please send the day too, for example: 8:00 15/12"


class LineNotRead(Refusal):
    words = "Nothing was changed. To correct a line, please begin with its number."


@dataclass(eq=False)
class LineNumberNeeded(Refusal):
    number: int
    line: str
    words = "Nothing was changed. To correct “%(line)s”, send %(number)s and then what is right."


class NomineesNotRead(Refusal):
    words = (
        "That was not noted. Please send only the units, not yet how they were elected. If "
        "several stood, add the office and the votes: head A 4, B 3"
    )


@dataclass(eq=False)
class HonourNameNeeded(Refusal):
    typed: str
    words = "That was not noted, as “%(typed)s” fits several honours. Please send its full name."


@dataclass(eq=False)
class TooManyVotes(Refusal):
    votes: int
    present: int
    words = "That was not noted: these are %(votes)s votes, but only %(present)s units attended."


@dataclass(eq=False)
class SupportersMiscounted(Refusal):
    named: int
    votes: int
    words = (
        "That was not noted: you have named %(named)s, but it had %(votes)s votes. Please send all "
        "of these units, or else each candidate with its right votes."
    )


class SlipsNotRead(Refusal):
    words = "That was not noted. Please send each number together with what or whom it was for."
