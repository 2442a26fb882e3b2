"""Let people download the data that is stored about them."""

from handlers.documents.file_names import build_file_name
from handlers.home.account import data_export_view as view
from handlers.home.account.data_export_workbook import build_personal_workbook
from handlers.toolkit import on
from handlers.toolkit.screen import File, Screen
from handlers.toolkit.turn import Turn
from models.personal_data import load_personal_data


@on.show("personal.show", needs="personal data")
def show_personal_data(turn: Turn) -> Screen:
    """Offer the person's data as a file, and say what cannot be deleted."""
    return view.render_personal_data(
        load_personal_data(turn.session, turn.me.person_id, turn.now), turn.t
    )


@on.show("personal.file", needs="personal data")
def export_personal_data(turn: Turn) -> Screen:
    """Send all data about the person as a workbook."""
    now = turn.now
    t = turn.t
    dossier = load_personal_data(turn.session, turn.me.person_id, now)
    name = build_file_name("du-lieu-ca-nhan", dossier.name, f"{turn.today:%Y-%m-%d}", "xlsx")
    return view.render_personal_data(dossier, t).with_files(
        File(name, lambda: build_personal_workbook(dossier, now, t))
    )
