"""Create a cluster in two steps: its name and list of units, then that list as it was read."""

import asyncio
from collections.abc import Sequence
from functools import partial

from starlette.responses import Response

from bot.admin.admin_request import Visit, redirect_to
from bot.admin.unit_grid import UnitForm
from bot.files.inspection import inspect_upload
from bot.files.worker_pool import Workers
from handlers.documents.readers.rows import read_rows
from handlers.people.listed_units import complete_units
from models.admin.actions.clusters import NewCluster, check_unit_count, create_cluster
from models.admin.queries.clusters import find_namesake
from models.admin.refusals import ClusterNameTaken
from models.admin.rules.unit_list import Cells, split_pasted
from models.people.rules.beginning import (
    list_beginnings,
    read_beginning,
)
from models.people.rules.unit_change import NAME_LIMIT
from models.shared.dates import get_local_date
from models.shared.text import clean_line


async def show_form(visit: Visit) -> Response:
    """Show the first step; after a refusal, the step that was refused, as it was typed."""
    if visit.get("step") == "create":
        return _show_units(visit, UnitForm.restore(visit.typed))
    return visit.render_page(
        "new_cluster",
        council=visit.t("Emulation and Commendation Council"),
        choices=list_beginnings(get_local_date(visit.now)),
    )


def _show_units(visit: Visit, form: UnitForm) -> Response:
    grid = form.build_grid(visit.t)
    hidden = form.write_hidden()
    return visit.render_page("new_units", units=form.units, grid=grid, hidden=hidden)


async def take_form(visit: Visit) -> Response:
    """Read the list, or create the cluster."""
    name, council = (clean_line(visit.get(field), NAME_LIMIT) for field in ("name", "council"))
    first = read_beginning(visit.get("next"), get_local_date(visit.now))
    if visit.get("step") != "create":
        if namesake := await visit.run(partial(find_namesake, name=name)):
            raise ClusterNameTaken(namesake.name)
        form = UnitForm.read(await _read_list(visit))
        if not form.can_be_corrected:
            check_unit_count(list(form.units.values()))
        return _show_units(visit, form)
    form = UnitForm.restore(visit.typed)
    if form.apply_changes(visit.typed) or visit.get("update"):
        return _show_units(visit, form)
    new = NewCluster(
        name=name,
        council=council,
        year=first.year,
        units=complete_units(list(form.units.values()), visit.t),
        locale=visit.t.locale,
        year_kind=first.year_kind,
        first_step=first.step,
    )
    return redirect_to(f"/cum/{await visit.run(partial(create_cluster, new=new, now=visit.now))}")


async def _read_list(visit: Visit) -> Sequence[Cells]:
    if not visit.files:
        return split_pasted(visit.get("units"))
    return await asyncio.to_thread(_read_file, *visit.files[0])


def _read_file(name: str, content: bytes) -> Sequence[Cells]:
    workers = Workers()
    kind = (
        "txt"
        if name.lower().endswith(".txt")
        else workers.run(inspect_upload, name, content, "").kind
    )
    return [row.cells for row in workers.run(read_rows, content, kind) if not row.hidden]
