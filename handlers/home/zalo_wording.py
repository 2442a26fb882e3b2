"""Zalo has no buttons or files, so the sentences that speak of them are worded anew for it."""

from functools import cache

from handlers.toolkit.i18n import N_, Translator, translator

REWORDED = {
    "Invite the rest by QR code": N_("Get the remaining invitation codes"),
    "Whoever represents %(unit)s is asked to press the button when there.": N_(
        "If you represent %(unit)s, please check in when you arrive."
    ),
    "When you arrive at the meeting, please press the button.": N_(
        "When you arrive at the meeting, please check in."
    ),
    "%(unit)s left at %(when)s. If it is back, please press “Present” on this card.": N_(
        "%(unit)s left at %(when)s. If it is back, please check in again."
    ),
    "Not sent yet. Press “Confirm” to send it.": N_("Your vote has not been sent yet."),
    "Named vote: your choice is recorded with your unit's name.": N_(
        "The vote is recorded with your unit's name."
    ),
    "Choose up to %(most)s of %(all)s. Chosen so far: %(count)s.": N_(
        "Choose at most %(most)s of %(all)s."
    ),
    "Please make your choice for place %(place)s of %(all)s.": N_(
        "Please put all %(all)s in order."
    ),
    "All %(count)s units are here": N_("Mark all %(count)s units as present"),
    "All %(count)s hands in favour": N_("Record all %(count)s hands in favour"),
    "Other %(count)s hands in favour": N_("Record the other %(count)s hands in favour"),
    "All hands in favour of all %(count)s": N_("Record all hands in favour of all %(count)s"),
    "More sections": N_("Other sections"),
    "If one is wrong, choose it before the minutes are issued.": N_(
        "If one is wrong, send its number before the minutes are issued."
    ),
    "Please press “Received” so that the sender knows.": N_(
        "Please confirm that you have received this."
    ),
    "Nothing has been saved yet. If this is right, press the button.": N_(
        "Nothing has been saved yet."
    ),
    "To confirm, please press “%(label)s”.": N_("To confirm, please choose “%(label)s”."),
    "Nothing has been done yet. To go ahead, press “%(label)s”.": N_("Nothing has been done yet."),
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
    "Ask a delegate from another unit to press <b>That is right</b> on their phone.": N_(
        "Ask a delegate from another unit to confirm on their phone."
    ),
    "The code holds for 30 minutes. This page changes as soon as it has arrived.": N_(
        "The code is in the next message, and is valid for 30 minutes."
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
    "Send the cluster's %(year)s table here as it is (Word, Excel or PDF), or paste its text. "
    "Nothing changes until it is adopted.": N_(
        "Paste the table for %(year)s here, or upload a Word, Excel or PDF file in the web app."
    ),
    "To use a paper of your own instead of the draft, send its file here.": N_(
        "To use your own document instead of the draft, upload it in the web app."
    ),
    "Send the photo or file here; I will ask for which item.": N_(
        "Send the photo here, and the bot will ask which item it is for."
    ),
    "Please send the files here: PDF, Word, Excel or pictures.": N_(
        "Please send photos here, and upload other files in the web app."
    ),
    "If there is an authorisation, please send it here as a file or a picture.": N_(
        "If there is an authorisation, please send a photo of it."
    ),
    "Or send the agreement as a Word file.": N_("To use a Word file, upload it in the web app."),
    "Or send the finished report as a file: Word, PDF or Excel.": N_(
        "If the report is a file already, paste its text here."
    ),
    "If the whole table is wrong, send the right file here.": N_(
        "If the whole table is wrong, upload the right file in the web app."
    ),
    "To add evidence, send a file or photo (up to 20 MB), or paste a link.": N_(
        "To add: send a photo, or paste a link."
    ),
    "Please send it here, as a file or photos.": N_("Please send photos of it here."),
    "What is the unit's total? Or send the Word or Excel table that it filled in.": N_(
        "What is the unit's total?"
    ),
    "📎 No original yet: send its file or a photo here.": N_(
        "📎 No original yet: send a photo of it here."
    ),
    "📎 Please send a photo or file of the document.": N_(
        "📎 Please send a photo of the document."
    ),
}
"""Maps a message id to the one that stands for it in Zalo."""


@cache
def load_zalo_translator(locale: str) -> Translator:
    """Return a language's translator for Zalo."""
    return translator(locale).reword(REWORDED)
