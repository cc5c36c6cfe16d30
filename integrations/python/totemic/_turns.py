# Copyright 2026 the Totemic authors.
# SPDX-License-Identifier: Apache-2.0
"""Lets the writes of several threads to one state share their requests."""

from __future__ import annotations

import json
import threading
from dataclasses import dataclass, field

from ._base import Json, now
from ._errors import is_passing, refusal
from ._session import Place
from ._sharing import CALLS_MAX
from ._writes import Request, Write

# A node takes 3 MiB in one request.
_BYTES_MAX = 1 << 20


def is_done(answer: Json) -> bool:
    return answer["answer"] not in ("not-done", "session-ended")


@dataclass(eq=False)
class Entry:
    """A write in the line of its state. Any thread may send it."""

    write: Write
    request: Request
    answer: Json = field(default_factory=lambda: refusal("NOT_READY", "an earlier write has not ended"))
    # How often it was answered.
    answers: int = 0
    may_be_made: bool = False
    is_under_way: bool = False
    # Whether a node has refused a batch with it as a whole, perhaps because of another write.
    is_alone: bool = False

    def is_over(self) -> bool:
        return self.answers > 0 and (is_done(self.answer) or not is_passing(self.answer))

    def can_be_sent(self) -> bool:
        return self.request.is_attached(self.write.state) and not any(lock.is_lost for lock in self.write.locks)

    def call(self, place: Place) -> Json:
        once = {"number": self.request.number, "underLock": bool(self.write.locks)}
        return place.adapted({**self.request.fields, "session": place.id, "once": once})


class Turn:
    """The open writes to one state, in the order of their numbers.

    A request lets the state forget the answers to all smaller numbers. So only one is under way, and it begins with the
    first open write. The thread that sends it takes the writes of all other threads along.
    """

    def __init__(self) -> None:
        self.changed = threading.Condition()
        # A thread can come twice only from a signal handler.
        self.threads: set[int] = set()
        self._line: list[Entry] = []
        # The write whose thread is sending, and what that sends.
        self._sender: Write | None = None
        self._batch: list[Entry] = []

    def enter(self, write: Write, request: Request) -> Entry:
        """The caller has taken the number of a new request under `changed`, and still holds that."""
        entry = Entry(write, request)
        self._line.append(entry)
        self._line.sort(key=lambda each: each.request.number)
        return entry

    def leave(self, write: Write) -> None:
        """Nobody sends this write from now on. That holds wherever a signal has interrupted its thread."""
        with self.changed:
            if self._sender is write:
                self._on_answers([refusal("UNKNOWN", "the thread that had sent it was interrupted")] * len(self._batch))
            for entry in [each for each in self._line if each.write is write]:
                self._line.remove(entry)
                entry.may_be_made |= entry.is_under_way

    def await_idle(self, deadline: float) -> bool:
        """The caller holds `changed`."""
        return self.changed.wait_for(lambda: self._sender is None, deadline - now())

    def attempt(self, entry: Entry, place: Place) -> None:
        """Returns when the write has one more answer or cannot be sent, or at its deadline if others are sending."""
        with self.changed:
            answers = entry.answers
        while True:
            with self.changed:
                self.changed.wait_for(
                    lambda: entry.answers > answers or self._sender is None, entry.write.deadline - now()
                )
                if entry.answers > answers or entry.is_over() or self._sender or not entry.can_be_sent():
                    return
                batch = self._take_batch(place)
                if not batch:
                    return
                self._batch, self._sender = batch, entry.write
                for each in batch:
                    # This is set first, because a signal may end the call while it waits for the answer.
                    each.is_under_way = each.write.is_astray = True
            self._send(batch, place)
            if entry not in batch and not batch[0].is_over():
                return

    def _take_batch(self, place: Place) -> list[Entry]:
        sendable = [each for each in self._line if each.request.session is place.session and each.can_be_sent()]
        batch, size = sendable[:1], 0
        for each in sendable[1:CALLS_MAX]:
            size += len(json.dumps(each.request.fields))
            if each.is_alone or batch[0].is_alone or size > _BYTES_MAX:
                break
            batch.append(each)
        return batch

    def _send(self, batch: list[Entry], place: Place) -> None:
        if len(batch) == 1:
            answers = [place.post(batch[0].request.name, batch[0].call(place))]
        else:
            whole = place.post_batch([{"call": each.request.name, **each.call(place)} for each in batch])
            if whole["answer"] == "not-done" and not is_passing(whole):
                whole = refusal("NOT_READY", whole["explanation"])
                for each in batch:
                    each.is_alone = True
            answers = whole.get("answers", [whole] * len(batch))
        with self.changed:
            self._on_answers(answers)

    def _on_answers(self, answers: list[Json]) -> None:
        for each, answer in zip(self._batch, answers):
            if each.is_under_way:
                self._on_answer(each, answer)
        self.changed.notify_all()
        self._batch, self._sender = [], None

    def _on_answer(self, entry: Entry, answer: Json) -> None:
        entry.answer, entry.is_under_way = answer, False
        entry.answers += 1
        if not is_done(answer):
            entry.write.is_astray = entry.may_be_made = entry.may_be_made or answer.get("reason") == "UNKNOWN"
        if entry.is_over() and entry in self._line:
            self._line.remove(entry)
