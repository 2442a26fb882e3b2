"""The Zalo Bot and Official Account platforms. `bot/turns/zalo_chat` holds the conversation."""
