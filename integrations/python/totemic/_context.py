# Copyright 2026 the Totemic authors.
# SPDX-License-Identifier: Apache-2.0
"""What the locks, maps, queues and topics of one client share."""

from __future__ import annotations

import threading

from ._attachment import Attachment
from ._claims import LockClaim, Term
from ._lines import Lines, Precedence
from ._turns import Turn
from ._writes import Writes


class Context:
    """A call is tried for `timeout` seconds. `held` has the locks that the application has not released yet."""

    def __init__(self, attachment: Attachment, timeout: float, prefix: str) -> None:
        self.attachment = attachment
        self.timeout = timeout
        self.prefix = prefix
        self.held: set[LockClaim] = set()
        self.jobs: dict[threading.Thread, Term] = {}
        self.writes = Writes(attachment)
        self.lines = Lines()
        self._turns: dict[str, Turn] = {}
        self._precedences: dict[str, Precedence] = {}

    def resolve(self, name: str) -> str:
        """A name that has the prefix already stays as it is, and ../common/rates means common/rates."""
        name = str(name) if isinstance(name, int) and not isinstance(name, bool) else name
        if not self.prefix or not name or name.startswith(self.prefix):
            return name
        return name.removeprefix("../") if name.startswith("../") else self.prefix + name

    def bare_name_of(self, name: str) -> str:
        """How the application writes this name of the cluster; empty if the client has no prefix."""
        if not self.prefix:
            return ""
        return name.removeprefix(self.prefix) if name.startswith(self.prefix) else "../" + name

    def locks_of_thread(self) -> list[LockClaim]:
        self.attachment.check_process()
        with self.attachment.changed:
            return [lock for lock in self.held if lock.thread is threading.current_thread()]

    def terms_of_thread(self) -> list[Term]:
        """Those that the thread has taken, was told of, or runs the handler of."""
        thread = threading.current_thread()
        with self.attachment.changed:
            terms: list[Term] = [lock for lock in self.held if lock.thread is thread or thread in lock.assured]
            return [*terms, self.jobs[thread]] if thread in self.jobs else terms

    def await_term(self, lock: LockClaim) -> bool:
        return self.writes.await_term(lock, self.timeout)

    def precedence_of(self, state: str) -> Precedence:
        return self._precedences.get(state) or self._precedences.setdefault(state, Precedence())

    def turn_of(self, state: str) -> Turn:
        self.attachment.check_process()
        with self.attachment.changed:
            return self._turns.setdefault(state, Turn())
