"""Answer questions about the appraisal and about the own unit's objections."""

from handlers.intents.answering.cluster_answers import MAX_NAMED, Answer, join_first_names
from handlers.intents.answering.stage_answers import describe_stage
from handlers.intents.facts import Facts
from handlers.toolkit.formatting import office_name
from handlers.toolkit.screen import button, join_lines, to_plain_text
from models.people.queries.questions_to_head import list_inquiries
from models.people.tables import Office
from models.scoring.queries.appraisal import load_appraisal, load_own_appraisal
from models.scoring.queries.appraised_total import sum_appraised_for_unit
from models.scoring.tables import ExchangeKind


def tell_left_to_appraise(facts: Facts) -> Answer:
    """Say how many items of the named unit wait for the reader, or else how many sheets."""
    turn = facts.turn
    t = facts.turn.t
    waiting = facts.waiting
    if sheet := waiting.find_sheet(facts.named_unit):
        done, total = load_appraisal(turn.session, turn.me, sheet.sheet_id, turn.now).progress
        sentence = t(
            "%(unit)s: <b>%(left)s</b> of %(all)s items are not appraised yet.",
            unit=sheet.short_name,
            left=total - done,
            all=total,
        )
        return sentence, button(sheet.short_name, "appraisal.sheet", sheet.sheet_id)
    if not waiting.sheets:
        return t("No sheet waits for your appraisal."), button(t("🏠 Home"), "home.show")
    names = [row.short_name for row in waiting.sheets if row.left]
    sentence = (
        t("Still to be appraised: %(names)s.", names=join_first_names(names, t))
        if names
        else t("No sheet waits for your appraisal.")
    )
    return sentence, button(t("Appraising"), "appraisal.show", facts.period)


def tell_appraised_points(facts: Facts, sheet_id: int) -> Answer:
    """Say the own unit's total after the appraisal that it has been sent."""
    turn = facts.turn
    t = facts.turn.t
    appraisal = load_own_appraisal(turn.session, turn.me, sheet_id, turn.now)
    sentence = join_lines(
        t(
            "After the appraisal: <b>%(points)s</b> points (self-scored: %(declared)s).",
            points=t.points(sum_appraised_for_unit(turn.session, appraisal)),
            declared=t.points(appraisal.sheet.points),
        ),
        any(item.computed for item in appraisal.items.values())
        and t("Items that compare all units are not counted yet."),
        t("Ranks are known once the score table is open."),
    )
    return sentence, button(t("Appraisal and explanations"), "explaining.show", sheet_id)


def tell_explanation_deadline(facts: Facts, sheet_id: int) -> Answer:
    """Say until when the own unit may explain the appraisal that it has been sent."""
    turn = facts.turn
    t = facts.turn.t
    until = load_own_appraisal(turn.session, turn.me, sheet_id, turn.now).explain_until or turn.now
    sentence = (
        t("Explanations are accepted until <b>%(when)s</b>.", when=t.moment(until))
        if until > turn.now
        else t("Explanations closed at %(when)s.", when=t.moment(until))
    )
    return sentence, button(t("Appraisal and explanations"), "explaining.show", sheet_id)


def tell_own_objections(facts: Facts) -> Answer:
    """Name the unit's waiting objections, and say that only their answer ends them."""
    t = facts.turn.t
    codes = [objection.label for objection in facts.waiting.list_objections_by(facts.unit)]
    head = office_name(Office.HEAD, facts.turn.seat.cluster_kind, t)
    sentence = join_lines(
        codes and t("The objection to %(codes)s waits for its answer.", codes=", ".join(codes)),
        t(
            "An objection cannot be withdrawn. If it is settled, tell the %(head)s, who will keep "
            "the points.",
            head=head,
        ),
    )
    return sentence, button(t("Ask the %(head)s", head=head), "ask.head", facts.cluster)


def tell_replies(facts: Facts) -> Answer:
    """Say what has become of the unit's explanations, objections, questions and requests."""
    turn = facts.turn
    t = facts.turn.t
    link = button(t("Questions and replies"), "ask.list", facts.cluster)
    inquiries = list_inquiries(turn.session, turn.me, facts.cluster, turn.today)
    replies = [(f"“{to_plain_text(x.text)}”", x.reply) for x in inquiries[:1]]
    if facts.sheet and facts.told:
        for item in load_own_appraisal(turn.session, turn.me, facts.sheet, turn.now).items.values():
            for exchange in item.list_exchanges(ExchangeKind.EXPLANATION)[-1:]:
                replies.append((t("The explanation of %(code)s", code=item.label), exchange.answer))
                link = button(t("Appraisal and explanations"), "explaining.show", facts.sheet)
    lines = [
        t("%(matter)s has been answered: %(reply)s", matter=matter, reply=to_plain_text(reply, 200))
        if reply
        else t("%(matter)s has no answer yet.", matter=matter)
        for matter, reply in replies[:MAX_NAMED]
    ]
    codes = [objection.label for objection in facts.waiting.list_objections_by(facts.unit)]
    sentence = join_lines(
        *lines,
        codes and t("The objection to %(codes)s waits for its answer.", codes=", ".join(codes)),
        not facts.may_ask_time and t("The unit's request for more time is waiting for an answer."),
    )
    return sentence or describe_stage(facts), link
