# Copyright 2026 the Totemic authors.
# SPDX-License-Identifier: Apache-2.0
"""Finds the node to which a session moves. Asking changes nothing, so its present node may recover meanwhile."""

from __future__ import annotations

import math
import random
from dataclasses import dataclass

from ._base import OVERDUE, Json, now
from ._errors import reason_of
from ._http import Server
from ._session import Place
from ._versions import OUTDATED, OutdatedNodes

# One server may stand for so many nodes.
NODES_OF_A_SERVER = 3

_ANSWERED_WITHIN = 2.5
# After so long, a node will do that lacks a state.
_CHOOSY_FOR = 2.0
# By then each lease is over, and nodes that are only slow must not be flooded.
_URGENT_FOR = 5.0
# A change of the ring holds up the states of all nodes, and is usually over by then. Leases cannot wait so long.
_HINDERED_FOR = 2.0
_TABLE_HINDERED_FOR = 1.0
_LOOKS_APART = 2.0
# A node that has just started is slow, and the next one of a rolling restart is about to stop.
_HOME_AFTER = 45.0


@dataclass(frozen=True)
class Found:
    """A node that would take the session."""

    server: Server
    node: int


def _check(
    server: Server, states: list[str], present_node: int, is_choosy: bool, limit: float, outdated: OutdatedNodes
) -> Found | str:
    """The node behind the server, or why it will not do."""
    answer: Json = server.post(0, "check-states", {"states": states}, limit)
    if answer["answer"] != "checked":
        return reason_of(answer)
    if answer["node"] in outdated:
        return f"{server.url} {OUTDATED}"
    if is_choosy and (answer["absent"] or answer["unserved"]):
        return f"{server.url} does not serve {answer['absent'] + answer['unserved']}"
    if answer.get("full") and answer["node"] != present_node:
        return f"{server.url} has no room for another client"
    return Found(server, answer["node"])


class Search:
    """Asks the servers in turn, beginning after that of a node which is in trouble."""

    def __init__(self, servers: list[Server], last: Found, obstacles: dict[str, str], outdated: OutdatedNodes) -> None:
        self._outdated = outdated
        self._servers = servers
        self._last = last
        self._obstacles = obstacles
        self._began = now()
        self._asked = 0
        self.next_due = now()

    def ask_next(self, states: list[str], deadline: float) -> Found | None:
        self._asked += 1
        server = self._servers[(self._servers.index(self._last.server) + self._asked) % len(self._servers)]
        searched = now() - self._began
        limit = min(_ANSWERED_WITHIN, deadline - now())
        found = _check(server, states, self._last.node, searched < _CHOOSY_FOR, limit, self._outdated)
        if self._asked % max(NODES_OF_A_SERVER, len(self._servers)) == 0:
            self.next_due = now() + random.uniform(0.2, 0.4) * (1 if searched < _URGENT_FOR else 3)
        if isinstance(found, Found):
            return found
        self._obstacles[server.url] = found
        return None


class Scout:
    """Looks for a better node while the present one answers.

    A node is better if it serves a state that the present one does not, or if it has opened the session: so clients
    spread out again after their nodes were restarted.
    """

    def __init__(self, servers: list[Server], home: Found, outdated: OutdatedNodes) -> None:
        self._outdated = outdated
        self._servers = servers
        self._home = home
        self._looked = -math.inf
        self._home_due = math.inf

    def on_trouble(self) -> None:
        self._home_due = now() + _HOME_AFTER * random.uniform(1, 2)

    def is_due(self, place: Place) -> bool:
        is_homesick = place.node != self._home.node and now() >= self._home_due
        return is_homesick or (bool(self._lacking(place)) and now() - self._looked >= _LOOKS_APART)

    def look(self, place: Place, states: list[str]) -> Found | None:
        lacking = self._lacking(place)
        others = [server for server in self._servers if server is not place.server] or self._servers
        server = random.choice(others) if lacking else self._home.server
        found = _check(server, lacking or states, place.node, True, OVERDUE, self._outdated)
        self._looked = now()
        self.on_trouble()
        if not isinstance(found, Found):
            return None
        # After a change of the ring, the other node often serves only because it was asked later.
        is_better = bool(self._lacking(place)) if lacking else found.node == self._home.node
        return found if is_better else None

    @staticmethod
    def _lacking(place: Place) -> list[str]:
        def patience(state: str) -> float:
            return _TABLE_HINDERED_FOR if state == "locks" or state.startswith("election/") else _HINDERED_FOR

        unserved = [state for state, since in place.unserved.items() if now() - since >= patience(state)]
        return [*unserved, *place.unread.copy()]
