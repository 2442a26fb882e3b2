"""The cells that each kind of item writes to and reads from a self-score workbook."""
