"""What the calendar does by itself: begin a year, open its scoring, and ask what it lacks."""
