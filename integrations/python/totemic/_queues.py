# Copyright 2026 the Totemic authors.
# SPDX-License-Identifier: Apache-2.0
"""Queues of jobs."""

from __future__ import annotations

import inspect
import math
from collections.abc import Iterator
from dataclasses import dataclass
from datetime import datetime
from typing import Any, Callable, overload
from uuid import uuid4

from ._base import Json, require
from ._consumers import NOT_RUN, Consumer, Job
from ._states import State
from ._transactions import Transaction, joined
from ._values import from_wire, to_wire
from ._writes import Write

_RETRY_PAUSE_MAX = 60
_INT_MAX = 2**31 - 1
# These pauses fill a day, and are the default of a node too.
# Mixed with 0.6: it has another default, so the client sends these rules even if the caller names none.
_DEFAULT_RULES = {"ackWait": _INT_MAX, "maxAttempts": 154, "firstBackoff": 1, "maxBackoff": 600}


@dataclass(frozen=True)
class JobCounts:
    """How many jobs are not due yet, wait for a consumer, are running, and have used up their attempts."""

    waiting: int
    ready: int
    claimed: int
    dead: int


@dataclass(frozen=True)
class DeadJob:
    """A job that has used up its attempts, with the error of the last one."""

    id: str
    value: Any
    attempts: int
    error: str


class Queue(State):
    """A queue of jobs. Each job is run at least once, and again only if an attempt fails or is lost."""

    @overload
    def put(
        self,
        value: object,
        *,
        id: str | None = None,
        delay: float = 0,
        at: datetime | None = None,
        replace: bool = False,
    ) -> bool: ...

    @overload
    def put(
        self, value: object, *, id: str | None = None, delay: float = 0, at: datetime | None = None, tx: Transaction
    ) -> None: ...

    def put(
        self,
        value: object,
        *,
        id: str | None = None,
        delay: float = 0,
        at: datetime | None = None,
        replace: bool = False,
        tx: Transaction | None = None,
    ) -> bool | None:
        """Adds a job, which is due after `delay` seconds, or `at` a time. Returns False if a job with this id exists.

        A dead job gives way. With `replace`, the job also takes the place of one that waits, or follows one that runs.
        With `tx`, the job is added a moment after the commit, and None is returned.
        """
        fields = {"value": to_wire(value), "delaySeconds": math.ceil(delay)}
        if id is not None:
            fields["id"] = id
        if at is not None:
            require(hasattr(at, "timestamp"), "at", at, "a datetime")
            fields["atMs"] = math.ceil(at.timestamp() * 1000)
        if tx is not None:
            if replace:
                raise ValueError("a job of a transaction cannot replace another: give either replace or tx")
            joined(tx, self)._send(self, fields)
            return None
        if replace:
            fields["replace"] = True
        return bool(self._write("put-job", fields)["accepted"])

    def repeat(
        self, id: str, value: object, *, every: int | None = None, cron: str | None = None, zone: str = "UTC"
    ) -> bool:
        """Runs a job `every` so many seconds, or by a `cron` expression in a time zone, until it is cancelled.

        Returns False if the job exists with the same value and schedule.
        """
        if (every is None) == (cron is None):
            raise ValueError("give either every or cron")
        schedule = f"every PT{every}S" if cron is None else f"cron {zone} {' '.join(cron.split())}"
        return bool(self._write("put-job", {"id": id, "value": to_wire(value), "schedule": schedule})["accepted"])

    def cancel(self, id: str) -> bool:
        """Removes a job, whatever its state. Returns whether there was one."""
        return bool(self._write("cancel-job", {"id": id})["accepted"])

    def retry(self, id: str) -> bool:
        """Makes a dead job ready again. Returns whether there was one."""
        return bool(self._write("retry-job", {"id": id})["accepted"])

    def counts(self) -> JobCounts:
        counts = self._read("count-jobs", {})["counts"]
        return JobCounts(counts["waiting"], counts["ready"], counts["claimed"], counts["dead"])

    def dead_jobs(self) -> Iterator[DeadJob]:
        """In the order of their ids. They are read a page at a time."""
        last = ""
        while page := self._read("count-jobs", {"deadAfter": last})["dead"]:
            yield from (DeadJob(each["id"], from_wire(each["value"]), each["attempts"], each["error"]) for each in page)
            last = page[-1]["id"]

    def consume(
        self,
        handler: Callable[[Job], object],
        *,
        slots: int = 1,
        max_attempts: int | None = None,
        retry_for: float | None = None,
    ) -> Consumer:
        """Runs up to `slots` jobs at once, each on a thread. A job is done when `handler` returns without an error.

        A job is dead after `max_attempts`, or if it fails `retry_for` seconds after its first attempt has begun.
        Give at most one of the two. With neither, a job is tried again for a day.
        """
        if slots < 1:
            raise ValueError(f"slots is {slots}, must be at least 1")
        require(callable(handler), "handler", handler, "a function")
        if inspect.iscoroutinefunction(handler):
            raise TypeError(NOT_RUN)
        return Consumer(self, handler, slots, _redelivery(max_attempts, retry_for))

    def _settle(self, astray: Write, write: Write) -> None:
        self._make(write, "cancel-job", {"id": str(uuid4())})


def _redelivery(max_attempts: int | None, retry_for: float | None) -> Json:
    if max_attempts is None and retry_for is None:
        return dict(_DEFAULT_RULES)
    policy = {**_DEFAULT_RULES, "maxBackoff": _RETRY_PAUSE_MAX}
    if retry_for is not None:
        if max_attempts is not None:
            raise ValueError("retry_for takes the place of max_attempts: give only one of the two")
        if not 0 < retry_for <= _INT_MAX:
            raise ValueError(f"retry_for is {retry_for}, must be more than 0 and at most {_INT_MAX} seconds")
        policy["retryFor"] = math.ceil(retry_for)
    return policy if max_attempts is None else {**policy, "maxAttempts": max_attempts}
