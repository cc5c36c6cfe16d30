# Copyright 2026 the Totemic authors.
# SPDX-License-Identifier: Apache-2.0
"""Lets the threads of a client share requests for calls that may be made twice, and in any order."""

from __future__ import annotations

import threading
from dataclasses import dataclass, field
from typing import Callable

from ._base import Json
from ._errors import is_passing, refusal

# The others wait for the slowest call of a request, so a lock that is taken must not hold it up for longer.
SHARED_WAIT_MS = 10
# A node takes so many in one request.
CALLS_MAX = 256


@dataclass(eq=False)
class _Call:
    fields: Json
    answer: Json | None = None
    # Set when the call has its answer, or when its thread is to send the next request.
    woken: threading.Event = field(default_factory=threading.Event)


class SharedCalls:
    """The calls of one name. One request is under way, and the next one takes all calls that have come meanwhile.

    The main thread must not use this, because a signal could keep it from passing the turn on.
    """

    def __init__(self, post: Callable[[Json], Json], post_all: Callable[[list[Json]], Json]) -> None:
        self._post, self._post_all = post, post_all
        self._lock = threading.Lock()
        self._line: list[_Call] = []

    def make(self, fields: Json) -> Json:
        call = _Call(fields)
        with self._lock:
            self._line.append(call)
            if len(self._line) == 1:
                call.woken.set()
        # Each request before this one has a deadline, and its sender wakes the next thread in any case.
        call.woken.wait()
        if call.answer is None:
            self._send_waiting()
        return call.answer or self._post(fields)

    def _send_waiting(self) -> None:
        with self._lock:
            batch = self._line[:CALLS_MAX]
        answers = [refusal("UNKNOWN", "the thread that had sent it has failed")] * len(batch)
        try:
            answers = self._answers_to([each.fields for each in batch])
        finally:
            for each, answer in zip(batch, answers):
                each.answer = answer
            with self._lock:
                del self._line[: len(batch)]
                for each in batch + self._line[:1]:
                    each.woken.set()

    def _answers_to(self, calls: list[Json]) -> list[Json]:
        """An empty answer has its thread try alone, since the node may have refused the batch for another call."""
        if len(calls) == 1:
            return [self._post(calls[0])]
        whole = self._post_all(calls)
        answers: list[Json] = whole.get("answers", [whole if is_passing(whole) else {}] * len(calls))
        return answers
