"""Serves a bot class from the calling process, so that it may be defined in a notebook."""

from __future__ import annotations

import contextlib
import socket
import subprocess
from pathlib import Path
from typing import BinaryIO, cast

from lockstep.bot import Bot
from lockstep.bridge.protocol import Channel, Closed
from lockstep.isolation import fresh_attributes
from lockstep.runtime.child import greet
from lockstep.runtime.session import Session
from lockstep.runtime.spec import Spec
from lockstep.runtime.watchdog import Watchdog

_POLL_SECONDS = 0.05


class BotServer:
    """Runs one backtest after the other on the calling thread, where exceptions, prints and debuggers work as usual."""

    def __init__(self, spec: Spec, folder: Path) -> None:
        self._spec = spec
        self.warnings = list(spec.warnings)
        """The warnings that the bot has already issued in this process."""
        self.address = f"socket:{folder / 'bot'}"
        self._socket = socket.socket(socket.AF_UNIX)
        self._socket.bind(str(folder / "bot"))
        self._socket.listen()
        self._socket.settimeout(_POLL_SECONDS)

    def serve(self, engine: subprocess.Popen[bytes]) -> None:
        """Returns when the engine has exited."""
        while engine.poll() is None:
            try:
                connection, _ = self._socket.accept()
            except TimeoutError:
                continue
            connection.setblocking(True)
            with connection, connection.makefile("rb") as reader, contextlib.suppress(Closed):
                channel = Channel(cast(BinaryIO, reader), connection.sendall)
                greet(channel, self._spec)
                with fresh_attributes([each for each in self._spec.cls.__mro__ if each not in Bot.__mro__]):
                    session = Session(self._spec, channel, Watchdog())
                    with contextlib.suppress(Closed):
                        session.run()
                    self.warnings += session.warnings

    def close(self) -> None:
        self._socket.close()
