"""Runs many backtests of a bot class in one engine process. `TrialService.java` is the other end."""

from __future__ import annotations

import contextlib
import json
import os
import pickle
import select
import socket
import subprocess
import sys
from collections.abc import Callable, Mapping, Sequence
from pathlib import Path
from typing import Any, TypeAlias

import cloudpickle  # type: ignore[import-untyped]

from lockstep import engine
from lockstep.bot import Bot
from lockstep.bridge.protocol import Closed
from lockstep.errors import LockstepError
from lockstep.research.frames import parameter_text

Backtests: TypeAlias = Callable[[Sequence[Mapping[str, object]]], list[dict[str, Any]]]

_POLL_SECONDS = 0.1


class WarmEngine:
    """The bots run in worker processes, so a notebook's class also uses all cores."""

    _process: subprocess.Popen[bytes]
    _control: socket.socket

    def __init__(self, load: Callable[[], type[Bot]], extras: Mapping[str, Any], jobs: int, folder: Path) -> None:
        self._jobs = jobs
        self._folder = folder
        try:
            (folder / "class").write_bytes(cloudpickle.dumps((load, extras)))
        except (TypeError, pickle.PicklingError) as error:
            raise TypeError(f"the bot cannot be sent to a worker ({error}): create that object in __init__") from None

    def run(self, arguments: list[str], work: Callable[[Backtests], None]) -> list[str]:
        """Calls `work` with a function that backtests parameter sets in parallel. Returns the data's warnings."""

        def meanwhile(process: subprocess.Popen[bytes]) -> None:
            self._process = process
            try:
                self._await_readable(trials)
                with trials.accept()[0] as self._control:
                    work(self._backtests)
                    self._control.shutdown(socket.SHUT_WR)
            except (Closed, ConnectionError):
                if process.wait() == 0:  # otherwise engine.run raises the engine's message
                    raise LockstepError("the engine ended before the trials: check options") from None

        addresses = [f"--bot=socket:{self._folder / 'bot'}", f"--trials-from={self._folder / 'trials'}"]
        with self._listen("bot") as bots, self._listen("trials") as trials, contextlib.ExitStack() as stack:
            module = "lockstep.research.trial_worker"
            command = [sys.executable, "-u", "-m", module, str(bots.fileno()), str(self._folder / "class")]
            environment = {"PYTHONHASHSEED": "0", **os.environ, "PYTHONPATH": os.pathsep.join(sys.path)}
            for _ in range(self._jobs):
                worker = subprocess.Popen(command, stdin=subprocess.DEVNULL, pass_fds=[bots.fileno()], env=environment)
                stack.callback(stack.enter_context(worker).kill)
            bots.close()  # if all workers die, the engine's connection then fails instead of waiting
            return engine.run(["backtest", *addresses, *arguments], meanwhile=meanwhile).splitlines()

    def _listen(self, name: str) -> socket.socket:
        return socket.create_server(str(self._folder / name), family=socket.AF_UNIX)

    def _backtests(self, params: Sequence[Mapping[str, object]]) -> list[dict[str, Any]]:
        request = [{name: parameter_text(value) for name, value in each.items()} for each in params]
        self._control.sendall(json.dumps(request).encode() + b"\n")
        self._await_readable(self._control)
        with self._control.makefile("rb") as reader:
            line = reader.readline()
        if not line.endswith(b"\n"):
            raise Closed
        return list(json.loads(line))

    def _await_readable(self, awaited: socket.socket) -> None:
        while self._process.poll() is None:
            if select.select([awaited], [], [], _POLL_SECONDS)[0]:
                return
        raise Closed
