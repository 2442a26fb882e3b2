"""What the bot says in Zalo beyond its ordinary screens."""

import re
from collections.abc import Sequence
from dataclasses import replace
from datetime import datetime

from markupsafe import Markup

from handlers.home.help_view import explain_main_jobs, link_guides
from handlers.toolkit.formatting import bold
from handlers.toolkit.i18n import Translator
from handlers.toolkit.reply_words import Word, name_order
from handlers.toolkit.route import pack, url_of
from handlers.toolkit.screen import Button, Screen, join_lines, join_paragraphs, to_plain_text
from handlers.voting.wording.motion_words import format_title
from models.people.access import Right, Seat, has_right
from models.shared.dates import convert_to_local
from models.voting.queries.running.ballot import BallotState

TRIAL_WORDS = "kiểm tra kết nối"
"""What an operator sends to see that messages travel both ways. It needs no account."""
FEW = 4
"""So many of the buttons that need the page are named."""
_TITLES_SHOWN = 3
_TITLE = 120


def name_act(verb: Word, t: Translator) -> str:
    """Return a verb as the label of a button."""
    if verb in (Word.SUBMIT, Word.OPEN, Word.SEND, Word.REMIND, Word.SAVE):
        return name_order(verb, 0, t).capitalize()
    return to_plain_text(t("Confirm"))


def ask_for_verb(verb: Word, label: str, t: Translator, number: int) -> Markup:
    """Say which verb does what a button's label says."""
    name = name_order(verb, number, t)
    return t("Send <b>%(verb)s</b> to %(act)s.", verb=name, act=_describe_act(label))


def recall_act(verb: Word, label: str, t: Translator) -> Markup:
    """End a reply about something else, below a read-back whose act is still to be done."""
    name = name_order(verb, 0, t)
    return t(
        "Still to do: %(act)s. To see it again, send <b>%(verb)s</b>.",
        verb=name,
        act=_describe_act(label),
    )


def _describe_act(label: str) -> str:
    act = re.sub(r"^\W*(?:(?:Đúng|Yes), )?|[.\s]+$", "", label)
    return act[:1].lower() + act[1:]


def offer_all_met(label: str, t: Translator, number: int) -> Markup:
    """Say how a part's remaining items get their full points."""
    return t(
        "%(label)s: send <b>%(verb)s</b>.", label=label, verb=name_order(Word.ALL_MET, number, t)
    )


def repeat_receipt(receipt: Markup, at: datetime, t: Translator) -> Markup:
    """Answer a verb that has been sent before with what it got then."""
    time = f"{convert_to_local(at):%H:%M}"
    return join_lines(
        receipt, t("That was my reply at %(time)s. This time nothing more was done.", time=time)
    )


def ask_to_read_again(t: Translator) -> Markup:
    """Head a question that is put again, because a reply to it could not be taken."""
    return t("Nothing has been done yet. Please check this, then reply:")


def doubt_repeated_figure(figure: str, t: Translator) -> Markup:
    """Answer the figure that has just opened a question, and would now answer it."""
    return t(
        "%(figure)s arrived twice, so it was not saved. If it is your answer, send it again.",
        figure=figure,
    )


def offer_skipping(t: Translator) -> Markup:
    """End an item's question."""
    return t("You can also send <b>SKIP</b> or <b>MORE</b>.")


def name_more(t: Translator) -> str:
    """Return the label of the option that shows what a message has left out."""
    return to_plain_text(t("More options"))


def ask_for_key(t: Translator, *, has_letters: bool, has_numbers: bool) -> Markup:
    """Say how one of a message's options is chosen; nothing if it has none."""
    if has_letters and has_numbers:
        return t("Send a number or a letter to choose.")
    if has_numbers:
        return t("Send a number to choose, or <b>MENU</b>.")
    return t("Send a letter to choose, or <b>MENU</b>.") if has_letters else Markup()


def ask_for_codes(codes: Sequence[str], route_name: str, t: Translator) -> Markup:
    """Say how a question is answered whose first answer has this route."""
    if route_name == "ballot.rank":
        return t("Send all the codes in one message, best first.")
    if route_name == "ballot.toggle":
        return t("Send the codes in one message, such as %(codes)s.", codes=" ".join(codes[:2]))
    if len(codes) == 1:
        return t("Please send <b>%(code)s</b>.", code=codes[0])
    return t("Please send a code, such as %(code)s.", code=codes[0])


def advise_sending_code_again(t: Translator) -> Markup:
    """End a ballot whose answer Zalo may lose."""
    return t("If no receipt comes, send the code again.")


def says_what_to_send(text: str) -> bool:
    """Say whether a text has a sentence that tells its reader what to send."""
    return re.search(r"\b(?:[Nn]hắn|[Ss]end) ", text) is not None


def build_screen_url(page: str, route: str) -> str:
    """Return the address of a screen on the page; empty if others cannot reach the page."""
    return page and page.rstrip("/") + url_of(route)


def refer_to_page(title: str, url: str, back: str, t: Translator, seat: Seat | None) -> Screen:
    """Say where to do what Zalo cannot; `back` is where the conversation goes on."""
    way = join_lines(t("Please do this in the web app:"), url) if url else _explain_detour(seat, t)
    rows = ((Button(to_plain_text(t("Go back")), back, role="back"),),)
    return Screen(join_lines(title, way), rows, route=back)


def point_to_page(
    labels: Sequence[str], url: str, seat: Seat | None, t: Translator, *, is_due: bool
) -> Markup:
    """Name what a screen offers on the page only. `is_due`: it is the reader's next step."""
    names = [re.sub(r"^\W+", "", label) for label in dict.fromkeys(labels)]
    listed = ", ".join(names[:FEW]) + ("…" if len(names) > FEW else "")
    what = listed or t("Documents to print")
    if url:
        return t("📄 %(what)s: in the web app, at %(page)s", what=what, page=url)
    if is_due:
        return join_lines(f"📄 {what}", _explain_detour(seat, t))
    if uses_bots_computer(seat):
        return t("📄 On the computer that runs the bot: %(what)s", what=what)
    return Markup()


def uses_bots_computer(seat: Seat | None) -> bool:
    """Say whether somebody is sent to the computer that runs the bot; an outgoing head still is."""
    return seat is not None and (has_right(seat, Right.PREPARE) or bool(seat.was_head))


def _explain_detour(seat: Seat | None, t: Translator) -> Markup:
    """Say how to get at a page that opens only on the computer that runs the program."""
    if uses_bots_computer(seat):
        return t(
            "Please open the web app on the computer that runs the bot. If it asks for a code, "
            "send <b>sign in</b> here."
        )
    return t("This cannot be done in Zalo. If you need a document, please ask the head for it.")


def refer_secret_ballot(page: str, route: str, t: Translator) -> Screen:
    """Say where a secret ballot is cast."""
    return Screen(_point_to_secret_ballot(page, route, t), route=route)


def _point_to_secret_ballot(page: str, route: str, t: Translator) -> Markup:
    if page:
        sign_in = t("If the page asks for a code, send <b>sign in</b> here.")
        return join_lines(warn_of_secrecy(t), build_screen_url(page, route), sign_in)
    return t(
        "🔒 Please do not type a secret vote in Zalo. Vote in Telegram if you use it, or ask the "
        "head for a paper ballot."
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
        closes_at and t("Voting closes at %(when)s.", when=t.moment(closes_at)),
        _point_to_secret_ballot(page, pack("ballot.show", states[0].motion_id), t),
    )


def render_ballot_heading(uncast: int, t: Translator) -> Markup:
    """Head a ballot that comes unasked; `uncast` counts it and those that follow."""
    if uncast > 1:
        return t("🗳 Please vote (%(count)s votes left):", count=uncast)
    return t("🗳 Please vote:")


def render_witness_request_heading(t: Translator) -> Markup:
    """Head a list of hands that comes unasked."""
    return Markup("✋ {}").format(t("Please confirm the results of the show of hands"))


def render_count_request_heading(t: Translator, *, is_recount: bool) -> Markup:
    """Head a teller's count that comes unasked."""
    if is_recount:
        return t("🗳 The other teller's count differs from yours. Please count again:")
    return t("🗳 Please count the paper ballots:")


def say_answer_missing(t: Translator) -> Markup:
    """Head a question that is asked again."""
    return t("⏳ Your answer has not arrived. If you have sent it, please send it again.")


def postpone_news(t: Translator) -> Markup:
    """End news that have no choices of their own, because another question is open."""
    return t("When you have finished, send <b>MENU</b> to deal with this.")


def say_nothing_done(t: Translator) -> Markup:
    """Answer a word that is not enough for the act on screen."""
    return t("Nothing has been done yet.")


def point_to_code(code: str, label: str, t: Translator) -> Markup:
    """Answer a plain yes or no with the code that says the same."""
    return t("To answer “%(label)s”, please send <b>%(code)s</b>.", label=label, code=code)


def ask_for_number(t: Translator) -> Markup:
    """Answer a yes to “is there any of these?” above a numbered list."""
    return t("To open an item, reply with its number.")


def name_arrow(button: Button, t: Translator) -> Button:
    """Give words to a button that turns a page and is only an arrow."""
    names = {"◀️": t("Previous page"), "▶️": t("Next page")}
    return replace(button, label=names[button.label]) if button.label in names else button


def introduce_part(line: Markup, t: Translator) -> Markup:
    """Put a word before a line that begins with the code of a part."""
    return t("Part %(code)s", code=line)


def introduce_item(line: Markup, t: Translator) -> Markup:
    """Put a word before a line that begins with the code of an item."""
    return t("Item %(code)s", code=line)


def say_message_unreadable(t: Translator) -> Markup:
    """Answer a link, a file or a quoted reply where there is no page to link to."""
    return t(
        "⚠️ The bot cannot read this message.\n"
        "If it is your self-assessment in Word or Excel, copy the table and paste it here.\n"
        "Send documents as photos, and upload other files on the computer that runs the bot.\n"
        "Send a text again without “Reply”; if it has a link, close the preview with ✕ first."
    )


def say_message_discarded(t: Translator) -> Markup:
    """Say that a message was discarded unread."""
    return t("⚠️ That message was neither kept nor counted as a vote.")


def render_zalo_help(page: str, t: Translator, seat: Seat | None = None) -> Screen:
    """Say what can be done in Zalo, and how."""
    text = join_paragraphs(
        explain_main_jobs(seat, t),
        join_lines(
            t(
                "• Send a letter or number to open that line. MENU goes home, and BACK goes back "
                "one step."
            ),
            t("• To vote, send a code such as P1 at any time."),
            t(
                "• Nothing goes to other people until you send the word that a message asks for, "
                "such as SEND."
            ),
            t("• Send a photo as evidence, captioned with the code of its item"),
            t("• After submitting, send photos of the signed sheet"),
            t(
                "• At any item you can send “change” (for your last answer), “skip”, “details” or "
                "“submit”."
            ),
            page and t("• Send “sign in” to get a code for the web app."),
        ),
        page and join_lines(t("Secret ballots and documents are in the web app:"), page),
        not page and t("Print documents on the computer that runs the bot."),
        link_guides(seat, page, t),
    )
    return Screen(text, route="help.show")


def offer_task(letter: str, t: Translator) -> str:
    """Return the line below a reminder by which its task is begun in the chat."""
    return t("Send %(letter)s to do it now.", letter=letter).unescape()


def offer_scoring(t: Translator) -> Markup:
    """Return the line below a reminder of the unit's sheet."""
    return t("Send <b>SCORE</b> to begin.")


def warn_of_secrecy(t: Translator) -> str:
    """Return the line that goes with every link to a secret ballot."""
    return t(
        "🔒 Secret ballots are cast only in the web app. Please do not type your choice in Zalo."
    ).unescape()


def explain_zalo_chat_consent(page: str, t: Translator) -> str:
    """Tell somebody who is only reminded in Zalo where to agree to more."""
    if not page:
        return t("To work right here in Zalo, ask the head for a new invitation.").unescape()
    words = t("To work here in Zalo, give your consent at %(page)s", page=f"{page.rstrip('/')}/may")
    return words.unescape()


def say_connection_works(t: Translator) -> str:
    """Answer the operator's trial message."""
    return t("✅ Your message has arrived. The connection works both ways.").unescape()
