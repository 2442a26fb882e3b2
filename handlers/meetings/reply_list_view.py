"""Screens of the units' answers to an invitation, as office holders see them."""

from collections.abc import Sequence

from markupsafe import Markup

from handlers.meetings.meeting_letters_view import (
    find_reply_status,
    format_reply,
    format_reply_label,
    list_answer_entries,
    make_code_button,
)
from handlers.meetings.meeting_view import Powers
from handlers.toolkit.i18n import Translator
from handlers.toolkit.layout import Entry, Layout, ProgressBar
from handlers.toolkit.layout_parts import collect, count_units, make_rows
from handlers.toolkit.navigation import make_back_row
from handlers.toolkit.paging import select_page
from handlers.toolkit.route import pack
from handlers.toolkit.screen import (
    PageParts,
    Screen,
    WideRow,
    WideTable,
    button,
    compose,
    to_plain_text,
)
from models.meetings.queries.meeting import InvitedUnit, MeetingState
from models.meetings.tables import Reply

UNITS_PER_PAGE = 10


MAX_REASON_SHOWN = 100


def render_invitation_answers(
    state: MeetingState,
    invited: Sequence[InvitedUnit],
    page: int,
    powers: Powers,
    t: Translator,
    *,
    ahead: bool,
) -> Screen:
    """List who attends, who sends a substitute, who is excused and who has not answered."""
    meeting_id = state.meeting_id
    current = select_page(invited, page, UNITS_PER_PAGE, "meeting.answers", meeting_id)
    answered = sum(invitee.stands for invitee in invited)
    entries = [_make_answer_entry(meeting_id, invitee, t) for invitee in invited]
    layout = Layout(
        t("Replies to invitations"),
        context=state.title,
        due=t("Answers wanted by: %(when)s", when=t.moment(state.answer_by)) if ahead else "",
        figure=count_units(answered, len(invited), t("units have answered")),
        progress=ProgressBar(answered, len(invited)),
        body=_format_counts(invited, t),
        entries=tuple(entries[current.first - 1 :][:UNITS_PER_PAGE]),
        section=t("Meetings"),
    )
    table = WideTable(
        (t("Unit"), t("The unit has answered"), t("Note")),
        tuple(
            WideRow((entry.label, find_reply_status(invitee, t).to_text(), entry.note), entry.to)
            for invitee, entry in zip(invited, entries, strict=True)
        ),
    )
    # Not the main button: these units are reminded automatically, and by hand only once a day.
    remind = button(t("Remind who has not answered"), "meeting.remind", meeting_id)
    waiting = any(invitee.joined and not invitee.stands for invitee in invited)
    rows = make_rows(
        ahead and waiting and powers.reminds and remind,
        *current.turning,
        make_back_row(t, "meeting.show", state.meeting_id),
    )
    return compose(layout, rows, route=current.route, page=PageParts(table=table))


def _make_answer_entry(meeting_id: int, invitee: InvitedUnit, t: Translator) -> Entry:
    reply = format_reply(invitee, t)
    why = to_plain_text(" ".join(invitee.why.split()), MAX_REASON_SHOWN)
    notes = collect(
        reply != format_reply_label(invitee, t) and reply,
        bool(why) and t("Reason: %(reason)s", reason=why),
        bool(invitee.proof) and t("with an authorisation"),
    )
    has_details = invitee.reply in (Reply.SUBSTITUTE, Reply.EXCUSED)
    return Entry(
        invitee.short_name,
        status=find_reply_status(invitee, t),
        note=Markup(" · ").join(notes),
        to=pack("meeting.reply", meeting_id, invitee.unit_id) if has_details else "",
    )


def _format_counts(invited: Sequence[InvitedUnit], t: Translator) -> Markup:
    def count(reply: Reply) -> int:
        return sum(invitee.stands and invitee.reply is reply for invitee in invited)

    return t(
        "%(comes)s attend, %(sends)s send a substitute, %(excused)s excused, %(none)s not "
        "answered; %(all)s units invited.",
        comes=count(Reply.COMES),
        sends=count(Reply.SUBSTITUTE),
        excused=count(Reply.EXCUSED),
        none=sum(not invitee.stands for invitee in invited),
        all=len(invited),
    )


def render_unit_answer(
    state: MeetingState, invited_unit: InvitedUnit, t: Translator, *, may_invite: bool
) -> Screen:
    """Render one unit's full answer, with buttons for its substitute's code and authorisation."""
    args = (state.meeting_id, invited_unit.unit_id)
    code = make_code_button(state, invited_unit, t) if may_invite else None
    proof = button(
        t("Send me the authorisation"), "meeting.proof", *args, style="" if code else "primary"
    )
    rows = make_rows(
        code,
        bool(invited_unit.proof) and proof,
        button(t("◀️ Answers"), "meeting.answers", state.meeting_id, role="back"),
    )
    layout = Layout(
        invited_unit.name, context=state.title, entries=list_answer_entries(invited_unit, t)
    )
    return compose(layout, rows, route=pack("meeting.reply", *args))
