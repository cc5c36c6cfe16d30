# Copyright 2026 the Totemic authors.
# SPDX-License-Identifier: Apache-2.0
"""Locks and elections."""

from __future__ import annotations

import math
import sys
import threading
from dataclasses import dataclass
from typing import TYPE_CHECKING

from ._base import LOG, OVERDUE, Json, now, start_thread
from ._errors import BusyError, LockLostError, NotDoneError, checked, is_passing, reason_of
from ._session import Session

if TYPE_CHECKING:
    from ._client import Client


class Lock:
    """A lock, or the lead of an election. `Client.lock` and `Client.election` return it once it is held."""

    def __init__(self, client: Client, session: Session, wish: Json, give_up: float) -> None:
        self.name: str = wish.get("key", wish.get("election"))
        self.token = ""
        """The fencing token. It sorts after those of all earlier holders."""
        self._client = client
        self._session = session
        self._wish = wish
        self._table = table_of(wish)
        self._give_up = give_up
        self._number = next(client._attachment.numbers)
        self._thread = threading.current_thread()
        self._until = -math.inf
        self._is_lost: bool = False
        self._is_released = False
        self._is_downgraded = False
        self._refusal: Json | None = None

    @property
    def remaining(self) -> float:
        """The seconds for which the lock is certainly held, even if no node is heard again."""
        is_over = self._is_lost or self._is_released or self._client._attachment.is_inherited()
        return 0.0 if is_over else max(0.0, self._until - now())

    @property
    def is_held(self) -> bool:
        """False while the lease is not renewed. It becomes true again only if nobody else has held the lock."""
        return self.remaining > 0

    def check(self) -> None:
        """Raises `LockLostError` unless the lock is held. Call it before each step of a long piece of work."""
        if not self.is_held:
            raise LockLostError(f"the lease of {self.name!r} has ended, so another client may hold it")

    def downgrade(self) -> None:
        """Turns this into a shared lock with a new token, after the writes that any thread has called under it."""
        self.check()
        client = self._client
        if not client._writes.await_term(self):
            raise NotDoneError(
                f"{self.name!r} stays exclusive, because a write with an unknown outcome may still be made"
            )
        # A move still names the request as it was made, or the next node would take it for another one.
        self._is_downgraded = True
        answer = client._attachment.ask("downgrade", {"id": self._number}, now() + client._timeout, self._session)
        with client._attachment.changed:
            # The lease comes with the next heartbeat, since the client may have left the node of this answer.
            self.token = max(self.token, answer.get("token") or "")

    def release(self) -> None:
        """Lets the lock pass on, after the writes that any thread has called while it was held. Stop using it first.

        Raises `LockLostError` if a lock was no longer held, unless that would hide another exception.
        """
        self._end(sys.exc_info()[1])

    def _end(self, error: object) -> None:
        if self._client._attachment.is_inherited():
            return
        try:
            if error is None and "key" in self._wish and self in self._client._held:
                self.check()
        finally:
            self._release()

    def _release(self) -> None:
        attachment, writes = self._client._attachment, self._client._writes
        with attachment.changed:
            self._is_released = True
            self._client._held.discard(self)
            would_deadlock = writes.bind_to(self) and writes.is_interrupted()
        if would_deadlock:
            start_thread("release", self._pass_on)
            return
        try:
            self._pass_on()
        except BaseException:
            # After a KeyboardInterrupt, the lock must neither stay for good nor overtake the writes.
            start_thread("release", self._pass_on)
            raise

    def _pass_on(self) -> None:
        """The lease is renewed during the wait, because the lock is still in its session."""
        attachment = self._client._attachment
        if not self._client._writes.await_term(self):
            LOG.warning("Releasing %r, although a write with an unknown outcome may still be made", self.name)
        with attachment.changed:
            self._is_lost = True
            self._client._writes.forget_settled()
            place = attachment.serving_place() if self._session.locks.pop(self._number, None) else None
        if place is not None:
            # If this fails or is left out, the next heartbeat lists the lock, and the release is repeated.
            place.post("release", {"session": place.id, "id": self._number}, OVERDUE)

    def __enter__(self) -> Lock:
        return self

    def __exit__(self, kind: object, error: object, trace: object) -> None:
        self._end(error)

    def _request(self) -> Json:
        request = {**self._wish, "id": self._number}
        if math.isfinite(self._give_up) and not self.token:
            request["timeoutMs"] = max(0, round((self._give_up - now()) * 1000))
        return request

    def _on_answer(self, answer: Json, sent: float) -> None:
        if answer["state"] == "GRANTED" and (self._is_downgraded or self.token in ("", answer["token"])):
            self.token = max(self.token, answer["token"])
            if answer["leaseMs"] > 0:
                self._until = max(self._until, sent + answer["leaseMs"] / 1000)
        elif answer["state"] != "WAITING":
            self._is_lost = True
            self._refusal = answer

    def _await_grant(self) -> bool:
        """False if the request was lost, or could not be served, and may be made anew."""
        attachment = self._client._attachment
        for place in attachment.places(self._give_up + self._client._timeout, self._session, self._give_up + OVERDUE):
            sent = now()
            answer = place.post("acquire", {**self._request(), "session": place.id, "waitMs": 1000}, 1)
            with attachment.changed:
                if answer["answer"] == "lock" and place is attachment.place:
                    self._on_answer(answer, sent)
                if self._is_lost or self.is_held:
                    break
            if not is_passing(answer):
                checked(answer)
        state = self._refusal and self._refusal["state"]
        if state == "BUSY":
            raise BusyError(f"others have held {self.name!r} for the whole wait", code="BUSY")
        if self._refusal and state == "FULL":
            raise NotDoneError(reason_of(self._refusal), "FULL")
        return self.is_held


def table_of(wish: Json) -> str:
    return "locks" if "key" in wish else "election/" + str(wish["election"])


@dataclass(frozen=True)
class Leader:
    """The name of the client that leads, its fencing token, and the value that it has published."""

    name: str
    token: str
    value: str | None
