"""The card of `/reminders`: each review with the days of its reminders, and then all others."""

from collections import Counter
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import datetime

from markupsafe import Markup

from handlers.reminders.duty_view import name_shared_duty
from handlers.reminders.schedules_view import (
    explain_days_off,
    list_schedule_hours,
    name_schedule_days,
)
from handlers.reminders.timing_view import name_rhythm
from handlers.toolkit.formatting import office_name, period_name
from handlers.toolkit.i18n import Translator
from handlers.toolkit.layout import Entry, Layout
from handlers.toolkit.layout_parts import collect, group, join_parts, make_rows
from handlers.toolkit.navigation import make_home_row
from handlers.toolkit.route import pack
from handlers.toolkit.screen import (
    Button,
    Rows,
    Screen,
    button,
    compose,
    join_lines,
    to_plain_text,
)
from models.people.tables import Office
from models.reminders.overview import (
    ComingReminder,
    MeetingOutlook,
    ReminderOverview,
    ReviewOutlook,
    SheetOutlook,
    SheetStatus,
    TaskOutlook,
)
from models.reminders.requested import UNDATED, Addressees, PendingReminder
from models.reminders.rules.schedule import USUAL
from models.reminders.rules.timing import Rhythm
from models.scoring.tables import PeriodCode
from models.shared.dates import get_local_date
from models.shared.duties import DutyKind

LONGEST_CARD = 1700
"""UTF-16 units of text. With its options and a short notice, the card is one message in Zalo."""
WORDS_SHOWN = 160
WORDS_SHOWN_ON_FULL_CARD = 30
UNIT_NAME_SHOWN = 30
NAME_SHOWN = 60


@dataclass(frozen=True, slots=True)
class CardExtras:
    """What the card shows besides the overview."""

    unit_names: Mapping[int, str]
    cluster_name: str = ""
    """Empty unless the reader has several clusters."""
    delivered: Sequence[Markup] = ()
    """The reader's own words that have lately come back, the newest first."""
    group_link: Button | None = None
    is_one_message: bool = True
    """Whether the card has to fit into one message of a chat."""


@dataclass(frozen=True, slots=True)
class _Line:
    """A line below the reviews, with the time of its first reminder."""

    at: datetime
    entry: Entry


@dataclass(frozen=True, slots=True)
class _Wording:
    """Words the lines of one card."""

    overview: ReminderOverview
    now: datetime
    t: Translator
    shared_time: str
    """The hour of all the card's lines and schedules; empty if each line has to give its own."""

    def format_date(self, at: datetime) -> str:
        """Format a date, with its year unless that is the present one."""
        is_this_year = get_local_date(at).year == get_local_date(self.now).year
        return self.t.short_date(at) if is_this_year else self.t.date(at)

    def join_days(self, moments: Sequence[datetime], usual_time: str) -> str:
        """List days as in “24, 28 and 31 May”. One at another hour says so."""
        t = self.t
        days = []
        for at, following in zip(moments, (*moments[1:], None), strict=False):
            day = get_local_date(at)
            if t.time(at) != usual_time:
                days.append(f"{self.format_date(at)} ({t.time(at)})")
            elif following and get_local_date(following).replace(day=1) == day.replace(day=1):
                days.append(t.pick(f"{day.day:02}", str(day.day)))
            else:
                days.append(self.format_date(at))
        return t.joined(days)

    def list_reminders(
        self, reminders: Sequence[ComingReminder], due_at: datetime | None = None
    ) -> Markup:
        """Give the days of some reminders. Those after `due_at` go only to late units."""
        t = self.t
        sent = _list_sent(reminders)
        usual_time = _find_usual_time(sent, t)
        in_time = [at for at in sent if due_at is None or at <= due_at]
        late = [at for at in sent if at not in in_time]
        skipped = [reminder.at for reminder in reminders if reminder.is_skipped]

        days = Markup("; ").join(
            collect(
                bool(in_time) and t("on %(days)s", days=self.join_days(in_time, usual_time)),
                bool(late) and t("if late, on %(days)s", days=self.join_days(late, usual_time)),
            )
        )
        if not sent:
            line = t("No more reminders")
        elif not (in_time or self.shared_time):
            line = t.n(
                "If late, a reminder at %(time)s on %(days)s",
                "If late, reminders at %(time)s on %(days)s",
                len(sent),
                time=usual_time,
                days=self.join_days(late, usual_time),
            )
        elif self.shared_time:
            line = t.n("Reminder %(days)s", "Reminders %(days)s", len(sent), days=days)
        else:
            line = t.n(
                "Reminder at %(time)s %(days)s",
                "Reminders at %(time)s %(days)s",
                len(sent),
                time=usual_time,
                days=days,
            )
        if not skipped:
            return line
        skipped_days = t.joined(map(self.format_date, skipped))
        return t("%(reminders)s; skipped: %(days)s", reminders=line, days=skipped_days)


def render_overview(
    overview: ReminderOverview, extras: CardExtras, now: datetime, t: Translator
) -> Screen:
    """Render the card.

    If it does not fit into one message, the reminders' words are cut short. Lines that still do
    not fit are only counted.
    """
    wording = _Wording(overview, now, t, _find_shared_time(overview, t))
    reviews = [entry for review in overview.reviews for entry in _lay_out_review(review, wording)]
    others = _list_other_lines(extras, wording, WORDS_SHOWN)
    layout = Layout(
        t("Upcoming reminders"),
        context=to_plain_text(extras.cluster_name, NAME_SHOWN),
        body=_describe_gaps(overview, t, is_empty=not (reviews or others)),
        footnote=_write_footnote(wording),
    )
    if not _fits(_fill_layout(layout, reviews, others, len(others), t), extras):
        others = _list_other_lines(extras, wording, WORDS_SHOWN_ON_FULL_CARD)

    layout = _add_lines(layout, reviews, others, extras, t)
    layout = _add_delivered(layout, extras)
    route = pack("reminders.plan", overview.seat.cluster_id)
    return compose(layout, _make_rows(overview, extras.group_link, t), route=route)


def _fits(layout: Layout, extras: CardExtras) -> bool:
    length = len(layout.to_text().striptags().encode("utf-16-le")) // 2
    return length <= LONGEST_CARD or not extras.is_one_message


def _add_lines(
    layout: Layout,
    reviews: Sequence[Entry],
    others: Sequence[_Line],
    extras: CardExtras,
    t: Translator,
) -> Layout:
    """Add the reviews, and as many of the other lines as fit."""
    for count in range(len(others), -1, -1):
        filled = _fill_layout(layout, reviews, others, count, t)
        if _fits(filled, extras):
            break
    return filled


def _fill_layout(
    layout: Layout, reviews: Sequence[Entry], others: Sequence[_Line], count: int, t: Translator
) -> Layout:
    """Add the reviews, and the first `count` of the other lines in the order of their dates."""
    shown = [line.entry for line in sorted(others[:count], key=lambda line: line.at)]
    if left_out := len(others) - count:
        shown.append(Entry(t.n("And %(count)s more", "And %(count)s more", left_out)))
    return replace(layout, entries=(*reviews, *group(t("Also") if reviews else "", shown)))


def _add_delivered(layout: Layout, extras: CardExtras) -> Layout:
    """Add as many of the delivered words as fit; a chat has their messages too."""
    for count in range(len(extras.delivered), 0, -1):
        filled = replace(layout, body=join_lines(*extras.delivered[:count], layout.body))
        if _fits(filled, extras):
            return filled
    return layout


def _describe_gaps(overview: ReminderOverview, t: Translator, *, is_empty: bool) -> Markup:
    if overview.is_calendar_stopped:
        return t("The calendar's reminders are switched off, so no review begins by itself.")
    return t("No reminders are planned.") if is_empty else Markup()


def _write_footnote(wording: _Wording) -> Markup:
    t = wording.t
    overview = wording.overview
    sentences: list[str] = []
    if wording.shared_time:
        sentences.append(t("Reminders go out at %(time)s.", time=wording.shared_time))
    days_off = (reminder.day_off for line in _list_lines(overview) for reminder in line)
    if overview.is_of_cluster and (why := explain_days_off(days_off, t)):
        sentences.append(why)
    if any(map(_list_sent, _list_lines(overview))):
        sentences.append(
            t("Units that have finished are left out.")
            if overview.is_of_cluster
            else t("No reminder comes once the task is done.")
        )
    if overview.officers_get_more:
        sentences.append(t("Your unit's officers also get earlier ones."))

    if overview.may_run:
        hint = t("To change those for sheets, write for example: 10 and 2 days before, at 14:00")
    else:
        hint = t("To add your own, write for example: remind me Friday 15:00 to get the signature")
    return join_lines(*_describe_chosen_schedules(overview, t), Markup(" ").join(sentences), hint)


def _describe_chosen_schedules(overview: ReminderOverview, t: Translator) -> Iterator[Markup]:
    """State the cluster's own days and hours, which no line shows while nothing is due."""
    if not overview.is_of_cluster:  # a member may get only some of their reminders
        return

    for kind, schedule in overview.schedules.items():
        if schedule == USUAL[kind]:
            continue
        when = name_schedule_days(kind, schedule.days, t)
        hours = t.joined(list_schedule_hours(schedule))
        if kind is DutyKind.MEETING:
            yield t("Chosen for meetings: %(when)s, at %(hours)s.", when=when, hours=hours)
        else:
            yield t("Chosen for sheets: %(when)s, at %(hours)s.", when=when, hours=hours)


# -- days and hours --------------------------------------------------------------------------------


def _list_lines(overview: ReminderOverview) -> Iterator[Sequence[ComingReminder]]:
    for review in overview.reviews:
        yield review.sheets.reminders
        if review.meeting:
            yield review.meeting.reminders
    for task in overview.tasks:
        yield task.reminders


def _list_sent(reminders: Sequence[ComingReminder]) -> list[datetime]:
    return [reminder.at for reminder in reminders if not reminder.is_skipped]


def _find_usual_time(moments: Sequence[datetime], t: Translator) -> str:
    counts = Counter(map(t.time, moments))
    return max(counts, key=counts.__getitem__, default="")


def _find_shared_time(overview: ReminderOverview, t: Translator) -> str:
    times = {_find_usual_time(_list_sent(line), t) for line in _list_lines(overview)} - {""}
    scheduled = {hour for x in overview.schedules.values() for hour in list_schedule_hours(x)}
    return times.pop() if len(times) == 1 and scheduled <= times else ""


# -- lines -----------------------------------------------------------------------------------------


def _lay_out_review(review: ReviewOutlook, wording: _Wording) -> tuple[Entry, ...]:
    lines = [_lay_out_sheets(review.sheets, wording)]
    if review.meeting:
        lines.append(_lay_out_meeting(review.meeting, wording))
    return group(period_name(review.code, review.year, wording.t), lines)


def _lay_out_sheets(sheets: SheetOutlook, wording: _Wording) -> Entry:
    t = wording.t
    due = wording.format_date(sheets.due_at)
    reminders = wording.list_reminders(sheets.reminders, sheets.due_at)
    if sheets.opens_at:
        opens = wording.format_date(sheets.opens_at)
        label = t(
            "Self-scoring opens on %(opens)s; sheets are due on %(due)s", opens=opens, due=due
        )
        return Entry(label, note=reminders)
    if sheets.status is not SheetStatus.OPENED:
        return _explain_unasked_sheets(sheets, wording)

    if not sheets.is_awaited:
        if wording.overview.is_of_cluster:
            return Entry(t("No more sheets are awaited"))
        return Entry(t("No sheet is awaited from your unit"))
    if sheets.due_at < wording.now:
        return Entry(t("Sheets were due on %(due)s", due=due), note=reminders)
    return Entry(t("Sheets are due on %(due)s", due=due), note=reminders)


def _explain_unasked_sheets(sheets: SheetOutlook, wording: _Wording) -> Entry:
    """Say why nobody will be reminded of a review's sheets."""
    t = wording.t
    if sheets.status is SheetStatus.NOT_ASKED:
        return Entry(t("No sheets are asked for"))
    if sheets.status is SheetStatus.LEFT_TO_HEAD:
        return Entry(t("Self-scoring will not open by itself, so no sheets are asked for yet"))

    if sheets.status is SheetStatus.NO_CRITERIA:
        return Entry(t("No criteria yet, so no sheets are asked for"))
    request = ""
    if sheets.asks_head_at and wording.overview.may_run:
        day = wording.format_date(sheets.asks_head_at)
        request = t("I will ask you for one on %(day)s", day=day)
    return Entry(t("No date yet, so no sheets are asked for"), note=request)


def _lay_out_meeting(meeting: MeetingOutlook, wording: _Wording) -> Entry:
    t = wording.t
    if meeting.at is None:
        return Entry(t("The meeting has no date, so nobody is reminded of it"))

    day = wording.format_date(meeting.at)
    if meeting.is_expected:
        label = t("The meeting is expected on %(day)s", day=day)
    else:
        label = t("The meeting is on %(day)s", day=day)
    return Entry(label, note=wording.list_reminders(meeting.reminders))


def _list_other_lines(extras: CardExtras, wording: _Wording, words_shown: int) -> list[_Line]:
    """List the requested reminders and then the tasks, which are the first to be left out."""
    overview = wording.overview
    requested = sorted((*overview.ordered, *overview.ordered_by_others), key=lambda x: x.at)
    names = extras.unit_names
    return [
        *(_Line(x.at, _lay_out_requested(x, names, wording, words_shown)) for x in requested),
        *(_Line(task.reminders[0].at, _lay_out_task(task, wording)) for task in overview.tasks),
    ]


def _lay_out_task(task: TaskOutlook, wording: _Wording) -> Entry:
    duty = task.duty
    name = to_plain_text(name_shared_duty(duty, wording.t), NAME_SHOWN)
    return Entry(name, note=wording.list_reminders(task.reminders, duty.due_at))


def _lay_out_requested(
    reminder: PendingReminder, unit_names: Mapping[int, str], wording: _Wording, words_shown: int
) -> Entry:
    t = wording.t
    when = t("(waits for a date)")
    if reminder.at != UNDATED:
        when = Markup("{} {}").format(t.time(reminder.at), t.day(reminder.at, wording.now))
    if isinstance(reminder.timing, Rhythm):
        rhythm = name_rhythm(reminder.timing, t)
        when = t("%(rhythm)s, next at %(when)s", rhythm=rhythm, when=when)

    if reminder.is_snooze:
        return Entry(when, note=t("To-do list"))
    words = to_plain_text(" ".join(reminder.text.split()), words_shown)
    subject = words and f"“{words}”"
    if reminder.addressees and reminder.addressees.meeting:
        subject = t("About the meeting")
    if reminder.addressees is None:
        return Entry(when, note=subject)
    if not wording.overview.is_of_cluster and reminder not in wording.overview.ordered:
        return Entry(when, note=join_parts(_name_for_member(reminder.addressees, wording), subject))
    whom = _name_addressees(reminder.addressees, unit_names, t)
    is_in_vain = reminder.letter_id in wording.overview.in_vain
    note = join_parts(subject, is_in_vain and t("Nothing is due then, so far"))
    return Entry(Markup("{}, {}").format(when, whom), note=note)


def _name_for_member(addressees: Addressees, wording: _Wording) -> Markup:
    t = wording.t
    if addressees.things or addressees.matter:
        return t("A reminder, if your unit has not finished")
    head = office_name(Office.HEAD, wording.overview.seat.cluster_kind, t)
    return t("A reminder from the %(office)s", office=head)


def _name_addressees(addressees: Addressees, names: Mapping[int, str], t: Translator) -> Markup:
    units = addressees.units
    is_for_late = bool(addressees.things or addressees.matter)
    if not units:
        return t("to unfinished units") if is_for_late else t("to all units")

    if len(units) == 1:
        whom = t("to %(unit)s", unit=to_plain_text(names.get(units[0], ""), UNIT_NAME_SHOWN))
    else:
        whom = t.n("to %(count)s unit", "to %(count)s units", len(units))
    return t("%(whom)s, if unfinished", whom=whom) if is_for_late else whom


# -- buttons ---------------------------------------------------------------------------------------


def _make_rows(overview: ReminderOverview, group_link: Button | None, t: Translator) -> Rows:
    cluster_id = overview.seat.cluster_id
    remedies = dict.fromkeys(_list_remedies(overview, t)) if overview.may_run else {}
    days = button(t("Days and time"), "ladders.show", cluster_id, DutyKind.SHEET.value)
    schedules = button(t("Other schedules"), "ladders.list", cluster_id)
    return make_rows(
        *remedies,
        overview.is_of_cluster and (days, schedules),
        _make_list_button(overview, t),
        group_link,
        make_home_row(t),
    )


def _make_list_button(overview: ReminderOverview, t: Translator) -> Button | None:
    """Make the button to the single reminders, named after what the reader can do with them."""
    has_planned = overview.is_of_cluster and any(_list_lines(overview))
    if not has_planned and not overview.ordered:
        return None
    if not has_planned:
        label = t("Cancel a reminder")
    elif overview.may_run:
        label = t("Skip, send or cancel one")
    else:
        label = t("See each reminder")
    return button(label, "reminders.list", overview.seat.cluster_id)


def _list_remedies(overview: ReminderOverview, t: Translator) -> Iterator[Button]:
    """Yield the head's ways to bring about what the card says will not happen."""
    cluster_id = overview.seat.cluster_id
    if overview.is_calendar_stopped:
        yield button(t("What the bot does automatically"), "autopilot.show", cluster_id)
        return

    statuses = set()
    for review in overview.reviews:
        status = review.sheets.status
        is_first = status not in statuses
        statuses.add(status)
        if status is SheetStatus.NO_CRITERIA and is_first:
            yield button(t("Set up the criteria"), "criteria.show", cluster_id, review.year)
        elif status is SheetStatus.LEFT_TO_HEAD and is_first:
            label = t("🗓 Open a self-scoring period")
            yield button(label, "period.due", cluster_id, review.year, review.code.value)
        if review.lacks_date:
            label = _name_date_button(review, overview.reviews, t)
            yield button(label, "schedule.day", cluster_id, review.code.value, review.year)


def _name_date_button(
    review: ReviewOutlook, reviews: Sequence[ReviewOutlook], t: Translator
) -> Markup:
    if review.code is PeriodCode.MID_YEAR:
        label = t("Set the mid-year date")
    else:
        label = t("Set the year-end date")
    is_ambiguous = sum(other.code is review.code for other in reviews) > 1
    return Markup("{} ({})").format(label, t.year(review.year)) if is_ambiguous else label
