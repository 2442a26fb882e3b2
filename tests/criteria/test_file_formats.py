"""The same criteria table in every format, in the chat and on the command line."""

from datetime import date

import pytest

from bot.files.import_export import CRITERIA_SAMPLE, read_criteria
from bot.system.refusals import FaultyFileError
from handlers.toolkit.i18n import translator
from tests.documents import sample_files as sample
from tests.documents.formats_helpers import MAKERS
from tests.documents.office_files import CRITERIA


def import_file(path, content):
    path.write_bytes(content)
    return read_criteria(path, translator("vi"), date(2026, 11, 9), ask=lambda *_: 0)


@pytest.mark.parametrize("kind", MAKERS)
def test_the_command_line_reads_every_format(tmp_path, kind):
    data = import_file(tmp_path / f"a.{kind.upper()}", MAKERS[kind](CRITERIA))

    assert [float(part["max"]) for part in data["sections"]] == [60, 40]


def test_yaml_that_was_saved_as_text_stays_yaml(tmp_path):
    content = CRITERIA_SAMPLE.read_bytes()

    assert import_file(tmp_path / "a.txt", content) == import_file(tmp_path / "a.yaml", content)


@pytest.mark.parametrize(("kind", "words"), [("PDF", "là bản quét"), ("JPEG", "bảng từ ảnh")])
async def test_a_scan_or_photo_is_called_that(stage, tmp_path, kind, words):
    head = await stage.head()
    await head.seeks("Bảng tiêu chí")
    await head.send_file(f"a.{kind}", sample.picture(kind))

    assert words in head.card
    with pytest.raises(FaultyFileError) as refused:
        import_file(tmp_path / f"a.{kind}", sample.picture(kind))
    assert words in refused.value.lines[0]
