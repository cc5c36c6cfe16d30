# Copyright 2026 the Totemic authors.
# SPDX-License-Identifier: Apache-2.0
"""Maps."""

from __future__ import annotations

import copy
from collections.abc import Iterable, Sequence
from typing import Any, Callable, TypeVar, overload

from ._base import Json, now, require
from ._changes import Change
from ._errors import ConditionError, LockLostError, NotDoneError, UnknownOutcomeError
from ._excerpts import Page, name_of
from ._lines import Line
from ._locks import Lock
from ._rounds import Rounds, RoundsAtKey
from ._states import State
from ._transactions import Transaction, joined
from ._values import Entry, entry_of, from_wire, to_wire
from ._watches import NO_VERSION, Watch
from ._writes import Write

_Result = TypeVar("_Result")
_Key = TypeVar("_Key")
# Stands for no condition, because None expects that there is no entry.
_ANY_ENTRY = Entry(None, "")


# Mixed with 0.6: it keeps the lifetime only with this action.
def _keeping_lifetime(change: Json) -> Json:
    """Names what a put with a version and without a lifetime means."""
    if "ifVersion" not in change or "action" in change or "ttlSeconds" in change or change["ephemeral"]:
        return change
    return {**change, "action": "PUT_KEEPING_LIFETIME"}


def _refuse_in_transaction(is_given: bool, name: str) -> None:
    if is_given:
        raise ValueError(f"give either {name} or tx: a transaction depends on all that it reads, and on its term")


class Map(State):
    """A map of the cluster. Keys are str, int, bool, bytes or UUID. A call with `tx` is part of that transaction."""

    def transact(self, function: Callable[[Transaction], _Result]) -> _Result:
        """Makes all changes of the function as if nobody else used the map meanwhile, or none. Returns its result.

        The function must pass its argument as `tx` to each call of a map, a queue or a topic. It is called again if
        others change what it has read, so it should have no side effects. If it raises, nothing is written.
        """
        require(callable(function), "function", function, "a function")
        with self._calling() as call:
            return Rounds(self, call, Line()).run(function)[0]

    def get(self, key: object, *, tx: Transaction | None = None) -> Any:
        """The value, or None if there is no entry."""
        entry = self.entry(key, tx=tx)
        return None if entry is None else entry.value

    def get_all(self, keys: Iterable[_Key], *, tx: Transaction | None = None) -> dict[_Key, Any]:
        """The values of those keys that have an entry, all at one moment."""
        require(not isinstance(keys, (str, bytes)), "keys", keys, "a collection of keys")
        given = list(keys)
        names = [name_of(self._stored_key(key)) for key in given]
        if tx is None:
            found = Rounds(self, Write(self._path, self._settle, self._deadline()), Line()).read(names)
        else:
            found = joined(tx, self)._find(names)
        return {key: from_wire(entry["value"]) for key, entry in zip(given, found) if entry is not None}

    def entry(self, key: object, *, tx: Transaction | None = None) -> Entry | None:
        """The value with its version, as the latest write has left them. What `tx` has put has an empty version."""
        if tx is not None:
            return entry_of(joined(tx, self)._find([name_of(self._stored_key(key))])[0])
        return entry_of(next(iter(self._read("get", {"key": to_wire(self._stored_key(key))})["entries"]), None))

    def size(self, prefix: str | None = None, *, tx: Transaction | None = None) -> int:
        """The number of entries, or of those whose keys are strings with this prefix."""
        prefix = self._stored_prefix(prefix)
        if tx is not None:
            return joined(tx, self)._count(prefix)
        return int(self._read("count", {} if prefix is None else {"prefix": prefix})["size"])

    def items(
        self,
        prefix: str | None = None,
        *,
        after: object = None,
        limit: int | None = None,
        tx: Transaction | None = None,
    ) -> list[tuple[Any, Entry]]:
        """All entries at one moment, or those whose keys are strings with this prefix. Strings come in their order.

        For a page, give a `limit`, and the last key of the page before as `after`.
        """
        prefix, last = self._stored_prefix(prefix), None if after is None else self._stored_key(after)
        require(prefix is None or last is None or isinstance(last, str), "after", after, "a str, like the prefix")
        require(limit is None or type(limit) is int, "limit", limit, "an int")
        if limit is not None and not 0 < limit < 2**31:
            raise ValueError(f"limit is {limit}, and must be at least 1 and below 2**31")
        if tx is None:
            entries = self._scan(prefix, NO_VERSION, last, limit)["entries"][:limit]
        elif prefix is None and (last, limit) != (None, None):
            raise ValueError('a page in a transaction has only keys that are strings: give a prefix, such as ""')
        else:
            entries = joined(tx, self)._first(Page(prefix, last, limit))
        return [
            (self._given_key(from_wire(each["key"])), Entry(from_wire(each["value"]), each["version"]))
            for each in entries
        ]

    @overload
    def put(
        self,
        key: object,
        value: object,
        *,
        ttl: float | None = None,
        ephemeral: bool = False,
        fence: Lock | None = None,
    ) -> str: ...

    @overload
    def put(
        self, key: object, value: object, *, ttl: float | None = None, ephemeral: bool = False, tx: Transaction
    ) -> None: ...

    def put(
        self,
        key: object,
        value: object,
        *,
        ttl: float | None = None,
        ephemeral: bool = False,
        fence: Lock | None = None,
        tx: Transaction | None = None,
    ) -> str | None:
        """Returns the version of the entry. It ends after `ttl` seconds, or with the session if it is ephemeral.

        With `tx`, the entry keeps its lifetime unless it is given another, and None is returned.
        """
        if tx is None:
            return self.write([Change.put(key, value, ttl=ttl, ephemeral=ephemeral)], fence=fence)
        _refuse_in_transaction(fence is not None, "fence")
        self._stage(tx, Change.put(key, value, ttl=ttl, ephemeral=ephemeral, keep_ttl=ttl is None and not ephemeral))
        return None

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
        fields: Json = {"changes": [_keeping_lifetime(self._to_wire(each)) for each in changes]}
        if fence is not None:
            fields["fence"] = {"name": fence.name, "token": fence.token}
        answer = self._write("write", fields)
        if answer["answer"] == "unmet":
            raise ConditionError(entry_of(answer.get("current")), changes[answer["change"]].key, answer["change"])
        if answer["answer"] == "stale-token":
            raise LockLostError(f"map {self.name} has seen a later holder of the lock, so nothing was written")
        return str(answer["version"])

    def add(self, key: object, delta: int = 1, *, ttl: float | None = None) -> int:
        """Adds to the value, or to 0 if there is no entry, and returns the sum. `ttl` counts only for a new entry.

        The nodes compute the sum, so this costs as little as a put, however many callers compete.
        """
        require(type(delta) is int, "delta", delta, "an int")
        change = Change.put(key, delta, ttl=ttl)._with({"action": "ADD"})
        answer = self._write("write", {"changes": [self._to_wire(change)], "returnFormer": True})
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
        name = name_of(self._stored_key(key))

        def replace(tx: Transaction) -> tuple[object]:
            current = self.entry(key, tx=tx)
            value = function(copy.deepcopy(default) if current is None else current.value)
            self._stage(tx, Change.put(key, value, ttl=ttl, keep_ttl=keep_ttl or ttl is None))
            return (value,)

        with self._calling() as call, self._context.lines.wait_in((self._path, name), call.deadline) as line:
            if line is None:
                raise NotDoneError("the earlier functions on this key have not ended within the timeout")
            (value,), version = RoundsAtKey(self, call, line, name).run(replace)
            return Entry(value, version)

    @overload
    def remove(self, key: object, *, expected: Entry | None = _ANY_ENTRY, fence: Lock | None = None) -> bool: ...

    @overload
    def remove(self, key: object, *, tx: Transaction) -> None: ...

    def remove(
        self,
        key: object,
        *,
        expected: Entry | None = _ANY_ENTRY,
        fence: Lock | None = None,
        tx: Transaction | None = None,
    ) -> bool | None:
        """Returns whether there was an entry, or None with `tx`. `expected` is a condition, as in `replace`."""
        if tx is not None:
            _refuse_in_transaction(fence is not None, "fence")
            _refuse_in_transaction(expected is not _ANY_ENTRY, "expected")
            self._stage(tx, Change.remove(key))
            return None
        if expected is _ANY_ENTRY:
            return self._change_if_present(Change.remove(key), fence)
        self.write([Change.remove(key).expecting(expected)], fence=fence)
        return expected is not None

    def remove_prefix(self, prefix: str, *, fence: Lock | None = None, tx: Transaction | None = None) -> None:
        """Removes all entries whose keys are strings with this prefix, in one step."""
        removal = Change.remove_prefix(prefix)
        if tx is None:
            self.write([removal], fence=fence)
        else:
            _refuse_in_transaction(fence is not None, "fence")
            joined(tx, self)._remove_prefix(self._to_wire(removal)["key"])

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
        return Watch(self, self._stored_prefix(prefix), self._scan, self._given_key)

    def _stored_key(self, key: object) -> Any:
        """A map of a store has other keys in the cluster than in the application."""
        return key

    def _stored_prefix(self, prefix: str | None) -> str | None:
        require(prefix is None or isinstance(prefix, str), "prefix", prefix, "a str")
        return prefix

    def _given_key(self, stored: Any) -> Any:
        return stored

    def _to_wire(self, change: Change) -> Json:
        key = self._stored_prefix(str(change.key)) if change._is_of_prefix() else self._stored_key(change.key)
        return {"key": to_wire(key), **change._fields}

    def _stage(self, tx: Transaction, change: Change) -> None:
        joined(tx, self)._change(name_of(self._stored_key(change.key)), {"action": "PUT", **self._to_wire(change)})

    def _make(self, write: Write, name: str, fields: Json) -> Json:
        with self._context.precedence_of(self._path).writing(fields["changes"], write.deadline):
            return super()._make(write, name, fields)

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
