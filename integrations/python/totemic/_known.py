# Copyright 2026 the Totemic authors.
# SPDX-License-Identifier: Apache-2.0
"""What a client remembers of its maps, queues and topics, so that it creates no empty one in place of data."""

from __future__ import annotations

import threading
from dataclasses import dataclass

from ._base import LOG, Json

# Far more than the keepers hold, so only a client that uses ever new names forgets any.
_REMEMBERED_MAX = 4096
LACKING = "NOT_IN_THIS_CLUSTER"


@dataclass
class _Note:
    # The cluster in which the state has last answered.
    existed_in: str | None = None
    # The name without the prefix, if the application has written it so.
    bare_name: str | None = None
    # Whether the name with the prefix is known to be the one that is meant.
    is_name_right: bool = False


class KnownStates:
    """It outlasts the objects of the states, because `Client.map` returns a new one each time."""

    def __init__(self) -> None:
        self._cluster: str | None = None
        self._notes: dict[str, _Note] = {}
        self._guard = threading.RLock()

    def on_cluster(self, cluster: str | None) -> None:
        """A node has opened or resumed the session."""
        if cluster and self._cluster not in (None, cluster):
            LOG.warning(
                "The servers are now cluster %s and no longer %s, as after a restore. Calls to the maps, queues and"
                " topics that this client has used are refused while the cluster lacks them",
                cluster,
                self._cluster,
            )
        self._cluster = cluster or self._cluster

    def on_bare_name(self, state: str, bare_name: str) -> None:
        self._note_of(state).bare_name = bare_name

    def on_name_right(self, state: str) -> None:
        self._note_of(state).is_name_right = True

    def on_exists(self, state: str) -> None:
        note = self._note_of(state)
        note.existed_in, note.is_name_right = self._cluster, True

    def on_destroyed(self, state: str) -> None:
        """The application expects an empty state from now on."""
        self._note_of(state).existed_in = None

    def is_of_former_cluster(self, state: str) -> bool:
        return self._notes.get(state, _Note()).existed_in not in (None, self._cluster)

    def name_to_check(self, state: str) -> str | None:
        """The bare name about which a node must be asked before it creates this state."""
        note = self._notes.get(state, _Note())
        return None if note.is_name_right else note.bare_name

    def explain(self, state: str, answer: Json) -> Json:
        """A node cannot know that a state which it lacks was in a former cluster."""
        if answer.get("code") != "NO_SUCH_STATE" or not self.is_of_former_cluster(state):
            return answer
        explanation = (
            f"this client has used {state.replace('/', ' ', 1)}, but its servers have become another cluster, which"
            " lacks it. It is not created again, because it would be empty. Restore a backup that has it. To begin"
            " empty, restart the application"
        )
        return {**answer, "code": LACKING, "explanation": explanation}

    def _note_of(self, state: str) -> _Note:
        with self._guard:
            if state not in self._notes and len(self._notes) >= _REMEMBERED_MAX:
                del self._notes[next(iter(self._notes))]
            return self._notes.setdefault(state, _Note())
