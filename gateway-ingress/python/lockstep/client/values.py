"""Converts between Python's values and the API's JSON, without rounding."""

from __future__ import annotations

import numbers
import re
from datetime import date, datetime, timedelta, timezone
from decimal import Decimal
from typing import Any

_AMOUNT_PATTERN = "^(-?[0-9]+(\\.[0-9]+)?|unknown)$"


def encode_fields(fields: dict[str, object]) -> dict[str, str | bool]:
    """Renames `reduce_only` to `reduceOnly` and `from_` to `from`, encodes the values, and omits None."""
    return {
        re.sub(r"_([a-z]?)", lambda match: match[1].upper(), name): encode(name, value)
        for name, value in fields.items()
        if value is not None
    }


def encode(name: str, value: object) -> str | bool:
    """A number becomes a decimal string; a float has the digits that Python prints for it."""
    if isinstance(value, (str, bool)):
        return value
    if isinstance(value, (Decimal, numbers.Integral, float)):
        number = Decimal(str(value))
        if not number.is_finite():
            raise ValueError(f"{name} must be a finite number, but is {value}")
        return format(number, "f")
    if isinstance(value, datetime):
        if value.utcoffset() is None:
            raise ValueError(f"{name} must have a time zone, but is {value}: add tzinfo=timezone.utc")
        return value.astimezone(timezone.utc).isoformat().replace("+00:00", "Z")
    if isinstance(value, date):
        return value.isoformat()
    if isinstance(value, timedelta):
        return f"{value // timedelta(microseconds=1)}us"
    raise TypeError(f"{name} must be a string, number, bool, date, time or duration, but is a {type(value).__name__}")


class Schemas:
    """The edge's own OpenAPI document, which tells the amounts and times in a response from other strings."""

    def __init__(self, document: dict[str, Any]) -> None:
        self._paths: dict[str, Any] = document["paths"]
        self._components: dict[str, Any] = document["components"]["schemas"]

    def operation(self, method: str, path: str) -> dict[str, Any]:
        """The operation for a request's path; empty if there is none."""
        for template, operations in self._paths.items():
            if method.lower() in operations and re.fullmatch(re.sub(r"\{\w+\}", "[^/]*", template), path):
                return dict(operations[method.lower()])
        return {}

    @staticmethod
    def is_command(operation: dict[str, Any]) -> bool:
        """Whether the edge executes the operation at most once for each idempotency key."""
        return any(each["name"] == "Idempotency-Key" for each in operation.get("parameters", ()))

    def decode_response(self, operation: dict[str, Any], status: int, body: Any) -> Any:
        """Converts a response's amounts to Decimal and its times to datetime."""
        content = operation.get("responses", {}).get(str(status), {}).get("content", {})
        return self._decode(content.get("application/json", {}).get("schema", {}), body)

    def decode_message(self, message: dict[str, Any]) -> Any:
        """The same for a message of the stream."""
        for choice in self._components["StreamMessage"]["oneOf"]:
            if "allOf" in choice:
                schema, channel = self._resolve(choice["allOf"][0]), choice["allOf"][1]["properties"]["channel"]
                is_channel = re.fullmatch(channel.get("pattern") or re.escape(channel["const"]), message["channel"])
                if is_channel and all(name in message for name in schema["required"]):
                    return self._decode(schema, message)
        return message

    def _resolve(self, schema: dict[str, Any]) -> dict[str, Any]:
        if "$ref" in schema:
            return self._resolve(self._components[schema["$ref"].rpartition("/")[2]])
        choices = [each for each in schema.get("anyOf", schema.get("allOf", ())) if each.get("type") != "null"]
        return self._resolve(choices[0]) if choices else schema

    def _decode(self, schema: dict[str, Any], value: Any) -> Any:
        schema = self._resolve(schema)
        if isinstance(value, dict):
            fields, others = schema.get("properties", {}), schema.get("additionalProperties") or {}
            return {name: self._decode(fields.get(name, others), each) for name, each in value.items()}
        if isinstance(value, list):
            first, others = schema.get("prefixItems", ()), schema.get("items") or {}
            return [self._decode(first[i] if i < len(first) else others, each) for i, each in enumerate(value)]
        if isinstance(value, str) and schema.get("pattern") == _AMOUNT_PATTERN:
            return None if value == "unknown" else Decimal(value)
        if isinstance(value, str) and schema.get("format") == "date-time":
            return datetime.fromisoformat(re.sub(r"(\.\d{6})\d+", r"\1", value).replace("Z", "+00:00"))
        return value
