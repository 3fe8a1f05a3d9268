"""What the methods of a bot use: its view of the engine, and the encoding of its requests."""
