"""Sheets as worksheets: filled in by their unit, entered on its behalf, and appraised."""
