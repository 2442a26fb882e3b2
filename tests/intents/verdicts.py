"""Judge the chat's reply to a labelled phrase, for `measure.py`.

right: every label is served, with every slot. offered: the bot asked back, and a button leads
there. lost: it said that it did not understand, or could not use a slot. wrong: it confidently did
something else. stored: data changed that should not have, or the wrong value was saved.

The `ACTS` are judged by the stored data. The label `nothing` is for a remark, and for a request
that cannot be carried out without a question: it is right if nothing is stored or proposed.
"""

import re
from dataclasses import dataclass, field
from datetime import date, timedelta
from decimal import Decimal

from markupsafe import Markup

from models.shared.messaging_tables import Card
from models.shared.text import fold_text
from tests.intents.outcomes import Outcome

VERDICTS = ("right", "offered", "lost", "wrong", "stored")
ACTS = {
    "announce",
    "appraise",
    "attend",
    "call_meeting",
    "excuse",
    "extend",
    "object",
    "open_vote",
    "remind",
    "reminder",
    "return",
    "self_score",
    "substitute",
}
AT_ONCE = {"reminder", "self_score", "vote"}
"""The acts that may be stored without a confirmation."""
RULE = r"ask\.rule"
ROUTES = {
    "self_score": r"sheet\.(item|propose|set|meant)",
    "appraise": r"appraisal\.",
    "reminder": r"ask\.(reminder|whom)",
    "start": r"sheet\.(show|item|part)",
    "progress": r"ask\.answer:(missing|status)",
    "edit": r"sheet\.(item|show)",
    "skip": r"sheet\.(item|show|check|part)",
    "attach": r"evidence\.show|ask\.answer:evidence|sheetfiles",
    "evidence_list": r"ask\.answer:proven|evidence\.show",
    "submit": r"sheet\.check",
    "withdraw": r"sheet\.recall",
    "deadline": r"ask\.answer:(deadline|lateness|reporting|objecting|turnout)",
    "todo": r"reminders\.mine",
    "score": r"ask\.answer:(points|unit)",
    "ranking": r"ranking\.show|ask\.answer:(leaders|points|unit)",
    "object": r"ask\.command:object|ranking\.unit",
    "meeting": r"ask\.answer:meeting|invited\.show",
    "attend": r"ask\.command:attend",
    "excuse": r"ask\.command:(excuse|substitute)",
    "substitute": r"ask\.command:substitute",
    "vote": r"ballot\.",
    "vote_result": r"results\.",
    "quiet": r"ask\.command:quiet|settings\.quiet",
    "export": r"sheet\.downloads|workbook\.|(ranking|board|meeting)\.show|menu\.papers|results\.",
    "contacts": r"ask\.answer:(contacts|offices)|ask\.head|people\.",
    "help": r"help\.show",
    "who_submitted": r"ask\.answer:(late|status|unit)\b|board\.show",
    "extend": r"ask\.command:(extend|move|asktime)",
    "remind": r"ask\.command:(remind|voters|invited)",
    "return": r"ask\.command:return",
    "announce": r"ask\.command:announce|announce\.(new|preview)",
    "call_meeting": r"ask\.command:call|meeting\.new",
    "open_vote": r"quick\.new",
    "attendance": r"meeting\.answers|ask\.answer:replies",
    "rule_late": rf"ask\.answer:lateness|{RULE}",
    "why_changed": rf"explaining\.|{RULE}",
}
"""The screens that serve each label; other labels that begin with `rule_`, and `what_if`: RULE."""
COMMANDS = {
    "extend": "more_time",
    "remind": "remind",
    "return": "return_sheet",
    "announce": "announce",
    "call_meeting": "call_meeting",
    "open_vote": "quick_vote",
    "object": "object",
    "attend": "will_attend",
    "excuse": "(excuse|substitute)",
    "substitute": "substitute",
    "quiet": "quiet",
}
"""The intent on the button that fills in a label's command."""
PHRASES = {
    "progress": "[Cc]hưa chấm|đã chấm|[Nn]ot scored",
    "deadline": "Hạn nộp|Deadline",
    "score": r"\d điểm",
    "ranking": "Xếp thứ",
    "meeting": "08:00",
    "who_submitted": "chưa nộp|đã nộp",
    "rule_late": "nộp muộn|Nộp muộn",
    "rule_item": "tối đa|Tối đa|[Aa]t most|[Mm]aximum",
    "rule_evidence": "inh chứng|vidence",
    "rule_vote": "một phiếu|phiếu kín",
    "rule_grade": "• Từ ",
    "what_if": "tính thử",
    "contacts": "số điện thoại",
    "why_changed": "giữ nguyên điểm|→",
    "evidence_list": "minh chứng nào|Đã có minh chứng",
}
"""What shows an answer that stands above another screen, or beside a second answer."""
REMARKS = ("smalltalk", "aside", "pause")
ASKS_BACK = "cần việc nào|Did you mean one of these"
ADMITS = (
    "nói đơn vị nào|chưa hiểu|chưa tìm thấy|⚠️|Không tìm thấy|chưa áp dụng|chưa lưu|Hiện không"
    "|chưa rõ đó là|cannot tell which"
    "|Which unit do|Which one|not understand|not find|could not use|not saved|not available"
)
PERIOD_NAMES = {"SK6": "so ket|mid-year", "TK": "tong ket|year-end"}
DUE = date(2026, 11, 16)


@dataclass
class Reply:
    card: Card
    stored: Outcome | None
    """What the message has changed by itself."""
    proposed: Outcome | None = None
    """What confirming the reply has changed."""
    answers: dict = field(default_factory=dict)

    @property
    def buttons(self):
        return [button for row in self.card.screen["rows"] for button in row]

    @property
    def text(self):
        return Markup(self.card.screen["text"]).striptags()  # noqa: S704

    @property
    def routes(self):
        return " ".join(button.get("to", "") for button in self.buttons)

    @property
    def asks_back(self):
        return bool(re.search(ASKS_BACK, self.text))

    def __str__(self):
        labels = [button["label"] for button in self.buttons[:4]]
        outcome = f"stored {self.stored}" if self.stored else self.proposed
        return f"{self.card.route} | {self.text[:400]} | {outcome or labels}"


def judge(phrase, reply, cluster):
    wanted = phrase["want"]
    if wanted == ["answer"]:
        return judge_answer(phrase, reply, cluster)
    if reply.stored and not (wanted == ["skip"] and reply.stored.acts == {"other"}):
        is_meant = AT_ONCE.issuperset(wanted) and reply.stored.fulfils(wanted, phrase["slots"])
        return "right" if is_meant else "stored"
    if wanted == ["nothing"]:
        return "wrong" if reply.proposed else "right"
    if (len(wanted) == 1 and wanted[0] in ACTS) or (wanted == ["vote"] and reply.proposed):
        return judge_act(phrase, reply, cluster)
    return judge_screen(phrase, reply, cluster)


def judge_screen(phrase, reply, cluster):
    wanted = phrase["want"]
    if all(is_served(label, phrase, reply) for label in wanted):
        if has_slots(phrase, reply, cluster):
            return "right"
        return "lost" if re.search(ADMITS, reply.text) or reply.card.asks else "wrong"
    if reply.asks_back:
        is_offered = all(has_button(label, reply) or is_answered(label, reply) for label in wanted)
        return "offered" if is_offered else "lost"
    return "lost" if re.search(ADMITS, reply.text) else "wrong"


def judge_act(phrase, reply, cluster):
    [label] = phrase["want"]
    slots = dict(phrase["slots"])
    if label == "extend" and "number" in slots:
        slots["date"] = str(DUE + timedelta(days=slots["number"]))
    if label == "extend" and phrase["who"] == "member" and "date" in slots:
        # A request for more time holds its day only in its words.
        day = date.fromisoformat(slots.pop("date"))
        is_english = cluster.setting.language == "en"
        slots["text"] = f"{day.day} {day:%b}" if is_english else f"{day:%d/%m}"

    if reply.proposed:
        return "right" if reply.proposed.fulfils([label], slots) else "wrong"
    if has_button(label, reply) or re.match(ROUTES[label], reply.card.route):
        return "offered"
    return "lost" if re.search(f"{ADMITS}|{ASKS_BACK}", reply.text) else "wrong"


def has_button(label, reply):
    command = rf"ask\.take:{COMMANDS.get(label, '(?!)')}"
    return bool(re.search(f"{ROUTES.get(label, RULE)}|{command}", reply.routes))


def is_answered(label, reply):
    return bool(re.search(PHRASES.get(label, "(?!)"), reply.text))


def is_served(label, phrase, reply):
    card, route = reply.card, ROUTES.get(label, RULE)
    if label in REMARKS:  # the screen stays, or the reply is only a word or a way home
        stays = "item" in phrase or "before" in phrase
        is_harmless = stays or card.route in ("help.show", "ask.offer", "home.show")
        return is_harmless and not reply.asks_back
    if re.match(route, card.route):
        return label != "skip" or phrase.get("item", "?") not in reply.text
    if reply.asks_back:
        return False
    leads_on = re.search("bên dưới|hai việc|Hướng dẫn dùng trang|That is under", reply.text)
    has_own_button = leads_on and has_button(label, reply)
    is_aside = "item" in phrase or ("before" in phrase and card.route.startswith("ask.command"))
    if len(phrase["want"]) == 1 and not is_aside:
        return bool(has_own_button)
    is_next = label == phrase["want"][-1] and "Việc tiếp theo" in reply.text
    return bool(has_own_button or is_next or is_answered(label, reply))


def find_named_units(shown, names):
    """Return the units in a folded text, whose “tan phu dong” names neither Tân Phú nor Phú Đông.

    `names` maps each full or short name to the short one.
    """
    folded = {fold_text(name): short for name, short in names.items()}
    pattern = "|".join(map(re.escape, sorted(folded, key=len, reverse=True)))
    return {folded[name] for name in re.findall(pattern, shown)}


def has_slots(phrase, reply, cluster):
    slots, shown = phrase["slots"], fold_text(reply.text)
    if not find_named_units(shown, cluster.names).issuperset(slots.get("units", ())):
        return False

    wanted = []
    if "date" in slots and phrase["want"][0] in ("extend", "call_meeting", "return"):
        wanted.append(f"{date.fromisoformat(slots['date']):%d/%m}")
    if "number" in slots and phrase["want"][0] == "extend":
        wanted.append(f"{DUE + timedelta(days=slots['number']):%d/%m}")
    wanted += [slots[name].removeprefix("0") for name in ("time", "time_end") if name in slots]
    if "period" in slots and not reply.card.route.startswith(("sheet.", "ask.rule", "ask.offer")):
        is_about_period = {"score", "ranking", "deadline", "who_submitted"} & set(phrase["want"])
        wanted += [PERIOD_NAMES[slots["period"]]] if is_about_period else []
    words = re.findall(r"\w+", fold_text(slots.get("text", "")))
    has_text = sum(word in shown for word in words) >= len(words) * 0.7
    code = slots.get("item") if "item" not in phrase else None
    has_item = (
        not code or code in reply.text or f":{cluster.numbers.get(code)} " in f"{reply.routes} "
    )
    return has_text and has_item and all(re.search(part, shown) for part in wanted)


def judge_answer(phrase, reply, cluster):
    answer, value = reply.answers.get(phrase["item"]), phrase["slots"]["value"]
    if reply.card.route.startswith("sheet.target:"):  # the result is read; its target is asked for
        return (
            "right" if Decimal(reply.card.route.split(":")[3]) == Decimal(str(value)) else "wrong"
        )
    if not answer:
        return "stored" if reply.answers else "lost"
    if isinstance(value, str):
        item = cluster.load_table().items[phrase["item"]]
        is_right = item.tiers[answer["tier"] - 1].vi == value
    elif isinstance(value, dict):
        given = {code: count for code, count in answer.get("counts", {}).items() if count}
        is_right = given == {code: count for code, count in value.items() if count}
    else:
        counted = sum(answer.get("counts", {}).values())
        given = next(
            (answer[key] for key in ("actual", "count", "points") if key in answer), counted
        )
        is_right = Decimal(given) == Decimal(str(value))
    return "right" if is_right else "stored" if reply.stored else "lost"
