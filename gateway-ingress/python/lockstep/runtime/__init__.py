"""The Python end of the bridge between the engine and a bot. Not part of the public API."""
