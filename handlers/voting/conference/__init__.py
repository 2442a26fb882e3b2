"""Running a meeting: what the chair's buttons do, the hall screen, and fetching the minutes."""
