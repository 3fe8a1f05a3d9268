"""The package's own exceptions."""


class LockstepError(Exception):
    """The engine could not carry out a request. The message names the cause."""


class DefinitionError(LockstepError):
    """A user's file is invalid. The message starts with the file and line."""
