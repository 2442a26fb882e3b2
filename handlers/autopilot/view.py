"""The screen that says what the calendar does by itself, and the buttons that change it."""

from collections.abc import Iterator, Sequence

from markupsafe import Markup

from handlers.toolkit.formatting import period_name
from handlers.toolkit.i18n import Translator
from handlers.toolkit.layout import Layout
from handlers.toolkit.layout_parts import make_rows
from handlers.toolkit.navigation import home_button
from handlers.toolkit.route import pack
from handlers.toolkit.screen import Button, Screen, button, compose, join_lines
from models.autopilot.queries.reviews import Opening, Review
from models.autopilot.rules import propose_postponement
from models.people.tables import Cluster, OpeningMode, ScoringScope
from models.shared.topic_names import make_cluster_topic


def render_settings(
    cluster: Cluster, reviews: Sequence[Review], t: Translator, *, is_head: bool
) -> Screen:
    """Say what the bot will do, and offer every other choice."""
    layout = Layout(
        t("What the bot does automatically"),
        context=cluster.name,
        body=_describe_settings(cluster, reviews, t),
    )
    rows = make_rows(*_list_choices(cluster, reviews, t, is_head=is_head), home_button(t))
    return compose(
        layout, rows, route=pack("autopilot.show", cluster.id), topic=make_cluster_topic(cluster.id)
    )


def render_receipt(cluster: Cluster, reviews: Sequence[Review], t: Translator) -> Screen:
    """Confirm a change by saying what the bot will do now."""
    layout = Layout(t("Noted"), body=_describe_settings(cluster, reviews, t), kind="success")
    change = button(t("Change this"), "autopilot.show", cluster.id)
    return compose(layout, make_rows(change, home_button(t)), route=change.to)


def _describe_settings(cluster: Cluster, reviews: Sequence[Review], t: Translator) -> Markup:
    if not cluster.reminds_of_reviews:
        return t(
            "The bot sends no calendar reminders and does not open self-scoring. It still sends "
            "reminders for periods and meetings that you set up yourself."
        )
    if cluster.scoring_scope is ScoringScope.NONE:
        return t(
            "The cluster does not score its units. The bot does not open self-scoring, but still "
            "sends meeting reminders."
        )

    planned = describe_next_opening(reviews, t)
    if planned:
        opening = planned
    elif cluster.opening_mode is OpeningMode.AUTOMATIC:
        opening = t(
            "The bot opens self-scoring two weeks before the calendar's deadline, once there is a "
            "date and a criteria table."
        )
    else:
        opening = t(
            "The bot does not open self-scoring automatically. The head or the deputy opens it."
        )
    skips_mid_year = cluster.scoring_scope is ScoringScope.NOT_MID_YEAR
    return join_lines(skips_mid_year and t("The cluster does not score at mid-year."), opening)


def _list_choices(
    cluster: Cluster, reviews: Sequence[Review], t: Translator, *, is_head: bool
) -> Iterator[Button]:
    if not cluster.reminds_of_reviews:
        if is_head:
            yield button(t("Remind by the calendar again"), "autopilot.reminders", cluster.id, 1)
        return

    for review in reviews:
        if review.opening and review.opening.is_announced:
            yield from offer_postponement(review, review.opening, t)
    if cluster.scoring_scope is not ScoringScope.NONE:
        is_automatic = cluster.opening_mode is OpeningMode.AUTOMATIC
        yield make_mode_button(cluster.id, t, automatic=not is_automatic)
    if is_head:
        for scope in ScoringScope:
            if scope is not cluster.scoring_scope:
                yield make_scope_button(cluster.id, scope, t)
        yield button(t("Stop calendar reminders"), "autopilot.reminders", cluster.id, 0)


def describe_next_opening(reviews: Sequence[Review], t: Translator) -> Markup:
    """Describe the first opening that the clock will carry out; empty if there is none."""
    planned = (describe_opening(review, review.opening, t) for review in reviews if review.opening)
    return next(planned, Markup())


def describe_opening(review: Review, opening: Opening, t: Translator) -> Markup:
    """Say when scoring will open, until when, and by which criteria."""
    return t(
        "On <b>%(day)s</b> the bot will open self-scoring for %(period)s, due %(due)s, using the "
        "%(year)s criteria.",
        day=t.day(opening.opens_at, review.now),
        period=period_name(review.code, review.calendar.year, t),
        due=t.day(opening.due_at, review.now),
        year=opening.table_year,
    )


def offer_postponement(review: Review, opening: Opening, t: Translator) -> list[Button]:
    """Return the button that postpones an opening, if its deadline leaves time for that."""
    later = propose_postponement(opening.opens_at, opening.due_at)
    if later is None:
        return []
    label = t("Open on %(day)s instead", day=t.short_date(later))
    calendar = review.calendar
    return [
        button(
            label,
            "autopilot.postpone",
            calendar.cluster_id,
            calendar.year,
            review.code.value,
            later,
        )
    ]


def make_mode_button(cluster_id: int, t: Translator, *, automatic: bool) -> Button:
    """Make the button that lets scoring open by itself, or the one that stops it."""
    label = t("Let the bot open it") if automatic else t("I will open it myself")
    return button(label, "autopilot.opening", cluster_id, int(automatic))


def make_scope_button(cluster_id: int, scope: ScoringScope, t: Translator) -> Button:
    """Make the button that chooses at which reviews the cluster scores."""
    labels = {
        ScoringScope.ALL: t("Score at both reviews"),
        ScoringScope.NOT_MID_YEAR: t("Score only at year-end"),
        ScoringScope.NONE: t("We do not score"),
    }
    return button(labels[scope], "autopilot.scoring", cluster_id, scope.value)
