"""Typed requests: what a sentence asks for, and the answer or the screen that it gets.

Fixed rules find the units, items and times in a message, and a small classifier gives each intent a
probability. A tagger finds a command's free text, such as its reason. The bot gives a reply that
has at least 80 %, and otherwise offers choices. The trained files are committed, because training
takes minutes. English sentences have a classifier and a tagger of their own.

Patterns read what has a fixed form: reminders, scores and replies to a screen. They fail on phrases
that their author has not seen, so each reader reports what it did not use, and
`models.shared.grammar.leftovers` decides whether to ask. A pretrained sentence encoder would be a
download of hundreds of megabytes.
"""
