"""The words for where a sent dossier differs from today's facts."""

from collections.abc import Sequence

from markupsafe import Markup

from handlers.i18n import Translator
from handlers.layout import Entry
from models.voting.queries.dossier_facts import NAME_SEPARATOR, Difference
from models.year.rules.dossier import FactKind

WARNINGS_SHOWN = 5


def warn_of_differences(differences: Sequence[Difference], t: Translator) -> tuple[Entry, ...]:
    """Return a warning row for each thing that has changed since the dossier was sent."""
    in_order = sorted(differences, key=lambda difference: list(FactKind).index(difference.kind))
    sentences = dict.fromkeys(_describe_difference(difference, t) for difference in in_order)
    return tuple(Entry(sentence, warns=True) for sentence in list(sentences)[:WARNINGS_SHOWN])


def _describe_difference(difference: Difference, t: Translator) -> Markup:
    match difference.kind:
        case FactKind.TABLE:
            return t("The score table has changed since the dossier was sent.")
        case FactKind.HONOUR:
            return t("The proposed honours have changed since the dossier was sent.")
        case FactKind.OFFICE:
            return t("The result of the election has changed since the dossier was sent.")
        case _:
            names = [
                (text or "").split(NAME_SEPARATOR) for text in (difference.sent, difference.now)
            ]
            changed = (pair for pair in zip(*names, strict=False) if pair[0] != pair[1])
            old, new = next(changed, (difference.sent, difference.now))
            return t("The dossier says “%(old)s”; it is “%(new)s” now.", old=old, new=new)
