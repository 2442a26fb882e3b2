"""An official paper is in the cluster's language, whatever its reader has chosen."""

import pytest
from sqlalchemy import update

from models.people.tables import Cluster
from models.scoring.tables import Period, Sheet
from tests.documents.papers import text_of
from tests.year.basis_helpers import words_of


@pytest.mark.parametrize(
    ("reader", "cluster", "motto"),
    [("en", "vi", "Độc lập - Tự do - Hạnh phúc"), ("vi", "en", "Independence - Freedom")],
)
async def test_the_readers_language_changes_no_paper(stage, reader, cluster, motto):
    head = await stage.head()
    stage.open_period()
    stage.do(lambda session: session.execute(update(Cluster).values(locale=cluster)))
    await head.tap_data(f"settings.language:{reader}")
    [period] = stage.rows(Period)

    for payload in (
        f"sheet.paper:{stage.rows(Sheet)[0].id}",
        f"criteria.paper:{period.criteria_set_id}",
        f"basis.plan:{period.cluster_id}:2026",
        f"registration.paper:{period.cluster_id}:2026:docx",
        f"practice.paper:{period.cluster_id}:docx",
    ):
        sent = len(head.files)
        await head.tap_data(payload)

        [(name, content)] = head.files[sent:]
        assert motto in (text_of(content) if name.endswith(".pdf") else words_of(content)), payload
