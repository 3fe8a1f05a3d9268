"""Blocking HTTP requests to the edge. Each has its own connection, so threads can share a transport."""

from __future__ import annotations

import http.client
import json
import time
import uuid
from contextlib import closing
from dataclasses import dataclass, field
from decimal import Decimal
from typing import Any
from urllib.parse import urlencode

from lockstep.client.address import Address
from lockstep.client.errors import ApiError, ClientError, EdgeUnreachableError, OutcomeUnknownError, error_of
from lockstep.client.values import Schemas, encode_fields

_RETRY_SECONDS = 0.25
_MAX_PAGE = 1000
# The edge generates its description for the first request, which takes far longer than any other read.
_DESCRIPTION_TIMEOUTS = 4


@dataclass(frozen=True)
class Request:
    """One call. The fields are the query of a GET, and otherwise the JSON body, unless there is `content`."""

    method: str
    path: str
    fields: dict[str, object] = field(default_factory=dict)
    content: bytes | None = None
    unwraps: bool = False
    """Whether to return only the response's `data`."""
    rows: int | float = 0
    """For a paged list, the number of rows to collect."""


class _NoResponseError(EdgeUnreachableError):
    """The request may have reached the edge."""


class Transport:
    """Sends requests, follows pages, and repeats a command until its outcome is known."""

    def __init__(self, address: Address, timeout: float) -> None:
        if not timeout > 0:
            raise ValueError(f"timeout must be a positive number of seconds, but is {timeout}")
        self.address = address
        self._timeout = timeout
        self._schemas: Schemas | None = None

    def schemas(self) -> Schemas:
        """Fetched on first use."""
        if self._schemas is None:
            document = self._exchange("GET", "/v1", None, {}, timeouts=_DESCRIPTION_TIMEOUTS)[1]
            if not isinstance(document, dict) or "components" not in document:
                raise ClientError(f"{self.address.authority} is not an edge of this version: check the URL")
            self._schemas = Schemas(document)
        return self._schemas

    def execute(self, request: Request) -> Any:
        """The decoded response."""
        fields = encode_fields(request.fields)
        key = fields.pop("idempotencyKey", None)
        operation = self.schemas().operation(request.method, request.path.partition("?")[0])
        target, body = request.path, request.content
        if request.rows:
            fields["limit"] = str(min(request.rows, _MAX_PAGE))
        if request.method == "GET" and fields:
            query = urlencode(
                {name: str(value).lower() if isinstance(value, bool) else value for name, value in fields.items()}
            )
            target += ("&" if "?" in target else "?") + query
        elif request.method != "GET" and body is None:
            body = json.dumps(fields, sort_keys=True).encode()  # a repeated command must have the same bytes
        if Schemas.is_command(operation):
            status, response = self._command(request.method, target, body, key)
        else:
            status, response = self._exchange(request.method, target, body, {})
        result = self.schemas().decode_response(operation, status, response)
        if request.rows:
            return self._pages(operation, result, request.rows)
        return result["data"] if request.unwraps else result

    def _pages(self, operation: dict[str, Any], page: dict[str, Any], limit: int | float) -> list[Any]:
        rows = list(page["data"])
        while len(rows) < limit and page.get("next"):
            page = self.schemas().decode_response(operation, *self._exchange("GET", page["next"], None, {}))
            rows += page["data"]
        rows = rows[: int(min(limit, len(rows)))]
        return [{**row["data"], "cursor": row["at"]} if "at" in row else row for row in rows]

    def _command(self, method: str, target: str, body: bytes | None, given_key: object) -> tuple[int, Any]:
        key = str(uuid.uuid4() if given_key is None else given_key)
        deadline = time.monotonic() + self._timeout
        doubt = ""
        while True:
            headers = {"Idempotency-Key": key, "Idempotency-Key-New": json.dumps(given_key is None and not doubt)}
            try:
                status, response = self._exchange(method, target, body, headers)
                if response["outcome"] != "unknown":
                    return status, response
                doubt = "the cell has not responded"
            except _NoResponseError as error:
                doubt = str(error)
            except EdgeUnreachableError:
                if not doubt:
                    raise
            except ApiError as error:
                if error.status >= 500:
                    doubt = str(error)
                elif doubt and error.reason is None:  # it concerns the repetition, not the first attempt
                    raise OutcomeUnknownError(f"{method} {target}", key, str(error)) from error
                else:
                    raise
            if time.monotonic() >= deadline:
                raise OutcomeUnknownError(f"{method} {target}", key, doubt)
            time.sleep(_RETRY_SECONDS)

    def _exchange(
        self, method: str, target: str, body: bytes | None, headers: dict[str, str], *, timeouts: int = 1
    ) -> tuple[int, Any]:
        address = self.address
        connection = http.client.HTTPConnection(address.host, address.port)
        with closing(connection):
            try:
                connection.sock = address.connect(self._timeout)
                connection.sock.settimeout(timeouts * self._timeout)
            except OSError as error:
                raise address.unreachable(error) from error
            try:
                connection.request(method, target, body, {"Authorization": f"Bearer {address.key}", **headers})
                response = connection.getresponse()
                content = response.read()
            except (OSError, http.client.HTTPException) as error:
                raise _NoResponseError(*address.unreachable(error).args) from error
        if response.status >= 300:
            failure = error_of(response.status, content)
            raise failure if isinstance(failure, ApiError) else _NoResponseError(*failure.args)
        media_type = response.headers.get_content_type()
        if media_type == "application/json":
            return response.status, json.loads(content, parse_float=Decimal) if content else None
        return response.status, content.decode() if media_type.startswith("text/") else content
