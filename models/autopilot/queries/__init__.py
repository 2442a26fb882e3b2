"""What the calendar is about to do, and what keeps it from doing so."""
