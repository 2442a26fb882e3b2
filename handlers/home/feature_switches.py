"""The head chooses which optional features the cluster uses."""

from handlers.toolkit import on
from handlers.toolkit.i18n import N_, Translator
from handlers.toolkit.layout import Entry, Layout, Status
from handlers.toolkit.layout_parts import make_rows
from handlers.toolkit.navigation import make_back_row, make_home_row
from handlers.toolkit.route import pack
from handlers.toolkit.screen import Screen, button, compose, join_lines
from handlers.toolkit.turn import Turn
from models.people.access import Right, require_right
from models.people.queries.features import load_features
from models.people.rules.features import Feature
from models.people.tables import Cluster
from models.reminders.actions.features import switch_feature
from models.reminders.queries import count_owing_units
from models.scoring.actions.sheets.parts import require_item_by_item
from models.shared.topic_names import make_cluster_topic

_WORDS = {
    Feature.CONSULTATION: (
        N_("Comments on drafts"),
        N_("Units comment on a draft, article by article."),
    ),
    Feature.REGISTRATION: (
        N_("Registration and targets"),
        N_("Units register titles and targets, and report on them."),
    ),
    Feature.MOVEMENTS: (
        N_("Movements"),
        N_("The head launches a movement; units join it and report their progress."),
    ),
    Feature.PRACTICES: (N_("Good practices"), N_("Units share what has worked for them.")),
    Feature.REPORTS: (
        N_("Unit reports"),
        N_("Units submit a written report at mid-year and at year-end."),
    ),
    Feature.CROSS: (
        N_("Cross-scoring"),
        N_("Units score the sheets of other units, as they are assigned."),
    ),
}


@on.show("features.list")
def list_features(turn: Turn, cluster_id: int) -> Screen:
    """List the features with their states."""
    require_right(turn.me, cluster_id, Right.RUN)
    t = turn.t
    used = load_features(turn.session, cluster_id)
    buttons = {
        feature: button(t(_WORDS[feature][0]), "features.show", cluster_id, feature.value)
        for feature in Feature
    }
    layout = Layout(
        t("Optional features"),
        body=t("Switch on only what the cluster uses."),
        entries=tuple(
            Entry(choice.label, status=_describe_state(t, on=feature in used), to=choice.to)
            for feature, choice in buttons.items()
        ),
    )
    required = turn.session.get_one(Cluster, cluster_id).item_by_item
    rule = button(
        ("✅ " if required else "⬜ ") + t("Units must score item by item"),
        "features.singly",
        cluster_id,
        int(not required),
        role="menu",
        badge=_describe_state(t, on=required),
    )
    rows = ((rule,), make_home_row(t))
    return compose(
        layout, rows, route=pack("features.list", cluster_id), topic=make_cluster_topic(cluster_id)
    )


@on.show("features.show")
def explain_feature(turn: Turn, cluster_id: int, feature: Feature) -> Screen:
    """Explain a feature, and what switching it off would do to running work."""
    require_right(turn.me, cluster_id, Right.RUN)
    t = turn.t
    on = feature in load_features(turn.session, cluster_id)
    (name, purpose) = _WORDS[feature]
    owing = count_owing_units(turn.session, cluster_id, feature, turn.now)
    body = join_lines(
        t(purpose),
        on
        and t("Switching it off deletes nothing: everything returns when you switch it on again."),
        owing
        and t(
            "Units with unfinished work here: %(count)s. They would no longer be reminded.",
            count=owing,
        ),
    )
    words = t("Switch this feature off") if on else t("Switch this feature on")
    style = "" if on else "primary"
    switch = button(words, "features.switch", cluster_id, feature.value, int(not on), style=style)
    rows = make_rows(switch, make_back_row(t, "features.list", cluster_id))
    layout = Layout(t(name), status=_describe_state(t, on=on), body=body)
    return compose(layout, rows, route=pack("features.show", cluster_id, feature.value))


@on.act("features.switch")
def set_feature(turn: Turn, cluster_id: int, feature: Feature, on: bool) -> Screen:
    """Switch a feature on or off."""
    t = turn.t
    switch_feature(turn.session, turn.me, cluster_id, feature, turn.now, on=on)
    name = t(_WORDS[feature][0])
    notice = (
        t("✅ Switched on: %(name)s.", name=name)
        if on
        else t("✅ Switched off: %(name)s.", name=name)
    )
    return list_features(turn, cluster_id).with_notice(notice)


@on.act("features.singly")
def set_item_by_item(turn: Turn, cluster_id: int, required: bool) -> Screen:
    """Set whether units must answer each item of their sheets by itself."""
    require_item_by_item(turn.session, turn.me, cluster_id, turn.now, required=required)
    notice = (
        turn.t("✅ From now on, units answer each item separately.")
        if required
        else turn.t("✅ Units can confirm a part's items together again.")
    )
    return list_features(turn, cluster_id).with_notice(notice)


def _describe_state(t: Translator, *, on: bool) -> Status:
    return Status(t("Switched on"), "good") if on else Status(t("Switched off"))
