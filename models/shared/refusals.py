"""The base class of refusals, and the refusals that any subject may raise.

Each subject has its own in its `refusals.py`. A refusal's sentence is part of its class.
"""

from dataclasses import dataclass
from datetime import date, datetime
from decimal import Decimal
from typing import ClassVar

from markupsafe import Markup

from models.shared.language import Language


class Refusal(Exception):  # noqa: N818 - a refusal is expected, not an error
    """An expected "no": it is shown as one sentence, and nothing has changed.

    `words` says what is wrong and what the person can do next. It is an English message id, in
    which `%(name)s` is the field of that name. A pair is singular and plural, chosen by the first
    field, which is `%(count)s`.
    """

    words: ClassVar[str | tuple[str, str]]
    aside: ClassVar[bool] = False
    """Shown as a brief toast, not as an alert that has to be dismissed."""

    def said(self, t: Language) -> Markup:
        """Return the sentence in the reader's language."""
        values = self._values(t)
        if isinstance(self.words, str):
            return t(self.words, **values)
        return t.n(*self.words, next(iter(vars(self).values())), **values)

    def _values(self, t: Language) -> dict[str, object]:
        """Return the values of the sentence's placeholders."""
        return {name: _said(value, t) for name, value in vars(self).items()}


def _said(value: object, t: Language) -> object:
    match value:
        case datetime():
            return t.moment(value)
        case date():
            return t.date(value)
        case Decimal():
            return t.points(value)
    return value


# -- cards and buttons -----------------------------------------------------------------------------


class StaleCard(Refusal):
    words = "That card is old. The current one is shown here; please choose again."


class UnknownButton(Refusal):
    words = "That button is no longer valid. Please use the current card."


class Unread(Refusal):
    """The second tap of a double tap: its button appeared a moment ago."""

    words = "The second press was not counted, as this has only just come up."
    aside = True


class SentTwice(Unread):
    """The text that has just brought a question has come again."""

    words = (
        "The same message came twice, so the second was not counted. "
        "If you mean it here too, send it once more."
    )


class NotUnderstood(Refusal):
    words = "Nothing is to be typed on this screen. Please press one of its buttons."


@dataclass
class WordsLeftOver(Refusal):
    text: str
    words = (
        "Nothing was done, because I am not sure what “%(text)s” means here. Please say it again "
        "more plainly, one thing at a time."
    )


class FileNotExpected(Refusal):
    words = "No file or picture is needed here. Please answer in words or press a button."


class PrivateOnly(Refusal):
    words = "Please do this in the private chat with the bot."


class RemindedToday(Refusal):
    words = (
        "These units have been reminded today already, or nobody of theirs has joined. Please try "
        "again tomorrow."
    )


# -- texts -----------------------------------------------------------------------------------------


class NothingTyped(Refusal):
    words = "The answer is empty. Please enter it again."


@dataclass(eq=False)
class TextTooLong(Refusal):
    limit: int
    words = (
        "The text is too long: at most %(limit)s characters. Please shorten it and send it again."
    )


class HiddenCharacters(Refusal):
    words = "The text holds hidden characters or several lines. Please type it on one line."


class ReasonNeeded(Refusal):
    words = "The reason is missing or too short. Please say more, so that the unit understands."


class WhyNeeded(ReasonNeeded):
    """A reason is missing where nothing is to be corrected, as for an excuse or a cancellation."""

    words = "The reason is missing or too short. Please type it in a few words."


# -- numbers ---------------------------------------------------------------------------------------


@dataclass(eq=False)
class NotANumber(Refusal):
    """What was typed is no number, or could be read as two ("1.000")."""

    text: str
    words = "“%(text)s” is not read as a number. Please type a number such as 92 or 92,5."

    def _values(self, _t: Language) -> dict[str, object]:
        return {"text": self.text[:30]}


@dataclass(eq=False)
class AmbiguousNumber(NotANumber):
    """A typed number has two readings; `one` and `other` spell them unambiguously."""

    one: str
    other: str
    words = "“%(text)s” can mean two numbers. Please type %(one)s or %(other)s."

    def _values(self, t: Language) -> dict[str, object]:
        return {**super()._values(t), "one": self.one, "other": self.other}


@dataclass(eq=False)
class NegativeNumber(Refusal):
    text: str
    words = "A number below zero is not accepted. Please enter again."


@dataclass(eq=False)
class TooManyDecimals(Refusal):
    text: str
    places: int
    words = "At most two decimals are accepted, for example 92,55. Please enter again."


@dataclass(eq=False)
class NumberTooLarge(Refusal):
    limit: Decimal
    words = "The number is too large (at most %(limit)s). Please check it and enter again."


@dataclass(eq=False)
class OutOfRange(Refusal):
    limit: Decimal
    words = "The number exceeds the largest that is allowed (%(limit)s). Please enter again."


@dataclass(eq=False)
class TooLow(Refusal):
    limit: Decimal
    words = "The number is below the lowest that is allowed (%(limit)s). Please enter again."


@dataclass(eq=False)
class WholeNumberNeeded(Refusal):
    text: str
    words = "Please enter a whole number: 0, 1, 2 …"


# -- dates -----------------------------------------------------------------------------------------


@dataclass(eq=False)
class NotADate(Refusal):
    shown: str
    words = "“%(shown)s” is not read as a date. Please type for example 15/11 or 15/11 17:00."

    def _values(self, _t: Language) -> dict[str, object]:
        return {"shown": self.shown[:30]}


@dataclass(eq=False)
class NoSuchDay(Refusal):
    """The calendar has no such day: 31/02, or a weekday that the date does not fall on."""

    shown: str
    words = (
        "The calendar has no such day: “%(shown)s”. Please type another date, for example 15/11."
    )

    def _values(self, _t: Language) -> dict[str, object]:
        return {"shown": self.shown[:30]}


@dataclass(eq=False)
class DateInPast(Refusal):
    moment: datetime
    words = "%(moment)s has passed. Please choose a later moment."


@dataclass(eq=False)
class DateTooFar(Refusal):
    moment: datetime
    words = "%(moment)s is more than two years ahead. Please check the year."


@dataclass(eq=False)
class DateInFuture(Refusal):
    day: date
    words = "%(day)s is still to come. Please check the date."


# -- files -----------------------------------------------------------------------------------------


@dataclass(eq=False)
class FileTooLarge(Refusal):
    limit: int
    words = "The file is larger than %(limit)s MB. Please send a smaller file."


class FileEmpty(Refusal):
    words = "The file is empty. Please check it and send it again."


@dataclass(eq=False)
class FileKindUnknown(Refusal):
    """A file's content is of no accepted type; `found` is its extension (".exe"), if known."""

    found: str = ""

    def said(self, t: Language) -> Markup:
        """Return the sentence, naming the file's type if it is known."""
        if self.found == ".heic":
            return t(
                "This photo is in the HEIC format, which cannot be read here. Send it as JPEG, "
                "or send a screenshot of it."
            )
        if not self.found:
            return t(
                "The content of this file is not recognised. Please send a PDF, a Word document "
                "(.docx), an Excel workbook (.xlsx) or a picture (JPEG, PNG)."
            )
        return t(
            "The content of this file is of the kind %(found)s, which is not accepted. Please send "
            "a PDF, a Word document (.docx), an Excel workbook (.xlsx) or a picture (JPEG, PNG).",
            found=self.found,
        )


@dataclass(eq=False)
class FileToSaveAs(FileKindUnknown):
    """A document in an older or foreign format, which its program can save as `wanted`."""

    wanted: str = ""

    def said(self, t: Language) -> Markup:
        """Return the sentence that says how to save the file in an accepted format."""
        return t(
            "This is a file of the kind %(found)s. Please open it, choose “Save As” and the kind "
            "%(wanted)s, and send the new file.",
            found=self.found,
            wanted=self.wanted,
        )


class FileLocked(Refusal):
    words = "The file has a password. Please save it without one and send it again."


class FileDamaged(Refusal):
    words = "The file cannot be read: it may be damaged. Please open it to check and send it again."


@dataclass(eq=False)
class ReadingTooSlow(Refusal):
    seconds: int
    words = (
        "The file could not be read within %(seconds)s seconds; nothing has changed. Please copy "
        "only the part that is needed into a new file and send that."
    )


class ReadingStopped(Refusal):
    """The worker process died, or ran out of memory."""

    words = (
        "Reading the file was interrupted; nothing has changed. Please send it again. If that "
        "fails too, copy only the part that is needed into a new file."
    )


@dataclass(eq=False)
class TooMuchToRead(Refusal):
    rows: int
    columns: int
    pages: int
    words = (
        "This is too long to be read: at most %(rows)s rows, %(columns)s columns or %(pages)s PDF "
        "pages. Please copy only the part that is needed into a new file and send that."
    )


class OldWordUnreadable(Refusal):
    """LibreOffice is not installed, or could not convert the file."""

    words = (
        "This is an old Word file (.doc), whose text cannot be read here. Please open it in Word, "
        "choose File → Save As → Word Document (.docx), and send the new file."
    )


class PdfWithoutText(Refusal):
    words = (
        "This PDF is a scan, or its text cannot be extracted. Please ask its author for the Word "
        "or Excel file and send that, or type the table into the Excel template."
    )


class PictureNotRead(Refusal):
    words = (
        "A table cannot be read from a picture. Please ask its author for the Word or Excel file "
        "and send that, or type the table into the Excel template."
    )


class PdfEmpty(Refusal):
    words = "The PDF file has no page. Please check it and send it again."


@dataclass(eq=False)
class ImageTooLarge(Refusal):
    limit: int
    words = "The picture is larger than %(limit)s million pixels. Please send it in a smaller size."


class ZipBomb(Refusal):
    words = "The document is too large when unpacked. Please save it as PDF and send it again."


class HasMacros(Refusal):
    words = (
        "The document contains macros. Please save it without macros, or as PDF, and send it again."
    )


class OneFileOnly(Refusal):
    words = "Only one file is taken here. Please choose one."


class FileUnavailable(Refusal):
    """The file could not be downloaded or stored just now."""

    words = "The file could not be received just now. Please send it again in a few minutes."


class StoreFull(Refusal):
    words = (
        "The file was not kept: the place for files on this server is full. Please inform the "
        "administrator; a link to the document can be sent instead."
    )


class FileLost(Refusal):
    """The store has no file under this hash, or the file's content does not match it."""

    words = (
        "The stored file cannot be found. Please inform the administrator and send the file again."
    )


class EditNotRead(Refusal):
    words = "An edited message changes nothing; please send a new one."


class ForwardNotTaken(Refusal):
    words = "Nothing was done for the forwarded message. If you mean it, please write it yourself."


class ReplyNotTaken(Refusal):
    words = (
        "Nothing was recorded: the message that you replied to does not take this answer. "
        "Please use its buttons, if it still has any."
    )
