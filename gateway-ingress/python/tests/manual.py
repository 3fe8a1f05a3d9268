"""Extracts the examples of the manual."""

import re
from pathlib import Path

ROOT = Path(__file__).resolve().parents[3]


def python_blocks(page: str) -> list[str]:
    """The Python blocks of a page in ops/docs."""
    return re.findall(r"^```python\n(.*?)^```", (ROOT / "ops" / "docs" / page).read_text(), re.DOTALL | re.MULTILINE)
