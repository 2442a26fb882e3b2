"""Read a write-up back from a rehearsal of its recording, as numbered lines that can be changed."""

from collections.abc import Mapping
from dataclasses import replace

from markupsafe import Markup

from handlers.toolkit.layout import Entry, Layout
from handlers.toolkit.route import pack
from handlers.toolkit.screen import Screen, button, join_lines, to_plain_text
from handlers.voting.wording.step_words import describe_attendance, name_step
from handlers.voting.wording.write_up_words import (
    describe_matter,
    describe_signatures,
    list_ranks,
    name_matter,
)
from handlers.write_up.answers import DETAILS, Question, Topic
from handlers.write_up.draft import PastMeeting
from handlers.write_up.questions_view import compose_step, list_changes, list_ways
from models.meetings.tables import Meeting
from models.pledges.rules.agreement import read_contents
from models.record.rules import hash_value
from models.shared.refusals import Refusal
from models.voting.actions.write_up.closing import holds_up_matters
from models.voting.queries.conferences.conference import Conference, load_conference
from models.voting.queries.signers import load_meeting_signers
from models.voting.rules.conference import SPOKEN_STEPS
from models.voting.rules.write_up import HallMatter, Way

Lines = Mapping[str, Markup]
"""What a recording has made of each topic or matter."""
_PROGRAMME = "programme"
_CONTENT_SHOWN = 60


def describe_recording(past: PastMeeting, meeting: Meeting) -> Lines:
    """Describe a meeting as a draft has just been recorded, for real or in a rehearsal."""
    turn = past.turn
    t = turn.t
    conference = load_conference(turn.session, meeting, turn.now)
    signers = load_meeting_signers(turn.session, meeting)
    chair = ", ".join(filter(None, (signers.chair.name, signers.chair.title)))
    secretary = signers.secretary.name and t("Secretary: %(name)s", name=signers.secretary.name)
    away = [unit for unit in conference.units if not unit.stays]
    spoken = [name_step(conference, x.kind, t) for x in conference.steps if x.kind in SPOKEN_STEPS]
    lines: dict[str, Markup] = {
        Topic.CHAIR: join_lines(chair, secretary),
        Topic.ABSENT: describe_attendance(len(conference.units), away, t),
        _PROGRAMME: Markup(", ").join(spoken),
        Topic.SIGNING: describe_signatures(conference, t),
    }
    if past.review:
        lines |= {matter: _describe_matter(past, conference, matter) for matter in HallMatter}
    return lines


def _describe_matter(past: PastMeeting, conference: Conference, matter: HallMatter) -> Markup:
    turn = past.turn
    results = describe_matter(turn, conference, matter, with_earlier=True)
    if matter is HallMatter.TABLE and results:
        return join_lines(*results, list_ranks(turn, conference))
    if results or matter not in past.due:
        return join_lines(*results)
    if matter in past.decided and holds_up_matters(turn.session, conference):
        return turn.t("Asked afterwards, once what it rests on is confirmed.")
    return turn.t("Not decided; it stays due.")


def hash_lines(lines: Lines) -> str:
    """Return the short hash by which a button records exactly what was read back."""
    return hash_value({str(key): str(line) for key, line in lines.items()})[:8]


def render_read_back(past: PastMeeting, lines: Lines) -> Screen:
    """Show what would be recorded, above the button that records it."""
    t = past.turn.t
    stamp = hash_lines(lines)
    record = button(
        t("Record the meeting"), "writeup.record", *past.occasion, stamp, style="primary"
    )
    layout = replace(
        _lay_out(past, lines),
        footnote=t("Each unit is told once. Hands and slips count when another unit confirms."),
    )
    if set(past.final_draft.ways.values()) <= {Way.AGREED}:
        layout = replace(layout, footnote=t("Each unit is told once."))
    screen = compose_step(past, layout, [record], pack("writeup.show", *past.occasion))
    takes = pack("writeup.page", *past.occasion) if _takes_page(past) else ""
    return replace(screen, takes=takes, unasked=True)


def render_refused(past: PastMeeting, refusal: Refusal) -> Screen:
    """Say why a draft cannot be recorded, above its lines as the head has given them."""
    t = past.turn.t
    draft = past.draft
    absent = [unit for unit in past.invited.values() if unit not in past.present.values()]
    lines: dict[str, Markup] = {
        Topic.CHAIR: join_lines(draft.chair or past.signer),
        Topic.ABSENT: describe_attendance(len(past.invited), absent, t),
    }
    for matter in past.due:
        way = list_ways(t).get(draft.get_way(matter)) or t("Not decided yet")
        names = [past.name_unit(unit_id) for unit_id in draft.nominees.get(matter, ())]
        lines[matter] = Markup(", ").join([*names, way])
    layout = replace(_lay_out(past, lines), body=Markup("⚠️ ") + refusal.describe(t))
    return compose_step(past, layout, [], pack("writeup.show", *past.occasion))


def _takes_page(past: PastMeeting) -> bool:
    return bool(past.signers and (past.agreement or past.draft.contents))


def _lay_out(past: PastMeeting, lines: Lines) -> Layout:
    t = past.turn.t
    draft = past.draft

    def make_entry(label: str, text: str, question: Question | None) -> Entry:
        if question is None:
            return Entry(label, note=text)
        to = pack("writeup.again", *past.occasion, *question)
        return Entry(label, note=text, to=to, action=t("Edit"))

    def make_detail(topic: Topic, text: str, *, is_open: bool) -> Entry:
        return make_entry(t(DETAILS.field(topic).label), text, Question(topic) if is_open else None)

    day = t.moment(draft.held_at) if draft.held_at else ""
    absent = None if past.is_roll_settled else Question(Topic.ABSENT)
    entries = [
        make_detail(Topic.DAY, day, is_open=past.begun is None),
        make_detail(Topic.PLACE, draft.place, is_open=True),
        make_detail(Topic.CHAIR, lines[Topic.CHAIR], is_open=past.takes_chair),
        make_entry(t("Attendance"), lines[Topic.ABSENT], absent),
    ]
    if programme := lines.get(_PROGRAMME):
        entries.append(make_entry(t("Programme"), programme, None))
    for matter in (matter for matter in HallMatter if lines.get(matter)):
        changes = list_changes(past) if matter is HallMatter.TABLE else ()
        question = Question(Topic.WAY, matter) if matter in past.due else None
        label = name_matter(matter, past.cluster, past.occasion.year, t)
        entries.append(make_entry(label, join_lines(lines[matter], *changes), question))
    if past.signers and past.agreement is None:
        entries.append(make_detail(Topic.CONTENTS, _describe_contents(past), is_open=True))
    if _takes_page(past):
        hint = draft.page is None and t("If it was signed, send a photo of the page.")
        signatures = join_lines(lines.get(Topic.SIGNING), hint)
        entries.append(make_entry(t("Signatures"), signatures, Question(Topic.SIGNING)))

    return Layout(
        past.title,
        entries=tuple(entries),
        question="" if past.turn.by_page else t("To correct a line, choose it."),
        file_buttons="photo" if _takes_page(past) and draft.page is None else "",
        confirms_list=True,
        keeps_list=True,
    )


def _describe_contents(past: PastMeeting) -> Markup:
    """Count the agreement's contents, and quote the last, so that a cut paste is noticed."""
    t = past.turn.t
    if not past.draft.contents:
        return t("Not signed yet")
    contents = read_contents(past.draft.contents)
    last = to_plain_text(contents[-1].text, _CONTENT_SHOWN)
    return t("Contents: %(count)s. The last: “%(last)s”", count=len(contents), last=last)
