"""The version of the package, which is that of the engine."""

__version__ = "0.7.0"
