"""Refusals about joining, rights, seats, notification addresses and changes of units."""

from dataclasses import dataclass
from datetime import date, datetime

from models.people.rules.consent import SeatChange
from models.shared.language import Language
from models.shared.refusals import Refusal


class Stranger(Refusal):
    """No seat is known for this account: it is asked for an invitation and told nothing else."""

    words = (
        "Please enter the invitation code given by the head of the cluster, so that the unit can "
        "be confirmed."
    )


class WrongInvitation(Refusal):
    words = (
        "This code is not known. Please check the characters and enter the code again, or ask the "
        "head of the cluster for a new one."
    )


class InvitationOver(Refusal):
    words = "This invitation has been used or has expired. Please ask its sender for a new code."


@dataclass(eq=False)
class MemberAlready(Refusal):
    """A member of the cluster was named as an outside body."""

    name: str
    words = (
        "%(name)s is a member of the cluster, so it cannot score a part from outside. A member is "
        "appointed under “Appoint who appraises”."
    )

    def _values(self, _t: Language) -> dict[str, object]:
        return {"name": self.name}


class OnBothSides(Refusal):
    words = (
        "Whoever represents a unit of the cluster cannot score the other units for a body from "
        "outside. Please let a colleague use this code."
    )


@dataclass(eq=False)
class TooManyTries(Refusal):
    """Codes are being guessed from this account: it must wait until `until`."""

    until: datetime
    words = "Too many wrong codes. Please try again after %(until)s."

    def _values(self, t: Language) -> dict[str, object]:
        return {"until": t.time(self.until)}


@dataclass(eq=False)
class SomebodyElse(Refusal):
    """The code and the account belong to different people, who are never merged."""

    here: str
    other: str
    words = (
        "This account already takes part as %(here)s, and the code belongs to %(other)s. They stay "
        "two people. To have the seat of %(other)s here, too, please ask the head of the cluster "
        "for a new invitation to it, and open that in this account."
    )

    def _values(self, _t: Language) -> dict[str, object]:
        return {"here": self.here, "other": self.other}


class NotSixDigits(Refusal):
    words = "A PIN has six digits."


class EasyPin(Refusal):
    words = (
        "Many people take this PIN, and it is quickly guessed. Please take six other digits, not "
        "in a row and not repeated."
    )


class WrongPin(Refusal):
    words = "This PIN is not right. Please try again."


class PinLocked(Refusal):
    words = (
        "The PIN was entered wrongly too often, so new browsers cannot use it. Please choose a new "
        "PIN on a device that you have used before."
    )


class NotYourCluster(Refusal):
    words = "This content belongs to a cluster that you do not take part in."


class NotForYou(Refusal):
    """Another office of the cluster has this right."""

    words = "This is done by the head of the cluster."


class MandateOver(Refusal):
    words = (
        "This person no longer represents the unit. Please see the unit's present representatives."
    )


@dataclass(eq=False)
class ConsentNeeded(Refusal):
    """A change of seats needs consent first; pass `change` to `ask_consent`."""

    change: SeatChange
    words = "This needs the consent of the unit or of the deputy head."

    def _values(self, _t: Language) -> dict[str, object]:
        return {}


class NotYoursToConfirm(Refusal):
    words = "Somebody else of that unit, or of the deputy's unit, has to answer this request."


class RequestOver(Refusal):
    words = "This request has been answered already, or has lapsed."


class RequestOutdated(Refusal):
    words = "Things have changed since this was asked for. The head has to ask again."


class SameUnit(Refusal):
    words = "This person represents that unit already."


@dataclass(eq=False)
class StillSpeaks(Refusal):
    """A person's data cannot be erased while they represent a unit."""

    name: str
    words = (
        "%(name)s still represents a unit. Let somebody else take over first, in the chat or in "
        "the cluster's file; then the data can be deleted."
    )

    def _values(self, _t: Language) -> dict[str, object]:
        return {"name": self.name}


class GroupTaken(Refusal):
    words = "This group already belongs to another cluster."


@dataclass(eq=False)
class UnknownZone(Refusal):
    text: str
    words = (
        "“%(text)s” is not known as a time zone. Please type a name such as Asia/Tokyo or "
        "Europe/Berlin."
    )

    def _values(self, _t: Language) -> dict[str, object]:
        return {"text": self.text[:40]}


@dataclass(eq=False)
class NotAnAddress(Refusal):
    text: str
    words = (
        "“%(text)s” is not an e-mail address. Please type one such as van.an@tinh.gov.vn, without "
        "anything else."
    )

    def _values(self, _t: Language) -> dict[str, object]:
        return {"text": self.text[:60]}


@dataclass(eq=False)
class TooManyCodes(Refusal):
    """This account has requested too many codes by mail, and must wait until `until`."""

    until: datetime
    words = "Too many codes have been sent today. Please try again after %(until)s."


@dataclass(eq=False)
class TooManyMails(Refusal):
    """This person has had too many papers mailed, and must wait until `until`."""

    until: datetime
    words = "Too many papers have been mailed today. Please try again after %(until)s."


class UnknownPushService(Refusal):
    words = "This browser's notifications are not supported. Please choose another way."


class NoSuchAddress(Refusal):
    words = "This way of being told is not set up any more. Please choose again."


# -- changes of units ------------------------------------------------------------------------------


@dataclass(eq=False)
class DayOutOfRange(Refusal):
    first: date
    last: date
    words = (
        "Type a day from %(first)s to %(last)s. A change cannot reach back into a vote, a meeting "
        "or an earlier change of the unit."
    )


@dataclass(eq=False)
class UnitHasLeft(Refusal):
    name: str
    words = "%(name)s is no longer a member on that day. Choose another unit or an earlier day."


@dataclass(eq=False)
class UnitNameTaken(Refusal):
    name: str
    words = "%(name)s has this name or short name already. Type another one."


@dataclass(eq=False)
class NotASpelling(Refusal):
    """Otherwise a unit could be given another's scores and votes by trading their names."""

    lookalike: str
    words = "This is nearer to another unit's name, “%(lookalike)s”, so it is no mere spelling."


class UnitIsShared(Refusal):
    words = (
        "This unit also belongs to another cluster, where its name would change too. Ask the "
        "administrator to rename it."
    )


class HeadCannotLeave(Refusal):
    words = (
        "This unit heads the cluster, or is to. Record another head first, or merge it into the "
        "unit that takes over."
    )


class ChangeBuiltOn(Refusal):
    words = (
        "This change can no longer be undone: a vote, a meeting, the new unit's work or a later "
        "change rests on it. Correct it with a new change."
    )


@dataclass(eq=False)
class RosterOutdated(Refusal):
    name: str
    day: date
    words = (
        "The head renamed, merged or ended %(name)s from %(day)s, and this file would undo that. "
        "Run “cluster export” and edit the file that it gives."
    )


class ZaloInUse(Refusal):
    words = "Somebody else already works through this Zalo. One Zalo acts for one person only."


class LostByRestore(Refusal):
    words = (
        "Nothing was done: that dates from before the data were restored. Please look at the "
        "current screen, and try again."
    )


class LateReply(Refusal):
    words = "A reply came for an earlier question and was not used. Please answer this one."


class NoSuchChoice(Refusal):
    words = "That letter or code is not on offer now. Please choose from this message."


@dataclass(eq=False)
class PhotosOnly(Refusal):
    page: str
    words = (
        "This message cannot be read. Send it again without “Reply”; if it has a link, close the "
        "preview with ✕ first. Files are sent on the page: %(page)s"
    )


class NobodyToAsk(Refusal):
    words = "Nobody of the unit that leads the cluster can be written to here."


@dataclass(eq=False)
class TooManyInquiries(Refusal):
    most: int
    words = "%(most)s of your questions are waiting for a reply. Please wait for one first."


class AlreadyReplied(Refusal):
    words = "A colleague has already replied to this question."
