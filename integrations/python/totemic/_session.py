# Copyright 2026 the Totemic authors.
# SPDX-License-Identifier: Apache-2.0
"""What the cluster holds for a client, and the node that acts for it."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass, field
from typing import TYPE_CHECKING

from ._base import CALL_MAX, OVERDUE, Json
from ._http import Server

if TYPE_CHECKING:
    from ._consumers import Enrolment
    from ._locks import Lock

VERSION = 8
OLDEST_VERSION = 7
RETRY_TIME_VERSION = 8
RESERVE_VERSION = 8


@dataclass(eq=False)
class Session:
    """All that the cluster holds for a client. It is read and changed only under `Attachment.changed`."""

    id: str
    contact: float
    epoch: int = 1
    is_over: bool = False
    # Each with an object that tells one attachment from a later one.
    states: dict[str, object] = field(default_factory=dict)
    locks: dict[int, Lock] = field(default_factory=dict)
    consumers: dict[int, Enrolment] = field(default_factory=dict)

    def lose(self, states: Sequence[str]) -> None:
        for state in states:
            self.states.pop(state, None)
        for lock in self.locks.values():
            lock._is_lost |= lock._table in states
        self.locks = {number: lock for number, lock in self.locks.items() if lock._table not in states}
        self.consumers = {number: each for number, each in self.consumers.items() if each.state not in states}


@dataclass(eq=False)
class Place:
    """A session on one node. Answers from a place that was left say nothing about leases or jobs."""

    session: Session
    id: str
    server: Server
    node: int
    version: int
    last_status: int = 0
    # The maps whose last read has waited in vain. Heartbeats tell only of those that are attached or watched.
    unread: set[str] = field(default_factory=set)

    def post(self, name: str, fields: Json, wait: float = CALL_MAX) -> Json:
        if name == "consume" and self.version < RETRY_TIME_VERSION:
            fields = untimed(fields)
        return self.server.post(self.node, name, fields, wait + OVERDUE)


def untimed(consumer: Json) -> Json:
    """A running consumer that comes to an older node goes by its attempts, which fill the same time."""
    return {
        **consumer,
        "redelivery": {name: each for name, each in consumer["redelivery"].items() if name != "retryFor"},
    }
