# Copyright 2026 the Totemic authors.
# SPDX-License-Identifier: Apache-2.0
"""Locks and elections."""

from __future__ import annotations

import sys
import threading
from dataclasses import dataclass

from ._base import LOG, OVERDUE, Json, now
from ._claims import LockClaim
from ._context import Context
from ._errors import BusyError, LockLostError, NotDoneError, checked, is_passing, reason_of
from ._session import Place, Session
from ._sharing import SHARED_WAIT_MS

_WAIT_MS = 1000


class Lock:
    """A lock, or the lead of an election. `Client.lock` and `Client.election` return it once it is held."""

    def __init__(self, context: Context, session: Session, claim: LockClaim) -> None:
        self.name = claim.name
        self._context = context
        self._session = session
        self._claim = claim

    @property
    def token(self) -> str:
        """The fencing token. It sorts after those of all earlier holders."""
        return self._claim.token

    @property
    def remaining(self) -> float:
        """The seconds for which the lock is certainly held, even if no node is heard again."""
        return 0.0 if self._context.attachment.is_inherited() else self._claim.remaining()

    @property
    def is_held(self) -> bool:
        """False while the lease is not renewed. It becomes true again only if nobody else has held the lock.

        A thread that gets true has its writes refused once the lock is lost, until it asks again or it is released.
        """
        is_held = self.remaining > 0
        if is_held:
            self._claim.assured.add(threading.current_thread())
        else:
            self._claim.assured.discard(threading.current_thread())
        return is_held

    def check(self) -> None:
        """Raises `LockLostError` unless the lock is held. Call it before each step of a long piece of work."""
        if not self.is_held:
            raise LockLostError(f"the lease of {self.name!r} has ended, so another client may hold it")

    def downgrade(self) -> None:
        """Turns this into a shared lock with a new token, after the writes that any thread has called under it."""
        self.check()
        context = self._context
        if not context.await_term(self._claim):
            raise NotDoneError(
                f"{self.name!r} stays exclusive, because a write with an unknown outcome may still be made"
            )
        # A move still names the request as it was made, or the next node would take it for another one.
        self._claim.is_downgraded = True
        answer = context.attachment.ask("downgrade", {"id": self._claim.number}, now() + context.timeout, self._session)
        with context.attachment.changed:
            # The lease comes with the next heartbeat, since the client may have left the node of this answer.
            self._claim.token = max(self.token, answer.get("token") or "")

    def release(self) -> None:
        """Lets the lock pass on, after the writes that any thread has called while it was held. Stop using it first.

        Raises `LockLostError` if a lock was no longer held, unless that would hide another exception.
        """
        self._end(sys.exc_info()[1])

    def _end(self, error: object) -> None:
        if self._context.attachment.is_inherited():
            return
        try:
            if error is None and "key" in self._claim.wish and self._claim in self._context.held:
                self.check()
        finally:
            self._release()

    def _release(self) -> None:
        attachment, writes = self._context.attachment, self._context.writes
        with attachment.changed:
            self._claim.is_released = True
            self._context.held.discard(self._claim)
            would_deadlock = writes.bind_to(self._claim) and writes.is_interrupted()
        if would_deadlock:
            attachment.start_soon("release", self._pass_on)
            return
        try:
            self._pass_on()
        except BaseException:
            # After a KeyboardInterrupt, the lock must neither stay for good nor overtake the writes.
            attachment.start_soon("release", self._pass_on)
            raise

    def _pass_on(self) -> None:
        """The lease is renewed during the wait, because the lock is still in its session."""
        attachment = self._context.attachment
        if not self._context.await_term(self._claim):
            LOG.warning("Releasing %r, although a write with an unknown outcome may still be made", self.name)
        with attachment.changed:
            self._claim.is_lost = True
            self._context.writes.forget_settled()
            place = attachment.serving_place() if self._session.locks.pop(self._claim.number, None) else None
        if place is not None:
            # If this fails or is left out, the next heartbeat lists the lock, and the release is repeated.
            place.post("release", {"session": place.id, "id": self._claim.number}, OVERDUE)

    def __enter__(self) -> Lock:
        return self

    def __exit__(self, kind: object, error: object, trace: object) -> None:
        self._end(error)

    def _await_grant(self) -> bool:
        """False if the request was lost, or could not be served, and may be made anew."""
        attachment = self._context.attachment
        give_up = self._claim.give_up
        # Most locks are free, and a short wait can share its request with those of other threads.
        wait_ms = SHARED_WAIT_MS
        for place in attachment.places(give_up + self._context.timeout, self._session, give_up + OVERDUE):
            answer = self._ask(place, wait_ms)
            if wait_ms == SHARED_WAIT_MS and answer["answer"] == "lock" and not (self._claim.is_lost or self.is_held):
                answer = self._ask(place, _WAIT_MS)
            wait_ms = _WAIT_MS
            if self._claim.is_lost or self.is_held:
                break
            if not is_passing(answer):
                checked(answer)
        state = self._claim.refusal and self._claim.refusal["state"]
        if state == "BUSY":
            raise BusyError(f"others have held {self.name!r} for the whole wait", code="BUSY")
        if self._claim.refusal and state == "FULL":
            raise NotDoneError(reason_of(self._claim.refusal), "FULL")
        return self.is_held

    def _ask(self, place: Place, wait_ms: int) -> Json:
        attachment, sent = self._context.attachment, now()
        answer = place.post("acquire", {**self._claim.request(), "session": place.id, "waitMs": wait_ms}, 1)
        with attachment.changed:
            if answer["answer"] == "lock" and place is attachment.place:
                self._claim.on_answer(answer, sent)
        return answer


@dataclass(frozen=True)
class Leader:
    """The name of the client that leads, its fencing token, and the value that it has published."""

    name: str
    token: str
    value: str | None
