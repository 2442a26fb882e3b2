"""An import is changed only while it waits, and only as it was shown; a chat links to its grid."""

from types import SimpleNamespace

import pytest

from handlers.criteria.transcript_view import render_reading
from handlers.toolkit.i18n import translator
from handlers.toolkit.turn import Installation
from models.criteria import actions
from models.criteria.queries import open_transcript
from models.criteria.rules.transcript.review import review_file
from models.criteria.tables import Transcription
from models.people import access
from models.shared.dates import get_local_date
from models.shared.refusals import StaleCard
from tests.criteria.own_tables import DOCX, word_file


@pytest.fixture
async def head(stage):
    phone = await stage.head()
    await phone.tap_data("criteria.show:1:2026")
    await phone.send_file("thang-diem.docx", word_file(), mime=DOCX)
    return phone


async def test_a_correction_is_taken_back_only_from_the_version_that_shows_it(stage, head):
    def act(action, *args):
        def run(session):
            me = access.find_actor(session, head.user_id, get_local_date(stage.clock()))
            return open_transcript(action(session, me, *args), (2026,)).corrections

        return stage.do(run)

    assert act(actions.correct_transcript, 1, [("kind.9", "skip")]) == (("kind.9", "skip"),)
    with pytest.raises(StaleCard):
        act(actions.store_import_answer, 1, 1, None)
    with pytest.raises(StaleCard):
        act(actions.correct_transcript, 2, [("kind.9", "skip")])
    assert act(actions.store_import_answer, 1, 2, None) == ()


@pytest.mark.usefixtures("head")
async def test_a_chat_links_to_the_grid_and_offers_a_code_for_the_page(stage):
    transcript = open_transcript(stage.rows(Transcription)[0], (2026,))
    review = review_file(transcript.rows, (), 2026)
    installation = Installation(page="https://thidua.example")
    turn = SimpleNamespace(t=translator("vi"), by_page=False, installation=installation)

    screen = render_reading(transcript, review.draft, review, turn, needs_code=True, page=0)
    targets = [button.url or button.to for row in screen.rows for button in row]

    assert targets[1:3] == ["https://thidua.example/s/transcript.show:1", "ways.code"]
    assert screen.page.file_grid is None
