"""The Python side of `lockstep bot optimize`. Its argument has the command's options as JSON."""

from __future__ import annotations

import contextlib
import json
import sys
import warnings
from typing import Any

from lockstep.errors import BacktestWarning, LockstepError
from lockstep.runtime.errors import describe


def _value(text: str) -> Any:
    try:
        return json.loads(text.lower() if text.lower() in ("true", "false") else text)
    except ValueError:
        return text


def _values(name: str, text: str) -> Any:
    """As in a search: bounds `5..50`, with a step `5..50..5`, a list `5,10`, or a constant."""
    from lockstep.research.study import Stepped

    if ".." not in text:
        return [_value(each.strip()) for each in text.split(",")]
    low, high, *step = numbers = [_value(each) for each in text.split("..")]
    if len(step) > 1 or not all(isinstance(each, (int, float)) for each in numbers) or low >= high:
        raise ValueError(f"--param {name} must be LOW..HIGH or LOW..HIGH..STEP, but is {text}")
    return Stepped(*numbers) if step else (low, high)


def main() -> int:
    options = {name: each for name, each in json.loads(sys.argv[1]).items() if each not in (None, [])}
    file, is_json = options.pop("bot"), options.pop("json")
    warnings.simplefilter("ignore", BacktestWarning)  # the result has them
    try:
        from lockstep.research.optimization import optimize, require_optuna

        require_optuna()
        options["params"] = {name: _values(name, text) for name, text in options["params"].items()}
        with contextlib.redirect_stdout(sys.stderr):
            result = optimize(file, progress=sys.stderr.isatty() or not is_json, **options)
    except KeyboardInterrupt:
        return 130
    except (Exception, SystemExit) as error:
        is_plain = type(error) in (LockstepError, ImportError)
        print(f"lockstep bot optimize: {error if is_plain else describe(error, file)}", file=sys.stderr)
        return 2
    if is_json:
        tables: dict[str, Any] = {
            "summary": result.summary,
            "walkForward": result.walk_forward,
            "trials": result.trials,
        }
        content = {
            name: json.loads(each.to_json(orient="index" if name == "summary" else "records"))
            for name, each in tables.items()
        }
        saved = str(result.saved) if result.saved else None
        print(json.dumps(content | {"bestParams": result.best_params, "warnings": result.warnings, "saved": saved}))
    else:
        best = ", ".join(f"{name}={each}" for name, each in result.best_params.items())
        print(f"{result}\n\nBest parameters\n{best}" + (f"\n\nSaved to {result.saved}" if result.saved else ""))
    return 0 if result.trials["trades"].iloc[0] else 1
