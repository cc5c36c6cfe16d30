# Copyright 2026 the Totemic authors.
# SPDX-License-Identifier: Apache-2.0
"""What a function wants of a map, and what the client knows of that at one moment."""

from __future__ import annotations

import json
from collections.abc import Iterable, Mapping
from dataclasses import dataclass, field
from typing import Union

from ._base import Json
from ._values import from_wire, to_wire

# A string stands for itself. Any other key is kept as its JSON, because Python takes 1 and True for the same.
Name = Union[str, tuple[str]]


def name_of(key: object) -> Name:
    wire = to_wire(key)
    return wire if isinstance(wire, str) else (json.dumps(wire),)


def key_of(name: Name) -> object:
    """The key as the protocol has it."""
    return name if isinstance(name, str) else json.loads(name[0])


@dataclass(frozen=True)
class Page:
    """The first entries of a range, or with the limit 0 only their number. Without a prefix it has all keys."""

    prefix: str | None = None
    after: str | None = None
    limit: int | None = None

    def contains(self, name: Name) -> bool:
        if self.prefix is None:
            return True
        return isinstance(name, str) and name.startswith(self.prefix) and (self.after is None or name > self.after)

    def overlaps(self, prefix: str | None) -> bool:
        if prefix is None or self.prefix is None:
            return True
        return prefix.startswith(self.prefix) or self.prefix.startswith(prefix)

    def to_wire(self) -> Json:
        return {name: value for name, value in vars(self).items() if value is not None}


@dataclass(frozen=True)
class Reach:
    """Keys and ranges of one map."""

    keys: frozenset[Name] = frozenset()
    pages: frozenset[Page] = frozenset()

    def __or__(self, other: Reach) -> Reach:
        return Reach(self.keys | other.keys, self.pages | other.pages)

    def _contains(self, name: Name) -> bool:
        return name in self.keys or any(page.contains(name) for page in self.pages)

    def covers(self, other: Reach) -> bool:
        return WHOLE_MAP.pages <= self.pages or (other.pages <= self.pages and all(map(self._contains, other.keys)))

    def is_touched_by(self, changes: Iterable[Json]) -> bool:
        return any(self._is_touched_by(change) for change in changes)

    def _is_touched_by(self, change: Json) -> bool:
        key = change["key"]
        if change.get("action") == "REMOVE_PREFIX":
            return any(map(Page(key).contains, self.keys)) or any(page.overlaps(key) for page in self.pages)
        return self._contains(key if isinstance(key, str) else (json.dumps(key),))


WHOLE_MAP = Reach(pages=frozenset([Page(limit=0)]))


@dataclass(frozen=True)
class Part:
    """How many entries a range has, and the first of them in their order."""

    count: int
    first: dict[Name, Json]

    def decides(self, name: Name) -> bool:
        """Whether a key of the range has no entry unless it is among the first."""
        if len(self.first) == self.count:
            return True
        last = next(reversed(self.first), None)
        return isinstance(last, str) and isinstance(name, str) and name <= last


def by_name(entries: list[Json]) -> dict[Name, Json]:
    return {name_of(from_wire(each["key"])): each for each in entries}


@dataclass
class Excerpt:
    """Entries of a map at one moment. A key that is known to have no entry has None."""

    entries: dict[Name, Json | None] = field(default_factory=dict)
    parts: dict[Page, Part] = field(default_factory=dict)
    version: str | None = None
    # Whether the moment is no older than the call that needs it.
    is_confirmed: bool = False

    def size(self) -> int:
        return len(self.entries) + sum(1 + len(part.first) for part in self.parts.values())

    def reach(self) -> Reach:
        return Reach(frozenset(self.entries), frozenset(self.parts))

    def _source_of(self, name: Name) -> Mapping[Name, Json | None] | None:
        if name in self.entries:
            return self.entries
        return next(
            (part.first for page, part in self.parts.items() if page.contains(name) and part.decides(name)), None
        )

    def has(self, name: Name) -> bool:
        return self._source_of(name) is not None

    def find(self, name: Name) -> Json | None:
        source = self._source_of(name)
        return None if source is None else source.get(name)

    def add(self, other: Excerpt) -> None:
        """The other shows the same moment."""
        self.entries.update(other.entries)
        self.parts.update(other.parts)
        self.is_confirmed |= other.is_confirmed
