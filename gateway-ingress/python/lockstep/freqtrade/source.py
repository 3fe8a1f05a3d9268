"""The syntax of a user's file and of the modules beside it that it imports."""

from __future__ import annotations

import ast
import gc
from collections.abc import Iterator
from functools import cache, cached_property, lru_cache
from pathlib import Path

from lockstep.errors import location


def parse(file: Path) -> ast.Module:
    """The tree is shared, because a strategy can have megabytes of code."""
    return _parse(file.read_bytes(), str(file))


@lru_cache(maxsize=16)
def _parse(code: bytes, name: str) -> ast.Module:
    was_collecting = gc.isenabled()
    gc.disable()
    try:
        return ast.parse(code, name)
    finally:
        if was_collecting:
            gc.enable()


def _walk(root: ast.AST) -> list[ast.AST]:
    """Has the order of `ast.walk` at a fraction of its cost, and leaves out contexts and operators."""
    nodes = [root]
    for node in nodes:
        for field in _child_fields(type(node).__name__):
            value = getattr(node, field)
            if isinstance(value, ast.AST):
                nodes.append(value)
            elif isinstance(value, list):
                nodes += [each for each in value if isinstance(each, ast.AST)]
    return nodes


@cache
def _child_fields(kind: str) -> list[str]:
    fields = () if kind in ("Name", "Constant") else getattr(ast, kind)._fields
    return [each for each in fields if each not in ("ctx", "op", "ops")]


class Source:
    def __init__(self, file: Path) -> None:
        self.file = file.resolve()
        self.nodes: dict[ast.AST, Path] = {}
        self._packages: set[str] = set()
        self.files = files = [self.file] if self.file.is_file() else []
        for each in files:
            try:
                tree = parse(each)
            except (SyntaxError, ValueError):  # reported when the file is imported
                continue
            nodes = _walk(tree)
            self.nodes.update(dict.fromkeys(nodes, each))
            for node in [node for node in nodes if type(node) in (ast.Import, ast.ImportFrom)]:
                for name in _imported(node):
                    self._packages.add(name.partition(".")[0])
                    path = self.file.parent.joinpath(*name.split("."))
                    candidates = (path.with_suffix(".py"), path / "__init__.py")
                    files += [module for module in candidates if module.is_file() and module not in files]

    @property
    def is_freqtrade(self) -> bool:
        return "freqtrade" in self._packages and "lockstep" not in self._packages

    def location(self, node: ast.AST) -> str:
        return location(str(self.nodes[node]), getattr(node, "lineno", 1))

    def locate(self, name: str) -> str:
        """Returns FILE:LINE of the outermost definition of a name, or else of the file."""
        node = next((each for each in self.nodes if defined_name(each) == name), None)
        return self.location(node) if node else location(str(self.file), 1)

    def uses(self, *attributes: str) -> bool:
        return any(isinstance(node, ast.Attribute) and node.attr in attributes for node in self.nodes)

    @cached_property
    def _decisive_names(self) -> set[str]:
        """The texts and attributes in the methods that make decisions, which include the columns that they read."""
        return {
            node.attr if isinstance(node, ast.Attribute) else str(node.value)
            for method in self.nodes
            if isinstance(method, ast.FunctionDef) and "indicators" not in method.name
            for node in _walk(method)
            if isinstance(node, (ast.Attribute, ast.Constant))
        }

    def is_decisive(self, column: object) -> bool:
        """A name such as ema_20 may be built from its prefix and a parameter."""
        return not self._decisive_names.isdisjoint([str(column), str(column).rstrip("0123456789")])


def defined_name(node: ast.AST) -> str | None:
    if isinstance(node, (ast.FunctionDef, ast.ClassDef)):
        return node.name
    if isinstance(node, (ast.Name, ast.Attribute)) and isinstance(node.ctx, ast.Store):
        return node.id if isinstance(node, ast.Name) else node.attr
    return None


def _imported(node: ast.AST) -> Iterator[str]:
    if isinstance(node, ast.Import):
        yield from (each.name for each in node.names)
    elif isinstance(node, ast.ImportFrom) and node.module:
        yield node.module
        yield from (f"{node.module}.{each.name}" for each in node.names)
