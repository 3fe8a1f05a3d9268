"""Reads Freqtrade's JSON files. Secrets are removed on reading, so that no later step can log or package them."""

from __future__ import annotations

import json
import re
import sys
from pathlib import Path
from typing import Any

from lockstep.errors import DefinitionError

# `bot push` stores the configuration under this name beside the strategy.
PACKAGED_NAME = "lockstep-freqtrade.json"
SERVICES = ("telegram", "api_server", "webhook", "discord", "external_message_consumer")

_EXCHANGE_KEYS = ("name", "pair_whitelist", "pair_blacklist")
_SECRET_NAME = re.compile(r"secret|passw|passphrase|(key|token|url)$", re.I)
# An unclosed string or comment matches too. Otherwise the search would restart inside it, which takes quadratic time.
_STRING = r'("[^"\\\n]*(?:\\.[^"\\\n]*)*"?)'
_COMMENT = re.compile(_STRING + r"|//[^\n]*|/\*.*?\*/|(/\*.*)", re.S)
_TRAILING_COMMA = re.compile(_STRING + r"|,(?=\s*[\]}])")
_BRACKET = re.compile(_STRING + r"|[\[\]{}]")
_MAX_INCLUDE_DEPTH = 5
_MAX_FILES = 100
_MAX_MIB = 4
_MAX_DEPTH = 64


def read_json(file: Path) -> dict[str, Any]:
    """Allows comments and trailing commas. An error never quotes the content."""
    try:
        with file.open("rb") as stream:
            data = stream.read((_MAX_MIB << 20) + 1)
        if len(data) > _MAX_MIB << 20:
            raise DefinitionError(f"{file} is too large: a Freqtrade file may have at most {_MAX_MIB} MiB")
        text = re.sub(r"\r\n?", "\n", data.decode("utf-8-sig", "replace"))
        for pattern in (_COMMENT, _TRAILING_COMMA):
            text = pattern.sub(lambda match: match[0] if match.lastindex else " " + "\n" * match[0].count("\n"), text)
        _check_depth(file, text)
        content = json.loads(text)
    except OSError as error:
        raise DefinitionError(f"cannot read {file}: {error.strerror}") from None
    except json.JSONDecodeError as error:
        raise DefinitionError(f"{file}:{error.lineno}: invalid JSON: {error.msg}") from None
    except ValueError:
        raise DefinitionError(f"{file}: a number may have at most {sys.get_int_max_str_digits()} digits") from None
    if not isinstance(content, dict):
        raise DefinitionError(f"{file}:1: the file must contain a JSON object")
    return content


def _check_depth(file: Path, text: str) -> None:
    depth = 0
    for match in _BRACKET.finditer(text):
        if not match[1]:
            depth += 1 if match[0] in "[{" else -1
        if depth > _MAX_DEPTH:
            raise DefinitionError(f"{file} is nested too deeply: a Freqtrade file may have at most {_MAX_DEPTH} levels")


def read_config(file: Path) -> dict[str, Any]:
    return _read_config(file, 0, [])


def _read_config(file: Path, depth: int, files: list[Path]) -> dict[str, Any]:
    files.append(file)
    if len(files) > _MAX_FILES:
        raise DefinitionError(f"{files[0]} includes too many files: a configuration may have at most {_MAX_FILES}")
    own = read_json(file)
    included = own.pop("add_config_files", [])
    if not _is_list_of(included, str) or depth > _MAX_INCLUDE_DEPTH:
        raise DefinitionError(f"{file}: add_config_files must be a list of files that do not include each other")
    for section in own.keys() & {"exchange", "freqai", "edge", *SERVICES}:
        if not isinstance(own[section], dict):
            raise DefinitionError(f"{file}: {section} must be a JSON object")
        kept = _EXCHANGE_KEYS if section == "exchange" else ("enabled",)
        own[section] = {key: value for key, value in own[section].items() if key in kept}
    if not all(_is_list_of(own.get("exchange", {}).get(key, []), str) for key in _EXCHANGE_KEYS[1:]):
        raise DefinitionError(f'{file}: pair_whitelist and pair_blacklist must be lists such as ["BTC/USDT"]')
    if not _is_list_of(own.get("pairlists", []), dict):
        raise DefinitionError(f'{file}: pairlists must be a list such as [{{"method": "StaticPairList"}}]')
    config: dict[str, Any] = {}
    for each in (*(_read_config(file.parent / name, depth + 1, files) for name in included), _without_secrets(own)):
        config = _merged(config, each)
    return config


def _is_list_of(value: object, kind: type) -> bool:
    return isinstance(value, list) and all(isinstance(each, kind) for each in value)


def _without_secrets(value: Any) -> Any:
    if isinstance(value, dict):
        return {key: _without_secrets(each) for key, each in value.items() if not _SECRET_NAME.search(key)}
    return list(map(_without_secrets, value)) if isinstance(value, list) else value


def _merged(base: Any, over: Any) -> Any:
    if isinstance(base, dict) and isinstance(over, dict):
        return base | {key: _merged(base.get(key), each) for key, each in over.items()}
    return over


def main() -> int:
    """Prints a configuration as `bot push` packages it, or else its error."""
    try:
        print(json.dumps(read_config(Path(sys.argv[1])), indent=2))
    except DefinitionError as error:
        print(error)
        return 2
    return 0
