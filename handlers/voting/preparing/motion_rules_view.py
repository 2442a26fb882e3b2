"""The rules of a motion, one screen each: form, majority, quorum, absent units, equal votes."""

from collections.abc import Callable, Mapping
from dataclasses import replace
from datetime import date
from typing import Any

from markupsafe import Markup

from handlers.toolkit.i18n import Translator
from handlers.toolkit.layout import Entry, Layout
from handlers.toolkit.route import pack
from handlers.toolkit.screen import (
    Rows,
    Screen,
    button,
    join_lines,
)
from handlers.voting.preparing.motion_view import compose_motion_screen
from handlers.voting.wording.majority_words import (
    describe_majority_rules,
    describe_passing,
    format_bare_share,
    format_majority,
    format_of_base,
    name_quorum,
)
from handlers.voting.wording.motion_words import (
    as_links,
    describe_tie_steps,
    name_absent_rule,
    name_own_unit_rule,
    name_tie_step,
    name_voting_form,
)
from models.elections.queries.election import OFFICE_OF
from models.voting.queries.preparing.agenda import MotionItem
from models.voting.rules.motion import (
    PRESETS,
    Absent,
    Base,
    MotionKind,
    MotionTerms,
    OwnUnitRule,
    Preset,
    QuorumOn,
    TieStep,
    VotingForm,
)
from models.voting.rules.motion_edits import NONE, MotionPart

SEATS_OFFERED = 8
SECONDS = ("more_than_half-valid", "more_than_half-present", "two_thirds-present")
"""Second majorities that regulations ask for beside the first, as buttons carry them."""
QUORUMS = ("1-2", "2-3", "3-4")


def _compose_part(
    item: MotionItem, part: str, layout: Layout, t: Translator, asks: str = "", rows: Rows = ()
) -> Screen:
    typed = pack("agenda.typed", item.motion_id, item.version, asks) if asks else ""
    route = pack("agenda.part", item.motion_id, part)
    return compose_motion_screen(item, layout, rows, t, route=route, asks=typed)


def _pack_setting(item: MotionItem, part: MotionPart, value: object) -> str:
    return pack("agenda.set", item.motion_id, item.version, part.value, value)


def _offer_settings(
    item: MotionItem, part: MotionPart, labels: Mapping[Any, str], current: object
) -> tuple[Entry, ...]:
    """Return a row for each value that a part can be set to, with the current one ticked."""
    return tuple(
        Entry(label, to=_pack_setting(item, part, value), selected=value == current)
        for value, label in labels.items()
    )


def ask_title(item: MotionItem, _units: int, _today: date, t: Translator) -> Screen:
    """Ask for the motion's title."""
    question = t("Please type the new title as it should appear in the minutes.")
    layout = Layout(t("Wording"), question=question, placeholder=t("New title"))
    return _compose_part(item, "title", layout, t, MotionPart.TITLE)


def ask_rule_requiring_majority(
    item: MotionItem, _units: int, _today: date, t: Translator
) -> Screen:
    """Ask which rule requires the motion's majority."""
    layout = Layout(
        t("Basis"),
        body=t("Now: %(source)s", source=item.terms.source or t("(none)")),
        question=t(
            "Please type the rule that requires this majority. It will appear in the minutes."
        ),
        placeholder=t("Basis"),
    )
    return _compose_part(item, "source", layout, t, MotionPart.SOURCE)


def ask_voting_method(item: MotionItem, _units: int, _today: date, t: Translator) -> Screen:
    """Ask whether the vote is named, secret or on paper."""
    forms = {
        form: name_voting_form(form, t)
        for form in VotingForm
        if not (form is VotingForm.PAPER and item.kind is MotionKind.RANKING)
    }
    entries = _offer_settings(item, MotionPart.FORM, forms, item.form)
    footnote = t(
        "In a secret ballot nobody sees who chose what. A named vote lists each unit's choice."
    )
    return _compose_part(item, "form", Layout(t("Method"), entries=entries, footnote=footnote), t)


def ask_seats(item: MotionItem, _units: int, _today: date, t: Translator) -> Screen:
    """Ask how many options are to be chosen."""
    options = len(item.options)
    labels = {
        seats: t("Choose %(seats)s of %(count)s", seats=seats, count=options)
        for seats in range(1, min(SEATS_OFFERED, max(options - 1, 1)) + 1)
    }
    entries = _offer_settings(item, MotionPart.SEATS, labels, item.terms.seats)
    footnote = t("Choose a number, or type it. There are %(count)s options.", count=options)
    layout = Layout(t("How many are chosen?"), entries=entries, footnote=footnote)
    return _compose_part(item, "seats", layout, t, MotionPart.SEATS)


# -- majorities -------------------------------------------------------------------------------


def ask_majority(item: MotionItem, units: int, today: date, t: Translator) -> Screen:
    """Ask for the majority, as a preset or typed, and show how many votes it comes to."""
    entries = tuple(
        Entry(
            _label_preset(preset),
            note=_explain_preset(preset, t) if preset.source else "",
            to=_pack_setting(item, MotionPart.PRESET, preset.code),
            selected=_is_chosen(preset, item.terms),
        )
        for preset in PRESETS.values()
        if preset.is_in_force(today)
    )
    layout = Layout(
        t("Majority"),
        body=describe_majority_rules(item, units, t),
        entries=entries,
        footnote=t(
            "Or type a share (2/3, 70%%, &gt; 1/2), or a minimum number of votes (5 votes)."
        ),
    )
    # A minimum of votes otherwise stays with any share.
    label = t("🗑 Without “at least %(count)s votes”", count=item.terms.min_yes)
    removal = button(label, "agenda.set", item.motion_id, item.version, MotionPart.LEAST.value, "0")
    links = as_links(
        button(t("Share of what"), "agenda.part", item.motion_id, "base"),
        button(t("A second condition"), "agenda.part", item.motion_id, "second"),
        removal if item.terms.min_yes else None,
    )
    return _compose_part(item, "share", layout, t, MotionPart.SHARE, links)


def _is_chosen(preset: Preset, terms: MotionTerms) -> bool:
    """Say whether terms name a preset, or else have its share without its regulation."""
    if terms.preset or preset.source:
        return preset.code == terms.preset
    return terms.thresholds[:1] == (preset.threshold,)


def _label_preset(preset: Preset) -> str:
    """Return a preset's share, with the number of the decree that requires it, if any."""
    number = preset.source.removeprefix("Nghị định ").partition("/")[0]
    decree = f" · NĐ {number}" if preset.source else ""
    return f"{format_bare_share(preset.threshold)}{decree}"


def _explain_preset(preset: Preset, t: Translator) -> Markup:
    """Say which rule requires a preset's majority, and when that rule is in force."""
    description = Markup("{} · {}").format(format_majority(preset.threshold, t), preset.source)
    if preset.valid_from is None:
        return description
    if preset.valid_to is None:
        day = t.date(preset.valid_from)
        return t("%(what)s (in force since %(day)s)", what=description, day=day)
    first, last = t.date(preset.valid_from), t.date(preset.valid_to)
    return t(
        "%(what)s (in force from %(first)s to %(last)s)", what=description, first=first, last=last
    )


def ask_majority_denominator(item: MotionItem, units: int, _today: date, t: Translator) -> Screen:
    """Ask of which number the majority is a share."""
    current = item.terms.thresholds[0].base if item.terms.thresholds else None
    bases = {base: format_of_base(base, t) for base in Base}
    layout = Layout(
        t("Share of what?"),
        body=describe_majority_rules(item, units, t),
        entries=_offer_settings(item, MotionPart.BASE, bases, current),
        footnote=t(
            "If the share is of the units entitled to vote, not voting counts as voting against."
        ),
    )
    return _compose_part(item, "base", layout, t)


def ask_second_majority(item: MotionItem, units: int, _today: date, t: Translator) -> Screen:
    """Ask for a second majority that must be reached as well."""
    others = item.terms.thresholds[1:]
    labels = {}
    current = None if others else NONE
    for value in SECONDS:
        code, _, base = value.partition("-")
        threshold = replace(PRESETS[code].threshold, base=Base(base))
        labels[value] = format_majority(threshold, t)
        if others[:1] == (threshold,):
            current = value
    labels[NONE] = t("No second condition")
    layout = Layout(
        t("A second condition"),
        body=describe_majority_rules(item, units, t),
        entries=_offer_settings(item, MotionPart.SECOND, labels, current),
    )
    return _compose_part(item, "second", layout, t)


# -- the other rules --------------------------------------------------------------------------


def ask_quorum(item: MotionItem, units: int, _today: date, t: Translator) -> Screen:
    """Ask how many units must take part, and how that is measured."""
    terms = item.terms
    current = f"{terms.quorum[0]}-{terms.quorum[1]}"
    labels = {
        share: t("%(share)s of the units", share=share.replace("-", "/")) for share in QUORUMS
    }
    shares = _offer_settings(item, MotionPart.QUORUM, labels, current)
    names = {
        QuorumOn.CAST: t("Counted by the votes cast"),
        QuorumOn.PRESENCE: t("Counted by the roll call"),
    }
    measures = _offer_settings(item, MotionPart.MEASURE, names, terms.quorum_on)
    layout = Layout(
        t("Quorum"),
        body=join_lines(name_quorum(terms, t), describe_passing(item.method, terms, units, t)),
        entries=(*shares, *measures),
        footnote=t("Or type another share: 60%%, 3/5."),
    )
    return _compose_part(item, "quorum", layout, t, MotionPart.QUORUM)


def ask_participation(item: MotionItem, _units: int, _today: date, t: Translator) -> Screen:
    """Ask whether the unit concerned votes, and what absent units may do."""
    terms = item.terms
    own_rules = {
        rule: name_own_unit_rule(rule, t)
        for rule in OwnUnitRule
        if item.kind is MotionKind.HONOUR
        and (rule is not OwnUnitRule.SHOWN or item.form is VotingForm.OPEN)
    }
    own_unit = _offer_settings(item, MotionPart.OWN, own_rules, terms.own_unit)
    absent_rules = {rule: name_absent_rule(rule, t) for rule in Absent}
    absent = _offer_settings(item, MotionPart.ABSENT, absent_rules, terms.absent)
    layout = Layout(
        t("Absent and interested units"),
        entries=(*own_unit, *absent),
        footnote=t("A unit that does not vote stays on the list of those entitled to vote."),
    )
    return _compose_part(item, "own", layout, t)


def ask_tie_breaks(item: MotionItem, _units: int, _today: date, t: Translator) -> Screen:
    """Ask for the steps that break a tie; they are tried in the order in which they are pressed."""
    taken = item.terms.ties
    is_election = item.kind in OFFICE_OF
    layout = Layout(
        t("Tie for the last place"),
        body=describe_tie_steps(item.terms, t),
        entries=tuple(
            Entry(
                name_tie_step(step, t),
                to=_pack_setting(item, MotionPart.TIES, "-".join((*taken, step))),
            )
            for step in TieStep
            if step not in taken and not (is_election and step is TieStep.SHARE)
        ),
        footnote=t("Choose the tie-breaks in the order they should apply."),
    )
    clear = button(
        t("🗑 Start again"), "agenda.set", item.motion_id, item.version, MotionPart.TIES.value, NONE
    )
    return _compose_part(item, "ties", layout, t, rows=as_links(clear if taken else None))


PARTS: Mapping[str, Callable[[MotionItem, int, date, Translator], Screen]] = {
    "title": ask_title,
    "source": ask_rule_requiring_majority,
    "form": ask_voting_method,
    "seats": ask_seats,
    "share": ask_majority,
    "base": ask_majority_denominator,
    "second": ask_second_majority,
    "quorum": ask_quorum,
    "own": ask_participation,
    "ties": ask_tie_breaks,
}
"""A motion's parts, by the name under which a button asks for their screen."""
