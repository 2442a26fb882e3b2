"""The running server: it starts the channels, and reports its health."""
