"""The keys of secret votes: their store, and places that a copy of the installation leaves out."""
