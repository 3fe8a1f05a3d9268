"""Runs many backtests of a bot class in one engine process. `TrialService.java` is the other end."""

from __future__ import annotations

import contextlib
import json
import multiprocessing
import select
import socket
import subprocess
import warnings
from collections.abc import Callable, Mapping, Sequence
from multiprocessing.process import BaseProcess
from pathlib import Path
from typing import Any, BinaryIO, TypeAlias, cast

from lockstep import engine
from lockstep.bridge.protocol import ERROR, Channel, Closed, text
from lockstep.errors import BotWarning, LockstepError, warn
from lockstep.research.frames import parameter_text
from lockstep.runtime.child import greet
from lockstep.runtime.errors import describe
from lockstep.runtime.session import Session
from lockstep.runtime.spec import Spec
from lockstep.runtime.watchdog import Watchdog

Backtests: TypeAlias = Callable[[Sequence[Mapping[str, object]]], list[dict[str, Any]]]

_POLL_SECONDS = 0.1


class WarmEngine:
    """Each backtest gets a fork of this process. So a notebook's class uses all cores, and trials share no state."""

    _process: subprocess.Popen[bytes]
    _control: socket.socket

    def __init__(self, spec: Spec, folder: Path) -> None:
        self._spec = spec
        self._folder = folder
        self._forks: list[BaseProcess] = []
        self._warnings = folder / "warnings"

    def run(self, arguments: list[str], work: Callable[[Backtests], None]) -> list[str]:
        """Calls `work` with a function that backtests parameter sets in parallel. Returns the data's warnings."""

        def meanwhile(process: subprocess.Popen[bytes]) -> None:
            self._process = process
            try:
                self._serve_until_readable(trials)
                with trials.accept()[0] as self._control:
                    work(self._backtests)
                    self._control.shutdown(socket.SHUT_WR)
            except (Closed, ConnectionError):
                if process.wait() == 0:  # otherwise engine.run raises the engine's message
                    raise LockstepError("the engine ended before the trials: check options") from None

        self._warnings.touch()
        addresses = [f"--bot=socket:{self._folder / 'bot'}", f"--trials-from={self._folder / 'trials'}"]
        with self._listen("bot") as self._bots, self._listen("trials") as trials:
            try:
                output = engine.run(["backtest", *addresses, *arguments], meanwhile=meanwhile)
            finally:
                for fork in self._forks:
                    fork.kill()
                    fork.join()
        messages = map(json.loads, self._warnings.read_text().splitlines())
        for message in {each.partition(" is ")[0]: each for each in messages}.values():  # one example of each
            warn(message)
        return output.splitlines()

    def _listen(self, name: str) -> socket.socket:
        return socket.create_server(str(self._folder / name), family=socket.AF_UNIX)

    def _backtests(self, params: Sequence[Mapping[str, object]]) -> list[dict[str, Any]]:
        request = [{name: parameter_text(value) for name, value in each.items()} for each in params]
        self._control.sendall(json.dumps(request).encode() + b"\n")
        self._serve_until_readable(self._control)
        with self._control.makefile("rb") as reader:
            line = reader.readline()
        if not line.endswith(b"\n"):
            raise Closed
        return list(json.loads(line))

    def _serve_until_readable(self, awaited: socket.socket) -> None:
        while self._process.poll() is None:
            readable = select.select([awaited, self._bots], [], [], _POLL_SECONDS)[0]
            if awaited in readable:
                return
            if readable:
                with self._bots.accept()[0] as connection:
                    fork = multiprocessing.get_context("fork").Process(target=self._run_bot, args=[connection])
                    fork.start()
                self._forks = [fork, *(each for each in self._forks if each.is_alive())]
        raise Closed

    def _run_bot(self, connection: socket.socket) -> None:
        def record(message: Warning | str, category: type[Warning], *location: Any) -> None:
            with self._warnings.open("a") as file:
                file.write(json.dumps(str(message)) + "\n")

        warnings.showwarning = cast(Any, record)
        warnings.simplefilter("always", BotWarning)
        channel = Channel(cast(BinaryIO, connection.makefile("rb")), connection.sendall)
        with contextlib.suppress(Closed, KeyboardInterrupt):
            try:
                greet(channel, self._spec)
                Session(self._spec, channel, Watchdog()).run()
            except Exception as error:
                channel.send(ERROR, text(describe(error)))
