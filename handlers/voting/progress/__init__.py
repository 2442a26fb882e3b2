"""What the head sees of a running vote: who has voted, and what holds up its count."""
