"""The stored files of numbered count minutes."""

import json
from collections.abc import Sequence
from dataclasses import dataclass, replace
from datetime import datetime
from typing import Self

from handlers.documents.blanks import count_dotted_blanks
from handlers.documents.file_names import build_file_name
from handlers.documents.paper_content import SUFFIXES, make_deferred_paper_file
from handlers.documents.stored_editions import in_cluster_language, load_edition, store_edition
from handlers.toolkit.screen import File
from handlers.toolkit.turn import Turn
from handlers.voting.papers.count_minutes import build_count_minutes_paper
from models.dossier.queries.dossier import list_sent_dossiers
from models.people.queries.unit_spelling import find_corrected_names
from models.record.rules import hash_value
from models.scoring.queries.score_table.scores import TableCorrection
from models.shared.dates import get_local_date
from models.shared.issued_papers import Edition, list_editions
from models.voting.queries.outcome.minutes import CountMinutes, count_minutes


@dataclass(frozen=True, slots=True, kw_only=True)
class _Fingerprint:
    """What an edition of count minutes knew, stored as `gaps:0;…;corrections:1;name:57;t:2`."""

    gaps: int | None = None
    """Its dotted places; None up to version 0.3.0, which stored an empty fingerprint."""
    secretary: str = ""
    """A digest of the secretary's name, if the head has typed one."""
    vote_corrections: int = 0
    corrected_name: int = 0
    """The audit entry of the last corrected name that the edition has."""
    table_corrections: int | None = None
    """None up to version 0.4.0."""
    change_of_chair: int
    """The audit entry that last changed the meeting's chair."""

    @classmethod
    def parse(cls, stored: str) -> Self:
        """Read an edition's fingerprint, of any version."""
        parts = [part.rpartition(":") for part in stored.split(";")]
        numbers = {label: int(value) for label, _, value in parts if label}
        return cls(
            gaps=numbers.get("gaps"),
            secretary=next((value for label, _, value in parts if not label), ""),
            vote_corrections=numbers.get("corrections", 0),
            corrected_name=numbers.get("name", 0),
            table_corrections=numbers.get("t"),
            change_of_chair=numbers.get("chair", 0),
        )

    def __str__(self) -> str:
        parts = (
            f"gaps:{self.gaps}",
            self.secretary,
            f"corrections:{self.vote_corrections}" if self.vote_corrections else "",
            f"name:{self.corrected_name}" if self.corrected_name else "",
            f"chair:{self.change_of_chair}" if self.change_of_chair else "",
            f"t:{self.table_corrections}",
        )
        return ";".join(filter(None, parts))


def issue_count_minutes(turn: Turn, paper_id: int) -> Edition:
    """Return the minutes' edition, storing it first if there is none; NotYourCluster.

    Minutes are numbered in the hall, often before the head has given the place. Once their dots
    can be filled, a completed edition with the same number follows the dotted one. So it does when
    she names the secretary or the chair, and when one of their votes, the table that was voted on
    or a name in them is corrected.
    """
    return _issue_edition(turn, count_minutes(turn.session, turn.me, paper_id))


def _issue_edition(turn: Turn, state: CountMinutes) -> Edition:
    subject = f"count:{state.paper.paper_id}"
    stored = list_editions(turn.session, subject)
    current = _take_fingerprint(turn, state)
    last = _Fingerprint.parse(stored[-1].fingerprint if stored else "")
    is_outdated = last.gaps is not None and (
        last.secretary != current.secretary or _lacks_correction(last, current, state)
    )
    if stored and not last.gaps and not is_outdated:
        return stored[-1]
    turn = in_cluster_language(turn, state.results[0].cluster_id)
    # Details that are filled in before the dossier is sent correct nothing.
    if stored and (
        _lacks_correction(_Fingerprint.parse(stored[0].fingerprint), current, state)
        or _was_sent(turn, state)
    ):
        state = replace(state, corrected_on=turn.today)
    files = _draft_files(turn, state)
    at = state.paper.at
    gaps = count_dotted_blanks(files[0])
    if last.gaps and gaps >= last.gaps and not is_outdated:
        return stored[-1]
    redrawn = stored[-1].redrawn if stored else at != turn.now
    fingerprint = str(replace(current, gaps=gaps))
    edition = Edition(subject, len(stored) + 1, get_local_date(at), redrawn, fingerprint)
    store_edition(turn, edition, files)
    return edition


def list_count_files(turn: Turn, paper_id: int, as_of: datetime) -> Sequence[File]:
    """Return the minutes in Word for a dossier of that moment, without any later correction."""
    state = count_minutes(turn.session, turn.me, paper_id)
    results = tuple(result.drop_corrections_after(as_of) for result in state.results)
    if results == state.results:
        return load_edition(turn, _issue_edition(turn, state), "docx")
    return _draft_files(turn, replace(state, results=results))[:1]


def count_remaining_gaps(turn: Turn, paper_id: int) -> int | None:
    """Return the gaps of what `issue_count_minutes` would give; None if they were not counted."""
    stored = list_editions(turn.session, f"count:{paper_id}")
    stored_gaps = _Fingerprint.parse(stored[-1].fingerprint).gaps if stored else None
    if stored and not stored_gaps:
        return stored_gaps
    gaps = count_dotted_blanks(
        _draft_files(turn, count_minutes(turn.session, turn.me, paper_id))[0]
    )
    return min(gaps, stored_gaps or gaps)


def _take_fingerprint(turn: Turn, state: CountMinutes) -> _Fingerprint:
    """Return what an edition of today would know. Its gaps are counted once it is drafted."""
    corrections = (named.correction for result in state.results for named in result.corrections)
    return _Fingerprint(
        secretary=hash_value([state.typed_secretary])[:16] if state.typed_secretary else "",
        # An undated correction is older than the editions that could mention it.
        vote_corrections=sum(correction.at is not None for correction in corrections),
        corrected_name=_find_last_corrected_name(turn, state),
        table_corrections=len(_list_table_corrections(state)),
        change_of_chair=state.change_of_chair,
    )


def _find_last_corrected_name(turn: Turn, state: CountMinutes) -> int:
    """Return the audit entry that last corrected a name in the numbered minutes, or else 0."""
    names = find_corrected_names(turn.session, state.results[0].cluster_id, state.paper.at)
    if not names:
        return 0
    words = json.dumps(_draft_files(turn, state)[0].wording, ensure_ascii=False)
    return max((entry_id for entry_id, name in names.items() if name in words), default=0)


def _list_table_corrections(state: CountMinutes) -> list[TableCorrection]:
    return [correction for result in state.results for correction in result.table_corrections]


def _lacks_correction(stored: _Fingerprint, current: _Fingerprint, state: CountMinutes) -> bool:
    """Tell whether a vote, a name, the chair or the table has changed since an edition."""
    if (
        current.vote_corrections > stored.vote_corrections
        or current.corrected_name > stored.corrected_name
        or current.change_of_chair > stored.change_of_chair
    ):
        return True
    of_table = _list_table_corrections(state)
    if stored.table_corrections is not None:
        return len(of_table) > stored.table_corrections
    # An upgrade alone must replace no paper, and 0.4.0 could reopen a table but correct no score.
    return any(correction.sheet_id for correction in of_table)


def _was_sent(turn: Turn, state: CountMinutes) -> bool:
    sent = list_sent_dossiers(turn.session, state.results[0].cluster_id, [state.results[0].year])
    return any(dossier.at >= state.paper.at for dossier in sent)


def _draft_files(turn: Turn, state: CountMinutes) -> list[File]:
    paper = build_count_minutes_paper(state, turn.t)
    at = state.paper.at
    number = f"{get_local_date(at).year}-{state.paper.number:02}"
    names = (
        build_file_name("bien-ban-kiem-phieu", state.issuing.issuer, number, suffix)
        for suffix in SUFFIXES
    )
    return [make_deferred_paper_file(name, paper, turn.t, at) for name in names]
