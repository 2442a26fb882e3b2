"""Refusals about joining, rights, seats, notification addresses and changes of units."""

from dataclasses import dataclass
from datetime import date, datetime

from models.people.rules.consent import SeatChange
from models.shared.language import Language
from models.shared.refusals import Refusal


class Stranger(Refusal):
    """No seat is known for this account: it is asked for an invitation and told nothing else."""

    words = "Please enter the invitation code that the head of the cluster gave you."


class NoSeat(Stranger):
    """A known person has no seat today. Her home screen says so, below this."""

    words = "Nothing has been done yet."


class WrongInvitation(Refusal):
    words = (
        "This code is not recognised. Please check it and try again, or ask the head of the "
        "cluster for a new one."
    )


class WrongStartCode(WrongInvitation):
    words = "This code is wrong, used or expired. The command “thidua admin” prints a new one."


class InvitationOver(Refusal):
    words = "This invitation has been used or has expired. Please ask the sender for a new code."


@dataclass(eq=False)
class MemberAlready(Refusal):
    """A member of the cluster was named as an outside body."""

    name: str
    words = (
        "%(name)s is a member of the cluster, so it cannot act as an outside body. Use “Appoint "
        "appraisers” instead."
    )

    def _get_values(self, _t: Language) -> dict[str, object]:
        return {"name": self.name}


class OnBothSides(Refusal):
    words = (
        "A representative of a member unit cannot score the other units for an outside body. "
        "Please ask a colleague to use this code."
    )


@dataclass(eq=False)
class TooManyTries(Refusal):
    """Codes are being guessed from this account: it must wait until `until`."""

    until: datetime
    words = "Too many wrong codes. Please try again after %(until)s."

    def _get_values(self, t: Language) -> dict[str, object]:
        return {"until": t.time(self.until)}


@dataclass(eq=False)
class SomebodyElse(Refusal):
    """The code and the account belong to different people, who are never merged."""

    here: str
    other: str
    words = (
        "This account belongs to %(here)s, but the code is for %(other)s, and the two cannot be "
        "merged. To take the seat of %(other)s as well, ask the head of the cluster for a new "
        "invitation to it, and open that in this account."
    )

    def _get_values(self, _t: Language) -> dict[str, object]:
        return {"here": self.here, "other": self.other}


class NotSixDigits(Refusal):
    words = "A PIN has six digits."


class EasyPin(Refusal):
    words = (
        "This PIN is too easy to guess. Please choose six other digits that are not in sequence "
        "or repeated."
    )


class WrongPin(Refusal):
    words = "That PIN is incorrect. Please try again."


class PinLocked(Refusal):
    words = (
        "The wrong PIN was entered too many times, so it no longer works in new browsers. Please "
        "set a new PIN on a device you have used before."
    )


class NotYourCluster(Refusal):
    words = "This belongs to a cluster that you are not a member of."


class NotForYou(Refusal):
    """Another office of the cluster has this right."""

    words = "Only the head of the cluster can do this."


class ChairNeedsVote(Refusal):
    """A deputy in the chair decides only by vote."""

    words = (
        "While you chair in the head's place, you cannot decide this alone. Put it to a vote or a "
        "show of hands, or leave it to the head."
    )


class MandateOver(Refusal):
    words = "This person no longer represents the unit. Please check its current representatives."


@dataclass(eq=False)
class ConsentNeeded(Refusal):
    """A change of seats needs consent first; pass `change` to `ask_consent`."""

    change: SeatChange
    words = "This needs the consent of the unit or of the deputy head."

    def _get_values(self, _t: Language) -> dict[str, object]:
        return {}


class NotYoursToConfirm(Refusal):
    words = "Someone else from that unit, or from the deputy's unit, must answer this request."


class RequestOver(Refusal):
    words = "This request has already been answered, or has expired."


class RequestOutdated(Refusal):
    words = "Things have changed since this was requested. The head needs to ask again."


class SameUnit(Refusal):
    words = "This person already represents that unit."


@dataclass(eq=False)
class StillSpeaks(Refusal):
    """A person's data cannot be erased while they represent a unit."""

    name: str
    words = (
        "%(name)s still represents a unit. Let somebody else take over first, in the chat or in "
        "the cluster's file; then the data can be deleted."
    )

    def _get_values(self, _t: Language) -> dict[str, object]:
        return {"name": self.name}


class GroupTaken(Refusal):
    words = "This group already belongs to another cluster."


@dataclass(eq=False)
class UnknownZone(Refusal):
    text: str
    words = (
        "“%(text)s” is not a known time zone. Please type a name such as Asia/Tokyo or "
        "Europe/Berlin."
    )

    def _get_values(self, _t: Language) -> dict[str, object]:
        return {"text": self.text[:40]}


@dataclass(eq=False)
class NotAnAddress(Refusal):
    text: str
    words = (
        "“%(text)s” is not an email address. Please type just the address, such as "
        "van.an@tinh.gov.vn."
    )

    def _get_values(self, _t: Language) -> dict[str, object]:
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
    words = "This kind of notification is no longer available. Please choose again."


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
    words = "%(name)s already has this name or short name. Please type another."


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
    words = (
        "Someone else already uses this Zalo account here. Each account can act for only one "
        "person."
    )


class LostByRestore(Refusal):
    words = (
        "Nothing was done: that dates from before the data were restored. Please look at the "
        "current screen, and try again."
    )


class PageFromLostTime(Refusal):
    words = "That was entered before the data were restored. Please check it, and save it again."


class QuestionFromBackup(Refusal):
    words = (
        "Your message was not used, because the data have been restored from a backup. Please "
        "check this screen first."
    )


class LateReply(Refusal):
    words = "Your reply was to an earlier question, so it was not used. Please answer this one."


class NoSuchChoice(Refusal):
    words = "That letter or code is not an option right now. Please choose from this message."


@dataclass(eq=False)
class PhotosOnly(Refusal):
    page: str
    words = (
        "The bot cannot read this message.\n"
        "If it is your self-assessment in Word or Excel, copy the table and paste it here.\n"
        "Send a text again without “Reply”; if it has a link, close the preview with ✕ first.\n"
        "Upload files in the web app: %(page)s"
    )


class NobodyToAsk(Refusal):
    words = "Nobody in the head unit can be reached here."


@dataclass(eq=False)
class TooManyInquiries(Refusal):
    most: int
    words = "%(most)s of your questions are waiting for a reply. Please wait for one first."


class AlreadyReplied(Refusal):
    words = "A colleague has already replied to this question."
