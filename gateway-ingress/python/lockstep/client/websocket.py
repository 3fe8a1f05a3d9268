"""The client's side of a WebSocket connection (RFC 6455), without I/O, so that both streams share it."""

from __future__ import annotations

import base64
import hashlib
import os
import re

from lockstep.client.address import Address
from lockstep.client.errors import error_of

_GUID = b"258EAFA5-E914-47DA-95CA-C5AB0DC85B11"
_MAX_BYTES = 64 << 20
_CONTINUATION, _TEXT, _CLOSE, _PING, _PONG = 0, 1, 8, 9, 10
_LAST, _MASKED = 0x80, 0x80
_LENGTH_BYTES = {126: 2, 127: 8}


class WebSocket:
    """One connection. A closed or broken connection raises ConnectionError."""

    def __init__(self, address: Address, first_messages: list[str]) -> None:
        nonce = base64.b64encode(os.urandom(16))
        self._accept = base64.b64encode(hashlib.sha1(nonce + _GUID, usedforsecurity=False).digest())
        self._first_messages = first_messages
        self._received = bytearray()
        self._fragments = bytearray()
        self._output = bytearray(
            f"GET /v1/stream HTTP/1.1\r\nHost: {address.authority}\r\nAuthorization: Bearer {address.key}\r\n"
            "Connection: Upgrade\r\nUpgrade: websocket\r\nSec-WebSocket-Version: 13\r\n"
            f"Sec-WebSocket-Key: {nonce.decode()}\r\n\r\n".encode()
        )
        self.is_open = False

    def take_output(self) -> bytes:
        """The bytes to send now."""
        output = bytes(self._output)
        self._output.clear()
        return output

    def feed(self, data: bytes) -> None:
        """Adds received bytes; empty means that the peer has closed."""
        self._received += data
        if not data or len(self._received) + len(self._fragments) > _MAX_BYTES:
            raise ConnectionError("a message exceeds 64 MiB" if data else "the connection was closed")

    def next_message(self) -> bytes | None:
        """The next complete text message, or None."""
        if not self.is_open:
            self._read_handshake()
        while self.is_open and (frame := self._read_frame()) is not None:
            first, payload = frame
            opcode = first & 0x0F
            if opcode == _PING:
                self._send(_PONG, payload)
            elif opcode == _CLOSE:
                raise ConnectionError(f"the edge closed the stream: {payload[2:].decode(errors='replace')}")
            elif opcode in (_TEXT, _CONTINUATION):
                self._fragments += payload
                if first & _LAST:
                    message = bytes(self._fragments)
                    self._fragments.clear()
                    return message
        return None

    def _read_handshake(self) -> None:
        head, separator, rest = bytes(self._received).partition(b"\r\n\r\n")
        if not separator:
            return
        status = re.match(rb"HTTP/1\.[01] (\d{3})", head)
        if status is None or (status[1] == b"101" and self._accept not in head):
            raise ConnectionError("the response is not a WebSocket handshake")
        if status[1] != b"101":
            length = re.search(rb"(?im)^content-length: *(\d{1,9})", head)
            if length is None or len(rest) >= int(length[1]):
                raise error_of(int(status[1]), rest)
            return
        self._received[:] = rest
        self.is_open = True
        for message in self._first_messages:
            self._send(_TEXT, message.encode())

    def _read_frame(self) -> tuple[int, bytes] | None:
        data = self._received
        if len(data) < 2:
            return None
        if data[0] & 0x70 or data[1] & _MASKED:
            raise ConnectionError("the edge sent an invalid WebSocket frame")
        start = 2 + _LENGTH_BYTES.get(data[1], 0)
        end = start + (int.from_bytes(data[2:start], "big") if start > 2 else data[1])
        if len(data) < end:
            return None
        frame = data[0], bytes(data[start:end])
        del data[:end]
        return frame

    def _send(self, opcode: int, payload: bytes) -> None:
        size = len(payload)
        code = size if size < 126 else 126 if size < 1 << 16 else 127
        length = size.to_bytes(_LENGTH_BYTES[code], "big") if code in _LENGTH_BYTES else b""
        mask = os.urandom(4)
        self._output += bytes([_LAST | opcode, _MASKED | code]) + length + mask
        self._output += bytes(byte ^ mask[i % 4] for i, byte in enumerate(payload))
