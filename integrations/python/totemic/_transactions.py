# Copyright 2026 the Totemic authors.
# SPDX-License-Identifier: Apache-2.0
"""One run of a function: what it has read, and the changes that are not written yet."""

from __future__ import annotations

import inspect
import threading
from collections.abc import Iterable
from typing import Callable, NoReturn, TypeVar

from ._base import Json, require
from ._excerpts import Excerpt, Name, Page, Part, Reach, key_of
from ._states import RUNNING, State

_Result = TypeVar("_Result")
# Fetching so few entries again costs less than a request that may turn out to show another moment.
_FETCHED_AGAIN_MAX = 64


class Outrun(BaseException):
    """Ends a run whose earlier reads no longer hold. It is no `Exception`, so that the function lets it pass."""


def _version_of(entry: Json | None) -> str | None:
    return None if entry is None else str(entry["version"])


def _condition_of(page: Page, part: Part) -> Json:
    """A put raises the newest version in a range, and a removal lowers its count."""
    condition = Page(page.prefix, page.after).to_wire()
    condition["count"] = len(part.first) if page.limit else part.count
    if part.first:
        condition["newest"] = max(each["version"] for each in part.first.values())
        if len(part.first) == page.limit:
            # A full page says nothing of the keys after it.
            condition["through"] = key_of(next(reversed(part.first)))
    return condition


def joined(tx: Transaction, state: State) -> Transaction:
    """Returns `tx` if this thread may use it now, with an object of this client."""
    require(isinstance(tx, Transaction), "tx", tx, "what the function of transact has received")
    if tx._thread is not threading.current_thread():
        raise RuntimeError("a transaction can be used only by the thread of its function, and until that returns")
    if state._context is not tx._map._context:
        tx._fail(ValueError(f"{state._path} comes from another client than the transaction"))
    if state._kind == "map" and state._path != tx._map._path:
        tx._fail(
            ValueError(
                f"the transaction is one of {tx._map._path}, and not of {state._path}: put both maps into a store"
            )
        )
    return tx


class Transaction:
    """What the function of `transact` receives. Pass it as `tx` to each call of a map, a queue or a topic."""

    def __init__(self, of_map: State, base: Excerpt, fetch: Callable[[Reach], Excerpt]) -> None:
        self._map = of_map
        self._base = base
        self._fetch = fetch
        # None unless the function is running.
        self._thread: threading.Thread | None = None
        # The function may catch this, so it is kept here too.
        self._failure: BaseException | None = None
        self._seen: dict[Name, Json | None] = {}
        self._pages: dict[Page, Part] = {}
        self._missed = Reach()
        # None begins with another. They are removed before the edits are made.
        self._removed: list[str] = []
        self._edits: dict[Name, Json] = {}
        self._messages: list[tuple[State, Json]] = []

    def _run(self, function: Callable[[Transaction], _Result], is_exclusive: bool) -> _Result:
        """With `is_exclusive`, the function may make no call without this transaction."""
        try:
            self._thread, RUNNING.fail = threading.current_thread(), self._fail if is_exclusive else None
            result = function(self)
        finally:
            self._thread = RUNNING.fail = None
        if inspect.iscoroutine(result) or inspect.isgenerator(result):
            result.close()
            raise TypeError("the function of a transaction must do its work at once, so it cannot be async or yield")
        return result

    def _fail(self, failure: BaseException) -> NoReturn:
        self._failure = self._failure or failure
        raise failure

    def _need(self, names: Iterable[Name] = (), pages: Iterable[Page] = ()) -> None:
        missing = Reach(
            frozenset(name for name in names if not self._base.has(name)),
            frozenset(page for page in pages if page not in self._base.parts),
        )
        if self._failure:
            raise self._failure
        if missing.keys or missing.pages:
            try:
                self._extend(missing)
            except (Exception, Outrun) as failure:
                self._missed = missing
                self._fail(failure)

    def _extend(self, missing: Reach) -> None:
        """The run goes on at a later moment, if all that it has read is the same there."""
        if self._base.size() > _FETCHED_AGAIN_MAX:
            more = self._fetch(missing)
            if more.version == self._base.version:
                self._base.add(more)
                return
        self._base = self._fetch(self._base.reach() | missing)
        if not self._holds_in(self._base):
            raise Outrun

    def _holds_in(self, other: Excerpt) -> bool:
        return all(
            other.has(name) and _version_of(other.find(name)) == _version_of(entry)
            for name, entry in self._seen.items()
        ) and all(
            _condition_of(page, other.parts[page]) == _condition_of(page, part) for page, part in self._pages.items()
        )

    def _is_removed(self, name: Name | None) -> bool:
        return isinstance(name, str) and name.startswith(tuple(self._removed))

    def _find_below(self, names: list[Name]) -> dict[Name, Json | None]:
        """The entries as they are without the edits."""
        kept = [name for name in names if not self._is_removed(name)]
        self._need(names=kept)
        found = {name: self._base.find(name) for name in kept}
        self._seen.update(found)
        return found

    def _read_below(self, pages: list[Page]) -> list[Part]:
        self._need(pages=pages)
        self._pages.update({page: self._base.parts[page] for page in pages})
        return [self._pages[page] for page in pages]

    def _made_by(self, name: Name) -> Json | None:
        edit = self._edits[name]
        return {"key": edit["key"], "value": edit["value"], "version": ""} if "value" in edit else None

    def _counts_of_removed(self, page: Page) -> list[Page]:
        return [Page(prefix, limit=0) for prefix in self._removed if page.overlaps(prefix)]

    def _find(self, names: list[Name]) -> list[Json | None]:
        below = self._find_below([name for name in names if name not in self._edits])
        return [self._made_by(name) if name in self._edits else below.get(name) for name in names]

    def _count(self, prefix: str | None) -> int:
        whole, count = Page(prefix, limit=0), 0
        if not self._is_removed(prefix):
            total, *removed = self._read_below([whole, *self._counts_of_removed(whole)])
            count = total.count - sum(part.count for part in removed)
        own = [name for name in self._edits if whole.contains(name)]
        below = self._find_below(own)
        return count + sum(("value" in self._edits[name]) - (below.get(name) is not None) for name in own)

    def _first(self, page: Page) -> list[Json]:
        own = {name: self._made_by(name) for name in self._edits if page.contains(name)}
        found: dict[Name, Json | None] = {}
        if not self._is_removed(page.prefix):
            limit = page.limit
            if limit is not None:
                # The page must still be full without the entries that this transaction removes.
                hidden = sum(part.count for part in self._read_below(self._counts_of_removed(page)))
                limit = min(limit + hidden + list(own.values()).count(None), 2**31 - 1)
            (below,) = self._read_below([Page(page.prefix, page.after, limit)])
            found = {name: entry for name, entry in below.first.items() if not self._is_removed(name)}
        in_order = sorted({**found, **own}.items(), key=lambda each: (0, each[0]) if isinstance(each[0], str) else (1,))
        return [entry for _, entry in in_order if entry is not None][: page.limit]

    def _change(self, name: Name, change: Json) -> None:
        """The change puts or removes, and has no condition."""
        earlier = self._edits.get(name)
        if earlier and change["action"] == "PUT_KEEPING_LIFETIME":
            change = {**earlier, "value": change["value"]} if "value" in earlier else {**change, "action": "PUT"}
        self._edits[name] = change

    def _remove_prefix(self, prefix: str) -> None:
        self._edits = {name: edit for name, edit in self._edits.items() if not Page(prefix).contains(name)}
        if not self._is_removed(prefix):
            self._removed = [*(each for each in self._removed if not each.startswith(prefix)), prefix]

    def _send(self, recipient: State, fields: Json) -> None:
        self._messages.append((recipient, {recipient._kind: recipient.name, **fields}))

    def _has_changes(self) -> bool:
        return bool(self._edits or self._removed or self._messages)

    def _reads(self) -> Reach:
        """What the run has read, or could not."""
        return Reach(frozenset(self._seen), frozenset(self._pages)) | self._missed

    def _to_write(self) -> Json:
        """One write that makes the changes, provided that all that was read is still so."""
        changes = dict(self._edits)
        for name, entry in self._seen.items():
            condition: Json = {"ifExists": False} if entry is None else {"ifVersion": entry["version"]}
            changes[name] = {**changes.get(name, {"key": key_of(name), "action": "CHECK"}), **condition}
        extras = {
            "ranges": [_condition_of(page, part) for page, part in self._pages.items()],
            "jobs": [fields for recipient, fields in self._messages if recipient._kind == "queue"],
            "events": [fields for recipient, fields in self._messages if recipient._kind == "topic"],
        }
        removals = [{"key": prefix, "action": "REMOVE_PREFIX"} for prefix in self._removed]
        return {"changes": [*removals, *changes.values()], **{name: each for name, each in extras.items() if each}}
