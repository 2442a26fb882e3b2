"""A motion's parts as people change them, and majorities as they type them."""

from dataclasses import replace
from fractions import Fraction

import pytest

from handlers.voting.wording.majority_words import format_share
from models.shared.refusals import UnknownButton
from models.voting.refusals import OptionsNeeded, OptionTwice, ShareNeeded
from models.voting.rules.motion import (
    PRESETS,
    Base,
    MotionKind,
    MotionTerms,
    Op,
    Option,
    TieStep,
    VotingForm,
)
from models.voting.rules.motion_edits import (
    MotionContent,
    MotionPart,
    add_text_options,
    edit_content,
    read_share,
    toggle_unit,
)

SIMPLE = MotionContent(
    MotionKind.CHOICE,
    VotingForm.SECRET,
    "Nội dung",
    (),
    MotionTerms((PRESETS["70"].threshold,), preset="70"),
)


@pytest.mark.parametrize(
    ("text", "op", "share"),
    [
        ("2/3", Op.AT_LEAST, Fraction(2, 3)),
        (" 70 % ", Op.AT_LEAST, Fraction(7, 10)),
        ("≥ 80%", Op.AT_LEAST, Fraction(4, 5)),
        ("ít nhất 2/3", Op.AT_LEAST, Fraction(2, 3)),
        ("> 1/2", Op.MORE_THAN, Fraction(1, 2)),
        (">1/2", Op.MORE_THAN, Fraction(1, 2)),
        (">=1/2", Op.AT_LEAST, Fraction(1, 2)),
        ("trên 50%", Op.MORE_THAN, Fraction(1, 2)),
        ("Quá bán", Op.MORE_THAN, Fraction(1, 2)),
        ("100%", Op.AT_LEAST, Fraction(1)),
    ],
)
def test_a_majority_as_it_is_typed(text, op, share):
    assert read_share(text) == (op, share)


@pytest.mark.parametrize(
    ("text", "share"),
    [("70%", "70%"), ("66%", "66%"), ("50 %", "50%"), ("2/3", "2/3"), ("3/4", "3/4")],
)
def test_a_share_is_said_as_it_was_typed(text, share):
    terms = edit_content(
        edit_content(SIMPLE, MotionPart.SHARE, text), MotionPart.QUORUM, text
    ).terms
    threshold = terms.thresholds[0]

    assert format_share(threshold.num, threshold.den) == format_share(*terms.quorum) == share


@pytest.mark.parametrize(
    ("stored", "share"), [((7, 10), "70%"), ((33, 50), "66%"), ((2, 3), "2/3"), ((4, 5), "4/5")]
)
def test_a_share_that_the_first_version_has_stored_is_said_as_people_write_it(stored, share):
    assert format_share(*stored) == share


@pytest.mark.parametrize("text", ["", "70", "0%", "3/2", "-1/2", "> 100%", "50% + 1", "1e9", "½"])
def test_a_malformed_majority_is_refused(text):
    with pytest.raises(ShareNeeded):
        read_share(text)


def test_a_preset_brings_its_source_and_a_bare_one_keeps_what_was_typed():
    decree = edit_content(SIMPLE, MotionPart.PRESET, "80")

    assert decree.terms.source == PRESETS["80"].source
    assert edit_content(decree, MotionPart.PRESET, "70").terms.source == "", (
        "the decree asks for no 70 %"
    )

    typed = edit_content(SIMPLE, MotionPart.SOURCE, "Điều 7 Quy chế")

    assert edit_content(typed, MotionPart.PRESET, "two_thirds").terms.source == "Điều 7 Quy chế"


def test_another_base_is_no_longer_the_preset():
    other = edit_content(SIMPLE, MotionPart.BASE, "valid")

    assert (other.terms.preset, other.terms.thresholds[0].base) == ("", Base.VALID)
    assert edit_content(SIMPLE, MotionPart.BASE, "entitled").terms.preset == "70"


def test_a_typed_share_keeps_the_base_and_the_second_condition():
    both = edit_content(
        edit_content(SIMPLE, MotionPart.BASE, "cast"), MotionPart.SECOND, "more_than_half-present"
    )
    typed = edit_content(both, MotionPart.SHARE, "2/3")

    assert [threshold.base for threshold in typed.terms.thresholds] == [Base.CAST, Base.PRESENT]
    assert len(edit_content(typed, MotionPart.SECOND, "none").terms.thresholds) == 1


def test_an_election_never_shares_its_place():
    head = MotionContent(MotionKind.HEAD, VotingForm.SECRET, "Bầu", (), SIMPLE.terms)

    with pytest.raises(UnknownButton):
        edit_content(head, MotionPart.TIES, "share")
    assert edit_content(head, MotionPart.TIES, "run_off-lot").terms.ties == (
        TieStep.RUN_OFF,
        TieStep.LOT,
    )
    assert edit_content(head, MotionPart.TIES, "none").terms.ties == ()


def test_a_question_stays_open_and_an_order_is_not_voted_on_by_paper():
    question = MotionContent(MotionKind.QUESTION, VotingForm.OPEN, "Hỏi", (), MotionTerms(()))
    order = MotionContent(MotionKind.RANKING, VotingForm.OPEN, "Xếp", (), MotionTerms(()))

    for content, form in ((question, "secret"), (question, "paper"), (order, "paper")):
        with pytest.raises(UnknownButton):
            edit_content(content, MotionPart.FORM, form)
    with pytest.raises(UnknownButton):
        edit_content(order, MotionPart.PRESET, "70")


def test_typed_options_get_keys_of_their_own():
    some = add_text_options(SIMPLE, "Một\nHai")
    more = add_text_options(some, "Ba")

    assert [option.key for option in more.options] == ["o1", "o2", "o3"]
    with pytest.raises(OptionTwice):
        add_text_options(more, "hai")


def test_a_unit_and_words_alike_are_one_option_too_many():
    named = toggle_unit(SIMPLE, Option("u1", "Cục Thuế", 1), wanted=True)

    with pytest.raises(OptionTwice):
        add_text_options(named, "cục thuế")


def test_thirty_are_the_most():
    many = add_text_options(SIMPLE, "\n".join(map(str, range(30))))

    with pytest.raises(OptionsNeeded):
        toggle_unit(many, Option("u1", "Cục Thuế", 1), wanted=True)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("part", "value", "bases"),
    [
        (MotionPart.BASE, "present", [Base.PRESENT]),
        (MotionPart.SECOND, "70-present", [Base.ENTITLED, Base.PRESENT]),
    ],
)
def test_a_base_or_a_second_majority_needs_a_first_majority(part, value, bases):
    with pytest.raises(ShareNeeded):
        edit_content(replace(SIMPLE, terms=MotionTerms(())), part, value)

    terms = edit_content(SIMPLE, part, value).terms
    assert [threshold.base for threshold in terms.thresholds] == bases
