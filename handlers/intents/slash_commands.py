"""Read a `/command` that has no handler as a typed request."""

from dataclasses import replace

from handlers.intents.current_screen import Reply, TypingPlace, handle_control_word
from handlers.intents.definitions import load_matcher
from handlers.intents.facts import Facts
from handlers.intents.follow_ups import LastQuestion
from handlers.intents.parsing import grammar
from handlers.intents.parsing.splitting import read_message
from handlers.intents.reminder_requests import serve_reminder_request
from handlers.intents.replies import serve_requests
from handlers.turn import Turn
from models.shared.text import fold_text

_REMIND = ("remind", "nhac", "nhac viec", "nhac nho", "nhac toi", "remind me")


def serve_unknown_command(turn: Turn, name: str, place: TypingPlace) -> Reply:
    """Serve a command's name and the text after it. Neither ever answers an open question."""
    words = load_matcher().separate_words(fold_text(name).replace("_", ""))
    facts = Facts(turn)
    if name == "huy" and place.route == "home.show" and facts.cluster and facts.votes:
        words = ("huy", "bieu", "quyet")  # the home screen has nothing else to cancel
    control = grammar.match_control_phrase(words)
    if control and not turn.text and (obeyed := handle_control_word(turn, place, control)):
        return obeyed
    if " ".join(words) in _REMIND and turn.text and (reply := _schedule_reminder(turn, place)):
        return reply
    request = _spell_out(facts, " ".join(words))
    turn = replace(turn, text=f"{request} {turn.text}".strip(), kept={})
    return serve_requests(turn, read_message(turn, turn.text, LastQuestion()))


def _schedule_reminder(turn: Turn, place: TypingPlace) -> Reply | None:
    """Serve `/remind 9h mai …`, which is for its writer unless it names units."""
    verbs = ["", "set a reminder"]
    if not Facts(turn).look_up("remind"):  # without a time, the head reminds the units now
        verbs.append("remind me")
    for verb in verbs:
        worded = f"{verb} {turn.text}".strip()
        if reply := serve_reminder_request(replace(turn, text=worded), place, is_command=True):
            return reply
    return None


def _spell_out(facts: Facts, words: str) -> str:
    """Return what this person means by a command that is too short to be clear as a request."""
    if not facts.cluster:
        return words
    match words:
        case _ if words in _REMIND:
            if not facts.look_up("remind"):
                return "việc cần làm"
            return "nhắc các đơn vị bỏ phiếu" if facts.votes else "nhắc các đơn vị"
        case "chot" if facts.votes and not facts.turn.text:
            words = "kiểm phiếu"
        case "result" | "results" | "ket qua" if not facts.turn.text:
            return "kết quả biểu quyết" if facts.voted else "bảng xếp hạng"
    return words
