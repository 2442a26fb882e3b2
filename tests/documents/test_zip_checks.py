"""The check of a ZIP directory, which every reader of Word and Excel files shares."""

import re

import pytest

from handlers.documents.archives import pack_zip
from handlers.documents.zip_checks import ALL_PARTS, ZipFault, find_zip_fault

XML = re.compile(r"\.xml$")
ARCHIVE = pack_zip([("a.xml", bytes(30)), ("b.xml", bytes(20)), ("c.png", bytes(50))])


@pytest.mark.parametrize(
    ("total", "xml", "parts", "fault"),
    [
        (100, 50, 3, None),
        (99, 50, 3, ZipFault.TOO_LARGE),
        (100, 49, 3, ZipFault.TOO_LARGE),
        (100, 50, 2, ZipFault.TOO_LARGE),
    ],
)
def test_an_archive_may_reach_each_limit_but_not_pass_it(total, xml, parts, fault):
    assert find_zip_fault(ARCHIVE, {ALL_PARTS: total, XML: xml}, parts) is fault


@pytest.mark.parametrize("name", ["xl/vbaProject.bin", "xl/macrosheets/sheet1.xml"])
def test_macros_are_found_and_hide_no_excess(name):
    content = pack_zip([(name, bytes(10))])

    assert find_zip_fault(content, {ALL_PARTS: 10}) is ZipFault.HAS_MACROS
    assert find_zip_fault(content, {ALL_PARTS: 9}) is ZipFault.TOO_LARGE


def test_a_cut_archive_is_damaged():
    assert find_zip_fault(ARCHIVE[:-30], {}) is ZipFault.DAMAGED
