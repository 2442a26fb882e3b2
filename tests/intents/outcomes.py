"""What a message has done to the stored data, in the terms of a labelled phrase."""

from dataclasses import dataclass, field
from datetime import datetime
from fractions import Fraction

from sqlmodel import SQLModel

from models.meetings.tables import Reply
from models.shared.dates import ZONE
from models.shared.text import fold_text
from models.voting.rules.motion import VotingForm

CHAT_TABLES = {"inbox", "card", "mark", "topic", "alarm", "lease", "ring"}
REMINDERS = ("own-reminder", "units-reminder")
REPLIES = {Reply.COMES: "attend", Reply.EXCUSED: "excuse"}


@dataclass
class Outcome:
    """`acts` are labels, and `units` short names. The writer's own reminder has no units."""

    acts: set = field(default_factory=set)
    units: set = field(default_factory=set)
    moments: set = field(default_factory=set)
    text: str = ""
    points: dict = field(default_factory=dict)
    terms: dict = field(default_factory=dict)
    options: list = field(default_factory=list)

    def add(self, act, units=(), at=None, text=""):
        self.acts.add(act)
        self.units.update(units)
        self.text += text or ""
        if at:
            self.moments.add(f"{at.astimezone(ZONE):%Y-%m-%d %H:%M}")

    def fulfils(self, labels, slots):
        """Say whether just the wanted act was done, with each value that the slots state."""
        stated = {"units": sorted(self.units), "points": self.points, **self.terms}
        wanted = slots | ({"units": sorted(slots["units"])} if "units" in slots else {})
        times = [slots[name] for name in ("date", "time") if name in slots]
        return (
            self.acts == set(labels)
            and all(wanted.get(name, value) == value for name, value in stated.items())
            and all(self.moments and all(time in at for at in self.moments) for time in times)
            and fold_text(slots.get("text", "")) in fold_text(self.text)
            and self._has_options(slots.get("options", self.options))
        )

    def _has_options(self, wanted):
        return list(map(fold_text, self.options)) == list(map(fold_text, wanted))

    def __str__(self):
        return str({name: value for name, value in vars(self).items() if value})


def read_data(session):
    """Return every table's rows by their keys, without what any chat changes."""
    data = {}
    for name, table in SQLModel.metadata.tables.items():
        if name not in CHAT_TABLES:
            rows = session.execute(table.select()).mappings()
            data[name] = {tuple(row[key] for key in table.primary_key): row for row in rows}
    return data


def compare_data(before, after, load_points):
    """Describe a change of the data; None without one. An act that has no label is `other`.

    `load_points` gives the points of a sheet's item.
    """
    if before == after:
        return None

    change = _Change(before, after)
    outcome = Outcome()
    _add_scores(outcome, change, load_points)
    _add_deadlines(outcome, change)
    _add_meetings(outcome, change)
    _add_votes(outcome, change)
    _add_messages(outcome, change)
    if not outcome.acts:
        outcome.add("other", text=" ".join(name for name in after if after[name] != before[name]))
    return outcome


class _Change:
    def __init__(self, before, after):
        self.before = before
        self.after = after
        self.names = {row.unit_id: row.short_name for row in after["unitname"].values()}

    def list_rows(self, table, column):
        """List the rows that are new, or in which this column has changed."""
        old = self.before[table]
        rows = self.after[table].items()
        return [row for key, row in rows if key not in old or old[key][column] != row[column]]

    def name_owner(self, sheet_id):
        return self.names[self.after["sheet"][sheet_id,].unit_id]


def _add_scores(outcome, change, load_points):
    for row in change.list_rows("entry", "answer"):
        outcome.add("self_score", [change.name_owner(row.sheet_id)])
        outcome.points[row.code] = load_points(row.sheet_id, row.code)
    for row in change.list_rows("appraisal", "points"):
        outcome.add("appraise", [change.name_owner(row.sheet_id)], text=row.reason)
        outcome.points[row.code] = row.points and float(row.points)
    for row in change.list_rows("exchange", "said"):
        outcome.add("object", [change.name_owner(row.sheet_id)], text=row.said)
        outcome.terms["item"] = row.code


def _add_deadlines(outcome, change):
    returned = change.list_rows("sheet", "returned_why")
    for row in returned:
        outcome.add("return", [change.names[row.unit_id]], row.due_at, row.returned_why)
    for row in change.list_rows("sheet", "due_at"):
        if row not in returned:
            outcome.add("extend", [change.names[row.unit_id]], row.due_at)
    for row in change.list_rows("sheet", "time_asked_why"):
        outcome.add("extend", [change.names[row.unit_id]], text=row.time_asked_why)
    for row in change.list_rows("period", "due_at"):
        outcome.add("extend", at=row.due_at)


def _add_meetings(outcome, change):
    for row in change.list_rows("meeting", "starts_at"):
        outcome.add("call_meeting", at=row.starts_at, text=f"{row.title} {row.place}")
    for row in change.list_rows("invitee", "replied_at"):
        if row.replied_at and "call_meeting" not in outcome.acts:  # whoever calls it attends
            act = REPLIES.get(row.reply, "substitute")
            outcome.add(act, [change.names[row.unit_id]], text=f"{row.delegate} {row.why}")


def _add_votes(outcome, change):
    for row in change.list_rows("motion", "opened_at"):
        outcome.add("open_vote", at=row.closes_at, text=row.title)
        shares = (str(Fraction(x["num"], x["den"])) for x in row.terms["thresholds"])
        outcome.terms["majority"] = " ".join(shares)
        outcome.terms["secret"] = row.form == VotingForm.SECRET
        outcome.terms["seats"] = row.terms["seats"]
        outcome.options = [
            change.names.get(x["unit_id"], x["label"]) for x in row.options if x["label"]
        ]
    for row in change.list_rows("openvote", "marks"):
        outcome.add("vote", [change.names[row.unit_id]], text=str(row.marks))


def _add_messages(outcome, change):
    for row in change.list_rows("announcement", "said"):
        readers = change.list_rows("announcementunit", "unit_id")
        outcome.add("announce", [change.names[x.unit_id] for x in readers], text=row.said)

    letters = change.list_rows("letter", "key")
    for row in letters:
        if row.kind in REMINDERS and row.params:
            unit_ids = row.params.get("units", ())
            if row.kind == "units-reminder" and not unit_ids:
                unit_ids = change.names
            at = datetime.fromisoformat(row.params["promised"])
            outcome.add("reminder", map(change.names.get, unit_ids), at, row.params["text"])
        elif row.kind == "remind" and row.params and "promised" in row.params:
            # She has asked to be reminded of her own open duties.
            outcome.add("reminder", at=datetime.fromisoformat(row.params["promised"]))

    # Other acts send reminders of their own.
    reminded = {row.person_id for row in letters if "remind" in row.kind}
    if reminded and not outcome.acts:
        seats = [row for row in change.after["mandate"].values() if row.person_id in reminded]
        outcome.add("remind", [change.names[row.unit_id] for row in seats])
