import ast
import re
import unicodedata
from collections import Counter
from io import BytesIO

import pytest

from handlers.toolkit.i18n import Translator, compile_catalogue
from handlers.toolkit.notice_tone import find_tones, read_tone
from handlers.toolkit.screen import Button
from tests import words

TAGS = "b|i|u|s|code|pre|blockquote|tg-spoiler|a"
TAG = re.compile(rf"<(/?)({TAGS})((?: [a-z-]+=\"[^\"<>]*\")*)>")
PLACEHOLDER = re.compile(r"%\((\w+)\)[sd]")
COUNT = {"count"}
FILE_ENDING = re.compile(r"(?<![^\s(“])\.[a-z]{3,4}\b")
BROKEN_SPACING = re.compile(r"[(“] | [)”]|\bnhé[.!]\w")


@pytest.fixture(scope="module")
def findings():
    return words.in_the_code()


@pytest.fixture(scope="module", params=words.TRANSLATED)
def locale(request):
    return request.param


@pytest.fixture(scope="module")
def catalogue(locale):
    return words.catalogue(locale)


@pytest.fixture(scope="module")
def messages(catalogue):
    return [message for message in catalogue if message.id]


def ids_of(message):
    return list(message.id) if isinstance(message.id, tuple) else [message.id]


def texts_of(message):
    """What is translated; what is not is told by its own test."""
    return [text for text in forms_of(message) if text]


def forms_of(message):
    return list(message.string) if isinstance(message.string, tuple) else [message.string]


def placeholders(texts):
    return {name for text in texts for name in PLACEHOLDER.findall(text)}


def tags(text):
    return Counter(match[0] for match in TAG.finditer(text))


def is_well_formed(text):
    still_open = []
    for closing, name, _ in TAG.findall(text):
        if not closing:
            still_open.append(name)
        elif not still_open or still_open.pop() != name:
            return False
    rest = TAG.sub("", text)
    return not still_open and not re.search(r"[<>]|&(?!(?:amp|lt|gt|quot|#\d+);)", rest)


def test_every_message_can_be_found_in_the_code(findings):
    hidden = [f"{finding.file}:{finding.line}" for finding in findings if finding.id is None]

    assert hidden == [], "write the message out: no f-string, no +, no format() inside t()"


def test_the_catalogue_has_every_message_of_the_code_and_no_other(findings, catalogue, messages):
    wanted = {finding.id for finding in findings if finding.id is not None}

    assert {message.id for message in messages} == wanted, "run: python -m tests.words"
    assert not catalogue.obsolete


def test_a_message_is_not_said_both_with_and_without_a_plural(findings):
    ids = {finding.id for finding in findings if finding.id is not None}

    assert len({words.key(message_id) for message_id in ids}) == len(ids)


def test_the_file_is_as_the_tool_writes_it(locale, catalogue, findings):
    written = words.written(words.brought_in_line(catalogue, findings))

    assert words.path_of(locale).read_text("utf-8") == written, "run: python -m tests.words"


def test_every_message_is_translated(messages):
    assert [message.id for message in messages if not all(forms_of(message))] == []
    assert [message.id for message in messages if message.fuzzy] == []


def test_plural_messages_have_the_forms_of_their_language(catalogue, messages):
    wrong = [
        message.id
        for message in messages
        if len(forms_of(message)) != (catalogue.num_plurals if message.pluralizable else 1)
    ]

    assert wrong == []


def test_translations_keep_the_placeholders(messages):
    wrong = [
        message.id
        for message in messages
        for text in texts_of(message)
        if placeholders([text]) - COUNT != placeholders(ids_of(message)) - COUNT
        or placeholders([text]) & COUNT > placeholders(ids_of(message)) & COUNT
    ]

    assert wrong == []


def test_messages_can_be_filled(messages):
    unfillable = []
    for message in messages:
        for text in ids_of(message) + texts_of(message):
            try:
                _ = text % dict.fromkeys(placeholders(ids_of(message)) | COUNT, 1)
            except KeyError, TypeError, ValueError:
                unfillable.append(text)

    assert unfillable == [], "a literal percent sign is written %%"


def find_unfilled_messages(source):
    """Yield the line of each call whose keywords are not exactly its message's placeholders."""
    for call in (node for node in ast.walk(ast.parse(source)) if isinstance(node, ast.Call)):
        function, keywords = ast.unparse(call.func), {keyword.arg for keyword in call.keywords}
        is_plural = f".{function}".endswith(".t.n")
        if not (is_plural or f".{function}".endswith(".t")) or None in keywords:
            continue
        nodes = call.args[: 1 + is_plural]
        if nodes and all(isinstance(node, ast.Constant) for node in nodes):
            wanted = placeholders(node.value for node in nodes)
            if keywords != (wanted - (COUNT - keywords) if is_plural else wanted):
                yield call.lineno


def test_every_message_gets_the_keywords_of_its_placeholders(findings):
    files = sorted({finding.file for finding in findings if finding.file.endswith(".py")})
    wrong = [
        f"{file}:{line}"
        for file in files
        for line in find_unfilled_messages((words.ROOT / file).read_text("utf-8"))
    ]

    assert wrong == []


@pytest.mark.parametrize(
    ("call", "is_wrong"),
    [
        ('turn.t("Saved: %(title)s", title=x)', False),
        ('t.n("One of %(all)s", "%(count)s of %(all)s", 2, all=3)', False),
        ('turn.t("Saved: %(title)s", format_title=x)', True),
        ('t("Saved", title=x)', True),
        ('t.n("One of %(all)s", "%(count)s of %(all)s", 2)', True),
    ],
)
def test_a_missing_or_surplus_keyword_is_noticed(call, is_wrong):
    assert any(find_unfilled_messages(call)) == is_wrong


def test_translations_keep_the_tags_and_close_them(messages):
    wrong = [
        text
        for message in messages
        for text in ids_of(message) + texts_of(message)
        if tags(text) != tags(ids_of(message)[-1]) or not is_well_formed(text)
    ]

    assert wrong == []


def test_translations_keep_the_signs_that_the_program_acts_on(messages):
    def read_signs(text):
        return read_tone(text), find_tones(text), Button(text).leads_back

    wrong = [
        message.id
        for message in messages
        for text in texts_of(message)
        if read_signs(text) != read_signs(ids_of(message)[0])
    ]

    assert wrong == []


def test_translations_keep_the_line_breaks_at_their_ends(messages):
    def ends(text):
        return text[: len(text) - len(text.lstrip())], text[len(text.rstrip()) :]

    wrong = [
        message.id
        for message in messages
        for text in texts_of(message)
        if ends(text) != ends(ids_of(message)[0])
    ]

    assert wrong == []


def test_no_word_has_slipped_into_a_file_ending_or_behind_a_bracket(messages):
    wrong = [
        text
        for message in messages
        for text in texts_of(message)
        if BROKEN_SPACING.search(text)
        or not set(FILE_ENDING.findall(ids_of(message)[0])) <= set(FILE_ENDING.findall(text))
    ]

    assert wrong == []
    assert BROKEN_SPACING.search("Word ( nhé.docx)")
    assert FILE_ENDING.findall("Word ( nhé.docx), Excel (.xlsx)") == [".xlsx"]


def test_texts_are_in_one_form_of_unicode(messages):
    texts = [text for message in messages for text in ids_of(message) + texts_of(message)]

    assert [text for text in texts if not unicodedata.is_normalized("NFC", text)] == []


def test_vietnamese_keeps_the_register_of_officials():
    texts = [text for message in words.catalogue("vi") if message.id for text in texts_of(message)]

    assert [text for text in texts if re.search(r"\bbạn\b", text, re.IGNORECASE)] == []
    assert [text for text in texts if re.search(r"ẩn danh\s+tuyệt\s+đối", text.lower())] == []


def test_a_stray_tag_or_sign_is_noticed():
    assert is_well_formed('<b>x</b> &amp; <a href="https://x.vn">y</a>')
    assert not is_well_formed("<b>x")
    assert not is_well_formed("<b><i>x</b></i>")
    assert not is_well_formed("x</b>")
    assert not is_well_formed("1 < 2")
    assert not is_well_formed("A & B")
    assert not is_well_formed("<h1>x</h1>")


def test_messages_are_found_wherever_they_stand():
    source = """
def view(t, turn, n, late):
    t("outer %(x)s", x=shown(t("inner"), n))
    turn.t("of a turn")
    t("yes" if late else "no")
    t("long "
      "text")
    t.n("one", "many", n)
    turn.t.n("1", "2", n)
    t(LABELS[n])
    other.n("not", "this", n)
LABELS = {1: N_("marked")}
class Late(Refusal):
    words = "of a refusal"
class Few(Refusal):
    words = ("one is missing", "%(count)s are missing")
"""
    message_ids = {finding.id for finding in words.in_source(source, "x.py")}

    assert message_ids == {
        *("outer %(x)s", "inner", "of a turn", "yes", "no", "long text", "marked", "of a refusal"),
        *(("one", "many"), ("1", "2"), ("one is missing", "%(count)s are missing")),
    }


@pytest.mark.parametrize(
    "call",
    ['t(f"x {y}")', 't("x" + y)', 't("x {}".format(y))', 't("x %s" % y)', "t.n(a, b, 1)", "N_(*x)"],
)
def test_a_message_that_cannot_be_found_is_reported(call):
    assert [finding.id for finding in words.in_source(call, "x.py")] == [None]


def test_new_ids_are_added_and_old_words_kept():
    old = words.Catalog("vi")
    old.add("kept", "giữ")
    old.add("gone", "bỏ")
    old.add(("unit", "units"), ("đơn vị",))
    findings = [
        words.Finding("new", "handlers/b.py", 1),
        words.Finding("kept", "handlers/a.py", 2),
        words.Finding("kept", "handlers/a.py", 9),
        words.Finding(("unit", "units"), "handlers/a.py", 3),
    ]
    new = words.brought_in_line(old, findings)

    assert [(message.id, message.string) for message in new if message.id] == [
        ("kept", "giữ"),
        (("unit", "units"), ("đơn vị",)),
        ("new", ""),
    ]
    assert words.written(new).count("#: handlers/a.py\n") == 2


@pytest.mark.parametrize("locale", words.TRANSLATED)
def test_the_program_has_every_translation_of_a_catalogue(locale):
    messages = [message for message in words.catalogue(locale) if message.id]
    with words.path_of(locale).open("rb") as file:
        catalogue = compile_catalogue(file)
    translated = [
        (catalogue.ngettext(*message.id, 2),)
        if message.pluralizable
        else catalogue.gettext(message.id)
        for message in messages
    ]

    assert translated == [message.string for message in messages]


def test_only_finished_messages_without_a_context_are_shown():
    text = (
        '#, fuzzy\nmsgid "draft"\nmsgstr "nháp"\n\n'
        'msgid "open"\nmsgstr "mở"\n\n'
        'msgctxt "state"\nmsgid "open"\nmsgstr "đang mở"\n\n'
        'msgid "last"\nmsgstr "cuối"'
    )

    t = Translator("vi", compile_catalogue(BytesIO(text.encode())))
    assert [t("draft"), t("open"), t("last"), t("")] == ["draft", "mở", "cuối", ""]


@pytest.mark.parametrize("synonym", ["conference", "outcome", "count minutes"])
def test_english_has_one_word_for_a_meeting_a_result_and_the_voting_minutes(messages, synonym):
    texts = [re.sub(r"%\(\w+\)s", "", text) for message in messages for text in ids_of(message)]

    assert [text for text in texts if synonym in text.lower()] == []
