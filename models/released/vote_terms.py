"""How 0.8.0 mended a quick vote's question after cutting it."""

import re

from models.shared.text import fold_text
from models.voting.rules.stated_terms import _MAJORITY, _SEATS

_CLAUSE_BREAK = re.compile(r"[;()\n]|,(?![0-9])")


def restore_terms(question: str, message: str) -> str:
    """Add to a question what its message says outside it about the majority or the seats."""
    for clause in _CLAUSE_BREAK.split(message):
        for pattern in (_MAJORITY, _SEATS):
            term = pattern.search(clause)
            if term and not pattern.search(question):
                is_own_clause = fold_text(question) not in fold_text(clause)
                question += f", {clause.strip() if is_own_clause else term[0]}"
    return question
