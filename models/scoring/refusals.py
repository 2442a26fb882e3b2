"""Refusals about periods, sheets, evidence, appraisal, cross-scoring and the score table."""

from dataclasses import dataclass
from datetime import datetime
from decimal import Decimal

from markupsafe import Markup

from models.scoring.rules.stages import Stage
from models.shared.language import Language
from models.shared.refusals import Refusal

# -- periods and sheets ----------------------------------------------------------------------------


@dataclass(eq=False)
class PeriodOver(Refusal):
    at: datetime
    words = "Submissions closed at %(at)s. Please contact the head of the cluster."


@dataclass(eq=False)
class ItemOver(Refusal):
    code: str
    at: datetime
    words = (
        "The deadline for item %(code)s passed at %(at)s. Please contact the head of the cluster."
    )


class PeriodExists(Refusal):
    words = "This period has already been opened. You can follow it on the progress board."


class PeriodCancelled(Refusal):
    words = "The head of the cluster has cancelled this period."


class UnitLeft(Refusal):
    words = "This unit has left the cluster, so it does not submit a sheet."


class ReturnStands(Refusal):
    words = (
        "The sheet has changed since it was submitted, so the return cannot be undone. The unit "
        "must submit it again."
    )


class NeedsNoTime(Refusal):
    words = "The sheet has been submitted, so it needs no extension."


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
        "The year's result is based on its other periods. Please agree on each of their score "
        "tables first."
    )


class ComesOfPeriods(Refusal):
    words = (
        "These points come from the year's other periods, and are not scored here. To change "
        "them, record the agreed points in the score table."
    )


class PeriodNotInTable(Refusal):
    words = (
        "This year's criteria table does not cover this period. Please choose another one, or add "
        "it on the sheet “Kỳ chấm” of the table's Excel file."
    )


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
    words = "The sheet is no longer awaiting approval: it has been changed or returned."


class SheetNotHandedIn(Refusal):
    words = "The sheet is not currently submitted."


class UnitSubmittedItself(Refusal):
    words = "The unit has submitted a sheet itself, so nobody can enter one on its behalf."


class ProxyForOwnUnit(Refusal):
    words = "This is your own unit. Please use its self-assessment."


class ProxyChanged(Refusal):
    words = "This sheet has just changed. Please check it again."


class EnteredByProxy(Refusal):
    words = "This sheet was entered on the unit's behalf. Please open it to see what can be done."


@dataclass(eq=False)
class ReceivedDayNeeded(Refusal):
    year: int
    words = "Please type a day between 01/01/%(year)s and today, such as 28/12."

    def _get_values(self, _t: Language) -> dict[str, object]:
        return {"year": str(self.year)}  # a part of a date, also for a school


@dataclass(eq=False)
class NotTypedPoints(Refusal):
    code: str
    words = "Please type the total, or a code and its points on each line, such as %(code)s=20."


class TotalsNeeded(Refusal):
    words = "Please type each unit's name, and then its total."


@dataclass(eq=False)
class OneTotalNeeded(Refusal):
    text: str
    words = "“%(text)s” needs exactly one total behind the name. Please send the message again."


@dataclass(eq=False)
class NameFitsNone(Refusal):
    name: str
    words = "It is not clear which unit “%(name)s” is. Please send the message again with its name."


@dataclass(eq=False)
class NameFitsSeveral(Refusal):
    name: str
    units: str
    words = "“%(name)s” fits several units: %(units)s. Please send the message again in full."


@dataclass(eq=False)
class UnitNamedTwice(Refusal):
    name: str
    words = "“%(name)s” is named twice. Please send the message again, with one total for it."


class OneDayNeeded(Refusal):
    words = "Please give one day for the whole message, or one behind each total."


class UnitHasNoSheet(Refusal):
    words = "This review asks for no sheet from it."


class FileNeedsWithdrawal(Refusal):
    words = (
        "The file was not kept, because the sheet has been submitted. Type “withdraw my "
        "submission”, then send the file and submit again."
    )


class FileTooLate(Refusal):
    words = (
        "The file was not kept, because the sheet is closed. Only an item that you may still "
        "explain takes evidence."
    )


class FileBeforeScoring(Refusal):
    words = (
        "The file was not kept, because none is needed here and self-scoring has not opened yet. "
        "If it is your sheet or evidence, please send it again then."
    )


class FileBeforeChoice(Refusal):
    words = (
        "The file was not kept, because I cannot tell what it is for. If it is needed, please "
        "choose its task first, and then send it again."
    )


class FileBesideQuestion(Refusal):
    words = (
        "The file was not kept, because this question needs none. If it is evidence, send it "
        "again with the item's code as its caption."
    )


class TextFileNotRead(Refusal):
    words = (
        "The file was not kept. A CSV or text file must be the criteria table, with your points "
        "in a “Self-score” column. Send evidence as PDF, Word, Excel or a photo."
    )


@dataclass(eq=False)
class ColumnDoesNotFit(Refusal):
    given: int
    needed: int
    words = (
        "The sheet needs %(needed)s figures, but the pasted column has %(given)s, so nothing was "
        "saved. Please paste it together with the items' names."
    )


@dataclass(eq=False)
class ColumnOutOfPlace(Refusal):
    figure: str
    code: str
    words = (
        "In the pasted column, %(figure)s may not belong to %(code)s, so nothing was saved. "
        "Please paste it together with the items' names."
    )


@dataclass(eq=False)
class ColumnTotalDiffers(Refusal):
    written: Decimal
    added: Decimal
    words = (
        "The column's total is %(written)s, but its points add up to %(added)s, so nothing was "
        "saved. Please check the figures and paste it again."
    )


@dataclass(eq=False)
class NotOwnColumn(Refusal):
    heading: str
    words = (
        "“%(heading)s” is not the column of self-scores, so nothing was saved. Please paste the "
        "column “Self-score”."
    )


class ColumnNeeded(Refusal):
    words = (
        "It is not clear which of the pasted figures are the self-scores. Please copy only the "
        "column “Self-score” and paste it here."
    )


@dataclass(eq=False)
class PasteTooLong(Refusal):
    pieces: int
    characters: int
    words = (
        "A pasted table can have up to %(pieces)s messages and %(characters)s characters. "
        "Please save what has been read, then paste the rest."
    )


class PasteAgain(Refusal):
    words = "The sheet has just changed, so the pasted points were not saved. Please paste again."


class NoSelfScores(Refusal):
    words = "This file has no “Self-score” column with points for this period's criteria."


@dataclass(eq=False)
class SheetFilesFull(Refusal):
    most: int
    words = "A sheet can have up to %(most)s files. Please remove one first."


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
    words = "Item %(code)s needs more than one number. Please open it and enter them one by one."


@dataclass(eq=False)
class TargetFieldEmpty(Refusal):
    words = "Enter the target in the cell below."


@dataclass(eq=False)
class UnknownItem(Refusal):
    text: str
    words = "There is no item “%(text)s”. Please type its code as it appears in the table."

    def _get_values(self, _t: Language) -> dict[str, object]:
        return {"text": self.text[:30]}


class ItemNeeded(Refusal):
    words = "No points were changed. Which item is it? Please try again with its code or name."


@dataclass(eq=False)
class ItemUnclear(Refusal):
    name: str
    codes: str
    words = "“%(name)s” matches several items: %(codes)s. Please try again with the code."

    def _get_values(self, _t: Language) -> dict[str, object]:
        return {"name": self.name[:60], "codes": self.codes}


@dataclass(eq=False)
class ChangedMeanwhile(Refusal):
    name: str
    code: str
    words = (
        "%(name)s has just changed item %(code)s. Please check the new answer here, and change it "
        "again if needed."
    )


class NothingToUndo(Refusal):
    words = (
        "This cannot be undone, because the item has changed since. Please check its current "
        "answer."
    )


class ItemByItemRequired(Refusal):
    words = "In this cluster, each item must be answered separately. Nothing was saved."


class NobodyOwes(Refusal):
    words = "There is nobody to remind: all units have submitted, or submissions have closed."


# -- evidence --------------------------------------------------------------------------------------


@dataclass(eq=False)
class EvidenceFull(Refusal):
    limit: int
    words = "An item can have up to %(limit)s documents. Please remove one first."


class EvidenceGone(Refusal):
    words = "This document has been removed. Please check the item's current evidence."


class NotALink(Refusal):
    words = (
        "That is not a valid link. It must begin with http:// or https:// and must not contain a "
        "password."
    )


@dataclass(eq=False)
class DecisionIncomplete(Refusal):
    """A typed decision lacks the parts in `missing`: "number", "date" or "issuer"."""

    missing: tuple[str, ...]
    words = (
        "Still missing: %(missing)s. Please type everything in one message, for example: Số "
        "123/QĐ-UBND ngày 12/03/2026 của UBND tỉnh"
    )

    def _get_values(self, t: Language) -> dict[str, object]:
        parts = {
            "number": t("reference number"),
            "date": t("full date"),
            "issuer": t("issuer"),
        }
        return {"missing": t.joined([parts[part] for part in self.missing])}


class NoDocumentDetails(Refusal):
    words = (
        "This message was not saved, because it is not a link or a document number. You can add "
        "evidence at any time before you submit the sheet."
    )


class NothingToDescribe(Refusal):
    words = (
        "None of this item's documents needs a number. Please send the file first, or choose a "
        "document to correct."
    )


# -- workbooks -------------------------------------------------------------------------------------


class NotOurWorkbook(Refusal):
    words = (
        "This file is not the sheet's workbook, or its layout has been changed. Please download "
        "the workbook here, fill it in and send it back. Or send the cluster's table with your "
        "points in a “Self-score” column."
    )


@dataclass(eq=False)
class OtherSheetsWorkbook(Refusal):
    """The workbook belongs to another sheet; `same_unit` if that is the sender's unit's too.

    It holds only ids, because not everybody may learn whose file it is.
    """

    sheet_id: int
    unit_id: int
    same_unit: bool

    def describe(self, t: Language) -> Markup:
        """Return the refusal's text, with advice if the workbook is the unit's own."""
        if self.same_unit:
            return t(
                "This workbook is for a different period. Please open that period's sheet and "
                "send it there."
            )
        return t("This workbook belongs to another sheet. Nothing has been changed.")


class OldWorkbook(Refusal):
    words = (
        "The sheet has changed since this workbook was downloaded, so nothing was saved. Please "
        "download it again and copy your new values over."
    )


class WorkbookTooLarge(Refusal):
    words = (
        "The workbook is much larger than a self-assessment should be. Please download it again "
        "and fill in only the yellow cells."
    )


class NoWorkbookChanges(Refusal):
    words = "The workbook has no changes to save."


class RowMissing(Refusal):
    words = "Its row is missing from the file, so its answer is unchanged."


@dataclass(eq=False)
class PointsTyped(Refusal):
    column: str
    words = (
        "Points are calculated automatically. Please enter the result in column %(column)s instead."
    )


class WorkbookAgain(Refusal):
    """The workbook's preview is outdated; the same file can be sent and compared again."""

    words = "The sheet has just changed, so nothing was saved from the file. Please send it again."


class CellEmpty(Refusal):
    words = "The cell is empty. Please enter a number (0 if there is none)."


class FormulaInCell(Refusal):
    words = "There is a formula in the cell. Please enter the value itself."


@dataclass(eq=False)
class MarkNeeded(Refusal):
    text: str
    words = (
        "“%(text)s” is not valid here. Please enter x if the item was not assigned, or leave the "
        "cell empty."
    )


class MarkedAndAnswered(Refusal):
    words = (
        "The item has a result and is marked as not assigned as well. Please keep one of the two."
    )


# -- stages and agreeing ---------------------------------------------------------------------------


class OwnUnit(Refusal):
    words = "You cannot score or appraise your own unit. Another unit does this."


@dataclass(eq=False)
class WrongStage(Refusal):
    stage: Stage
    words = "This cannot be done while the period is at the “%(stage)s” step."

    def _get_values(self, t: Language) -> dict[str, object]:
        return {"stage": self.stage.describe(t)}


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
class SheetsAwaited(Refusal):
    units: int
    words = (
        "%(count)s unit still has time to submit its sheet. The head can end it sooner.",
        "%(count)s units still have time to submit their sheets. The head can end it sooner.",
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
    words = "Objections closed at %(at)s. Please contact the head of the cluster."


@dataclass(eq=False)
class ObjectionsUntil(Refusal):
    at: datetime
    words = "Units may object until %(at)s. The head of the cluster can end that sooner."


@dataclass(eq=False)
class ObjectionsWaiting(Refusal):
    count: int
    words = (
        "%(count)s objection has not been answered. Please answer it first.",
        "%(count)s objections have not been answered. Please answer them first.",
    )


@dataclass(eq=False)
class ExplanationsWaiting(Refusal):
    count: int
    words = (
        "%(count)s explanation has not been answered. Please answer it first.",
        "%(count)s explanations have not been answered. Please answer them first.",
    )


class ObjectedAlready(Refusal):
    words = "Your unit's objection to this item has been received and is awaiting a reply."


class AnsweredAlready(Refusal):
    words = "This has already been answered."


class OtherOfficeNeeded(Refusal):
    words = "The second confirmation must come from another unit."


class NoReopening(Refusal):
    words = "There is no pending request to reopen."


class ReopeningWaits(Refusal):
    words = "A request to reopen is already waiting for the second confirmation."


class ChangeNeedsApproval(Refusal):
    words = (
        "This change needs a vote, or a request from the head that another office holder confirms."
    )


class PointsUnchanged(Refusal):
    words = "The item already has these points. Please type the correct ones."


class NoSuchGround(Refusal):
    """The criteria table has no such ground of ineligibility, or the unit does not have it."""

    words = "This ground of ineligibility does not apply here. Please choose again."


# -- appraisal and explanations --------------------------------------------------------------------


@dataclass(eq=False)
class ItemsWaiting(Refusal):
    count: int
    words = (
        "%(count)s item has not been appraised. Please appraise it before sending the result.",
        "%(count)s items have not been appraised. Please appraise them before sending the result.",
    )


@dataclass(eq=False)
class ChangeNeedsReason(Refusal):
    code: str
    words = (
        "The points for item %(code)s differ from the self-score, so a reason is needed. Please "
        "type the points, then “because” and the reason."
    )


@dataclass(eq=False)
class LeftOut(Refusal):
    code: str
    words = (
        "Item %(code)s does not count for this unit (it is not assigned, or its part was left "
        "blank), so it cannot be given points. Only the unit can change that, if its sheet is "
        "returned."
    )


class NotTold(Refusal):
    words = "The appraisal result has not been sent to the unit yet."


@dataclass(eq=False)
class ExplanationLate(Refusal):
    at: datetime
    words = "Explanations closed at %(at)s. Please contact the head of the cluster."


@dataclass(eq=False)
class ExplainedAlready(Refusal):
    code: str
    words = "The unit has already explained item %(code)s; each item is explained once."


@dataclass(eq=False)
class NothingDiffers(Refusal):
    code: str
    words = "The unit's self-score for item %(code)s was accepted."


# -- cross-scoring ---------------------------------------------------------------------------------


class NotYourTask(Refusal):
    words = "This cross-scoring is not assigned to your unit. Please go to the home screen."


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
        "a comment is needed. Please type the points, then “because” and your comment."
    )


@dataclass(eq=False)
class CrossMissing(Refusal):
    codes: tuple[str, ...]
    words = "Not scored yet: %(codes)s. Please score them before submitting."

    def _get_values(self, t: Language) -> dict[str, object]:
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
        "The units have not approved the score table as it stands. The current head or secretary "
        "should open the table and choose “Vote again”."
    )


class TableBeingVoted(Refusal):
    words = "The units are still voting on the score table. Please wait for the result."


class PointsNeeded(Refusal):
    words = (
        "Nothing has been saved yet. Please type the item's new points (or result) and the reason."
    )


@dataclass(eq=False)
class DeductionNeeded(Refusal):
    code: str
    words = (
        "Nothing has been saved yet. Please type how many points this item takes off in all, "
        "for example “%(code)s 2 because …”."
    )
