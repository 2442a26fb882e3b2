"""Who votes for a unit, and how that has changed."""
