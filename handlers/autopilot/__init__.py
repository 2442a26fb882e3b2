"""What the calendar tells and asks by itself, and the settings for that."""
