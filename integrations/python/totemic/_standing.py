# Copyright 2026 the Totemic authors.
# SPDX-License-Identifier: Apache-2.0
"""Where a client stands, as all its threads see it."""

from __future__ import annotations

import math
import random
import threading
from typing import Callable

from ._base import OVERDUE, NoThreadError, now, start_thread
from ._session import Place, Session

_SILENCES_APART = 15.0
_RING_CHANGE = 1.0


class Patience:
    """How late an answer may be before the client looks for another node."""

    def __init__(self, session_timeout: float) -> None:
        self._session_timeout = session_timeout
        self._round_trip = 0.0
        self._silences = 0
        self._silent_at = -math.inf

    def on_round_trip(self, took: float) -> None:
        self._round_trip = max(self._round_trip / 2, took)

    def on_silence(self) -> None:
        self._silences = self._recent_silences() + 1
        self._silent_at = now()

    def _recent_silences(self) -> int:
        return self._silences if now() - self._silent_at < _SILENCES_APART else 0

    def with_answer(self) -> float:
        """If one node after another is late, all are probably overloaded, and each move would add to that."""
        of_nodes = min(self._session_timeout / 3, max(0, self._recent_silences() - 1) * OVERDUE)
        return of_nodes + min(max(OVERDUE, 2 * self._round_trip), 2 * OVERDUE)

    def with_ring(self) -> float:
        """A change of the ring stops all nodes for a moment, so a search would only cost them handshakes."""
        return min(_RING_CHANGE, self._session_timeout / 10) * random.uniform(1, 1.5)


class Standing:
    """The session, its node, and the conditions on which threads wait for news of them."""

    def __init__(self, timeout: float) -> None:
        guard = threading.RLock()
        self.changed = threading.Condition(guard)
        # Wakes only the thread that keeps the session, which the usual heartbeat does not concern.
        self.troubled = threading.Condition(guard)
        self.place: Place | None = None
        self.session: Session | None = None
        # For each open watch by its number, whether its state must be read again.
        self.stale_watches: dict[int, bool] = {}
        self.is_closed = False
        self.timeout = timeout
        self.patience = Patience(timeout)
        # Why each server does not serve, by its URL.
        self.obstacles: dict[str, str] = {}
        self._unstarted: list[tuple[str, Callable[[], object]]] = []

    def start_soon(self, name: str, work: Callable[[], object]) -> None:
        """For work that must not be lost. If its thread is refused, each heartbeat tries again."""
        try:
            start_thread(name, work)
        except NoThreadError:
            with self.changed:
                self._unstarted.append((name, work))

    def start_refused(self) -> None:
        with self.changed:
            unstarted, self._unstarted = self._unstarted, []
            for name, work in unstarted:
                self.start_soon(name, work)
