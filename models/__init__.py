"""The domain: tables, rules, queries and actions. It has no chat, no `async` and no clock."""
