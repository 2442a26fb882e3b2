"""Who is at the meeting, and who chairs it."""

from tests.journeys.troubled.story import NAMES, Presence

CLERK = "Ngô Thị Yến"
LEADERS = [
    f"{family} {given}"
    for family in ("Trần Thị", "Phạm Văn", "Vũ Thị", "Đỗ Văn", "Bùi Thị")
    for given in ("An", "Bình", "Chi", "Dung", "Hà", "Minh")
]


def name_leader(unit):
    return LEADERS[NAMES.index(unit.name)]


def name_delegate(unit):
    """Name the person who attends for a unit."""
    if unit.presence is Presence.BY_SUBSTITUTE:
        return f"Hoàng Văn {unit.name.split()[0]} {name_leader(unit).split()[-1]}"
    return CLERK if unit.presence is Presence.BY_CLERK else name_leader(unit)


class Hall:
    """The meeting is held only if it begins with a quorum; otherwise the units vote remotely."""

    def __init__(self, story, members, rules):
        self.members = members
        self.present = [x for x in members if x.presence not in (Presence.LATE, Presence.ABSENT)]
        self.is_held = story.has_meeting and len(self.present) >= rules.quorum
        self.is_sitting = False
        self.ended_at = None
        """When the chair closed the meeting in the hall, if she did."""
        self.arrived = []
        self.left = []

    def list_units(self, *presences):
        return [unit for unit in self.members if unit.presence in presences]

    @property
    def chairing_unit(self):
        head, deputy, *_ = self.members
        return head if head in self.present else deputy

    @property
    def attended(self):
        return [unit for unit in self.members if unit in self.present or unit in self.left]

    @property
    def absent(self):
        return [unit for unit in self.members if unit not in self.attended]

    def admit_latecomers(self):
        """Let in the units that are still on their way, and return them."""
        latecomers = [unit for unit in self.list_units(Presence.LATE) if unit not in self.present]
        self.arrived += latecomers
        self.present = [unit for unit in self.members if unit in self.present + latecomers]
        return latecomers

    def let_units_leave(self):
        self.left = self.list_units(Presence.LEAVES_EARLY)
        self.present = [unit for unit in self.present if unit not in self.left]
        return self.left
