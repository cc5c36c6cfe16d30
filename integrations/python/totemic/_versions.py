# Copyright 2026 the Totemic authors.
# SPDX-License-Identifier: Apache-2.0
"""The versions of the client protocol that this client knows: its own, and that of the previous release."""

from __future__ import annotations

import math

from ._base import Json, now
from ._errors import refusal

VERSION = 9
# Mixed with 0.6: its nodes speak this version.
_PREVIOUS = 8
# After so long, an outdated node may have been upgraded.
_REMEMBERED_FOR = 30.0
OUTDATED = (
    "runs a release before 0.6, or has such a node in its ring, which this client cannot use: upgrade all nodes to 0.6"
    " first, or use the client of 0.6"
)


# Mixed with 0.6: it takes neither check-name nor the bare name of a fence.
def knows_bare_names(version: int) -> bool:
    return version > _PREVIOUS


# Mixed with 0.6: it takes no limit for a scan.
def knows_ranges(version: int) -> bool:
    return version > _PREVIOUS


# Mixed with 0.6: it resets the limits of a topic that a call leaves out.
def keeps_omitted_limits(version: int) -> bool:
    return version > _PREVIOUS


# Mixed with 0.6: it has no transactions, and would only say that it does not know the call or a field.
def refusal_of(version: int, name: str, call: Json) -> Json | None:
    """None if a node of this version knows the call."""
    if version > _PREVIOUS:
        return None
    if name == "read" or (name == "write" and call.keys() & {"ranges", "jobs", "events"}):
        lacking = "has no transactions"
    elif name == "write" and any(change.get("action") == "REMOVE_PREFIX" for change in call["changes"]):
        lacking = "cannot remove a prefix"
    else:
        return None
    return refusal("REFUSED", f"the node of this client runs release 0.6, which {lacking}: upgrade all nodes first")


class OutdatedNodes:
    """A node tells its version only when it has taken a session. Without this, each search could lead to the same."""

    def __init__(self) -> None:
        self._found_at: dict[int, float] = {}

    def refuse(self, url: str, node: int, answer: Json) -> Json:
        """Returns a refusal in place of what such a node answers when a session is opened or resumed."""
        if answer["answer"] == "session-opened":
            is_outdated = answer["version"] < _PREVIOUS or "resumable" not in answer
        else:
            # Those releases have no code for this, and their words no longer change.
            is_outdated = "this field is unknown" in answer.get("explanation", "")
        if not is_outdated:
            return answer
        self._found_at[answer.get("node", node)] = now()
        return refusal("REFUSED", f"{url} {OUTDATED}")

    def __contains__(self, node: int) -> bool:
        return now() - self._found_at.get(node, -math.inf) < _REMEMBERED_FOR
