# Copyright 2026 the Totemic authors.
# SPDX-License-Identifier: Apache-2.0
"""What the cluster holds for a client, and the node that acts for it."""

from __future__ import annotations

import math
import threading
from collections.abc import Sequence
from dataclasses import dataclass, field

from ._base import CALL_MAX, OVERDUE, Json, now
from ._claims import JobClaim, LockClaim
from ._http import Server
from ._sharing import SHARED_WAIT_MS, SharedCalls
from ._versions import knows_bare_names, refusal_of


@dataclass(eq=False)
class Session:
    """All that the cluster holds for a client. It is read and changed only under `Standing.changed`."""

    id: str
    contact: float
    epoch: int = 1
    is_over: bool = False
    # Each with an object that tells one attachment from a later one.
    states: dict[str, object] = field(default_factory=dict)
    locks: dict[int, LockClaim] = field(default_factory=dict)
    consumers: dict[int, Enrolment] = field(default_factory=dict)

    def needed_states(self) -> list[str]:
        """The states that a node must serve for this session. A table without a lock is opened when it is needed."""
        tables = {lock.table for lock in self.locks.values()}
        return [state for state in self.states if state in tables or state.startswith(("map/", "queue/", "topic/"))]

    def lose(self, states: Sequence[str]) -> None:
        for state in states:
            self.states.pop(state, None)
        for lock in self.locks.values():
            lock.is_lost |= lock.table in states
        self.locks = {number: lock for number, lock in self.locks.items() if lock.table not in states}
        self.consumers = {number: each for number, each in self.consumers.items() if each.state not in states}


@dataclass(eq=False)
class Enrolment:
    """A consumer in one session."""

    session: Session
    state: str
    fields: Json
    after: int = 0
    is_due: bool = False
    jobs: dict[int, JobClaim] = field(default_factory=dict)

    def is_over(self) -> bool:
        return self.session.consumers.get(self.fields["consumer"]) is not self

    def kept(self) -> Json:
        jobs = [{"number": number, "id": job.id, "token": job.token} for number, job in self.jobs.items()]
        return {**self.fields, "after": self.after, "jobs": jobs}


@dataclass(eq=False)
class Place:
    """A session on one node. Answers from a place that was left say nothing about leases or jobs."""

    session: Session
    id: str
    server: Server
    node: int
    version: int
    last_status: int = 0
    # The heartbeats set the following fields, under `Standing.changed`.
    is_serving: bool = True
    # Whether the connection of the last heartbeat has broken.
    has_failed: bool = False
    # When the next answer to a heartbeat is late.
    answer_due: float = field(default_factory=lambda: now() + OVERDUE)
    # When a late heartbeat was last repeated, or could not be.
    repeated: float = -math.inf
    # When to look for another node.
    search_due: float = math.inf
    # Stands for the thread that sends the heartbeats.
    sender: object = None
    # How many heartbeats have counted.
    answers: int = 0
    # Whether this node is of no more use, even while no other one is found.
    must_leave: bool = False
    # Why the session is over for good.
    ended_because: str | None = None
    # The states that the node does not serve, each with the time since which it has said so.
    unserved: dict[str, float] = field(default_factory=dict)
    # The maps whose last read has waited in vain. Heartbeats tell only of those that are attached or watched.
    unread: set[str] = field(default_factory=set)
    shared: dict[str, SharedCalls] = field(default_factory=dict)

    def is_well(self) -> bool:
        """Other calls wait while this is false, because they would only cost a node in trouble further connections."""
        return self.is_serving and now() < self.answer_due

    # Mixed with 0.6: it refuses the bare name of a fence.
    def adapted(self, write: Json) -> Json:
        if "fence" in write and not knows_bare_names(self.version):
            return {**write, "fence": {key: each for key, each in write["fence"].items() if key != "bareName"}}
        return write

    def post(self, name: str, fields: Json, wait: float = CALL_MAX) -> Json:
        def alone(call: Json) -> Json:
            return self.server.post(self.node, name, call, wait + OVERDUE)

        def together(calls: list[Json]) -> Json:
            return self.post_batch([{"call": name, **each} for each in calls], wait)

        if refused := refusal_of(self.version, name, fields):
            return refused
        is_short = name in ("acquire", "release", "end-job") and fields.get("waitMs", 0) <= SHARED_WAIT_MS
        if not is_short or threading.current_thread() is threading.main_thread():
            return alone(fields)
        return self.shared.setdefault(name, SharedCalls(alone, together)).make(fields)

    def post_batch(self, calls: list[Json], wait: float = CALL_MAX) -> Json:
        """The answer has one for each call under `answers`, unless it refuses the whole batch."""
        if refused := next(filter(None, (refusal_of(self.version, each["call"], each) for each in calls)), None):
            return refused
        return self.server.post(self.node, "batch", {"calls": calls}, wait + OVERDUE)
