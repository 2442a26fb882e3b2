"""Papers for people in Zalo, whose bot cannot send files."""
