"""What only the scripts of released versions call. `models/released.py` leads old names here."""
