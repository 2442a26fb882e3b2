"""Format names, deadlines and progress the same way on every screen."""

from datetime import date, datetime
from decimal import Decimal

from markupsafe import Markup

from handlers.toolkit.i18n import Translator
from handlers.toolkit.screen import NAMES_SHOWN, Button, button, join_lines, to_plain_text
from models.criteria.rules.default_names import translate_default_name
from models.criteria.rules.points import HeldBack
from models.criteria.rules.table import CriteriaTable, Group, Item
from models.criteria.rules.terms import UNCAPPED, Terms
from models.people.tables import ClusterKind, Office, Role
from models.reminders.rules.plan import Sent
from models.scoring.queries.period import PeriodState
from models.scoring.tables import PeriodCode
from models.shared.dates import count_days_between, get_local_date


def bold(words: str | Markup) -> Markup:
    """Format a text in bold."""
    return Markup("<b>{}</b>").format(words)


def small(words: str | Markup) -> Markup:
    """Format a side remark, such as who or when, in italics."""
    return Markup("<i>{}</i>").format(words)


def quote(words: str | Markup) -> Markup:
    """Format what somebody else has written as a quotation."""
    return Markup("<blockquote>{}</blockquote>").format(words)


def make_choice(label: str, name: str, *args: object, selected: bool) -> Button:
    """Return one of a setting's values. A chat shows by a sign whether it is the chosen one."""
    marked = Markup("{} {}").format("●" if selected else "○", label)
    return button(marked, name, *args, role="choice", selected=selected)


def bot_button(bot_name: str, t: Translator) -> Button:
    """Return the button from a group to the private chat with the bot."""
    return Button(t("📋 Open the bot").unescape(), url=f"https://t.me/{bot_name}?start")


ROMAN = ("", "I", "II", "III", "IV")


def format_table_title(stored: str, t: Translator) -> str:
    """Return a criteria table's stored title; the default one in the reader's language."""
    return t.pick(stored, translate_default_name(stored))


def period_name(code: PeriodCode | str, year: int, t: Translator) -> Markup:
    """Name a period as officials do, by its code and year."""
    if code == PeriodCode.MID_YEAR:
        return t("Mid-year review %(year)s", year=year)
    if code == PeriodCode.YEAR_END:
        return t("Year-end review %(year)s", year=year)
    if code.startswith("Q"):
        return t("Quarter %(quarter)s/%(year)s", quarter=ROMAN[int(code[1:])], year=year)
    if code.startswith("W"):
        return t("Week %(week)s/%(year)s", week=code[1:], year=year)
    return t("Month %(month)s/%(year)s", month=code[1:], year=year)


def period_of(period: PeriodState, t: Translator) -> Markup:
    """Name a loaded period as officials do."""
    return period_name(period.code, period.year, t)


def describe_overdue(due_at: datetime, now: datetime, t: Translator) -> Markup:
    """Say by how many days a deadline has passed; on its own day, only that it has."""
    days = count_days_between(due_at, now)
    if not days:
        return t("overdue")
    return t.n("overdue by %(count)s day", "overdue by %(count)s days", days)


def describe_time_left(due_at: datetime, now: datetime, t: Translator) -> Markup:
    """Say how many days are left, or by how many the deadline has passed."""
    days = count_days_between(now, due_at)
    if now > due_at:
        return describe_overdue(due_at, now, t)
    return t.n("%(count)s day to go", "%(count)s days to go", days) if days else t("today")


def format_deadline(
    due_at: datetime, now: datetime, t: Translator, *, is_suggested: bool = False
) -> Markup:
    """Format a deadline with the days that are left or overdue; a suggested date is only named."""
    if is_suggested:
        return t("Expected: %(day)s", day=t.day(due_at, now))
    days = count_days_between(now, due_at)
    when = t.moment(due_at)
    if now > due_at:
        return t("Due %(when)s (%(late)s)", when=when, late=describe_overdue(due_at, now, t))
    if days == 0:
        return t("Due %(when)s (today)", when=when)
    return t.n(
        "Due %(when)s (%(count)s day left)",
        "Due %(when)s (%(count)s days left)",
        days,
        when=when,
    )


def format_highest_points(item: Terms | Group, t: Translator) -> str:
    """Format an item's highest points, or "∞"."""
    return "∞" if item.highest == UNCAPPED else t.points(item.highest)


def describe_highest_points(item: Terms, t: Translator) -> Markup:
    """Say “tối đa 10 điểm”, or that the item only takes points away."""
    if not item.highest:
        return t("deductions only")
    return t("up to %(max)s points", max=format_highest_points(item, t))


def format_standard_points(item: Terms | Group, t: Translator) -> str:
    """Format the standard points (the 100 of 118,4/100), or else the highest points."""
    if not item.max and item.taken_max:
        return f"−{t.points(item.taken_max)}"
    return t.points(item.max) if item.max else format_highest_points(item, t)


def format_with_code(node: Item | Group, t: Translator) -> Markup:
    """Format an item or part of a criteria table with its code: “2.1. …”."""
    return Markup("{}. {}").format(node.label, t.pick(node.name_vi, node.name_en))


def name_with_number(node: Item | Group, name: str) -> str:
    """Put a row's label before its name: “I.2 …”, or “2. …”, as a numbered list has it."""
    return f"{node.label}. {name}" if node.label.isdecimal() else f"{node.label} {name}"


def cite_item(labels: str, t: Translator) -> str:
    """Name one or several items in a sentence, where a bare number would pass for a count."""
    is_bare = labels.replace(",", " ").partition(" ")[0].isdecimal()
    return t("item %(code)s", code=labels).unescape() if is_bare else labels


PART_SHOWN = 15
"""Items of a part of the criteria table that a card lists, each with its button."""


def part_name(part: Group, table: CriteriaTable, t: Translator) -> str:
    """Return a part's name, short enough for a list of all parts."""
    return to_plain_text(t.pick(part.name_vi, part.name_en), NAMES_SHOWN // len(table.parts))


def role_name(role: Role, t: Translator) -> Markup:
    """Name a person's role in a unit."""
    return {
        Role.LEADER: t("Unit leader"),
        Role.OFFICER: t("Emulation officer"),
        Role.SUBSTITUTE: t("Substitute"),
        Role.OBSERVER: t("Observer from the standing body"),
        Role.APPRAISER: t("Scorer for an outside body"),
    }[role]


def office_name(office: Office, kind: ClusterKind | str, t: Translator) -> Markup:
    """Name a unit's office: *Cụm trưởng* in a cluster, *Trưởng khối* in a bloc."""
    khoi = kind == ClusterKind.KHOI
    return {
        Office.HEAD: t("Bloc head") if khoi else t("Cluster head"),
        Office.DEPUTY: t("Bloc deputy head") if khoi else t("Cluster deputy head"),
        Office.SECRETARY: t("Secretary unit"),
    }[office]


def address_as_comrade(name: str, t: Translator) -> Markup:
    """Put the officials' form of address before a name."""
    return t("%(name)s", name=name)


# -- when we have failed people -------------------------------------------------------------------


def describe_failure(reference: str, t: Translator) -> Markup:
    """Tell a person that their request failed, with a reference for the administrator."""
    return t(
        "⚠️ Something went wrong, but nothing you saved has been lost. Please try again. If it "
        "happens again, give the administrator this reference: %(reference)s.",
        reference=reference,
    )


def describe_unsent_file(t: Translator) -> Markup:
    """Tell a person that a requested file may not have been sent."""
    return t("⚠️ The file could not be sent. If it has not arrived, please press the button again.")


def describe_absence(t: Translator, since: datetime, until: datetime) -> Markup:
    """Say when the bot could not receive or store anything."""
    if t.moment(since) == t.moment(until):
        return t("The system was down briefly at %(when)s.", when=t.moment(until))
    return t(
        "The system was down from %(since)s to %(until)s.",
        since=t.time(since) if get_local_date(since) == get_local_date(until) else t.moment(since),
        until=t.moment(until),
    )


def explain_extension(t: Translator, since: datetime, until: datetime) -> Markup:
    """Say in the record and in minutes that an absence has extended a vote."""
    return Markup("{} {}.").format(describe_absence(t, since, until), t("Voting has been extended"))


def warn_of_lost_input(t: Translator) -> Markup:
    """Say what an absence means for those who answered during it."""
    return t(
        "Anything you sent or chose during that time may have been lost. Please check, and send "
        "it again."
    )


def say_not_saved_yet(t: Translator) -> str:
    """Answer a press or a message that arrived while nothing could be stored."""
    return t("Not saved yet. Please check again in a few minutes.").unescape()


def explain_lower_grade(held: HeldBack, t: Translator) -> Markup:
    """Explain why a grade is lower than the total would give."""
    if held.item:
        return t(
            "because item %(item)s reached %(percent)s%%; %(grade)s needs %(needed)s%% in each "
            "item",
            item=held.part,
            percent=t.points(held.percent),
            grade=held.grade,
            needed=t.points(held.needed),
        )
    return t(
        "because part %(part)s reached %(percent)s%%; %(grade)s needs %(needed)s%% in each part",
        part=held.part,
        percent=t.points(held.percent),
        grade=held.grade,
        needed=t.points(held.needed),
    )


def describe_reminded(sent: Sent, t: Translator) -> Markup:
    """Say how many people are reminded now, and how many after their quiet hours."""
    sentence = t.n(
        "📨 Reminding %(count)s person (units: %(units)s).",
        "📨 Reminding %(count)s people (units: %(units)s).",
        sent.people,
        units=sent.units,
    )
    if not sent.later:
        return sentence
    return join_lines(
        sentence,
        t.n(
            "%(count)s of them will get it after quiet hours.",
            "%(count)s of them will get it after quiet hours.",
            sent.later,
        ),
    )


def describe_departure(left_on: date | None, t: Translator) -> Markup:
    """Mark a unit that has left the cluster, beside its name; empty for a member."""
    return t("no longer a member from %(day)s", day=t.date(left_on)) if left_on else Markup()


def name_cluster_report(code: PeriodCode, year: int, t: Translator) -> Markup:
    """Name the cluster's report so that it is not taken for the head's own unit's."""
    if code is PeriodCode.MID_YEAR:
        return t("Joint mid-year report %(year)s", year=year)
    return t("Joint year-end report %(year)s", year=year)


def name_report(code: PeriodCode | str, year: int, t: Translator) -> Markup:
    """Return the official name of a mid-year or year-end report."""
    if code == PeriodCode.MID_YEAR:
        return t("Mid-year report %(year)s", year=year)
    return t("Year-end report %(year)s", year=year)


def describe_late_cost(per_day: Decimal, cap: Decimal, t: Translator) -> Markup:
    """Say how many points a late sheet costs."""
    if not per_day:
        return t("There is no penalty for being late.")
    return t(
        "Late penalty: −%(late_rate)s a day, up to −%(late_cap)s.",
        late_rate=t.points(per_day),
        late_cap=t.points(cap),
    )


def capitalise(text: str) -> str:
    """Begin a text with a capital, and leave its other letters as they are."""
    return text[:1].upper() + text[1:]
