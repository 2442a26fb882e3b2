"""Every way into the handlers, gathered from the features once, in one readable list."""

from collections.abc import Callable, Mapping, Sequence
from functools import partial
from typing import Any

from handlers.asking import answers, conversation, inquiry
from handlers.criteria import criteria, outline, table_rules, transcript
from handlers.home import (
    bells,
    drafts,
    features,
    group,
    home,
    menus,
    personal,
    sections,
    settings,
    standing_body,
    ways,
)
from handlers.people import consent, moving, people, seats, units
from handlers.record import record
from handlers.reminders import reminders
from handlers.scoring import (
    accepting,
    agreeing,
    appraisal,
    cross,
    crossing,
    explaining,
    outside,
    period,
    ranking,
    reading,
)
from handlers.scoring.decisions import cancelling, extension, swap, timer
from handlers.scoring.sheets import approval, evidence, filing, proxy, sheet, sheet_files, workbook
from handlers.screen import Screen
from handlers.turn import Turn
from handlers.voting import (
    agenda,
    ballot,
    consulted,
    dossier,
    election,
    hands,
    honours,
    meeting_minutes,
    motion,
    opening,
    paper_ballots,
    quick,
    report_draft,
    table_votes,
)
from handlers.voting.conference import chair, hall_codes
from handlers.voting.outcome import results, sharing, tellers
from handlers.year import announcement, basis, calendar, movement, practice, report, schedule
from handlers.year.consultation import answering, commenting, writing
from handlers.year.meetings import invited, meeting, rollcall
from handlers.year.pledges import agreement, goal, goal_items, registration

Handler = Callable[[Turn], Screen]
LetterWriter = Callable[[Turn, Mapping[str, Any]], Screen | None]
FollowUp = Callable[[Turn, Mapping[str, Any], Sequence[tuple[str, str]]], Screen]

FEATURES: tuple[Any, ...] = (
    home,
    answers,
    conversation,
    inquiry,
    menus,
    sections,
    features,
    group,
    settings,
    personal,
    ways,
    bells,
    people,
    moving,
    criteria,
    transcript,
    sheet,
    workbook,
    approval,
    evidence,
    filing,
    period,
    appraisal,
    outside,
    explaining,
    cross,
    crossing,
    ranking,
    reading,
    agreeing,
    calendar,
    basis,
    meeting,
    invited,
    rollcall,
    announcement,
    movement,
    agreement,
    registration,
    goal,
    report,
    commenting,
    writing,
    answering,
    goal_items,
    practice,
    agenda,
    motion,
    opening,
    ballot,
    results,
    tellers,
    honours,
    dossier,
    election,
    consulted,
    meeting_minutes,
    report_draft,
    proxy,
    sheet_files,
    cancelling,
    extension,
    swap,
    timer,
    units,
    schedule,
    outline,
    table_rules,
    consent,
    seats,
    standing_body,
    sharing,
    paper_ballots,
    hands,
    quick,
    drafts,
    table_votes,
    record,
    reminders,
    chair,
    hall_codes,
    accepting,
)


def _gather(table: str) -> dict[str, Any]:
    found: dict[str, Any] = {}
    for feature in FEATURES:
        for name, handler in dict(getattr(feature, table, {})).items():
            if name in found:
                raise ValueError(f"{table} has {name} twice")
            found[name] = handler
    return found


COMMANDS: dict[str, Handler] = _gather("COMMANDS")
"""What `/word` shows."""
ROUTES: dict[str, Handler] = _gather("ROUTES")
"""What only shows: works from any message."""
ACTS: dict[str, Handler] = _gather("ACTS")
"""What changes something: works from the living card only."""
NODS: dict[str, Handler] = _gather("NODS")
"""What changes something and works from a letter, too: harmless late, and when it comes twice."""
ANSWERS: dict[str, Handler] = _gather("ANSWERS")
"""What a typed reply means to the card that asked."""
ACTS["ask.keep"] = partial(conversation.keep_as_answer, ANSWERS)
FORMS: dict[str, Handler] = _gather("FORMS")
"""What the fields of a page mean that were filled in together."""
FILES: dict[str, Handler] = _gather("FILES")
"""What a file that was sent means to the card that takes one."""
LETTERS: dict[str, LetterWriter] = _gather("LETTERS")
"""What a letter says when it is sent; none if it is no longer true."""
GROUP_LETTERS: dict[str, LetterWriter] = _gather("GROUP_LETTERS")
"""What a letter to a cluster's group says when it is sent; none if it is no longer true."""
FOLLOW_UPS: dict[str, FollowUp] = _gather("FOLLOW_UPS")
"""How a letter reads once something it told of is done; a kind without one stays as it is."""
PATIENT: frozenset[str] = frozenset(_gather("PATIENT"))
"""Kinds of letters that wait until nobody's rest is disturbed."""
PARTING: frozenset[str] = frozenset(_gather("PARTING"))
"""Kinds of letters that also reach who has no seat any more."""
GROUP_ROUTES = frozenset({"group.status", "group.link"})
"""What may be pressed in a group."""
