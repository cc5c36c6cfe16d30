# Copyright 2026 the Totemic authors.
# SPDX-License-Identifier: Apache-2.0
"""What a session knows of its locks and jobs. It is changed only under `Standing.changed`."""

from __future__ import annotations

import math
import threading
import weakref
from dataclasses import dataclass
from typing import Protocol

from ._base import Json, now
from ._errors import LockLostError


class Term(Protocol):
    """A lock, an office or the claim of a job, as the writes in it see it."""

    @property
    def is_lost(self) -> bool: ...

    def check_for_write(self) -> None:
        """Raises if the term is lost."""


def table_of(wish: Json) -> str:
    return "locks" if "key" in wish else "election/" + str(wish["election"])


class LockClaim:
    """The request for a lock or for the lead of an election, and its lease."""

    def __init__(self, number: int, wish: Json, give_up: float) -> None:
        self.name: str = wish.get("key", wish.get("election"))
        self.number = number
        self.wish = wish
        self.table = table_of(wish)
        self.give_up = give_up
        self.thread = threading.current_thread()
        # The other threads that were told that the lock is held, and so rely on it.
        self.assured: weakref.WeakSet[threading.Thread] = weakref.WeakSet()
        self.token = ""
        self.until = -math.inf
        self.is_lost: bool = False
        self.is_released = False
        self.is_downgraded = False
        self.refusal: Json | None = None

    def remaining(self) -> float:
        return 0.0 if self.is_lost or self.is_released else max(0.0, self.until - now())

    def check_for_write(self) -> None:
        if self.is_lost and self.is_released:
            raise LockLostError(f"{self.name!r} has passed on since the call, so nothing was written: begin anew")
        if self.is_lost:
            raise LockLostError(
                f"the lock {self.name!r} is lost, so nothing was written: release it, and begin the work anew"
            )

    def request(self) -> Json:
        request = {**self.wish, "id": self.number}
        if math.isfinite(self.give_up) and not self.token:
            request["timeoutMs"] = max(0, round((self.give_up - now()) * 1000))
        return request

    def on_answer(self, answer: Json, sent: float) -> None:
        if answer["state"] == "GRANTED" and (self.is_downgraded or self.token in ("", answer["token"])):
            self.token = max(self.token, answer["token"])
            if answer["leaseMs"] > 0:
                self.until = max(self.until, sent + answer["leaseMs"] / 1000)
        elif answer["state"] != "WAITING":
            self.is_lost = True
            self.refusal = answer


@dataclass(eq=False)
class JobClaim:
    """A job whose end the node has not confirmed yet."""

    id: str
    token: str
    # Whether the node has said that another consumer may get it.
    is_taken: bool = False
