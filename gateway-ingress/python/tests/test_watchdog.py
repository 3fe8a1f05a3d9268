"""The timeout of a bot's calls."""

import os
import signal
import threading
import time
from typing import NoReturn

import pytest

from lockstep.runtime.watchdog import Watchdog


def fail(message: str) -> NoReturn:
    raise TimeoutError(message)


@pytest.mark.parametrize(("later_calls", "seconds"), [(0, 30), (1, 10)])
def test_only_a_long_call_has_a_longer_timeout(later_calls: int, seconds: int, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(time, "sleep", lambda _: None)
    monkeypatch.setattr(signal, "setitimer", lambda *_: None)
    watchdog = Watchdog()
    watchdog.timeout, watchdog.is_busy = 10, True
    watchdog.begin_long_call(3)
    watchdog.calls += later_calls

    with pytest.raises(TimeoutError, match=f"no return within {seconds} s"):
        watchdog._watch(fail, threading.get_ident(), os.getppid())
