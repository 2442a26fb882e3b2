"""The stored files of numbered count minutes."""

import json
from collections.abc import Sequence
from dataclasses import replace
from datetime import datetime

from handlers.documents.editions import in_cluster_language, load_edition, store_edition
from handlers.documents.file_names import build_file_name
from handlers.documents.gaps import count_dotted_blanks
from handlers.documents.word import SUFFIXES, make_deferred_paper_file
from handlers.screen import File
from handlers.turn import Turn
from handlers.voting.papers.count_minutes import build_count_minutes_paper
from models.people.queries.spelling import find_corrected_names
from models.record.rules import digest
from models.scoring.queries.scores import TableCorrection
from models.shared.days import local_date
from models.shared.papers import Edition, list_editions
from models.voting.queries.dossier import dossiers_sent
from models.voting.queries.minutes import CountMinutes, count_minutes

_GAPS = "gaps:"
"""An edition's fingerprint says how many dotted places it has, and marks the name of a secretary
whom the head has typed and the number of corrections; up to 0.3.0 it was empty."""
_NAME = ";name:"
"""After this mark stands the audit entry of the last corrected name that the edition has."""
_TABLE = ";t:"
"""This last mark counts the corrections of the score table; up to 0.4.0 there was none."""


def issue_count_minutes(turn: Turn, paper_id: int) -> Edition:
    """Return the minutes' edition, storing it first if there is none; NotYourCluster.

    Minutes are numbered in the hall, often before the head has given the place. Once their dots
    can be filled, a completed edition with the same number follows the dotted one. So it does when
    she names the secretary, and when one of their votes, the table that was voted on or a name in
    them is corrected.
    """
    state, subject = count_minutes(turn.session, turn.me, paper_id), f"count:{paper_id}"
    stored = list_editions(turn.session, subject)
    stored_gaps = _read_gaps(stored[-1]) if stored else None
    correction = _find_last_corrected_name(turn, state)
    is_outdated = stored_gaps is not None and _is_outdated(stored[-1], state, correction)
    if stored and not stored_gaps and not is_outdated:
        return stored[-1]
    turn = in_cluster_language(turn, state.results[0].cluster_id)
    if stored and _is_correction(turn, stored[0], state, correction):
        state = replace(state, corrected_on=turn.today)
    files, at = _draft_files(turn, state), state.paper.at
    gaps = count_dotted_blanks(files[0])
    if stored_gaps and gaps >= stored_gaps and not is_outdated:
        return stored[-1]
    redrawn = stored[-1].redrawn if stored else at != turn.now
    fingerprint = f"{_GAPS}{gaps}{_mark_secretary(state)}{_mark_corrections(state)}"
    fingerprint += f"{_NAME}{correction}" if correction else ""
    fingerprint += f"{_TABLE}{len(_list_table_corrections(state))}"
    edition = Edition(subject, len(stored) + 1, local_date(at), redrawn, fingerprint)
    store_edition(turn, edition, files)
    return edition


def list_count_files(turn: Turn, paper_id: int, as_of: datetime) -> Sequence[File]:
    """Return the minutes in Word for a dossier of that moment, without any later correction."""
    state = count_minutes(turn.session, turn.me, paper_id)
    results = tuple(result.drop_corrections_after(as_of) for result in state.results)
    if results == state.results:
        return load_edition(turn, issue_count_minutes(turn, paper_id), "docx")
    return _draft_files(turn, replace(state, results=results))[:1]


def count_remaining_gaps(turn: Turn, paper_id: int) -> int | None:
    """Return the gaps of what `issue_count_minutes` would give; None if they were not counted."""
    stored = list_editions(turn.session, f"count:{paper_id}")
    stored_gaps = _read_gaps(stored[-1]) if stored else None
    if stored and not stored_gaps:
        return stored_gaps
    gaps = count_dotted_blanks(
        _draft_files(turn, count_minutes(turn.session, turn.me, paper_id))[0]
    )
    return min(gaps, stored_gaps or gaps)


def _read_gaps(edition: Edition) -> int | None:
    gaps = edition.fingerprint.removeprefix(_GAPS).partition(";")[0]
    return int(gaps) if gaps else None


def _mark_secretary(state: CountMinutes) -> str:
    return f";{digest([state.typed_secretary])[:16]}" if state.typed_secretary else ""


def _mark_corrections(state: CountMinutes) -> str:
    """Count the corrections; an undated one is older than the editions that could mention it."""
    count = sum(bool(x.correction.at) for result in state.results for x in result.corrections)
    return f";corrections:{count}" if count else ""


def _find_last_corrected_name(turn: Turn, state: CountMinutes) -> int:
    """Return the audit entry that last corrected a name in the numbered minutes, or else 0."""
    names = find_corrected_names(turn.session, state.results[0].cluster_id, state.paper.at)
    if not names:
        return 0
    words = json.dumps(_draft_files(turn, state)[0].wording, ensure_ascii=False)
    return max((entry_id for entry_id, name in names.items() if name in words), default=0)


def _list_table_corrections(state: CountMinutes) -> list[TableCorrection]:
    return [each for result in state.results for each in result.table_corrections]


def _lacks_table_correction(edition: Edition, state: CountMinutes) -> bool:
    """Tell whether the score table was corrected after the edition was stored."""
    known, corrections = edition.fingerprint.partition(_TABLE)[2], _list_table_corrections(state)
    if known:
        return len(corrections) > int(known)
    # An upgrade alone must replace no paper, and 0.4.0 could reopen a table but correct no score.
    return any(correction.sheet_id for correction in corrections)


def _is_correction(turn: Turn, first: Edition, state: CountMinutes, name_correction: int) -> bool:
    """Tell whether a new edition corrects the first; details filled in before sending do not."""
    fingerprint, _, known_correction = first.fingerprint.partition(_TABLE)[0].partition(_NAME)
    sent = dossiers_sent(turn.session, state.results[0].cluster_id, [state.results[0].year])
    return (
        name_correction > int(known_correction or 0)
        or not fingerprint.endswith(_mark_corrections(state))
        or _lacks_table_correction(first, state)
        or any(dossier.at >= state.paper.at for dossier in sent)
    )


def _is_outdated(edition: Edition, state: CountMinutes, name_correction: int) -> bool:
    fingerprint, _, known_correction = edition.fingerprint.partition(_TABLE)[0].partition(_NAME)
    if name_correction > int(known_correction or 0) or _lacks_table_correction(edition, state):
        return True
    marks = f"{_mark_secretary(state)}{_mark_corrections(state)}"
    return fingerprint != f"{_GAPS}{_read_gaps(edition)}{marks}"


def _draft_files(turn: Turn, state: CountMinutes) -> list[File]:
    paper, at = build_count_minutes_paper(state, turn.t), state.paper.at
    number = f"{local_date(at).year}-{state.paper.number:02}"
    names = (
        build_file_name("bien-ban-kiem-phieu", state.issuing.issuer, number, suffix)
        for suffix in SUFFIXES
    )
    return [make_deferred_paper_file(name, paper, turn.t, at) for name in names]
