"""Refusals on the pages of administrators and the standing body."""

from dataclasses import dataclass

from models.shared.refusals import Refusal


class LinkOver(Refusal):
    words = "This link has been used, has expired or is incomplete. Please get a new one."


class AdministratorsOnly(Refusal):
    words = "Only an administrator can do this."


class NoSuchCluster(Refusal):
    words = "This cluster has been removed or archived."


class NoClusterChosen(Refusal):
    words = "Please tick at least one cluster."


@dataclass(eq=False)
class TooManyUnits(Refusal):
    """It states no count, because a chat may have cut or divided a long list."""

    most: int
    words = "A cluster has at most %(most)s units, and this list has more."


@dataclass(eq=False)
class TooFewUnits(Refusal):
    count: int
    fewest: int
    most: int
    words = (
        "Units found: %(count)s. A cluster needs %(fewest)s to %(most)s; please enter one unit "
        "per line."
    )


@dataclass(eq=False)
class UnitListedTwice(Refusal):
    name: str
    words = "Two units are called “%(name)s”. Please change one, or clear its name."


class HeadNotChosen(Refusal):
    words = "Please choose the head unit. The deputy, if there is one, must be a different unit."


@dataclass(eq=False)
class ClusterNameTaken(Refusal):
    name: str
    words = "There is already a cluster called “%(name)s”. Please choose another name."


class ClusterExists(Refusal):
    words = "A cluster has been set up meanwhile, so yours was not created."


class NoSuchOption(Refusal):
    words = "Please choose one of the options below."


@dataclass(eq=False)
class SeveralOptionsFit(Refusal):
    text: str
    words = "“%(text)s” fits several options. Which one do you mean?"


class ClusterHasHistory(Refusal):
    words = "This cluster has been used, so it can only be archived, not removed."


class VoteStillOpen(Refusal):
    words = "A vote is open in this cluster. Please archive it after the count."


class NobodyToInvite(Refusal):
    words = "All of these people have already joined."


class HeadInvitesNow(Refusal):
    words = "The head of the cluster has joined, and now sends the invitations."


class NoHeadToAsk(Refusal):
    words = "Nobody in the head's unit can be reached. Please invite the head again first."


class InvitationsOutdated(Refusal):
    words = "These codes have been used or have expired. Please create new invitations."


class NoFileChosen(Refusal):
    words = "Please choose a file first."


@dataclass(eq=False)
class ConferenceOfOtherYear(Refusal):
    year: int
    words = (
        "A meeting on that date would review %(year)s, before this cluster began. Please "
        "choose a later date, or create the cluster for %(year)s."
    )


class OtherKindOfYear(Refusal):
    words = "This cluster works by school years. Please send to it separately."


class ConferenceDayPast(Refusal):
    words = "That time has passed. Please enter a meeting date in the future."


@dataclass(eq=False)
class ConferenceDayUnread(Refusal):
    example: str
    words = "That is not a valid date. Please write it like this: %(example)s."


class NoDossierSent(Refusal):
    words = "This cluster has not sent its dossier of that year."


class DossierChanged(Refusal):
    words = "The dossier has just changed. Please look at it again before you answer."
