"""Helpers and values that `test_units.py` shares with other tests."""

from datetime import timedelta

from bot.files.import_export import import_cluster
from models.people.queries.members import list_member_units
from models.people.queries.roster import build_roster
from models.people.rules.unit_change import ChangeKind, UnitRequest
from models.people.tables import Cluster, UnitChange
from models.reminders.queries import list_all_duties
from models.shared.dates import get_local_date
from models.voting.actions.units.membership import change_units, undo_change
from tests.people.consents import do_with_consent
from tests.year.calendar_helpers import Year

ADD, RENAME, MERGE, END = ChangeKind


class Units(Year):
    """The cluster's units, changed by the actions themselves."""

    def __init__(self, stage):
        super().__init__(stage, 2026)
        self.ids = {unit.name: unit.unit_id for unit in self.list_members()}

    @property
    def today(self):
        return get_local_date(self.stage.clock())

    def list_members(self):
        return self.stage.do(lambda s: list_member_units(s, self.cluster_id, self.today))

    def find(self, name):
        return next(unit_id for full, unit_id in self.ids.items() if name in full)

    def find_holder(self, office):
        return next((unit.name for unit in self.list_members() if office in unit.offices), None)

    def change(self, kind, *units, name="", days=0, by=None, unranked=False):
        day, ids = self.today + timedelta(days=days), map(self.find, units)
        request = UnitRequest(kind, day, *ids, name=name, short_name=name, unranked=unranked)
        who, now = by or self.head, self.stage.clock()
        do_with_consent(
            self.stage, lambda s: change_units(s, who(s), self.cluster_id, request, now)
        )
        return self.stage.rows(UnitChange)[-1]

    def undo(self, change, by=None):
        who = by or self.head
        self.stage.do(lambda s: undo_change(s, who(s), change.id, self.stage.clock()))

    def export(self):
        return self.stage.do(lambda s: build_roster(s, s.get_one(Cluster, self.cluster_id), 2026))

    def take(self, data):
        self.stage.do(lambda s: import_cluster(s, data, self.stage.clock()))

    def list_duties(self, unit_id):
        open_duties = self.stage.do(
            lambda s: list_all_duties(s, [self.cluster_id], self.stage.clock())
        )
        return [duty for duty in open_duties if duty.unit_id == unit_id]
