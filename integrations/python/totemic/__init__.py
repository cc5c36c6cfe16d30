# Copyright 2026 the Totemic authors.
# SPDX-License-Identifier: Apache-2.0
"""Locks, elections, maps, queues and topics of a Totemic cluster.

    with totemic.Client("https://keeper-1:7627,https://keeper-2:7627", token_file="token", ca_file="ca.pem") as client:
        with client.lock("order 17") as lock:
            client.map("orders").put("17", {"total": Decimal("19.90")}, fence=lock)

docs/develop/python.md is the manual, and docs/reference/client-protocol.md has the rules that this package keeps.
All objects are safe from any thread. A process that forks needs a client of its own in each child.
"""

from ._changes import Change
from ._client import Client
from ._consumers import Consumer, Job
from ._errors import (
    BusyError,
    ConditionError,
    LockLostError,
    NotDoneError,
    RejectJobError,
    TotemicError,
    UnknownOutcomeError,
)
from ._locks import Leader, Lock
from ._maps import Map
from ._queues import DeadJob, JobCounts, Queue
from ._stores import Store
from ._topics import Event, Subscription, Topic
from ._transactions import Transaction
from ._values import Entry, Int32, JsonInteger, JsonString, Stored
from ._watches import Watch

__all__ = [
    "BusyError",
    "Change",
    "Client",
    "ConditionError",
    "Consumer",
    "DeadJob",
    "Entry",
    "Event",
    "Int32",
    "Job",
    "JobCounts",
    "JsonInteger",
    "JsonString",
    "Leader",
    "Lock",
    "LockLostError",
    "Map",
    "NotDoneError",
    "Queue",
    "RejectJobError",
    "Store",
    "Stored",
    "Subscription",
    "Topic",
    "TotemicError",
    "Transaction",
    "UnknownOutcomeError",
    "Watch",
]

# Tracebacks then have the names that programs use.
for _name in __all__:
    if _name.endswith("Error"):
        globals()[_name].__module__ = __name__
