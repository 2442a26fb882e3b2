"""The matrix of the pages that invite for a cluster from outside; no seat gives a right there.

That every such page turns strangers away is tested in `tests/admin/test_sign_in.py`.
"""

import pytest

from bot.admin.links import ROOT
from models.admin.tables import AdminRole
from models.people.tables import Invitation
from models.shared.messaging_tables import Letter
from tests.admin.clerk import Clerk, served
from tests.databases import CLUSTER
from tests.page.visitor import Visitor

MATRIX = {
    "/cum/{code}/moi": ({"desk", "admin"}, Invitation, {"line.whom": "heads"}),
    "/cum/{code}/nhac-moi": ({"desk", "admin"}, Letter, {}),
}
"""Path -> who may, the table that gains rows, and the form."""


@pytest.mark.parametrize("path", MATRIX)
async def test_a_request_takes_effect_for_those_who_may_and_for_nobody_else(stage, tmp_path, path):
    allowed, table, form = MATRIX[path]
    async with served(stage, tmp_path) as url:
        head = await Visitor(stage, url).joins("Cục Thuế")
        browsers = {
            "stranger": Visitor(stage, url),
            "head": head,
            "leader": await Visitor(stage, url).joins("Hải quan"),
            "desk": await Clerk(stage, url).sign_in(AdminRole.DESK),
            "admin": await Clerk(stage, url).sign_in(AdminRole.ADMIN),
        }
        effective = set()
        for role, browser in browsers.items():
            if role == "admin":  # the head is asked only once a day
                await stage.later(days=1)
                await browser.sign_in(AdminRole.ADMIN)
            before = len(stage.rows(table))
            await browser.wire.post(ROOT + path.format(code=CLUSTER), data=form)
            if len(stage.rows(table)) > before:
                effective.add(role)

    assert effective == allowed
