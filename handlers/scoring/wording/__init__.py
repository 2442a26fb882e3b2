"""Items, sheets and score tables in the words that screens, letters and papers share."""
