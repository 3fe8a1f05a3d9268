"""The frames that the Java host and a bot exchange. `Protocol.java` documents each record."""

from __future__ import annotations

import io
import select
import struct
import time
from collections.abc import Callable
from typing import BinaryIO

VERSION = 2

# Records of a request.
OPEN, RESTORE, PARAM, FUNDS, LEG, HISTORY, BAR, BARS_CLOSED = range(1, 9)
START, QUOTE, TRADE, ORDER, FILL, REJECTED, TIME, CHECKPOINT, READ_AHEAD = range(9, 18)
ALL_BARS, END, BAR_LENGTH, OPEN_TRADE, OLD_RULES, PLAN, PIPELINE = range(18, 25)

# Records of a response.
TARGET_LOTS, TARGET_WEIGHT, EXIT, LIMIT, CANCEL, CANCEL_ALL, BECAUSE, LOG, WAKE_AT, STATE, MANAGE = range(1, 12)

# The kinds of MANAGE, in the order of TradeRequest.
CLEAR_RULES, MAX_POSITIONS, COOLDOWN, PROFIT_TARGET, PAUSE_ENTRIES, TRAILING_ACTIVATION, PARTIAL_EXIT, TAG = range(8)
TAG_WORDS = 8
# Ends a step of a read-ahead request, and of its response.
STEP = 0

# The status of a response.
OK, NEEDS_VIEW, ERROR = range(3)

UNKNOWN_AMOUNT = -(2**63)
MAX_CHECKPOINT_BYTES = 16 * 1024

_HEADER = struct.Struct("<ii")
_EMPTY = _HEADER.pack(0, OK)
# See `ResponseSpinner.java`.
_SPIN_SECONDS = 200e-6
_MAX_BACKOFF = 4096
# After a frame that was already waiting, this many are read without the cost of polling, or until the next order.
_READY_READS = 15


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
    """The connection to the host. Raises `Closed` when the host has closed it."""

    def __init__(self, reader: BinaryIO, write: Callable[[bytes], None]) -> None:
        self._reader = reader
        self._write = write
        self._poller = select.poll()
        if not isinstance(reader, io.BytesIO):
            self._poller.register(reader, select.POLLIN)
        self._backoff = self._blocking_reads = 0

    def receive(self) -> memoryview:
        """Returns the words of the next frame."""
        if self._blocking_reads:
            self._blocking_reads -= 1
        else:
            self._spin()
        try:
            length, _ = _HEADER.unpack(self._reader.read(_HEADER.size))
            data = self._reader.read(length)
        except (ConnectionError, struct.error):
            raise Closed from None
        if len(data) < length:
            raise Closed
        return memoryview(data).cast("q")

    def expect_buffered(self) -> None:
        """The next frame may have been read together with the last one, and polling would then miss it."""
        self._blocking_reads += 1

    def _spin(self) -> None:
        self._backoff -= self._backoff > 0
        if self._poller.poll(0):
            self._blocking_reads = _READY_READS
            return
        deadline = time.perf_counter() + _SPIN_SECONDS
        while not self._poller.poll(0):
            if time.perf_counter() > deadline:
                self._blocking_reads = self._backoff = min(2 * self._backoff + 4, _MAX_BACKOFF)
                return

    def send(self, status: int, body: bytes | bytearray) -> None:
        if body and not self._backoff:
            self._blocking_reads = 0
        try:
            self._write(_HEADER.pack(len(body), status) + body if body or status else _EMPTY)
        except ConnectionError:
            raise Closed from None
