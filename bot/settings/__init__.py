"""Where `bot.config` finds an installation's folder and the settings entered in the browser."""
