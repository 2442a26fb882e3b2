"""The head opens votes, follows them, extends them and ends them."""
