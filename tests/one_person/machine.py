"""A cluster in which one person does anything that their screens offer, in any number of browsers.

Everybody else is real, reads their messages and never consents to anything. Subclasses of
`OnePerson` add the rules and invariants of one subject.
"""

import asyncio
from datetime import timedelta

import httpx
from hypothesis import note
from hypothesis import strategies as st
from hypothesis.stateful import RuleBasedStateMachine

from bot.admin.admin_request import AdminVisits, Services
from bot.admin.routes import list_admin_routes
from bot.config import Config
from bot.page.site import Site
from handlers.routing_tables import on
from handlers.toolkit.route import get_route_name
from models.admin.actions.clusters import NewCluster, create_cluster
from models.admin.rules.unit_list import ListedUnit
from models.admin.tables import AdminRole
from models.people import access
from models.people.rules.beginning import FirstStep
from models.people.tables import Cluster
from models.shared.dates import get_local_date
from models.shared.messaging_tables import Card
from models.shared.years import YearKind
from models.voting.actions.show_of_hands import TELL_AFTER
from tests.admin.clerk import CODE, NAME, Clerk
from tests.stage import Stage

UNITS = ("Nội vụ", "Tư pháp", "Tài chính", "Y tế", "Du lịch")
HEAD, DEPUTY, SECRETARY, MEMBER, SPARE = UNITS
ROLES = ("head", "secretary", "desk", "admin")
ORIGIN = "http://127.0.0.1"
LONGEST_WALK = 6
MENUS = ("menu.", "repairs.list")


class OnePerson(RuleBasedStateMachine):
    """`real`: unit -> the phone of its real leader. `browsers`: the accounts of the one person.

    `reached` names what the invariants had occasion to judge.
    """

    def __init__(self, role, template, folder):
        super().__init__()
        self.role, self.real, self.browsers, self.clerk = role, {}, [], None
        self.reached = set()
        self._runner, self._entrances = asyncio.Runner(), {}
        self.stage = stage = Stage(template.copy(folder))
        stage.wires = []
        self.run(stage.begin())
        offices = {HEAD: "head", DEPUTY: "deputy", SECRETARY: "secretary"}
        units = [ListedUnit(f"Sở {x}", x, f"Lãnh đạo {x}", offices.get(x, "")) for x in UNITS]
        new = NewCluster(
            NAME,
            "Hội đồng",
            stage.clock().year,
            units,
            locale="vi",
            year_kind=YearKind.CALENDAR,
            first_step=FirstStep.START,
        )
        stage.do(lambda session: create_cluster(session, new, stage.clock()))
        self.cluster_id = stage.rows(Cluster, code=CODE)[0].id
        self._site = self._build_site(folder)
        if role in ("desk", "admin"):
            self.clerk = Clerk(stage, ORIGIN)
            self.clerk.wire = self.open_client()
            self.run(self.clerk.sign_in(AdminRole(role)))

    def _build_site(self, folder):
        async def never_wait(_seconds):
            pass

        stage = self.stage
        database, clock, config = (
            stage.database,
            stage.clock,
            Config(_env_file=None).resolve_paths(folder),
        )
        services = Services(
            config,
            database,
            stage.store,
            clock,
            AdminVisits(database, clock),
            bot_name=str,
            notifier_contacts={},
        )
        return Site(
            database, stage.page, stage.app.accept, stage.keys, clock,
            sleep=never_wait, more_routes=list_admin_routes(services),has_zalo=False,
        ).make_app()  # fmt: skip

    def teardown(self):
        for wire in self.stage.wires:
            self.run(wire.aclose())
        self.run(self.stage.end())
        self._runner.close()

    def run(self, coroutine):
        return self._runner.run(coroutine)

    def wait(self, **span):
        """Let time pass; the messages that are held back for a moment go out first."""
        self.run(self.stage.later(seconds=TELL_AFTER.seconds))
        if rest := timedelta(**span) - TELL_AFTER:
            self.run(self.stage.later(seconds=rest.total_seconds()))

    def open_client(self):
        """Return a new browser without cookies, for the pages that are not a conversation."""
        client = httpx.AsyncClient(
            transport=httpx.ASGITransport(self._site),
            base_url=ORIGIN,
            headers={"Origin": ORIGIN},
            follow_redirects=True,
        )
        self.stage.wires.append(client)
        return client

    def seat_leaders(self, units):
        """Let these leaders join by the operator's codes; one may be the one person."""
        own = {"head": HEAD, "secretary": SECRETARY}.get(self.role)
        for unit in (unit for unit in UNITS if unit in units or unit == own):
            phone = self.run(self.stage.joins(unit, cluster=CODE))
            if unit == own:
                self.browsers.append(phone)
            else:
                self.real[unit] = phone

    def find_actor(self, phone):
        today = get_local_date(self.stage.clock())
        return self.stage.do(lambda session: access.find_actor(session, phone.user_id, today))

    def list_seats(self, phone):
        actor = self.find_actor(phone)
        return actor.seats if actor else ()

    def choose(self, data, label, options):
        """Draw one of a mapping's values by its key, which a failure's report then shows."""
        return options[data.draw(st.sampled_from(list(options)), label=label)]

    def read_card(self, phone):
        return self.stage.rows(Card, chat_id=phone.user_id)[0]

    def read_screen(self, phone, subjects):
        return read_offers(phone.at(self.read_card(phone).message_id), subjects)

    def press(self, phone, payload):
        card = self.stage.rows(Card, chat_id=phone.user_id)[0]
        self.run(phone.tap_data(payload, card.message_id))

    def press_offered(self, phone, routes, label=""):
        """Press the first button for these routes if the screen has one; say whether it had."""
        for words, payload in self.read_screen(phone, routes).items():
            if label in words:
                if phone in self.browsers:
                    note(f"presses {words!r}")
                self.press(phone, payload)
                return True
        return False

    def name_browser(self, phone):
        units = "+".join(seat.unit_name for seat in self.list_seats(phone))
        return f"browser {self.browsers.index(phone)} ({units or 'no seat'})"

    def walk(self, data, browser, subjects):
        """Go from the menus through screens of these subjects, until something is done."""
        offers, visited = self._find_entrances(browser, subjects), set()
        for _ in range(LONGEST_WALK):
            if not offers:
                return
            payload = self.choose(data, "presses", offers)
            visited.add(payload)
            self.run(browser.tap_data(payload))
            if get_route_name(payload) not in on.ROUTES:
                return
            if self.stage.rows(Card, chat_id=browser.user_id)[0].asks:
                note("types a name")
                self.run(browser.send("Trần Văn Mới"))
            offers = read_offers(browser.at(browser.card_id), subjects)
            offers = {label: route for label, route in offers.items() if route not in visited}

    def _find_entrances(self, browser, subjects):
        """Search home and its menus for the buttons of these subjects, once for each position."""
        key = (browser.user_id, self.list_seats(browser), subjects)
        self.run(browser.send("/start"))
        if key not in self._entrances:
            entrances, menus = {}, [*read_offers(browser.at(browser.card_id), MENUS).values()]
            for menu in menus:
                self.run(browser.tap_data(menu))
                card = browser.at(browser.card_id)
                entrances |= read_offers(card, subjects)
                menus.extend(x for x in read_offers(card, MENUS).values() if x not in menus)
            self._entrances[key] = entrances
            self.run(browser.send("/start"))
        return self._entrances[key] | read_offers(browser.at(browser.card_id), subjects)


def read_offers(post, subjects):
    """Map the labels of a message's buttons to their payloads, for routes of these subjects."""
    rows = post.data.get("reply_markup", {}).get("inline_keyboard", [])
    return {
        button["text"]: button["callback_data"]
        for row in rows
        for button in row
        if button.get("callback_data", "").startswith(subjects)
    }
