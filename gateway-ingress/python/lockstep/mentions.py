"""Reduces a syntax tree to the names that it imports, defines and uses."""

from __future__ import annotations

import ast
from collections import deque
from collections.abc import Iterator
from functools import cache
from typing import Literal, NamedTuple

Kind = Literal["import", "class", "function", "variable", "assigned attribute", "attribute", "call", "text", "depth"]
DEFINITIONS = ("class", "function", "variable", "assigned attribute")
ATTRIBUTES = ("assigned attribute", "attribute")


class Mention(NamedTuple):
    """A "depth" is the number of levels in a call of `orderbook`. Its name is empty unless that is a literal."""

    kind: Kind
    name: str
    origin: str
    """The name before an attribute's dot, or the full path of an import."""
    scopes: tuple[str, ...]
    """The enclosing classes and functions, the outermost first."""
    functions: tuple[str, ...]
    line: int


def mentions(tree: ast.Module) -> list[Mention]:
    """Outer ones come first. Repetitions within a scope are left out."""
    lines: dict[tuple[Kind, str, str, tuple[str, ...], tuple[str, ...]], int] = {}
    queue = deque[tuple[ast.AST, tuple[str, ...], tuple[str, ...]]]([(tree, (), ())])
    while queue:
        node, scopes, functions = queue.popleft()
        for kind, name, origin in _names(node):
            lines.setdefault((kind, name, origin, scopes, functions), getattr(node, "lineno", 1))
        if isinstance(node, (ast.ClassDef, ast.FunctionDef, ast.AsyncFunctionDef)):
            scopes += (node.name,)
            functions += () if isinstance(node, ast.ClassDef) else (node.name,)
        for field in _child_fields(type(node).__name__):
            value = getattr(node, field)
            for child in value if isinstance(value, list) else (value,):
                if isinstance(child, ast.AST):
                    queue.append((child, scopes, functions))
    return [Mention(*key, line) for key, line in lines.items()]


@cache
def _child_fields(kind: str) -> list[str]:
    fields = () if kind in ("Name", "Constant") else getattr(ast, kind)._fields
    return [each for each in fields if each not in ("ctx", "op", "ops")]


def _names(node: ast.AST) -> Iterator[tuple[Kind, str, str]]:
    if isinstance(node, ast.Name):
        if isinstance(node.ctx, ast.Store):
            yield "variable", node.id, ""
    elif isinstance(node, ast.Constant):
        yield "text", str(node.value), ""
    elif isinstance(node, ast.Attribute):
        owner = str(getattr(node.value, "attr", None) or getattr(node.value, "id", ""))
        yield "assigned attribute" if isinstance(node.ctx, ast.Store) else "attribute", node.attr, owner
    elif isinstance(node, ast.Call):
        if isinstance(node.func, ast.Name):
            yield "call", node.func.id, ""
        elif getattr(node.func, "attr", "") == "orderbook":
            for levels in [*node.args[1:], *(each.value for each in node.keywords if each.arg == "maximum")][:1]:
                count = getattr(levels, "value", None)
                yield "depth", str(int(count)) if isinstance(count, int) else "", ""
    elif isinstance(node, (ast.ClassDef, ast.FunctionDef, ast.AsyncFunctionDef)):
        yield "class" if isinstance(node, ast.ClassDef) else "function", node.name, ""
    elif isinstance(node, (ast.Import, ast.ImportFrom)):
        for alias in node.names:
            yield "import", alias.asname or alias.name, f"{getattr(node, 'module', '')}.{alias.name}".lstrip(".")
