"""Errors in a bot's file are reported with their line."""

import sys
from pathlib import Path

import pytest

from lockstep import Bot, Param
from lockstep.runtime.errors import DefinitionError, describe
from lockstep.runtime.loading import load_bot
from lockstep.runtime.spec import Spec

BOT = """from lockstep import Bot, Param

class Example(Bot):
    timeframe = "1h"
    def on_bar(self, bar): pass
"""


@pytest.fixture(autouse=True)
def own_folder(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.chdir(tmp_path)
    monkeypatch.setattr(sys, "path", list(sys.path))


def error_of(source: str, argument: str = "example.py") -> str:
    Path("example.py").write_text(source)
    with pytest.raises(Exception) as caught:
        Spec(load_bot(argument))
    return describe(caught.value)


@pytest.mark.parametrize(
    ("line", "message"),
    [
        ("symbols = [1]", "symbols must be a string or a list of strings"),
        ("warmup = '50'", "warmup must be a whole number of bars from 0 to 100000, but is '50'"),
        ("warmup = {'1d': 5}", "warmup must have the keys ['1h']"),
        ("max_history = -1", "max_history must be a whole number"),
        ("timeout = 0", "timeout must be a positive number"),
        ("requires = '99.1'", "version mismatch: the bot requires Lockstep 99.1"),
        ("fast = Param('10')", "TypeError: a text Param must be one of its choices"),
        ("fast = Param(10, min=20)", "ValueError: the default of a Param must be from 20"),
        ("close = Param(1)", "the name close is taken"),
        ("def on_fill(self): pass", "on_fill has the wrong signature: write def on_fill(self, fill)"),
        ("async def on_quote(self, quote): pass", "on_quote must not be async"),
        ("def on_start(self) pass", "SyntaxError"),
        ("import no_such_module", "ModuleNotFoundError"),
    ],
)
def test_an_invalid_line_is_named(line: str, message: str) -> None:
    assert error_of(f"{BOT}    {line}\n").startswith(f"example.py:6: {message}")


def test_only_the_names_of_the_first_release_are_reserved() -> None:
    """A name that a later release adds to Bot must not break a stored bot."""
    Path("example.py").write_text(BOT)
    refused = []
    for name in sorted(name for name in dir(Bot) if not name.startswith("_")):
        try:
            assert name in Spec(type(name, (load_bot("example.py"),), {name: Param(8)})).params
        except DefinitionError:
            refused.append(name)

    assert len(refused) == 40
    assert {"funding_interval", "hedge_fills", "allow_look_ahead", "signals"}.isdisjoint(refused)


def test_missing_parts_are_named() -> None:
    assert error_of(BOT.replace('"1h"', '"1M"')).startswith("example.py:4: timeframe must be a whole number")
    assert error_of(BOT.replace('"1h"', "[]")).startswith("example.py:5: on_bar is never called without a time frame")
    assert error_of(BOT.replace("on_bar", "onBar")).startswith("example.py:5: Example has no callback")
    assert error_of("x = 1").startswith("example.py:1: the file defines no bot")
    assert error_of(BOT, "other.py").startswith("other.py is not a file")


def test_one_of_several_bots_must_be_selected() -> None:
    source = f"{BOT}class Fast(Example): pass\nclass Slow(Example): pass\n"

    assert "defines Example, Fast, Slow: select one, as in example.py:Slow" in error_of(source)
    assert load_bot("example.py:Fast").__name__ == "Fast"
    Path("example.py").write_text(f"{BOT}class Fast(Example): pass\n")
    assert load_bot("example.py").__name__ == "Fast"
