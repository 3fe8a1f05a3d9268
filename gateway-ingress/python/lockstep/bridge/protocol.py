"""The frames that the Java host and a bot exchange. `Protocol.java` documents each record."""

from __future__ import annotations

import struct
from collections.abc import Callable
from typing import BinaryIO

VERSION = 2

# Records of a request.
OPEN, RESTORE, PARAM, FUNDS, LEG, HISTORY, BAR, BARS_CLOSED = range(1, 9)
START, QUOTE, TRADE, ORDER, FILL, REJECTED, TIME, CHECKPOINT, READ_AHEAD = range(9, 18)
ALL_BARS, END, BAR_LENGTH, OPEN_TRADE, OLD_RULES = range(18, 23)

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

    def receive(self) -> memoryview:
        """Returns the words of the next frame."""
        length, _ = _HEADER.unpack(self._read(_HEADER.size))
        return memoryview(self._read(length)).cast("q")

    def _read(self, length: int) -> bytes:
        try:
            data = self._reader.read(length)
        except ConnectionError:
            raise Closed from None
        if len(data) < length:
            raise Closed
        return data

    def send(self, status: int, body: bytes | bytearray) -> None:
        try:
            self._write(_HEADER.pack(len(body), status) + body)
        except ConnectionError:
            raise Closed from None
