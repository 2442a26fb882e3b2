"""Only the product's own words and dates count as public."""

from datetime import date
from random import Random

from handlers.reminders.public_wording import PublicTranslator
from handlers.toolkit.i18n import translator


def test_a_typed_text_never_becomes_public():
    rng = Random(5)  # noqa: S311 - the same texts each time
    pieces = ["Hạn", ": ", " · ", "<b>", "%(when)s", "\n", "“", ".", "12/11", "&"]
    templates = ["Due: %(NAME)s", "%(NAME)s has done it.", "It is “%(NAME)s”", "A %(NAME)s B"]
    public = set()
    for _ in range(500):
        t = PublicTranslator.wrap(translator("en"), {})
        typed = "".join([*rng.choices(pieces, k=2), "Lan", *rng.choices(pieces, k=2)])
        name = rng.choice(["title", "unit", "who", "when", "why"])
        text = t(rng.choice(templates).replace("NAME", name), **{name: typed})
        public |= set(filter(t.is_public, t("See %(what)s", what=text).striptags().split(" · ")))

    assert {"See Due", "See One unit has done it."} <= public
    assert [text for text in public if "Lan" in text] == []


def test_a_choice_is_private_although_it_is_a_word_of_ours():
    t = PublicTranslator.wrap(translator("en"), {})

    assert t("Entered: %(answer)s", answer=t("Agree")) == "Entered"
    assert t("Next: %(step)s", step=t("Agree")) == "Next: Agree"


def test_a_weekday_beside_a_date_is_public():
    t = PublicTranslator.wrap(translator("vi"), {})
    day = date(2026, 11, 20)

    assert t.is_public(f"{t.date(day)} ({t.name_weekday(day)})")
