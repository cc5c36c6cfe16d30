# Copyright 2026 the Totemic authors.
# SPDX-License-Identifier: Apache-2.0
"""The writes that are under way, and the locks that must not pass on before them."""

from __future__ import annotations

import contextlib
import threading
from dataclasses import dataclass, field
from typing import Callable

from ._base import CALL_MAX, OVERDUE, Json, now
from ._claims import LockClaim, Term
from ._errors import NotDoneError, TotemicError
from ._session import Session
from ._standing import Standing


@dataclass(frozen=True)
class Request:
    """A write with its number, which counts only for as long as the session stays attached to the state."""

    name: str
    fields: Json
    session: Session
    attached: object
    number: int

    def is_attached(self, state: str) -> bool:
        return self.session.states.get(state) is self.attached


@dataclass(eq=False)
class Write:
    """One call that changes a state."""

    # The path of the state.
    state: str
    # Makes its second argument as a write after which the first can no longer be made.
    settle: Callable[[Write, Write], None]
    deadline: float
    # The locks that the client held at the call. Their releases wait for this write.
    terms: list[LockClaim] = field(default_factory=list)
    # The terms of its thread. The write is not sent once one of them is lost.
    locks: list[Term] = field(default_factory=list)
    # None once the call has ended.
    thread: threading.Thread | None = field(default_factory=threading.current_thread)
    # Whether a request may still reach the state.
    is_astray: bool = False
    # None until the write has a number.
    request: Request | None = None
    # The write with an unknown outcome that this one sends again.
    repeats: Write | None = None

    def check_locks(self) -> None:
        for term in self.locks:
            term.check_for_write()


class Writes:
    """The writes that may still be made. The orderly end of a term must not overtake those that were called in it."""

    def __init__(self, standing: Standing) -> None:
        self.is_closed = False
        self._changed = standing.changed
        self._open: set[Write] = set()

    def begin(self, write: Write) -> None:
        with self._changed:
            if self.is_closed:
                raise NotDoneError("the client is closed", "REFUSED")
            self._open.add(write)

    def end(self, write: Write) -> None:
        with self._changed:
            write.thread = None
            self.forget_settled()
            self._changed.notify_all()

    def on_answered(self, write: Write) -> None:
        """A state that has answered a write refuses all with smaller numbers."""
        number = write.request.number if write.request else 0
        with self._changed:
            for each in self._open:
                if each.state == write.state and each.request and each.request.number <= number:
                    each.is_astray = False
            self.forget_settled()

    def forget_settled(self) -> None:
        with self._changed:
            self._open -= {
                each
                for each in self._open
                if each.thread is None and (not each.is_astray or all(lock.is_lost for lock in each.terms))
            }

    def is_interrupted(self) -> bool:
        """Whether this is a signal handler within a write, which cannot go on before the handler returns."""
        with self._changed:
            return any(each.thread is threading.current_thread() for each in self._open)

    def _of_term(self, lock: LockClaim) -> list[Write]:
        with self._changed:
            return [] if lock.is_lost else [each for each in self._open if lock in each.terms]

    def bind_to(self, lock: LockClaim) -> bool:
        """The writes of this term are given up if the lock passes on before them. Returns whether there are any."""
        writes = self._of_term(lock)
        for each in writes:
            each.locks = [*each.locks, lock]
        return bool(writes)

    def await_term(self, lock: LockClaim, timeout: float) -> bool:
        """Waits until each write of the term is made, or never will be. False if that is unknown after the timeout."""
        with self._changed:
            # The last attempt of a write may begin just before its deadline.
            deadline = max((each.deadline for each in self._of_term(lock)), default=0) + CALL_MAX + 2 * OVERDUE
            while any(each.thread for each in self._of_term(lock)):
                if now() >= deadline:
                    return False
                self._changed.wait(min(deadline - now(), OVERDUE))
        deadline = now() + timeout
        in_order = sorted(self._of_term(lock), key=lambda each: each.request.number if each.request else 0)
        for last in {each.state: each for each in in_order}.values():
            with contextlib.suppress(TotemicError):
                last.settle(last, Write(last.state, last.settle, deadline, locks=[lock]))
        return not self._of_term(lock)
