"""Zalo has no buttons or files, so the sentences that speak of them are worded anew for it."""

from functools import cache

from handlers.i18n import N_, Translator, translator

REWORDED = {
    "Invite the rest by QR code": N_("Get codes for the rest"),
    "Whoever represents %(unit)s is asked to press the button when there.": N_(
        "Whoever represents %(unit)s is asked to check in when there."
    ),
    "Once you are at the meeting, please press the button.": N_(
        "Once you are at the meeting, please check in."
    ),
    "%(unit)s left at %(when)s. If it is back, please press “Present” on this card.": N_(
        "%(unit)s left at %(when)s. If it is back, please check in again."
    ),
    "Not sent yet. Press “Confirm” to send it.": N_("The vote is not sent yet."),
    "A named vote: the choice is recorded with the unit's name.": N_(
        "The vote carries the unit's name."
    ),
    "Choose at most %(most)s of %(all)s; %(count)s chosen.": N_(
        "Choose at most %(most)s of %(all)s."
    ),
    "Please choose place %(place)s of %(all)s.": N_("Please put all %(all)s in order."),
    "All %(count)s units are here": N_("Enter all %(count)s units as present"),
    "All %(count)s agree by hand": N_("Enter that all %(count)s agree by hand"),
    "The other %(count)s agree by hand": N_("Enter that the other %(count)s agree by hand"),
    "Everybody agrees by hand to all %(count)s": N_("Enter that everybody agrees to all %(count)s"),
    "More sections": N_("Other sections"),
    "If one is wrong, choose it before the minutes are issued.": N_(
        "If one is wrong, send its number before the minutes are issued."
    ),
    "Please press “Received” so that the sender knows.": N_(
        "Please confirm that you have received this."
    ),
    "Nothing is saved yet. If this is right, press the button.": N_("Nothing is saved yet."),
    "To confirm, please press “%(label)s”.": N_("To confirm, please choose “%(label)s”."),
    "Nothing is done yet. To go ahead, press “%(label)s”.": N_("Nothing is done yet."),
    "⚠️ That message has not changed your vote. To change it, press “Vote again”.": N_(
        "Your vote stands. To change it, send another code."
    ),
    "That is under “%(place)s”.": N_("Please choose “%(place)s” below."),
    "Nothing was changed. To change it, press “Change”.": N_(
        "Nothing was changed. To change it, send “change”."
    ),
    "To give one unit more time, press its name on the board.": N_(
        "To give one unit more time, choose its name on the board."
    ),
    "Press the button, or type the points, 0 to %(max)s.": N_("Send the points, 0 to %(max)s."),
    "Ask a delegate of another unit to press <b>That is right</b> on their phone.": N_(
        "Ask a delegate of another unit to confirm on their phone."
    ),
    "The code holds for 30 minutes. This page changes as soon as it has arrived.": N_(
        "The code follows in the next message, and holds for 30 minutes."
    ),
    # A bot takes photos, but no other files.
    "Please type the text (at most %(limit)s characters), or send a file or a picture; "
    "what is written under it becomes the text.": N_(
        "Please type the text (at most %(limit)s characters), or send a photo with a caption."
    ),
    "Please paste the text, or send it as a Word file.": N_("Please paste the text here."),
    "Please paste the whole new text, or send it as a Word file.": N_(
        "Please paste the whole new text here."
    ),
    "Send the cluster's table for %(year)s here as it is (Word, Excel or PDF), or paste "
    "its text. Nothing changes until it is adopted.": N_(
        "Paste the table for %(year)s here. A Word, Excel or PDF file goes in on the page."
    ),
    "To use a paper of your own instead of the draft, send its file here.": N_(
        "A paper of your own, in place of the draft, goes in on the page."
    ),
    "Send the photo or file here; I will ask for which item.": N_(
        "Send the photo here; I will ask for which item."
    ),
    "Please send the files here: PDF, Word, Excel or pictures.": N_(
        "Please send photos here. Other files go in on the page."
    ),
    "If there is an authorisation, please send it here as a file or a picture.": N_(
        "If there is an authorisation, please send a photo of it."
    ),
    "Or send the agreement as a Word file.": N_("A Word file goes in on the page."),
    "Or send the finished report as a file: Word, PDF or Excel.": N_(
        "If the report is a file already, paste its text here."
    ),
    "If the whole table is wrong, send the right file here.": N_(
        "If the whole table is wrong, the right file goes in on the page."
    ),
    "To add: send a file or a picture (at most 20 MB), or paste a link.": N_(
        "To add: send a photo, or paste a link."
    ),
    "Please send it here, as a file or photos.": N_("Please send photos of it here."),
    "What is the unit's total? Or send the Word or Excel table that it filled in.": N_(
        "What is the unit's total?"
    ),
    "📎 No original yet: send its file or a photo here.": N_(
        "📎 No original yet: send a photo of it here."
    ),
    "📎 Please send a picture or a file of the paper.": N_("📎 Please send a photo of the paper."),
}
"""Maps a message id to the one that stands for it in Zalo."""


@cache
def load_zalo_translator(locale: str) -> Translator:
    """Return a language's translator for Zalo."""
    return translator(locale).reword(REWORDED)
