# Copyright 2026 the Totemic authors.
# SPDX-License-Identifier: Apache-2.0
"""The errors of this client, and the refusals of a node from which they come."""

from __future__ import annotations

from ._base import Json
from ._values import Entry

PASSING = ("UNKNOWN", "NOT_READY", "NOT_QUORATE", "FORGOTTEN")


class TotemicError(Exception):
    """The base of all errors of this client."""


class NotDoneError(TotemicError):
    """The call has had no effect. The protocol's page explains `reason` and `code`."""

    def __init__(self, explanation: str, reason: str = "NOT_READY", code: str | None = None) -> None:
        super().__init__(explanation)
        self.reason = reason
        self.code = code or reason


class UnknownOutcomeError(TotemicError):
    """The write may have been made, or may still be. Read before you repeat it."""


class ConditionError(NotDoneError):
    """An entry is not as the write has demanded. `current` is the entry under `key`, or None if there is none.

    `index` is the position of the first change whose condition does not hold.
    """

    def __init__(self, current: Entry | None, key: object = None, index: int = 0) -> None:
        found = "there is no entry" if current is None else f"the entry has the version {current.version}"
        super().__init__(f"the condition of the write on the key {key!r} does not hold: {found}", "REFUSED", "UNMET")
        self.current = current
        self.key = key
        self.index = index

    def __reduce__(self) -> tuple[object, ...]:
        """A pool of processes makes the error anew from its arguments."""
        return type(self), (self.current, self.key, self.index)


class BusyError(NotDoneError):
    """Others have held the lock, or have led, for the whole wait."""


class LockLostError(TotemicError):
    """Another client may hold the lock by now."""


class RejectJobError(Exception):
    """A handler raises this to make its job dead at once."""


def refusal(reason: str, explanation: str) -> Json:
    return {"answer": "not-done", "reason": reason, "explanation": explanation}


def reason_of(answer: Json) -> str:
    return str(answer.get("explanation", "the node does not have the session"))


def is_passing(answer: Json) -> bool:
    """Whether the same call may succeed later, or on another node."""
    return answer["answer"] == "session-ended" or (answer["answer"] == "not-done" and answer["reason"] in PASSING)


def _advice_on(answer: Json) -> str:
    """What a refusal means in Python, since a node speaks of Java."""
    if answer.get("code") == "NO_SUCH_STATE":
        return ". To create it again, get a new object from the client"
    if reason_of(answer).startswith("this key has the type"):
        return '. In Python, "7" is a String, 7 is a Long, and totemic.Int32(7) is an Integer'
    return ""


def checked(answer: Json) -> Json:
    if answer["answer"] == "not-done":
        raise NotDoneError(reason_of(answer) + _advice_on(answer), answer["reason"], answer.get("code"))
    return answer
