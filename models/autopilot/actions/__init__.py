"""What the clock, the head and the deputy change about the running year."""
