"""Questions about the cluster's rules, answered from its own table and texts."""
