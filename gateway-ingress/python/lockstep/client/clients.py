"""The blocking and the asyncio client. Both have the methods of `Reads` and `Commands`."""

from __future__ import annotations

import asyncio
from collections.abc import Coroutine, Mapping
from typing import Any

from lockstep.client.commands import Commands
from lockstep.client.reads import Reads
from lockstep.client.stream import AsyncStream, Stream
from lockstep.client.subscriptions import Subscriptions
from lockstep.client.transport import Request


class Client(Reads[Any], Commands[Any]):
    """A blocking client of an edge. Threads can share it."""

    def _execute(self, request: Request) -> Any:
        return self._transport.execute(request)

    def stream(self, *channels: str, after: Mapping[str, str] | None = None, every: float = 0.5) -> Stream:
        """Follows channels. Event channels resume from `after`; state channels update every `every` seconds."""
        return Stream(self._transport, Subscriptions(channels, after, every))


class AsyncClient(Reads[Coroutine[Any, Any, Any]], Commands[Coroutine[Any, Any, Any]]):
    """A client for asyncio. Requests run on the loop's default executor, so cancelling one does not withdraw it."""

    async def _execute(self, request: Request) -> Any:
        return await asyncio.to_thread(self._transport.execute, request)

    def stream(self, *channels: str, after: Mapping[str, str] | None = None, every: float = 0.5) -> AsyncStream:
        """Follows channels. Event channels resume from `after`; state channels update every `every` seconds."""
        return AsyncStream(self._transport, Subscriptions(channels, after, every))
