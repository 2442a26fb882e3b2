"""The legal texts that a year's papers cite, and the year's plan as a file."""

from functools import partial

from handlers.documents.file_names import build_file_name
from handlers.documents.paper.letterhead import load_letterhead
from handlers.documents.stored_editions import in_cluster_language
from handlers.toolkit import on
from handlers.toolkit.field_kinds import ForOthers
from handlers.toolkit.screen import File, Screen
from handlers.toolkit.turn import Turn
from handlers.year import legal_basis_view as view
from handlers.year.calendar import load_visible_calendar, show_calendar
from handlers.year.calendar_words import warn_of_disorder
from handlers.year.plan_paper import CODE, render_plan_file
from models.people import access
from models.people.access import Right
from models.year.actions import legal_basis as act
from models.year.queries.legal_basis import load_basis


@on.show("basis.show")
def show_legal_basis(turn: Turn, cluster_id: int, year: int) -> Screen:
    """Show the legal texts that the year's papers cite, and ask for another list."""
    access.require_right(turn.me, cluster_id, Right.MANAGE, year)
    basis = load_basis(turn.session, cluster_id, year, turn.today)
    return view.render_legal_basis(cluster_id, year, basis, turn.t)


@on.text("basis.show", kind=ForOthers())
def save_typed_basis(turn: Turn, cluster_id: int, year: int) -> Screen:
    """Replace the texts with the typed list."""
    return _save_basis(turn, cluster_id, year, turn.text)


@on.act("basis.usual")
def reset_legal_basis(turn: Turn, cluster_id: int, year: int) -> Screen:
    """Go back to the laws that are in force on a paper's date."""
    return _save_basis(turn, cluster_id, year, "")


def _save_basis(turn: Turn, cluster_id: int, year: int, text: str) -> Screen:
    act.set_basis(turn.session, turn.me, cluster_id, year, text, turn.now)
    notice = turn.t("✅ Papers made from now on begin with these texts.")
    return show_legal_basis(turn, cluster_id, year).with_notice(notice)


@on.show("basis.plan", needs="file")
def export_year_plan(turn: Turn, cluster_id: int, year: int | None = None) -> Screen:
    """Send the year's plan as a Word file that can be finished by hand."""
    calendar = load_visible_calendar(turn, cluster_id, year)
    head = load_letterhead(turn.session, cluster_id, turn.today, CODE, calendar.year)
    texts = load_basis(turn.session, cluster_id, calendar.year, turn.today).lines
    name = build_file_name("ke-hoach-thi-dua", calendar.cluster_name, str(calendar.year), "docx")
    paper_t = in_cluster_language(turn, cluster_id).t
    warning = warn_of_disorder(calendar, turn.now, paper_t)
    make = partial(render_plan_file, calendar, texts, head, paper_t, warning)
    return show_calendar(turn, cluster_id, year).with_files(File(name, make))
