"""A demo cell with an API key, shared by the tests of the client and the supervisor."""

from __future__ import annotations

import atexit
import json
import os
import re
import signal
import socket
import subprocess
import time
import urllib.request
from collections.abc import Callable, Iterator
from contextlib import contextmanager, suppress
from dataclasses import dataclass
from pathlib import Path
from typing import Any, TypeVar

T = TypeVar("T")


def reserve_ports() -> int:
    """The first of a block of 200 ports. Its last port stays open, which reserves the block as FreePorts.java does."""
    for base in range(20_000, 30_000, 200):
        with suppress(OSError):
            atexit.register(socket.create_server(("127.0.0.1", base + 199)).close)
            for port in range(base, base + 199):
                with socket.create_server(("127.0.0.1", port)), socket.socket(type=socket.SOCK_DGRAM) as udp:
                    udp.bind(("127.0.0.1", port))
            return base
    raise OSError("no free ports between 20000 and 30000: stop the processes that use them")


def wait_for(condition: Callable[[], T | None], seconds: float = 120, pause_seconds: float = 0.1) -> T:
    """Polls until the condition returns something true."""
    deadline = time.monotonic() + seconds
    while not (result := condition()):
        assert time.monotonic() < deadline, f"timeout after {seconds} s"
        time.sleep(pause_seconds)
    return result


@contextmanager
def background(command: list[str], log: Path, environment: dict[str, str]) -> Iterator[subprocess.Popen[bytes]]:
    """Runs a process, and ends it and its children afterwards."""
    with log.open("ab") as output:
        process = subprocess.Popen(
            command, stdin=subprocess.DEVNULL, stdout=output, stderr=output, env=environment, start_new_session=True
        )
    try:
        yield process
    finally:
        process.terminate()
        try:
            process.wait(60)
        finally:
            with suppress(ProcessLookupError):
                os.killpg(process.pid, signal.SIGKILL)


@dataclass
class Demo:
    """A running demo, and its user's session."""

    directory: Path
    url: str
    browser: urllib.request.OpenerDirector

    def signed_in(self, method: str, route: str, **body: str) -> Any:
        request = urllib.request.Request(f"{self.url}/v1/{route}", json.dumps(body).encode(), method=method)
        with self.browser.open(request, timeout=60) as response:
            return json.loads(response.read() or "null")

    def new_key(self, name: str, rights: str) -> str:
        return str(self.signed_in("POST", "keys", name=name, rights=rights)["key"])


@contextmanager
def running_demo(launcher: Path, directory: Path, environment: dict[str, str]) -> Iterator[Demo]:
    log = directory / "demo.log"
    command = [str(launcher), "demo", "--headless", "--gateways=1", "--for=15m", f"--data-dir={directory / 'cell'}"]
    with background(command, log, environment) as process:

        def link() -> re.Match[str] | None:
            assert process.poll() is None, log.read_text()
            return re.search(r"(http://\S+)/#welcome=(\S+)\s", log.read_text())

        url, token = wait_for(link, 240).groups()
        browser = urllib.request.build_opener(urllib.request.ProxyHandler({}), urllib.request.HTTPCookieProcessor())
        demo = Demo(directory / "cell", url, browser)
        demo.signed_in("POST", "session", link=token)
        yield demo
