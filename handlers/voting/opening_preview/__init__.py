"""What the head sees before votes open: their motions and terms, and who cannot vote yet."""
