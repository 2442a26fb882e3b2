"""The words for the method by which the layers of scores become the final points."""

from markupsafe import Markup

from handlers.toolkit.i18n import Translator
from models.criteria.rules.settings import FinalScore, Layer
from models.scoring.rules.final_points import list_precedence
from models.shared.points import round_points


def label_score_layer(layer: Layer, t: Translator, *, of_periods: bool = False) -> Markup:
    """Return the name of a layer of points, such as “appraised”, also in a derived period."""
    return {
        Layer.SELF: t("from the periods") if of_periods else t("self-scored"),
        Layer.CROSS: t("cross-scored"),
        Layer.STANDING: t("appraised"),
        Layer.AGREED: t("agreed"),
    }[layer]


def describe_final_score(rule: FinalScore, t: Translator) -> Markup:
    """Say in one sentence how the final points are found."""
    return t("Final points %(method)s.", method=name_method(rule, t))


def name_method(rule: FinalScore, t: Translator) -> Markup:
    """Name a method by its weights, as shares of their sum, or by the order of its layers."""
    if rule.method != "weighted":
        layers = Markup(", ").join(label_score_layer(layer, t) for layer in list_precedence(rule))
        return t("in order of precedence: %(layers)s", layers=layers)

    whole = sum(rule.weights.values())
    shares = Markup(", ").join(
        f"{label_score_layer(layer, t)} {t.points(round_points(100 * weight / whole))}%"
        for layer in Layer
        if (weight := rule.weights.get(layer))
    )
    return t("by weight: %(shares)s", shares=shares)
