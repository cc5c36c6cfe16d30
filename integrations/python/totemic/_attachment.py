# Copyright 2026 the Totemic authors.
# SPDX-License-Identifier: Apache-2.0
"""Keeps a client in a session, and finds the node for each call."""

from __future__ import annotations

import itertools
import os
import random
import threading
import time
from collections import deque
from collections.abc import Iterator
from typing import TYPE_CHECKING

from ._base import LOG, OVERDUE, PAUSE, Json, now, start_thread
from ._errors import NotDoneError, checked, is_passing, reason_of, refusal
from ._http import Server
from ._session import OLDEST_VERSION, VERSION, Place, Session, untimed

if TYPE_CHECKING:
    from ._watches import Watch

_HEARTBEAT_WAIT = 0.5
_CONSUMERS_MAX = 32
_BACKOFF_MAX = 6


class Attachment:
    """Keeps the client in a session, on a thread of its own.

    state      event                                            next state
    opening    a node opens a session                           placed
    placed     heartbeat late or failed, node not serving,      searching
               node leaving, a state lost or served elsewhere
    searching  a node takes the session                         placed
    any        no serving node for the timeout, session ended   opening, and all of the session is lost
    """

    def __init__(self, servers: list[Server], name: str, timeout: float) -> None:
        self.changed = threading.Condition()
        self.place: Place | None = None
        self.session: Session | None = None
        self.watches: dict[int, Watch] = {}
        self.is_closed = False
        self.is_denied = False
        # How often the servers have become another cluster, as they do by a restore.
        self.cluster_changes = 0
        self._cluster: str | None = None
        # Held during a move, which gives the session another id.
        self.moving = threading.Lock()
        self.numbers = itertools.count(1)
        self._servers = deque(random.sample(servers, len(servers)))
        self._name = name
        self._timeout = timeout
        self._obstacles: dict[str, str] = {}
        self._looked = now()
        self._node = 0
        self._backoff = 1
        self._releasing = threading.Lock()
        self._process = os.getpid()

    def is_inherited(self) -> bool:
        """The child of a fork has copies of all objects, but the locks and the connections belong to its parent."""
        return os.getpid() != self._process

    def check_process(self) -> None:
        if self.is_inherited():
            raise RuntimeError("this client belongs to the parent process: make a new one after a fork")

    def trouble(self) -> str:
        return "; ".join(["no server serves this client", *list(self._obstacles.values())])

    def run(self) -> None:
        while not self.is_closed:
            session = self._open()
            if session is None:
                time.sleep(random.uniform(PAUSE, 10 * PAUSE) * self._backoff)
                continue
            why = "the client has failed"
            try:
                why = self._attend(session)
            except Exception:
                LOG.exception("The client gives up its session")
            with self.changed:
                session.is_over = True
                session.lose(list(session.states))
                self.session = None
                self._leave()
            if not self.is_closed:
                LOG.warning("Losing all locks, jobs and ephemeral entries: %s", why)

    def _open(self) -> Session | None:
        denials = 0
        for _ in range(len(self._servers)):
            self._servers.rotate()
            wish = {"version": VERSION, "name": self._name, "timeoutMs": round(self._timeout * 1000)}
            sent = now()
            answer = self._servers[0].post(0, "open-session", wish, 4 * OVERDUE)
            if answer["answer"] == "session-opened" and (
                answer["version"] < OLDEST_VERSION or "resumable" not in answer
            ):
                answer = refusal("NOT_READY", "the Python client needs a later build of Totemic on all nodes")
            if answer["answer"] == "session-opened":
                session = Session(answer["session"], sent)
                self._settle(session, answer)
                return session
            self._obstacles[self._servers[0].url] = reason_of(answer)
            denials += answer.get("reason") == "REFUSED"
            # A node that is full or slow needs its time for the clients that it has admitted.
            if answer.get("reason") == "FULL" or now() - sent > OVERDUE:
                self._backoff = min(_BACKOFF_MAX, self._backoff + 1)
        with self.changed:
            self.is_denied = denials == len(self._servers)
            self.changed.notify_all()
        return None

    def _settle(self, session: Session, opened: Json) -> None:
        cluster = opened.get("cluster", self._cluster)
        if self._cluster not in (None, cluster):
            LOG.warning(
                "The servers are now cluster %s and no longer %s, as after a restore."
                " This client creates the maps, queues and topics again that it has open and the cluster lacks",
                cluster,
                self._cluster,
            )
            self.cluster_changes += 1
        self._cluster = cluster
        with self.changed:
            session.id = opened["session"]
            self.session = session
            self.place = Place(session, session.id, self._servers[0], opened["node"], opened["version"])
            self._node = opened["node"]
            self._backoff = 1
            self._obstacles.clear()
            self.changed.notify_all()
        LOG.info("Attached to node %d at %s", opened["node"], self._servers[0].url)

    def _leave(self) -> None:
        with self.changed:
            if self.place is not None and not self.is_closed:
                self.place.server.hang_up()
            self.place = None
            self.changed.notify_all()

    def _attend(self, session: Session) -> str:
        """Returns why the session is over."""
        left = now()
        while not self.is_closed:
            # Only a heartbeat counts as contact. Otherwise a slow client could keep its locks by moving for ever.
            if now() - session.contact > self._timeout:
                return self.trouble()
            if self.place is not None:
                answer = self._beat(self.place)
                left = now()
            else:
                answer = self._search(session, now() - left)
            if answer["answer"] == "session-ended" and "explanation" in answer:
                return reason_of(answer)
        return "the client is closed"

    def _beat(self, place: Place) -> Json:
        wait = _HEARTBEAT_WAIT if place.last_status else 0
        with self.changed:
            # One too many is listed until the node has refused it.
            consumers = list(place.session.consumers)[:_CONSUMERS_MAX]
        sent = now()
        fields = {"session": place.id, "waitMs": round(wait * 1000), "consumers": consumers}
        answer = place.post("heartbeat", fields, wait)
        if answer["answer"] != "status":
            self._obstacles[place.server.url] = reason_of(answer)
            self._leave()
            return answer
        with self.changed:
            self._on_status(place, answer, sent)
        if answer["leaving"] or not answer["serving"]:
            self._obstacles[place.server.url] = f"node {place.node} is leaving, or has no quorum"
            self._leave()
        elif answer.get("lost") or self._is_served_elsewhere([*answer.get("unserved", []), *place.unread.copy()]):
            self._leave()
        return answer

    def _on_status(self, place: Place, status: Json, sent: float) -> None:
        session = place.session
        if status["serving"] and not status["leaving"]:
            session.contact = sent
        for each in status["locks"]:
            if each["id"] in session.locks:
                session.locks[each["id"]]._on_answer(each, sent)
        unwanted = [each["id"] for each in status["locks"] if each["id"] not in session.locks]
        if unwanted and self._releasing.acquire(blocking=False):
            start_thread("release", lambda: self._release(place, unwanted))
        changed = {each["id"] for each in status["changes"]}
        for number, watch in self.watches.items():
            watch._is_stale |= number in changed or status["number"] != place.last_status + 1
        for number, enrolment in session.consumers.items():
            enrolment.is_due |= number in status.get("consumers", [])
        place.last_status = status["number"]
        session.lose(status.get("lost", []))
        self.changed.notify_all()

    def _release(self, place: Place, numbers: list[int]) -> None:
        """A release may have been lost, or have been overtaken by its own request."""
        try:
            for number in numbers:
                place.post("release", {"session": place.id, "id": number})
        finally:
            self._releasing.release()

    def _is_served_elsewhere(self, states: list[str]) -> bool:
        """Asks one other server now and then, so that the leases are still renewed in time."""
        if not states or now() - self._looked < 2 * OVERDUE:
            return False
        answer = random.choice(list(self._servers)[1:] or self._servers).post(
            0, "check-states", {"states": states}, OVERDUE
        )
        self._looked = now()
        return answer["answer"] == "checked" and not answer["absent"] and not answer["unserved"]

    def _search(self, session: Session, searched: float) -> Json:
        """Asks the next server, and moves there if its node would serve."""
        self._servers.rotate()
        server = self._servers[0]
        with self.changed:
            tables = {lock._table for lock in session.locks.values()}
            states = [state for state in session.states if state in tables or state.startswith(("map/", "queue/"))]
        answer = server.post(0, "check-states", {"states": states}, OVERDUE + searched / 4)
        if answer["answer"] == "checked" and (answer["absent"] or answer["unserved"]) and searched < 2 * OVERDUE:
            answer = refusal("NOT_READY", f"{server.url} does not serve {answer['absent'] + answer['unserved']}")
        if answer["answer"] == "checked" and answer.get("full") and answer["node"] != self._node:
            answer = refusal("FULL", f"{server.url} has no room for another client")
        with self.moving:
            if answer["answer"] == "checked" and not self.is_closed:
                answer = self._resume(session, server, answer["node"])
            if answer["answer"] == "session-opened":
                self._settle(session, answer)
        if answer["answer"] != "session-opened":
            self._obstacles[server.url] = reason_of(answer)
            time.sleep(PAUSE)
        return answer

    def _resume(self, session: Session, server: Server, node: int) -> Json:
        wish = self._resumption(session)
        answer = server.post(node, "resume-session", wish, 2 * OVERDUE)
        # A node tells its version only when it has taken the session, and refuses the fields that it does not know.
        if answer.get("reason") == "REFUSED" and any("retryFor" in each["redelivery"] for each in wish["consumers"]):
            wish = self._resumption(session)
            wish["consumers"] = [untimed(each) for each in wish["consumers"]]
            answer = server.post(node, "resume-session", wish, 2 * OVERDUE)
        return answer

    def _resumption(self, session: Session) -> Json:
        with self.changed:
            session.epoch += 1
            return {
                "session": session.id,
                "epoch": session.epoch,
                "name": self._name,
                "states": list(session.states),
                "locks": [{**lock._request(), "held": bool(lock.token)} for lock in session.locks.values()],
                "consumers": [each.kept() for each in session.consumers.values()],
            }

    def places(self, deadline: float, session: Session | None = None) -> Iterator[Place]:
        """The place for each attempt at a call, until the deadline, or until the given session is over."""

        def is_over() -> bool:
            return self.is_closed or (session is not None and session.is_over)

        self.check_process()
        tried = None
        while True:
            with self.changed:
                self.changed.wait_for(lambda: self.place is not tried or is_over(), PAUSE)  # noqa: B023
                while self.place is None and not is_over() and now() < deadline:
                    self.changed.wait(min(deadline - now(), OVERDUE))
                if self.is_closed:
                    return
                if self.place is None or is_over() or (tried is not None and now() >= deadline):
                    return
                tried = self.place
            yield tried

    def ask(self, name: str, fields: Json, deadline: float, session: Session | None = None) -> Json:
        """Makes a call that does no harm if it is made twice. With `session`, the call names that session."""
        why = None
        for place in self.places(deadline, session):
            sent = now()
            answer = place.post(name, {**fields, "session": place.id} if session else fields)
            if "map" in fields:
                is_stuck = is_passing(answer) and now() - sent > OVERDUE
                (place.unread.add if is_stuck else place.unread.discard)("map/" + fields["map"])
            if not is_passing(answer):
                return checked(answer)
            why = reason_of(answer)
        raise self.failure(why)

    def failure(self, why: str | None) -> NotDoneError:
        if self.is_closed:
            return NotDoneError("the client is closed", "REFUSED")
        return NotDoneError(why if why and self.place else self.trouble())

    def attach(self, state: str, create: bool, deadline: float) -> tuple[Session, object]:
        """Returns the session, and what stands for its attachment to the state."""
        why = None
        for place in self.places(deadline):
            with self.changed:
                if state in place.session.states:
                    return place.session, place.session.states[state]
            answer = place.post("attach", {"session": place.id, "state": state, "create": create})
            if is_passing(answer):
                why = reason_of(answer)
                continue
            checked(answer)
            with self.changed:
                # A move that has begun meanwhile does not list the state.
                if place is self.place:
                    return place.session, place.session.states.setdefault(state, object())
        raise self.failure(why)
