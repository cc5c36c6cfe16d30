# Copyright 2026 the Totemic authors.
# SPDX-License-Identifier: Apache-2.0
"""The client itself."""

from __future__ import annotations

import atexit
import contextlib
import math
import os
import re
import socket
import threading
import time
from collections.abc import Sequence

from ._attachment import Attachment
from ._base import CALL_MAX, OVERDUE, PAUSE, Json, NoThreadError, now, start_thread
from ._claims import LockClaim, table_of
from ._context import Context
from ._errors import NotDoneError, reason_of
from ._files import FilePath, Trust, lines_of
from ._http import Server
from ._locks import Leader, Lock
from ._maps import Map
from ._queues import Queue
from ._search import NODES_OF_A_SERVER
from ._session import Place, Session
from ._stores import Store
from ._topics import Topic

_TOKEN = re.compile(r"[A-Za-z0-9._~+/=-]{16,1024}")
_OPEN: set[Client] = set()


# Python runs the latest of these functions first, so those of the application can still use their clients.
@atexit.register
def _close_at_exit() -> None:
    """Spares others the wait for the session, unless a daemon thread may still work under a lock or on a job."""
    others = [each.name for each in threading.enumerate() if each is not threading.current_thread()]
    has_workers = not all(name.startswith("totemic-") for name in others)
    for client in list(_OPEN):
        if "totemic-job" not in others and not (client._context.held and has_workers):
            # Some releases of Python 3.12 start no thread any more, which a new connection needs.
            with contextlib.suppress(RuntimeError):
                client.close()


class Client:
    """A session with the cluster, which moves from node to node without losing anything.

    `servers` are URLs, as a list or with commas. They, `token_file` and `ca_file` default to the variables
    TOTEMIC_SERVERS, TOTEMIC_TOKEN_FILE and TOTEMIC_CA_FILE, and then to the files in TOTEMIC_CLIENT_FOLDER. With
    `folder`, which `totemic setup` writes, no variable counts. A call is tried for `timeout` seconds. If this process
    dies, others wait for `session_timeout` seconds. With the `prefix` billing/, the map orders is billing/orders in the
    cluster, and so it is with all other names and the keys of locks.
    """

    def __init__(
        self,
        servers: str | Sequence[str] | None = None,
        *,
        folder: FilePath | None = None,
        token: str | None = None,
        token_file: FilePath | None = None,
        ca_file: FilePath | None = None,
        name: str | None = None,
        timeout: float = 30,
        session_timeout: float = 10,
        prefix: str = "",
    ) -> None:
        if re.search(r"""[\s,"'*]""", prefix):
            raise ValueError(f"the prefix is {prefix!r}, must have no blank, comma, quote or asterisk")
        variables = {} if folder else dict(os.environ)
        folder = folder or variables.get("TOTEMIC_CLIENT_FOLDER")
        servers = servers or variables.get("TOTEMIC_SERVERS")
        token_file = token_file or variables.get("TOTEMIC_TOKEN_FILE")
        ca_file = ca_file or variables.get("TOTEMIC_CA_FILE")
        if folder:
            servers = servers or ",".join(lines_of(os.path.join(folder, "servers")))
            token_file = token_file or os.path.join(folder, "token")
            ca_file = ca_file or os.path.join(folder, "ca.crt")
        else:
            servers = servers or "127.0.0.1:7626"
        urls = [url.strip() for url in (servers.split(",") if isinstance(servers, str) else servers)]
        self.name = name or f"{socket.gethostname()[:64]}/{os.getpid()}"
        self._token = token
        self._token_file = None if token else token_file
        self._token_read = -math.inf
        if not _TOKEN.fullmatch(self._read_token()):
            raise ValueError("give token or token_file, with a token from the nodes' --client-token-file")
        tls = Trust(ca_file).context
        self._servers = [
            Server(url if "://" in url else "http://" + url, tls, self._read_token, len(urls) == 1) for url in urls
        ]
        attachment = self._attachment = Attachment(self._servers, self.name, session_timeout)
        self._context = Context(attachment, timeout, prefix + "/" if prefix[-1:].isalnum() else prefix)
        try:
            start_thread("session", attachment.run)
        except NoThreadError as refused:
            raise NotDoneError(str(refused)) from None
        with attachment.changed:
            attachment.changed.wait_for(lambda: attachment.session or attachment.is_denied, timeout)
            if attachment.session is None:
                attachment.is_closed = True
                for server in self._servers:
                    server.connections.close()
                raise NotDoneError(attachment.trouble(), "REFUSED" if attachment.is_denied else "NOT_READY")
        _OPEN.add(self)

    def lock(self, key: str, *, timeout: float | None = None, shared: bool = False) -> Lock:
        """Waits for the lock, and raises `BusyError` after `timeout` seconds. It is not reentrant.

        If no node serves this client by then, the call raises `NotDoneError` about a second later.
        At its release, or the end of a `with` block, the lock raises `LockLostError` if it is no longer held.
        """
        key = self._context.resolve(key)
        if any(lock.table == "locks" and lock.name == key for lock in self._context.locks_of_thread()):
            raise RuntimeError(
                f"this thread holds {key!r} already, and would wait for itself. With a pool of threads or asyncio,"
                " take and release a lock within one function"
            )
        return self._acquire({"key": key, "shared": shared}, timeout)

    def election(self, name: str, *, value: str | None = None, timeout: float | None = None) -> Lock:
        """Waits until this client leads, and shows `value` to those who ask. It leads while `is_held` is true."""
        lead = self._acquire({"election": self._context.resolve(name)}, timeout)
        try:
            if value is not None:
                deadline = now() + self._context.timeout
                self._attachment.ask(
                    "publish-value", {"id": lead._claim.number, "value": value}, deadline, lead._session
                )
                # The node answers before the cluster has the value.
                while lead.is_held and now() < deadline and getattr(self.leader_of(name), "value", None) != value:
                    time.sleep(PAUSE / 5)
        except BaseException:
            lead._release()
            raise
        return lead

    def leader_of(self, election: str) -> Leader | None:
        """None if nobody leads. The answer may be out of date when it arrives."""
        answer = self._attachment.ask(
            "get-leader", {"election": self._context.resolve(election)}, now() + self._context.timeout
        )
        return Leader(answer["name"], answer["token"], answer.get("value")) if "name" in answer else None

    def map(self, name: str) -> Map:
        """Keepers create the map at its first use."""
        return Map(self._context, "map", name)

    def store(self, name: str) -> Store:
        """Holds maps that one transaction can span. Keepers create it at its first use."""
        return Store(self._context, name)

    def queue(self, name: str) -> Queue:
        """Keepers create the queue at its first use."""
        return Queue(self._context, "queue", name)

    def topic(self, name: str) -> Topic:
        """Keepers create the topic at its first use."""
        return Topic(self._context, "topic", name)

    def close(self) -> None:
        """Ends the session, and with it all ephemeral entries. Close consumers and release locks first."""
        _OPEN.discard(self)
        if self._attachment.is_inherited():
            return
        is_settled = False
        try:
            is_settled = self._end_writes()
        finally:
            self._end_session(is_settled)

    def _end_writes(self) -> bool:
        """Refuses further writes, and waits for those under locks. Returns whether none of these can still be made."""
        with self._attachment.changed:
            self._context.writes.is_closed = True
            session = self._attachment.session
            locks = [lock for lock in session.locks.values() if self._context.writes.bind_to(lock)] if session else []
        return not locks or (not self._context.writes.is_interrupted() and all(map(self._context.await_term, locks)))

    def _end_session(self, is_settled: bool) -> None:
        attachment = self._attachment
        with attachment.changed:
            session, place = attachment.session, attachment.place
            states = list(session.states) if session else []
            is_in_use = any(
                lock.remaining() > 0 and lock.thread is not threading.current_thread() for lock in self._context.held
            )
            if session is not None:
                session.lose(states)
            is_closed, attachment.is_closed = attachment.is_closed, True
            attachment.changed.notify_all()
            attachment.troubled.notify()
        # Closing passes the locks on at once. If a thread or a write may still use one, the session runs out instead.
        if session is not None and not is_closed and not is_in_use and is_settled:
            self._close_on_any_node(session, states, place)
        for server in self._servers:
            server.connections.close()

    def _close_on_any_node(self, session: Session, states: list[str], place: Place | None) -> None:
        """Just after a node has failed, the others refuse for a moment. So each is asked several times."""
        deadline = now() + CALL_MAX
        if self._attachment.moving.acquire(timeout=2 * OVERDUE):
            self._attachment.moving.release()
        servers = sorted(self._servers, key=lambda each: place is None or each is not place.server)
        unreached = 0
        while True:
            for server in servers:
                answer = server.post(0, "close-session", {"session": session.id, "states": states}, 2 * OVERDUE)
                if answer["answer"] == "done":
                    return
                # Only the refusals of a node have a code.
                unreached = 0 if "code" in answer or answer.get("reason") == "UNKNOWN" else unreached + 1
            if not states or unreached >= NODES_OF_A_SERVER * len(servers) or now() >= deadline:
                return
            time.sleep(PAUSE)

    def __enter__(self) -> Client:
        return self

    def __exit__(self, *error: object) -> None:
        self.close()

    def _acquire(self, wish: Json, timeout: float | None) -> Lock:
        give_up = math.inf if timeout is None else now() + timeout
        while True:
            session, attached = self._attachment.attach(
                table_of(wish), True, give_up + self._context.timeout, give_up + OVERDUE
            )
            claim = LockClaim(next(self._attachment.numbers), wish, give_up)
            lock = Lock(self._context, session, claim)
            with self._attachment.changed:
                if session.states.get(claim.table) is not attached:
                    continue
                session.locks[claim.number] = claim
            try:
                if lock._await_grant():
                    with self._attachment.changed:
                        self._context.held.add(claim)
                    return lock
            except BaseException:
                lock._release()
                raise
            lock._release()
            if now() >= give_up + (self._context.timeout if self._attachment.serving_place() else OVERDUE):
                raise self._attachment.failure(reason_of(claim.refusal) if claim.refusal else None)
            time.sleep(PAUSE)

    def _read_token(self) -> str:
        """The file is read again each second, so that a token can be replaced while the client runs."""
        if self._token_file and now() - self._token_read > 1:
            self._token_read = now()
            try:
                first = " ".join(lines_of(self._token_file)).split()[:1]
                self._token = next(filter(_TOKEN.fullmatch, first), self._token)
            except OSError:
                if not self._token:
                    raise
        return self._token or ""
