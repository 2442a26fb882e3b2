"""Give an appraiser's dictated points to their sheet: “Hải quan mục I.4 cho 5 vì …”."""

import re
from dataclasses import replace

from handlers.intents.conversation_keys import COMMAND
from handlers.intents.current_screen import TypingPlace
from handlers.intents.definitions import UNIT
from handlers.intents.facts import Facts
from handlers.intents.fields.item_answers import is_supposed
from handlers.intents.fields.unconfirmed_text import submit_text
from handlers.intents.parsing import grammar
from handlers.intents.parsing.sentence import Sentence
from handlers.intents.parsing.slots import mark_slots
from handlers.intents.request import LONGEST
from handlers.route import pack
from handlers.screen import Screen
from handlers.turn import Turn
from models.scoring.rules.appraiser_replies import BECAUSE, names_points, parse_appraisal_command
from models.scoring.rules.clauses import read_clauses


def propose_named_cuts(turn: Turn, place: TypingPlace) -> Screen | None:
    """Propose points for items of the named unit, or of the sheet on screen; else return None."""
    facts, shown = Facts(turn), place.exchange.appraised_sheet
    is_in_field = place.asks.startswith(("appraisal.typed", "appraisal.because"))
    is_busy = place.asks or place.holds_input or place.is_ballot or COMMAND in turn.kept
    if (
        (is_busy and not is_in_field)
        or "=" in turn.text
        or not (facts.look_up("appraisal") and facts.criteria)
    ):
        return None
    statement = mark_slots(facts, BECAUSE.split(turn.text)[0][:LONGEST])
    is_asked = grammar.is_question(Sentence.read(turn.text[:LONGEST]))
    if is_asked or is_supposed(statement) or statement.find("giải trình"):
        return None
    text, sheet_id, units = turn.text, shown, statement.list_values(UNIT)
    if len(units) == 1 and (named := facts.waiting.find_sheet(units[0])):
        name = re.escape(statement.list_typed(UNIT)[0])
        text, sheet_id = (
            re.sub(rf"(?:c[ủu]a )?(?:[Bb][êe]n )?{name}:?", "", text, count=1),
            named.sheet_id,
        )
    elif units:
        sheet_id = 0
    clauses = read_clauses(text, facts.criteria) if sheet_id else []
    # What begins with a unit's name must never reach the field of another unit.
    is_addressed = is_in_field and statement.find(f"^(?:\\S+ )?{UNIT}")
    is_order = is_in_field and units and sheet_id and parse_appraisal_command(text)
    if not (is_order or any(x.items and (is_addressed or names_points(x.words)) for x in clauses)):
        return None
    if is_in_field and sheet_id == shown:
        return submit_text(replace(turn, text=text), place.route, place.asks)
    if turn.kept_text("typed"):
        return place.redraw().with_notice(turn.t("Save these points first, or go back."))
    route, asks = pack("appraisal.sheet", sheet_id), pack("appraisal.typed", sheet_id)
    return submit_text(replace(turn, text=text, kept={}), route, asks)
