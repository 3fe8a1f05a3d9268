"""Moves the indicators of a large backtest to temporary files, from which only the rows near trades are read."""

from __future__ import annotations

import mmap
import pickle
import shutil
import tempfile
from typing import TypeVar, cast

from lockstep.errors import warn

_T = TypeVar("_T")
_MEMORY_BYTES = 512 << 20
_RESERVED_DISK_BYTES = 2 << 30
_ALIGNMENT = 64


class Overflow:
    def __init__(self, memory_bytes: int = _MEMORY_BYTES) -> None:
        self._free_bytes = memory_bytes
        self._has_failed = False

    def is_needed(self, size_bytes: int) -> bool:
        """Counts a value against the memory for indicators."""
        self._free_bytes -= size_bytes
        return self._free_bytes < 0 and not self._has_failed

    def store(self, value: _T) -> _T:
        """Returns an equal value whose arrays are mapped from a file, or else the value itself."""
        try:
            return _mapped(value)
        except Exception as error:  # a column can hold any object
            self._has_failed = True
            warn(f"the indicators stay in memory, because they cannot be written to a temporary file: {error}")
            return value


def _mapped(value: _T) -> _T:
    arrays: list[pickle.PickleBuffer] = []
    rest = pickle.dumps(value, 5, buffer_callback=arrays.append)
    if shutil.disk_usage(tempfile.gettempdir()).free < _RESERVED_DISK_BYTES:
        raise OSError(f"{tempfile.gettempdir()} is nearly full: set TMPDIR to another folder")
    with tempfile.TemporaryFile() as file:
        places = []
        for array in arrays:
            start = file.tell()
            places.append(slice(start, start + file.write(array.raw())))
            file.write(bytes(-file.tell() % _ALIGNMENT))
        file.flush()
        content = memoryview(mmap.mmap(file.fileno(), 0))
    return cast(_T, pickle.loads(rest, buffers=[content[place] for place in places]))
