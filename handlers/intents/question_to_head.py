"""A question to the head, and the head's reply. Each is read back before it is sent."""

from collections.abc import Mapping
from dataclasses import replace
from typing import Any

from markupsafe import Markup

from handlers.intents.conversation_keys import Conversation, TypedText, hash_typed_text
from handlers.toolkit import on
from handlers.toolkit.arguments import PageNumber
from handlers.toolkit.field_kinds import OwnDraft
from handlers.toolkit.formatting import address_as_comrade, bold, office_name, quote
from handlers.toolkit.i18n import Translator
from handlers.toolkit.layout import Layout, Status
from handlers.toolkit.navigation import make_home_row
from handlers.toolkit.paging import page_menu
from handlers.toolkit.route import pack
from handlers.toolkit.screen import (
    Screen,
    button,
    compose,
    join_lines,
    to_plain_text,
)
from handlers.toolkit.turn import Turn
from handlers.toolkit.unsaved_input import UnsavedInput, describe_text
from models.people.access import Right, get_seat, holds_right
from models.people.actions.questions_to_head import ask_head, reply_to_inquiry
from models.people.queries.lost_people import list_deputies_for_lost_head
from models.people.queries.questions_to_head import (
    InquiryState,
    list_inquiries,
    load_inquiry,
    may_reply,
)
from models.people.refusals import NotForYou
from models.people.tables import Office
from models.shared.refusals import StaleCard
from models.shared.text import clean_lines
from models.shared.topic_names import make_cluster_topic


def _name_head(turn: Turn, cluster_id: int) -> Markup:
    return office_name(Office.HEAD, get_seat(turn.me, cluster_id).cluster_kind, turn.t)


def say_if_deputy_reads(turn: Turn, cluster_id: int) -> str:
    """Warn that what is written to the head goes to the deputy, if nothing reaches the head."""
    if not list_deputies_for_lost_head(turn.session, cluster_id, turn.today, but=turn.me.person_id):
        return ""
    kind = get_seat(turn.me, cluster_id).cluster_kind
    return turn.t(
        "Messages do not reach the %(head)s just now, so the %(deputy)s will get this.",
        head=office_name(Office.HEAD, kind, turn.t),
        deputy=office_name(Office.DEPUTY, kind, turn.t),
    )


def _find_unsent(turn: Turn, asks: str) -> str:
    """Return the text that was typed for this question and is not sent yet."""
    typed = Conversation.load(turn.kept).typed
    return typed.text if typed and typed.asks == asks else ""


def _render_question(turn: Turn, cluster_id: int, text: str) -> Screen:
    t = turn.t
    asks = pack("ask.typed", cluster_id)
    layout = Layout(
        t("Ask the %(head)s", head=_name_head(turn, cluster_id)),
        body=join_lines(text and quote(text), say_if_deputy_reads(turn, cluster_id)),
        question=t("Send this, or type it anew.") if text else t("Type your question."),
        footnote=t("It is sent with your name. The reply comes here."),
    )
    send = button(
        t("Send the question"), "ask.send", cluster_id, hash_typed_text(text), style="primary"
    )
    rows = ((send,), make_home_row(t)) if text else (make_home_row(t),)
    stored = Conversation(typed=TypedText(text=text)).to_kept() if text else {}
    # With a route of its own, a waiting question does not answer the button that begins another.
    route = pack("ask.head", cluster_id, "draft") if text else pack("ask.head", cluster_id)
    return compose(layout, rows, route=route, asks=asks, kept=stored)


def _describe_question(turn: Turn) -> UnsavedInput | None:
    return describe_text(_find_unsent(turn, ""), turn.t)


@on.show("ask.head", holds=_describe_question)
def show_question(turn: Turn, cluster_id: int, _state: str = "") -> Screen:
    """Ask for the question, or read back the text that was not understood."""
    return _render_question(turn, cluster_id, _find_unsent(turn, ""))


def _read_typed_text(turn: Turn) -> str:
    return Conversation.load(turn.kept).typed_text


@on.text("ask.typed", kind=OwnDraft(_read_typed_text, takes_questions=True))
def preview_question(turn: Turn, cluster_id: int) -> Screen:
    """Show the typed question, and ask before sending it."""
    return _render_question(turn, cluster_id, clean_lines(turn.text))


@on.act("ask.send")
def send_question(turn: Turn, cluster_id: int, digest: str) -> Screen:
    """Send the question that was read back."""
    text = _find_unsent(turn, "")
    if not text or hash_typed_text(text) != digest:
        raise StaleCard
    inquiry_id = ask_head(turn.session, turn.me, cluster_id, text, turn.now)
    return _render_inquiry(turn, inquiry_id).with_notice(turn.t("✅ The question has been sent."))


def _quote_exchange(inquiry: InquiryState, t: Translator) -> Markup:
    return join_lines(
        quote(inquiry.text), inquiry.reply and join_lines(bold(t("The reply:")), inquiry.reply)
    )


def _name_asker(inquiry: InquiryState, t: Translator) -> Markup:
    return Markup(" · ").join(filter(None, (address_as_comrade(inquiry.asker, t), inquiry.unit)))


def _describe_state(inquiry: InquiryState, t: Translator) -> Status:
    return Status(t("Replied"), "good") if inquiry.reply else Status(t("No answer yet"), "waiting")


def _render_inquiry(turn: Turn, inquiry_id: int, reply: str = "") -> Screen:
    t = turn.t
    inquiry = load_inquiry(turn.session, turn.me, inquiry_id, turn.today)
    is_asked = not inquiry.reply and may_reply(turn.session, turn.me, inquiry_id)
    reply = reply if is_asked else ""
    asks = pack("ask.drafted", inquiry_id) if is_asked else ""
    prompt = t("Send this, or type it anew.") if reply else t("Type your reply.")
    layout = Layout(
        t("Question to the %(head)s", head=_name_head(turn, inquiry.cluster_id)),
        context=_name_asker(inquiry, t),
        status=_describe_state(inquiry, t),
        body=_quote_exchange(replace(inquiry, reply=reply or inquiry.reply), t),
        question=prompt if is_asked else "",
    )
    send = button(
        t("Send the reply"), "ask.reply", inquiry_id, hash_typed_text(reply), style="primary"
    )
    back = (button(t("Questions and replies"), "ask.list", inquiry.cluster_id, role="back"),)
    return compose(
        layout,
        ((send,), back) if reply else (back,),
        route=pack("ask.inquiry", inquiry_id),
        topic=make_cluster_topic(inquiry.cluster_id),
        asks=asks,
        kept=Conversation(typed=TypedText(asks, reply)).to_kept() if reply else {},
    )


def _describe_reply(turn: Turn, inquiry_id: int) -> UnsavedInput | None:
    return describe_text(_find_unsent(turn, pack("ask.drafted", inquiry_id)), turn.t)


@on.show("ask.inquiry", holds=_describe_reply, takes_reply="text")
def show_inquiry(turn: Turn, inquiry_id: int) -> Screen:
    """Show a question with its reply; ask the head for one."""
    return _render_inquiry(turn, inquiry_id, _find_unsent(turn, pack("ask.drafted", inquiry_id)))


@on.text("ask.drafted", kind=OwnDraft(_read_typed_text, takes_questions=True))
def preview_reply(turn: Turn, inquiry_id: int) -> Screen:
    """Show the head's typed reply, and ask before sending it."""
    if not may_reply(turn.session, turn.me, inquiry_id):
        raise NotForYou
    return _render_inquiry(turn, inquiry_id, clean_lines(turn.text))


@on.act("ask.reply")
def send_reply(turn: Turn, inquiry_id: int, digest: str) -> Screen:
    """Send the reply that was read back."""
    text = _find_unsent(turn, pack("ask.drafted", inquiry_id))
    if not text or hash_typed_text(text) != digest:
        raise StaleCard
    reply_to_inquiry(turn.session, turn.me, inquiry_id, text, turn.now)
    return _render_inquiry(turn, inquiry_id).with_notice(turn.t("✅ The reply has been sent."))


def _label_inquiry(inquiry: InquiryState, *, with_unit: bool) -> str:
    tick = "✓ " if inquiry.reply else ""
    unit = f"{inquiry.unit}: " if with_unit and inquiry.unit else ""
    return to_plain_text(f"{tick}{unit}{inquiry.text}")


@on.show("ask.list")
def show_inquiries(turn: Turn, cluster_id: int, page: PageNumber = 0) -> Screen:
    """List my questions; for the head, everybody's."""
    t = turn.t
    is_head = holds_right(turn.me, cluster_id, Right.RUN)
    buttons = [
        button(
            _label_inquiry(inquiry, with_unit=is_head),
            "ask.inquiry",
            inquiry.inquiry_id,
            role="menu",
            badge=_describe_state(inquiry, t),
        )
        for inquiry in list_inquiries(turn.session, turn.me, cluster_id, turn.today)
    ]
    current = page_menu(buttons, page, "ask.list", cluster_id)
    label = t("Ask the %(head)s", head=_name_head(turn, cluster_id))
    ask_rows = () if is_head else ((button(label, "ask.head", cluster_id, style="primary"),),)
    layout = Layout(t("Questions and replies"), body="" if buttons else t("Nothing is here yet."))
    rows = (*ask_rows, *((link,) for link in current.rows), *current.turning, make_home_row(t))
    return compose(layout, rows, route=current.route)


@on.letter("inquiry", calls=True)
def write_question_letter(turn: Turn, params: Mapping[str, Any]) -> Screen | None:
    """Bring the head a question, unless a colleague has replied already."""
    t = turn.t
    inquiry = load_inquiry(turn.session, turn.me, params["inquiry"], turn.today)
    if inquiry.reply:
        return None
    layout = Layout(t("💬 %(who)s writes:", who=_name_asker(inquiry, t)), body=quote(inquiry.text))
    return compose(layout, ((button(t("Write a reply"), "ask.inquiry", inquiry.inquiry_id),),))


@on.letter("inquiry-reply")
def write_reply_letter(turn: Turn, params: Mapping[str, Any]) -> Screen:
    """Bring the reply to the person who asked."""
    t = turn.t
    inquiry = load_inquiry(turn.session, turn.me, params["inquiry"], turn.today)
    kind = get_seat(turn.me, inquiry.cluster_id).cluster_kind
    office = office_name(Office(params.get("office", Office.HEAD)), kind, t)
    title = t("💬 The %(head)s has replied.", head=office)
    return compose(Layout(title, body=_quote_exchange(inquiry, t)))
