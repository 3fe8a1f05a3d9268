"""A TCP proxy in front of a test's edge, which loses responses and connections on request."""

from __future__ import annotations

import socket
import threading
from contextlib import suppress
from urllib.parse import urlsplit


class FlakyProxy:
    def __init__(self, url: str) -> None:
        self._edge = ("127.0.0.1", urlsplit(url).port or 80)
        self._listener = socket.create_server(("127.0.0.1", 0))
        self._sockets: list[socket.socket] = []
        self.url = f"http://127.0.0.1:{self._listener.getsockname()[1]}"
        self.responses_to_lose = 0
        self.connections = 0
        threading.Thread(target=self._accept, daemon=True).start()

    def _accept(self) -> None:
        with suppress(OSError):
            while True:
                client = self._listener.accept()[0]
                edge = socket.create_connection(self._edge)
                self._sockets += [client, edge]
                self.connections += 1
                is_lost = self.responses_to_lose > 0
                self.responses_to_lose -= is_lost
                threading.Thread(target=self._copy, args=(client, edge, False), daemon=True).start()
                threading.Thread(target=self._copy, args=(edge, client, is_lost), daemon=True).start()

    @staticmethod
    def _copy(source: socket.socket, target: socket.socket, is_lost: bool) -> None:
        with suppress(OSError):
            while (data := source.recv(4096)) and not is_lost:
                target.sendall(data)
        with suppress(OSError):
            target.shutdown(socket.SHUT_RDWR)

    def cut(self) -> None:
        """Breaks all open connections."""
        for each in list(self._sockets):
            with suppress(OSError):
                each.shutdown(socket.SHUT_RDWR)

    def close(self) -> None:
        self._sockets.append(self._listener)
        self.cut()
        for each in self._sockets:
            each.close()
