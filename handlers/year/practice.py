"""Good practices: told by units, followed by others, commended to all by the head."""

from collections.abc import Mapping, Sequence
from dataclasses import replace
from typing import Any

from handlers.documents.file_names import file_name
from handlers.documents.paper.letterhead import letterhead_of
from handlers.documents.word import paper_file
from handlers.forms import Field
from handlers.forms_view import still_needed, with_faults
from handlers.screen import Screen
from handlers.turn import Turn
from handlers.year import practice_view as view
from handlers.year.practice_form import PRACTICE, PracticeDraft
from handlers.year.practice_paper import practice_paper
from models.people import access
from models.people.access import Right, draft_key, may, units_of
from models.people.queries.members import unit_names
from models.shared.refusals import FileNotExpected, UnknownButton
from models.year.actions import practice as act
from models.year.actions.commenting import unit_for
from models.year.queries.practice import PracticeState, practice_for, practices_of, told_before
from models.year.refusals import PracticeWithdrawn, UnitsShare
from models.year.rules.meeting import review_year


def listing(turn: Turn) -> Screen:
    """What the units of the cluster do well."""
    return _listing(turn, turn.number(0), turn.page_at(1))


def _listing(turn: Turn, cluster_id: int, page: int = 0) -> Screen:
    name = access.seat_in(turn.me, cluster_id).cluster_name
    rows = practices_of(turn.session, cluster_id, turn.today)
    shares = unit_for(turn.me, cluster_id) is not None
    runs = may(turn.me, cluster_id, Right.RUN)
    year = act.find_practice_year(turn.session, cluster_id, turn.today) if runs else None
    return view.listing(cluster_id, name, rows, page, turn.t, shares=shares, scored_in=year)


def paper(turn: Turn) -> Screen:
    """Those that are commended, as a paper for the conference."""
    cluster_id, suffix = turn.number(0), "docx" if turn.word(1) == "docx" else "pdf"
    access.seat_in(turn.me, cluster_id)
    year = review_year(turn.today)
    if not practices_of(turn.session, cluster_id, turn.today, commended_in=year):
        year = turn.today.year
    rows = practices_of(turn.session, cluster_id, turn.today, commended_in=year)
    head = letterhead_of(turn.session, cluster_id, turn.today, year=year)
    name = file_name("cach-lam-hay", head.issuer, str(year), suffix)
    file = paper_file(name, practice_paper(rows, year, head, turn.t), turn.t, turn.now)
    return _listing(turn, cluster_id).with_files(file)


def _found(turn: Turn) -> PracticeState:
    return practice_for(turn.session, turn.me, turn.number(0), turn.today)


def show(turn: Turn) -> Screen:
    """One of them, and how it went elsewhere."""
    found = _found(turn)
    mine, runs = units_of(turn.me, found.cluster_id), may(turn.me, found.cluster_id, Right.RUN)
    return view.show(found, mine, turn.page_at(1), turn.t, runs=runs)


def _shown(turn: Turn) -> Screen:
    return show(replace(turn, args=turn.args[:1]))


def file(turn: Turn) -> Screen:
    """Its picture or file."""
    found = _found(turn)
    return _shown(turn).with_files(view.attached(found)) if found.sha256 else _shown(turn)


def follow(turn: Turn) -> Screen:
    """One press; from a letter, too."""
    act.follow(turn.session, turn.me, turn.number(0), turn.now, wanted=True)
    done = turn.t("📗 Recorded: the unit follows it. Later please say how it went.")
    return _shown(turn).with_notice(done)


def unfollow(turn: Turn) -> Screen:
    """No more."""
    act.follow(turn.session, turn.me, turn.number(0), turn.now, wanted=False)
    return _shown(turn).with_notice(turn.t("↩️ Taken back."))


def say(turn: Turn) -> Screen:
    """How did it go?"""
    return view.ask_how(_found(turn), turn.t)


def said(turn: Turn) -> Screen:
    """The typed words."""
    act.report(turn.session, turn.me, turn.number(0), turn.text, turn.now)
    return _shown(turn).with_notice(turn.t("✅ Recorded: all units can read how it went."))


def commend(turn: Turn) -> Screen:
    """The head commends it to all, or no more."""
    wanted = turn.number(1) == 1
    act.commend(turn.session, turn.me, turn.number(0), turn.now, wanted=wanted)
    done = turn.t("⭐ Commended. All units are being told.") if wanted else turn.t("↩️ Taken back.")
    return _shown(turn).with_notice(done)


def leave(turn: Turn) -> Screen:
    """Before it is withdrawn."""
    return view.confirm_leave(_found(turn), turn.t)


def withdraw(turn: Turn) -> Screen:
    """Withdraw it."""
    cluster_id = act.withdraw(turn.session, turn.me, turn.number(0), turn.now)
    return _listing(turn, cluster_id).with_notice(turn.t("🗑 It has been withdrawn."))


# -- telling of one ---------------------------------------------------------------------------


def _draft(turn: Turn) -> PracticeDraft:
    """The draft on the card; a fresh one if there is none."""
    cluster_id = turn.number(0)
    access.seat_in(turn.me, cluster_id)
    if unit_for(turn.me, cluster_id) is None:
        raise UnitsShare
    return view.read_draft(turn.kept, cluster_id) or PracticeDraft(cluster_id, turn.draft_id)


def new(turn: Turn) -> Screen:
    """The first question that is open, or everything."""
    return _on(turn, _draft(turn))


def _on(turn: Turn, draft: PracticeDraft) -> Screen:
    if field := PRACTICE.missing(draft):
        return _ask(turn, draft, field)
    unit_id = unit_for(turn.me, draft.cluster_id) or 0
    name, _ = unit_names(turn.session, [unit_id], turn.today)[unit_id]
    return view.preview(draft, name, turn.t)


def _ask(turn: Turn, draft: PracticeDraft, field: Field[PracticeDraft]) -> Screen:
    if turn.by_page:
        return view.fill_in(draft, field.name, turn.today, turn.t)
    return view.ask(draft, field, turn.t)


def ask(turn: Turn) -> Screen:
    """One question again."""
    return _ask(turn, _draft(turn), PRACTICE.field(turn.word(1)))


def typed(turn: Turn) -> Screen:
    """An answer."""
    return _on(turn, PRACTICE.answered(_draft(turn), turn.word(1), turn.text, turn.now))


def filled(turn: Turn) -> Screen:
    """What was filled in on a page, all at once."""
    draft, wrong = PRACTICE.filled(_draft(turn), turn.filled, turn.now)
    if not wrong:
        return still_needed(_on(turn, draft), PRACTICE.missing(draft), turn.t)
    shown = view.fill_in(draft, next(iter(wrong)), turn.today, turn.t)
    return with_faults(shown, turn.filled, wrong, turn.t)


def take(turn: Turn) -> Screen:
    """A picture or a file."""
    sent = turn.upload
    if sent is None:
        raise FileNotExpected
    draft = replace(
        _draft(turn),
        sha256=sent.sha256,
        file_name=sent.name,
        file_kind=sent.kind,
        file_size=sent.size,
    )
    return _on(turn, draft)


def tell(turn: Turn) -> Screen:
    """Tell the draft on the card; pressed again, what it became."""
    cluster_id, stamp = turn.number(0), turn.word(1)
    practice_id = told_before(turn.session, draft_key(turn.me, stamp))
    if practice_id is None:
        draft = view.read_draft(turn.kept, cluster_id)
        if draft is None or draft.stamp != stamp or PRACTICE.missing(draft):
            raise UnknownButton
        practice_id = act.tell(turn.session, turn.me, cluster_id, draft.to_tell(), turn.now)
    done = turn.t("✅ All units of the cluster can read it now.")
    return show(replace(turn, args=(str(practice_id),))).with_notice(done)


# -- letters ----------------------------------------------------------------------------------


def letter(turn: Turn, params: Mapping[str, Any]) -> Screen | None:
    """The head commends it, unless that has been taken back."""
    found = practice_for(turn.session, turn.me, params["practice"], turn.today)
    if found.commended_at is None:
        return None
    return view.letter(found, units_of(turn.me, found.cluster_id), turn.t)


def letter_again(
    turn: Turn, params: Mapping[str, Any], _tells: Sequence[tuple[str, str]]
) -> Screen:
    """The same after the head, or its unit, has thought better of it."""
    try:
        found = practice_for(turn.session, turn.me, params["practice"], turn.today)
    except PracticeWithdrawn:
        return view.withdrawn(turn.t)
    return view.letter(found, units_of(turn.me, found.cluster_id), turn.t)


ROUTES = {
    "practice.list": listing,
    "practice.paper": paper,
    "practice.show": show,
    "practice.file": file,
    "practice.say": say,
    "practice.leave": leave,
    "practice.new": new,
    "practice.ask": ask,
}
ACTS = {
    "practice.unfollow": unfollow,
    "practice.commend": commend,
    "practice.withdraw": withdraw,
    "practice.tell": tell,
}
IDEMPOTENT_ACTS = {"practice.follow": follow}
ANSWERS = {"practice.said": said, "practice.typed": typed}
FORMS = {"practice.filled": filled}
FILES = {"practice.take": take}
LETTERS = {"practice": letter}
FOLLOW_UPS = {"practice": letter_again}
DAYTIME_LETTERS = {"practice": True}
