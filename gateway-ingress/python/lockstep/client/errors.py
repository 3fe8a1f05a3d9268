"""The client's exceptions."""

from __future__ import annotations

import json
from typing import Any

from lockstep.errors import LockstepError


class ClientError(LockstepError):
    """The base of the client's exceptions."""


class EdgeUnreachableError(ClientError):
    """The edge did not respond. A command that raises this was not sent."""


class OutcomeUnknownError(ClientError):
    """A command may or may not have been executed. Repeating it with this `idempotency_key` is safe."""

    def __init__(self, request: str, idempotency_key: str, cause: str) -> None:
        super().__init__(
            f"{request} may or may not have been executed ({cause}). Repeat it with idempotency_key={idempotency_key!r}"
        )
        self.idempotency_key = idempotency_key


class ApiError(ClientError):
    """The edge rejected a request. `reason` is the engine's rejection reason, and `field` the invalid field."""

    def __init__(self, problem: dict[str, Any]) -> None:
        super().__init__(f"{problem['detail']}. {problem.get('remedy', '')}".strip())
        self.status: int = problem["status"]
        self.type: str = problem.get("type", "")
        self.reason: str | None = problem.get("reason")
        self.field: str | None = problem.get("field")


def error_of(status: int, body: bytes) -> ClientError:
    """The exception for an error response. One that is not a problem document comes from a proxy or another server."""
    try:
        return ApiError(json.loads(body))
    except (ValueError, KeyError, TypeError):
        return EdgeUnreachableError(f"the response is HTTP {status}, but not from an edge: check the URL and any proxy")
