"""The words for where a sent dossier differs from today's facts."""

from collections.abc import Sequence

from markupsafe import Markup

from handlers.documents.paper_content import to_paper_text
from handlers.toolkit.formatting import office_name
from handlers.toolkit.i18n import Translator
from handlers.toolkit.layout import Entry
from handlers.voting.wording.correction_words import state_reason
from models.dossier.queries.changed_decisions import ChangedHonour, ChangedOffice
from models.dossier.queries.dossier_facts import NAME_SEPARATOR, FactDifference
from models.dossier.rules.dossier import FactKind
from models.people.tables import ClusterKind
from models.shared.text import is_placeholder_name, lower_article

WARNINGS_SHOWN = 5


def warn_of_differences(differences: Sequence[FactDifference], t: Translator) -> tuple[Entry, ...]:
    """Return a warning row for each thing that has changed since the dossier was sent."""
    in_order = sorted(differences, key=lambda difference: list(FactKind).index(difference.kind))
    sentences = dict.fromkeys(_describe_difference(difference, t) for difference in in_order)
    return tuple(Entry(sentence, warns=True) for sentence in list(sentences)[:WARNINGS_SHOWN])


def _describe_difference(difference: FactDifference, t: Translator) -> Markup:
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


def describe_corrected_names(differences: Sequence[FactDifference], t: Translator) -> list[str]:
    """Return a submission's sentence for each corrected name, without the misspelling."""
    names = dict.fromkeys(
        _find_changed_name(difference)[1] for difference in differences if difference.kind.is_name
    )
    return [
        to_paper_text(t("The name “%(name)s” is now spelt correctly.", name=name))
        for name in names
        if not is_placeholder_name(name)
    ]


def describe_changed_honour(change: ChangedHonour, t: Translator) -> str:
    """Say in a submission which proposal is withdrawn or added, and why."""
    params = {"unit": change.unit_name, "honour": lower_article(t.pick(change.vi, change.en))}
    if change.is_withdrawn:
        sentence = t("The proposal of %(honour)s for %(unit)s is withdrawn.", **params)
        return _add_reason(sentence, change.why or t("A new vote did not pass").unescape(), t)
    if change.voted_at is None:
        return to_paper_text(t("A proposal of %(honour)s for %(unit)s is added.", **params))
    sentence = t(
        "A proposal of %(honour)s for %(unit)s is added, as voted on %(day)s.",
        day=t.date(change.voted_at),
        **params,
    )
    return _add_reason(sentence, change.why, t)


def describe_changed_office(change: ChangedOffice, kind: ClusterKind, t: Translator) -> str:
    """Say in a submission who was elected since the dossier was sent, and why."""
    sentence = t(
        "The result of the election is changed: %(unit)s is elected as %(office)s.",
        unit=change.unit_name,
        office=office_name(change.office, kind, t),
    )
    return _add_reason(sentence, change.why, t)


def _add_reason(sentence: Markup, why: str, t: Translator) -> str:
    return to_paper_text(
        Markup("{} {}").format(sentence, state_reason(why, t)) if why else sentence
    )


def _find_changed_name(difference: FactDifference) -> tuple[str, str]:
    """Return a name as it was sent and as it is now; the short name if only that has changed."""
    sent = difference.sent or ""
    now = difference.now or ""
    pairs = zip(sent.split(NAME_SEPARATOR), now.split(NAME_SEPARATOR), strict=False)
    return next((pair for pair in pairs if pair[0] != pair[1]), (sent, now))
