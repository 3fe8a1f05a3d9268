"""A worker of `lockstep calc`: runs the functions of a user's file for Java strategies.

The frames are described in the Java class WorkerProtocol.
"""

from __future__ import annotations

import functools
import inspect
import os
import signal
import socket
import struct
import sys
from collections.abc import Callable
from types import FrameType, ModuleType
from typing import Any

import numpy as np

from lockstep.errors import location
from lockstep.events import time_of
from lockstep.runtime.errors import describe
from lockstep.runtime.loading import load_module

OK, FAILED, INVALID, HUNG = range(4)
MAX_RESULTS = 16

_MAX_PROBLEM_BYTES = 8_192
_LENGTH = struct.Struct("<i")
_REQUEST = struct.Struct("<qqq")
_RESPONSE = struct.Struct("<iqB")


class TimeLimit(BaseException):
    """Interrupts a function. It is no Exception, so that the function's own handlers let it pass."""


def _interrupt(signal_number: int, frame: FrameType | None) -> None:
    raise TimeLimit("the function did not return in time: end the loop, or raise the request's timeout")


def _frame(number: int, outcome: int, payload: bytes | str) -> bytes:
    if isinstance(payload, str):
        payload = payload.encode(errors="replace")[:_MAX_PROBLEM_BYTES]
    return _RESPONSE.pack(_RESPONSE.size - _LENGTH.size + len(payload), number, outcome) + payload


def _results(value: object) -> bytes | None:
    """Returns None unless the value is 1 to 16 finite numbers. Text is no number, even if it reads as one."""
    try:
        array = np.asarray(value)
        if array.dtype.kind not in "biufO" or any(isinstance(each, (str, bytes)) for each in array.flat):
            return None
        numbers = array.astype("<f8")
    except (TypeError, ValueError, OverflowError):
        return None
    return numbers.tobytes() if 1 <= numbers.size <= MAX_RESULTS and np.isfinite(numbers).all() else None


@functools.cache
def _keywords(function: Callable[..., Any]) -> frozenset[str]:
    try:
        return frozenset(inspect.signature(function).parameters) & {"symbol", "time"}
    except ValueError:  # a function in C
        return frozenset()


def _definition(function: object, file: str) -> str:
    code = getattr(function, "__code__", None)
    return location(code.co_filename, code.co_firstlineno) if code else location(file, 1)


def respond(module: ModuleType, request: bytes) -> bytes:
    """Returns the response to a request without its length."""
    number, time_ns, limit_ns = _REQUEST.unpack_from(request)
    name_end = _REQUEST.size + 1 + request[_REQUEST.size]
    symbol_end = name_end + 1 + request[name_end]
    name = request[_REQUEST.size + 1 : name_end].decode()
    symbol = request[name_end + 1 : symbol_end].decode(errors="replace")
    inputs = np.frombuffer(bytearray(request[symbol_end:]), "<f8")
    file = str(module.__file__)
    function = getattr(module, name, None)
    if not callable(function):
        return _frame(number, FAILED, f"{location(file, 1)}: the file has no function {name}: define {name}(inputs)")
    try:
        keywords = {key: symbol or None if key == "symbol" else time_of(time_ns) for key in _keywords(function)}
        signal.setitimer(signal.ITIMER_REAL, limit_ns / 1e9)
        try:
            value = function(inputs, **keywords)
        finally:
            signal.setitimer(signal.ITIMER_REAL, 0)
    except (Exception, TimeLimit) as error:
        outcome = HUNG if isinstance(error, TimeLimit) else FAILED
        return _frame(number, outcome, describe(error, _definition(function, file)))
    results = _results(value)
    if results is None:
        problem = f"{name} must return 1 to {MAX_RESULTS} finite numbers, but returned {value!r:.80}"
        return _frame(number, INVALID, f"{_definition(function, file)}: {problem}")
    return _frame(number, OK, results)


def main() -> None:
    file, address = sys.argv[1:]
    os.dup2(2, 1)
    signal.signal(signal.SIGINT, signal.SIG_IGN)  # Ctrl-C reaches the pool too, which ends this process
    signal.signal(signal.SIGALRM, _interrupt)
    with socket.socket(socket.AF_UNIX) as connection, connection.makefile("rb") as requests:
        try:
            connection.connect(address)
            try:
                module = load_module(file)
            except BaseException as error:
                connection.sendall(_frame(0, FAILED, describe(error, f"{file}:1")))
                return
            connection.sendall(_frame(0, OK, b""))
            while len(header := requests.read(_LENGTH.size)) == _LENGTH.size:
                connection.sendall(respond(module, requests.read(_LENGTH.unpack(header)[0])))
        except (ConnectionError, FileNotFoundError):
            pass  # the pool has stopped
