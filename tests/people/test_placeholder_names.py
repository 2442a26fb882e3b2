"""A representative whom nobody has named is never addressed as a person."""

import pytest

from handlers.people.representatives_view import make_placeholder_name
from handlers.toolkit.formatting import address_as_comrade
from handlers.toolkit.i18n import LOCALES, translator


@pytest.mark.parametrize("reader", LOCALES)
@pytest.mark.parametrize("writer", LOCALES)
def test_a_placeholder_gets_no_title_in_any_language(reader, writer):
    placeholder = make_placeholder_name("Cục Hải quan", translator(writer))

    assert address_as_comrade(placeholder, translator(reader)) == placeholder


def test_a_title_inside_a_sentence_stays_only_before_a_name():
    t = translator("vi")
    message = "This unit's voter is %(name)s. The voter list was fixed when voting opened."

    assert "là Đại diện Sở Y tế." in t(message, name="Đại diện Sở Y tế")
    assert "là đồng chí Lê Văn An." in t(message, name="Lê Văn An")
    assert address_as_comrade("Lê <An>", t) == "đ/c Lê &lt;An&gt;"
