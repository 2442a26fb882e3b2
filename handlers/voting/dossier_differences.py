"""The words for where a sent dossier differs from today's facts."""

from collections.abc import Sequence

from markupsafe import Markup

from handlers.documents.word import to_paper_text
from handlers.i18n import Translator
from handlers.layout import Entry
from models.shared.text import is_placeholder_name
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
            old, new = _find_changed_name(difference)
            return t("The dossier says “%(old)s”; it is “%(new)s” now.", old=old, new=new)


def summarise_differences(differences: Sequence[Difference], t: Translator) -> str:
    """Return the sentence by which a submission says what it corrects; nothing if nothing differs.

    A misspelling is not repeated: the paper gives only the right name.
    """
    kinds = {difference.kind for difference in differences}
    decisions = {
        FactKind.TABLE: t("the score table is corrected"),
        FactKind.HONOUR: t("the proposed honours are changed"),
        FactKind.OFFICE: t("the result of the election is changed"),
    }
    names = dict.fromkeys(_find_changed_name(each)[1] for each in differences if each.kind.is_name)
    parts = [words for kind, words in decisions.items() if kind in kinds]
    parts += (
        t("the name “%(name)s” is now spelt correctly", name=name)
        for name in names
        if not is_placeholder_name(name)
    )
    sentence = t("What is corrected: %(parts)s.", parts="; ".join(map(to_paper_text, parts)))
    return to_paper_text(sentence) if parts else ""


def _find_changed_name(difference: Difference) -> tuple[str, str]:
    """Return a name as it was sent and as it is now; the short name if only that has changed."""
    sent, now = difference.sent or "", difference.now or ""
    pairs = zip(sent.split(NAME_SEPARATOR), now.split(NAME_SEPARATOR), strict=False)
    return next((pair for pair in pairs if pair[0] != pair[1]), (sent, now))
