"""From a typed text to its words, and the days, hours and lengths of time that they name."""
