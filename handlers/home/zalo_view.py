"""What the bot says in Zalo beyond its ordinary screens."""

from collections.abc import Sequence
from enum import StrEnum

from markupsafe import Markup

from handlers.home.welcome_view import link_guides
from handlers.i18n import Translator
from handlers.route import url_of
from handlers.screen import Button, Screen, join_lines, join_paragraphs, to_plain_text
from models.people.access import Seat

TRIAL_WORDS = "kiểm tra kết nối"
"""What an operator sends to see that messages travel both ways. It needs no account."""


class Word(StrEnum):
    """An action that is asked for by the same word in every message."""

    CHANGE = "change"
    SKIP = "skip"
    NEXT = "next"
    SUBMIT = "submit"
    EVIDENCE = "evidence"
    NOTE = "note"
    DETAILS = "details"
    BACK = "back"
    AGREE = "agree"


def name_word(word: Word, t: Translator) -> Markup:
    """Return a word as it is to be typed."""
    return {
        Word.CHANGE: t("<b>change</b>"),
        Word.SKIP: t("<b>skip</b>"),
        Word.NEXT: t("<b>next</b>"),
        Word.SUBMIT: t("<b>submit</b>"),
        Word.EVIDENCE: t("<b>evidence</b>"),
        Word.NOTE: t("<b>note</b>"),
        Word.DETAILS: t("<b>details</b>"),
        Word.BACK: t("<b>back</b>"),
        Word.AGREE: t("<b>agree</b>"),
    }[word]


def build_screen_url(page: str, route: str) -> str:
    """Return the address of a screen on the page."""
    return page.rstrip("/") + url_of(route)


def refer_to_page(title: str, url: str, back: str, t: Translator) -> Screen:
    """Give the link to what cannot be done in Zalo; `back` is where the conversation goes on."""
    text = join_lines(title, t("Please do this on the page:"), url)
    return Screen(text, ((Button(to_plain_text(t("Go back")), back),),), route=back)


def refer_secret_ballot(page: str, route: str, t: Translator) -> Screen:
    """Give the link to a secret ballot."""
    return Screen(join_lines(warn_of_secrecy(t), build_screen_url(page, route)), route=route)


def say_message_discarded(t: Translator) -> Markup:
    """Say that a message was discarded unread."""
    return t("⚠️ That message was neither kept nor counted as a vote.")


def render_zalo_help(page: str, t: Translator, seat: Seat | None = None) -> Screen:
    """Say what can be done in Zalo, and how."""
    text = join_paragraphs(
        join_lines(
            t("• Ask in your own words, for example “when is the deadline”."),
            t("• Choose by sending the letter before a line. Numbers are answers to items."),
            t("• Answer several items at once, a line each: 3=95"),
            t("• Send a photo as evidence, captioned with its item: item 3"),
            t("• Send the signed sheet as photos, captioned: signed sheet"),
            t("• At any item: “change” the last answer, “skip”, “details”, “submit”."),
            t("• Send “sign in” for a code that opens the page."),
        ),
        join_lines(t("Secret ballots and everything else are on the page:"), page),
        link_guides(seat, page, t),
    )
    return Screen(text, route="help.show")


def format_reply_hint(
    t: Translator,
    *,
    has_letters: bool,
    has_code: bool,
    words: Sequence[Word] = (),
    can_agree: bool = False,
) -> Markup:
    """Return the end of a message, which says how to reply."""
    listed = Markup(" · ").join([*(name_word(word, t) for word in words), Markup("<b>MENU</b>")])
    return join_lines(
        t("To confirm, send %(word)s.", word=name_word(Word.AGREE, t))
        if can_agree
        else has_code and t("To confirm, send the code."),
        t("Send a letter, or: %(words)s", words=listed)
        if has_letters
        else t("Or send: %(words)s", words=listed),
    )


def ask_to_confirm_anew(t: Translator) -> Markup:
    """Say that an “agree” has confirmed nothing, above the screen that it may have meant."""
    return t("⚠️ Nothing is confirmed yet. Please read this, and answer as its last lines say.")


def point_to_rest(url: str, t: Translator) -> Markup:
    """End a text that is too long for one message."""
    return t("… The rest is on the page: %(page)s", page=url)


def point_to_others(url: str, t: Translator) -> Markup:
    """Stand in for the buttons that work on the page only."""
    return t("More on the page: %(page)s", page=url)


def offer_task(letter: str, t: Translator) -> str:
    """Return the line below a reminder by which its task is begun in the chat."""
    return t("Send %(letter)s to do it right here.", letter=letter).unescape()


def warn_of_secrecy(t: Translator) -> str:
    """Return the line that goes with every link to a secret ballot."""
    return t(
        "🔒 Secret ballots are cast on the page only. Please do not type a choice in Zalo."
    ).unescape()


def invite_to_talk(page: str, t: Translator) -> str:
    """Tell somebody who is only reminded in Zalo where to agree to more."""
    words = t("To work right here in Zalo, agree to it at %(page)s", page=f"{page.rstrip('/')}/may")
    return words.unescape()


def say_connection_works(t: Translator) -> str:
    """Answer the operator's trial message."""
    return t("✅ Your message has arrived. The connection works both ways.").unescape()


def say_quota_spent(page: str, t: Translator) -> str:
    """Say that the month's messages for conversations are used up."""
    return t(
        "This month's Zalo messages are nearly used up, so the rest is kept for reminders. Your "
        "message was not processed. Please go on at %(page)s",
        page=page,
    ).unescape()
