# Copyright 2026 the Totemic authors.
# SPDX-License-Identifier: Apache-2.0
"""Lines in which threads wait for their turn."""

from __future__ import annotations

import contextlib
import threading
from collections import deque
from collections.abc import Iterator
from dataclasses import dataclass, field

from ._base import now


@dataclass(eq=False)
class _Line:
    threads: deque[int] = field(default_factory=deque)
    # How long the last function has taken that needed a turn at the key.
    function_time: float = 0.0


class Lines:
    """Lets threads do a thing one at a time, in the order in which they have come. Python's locks keep no order."""

    def __init__(self) -> None:
        self._changed = threading.Condition()
        self._lines: dict[object, _Line] = {}

    @contextlib.contextmanager
    def wait_in(self, name: object, deadline: float) -> Iterator[_Line | None]:
        """Yields the line when the thread is its first, which it may be already, or None at the deadline."""
        thread = threading.get_ident()
        with self._changed:
            line = self._lines.setdefault(name, _Line())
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
