# Copyright 2026 the Totemic authors.
# SPDX-License-Identifier: Apache-2.0
"""Runs a function again and again, until all that it has read is still so when its changes are written."""

from __future__ import annotations

import contextlib
import math
from collections.abc import Iterator
from typing import Callable, TypeVar

from ._base import OVERDUE, Json, now
from ._errors import NotDoneError, TotemicError
from ._excerpts import WHOLE_MAP, Excerpt, Name, Page, Part, Reach, by_name, key_of
from ._lines import TURN_MAX, Line
from ._session import Session
from ._states import State
from ._transactions import Outrun, Transaction
from ._writes import Write

_Result = TypeVar("_Result")
# A turn delays other writers, so one lost attempt is not enough for it.
_LOSSES_UNTIL_TURN = 2
# A function that loses so often needs other keys each time.
_LOSSES_UNTIL_WHOLE_MAP = 8
_SLOW_FUNCTION = 0.02


class Rounds:
    """One call of `transact`. `call` has its deadline and its terms, and `line` knows how slow its function is."""

    # Whether the function may make no call without its transaction.
    _is_exclusive = True

    def __init__(self, of_map: State, call: Write, line: Line) -> None:
        self._map = of_map
        self._call = call
        self._line = line
        self._losses = 0
        # What the next run is likely to read, and the keys that it is likely to change.
        self._wanted = Reach()
        self._changed = Reach()
        # A write confirms what was read, so the copy of the node will do until a run has ended without one.
        self._is_local = True
        self._turn = Reach()
        self._turn_end = -math.inf
        self._is_reserved = False

    def run(self, function: Callable[[Transaction], _Result]) -> tuple[_Result, str]:
        """Returns the result of the run that counts, and the version of its write if it has one."""
        known: Excerpt | None = None
        with contextlib.ExitStack() as turn:
            while now() < self._call.deadline:
                # Each of many slow functions would waste two attempts before it asks for a turn.
                needs_turn = self._losses >= _LOSSES_UNTIL_TURN or self._line.function_time > _SLOW_FUNCTION
                if needs_turn and (now() >= self._turn_end or not self._turn.covers(self._reach())):
                    turn.close()
                    known = turn.enter_context(self._in_turn())
                tx = Transaction(self._map, known or self._fetch(self._wanted), self._fetch)
                outcome = self._attempt(tx, function, needs_turn)
                if isinstance(tx._failure, Outrun):
                    known = tx._base
                elif tx._failure:
                    raise tx._failure
                elif isinstance(outcome, Exception) or not tx._has_changes():
                    if (known := self._refute(tx)) is None:
                        if isinstance(outcome, Exception):
                            raise outcome
                        return outcome[0], ""
                elif now() >= self._call.deadline:
                    break
                elif (answer := self._commit(tx))["answer"] == "written":
                    return outcome[0], str(answer["version"])
                else:
                    known = self._known_from(answer)
                self._losses += 1
                self._wanted = tx._reads()
                self._changed = Reach(frozenset(tx._edits), frozenset(Page(each, limit=0) for each in tx._removed))
        raise self._lateness()

    def read(self, names: list[Name]) -> list[Json | None]:
        """These entries at one moment, for which no function has to run."""
        self._is_local = False
        return list(map(self._fetch(Reach(frozenset(names))).find, names))

    def _attempt(
        self, tx: Transaction, function: Callable[[Transaction], _Result], has_turn: bool
    ) -> tuple[_Result] | Exception:
        began = now()
        try:
            return (tx._run(function, self._is_exclusive),)
        except Exception as error:
            return error
        except Outrun:
            return self._lateness()
        finally:
            if has_turn or self._losses + 1 == _LOSSES_UNTIL_TURN:
                self._line.function_time = now() - began

    def _lateness(self) -> NotDoneError:
        return NotDoneError(f"the timeout is over, after {self._losses} attempts that others have overtaken")

    def _refute(self, tx: Transaction) -> Excerpt | None:
        """Returns a later moment if a run without a write has read what is out of date."""
        self._is_local = False
        if tx._base.is_confirmed:
            return None
        later = self._fetch(tx._reads())
        return None if tx._holds_in(later) else later

    def _commit(self, tx: Transaction) -> Json:
        for recipient, _ in tx._messages:
            # This creates the queue or topic by the same rules as any other call, so the write need not.
            recipient._attach(self._call.deadline)
        fields = tx._to_write()
        answer = self._map._write("write", fields, self._call)
        if answer["answer"] == "written" and self._turn.is_touched_by(fields["changes"]):
            self._is_reserved = False
        return answer

    def _reach(self) -> Reach:
        """Where the next run needs its turn."""
        return self._wanted | (WHOLE_MAP if self._losses >= _LOSSES_UNTIL_WHOLE_MAP else self._changed)

    @contextlib.contextmanager
    def _in_turn(self) -> Iterator[Excerpt | None]:
        """Yields the entries when their other writers give way, or None after half of the time that is left."""
        halfway = (now() + self._call.deadline) / 2
        length = min(1 + 3 * self._line.function_time, TURN_MAX)
        self._turn, known = self._reach(), None
        with self._map._context.precedence_of(self._map._path).claiming(self._turn, halfway) as is_first:
            # A token that may only read gets no turn.
            with contextlib.suppress(NotDoneError):
                if is_first:
                    session, _ = self._map._attach(halfway)
                    known = self._read(self._turn, {"turnMs": round(length * 1000)}, halfway, session)
            self._is_reserved, self._turn_end = known is not None, now() + length
            try:
                yield known
            except (KeyboardInterrupt, SystemExit):
                self._is_reserved = False
                raise
            finally:
                if self._is_reserved and now() < self._turn_end:
                    ending = Write(self._map._path, self._map._settle, now() + OVERDUE)
                    with contextlib.suppress(TotemicError):
                        self._map._write("write", {"changes": self._ending_of_turn()}, ending)

    def _fetch(self, wanted: Reach) -> Excerpt:
        if not wanted.keys and not wanted.pages:
            return Excerpt(is_confirmed=True)
        if now() >= self._call.deadline:
            raise self._lateness()
        return self._read(wanted, {"local": True} if self._is_local else {}, self._call.deadline, None)

    def _read(self, wanted: Reach, manner: Json, deadline: float, session: Session | None) -> Excerpt:
        pages = list(wanted.pages)
        fields = {"keys": [key_of(name) for name in wanted.keys], "ranges": [page.to_wire() for page in pages]}
        answer = self._map._read("read", {**fields, **manner}, deadline, session)
        found = by_name(answer["entries"])
        for stranger in found.keys() - wanted.keys:
            raise ValueError(f"the map has the key {key_of(stranger)} in another form: give it as items() returns it")
        return Excerpt(
            {name: found.get(name) for name in wanted.keys},
            {page: Part(part["count"], by_name(part["entries"])) for page, part in zip(pages, answer["ranges"])},
            answer["version"],
            "local" not in manner,
        )

    def _known_from(self, refusal: Json) -> Excerpt | None:
        """What the next run needs, if the answer to a write that has failed says it."""
        return None

    def _ending_of_turn(self) -> list[Json]:
        return []


class RoundsAtKey(Rounds):
    """One call of `update`. Its one key needs no `read`, so it spares requests, and a node of 0.6 serves it too."""

    _is_exclusive = False

    def __init__(self, of_map: State, call: Write, line: Line, key: Name) -> None:
        super().__init__(of_map, call, line)
        self._key = key
        self._wanted = Reach(frozenset([key]))

    def _reach(self) -> Reach:
        return self._wanted

    def _read(self, wanted: Reach, manner: Json, deadline: float, session: Session | None) -> Excerpt:
        name, fields = ("reserve", manner) if session else ("get", {})
        answer = self._map._read(name, {"key": key_of(self._key), **fields}, deadline, session)
        return Excerpt({self._key: next(iter(answer["entries"]), None)}, is_confirmed=True)

    def _known_from(self, refusal: Json) -> Excerpt:
        return Excerpt({self._key: refusal.get("current")}, is_confirmed=True)

    def _ending_of_turn(self) -> list[Json]:
        return [{"key": key_of(self._key), "action": "CHECK"}]
