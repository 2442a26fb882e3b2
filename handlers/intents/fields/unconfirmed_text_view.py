"""A question's screen while a typed text is only proposed: all its buttons are about that text."""

from markupsafe import Markup

from handlers.toolkit.formatting import bold, quote
from handlers.toolkit.i18n import Translator
from handlers.toolkit.layout import Layout, Status, to_html
from handlers.toolkit.screen import NO_WORDS, PageParts, Rows, Screen, button, compose, join_lines

CONFIRM = "ask.confirm"
APPEND = "ask.append"
DROP = "ask.drop"
_TEXT_SHOWN = 1200
"""Characters of the text; the question's own words must fit into the same message."""


def propose_text(
    question: Screen,
    text: str,
    digest: str,
    t: Translator,
    *,
    is_own: bool,
    doubt: Markup,
    is_long: bool,
) -> Screen:
    """Ask whether a text is to be saved or, if it concerns somebody else, to take effect."""
    label, prompt = (
        (t("Yes, save it"), t("Save this?"))
        if is_own
        else (t("Confirm"), t("Is this what you mean? It counts once you confirm."))
    )
    if is_long:
        prompt += " " + t("You can also send the next part, or choose No to start afresh.")
    choices = (button(label, CONFIRM, digest, style="primary"), button(t("No"), DROP, digest))
    return _cover_question(question, text, doubt or prompt, (choices,), t)


def offer_replace_or_append(
    question: Screen, text: str, digest: str, main: str, t: Translator, replacing: Markup
) -> Screen:
    """Ask what a further text is to do to the draft, which the question's screen shows.

    `replacing` is a label that says what would be replaced. It needs a row of its own.
    """
    label = replacing or t("Replace")
    choices = (
        button(t("Add to it"), APPEND, digest, style="primary" if main == APPEND else ""),
        button(label, CONFIRM, digest, style="primary" if main == CONFIRM else ""),
        button(t("No"), DROP, digest),
    )
    prompt = t("Add this to what you wrote before, or replace that?")
    rows = tuple((choice,) for choice in choices) if replacing else (choices,)
    return _cover_question(question, text, prompt, rows, t)


def _cut_middle(text: str) -> str:
    """Shorten a long text so that its end still shows what was added last."""
    if len(text) <= _TEXT_SHOWN:
        return text
    half = _TEXT_SHOWN // 2
    return f"{text[:half]}\n…\n{text[-half:]}"


def _recall_question(shown: Layout, t: Translator) -> Markup:
    """Quote the question that a text would answer, without the advice or list below it."""
    first_line = to_html(shown.question).partition("\n")[0]
    asked = Markup(first_line).striptags()  # noqa: S704 - escaped above
    return t("It would answer: “%(question)s”", question=asked) if asked else NO_WORDS


def _cover_question(
    question: Screen, text: str, prompt: Markup, choices: Rows, t: Translator
) -> Screen:
    shown = question.layout or Layout("", body=question.text)
    typed = quote(_cut_middle(text))
    layout = Layout(
        shown.title,
        shown.context,
        Status(t("Not saved yet"), "waiting"),
        figure=shown.figure,
        body=shown.body,
        entries=tuple(entry for entry in shown.entries if not entry.to),
        question=join_lines(
            bold(prompt), _recall_question(shown, t), t("You have just written:"), typed
        ),
        leads_with_question=True,
        section=shown.section,
        placeholder=shown.placeholder,
    )
    back = tuple((link,) for row in question.rows for link in row if link.role == "back")
    return compose(
        layout,
        (*choices, *back),
        route=question.route,
        topic=question.topic,
        takes=question.takes,
        page=PageParts(expects=question.page.expects),
    )
