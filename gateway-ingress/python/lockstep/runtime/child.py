"""The process that the engine starts for a bot. Requests arrive on standard input."""

from __future__ import annotations

import gc
import importlib
import os
import pickle
import signal
import sys
from pathlib import Path
from typing import NoReturn

from lockstep.bridge import protocol
from lockstep.bridge.protocol import Channel, text, words
from lockstep.runtime.errors import describe
from lockstep.runtime.loading import load_bot, locate
from lockstep.runtime.session import Session
from lockstep.runtime.spec import Spec
from lockstep.runtime.watchdog import Watchdog
from lockstep.version import __version__

# Names the file in which `lockstep.backtest` passes the further columns of its source frames.
EXTRAS_VARIABLE = "LOCKSTEP_EXTRA_COLUMNS"


def greet(channel: Channel, spec: Spec) -> None:
    """The first three fields keep their layout in all versions, so that any host can report a mismatch."""
    package = os.path.dirname(os.path.dirname(__file__))
    channel.send(protocol.OK, words(protocol.VERSION) + text(__version__) + text(package) + spec.encode())


def _take_standard_streams() -> Channel:
    """Afterwards the bot's prints go to standard error, and its input is empty."""
    output = os.dup(1)

    def write(frame: bytes) -> None:
        while frame:
            frame = frame[os.write(output, frame) :]

    os.set_blocking(0, False)
    channel = Channel(os.fdopen(os.dup(0), "rb"), write)
    os.dup2(os.open(os.devnull, os.O_RDONLY), 0)
    os.dup2(2, 1)
    return channel


def main() -> None:
    channel = _take_standard_streams()
    signal.signal(signal.SIGINT, signal.SIG_IGN)  # Ctrl-C reaches the host too, which ends this process

    def fail(message: str) -> NoReturn:
        try:
            channel.send(protocol.ERROR, text(message))
        finally:
            os._exit(1)

    watchdog = Watchdog()
    watchdog.is_busy = True
    watchdog.start(fail)
    where = sys.argv[1]
    try:
        extras = os.environ.get(EXTRAS_VARIABLE)
        gc.disable()  # imports create many objects, and little garbage
        spec = Spec(load_bot(*sys.argv[1:]), pickle.loads(Path(extras).read_bytes()) if extras else None)
        where = locate(spec.cls)
        if spec.has_columns:
            importlib.import_module("pandas")  # before a live bot owes heartbeats
            gc.freeze()  # collections, also that of the exit, need not visit its many objects
        gc.enable()
        watchdog.calls += 1
        watchdog.timeout = spec.cls.timeout
        greet(channel, spec)
        Session(spec, channel, watchdog).run()
    except protocol.Closed:
        pass
    except BaseException as error:
        fail(describe(error, where))
