"""The question which of a file's tables is meant, for the head, the desk and the command line."""

from collections.abc import Sequence

from markupsafe import Markup

from handlers.toolkit.i18n import N_, Translator
from handlers.toolkit.screen import to_plain_text
from models.criteria.rules.transcript.model import ALL_TABLES, Transcript

WHICH_TABLE = N_("The file has several tables. Which one should be used?")
_NAME_SHOWN = 150


def label_tables(tables: Sequence[Transcript], t: Translator) -> dict[str, Markup]:
    """Label the answers by their values for the correction `table`: each table, then all as one."""
    labels = {
        str(at): t.n(
            "%(name)s (%(count)s line)",
            "%(name)s (%(count)s lines)",
            len(table.lines),
            name=to_plain_text(table.name, _NAME_SHOWN),
        )
        for at, table in enumerate(tables)
    }
    return {**labels, ALL_TABLES: t("All tables as one")}
