"""The month's count of the Zalo bot's messages."""

from bot.zalo.quota import count_sent, lock_usage
from models.people.tables import AddressKind

WARNING = "đã dùng 4/5 số tin nhắn"


def set_count(stage, platform, sent):
    """Let both the bot and Zalo have counted so many messages in this month."""

    def store(session):
        lock_usage(session, AddressKind.ZALO_BOT, stage.clock()).sent = sent

    stage.do(store)
    platform._spent[f"{stage.clock():%Y-%m}"] = sent


def read_count(stage):
    return stage.do(lambda session: count_sent(session, AddressKind.ZALO_BOT, stage.clock()))
