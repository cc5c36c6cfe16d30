# Copyright 2026 the Totemic authors.
# SPDX-License-Identifier: Apache-2.0
"""Topics of events."""

from __future__ import annotations

from dataclasses import dataclass
from typing import Any, overload

from ._base import Json, require
from ._errors import checked, is_passing, reason_of
from ._states import State
from ._transactions import Transaction, joined
from ._values import from_wire, to_wire
from ._versions import keeps_omitted_limits
from ._watches import Follower
from ._writes import Write


@dataclass(frozen=True)
class Event:
    """An event, and its place. With `is_after_gap`, events before it were no longer retained when they were read."""

    key: str
    value: Any
    place: str
    is_after_gap: bool = False


class Topic(State):
    """A log of events, which all subscribers see in the same order."""

    @overload
    def publish(self, value: object, *, key: str = "") -> str: ...

    @overload
    def publish(self, value: object, *, key: str = "", tx: Transaction) -> None: ...

    def publish(self, value: object, *, key: str = "", tx: Transaction | None = None) -> str | None:
        """Returns the place of the event. With `tx`, it follows a moment after the commit, and None is returned."""
        fields = {"key": key, "value": to_wire(value)}
        if tx is not None:
            joined(tx, self)._send(self, fields)
            return None
        return str(self._write("publish", fields)["place"])

    def last_place(self) -> str:
        """A place after all events that have been published."""
        return str(self._read("last-place", {})["place"])

    def subscribe(self, *, after: str | None = None, from_oldest: bool = False, prefix: str = "") -> Subscription:
        """Follows the events whose keys have this prefix: from now on, after a place, or from the oldest retained."""
        require(after is None or isinstance(after, str), "after", after, "the place of an event")
        if after is not None and from_oldest:
            raise ValueError("give either after or from_oldest")
        return Subscription(self, None if from_oldest else after or self.last_place(), prefix)

    def set_limit(self, size: int | None = None, *, events: int | None = None, seconds: int | None = None) -> None:
        """Sets how many bytes and events the topic retains, and for how long. What exceeds that is removed at once.

        A limit that is left out stays as it is, and 0 brings its default back.
        """
        limits = {"bytes": size, "events": events, "ageSeconds": seconds}
        named = {name: limit for name, limit in limits.items() if limit is not None}
        attachment, why = self._attachment, None
        for place in attachment.places(self._deadline()):
            kept = {} if keeps_omitted_limits(place.version) or named == limits else self._stored_limits()
            answer = place.post("set-limits", {"state": self._path, "create": self._may_create(), **kept, **named})
            if not is_passing(answer):
                checked(answer)
                self._on_exists()
                return
            why = reason_of(answer)
        raise attachment.failure(why)

    # Mixed with 0.6: it resets the limits that a call leaves out.
    def _stored_limits(self) -> Json:
        # After this round trip the topic exists, and the node knows its limits.
        self.last_place()
        stored = self._attachment.ask("get-limits", {"state": self._path}, self._deadline())
        return {name: stored[name] for name in ("bytes", "events", "ageSeconds")}

    def _settle(self, astray: Write, write: Write) -> None:
        """Each write to a topic adds an event. So the same one is sent again, and is then made once."""
        if astray.request:
            write.repeats = astray
            self._make(write, astray.request.name, astray.request.fields)


class Subscription(Follower[Event]):
    """Yields each event once, and in order. Only one thread may read it, but any may close it."""

    def __init__(self, topic: Topic, after: str | None, prefix: str) -> None:
        self._topic = topic
        self._next: Json = {"prefix": prefix} if after is None else {"prefix": prefix, "after": after}
        self._has_missed = False
        super().__init__(topic, "watch-topic", {"topic": topic.name})

    def _refresh(self) -> None:
        """Reads one page, so that a long topic does not have to fit into memory."""
        page = self._topic._read("read-events", self._next)
        self._next["after"] = page["next"]
        self._has_missed |= "missedBefore" in page
        for each in page["events"]:
            self._news.append(Event(each["key"], from_wire(each["value"]), each["place"], self._has_missed))
            self._has_missed = False
        if page["more"]:
            self._read_again()
