"""What `bot.database` is built from, and the space on the disk."""
