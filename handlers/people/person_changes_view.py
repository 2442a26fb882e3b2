"""Screens that ask before a person is renamed, replaced or moved."""

from collections.abc import Sequence

from handlers.people.representatives_view import make_person_row, warn_of_headless_cluster
from handlers.toolkit.correction_preview import Correction, preview_correction
from handlers.toolkit.formatting import address_as_comrade, role_name
from handlers.toolkit.i18n import Translator
from handlers.toolkit.layout import Entry, Layout
from handlers.toolkit.navigation import home_button
from handlers.toolkit.paging import page_menu
from handlers.toolkit.route import pack
from handlers.toolkit.screen import (
    Screen,
    button,
    compose,
    join_paragraphs,
)
from models.people.queries.members import MemberUnit, Speaker
from models.shared.topic_names import make_cluster_topic
from models.voting.queries.rolls.leaving_voters import WaitingHandover


def ask_if_same_person(
    representative: Speaker,
    name: str,
    t: Translator,
    dossier_note: str,
    *,
    may_replace: bool,
) -> Screen:
    """Ask whether a typed name corrects this person's or names a successor."""
    replacement_note = (
        t(
            "If someone else takes over, %(who)s will lose access to the unit.",
            who=address_as_comrade(representative.name, t),
        )
        if may_replace
        else t("Only the head in office can give the seat to somebody else.")
    )
    correction = Correction(
        section=t("Correct the name"),
        change=f"{representative.name} → {name}",
        consequences=(
            t("The corrected name will appear in all lists and new documents."),
            dossier_note,
        ),
        stays=replacement_note,
        question=t("Is this the same person?"),
    )
    other = button(t("No, somebody else takes over"), "moving.replace", representative.mandate_id)
    return preview_correction(
        correction,
        button(t("Yes, correct the name"), "moving.name", representative.mandate_id),
        pack("people.person", representative.mandate_id),
        t,
        other_rows=((other,),) if may_replace else (),
        route=pack("moving.typed", representative.mandate_id),
        kept={"name": name},
    )


def ask_successor(representative: Speaker, t: Translator) -> Screen:
    """Ask for the name of the person who takes over the seat."""
    layout = Layout(
        t("Somebody else"),
        context=t("Current name: %(name)s", name=representative.name),
        question=t("Please type the full name of the person who takes over."),
        placeholder=t("Name"),
    )
    route = pack("moving.other", representative.mandate_id)
    return compose(layout, (make_person_row(representative, t),), route=route, asks=route)


def confirm_seat_handover(
    representative: Speaker,
    place: str,
    name: str,
    t: Translator,
    *,
    is_voting: bool,
    is_own: bool,
) -> Screen:
    """Ask before giving the seat to somebody else.

    `is_voting`: its holder has yet to cast an open vote. `is_own`: the reader is that holder, and
    keeps the seat until her successor joins.
    """
    if is_own:
        warning = t("⚠️ You have a vote to cast. The seat passes on only after you have voted.")
    else:
        warning = t("⚠️ A vote is open, which the successor cannot cast. It should be cast first.")

    consequence = (
        t("You represent the unit until that code is used. The unit and the head are then told.")
        if is_own
        else t(
            "%(who)s will lose access to this unit. Their past work is kept.",
            who=address_as_comrade(representative.name, t),
        )
    )
    body = join_paragraphs(
        t(
            "%(who)s becomes %(role)s of %(place)s and gets a code to pass on.",
            who=address_as_comrade(name, t),
            role=role_name(representative.role, t),
            place=place,
        ),
        consequence,
        is_voting and warning,
    )
    layout = Layout(
        t("Replace %(former)s with %(name)s?", former=representative.name, name=name), body=body
    )
    rows = (
        (
            button(
                t("Replace the person"),
                "moving.replace",
                representative.mandate_id,
                style="primary",
            ),
        ),
        make_person_row(representative, t),
    )
    return compose(
        layout, rows, route=pack("moving.named", representative.mandate_id), kept={"name": name}
    )


def ask_new_unit(
    representative: Speaker, cluster_id: int, units: Sequence[MemberUnit], page: int, t: Translator
) -> Screen:
    """Ask to which unit the person moves."""
    others = [unit for unit in units if unit.unit_id != representative.unit_id]
    current = page_menu(others, page, "moving.units", representative.mandate_id)
    layout = Layout(
        t("Which unit does this person represent from today?"),
        context=representative.name,
        entries=tuple(
            Entry(unit.short_name, to=pack("moving.to", representative.mandate_id, unit.unit_id))
            for unit in current.rows
        ),
    )
    rows = (*current.turning, make_person_row(representative, t))
    return compose(layout, rows, route=current.route, topic=make_cluster_topic(cluster_id))


def confirm_move(
    representative: Speaker, before: str, unit: MemberUnit, t: Translator, *, is_last_head: bool
) -> Screen:
    """Ask before moving the person to another unit."""
    footnote = (
        t("No new code is needed.")
        if representative.joined
        else t("Any unused codes will stop working; please create a new one afterwards.")
    )
    layout = Layout(
        t("Move %(who)s to another unit?", who=address_as_comrade(representative.name, t)),
        body=join_paragraphs(
            is_last_head and warn_of_headless_cluster(t),
            t(
                "From today, this person acts for %(new)s and loses access to %(old)s. Their past "
                "work is kept.",
                new=unit.name,
                old=before,
            ),
        ),
        footnote=footnote,
    )
    args = (representative.mandate_id, unit.unit_id)
    rows = (
        (button(t("🔁 Move"), "moving.move", *args, style="primary"),),
        make_person_row(representative, t),
    )
    return compose(layout, rows, route=pack("moving.to", *args), is_dialog=True)


def render_move_letter(place: str, t: Translator) -> Screen:
    """Render the letter to a person who now represents another unit."""
    title = t("From today on you represent %(place)s in the cluster.", place=place)
    return compose(Layout(title), ((home_button(t),),))


def render_waiting_successor_letter(waiting: WaitingHandover, t: Translator) -> Screen:
    """Render the letter to a voter whose successor has tried to join before her ballot is cast."""
    layout = Layout(
        t("Your successor is waiting for your vote"),
        context=waiting.unit,
        body=t(
            "Please vote first, so that the unit keeps its vote. Then ask %(name)s to enter the "
            "code again.",
            name=waiting.successor,
        ),
    )
    # As a main button it would make Zalo send the ballot in place of this letter.
    ballot = button(t("Open the ballot"), "ballot.show", waiting.motion_id)
    return compose(layout, ((ballot,),))
