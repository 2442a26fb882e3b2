"""What came of the votes: results, papers and the record."""
