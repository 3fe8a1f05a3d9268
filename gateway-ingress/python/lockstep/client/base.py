"""What the groups of API methods share."""

from __future__ import annotations

import math
import os
from abc import ABC, abstractmethod
from decimal import Decimal
from typing import Generic, TypeVar
from urllib.parse import quote

from lockstep.client.address import Address
from lockstep.client.transport import Request, Transport

R = TypeVar("R")
"""A method's result: the response for `Client`, and a coroutine for `AsyncClient`."""

Name = str | int
"""A name such as "BTCUSDT.spot#0", or a number."""

Amount = Decimal | str | int | float
"""A number, or a string with a unit such as "0.1%"."""


def path(template: str, *parts: Name) -> str:
    """A path below /v1/, with each {} replaced by one percent-encoded segment."""
    return "/v1/" + template.format(*(quote(str(part), safe="") for part in parts))


class Api(ABC, Generic[R]):
    """The connection settings, and the request that every method is a shorthand for."""

    def __init__(
        self,
        url: str | None = None,
        key: str | None = None,
        *,
        ca_file: str | os.PathLike[str] | None = None,
        timeout: float = 30,
    ) -> None:
        """`url` and `key` default to the variables LOCKSTEP_URL and LOCKSTEP_API_KEY. `key` can be an access token."""
        self._transport = Transport(Address.of(url, key, ca_file), timeout)

    @abstractmethod
    def _execute(self, request: Request) -> R: ...

    def request(self, method: str, route: str, /, **fields: object) -> R:
        """Calls any route, such as "/v1/positions", and returns the whole response."""
        if not route.startswith("/v1"):
            raise ValueError(f"route must begin with /v1, but is {route!r}")
        return self._execute(Request(method.upper(), route, fields))

    def _data(self, route: str, /, **query: object) -> R:
        return self._execute(Request("GET", route, query, unwraps=True))

    def _rows(self, route: str, limit: int | None, query: dict[str, object]) -> R:
        if limit is not None and limit < 1:
            raise ValueError(f"limit must be at least 1, or None for all rows, but is {limit}")
        return self._execute(Request("GET", route, query, rows=math.inf if limit is None else limit))
