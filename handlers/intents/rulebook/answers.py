"""Answer a question about the rules by quoting the cluster's table, regulation or agreement."""

from markupsafe import Markup

from handlers.criteria.scoring_words import explain_scoring
from handlers.criteria.table_rules_view import describe_band
from handlers.intents.commands.command import name_units
from handlers.intents.facts import Facts
from handlers.intents.reply_view import render_reply
from handlers.intents.rulebook.questions import NO_ARTICLE, RuleTopic, load_articles
from handlers.intents.rulebook.subjects import list_headings
from handlers.scoring.appraising import appraisal_view
from handlers.scoring.appraising.explanations_view import format_exchange
from handlers.scoring.score_table.ranking import read_table
from handlers.scoring.score_table.ranking_view import join_reasons
from handlers.scoring.wording.item_points import format_item_points
from handlers.scoring.wording.item_view import format_answer, format_calculation
from handlers.toolkit import on
from handlers.toolkit.formatting import bold, name_with_number, period_name, period_of, quote, small
from handlers.toolkit.route import pack
from handlers.toolkit.screen import Button, Screen, button, join_lines, to_plain_text
from handlers.toolkit.turn import Turn
from models.criteria.rules.items import compute_item_points, parse_answer
from models.criteria.rules.partial_answers import lacks_target
from models.criteria.rules.settings import Layer
from models.criteria.rules.table import CriteriaTable, Group, Item
from models.criteria.rules.terms import UNCAPPED
from models.people.tables import Cluster, PointsVisible
from models.scoring.access import load_period
from models.scoring.queries.appraisal import AppraisalDetails, load_appraisal, load_own_appraisal
from models.scoring.queries.sheets.sheet import ItemState, load_own_sheet_details
from models.scoring.rules.evidence import list_asked_types
from models.scoring.tables import ExchangeKind
from models.shared.points import parse_decimal
from models.shared.refusals import Refusal, UnknownButton
from models.voting.queries.running.ballot import load_session_ballots

Answer = tuple[Markup, Button]
LINES_AT_MOST = 8
NAME_LIMIT = 160
QUOTE_LIMIT = 1200


def _link_table(facts: Facts) -> Button:
    return button(facts.turn.t("See the criteria table"), "criteria.table", facts.cluster)


def _link_item(facts: Facts, number: int) -> Button:
    label = facts.turn.t("Open this item")
    if facts.appraised_sheet:
        return button(label, "appraisal.item", facts.appraised_sheet, number)
    return button(label, "sheet.item", facts.sheet, number) if facts.sheet else _link_table(facts)


def _load_named_appraisal(facts: Facts) -> AppraisalDetails | None:
    """Return the named unit's appraisal, if the asker appraises it."""
    turn = facts.turn
    sheet_id = facts.appraised_sheet
    return load_appraisal(turn.session, turn.me, sheet_id, turn.now) if sheet_id else None


def _name(facts: Facts, node: Item | Group) -> Markup:
    t = facts.turn.t
    name = bold(
        name_with_number(node, to_plain_text(t.pick(node.name_vi, node.name_en), NAME_LIMIT))
    )
    if node.highest >= UNCAPPED:
        return name
    return t("%(name)s: at most %(points)s points.", name=name, points=t.points(node.highest))


def _load_state(facts: Facts, item: Item, number: int) -> ItemState:
    """Return the item on the appraised sheet or else the own; without one, as unanswered."""
    turn = facts.turn
    if (appraisal := _load_named_appraisal(facts)) and item.code in appraisal.items:
        return appraisal.items[item.code].state
    has_own = facts.sheet and appraisal is None
    states = (
        load_own_sheet_details(turn.session, turn.me, facts.sheet or 0, turn.now).items
        if has_own
        else {}
    )
    blank = ItemState.make_unanswered(item, number=number)
    return states.get(item.code, blank)


def _explain_item(facts: Facts, table: CriteriaTable, item: Item, number: int) -> Markup:
    t = facts.turn.t
    levels = (
        Markup("• {}: <b>{}</b>").format(
            to_plain_text(t.pick(tier.vi, tier.en), NAME_LIMIT), t.points(tier.points)
        )
        for tier in item.tiers[:LINES_AT_MOST]
    )
    state = _load_state(facts, item, number)
    return join_lines(
        _name(facts, item),
        explain_scoring(state, t),
        *levels,
        _list_evidence(facts, table, item),
        _describe_answer(facts, state),
    )


def _describe_answer(facts: Facts, state: ItemState) -> Markup | None:
    """Say what the unit has entered for an item, and how its points follow from that."""
    t = facts.turn.t
    item = state.item
    if state.answer is None:
        return t("Not scored yet") if facts.unsent and not facts.appraised_sheet else None
    answer = format_answer(item, state.answer, t)
    working = compute_item_points(item, state.answer, assigned_target=state.target)
    is_counted = state.complete and not state.unproven
    saved = (
        t("Self-assessed: <b>%(answer)s</b>", answer=answer)
        if facts.appraised_sheet
        else t("Saved: <b>%(answer)s</b>", answer=answer)
    )
    return join_lines(
        facts.appraised_sheet and bold(name_units(facts, (facts.named_unit,))),
        saved,
        is_counted and format_calculation(item, working, t, state.answer),
    )


def _list_evidence(facts: Facts, table: CriteriaTable, item: Item) -> Markup:
    t = facts.turn.t
    kinds = [
        to_plain_text(t.pick(kind.vi, kind.en), NAME_LIMIT)
        for kind in list_asked_types(table, item)
    ]
    if not kinds:
        return t("The table asks for no evidence here.")
    return join_lines(
        t("Evidence required: %(kinds)s", kinds="; ".join(kinds[:LINES_AT_MOST])),
        item.evidence_required and t("Without evidence the item brings no points."),
    )


def _explain_heading(facts: Facts, heading: Group) -> Markup:
    shown = (_name(facts, child) for child in heading.children[:LINES_AT_MOST])
    more = len(heading.children) - LINES_AT_MOST
    return join_lines(
        _name(facts, heading),
        *(Markup("• ") + line.striptags() for line in shown),
        more > 0 and facts.turn.t("… and %(more)s more", more=more),
    )


def _explain_evidence(facts: Facts, table: CriteriaTable, item: Item | None) -> Markup:
    t = facts.turn.t
    kinds = (
        list_asked_types(table, item)
        if item
        else [kind for kind in table.evidence_types.values() if not kind.auto]
    )
    formats = {"image": t("photo"), "url": t("link")}
    lines = [
        Markup("• {} ({})").format(
            to_plain_text(t.pick(kind.vi, kind.en), NAME_LIMIT),
            ", ".join(str(formats.get(name, name)) for name in kind.formats) or t("any file"),
        )
        for kind in kinds[:LINES_AT_MOST]
    ]
    heading = (
        t("The table asks for this evidence:")
        if lines
        else t("The table asks for no evidence here.")
    )
    return join_lines(
        item and _name(facts, item),
        heading,
        *lines,
        item and item.evidence_required and t("Without evidence the item brings no points."),
    )


def _suppose(facts: Facts, table: CriteriaTable, item: Item, number: int, figures: str) -> Markup:
    """Work out what a result would give; nothing is stored."""
    t = facts.turn.t
    target = _load_state(facts, item, number).target
    try:
        answer = parse_answer(item, figures.replace("~", "/"), target)
    except Refusal as refusal:
        why = (
            t("That depends on the unit's target.")
            if lacks_target(item, target)
            else refusal.describe(t)
        )
        return join_lines(why, _explain_item(facts, table, item, number))
    working = compute_item_points(item, answer, assigned_target=target)
    result = Markup("{} {}").format(
        format_answer(item, answer, t), format_calculation(item, working, t, answer)
    )
    return join_lines(_name(facts, item), result, t("This is only a trial: nothing is saved."))


def _explain_grades(facts: Facts, table: CriteriaTable, figures: str) -> Markup:
    t = facts.turn.t
    most = table.scale.base_max
    if not table.has_grades:
        return t("The table gives points and ranks, but no grades.")
    verdict = None
    if figures:
        total = parse_decimal(figures.replace(".", ","))
        band = next(
            (band for band in table.grades if total * 100 >= band.min_total * most),
            table.grades[-1],
        )
        verdict = t(
            "%(points)s of %(most)s points: <b>%(grade)s</b>, if the other conditions are met.",
            points=t.points(total),
            most=t.points(most),
            grade=t.pick(band.vi, band.en),
        )
    return join_lines(
        verdict, *(Markup("• ") + describe_band(band, most, t) for band in table.grades)
    )


def _explain_honours(facts: Facts, table: CriteriaTable) -> Markup:
    t = facts.turn.t
    grades = {band.code: t.pick(band.vi, band.en) for band in table.grades}
    honours = [
        Markup("• {} × {}").format(honour.count, t.pick(honour.vi, honour.en))
        + (
            t(", from the grade “%(grade)s”", grade=grades[honour.needs_grade])
            if honour.needs_grade in grades
            else ""
        )
        + (t(", confirmed by a vote") if honour.needs_ballot else "")
        for honour in table.honours[:LINES_AT_MOST]
    ]
    steps = {
        "deductions": t("the deductions"),
        "bonus": t("the bonus points"),
        "layer_mean": t("the mean of the scores given"),
        "secret_ballot": t("a secret ballot"),
    }
    ties = [
        steps.get(step.by) or t("part %(code)s", code=table.get_label(step.section or ""))
        for step in table.tie_breakers
    ]
    grounds = "; ".join(t.pick(ground.vi, ground.en) for ground in table.ineligibility)
    tie_rule = (
        t("Equal points are decided by: %(steps)s.", steps=Markup(" → ").join(ties))
        if ties
        else t("The table has no rule for units with equal points.")
    )
    return join_lines(
        t("Honours go by rank:") if honours else t("The table names no honours."),
        *honours,
        tie_rule,
        grounds
        and t(
            "Grounds for exclusion: %(grounds)s", grounds=to_plain_text(grounds, QUOTE_LIMIT // 2)
        ),
    )


def _explain_changes(facts: Facts, item: Item | None) -> Answer:
    """Quote why the appraised or the own unit's points differ from its self-score."""
    turn = facts.turn
    t = facts.turn.t
    if appraisal := _load_named_appraisal(facts):
        name = appraisal.sheet.status.unit_name
        link = button(name, "appraisal.sheet", facts.appraised_sheet)
        return join_lines(small(name), *_list_cuts(facts, appraisal, item)), link
    if facts.sent and facts.table != facts.period and not facts.look_up("scoring"):
        link = button(t("Appraisal and explanations"), "explaining.show", facts.sheet)
        general = t("The appraisal gives its reason for each item that it changes.")
        if not (facts.sheet and facts.told):
            return general, link
        own = load_own_appraisal(turn.session, turn.me, facts.sheet, turn.now)
        return join_lines(*_list_cuts(facts, own, item)), link
    table = (
        read_table(turn, load_period(turn.session, turn.me, facts.table)) if facts.table else None
    )
    row = next((row for row in table.rows if row.unit_id == facts.unit), None) if table else None
    if row is None and facts.unsent and facts.sheet:
        link = button(t("Open the sheet"), "sheet.show", facts.sheet)
        return _list_lost_points(facts, facts.sheet), link
    if table is None or row is None:
        return t("No points of the unit have been appraised yet."), _link_table(facts)
    criteria = table.get_table(row)
    lines = [
        Markup("<b>{}</b>: {} → {}. {}").format(
            code,
            format_item_points(criteria.get_item(code), scored.layers.get(Layer.SELF), t),
            format_item_points(criteria.get_item(code), scored.final, t),
            to_plain_text(join_reasons(scored, t), 2 * NAME_LIMIT),
        )
        for code, scored in row.items.items()
        if scored.differs and (item is None or item.code == code)
    ]
    sentence = join_lines(
        small(
            Markup("{} · {}").format(name_units(facts, (row.unit_id,)), period_of(table.period, t))
        ),
        *(lines[:LINES_AT_MOST] or [_say_unchanged(facts, item)]),
        len(lines) > LINES_AT_MOST and t("… and %(more)s more", more=len(lines) - LINES_AT_MOST),
        bool(row.late_points)
        and t("Deducted for lateness: %(points)s points.", points=t.points(abs(row.late_points))),
    )
    return sentence, button(t("See the unit's points"), "ranking.unit", row.sheet_id, 0)


def _list_lost_points(facts: Facts, sheet_id: int) -> Markup:
    """List the saved items of the own sheet that fall short of their maximum."""
    turn = facts.turn
    t = facts.turn.t
    sheet = load_own_sheet_details(turn.session, turn.me, sheet_id, turn.now)
    bonus = sheet.loaded.table.bonus
    deductions = sheet.loaded.table.deductions
    lines = [
        Markup("{}: <b>{}</b>").format(
            to_plain_text(
                name_with_number(state.item, t.pick(state.item.name_vi, state.item.name_en))
            ),
            format_item_points(state.item, state.points, t),
        )
        for code, state in sheet.items.items()
        if state.points is not None and not (bonus and state.item in bonus.items)
        if state.points != (0 if deductions and state.item in deductions.items else state.item.max)
    ]
    return join_lines(
        t("Saved items that lose points:") if lines else t("No saved item loses points."),
        *lines[:LINES_AT_MOST],
        len(lines) > LINES_AT_MOST and t("… and %(more)s more", more=len(lines) - LINES_AT_MOST),
    )


def _say_unchanged(facts: Facts, item: Item | None) -> Markup:
    t = facts.turn.t
    if item:
        return t("%(code)s is as the unit scored it.", code=item.label)
    return t("All items are as the unit scored them.")


def _list_cuts(facts: Facts, appraisal: AppraisalDetails, item: Item | None) -> list[Markup]:
    """Quote an appraisal's changes, or that of one item with the answer to its explanation."""
    t = facts.turn.t
    lines = [
        Markup("<b>{}</b>: {}. {}").format(
            to_plain_text(name_with_number(cut.state.item, cut.state.item.name_vi)),
            appraisal_view.format_points(cut, t),
            to_plain_text(cut.judgement.reason, 2 * NAME_LIMIT),
        )
        for cut in appraisal.differing
        if cut.judgement and item in (None, cut.state.item)
    ] or [_say_unchanged(facts, item)]
    if item and (appraised := appraisal.items.get(item.code)):
        explained = appraised.list_exchanges(ExchangeKind.EXPLANATION)[-1:]
        lines += [format_exchange(x, t, 2 * NAME_LIMIT, appraised) for x in explained]
    more = len(lines) - LINES_AT_MOST
    return [*lines[:LINES_AT_MOST], t("… and %(more)s more", more=more)] if more > 0 else lines


def _explain_voting(facts: Facts, topic: RuleTopic) -> Answer:
    t = facts.turn.t
    link = button(t("Scoring, ballots"), "agenda.list", facts.cluster)
    if topic is RuleTopic.SECRECY:
        return t(
            "In a secret ballot the head, the secretary and the other units see only that a unit "
            "has voted, not its choice. Whoever runs the server during the vote could find it "
            "out, so use paper for a delicate matter. In a named vote everybody sees each choice."
        ), link
    voters = t("Each unit has one vote. Its leader casts it, or a registered proxy.")
    if topic is RuleTopic.REVOTE:
        if facts.voting:
            link = button(t("Open the ballot"), "ballot.list", facts.voting)
        if facts.voting and not _is_voter(facts):
            return join_lines(t("You have no ballot in this vote."), voters), link
        return t("Until the votes are counted you may vote again; the last ballot counts."), link
    ballot = facts.criteria.table.ballot if facts.criteria else None
    sentence = join_lines(
        voters,
        ballot and t("Taking part: at least %(share)s of the units", share=ballot.quorum),
        ballot and not ballot.own_unit_vote_allowed and t("A unit may not vote for itself."),
        t("Each ballot states the majority that it needs."),
    )
    return sentence, link


def _is_voter(facts: Facts) -> bool:
    """Say whether the reader votes in one of the sessions that have an open vote."""
    for session_id in {vote.session_id for vote in facts.votes}:
        _, states = load_session_ballots(facts.session, facts.turn.me, session_id, facts.turn.now)
        if any(state.mine for state in states):
            return True
    return False


def _explain_sheet(facts: Facts, topic: RuleTopic) -> Answer:
    t = facts.turn.t
    link = (
        button(t("Open the sheet"), "sheet.show", facts.sheet)
        if facts.sheet
        else _link_table(facts)
    )
    if topic is RuleTopic.SAVING:
        return t(
            "Each answer is saved at once. You can stop at any time and go on later, on any device."
        ), link
    is_public = facts.session.get_one(Cluster, facts.cluster).points_visible is PointsVisible.ALWAYS
    visibility = (
        t("In this cluster the other units, too, see the self-scores at any time.")
        if is_public
        else t("The other units see the points only once the score table is opened.")
    )
    return join_lines(
        t(
            "Your unit, the units that run the cluster and its observers can see the sheet and "
            "its evidence at any time. Anyone asked to score it can see it once it is submitted."
        ),
        visibility,
    ), link


def _quote_article(facts: Facts, topic: RuleTopic, index: int) -> Answer:
    t = facts.turn.t
    (year, articles) = load_articles(facts, topic)
    if index not in range(NO_ARTICLE, len(articles)):
        raise UnknownButton
    source = t("The regulation of %(year)s, as last put to the units, says:", year=year)
    link = button(t("Read the whole text"), "consult.list", facts.cluster)
    if topic is RuleTopic.AGREEMENT:
        source = t("The agreement of %(year)s says:", year=year)
        link = button(t("Read the whole text"), "agreement.year", facts.cluster)
    if not articles:
        return t("The cluster has not put that text here."), _link_table(facts)
    if index == NO_ARTICLE:
        return t("I did not find an article about that."), link
    return join_lines(source, quote(to_plain_text(articles[index], QUOTE_LIMIT))), link


def _quote_table(facts: Facts, topic: RuleTopic, subject: int, figures: str) -> Answer:
    if facts.criteria is None or facts.latest is None:
        raise UnknownButton
    table = facts.criteria.table
    item = facts.get_item(subject)
    headings = list_headings(facts)
    if topic is RuleTopic.GRADES:
        sentence = _explain_grades(facts, table, figures)
    elif topic is RuleTopic.HONOURS:
        sentence = _explain_honours(facts, table)
    elif topic is RuleTopic.EVIDENCE:
        sentence = _explain_evidence(facts, table, item)
    elif item and topic is RuleTopic.SUPPOSED:
        sentence = _suppose(facts, table, item, subject, figures)
    elif item:
        sentence = _explain_item(facts, table, item, subject)
    elif not subject:
        sentence = facts.turn.t(
            "I cannot tell which item that is. Type its whole code, or words of its name."
        )
    elif -subject - 1 in range(len(headings)):
        sentence = _explain_heading(facts, headings[-subject - 1])
    else:
        raise UnknownButton
    t = facts.turn.t
    source = t(
        "Criteria table, %(period)s", period=period_name(facts.latest.code, facts.latest.year, t)
    )
    link = _link_item(facts, subject) if item else _link_table(facts)
    if item and topic is RuleTopic.SUPPOSED and figures and facts.unsent and not facts.named_unit:
        label = t("Enter it for %(code)s", code=item.label)
        link = button(label, "sheet.propose", facts.sheet, subject, figures.replace("~", "/"))
    return join_lines(small(source), sentence), link


@on.show("ask.rule")
def answer_rule_question(
    turn: Turn,
    topic: RuleTopic,
    subject: int = 0,
    figures: str = "",
    period_key: str = "",
    unit_id: int = 0,
) -> Screen:
    """Answer a question about the rules; `figures` is a supposed result or total, with ~ for /."""
    facts = Facts(turn)
    if not facts.cluster:
        raise UnknownButton
    facts.focus((unit_id,) if unit_id else (), period_key)
    if topic in (RuleTopic.SECRECY, RuleTopic.VOTERS, RuleTopic.REVOTE):
        sentence, link = _explain_voting(facts, topic)
    elif topic in (RuleTopic.SAVING, RuleTopic.VISIBILITY):
        sentence, link = _explain_sheet(facts, topic)
    elif topic in (RuleTopic.REGULATION, RuleTopic.AGREEMENT):
        sentence, link = _quote_article(facts, topic, subject)
    elif topic is RuleTopic.CHANGED:
        sentence, link = _explain_changes(facts, facts.get_item(subject))
    else:
        sentence, link = _quote_table(facts, topic, subject, figures)
    route = pack("ask.rule", topic, subject, figures, period_key, unit_id or "").rstrip(":")
    return render_reply(sentence, [link], turn.t, route=route)
