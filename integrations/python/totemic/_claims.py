# Copyright 2026 the Totemic authors.
# SPDX-License-Identifier: Apache-2.0
"""What a session knows of its locks and jobs. It is changed only under `Standing.changed`."""

from __future__ import annotations

import math
import threading
from dataclasses import dataclass

from ._base import Json, now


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
        self.token = ""
        self.until = -math.inf
        self.is_lost: bool = False
        self.is_released = False
        self.is_downgraded = False
        self.refusal: Json | None = None

    def remaining(self) -> float:
        return 0.0 if self.is_lost or self.is_released else max(0.0, self.until - now())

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
