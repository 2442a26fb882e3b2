"""The head's announcements, and the units that confirm them."""

from collections.abc import Mapping, Sequence
from dataclasses import replace
from typing import Any

from handlers.screen import Screen
from handlers.turn import Turn
from handlers.year import announcement_view as view
from handlers.year.announcement_view import AnnouncementDraft
from models.people import access
from models.people.access import Right, may, units_of
from models.people.queries.members import member_units
from models.people.tables import Cluster
from models.scoring.actions.evidence import Given
from models.scoring.tables import EvidenceKind
from models.shared.refusals import UnknownButton
from models.shared.text import checked_reason, says_something
from models.year.actions import announcement as act
from models.year.queries.announcement import (
    Announced,
    Confirmed,
    addressed,
    announced,
    audience,
    confirmations,
    delivery,
    listed,
    sent_before,
)
from models.year.refusals import AnnouncementWithdrawn, NotAddressed


def show_list(turn: Turn) -> Screen:
    """All for the offices; for everybody else those of their own units."""
    cluster_id = turn.number(0)
    name = access.seat_in(turn.me, cluster_id).cluster_name
    sees_all = may(turn.me, cluster_id, Right.SEE_BOARD)
    mine = units_of(turn.me, cluster_id)
    rows = listed(turn.session, cluster_id, mine, everything=sees_all)
    may_run = may(turn.me, cluster_id, Right.RUN)
    page = turn.page_at(1)
    return view.listing(cluster_id, name, rows, page, turn.t, may_run=may_run, sees_all=sees_all)


# -- a draft ----------------------------------------------------------------------------------


def _draft(turn: Turn) -> AnnouncementDraft:
    """The draft on the card, for the cluster that I run; a fresh one if there is none."""
    cluster_id = turn.number(0)
    access.require(turn.me, cluster_id, Right.RUN)
    found = view.read_draft(turn.kept, cluster_id)
    return found or AnnouncementDraft(cluster_id, turn.draft_id)


def new(turn: Turn) -> Screen:
    """What is to be announced? An unsent draft is shown instead."""
    draft = _draft(turn)
    if not draft.empty:
        return _preview(turn, draft)
    name = access.seat_in(turn.me, draft.cluster_id).cluster_name
    return view.compose(draft, name, turn.t)


def typed(turn: Turn) -> Screen:
    """The words."""
    return _preview(turn, replace(_draft(turn), said=act.checked_said(turn.text)))


def take(turn: Turn) -> Screen:
    """A file or a picture; what is written under it are the words."""
    upload = turn.upload
    if upload is None:
        raise UnknownButton
    draft = replace(
        _draft(turn), sha256=upload.sha256, file_name=upload.name, file_kind=upload.kind
    )
    if says_something(upload.caption):
        draft = replace(draft, said=act.checked_said(upload.caption))
    return _preview(turn, draft)


def no_file(turn: Turn) -> Screen:
    """Without the file, after all."""
    return _preview(turn, replace(_draft(turn), sha256="", file_name="", file_kind=""))


def preview(turn: Turn) -> Screen:
    """What they get, once more."""
    return _preview(turn, _draft(turn))


def _preview(turn: Turn, draft: AnnouncementDraft) -> Screen:
    if draft.empty:
        return new(replace(turn, kept=draft.kept()))
    chosen = None if draft.units is None else frozenset(draft.units)
    heard = audience(
        turn.session, draft.cluster_id, chosen, turn.me.person_id, turn.now, turn.today
    )
    return view.preview(draft, _like(turn, draft), heard, turn.t)


def _like(turn: Turn, draft: AnnouncementDraft) -> Announced:
    """The draft as if it were sent now."""
    cluster = turn.session.get_one(Cluster, draft.cluster_id)
    return Announced(
        announcement_id=0,
        cluster_id=draft.cluster_id,
        cluster_name=cluster.name,
        cluster_kind=cluster.kind,
        said=draft.said,
        sha256=draft.sha256,
        file_name=draft.file_name,
        file_kind=draft.file_kind,
        by=turn.me.name,
        at=turn.now,
    )


def choose(turn: Turn) -> Screen:
    """For which units?"""
    return _choose(turn, _draft(turn), turn.page_at(1))


def _choose(turn: Turn, draft: AnnouncementDraft, page: int) -> Screen:
    members = member_units(turn.session, draft.cluster_id, turn.today)
    return view.choose(draft, members, page, turn.t)


def pick(turn: Turn) -> Screen:
    """One unit more, or less."""
    draft = _draft(turn)
    members = [each.unit_id for each in member_units(turn.session, draft.cluster_id, turn.today)]
    wanted = set(members if draft.units is None else draft.units)
    wanted = wanted | {turn.number(1)} if turn.number(2) else wanted - {turn.number(1)}
    left = tuple(each for each in members if each in wanted)
    units = None if len(left) == len(members) else left
    return _choose(turn, replace(draft, units=units), turn.page_at(3))


def pick_all(turn: Turn) -> Screen:
    """All units, or none."""
    draft = replace(_draft(turn), units=None if turn.number(1) else ())
    return _choose(turn, draft, turn.page_at(2))


def send(turn: Turn) -> Screen:
    """Send the draft on the card; pressed again, the announcement that it became."""
    cluster_id, stamp = turn.number(0), turn.word(1)
    access.require(turn.me, cluster_id, Right.RUN)
    before = sent_before(turn.session, turn.me, stamp)
    if before is None:
        draft = view.read_draft(turn.kept, cluster_id)
        if draft is None or draft.stamp != stamp:
            raise UnknownButton
        before = act.send(turn.session, turn.me, cluster_id, _given(draft), turn.now)
    done = turn.t("✅ The announcement has been sent.")
    return _show(turn, before).with_notice(done)


def _given(draft: AnnouncementDraft) -> act.ToSend:
    file = (
        Given(EvidenceKind(draft.file_kind), draft.sha256, draft.file_name)
        if draft.sha256
        else None
    )
    units = None if draft.units is None else frozenset(draft.units)
    return act.ToSend(draft.stamp, draft.said, file, units)


# -- an announcement --------------------------------------------------------------------------


def show(turn: Turn) -> Screen:
    """An announcement: how far it has come, for the offices; its words for everybody else."""
    return _show(turn, turn.number(0), turn.page_at(1))


def _show(turn: Turn, announcement_id: int, page: int = 0) -> Screen:
    found = _readable(turn, announcement_id)
    mine = _of_mine(turn, found)
    if not may(turn.me, found.cluster_id, Right.SEE_BOARD):
        return view.show(found, mine, turn.me.person_id, turn.t)
    units = units_of(turn.me, found.cluster_id) & addressed(turn.session, announcement_id)
    return view.progress(
        found,
        delivery(turn.session, found, turn.today),
        page,
        turn.now,
        turn.t,
        may_remind=may(turn.me, found.cluster_id, Right.REMIND),
        mine=bool(units) and all(each.person_id != turn.me.person_id for each in mine),
        may_run=may(turn.me, found.cluster_id, Right.RUN),
    )


def _readable(turn: Turn, announcement_id: int) -> Announced:
    """An announcement to a unit of mine, or of a cluster in which I see everything."""
    found = announced(turn.session, turn.me, announcement_id)
    units = units_of(turn.me, found.cluster_id) & addressed(turn.session, announcement_id)
    if not units and not may(turn.me, found.cluster_id, Right.SEE_BOARD):
        raise NotAddressed
    return found


def _of_mine(turn: Turn, found: Announced) -> tuple[Confirmed, ...]:
    """Who of my units has confirmed it."""
    read = confirmations(turn.session, found.announcement_id)
    units = units_of(turn.me, found.cluster_id)
    return tuple(each for unit_id in sorted(units) for each in read.get(unit_id, ()))


def read_all(turn: Turn) -> Screen:
    """All its words."""
    return view.read(_readable(turn, turn.number(0)), turn.t)


def file(turn: Turn) -> Screen:
    """Send me its file."""
    found = _readable(turn, turn.number(0))
    screen = _show(turn, found.announcement_id)
    return screen.with_files(view.attached(found, turn.t)) if found.sha256 else screen


def seen(turn: Turn) -> Screen:
    """Confirmed, however often and however late."""
    act.confirm(turn.session, turn.me, turn.number(0), turn.now)
    return _show(turn, turn.number(0)).with_notice(turn.t("✅ Recorded: the unit has received it."))


def remind(turn: Turn) -> Screen:
    """Ask those who have not confirmed."""
    asked = act.remind(turn.session, turn.me, turn.number(0), turn.now)
    done = turn.t.n(
        "🔔 %(count)s person is being reminded.", "🔔 %(count)s people are being reminded.", asked
    )
    return _show(turn, turn.number(0)).with_notice(done)


# -- correcting and withdrawing ---------------------------------------------------------------


def _to_change(turn: Turn) -> Announced:
    """An announcement that I may change; AnnouncementWithdrawn once that is over."""
    found = announced(turn.session, turn.me, turn.number(0))
    access.require(turn.me, found.cluster_id, Right.RUN)
    if found.withdrawn_at is not None:
        raise AnnouncementWithdrawn
    return found


def _kept(turn: Turn, what: str, name: str) -> str:
    """What was typed about this announcement on the card, if it was about that."""
    return turn.kept_text(name) if turn.kept.get(what) == turn.number(0) else ""


def correct(turn: Turn) -> Screen:
    """What is the right text?"""
    return view.correct(_to_change(turn), _kept(turn, "correct", "text"), turn.t)


def corrected(turn: Turn) -> Screen:
    """The typed text, read back."""
    return view.correct(_to_change(turn), act.checked_said(turn.text), turn.t)


def amend(turn: Turn) -> Screen:
    """Correct it with the text on screen; 1: all are asked to confirm again."""
    said, anew = _kept(turn, "correct", "text"), turn.number(1) == 1
    if not said:
        return _show(turn, turn.number(0))  # pressed twice
    act.correct(turn.session, turn.me, turn.number(0), said, turn.now, anew=anew)
    done = turn.t("✅ The announcement has been corrected; the messages sent are being changed.")
    return _show(turn, turn.number(0)).with_notice(done)


def withdraw(turn: Turn) -> Screen:
    """Why?"""
    return view.withdraw(_to_change(turn), _kept(turn, "withdraw", "why"), turn.t)


def typed_why(turn: Turn) -> Screen:
    """The typed reason, read back."""
    return view.withdraw(_to_change(turn), checked_reason(turn.text), turn.t)


def withdrawn(turn: Turn) -> Screen:
    """Withdraw it with the reason on screen; pressed again nothing changes."""
    why = _kept(turn, "withdraw", "why")
    if why:
        act.withdraw(turn.session, turn.me, turn.number(0), why, turn.now)
    return _show(turn, turn.number(0))


# -- letters ----------------------------------------------------------------------------------


def letter(turn: Turn, params: Mapping[str, Any]) -> Screen | None:
    """The announcement, unless this reader has confirmed it meanwhile."""
    found = announced(turn.session, turn.me, params["announcement"])
    units = units_of(turn.me, found.cluster_id) & addressed(turn.session, found.announcement_id)
    own = any(each.person_id == turn.me.person_id for each in _of_mine(turn, found))
    if not units or own or found.withdrawn_at is not None:
        return None
    return view.letter(found, tuple(sorted(units)), turn.t)


def again_letter(turn: Turn, params: Mapping[str, Any]) -> Screen | None:
    """A reminder, while the unit has not confirmed."""
    found = announced(turn.session, turn.me, params["announcement"])
    units = units_of(turn.me, found.cluster_id) & addressed(turn.session, found.announcement_id)
    owing = units - confirmations(turn.session, found.announcement_id).keys()
    if not owing or found.withdrawn_at is not None:
        return None
    return view.letter(found, tuple(sorted(owing)), turn.t, again=True)


def confirmed_letter(
    turn: Turn, params: Mapping[str, Any], _tells: Sequence[tuple[str, str]]
) -> Screen:
    """The message once a unit of the reader's has confirmed it."""
    found = announced(turn.session, turn.me, params["announcement"])
    units = units_of(turn.me, found.cluster_id) & addressed(turn.session, found.announcement_id)
    owing = units - confirmations(turn.session, found.announcement_id).keys()
    return view.confirmed_letter(found, tuple(sorted(owing)), _of_mine(turn, found), turn.t)


ROUTES = {
    "announce.list": show_list,
    "announce.new": new,
    "announce.preview": preview,
    "announce.units": choose,
    "announce.show": show,
    "announce.read": read_all,
    "announce.file": file,
    "announce.correct": correct,
    "announce.withdraw": withdraw,
}
ACTS = {
    "announce.pick": pick,
    "announce.all": pick_all,
    "announce.nofile": no_file,
    "announce.send": send,
    "announce.remind": remind,
    "announce.amend": amend,
    "announce.withdrawn": withdrawn,
}
IDEMPOTENT_ACTS = {"announce.seen": seen}
ANSWERS = {
    "announce.typed": typed,
    "announce.corrected": corrected,
    "announce.why": typed_why,
}
FILES = {"announce.take": take}
LETTERS = {"announcement": letter, "announcement-again": again_letter}
FOLLOW_UPS = {"announcement": confirmed_letter, "announcement-again": confirmed_letter}
DAYTIME_LETTERS = {"announcement": True, "announcement-again": True}
