# Copyright 2026 the Totemic authors.
# SPDX-License-Identifier: Apache-2.0
"""Follows the changes of a state."""

from __future__ import annotations

import json
import math
import time
from collections import deque
from collections.abc import Iterator
from typing import Any, Callable, Generic, Optional, TypeVar

from ._attachment import Attachment
from ._base import OVERDUE, PAUSE, Json, now
from ._errors import PASSING, NotDoneError, checked
from ._session import Place
from ._states import State
from ._values import Entry, entry_of, from_wire

NO_VERSION = "0" * 32

_News = TypeVar("_News")
_Self = TypeVar("_Self")


class Follower(Generic[_News]):
    """Reads a state again whenever a heartbeat says that it has changed, or the session has moved."""

    def __init__(self, followed: State, call: str, fields: Json) -> None:
        self._attachment: Attachment = followed._attachment
        self._number = next(self._attachment.numbers)
        self._call = call
        self._fields = fields
        self._place: Place | None = None
        self._news: deque[_News] = deque()
        with self._attachment.changed:
            self._attachment.stale_watches[self._number] = True

    def poll(self, timeout: float) -> _News | None:
        """The next item, or None if none comes within so many seconds, or this is closed."""
        self._attachment.check_process()
        deadline = now() + timeout
        while not self._news and self._await_news(deadline):
            try:
                self._register()
                self._refresh()
            except NotDoneError as failure:
                self._read_again()
                if failure.reason not in PASSING and not self._is_closed():
                    raise
                time.sleep(PAUSE)
            if now() >= deadline:
                break
        return self._news.popleft() if self._news else None

    def close(self) -> None:
        if self._attachment.is_inherited():
            return
        with self._attachment.changed:
            self._attachment.stale_watches.pop(self._number, None)
            self._attachment.changed.notify_all()
            place = self._attachment.place
        if place is not None and place is self._place:
            place.post("unwatch", {"session": place.id, "id": self._number}, OVERDUE)

    def __iter__(self) -> Iterator[_News]:
        return iter(lambda: self.poll(math.inf), None)

    def __enter__(self: _Self) -> _Self:
        return self

    def __exit__(self, *error: object) -> None:
        self.close()

    def _is_closed(self) -> bool:
        return self._attachment.is_closed or self._number not in self._attachment.stale_watches

    def _read_again(self) -> None:
        with self._attachment.changed:
            if not self._is_closed():
                self._attachment.stale_watches[self._number] = True

    def _await_news(self, deadline: float) -> bool:
        with self._attachment.changed:
            while not self._is_closed():
                place = self._attachment.serving_place()
                if place is not None and (self._attachment.stale_watches[self._number] or place is not self._place):
                    self._attachment.stale_watches[self._number] = False
                    return True
                if now() >= deadline:
                    break
                self._attachment.changed.wait(min(deadline - now(), OVERDUE))
        return False

    def _register(self) -> None:
        place = self._attachment.place
        if place is not None and place is not self._place:
            wish = {**self._fields, "session": place.id, "id": self._number}
            if checked(place.post(self._call, wish))["answer"] != "done":
                raise self._attachment.failure(None)
            self._place = place

    def _refresh(self) -> None:
        """Adds what has happened since the last call to the news."""
        raise NotImplementedError


class Watch(Follower[tuple[Any, Optional[Entry]]]):
    """Yields (key, entry) for each present entry, and then for each change. The entry of a removal is None.

    Of several quick changes to one key, it may show only the last. It outlasts moves and outages. Only one thread may
    read it, but any may close it.
    """

    def __init__(
        self, watched: State, prefix: str | None, scan: Callable[[str | None, str], Json], shown: Callable[[Any], Any]
    ) -> None:
        self._shown = shown
        self._scan = scan
        self._prefix = prefix
        self._version = NO_VERSION
        # By the JSON of each key, because Python takes 1 and True for the same.
        self._versions: dict[str, str] = {}
        key = {"base64": ""} if prefix is None else prefix
        super().__init__(watched, "watch", {"map": watched.name, "key": key, "prefix": True})

    def _refresh(self) -> None:
        found = self._scan(self._prefix, self._version)
        written = {json.dumps(each["key"]): each for each in found["entries"]}
        removed = self._versions.keys() - written if found["whole"] else map(json.dumps, found.get("removed", []))
        for text in sorted(removed):
            if self._versions.pop(text, None):
                self._news.append((self._shown(from_wire(json.loads(text))), None))
        for text, each in written.items():
            if self._versions.get(text) != each["version"]:
                self._versions[text] = each["version"]
                self._news.append((self._shown(from_wire(each["key"])), entry_of(each)))
        self._version = found["version"]
