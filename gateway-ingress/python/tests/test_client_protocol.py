"""The client without an edge."""

from __future__ import annotations

import base64
import hashlib
import http.client
import inspect
import json
import random
import re
from contextlib import suppress
from datetime import datetime
from decimal import Decimal
from pathlib import Path
from socket import create_server
from typing import Any

import numpy as np
import pytest

from lockstep import Client
from lockstep.client import EdgeUnreachableError
from lockstep.client.address import Address
from lockstep.client.transport import Request
from lockstep.client.values import Schemas, encode_fields
from lockstep.client.websocket import WebSocket

OPENAPI = json.loads((Path(__file__).parents[3] / "ops/docs/openapi.json").read_text())


class Recorder(Client):
    def _execute(self, request: Request) -> Any:
        return request


def test_every_method_calls_a_documented_route_with_its_fields() -> None:
    client = Recorder(key="k")
    for name, method in inspect.getmembers(client, inspect.ismethod):
        if name.startswith("_") or name in ("request", "stream"):
            continue
        request = method(
            *[1 for each in inspect.signature(method).parameters.values() if each.kind == each.POSITIONAL_OR_KEYWORD]
        )
        operation = Schemas(OPENAPI).operation(request.method, request.path)
        assert operation, name
        body = operation.get("requestBody", {}).get("content", {}).get("application/json", {}).get("schema", {})
        fields = OPENAPI["components"]["schemas"].get(body.get("$ref", "").rpartition("/")[2], {}).get("properties", {})
        assert set(encode_fields(request.fields)) <= {
            *fields,
            *(each["name"] for each in operation.get("parameters", ())),
        }, name


def test_values_are_encoded_exactly_or_refused() -> None:
    fields = {"from_": Decimal("1E+3"), "post_only": True, "a": 1e-8, "b": np.float64(0.1), "c": np.int64(7), "d": None}
    assert encode_fields(fields) == {"from": "1000", "postOnly": True, "a": "0.00000001", "b": "0.1", "c": "7"}
    for value, message in [(float("nan"), "finite"), (datetime(2026, 1, 1), "time zone"), ([1], "is a list")]:
        with pytest.raises((ValueError, TypeError), match=message):
            encode_fields({"price": value})


def test_mistakes_are_refused_before_anything_is_sent() -> None:
    with pytest.raises(ValueError, match="https://"):
        Client("http://edge.example.com", "k")
    with pytest.raises(ValueError, match="API key is required"):
        Client(key="")
    with pytest.raises(ValueError, match="shard is None"):
        Recorder(key="k").halt(shard=None)
    with pytest.raises(ValueError, match="event channels"):
        Recorder(key="k").stream("quotes", after={"quotes": "1.0"})


def test_only_the_description_gets_a_longer_timeout(monkeypatch: pytest.MonkeyPatch) -> None:
    limits = []

    def respond(connection: http.client.HTTPConnection) -> None:
        limits.append(connection.sock.gettimeout())
        raise TimeoutError

    monkeypatch.setattr(http.client.HTTPConnection, "getresponse", respond)
    with create_server(("127.0.0.1", 0)) as edge:
        client = Client(f"http://127.0.0.1:{edge.getsockname()[1]}", "k")
        for schemas in (None, Schemas(OPENAPI)):
            client._transport._schemas = schemas
            with pytest.raises(EdgeUnreachableError):
                client.summary()
    assert limits == [120, 30]


def opened() -> WebSocket:
    socket = WebSocket(Address.of("http://localhost", "k", None), [])
    nonce = re.findall(rb"Key: (\S+)", socket.take_output())[0]
    accept = base64.b64encode(hashlib.sha1(nonce + b"258EAFA5-E914-47DA-95CA-C5AB0DC85B11").digest())
    socket.feed(b"HTTP/1.1 101 Switching Protocols\r\nsec-websocket-accept: " + accept + b"\r\n\r\n")
    return socket


@pytest.mark.parametrize("seed", range(20))
def test_frames_are_read_however_they_are_split(seed: int) -> None:
    """The frames are the examples of RFC 6455, section 5.7, with text in place of binary data."""
    generator = random.Random(seed)
    wire = b"\x81\x05Hello" + b"\x01\x03Hel\x89\x05Hello\x80\x02lo" + b"\x81\x7e\x01\x00" + bytes(256)
    wire += b"\x81\x7f" + (65536).to_bytes(8, "big") + bytes(65536)
    socket, messages = opened(), []
    while wire:
        size = generator.randint(1, 4 if len(wire) > 65530 else 9000)
        socket.feed(wire[:size])
        wire = wire[size:]
        messages += iter(socket.next_message, None)
    assert messages == [b"Hello", b"Hello", bytes(256), bytes(65536)]
    pong = socket.take_output()
    assert pong[:2] + bytes(byte ^ pong[2 + i % 4] for i, byte in enumerate(pong[6:])) == b"\x8a\x85Hello"
    for _ in range(100):
        socket = opened()
        socket.feed(generator.randbytes(50))
        with suppress(ConnectionError):  # any other exception fails the test
            list(iter(socket.next_message, None))
