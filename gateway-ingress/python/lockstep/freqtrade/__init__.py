"""Runs a Freqtrade strategy as a bot. An independent implementation of its documented interface."""
