"""A client for the edge's HTTP API and WebSocket stream."""

from lockstep.client.clients import AsyncClient, Client
from lockstep.client.errors import ApiError, ClientError, EdgeUnreachableError, OutcomeUnknownError
from lockstep.client.stream import AsyncStream, Stream
from lockstep.client.subscriptions import Message

__all__ = [
    "ApiError",
    "AsyncClient",
    "AsyncStream",
    "Client",
    "ClientError",
    "EdgeUnreachableError",
    "Message",
    "OutcomeUnknownError",
    "Stream",
]
