"""The process and its machine: event loop, limits, signals, logs, and why a command refuses."""
