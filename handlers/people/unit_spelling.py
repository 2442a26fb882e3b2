"""A unit's name was typed anew: ask whether it corrects the spelling, and correct it."""

from collections.abc import Mapping
from typing import Any

from handlers.people.representatives import describe_sent_dossier, show_unit
from handlers.toolkit import on
from handlers.toolkit.correction_preview import Correction, preview_correction
from handlers.toolkit.layout import Layout
from handlers.toolkit.route import pack
from handlers.toolkit.screen import LetterParts, Screen, button, compose
from handlers.toolkit.turn import Turn
from models.people import access
from models.people.queries.unit_spelling import check_respelling
from models.shared.refusals import UnknownButton
from models.voting.actions.units.unit_spelling import respell_unit

TYPED = "unit_name"


def read_kept_unit_name(turn: Turn) -> str:
    """Return the typed name that the screen stores."""
    typed = turn.get_kept_text(TYPED)
    if not typed:
        raise UnknownButton
    return typed


@on.show("units.spelling")
def show_spelling_question(turn: Turn, cluster_id: int, unit_id: int) -> Screen:
    """Show the question about the typed name again."""
    return ask_if_misspelt(turn, cluster_id, unit_id, read_kept_unit_name(turn))


def ask_if_misspelt(turn: Turn, cluster_id: int, unit_id: int, typed: str) -> Screen:
    """Ask whether a typed name corrects a mistake or is a new one. Raises NotASpelling."""
    t = turn.t
    respelling = check_respelling(turn.session, turn.me, cluster_id, unit_id, typed, turn.today)
    correction = Correction(
        section=t("Correct the unit's name"),
        change=f"{respelling.old_name} → {respelling.name}",
        context=t("Short name: %(name)s", name=respelling.short_name),
        consequences=(
            t("A corrected spelling holds for all dates, on screens and new papers."),
            describe_sent_dossier(turn, cluster_id),
            t("The units are told, and the record notes it."),
        ),
        stays=t("Papers that were issued or sent stay as they are."),
        question=t("Was the name misspelt, or does the unit have a new name?"),
    )
    args = (cluster_id, unit_id)
    renaming = button(t("The unit has a new name"), "units.renaming", *args)
    return preview_correction(
        correction,
        button(t("Correct the spelling"), "units.respell", *args),
        pack("people.unit", *args),
        t,
        other_rows=((renaming,),)
        if access.holds_right(turn.me, cluster_id, access.Right.RUN)
        else (),
        route=pack("units.spelling", *args),
        kept={TYPED: typed},
    )


@on.act("units.respell")
def correct_spelling(turn: Turn, cluster_id: int, unit_id: int) -> Screen:
    """Correct the unit's name to the one on screen."""
    respell_unit(turn.session, turn.me, cluster_id, unit_id, read_kept_unit_name(turn), turn.now)
    notice = turn.t("✅ The unit's name has been corrected.")
    return show_unit(turn, cluster_id, unit_id).with_notice(notice)


@on.letter("unit-respelled", daytime=True)
def write_respelling_letter(turn: Turn, params: Mapping[str, Any]) -> Screen:
    """Tell the cluster's people how a unit's name was written, and how it is written now."""
    t = turn.t
    old = params["old"]
    new = params["new"]
    layout = Layout(
        t("The spelling of a unit's name was corrected"),
        context=access.get_seat(turn.me, params["cluster"]).cluster_name,
        body=f"{_join_names(old)} → {_join_names(new)}",
    )
    return compose(layout, letter=LetterParts(silent=True))


def _join_names(names: Mapping[str, str]) -> str:
    name = names["name"]
    short_name = names["short_name"]
    return name if short_name in name else f"{name} ({short_name})"
