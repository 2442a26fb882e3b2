"""The ballot and its receipt, on a screen of their own or inside another message."""
