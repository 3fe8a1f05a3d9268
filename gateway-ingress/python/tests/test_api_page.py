"""Generates the reference of the bot API from its docstrings. LOCKSTEP_REWRITE=1 accepts a change."""

import ast
import inspect
import os
from collections.abc import Iterator

import lockstep
from manual import ROOT

PAGE = ROOT / "ops/docs/reference/python-api.md"
INTRODUCTION = """# Python bot API

Generated from the docstrings by `test_api_page.py`. Do not edit it.
[Python bots](../strategies/python.md) has examples.
"""
CLASSES = ("Bot", "Position", "Bar", "Quote", "OrderBook", "Trade", "Order", "Fill", "Rejection", "Timer")


def signature(function: ast.FunctionDef) -> str:
    """Without `self` and the types. A property has only its name."""
    if "property" in map(ast.unparse, function.decorator_list):
        return function.name
    del function.args.args[0]
    for argument in (*function.args.args, *function.args.kwonlyargs):
        argument.annotation = None
    return f"{function.name}({ast.unparse(function.args)})"


def members(definition: ast.ClassDef) -> Iterator[tuple[str, str]]:
    """Each attribute and method, with its docstring. An attribute's docstring is the statement after it."""
    for node, after in zip(definition.body, [*definition.body[1:], None], strict=True):
        if isinstance(node, ast.FunctionDef):
            yield signature(node), ast.get_docstring(node) or ""
        elif isinstance(node, ast.AnnAssign):
            yield ast.unparse(node.target), ast.literal_eval(after.value) if isinstance(after, ast.Expr) else ""


def section(name: str) -> str:
    definition = ast.parse(inspect.getsource(getattr(lockstep, name))).body[0]
    assert isinstance(definition, ast.ClassDef)
    public = {member: " ".join(text.split()) for member, text in members(definition) if not member.startswith("_")}
    summary = (ast.get_docstring(definition) or "").partition("\n\n")[0]
    fields = ", ".join(f"`{member}`" for member, text in public.items() if not text)
    items = "".join(f"* `{member}`: {text}\n" for member, text in public.items() if text)
    return f"\n## {name}\n\n{summary}{fields and f' Fields: {fields}.'}\n" + (items and f"\n{items}")


def test_the_page_is_up_to_date() -> None:
    page = INTRODUCTION + "".join(map(section, CLASSES))
    if "LOCKSTEP_REWRITE" in os.environ:
        PAGE.write_text(page)

    assert PAGE.read_text() == page, f"{PAGE} is out of date: run this test with LOCKSTEP_REWRITE=1"


def test_every_member_of_bot_is_documented() -> None:
    names = [name for name in [*vars(lockstep.Bot), "state"] if not name.startswith("_")]
    text = section("Bot")

    assert [name for name in names if f"* `{name}`: " not in text and f"* `{name}(" not in text] == []
