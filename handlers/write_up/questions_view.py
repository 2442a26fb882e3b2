"""The screen of each question of a write-up."""

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace

from markupsafe import Markup

from handlers.honours.honour_words import format_honour_name
from handlers.scoring.score_table.correcting_view import name_change
from handlers.toolkit.layout import Layout
from handlers.toolkit.layout_parts import make_rows
from handlers.toolkit.navigation import make_home_row
from handlers.toolkit.route import pack
from handlers.toolkit.screen import (
    Button,
    Screen,
    button,
    compose,
    join_lines,
    shorten_names,
    to_plain_text,
)
from handlers.voting.due_decisions.words import Waiting
from handlers.voting.wording.unit_numbers import ask_for_exceptions
from handlers.voting.wording.write_up_words import name_matter
from handlers.write_up import answers, vote_answers
from handlers.write_up.draft import PastMeeting
from handlers.write_up.questions import (
    Question,
    Topic,
    find_missed_quorum,
    find_vote,
    list_matters,
    list_open_offices,
)
from handlers.write_up.ranking import Ranking, load_ranking, load_unchanged_table
from models.honours.rules.honour_plan import LEVELS
from models.people.queries.members import MemberUnit
from models.pledges.rules.agreement import read_contents
from models.shared.points import ZERO
from models.voting.rules.motion import ABSTAIN, NO
from models.voting.rules.paper_count_and_lots import BLANK, INVALID
from models.voting.rules.write_up import ELECTIONS, HallMatter, HallVote, Sequel, Way
from models.year.queries.review_deadlines import REVIEW_OF

_CONTENT_SHOWN = 60
Wording = tuple[Layout, Sequence[Button | None]]


def ask_question(meeting: PastMeeting, question: Question, *, is_answered: bool = False) -> Screen:
    """Draw a question with its buttons. One that `is_answered` also offers to keep its answer."""
    question, (layout, choices) = _word_question(meeting, question)
    args = (*meeting.occasion, *question)
    keep = button(meeting.turn.t("Leave it as it is"), "writeup.show", *meeting.occasion)
    if is_answered and not any(choice and choice.to == keep.to for choice in choices):
        choices = [*choices, keep]
    screen = compose_step(meeting, layout, choices, pack("writeup.ask", *args))
    screen = screen.with_chat(follows_answer=True)  # the next vote often has the same figures

    if question.topic is Topic.CONTENTS:
        return replace(screen, asks=pack("writeup.contents", *args)).with_page(expects="text")
    if question.topic is Topic.SIGNING:
        takes = pack("writeup.page", *meeting.occasion)
        return replace(screen, asks=pack("writeup.contents", *args), takes=takes)
    return replace(screen, asks=pack("writeup.answer", *args))


def _word_question(meeting: PastMeeting, question: Question) -> tuple[Question, Wording]:
    """Word a question, or for the ranking the one on the honours' authority that precedes it."""
    if vote := question.topic in _VOTE_WRITERS and find_vote(meeting, question.subject):
        return question, _VOTE_WRITERS[question.topic](meeting, question, vote)
    if question.topic not in (Topic.LEVEL, Topic.RANKING):
        return question, _WRITERS[question.topic](meeting, question)

    ranking = load_ranking(meeting)
    if ranking is None:
        return question, _ask_way(meeting, question)
    is_named = meeting.progress.honour_names or ranking.honours
    if ranking.plan and ranking.plan.lacks_level and not is_named:
        return Question(Topic.LEVEL), _ask_level(meeting, Question(Topic.LEVEL))
    question = question._replace(topic=Topic.RANKING)
    return question, _ask_ranking(meeting, question, ranking)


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
    name = ", ".join(filter(None, (meeting.recorder.title, t.moment(held_at) if held_at else "")))
    screen = screen.with_notice(t("Writing up: %(meeting)s.", meeting=name))

    cluster_id, kind, year, _ = meeting.occasion
    code = next((code for code, review in REVIEW_OF.items() if review.kind is kind), None)
    is_held = meeting.is_day_settled or (meeting.stored and meeting.stored.is_held_on_paper)
    if code is None or is_held:
        return screen
    label = t("Only note it as held; I have my own minutes")
    note = button(label, "autopilot.held", cluster_id, year, code.value, 1, role="link")
    return replace(screen, rows=(*screen.rows[:-1], (note,), screen.rows[-1]))


def render_obstacle(meeting: PastMeeting, matter: HallMatter, waiting: Waiting) -> Screen:
    """Say what has to be settled before a matter can be entered."""
    t = meeting.turn.t
    reason = t("This cannot be entered yet: %(reason)s.", reason=waiting.reason)
    layout = Layout(_name_matters(meeting, [matter]), body=join_lines(reason, waiting.advice))
    leave = _offer_later(meeting, Question(Topic.WAY, matter))
    buttons = (replace(waiting.remedy, style="primary"), *waiting.alternatives, leave)
    return compose_step(meeting, layout, buttons, pack("writeup.show", *meeting.occasion))


def _offer(meeting: PastMeeting, question: Question, label: str, choice: str) -> Button:
    return button(label, "writeup.pick", *meeting.occasion, *question, choice)


def _offer_later(meeting: PastMeeting, question: Question) -> Button:
    return _offer(meeting, question, meeting.turn.t("Not decided yet"), Way.LATER)


def _name_matters(meeting: PastMeeting, matters: Sequence[HallMatter]) -> str:
    t = meeting.turn.t
    year = meeting.occasion.year
    return ", ".join(name_matter(matter, meeting.cluster, year, t) for matter in matters)


def _name_units(meeting: PastMeeting, unit_ids: Sequence[int]) -> str:
    return ", ".join(shorten_names([meeting.name_unit(unit_id) for unit_id in unit_ids]))


def _map_names(units: Mapping[int, MemberUnit]) -> dict[int, str]:
    return {number: unit.short_name for number, unit in units.items()}


# -- the meeting ----------------------------------------------------------------------------------


def _ask_day(meeting: PastMeeting, _question: Question) -> Wording:
    t = meeting.turn.t
    held_at = meeting.draft.held_at
    title = t("When was it held? For example: 8:00 15/12")
    return Layout(title, context=t.moment(held_at) if held_at else ""), ()


def _ask_place(meeting: PastMeeting, _question: Question) -> Wording:
    return Layout(meeting.turn.t("Where was it held?"), context=meeting.draft.place), ()


def _ask_chair(meeting: PastMeeting, question: Question) -> Wording:
    title = meeting.turn.t("Who chaired, and signs the papers? For example: An Nguyen, Director")
    leader = answers.find_leader(meeting)
    suggested = _offer(meeting, question, leader, answers.SUGGESTED) if leader else None
    return Layout(title, context=meeting.draft.chair), [suggested]


def _ask_absent(meeting: PastMeeting, question: Question) -> Wording:
    t = meeting.turn.t
    missed = find_missed_quorum(meeting)
    warning = Markup("⚠️ ") + missed.describe(t) if missed else Markup()
    layout = Layout(
        t("Which units were absent?"),
        context=_name_units(meeting, meeting.draft.absent or ()),
        body=ask_for_exceptions(warning, _map_names(meeting.invited), t),
    )
    label = t("All %(count)s units attended", count=len(meeting.invited))
    unvoted = _offer(meeting, question, t("The list is right; nothing was voted on"), Way.LATER)
    return layout, [_offer(meeting, question, label, answers.NOBODY), unvoted if missed else None]


# -- scores and honours ---------------------------------------------------------------------------


def _ask_level(meeting: PastMeeting, question: Question) -> Wording:
    t = meeting.turn.t
    levels = [
        _offer(meeting, question, format_honour_name(flag, t), level)
        for level, (flag, _) in LEVELS.items()
    ]
    layout = Layout(
        t("Which authority's honours are proposed?"),
        body=t("For another authority, send the honour's name."),
    )
    return layout, [*levels, _offer(meeting, question, t("Honours were not decided"), Way.LATER)]


def _ask_ranking(meeting: PastMeeting, question: Question, ranking: Ranking) -> Wording:
    t = meeting.turn.t
    matters = list_matters(meeting, question)
    example = next((row.short_name for row in reversed(ranking.table.rows)), "")
    honour = next(iter(meeting.progress.honour_names), None) or t("certificate")
    hints = join_lines(
        HallMatter.HONOURS in matters
        and t(
            "To change an honour, send: %(unit)s %(honour)s, or %(unit)s none.",
            unit=example,
            honour=honour,
        ),
        HallMatter.TABLE in matters
        and t("To change points, send: %(unit)s item 3 to 9 because …", unit=example),
    )
    lines = join_lines(*_list_ranking(meeting, ranking), *_list_changes(meeting, ranking))
    layout = Layout(_name_matters(meeting, matters), body=lines, footnote=hints)
    if HallMatter.HONOURS in matters and (ranking.tied or not ranking.honours):
        request = t("Which units were proposed, and for which honour?")
        if ranking.tied:
            request = t("Some units are tied. Which of them did the meeting choose?")
        later = _offer(meeting, Question(Topic.LEVEL), t("Honours were not decided"), Way.LATER)
        return replace(layout, question=request), [later]

    layout = replace(layout, question=t("If this is right, how did the meeting approve it?"))
    return replace(layout, pins_choices=True), _offer_ways(meeting, question)


def _ask_item(meeting: PastMeeting, question: Question) -> Wording:
    t = meeting.turn.t
    title = t("In which item? Send its number or name.")
    layout = Layout(title, context=to_plain_text(meeting.progress.change_without_item, 200))
    return layout, [_offer(meeting, question, t("Leave these points unchanged"), answers.NOBODY)]


def _list_ranking(meeting: PastMeeting, ranking: Ranking) -> list[str]:
    t = meeting.turn.t
    rows = [row for row in ranking.table.rows if row.final is not None]
    lines = []
    for row, name in zip(rows, shorten_names([row.short_name for row in rows]), strict=True):
        honours = _name_honours(meeting, ranking, row.unit_id)
        lines.append(" · ".join((f"{name} {t.points(row.final or ZERO)}", *honours)))
    if unscored := [row.short_name for row in ranking.table.rows if row.final is None]:
        lines.append(t("No scores, so no rank: %(units)s", units=t.joined(unscored)))
    return lines


def _name_honours(meeting: PastMeeting, ranking: Ranking, unit_id: int) -> list[str]:
    """Name a unit's honours. Beside those that she has typed, a suggestion is marked as one."""
    t = meeting.turn.t
    known = ranking.plan.ground.table.honours if ranking.plan else ()
    shown = {ranking.names_by_code[honour.code]: format_honour_name(honour, t) for honour in known}
    names = [shown.get(name, name) for owner, name in ranking.honours if owner == unit_id]
    typed = meeting.progress.honours
    if typed and unit_id not in typed:
        names = [t("%(honour)s (suggested)", honour=name).unescape() for name in names]
    tied = (shown[name] for owner, name in ranking.tied if owner == unit_id)
    return [*names, *(t("%(honour)s (tied)", honour=name).unescape() for name in tied)]


def _list_changes(meeting: PastMeeting, ranking: Ranking) -> Iterator[Markup]:
    if not meeting.final_draft.changes:
        return
    t = meeting.turn.t
    rows = {row.sheet_id: row for row in ranking.table.rows}
    old_items = {row.sheet_id: row.items for row in load_unchanged_table(meeting).rows}
    for change in meeting.final_draft.changes:
        row = rows[change.sheet_id]
        label = ranking.table.get_table(row).get_label(change.code)
        old, new = (items[change.code].final for items in (old_items[row.sheet_id], row.items))
        yield t(
            "Changed: %(unit)s, %(change)s (%(why)s).",
            unit=row.short_name,
            change=name_change(label, None, old, new, t),
            why=change.why,
        )


# -- offices and manners --------------------------------------------------------------------------


def _ask_offices(meeting: PastMeeting, question: Question) -> Wording:
    t = meeting.turn.t
    offices = list_open_offices(meeting, question.subject)
    hint = t("Send the unit. If several stood, send each with its votes: A 4, B 3.")
    if len(offices) > 1:
        hint = t("Send the two units in this order. If several stood: head A 4, B 3; deputy C.")
    nominees = meeting.draft.nominees.get(offices[0], ())
    layout = Layout(
        t("Who was chosen: %(offices)s?", offices=_name_matters(meeting, offices)),
        context=_name_units(meeting, nominees),
        body=hint,
    )
    label = t("Correct how it was voted on")
    manner = button(label, "writeup.ask", *meeting.occasion, Topic.WAY, offices[0])
    return layout, [manner if nominees else None, _offer_later(meeting, question)]


def _ask_way(meeting: PastMeeting, question: Question) -> Wording:
    t = meeting.turn.t
    matters = list_matters(meeting, question)
    names = [_name_vote(meeting, HallVote(matter)) for matter in matters]
    title = t("How was it decided?")
    if {*matters} <= ELECTIONS.keys():
        title = t("How was it elected?")
    return Layout(title, body=join_lines(*names)), _offer_ways(meeting, question)


def _offer_ways(meeting: PastMeeting, question: Question) -> list[Button]:
    """Offer the manners that fit a question's matters, and what she has said of their votes."""
    t = meeting.turn.t
    matters = list_matters(meeting, question)
    labels: dict[str, Markup] = {
        Way.UNANIMOUS: t("By hands, all in favour"),
        Way.HANDS: t("By hands, not all in favour"),
    }
    if len(matters) > 1:
        labels[answers.APART] = t("By paper slips, or each in its own way")
    else:
        labels[Way.SLIPS] = t("By paper slips")

    if any(x in meeting.progress.figures or vote_answers.has_rivals(meeting, x) for x in matters):
        del labels[Way.UNANIMOUS]
        labels[Way.HANDS] = t("By hands")
    elif vote_answers.may_be_agreed(meeting, matters):
        labels[Way.AGREED] = t("Agreed without a vote")
    choices = [_offer(meeting, question, label, choice) for choice, label in labels.items()]
    return [*choices, _offer_later(meeting, question)]


# -- votes ----------------------------------------------------------------------------------------


def _name_vote(meeting: PastMeeting, vote: HallVote) -> str:
    if vote.honour:
        return f"{meeting.name_unit(vote.honour.unit_id)}: {vote.honour.name}"
    name = _name_matters(meeting, [vote.matter])
    if vote.round > 1:
        name = meeting.turn.t("%(matter)s, second round", matter=name).unescape()
    return ": ".join(filter(None, (name, _name_units(meeting, meeting.list_candidates(vote)))))


def _ask_count(meeting: PastMeeting, question: Question, vote: HallVote) -> Wording:
    t = meeting.turn.t
    title = _name_vote(meeting, vote)
    candidates = meeting.list_candidates(vote)
    if len(candidates) > 1:
        example = ", ".join(f"{meeting.name_unit(unit_id)} …" for unit_id in candidates)
        body = t("How many votes did each have? Send: %(example)s", example=example)
        return Layout(title, body=body), ()

    body = ask_for_exceptions(t("Which units did not agree?"), _map_names(meeting.present), t)
    if meeting.draft.get_way(vote.matter) is Way.SLIPS:
        example = t("6 agree, 1 disagree, 1 invalid")
        body = t("How many slips? For example: %(example)s", example=example)
    named = [*vote_answers.get_marks(meeting, vote)]
    context = t("So far: %(units)s", units=_name_units(meeting, named)) if named else ""
    return Layout(title, context=context, body=body), _offer_no_dissent(meeting, question, vote)


def _offer_no_dissent(meeting: PastMeeting, question: Question, vote: HallVote) -> list[Button]:
    """Offer that all agreed, or after a change of attendance that no further unit disagreed."""
    t = meeting.turn.t
    label = t("Nobody else") if vote_answers.get_marks(meeting, vote) else t("All agreed to this")
    choices = [_offer(meeting, question, label, answers.NOBODY)]
    further = answers.list_further_approvals(meeting, vote)
    if not further:
        return choices

    label = t("All agreed to this and the rest")
    if any(vote_answers.get_marks(meeting, each) for each in (vote, *further)):
        label = t("Nobody else, here or in the other votes")
    return [*choices, _offer(meeting, question, label, answers.REST)]


def _ask_missing_slips(meeting: PastMeeting, question: Question, vote: HallVote) -> Wording:
    t = meeting.turn.t
    labels = {
        NO: t("Against"),
        ABSTAIN: t("Blank slips"),
        BLANK: t("Blank slips"),
        INVALID: t("Invalid slips"),
        vote_answers.NOT_CAST: t("Not handed in"),
    }
    body = t(
        "%(present)s units attended, so %(count)s more slips are possible. What were they? If "
        "they differ, send all figures again.",
        present=len(meeting.present),
        count=vote_answers.count_missing_slips(meeting, vote),
    )
    marks = answers.list_slip_marks(meeting, vote)
    choices = [_offer(meeting, question, labels[mark], mark) for mark in marks]
    return Layout(_name_vote(meeting, vote), body=body), choices


def _ask_supporters(meeting: PastMeeting, _question: Question, vote: HallVote) -> Wording:
    t = meeting.turn.t
    candidate, votes = vote_answers.list_unnamed_votes(meeting, vote)[0]
    request = t(
        "Which units raised a hand for %(unit)s (%(count)s)?",
        unit=meeting.name_unit(candidate),
        count=votes,
    )
    body = ask_for_exceptions(request, _map_names(meeting.present), t)
    return Layout(_name_vote(meeting, vote), body=body), ()


def _ask_sequel(meeting: PastMeeting, question: Question, vote: HallVote) -> Wording:
    t = meeting.turn.t
    forecast = meeting.foresee(vote)
    is_election = vote.matter in ELECTIONS
    figures = {
        "votes": forecast.votes,
        "present": forecast.present,
        "needed": forecast.needed,
        "all": forecast.entitled,
    }
    body = t(
        "%(votes)s of the %(present)s units that attended were in favour, but it takes %(needed)s "
        "of all %(all)s.",
        **figures,
    )
    if forecast.leader_id:
        body = t(
            "%(unit)s has %(votes)s votes of the %(present)s units that attended, but it takes "
            "%(needed)s of all %(all)s.",
            unit=meeting.name_unit(forecast.leader_id),
            **figures,
        )
    elif is_election:
        body = t("The leading candidates are tied, with %(votes)s votes each.", **figures)

    labels = {
        Sequel.DECLARED: t("It was declared elected")
        if is_election
        else t("It was declared passed"),
        Sequel.SECOND_ROUND: t("A second round was held"),
        Sequel.NOBODY: t("Nobody was elected") if is_election else t("It did not pass"),
    }
    layout = Layout(_name_vote(meeting, vote), body=body, question=t("What did the meeting do?"))
    return layout, [_offer(meeting, question, labels[x], x) for x in forecast.sequels]


# -- the agreement --------------------------------------------------------------------------------


def _ask_contents(meeting: PastMeeting, question: Question) -> Wording:
    t = meeting.turn.t
    layout = Layout(t("Was the agreement signed? Paste its contents, a line for each."))
    suggested = None
    if answers.suggest_contents(meeting):
        suggested = _offer(meeting, question, t("Use the last text"), answers.SUGGESTED)
    return layout, [suggested, _offer(meeting, question, t("Not signed yet"), Way.LATER)]


def _ask_signing(meeting: PastMeeting, question: Question) -> Wording:
    t = meeting.turn.t
    draft = meeting.draft
    count = len(meeting.signers) - len(draft.unsigned)
    exceptions = t("If a unit did not sign, first send its name.")
    if draft.unsigned:
        exceptions = t("Did not sign: %(units)s.", units=_name_units(meeting, draft.unsigned))
    layout = Layout(
        t("Have %(count)s units signed the agreement? Send a photo of the page.", count=count),
        body=join_lines(_describe_contents(meeting), exceptions),
        file_buttons="photo",
    )
    keep = button(t("Keep the photo that I sent"), "writeup.show", *meeting.occasion)
    later = _offer(meeting, question, t("Photo later, or not signed yet"), Way.LATER)
    return layout, [keep if draft.page else None, later]


def _describe_contents(meeting: PastMeeting) -> Markup:
    """Count the agreement's contents, and quote the last, so that a cut paste is noticed."""
    if not (meeting.takes_contents and meeting.draft.contents):
        return Markup()
    contents = read_contents(meeting.draft.contents)
    return meeting.turn.t(
        "I have %(count)s contents, the last being “%(last)s”. If there are more, send them first.",
        count=len(contents),
        last=to_plain_text(contents[-1].text, _CONTENT_SHOWN),
    )


_WRITERS = {
    Topic.DAY: _ask_day,
    Topic.PLACE: _ask_place,
    Topic.CHAIR: _ask_chair,
    Topic.ABSENT: _ask_absent,
    Topic.ITEM: _ask_item,
    Topic.OFFICES: _ask_offices,
    Topic.WAY: _ask_way,
    Topic.CONTENTS: _ask_contents,
    Topic.SIGNING: _ask_signing,
}
_VOTE_WRITERS = {
    Topic.COUNT: _ask_count,
    Topic.SLIPS: _ask_missing_slips,
    Topic.SUPPORTERS: _ask_supporters,
    Topic.SEQUEL: _ask_sequel,
}
