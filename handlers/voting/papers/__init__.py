"""Ballots, minutes, the cluster's report and the dossier as papers."""
