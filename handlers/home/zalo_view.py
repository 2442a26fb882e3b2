"""What the bot says in Zalo beyond its ordinary screens."""

import re
from collections.abc import Sequence
from dataclasses import replace
from enum import StrEnum

from markupsafe import Markup

from handlers.formatting import bold
from handlers.home.help_view import explain_main_jobs, link_guides
from handlers.i18n import Translator
from handlers.route import pack, url_of
from handlers.screen import Button, Screen, join_lines, join_paragraphs, to_plain_text
from handlers.voting.words import format_title
from models.people.access import Right, Seat, has_right
from models.voting.queries.ballot import BallotState

TRIAL_WORDS = "kiểm tra kết nối"
"""What an operator sends to see that messages travel both ways. It needs no account."""
FEW = 4
"""So many of the buttons that need the page are named."""
_TITLES_SHOWN, _TITLE = 3, 120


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
    """Return the address of a screen on the page; empty if others cannot reach the page."""
    return page and page.rstrip("/") + url_of(route)


def refer_to_page(
    title: str, url: str, back: str, t: Translator, seat: Seat | None = None
) -> Screen:
    """Say where to do what Zalo cannot; `back` is where the conversation goes on."""
    way = join_lines(t("Please do this on the page:"), url) if url else _explain_detour(seat, t)
    rows = ((Button(to_plain_text(t("Go back")), back, role="back"),),)
    return Screen(join_lines(title, way), rows, route=back)


def point_to_page(
    labels: Sequence[str], url: str, seat: Seat | None, t: Translator, *, is_due: bool
) -> Markup:
    """Name what a screen offers on the page only. `is_due`: it is the reader's next step."""
    names = [re.sub(r"^\W+", "", label) for label in dict.fromkeys(labels)]
    listed = ", ".join(names[:FEW]) + "…" * bool(names[FEW:])
    what = listed or t("Papers to print")
    if url:
        return t("📄 On the page (%(what)s): %(page)s", what=what, page=url)
    if is_due:
        return join_lines(f"📄 {what}", _explain_detour(seat, t))
    if seat and has_right(seat, Right.PREPARE):
        return t("📄 At the computer that runs the program: %(what)s", what=what)
    return Markup()


def _explain_detour(seat: Seat | None, t: Translator) -> Markup:
    """Say how to get at a page that opens only on the computer that runs the program."""
    if seat and has_right(seat, Right.PREPARE):
        return t(
            "Please open the page on the computer that runs the program. If it asks for a code, "
            "send <b>sign in</b> here."
        )
    return t("This cannot be done in Zalo. If you need a document, please ask the head for it.")


def refer_secret_ballot(page: str, route: str, t: Translator) -> Screen:
    """Say where a secret ballot is cast."""
    return Screen(_point_to_secret_ballot(page, route, t), route=route)


def _point_to_secret_ballot(page: str, route: str, t: Translator) -> Markup:
    if page:
        return join_lines(warn_of_secrecy(t), build_screen_url(page, route))
    return t(
        "🔒 Please do not type a secret choice in Zalo. Vote in Telegram if you use it, or ask the "
        "head for a vote on paper."
    )


def render_secret_ballot_notice(states: Sequence[BallotState], page: str, t: Translator) -> Markup:
    """Name secret ballots and their deadline, with the link to the first; never their options."""
    if not states:
        return Markup()
    titles = (format_title(state.title, state.round, t, _TITLE) for state in states[:_TITLES_SHOWN])
    more = len(states[_TITLES_SHOWN:])
    closes_at = min((state.closes_at for state in states if state.closes_at), default=None)
    return join_lines(
        *(bold(t("🗳 Secret ballot: %(title)s", title=title)) for title in titles),
        more and t.n("… and %(count)s more motion", "… and %(count)s more motions", more),
        closes_at and t("Votes are taken until %(when)s.", when=t.moment(closes_at)),
        _point_to_secret_ballot(page, pack("ballot.show", states[0].motion_id), t),
    )


def render_ballot_heading(uncast: int, t: Translator) -> Markup:
    """Head a ballot that comes unasked; `uncast` counts it and those that follow."""
    if uncast > 1:
        return t("🗳 Please vote (%(count)s motions are left):", count=uncast)
    return t("🗳 Please vote:")


def render_witness_request_heading(t: Translator) -> Markup:
    """Head a list of hands that comes unasked."""
    return Markup("✋ {}").format(t("Please confirm the results of the show of hands"))


def announce_next_question(question: Screen, t: Translator) -> Markup:
    """Name a question that is asked once the present one is answered."""
    title = to_plain_text(question.layout.title if question.layout else "", _TITLE)
    return t("⏭ After the question below comes: %(title)s", title=title)


def warn_of_ambiguous_answer(t: Translator) -> Markup:
    """Say why an answer is read back, and needs its code."""
    return t(
        "⚠️ Nothing is recorded yet: an earlier message also awaited an answer. Is this the one?"
    )


def say_saved_already(t: Translator) -> Markup:
    """Say why an “A” after an answer that needed no confirmation has done nothing."""
    return t("Your answer is saved already. If you do mean choice A below, send A again.")


def warn_of_repeated_letter(t: Translator) -> Markup:
    """Say why the second of two equal letters has done nothing."""
    return t("⚠️ The same letter came twice in a row, so the step below has not been taken yet.")


def say_answer_missing(t: Translator) -> Markup:
    """Head a question that is asked again."""
    return t("⏳ Your answer has not arrived. If you have sent it, please send it again.")


def postpone_news(t: Translator) -> Markup:
    """End news that have no choices of their own, because another question is open."""
    return t("When you have finished what you are doing, send <b>MENU</b> to see to this.")


def acknowledge_choice(label: str, t: Translator) -> Markup:
    """Name the choice that was taken, above a screen that does not speak of it."""
    return t("You chose: %(label)s", label=label)


def ask_for_letter(t: Translator) -> Markup:
    """Answer a yes to “is there any of these?”."""
    return t("Which one? Please send its letter.")


def ask_for_number(t: Translator) -> Markup:
    """Answer a yes to “is there any of these?” on a sheet, whose rows have numbers."""
    return t("To open an item, reply with its number.")


def explain_marking(letters: Sequence[str], t: Translator, *, is_ranking: bool) -> Markup:
    """Say how a ballot with several marks is filled in, with two of its letters as the example."""
    if is_ranking:
        return t("Send all letters in one message, the best first, with spaces between them.")
    return t(
        "Send the chosen letters in one message, such as: %(letters)s", letters=" ".join(letters)
    )


def name_arrow(button: Button, t: Translator) -> Button:
    """Give words to a button that turns a page and is only an arrow."""
    names = {"◀️": t("Previous page"), "▶️": t("Next page")}
    return replace(button, label=names[button.label]) if button.label in names else button


def introduce_part(line: Markup, t: Translator) -> Markup:
    """Put a word before a line that begins with the code of a part."""
    return t("Part %(line)s", line=line)


def introduce_item(line: Markup, t: Translator) -> Markup:
    """Put a word before a line that begins with the code of an item."""
    return t("Item %(line)s", line=line)


def is_checkpoint(line: str) -> bool:
    """Say whether a line ends with a checkpoint of the record."""
    return re.search(r"\d+:[0-9a-f]{16}$", line) is not None


def point_to_earlier_news(page: str, t: Translator) -> Markup:
    """Stand in for the letters that do not fit into a notification."""
    return t("Earlier messages are on the page: %(page)s", page=page)


def say_message_unreadable(t: Translator) -> Markup:
    """Answer a file, a sticker or a quoted reply where there is no page to link to."""
    return t(
        "⚠️ This message cannot be read. If you used “Reply”, please send it again without. Send a "
        "paper as photos; Word and Excel files go in at the computer that runs the program."
    )


def say_message_discarded(t: Translator) -> Markup:
    """Say that a message was discarded unread."""
    return t("⚠️ That message was neither kept nor counted as a vote.")


def render_zalo_help(page: str, t: Translator, seat: Seat | None = None) -> Screen:
    """Say what can be done in Zalo, and how."""
    text = join_paragraphs(
        explain_main_jobs(seat, t),
        join_lines(
            t("• Choose by sending the letter before a line. Numbers are answers to items."),
            t("• A always leads on. A question also takes “yes” or “no”."),
            t("• Answer several items at once, a line each: 3=95"),
            t("• Send a photo as evidence, captioned with its item: item 3"),
            t("• Send the signed sheet as photos, captioned: signed sheet"),
            t("• At any item: “change” the last answer, “skip”, “details”, “submit”."),
            page and t("• Send “sign in” for a code that opens the page."),
        ),
        page and join_lines(t("Secret ballots and documents are on the page:"), page),
        not page and t("Documents are printed at the computer that runs the program."),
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
    key: str = "",
) -> Markup:
    """Return the end of a message, which says how to reply; `key` is the one that confirms."""
    listed = Markup(" · ").join([*(name_word(word, t) for word in words), Markup("<b>MENU</b>")])
    if has_code and not (can_agree or key):
        return t("Send the letter or code before a line, or: %(words)s", words=listed)
    return join_lines(
        (can_agree or key)
        and t("To confirm, send %(word)s.", word=bold(key) if key else name_word(Word.AGREE, t)),
        t("Send a letter, or: %(words)s", words=listed)
        if has_letters
        else t("Or send: %(words)s", words=listed),
    )


def explain_voting(t: Translator, *, is_yes_or_no: bool) -> Markup:
    """Say how one message casts a named vote."""
    if is_yes_or_no:
        return t("Send <b>agree</b> or <b>disagree</b>.")
    return t("Send the name of your choice, or its letter.")


def explain_choosing_again(t: Translator) -> Markup:
    """Say how to correct a read-back, at which the first option's letter would confirm it."""
    return t(
        "To choose something else, send %(word)s first, not the option's letter.",
        word=name_word(Word.CHANGE, t),
    )


def ask_to_confirm_anew(t: Translator) -> Markup:
    """Say that an “agree” has confirmed nothing, above the screen that it may have meant."""
    return t("⚠️ Nothing is confirmed yet. Please read this, and answer as its last lines say.")


def write_truncation_notice(url: str, t: Translator) -> Markup:
    """End a text that is too long for one message."""
    return t("… The rest is on the page: %(page)s", page=url)


def mention_page_only_buttons(url: str, t: Translator) -> Markup:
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


def explain_zalo_chat_consent(page: str, t: Translator) -> str:
    """Tell somebody who is only reminded in Zalo where to agree to more."""
    if not page:
        return t("To work right here in Zalo, ask the head for a new invitation.").unescape()
    words = t("To work right here in Zalo, agree to it at %(page)s", page=f"{page.rstrip('/')}/may")
    return words.unescape()


def say_connection_works(t: Translator) -> str:
    """Answer the operator's trial message."""
    return t("✅ Your message has arrived. The connection works both ways.").unescape()


def say_quota_spent(page: str, t: Translator) -> str:
    """Say that the month's messages for conversations are used up."""
    if not page:
        return t(
            "This month's Zalo messages are nearly used up, so the rest is kept for reminders. "
            "Your message was not processed. Please contact the head directly."
        ).unescape()
    return t(
        "This month's Zalo messages are nearly used up, so the rest is kept for reminders. Your "
        "message was not processed. Please go on at %(page)s",
        page=page,
    ).unescape()
