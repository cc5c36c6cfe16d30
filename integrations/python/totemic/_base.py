# Copyright 2026 the Totemic authors.
# SPDX-License-Identifier: Apache-2.0
"""What all parts use: the clock, threads, the log and the usual waits."""

from __future__ import annotations

import logging
import threading
import time
from typing import Any, Callable

Json = dict[str, Any]
LOG = logging.getLogger("totemic")
PAUSE = 0.1
OVERDUE = 1.0
CALL_MAX = 5.0


def now() -> float:
    """A lease must also run out while the host is suspended, which the usual monotonic clock of Linux leaves out."""
    return time.clock_gettime(time.CLOCK_BOOTTIME) if hasattr(time, "CLOCK_BOOTTIME") else time.monotonic()


def require(is_right: bool, name: str, value: object, kind: str) -> None:
    if not is_right:
        raise TypeError(f"{name} must be {kind}, and not of type {type(value).__name__}")


class NoThreadError(OSError):
    """Passes like a refused connection, so whoever starts a thread tries again later."""


def start_thread(name: str, work: Callable[[], object]) -> threading.Thread:
    thread = threading.Thread(target=work, name="totemic-" + name, daemon=True)
    try:
        thread.start()
    except RuntimeError as refused:
        raise NoThreadError(
            f"this process may start no thread, see its limits on processes and memory: {refused}"
        ) from None
    return thread
