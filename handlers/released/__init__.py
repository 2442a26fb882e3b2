"""What only the scripts of released versions call. `models/released` leads old names here."""
