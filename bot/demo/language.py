"""Gives the people of the free exploration the language of its page."""

from sqlmodel import Session, select

from bot.database import Database
from bot.playground.telegram.state import World
from models.people.outbox import invalidate_screens
from models.people.tables import Person
from models.shared.topic_names import make_person_topic


async def adopt_language(world: World, database: Database) -> None:
    """Set the page's language for everybody, as if each had chosen it, and redraw their screens.

    The clusters keep theirs, so their documents and groups stay Vietnamese.
    """

    def store(session: Session) -> None:
        for person in session.exec(select(Person)).all():
            if person.id and person.locale != world.language:
                person.locale = world.language
                invalidate_screens(session, make_person_topic(person.id))

    for user in world.people.values():
        user.language_code = world.language
    await database.run(store)
