"""A table's grades, honours and majorities, each with its origin, and the ways to correct them."""

from collections.abc import Mapping
from dataclasses import replace
from decimal import ROUND_UP, Decimal
from fractions import Fraction

from markupsafe import Markup

from handlers.criteria.final_score_words import describe_final_score
from handlers.criteria.import_report_view import back_to_table
from handlers.criteria.outline_view import (
    compose_rewrite_question,
    lay_out_version,
    offer_undo,
    write_entries,
)
from handlers.toolkit.formatting import make_choice
from handlers.toolkit.i18n import N_, Translator
from handlers.toolkit.layout import Entry, Layout
from handlers.toolkit.navigation import back_button
from handlers.toolkit.route import pack
from handlers.toolkit.screen import (
    Button,
    Rows,
    Screen,
    button,
    compose,
    join_lines,
    shorten_names,
)
from models.criteria.queries import Editable
from models.criteria.rules.setting_origins import (
    BALLOT,
    FINAL_SCORE,
    GRADES,
    GROUNDS,
    HONOURS,
    NO_GRADES,
    RULE_KEYS,
    RuleOrigin,
    find_origin,
)
from models.criteria.rules.settings import Band
from models.shared.points import HUNDREDTH
from models.voting.rules.motion import convert_to_exact_share

TITLE = "title"
BASIS = "basis"
QUORUM = "quorum"
QUORUMS = ("1/2", "2/3", "3/4")
ROOM, BRIEF_ROOM = 600, 400
"""Characters that the lines of one rule share: on its screen, and in the preview."""
NAMES: Mapping[str, str] = {
    GRADES: N_("Grades"),
    HONOURS: N_("Honours to propose"),
    BALLOT: N_("Majority in votes"),
    GROUNDS: N_("Grounds for exclusion"),
    FINAL_SCORE: N_("Final score and cross-scoring"),
    TITLE: N_("Title of the table"),
}
_ORIGINS: Mapping[RuleOrigin, str] = {
    RuleOrigin.FILE: N_("from the file"),
    RuleOrigin.EARLIER: N_("from the earlier table, not from the file"),
    RuleOrigin.HEAD: N_("entered by the head"),
    RuleOrigin.DEFAULT: N_("the program's default"),
    RuleOrigin.UNKNOWN: N_("not read from the cluster's own file"),
}
_BASES = {
    "members_total": N_("of the units entitled to vote"),
    "issued": N_("of the units entitled to vote"),
    "present": N_("of the units present"),
    "collected": N_("of the ballots collected"),
    "valid": N_("of the valid ballots"),
}
_QUESTIONS = {
    GRADES: N_(
        "Enter all grades, one on each line, with the points from which it is given; 0 for the "
        "lowest. Example: Good = 70"
    ),
    HONOURS: N_(
        "Enter all honours, the highest first, one on each line, with the number of units. "
        "Example: Emulation flag = 1"
    ),
    TITLE: N_("Enter the title, as papers are to print it."),
}


def describe_rules(table: Editable, t: Translator) -> Markup:
    """Describe grades, honours and majority, and name other rules if they were added."""
    return join_lines(*(entry.to_text() for entry in list_rule_entries(table, t)))


def list_rule_entries(table: Editable, t: Translator) -> list[Entry]:
    """List grades, honours, majority and the head's method; name other rules that were added."""
    added = (RuleOrigin.EARLIER, RuleOrigin.UNKNOWN)
    others = [key for key in (GROUNDS, FINAL_SCORE) if find_origin(table.data, key) in added]
    chosen = [FINAL_SCORE] if find_origin(table.data, FINAL_SCORE) is RuleOrigin.HEAD else []
    listed = (GRADES, HONOURS, BALLOT, *chosen)
    return [
        *(_summarize_rule(table, key, t) for key in listed),
        *(Entry(_name_with_origin(table, key, t)) for key in others),
    ]


def _summarize_rule(table: Editable, key: str, t: Translator) -> Entry:
    if key == BALLOT and find_origin(table.data, key) is RuleOrigin.DEFAULT:
        return Entry(t(NAMES[key]), note=t("more than half of the units (default)"))
    return make_rule_entry(table, key, t, BRIEF_ROOM)


def make_rule_entry(table: Editable, key: str, t: Translator, room: int = ROOM) -> Entry:
    """Name a rule with its origin, and state it in at most `room` characters."""
    lines = [line.unescape() for line in _list_entries(table, key, t)]
    if not lines:
        return Entry(t(NAMES[key]), t("none"))
    return Entry(_name_with_origin(table, key, t), note="; ".join(shorten_names(lines, room)))


def warn_of_added_rules(table: Editable, t: Translator) -> Markup:
    """Name the rules that neither the file nor the head has stated, before they are adopted."""
    added = [
        t(NAMES[key]).lower()
        for key in RULE_KEYS
        if table.data.get(key)
        and table.data[key] != NO_GRADES
        and find_origin(table.data, key) not in (RuleOrigin.FILE, RuleOrigin.HEAD)
    ]
    if not added:
        return Markup()
    names = Markup("; ").join(added)
    return t("These are not from the file, and will apply as well: %(rules)s.", rules=names)


def _name_with_origin(table: Editable, key: str, t: Translator) -> Markup:
    origin = t(_ORIGINS[find_origin(table.data, key)])
    return Markup("{} ({})").format(t(NAMES[key]), origin)


def _list_entries(table: Editable, key: str, t: Translator) -> list[Markup]:
    rules = table.table
    if key == GRADES:
        bands = () if table.data[GRADES] == NO_GRADES else rules.grades
        return [describe_band(band, table.total, t) for band in bands]
    if key == HONOURS:
        return [
            Markup("{} × {}").format(honour.count, t.pick(honour.vi, honour.en))
            + (t(", from grade %(code)s", code=honour.needs_grade) if honour.needs_grade else "")
            for honour in rules.honours
        ]
    if key == BALLOT:
        basis = t(_BASES[rules.ballot.pass_basis])
        return [
            t(
                "In favour: %(share)s %(basis)s",
                share=_describe_share(convert_to_exact_share(rules.ballot.min_share), t),
                basis=basis,
            ),
            t("Taking part: at least %(share)s of the units", share=rules.ballot.quorum),
        ]
    if key == GROUNDS:
        return [Markup("{}").format(t.pick(ground.vi, ground.en)) for ground in rules.ineligibility]
    return [describe_final_score(rules.final_score, t)]


def _compute_least_points(band: Band, total: Decimal) -> Decimal:
    return (band.min_total * total / 100).quantize(HUNDREDTH, ROUND_UP)


def describe_band(band: Band, total: Decimal, t: Translator) -> Markup:
    """Say from how many points a grade is given, and what else it needs."""
    least = t.points(_compute_least_points(band, total))
    text = t("From %(points)s points: %(name)s", points=least, name=t.pick(band.vi, band.en))
    if band.min_total != _compute_least_points(band, total):
        text += f" (≥ {t.points(band.min_total)}%)"
    if band.min_each_section:
        text += t(", each part from %(share)s%%", share=t.points(band.min_each_section))
    if band.min_each_item:
        text += t(", each item from %(share)s%%", share=t.points(band.min_each_item))
    return text


def _describe_share(share: Fraction, t: Translator) -> str:
    if share == Fraction(1, 2):
        return "> 1/2"
    percent = Decimal(share.numerator * 100) / share.denominator
    return f"≥ {share}" if percent % HUNDREDTH else f"≥ {t.points(percent)}%"


def render_rules(table: Editable, t: Translator) -> Screen:
    """List all rules with their origins; each leads to its correction."""
    keys = [
        GRADES,
        HONOURS,
        BALLOT,
        *(key for key in (GROUNDS, FINAL_SCORE) if table.data.get(key)),
    ]
    entries = {key: make_rule_entry(table, key, t) for key in keys} | {
        TITLE: Entry(t(NAMES[TITLE]))
    }
    layout = replace(
        lay_out_version(table, t),
        entries=tuple(
            replace(entry, to=pack("rules.one", table.set_id, key), short=t(NAMES[key]))
            for key, entry in entries.items()
        ),
    )
    last = (*offer_undo(table, "rules.undo", t), replace(back_to_table(table, t), role="back"))
    return compose(layout, (last,), route=pack("rules.show", table.set_id))


def render_rule(table: Editable, key: str, t: Translator, *, by_page: bool) -> Screen:
    """Render one rule, to be typed anew or removed."""
    done = button(t("Done editing"), "rules.show", table.set_id, style="primary")
    back = back_button(t, "rules.show", table.set_id)
    rows: Rows = ((done if key == BALLOT else back,),)
    if table.data.get(key) and table.data[key] != NO_GRADES:
        has_default = key in (BALLOT, FINAL_SCORE)
        label = t("Remove it, use the default") if has_default else t("Remove this rule")
        rows = ((button(label, "rules.remove", *table.key, key, style="danger"),), *rows)
    route = pack("rules.one", table.set_id, key)
    asks = pack("rules.typed", *table.key, key)
    if key in _QUESTIONS:
        has_minimums = key == GRADES and any(
            band.min_each_section or band.min_each_item for band in table.table.grades
        )
        layout = Layout(
            t(NAMES[key]),
            body=t("Grades that are entered here go by the total alone.") if has_minimums else "",
            question=t(_QUESTIONS[key]),
        )
        present = _write_rule(table, key, t)
        return compose_rewrite_question(
            layout, rows, present, route=route, asks=asks, by_page=by_page
        )
    lines = shorten_names([line.unescape() for line in _list_entries(table, key, t)], ROOM)
    layout = Layout(_name_with_origin(table, key, t), entries=tuple(map(Entry, lines)))
    if key != BALLOT:
        footnote = t("Its details are changed in the Excel workbook.")
        return compose(replace(layout, footnote=footnote), rows, route=route)
    layout = replace(
        layout, question=t("Press what applies, or type another majority, such as 60%%.")
    )
    return compose(layout, (*_list_ballot_choices(table, t), *rows), route=route, asks=asks)


def _write_rule(table: Editable, key: str, t: Translator) -> str:
    if key == TITLE:
        return table.table.title_vi
    if key == HONOURS:
        return write_entries(
            ((honour.vi, Decimal(honour.count)) for honour in table.table.honours), t
        )
    bands = () if table.data[GRADES] == NO_GRADES else table.table.grades
    return write_entries(((band.vi, _compute_least_points(band, table.total)) for band in bands), t)


def _list_ballot_choices(table: Editable, t: Translator) -> Rows:
    ballot = table.table.ballot

    def offer(words: str, key: str, value: object, present: object) -> Button:
        return make_choice(words, "rules.set", *table.key, key, value, selected=value == present)

    share = convert_to_exact_share(ballot.min_share)
    shares = map(Fraction, ("1/2", "2/3", "7/10", "4/5"))
    return (
        tuple(offer(_describe_share(majority, t), BALLOT, majority, share) for majority in shares),
        *(
            (offer(t(_BASES[basis]), BASIS, basis, ballot.pass_basis),)
            for basis in ("members_total", "present")
        ),
        tuple(
            offer(t("Quorum %(share)s", share=quorum), QUORUM, quorum, ballot.quorum)
            for quorum in QUORUMS
        ),
    )
