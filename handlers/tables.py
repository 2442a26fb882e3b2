"""The routing tables: every feature's handlers and letter writers, collected by name."""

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


def _merge_feature_tables(table: str) -> dict[str, Any]:
    found: dict[str, Any] = {}
    for feature in FEATURES:
        for name, handler in dict(getattr(feature, table, {})).items():
            if name in found:
                raise ValueError(f"{table} has {name} twice")
            found[name] = handler
    return found


COMMANDS: dict[str, Handler] = _merge_feature_tables("COMMANDS")
"""Handlers of `/commands`."""
ROUTES: dict[str, Handler] = _merge_feature_tables("ROUTES")
"""Buttons that only show a screen; they work from any message."""
ACTS: dict[str, Handler] = _merge_feature_tables("ACTS")
"""Buttons that change something; they work only from the current screen."""
IDEMPOTENT_ACTS: dict[str, Handler] = _merge_feature_tables("IDEMPOTENT_ACTS")
"""Buttons that change something idempotently, so they also work from old messages."""
ANSWERS: dict[str, Handler] = _merge_feature_tables("ANSWERS")
"""Handlers of a typed reply, named by `Screen.asks`."""
ACTS["ask.keep"] = partial(conversation.keep_as_answer, ANSWERS)
FORMS: dict[str, Handler] = _merge_feature_tables("FORMS")
"""Handlers of a submitted form, named by `Screen.fills`."""
FILES: dict[str, Handler] = _merge_feature_tables("FILES")
"""Handlers of an uploaded file, named by `Screen.takes`."""
LETTERS: dict[str, LetterWriter] = _merge_feature_tables("LETTERS")
"""Writers that render an outbox message when it is sent; None drops it as no longer true."""
GROUP_LETTERS: dict[str, LetterWriter] = _merge_feature_tables("GROUP_LETTERS")
"""Like LETTERS, for messages to a cluster's group."""
FOLLOW_UPS: dict[str, FollowUp] = _merge_feature_tables("FOLLOW_UPS")
"""Writers of a sent letter's new text once a duty in it is done; other kinds stay as sent."""
DAYTIME_LETTERS: frozenset[str] = frozenset(_merge_feature_tables("DAYTIME_LETTERS"))
"""Kinds of letters that wait for the end of their reader's quiet hours."""
FAREWELL_LETTERS: frozenset[str] = frozenset(_merge_feature_tables("FAREWELL_LETTERS"))
"""Kinds of letters that also reach a person who has lost their seat."""
GROUP_ROUTES = frozenset({"group.status", "group.link"})
"""The buttons that work in a group."""
