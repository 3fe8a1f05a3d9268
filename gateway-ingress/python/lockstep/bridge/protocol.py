"""The frames that the Java host and a bot exchange. `Protocol.java` documents each record."""

from __future__ import annotations

import select
import struct
import time
from collections.abc import Callable
from typing import BinaryIO

VERSION = 4

# Records of a request.
OPEN, RESTORE, PARAM, FUNDS, LEG, HISTORY, BAR, BARS_CLOSED = range(1, 9)
START, QUOTE, TRADE, ORDER, FILL, REJECTED, TIME, CHECKPOINT, READ_AHEAD = range(9, 18)
ALL_BARS, END, BAR_LENGTH, OPEN_TRADE, OLD_RULES, PLAN, PIPELINE, CLOSE, CHART = range(18, 27)
TRADE_HISTORY = 27
RANKS, DEPTH, FUNDING, HEDGED_POSITION = range(30, 34)

# Records of a response.
TARGET_LOTS, TARGET_WEIGHT, EXIT, LIMIT, CANCEL, CANCEL_ALL, BECAUSE, LOG, WAKE_AT, STATE, MANAGE = range(1, 12)
LEVERAGE, EXIT_TAG, SKIP_BARS, HEDGE = range(12, 16)

# The kinds of HEDGE.
HEDGE_TARGET, HEDGE_FILLS, HEDGE_SETTING = range(3)

# The kinds of MANAGE, in the order of TradeRequest.
CLEAR_RULES, MAX_POSITIONS, COOLDOWN, PROFIT_TARGET, PAUSE_ENTRIES, TRAILING_ACTIVATION, PARTIAL_EXIT, TAG = range(8)
SET_LEVERAGE, RESIZE, LIMIT_OR_CANCEL, LIMIT_OR_MARKET, REPRICE = range(8, 13)
BEST_PRICES: dict[object, int] = {"bid": -1, "ask": -2}
TAG_WORDS = 8
# Ends a step of a read-ahead request, and of its response.
STEP = 0

# The status of a response.
OK, NEEDS_VIEW, ERROR = range(3)

UNKNOWN_AMOUNT = -(2**63)
MAX_CHECKPOINT_BYTES = 16 * 1024

_HEADER = struct.Struct("<ii")
_HEADER_BYTES = _HEADER.size
_PIPE_BYTES = 65_536
_EMPTY = _HEADER.pack(0, OK)
# See `ResponseSpinner.java`.
_SPIN_SECONDS = 200e-6
_MAX_BACKOFF = 4096


def words(*values: int) -> bytes:
    return struct.pack(f"<{len(values)}q", *values)


def text(value: str) -> bytes:
    encoded = value.encode(errors="backslashreplace")
    return words(len(encoded)) + encoded + bytes(-len(encoded) % 8)


def read_text(frame: list[int], at: int) -> tuple[str, int]:
    """Returns the text at a position, and the position after it."""
    end = at + 1 + (frame[at] + 7) // 8
    return words(*frame[at + 1 : end])[: frame[at]].decode(), end


class Closed(BaseException):
    """The host has closed the channel. A bot's `except Exception` does not catch it."""


class Channel:
    """The connection to the host. Raises `Closed` when the host has closed it. A non-blocking reader is polled."""

    def __init__(self, reader: BinaryIO, write: Callable[[bytes], None]) -> None:
        self._reader = reader
        self._read: Callable[[int], bytes | None] = reader.read
        self._write = write
        self._backoff = self._blocking_reads = 0

    def receive(self) -> memoryview:
        """Returns the words of the next frame."""
        try:
            header = self._read(_HEADER_BYTES)
            if header is None or len(header) < _HEADER_BYTES:
                header = self._complete(header, _HEADER_BYTES)
            length, _ = _HEADER.unpack(header)
            data = self._read(length)
            if data is None or len(data) < length:
                data = self._complete(data, length)
        except ConnectionError:
            raise Closed from None
        return memoryview(data).cast("q")

    def _complete(self, start: bytes | None, length: int) -> bytes:
        data = bytearray(start or b"")
        while len(data) < length:
            part = self._read(min(length - len(data), _PIPE_BYTES))
            if part is None:
                self._await_input()
            elif part:
                data += part
            else:
                raise Closed
        return bytes(data)

    def _await_input(self) -> None:
        poller = select.poll()
        poller.register(self._reader, select.POLLIN)
        if self._blocking_reads:
            self._blocking_reads -= 1
        else:
            deadline = time.perf_counter() + _SPIN_SECONDS
            while time.perf_counter() < deadline:
                if poller.poll(0):
                    self._backoff = self._backoff * 7 // 8
                    return
            self._blocking_reads = self._backoff = min(2 * self._backoff + 4, _MAX_BACKOFF)
        poller.poll()

    def send(self, status: int, body: bytes | bytearray) -> None:
        try:
            self._write(_HEADER.pack(len(body), status) + body if body or status else _EMPTY)
        except ConnectionError:
            raise Closed from None
