# Copyright 2026 the Totemic authors.
# SPDX-License-Identifier: Apache-2.0
"""What maps, queues and topics have in common. Each write is made once."""

from __future__ import annotations

import contextlib
import threading
from collections.abc import Iterator
from typing import Callable

from ._attachment import Attachment
from ._base import OVERDUE, Json, now
from ._context import Context
from ._errors import NotDoneError, UnknownOutcomeError, checked, is_passing, reason_of
from ._known import LACKING
from ._session import Session
from ._turns import Entry, Turn, is_done
from ._writes import Request, Write


class _Running(threading.local):
    # Set while the thread is in the function of a transaction, which it ends with this error.
    fail: Callable[[Exception], object] | None = None


RUNNING = _Running()


class State:
    def __init__(self, context: Context, kind: str, name: str) -> None:
        self.name = context.resolve(name)
        self._context = context
        self._attachment: Attachment = context.attachment
        self._kind = kind
        self._path: str = f"{kind}/{self.name}"
        self._has_existed = False
        if self.name == context.prefix + str(name) and context.prefix:
            self._attachment.known.on_bare_name(self._path, str(name))
        else:
            self._attachment.known.on_name_right(self._path)

    def _may_create(self) -> bool:
        """A state that was destroyed must not come back by the next call of each client."""
        return not self._has_existed

    def _on_exists(self) -> None:
        self._has_existed = True
        self._attachment.known.on_exists(self._path)

    def set_limit(self, size: int) -> None:
        """Sets how many bytes this may hold, for all its users. 0 brings the default back."""
        self._set_limits({"bytes": size})

    def limit(self) -> int:
        """What `set_limit` has stored, as this client's node knows it; 0 for the default."""
        return int(self._ask("get-limits", {"state": self._path})["bytes"])

    def destroy(self) -> None:
        """Erases this on all nodes, which must all be up. A new object from the client creates it again."""
        attachment, why = self._attachment, None
        call = "destroy" if self._kind == "map" else "destroy-" + self._kind
        for place in attachment.places(self._deadline()):
            answer = attachment.post(place, self._path, call, {self._kind: self.name})
            if answer.get("reason") == "UNKNOWN":
                raise UnknownOutcomeError(f"{self._path} may or may not have been destroyed: {reason_of(answer)}")
            if not is_passing(answer):
                if answer.get("code") != LACKING:
                    checked(answer)
                self._on_exists()
                attachment.known.on_destroyed(self._path)
                with attachment.changed:
                    # The next write must not rely on an attachment that has ended with the state.
                    attachment.changed.wait_for(lambda: self._path not in place.session.states, 2 * OVERDUE)  # noqa: B023
                return
            why = reason_of(answer)
        raise attachment.failure(why)

    def _set_limits(self, limits: Json) -> None:
        self._ask("set-limits", {"state": self._path, "create": self._may_create(), **limits})
        self._on_exists()

    def _deadline(self) -> float:
        """Each call begins with this, unless it is part of a transaction."""
        if RUNNING.fail:
            RUNNING.fail(
                RuntimeError(
                    f"the function of a transaction has made a call to {self._path} without tx. That call would be no"
                    " part of the transaction, and might be repeated: pass tx=tx, or make the call outside"
                )
            )
        return now() + self._context.timeout

    def _ask(self, name: str, fields: Json) -> Json:
        return self._attachment.ask(name, fields, self._deadline(), state=self._path)

    def _attach(self, deadline: float) -> tuple[Session, object]:
        attachment = self._attachment.attach(self._path, self._may_create(), deadline)
        self._on_exists()
        return attachment

    def _read(self, name: str, fields: Json, deadline: float | None = None, session: Session | None = None) -> Json:
        fields = {self._kind: self.name, "create": self._may_create(), **fields}
        answer = self._attachment.ask(name, fields, deadline or self._deadline(), session, self._path)
        self._on_exists()
        return answer

    def _settle(self, astray: Write, write: Write) -> None:
        """Makes a write after which one with an unknown outcome can no longer be made.

        Any later number shuts the earlier ones out, so a call that changes nothing will do.
        """
        raise NotImplementedError

    def _write(self, name: str, fields: Json, within: Write | None = None) -> Json:
        if "fence" in fields and (bare_name := self._context.bare_name_of(fields["fence"]["name"])):
            # Java of release 0.6 may have stored the fence of this lock under that name.
            fields = {**fields, "fence": {**fields["fence"], "bareName": bare_name}}
        with self._calling(within) as write:
            return self._make(write, name, fields)

    @contextlib.contextmanager
    def _calling(self, within: Write | None = None) -> Iterator[Write]:
        """The present terms wait for this call. As part of a longer call, it has the deadline and terms of that too."""
        context = self._context
        self._attachment.check_process()
        write = Write(self._path, self._settle, within.deadline if within else self._deadline())
        try:
            # No release may come between the look at the locks and the note of the write.
            with self._attachment.changed:
                write.terms = [*context.held, *(within.terms if within else [])]
                write.locks = [*context.terms_of_thread(), *(within.locks if within else [])]
                context.writes.begin(write)
            yield write
        finally:
            context.writes.end(write)

    def _make(self, write: Write, name: str, fields: Json) -> Json:
        """Makes a write once."""
        write.check_locks()
        turn, thread = self._context.turn_of(self._path), threading.get_ident()
        if thread in turn.threads:
            raise NotDoneError(f"a signal handler must not write to {self._path} within another write", "REFUSED")
        try:
            turn.threads.add(thread)
            while (answer := self._try_to_write(turn, write, name, {self._kind: self.name, **fields})) is None:
                pass
            return answer
        finally:
            turn.threads.discard(thread)

    def _enter(self, turn: Turn, write: Write, name: str, fields: Json) -> Entry | None:
        """None if the write repeats one that can no longer be made."""
        if write.repeats is None:
            session, attached = self._attach(write.deadline)
            with turn.changed:
                write.request = Request(name, fields, session, attached, next(self._attachment.numbers))
                return turn.enter(write, write.request)
        with turn.changed:
            if not turn.await_idle(write.deadline):
                raise NotDoneError(f"an earlier write to {self._path} has not ended")
            write.request = request = write.repeats.request
            if request and write.repeats.is_astray and request.is_attached(self._path):
                return turn.enter(write, request)
            return None

    def _try_to_write(self, turn: Turn, write: Write, name: str, fields: Json) -> Json | None:
        """None if the state has lost the session, and the write was certainly not made."""
        try:
            entry = self._enter(turn, write, name, fields)
            if entry is None:
                self._context.writes.on_answered(write)
                return {"answer": "done"}
            for place in self._attachment.places(write.deadline, entry.request.session):
                if entry.is_over() or not entry.can_be_sent():
                    break
                turn.attempt(entry, place)
                if entry.is_over():
                    break
        finally:
            turn.leave(write)
        answer = entry.answer
        if is_done(answer):
            self._context.writes.on_answered(write)
            return answer
        if entry.may_be_made:
            raise UnknownOutcomeError(f"the write to {self._path} may or may not have been made: {reason_of(answer)}")
        if not is_passing(answer):
            checked(answer)
        write.check_locks()
        if entry.request.is_attached(self._path) or now() >= write.deadline:
            raise self._attachment.failure(reason_of(answer))
        return None
