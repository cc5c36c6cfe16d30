# Copyright 2026 the Totemic authors.
# SPDX-License-Identifier: Apache-2.0
"""Makes each write once, and before the locks pass on under which it was called."""

from __future__ import annotations

import contextlib
import threading
from dataclasses import dataclass, field
from typing import TYPE_CHECKING

from ._attachment import Attachment
from ._base import CALL_MAX, OVERDUE, Json, now
from ._errors import (
    LockLostError,
    NotDoneError,
    TotemicError,
    UnknownOutcomeError,
    checked,
    is_passing,
    reason_of,
    refusal,
)
from ._locks import Lock

if TYPE_CHECKING:
    from ._client import Client


class Turn:
    """The right to write to one state. A thread can ask for it twice only from a signal handler."""

    def __init__(self) -> None:
        self.guard = threading.RLock()
        self.is_taken = False


@dataclass(eq=False)
class _Write:
    """One call that changes a state."""

    state: State
    deadline: float
    # The locks that the client held at the call. Their releases wait for this write.
    terms: list[Lock] = field(default_factory=list)
    # The write is not sent once one of these is lost.
    locks: list[Lock] = field(default_factory=list)
    # None once the call has ended.
    thread: threading.Thread | None = field(default_factory=threading.current_thread)
    # Whether a request may still reach the state.
    is_astray: bool = False

    def check_locks(self) -> None:
        for lock in self.locks:
            if lock._is_lost and lock._is_released:
                raise LockLostError(f"{lock.name!r} has passed on since the call, so nothing was written: begin anew")
            if lock._is_lost:
                raise LockLostError(
                    f"the lock {lock.name!r} is lost, so nothing was written: release it, and begin the work anew"
                )


class Writes:
    """The writes that may still be made. The orderly end of a term must not overtake those that were called in it."""

    def __init__(self, attachment: Attachment) -> None:
        self.is_closed = False
        self._changed = attachment.changed
        self._open: set[_Write] = set()

    def begin(self, write: _Write) -> None:
        with self._changed:
            if self.is_closed:
                raise NotDoneError("the client is closed", "REFUSED")
            self._open.add(write)

    def end(self, write: _Write) -> None:
        with self._changed:
            write.thread = None
            self.forget_settled()
            self._changed.notify_all()

    def on_answered(self, write: _Write) -> None:
        """A state that has answered a write refuses all with smaller numbers."""
        with self._changed:
            for each in self._open:
                each.is_astray &= each.state._path != write.state._path
            self.forget_settled()

    def forget_settled(self) -> None:
        with self._changed:
            self._open -= {
                each
                for each in self._open
                if each.thread is None and (not each.is_astray or all(lock._is_lost for lock in each.terms))
            }

    def is_interrupted(self) -> bool:
        """Whether this is a signal handler within a write, which cannot go on before the handler returns."""
        with self._changed:
            return any(each.thread is threading.current_thread() for each in self._open)

    def _of_term(self, lock: Lock) -> list[_Write]:
        with self._changed:
            return [] if lock._is_lost else [each for each in self._open if lock in each.terms]

    def bind_to(self, lock: Lock) -> bool:
        """The writes of this term are given up if the lock passes on before them. Returns whether there are any."""
        writes = self._of_term(lock)
        for each in writes:
            each.locks = [*each.locks, lock]
        return bool(writes)

    def await_term(self, lock: Lock) -> bool:
        """Waits until each write of the term is made, or never will be. False if that is unknown after the timeout."""
        with self._changed:
            # The last attempt of a write may begin just before its deadline.
            deadline = max((each.deadline for each in self._of_term(lock)), default=0) + CALL_MAX + 2 * OVERDUE
            while any(each.thread for each in self._of_term(lock)):
                if now() >= deadline:
                    return False
                self._changed.wait(min(deadline - now(), OVERDUE))
        deadline = now() + lock._client._timeout
        for state in {each.state._path: each.state for each in self._of_term(lock)}.values():
            with contextlib.suppress(TotemicError):
                state._make(_Write(state, deadline, locks=[lock]), *state._idle_write())
        return not self._of_term(lock)


class State:
    def __init__(self, client: Client, kind: str, name: str) -> None:
        self.name = name
        self._client = client
        self._attachment: Attachment = client._attachment
        self._kind = kind
        self._path: str = f"{kind}/{name}"
        self._existed_in: int | None = None

    def _may_create(self) -> bool:
        """A state that was destroyed in this cluster must not come back by the next call of each client."""
        return self._existed_in != self._attachment.cluster_changes

    def _on_exists(self) -> None:
        self._existed_in = self._attachment.cluster_changes

    def set_limit(self, size: int) -> None:
        """Sets how many bytes this may hold, for all its users. 0 brings the default back."""
        fields = {"state": self._path, "create": self._may_create(), "bytes": size}
        self._attachment.ask("set-limits", fields, self._deadline())
        self._on_exists()

    def _deadline(self) -> float:
        return now() + self._client._timeout

    def _read(self, name: str, fields: Json) -> Json:
        answer = self._attachment.ask(
            name, {self._kind: self.name, "create": self._may_create(), **fields}, self._deadline()
        )
        self._on_exists()
        return answer

    def _idle_write(self) -> tuple[str, Json]:
        """A call that changes nothing, but has a number, and so shuts out the earlier requests that are astray."""
        raise NotImplementedError

    def _write(self, name: str, fields: Json) -> Json:
        client = self._client
        self._attachment.check_process()
        write = _Write(self, self._deadline())
        try:
            # No release may come between the look at the locks and the note of the write.
            with self._attachment.changed:
                write.terms, write.locks = list(client._held), client._locks_of_thread()
                client._writes.begin(write)
            return self._make(write, name, fields)
        finally:
            client._writes.end(write)

    def _make(self, write: _Write, name: str, fields: Json) -> Json:
        """Makes a write once. A request lets the state forget all earlier answers, so only one may be under way."""
        write.check_locks()
        turn = self._client._turn_of(self._path)
        if not turn.guard.acquire(timeout=max(0, write.deadline - now())):
            raise NotDoneError(f"an earlier write to {self._path} has not ended")
        is_nested = turn.is_taken
        try:
            if is_nested:
                raise NotDoneError(f"a signal handler must not write to {self._path} within another write", "REFUSED")
            turn.is_taken = True
            while (answer := self._try_to_write(write, name, {self._kind: self.name, **fields})) is None:
                pass
            self._client._writes.on_answered(write)
            return answer
        finally:
            turn.is_taken = is_nested
            turn.guard.release()

    def _try_to_write(self, write: _Write, name: str, fields: Json) -> Json | None:
        """None if the state has lost the session, and the write was certainly not made."""
        session, attached = self._attachment.attach(self._path, self._may_create(), write.deadline)
        self._on_exists()
        number = next(self._attachment.numbers)
        answer = refusal("NOT_READY", "")
        may_be_made = False
        for place in self._attachment.places(write.deadline, session):
            if session.states.get(self._path) is not attached or any(lock._is_lost for lock in write.locks):
                break
            once = {"number": number, "underLock": bool(write.locks)}
            # This is set first, because a signal may end the call while it waits for the answer.
            write.is_astray = True
            answer = place.post(name, {**fields, "session": place.id, "once": once})
            if answer["answer"] not in ("not-done", "session-ended"):
                return answer
            write.is_astray = may_be_made = may_be_made or answer.get("reason") == "UNKNOWN"
            if not is_passing(answer):
                break
        if may_be_made:
            raise UnknownOutcomeError(f"the write to {self._path} may or may not have been made: {reason_of(answer)}")
        if not is_passing(answer):
            checked(answer)
        write.check_locks()
        if session.states.get(self._path) is attached or now() >= write.deadline:
            raise self._attachment.failure(reason_of(answer))
        return None
