"""Who votes for a unit whose voter is absent, late, new or not yet invited."""
