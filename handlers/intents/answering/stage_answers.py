"""Say how far the scoring period has come, where that is why something cannot be done."""

from markupsafe import Markup

from handlers.intents.answering.cluster_answers import Answer, join_first_names
from handlers.intents.facts import Facts
from handlers.toolkit.formatting import bold, period_name
from handlers.toolkit.screen import button, join_lines
from models.scoring.rules.stages import Stage
from models.voting.queries.deciding.score_table_votes import awaits_new_vote


def describe_stage(facts: Facts) -> Markup:
    """Say in a sentence what the latest period is at."""
    t = facts.turn.t
    period = facts.latest
    if period is None:
        return t("Self-scoring is not open at the moment.")
    if period.stage is Stage.SCORING:
        return join_lines(
            t("The units are still scoring themselves."),
            facts.sent and t("The unit has submitted its sheet."),
            facts.unsent and t("Your unit has not submitted yet."),
        )
    if period.stage is Stage.APPRAISAL:
        return t("Self-scoring is closed, and the sheets are being appraised.")
    if period.stage is Stage.REVIEW:
        return t("The score table is open for the units' objections.")
    if awaits_new_vote(facts.session, period):
        return t("The score table is locked, and awaits a new vote.")
    return t("The score table has been agreed.")


def describe_way_to_change_points(facts: Facts) -> Markup | None:
    """Say how this person has points changed in a table that is open; None at other stages."""
    t = facts.turn.t
    if not facts.opened:
        return None
    if facts.look_up("run"):
        return t("To change points, open the score table and choose the unit.")
    if facts.look_up("review"):
        return t("If you disagree with any points, send an objection.")
    return t("Only the head of the cluster can have points corrected now.")


def list_stage_intents(facts: Facts) -> tuple[str, ...]:
    """List what this person can ask for at the stage that the latest period is at."""
    is_head = facts.look_up("run")
    if facts.latest is None:
        return ("open_period",)
    if facts.latest.stage is Stage.SCORING:
        return ("board", "next_stage") if is_head else ("score",)
    if facts.latest.stage is Stage.APPRAISAL:
        return ("appraise", "next_stage") if is_head else ("appraise", "explain")
    if facts.latest.stage is Stage.REVIEW:
        return ("ranking", "next_stage") if is_head else ("object", "ranking")
    return ("ranking", "reopen")


def describe_opening(facts: Facts) -> Markup:
    """Say that the period is open and when it is due, or else how far it has come."""
    t = facts.turn.t
    period = facts.latest
    if period is None:
        is_waiting = not facts.look_up("open_scoring")
        return join_lines(
            describe_stage(facts), is_waiting and t("You will get a message when it opens.")
        )

    name = period_name(period.code, period.year, t)
    if period.stage is not Stage.SCORING:
        return join_lines(bold(name), describe_stage(facts))
    due_at = facts.status.due_at if facts.status else period.due_at
    return join_lines(
        t("Self-scoring for %(period)s is already open.", period=name),
        t("Due: %(when)s", when=t.moment(due_at)),
    )


def name_missing_units(facts: Facts) -> Markup:
    """Name the units that have not handed in, or say that all have."""
    t = facts.turn.t
    late = [row.short_name for row in facts.rows if row.unit_id in facts.owing]
    if not late:
        return t("All units have submitted.")
    return t(
        "<b>%(count)s of %(all)s</b> units have not submitted: %(names)s.",
        count=len(late),
        all=len(facts.rows),
        names=join_first_names(late, t),
    )


def tell_when_appraisal_begins(facts: Facts) -> Answer:
    """Say what the appraisal waits for; the head is also told who has yet to hand in."""
    t = facts.turn.t
    if not (facts.board and facts.look_up("run") and facts.look_up("scoring")):
        sentence = join_lines(
            describe_stage(facts),
            facts.look_up("scoring") and t("The appraisal begins once self-scoring is closed."),
            facts.running and not facts.told and t("You will get a message with its result."),
        )
        return sentence, button(t("Calendar"), "calendar.show", facts.cluster)
    sentence = join_lines(
        t("The appraisal begins once you have closed self-scoring."), name_missing_units(facts)
    )
    return sentence, button(t("Close self-scoring"), "agreeing.close", facts.period)


def tell_when_sheet_can_change(facts: Facts) -> Answer:
    """Tell a unit that has not handed in how long it could still change its sheet afterwards."""
    t = facts.turn.t
    if not (facts.unsent and facts.look_up("scoring")):
        return describe_stage(facts), button(t("🏠 Home"), "home.show")
    sentence = join_lines(
        t(
            "A submitted sheet can be withdrawn and changed until the deadline, unless "
            "self-scoring has been closed."
        ),
        t("Your unit has not submitted yet."),
    )
    return sentence, button(t("Open the sheet"), "sheet.show", facts.sheet)
