"""The criteria, sheets and score table as official papers and as pictures."""
