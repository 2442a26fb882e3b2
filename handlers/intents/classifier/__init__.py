"""Small models that read a sentence; `make intents` trains them on `tests/intents/training`."""
