# Copyright 2026 the Totemic authors.
# SPDX-License-Identifier: Apache-2.0
"""Locks, elections, maps and queues of a Totemic cluster.

    with totemic.Client("https://keeper-1:7627,https://keeper-2:7627", token_file="token", ca_file="ca.pem") as client:
        with client.lock("order 17") as lock:
            client.map("orders").put("17", {"total": Decimal("19.90")}, fence=lock)

docs/develop/python.md is the manual, and docs/reference/client-protocol.md has the rules that this file keeps. All
objects are safe from any thread. A process that forks needs a client of its own in each child.
"""

from __future__ import annotations

import base64
import contextlib
import copy
import enum
import http.client
import inspect
import ipaddress
import itertools
import json
import logging
import math
import os
import random
import re
import select
import socket
import ssl
import threading
import time
import urllib.parse
from collections import deque
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, field
from decimal import Decimal
from typing import Any, Callable, Union
from uuid import UUID, uuid4

_Json = dict[str, Any]
_Path = Union[str, "os.PathLike[str]"]

_LOG = logging.getLogger("totemic")
_VERSION = 8
_OLDEST_VERSION = 7
_RETRY_TIME_VERSION = 8
_RESERVE_VERSION = 8
# A turn delays other writers, so one lost attempt is not enough for it.
_LOSSES_UNTIL_TURN = 2
_TURN_MAX = 5.0
_SLOW_FUNCTION = 0.02
_PAUSE = 0.1
_HEARTBEAT_WAIT = 0.5
# A consumer waits so long for more jobs, before it leaves the waiting to the heartbeats.
_RESTS_AFTER_MS = 250
_CONSUMERS_MAX = 32
_BACKOFF_MAX = 6
_RETRY_PAUSE_MAX = 60
_INT_MAX = 2**31 - 1
_OVERDUE = 1.0
_CALL_MAX = 5.0
# A queue keeps less of an error. The text of an exception can be longer than a node accepts a request.
_ERROR_MAX = 1000
_FILE_BYTES_MAX = 1 << 22
_TOKEN = re.compile(r"[A-Za-z0-9._~+/=-]{16,1024}")
_IDLE_CONNECTIONS_MAX = 8
_REFUSALS_ON_A_CONNECTION = 3
_NODES_OF_A_SERVER = 3
_NO_VERSION = "0" * 32
_NOT_RUN = "a handler must do its work before it returns: for a coroutine, use lambda job: asyncio.run(handle(job))"
_PASSING = ("UNKNOWN", "NOT_READY", "NOT_QUORATE", "FORGOTTEN")


def _now() -> float:
    """A lease must also run out while the host is suspended, which the usual monotonic clock of Linux leaves out."""
    return time.clock_gettime(time.CLOCK_BOOTTIME) if hasattr(time, "CLOCK_BOOTTIME") else time.monotonic()


def _start(name: str, work: Callable[[], object]) -> threading.Thread:
    thread = threading.Thread(target=work, name="totemic-" + name, daemon=True)
    thread.start()
    return thread


# Errors


class TotemicError(Exception):
    """The base of all errors of this client."""


class NotDoneError(TotemicError):
    """The call has had no effect. The protocol's page explains `reason` and `code`."""

    def __init__(self, explanation: str, reason: str = "NOT_READY", code: str | None = None) -> None:
        super().__init__(explanation)
        self.reason = reason
        self.code = code or reason


class UnknownOutcomeError(TotemicError):
    """The write may have been made, or may still be. Read before you repeat it."""


class ConditionError(NotDoneError):
    """The entry is not as the write has demanded. `current` is the entry, or None if there is none."""

    def __init__(self, current: Entry | None) -> None:
        super().__init__("the condition of the write does not hold", "REFUSED", "UNMET")
        self.current = current


class BusyError(NotDoneError):
    """Others have held the lock, or have led, for the whole wait."""


class LockLostError(TotemicError):
    """Another client may hold the lock by now."""


class RejectJobError(Exception):
    """A handler raises this to make its job dead at once."""


# Keys and values


class Int32(int):
    """Java's Integer as a whole key or value, where an int is a Long."""


class JsonInteger(int):
    """Java's Short, Byte or BigInteger as a whole value."""


class JsonString(str):
    """An enum constant, a time or another Java value that is stored as a string but is no String."""


@dataclass(frozen=True)
class Stored:
    """Bytes that only a Java class can read, such as a record as a key, or the output of a codec."""

    data: bytes


def _to_wire(value: object) -> object:
    if value is None:
        raise ValueError("a key or value must not be None")
    if isinstance(value, (JsonInteger, JsonString, enum.Enum)):
        return {"typed": _mark(value)}
    if isinstance(value, (bool, str)):
        return value
    if isinstance(value, Int32):
        return {"int": int(value)}
    if isinstance(value, int) and -(2**63) <= value < 2**63:
        return {"long": str(int(value))}
    if isinstance(value, bytes):
        return {"bytes": base64.b64encode(value).decode()}
    if isinstance(value, UUID):
        return {"uuid": str(value)}
    if isinstance(value, Stored):
        return {"base64": base64.b64encode(value.data).decode()}
    return {"typed": _mark(value)}


def _mark(value: object) -> object:
    if value is None or (isinstance(value, (bool, str, int)) and not isinstance(value, enum.Enum)):
        return value
    if isinstance(value, float):
        return {"$double": json.dumps(value)}
    if isinstance(value, Decimal) and value.is_finite():
        return {"$decimal": str(value)}
    if isinstance(value, bytes):
        return {"$bytes": base64.b64encode(value).decode()}
    if isinstance(value, UUID):
        return {"$uuid": str(value)}
    if isinstance(value, list):
        return [_mark(item) for item in value]
    if isinstance(value, dict) and all(isinstance(name, str) for name in value):
        return {("$" + name if name.startswith("$") else name): _mark(item) for name, item in value.items()}
    raise TypeError(
        f"this {type(value).__name__} would not come back as it is: use str, int, float, bool, a finite Decimal, bytes,"
        " UUID, list, or dict with strings as keys"
    )


_MARKS: dict[str, Callable[[str], object]] = {
    "$integer": int,
    "$decimal": Decimal,
    "$double": float,
    "$bytes": base64.b64decode,
    "$uuid": UUID,
}


def _unmark(value: Any) -> Any:
    if isinstance(value, list):
        return [_unmark(item) for item in value]
    if not isinstance(value, dict):
        return value
    mark = next(iter(value), "")
    if mark in _MARKS:
        return _MARKS[mark](value[mark])
    return {name.removeprefix("$"): _unmark(item) for name, item in value.items()}


def _from_wire(wire: Any) -> Any:
    if not isinstance(wire, dict):
        return wire
    form, content = next(iter(wire.items()))
    if form == "typed":
        value = _unmark(content)
        return JsonString(value) if type(value) is str else JsonInteger(value) if type(value) is int else value
    if form == "base64":
        return Stored(base64.b64decode(content))
    readers: dict[str, Callable[[Any], object]] = {"int": Int32, "long": int, "bytes": base64.b64decode, "uuid": UUID}
    return readers[form](content)


@dataclass(frozen=True)
class Entry:
    """A value, and the version of the write that has made it."""

    value: Any
    version: str


def _entry_of(item: _Json | None) -> Entry | None:
    return None if item is None else Entry(_from_wire(item["value"]), item["version"])


# HTTP


def _refusal(reason: str, explanation: str) -> _Json:
    return {"answer": "not-done", "reason": reason, "explanation": explanation}


def _why(answer: _Json) -> str:
    return str(answer.get("explanation", "the node does not have the session"))


def _is_passing(answer: _Json) -> bool:
    """Whether the same call may succeed later, or on another node."""
    return answer["answer"] == "session-ended" or (answer["answer"] == "not-done" and answer["reason"] in _PASSING)


def _checked(answer: _Json) -> _Json:
    if answer["answer"] == "not-done":
        raise NotDoneError(_why(answer), answer["reason"], answer.get("code"))
    return answer


def _text_of(path: _Path) -> str:
    """Reads UTF-8, or UTF-16 as PowerShell writes it, without byte order marks."""
    with open(path, "rb") as file:
        content = file.read(_FILE_BYTES_MAX)
    is_little = content[:2] == b"\xff\xfe" or content[1:2] == b"\0"
    is_big = content[:2] == b"\xfe\xff" or content[:1] == b"\0"
    return content.decode("utf-16-le" if is_little else "utf-16-be" if is_big else "utf-8", "replace").replace(
        "\ufeff", ""
    )


def _lines_of(path: _Path) -> list[str]:
    """The lines that have more than a comment."""
    lines = (re.sub(r"(^|\s)#.*", "", line).strip() for line in _text_of(path).splitlines())
    return [line for line in lines if line]


class _Trust:
    """The certificates that the CA file has now. While it cannot be used, the last good ones stay."""

    def __init__(self, path: _Path | None) -> None:
        self._path = path
        self._guard = threading.Lock()
        self._content = b""
        self._context: ssl.SSLContext | None = None

    def context(self) -> ssl.SSLContext:
        with self._guard:
            if self._context is None:
                self._context = self._read()
            elif self._path and os.path.isfile(self._path):
                try:
                    self._context = self._read()
                except (OSError, ValueError) as unusable:
                    _LOG.debug("The last certificates stay, because %s", unusable)
            return self._context

    def _read(self) -> ssl.SSLContext:
        if not self._path:
            context = ssl.create_default_context()
        else:
            with open(self._path, "rb") as file:
                content = file.read(_FILE_BYTES_MAX)
            if self._context and content == self._content:
                return self._context
            if b"BEGIN TRUSTED CERTIFICATE" in content:
                # Only OpenSSL itself can apply the limits in such blocks.
                context = ssl.create_default_context(cafile=self._path)
            else:
                context = ssl.create_default_context(cadata=self._certificates_in(content))
            self._content = content
        # Since Python 3.13, the default refuses the self-signed certificates that openssl makes.
        context.verify_flags &= ~ssl.VERIFY_X509_STRICT
        return context

    def _certificates_in(self, content: bytes) -> bytes:
        """All that matters is ASCII, so this drops byte order marks and the zeros of UTF-16."""
        text = re.sub(rb"(?m)^[ \t]*#.*", b"", re.sub(rb"[\0\x80-\xff]", b"", content))
        blocks = re.findall(rb"-----BEGIN CERTIFICATE-----([A-Za-z0-9+/=\s]+)-----END CERTIFICATE-----", text)
        if not blocks or len(re.findall(rb"(?:BEGIN|END) CERTIFICATE", text)) != 2 * len(blocks):
            raise ValueError(f"{self._path} must have certificates in PEM format, and none of them damaged")
        return b"".join(base64.b64decode(block) for block in blocks)


class _Server:
    """One URL. A load balancer or a name with several addresses may hide several nodes behind it."""

    def __init__(self, url: str, tls: Callable[[], ssl.SSLContext], token: Callable[[], str]) -> None:
        parts = urllib.parse.urlsplit(url)
        if parts.scheme not in ("http", "https") or not parts.hostname:
            raise ValueError(f"{url!r} must be a URL such as https://host:7627")
        self.url = url
        self._host = parts.hostname
        self._port = parts.port or (443 if parts.scheme == "https" else 80)
        self._path = parts.path.rstrip("/") + "/client/"
        self._tls = tls if parts.scheme == "https" else None
        if self._tls:
            self._tls()
        elif not _is_loopback(self._host):
            raise ValueError(f"{url} would send the token in the clear: use https://")
        self._token = token
        self._guard = threading.Lock()
        self._addresses: list[str] = []
        self._turn = random.randrange(1 << 16)
        self._refusals = itertools.count(1)
        self._idle: dict[int, list[http.client.HTTPConnection]] = {}
        self._busy: set[socket.socket] = set()

    def post(self, node: int, name: str, fields: _Json, limit: float) -> _Json:
        """Any failure comes as an answer `not-done`. With 0 as `node`, any node may answer."""
        body = json.dumps(fields, separators=(",", ":")).encode()
        deadline = _now() + limit
        while (left := deadline - _now()) > 0:
            try:
                headers = {"Authorization": "Bearer " + self._token(), "Content-Type": "application/json"}
                connection = self._take(node, left)
            except ssl.SSLCertVerificationError as wrong:
                if "has expired" in str(wrong):
                    return _refusal("REFUSED", f"{self.url}: its certificate has expired, and must be renewed")
                return _refusal("REFUSED", f"{self.url}: its certificate must come from the CA file: {wrong}")
            except OSError as failure:
                return _refusal("NOT_READY", f"{self.url}: {failure}")
            if node:
                headers["Totemic-Node"] = str(node)
            status, answer = self._exchange(connection, self._path + name + "?forms=typed", body, headers, deadline)
            if status == http.HTTPStatus.MISDIRECTED_REQUEST:
                connection.close()
                continue
            reached = node or answer.get("node", 0)
            if reached or next(self._refusals) % _REFUSALS_ON_A_CONNECTION:
                self._keep(reached, connection)
            else:
                # Only a new connection can lead past a node that is leaving, or has no quorum.
                connection.close()
            return answer
        return _refusal("NOT_READY", f"{self.url}: its load balancer keeps choosing other nodes than node {node}")

    def _exchange(
        self, connection: http.client.HTTPConnection, path: str, body: bytes, headers: dict[str, str], deadline: float
    ) -> tuple[int, _Json]:
        line = connection.sock
        with self._guard:
            self._busy.add(line)
        try:
            line.settimeout(max(deadline - _now(), 0.001))
            connection.request("POST", path, body, headers)
            response = connection.getresponse()
            text = response.read()
        except (OSError, http.client.HTTPException) as failure:
            connection.close()
            return 0, _refusal("UNKNOWN", f"{self.url}: {failure!r}")
        finally:
            with self._guard:
                self._busy.discard(line)
        content: _Json = {}
        with contextlib.suppress(ValueError, TypeError):
            content = dict(json.loads(text))
        if "answer" in content:
            return response.status, content
        status = response.status
        reason = "NOT_READY" if status in (408, 429) else "REFUSED" if 300 <= status < 500 else "UNKNOWN"
        return status, _refusal(reason, f"{self.url}: HTTP {status}: {content.get('detail', response.reason)}")

    def _take(self, node: int, limit: float) -> http.client.HTTPConnection:
        with self._guard:
            idle = self._idle.get(node, [])
            while idle:
                connection = idle.pop()
                if not _has_ended(connection.sock):
                    return connection
                connection.close()
        connection = http.client.HTTPConnection(self._host, self._port)
        connection.sock = self._connect(limit)
        return connection

    def _connect(self, limit: float) -> socket.socket:
        try:
            found = socket.getaddrinfo(self._host, self._port, type=socket.SOCK_STREAM)
            self._addresses = sorted({str(each[4][0]) for each in found})
        except socket.gaierror:
            # The nodes are probably still where they were.
            if not self._addresses:
                raise
        addresses = self._addresses
        for untried in reversed(range(len(addresses))):
            self._turn += 1
            try:
                line = socket.create_connection((addresses[self._turn % len(addresses)], self._port), min(limit, 1))
                break
            except OSError:
                if not untried:
                    raise
        line.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        line.settimeout(limit)
        return self._tls().wrap_socket(line, server_hostname=self._host) if self._tls else line

    def _keep(self, node: int, connection: http.client.HTTPConnection) -> None:
        with self._guard:
            idle = self._idle.setdefault(node, [])
            if connection.sock is not None and len(idle) < _IDLE_CONNECTIONS_MAX:
                idle.append(connection)
            else:
                connection.close()

    def hang_up(self) -> None:
        """Closes all connections, so that no call waits any longer for a node that was left."""
        with self._guard:
            for connection in itertools.chain.from_iterable(self._idle.values()):
                connection.close()
            self._idle.clear()
            for line in self._busy:
                with contextlib.suppress(OSError):
                    # Not the method of a TLS socket, which would take the encryption from a thread that writes.
                    socket.socket.shutdown(line, socket.SHUT_RDWR)


def _is_loopback(host: str) -> bool:
    try:
        return ipaddress.ip_address(host).is_loopback
    except ValueError:
        return host == "localhost"


def _has_ended(line: socket.socket) -> bool:
    """An idle connection has something to read only if the server has closed it."""
    if not hasattr(select, "poll"):
        return bool(select.select([line], [], [], 0)[0])
    poll = select.poll()
    poll.register(line, select.POLLIN)
    return bool(poll.poll(0))


# The session


@dataclass(eq=False)
class _Session:
    """All that the cluster holds for a client. It is read and changed only under `_Attachment.changed`."""

    id: str
    contact: float
    epoch: int = 1
    is_over: bool = False
    # Each with an object that tells one attachment from a later one.
    states: dict[str, object] = field(default_factory=dict)
    locks: dict[int, Lock] = field(default_factory=dict)
    consumers: dict[int, _Enrolment] = field(default_factory=dict)

    def lose(self, states: Sequence[str]) -> None:
        for state in states:
            self.states.pop(state, None)
        for lock in self.locks.values():
            lock._is_lost |= lock._table in states
        self.locks = {number: lock for number, lock in self.locks.items() if lock._table not in states}
        self.consumers = {number: each for number, each in self.consumers.items() if each.state not in states}


@dataclass(eq=False)
class _Place:
    """A session on one node. Answers from a place that was left say nothing about leases or jobs."""

    session: _Session
    id: str
    server: _Server
    node: int
    version: int
    last_status: int = 0
    # The maps whose last read has waited in vain. Heartbeats tell only of those that are attached or watched.
    unread: set[str] = field(default_factory=set)

    def post(self, name: str, fields: _Json, wait: float = _CALL_MAX) -> _Json:
        if name == "consume" and self.version < _RETRY_TIME_VERSION:
            fields = _untimed(fields)
        return self.server.post(self.node, name, fields, wait + _OVERDUE)


def _untimed(consumer: _Json) -> _Json:
    """A running consumer that comes to an older node goes by its attempts, which fill the same time."""
    return {
        **consumer,
        "redelivery": {name: each for name, each in consumer["redelivery"].items() if name != "retryFor"},
    }


class _Attachment:
    """Keeps the client in a session, on a thread of its own.

    state      event                                            next state
    opening    a node opens a session                           placed
    placed     heartbeat late or failed, node not serving,      searching
               node leaving, a state lost or served elsewhere
    searching  a node takes the session                         placed
    any        no serving node for the timeout, session ended   opening, and all of the session is lost
    """

    def __init__(self, servers: list[_Server], name: str, timeout: float) -> None:
        self.changed = threading.Condition()
        self.place: _Place | None = None
        self.session: _Session | None = None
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
        self._looked = _now()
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
                time.sleep(random.uniform(_PAUSE, 10 * _PAUSE) * self._backoff)
                continue
            why = "the client has failed"
            try:
                why = self._attend(session)
            except Exception:
                _LOG.exception("The client gives up its session")
            with self.changed:
                session.is_over = True
                session.lose(list(session.states))
                self.session = None
                self._leave()
            if not self.is_closed:
                _LOG.warning("Losing all locks, jobs and ephemeral entries: %s", why)

    def _open(self) -> _Session | None:
        denials = 0
        for _ in range(len(self._servers)):
            self._servers.rotate()
            wish = {"version": _VERSION, "name": self._name, "timeoutMs": round(self._timeout * 1000)}
            sent = _now()
            answer = self._servers[0].post(0, "open-session", wish, 4 * _OVERDUE)
            if answer["answer"] == "session-opened" and (
                answer["version"] < _OLDEST_VERSION or "resumable" not in answer
            ):
                answer = _refusal("NOT_READY", "the Python client needs a later build of Totemic on all nodes")
            if answer["answer"] == "session-opened":
                session = _Session(answer["session"], sent)
                self._settle(session, answer)
                return session
            self._obstacles[self._servers[0].url] = _why(answer)
            denials += answer.get("reason") == "REFUSED"
            # A node that is full or slow needs its time for the clients that it has admitted.
            if answer.get("reason") == "FULL" or _now() - sent > _OVERDUE:
                self._backoff = min(_BACKOFF_MAX, self._backoff + 1)
        with self.changed:
            self.is_denied = denials == len(self._servers)
            self.changed.notify_all()
        return None

    def _settle(self, session: _Session, opened: _Json) -> None:
        cluster = opened.get("cluster", self._cluster)
        if self._cluster not in (None, cluster):
            _LOG.warning(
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
            self.place = _Place(session, session.id, self._servers[0], opened["node"], opened["version"])
            self._node = opened["node"]
            self._backoff = 1
            self._obstacles.clear()
            self.changed.notify_all()
        _LOG.info("Attached to node %d at %s", opened["node"], self._servers[0].url)

    def _leave(self) -> None:
        with self.changed:
            if self.place is not None and not self.is_closed:
                self.place.server.hang_up()
            self.place = None
            self.changed.notify_all()

    def _attend(self, session: _Session) -> str:
        """Returns why the session is over."""
        left = _now()
        while not self.is_closed:
            # Only a heartbeat counts as contact. Otherwise a slow client could keep its locks by moving for ever.
            if _now() - session.contact > self._timeout:
                return self.trouble()
            if self.place is not None:
                answer = self._beat(self.place)
                left = _now()
            else:
                answer = self._search(session, _now() - left)
            if answer["answer"] == "session-ended" and "explanation" in answer:
                return _why(answer)
        return "the client is closed"

    def _beat(self, place: _Place) -> _Json:
        wait = _HEARTBEAT_WAIT if place.last_status else 0
        with self.changed:
            # One too many is listed until the node has refused it.
            consumers = list(place.session.consumers)[:_CONSUMERS_MAX]
        sent = _now()
        fields = {"session": place.id, "waitMs": round(wait * 1000), "consumers": consumers}
        answer = place.post("heartbeat", fields, wait)
        if answer["answer"] != "status":
            self._obstacles[place.server.url] = _why(answer)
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

    def _on_status(self, place: _Place, status: _Json, sent: float) -> None:
        session = place.session
        if status["serving"] and not status["leaving"]:
            session.contact = sent
        for each in status["locks"]:
            if each["id"] in session.locks:
                session.locks[each["id"]]._on_answer(each, sent)
        unwanted = [each["id"] for each in status["locks"] if each["id"] not in session.locks]
        if unwanted and self._releasing.acquire(blocking=False):
            _start("release", lambda: self._release(place, unwanted))
        changed = {each["id"] for each in status["changes"]}
        for number, watch in self.watches.items():
            watch._is_stale |= number in changed or status["number"] != place.last_status + 1
        for number, enrolment in session.consumers.items():
            enrolment.is_due |= number in status.get("consumers", [])
        place.last_status = status["number"]
        session.lose(status.get("lost", []))
        self.changed.notify_all()

    def _release(self, place: _Place, numbers: list[int]) -> None:
        """A release may have been lost, or have been overtaken by its own request."""
        try:
            for number in numbers:
                place.post("release", {"session": place.id, "id": number})
        finally:
            self._releasing.release()

    def _is_served_elsewhere(self, states: list[str]) -> bool:
        """Asks one other server now and then, so that the leases are still renewed in time."""
        if not states or _now() - self._looked < 2 * _OVERDUE:
            return False
        answer = random.choice(list(self._servers)[1:] or self._servers).post(
            0, "check-states", {"states": states}, _OVERDUE
        )
        self._looked = _now()
        return answer["answer"] == "checked" and not answer["absent"] and not answer["unserved"]

    def _search(self, session: _Session, searched: float) -> _Json:
        """Asks the next server, and moves there if its node would serve."""
        self._servers.rotate()
        server = self._servers[0]
        with self.changed:
            tables = {lock._table for lock in session.locks.values()}
            states = [state for state in session.states if state in tables or state.startswith(("map/", "queue/"))]
        answer = server.post(0, "check-states", {"states": states}, _OVERDUE + searched / 4)
        if answer["answer"] == "checked" and (answer["absent"] or answer["unserved"]) and searched < 2 * _OVERDUE:
            answer = _refusal("NOT_READY", f"{server.url} does not serve {answer['absent'] + answer['unserved']}")
        if answer["answer"] == "checked" and answer.get("full") and answer["node"] != self._node:
            answer = _refusal("FULL", f"{server.url} has no room for another client")
        with self.moving:
            if answer["answer"] == "checked" and not self.is_closed:
                answer = self._resume(session, server, answer["node"])
            if answer["answer"] == "session-opened":
                self._settle(session, answer)
        if answer["answer"] != "session-opened":
            self._obstacles[server.url] = _why(answer)
            time.sleep(_PAUSE)
        return answer

    def _resume(self, session: _Session, server: _Server, node: int) -> _Json:
        wish = self._resumption(session)
        answer = server.post(node, "resume-session", wish, 2 * _OVERDUE)
        # A node tells its version only when it has taken the session, and refuses the fields that it does not know.
        if answer.get("reason") == "REFUSED" and any("retryFor" in each["redelivery"] for each in wish["consumers"]):
            wish = self._resumption(session)
            wish["consumers"] = [_untimed(each) for each in wish["consumers"]]
            answer = server.post(node, "resume-session", wish, 2 * _OVERDUE)
        return answer

    def _resumption(self, session: _Session) -> _Json:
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

    def places(self, deadline: float, session: _Session | None = None) -> Iterator[_Place]:
        """The place for each attempt at a call, until the deadline, or until the given session is over."""

        def is_over() -> bool:
            return self.is_closed or (session is not None and session.is_over)

        self.check_process()
        tried = None
        while True:
            with self.changed:
                self.changed.wait_for(lambda: self.place is not tried or is_over(), _PAUSE)  # noqa: B023
                while self.place is None and not is_over() and _now() < deadline:
                    self.changed.wait(min(deadline - _now(), _OVERDUE))
                if self.is_closed:
                    return
                if self.place is None or is_over() or (tried is not None and _now() >= deadline):
                    return
                tried = self.place
            yield tried

    def ask(self, name: str, fields: _Json, deadline: float, session: _Session | None = None) -> _Json:
        """Makes a call that does no harm if it is made twice. With `session`, the call names that session."""
        why = None
        for place in self.places(deadline, session):
            sent = _now()
            answer = place.post(name, {**fields, "session": place.id} if session else fields)
            if "map" in fields:
                is_stuck = _is_passing(answer) and _now() - sent > _OVERDUE
                (place.unread.add if is_stuck else place.unread.discard)("map/" + fields["map"])
            if not _is_passing(answer):
                return _checked(answer)
            why = _why(answer)
        raise self.failure(why)

    def failure(self, why: str | None) -> NotDoneError:
        if self.is_closed:
            return NotDoneError("the client is closed", "REFUSED")
        return NotDoneError(why if why and self.place else self.trouble())

    def attach(self, state: str, create: bool, deadline: float) -> tuple[_Session, object]:
        """Returns the session, and what stands for its attachment to the state."""
        why = None
        for place in self.places(deadline):
            with self.changed:
                if state in place.session.states:
                    return place.session, place.session.states[state]
            answer = place.post("attach", {"session": place.id, "state": state, "create": create})
            if _is_passing(answer):
                why = _why(answer)
                continue
            _checked(answer)
            with self.changed:
                # A move that has begun meanwhile does not list the state.
                if place is self.place:
                    return place.session, place.session.states.setdefault(state, object())
        raise self.failure(why)


# Locks and elections


class Lock:
    """A lock, or the lead of an election. `Client.lock` and `Client.election` return it once it is held."""

    def __init__(self, client: Client, session: _Session, wish: _Json, give_up: float) -> None:
        self.name: str = wish.get("key", wish.get("election"))
        self.token = ""
        """The fencing token. It sorts after those of all earlier holders."""
        self._client = client
        self._session = session
        self._wish = wish
        self._table = _table_of(wish)
        self._give_up = give_up
        self._number = next(client._attachment.numbers)
        self._thread = threading.current_thread()
        self._until = -math.inf
        self._is_lost: bool = False
        self._is_released = False
        self._refusal: _Json | None = None

    @property
    def remaining(self) -> float:
        """The seconds for which the lock is certainly held, even if no node is heard again."""
        is_over = self._is_lost or self._is_released or self._client._attachment.is_inherited()
        return 0.0 if is_over else max(0.0, self._until - _now())

    @property
    def is_held(self) -> bool:
        """False while the lease is not renewed. It becomes true again only if nobody else has held the lock."""
        return self.remaining > 0

    def check(self) -> None:
        """Raises `LockLostError` unless the lock is held. Call it before each step of a long piece of work."""
        if not self.is_held:
            raise LockLostError(f"the lease of {self.name!r} has ended, so another client may hold it")

    def release(self) -> None:
        """Lets the lock pass on, after the writes that any thread has called while it was held. Stop using it first."""
        attachment, writes = self._client._attachment, self._client._writes
        if attachment.is_inherited():
            return
        with attachment.changed:
            self._is_released = True
            self._client._held.discard(self)
            would_deadlock = writes.bind_to(self) and writes.is_interrupted()
        if would_deadlock:
            _start("release", self._pass_on)
            return
        try:
            self._pass_on()
        except BaseException:
            # After a KeyboardInterrupt, the lock must neither stay for good nor overtake the writes.
            _start("release", self._pass_on)
            raise

    def _pass_on(self) -> None:
        """The lease is renewed during the wait, because the lock is still in its session."""
        attachment = self._client._attachment
        if not self._client._writes.await_term(self):
            _LOG.warning("Releasing %r, although a write with an unknown outcome may still be made", self.name)
        with attachment.changed:
            self._is_lost = True
            self._client._writes.forget_settled()
            place = attachment.place if self._session.locks.pop(self._number, None) else None
        if place is not None:
            # If this fails, the next heartbeat lists the lock, and the release is repeated.
            place.post("release", {"session": place.id, "id": self._number}, _OVERDUE)

    def __enter__(self) -> Lock:
        return self

    def __exit__(self, kind: object, error: object, trace: object) -> None:
        if self._client._attachment.is_inherited():
            return
        try:
            if error is None and "key" in self._wish and self in self._client._held:
                self.check()
        finally:
            self.release()

    def _request(self) -> _Json:
        request = {**self._wish, "id": self._number}
        if math.isfinite(self._give_up) and not self.token:
            request["timeoutMs"] = max(0, round((self._give_up - _now()) * 1000))
        return request

    def _on_answer(self, answer: _Json, sent: float) -> None:
        if answer["state"] == "GRANTED" and self.token in ("", answer["token"]):
            self.token = answer["token"]
            if answer["leaseMs"] > 0:
                self._until = max(self._until, sent + answer["leaseMs"] / 1000)
        elif answer["state"] != "WAITING":
            self._is_lost = True
            self._refusal = answer

    def _await_grant(self) -> bool:
        """False if the request was lost, or could not be served, and may be made anew."""
        attachment = self._client._attachment
        for place in attachment.places(self._give_up + self._client._timeout, self._session):
            sent = _now()
            answer = place.post("acquire", {**self._request(), "session": place.id, "waitMs": 1000}, 1)
            with attachment.changed:
                if answer["answer"] == "lock" and place is attachment.place:
                    self._on_answer(answer, sent)
                if self._is_lost or self.is_held:
                    break
            if not _is_passing(answer):
                _checked(answer)
        state = self._refusal and self._refusal["state"]
        if state == "BUSY":
            raise BusyError(f"others have held {self.name!r} for the whole wait", code="BUSY")
        if self._refusal and state == "FULL":
            raise NotDoneError(_why(self._refusal), "FULL")
        return self.is_held


def _table_of(wish: _Json) -> str:
    return "locks" if "key" in wish else "election/" + str(wish["election"])


@dataclass(frozen=True)
class Leader:
    """The name of the client that leads, its fencing token, and the value that it has published."""

    name: str
    token: str
    value: str | None


# Maps and queues


class _Turn:
    """The right to write to one state. A thread can ask for it twice only from a signal handler."""

    def __init__(self) -> None:
        self.guard = threading.RLock()
        self.is_taken = False


@dataclass(eq=False)
class _Write:
    """One call that changes a state."""

    state: _State
    deadline: float
    # The locks that the client held at the call. Their releases wait for this write.
    terms: list[Lock] = field(default_factory=list)
    # The write is not sent once one of these is lost.
    locks: list[Lock] = field(default_factory=list)
    # None once the call has ended.
    thread: threading.Thread | None = field(default_factory=threading.current_thread)
    # Whether a request may still reach the state.
    is_astray: bool = False

    def check_locks(self) -> None:
        for lock in self.locks:
            if lock._is_lost and lock._is_released:
                raise LockLostError(f"{lock.name!r} has passed on since the call, so nothing was written: begin anew")
            if lock._is_lost:
                raise LockLostError(
                    f"the lock {lock.name!r} is lost, so nothing was written: release it, and begin the work anew"
                )


class _Writes:
    """The writes that may still be made. The orderly end of a term must not overtake those that were called in it."""

    def __init__(self, attachment: _Attachment) -> None:
        self.is_closed = False
        self._changed = attachment.changed
        self._open: set[_Write] = set()

    def begin(self, write: _Write) -> None:
        with self._changed:
            if self.is_closed:
                raise NotDoneError("the client is closed", "REFUSED")
            self._open.add(write)

    def end(self, write: _Write) -> None:
        with self._changed:
            write.thread = None
            self.forget_settled()
            self._changed.notify_all()

    def on_answered(self, write: _Write) -> None:
        """A state that has answered a write refuses all with smaller numbers."""
        with self._changed:
            for each in self._open:
                each.is_astray &= each.state._path != write.state._path
            self.forget_settled()

    def forget_settled(self) -> None:
        with self._changed:
            self._open -= {
                each
                for each in self._open
                if each.thread is None and (not each.is_astray or all(lock._is_lost for lock in each.terms))
            }

    def is_interrupted(self) -> bool:
        """Whether this is a signal handler within a write, which cannot go on before the handler returns."""
        with self._changed:
            return any(each.thread is threading.current_thread() for each in self._open)

    def _of_term(self, lock: Lock) -> list[_Write]:
        with self._changed:
            return [] if lock._is_lost else [each for each in self._open if lock in each.terms]

    def bind_to(self, lock: Lock) -> bool:
        """The writes of this term are given up if the lock passes on before them. Returns whether there are any."""
        writes = self._of_term(lock)
        for each in writes:
            each.locks = [*each.locks, lock]
        return bool(writes)

    def await_term(self, lock: Lock) -> bool:
        """Waits until each write of the term is made, or never will be. False if that is unknown after the timeout."""
        with self._changed:
            # The last attempt of a write may begin just before its deadline.
            deadline = max((each.deadline for each in self._of_term(lock)), default=0) + _CALL_MAX + 2 * _OVERDUE
            while any(each.thread for each in self._of_term(lock)):
                if _now() >= deadline:
                    return False
                self._changed.wait(min(deadline - _now(), _OVERDUE))
        deadline = _now() + lock._client._timeout
        for state in {each.state._path: each.state for each in self._of_term(lock)}.values():
            with contextlib.suppress(TotemicError):
                state._make(_Write(state, deadline, locks=[lock]), *state._idle_write())
        return not self._of_term(lock)


@dataclass(eq=False)
class _Line:
    threads: deque[int] = field(default_factory=deque)
    # How long the last function has taken that needed a turn at the key.
    function_time: float = 0.0


class _Lines:
    """Lets threads do a thing one at a time, in the order in which they have come. Python's locks keep no order."""

    def __init__(self) -> None:
        self._changed = threading.Condition()
        self._lines: dict[object, _Line] = {}

    @contextlib.contextmanager
    def wait_in(self, name: object, deadline: float) -> Iterator[_Line | None]:
        """Yields the line when the thread is its first, which it may be already, or None at the deadline."""
        thread = threading.get_ident()
        with self._changed:
            line = self._lines.setdefault(name, _Line())
            line.threads.append(thread)
        try:
            with self._changed:
                is_first = self._changed.wait_for(lambda: line.threads[0] == thread, deadline - _now())
            yield line if is_first else None
        finally:
            with self._changed:
                # A nested call gives up its own place, which is the later one.
                line.threads.reverse()
                line.threads.remove(thread)
                line.threads.reverse()
                if not line.threads:
                    del self._lines[name]
                self._changed.notify_all()


class _State:
    def __init__(self, client: Client, kind: str, name: str) -> None:
        self.name = name
        self._client = client
        self._attachment = client._attachment
        self._kind = kind
        self._path: str = f"{kind}/{name}"
        self._existed_in: int | None = None

    def _may_create(self) -> bool:
        """A state that was destroyed in this cluster must not come back by the next call of each client."""
        return self._existed_in != self._attachment.cluster_changes

    def _on_exists(self) -> None:
        self._existed_in = self._attachment.cluster_changes

    def set_limit(self, size: int) -> None:
        """Sets how many bytes this may hold, for all its users. 0 brings the default back."""
        fields = {"state": self._path, "create": self._may_create(), "bytes": size}
        self._attachment.ask("set-limits", fields, self._deadline())
        self._on_exists()

    def _deadline(self) -> float:
        return _now() + self._client._timeout

    def _read(self, name: str, fields: _Json) -> _Json:
        answer = self._attachment.ask(
            name, {self._kind: self.name, "create": self._may_create(), **fields}, self._deadline()
        )
        self._on_exists()
        return answer

    def _idle_write(self) -> tuple[str, _Json]:
        """A call that changes nothing, but has a number, and so shuts out the earlier requests that are astray."""
        raise NotImplementedError

    def _write(self, name: str, fields: _Json) -> _Json:
        client = self._client
        self._attachment.check_process()
        write = _Write(self, self._deadline())
        try:
            # No release may come between the look at the locks and the note of the write.
            with self._attachment.changed:
                write.terms, write.locks = list(client._held), client._locks_of_thread()
                client._writes.begin(write)
            return self._make(write, name, fields)
        finally:
            client._writes.end(write)

    def _make(self, write: _Write, name: str, fields: _Json) -> _Json:
        """Makes a write once. A request lets the state forget all earlier answers, so only one may be under way."""
        write.check_locks()
        turn = self._client._turn_of(self._path)
        if not turn.guard.acquire(timeout=max(0, write.deadline - _now())):
            raise NotDoneError(f"an earlier write to {self._path} has not ended")
        is_nested = turn.is_taken
        try:
            if is_nested:
                raise NotDoneError(f"a signal handler must not write to {self._path} within another write", "REFUSED")
            turn.is_taken = True
            while (answer := self._try_to_write(write, name, {self._kind: self.name, **fields})) is None:
                pass
            self._client._writes.on_answered(write)
            return answer
        finally:
            turn.is_taken = is_nested
            turn.guard.release()

    def _try_to_write(self, write: _Write, name: str, fields: _Json) -> _Json | None:
        """None if the state has lost the session, and the write was certainly not made."""
        session, attached = self._attachment.attach(self._path, self._may_create(), write.deadline)
        self._on_exists()
        number = next(self._attachment.numbers)
        answer = _refusal("NOT_READY", "")
        may_be_made = False
        for place in self._attachment.places(write.deadline, session):
            if session.states.get(self._path) is not attached or any(lock._is_lost for lock in write.locks):
                break
            once = {"number": number, "underLock": bool(write.locks)}
            # This is set first, because a signal may end the call while it waits for the answer.
            write.is_astray = True
            answer = place.post(name, {**fields, "session": place.id, "once": once})
            if answer["answer"] not in ("not-done", "session-ended"):
                return answer
            write.is_astray = may_be_made = may_be_made or answer.get("reason") == "UNKNOWN"
            if not _is_passing(answer):
                break
        if may_be_made:
            raise UnknownOutcomeError(f"the write to {self._path} may or may not have been made: {_why(answer)}")
        if not _is_passing(answer):
            _checked(answer)
        write.check_locks()
        if session.states.get(self._path) is attached or _now() >= write.deadline:
            raise self._attachment.failure(_why(answer))
        return None


class Map(_State):
    """A map of the cluster. Keys are str, int, bool, bytes or UUID."""

    def get(self, key: object) -> Any:
        """The value, or None if there is no entry."""
        entry = self.entry(key)
        return None if entry is None else entry.value

    def entry(self, key: object) -> Entry | None:
        """The value with its version, as the latest write has left them."""
        return _entry_of(next(iter(self._read("get", {"key": _to_wire(key)})["entries"]), None))

    def items(self, prefix: str | None = None) -> list[tuple[Any, Entry]]:
        """All entries at one moment, or those whose keys are strings with this prefix."""
        entries = self._scan(prefix, _NO_VERSION)["entries"]
        return [(_from_wire(each["key"]), Entry(_from_wire(each["value"]), each["version"])) for each in entries]

    def put(
        self,
        key: object,
        value: object,
        *,
        ttl: float | None = None,
        ephemeral: bool = False,
        fence: Lock | None = None,
    ) -> str:
        """Returns the version of the entry. It ends after `ttl` seconds, or with the session if it is ephemeral."""
        return str(self._change(_put(key, value, ttl, ephemeral), fence)["version"])

    def replace(
        self,
        key: object,
        expected: Entry | None,
        value: object,
        *,
        ttl: float | None = None,
        ephemeral: bool = False,
        fence: Lock | None = None,
    ) -> str:
        """Like `put`, but raises `ConditionError` unless the entry is still `expected`. None expects no entry."""
        condition: _Json = {"ifExists": False} if expected is None else {"ifVersion": expected.version}
        return str(self._change({**_put(key, value, ttl, ephemeral), **condition}, fence)["version"])

    def update(self, key: object, function: Callable[[Any], object], *, default: object = None) -> Entry:
        """Replaces the value by a function of it, or of `default` if there is no entry. Returns the new entry.

        If others write the entry meanwhile, the function is called again, so it should have no side effects.
        """
        self._attachment.check_process()
        deadline = self._deadline()
        name = (self._path, json.dumps(_to_wire(key)))
        with self._client._lines.wait_in(name, deadline) as line, contextlib.ExitStack() as turn:
            if line is None:
                raise NotDoneError("the earlier functions on this key have not ended within the timeout")
            current = self.entry(key)
            losses, turn_end = 0, -math.inf
            while _now() < deadline:
                # Each of many slow functions would waste two attempts before it asks for a turn.
                needs_turn = losses >= _LOSSES_UNTIL_TURN or line.function_time > _SLOW_FUNCTION
                if needs_turn and _now() >= turn_end:
                    turn.close()
                    length = min(1 + 3 * line.function_time, _TURN_MAX)
                    current = turn.enter_context(self._reserved(key, length, deadline))
                    turn_end = _now() + length
                began = _now()
                value = function(copy.deepcopy(default) if current is None else current.value)
                if needs_turn or losses + 1 == _LOSSES_UNTIL_TURN:
                    line.function_time = _now() - began
                if _now() >= deadline:
                    break
                try:
                    return Entry(value, self.replace(key, current, value))
                except ConditionError as unmet:
                    current, losses = unmet.current, losses + 1
        raise NotDoneError(f"the timeout is over, after {losses} attempts that others have overtaken")

    @contextlib.contextmanager
    def _reserved(self, key: object, turn: float, deadline: float) -> Iterator[Entry | None]:
        """Yields the entry when its other writers give way, or without that after half of the time that is left."""
        halfway = (_now() + deadline) / 2
        # A session has one reservation in a map.
        with self._client._lines.wait_in(self._path, halfway) as line:
            place, found = self._attachment.place, None
            if line and place and place.version >= _RESERVE_VERSION:
                fields = {"map": self.name, "key": _to_wire(key), "turnMs": round(turn * 1000)}
                with contextlib.suppress(NotDoneError):
                    found = self._attachment.ask("reserve", fields, halfway, place.session)
            try:
                yield self.entry(key) if found is None else _entry_of(next(iter(found["entries"]), None))
            except Exception:
                # Any write to the key ends the turn.
                with contextlib.suppress(TotemicError):
                    self._change({"key": _to_wire(key), "action": "CHECK"}, None)
                raise

    def remove(self, key: object, *, fence: Lock | None = None) -> bool:
        """Returns whether there was an entry."""
        try:
            self._change({"key": _to_wire(key), "action": "REMOVE", "ifExists": True}, fence)
        except ConditionError:
            return False
        return True

    def guard(self, lock: Lock) -> None:
        """From now on, the map refuses the fenced writes of earlier holders. Call it before you read under a lock."""
        self._change(None, lock)

    def watch(self, prefix: str | None = None) -> Watch:
        """Follows all entries, or those whose keys are strings with this prefix."""
        return Watch(self, prefix)

    def _idle_write(self) -> tuple[str, _Json]:
        return "write", {"changes": []}

    def _change(self, change: _Json | None, fence: Lock | None) -> _Json:
        fields: _Json = {"changes": [change] if change else []}
        if fence is not None:
            fields["fence"] = {"name": fence.name, "token": fence.token}
        answer = self._write("write", fields)
        if answer["answer"] == "unmet":
            raise ConditionError(_entry_of(answer.get("current")))
        if answer["answer"] == "stale-token":
            raise LockLostError(f"map {self.name} has seen a later holder of the lock, so nothing was written")
        return answer

    def _scan(self, prefix: str | None, since: str) -> _Json:
        """Joins the pages of one moment."""
        first = {"since": since} if prefix is None else {"since": since, "prefix": prefix}
        deadline = self._deadline()
        while _now() < deadline:
            page = whole = self._read("scan", first)
            while "cursor" in page:
                page = self._read("scan", {**first, "cursor": page["cursor"], "after": page["last"]})
                if (page["version"], page["whole"]) != (whole["version"], whole["whole"]):
                    break
                whole["entries"] += page["entries"]
                whole["removed"] = whole.get("removed", []) + page.get("removed", [])
            else:
                return whole
        raise NotDoneError(f"map {self.name} could not be read within the timeout")


def _put(key: object, value: object, ttl: float | None, ephemeral: bool) -> _Json:
    change = {"key": _to_wire(key), "value": _to_wire(value), "ephemeral": ephemeral}
    return change if ttl is None else {**change, "ttlSeconds": math.ceil(ttl)}


class Watch:
    """Yields (key, entry) for each present entry, and then for each change. The entry of a removal is None.

    Of several quick changes to one key, it may show only the last. It outlasts moves and outages. Only one thread may
    read it, but any may close it.
    """

    def __init__(self, watched: Map, prefix: str | None) -> None:
        self._map = watched
        self._prefix = prefix
        self._attachment = watched._attachment
        self._number = next(self._attachment.numbers)
        self._place: _Place | None = None
        self._is_stale: bool = True
        self._version = _NO_VERSION
        # By the JSON of each key, because Python takes 1 and True for the same.
        self._versions: dict[str, str] = {}
        self._news: deque[tuple[Any, Entry | None]] = deque()
        with self._attachment.changed:
            self._attachment.watches[self._number] = self

    def poll(self, timeout: float) -> tuple[Any, Entry | None] | None:
        """The next change, or None if none comes within so many seconds, or the watch is closed."""
        self._attachment.check_process()
        deadline = _now() + timeout
        while not self._news and self._await_news(deadline):
            try:
                self._refresh()
            except NotDoneError as failure:
                self._is_stale = True
                if failure.reason not in _PASSING and not self._is_closed():
                    raise
                time.sleep(_PAUSE)
            if _now() >= deadline:
                break
        return self._news.popleft() if self._news else None

    def close(self) -> None:
        if self._attachment.is_inherited():
            return
        with self._attachment.changed:
            self._attachment.watches.pop(self._number, None)
            self._attachment.changed.notify_all()
            place = self._attachment.place
        if place is not None and place is self._place:
            place.post("unwatch", {"session": place.id, "id": self._number}, _OVERDUE)

    def __iter__(self) -> Iterator[tuple[Any, Entry | None]]:
        return iter(lambda: self.poll(math.inf), None)

    def __enter__(self) -> Watch:
        return self

    def __exit__(self, *error: object) -> None:
        self.close()

    def _is_closed(self) -> bool:
        return self._attachment.is_closed or self._number not in self._attachment.watches

    def _await_news(self, deadline: float) -> bool:
        with self._attachment.changed:
            while not self._is_closed():
                place = self._attachment.place
                if place is not None and (self._is_stale or place is not self._place):
                    self._is_stale = False
                    return True
                if _now() >= deadline:
                    break
                self._attachment.changed.wait(min(deadline - _now(), _OVERDUE))
        return False

    def _refresh(self) -> None:
        place = self._attachment.place
        if place is not None and place is not self._place:
            key = {"base64": ""} if self._prefix is None else self._prefix
            wish = {"session": place.id, "id": self._number, "map": self._map.name, "key": key, "prefix": True}
            if _checked(place.post("watch", wish))["answer"] != "done":
                raise self._attachment.failure(None)
            self._place = place
        found = self._map._scan(self._prefix, self._version)
        written = {json.dumps(each["key"]): each for each in found["entries"]}
        removed = self._versions.keys() - written if found["whole"] else map(json.dumps, found.get("removed", []))
        for text in sorted(removed):
            if self._versions.pop(text, None):
                self._news.append((_from_wire(json.loads(text)), None))
        for text, each in written.items():
            if self._versions.get(text) != each["version"]:
                self._versions[text] = each["version"]
                self._news.append((_from_wire(each["key"]), _entry_of(each)))
        self._version = found["version"]


class Queue(_State):
    """A queue of jobs. Each job is run at least once, and again only if an attempt fails or is lost."""

    def put(self, value: object, *, id: str | None = None, delay: float = 0) -> bool:
        """Adds a job, which is due after `delay` seconds. Returns False if a job with this id exists."""
        fields = {"value": _to_wire(value), "delaySeconds": math.ceil(delay)}
        return bool(self._write("put-job", fields if id is None else {**fields, "id": id})["accepted"])

    def consume(
        self,
        handler: Callable[[Job], object],
        *,
        slots: int = 1,
        max_attempts: int | None = None,
        retry_for: float | None = None,
    ) -> Consumer:
        """Runs up to `slots` jobs at once, each on a thread. A job is done when `handler` returns without an error.

        A job is dead after `max_attempts`, or if it fails `retry_for` seconds after its first attempt has begun.
        Give at most one of the two. With neither, a job has five attempts.
        """
        if slots < 1:
            raise ValueError(f"slots is {slots}, must be at least 1")
        if inspect.iscoroutinefunction(handler):
            raise TypeError(_NOT_RUN)
        policy = _redelivery(max_attempts, retry_for)
        if retry_for is not None:
            self._check_retry_time()
        return Consumer(self, handler, slots, policy)

    def _check_retry_time(self) -> None:
        place = next(self._attachment.places(self._deadline()), None)
        if place is None:
            raise self._attachment.failure(None)
        if place.version < _RETRY_TIME_VERSION:
            raise NotDoneError(
                f"retry_for needs version {_RETRY_TIME_VERSION} of the client protocol, but node {place.node} has"
                f" version {place.version}: upgrade the nodes, or use max_attempts",
                "REFUSED",
            )

    def _idle_write(self) -> tuple[str, _Json]:
        return "cancel-job", {"id": str(uuid4())}


def _redelivery(max_attempts: int | None, retry_for: float | None) -> _Json:
    policy = {"ackWait": _INT_MAX, "maxAttempts": 5, "firstBackoff": 1, "maxBackoff": _RETRY_PAUSE_MAX}
    if retry_for is not None:
        if max_attempts is not None:
            raise ValueError("retry_for takes the place of max_attempts: give only one of the two")
        if not 0 < retry_for <= _INT_MAX:
            raise ValueError(f"retry_for is {retry_for}, must be more than 0 and at most {_INT_MAX} seconds")
        policy["retryFor"] = left = math.ceil(retry_for)
        # While the cluster has an older node, only the attempts count. So their pauses must fill the same time.
        attempts = pause = 1
        while left > 0 and pause < _RETRY_PAUSE_MAX:
            attempts, left, pause = attempts + 1, left - pause, 2 * pause
        policy["maxAttempts"] = attempts + math.ceil(max(0, left) / _RETRY_PAUSE_MAX)
    return policy if max_attempts is None else {**policy, "maxAttempts": max_attempts}


@dataclass(eq=False)
class Job:
    """One attempt at a job. Its `token` sorts after those of all earlier attempts."""

    id: str
    value: Any
    attempt: int
    token: str
    _enrolment: _Enrolment = field(repr=False)
    _is_taken: bool = field(default=False, repr=False)

    @property
    def is_lost(self) -> bool:
        """Whether another consumer may get the job, so that the handler should stop."""
        return self._is_taken or self._enrolment.is_over()


@dataclass(eq=False)
class _Enrolment:
    """A consumer in one session."""

    session: _Session
    state: str
    fields: _Json
    after: int = 0
    is_due: bool = False
    jobs: dict[int, Job] = field(default_factory=dict)

    def is_over(self) -> bool:
        return self.session.consumers.get(self.fields["consumer"]) is not self

    def kept(self) -> _Json:
        jobs = [{"number": number, "id": job.id, "token": job.token} for number, job in self.jobs.items()]
        return {**self.fields, "after": self.after, "jobs": jobs}


class Consumer:
    """Takes jobs until it is closed. A claim lasts for as long as the session does."""

    def __init__(self, queue: Queue, handler: Callable[[Job], object], slots: int, policy: _Json) -> None:
        self._queue = queue
        self._attachment = queue._attachment
        self._handler = handler
        self._fields: _Json = {"queue": queue.name, "slots": slots, "redelivery": policy}
        # The handlers of lost jobs keep their slots here, although the cluster has freed them.
        self._slots = threading.Semaphore(slots)
        self._handlers: set[threading.Thread] = set()
        self._is_closed = False
        self._enrolment = self._enrol()
        _start("consumer", self._run)

    def close(self, timeout: float = 30) -> None:
        """Takes no more jobs, and waits up to `timeout` seconds for the running ones. The rest are lost."""
        if self._attachment.is_inherited():
            return
        deadline = _now() + timeout
        with self._attachment.changed:
            self._is_closed = True
            enrolment = self._enrolment
            enrolment.fields["slots"] = 0
        if threading.current_thread() in self._handlers:
            # The job of this handler must end first.
            _start("close", lambda: self.close(timeout))
            return
        if not enrolment.is_over():
            with contextlib.suppress(NotDoneError):
                self._attachment.ask("consume", enrolment.fields, min(deadline, _now() + _CALL_MAX), enrolment.session)
        with self._attachment.changed:
            self._attachment.changed.wait_for(lambda: not self._handlers, max(0, deadline - _now()))
        self._drop(enrolment)

    def __enter__(self) -> Consumer:
        return self

    def __exit__(self, *error: object) -> None:
        self.close()

    def _enrol(self) -> _Enrolment:
        deadline = self._queue._deadline()
        session, attached = self._attachment.attach(self._queue._path, self._queue._may_create(), deadline)
        self._queue._on_exists()
        number = next(self._attachment.numbers)
        enrolment = _Enrolment(session, self._queue._path, {**self._fields, "consumer": number})
        with self._attachment.changed:
            if session.states.get(enrolment.state) is attached:
                session.consumers[number] = enrolment
        try:
            self._attachment.ask("consume", enrolment.fields, deadline, session)
        except NotDoneError:
            self._drop(enrolment)
            raise
        return enrolment

    def _drop(self, enrolment: _Enrolment) -> None:
        with self._attachment.changed:
            enrolment.session.consumers.pop(enrolment.fields["consumer"], None)
        # If this fails, the node removes the consumer because it no longer asks for jobs.
        with contextlib.suppress(NotDoneError):
            fields = {"consumer": enrolment.fields["consumer"]}
            self._attachment.ask("stop-consumer", fields, _now() + _CALL_MAX, enrolment.session)

    def _run(self) -> None:
        while True:
            self._take(self._enrolment)
            self._drop(self._enrolment)
            time.sleep(_OVERDUE)
            if self._is_closed or self._attachment.is_closed:
                return
            try:
                self._enrolment = self._enrol()
            except NotDoneError as failure:
                _LOG.warning("A consumer of queue %s is waiting: %s", self._queue.name, failure)
            if self._is_closed:
                self._drop(self._enrolment)

    def _take(self, enrolment: _Enrolment) -> None:
        for place in self._attachment.places(math.inf, enrolment.session):
            while not enrolment.is_over():
                with self._attachment.changed:
                    enrolment.is_due = False
                fields = {"session": place.id, "consumer": enrolment.fields["consumer"], "after": enrolment.after}
                answer = place.post("take-jobs", {**fields, "waitMs": _RESTS_AFTER_MS})
                with self._attachment.changed:
                    if place is not self._attachment.place or _is_passing(answer):
                        break
                    if answer["answer"] != "jobs":
                        return
                    enrolment.is_due |= answer["last"] != enrolment.after
                    self._on_news(enrolment, answer)
                    while not enrolment.is_due and not enrolment.is_over() and place is self._attachment.place:
                        self._attachment.changed.wait(_OVERDUE)
                    if place is not self._attachment.place:
                        break
            else:
                return

    def _on_news(self, enrolment: _Enrolment, news: _Json) -> None:
        enrolment.after = news["last"]
        for each in news["jobs"]:
            job = Job(each["id"], each["value"], each["attempt"], each["token"], enrolment)
            enrolment.jobs[each["number"]] = job
            self._begin(job, each["number"])
        for number in news["lost"]:
            if number in enrolment.jobs:
                enrolment.jobs[number]._is_taken = True

    def _begin(self, job: Job, number: int) -> None:
        self._handlers.add(_start("job", lambda: self._work(job, number)))

    def _work(self, job: Job, number: int) -> None:
        enrolment = job._enrolment
        # The thread that has begun this one may still be noting that the job is lost.
        with self._attachment.changed:
            ending: _Json = {"ending": "FAILED", "error": "the handler has ended its thread"}
        try:
            with self._slots:
                ending = {"ending": "RETURNED"} if job.is_lost or self._is_closed else self._handle(job)
        finally:
            self._end(enrolment, number, ending)

    def _end(self, enrolment: _Enrolment, number: int, ending: _Json) -> None:
        """A move may list the job while its end is confirmed. The next node must then hear of the end too."""
        fields = {**ending, "consumer": enrolment.fields["consumer"], "number": number}
        while True:
            epoch = enrolment.session.epoch
            try:
                if not enrolment.is_over():
                    self._attachment.ask("end-job", fields, self._queue._deadline(), enrolment.session)
            except NotDoneError as failure:
                _LOG.warning(
                    "Job %s of queue %s may run again: %s", enrolment.jobs[number].id, self._queue.name, failure
                )
                self._drop(enrolment)
            with self._attachment.changed:
                if enrolment.is_over() or enrolment.session.epoch == epoch:
                    del enrolment.jobs[number]
                    self._handlers.discard(threading.current_thread())
                    self._attachment.changed.notify_all()
                    return

    def _handle(self, job: Job) -> _Json:
        try:
            # Here, so that a value that Python cannot read fails only its own job.
            job.value = _from_wire(job.value)
            result = self._handler(job)
            if inspect.iscoroutine(result) or inspect.isgenerator(result) or inspect.isasyncgen(result):
                raise TypeError(_NOT_RUN)
        except BaseException as failure:
            _LOG.exception("Job %s of queue %s has failed", job.id, self._queue.name)
            error = type(failure).__name__
            with contextlib.suppress(Exception):
                error = repr(failure)[:_ERROR_MAX].encode(errors="replace").decode()
            return {"ending": "REJECTED" if isinstance(failure, RejectJobError) else "FAILED", "error": error}
        return {"ending": "DONE"}


# The client


class Client:
    """A session with the cluster, which moves from node to node without losing anything.

    `servers` are URLs, as a list or with commas. They, `token_file` and `ca_file` default to the variables
    TOTEMIC_SERVERS, TOTEMIC_TOKEN_FILE and TOTEMIC_CA_FILE, and then to the files in TOTEMIC_CLIENT_FOLDER. With
    `folder`, which `totemic setup` writes, no variable counts. A call is tried for `timeout` seconds. If this process
    dies, others wait for `session_timeout` seconds.
    """

    def __init__(
        self,
        servers: str | Sequence[str] | None = None,
        *,
        folder: _Path | None = None,
        token: str | None = None,
        token_file: _Path | None = None,
        ca_file: _Path | None = None,
        name: str | None = None,
        timeout: float = 30,
        session_timeout: float = 10,
    ) -> None:
        variables = {} if folder else dict(os.environ)
        folder = folder or variables.get("TOTEMIC_CLIENT_FOLDER")
        servers = servers or variables.get("TOTEMIC_SERVERS")
        token_file = token_file or variables.get("TOTEMIC_TOKEN_FILE")
        ca_file = ca_file or variables.get("TOTEMIC_CA_FILE")
        if folder:
            servers = servers or ",".join(_lines_of(os.path.join(folder, "servers")))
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
        self._timeout = timeout
        self._held: set[Lock] = set()
        self._turns: dict[str, _Turn] = {}
        self._lines = _Lines()
        tls = _Trust(ca_file).context
        self._servers = [_Server(url if "://" in url else "http://" + url, tls, self._read_token) for url in urls]
        attachment = self._attachment = _Attachment(self._servers, self.name, session_timeout)
        self._writes = _Writes(attachment)
        _start("heartbeats", attachment.run)
        with attachment.changed:
            attachment.changed.wait_for(lambda: attachment.session or attachment.is_denied, timeout)
            if attachment.session is None:
                attachment.is_closed = True
                raise NotDoneError(attachment.trouble(), "REFUSED" if attachment.is_denied else "NOT_READY")

    def lock(self, key: str, *, timeout: float | None = None, shared: bool = False) -> Lock:
        """Waits for the lock, and raises `BusyError` after `timeout` seconds. It is not reentrant.

        At the end of a `with` block, the lock raises `LockLostError` if it is no longer held.
        """
        if any(lock._table == "locks" and lock.name == key for lock in self._locks_of_thread()):
            raise RuntimeError(
                f"this thread holds {key!r} already, and would wait for itself. With a pool of threads or asyncio,"
                " take and release a lock within one function"
            )
        return self._acquire({"key": key, "shared": shared}, timeout)

    def election(self, name: str, *, value: str | None = None, timeout: float | None = None) -> Lock:
        """Waits until this client leads, and shows `value` to those who ask. It leads while `is_held` is true."""
        lead = self._acquire({"election": name}, timeout)
        try:
            if value is not None:
                deadline = _now() + self._timeout
                self._attachment.ask("publish-value", {"id": lead._number, "value": value}, deadline, lead._session)
                # The node answers before the cluster has the value.
                while lead.is_held and _now() < deadline and getattr(self.leader_of(name), "value", None) != value:
                    time.sleep(_PAUSE / 5)
        except BaseException:
            lead.release()
            raise
        return lead

    def leader_of(self, election: str) -> Leader | None:
        """None if nobody leads. The answer may be out of date when it arrives."""
        answer = self._attachment.ask("get-leader", {"election": election}, _now() + self._timeout)
        return Leader(answer["name"], answer["token"], answer.get("value")) if "name" in answer else None

    def map(self, name: str) -> Map:
        """Keepers create the map at its first use."""
        return Map(self, "map", name)

    def queue(self, name: str) -> Queue:
        """Keepers create the queue at its first use."""
        return Queue(self, "queue", name)

    def close(self) -> None:
        """Ends the session, and with it all ephemeral entries. Close consumers and release locks first."""
        attachment = self._attachment
        if attachment.is_inherited():
            return
        is_settled = False
        try:
            is_settled = self._end_writes()
        finally:
            self._end_session(is_settled)

    def _end_writes(self) -> bool:
        """Refuses further writes, and waits for those under locks. Returns whether none of these can still be made."""
        with self._attachment.changed:
            self._writes.is_closed = True
            session = self._attachment.session
            locks = [lock for lock in session.locks.values() if self._writes.bind_to(lock)] if session else []
        return not locks or (not self._writes.is_interrupted() and all(map(self._writes.await_term, locks)))

    def _end_session(self, is_settled: bool) -> None:
        attachment = self._attachment
        with attachment.changed:
            session, place = attachment.session, attachment.place
            states = list(session.states) if session else []
            is_in_use = any(lock.is_held and lock._thread is not threading.current_thread() for lock in self._held)
            if session is not None:
                session.lose(states)
            is_closed, attachment.is_closed = attachment.is_closed, True
            attachment.changed.notify_all()
        # Closing passes the locks on at once. If a thread or a write may still use one, the session runs out instead.
        if session is not None and not is_closed and not is_in_use and is_settled:
            self._close_on_any_node(session, states, place)
        for server in self._servers:
            server.hang_up()

    def _close_on_any_node(self, session: _Session, states: list[str], place: _Place | None) -> None:
        """Just after a node has failed, the others refuse for a moment. So each is asked several times."""
        deadline = _now() + _CALL_MAX
        if self._attachment.moving.acquire(timeout=2 * _OVERDUE):
            self._attachment.moving.release()
        servers = sorted(self._servers, key=lambda each: place is None or each is not place.server)
        unreached = 0
        while True:
            for server in servers:
                answer = server.post(0, "close-session", {"session": session.id, "states": states}, 2 * _OVERDUE)
                if answer["answer"] == "done":
                    return
                # Only the refusals of a node have a code.
                unreached = 0 if "code" in answer or answer.get("reason") == "UNKNOWN" else unreached + 1
            if not states or unreached >= _NODES_OF_A_SERVER * len(servers) or _now() >= deadline:
                return
            time.sleep(_PAUSE)

    def __enter__(self) -> Client:
        return self

    def __exit__(self, *error: object) -> None:
        self.close()

    def _acquire(self, wish: _Json, timeout: float | None) -> Lock:
        give_up = math.inf if timeout is None else _now() + timeout
        while True:
            session, attached = self._attachment.attach(_table_of(wish), True, give_up + self._timeout)
            lock = Lock(self, session, wish, give_up)
            with self._attachment.changed:
                if session.states.get(lock._table) is not attached:
                    continue
                session.locks[lock._number] = lock
            try:
                if lock._await_grant():
                    with self._attachment.changed:
                        self._held.add(lock)
                    return lock
            except BaseException:
                lock.release()
                raise
            lock.release()
            if _now() >= give_up + self._timeout:
                raise self._attachment.failure(_why(lock._refusal) if lock._refusal else None)
            time.sleep(_PAUSE)

    def _locks_of_thread(self) -> list[Lock]:
        self._attachment.check_process()
        with self._attachment.changed:
            return [lock for lock in self._held if lock._thread is threading.current_thread()]

    def _turn_of(self, state: str) -> _Turn:
        self._attachment.check_process()
        with self._attachment.changed:
            return self._turns.setdefault(state, _Turn())

    def _read_token(self) -> str:
        """The file is read again each second, so that a token can be replaced while the client runs."""
        if self._token_file and _now() - self._token_read > 1:
            self._token_read = _now()
            try:
                first = " ".join(_lines_of(self._token_file)).split()[:1]
                self._token = next(filter(_TOKEN.fullmatch, first), self._token)
            except OSError:
                if not self._token:
                    raise
        return self._token or ""
