"""A model that misbehaves as the file `mode` beside it says."""

import time
from pathlib import Path

MODE = Path(__file__).with_name("mode")


def size(inputs: object) -> object:
    mode = MODE.read_text()
    if mode == "raise":
        raise ValueError("the model is broken")
    if mode == "sleep":
        MODE.with_name("sleeping").touch()
        time.sleep(60)
    return {"nan": float("nan"), "text": "garbage"}.get(mode, 0.0002)
