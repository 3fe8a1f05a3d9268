"""The names in a user's file, and in the modules beside it that it imports."""

from __future__ import annotations

from functools import cached_property
from pathlib import Path

from lockstep.compilation import compiled
from lockstep.errors import location
from lockstep.mentions import ATTRIBUTES, DEFINITIONS, Mention


class Source:
    def __init__(self, file: Path) -> None:
        self.file = file.resolve()
        self.mentions: dict[Mention, Path] = {}
        self._packages: set[str] = set()
        self.files = [self.file] if self.file.is_file() else []
        for each in self.files:
            try:
                mentions = compiled(each).mentions
            except (SyntaxError, ValueError):  # reported when the file is imported
                continue
            for mention in mentions:
                self.mentions.setdefault(mention, each)
                if mention.kind == "import":
                    self._add_import(mention.origin.split("."))

    def _add_import(self, names: list[str]) -> None:
        self._packages.add(names[0])
        path = self.file.parent
        for name in names:
            path /= name
            candidates = (path.with_suffix(".py"), path / "__init__.py")
            self.files += [module for module in candidates if module.is_file() and module not in self.files]

    @property
    def is_freqtrade(self) -> bool:
        return "freqtrade" in self._packages and "lockstep" not in self._packages

    def location(self, mention: Mention) -> str:
        return location(str(self.mentions[mention]), mention.line)

    def locate(self, name: str) -> str:
        """Returns FILE:LINE of the outermost definition of a name, or else of the file."""
        mention = next((each for each in self.mentions if each.name == name and each.kind in DEFINITIONS), None)
        return self.location(mention) if mention else location(str(self.file), 1)

    def uses(self, *attributes: str) -> bool:
        return any(each.kind in ATTRIBUTES and each.name in attributes for each in self.mentions)

    @property
    def assigned_attributes(self) -> set[str]:
        return {each.name for each in self.mentions if each.kind == "assigned attribute"}

    @cached_property
    def _decisive_names(self) -> set[str]:
        """The texts and attributes in the methods that make decisions, which include the columns that they read."""
        return {
            each.name
            for each in self.mentions
            if each.kind in ("text", *ATTRIBUTES) and any("indicators" not in name for name in each.functions)
        }

    def is_decisive(self, column: object) -> bool:
        """A name such as ema_20 may be built from its prefix and a parameter."""
        return not self._decisive_names.isdisjoint([str(column), str(column).rstrip("0123456789")])
