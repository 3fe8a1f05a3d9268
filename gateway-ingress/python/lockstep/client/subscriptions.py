"""The state of a stream across connections: its channels, their cursors, and the messages not yet delivered."""

from __future__ import annotations

import json
import logging
from collections import deque
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from decimal import Decimal
from typing import Any, Literal

from lockstep.client.errors import ApiError, EdgeUnreachableError
from lockstep.client.values import Schemas

_LOG = logging.getLogger("lockstep.client")
_EVENT_CHANNELS = ("orders", "fills", "positions", "decisions", "journal", "events")
_FIRST_DELAY, _MAX_DELAY = 0.1, 5.0


@dataclass(frozen=True)
class Message:
    """A snapshot (a list of rows), one event (a row), or the latest state of a state channel."""

    channel: str
    kind: Literal["snapshot", "event", "state"]
    data: Any
    cursor: str | None = None
    """Where an event channel resumes after this message."""
    missed: bool = False
    """Whether this snapshot replaces events that the edge no longer has."""


class Subscriptions:
    """A cursor advances when its message is delivered, so a reconnection neither skips nor repeats an event."""

    def __init__(self, channels: Sequence[str], after: Mapping[str, str] | None, every: float) -> None:
        if not channels or not all(isinstance(channel, str) for channel in channels):
            raise ValueError('name the channels as separate arguments, as in stream("fills", "orders")')
        resumable = [channel for channel in channels if channel in _EVENT_CHANNELS]
        if after is not None and (not isinstance(after, Mapping) or not set(after) <= set(resumable)):
            raise ValueError(f"after must map some of the event channels {resumable} to cursors, but is {after!r}")
        self.cursors = dict(after or {})
        self._channels = dict.fromkeys(channels)
        self._every_millis = round(every * 1000)
        self._pending: deque[Message] = deque()
        self._delay = 0.0

    def requests(self) -> list[str]:
        """What to send on a new connection."""
        self._pending.clear()
        return [json.dumps({"subscribe": channel, **self._options(channel)}) for channel in self._channels]

    def _options(self, channel: str) -> dict[str, object]:
        if channel not in _EVENT_CHANNELS:
            return {"everyMillis": self._every_millis}
        return {"after": self.cursors[channel]} if channel in self.cursors else {}

    def on_message(self, text: bytes, schemas: Schemas) -> None:
        """Queues what a message from the edge contains."""
        raw = json.loads(text, parse_float=Decimal)
        if "channel" not in raw:
            raise ApiError(raw)
        self._delay = _FIRST_DELAY
        message, channel = schemas.decode_message(raw), raw["channel"]
        if "snapshot" in message:
            self._pending.append(Message(channel, "snapshot", message["snapshot"], message["at"], message["hasMissed"]))
        elif "events" in message:
            self._pending.extend(Message(channel, "event", each["data"], each["at"]) for each in message["events"])
        elif "data" in message:
            self._pending.append(Message(channel, "state", message["data"]))

    def take(self) -> Message | None:
        """Delivers the next message."""
        if not self._pending:
            return None
        message = self._pending.popleft()
        if message.cursor is not None:
            self.cursors[message.channel] = message.cursor
        return message

    def on_failure(self, error: EdgeUnreachableError) -> float:
        """Returns the seconds until the next attempt. Raises the error if the stream has never worked."""
        delay = self._delay
        if not delay:
            raise error
        if delay == _FIRST_DELAY:
            _LOG.warning("the stream is reconnecting: %s", error)
        self._delay = min(2 * delay, _MAX_DELAY)
        return delay
