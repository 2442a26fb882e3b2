"""The first cluster's form takes an offered answer by its typed name."""

import pytest

from handlers.home.first_cluster_form import read_choice
from models.admin.refusals import NoSuchOption

UNITS = {name: name for name in ("Sở Tài chính", "Xã Tân Bình", "Xã Tân Bính")}


@pytest.mark.parametrize(
    ("text", "unit"), [("so tai chinh", "Sở Tài chính"), ("xã tân bính", "Xã Tân Bính")]
)
def test_a_name_needs_diacritics_only_where_they_tell_units_apart(text, unit):
    assert read_choice(text, UNITS) == unit


@pytest.mark.parametrize("text", ["xa tan binh", "so y te"])
def test_a_name_that_fits_no_single_unit_is_refused(text):
    with pytest.raises(NoSuchOption):
        read_choice(text, UNITS)
