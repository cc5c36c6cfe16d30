# Copyright 2026 the Totemic authors.
# SPDX-License-Identifier: Apache-2.0
"""Keeps a client in a session, and finds the node for each call."""

from __future__ import annotations

import itertools
import math
import os
import random
import threading
import time
from collections.abc import Iterator

from ._base import CALL_MAX, LOG, OVERDUE, PAUSE, Json, NoThreadError, now
from ._errors import NotDoneError, checked, is_passing, reason_of
from ._heartbeats import Heartbeats
from ._http import Server
from ._known import KnownStates
from ._search import Found, Scout, Search
from ._session import Place, Session
from ._standing import Standing
from ._versions import VERSION, OutdatedNodes, knows_bare_names, knows_ranges

_BACKOFF_MAX = 6
_ADMITTED_WITHIN = 4.0
# TCP sends a lost packet again after 0.2 s and after 0.6 s.
_REPEATED_FOR = 0.75


class Attachment(Standing):
    """Keeps the client in a session, on a thread of its own. `Heartbeats` say when its node is in trouble.

    state      event                                            next state
    opening    a node opens a session                           placed
    placed     the node is in trouble                           searching
    placed     the scout finds a better node                    moving
    searching  the node recovers                                placed
    searching  a node would take the session                    moving
    moving     it takes the session                             placed
    moving     it does not                                      searching
    any        no serving node for the timeout, session ended   opening, and all of the session is lost
    """

    def __init__(self, servers: list[Server], name: str, timeout: float) -> None:
        super().__init__(timeout)
        self.is_denied = False
        self.known = KnownStates()
        # Held during a move, which gives the session another id.
        self.moving = threading.Lock()
        self.numbers = itertools.count(1)
        self._outdated = OutdatedNodes()
        self._servers = random.sample(servers, len(servers))
        self._last = Found(self._servers[0], 0)
        self._name = name
        self._backoff = 1
        self._process = os.getpid()

    def is_inherited(self) -> bool:
        """The child of a fork has copies of all objects, but the locks and the connections belong to its parent."""
        return os.getpid() != self._process

    def check_process(self) -> None:
        if self.is_inherited():
            raise RuntimeError("this client belongs to the parent process: make a new one after a fork")

    def trouble(self) -> str:
        return "; ".join(["no server serves this client", *list(self.obstacles.values())])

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
                self._leave(None)
            if not self.is_closed:
                LOG.warning("Losing all locks, jobs and ephemeral entries: %s", why)

    def _open(self) -> Session | None:
        denials = 0
        first = self._servers.index(self._last.server) + 1
        for server in self._servers[first:] + self._servers[:first]:
            wish = {"version": VERSION, "name": self._name, "timeoutMs": round(self.timeout * 1000)}
            sent = now()
            # A session on an outdated node holds nothing, and runs out by itself.
            answer = self._outdated.refuse(server.url, 0, server.post(0, "open-session", wish, _ADMITTED_WITHIN))
            if answer["answer"] == "session-opened":
                session = Session(answer["session"], sent)
                self._settle(session, server, answer)
                return session
            self.obstacles[server.url] = reason_of(answer)
            denials += answer.get("reason") == "REFUSED"
            # A node that is full or slow needs its time for the clients that it has admitted.
            if answer.get("reason") == "FULL" or now() - sent > OVERDUE:
                self._backoff = min(_BACKOFF_MAX, self._backoff + 1)
        with self.changed:
            self.is_denied = denials == len(self._servers)
            self.changed.notify_all()
        return None

    def _settle(self, session: Session, server: Server, opened: Json) -> None:
        self.known.on_cluster(opened.get("cluster"))
        with self.changed:
            session.id = opened["session"]
            self.session = session
            self.place = Place(session, session.id, server, opened["node"], opened["version"])
            self._last = Found(server, opened["node"])
            self._backoff = 1
            self.obstacles.clear()
            self.changed.notify_all()
        LOG.info("Attached to node %d at %s", opened["node"], server.url)

    def _leave(self, to: Found | None) -> None:
        """A node that still answers heartbeats also answers the calls that it has, so only others are cut off."""
        with self.changed:
            left = self.place
            if left is not None and not self.is_closed and (left.has_failed or now() >= left.answer_due):
                left.server.connections.hang_up(keeps=lambda each: each.node in (0, to and to.node))
            self.place = None
            self.changed.notify_all()

    def _attend(self, session: Session) -> str:
        """Returns why the session is over."""
        scout, search = Scout(self._servers, self._last, self._outdated), None
        while not self.is_closed:
            with self.changed:
                place, states = self.place, session.needed_states()
                # Only a heartbeat counts as contact. Otherwise a slow client could keep its locks by moving for ever.
                deadline = session.contact + self.timeout
                if now() >= deadline:
                    return self.trouble()
                if place and place.ended_because:
                    return place.ended_because
                if place and place.must_leave:
                    self._leave(None)
                    # A node that takes the session and fails its first heartbeat must not be asked without a pause.
                    self.troubled.wait(0 if place.last_status else PAUSE)
                    continue
                if place and place.sender is None:
                    if self._start_heartbeats(place):
                        place.answer_due = now() + OVERDUE
                    else:
                        self.troubled.wait(PAUSE)
                    continue
                if place and now() < (due := self._search_due(place)):
                    search = None
                    if not (place.is_well() and scout.is_due(place)):
                        self.troubled.wait(min(due, deadline) - now())
                        continue
                elif search is None:
                    search = Search(self._servers, self._last, self.obstacles, self._outdated)
                    scout.on_trouble()
                elif now() < search.next_due:
                    self.troubled.wait(min(search.next_due, deadline) - now())
                    continue
            found = self._ask(search, session, states) if search else place and scout.look(place, states)
            if found and (ended_because := self._move(session, found)):
                return ended_because
        return "the client is closed"

    def _start_heartbeats(self, place: Place) -> bool:
        try:
            Heartbeats(self, place)
        except NoThreadError as refused:
            self.obstacles[place.server.url] = str(refused)
            return False
        return True

    def _search_due(self, place: Place) -> float:
        """When to look again. A late heartbeat is first repeated, which costs a node far less than a move does."""
        if now() < place.answer_due:
            return min(place.answer_due, place.search_due)
        if place.repeated < place.answer_due:
            place.repeated = now()
            self.patience.on_silence()
            self.obstacles[place.server.url] = f"{place.server.url}: it does not answer"
            if place.server.connections.has_idle(place.node) and self._start_heartbeats(place):
                place.search_due = min(place.search_due, now() + _REPEATED_FOR)
            else:
                place.search_due = now()
        return place.search_due

    def _ask(self, search: Search, session: Session, states: list[str]) -> Found | None:
        """None also if the present node has recovered meanwhile, or if its heartbeats are about to find that."""
        began = now()
        found = search.ask_next(states, session.contact + self.timeout)
        with self.changed:
            place = self.place
            if not found or not place:
                return found
            # If the other node was slow too, all are probably overloaded, and the present one gets as long again.
            patience = min(now() - began, session.contact + self.timeout / 2 - now())
            self.changed.wait_for(lambda: place is not None and now() < place.answer_due, patience)
            if now() < place.answer_due and not place.must_leave:
                # Another server may be a way to the same node that still works.
                return None if found == self._last or now() < place.search_due else found
            return found

    def _move(self, session: Session, to: Found) -> str | None:
        """Returns why the session is over, if the node says that it is."""
        with self.moving:
            if self.is_closed:
                return None
            self._leave(to)
            answer = self._resume(session, to)
            if answer["answer"] == "session-opened":
                self._settle(session, to.server, answer)
                return None
        self.obstacles[to.server.url] = reason_of(answer)
        time.sleep(PAUSE)
        return answer.get("explanation") if answer["answer"] == "session-ended" else None

    def _resume(self, session: Session, to: Found) -> Json:
        answer = to.server.post(to.node, "resume-session", self._resumption(session), _ADMITTED_WITHIN)
        return self._outdated.refuse(to.server.url, to.node, answer)

    def _resumption(self, session: Session) -> Json:
        with self.changed:
            session.epoch += 1
            return {
                "session": session.id,
                "epoch": session.epoch,
                "name": self._name,
                "states": list(session.states),
                "locks": [{**lock.request(), "held": bool(lock.token)} for lock in session.locks.values()],
                "consumers": [each.kept() for each in session.consumers.values()],
            }

    def serving_place(self) -> Place | None:
        place = self.place
        return place if place and place.is_well() else None

    def places(self, deadline: float, session: Session | None = None, in_outage: float = math.inf) -> Iterator[Place]:
        """The place for each attempt at a call, until the deadline, or until the given session is over.

        `in_outage` is an earlier deadline, which counts only while no node serves the client.
        """

        def is_over() -> bool:
            return self.is_closed or (session is not None and session.is_over)

        self.check_process()
        tried = None
        while True:
            with self.changed:
                self.changed.wait_for(lambda: self.place is not tried or is_over(), PAUSE)  # noqa: B023
                while not (place := self.serving_place()) and not is_over() and now() < min(deadline, in_outage):
                    self.changed.wait(min(deadline - now(), in_outage - now(), OVERDUE))
                if place is None or is_over() or (tried is not None and now() >= deadline):
                    return
                tried = place
            yield tried

    def ask(self, name: str, fields: Json, deadline: float, session: Session | None = None, state: str = "") -> Json:
        """Makes a call that does no harm if it is made twice. With `session`, the call names that session.

        A call that has the field `create` needs the path of its `state`.
        """
        why = None
        for place in self.places(deadline, session):
            sent = now()
            answer = self.post(place, state, name, {**fields, "session": place.id} if session else fields)
            if "map" in fields:
                is_stuck = is_passing(answer) and now() - sent > OVERDUE
                (place.unread.add if is_stuck else place.unread.discard)("map/" + fields["map"])
            if not is_passing(answer):
                return checked(answer)
            why = reason_of(answer)
        raise self.failure(why)

    def post(self, place: Place, state: str, name: str, fields: Json, wait: float = CALL_MAX) -> Json:
        """Decides for each attempt whether it may create the state, since the cluster may change while a call waits."""
        if fields.get("create") and self.known.is_of_former_cluster(state):
            fields = {**fields, "create": False}
        if name == "scan" and not knows_ranges(place.version):
            fields = {field: value for field, value in fields.items() if field != "limit"}
        bare_name = fields.get("create") and self.known.name_to_check(state)
        if bare_name and knows_bare_names(place.version):
            answer = place.post("check-name", {"state": state, "bareName": bare_name}, wait)
            if answer["answer"] != "done":
                return answer
            self.known.on_name_right(state)
        return self.known.explain(state, place.post(name, fields, wait))

    def failure(self, why: str | None) -> NotDoneError:
        if self.is_closed:
            return NotDoneError("the client is closed", "REFUSED")
        return NotDoneError(why if why and self.serving_place() else self.trouble())

    def attach(self, state: str, create: bool, deadline: float, in_outage: float = math.inf) -> tuple[Session, object]:
        """Returns the session, and what stands for its attachment to the state."""
        why = None
        for place in self.places(deadline, in_outage=in_outage):
            with self.changed:
                if state in place.session.states:
                    return place.session, place.session.states[state]
            wait = min(CALL_MAX, max(OVERDUE, in_outage - now()))
            fields = {"session": place.id, "state": state, "create": create, "timeoutMs": round(wait * 1000)}
            answer = self.post(place, state, "attach", fields, wait)
            if is_passing(answer):
                why = reason_of(answer)
                continue
            checked(answer)
            with self.changed:
                # A move that has begun meanwhile does not list the state.
                if place is self.place:
                    return place.session, place.session.states.setdefault(state, object())
        raise self.failure(why)
