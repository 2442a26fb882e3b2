"""Refusals about periods, sheets, evidence, appraisal, cross-scoring and the score table."""

from dataclasses import dataclass
from datetime import datetime

from markupsafe import Markup

from models.scoring.rules.stages import Stage
from models.shared.language import Language
from models.shared.refusals import Refusal

# -- periods and sheets ----------------------------------------------------------------------------


@dataclass(eq=False)
class PeriodOver(Refusal):
    at: datetime
    words = "Sheets have not been accepted since %(at)s. Please contact the head of the cluster."


@dataclass(eq=False)
class ItemOver(Refusal):
    code: str
    at: datetime
    words = (
        "Item %(code)s had a deadline of its own: %(at)s. Please contact the head of the cluster."
    )


class PeriodExists(Refusal):
    words = "This period has been opened already. Please open the progress board to follow it."


class PeriodCancelled(Refusal):
    words = "The head of the cluster has cancelled this period."


class UnitLeft(Refusal):
    words = "This unit has left the cluster, so it hands in no sheet."


class ReturnStands(Refusal):
    words = (
        "The sheet has changed since it was handed in, so the return cannot be taken back. The "
        "unit has to submit it again."
    )


class NeedsNoTime(Refusal):
    words = "The sheet has been submitted, so it needs no more time."


@dataclass(eq=False)
class NoMoreTime(Refusal):
    due_at: datetime
    words = "Every unit has until %(due_at)s. Please choose a later time."


class CrossScoredAlready(Refusal):
    words = (
        "Cross-scoring has begun by the present criteria table. To use another table, cancel the "
        "period and open it again."
    )


class SwapChanged(Refusal):
    words = "The sheets or the criteria table have just changed. Please check this list again."


class PeriodsNotAgreed(Refusal):
    words = (
        "The year's result comes of its other periods. Please agree on the score table of each of "
        "them first."
    )


class ComesOfPeriods(Refusal):
    words = (
        "These points come of the year's other periods; nobody scores them here. Please record "
        "agreed points in the score table if they are to change."
    )


class PeriodNotInTable(Refusal):
    words = "The criteria table of this year is not made for this period. Please open another one."


class NotYourUnit(Refusal):
    words = "This sheet belongs to another unit. Only that unit's representatives may change it."


class SheetHandedIn(Refusal):
    words = "The sheet has been submitted. Please withdraw it before changing anything."


@dataclass(eq=False)
class LeaderApproves(Refusal):
    name: str
    words = (
        "In this cluster the unit's leader, %(name)s, approves the sheet before it is submitted."
    )


class NotAwaitingApproval(Refusal):
    words = "The sheet is not waiting for approval: it has been changed or given back since."


class SheetNotHandedIn(Refusal):
    words = "The sheet is not submitted at present."


class UnitSubmittedItself(Refusal):
    words = "The unit has submitted a sheet itself, so nobody can enter one on its behalf."


class ProxyForOwnUnit(Refusal):
    words = "This is your own unit. Please use its self-score sheet."


class ProxyChanged(Refusal):
    words = "This sheet has changed meanwhile. Please check it again."


class EnteredByProxy(Refusal):
    words = "This sheet was entered on the unit's behalf. Please open it to see what can be done."


@dataclass(eq=False)
class ReceivedDayNeeded(Refusal):
    year: int
    words = "Please type a day between 01/01/%(year)s and today, such as 28/12."


@dataclass(eq=False)
class NotTypedPoints(Refusal):
    code: str
    words = "Please type the total, or a code and its points on each line, such as %(code)s=20."


class NoSelfScores(Refusal):
    words = "No points for this period's criteria were found in a column “Tự chấm” of this file."


@dataclass(eq=False)
class SheetFilesFull(Refusal):
    most: int
    words = "A sheet takes at most %(most)s files. Please remove one first."


class SheetEmpty(Refusal):
    words = "No item has been scored yet. Please score at least one item."


@dataclass(eq=False)
class TooLateToWithdraw(Refusal):
    due_at: datetime
    words = (
        "The deadline %(due_at)s has passed, so the sheet cannot be withdrawn. The head of the "
        "cluster can return it."
    )


@dataclass(eq=False)
class AnswerIncomplete(Refusal):
    code: str
    words = "Item %(code)s needs more than one number. Please open it: it asks for them one by one."


@dataclass(eq=False)
class TargetFieldEmpty(Refusal):
    words = "Enter the target in the cell below."


@dataclass(eq=False)
class UnknownItem(Refusal):
    text: str
    words = "There is no item “%(text)s”. Please type its code as the table has it."

    def _values(self, _t: Language) -> dict[str, object]:
        return {"text": self.text[:30]}


@dataclass(eq=False)
class ItemUnclear(Refusal):
    name: str
    codes: str
    words = "“%(name)s” fits several items: %(codes)s. Please write it again with the code."

    def _values(self, _t: Language) -> dict[str, object]:
        return {"name": self.name[:60], "codes": self.codes}


@dataclass(eq=False)
class ChangedMeanwhile(Refusal):
    name: str
    code: str
    words = (
        "Comrade %(name)s has just changed item %(code)s. The new content is shown here; please "
        "check it and enter again if a change is still needed."
    )


class NothingToUndo(Refusal):
    words = (
        "There is nothing to undo: the item has been changed since. Please check its present "
        "content."
    )


class ItemByItemRequired(Refusal):
    words = "In this cluster each item is answered by itself. Nothing was saved."


class NobodyOwes(Refusal):
    words = "No unit is to be reminded: all have submitted, or the time is over."


# -- evidence --------------------------------------------------------------------------------------


@dataclass(eq=False)
class EvidenceFull(Refusal):
    limit: int
    words = "An item takes at most %(limit)s documents. Please remove one that is not needed first."


class EvidenceGone(Refusal):
    words = "This document has been removed. Please see the item's present evidence."


class NotALink(Refusal):
    words = (
        "This is not read as a link. It must begin with http:// or https:// and hold no password."
    )


@dataclass(eq=False)
class DecisionIncomplete(Refusal):
    """A typed decision lacks the parts in `missing`: "number", "date" or "issuer"."""

    missing: tuple[str, ...]
    words = (
        "Of the decision, the following is missing: %(missing)s. Please type everything in one "
        "message, for example: Số 123/QĐ-UBND ngày 12/03/2026 của UBND tỉnh"
    )

    def _values(self, t: Language) -> dict[str, object]:
        parts = {
            "number": t("number and sign"),
            "date": t("date with its year"),
            "issuer": t("issuer"),
        }
        return {"missing": t.joined([parts[part] for part in self.missing])}


class NoDocumentDetails(Refusal):
    words = (
        "This message was not saved: it is no link and no document's number. You can add "
        "evidence now or later, as long as the sheet is not handed in."
    )


class NothingToDescribe(Refusal):
    words = (
        "No document of this item waits for a number. Please send the file first, or choose a "
        "document to correct it."
    )


# -- workbooks -------------------------------------------------------------------------------------


class NotOurWorkbook(Refusal):
    words = (
        "This file is not the workbook of the self-score sheet, or has been taken apart. Please "
        "fetch the workbook here, fill it in and send it back."
    )


@dataclass(eq=False)
class OtherSheetsWorkbook(Refusal):
    """The workbook belongs to another sheet; `same_unit` if that is the sender's unit's too.

    It holds only ids, because not everybody may learn whose file it is.
    """

    sheet_id: int
    unit_id: int
    same_unit: bool

    def said(self, t: Language) -> Markup:
        """Return the refusal's text, with advice if the workbook is the unit's own."""
        if self.same_unit:
            return t(
                "This workbook is of another period of the unit. Please open that sheet to send it."
            )
        return t("This workbook belongs to another sheet. Nothing has been changed.")


class OldWorkbook(Refusal):
    words = (
        "The sheet has been changed since this workbook was fetched. Please fetch it anew and copy "
        "the new values over; nothing has been saved from this file."
    )


class WorkbookTooLarge(Refusal):
    words = (
        "The workbook is far larger than a self-score sheet. Please fetch it anew and fill in the "
        "yellow cells only."
    )


class NoWorkbookChanges(Refusal):
    words = "The workbook holds nothing that the sheet does not say."


class RowMissing(Refusal):
    words = "Its row is missing from the file. What the sheet says of it stays."


@dataclass(eq=False)
class PointsTyped(Refusal):
    column: str
    words = (
        "Points are worked out by themselves. Please enter the result in column %(column)s instead."
    )


class WorkbookAgain(Refusal):
    """The workbook's preview is outdated; the same file can be sent and compared again."""

    words = (
        "The sheet has been changed meanwhile; nothing has been saved from the file. Please send "
        "the same file again."
    )


class CellEmpty(Refusal):
    words = "The cell is empty. Please enter a number (0 if there is none)."


class FormulaInCell(Refusal):
    words = "There is a formula in the cell. Please enter the value itself."


@dataclass(eq=False)
class MarkNeeded(Refusal):
    text: str
    words = (
        "“%(text)s” is not read here. Please enter x if the item was not assigned, or leave the "
        "cell empty."
    )


class MarkedAndAnswered(Refusal):
    words = (
        "The item has a result and is marked as not assigned as well. Please keep one of the two."
    )


# -- stages and agreeing ---------------------------------------------------------------------------


class OwnUnit(Refusal):
    words = "Nobody scores their own unit. Another unit does this."


@dataclass(eq=False)
class WrongStage(Refusal):
    stage: Stage
    words = "The period is at the step “%(stage)s”, in which this cannot be done."

    def _values(self, t: Language) -> dict[str, object]:
        return {"stage": self.stage.said(t)}


@dataclass(eq=False)
class StillScoring(Refusal):
    until: datetime
    words = (
        "Sheets are still accepted until %(until)s. The head of the cluster can end that sooner."
    )


@dataclass(eq=False)
class NotAppraised(Refusal):
    units: int
    words = (
        "%(count)s sheet has not been appraised and sent to its unit yet.",
        "%(count)s sheets have not been appraised and sent to their units yet.",
    )


@dataclass(eq=False)
class PointsMissing(Refusal):
    units: int
    words = (
        "%(count)s unit still lacks points that the scoring method needs.",
        "%(count)s units still lack points that the scoring method needs.",
    )


class AppraisalNeeded(Refusal):
    words = "This period cannot end with the self-scores alone. Please go on to the appraisal."


class CrossOpen(Refusal):
    words = "Cross-scoring is still open. Please close it first."


@dataclass(eq=False)
class ObjectionLate(Refusal):
    at: datetime
    words = "Objections were received until %(at)s. Please contact the head of the cluster."


@dataclass(eq=False)
class ObjectionsUntil(Refusal):
    at: datetime
    words = "Units may object until %(at)s. The head of the cluster can end that sooner."


@dataclass(eq=False)
class ObjectionsWaiting(Refusal):
    count: int
    words = (
        "%(count)s objection has no answer yet. Please answer it first.",
        "%(count)s objections have no answer yet. Please answer them first.",
    )


@dataclass(eq=False)
class ExplanationsWaiting(Refusal):
    count: int
    words = (
        "%(count)s explanation has no answer yet. Please answer it first.",
        "%(count)s explanations have no answer yet. Please answer them first.",
    )


class ObjectedAlready(Refusal):
    words = "The unit's objection to this item has been received and is waiting for its answer."


class AnsweredAlready(Refusal):
    words = "This has been answered already."


class OtherOfficeNeeded(Refusal):
    words = (
        "The second confirmation must come from another unit that holds an office of the cluster."
    )


class NoReopening(Refusal):
    words = "No request to reopen is waiting."


class ReopeningWaits(Refusal):
    words = "A request to reopen is already waiting for the second confirmation."


class ChangeNeedsApproval(Refusal):
    words = "This change needs a vote, or the head's request and a second office's confirmation."


class PointsUnchanged(Refusal):
    words = "The item has these points already. Please type the right ones."


class NoSuchGround(Refusal):
    """The criteria table has no such ground of ineligibility, or the unit does not have it."""

    words = "This ground of ineligibility does not stand here. Please choose again."


# -- appraisal and explanations --------------------------------------------------------------------


@dataclass(eq=False)
class ItemsWaiting(Refusal):
    count: int
    words = (
        "%(count)s item is not appraised yet. Please appraise it before sending the result.",
        "%(count)s items are not appraised yet. Please appraise them before sending the result.",
    )


@dataclass(eq=False)
class ChangeNeedsReason(Refusal):
    code: str
    words = (
        "Item %(code)s is given other points than declared, so a reason is needed. Please type the "
        "points, then “vì” and the reason."
    )


@dataclass(eq=False)
class LeftOut(Refusal):
    code: str
    words = (
        "Item %(code)s does not count for this unit (not assigned, or in a part left blank), so it "
        "takes no points. Only the unit can change that, in a sheet that is returned to it."
    )


class NotTold(Refusal):
    words = "The result of the appraisal has not been sent to the unit yet."


@dataclass(eq=False)
class ExplanationLate(Refusal):
    at: datetime
    words = "Explanations were received until %(at)s. Please contact the head of the cluster."


@dataclass(eq=False)
class ExplainedAlready(Refusal):
    code: str
    words = "The unit has already explained item %(code)s; each item is explained once."


@dataclass(eq=False)
class NothingDiffers(Refusal):
    code: str
    words = "Item %(code)s is recognised as the unit declared it."


# -- cross-scoring ---------------------------------------------------------------------------------


class NotYourTask(Refusal):
    words = "This cross-scoring is not assigned to your unit. Please open the home card."


@dataclass(eq=False)
class CrossOver(Refusal):
    at: datetime
    words = "Cross-scores were received until %(at)s. Please contact the head of the cluster."


class CrossHandedIn(Refusal):
    words = "These cross-scores have been submitted. Please withdraw them before changing them."


@dataclass(eq=False)
class NotAsked(Refusal):
    code: str
    words = "Item %(code)s is not cross-scored on this sheet. Please choose an item of the list."


@dataclass(eq=False)
class CommentNeeded(Refusal):
    code: str
    words = (
        "The points of %(code)s differ by more than a tenth of the maximum from those declared, so "
        "a comment is needed. Please type for example 80 vì chưa đủ minh chứng."
    )


@dataclass(eq=False)
class CrossMissing(Refusal):
    codes: tuple[str, ...]
    words = "Not scored yet: %(codes)s. Please score them before submitting."

    def _values(self, t: Language) -> dict[str, object]:
        return {"codes": t.joined(self.codes[:10])}


@dataclass(eq=False)
class TooFewToCross(Refusal):
    units: int
    words = (
        "Only %(count)s unit has submitted its sheet; cross-scoring needs at least 3.",
        "Only %(count)s units have submitted their sheets; cross-scoring needs at least 3.",
    )


class NothingAsked(Refusal):
    words = "The criteria table has no items that peers score."


class RoundExists(Refusal):
    words = "Cross-scoring has been opened already. Please follow its progress."


class NoRound(Refusal):
    words = "Cross-scoring has not been opened yet."


class AssignmentChanged(Refusal):
    words = (
        "The units that take part, or the conflicts of interest, have changed. A new assignment is "
        "shown here; please check it."
    )


@dataclass(eq=False)
class StillCrossing(Refusal):
    tasks: int
    until: datetime
    words = (
        (
            "%(count)s cross-scoring is not submitted yet. Cross-scoring can be closed when all "
            "are submitted, or after %(until)s."
        ),
        (
            "%(count)s cross-scorings are not submitted yet. Cross-scoring can be closed when all "
            "are submitted, or after %(until)s."
        ),
    )


class CrossBlind(Refusal):
    words = (
        "Cross-scores are shown when cross-scoring is closed, to units that have submitted all of "
        "their own; to everybody when the score table is opened."
    )


class ApprovalOutdated(Refusal):
    words = (
        "The units have not approved the score table as it is now. The present head or secretary "
        "opens the table and presses “Vote again”."
    )


class PointsNeeded(Refusal):
    words = "Nothing is saved yet. Please type the item's new points (or result) and the reason."
