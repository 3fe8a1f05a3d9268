"""The classes and functions that a strategy imports from `freqtrade`. Freqtrade defines their names."""
