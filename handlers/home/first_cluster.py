"""Start the first cluster in a chat: take the printed code, the answers and the confirmation."""

from dataclasses import asdict, replace

from handlers.home.first_cluster_form import (
    FIRST_CLUSTER,
    ClusterDraft,
    describe_new_cluster,
    find_choice,
    is_greeting,
    load_draft,
    map_choices,
    opens_with_greeting,
)
from handlers.home.home import reload_person, show_home
from handlers.toolkit import on
from handlers.toolkit.screen import Screen
from handlers.toolkit.turn import Turn
from models.admin.actions.first_cluster import start_first_cluster
from models.admin.refusals import ClusterExists, NoSuchOption
from models.admin.rules.unit_list import sounds_like_unit
from models.people.actions.signing_in import start_codes
from models.people.actions.signing_in.invitation_codes import extract_invitation_code
from models.shared.refusals import UnknownButton


def take_code(turn: Turn) -> Screen:
    """Begin a draft if the text holds a start code; whoever has one goes on with it."""
    code = extract_invitation_code(turn.text)
    if code and load_draft(turn.session, turn.chat_id, turn.today) is None:
        start_codes.use_start_code(turn.session, turn.user_id, code, turn.now)
    return show_home(turn)


@on.text("start.answer")
def take_answer(turn: Turn) -> Screen:
    """Take a text as the answer to the open question. Without a draft, it may be a code."""
    draft = load_draft(turn.session, turn.chat_id, turn.today)
    if draft is None or start_codes.holds_start_code(turn.session, turn.text):
        return take_code(turn)
    field = FIRST_CLUSTER.find_missing_field(draft)
    if field is None:
        return show_home(turn).with_notice(turn.t("Nothing has been done yet."))

    if field.name != "person" and is_greeting(turn.text):  # “Anh” and “Dung” are names, too
        return show_home(turn)
    if field.name == "name" and opens_with_greeting(turn.text):
        return show_home(turn)

    choices = map_choices(field.name, draft, turn.today, turn.t)
    answer = find_choice(turn.text, choices) if choices else turn.text
    if answer is None:
        return _take_more_units(turn, draft, asks_for_unit=field.name in ("head", "deputy"))
    return _save_draft(turn, FIRST_CLUSTER.apply_answer(draft, field.name, answer, turn.now))


def _take_more_units(turn: Turn, draft: ClusterDraft, *, asks_for_unit: bool) -> Screen:
    """Add a further list of units. Any other text may be a slip or a remark, so it is offered."""
    names = draft.list_new_units(turn.text)
    if len(names) > 1 and all(map(sounds_like_unit, names)):
        return _add_units(turn, draft, turn.text)
    units = map_choices("head", draft, turn.today, turn.t)  # her own is no choice for the deputy
    if not (names and asks_for_unit) or find_choice(turn.text, units):
        raise NoSuchOption

    draft.add_units(turn.text)  # what would be refused is not offered
    start_codes.save_answers(turn.session, turn.user_id, asdict(replace(draft, unlisted=turn.text)))
    return show_home(turn)


@on.act("start.add", light=True)
def add_unlisted_unit(turn: Turn) -> Screen:
    """Add the units whose names were not found in the list."""
    draft = _require_draft(turn)
    return _add_units(turn, draft, draft.unlisted) if draft.unlisted else show_home(turn)


def _add_units(turn: Turn, draft: ClusterDraft, text: str) -> Screen:
    longer = draft.add_units(text)
    notice = turn.t("✓ The list now has %(count)s units.", count=len(longer.list_units()))
    return _save_draft(turn, longer).with_notice(notice)


@on.act("start.choose", light=True)
def choose_answer(turn: Turn, name: str, place: int) -> Screen:
    """Take one of the answers that a question offers."""
    draft = _require_draft(turn)
    answers = list(map_choices(name, draft, turn.today, turn.t))
    if not 0 <= place < len(answers):
        raise UnknownButton
    return _save_draft(turn, FIRST_CLUSTER.apply_answer(draft, name, answers[place], turn.now))


@on.act("start.change", light=True)
def ask_again(turn: Turn, name: str) -> Screen:
    """Drop an answer, so that its question comes again."""
    field = FIRST_CLUSTER.get_field(name)
    return _save_draft(turn, replace(_require_draft(turn), **{field.name: ""}))


@on.act("start.create")
def create_first_cluster(turn: Turn) -> Screen:
    """Create the cluster that was read back, and show its head her home screen."""
    if turn.is_seated:
        return show_home(turn)  # pressed twice
    draft = _require_draft(turn)
    if FIRST_CLUSTER.find_missing_field(draft):
        return show_home(turn)

    new = describe_new_cluster(draft, turn.today)
    start_first_cluster(turn.session, turn.user_id, new, turn.now, turn.rng)
    turn = reload_person(turn)
    return show_home(turn).with_notice(turn.t("✅ The cluster is set up, and you are its head."))


def _require_draft(turn: Turn) -> ClusterDraft:
    """Return the chat's draft. Raises ClusterExists, since nothing else ends one."""
    draft = load_draft(turn.session, turn.chat_id, turn.today)
    if draft is None:
        raise ClusterExists
    return draft


def _save_draft(turn: Turn, draft: ClusterDraft) -> Screen:
    start_codes.save_answers(turn.session, turn.user_id, asdict(replace(draft, unlisted="")))
    return show_home(turn)
