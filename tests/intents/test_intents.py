"""Every intent leads to a screen that its reader may open, and that changes nothing."""

from dataclasses import replace
from datetime import timedelta
from functools import partial

from sqlalchemy import event

from handlers.intents.definitions import load_intents
from handlers.intents.facts import Facts
from handlers.intents.request import extract_meaningful_words
from handlers.routing_tables import on
from handlers.toolkit.grammar.examples import load_matcher
from handlers.toolkit.route import unpack
from models.shared.refusals import Refusal
from tests.intents.turns import with_turn
from tests.meetings.meetings import Gathering
from tests.scoring.way import PeriodDriver
from tests.voting.sessions import SessionDriver

TARGETS = [target for intent in load_intents().values() for target in intent.targets]


def open_all(turn, *, names):
    """Return the routes that were opened, and what went wrong."""
    facts, opened, faults = Facts(turn), set(), []
    if names:
        facts.named_unit, facts.named_item = facts.units[2].unit_id, 1

    @event.listens_for(turn.session.connection(), "before_cursor_execute")
    def note_write(_connection, _cursor, statement, *_):
        if statement.startswith(("INSERT", "UPDATE", "DELETE")):
            faults.append(statement)

    for intent in load_intents().values():
        for target in [target for target in intent.targets if not facts.find_lack(target)][:1]:
            name, args = unpack(facts.make_button(target).to)
            try:
                assert not on.ROUTES[name](replace(turn, args=args)).files, name
            except Refusal as refusal:
                faults.append((target.to, type(refusal).__name__))
            turn.session.flush()
            opened.add(target.to)
    return opened, faults


async def test_offered_screens_open_without_writing(stage):
    phones = [await stage.joins(unit) for unit in ("Thuế", "Thống kê", "Hải quan")]
    opened, faults = set(), []

    def look(moment):
        for phone in phones:
            opened_routes, wrong = with_turn(
                stage, phone, partial(open_all, names=moment not in ("scoring", "close"))
            )
            opened.update(opened_routes)
            faults.extend((moment, phones.index(phone), fault) for fault in wrong)

    look("before any period")
    way = PeriodDriver(stage)
    Gathering(stage)
    look("scoring")
    for step in (way.submit_all, way.close, way.appraise_all, way.open):
        step()
        look(step.__name__)
    stage.clock.advance(timedelta(days=4))
    way.agree()
    look("agreed")
    sitting = SessionDriver(stage)
    sitting.open(sitting.add())
    look("voting")

    assert not faults
    assert {target.to for target in TARGETS} - opened == {
        *("bells.show", "meeting.show:{held}", "rollcall.minutes:{held}"),
        "criteria.table:{cluster}:{year}",  # needs a named year; see test_follow_ups.py
        "ask.answer:stand_in",  # needs a meeting; see tests/voting/open_votes/test_stand_ins.py
        "ask.answer:replied",  # needs its wording; see test_open_fields.py
        "ranking.own:{table}",  # needs a unit that has left; see test_former_members.py
        # These need a dispute or a unit alone.
        # tests/scoring/appraising/test_typed_rulings.py opens them.
        *("ask.answer:objected", "appraisal.exchange:{named_explanation}"),
        *("objections.objection:{named_objection}", "appraisal.sheet:{appraised_sheet}"),
    }


def test_no_example_belongs_to_two_intents():
    wrong = [
        (phrase, name)
        for name, intent in load_intents().items()
        for phrase in intent.phrases
        if load_matcher().find_exact(extract_meaningful_words(phrase)) != name
    ]

    assert not wrong
