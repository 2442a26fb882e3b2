"""What a correction may change, and which votes it would pass over."""
