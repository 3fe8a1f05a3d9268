"""Where the edge is, and how to authenticate."""

from __future__ import annotations

import os
import re
import ssl
from dataclasses import dataclass, field
from urllib.parse import urlsplit

from lockstep.client.errors import EdgeUnreachableError

_THIS_MACHINE = ("localhost", "127.0.0.1", "::1")


@dataclass(frozen=True)
class Address:
    """An edge and an API key."""

    host: str
    port: int
    tls: ssl.SSLContext | None
    key: str = field(repr=False)

    @staticmethod
    def of(url: str | None, key: str | None, ca_file: str | os.PathLike[str] | None) -> Address:
        """Validates the arguments, and reads missing ones from the environment."""
        url = url or os.environ.get("LOCKSTEP_URL") or "http://127.0.0.1:20130"
        key = (os.environ.get("LOCKSTEP_API_KEY", "") if key is None else key).strip()
        parts = urlsplit(url)
        is_secure = parts.scheme == "https"
        if not parts.hostname or not (is_secure or (parts.scheme == "http" and parts.hostname in _THIS_MACHINE)):
            shown = url.partition("#")[0]
            raise ValueError(f"url must begin with https:// (http:// only for this machine), but is {shown!r}")
        if not re.fullmatch(r"[!-~]+", key):
            raise ValueError(
                "an API key is required: pass key= or set LOCKSTEP_API_KEY. Create one on the dashboard's API keys page"
            )
        tls = ssl.create_default_context(cafile=ca_file) if is_secure else None
        return Address(parts.hostname, parts.port or (443 if is_secure else 80), tls, key)

    @property
    def authority(self) -> str:
        """The value of the Host header."""
        return f"[{self.host}]:{self.port}" if ":" in self.host else f"{self.host}:{self.port}"

    def unreachable(self, cause: BaseException) -> EdgeUnreachableError:
        """The exception for a failed connection."""
        reason = str(cause) or type(cause).__name__
        return EdgeUnreachableError(f"no response from the edge at {self.authority} ({reason}): check that it runs")
