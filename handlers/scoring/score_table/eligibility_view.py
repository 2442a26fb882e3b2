"""The screens on which grounds of ineligibility are recorded and lifted."""

from handlers.toolkit.i18n import Translator
from handlers.toolkit.layout import Entry, Layout, Status
from handlers.toolkit.navigation import make_back_row
from handlers.toolkit.route import pack
from handlers.toolkit.screen import Screen, compose
from models.scoring.queries.score_table.scores import ScoreTable, TableRow


def render_ineligibility_grounds(state: ScoreTable, row: TableRow, t: Translator) -> Screen:
    """List the grounds of ineligibility; a row leads to recording its ground, or to lifting it."""
    entries = []
    for number, ground in enumerate(state.table.ineligibility, start=1):
        applies = ground.code in row.grounds
        action = (
            t("Lift %(code)s", code=ground.code)
            if applies
            else t("Record %(code)s", code=ground.code)
        )
        entries.append(
            Entry(
                f"{ground.code}: {t.pick(ground.vi, ground.en)}",
                status=Status(t("applies"), "bad") if applies else None,
                to=pack("agreeing.ground", row.sheet_id, number),
                short=action,
            )
        )
    explanation = (
        t(
            "The points do not change; these grounds only exclude a unit from honours or from the "
            "ranking."
        )
        if entries
        else t("The criteria table names no grounds.")
    )
    layout = Layout(t("Eligibility"), context=row.name, body=explanation, entries=tuple(entries))
    back = make_back_row(t, "ranking.unit", row.sheet_id, 0)
    return compose(layout, (back,), route=pack("agreeing.grounds", row.sheet_id))


def ask_ground_reason(
    row: TableRow, number: int, words: str, *, stands: bool, t: Translator
) -> Screen:
    """Ask why a ground is to be recorded or, if it `stands`, lifted."""
    question = (
        t("Please type the reason for lifting this ground.")
        if stands
        else t("Please type the reason (decision, document) for this ground.")
    )
    return compose(
        Layout(words, context=row.name, question=question, placeholder=t("Reason")),
        (make_back_row(t, "agreeing.grounds", row.sheet_id),),
        route=pack("agreeing.ground", row.sheet_id, number),
        asks=pack("agreeing.grounded", row.sheet_id, number),
    )
