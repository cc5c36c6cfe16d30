# Copyright 2026 the Totemic authors.
# SPDX-License-Identifier: Apache-2.0
"""Lines in which threads wait for their turn."""

from __future__ import annotations

import contextlib
import threading
from collections import deque
from collections.abc import Iterator
from dataclasses import dataclass, field

from ._base import Json, now
from ._excerpts import Reach

TURN_MAX = 5.0


@dataclass(eq=False)
class Line:
    threads: deque[int] = field(default_factory=deque)
    # How long the last function has taken that needed a turn at the key.
    function_time: float = 0.0


class Lines:
    """Lets threads do a thing one at a time, in the order in which they have come. Python's locks keep no order."""

    def __init__(self) -> None:
        self._changed = threading.Condition()
        self._lines: dict[object, Line] = {}

    @contextlib.contextmanager
    def wait_in(self, name: object, deadline: float) -> Iterator[Line | None]:
        """Yields the line when the thread is its first, which it may be already, or None at the deadline."""
        thread = threading.get_ident()
        with self._changed:
            line = self._lines.setdefault(name, Line())
            line.threads.append(thread)
        try:
            with self._changed:
                is_first = self._changed.wait_for(lambda: line.threads[0] == thread, deadline - now())
            yield line if is_first else None
        finally:
            with self._changed:
                # A nested call gives up its own place, which is the later one.
                line.threads.reverse()
                line.threads.remove(thread)
                line.threads.reverse()
                if not line.threads:
                    del self._lines[name]
                self._changed.notify_all()


@dataclass(eq=False)
class _Ticket:
    """A thread that claims a turn at `reach`, or one that writes `changes`."""

    reach: Reach | None
    changes: list[Json]
    thread: int = field(default_factory=threading.get_ident)

    def hinders(self, later: _Ticket) -> bool:
        if self.reach and later.reach:
            # A session has one reservation in a map.
            return True
        reach = self.reach or later.reach
        return reach is not None and reach.is_touched_by(self.changes or later.changes)


class Precedence:
    """Lets the threads of a client give way to the one that has the turn in a map.

    To the cluster, a turn belongs to the whole session. So their writes would not wait for it, and would even end it.
    """

    def __init__(self) -> None:
        self._changed = threading.Condition()
        self._tickets: list[_Ticket] = []
        self._claims: list[_Ticket] = []

    def claiming(self, reach: Reach, deadline: float) -> contextlib.AbstractContextManager[bool]:
        """Yields True after all earlier claims and the earlier writes to these keys, or False at the deadline."""
        return self._holding(_Ticket(reach, []), deadline)

    def writing(self, changes: list[Json], deadline: float) -> contextlib.AbstractContextManager[bool]:
        """Waits for the earlier claims at these keys, but not for long, since a turn is only a request."""
        return self._holding(_Ticket(None, changes), min(now() + TURN_MAX, (now() + deadline) / 2))

    @contextlib.contextmanager
    def _holding(self, ticket: _Ticket, deadline: float) -> Iterator[bool]:
        lists = [self._tickets, self._claims] if ticket.reach else [self._tickets]
        try:
            with self._changed:
                earlier = self._tickets if ticket.reach else self._claims
                # The others may be waiting for this thread.
                is_nested = any(each.thread == ticket.thread for each in earlier)
                ahead = [] if is_nested else [each for each in earlier if each.hinders(ticket)]
                for each in lists:
                    each.append(ticket)
                is_first = self._changed.wait_for(lambda: not any(t in self._tickets for t in ahead), deadline - now())
            yield is_first
        finally:
            with self._changed:
                for each in lists:
                    if ticket in each:
                        each.remove(ticket)
                self._changed.notify_all()
