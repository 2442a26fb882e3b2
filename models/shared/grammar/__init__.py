"""The words and patterns that the readers of typed text share."""
