# Copyright 2026 the Totemic authors.
# SPDX-License-Identifier: Apache-2.0
"""Renews the leases of a session on one node, and says when that node is in trouble."""

from __future__ import annotations

import math
import time

from ._base import LOG, OVERDUE, PAUSE, Json, now, start_thread
from ._errors import reason_of
from ._session import Place
from ._standing import Standing

_WAIT = 0.5
_CONSUMERS_MAX = 256


class Heartbeats:
    """Runs on a thread of its own until the client leaves the place, also while it looks for another one.

    answer                              heartbeats    the client looks for another node
    the node serves                     go on         no
    none within the patience            repeat it     soon after
    the node has no quorum              go on         after about a second
    the node is draining                go on         at once
    a failure                           go on         at once
    a failure behind a balancer         end           at once
    leaving, a state or session lost    end           at once
    """

    def __init__(self, standing: Standing, place: Place) -> None:
        self._standing = standing
        self._place = place
        self._is_releasing = False
        self._is_lease_due = True
        # A sender that repeats a late heartbeat leaves the place as it is until one of the two has an answer.
        self._is_repeating = place.sender is not None
        with standing.changed:
            start_thread("heartbeats", self._run)
            place.sender = place.sender or self

    def _run(self) -> None:
        standing, place = self._standing, self._place
        try:
            while standing.place is place and not (place.must_leave or standing.is_closed):
                pause = self._beat()
                if place.sender is not self:
                    return
                time.sleep(pause)
        except Exception:
            LOG.exception("The client gives up its session")
            with standing.changed:
                place.ended_because = "the client has failed"
                standing.troubled.notify()

    def _beat(self) -> float:
        """Returns the pause before the next heartbeat."""
        standing, place = self._standing, self._place
        wait = 0 if self._is_lease_due else _WAIT
        with standing.changed:
            # One too many is listed until the node has refused it.
            consumers = list(place.session.consumers)[:_CONSUMERS_MAX]
            sent = now()
            if not self._is_repeating:
                place.answer_due = sent + wait + standing.patience.with_answer()
            answers = place.answers
            standing.start_refused()
        fields = {"session": place.id, "waitMs": round(wait * 1000), "consumers": consumers}
        # Giving a heartbeat up would close its connection, and a node that is late has no time for another handshake.
        answer = place.post("heartbeat", fields, standing.timeout)
        with standing.changed:
            is_replaced = answer.get("code") == "HEARTBEAT_REPLACED"
            if is_replaced and place.repeated >= sent and not self._is_repeating:
                # Another heartbeat now would replace the repeated one in turn.
                standing.changed.wait_for(lambda: place.answers != answers, OVERDUE)
            if standing.place is not place or place.answers != answers:
                return 0
            if (self._is_repeating and answer["answer"] != "status") or is_replaced:
                return 0
            place.sender, place.answers, self._is_repeating = self, answers + 1, False
            self._is_lease_due = now() >= place.answer_due or answer["answer"] != "status"
            place.answer_due = now() + OVERDUE
            place.has_failed = answer.get("reason") == "UNKNOWN"
            standing.changed.notify_all()
            if answer["answer"] != "status":
                self._on_failure(answer)
                return 2 * PAUSE
            standing.patience.on_round_trip(now() - sent - wait)
            was_serving = place.is_serving
            self._judge(answer, sent)
            self._on_status(answer, sent)
            if place.must_leave or place.search_due < math.inf:
                standing.troubled.notify()
            # A node may answer at once while it does not serve.
            return 0 if place.is_serving or was_serving else max(0, sent + PAUSE - now())

    def _on_failure(self, answer: Json) -> None:
        place = self._place
        self._standing.obstacles[place.server.url] = reason_of(answer)
        place.is_serving, place.search_due = False, now()
        # A balancer would pass one new connection after another to the other nodes. A search asks this node too.
        place.must_leave = answer["answer"] == "session-ended" or place.server.connections.may_be_balanced()
        if answer["answer"] == "session-ended":
            place.ended_because = answer.get("explanation")
        self._standing.troubled.notify()

    def _judge(self, status: Json, sent: float) -> None:
        standing, place = self._standing, self._place
        has_left = status["leaving"] and not status.get("draining")
        place.is_serving = status["serving"] and not has_left
        place.must_leave = has_left or bool(status.get("lost"))
        place.unserved = {state: place.unserved.get(state, sent) for state in status.get("unserved", [])}
        if place.is_serving:
            place.session.contact = sent
        if status["leaving"]:
            standing.obstacles[place.server.url] = f"node {place.node} is leaving"
            place.search_due = now()
        elif not status["serving"]:
            standing.obstacles[place.server.url] = f"node {place.node} has no quorum"
            place.search_due = min(place.search_due, now() + standing.patience.with_ring())
        else:
            standing.obstacles.clear()
            place.search_due = math.inf

    def _on_status(self, status: Json, sent: float) -> None:
        place, session = self._place, self._place.session
        for each in status["locks"]:
            if each["id"] in session.locks:
                session.locks[each["id"]].on_answer(each, sent)
        unwanted = [each["id"] for each in status["locks"] if each["id"] not in session.locks]
        if unwanted and not self._is_releasing:
            self._is_releasing = True
            self._standing.start_soon("release", lambda: self._release(unwanted))
        changed = {each["id"] for each in status["changes"]}
        for number in self._standing.stale_watches:
            self._standing.stale_watches[number] |= number in changed or status["number"] != place.last_status + 1
        for number, enrolment in session.consumers.items():
            enrolment.is_due |= number in status.get("consumers", [])
        place.last_status = status["number"]
        session.lose(status.get("lost", []))

    def _release(self, numbers: list[int]) -> None:
        """A release may have been lost, or have been overtaken by its own request."""
        try:
            for number in numbers:
                self._place.post("release", {"session": self._place.id, "id": number})
        finally:
            self._is_releasing = False
