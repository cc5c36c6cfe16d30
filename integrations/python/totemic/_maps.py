# Copyright 2026 the Totemic authors.
# SPDX-License-Identifier: Apache-2.0
"""Maps."""

from __future__ import annotations

import contextlib
import copy
import json
import math
from collections.abc import Iterator, Sequence
from typing import Any, Callable

from ._base import Json, now, require
from ._changes import Change
from ._errors import ConditionError, LockLostError, NotDoneError, TotemicError, UnknownOutcomeError
from ._locks import Lock
from ._states import State
from ._values import Entry, entry_of, from_wire, to_wire
from ._watches import NO_VERSION, Watch
from ._writes import Write

# A turn delays other writers, so one lost attempt is not enough for it.
_LOSSES_UNTIL_TURN = 2
_TURN_MAX = 5.0
_SLOW_FUNCTION = 0.02
# Stands for no condition, because None expects that there is no entry.
_ANY_ENTRY = Entry(None, "")


# Mixed with 0.6: it keeps the lifetime only with this action.
def _keeping_lifetime(change: Json) -> Json:
    """Names what a put with a version and without a lifetime means."""
    if "ifVersion" not in change or "action" in change or "ttlSeconds" in change or change["ephemeral"]:
        return change
    return {**change, "action": "PUT_KEEPING_LIFETIME"}


class Map(State):
    """A map of the cluster. Keys are str, int, bool, bytes or UUID."""

    def get(self, key: object) -> Any:
        """The value, or None if there is no entry."""
        entry = self.entry(key)
        return None if entry is None else entry.value

    def entry(self, key: object) -> Entry | None:
        """The value with its version, as the latest write has left them."""
        return entry_of(next(iter(self._read("get", {"key": to_wire(key)})["entries"]), None))

    def size(self, prefix: str | None = None) -> int:
        """The number of entries, or of those whose keys are strings with this prefix."""
        require(prefix is None or isinstance(prefix, str), "prefix", prefix, "a str")
        return int(self._read("count", {} if prefix is None else {"prefix": prefix})["size"])

    def items(
        self, prefix: str | None = None, *, after: object = None, limit: int | None = None
    ) -> list[tuple[Any, Entry]]:
        """All entries at one moment, or those whose keys are strings with this prefix. Strings come in their order.

        For a page, give a `limit`, and the last key of the page before as `after`.
        """
        require(prefix is None or after is None or isinstance(after, str), "after", after, "a str, like the prefix")
        require(limit is None or type(limit) is int, "limit", limit, "an int")
        if limit is not None and not 0 < limit < 2**31:
            raise ValueError(f"limit is {limit}, and must be at least 1 and below 2**31")
        entries = self._scan(prefix, NO_VERSION, after, limit)["entries"][:limit]
        return [(from_wire(each["key"]), Entry(from_wire(each["value"]), each["version"])) for each in entries]

    def put(
        self,
        key: object,
        value: object,
        *,
        ttl: float | None = None,
        ephemeral: bool = False,
        fence: Lock | None = None,
    ) -> str:
        """Returns the version of the entry. It ends after `ttl` seconds, or with the session if it is ephemeral."""
        return self.write([Change.put(key, value, ttl=ttl, ephemeral=ephemeral)], fence=fence)

    def replace(
        self,
        key: object,
        expected: Entry | None,
        value: object,
        *,
        ttl: float | None = None,
        ephemeral: bool = False,
        fence: Lock | None = None,
    ) -> str:
        """Like `put`, but raises `ConditionError` unless the entry is still `expected`. None expects no entry.

        The entry keeps its lifetime, unless `ttl` or `ephemeral` gives it another.
        """
        return self.write([Change.put(key, value, ttl=ttl, ephemeral=ephemeral).expecting(expected)], fence=fence)

    def write(self, changes: Sequence[Change], *, fence: Lock | None = None) -> str:
        """Makes all changes, or raises `ConditionError` and makes none. Returns the version of the new entries."""
        for each in changes:
            require(isinstance(each, Change), "each change", each, "a Change, such as Change.put(key, value)")
        require(fence is None or isinstance(fence, Lock), "fence", fence, "the Lock itself")
        fields: Json = {"changes": [_keeping_lifetime(each._to_wire()) for each in changes]}
        if fence is not None:
            fields["fence"] = {"name": fence.name, "token": fence.token}
        answer = self._write("write", fields)
        if answer["answer"] == "unmet":
            raise ConditionError(entry_of(answer.get("current")), changes[answer["change"]].key)
        if answer["answer"] == "stale-token":
            raise LockLostError(f"map {self.name} has seen a later holder of the lock, so nothing was written")
        return str(answer["version"])

    def add(self, key: object, delta: int = 1, *, ttl: float | None = None) -> int:
        """Adds to the value, or to 0 if there is no entry, and returns the sum. `ttl` counts only for a new entry.

        The nodes compute the sum, so this costs as little as a put, however many callers compete.
        """
        require(type(delta) is int, "delta", delta, "an int")
        change = Change.put(key, delta, ttl=ttl)._with({"action": "ADD"})
        answer = self._write("write", {"changes": [change._to_wire()], "returnFormer": True})
        if answer["answer"] == "unmet":
            raise NotDoneError("the entry is no whole number, or the sum does not fit into 64 bits", "REFUSED")
        if not answer["formerKnown"]:
            raise UnknownOutcomeError("the number was added, but the node could not return the sum")
        former = entry_of(answer.get("former"))
        return delta if former is None else int(former.value) + delta

    def update(
        self,
        key: object,
        function: Callable[[Any], object],
        *,
        default: object = None,
        ttl: float | None = None,
        keep_ttl: bool = False,
    ) -> Entry:
        """Replaces the value by a function of it, or of `default` if there is no entry. Returns the new entry.

        If others write the entry meanwhile, the function is called again, so it should have no side effects.
        The entry keeps its lifetime, unless `ttl` gives it another. With `keep_ttl`, `ttl` counts only for a new entry.
        """
        self._attachment.check_process()
        deadline = self._deadline()
        name = (self._path, json.dumps(to_wire(key)))
        with self._context.lines.wait_in(name, deadline) as line, contextlib.ExitStack() as turn:
            if line is None:
                raise NotDoneError("the earlier functions on this key have not ended within the timeout")
            current = self.entry(key)
            losses, turn_end = 0, -math.inf
            while now() < deadline:
                # Each of many slow functions would waste two attempts before it asks for a turn.
                needs_turn = losses >= _LOSSES_UNTIL_TURN or line.function_time > _SLOW_FUNCTION
                if needs_turn and now() >= turn_end:
                    turn.close()
                    length = min(1 + 3 * line.function_time, _TURN_MAX)
                    current = turn.enter_context(self._reserved(key, length, deadline))
                    turn_end = now() + length
                began = now()
                value = function(copy.deepcopy(default) if current is None else current.value)
                if needs_turn or losses + 1 == _LOSSES_UNTIL_TURN:
                    line.function_time = now() - began
                if now() >= deadline:
                    break
                try:
                    change = Change.put(key, value, ttl=ttl, keep_ttl=keep_ttl).expecting(current)
                    return Entry(value, self.write([change]))
                except ConditionError as unmet:
                    current, losses = unmet.current, losses + 1
        raise NotDoneError(f"the timeout is over, after {losses} attempts that others have overtaken")

    @contextlib.contextmanager
    def _reserved(self, key: object, turn: float, deadline: float) -> Iterator[Entry | None]:
        """Yields the entry when its other writers give way, or without that after half of the time that is left."""
        halfway = (now() + deadline) / 2
        # A session has one reservation in a map.
        with self._context.lines.wait_in(self._path, halfway) as line:
            place, found = self._attachment.place, None
            if line and place:
                fields = {"map": self.name, "key": to_wire(key), "turnMs": round(turn * 1000)}
                with contextlib.suppress(NotDoneError):
                    found = self._attachment.ask("reserve", fields, halfway, place.session)
            try:
                yield self.entry(key) if found is None else entry_of(next(iter(found["entries"]), None))
            except Exception:
                # Any write to the key ends the turn.
                with contextlib.suppress(TotemicError):
                    self.write([Change(key, {"action": "CHECK"})])
                raise

    def remove(self, key: object, *, expected: Entry | None = _ANY_ENTRY, fence: Lock | None = None) -> bool:
        """Returns whether there was an entry. `expected` is a condition, as in `replace`."""
        if expected is _ANY_ENTRY:
            return self._change_if_present(Change.remove(key), fence)
        self.write([Change.remove(key).expecting(expected)], fence=fence)
        return expected is not None

    def touch(self, key: object, ttl: float | None, *, fence: Lock | None = None) -> bool:
        """Lets the entry end `ttl` seconds from now, or never with None. Returns whether there is one."""
        return self._change_if_present(Change.touch(key, ttl), fence)

    def _change_if_present(self, change: Change, fence: Lock | None) -> bool:
        try:
            self.write([change._with({"ifExists": True})], fence=fence)
        except ConditionError:
            return False
        return True

    def guard(self, lock: Lock) -> None:
        """From now on, the map refuses the fenced writes of earlier holders. Call it before you read under a lock."""
        self.write([], fence=lock)

    def watch(self, prefix: str | None = None) -> Watch:
        """Follows all entries, or those whose keys are strings with this prefix."""
        return Watch(self, prefix, self._scan)

    def _settle(self, astray: Write, write: Write) -> None:
        self._make(write, "write", {"changes": []})

    def _scan(self, prefix: str | None, since: str, after: object = None, limit: int | None = None) -> Json:
        """Joins the pages of one moment."""
        named = {"prefix": prefix, "after": None if after is None else to_wire(after), "limit": limit}
        first: Json = {"since": since, **{name: field for name, field in named.items() if field is not None}}
        deadline = self._deadline()
        while now() < deadline:
            page = whole = self._read("scan", first)
            while "cursor" in page and (limit is None or len(whole["entries"]) < limit):
                rest = {} if limit is None else {"limit": limit - len(whole["entries"])}
                page = self._read("scan", {**first, **rest, "cursor": page["cursor"], "after": page["last"]})
                if (page["version"], page["whole"]) != (whole["version"], whole["whole"]):
                    break
                whole["entries"] += page["entries"]
                whole["removed"] = whole.get("removed", []) + page.get("removed", [])
            else:
                return whole
        raise NotDoneError(f"map {self.name} could not be read within the timeout")
