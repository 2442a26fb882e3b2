"""The toolkit that renders papers and reads files. Each paper lives with its subject."""
