"""The Python side of `lockstep bot check`."""

from __future__ import annotations

import contextlib
import json
import sys
from typing import Any

from lockstep.runtime.errors import describe
from lockstep.runtime.loading import read_bot
from lockstep.runtime.spec import Spec


def main() -> int:
    output, file, *config = sys.argv[1:]
    try:
        with contextlib.redirect_stdout(sys.stderr):
            cls, features = read_bot(file, *config)
            spec = Spec(cls)
    except (Exception, SystemExit) as error:
        print(f"lockstep bot check: {describe(error, file)}", file=sys.stderr)
        return 2
    result = {
        "name": cls.__name__,
        "symbols": spec.symbols,
        "pairList": spec.pair_list or None,
        "timeframes": [each.name for each in spec.timeframes],
        "parameters": {name: each.default for name, each in spec.params.items()},
        "features": [each._asdict() for each in features],
        "canBacktest": all(each.stops != "all" for each in features),
        "canRunLive": not any(each.stops for each in features),
    }
    print(json.dumps(result, default=str) if output == "json" else _text(result))
    return 0 if result["canRunLive"] else 1


def _text(result: dict[str, Any]) -> str:
    features = result["features"]
    lines = [
        f"symbols      {', '.join(result['symbols']) or 'all'}",
        *([f"pair list    {' '.join(result['pairList'].split())}"] if result["pairList"] else []),
        f"time frames  {', '.join(result['timeframes']) or 'none'}",
        f"parameters   {', '.join(f'{name}={each}' for name, each in result['parameters'].items()) or 'none'}",
    ]
    lines += [
        f"{status:13}{each['location']}: {each['name']}{each['note'] and ': '}{each['note']}"
        for status in ("supported", "different", "unsupported")
        for each in features
        if each["status"] == status
    ]
    verdict = "can run" if result["canRunLive"] else "cannot run live" if result["canBacktest"] else "cannot run"
    causes = ", ".join(each["name"] for each in features if each["stops"])
    return "\n".join([*lines, "", f"{result['name']} {verdict}{causes and ', because of '}{causes}."])
