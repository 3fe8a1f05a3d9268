"""Backtests, market history and a cell's log as pandas DataFrames."""
