"""Detects a callback that does not return, and a host that has died."""

from __future__ import annotations

import faulthandler
import os
import signal
import sys
import threading
import time
import traceback
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from typing import NoReturn

from lockstep.runtime.errors import at_stack

# Imports and __init__ may load a large model.
LOADING_TIMEOUT = 120.0
_TICK = 0.2


class Watchdog:
    """The session only increments `calls` and sets `is_busy`, so watching costs a callback almost nothing."""

    def __init__(self) -> None:
        self.calls = 0
        self.is_busy = False
        self.timeout = LOADING_TIMEOUT
        self._extended = -1, 1

    def begin_long_call(self, timeouts: int) -> None:
        """This call may take several times the timeout."""
        self._extended = self.calls + 1, timeouts
        self.calls += 1

    @contextmanager
    def loading(self) -> Iterator[None]:
        timeout, self.timeout = self.timeout, max(self.timeout, LOADING_TIMEOUT)
        yield
        self.calls += 1
        self.timeout = timeout

    def start(self, fail: Callable[[str], NoReturn]) -> None:
        """To be called on the main thread of a child process."""
        # Native code that holds the GIL also blocks this thread. The CPU timer then prints the stack and exits.
        faulthandler.register(signal.SIGVTALRM, chain=True)
        arguments = (fail, threading.get_ident(), os.getppid())
        threading.Thread(target=self._watch, args=arguments, name="lockstep-watchdog", daemon=True).start()

    def _watch(self, fail: Callable[[str], NoReturn], main_thread: int, host: int) -> None:
        calls, ticks = -1, 0
        while os.getppid() == host:
            # Ticks are counted, so that the time of a suspended process does not count.
            ticks = ticks + 1 if self.is_busy and calls == self.calls else 0
            calls = self.calls
            call, timeouts = self._extended
            timeout = self.timeout * (timeouts if call == calls else 1)
            if ticks * _TICK >= timeout:
                message = f"no return within {timeout:g} s: end the loop, or raise timeout in the class"
                fail(at_stack(traceback.extract_stack(sys._current_frames()[main_thread]), message))
            # The timer counts the CPU time of all threads.
            signal.setitimer(signal.ITIMER_VIRTUAL, min(timeout, 86_400) + (os.cpu_count() or 1))
            time.sleep(_TICK)
        os._exit(1)
