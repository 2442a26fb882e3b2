"""The screen of each question of a write-up."""

from collections.abc import Mapping, Sequence
from dataclasses import replace

from markupsafe import Markup

from handlers.honours.honour_words import format_honour_name
from handlers.toolkit.i18n import Translator
from handlers.toolkit.layout import Layout
from handlers.toolkit.layout_parts import make_rows
from handlers.toolkit.navigation import make_home_row
from handlers.toolkit.route import pack
from handlers.toolkit.screen import Button, Screen, button, compose, join_lines, shorten_names
from handlers.voting.due_decisions.words import Waiting
from handlers.voting.wording.unit_numbers import ask_for_exceptions
from handlers.voting.wording.write_up_words import name_matter
from handlers.write_up import answers
from handlers.write_up.answers import DETAILS, Question, Topic
from handlers.write_up.draft import PastMeeting, Ranking
from models.honours.queries.honour_plan import PlanRow, Stand
from models.honours.rules.honour_plan import LEVELS
from models.people.queries.members import MemberUnit
from models.shared.points import ZERO
from models.voting.rules.write_up import ELECTIONS, HallMatter, Way
from models.year.queries.review_deadlines import REVIEW_OF

_PLANNED = (Stand.PLANNED, Stand.TIED, Stand.PROPOSED)


def ask_question(meeting: PastMeeting, question: Question) -> Screen:
    """Draw a question, with the buttons that answer it."""
    layout, choices = _WRITERS[question.topic](meeting, question)
    args = (*meeting.occasion, *question)
    screen = compose_step(meeting, layout, choices, pack("writeup.ask", *args))
    screen = replace(screen, asks=pack("writeup.answer", *args))
    if question.topic is Topic.SIGNING:
        return replace(screen, takes=pack("writeup.page", *meeting.occasion))
    return replace(screen, expects="text") if question.topic is Topic.CONTENTS else screen


def compose_step(
    meeting: PastMeeting, layout: Layout, buttons: Sequence[Button | None], route: str
) -> Screen:
    """Return a screen of a write-up, which keeps its draft. Only the page draws it again."""
    t = meeting.turn.t
    layout = replace(layout, section=t("Write up the meeting"))
    rows = (*make_rows(*buttons), make_home_row(t))
    return compose(layout, rows, route=route, kept=meeting.kept, is_dialog=True)


def introduce(meeting: PastMeeting, screen: Screen) -> Screen:
    """Name the meeting above a write-up's first screen, and offer to do without one."""
    t = meeting.turn.t
    held_at = meeting.draft.held_at
    name = ", ".join(filter(None, (meeting.title, t.moment(held_at) if held_at else "")))
    screen = screen.with_notice(t("Writing up: %(meeting)s.", meeting=name))

    cluster_id, kind, year, _ = meeting.occasion
    code = next((code for code, review in REVIEW_OF.items() if review.kind is kind), None)
    if code is None or meeting.begun or (meeting.stored and meeting.stored.is_held_on_paper):
        return screen
    label = t("Only note it as held; I have my own minutes")
    note = button(label, "autopilot.held", cluster_id, year, code.value, 1, role="link")
    return replace(screen, rows=(*screen.rows[:-1], (note,), screen.rows[-1]))


def render_obstacle(meeting: PastMeeting, matter: HallMatter, waiting: Waiting) -> Screen:
    """Say what has to be settled before a matter can be entered."""
    t = meeting.turn.t
    reason = t("This cannot be entered yet: %(reason)s.", reason=waiting.reason)
    layout = Layout(_name_matters(meeting, [matter]), body=join_lines(reason, waiting.advice))
    leave = _offer(meeting, Question(Topic.WAY, matter), t("Not decided yet"), Way.LATER)
    buttons = (replace(waiting.remedy, style="primary"), *waiting.alternatives, leave)
    return compose_step(meeting, layout, buttons, pack("writeup.show", *meeting.occasion))


def list_ways(t: Translator) -> dict[Way, Markup]:
    """Name the ways in which a hall decides."""
    return {
        Way.UNANIMOUS: t("By hands, all in favour"),
        Way.HANDS: t("By hands, not all in favour"),
        Way.SLIPS: t("By paper slips"),
        Way.AGREED: t("Agreed without a vote"),
    }


def _offer(meeting: PastMeeting, question: Question, label: str, choice: str) -> Button:
    return button(label, "writeup.pick", *meeting.occasion, *question, choice)


def _offer_ways(meeting: PastMeeting, question: Question) -> list[Button]:
    ways = list_ways(meeting.turn.t)
    return [_offer(meeting, question, label, way) for way, label in ways.items()]


def _name_matters(meeting: PastMeeting, matters: Sequence[HallMatter]) -> str:
    t = meeting.turn.t
    year = meeting.occasion.year
    return ", ".join(name_matter(matter, meeting.cluster, year, t) for matter in matters)


def _map_names(units: Mapping[int, MemberUnit]) -> dict[int, str]:
    return {number: unit.short_name for number, unit in units.items()}


Wording = tuple[Layout, Sequence[Button | None]]


def _ask_detail(meeting: PastMeeting, question: Question) -> Wording:
    return Layout(meeting.turn.t(DETAILS.field(question.topic).question)), ()


def _ask_chair(meeting: PastMeeting, question: Question) -> Wording:
    layout, _ = _ask_detail(meeting, question)
    leader = answers.find_leader(meeting)
    return layout, [_offer(meeting, question, leader, answers.SUGGESTED)] if leader else []


def _ask_absent(meeting: PastMeeting, question: Question) -> Wording:
    t = meeting.turn.t
    listed = ask_for_exceptions(Markup(), _map_names(meeting.invited), t)
    label = t("All %(count)s units attended", count=len(meeting.invited))
    layout = Layout(t("Which units were absent?"), body=listed)
    return layout, [_offer(meeting, question, label, answers.NOBODY)]


def _ask_level(meeting: PastMeeting, question: Question) -> Wording:
    t = meeting.turn.t
    levels = [
        _offer(meeting, question, format_honour_name(flag, t), level)
        for level, (flag, _) in LEVELS.items()
    ]
    later = _offer(meeting, question, t("Honours were not decided"), Way.LATER)
    return Layout(t("Which authority's honours are proposed?")), [*levels, later]


def _ask_ranking(meeting: PastMeeting, question: Question) -> Wording:
    t = meeting.turn.t
    ranking = meeting.ranking
    if ranking is None:
        return _ask_way(meeting, question)

    example = next((row.short_name for row in reversed(ranking.table.rows)), "")
    hints = join_lines(
        ranking.plan
        and t("To change an honour, send: %(unit)s certificate, or %(unit)s none.", unit=example),
        HallMatter.TABLE in meeting.decided
        and t("To change points, send: %(unit)s item 3 to 9 because …", unit=example),
    )
    body = join_lines(*_list_ranking(ranking, t), *list_changes(meeting))
    layout = Layout(t("Did the meeting approve this?"), body=body, footnote=hints)
    if answers.list_matters(meeting, answers.ALL) == [HallMatter.TABLE] == meeting.decided:
        layout = replace(layout, title=t("How did the meeting approve these scores?"))
        choices = _offer_ways(meeting, question)
    elif answers.has_tie(meeting):
        layout = replace(
            layout, title=t("Some units are tied. Which of them did the meeting choose?")
        )
        choices = []
    else:
        checked = _offer(meeting, question, t("That is right"), answers.CHECKED)
        choices = [replace(checked, style="primary")]
    return layout, [*choices, _offer(meeting, question, t("Not decided yet"), Way.LATER)]


def _list_ranking(ranking: Ranking, t: Translator) -> list[str]:
    rows = [row for row in ranking.table.rows if row.final is not None]
    lines = []
    for row, name in zip(rows, shorten_names([row.short_name for row in rows]), strict=True):
        planned = ranking.plan.find_row(row.unit_id) if ranking.plan else None
        parts = (f"{name} {t.points(row.final or ZERO)}", *_name_honours(planned, t))
        lines.append(" · ".join(parts))
    if unscored := [row.short_name for row in ranking.table.rows if row.final is None]:
        lines.append(t("No scores, so no rank: %(units)s", units=t.joined(unscored)))
    return lines


def _name_honours(row: PlanRow | None, t: Translator) -> list[str]:
    names = []
    for planned in (x for x in row.honours if x.stand in _PLANNED) if row else ():
        name = format_honour_name(planned.honour, t)
        is_tied = planned.stand is Stand.TIED
        names.append(t("%(honour)s (tied)", honour=name).unescape() if is_tied else name)
    return names


def list_changes(meeting: PastMeeting) -> list[Markup]:
    """Word each change of points that the draft holds."""
    t = meeting.turn.t
    ranking = meeting.ranking if meeting.draft.changes else None
    if ranking is None:
        return []
    rows = {row.sheet_id: row for row in ranking.table.rows}
    lines = []
    for change in meeting.draft.changes:
        row = rows[change.sheet_id]
        line = t(
            "Changed: %(unit)s, item %(item)s, to %(points)s (%(why)s).",
            unit=row.short_name,
            item=ranking.table.get_table(row).get_label(change.code),
            points=change.typed,
            why=change.why,
        )
        waits = change in ranking.unapproved and t("A second office has to confirm this first.")
        lines.append(join_lines(line, waits))
    return lines


def _ask_offices(meeting: PastMeeting, question: Question) -> Wording:
    t = meeting.turn.t
    offices = answers.list_open_offices(meeting, question.subject)
    hint = t("Send the unit. If several stood, send all of them.")
    if len(offices) > 1:
        hint = t("Send the two units in this order. If several stood: head A, B; deputy C.")
    layout = Layout(
        t("Who was chosen: %(offices)s?", offices=_name_matters(meeting, offices)), body=hint
    )
    return layout, [_offer(meeting, question, t("Not decided yet"), Way.LATER)]


def _ask_way(meeting: PastMeeting, question: Question) -> Wording:
    t = meeting.turn.t
    matters = _name_matters(meeting, answers.list_matters(meeting, question.subject))
    return Layout(t("How was it decided?"), context=matters), _offer_ways(meeting, question)


def _ask_count(meeting: PastMeeting, question: Question) -> Wording:
    t = meeting.turn.t
    matter = answers.get_matter(question.subject)
    unit_ids = meeting.draft.nominees.get(matter, ())
    if question.subject.isdecimal():
        unit_ids = (int(question.subject),)
    names = [meeting.name_unit(unit_id) for unit_id in unit_ids]
    title = ": ".join(filter(None, (_name_matters(meeting, [matter]), ", ".join(names))))
    is_choice = matter in ELECTIONS and len(names) > 1
    if meeting.draft.get_way(matter) is Way.SLIPS:
        example = t("6 agree, 1 disagree, 1 invalid")
        if is_choice:
            example = Markup("{} 5, {} 2").format(*names[:2])
        return Layout(
            title, body=t("How many slips? For example: %(example)s", example=example)
        ), ()

    present = _map_names(meeting.present)
    if is_choice:
        lines = [f"{number}. {name}" for number, name in present.items()]
        request = t(
            "Who raised a hand for whom? Send a line for each:\n"
            "%(first)s: 1 2 3\n%(last)s: the rest",
            first=names[0],
            last=names[-1],
        )
        return Layout(title, body=join_lines(*lines), question=request), ()

    choices = [
        _offer(meeting, question, t("All agreed to this"), answers.NOBODY),
        _offer(meeting, question, t("All agreed to this and the rest"), answers.REST),
    ]
    body = ask_for_exceptions(t("Which units did not agree?"), present, t)
    return Layout(title, body=body), choices


def _ask_contents(meeting: PastMeeting, question: Question) -> Wording:
    t = meeting.turn.t
    layout, _ = _ask_detail(meeting, question)
    suggested = None
    if answers.suggest_contents(meeting):
        suggested = _offer(meeting, question, t("Use the last text"), answers.SUGGESTED)
    return layout, [suggested, _offer(meeting, question, t("Not signed yet"), Way.LATER)]


def _ask_signing(meeting: PastMeeting, question: Question) -> Wording:
    t = meeting.turn.t
    unsigned = [meeting.name_unit(unit_id) for unit_id in meeting.draft.unsigned]
    count = len(meeting.signers) - len(unsigned)
    body = t("If a unit did not sign, first send its name.")
    if unsigned:
        body = t("Did not sign: %(units)s.", units=t.joined(unsigned))
    layout = Layout(
        t("Have %(count)s units signed the agreement? Send a photo of the page.", count=count),
        body=body,
        file_buttons="photo",
    )
    return layout, [_offer(meeting, question, t("Photo later, or not signed yet"), Way.LATER)]


_WRITERS = {
    Topic.DAY: _ask_detail,
    Topic.PLACE: _ask_detail,
    Topic.CHAIR: _ask_chair,
    Topic.ABSENT: _ask_absent,
    Topic.LEVEL: _ask_level,
    Topic.RANKING: _ask_ranking,
    Topic.OFFICES: _ask_offices,
    Topic.WAY: _ask_way,
    Topic.COUNT: _ask_count,
    Topic.CONTENTS: _ask_contents,
    Topic.SIGNING: _ask_signing,
}
