"""Pick the points out of an English sentence that the classifier has found to give some."""

from typing import NamedTuple

from handlers.toolkit.grammar.english_times import NUMBER_WORDS
from handlers.toolkit.grammar.examples import UNIT
from handlers.toolkit.grammar.sentence import Sentence

_NUMBER = rf"(?:[0-9]{{1,3}}(?:\.[0-9]{{1,2}})?|{'|'.join(NUMBER_WORDS)})"
_NO_POINTS = (
    rf"(?:, )?(?:not|from|out of|instead of|rather than)(?: an?)? {_NUMBER}|(?:this|that|last) one"
)
_POINTS = (
    rf"(?P<number>{_NUMBER})"
    r"(?=$| (?:points?|marks?|for|on|under|off|from|is|i|seems|would|please|here|this|then)\b)"
)
"""Before any other word, a number may count something: “3 workshops”."""
_DEDUCTS = (
    "off|deduct|dock(?!.* to )|minus|loses?|(?:down|cut|lower|reduce|trim|drop) .*by"
    f"|(?<=xunit )down {_NUMBER}"
)
_UNCLEAR = (
    "not|no|dont|cant|never|isnt|wasnt|too|wrong|or|if|add|plus|more|less|fewer|extra|another|half"
    f"|lost|claim(?:s|ed)|gave|xperiod|twenty|thirty|up {_NUMBER}"
)


class StatedPoints(NamedTuple):
    """The one figure of a sentence, in words that an item's field reads."""

    clause: Sentence
    """The words up to the end of the figure's clause, which name the item."""
    points: str
    reason: str


def find_stated_points(sentence: Sentence) -> StatedPoints | None:
    """Read “hygiene is a 6, not a 9, no records”; None unless one figure plainly gives points."""
    if not sentence.is_english or "%" in sentence.text or len(sentence.list_values(UNIT)) > 1:
        return None

    clauses = list(sentence.drop(_NO_POINTS).split("[,;]|because|since"))
    clause = next((clause for clause in clauses if clause.find(_NUMBER)), None)
    if clause is None or clause.find(f"{_UNCLEAR}|{_NUMBER} .*{_NUMBER}"):
        return None

    match = clause.find(_POINTS)
    later = clauses[clauses.index(clause) + 1 :]
    is_deducted = clause.find(_DEDUCTS)
    if (
        match is None
        or any(x.find(_POINTS) for x in later)
        or (clause.find("by") and not is_deducted)
    ):
        return None

    number = match["number"]
    figure = NUMBER_WORDS.index(number) + 1 if number in NUMBER_WORDS else number
    return StatedPoints(
        sentence.cut(0, sentence.tokens.index(clause.tokens[-1]) + 1),
        f"deduct {figure} points" if is_deducted else f"{figure} points",
        later[0].typed_with_rest if later else "",
    )
