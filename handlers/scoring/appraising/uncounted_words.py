"""Say that appraised points do not count under the cluster's method."""

from collections.abc import Iterable

from markupsafe import Markup

from handlers.toolkit.i18n import Translator
from handlers.toolkit.screen import NO_WORDS
from models.scoring.queries.appraisal import AppraisalDetails, AppraisedItem

_CODES_NAMED = 6


def warn_of_uncounted(
    view: AppraisalDetails, items: Iterable[AppraisedItem], t: Translator
) -> Markup:
    """Name those of the items whose appraisal changes no total; say nothing if all count."""
    codes = [item.label for item in items if item.code in view.uncounted.codes]
    if not codes:
        return NO_WORDS

    named = ", ".join(codes[:_CODES_NAMED])
    if more := codes[_CODES_NAMED:]:
        named += t("… and %(more)s more", more=len(more))
    if view.uncounted.awaits_peers:
        return t(
            "⚠️ The appraisal of %(codes)s counts only if no cross-scores are given.", codes=named
        )
    return t(
        "⚠️ Under the cluster's method, the appraisal of %(codes)s does not count towards the "
        "total.",
        codes=named,
    )
