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

    def describe(self, t: Language) -> Markup:
        """Return the sentence in the reader's language."""
        values = self._get_values(t)
        if isinstance(self.words, str):
            return t(self.words, **values)
        return t.n(*self.words, next(iter(vars(self).values())), **values)

    def _get_values(self, t: Language) -> dict[str, object]:
        """Return the values of the sentence's placeholders."""
        return {name: _format_value(value, t) for name, value in vars(self).items()}


def _format_value(value: object, t: Language) -> object:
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
    words = "That screen is out of date. Here is the current one; please choose again."


class UnknownButton(Refusal):
    words = "That option is no longer available. Please use the current screen."


class Unread(Refusal):
    """The second tap of a double tap: its button appeared a moment ago."""

    words = "Your second press was ignored, because this screen had only just appeared."
    aside = True


class SentTwice(Unread):
    """The text that has just brought a question has come again."""

    words = (
        "The same message came twice, so the second was not counted. "
        "If you mean it here too, send it once more."
    )


class NotUnderstood(Refusal):
    words = "There is nothing to type here. Please choose below."


@dataclass
class WordsLeftOver(Refusal):
    text: str
    words = (
        "Nothing was done, because “%(text)s” was not clear. Please rephrase it, one request at a "
        "time."
    )


class FileNotExpected(Refusal):
    words = "No file or photo is needed here. Please type your answer or choose below."


class PrivateOnly(Refusal):
    words = "Please do this in the private chat with the bot."


class RemindedToday(Refusal):
    words = (
        "These units have already been reminded today, or have nobody who has joined. Please try "
        "again tomorrow."
    )


# -- texts -----------------------------------------------------------------------------------------


class TitleInName(Refusal):
    words = "Please send the name first, then a comma and the title: An Nguyen, Director"


class UnitForName(Refusal):
    words = "Please send a person's name and title, not a unit's name: An Nguyen, Director"


@dataclass(eq=False)
class NotAName(Refusal):
    text: str
    words = "“%(text)s” was not saved. Please write a name or title in full, with capitals."


class NothingTyped(Refusal):
    words = "The answer is empty. Please enter it again."


@dataclass(eq=False)
class TextTooLong(Refusal):
    limit: int
    words = (
        "The text is too long: at most %(limit)s characters. Please shorten it and send it again."
    )


class HiddenCharacters(Refusal):
    words = "The text contains hidden characters or line breaks. Please type it on one line."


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
    words = "“%(text)s” is not a number. Please type a number such as 92 or 92.5."

    def _get_values(self, _t: Language) -> dict[str, object]:
        return {"text": self.text[:30]}


@dataclass(eq=False)
class AmbiguousNumber(NotANumber):
    """A typed number has two readings; `one` and `other` spell them unambiguously."""

    one: str
    other: str
    words = "“%(text)s” could mean two different numbers. Please type %(one)s or %(other)s."

    def _get_values(self, t: Language) -> dict[str, object]:
        return {**super()._get_values(t), "one": self.one, "other": self.other}


@dataclass(eq=False)
class NegativeNumber(Refusal):
    text: str
    words = "The number cannot be negative. Please try again."


@dataclass(eq=False)
class TooManyDecimals(Refusal):
    text: str
    places: int
    words = "Please use no more than two decimal places, such as 92.55."


@dataclass(eq=False)
class NumberTooLarge(Refusal):
    limit: Decimal
    words = "That number is too large (the limit is %(limit)s). Please check it and try again."


@dataclass(eq=False)
class OutOfRange(Refusal):
    limit: Decimal
    words = "That number is above the maximum (%(limit)s). Please try again."


@dataclass(eq=False)
class TooLow(Refusal):
    limit: Decimal
    words = "That number is below the minimum (%(limit)s). Please try again."


@dataclass(eq=False)
class WholeNumberNeeded(Refusal):
    text: str
    words = "Please enter a whole number: 0, 1, 2 …"


# -- dates -----------------------------------------------------------------------------------------


@dataclass(eq=False)
class NotADate(Refusal):
    shown: str
    words = (
        "“%(shown)s” was not recognised as a date. Please type something like 15/11 or 15/11 17:00."
    )

    def _get_values(self, _t: Language) -> dict[str, object]:
        return {"shown": self.shown[:30]}


@dataclass(eq=False)
class NoSuchDay(Refusal):
    """The calendar has no such day: 31/02, or a weekday that the date does not fall on."""

    shown: str
    words = "There is no such date as “%(shown)s”. Please type another, such as 15/11."

    def _get_values(self, _t: Language) -> dict[str, object]:
        return {"shown": self.shown[:30]}


@dataclass(eq=False)
class DateInPast(Refusal):
    moment: datetime
    words = "%(moment)s has passed. Please choose a later time."


@dataclass(eq=False)
class DateTooFar(Refusal):
    moment: datetime
    words = "%(moment)s is more than two years ahead. Please check the year."


@dataclass(eq=False)
class DateInFuture(Refusal):
    day: date
    words = "%(day)s is in the future. Please check the date."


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

    def describe(self, t: Language) -> Markup:
        """Return the sentence, naming the file's type if it is known."""
        if self.found == ".heic":
            return t(
                "This photo is in the HEIC format, which cannot be read here. Send it as JPEG, "
                "or send a screenshot of it."
            )
        if not self.found:
            return t(
                "This type of file is not recognised. Please send a PDF, a Word document (.docx), "
                "an Excel workbook (.xlsx) or a picture (JPEG, PNG)."
            )
        return t(
            "Files of type %(found)s are not accepted. Please send a PDF, a Word document "
            "(.docx), an Excel workbook (.xlsx) or a picture (JPEG, PNG).",
            found=self.found,
        )


class LettersGarbled(Refusal):
    """Saving the damaged file again would keep its question marks, so its source is asked for."""

    words = (
        "Some letters in this file are garbled or have become “?”. Please go back to the original "
        "in Word or Excel, and send that, or save it as UTF-8."
    )


@dataclass(eq=False)
class FileToSaveAs(FileKindUnknown):
    """A document in an older or foreign format, which its program can save as `wanted`."""

    wanted: str = ""

    def describe(self, t: Language) -> Markup:
        """Return the sentence that says how to save the file in an accepted format."""
        return t(
            "This file is of type %(found)s. Please open it, use “Save As” to save it as "
            "%(wanted)s, and send the new file.",
            found=self.found,
            wanted=self.wanted,
        )


class FileLocked(Refusal):
    words = "The file is password-protected. Please save it without a password and send it again."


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
    words = "The PDF has no pages. Please check it and send it again."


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
    words = "You can only send one file here. Please choose one."


class FileUnavailable(Refusal):
    """The file could not be downloaded or stored just now."""

    words = "The file could not be received just now. Please send it again in a few minutes."


class StoreFull(Refusal):
    words = (
        "The file was not saved, because the server's storage is full. Please tell the "
        "administrator. You can send a link to the document instead."
    )


class FileLost(Refusal):
    """The store has no file under this hash, or the file's content does not match it."""

    words = (
        "The stored file cannot be found. Please inform the administrator and send the file again."
    )


class MessageNotRead(Refusal):
    words = (
        "The bot cannot read this kind of message. Please send it, or your table, as plain text."
    )


class EditNotRead(Refusal):
    words = "The bot does not read edited messages. Please send a new one."


class ForwardNotTaken(Refusal):
    words = "The bot does not act on forwarded messages. If you meant it, please type it yourself."


class ReplyNotTaken(Refusal):
    words = (
        "Nothing was recorded: the message that you replied to does not take this answer. "
        "Please use its buttons, if it still has any."
    )
