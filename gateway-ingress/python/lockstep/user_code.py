"""Distinguishes the user's files in a stack trace from those of this package and of libraries."""

import os
import sysconfig
from pathlib import Path

_PACKAGE = str(Path(__file__).parent) + os.sep
_LIBRARIES = tuple({sysconfig.get_path(name) + os.sep for name in ("stdlib", "purelib", "platlib")})


def is_in_package(file: str) -> bool:
    return file.startswith(_PACKAGE)


def is_users(file: str) -> bool:
    return not file.startswith((_PACKAGE, "<frozen", "<string>", *_LIBRARIES))
