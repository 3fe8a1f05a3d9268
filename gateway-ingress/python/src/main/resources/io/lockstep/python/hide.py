"""hide.py PATH... -- COMMAND...: runs a command that cannot read these files and directories, with Linux's Landlock.

It is a script, because importing the package starts NumPy's threads, and Landlock restricts only the calling thread.
"""

from __future__ import annotations

import ctypes
import os
import stat
import struct
import sys
from collections.abc import Iterator
from pathlib import Path

CREATE_RULESET, ADD_RULE, RESTRICT_SELF = 444, 445, 446
QUERY_VERSION = 1
PATH_BENEATH = 1
READ_FILE = 1 << 2
REFER = 1 << 13  # moving a file to another directory, which is denied unless it is granted
SET_NO_NEW_PRIVS = 38


def call(function: str, *arguments: int | bytes) -> int:
    values = [ctypes.c_long(each) if isinstance(each, int) else each for each in arguments]
    result: int = getattr(ctypes.CDLL(None, use_errno=True), function)(*values)
    if result < 0:
        raise OSError(ctypes.get_errno(), os.strerror(ctypes.get_errno()))
    return result


def visible(hidden: set[Path]) -> Iterator[Path]:
    """Landlock can only allow, so this lists everything beside the hidden paths and their ancestors."""
    ancestors = {parent for path in hidden for parent in path.parents}
    for directory in ancestors:
        if hidden.isdisjoint([directory, *directory.parents]) and os.access(directory, os.R_OK):
            yield from set(directory.iterdir()) - hidden - ancestors


def hide(hidden: set[Path]) -> None:
    rights = READ_FILE | (REFER if call("syscall", CREATE_RULESET, 0, 0, QUERY_VERSION) > 1 else 0)
    ruleset = call("syscall", CREATE_RULESET, struct.pack("Q", rights), 8, 0)
    for path in visible(hidden):
        try:
            file = os.open(path, os.O_PATH | os.O_NOFOLLOW)
        except OSError:
            continue  # deleted meanwhile, or inaccessible anyway
        allowed = rights if stat.S_ISDIR(os.fstat(file).st_mode) else READ_FILE
        call("syscall", ADD_RULE, ruleset, PATH_BENEATH, struct.pack("=Qi", allowed, file), 0)
        os.close(file)
    call("prctl", SET_NO_NEW_PRIVS, 1, 0, 0, 0)
    call("syscall", RESTRICT_SELF, ruleset, 0)


def main() -> None:
    end = sys.argv.index("--")
    try:
        hide({Path(each).resolve() for each in sys.argv[1:end]})
    except OSError as error:
        print(
            f"warning: the bot is imported with access to the secrets, because Landlock failed: {error}",
            file=sys.stderr,
        )
    os.execvp(sys.argv[end + 1], sys.argv[end + 1 :])


if __name__ == "__main__":
    main()
