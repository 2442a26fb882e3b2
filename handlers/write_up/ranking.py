"""The scores and honours as a write-up's draft would leave them, and her changes to either."""

import re
from collections.abc import Mapping, Sequence
from contextlib import suppress
from dataclasses import replace
from functools import partial
from typing import NamedTuple

from handlers.intents.facts import Facts
from handlers.intents.score_sentence import ItemChange, ScoreSentence, read_score_sentence
from handlers.scoring.score_table.stage_changes import load_scores, load_unit_scores
from handlers.toolkit.turn import Turn
from handlers.write_up.draft import DRAFT_JSON, PastMeeting
from handlers.write_up.honour_readers import REST, KnownHonour, TypedHonours
from models.honours.actions.honour_plan import choose_honour
from models.honours.queries.honour_plan import HonourPlan, Stand
from models.honours.rules.honour_plan import LEVELS
from models.honours.rules.honours import strip_honour_prefix
from models.scoring.queries.score_table.scores import ScoreTable
from models.scoring.rules.appraiser_replies import names_points
from models.shared.grammar.reasons import BECAUSE
from models.shared.kept_reads import read_until_written
from models.shared.points import ZERO
from models.shared.refusals import WordsLeftOver
from models.shared.text import require_reason
from models.voting.actions.write_up.rehearsal import (
    list_suggested_honours,
    plan_honours,
    rehearse_table,
)
from models.voting.refusals import (
    ChangedItemNeeded,
    FinalPointsNeeded,
    NewPointsNeeded,
    PointsNotRead,
)
from models.voting.rules.write_up import HallMatter, PointChange, StatedHonour

_PASSIVE = re.compile(r"\b(?:b[ịi] (?=tr[ừu]\b)|[đd][ưu][ợo]c (?=c[ộo]ng\b))", re.IGNORECASE)
"""Elsewhere “bị trừ 1 điểm” complains of a cut. Here it tells what the meeting did."""


class Ranking(NamedTuple):
    """The scores and the honours that the head is shown."""

    table: ScoreTable
    plan: HonourPlan | None
    """None unless the meeting decides honours."""
    honours: tuple[StatedHonour, ...]
    """Her whole list; until she has confirmed one, the suggestion with her changes."""
    tied: tuple[StatedHonour, ...]
    """The honours for which the suggestion has more units than places."""

    @property
    def names_by_code(self) -> dict[str, str]:
        """The names of the honours that the year knows."""
        known = self.plan.ground.table.honours if self.plan else ()
        return {honour.code: strip_honour_prefix(honour.vi) for honour in known}


def load_ranking(meeting: PastMeeting) -> Ranking | None:
    """Rehearse the table and its honours; None if the meeting decides neither."""
    if not (HallMatter.HONOURS in meeting.decided or HallMatter.TABLE in meeting.decided):
        return None

    # A typed answer needs it thrice: to be recognised, to be read, and for the next question.
    turn = meeting.turn
    draft = DRAFT_JSON.dump_json(meeting.final_draft)
    key = ("ranking", turn.me.person_id, turn.now, meeting.occasion, *meeting.decided, draft)
    table, plan = read_until_written(turn.session, key, partial(_rehearse_ranking, meeting, {}))
    if plan and (choices := _map_choices_in_ties(meeting, plan)):
        table, plan = _rehearse_ranking(meeting, choices)
    if plan is None or meeting.draft.honours is not None:
        return Ranking(table, plan, (meeting.draft.honours or ()) if plan else (), ())

    typed = meeting.progress.honours
    tied = tuple(
        StatedHonour(pick.unit_id, strip_honour_prefix(pick.honour.vi))
        for pick in plan.select(Stand.TIED)
    )
    return Ranking(table, plan, _replace_honours(list_suggested_honours(plan), typed, plan), tied)


def load_unchanged_table(meeting: PastMeeting) -> ScoreTable:
    """Rehearse the scores as they were before the meeting changed any."""
    unchanged = replace(meeting.final_draft, changes=())
    with rehearse_table(meeting.recorder, meeting.occasion, unchanged) as period:
        return load_scores(meeting.turn, period)


def _rehearse_ranking(
    meeting: PastMeeting, choices: Mapping[int, str]
) -> tuple[ScoreTable, HonourPlan | None]:
    with rehearse_table(meeting.recorder, meeting.occasion, meeting.final_draft) as period:
        plan = _plan_honours(meeting, choices) if HallMatter.HONOURS in meeting.decided else None
        return load_scores(meeting.turn, period), plan


def _map_choices_in_ties(meeting: PastMeeting, plan: HonourPlan) -> dict[int, str]:
    """Map the tied units of which she has said something to the codes of their honours."""
    typed = meeting.progress.honours
    chosen = sorted({unit_id for tie in plan.ties for unit_id in tie.unit_ids} & typed.keys())
    codes = {strip_honour_prefix(honour.vi): honour.code for honour in plan.ground.table.honours}
    return {x: next((codes[name] for name in typed[x] if name in codes), "") for x in chosen}


def _plan_honours(meeting: PastMeeting, choices: Mapping[int, str]) -> HonourPlan:
    """Suggest honours; for the other units of a tie, by what she has chosen for one of them."""
    recorder = meeting.recorder
    plan = plan_honours(recorder, meeting.occasion, meeting.final_draft)
    if not choices:
        return plan

    key = (plan.cluster_id, plan.year)
    for unit_id, code in choices.items():
        choose_honour(recorder.session, recorder.me, *key, [unit_id], code, recorder.now)
    return plan_honours(recorder, meeting.occasion, meeting.final_draft)


def _replace_honours(
    honours: Sequence[StatedHonour], typed: Mapping[int, tuple[str, ...]], plan: HonourPlan
) -> tuple[StatedHonour, ...]:
    """Give these units exactly the typed honours, and sort the list by rank."""
    kept = [honour for honour in honours if honour.unit_id not in typed]
    given = [StatedHonour(unit_id, name) for unit_id, names in typed.items() for name in names]
    places = {row.unit_id: place for place, row in enumerate(plan.rows)}
    return tuple(sorted(kept + given, key=lambda honour: places.get(honour.unit_id, len(places))))


def list_known_honours(meeting: PastMeeting, ranking: Ranking) -> list[KnownHonour]:
    """List the honours that she need not name in full: her own, the year's, and the usual ones."""
    own = (*meeting.progress.honour_names, *(honour.name for honour in ranking.honours))
    of_year = ranking.plan.ground.table.honours if ranking.plan else ()
    usual = (replace(honour, count=0) for level in LEVELS.values() for honour in level)
    return [
        *(KnownHonour(name, "", is_usual=True) for name in own),
        *(
            KnownHonour(strip_honour_prefix(honour.vi), honour.en, is_usual=bool(honour.count))
            for honour in (*of_year, *usual)
        ),
    ]


def change_honours(
    meeting: PastMeeting, ranking: Ranking, plan: HonourPlan, typed: TypedHonours
) -> PastMeeting:
    """Return the write-up in which the named units have these honours, and the others theirs."""
    by_unit = {unit_id: names for unit_id, names in typed.by_unit.items() if unit_id != REST}
    if REST in typed.by_unit:
        spared = {*by_unit, *meeting.progress.honours}
        if typed.by_unit[REST] and not by_unit:
            spared |= {honour.unit_id for honour in ranking.honours}
        rest = (row.unit_id for row in plan.rows if row.rank and row.unit_id not in spared)
        by_unit |= dict.fromkeys(rest, typed.by_unit[REST])

    if typed.is_addition:
        for honour in reversed(ranking.honours):
            if by_unit.get(honour.unit_id) and honour.name not in by_unit[honour.unit_id]:
                by_unit[honour.unit_id] = (honour.name, *by_unit[honour.unit_id])

    if meeting.draft.honours is None:
        return meeting.note(honours={**meeting.progress.honours, **by_unit})
    return meeting.amend(honours=_replace_honours(ranking.honours, by_unit, plan))


def change_points(meeting: PastMeeting, text: str) -> PastMeeting:
    """Return the write-up with a change such as “Y tế mục 3 còn 9 vì …” from each line.

    The points that an item had before the meeting take its change back. Raises PointsNotRead, and
    as `_read_change` and the reader of reasons.
    """
    changes = {(change.sheet_id, change.code): change for change in meeting.draft.changes}
    unchanged = replace(meeting.final_draft, changes=())
    with rehearse_table(meeting.recorder, meeting.occasion, unchanged) as period:
        for line in filter(str.strip, text.splitlines()):
            what, why = _split_off_reason(line)
            active = _PASSIVE.sub("", what) + why
            sentence = read_score_sentence(Facts(meeting.turn), active, period.id)
            if sentence is None:
                raise PointsNotRead
            if (
                why
                and line == text
                and sentence.clause.item is None
                and names_points(sentence.clause.words)
            ):
                return meeting.note(change_without_item=line)
            change = _read_change(meeting.turn, sentence)
            sentence.refuse_further_changes()

            key = (sentence.opened.sheet.id, change.judged.item.code)
            # It may correct the earlier change, or add to it.
            if key in changes and sentence.is_difference(change):
                raise FinalPointsNeeded
            if key in changes and change.ruling.points == change.judged.points:
                del changes[key]
            else:
                reason = change.ruling.reason or (changes[key].why if key in changes else "")
                changes[key] = PointChange(*key, change.ruling.value, require_reason(reason))
    return meeting.amend(changes=tuple(changes.values())).note(change_without_item="")


def _split_off_reason(line: str) -> tuple[str, str]:
    because = BECAUSE.search(line)
    return (line[: because.start()], line[because.start() :]) if because else (line, "")


def name_changed_item(meeting: PastMeeting, text: str) -> PastMeeting:
    """Complete the change that lacks its item with “mục 3” or a bare “I.3”, or take a whole one."""
    if BECAUSE.search(text):
        return change_points(meeting, text)
    what, why = _split_off_reason(meeting.progress.change_without_item)
    item = f"mục {text}" if " " not in text.strip() else text
    completed = change_points(meeting, f"{what}{item} {why}")
    if completed.progress.change_without_item:
        raise PointsNotRead
    return completed


def _read_change(turn: Turn, sentence: ScoreSentence) -> ItemChange:
    """Read an item's new points. Raises ChangedItemNeeded, NewPointsNeeded, FinalPointsNeeded."""
    item = sentence.clause.item
    state, row = load_unit_scores(turn, sentence.opened)
    if item is None or item.code not in row.items:
        raise ChangedItemNeeded(row.short_name)
    with suppress(WordsLeftOver):
        change = sentence.read_change()
        if change and change.ruling.value:
            return change
    points = turn.t.points(row.items[item.code].final or ZERO)
    raise NewPointsNeeded(row.short_name, state.get_table(row).get_label(item.code), points)
