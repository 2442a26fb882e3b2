"""The letters that remind of duties, and the list of a person's own duties."""

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import datetime, timedelta

from markupsafe import Markup

from handlers.reminders.duty_view import (
    NO_NAMES,
    Names,
    describe_cutoff,
    format_duty_deadline,
    lay_out_duty,
    make_duty_button,
    name_duty,
    name_shared_duty,
    warn_of_unsubmitted_sheet,
)
from handlers.reminders.public_duties_view import PublicDuties, describe_public_duties
from handlers.reminders.public_wording import PublicTranslator
from handlers.scoring.wording.missing_sheets import warn_of_unranked
from handlers.toolkit.formatting import period_name
from handlers.toolkit.i18n import Translator
from handlers.toolkit.layout import Entry, Layout
from handlers.toolkit.layout_parts import join_parts
from handlers.toolkit.navigation import home_button, make_home_row
from handlers.toolkit.paging import select_page
from handlers.toolkit.route import pack
from handlers.toolkit.screen import (
    Button,
    LetterParts,
    Screen,
    button,
    compose,
    join_lines,
)
from handlers.year.calendar_words import describe_step_task
from models.reminders.duties.head_duties import StageToBegin
from models.reminders.rules.group_reminders import is_public
from models.reminders.rules.plan import ReminderItem, find_most_urgent_tone, sort_by_urgency
from models.reminders.rules.schedule import SNOOZE_HOURS, Tone, find_next_morning
from models.shared.dates import ZONE, count_days_between
from models.shared.duties import Duty, DutyKind
from models.year.rules.steps import YearStep

MAX_BUTTONS = 4
PER_PAGE = 6
MAX_UNITS_NAMED = 12
"""How many late units are named; the list is cut after them."""


@dataclass(frozen=True, slots=True)
class Reminder:
    """Everything that one person is reminded of in one message."""

    items: Sequence[ReminderItem]
    names: Names
    late: datetime | None = None
    """When the reminder should have been sent, if it is late."""
    unreached: Silent | None = None
    """The units that the reader has to tell by hand."""
    sender: str = ""
    """The office that has ordered it, if it does not come by the schedule."""
    just_reminded: frozenset[str] = frozenset()
    """The keys of those duties of other units of which they are reminded at this time too."""

    @property
    def main_duty(self) -> Duty | None:
        """The duty that the first button opens. An uncalled meeting has nothing to do yet."""
        if not self.items[0].own:
            return None
        return next((duty for duty in self.own if not duty.is_expected), self.own[0])

    @property
    def own(self) -> list[Duty]:
        """The duties of the person's own units."""
        return [item.duty for item in self.items if item.own]

    @property
    def behind(self) -> Mapping[tuple[int, str], list[Duty]]:
        """The duties of other units by cluster and subject."""
        groups: dict[tuple[int, str], list[Duty]] = {}
        for item in self.items:
            if not item.own:
                groups.setdefault((item.duty.cluster_id, item.duty.thing), []).append(item.duty)
        return groups


def render_reminder(state: Reminder, now: datetime, t: Translator) -> Screen:
    """Draw the most urgent duty as a card and list the others. A calm reminder makes no sound."""
    state = replace(state, items=sort_by_urgency(_drop_called_signing(state.items), now))
    own = state.own
    late = state.late
    if late and not any(late < duty.due_at < now for duty in own if not duty.is_done_by_vote):
        late = None  # the delay has cost her no deadline
    card, entries = _lay_out_tasks(state, now, t)
    if state.unreached:
        by_hand = _lay_out_unreached(state.unreached, now, t)
        entries += [Entry(by_hand.body, heading=by_hand.title, warns=True), *by_hand.entries]
        card = replace(card, to_share=by_hand.to_share)
    more = len(own) - MAX_BUTTONS
    layout = replace(
        card,
        body=join_lines(
            card.body,
            state.sender and t("This reminder is from the %(office)s.", office=state.sender),
        ),
        entries=tuple(entries),
        footnote=join_lines(
            more > 0 and t.n("And %(count)s more thing.", "And %(count)s more things.", more),
            late and t("This reminder is late: it was due at %(when)s.", when=t.moment(late)),
            _explain_early_day(state, now, t),
        ),
    )
    silent = find_most_urgent_tone(state.items) is Tone.CALM
    return compose(
        layout,
        tuple(_make_rows(state, now, t)),
        letter=LetterParts(
            silent=silent,
            link=_link_to_all_duties(own, t),
            tells=tuple(_list_mentioned_duties(state, t)),
        ),
    )


def _drop_called_signing(items: Sequence[ReminderItem]) -> list[ReminderItem]:
    """Leave out the calendar's step of signing where its meeting is in the same reminder."""
    duties = (item.duty for item in items)
    meetings = {(x.cluster_id, x.due_at) for x in duties if x.kind is DutyKind.MEETING}
    return [
        item
        for item in items
        if item.duty.about.get("code") != YearStep.SIGNING
        or (item.duty.cluster_id, item.duty.due_at) not in meetings
    ]


def _lay_out_tasks(state: Reminder, now: datetime, t: Translator) -> tuple[Layout, list[Entry]]:
    """Lay out the most urgent task as a card, and the others as rows. Each task stands once.

    The units that are behind with one of the reader's own tasks are named with that task.
    """
    behind = dict(state.behind)
    cards = []
    if not state.items[0].own:
        first = state.items[0].duty
        cards.append(_lay_out_behind(behind.pop((first.cluster_id, first.thing)), state, now, t))

    entries = []
    for duty in state.own[:MAX_BUTTONS]:
        others = behind.pop((duty.cluster_id, duty.thing), [])
        also_missing = _name_other_units(duty, others, state, now, t) if others else ""
        if cards:
            entry = _make_entry(duty, state.names, now, t)
            entry = replace(entry, note=join_parts(entry.note, also_missing))
            entries.append(replace(entry, to="") if duty == state.main_duty else entry)
        else:
            card = _lay_out_own(duty, state.names, now, t)
            cards.append(replace(card, body=join_lines(card.body, also_missing)))

    for duties in behind.values():
        row = _lay_out_behind(duties, state, now, t)
        entries.append(Entry(row.title, note=join_parts(row.context, *row.body.splitlines())))
    return cards[0], entries


def _name_other_units(
    own: Duty, others: Sequence[Duty], state: Reminder, now: datetime, t: Translator
) -> Markup:
    """Name the units that also owe the reader's task, with their deadline if that differs."""
    units = sorted({state.names.units.get(duty.unit_id, "") for duty in others})
    count = len(units)
    by_hand = state.unreached.people[:PEOPLE_SHOWN] if state.unreached else ()
    is_listed_below = set(units) <= {unit for _, unit in by_hand}
    if is_listed_below or isinstance(t, PublicTranslator):  # a notification names no other unit
        missing = t.n("Also missing: %(count)s unit.", "Also missing: %(count)s units.", count)
    elif count > MAX_UNITS_NAMED:
        named = ", ".join(units[:MAX_UNITS_NAMED])
        more = count - MAX_UNITS_NAMED
        missing = t("Also missing: %(units)s and %(more)s more.", units=named, more=more)
    else:
        missing = t("Also missing: %(units)s.", units=t.joined(units))

    if all(duty.key in state.just_reminded for duty in others):
        reminded = t.n("It has just been reminded.", "They have just been reminded.", count)
        missing = Markup(" ").join((missing, reminded))
    has_other_deadline = all(duty.due_at != own.due_at for duty in others)
    return join_parts(
        missing, format_duty_deadline(others[0], now, t) if has_other_deadline else ""
    )


def render_meeting_reminder(duty: Duty, sender: str, now: datetime, t: Translator) -> Screen:
    """Remind of one meeting, by order of an office."""
    card = _lay_out_own(duty, NO_NAMES, now, t)
    body = join_lines(card.body, t("This reminder is from the %(office)s.", office=sender))
    link = make_duty_button(duty, NO_NAMES, t, first=not duty.is_expected)
    return compose(replace(card, body=body), ((link,),))


def _lay_out_own(duty: Duty, names: Names, now: datetime, t: Translator) -> Layout:
    """Say in a line what the unit has to do, and in another by when."""
    card = lay_out_duty(duty, names, now, t)
    what = card.title
    if duty.has_progress and not duty.is_for_early_items:
        what = t(
            "%(unit)s has not submitted its self-assessment for %(period)s",
            unit=names.units.get(duty.unit_id, ""),
            period=period_name(duty.about["code"], duty.about["year"], t),
        )
    is_meeting = duty.kind is DutyKind.MEETING  # its start does not say how many days are left
    card = replace(
        card,
        status=None,
        due=join_parts(format_duty_deadline(duty, now, t), card.due if is_meeting else ""),
        figure=card.figure if duty.about.get("done") else None,
        progress=card.progress if duty.about.get("done") else None,
        body=join_lines(warn_of_unsubmitted_sheet(duty, t), describe_cutoff(duty, now, t)),
    )
    body = join_lines(card.body, _warn_of_left_out(duty, names, t), _explain_duty(duty, t))
    return replace(card, title=t("Reminder: %(what)s", what=what), body=body)


def _warn_of_left_out(duty: Duty, names: Names, t: Translator) -> Markup:
    """Name the units that closing would leave without a rank; a notification only counts them."""
    units = names.left_out.get(duty.key, ())
    if not (units and isinstance(t, PublicTranslator)):
        return warn_of_unranked(units, t)
    return t.n(
        "%(count)s unit has no sheet and will not be ranked.",
        "%(count)s units have no sheet and will not be ranked.",
        len(units),
    )


def _explain_early_day(state: Reminder, now: datetime, t: Translator) -> Markup:
    """Say why a reminder comes before the day that the head has chosen for it."""
    slot = state.items[0].slot
    if slot.day_off is None or state.sender or count_days_between(slot.at, now):
        return Markup()
    return t("This comes early, because %(day)s is a day off.", day=t.day(slot.day_off, now))


def _link_to_all_duties(own: Sequence[Duty], t: Translator) -> Button | None:
    """Make a mail's one link lead to the list, if an optional duty stands beside another."""
    if not (len(own) > 1 and any(duty.is_optional for duty in own)):
        return None
    return button(t("To-do list"), "reminders.mine", style="primary")


def _explain_duty(duty: Duty, t: Translator) -> str:
    """Say where a meeting is held, or what the head does in a step of the calendar."""
    if place := duty.about.get("place"):
        return Markup("{}: {}").format(t("Venue"), place)
    if duty.to_begin:
        return _explain_beginning(duty, t)
    if duty.is_members or not duty.thing.startswith("step:"):
        return ""
    if duty.about["code"] == YearStep.SIGNING:
        return t("Draft the agreement and send it to the units for signing.")
    return describe_step_task(duty.about["code"], t)


def _explain_beginning(duty: Duty, t: Translator) -> str:
    if duty.to_begin == StageToBegin.CLOSE and duty.is_done_by_vote:
        return t("The appraisal comes next. To vote on the scores without one, send /vote.")
    if duty.to_begin == StageToBegin.OPEN and duty.is_done_by_vote:
        return t("The units see the table once you open it, or put it to the vote.")
    if duty.to_begin == StageToBegin.MEETING and duty.until:
        return t(
            "The meeting is planned for %(day)s. Invitations that you have sent another way need "
            "not be sent again.",
            day=t.day(duty.until),
        )
    return ""


def _make_entry(duty: Duty, names: Names, now: datetime, t: Translator) -> Entry:
    """Make the row that says how a duty stands, and opens it."""
    card = lay_out_duty(duty, names, now, t)
    action = make_duty_button(duty, names, t, first=False)
    return Entry(
        card.title,
        status=card.status and replace(card.status, label=card.due or card.status.label),
        note=join_parts(
            card.context,
            card.figure.to_text() if card.figure else "",
            *card.body.splitlines(),
            _warn_of_left_out(duty, names, t),
        ),
        to=action.to,
        short=action.label,
    )


PEOPLE_SHOWN = 12


@dataclass(frozen=True, slots=True, kw_only=True)
class Silent:
    """Units that no notification of a reminder reaches, and their duties."""

    cluster_name: str
    people: Sequence[tuple[str, str]]
    """For each unit, the names of its people (empty if nobody has joined) and its own."""
    nearest: Duty
    page: str
    """The address of the page, if others can open it."""
    checkpoint: str = ""
    others: Sequence[Duty]
    """The further duties for the group's text, also those of units that are reached."""
    units: Mapping[int, str]
    """The short names of all member units."""


def render_pass_on_letter(state: Silent, now: datetime, t: Translator) -> Screen:
    """List the unreached units, with the text that a linked Zalo group would have got."""
    layout = _lay_out_unreached(state, now, t)
    due = join_parts(
        name_shared_duty(state.nearest, t), format_duty_deadline(state.nearest, now, t)
    )
    return compose(
        replace(layout, due=due), ((home_button(t),),), letter=LetterParts(matter=layout.title)
    )


def _lay_out_unreached(state: Silent, now: datetime, t: Translator) -> Layout:
    units = [
        Entry(unit, note=people or t("has not joined"))
        for people, unit in state.people[:PEOPLE_SHOWN]
    ]
    more = len(state.people) - len(units)
    public = [duty for duty in (state.nearest, *state.others) if is_public(duty)]
    text = describe_public_duties(PublicDuties(public, state.units, state.page), now, t)
    instruction = (
        t("Reminders do not reach them. Please send the text below to the cluster's Zalo group.")
        if text
        else t("Reminders do not reach them. Please ask them to open the web app.")
    )
    return Layout(
        t.n(
            "📣 Please contact %(count)s unit yourself",
            "📣 Please contact %(count)s units yourself",
            len(state.people),
        ),
        body=instruction,
        entries=(*units, *([Entry(t("… and %(more)s more", more=more))] if more else [])),
        to_share=text and join_lines(text, state.checkpoint),
    )


def render_follow_up(
    state: Reminder,
    done: Sequence[str],
    missed: Sequence[str],
    now: datetime,
    t: Translator,
    lapsed: Sequence[str],
    remaining: Screen | None,
    *,
    is_for_office: bool,
) -> Screen:
    """Render a sent reminder again: finished duties are marked, the others remain.

    `missed` are sheets that were never handed in, which has consequences. `lapsed` are the other
    duties that ended without being done. `remaining` shows those that are left, if the caller has
    rendered them. The cluster's office also reads of other units' sheets.
    """
    outcomes = join_lines(
        *(t("✅ Done: %(what)s", what=label) for label in done),
        *(t("No more reminders: %(what)s", what=label) for label in lapsed),
        *(t("❌ <b>NOT SUBMITTED</b>: %(what)s", what=label) for label in missed),
        missed and _explain_missed_sheets(t, is_for_office=is_for_office),
    )
    if not state.items:
        return compose(Layout("", body=outcomes), ((home_button(t),),))
    screen = remaining or render_reminder(state, now, t)
    return screen.with_notice(outcomes) if outcomes else screen


def _explain_missed_sheets(t: Translator, *, is_for_office: bool) -> Markup:
    if is_for_office:
        return t(
            "Submissions have closed. A unit without a sheet cannot be ranked or proposed for "
            "honours."
        )
    return t(
        "Submissions have closed. Without a sheet, your unit cannot be ranked or proposed for "
        "honours. Please contact the head of the cluster straight away."
    )


def render_superseded_reminder(slot: datetime, told: Sequence[str], t: Translator) -> Screen:
    """Shorten a reminder that a later one repeats to a single line."""
    what = Markup("; ").join(told)
    text = t("Reminded on %(day)s: %(what)s. See the later reminder.", day=t.day(slot), what=what)
    return compose(Layout("", body=text), ((home_button(t),),))


def _lay_out_behind(
    duties: Sequence[Duty], state: Reminder, now: datetime, t: Translator
) -> Layout:
    """Lay out a duty that other units have not finished."""
    duty = duties[0]
    names = state.names
    units = sorted({names.units.get(other.unit_id, "") for other in duties})
    count = len(units)
    unit_list = t.n(
        "%(count)s unit has not finished: %(units)s",
        "%(count)s units have not finished: %(units)s",
        count,
        units=join_unit_names(units, t),
    )
    return Layout(
        t("Units to follow up: %(what)s", what=name_shared_duty(duty, t)),
        context=names.clusters.get(duty.cluster_id, ""),
        body=join_lines(
            join_parts(format_duty_deadline(duty, now, t), unit_list),
            not duty.is_expected and describe_cutoff(duty, now, t),
        ),
    )


def join_unit_names(units: Sequence[str], t: Translator) -> str:
    """Join the names of units; a long list is cut off."""
    return (
        t.joined(units)
        if len(units) <= MAX_UNITS_NAMED
        else f"{', '.join(units[:MAX_UNITS_NAMED])}, …"
    )


def _offer_following_up(duty: Duty, style: str, t: Translator) -> Button:
    """Lead to a period's progress board, or else to the reminders, which can be sent early."""
    label = t("See and remind the units")
    subject, _, period_id = duty.thing.partition(":")
    if subject == "sheet" and period_id.isdecimal():  # a period that is only planned has no id
        return button(label, "board.show", period_id, style=style)
    return button(label, "reminders.list", duty.cluster_id, style=style)


def _make_rows(state: Reminder, now: datetime, t: Translator) -> Iterable[tuple[Button, ...]]:
    duties = [duty for duty in state.own if not duty.is_expected]
    if state.main_duty:
        yield (make_duty_button(state.main_duty, state.names, t, first=bool(duties)),)
    if state.behind:
        duty = next(iter(state.behind.values()))[0]
        style = "" if state.items[0].own else "primary"
        yield (_offer_following_up(duty, style, t),)
    ends = (
        (t("⏰ In 3 hours"), "hours", now + timedelta(hours=SNOOZE_HOURS)),
        (t("⏰ Tomorrow morning"), "morning", find_next_morning(now, ZONE.key)),
    )
    if snoozes := tuple(
        button(label, "reminders.snooze", span, role="link")
        for label, span, end in ends
        if any(end <= (duty.until or end) for duty in duties)
        and not any(now < duty.due_at <= end for duty in duties)
    ):
        yield snoozes


def _list_mentioned_duties(state: Reminder, t: Translator) -> Iterable[tuple[str, str]]:
    for item in state.items:
        label = name_duty(item.duty, state.names, t)
        if not item.own:
            unit = state.names.units.get(item.duty.unit_id, "")
            label = Markup("{}: {}").format(unit, name_shared_duty(item.duty, t))
        yield item.duty.key, str(label.striptags())


def format_snoozed(until: datetime, t: Translator, now: datetime) -> Markup:
    """Say when a requested reminder will come."""
    when = f"{t.time(until)} {t.day(until, now)}"
    return t("⏰ You will be reminded at <b>%(when)s</b>.", when=when)


def render_own_duties(
    duties: Sequence[Duty],
    names: Names,
    page: int,
    now: datetime,
    t: Translator,
    request_ids: Sequence[int],
) -> Screen:
    """List the requests to answer, then the duties of the person's units, the nearest first."""
    requests = (
        Entry(t("Your confirmation is needed"), to=pack("consent.show", request_id))
        for request_id in request_ids[:PER_PAGE]
    )
    current = select_page(duties, page, PER_PAGE, "reminders.mine")
    nothing = t("Your unit has nothing to do right now. You will get a message when it does.")
    layout = Layout(
        t("To-do list"),
        body="" if duties or request_ids else nothing,
        entries=(*requests, *(_make_entry(duty, names, now, t) for duty in current.rows)),
    )
    pending = (button(t("Upcoming reminders"), "reminders.pending", role="link"),)
    return compose(layout, (*current.turning, pending, make_home_row(t)), route="reminders.mine")
