# Copyright 2026 the Totemic authors.
# SPDX-License-Identifier: Apache-2.0
"""Keys and values in the typed forms of the protocol."""

from __future__ import annotations

import base64
import enum
import json
from dataclasses import dataclass
from decimal import Decimal
from typing import Any, Callable
from uuid import UUID

from ._base import Json


class Int32(int):
    """Java's Integer as a whole key or value, where an int is a Long."""


class JsonInteger(int):
    """Java's Short, Byte or BigInteger as a whole value."""


class JsonString(str):
    """An enum constant, a time or another Java value that is stored as a string but is no String."""


@dataclass(frozen=True)
class Stored:
    """Bytes that only a Java class can read, such as a record as a key, or the output of a codec."""

    data: bytes


def to_wire(value: object) -> object:
    if value is None:
        raise ValueError("a key or value must not be None")
    if isinstance(value, (JsonInteger, JsonString, enum.Enum)):
        return {"typed": _mark(value)}
    if isinstance(value, (bool, str)):
        return value
    if isinstance(value, Int32):
        return {"int": int(value)}
    if isinstance(value, int) and -(2**63) <= value < 2**63:
        return {"long": str(int(value))}
    if isinstance(value, bytes):
        return {"bytes": base64.b64encode(value).decode()}
    if isinstance(value, UUID):
        return {"uuid": str(value)}
    if isinstance(value, Stored):
        return {"base64": base64.b64encode(value.data).decode()}
    return {"typed": _mark(value)}


def _mark(value: object) -> object:
    if value is None or (isinstance(value, (bool, str, int)) and not isinstance(value, enum.Enum)):
        return value
    if isinstance(value, float):
        return {"$double": json.dumps(value)}
    if isinstance(value, Decimal) and value.is_finite():
        return {"$decimal": str(value)}
    if isinstance(value, bytes):
        return {"$bytes": base64.b64encode(value).decode()}
    if isinstance(value, UUID):
        return {"$uuid": str(value)}
    if isinstance(value, list):
        return [_mark(item) for item in value]
    if isinstance(value, dict) and all(isinstance(name, str) for name in value):
        return {("$" + name if name.startswith("$") else name): _mark(item) for name, item in value.items()}
    raise TypeError(
        f"this {type(value).__name__} would not come back as it is: use str, int, float, bool, a finite Decimal, bytes,"
        " UUID, list, or dict with strings as keys"
    )


_MARKS: dict[str, Callable[[str], object]] = {
    "$integer": int,
    "$decimal": Decimal,
    "$double": float,
    "$bytes": base64.b64decode,
    "$uuid": UUID,
}


def _unmark(value: Any) -> Any:
    if isinstance(value, list):
        return [_unmark(item) for item in value]
    if not isinstance(value, dict):
        return value
    mark = next(iter(value), "")
    if mark in _MARKS:
        return _MARKS[mark](value[mark])
    return {name.removeprefix("$"): _unmark(item) for name, item in value.items()}


def from_wire(wire: Any) -> Any:
    if not isinstance(wire, dict):
        return wire
    form, content = next(iter(wire.items()))
    if form == "typed":
        value = _unmark(content)
        return JsonString(value) if type(value) is str else JsonInteger(value) if type(value) is int else value
    if form == "base64":
        return Stored(base64.b64decode(content))
    readers: dict[str, Callable[[Any], object]] = {"int": Int32, "long": int, "bytes": base64.b64decode, "uuid": UUID}
    return readers[form](content)


@dataclass(frozen=True)
class Entry:
    """A value, and the version of the write that has made it."""

    value: Any
    version: str


def entry_of(item: Json | None) -> Entry | None:
    return None if item is None else Entry(from_wire(item["value"]), item["version"])
