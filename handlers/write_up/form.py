"""The web app's one form of a write-up. Its fields are read as a chat's answers are."""

from collections.abc import Iterator, Mapping
from dataclasses import replace

from handlers.honours.honour_words import format_honour_name
from handlers.intents.parsing.score_sentences import split_off_units
from handlers.toolkit.forms_view import list_page_fields
from handlers.toolkit.layout import Layout
from handlers.toolkit.route import pack
from handlers.toolkit.screen import InputField, Screen, to_plain_text
from handlers.voting.wording.write_up_words import name_matter
from handlers.write_up import answers
from handlers.write_up.answers import DETAILS, Question, Topic
from handlers.write_up.draft import PastMeeting
from handlers.write_up.questions_view import compose_step, list_ways
from models.honours.queries.honour_plan import HonourPlan, Stand
from models.honours.rules.honour_plan import DEFAULT_LEVEL, LEVELS
from models.shared.refusals import NothingTyped, Refusal, UnknownButton
from models.voting.refusals import FiguresWithoutVote, UnitsNotRead
from models.voting.rules.write_up import ELECTIONS, HallMatter, Way, name_vote

_PRESENT, _ABSENT, _NO_HONOUR = "present", "absent", "none"
_POINTS = "points"


def render_form(meeting: PastMeeting, texts: Mapping[str, str]) -> Screen:
    """Draw the form, with the texts of an attempt that was refused."""
    fields = tuple(replace(x, value=texts.get(x.key, x.value)) for x in _list_fields(meeting))
    route = pack("writeup.show", *meeting.occasion)
    screen = compose_step(meeting, Layout(meeting.title), [], route)
    return replace(screen, fields=fields, fills=pack("writeup.filled", *meeting.occasion))


def _list_details(meeting: PastMeeting) -> list[Topic]:
    is_asked = {
        Topic.DAY: meeting.begun is None,
        Topic.PLACE: True,
        Topic.CHAIR: meeting.takes_chair and not meeting.signer,
    }
    return [topic for topic in is_asked if is_asked[topic]]


def _lacks_level(meeting: PastMeeting) -> bool:
    ranking = meeting.ranking
    return bool(ranking and ranking.plan and ranking.plan.lacks_level)


def _list_fields(meeting: PastMeeting) -> Iterator[InputField]:
    turn = meeting.turn
    t = turn.t
    yield from list_page_fields(DETAILS, _list_details(meeting), meeting.draft, "", turn.today, t)
    if _lacks_level(meeting):
        levels = {level: format_honour_name(flag, t) for level, (flag, _) in LEVELS.items()}
        yield _make_choice(Topic.LEVEL, t("Which authority's honours are proposed?"), levels)
    yield from _list_unit_fields(meeting)
    if HallMatter.TABLE in meeting.decided:
        hint = t(
            "To change points, send: %(unit)s item 3 to 9 because …",
            unit=meeting.members[-1].short_name,
        )
        yield InputField(_POINTS, to_plain_text(t("Changed points")), hint.striptags())
    for matter in meeting.decided:
        yield from _list_matter_fields(meeting, matter)
    if meeting.signers and meeting.agreement is None:
        yield from list_page_fields(DETAILS, [Topic.CONTENTS], meeting.draft, "", turn.today, t)


def _make_choice(key: str, title: str, choices: Mapping[str, str], value: str = "") -> InputField:
    labels = tuple((str(choice), to_plain_text(label, 200)) for choice, label in choices.items())
    return InputField(key, to_plain_text(title, 200), value=value, choices=labels, needed=True)


def _preview(meeting: PastMeeting) -> PastMeeting:
    """Return the write-up with some level, since every level suggests the same units."""
    return meeting.amend(level=DEFAULT_LEVEL) if _lacks_level(meeting) else meeting


def _find_suggestion(plan: HonourPlan, unit_id: int) -> str:
    """Return the code of a unit's suggested honour; nothing for a tie, which the head decides."""
    row = plan.find_row(unit_id)
    planned = row.honours if row else ()
    if any(honour.stand is Stand.TIED for honour in planned):
        return ""
    codes = (x.honour.code for x in planned if x.stand in (Stand.PLANNED, Stand.PROPOSED))
    return next(codes, _NO_HONOUR)


def _list_unit_fields(meeting: PastMeeting) -> Iterator[InputField]:
    t = meeting.turn.t
    ranking = _preview(meeting).ranking
    plan = ranking.plan if ranking else None
    points = {row.unit_id: row.final for row in ranking.table.rows} if ranking else {}
    honours = {x.code: format_honour_name(x, t) for x in plan.ground.table.honours} if plan else {}
    if _lacks_level(meeting):
        flag, certificate = LEVELS[DEFAULT_LEVEL]
        honours = {flag.code: t("Emulation flag"), certificate.code: t("Certificate of merit")}

    for unit in meeting.numbered.values():
        title = unit.short_name
        if (final := points.get(unit.unit_id)) is not None:
            title = t("%(unit)s: %(points)s points", unit=title, points=t.points(final))
        if unit in meeting.invited.values() and not meeting.is_roll_settled:
            attendance = {_PRESENT: t("Attended"), _ABSENT: t("Was absent")}
            yield _make_choice(f"{Topic.ABSENT}-{unit.unit_id}", title, attendance)
            title = t("Honour for %(unit)s", unit=unit.short_name)
        if plan and plan.find_row(unit.unit_id):
            choices = {**honours, _NO_HONOUR: t("No honour")}
            suggested = _find_suggestion(plan, unit.unit_id)
            yield _make_choice(f"{Topic.RANKING}-{unit.unit_id}", title, choices, suggested)


def _list_matter_fields(meeting: PastMeeting, matter: HallMatter) -> Iterator[InputField]:
    t = meeting.turn.t
    name = name_matter(matter, meeting.cluster, meeting.occasion.year, t)
    ways: dict[str, str] = dict(list_ways(t).items())
    ways[Way.LATER] = t("Not decided yet")
    if matter in ELECTIONS:
        units = {str(number): unit.short_name for number, unit in meeting.numbered.items()}
        yield replace(_make_choice(f"{Topic.OFFICES}-{matter}", name, units), needed=False)
    yield _make_choice(
        f"{Topic.WAY}-{matter}", t("%(matter)s: how was it decided?", matter=name), ways
    )

    hint = t("The units that did not agree, or the slips: 6 agree, 1 disagree.")
    if matter is HallMatter.HONOURS:
        hint = t(
            "For each honour: its unit, a colon, and who did not agree or the slips. "
            "Part them by “;”."
        )
    title = t("%(matter)s: dissent or figures", matter=name)
    yield InputField(f"{Topic.COUNT}-{matter}", title.striptags(), hint.striptags())


def fill_form(
    meeting: PastMeeting, texts: Mapping[str, str]
) -> tuple[PastMeeting, dict[str, Refusal]]:
    """Return the write-up with a submitted form, and the refusals of the fields not taken."""
    fields = list(_list_fields(meeting))
    draft, refusals = DETAILS.filled(meeting.draft, texts, meeting.turn.now)
    filled = replace(meeting, draft=draft).amend(is_ranking_checked=True)
    if not meeting.is_roll_settled:
        filled = filled.amend(absent=())

    for field in fields:
        text = texts.get(field.key, "").strip()
        try:
            if field.choices and text and text not in dict(field.choices):
                raise UnknownButton
            if field.needed and not text:
                raise NothingTyped
            if field.key not in DETAILS.fields and text and text != field.value:
                filled = _apply_field(filled, field.key, text)
        except Refusal as refusal:
            refusals[field.key] = refusal
    for office in answers.list_open_offices(filled, answers.ALL):
        refusals[f"{Topic.OFFICES}-{office}"] = NothingTyped()
    return filled, refusals


def _apply_field(meeting: PastMeeting, key: str, text: str) -> PastMeeting:
    draft = meeting.draft
    topic, _, subject = key.partition("-")
    match topic:
        case Topic.LEVEL:
            return meeting.amend(level=text)
        case Topic.ABSENT:
            absent = (*(draft.absent or ()), int(subject))
            return meeting.amend(absent=absent) if text == _ABSENT else meeting
        case Topic.RANKING:
            return meeting.amend(
                honours={**draft.honours, int(subject): _find_code(draft.level, text)}
            )
        case Topic.WAY:
            return meeting.set_way([HallMatter(subject)], Way(text))
    return _apply_typed_field(meeting, topic, subject, text)


def _apply_typed_field(meeting: PastMeeting, topic: str, subject: str, text: str) -> PastMeeting:
    if topic == Topic.COUNT:
        return _apply_figures(meeting, HallMatter(subject), text)
    if topic == Topic.OFFICES:
        return answers.apply_text(meeting, Question(Topic.OFFICES, subject), text)
    return answers.change_points(meeting, text)


def _find_code(level: str, choice: str) -> str:
    """Return the code of a chosen honour, at the level that the same form has chosen."""
    usual = [honour.code for honour in LEVELS[DEFAULT_LEVEL]]
    if level and choice in usual:
        return LEVELS[level][usual.index(choice)].code
    return "" if choice == _NO_HONOUR else choice


def _apply_figures(meeting: PastMeeting, matter: HallMatter, text: str) -> PastMeeting:
    way = meeting.draft.get_way(matter)
    if way not in (Way.HANDS, Way.SLIPS):
        raise FiguresWithoutVote
    if matter is not HallMatter.HONOURS:
        return answers.apply_text(meeting, Question(Topic.COUNT, matter), text)

    for line in filter(str.strip, text.split(";")):
        name, _, figures = line.partition(":")
        unit_ids, rest = split_off_units(name, meeting.members)
        if rest or not unit_ids:
            raise UnitsNotRead
        for unit_id in unit_ids:
            question = Question(Topic.COUNT, name_vote(matter, unit_id))
            meeting = answers.apply_text(meeting, question, figures)
    if way is Way.SLIPS:
        return meeting
    # The field has asked for all dissent on honours, so there was none on the others.
    return answers.enter_no_dissent(
        meeting, [name_vote(matter, x.unit_id) for x in meeting.members]
    )
