"""The administrator's pages and the standing body's desk: plain forms behind the page's guard."""
