"""Votes by hands or on paper, and who confirms them."""
