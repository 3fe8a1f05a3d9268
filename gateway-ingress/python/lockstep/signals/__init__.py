"""Signal columns: their calculation, the look-ahead check, and the trades that they request. Needs pandas."""
