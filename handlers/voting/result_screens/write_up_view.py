"""The screens of a write-up that has been sent: the head's, and a unit's."""

from collections.abc import Collection, Mapping
from dataclasses import replace

from markupsafe import Markup

from handlers.record.record_view import describe_checkpoint
from handlers.toolkit.formatting import bold, quote
from handlers.toolkit.i18n import Translator
from handlers.toolkit.layout import Layout, Status
from handlers.toolkit.layout_parts import make_rows
from handlers.toolkit.navigation import back_button
from handlers.toolkit.route import pack
from handlers.toolkit.screen import (
    Button,
    Screen,
    button,
    compose,
    join_lines,
    join_paragraphs,
    to_plain_text,
)
from handlers.toolkit.turn import Turn
from handlers.voting.wording.write_up_words import describe_lines, list_needs, name_line
from models.meetings.queries.past_meeting import may_write_up
from models.people.access import list_own_unit_ids
from models.people.queries.members import map_unit_names
from models.people.tables import Cluster
from models.pledges.queries.agreement import AgreementState, load_agreement, may_lead_signing
from models.record.queries import ChainHead
from models.voting.queries.write_up import (
    SentWriteUp,
    find_applied_version,
    has_lapsed,
    is_correctable,
    list_answering_units,
    list_own_losses,
    read_version,
)
from models.voting.queries.write_up_plans import find_occasion_agreement
from models.voting.rules.write_up_outcome import Outcome
from models.voting.tables import WriteUpState

OBJECTION = "write-up-objection"
"""The key under which a screen keeps a typed objection."""
_REPLACED_SHOWN = 160
_REASONS_ROOM = 1200
"""The characters that all objections together get on a screen."""

# -- the lines ------------------------------------------------------------------------------------


def format_lines(
    turn: Turn,
    sent: SentWriteUp,
    ranked_ids: Collection[int],
    before: Outcome | None = None,
    keys: Collection[str] | None = None,
) -> Markup:
    """Give a version's lines under their labels: those that differ from `before`, or the `keys`."""
    t = turn.t
    lines: Mapping[str, Markup] = describe_lines(turn, sent.occasion, sent.outcome, ranked_ids)
    if before:
        old = describe_lines(turn, sent.occasion, before, ranked_ids)
        stated = {key: t("No longer stated.") for key in old} | dict(lines)
        changed = {
            key: join_lines(line, _recall_replaced(old.get(key, Markup()), line, t))
            for key, line in stated.items()
            if line != old.get(key)
        }
        # A new photo, or a change in the middle of the agreement, shows in no line.
        lines = changed or lines
    elif keys is not None:
        lines = {key: line for key, line in lines.items() if key in keys}
    labelled = (
        Markup("{}: {}").format(bold(_name_line(turn, sent, key)), line)
        for key, line in lines.items()
    )
    return join_lines(*labelled)


def _name_line(turn: Turn, sent: SentWriteUp, key: str) -> str:
    cluster = turn.session.get_one(Cluster, sent.occasion.cluster_id)
    return name_line(key, cluster, sent.occasion.year, turn.t)


def _recall_replaced(old: Markup, new: Markup, t: Translator) -> Markup:
    """Quote the rows of a line that its new version no longer has."""
    replaced = join_lines(*(row for row in old.splitlines() if row not in new.splitlines()))
    if not replaced:
        return Markup()
    return t("(Before this: %(old)s)", old=to_plain_text(replaced, _REPLACED_SHOWN))


def describe_days(sent: SentWriteUp, t: Translator) -> Markup:
    """Give the day of a written-up meeting, and the day of this version."""
    days = {"held": t.short_date(sent.outcome.held_at), "entered": t.short_date(sent.sent_at)}
    if sent.is_correction:
        return t("Held on %(held)s, corrected on %(entered)s.", **days)
    return t("Held on %(held)s, entered on %(entered)s.", **days)


def _name_state(turn: Turn, sent: SentWriteUp) -> Status:
    t = turn.t
    if sent.state is WriteUpState.APPLIED:
        return Status(t("Recorded"), "good")
    if sent.state is WriteUpState.REPLACED:
        return Status(t("Replaced by another version"))
    if not is_correctable(turn.session, sent):
        return Status(t("Not recorded"))
    if sent.state is WriteUpState.WAITING:
        return Status(t("Waiting for confirmation"), "waiting")
    return Status(t("Waiting for the head to send it again"), "waiting")


def _explain_lapse(turn: Turn, sent: SentWriteUp) -> Markup:
    if not (sent.applied and has_lapsed(turn.session, sent)):
        return Markup()
    return turn.t(
        "The dossier was sent, or an award recorded, before this correction was confirmed. The "
        "earlier write-up stands, and nobody has to answer."
    )


def list_objections(turn: Turn, sent: SentWriteUp) -> Markup:
    """Quote each unit that objects to a version, or has objected to an earlier one."""
    names = map_unit_names(turn.session, [x.unit_id for x in sent.objections], turn.today)
    lines = []
    for objection in sent.objections:
        why = to_plain_text(objection.why, _REASONS_ROOM // len(sent.objections))
        said = {"unit": names[objection.unit_id][1], "why": why}
        if objection.is_earlier:
            lines.append(turn.t("%(unit)s objected to an earlier version: “%(why)s”.", **said))
        else:
            lines.append(turn.t("%(unit)s says that it is not right: “%(why)s”", **said))
    return join_lines(*lines)


def _find_agreement(turn: Turn, sent: SentWriteUp) -> AgreementState | None:
    """Find the agreement of a meeting that has been recorded."""
    if sent.state is not WriteUpState.APPLIED or not sent.occasion.signs_agreement:
        return None
    agreement_id = find_occasion_agreement(turn.session, sent.occasion)
    return load_agreement(turn.session, turn.me, agreement_id, turn.today) if agreement_id else None


# -- a unit's screens -----------------------------------------------------------------------------


def render_notice(
    turn: Turn, sent: SentWriteUp, checkpoint: ChainHead | None, before: Outcome | None = None
) -> Screen:
    """Show a unit what the head has told, or what she has changed since `before`."""
    t = turn.t
    own = list_own_unit_ids(turn.me, sent.occasion.cluster_id)
    is_open = sent.state is not WriteUpState.REPLACED and is_correctable(turn.session, sent)
    answering = list_answering_units(turn.session, turn.me, sent)
    is_asked = is_open and not answering.isdisjoint(sent.list_asked_units(turn.now))
    has_hands = any(not vote.is_on_slips for vote in sent.outcome.votes)
    has_attended = not own.isdisjoint(sent.outcome.present)
    body = join_paragraphs(
        join_lines(
            before and t("The head has changed this:"), format_lines(turn, sent, own, before)
        ),
        before is None
        and has_hands
        and has_attended
        and t("Where your unit is not named, its hand counts for the first answer."),
        list_objections(turn, sent),
        is_asked and _explain_declared(turn, sent),
    )
    layout = Layout(
        sent.title,
        context=describe_days(sent, t),
        status=None if is_asked else _name_state(turn, sent),
        body=body,
        footnote=describe_checkpoint(checkpoint, turn.today, t),
        question=_ask_if_right(t, has_attended=has_attended) if is_asked else "",
    )
    may_object = is_open and answering
    shows_part = before is not None or sent.state is WriteUpState.REPLACED
    rows = make_rows(
        is_asked and button(t("That is right"), "writeup.right", sent.version_id, style="primary"),
        bool(may_object) and button(t("Not right"), "writeup.wrong", sent.version_id),
        shows_part and button(t("See the write-up"), "writeup.sent", *sent.occasion, role="link"),
        _offer_signing(turn, sent, own),
    )
    return compose(layout, rows)


def _explain_declared(turn: Turn, sent: SentWriteUp) -> Markup:
    """State the majority of those present, since the papers say that a unit has confirmed it."""
    matters = dict.fromkeys(vote.matter for vote in sent.outcome.votes if vote.is_declared)
    if not matters:
        return Markup()
    return turn.t(
        "%(matters)s: the result counts the majority of those present, not of all units. You "
        "confirm that too.",
        matters=", ".join(_name_line(turn, sent, matter) for matter in matters),
    )


def _ask_if_right(t: Translator, *, has_attended: bool) -> Markup:
    if has_attended:
        return t("Is that what you saw in the hall?")
    return t("Is that right, as far as your unit knows?")


def _offer_signing(turn: Turn, sent: SentWriteUp, own: Collection[int]) -> Button | None:
    agreement = _find_agreement(turn, sent)
    if agreement is None or all(x.signed is not None for x in agreement.units if x.unit_id in own):
        return None
    return button(turn.t("Read the agreement"), "agreement.show", agreement.agreement_id)


def render_receipt(turn: Turn, sent: SentWriteUp, checkpoint: ChainHead | None) -> Screen:
    """Tell a unit that has answered a version, or loses something by it, how it stands."""
    t = turn.t
    layout = Layout(
        sent.title,
        status=_name_state(turn, sent),
        body=_explain_lapse(turn, sent) or _explain_losses(turn, sent),
        footnote=describe_checkpoint(checkpoint, turn.today, t),
    )
    whole = button(t("See the write-up"), "writeup.sent", *sent.occasion, role="link")
    return compose(layout, make_rows(whole))


def _explain_losses(turn: Turn, sent: SentWriteUp) -> Markup:
    """Say which of the reader's offices and honours a correction has taken, and what holds now."""
    losses = list_own_losses(turn.session, turn.me, sent)
    in_force = find_applied_version(turn.session, sent.occasion)
    if not (losses and in_force):
        return Markup()
    t = turn.t
    own = list_own_unit_ids(turn.me, sent.occasion.cluster_id)
    sentences = (
        t("After the correction, your unit is no longer proposed for: %(name)s.", name=x.honour)
        if x.honour
        else t(
            "After the correction, your unit is no longer %(office)s.",
            office=_name_line(turn, sent, x.matter),
        )
        for x in losses
    )
    matters = {loss.matter for loss in losses}
    lines = format_lines(turn, read_version(turn.session, in_force), own, keys=matters)
    return join_paragraphs(join_lines(*sentences), lines)


def ask_objection(sent: SentWriteUp, t: Translator) -> Screen:
    """Ask a unit what is wrong."""
    layout = Layout(
        sent.title,
        question=t("What is not right? The head and the other units will read it."),
        placeholder=t("Reason"),
    )
    return compose(
        layout,
        make_rows(back_button(t, "writeup.sent", *sent.occasion)),
        route=pack("writeup.wrong", sent.version_id),
        asks=pack("writeup.why", sent.version_id),
    )


def confirm_objection(sent: SentWriteUp, why: str, t: Translator) -> Screen:
    """Show the typed objection for confirmation."""
    rows = make_rows(
        button(t("Send to the head"), "writeup.object", sent.version_id, style="primary"),
        button(t("Other words"), "writeup.wrong", sent.version_id, role="link"),
        back_button(t, "writeup.sent", *sent.occasion),
    )
    layout = Layout(sent.title, body=quote(why), question=t("Send this objection?"))
    route = pack("writeup.objection", sent.version_id)
    return compose(layout, rows, route=route, kept={OBJECTION: why})


# -- the head's screen ----------------------------------------------------------------------------


def render_state(turn: Turn, sent: SentWriteUp, checkpoint: ChainHead | None) -> Screen:
    """Tell the head what has become of a version, and what she can do."""
    t = turn.t
    occasion = sent.occasion
    may_correct = may_write_up(turn.me, occasion) and is_correctable(turn.session, sent)
    correction = may_correct and button(t("Correct the write-up"), "writeup.show", *occasion)
    if sent.state is WriteUpState.APPLIED:
        papers = button(t("Get the minutes"), "chair.papers", occasion.meeting_id, style="primary")
        next_steps = button(t("What comes next"), "chair.show", occasion.meeting_id)
        rows = make_rows(papers, next_steps, _offer_sending_page(turn, sent), correction)
    elif correction and sent.state is not WriteUpState.WAITING:
        rows = make_rows(replace(correction, style="primary"))
    else:
        rows = make_rows(correction)

    layout = Layout(
        sent.title,
        status=_name_state(turn, sent),
        body=join_paragraphs(list_objections(turn, sent), _explain_state(turn, sent)),
        footnote=describe_checkpoint(checkpoint, turn.today, t),
    )
    return compose(layout, rows)


def _explain_state(turn: Turn, sent: SentWriteUp) -> Markup:
    t = turn.t
    if sent.state is WriteUpState.APPLIED:
        return join_lines(
            t("Everything is recorded, and the minutes are ready."),
            sent.objections
            and t("They print an objection until its unit confirms a corrected version."),
        )
    if sent.state is WriteUpState.REPLACED or has_lapsed(turn.session, sent):
        return _explain_lapse(turn, sent)
    if sent.state is WriteUpState.OBJECTED:
        return t(
            "Please correct it, or send it again as it is. Either way another unit has to confirm."
        )
    if sent.state is WriteUpState.FAILED:
        return t(
            "Something has changed since you sent it, so it was not recorded. Please check it, "
            "and send it again."
        )

    needs = sent.list_open_needs(turn.now)
    if all(need.may_lapse for need in needs):
        return t(
            "It is recorded once another unit confirms, or after %(day)s if none objects.",
            day=t.day(sent.answer_by, turn.now),
        )
    return join_lines(*list_needs(turn, sent.outcome, needs))


def _offer_sending_page(turn: Turn, sent: SentWriteUp) -> Button | None:
    """Offer to send the photo of the signed agreement, if the write-up has come without one."""
    agreement = _find_agreement(turn, sent)
    if agreement is None or agreement.complete or any(unit.sha256 for unit in agreement.units):
        return None
    if not may_lead_signing(turn.me, agreement.cluster_id, agreement.year):
        return None
    return button(
        turn.t("Photo of the signed agreement"), "agreement.unit", agreement.agreement_id, 0
    )
