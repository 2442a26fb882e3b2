"""Describe a request that would change a score table under review."""

from collections.abc import Mapping
from decimal import Decimal
from typing import Any

from markupsafe import Markup
from sqlmodel import Session

from handlers.i18n import Translator
from handlers.screen import join_lines, to_plain_text
from models.people.queries.members import unit_names
from models.people.rules.unit_change import UnitRequest
from models.people.tables import ConsentRequest
from models.scoring.queries.progress_board import table_for
from models.scoring.tables import Period
from models.shared.dates import local_date
from models.voting.rules.ranking_steps import RankingStep

_ROOM = 300


def describe_ranking_request(session: Session, request: ConsentRequest, t: Translator) -> Markup:
    """Say which step is asked for, and why it needs a second office."""
    details = request.details
    codes = to_plain_text(", ".join(details["voted"]), _ROOM)
    return join_lines(
        *_describe_step(session, request, t),
        codes and t("It changes items that were put to the vote: %(codes)s", codes=codes),
        details["is_favoured"]
        and t("It improves the points, rank or honour of the unit that asks for it."),
    )


def _describe_step(session: Session, request: ConsentRequest, t: Translator) -> list[Markup]:
    details, step = request.details, RankingStep(request.details["step"])

    def name(unit_id: int) -> str:
        return unit_names(session, [unit_id], local_date(request.at))[unit_id][0]

    if step is RankingStep.UNRANK:
        units = ", ".join(map(name, UnitRequest.from_json(details["request"]).leaving))
        return [t("End the membership of %(units)s, without a rank.", units=units)]
    if step in (RankingStep.RECORD_GROUND, RankingStep.LIFT_GROUND):
        params = {"unit": name(details["unit"]), "ground": _name_ground(session, details, t)}
        return [
            t("Lift this ground for %(unit)s: %(ground)s", **params)
            if step is RankingStep.LIFT_GROUND
            else t("Record this ground against %(unit)s: %(ground)s", **params),
            t("Reason: %(why)s", why=details["why"]),
        ]
    heading = {
        RankingStep.ENTER_SHEET: t("Enter a sheet on a unit's behalf in the open score table."),
        RankingStep.REMOVE_SHEET: t("Remove a sheet that was entered on a unit's behalf."),
        RankingStep.MOVE_SHEET: t("Move a sheet that was entered for the wrong unit."),
    }[step]
    totals = (
        Markup("{}: {} → {}").format(name(unit_id), _format_total(old, t), _format_total(new, t))
        for unit_id, old, new in details["totals"]
    )
    return [heading, *totals]


def _name_ground(session: Session, details: Mapping[str, Any], t: Translator) -> str:
    table = table_for(session, session.get_one(Period, details["period"])).table
    names = {ground.code: t.pick(ground.vi, ground.en) for ground in table.ineligibility}
    return to_plain_text(f"{details['ground']}. {names.get(details['ground'], '')}", _ROOM)


def _format_total(total: str | None, t: Translator) -> str:
    return "–" if total is None else t.points(Decimal(total))
