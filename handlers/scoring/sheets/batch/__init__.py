"""The filled tables of several units, which are sent together and confirmed in one list."""
