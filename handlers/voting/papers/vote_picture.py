"""The results of a session's votes as pictures for the chat."""

from datetime import datetime

from handlers.documents.paper.typesetting import Data, typeset_png, unescape_text
from handlers.toolkit.i18n import Translator
from handlers.voting.wording import results_words
from handlers.voting.wording.motion_words import format_vote_number
from models.voting.queries.outcome.results import Result, SessionResults
from models.voting.rules.motion import YES, Method

LINES = 10
"""The most options that are drawn for one result: those with the most votes."""
TALLEST = 1750
"""Pixels, about: Telegram scales a taller picture down until a phone shows it too small."""
IN_FULL = 12
"""Up to this many results are drawn with their votes; more get two lines each."""
_HEAD = 190
_AROUND = 70
_TITLE = 36
_OUTCOME = 34
_VOTE = 36
_BASIS = 28
_TITLE_FITS, _OUTCOME_FITS, _BASIS_FITS = 58, 66, 76
"""Pixels of a line of each sort, and the characters that it takes."""


def count_vote_pictures(results: SessionResults, t: Translator) -> int:
    """Return how many pictures the results need: at least one."""
    return len(_split_into_pages(results, t))


def _split_into_pages(results: SessionResults, t: Translator) -> list[list[Result]]:
    """Split the results into pictures that a phone still shows large enough."""
    pages: list[list[Result]] = [[]]
    height = _HEAD
    brief = len(results.ended) > IN_FULL
    for result in results.ended:
        result_height = _estimate_height(_describe_result(result, t, brief=brief))
        if pages[-1] and height + result_height > TALLEST:
            pages.append([])
            height = _HEAD
        pages[-1].append(result)
        height += result_height
    return pages


def _estimate_height(drawn: Data) -> int:
    """Estimate the height of a drawn result in pixels."""
    votes = drawn["votes"]
    return (
        _AROUND
        + _TITLE * _count_lines(drawn["title"], _TITLE_FITS)
        + _OUTCOME * _count_lines(drawn["outcome"], _OUTCOME_FITS)
        + _VOTE * (len(votes) if isinstance(votes, list) else 0)
        + _BASIS * _count_lines(f"{drawn['form']} {drawn['basis']}", _BASIS_FITS)
    )


def _count_lines(text: object, line_length: int) -> int:
    return -(-len(str(text)) // line_length)


def render_vote_picture(
    results: SessionResults, t: Translator, now: datetime, leaf: int = 0
) -> bytes:
    """Return the results of page `leaf`, counted from 0, as a PNG that is 1080 pixels wide.

    Raises IndexError if there is no such page.
    """
    return typeset_png("vote_picture.typ", build_vote_picture_data(results, t, now, leaf))


def build_vote_picture_data(
    results: SessionResults, t: Translator, now: datetime, leaf: int = 0
) -> Data:
    """Return the picture's content for its template: all text, except the bars' lengths."""
    pages = _split_into_pages(results, t)
    brief = len(results.ended) > IN_FULL
    if not 0 <= leaf < len(pages):
        raise IndexError(leaf)
    return {
        "lang": t.locale,
        "title": unescape_text(t("RESULTS OF VOTES")),
        "subtitle": f"{results.cluster_name} · {results.title}",
        "results": [_describe_result(result, t, brief=brief) for result in pages[leaf]],
        "edition": unescape_text(t("Made at %(when)s", when=t.moment(now))),
        "leaf": f"{leaf + 1}/{len(pages)}" if len(pages) > 1 else "",
    }


def _describe_result(result: Result, t: Translator, *, brief: bool) -> Data:
    return {
        "place": format_vote_number(result),
        "title": unescape_text(results_words.format_result_title(result, t)),
        "form": unescape_text(results_words.name_voting_form(result.form, t)),
        "passed": result.passed or (result.is_consultative and result.count is not None),
        "outcome": unescape_text(results_words.describe_outcome(result, t)),
        "votes": [] if brief else _list_bars(result, t),
        "basis": unescape_text(results_words.abbreviate_outcome(result, t))
        if brief
        else _describe_basis(result, t),
    }


def _list_bars(result: Result, t: Translator) -> list[Data]:
    count = result.count
    if count is None or result.few or result.method is Method.COMMENT:
        return []
    keys = results_words.sort_option_keys(result)[:LINES]
    ranked = result.method is Method.RANK
    size = max(count.votes.values(), default=0) if ranked else results_words.get_base_size(result)
    return [
        {
            "name": results_words.name_choice(result, key, t, short=True),
            "votes": str(count.votes.get(key, 0)),
            "share": ""
            if ranked
            else results_words.format_percentage(count.votes.get(key, 0), size, t),
            "part": min(1000, count.votes.get(key, 0) * 1000 // size) if size else 0,
            "chosen": key in count.elected and (key == YES or not ranked),
        }
        for key in keys
    ]


def _describe_basis(result: Result, t: Translator) -> str:
    """Describe the turnout and the required majority in one line."""
    count = result.count
    if count is None:
        return ""
    turnout = t(
        "Entitled: %(entitled)s · present: %(present)s · collected: %(cast)s",
        entitled=count.sizes.entitled,
        present=count.sizes.present,
        cast=count.sizes.cast,
    )
    has_threshold = result.method not in (Method.RANK, Method.COMMENT)
    needs = results_words.describe_thresholds(result, t) if has_threshold else []
    parts = [turnout, *(t("Needed: %(what)s", what=need) for need in needs)]
    return " · ".join(map(unescape_text, parts))
