"""Find what a typed sentence names or asks for: units, items, periods, points and reminders."""
