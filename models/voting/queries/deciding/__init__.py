"""What a cluster has decided, and has yet to decide."""
