"""The head tells the bot afterwards what a meeting has decided."""
