# Copyright 2026 the Totemic authors.
# SPDX-License-Identifier: Apache-2.0
"""The changes of which one write to a map consists."""

from __future__ import annotations

import math
from dataclasses import dataclass, field

from ._base import Json, require
from ._values import Entry, to_wire


def _lifetime(ttl: float | None) -> Json:
    require(ttl is None or hasattr(ttl, "__ceil__"), "ttl", ttl, "a number of seconds")
    return {} if ttl is None else {"ttlSeconds": math.ceil(ttl)}


@dataclass(frozen=True)
class Change:
    """One part of `Map.write`. Make it with `put`, `remove`, `remove_prefix`, `touch` or `check`."""

    key: object
    _fields: Json = field(hash=False)

    @staticmethod
    def put(
        key: object, value: object, *, ttl: float | None = None, ephemeral: bool = False, keep_ttl: bool = False
    ) -> Change:
        """With `keep_ttl`, an entry that exists keeps its lifetime, and `ttl` counts only for a new one."""
        action = {"action": "PUT_KEEPING_LIFETIME"} if keep_ttl else {}
        return Change(key, {"value": to_wire(value), "ephemeral": ephemeral, **action, **_lifetime(ttl)})

    @staticmethod
    def remove(key: object) -> Change:
        return Change(key, {"action": "REMOVE"})

    @staticmethod
    def remove_prefix(prefix: str) -> Change:
        """Removes all entries whose keys are strings with this prefix. It takes no condition."""
        require(isinstance(prefix, str), "prefix", prefix, "a str")
        return Change(prefix, {"action": "REMOVE_PREFIX"})

    @staticmethod
    def touch(key: object, ttl: float | None) -> Change:
        """Sets only the lifetime. With None, the entry stays until it is removed."""
        return Change(key, {"action": "TOUCH", **_lifetime(ttl)})

    @staticmethod
    def check(key: object, expected: Entry | None) -> Change:
        """Changes nothing, but makes the other changes depend on this entry."""
        return Change(key, {"action": "CHECK"}).expecting(expected)

    def expecting(self, expected: Entry | None) -> Change:
        """The same change, on condition that the entry is still `expected`. None expects no entry."""
        require(expected is None or hasattr(expected, "version"), "expected", expected, "an Entry from entry(key)")
        if self._is_of_prefix():
            raise ValueError(f"the removal of the prefix {self.key!r} takes no condition: add a Change.check")
        if "ifExists" in self._fields or "ifVersion" in self._fields:
            raise ValueError(f"the change of {self.key!r} has a condition already: give it only one")
        return self._with({"ifExists": False} if expected is None else {"ifVersion": expected.version})

    def _with(self, condition: Json) -> Change:
        return Change(self.key, {**self._fields, **condition})

    def _is_of_prefix(self) -> bool:
        return self._fields.get("action") == "REMOVE_PREFIX"
