# Copyright 2026 the Totemic authors.
# SPDX-License-Identifier: Apache-2.0
"""Queues of jobs."""

from __future__ import annotations

import inspect
import math
from typing import TYPE_CHECKING, Callable
from uuid import uuid4

from ._base import Json
from ._consumers import NOT_RUN, Consumer
from ._errors import NotDoneError
from ._session import RETRY_TIME_VERSION
from ._values import to_wire
from ._writes import State

if TYPE_CHECKING:
    from ._consumers import Job

_RETRY_PAUSE_MAX = 60
_INT_MAX = 2**31 - 1


class Queue(State):
    """A queue of jobs. Each job is run at least once, and again only if an attempt fails or is lost."""

    def put(self, value: object, *, id: str | None = None, delay: float = 0) -> bool:
        """Adds a job, which is due after `delay` seconds. Returns False if a job with this id exists."""
        fields = {"value": to_wire(value), "delaySeconds": math.ceil(delay)}
        return bool(self._write("put-job", fields if id is None else {**fields, "id": id})["accepted"])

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
        Give at most one of the two. With neither, a job has five attempts.
        """
        if slots < 1:
            raise ValueError(f"slots is {slots}, must be at least 1")
        if inspect.iscoroutinefunction(handler):
            raise TypeError(NOT_RUN)
        policy = _redelivery(max_attempts, retry_for)
        if retry_for is not None:
            self._check_retry_time()
        return Consumer(self, handler, slots, policy)

    def _check_retry_time(self) -> None:
        place = next(self._attachment.places(self._deadline()), None)
        if place is None:
            raise self._attachment.failure(None)
        if place.version < RETRY_TIME_VERSION:
            raise NotDoneError(
                f"retry_for needs version {RETRY_TIME_VERSION} of the client protocol, but node {place.node} has"
                f" version {place.version}: upgrade the nodes, or use max_attempts",
                "REFUSED",
            )

    def _idle_write(self) -> tuple[str, Json]:
        return "cancel-job", {"id": str(uuid4())}


def _redelivery(max_attempts: int | None, retry_for: float | None) -> Json:
    policy = {"ackWait": _INT_MAX, "maxAttempts": 5, "firstBackoff": 1, "maxBackoff": _RETRY_PAUSE_MAX}
    if retry_for is not None:
        if max_attempts is not None:
            raise ValueError("retry_for takes the place of max_attempts: give only one of the two")
        if not 0 < retry_for <= _INT_MAX:
            raise ValueError(f"retry_for is {retry_for}, must be more than 0 and at most {_INT_MAX} seconds")
        policy["retryFor"] = left = math.ceil(retry_for)
        # While the cluster has an older node, only the attempts count. So their pauses must fill the same time.
        attempts = pause = 1
        while left > 0 and pause < _RETRY_PAUSE_MAX:
            attempts, left, pause = attempts + 1, left - pause, 2 * pause
        policy["maxAttempts"] = attempts + math.ceil(max(0, left) / _RETRY_PAUSE_MAX)
    return policy if max_attempts is None else {**policy, "maxAttempts": max_attempts}
