"""Read a write-up back from its rehearsal, as numbered lines that can be corrected."""

from collections.abc import Mapping
from dataclasses import replace

from markupsafe import Markup

from handlers.scoring.score_table.doubtful_honours import word_doubt
from handlers.toolkit.layout import Entry, Layout
from handlers.toolkit.route import pack
from handlers.toolkit.screen import Button, Screen, button, join_lines
from handlers.voting.result_screens.write_up_view import list_objections
from handlers.voting.wording.write_up_words import describe_lines, describe_needs, name_line
from handlers.write_up.draft import PastMeeting
from handlers.write_up.questions import Topic, list_lines
from handlers.write_up.questions_view import compose_step
from models.shared.refusals import Refusal
from models.voting.actions.write_up.rehearsal import rehearse_write_up
from models.voting.refusals import MatterDecided
from models.voting.rules.write_up import HallMatter
from models.voting.tables import WriteUpState

_WARNING = Markup("⚠️ ")
_DETAILS = (Topic.DAY, Topic.PLACE, Topic.CHAIR, Topic.ABSENT)
_KEYS = (*_DETAILS, "programme", *HallMatter, Topic.CONTENTS, Topic.SIGNING)


def render_read_back(meeting: PastMeeting) -> Screen:
    """Show what the write-up says and what follows from it, above the button that sends it."""
    turn = meeting.turn
    t = turn.t
    draft = meeting.final_draft
    sent = meeting.sent
    if sent and meeting.is_unchanged and sent.state in (WriteUpState.WAITING, WriteUpState.APPLIED):
        lines = describe_lines(turn, meeting.occasion, sent.outcome)
        return _compose(meeting, _lay_out(meeting, lines, is_as_sent=True), None)

    try:
        rehearsal = rehearse_write_up(meeting.recorder, meeting.occasion, draft)
    except Refusal as refusal:
        layout = _lay_out(meeting, {key: Markup() for key in _KEYS}, is_as_sent=False)
        return _compose(meeting, replace(layout, body=_WARNING + refusal.describe(t)), None)

    lines = describe_lines(turn, meeting.occasion, rehearsal.outcome)
    for matter in meeting.decided_elsewhere:
        lines[matter] = MatterDecided().describe(t)
    for matter, obstacle in rehearsal.obstacles.items():
        lines[matter] = _WARNING + obstacle.describe(t)
    if warnings := [_WARNING + word_doubt(doubt, t) for doubt in rehearsal.doubts]:
        lines[HallMatter.HONOURS] = join_lines(lines.get(HallMatter.HONOURS), *warnings)
    is_as_sent = sent is not None and sent.outcome == rehearsal.outcome
    layout = _lay_out(meeting, lines, is_as_sent=is_as_sent)
    if rehearsal.obstacles:
        advice = t("Please correct the marked line, or leave its matter undecided.")
        return _compose(meeting, replace(layout, footnote=advice), None)

    label = t("Record the correction") if sent else t("Record the meeting")
    if is_as_sent:
        label = t("Record it again, unchanged")
    stamp = rehearsal.outcome.stamp
    send = button(label, "writeup.record", *meeting.occasion, stamp, style="primary")
    return _compose(
        meeting, replace(layout, footnote=describe_needs(turn, rehearsal.outcome)), send
    )


def _compose(meeting: PastMeeting, layout: Layout, send: Button | None) -> Screen:
    t = meeting.turn.t
    occasion = meeting.occasion
    others = None
    if meeting.sent and meeting.is_unchanged:
        others = button(t("Correct something else"), "repairs.list", occasion.cluster_id)
    screen = compose_step(meeting, layout, [send, others], pack("writeup.show", *occasion))
    takes = pack("writeup.page", *occasion) if meeting.takes_page else ""
    return replace(screen, asks=pack("writeup.line", *occasion), takes=takes).with_chat(
        unasked=True
    )


def _lay_out(meeting: PastMeeting, lines: Mapping[str, Markup], *, is_as_sent: bool) -> Layout:
    turn = meeting.turn
    t = turn.t
    numbered = {line.line_key: (number, line) for number, line in list_lines(meeting).items()}
    entries = []
    for key in (key for key in _KEYS if key in numbered or lines.get(key)):
        name = name_line(key, meeting.cluster, meeting.occasion.year, t)
        entry = Entry(name, note=lines[key] if key in lines else _describe_omission(meeting, key))
        if key in numbered:
            number, question = numbered[key]
            # In Zalo a line is chosen by its number, so it needs no menu option.
            to = "" if turn.by_zalo else pack("writeup.again", *meeting.occasion, *question)
            entry = replace(entry, label=f"{number}. {name}", to=to, action=t("Edit"))
        entries.append(entry)

    awaits_photo = meeting.takes_page and meeting.draft.page is None
    return Layout(
        meeting.recorder.title,
        body=join_lines(
            is_as_sent and t("This is what you sent. Nothing has been changed yet."),
            meeting.sent and list_objections(turn, meeting.sent),
        ),
        entries=tuple(entries),
        question=t(
            "To correct a line, send its number, or the number with what is right: %(number)s "
            "Main hall.",
            number=numbered[Topic.PLACE][0],
        ),
        file_buttons="photo" if awaits_photo else "",
        confirms_list=True,
        keeps_list=True,
    )


def _describe_omission(meeting: PastMeeting, key: str) -> Markup:
    t = meeting.turn.t
    if key == Topic.CONTENTS:
        return t("Not signed yet")
    if key == Topic.SIGNING:
        return t("If it was signed, send a photo of the page.")
    return t("Not decided; it stays due.")
