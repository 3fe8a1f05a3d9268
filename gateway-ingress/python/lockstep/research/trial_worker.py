"""The process that runs the bots of an optimisation's trials, one after the other."""

from __future__ import annotations

import contextlib
import os
import pickle
import signal
import socket
import sys
import warnings
from pathlib import Path
from typing import BinaryIO, NoReturn, cast

from lockstep.bot import Bot
from lockstep.bridge.protocol import ERROR, Channel, Closed, text
from lockstep.errors import BotWarning
from lockstep.isolation import fresh_attributes
from lockstep.runtime.child import greet
from lockstep.runtime.errors import describe
from lockstep.runtime.session import Session
from lockstep.runtime.spec import Spec
from lockstep.runtime.watchdog import Watchdog


def main() -> None:
    """The arguments are the listening socket's descriptor, and a file with the bot's loader and further columns."""
    signal.signal(signal.SIGINT, signal.SIG_IGN)  # Ctrl-C reaches the parent too, which ends this process
    warnings.simplefilter("ignore", BotWarning)  # each result has them
    listener = socket.socket(fileno=int(sys.argv[1]))

    def fail(message: str) -> NoReturn:
        try:
            channel.send(ERROR, text(message))
        finally:
            os._exit(1)

    watchdog = Watchdog()
    watchdog.start(fail)
    while True:
        with listener.accept()[0] as connection, connection.makefile("rb") as reader, contextlib.suppress(Closed):
            channel = Channel(cast(BinaryIO, reader), connection.sendall)
            try:
                # Loaded for each trial, so that no global variable of the bot carries results to the next.
                load, extras = pickle.loads(Path(sys.argv[2]).read_bytes())
                spec = Spec(load(), extras)
                watchdog.timeout = max(watchdog.timeout, spec.cls.timeout)
                greet(channel, spec)
                with fresh_attributes([each for each in spec.cls.__mro__ if each not in Bot.__mro__]):
                    Session(spec, channel, watchdog).run()
            except Exception as error:
                fail(describe(error))


if __name__ == "__main__":
    main()
