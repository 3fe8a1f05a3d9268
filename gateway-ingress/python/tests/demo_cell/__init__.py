"""Tests that share one running demo."""
