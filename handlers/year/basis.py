"""What the papers of a year are based on, and the first of them: the year's plan."""

from functools import partial

from handlers.documents.file_names import file_name
from handlers.documents.paper.letterhead import letterhead_of
from handlers.screen import File, Screen
from handlers.turn import Turn
from handlers.year import basis_view as view
from handlers.year import calendar
from handlers.year.plan_paper import CODE, plan_file
from models.people import access
from models.people.access import Right
from models.year.actions import basis as act
from models.year.queries.basis import basis_of


def show(turn: Turn) -> Screen:
    """The texts; a typed list takes their place."""
    cluster_id, year = turn.number(0), turn.number(1)
    access.require(turn.me, cluster_id, Right.RUN)
    found = basis_of(turn.session, cluster_id, year, turn.today)
    return view.show(cluster_id, year, found, turn.t)


def take(turn: Turn) -> Screen:
    """A typed list."""
    return _set(turn, turn.text)


def usual(turn: Turn) -> Screen:
    """The laws of the day again."""
    return _set(turn, "")


def _set(turn: Turn, typed: str) -> Screen:
    act.set_basis(turn.session, turn.me, turn.number(0), turn.number(1), typed, turn.now)
    return show(turn).with_notice(turn.t("✅ Papers made from now on begin with these texts."))


def plan(turn: Turn) -> Screen:
    """The year's plan as a paper that can be finished by hand."""
    found = calendar.opened(turn)
    cluster_id = found.cluster_id
    head = letterhead_of(turn.session, cluster_id, turn.today, CODE, found.year)
    texts = basis_of(turn.session, cluster_id, found.year, turn.today).lines
    name = file_name("ke-hoach-thi-dua", found.cluster_name, str(found.year), "docx")
    make = partial(plan_file, found, texts, head, turn.t)
    return calendar.show(turn).with_files(File(name, make))


ROUTES = {"basis.show": show, "basis.plan": plan}
ACTS = {"basis.usual": usual}
ANSWERS = {"basis.show": take}
