# Copyright 2026 the Totemic authors.
# SPDX-License-Identifier: Apache-2.0
"""The connections to one server.

A handshake costs a node far more than a call. So a connection is opened on a thread of its own, and serves a later call
if the first one has given up. Otherwise a busy node would spend its time on handshakes that are broken off.
"""

from __future__ import annotations

import contextlib
import http.client
import select
import socket
import ssl
import threading
from dataclasses import dataclass, field
from typing import Any, Callable

from ._addresses import Addresses, is_strict
from ._base import now, start_thread

_IDLE_MAX = 8
_OPENINGS_MAX = 8
_INTERIM_RESPONSES_MAX = 16
_CONNECTED_WITHIN = 2.0
_HANDSHAKE_MAX = 10.0
# Another address, or another connection through a balancer, may lead past a host that has failed.
_SILENT_AFTER = 0.5
_SLOW_AFTER = 1.5
_KEPT_OPEN_EVERY = 20.0

# Gives a context that checks the name of the server, or only the issuer of its certificate.
Tls = Callable[[bool], ssl.SSLContext]


class _Response(http.client.HTTPResponse):
    def begin(self) -> None:
        """Skips interim responses such as 103 Early Hints, of which Python knows only 100."""
        for _ in range(_INTERIM_RESPONSES_MAX):
            super().begin()
            if self.status >= http.HTTPStatus.OK:
                return
            self.headers = None  # type: ignore[assignment]  # this makes begin read another head
        raise http.client.HTTPException("too many interim responses")


class Connection(http.client.HTTPConnection):
    response_class = _Response
    auto_open = False

    def __init__(self, host: str, port: int, address: str, line: socket.socket) -> None:
        super().__init__(host, port)
        self.sock = self.line = line
        self.address = address
        # The node that has answered on it; 0 if that is not known.
        self.node = 0
        self.refusals = 0
        self.is_new = True
        self.used = now()
        self._unsent: list[bytes] = []

    def send(self, data: Any) -> None:
        """Head and body go out together, so that the node wakes once for them."""
        self._unsent.append(data)

    def getresponse(self) -> http.client.HTTPResponse:
        request, self._unsent = b"".join(self._unsent), []
        super().send(request)
        return super().getresponse()

    def has_ended(self) -> bool:
        """An idle connection has something to read if the server has closed it, or has sent a ticket of TLS."""
        if hasattr(select, "poll"):
            poll = select.poll()
            poll.register(self.line, select.POLLIN)
            if not poll.poll(0):
                return False
        self.line.settimeout(0)
        try:
            self.line.recv(1)
        except OSError as failure:
            return not isinstance(failure, (BlockingIOError, ssl.SSLWantReadError))
        return True


@dataclass(eq=False)
class _Opening:
    began: float = field(default_factory=now)
    is_connected: bool = False
    is_awaited: bool = True
    failure: Exception | None = None


def _check_exact_name(line: ssl.SSLSocket, name: str) -> None:
    names: Any = (line.getpeercert() or {}).get("subjectAltName", ())
    if not any(kind == "DNS" and each.lower() == name for kind, each in names):
        raise ssl.SSLCertVerificationError(
            ssl.SSL_ERROR_SSL, f"it lacks DNS:{name}, and no wildcard counts for a name that is no strict host name"
        )


class Connections:
    def __init__(self, host: str, port: int, tls: Tls | None, is_only_server: bool) -> None:
        self._host = host
        self._port = port
        self._tls = tls
        self._addresses = Addresses(host)
        self._hides_nodes = is_only_server
        self._changed = threading.Condition()
        self._idle: list[Connection] = []
        # No other call may take this one from the next heartbeat.
        self._reserved: Connection | None = None
        self._busy: set[Connection] = set()
        self._openings: list[_Opening] = []
        self._address_of_node: dict[int, str] = {}
        self._tickets: dict[str, tuple[ssl.SSLContext, ssl.SSLSession | None]] = {}
        self._is_closed = False
        self.hang_ups = 0

    def may_be_balanced(self) -> bool:
        """Whether two connections may reach different nodes."""
        return self._hides_nodes or len(self._addresses.known) > 1

    def has_idle(self, node: int) -> bool:
        with self._changed:
            return any(each.node == node for each in self._idle)

    def take(self, node: int, is_urgent: bool, deadline: float, is_hasty: bool) -> Connection:
        """A connection that may lead to this node, or to any if that is 0. Raises OSError if there is none in time.

        A hasty caller has other servers to ask, and so does not wait for one that is silent or slow.
        """
        opening = None
        with self._changed:
            began, hang_ups = now(), self.hang_ups
            try:
                while (connection := self._take_idle(node, is_urgent)) is None:
                    if opening and opening.failure:
                        raise opening.failure
                    if self._is_closed or self.hang_ups != hang_ups:
                        raise OSError("the client has left this node")
                    patience = _SLOW_AFTER if opening and opening.is_connected else _SILENT_AFTER
                    if now() >= deadline or (is_hasty and now() - began >= patience):
                        raise OSError(self._delay_of(opening))
                    if opening is None or not self._is_promising(opening):
                        opening = self._await_opening(node, instead=opening)
                    self._changed.wait(min(deadline - now(), _SILENT_AFTER / 2))
            finally:
                if opening:
                    opening.is_awaited = False
            self._busy.add(connection)
            return connection

    def _take_idle(self, node: int, is_urgent: bool) -> Connection | None:
        if is_urgent and self._reserved:
            self._idle.append(self._reserved)
            self._reserved = None
        is_any_right = not self.may_be_balanced()
        # The one that was used last comes first, and one that is known to reach the node comes before a new one.
        for each in sorted(self._idle, key=lambda each: (each.node != node, -each.used)):
            if is_any_right or each.node in (node, 0):
                self._idle.remove(each)
                if not each.has_ended():
                    return each
                each.close()
        return None

    def _delay_of(self, opening: _Opening | None) -> str:
        if not self._addresses.known:
            return self._addresses.problem()
        return "its handshake takes long" if opening and opening.is_connected else "it has not accepted a connection"

    def _is_promising(self, opening: _Opening) -> bool:
        if opening not in self._openings:
            return False
        patience = _SLOW_AFTER if opening.is_connected else _CONNECTED_WITHIN / 2
        return not (self._addresses.known and self.may_be_balanced()) or now() - opening.began < patience

    def _await_opening(self, node: int, instead: _Opening | None) -> _Opening | None:
        """Takes over an opening that another call has left, or begins one. None if too many are under way."""
        if instead:
            instead.is_awaited = False
        opening = next((each for each in self._openings if not each.is_awaited and self._is_promising(each)), None)
        if opening:
            opening.is_awaited = True
        elif len(self._openings) < _OPENINGS_MAX:
            fresh = opening = _Opening()
            start_thread("connect", lambda: self._open(fresh, node))
            self._openings.append(opening)
        return opening

    def _open(self, opening: _Opening, node: int) -> None:
        connection, failure = None, None
        try:
            address, line = self._connect(node)
            opening.is_connected = True
            connection = Connection(self._host, self._port, address, self._shake_hands(address, line))
        except Exception as unopened:
            failure = unopened
        with self._changed:
            self._openings.remove(opening)
            opening.failure = failure
            if connection:
                self._keep_idle(connection)
            self._changed.notify_all()

    def _connect(self, node: int) -> tuple[str, socket.socket]:
        *others, last = sorted(self._addresses.in_turn(), key=lambda each: each != self._address_of_node.get(node))
        for address in others:
            with contextlib.suppress(OSError):
                return address, socket.create_connection((address, self._port), _CONNECTED_WITHIN / 2)
        return last, socket.create_connection((last, self._port), _CONNECTED_WITHIN)

    def _shake_hands(self, address: str, line: socket.socket) -> socket.socket:
        try:
            line.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
            line.settimeout(_HANDSHAKE_MAX)
            if not self._tls:
                return line
            name = self._host.removesuffix(".")
            context = self._tls(is_strict(name))
            # A session from before a change of the CA file would skip the check of the certificate.
            of_ticket, ticket = self._tickets.get(address, (None, None))
            line = secure = context.wrap_socket(
                line,
                server_hostname=name if context.check_hostname else None,
                session=ticket if of_ticket is context else None,
            )
            if not context.check_hostname:
                _check_exact_name(secure, name)
            return line
        except Exception:
            line.close()
            raise

    def keep(self, connection: Connection, is_urgent: bool) -> None:
        """Takes back a connection on which a whole answer was read."""
        line = connection.sock
        with self._changed:
            if line is None or connection not in self._busy:
                self.drop(connection)
                return
            self._busy.remove(connection)
            if connection.is_new and isinstance(line, ssl.SSLSocket):
                self._tickets[connection.address] = line.context, line.session
            connection.is_new, connection.used = False, now()
            if connection.node:
                self._address_of_node[connection.node] = connection.address
            if is_urgent and not self._reserved and not self._is_closed:
                self._reserved = self._in_turn_with_idle(connection)
            else:
                self._keep_idle(connection)
            self._changed.notify_all()

    def _in_turn_with_idle(self, used: Connection) -> Connection:
        """Heartbeats take turns on two connections, so that the one for other calls is not closed as idle."""
        other = next((each for each in reversed(self._idle) if each.node == used.node), None)
        if other is None or now() - other.used < _KEPT_OPEN_EVERY:
            return used
        self._idle.remove(other)
        self._idle.append(used)
        return other

    def _keep_idle(self, connection: Connection) -> None:
        self._idle.append(connection)
        if self._is_closed or len(self._idle) > _IDLE_MAX:
            self._idle.pop(0).close()

    def drop(self, connection: Connection) -> None:
        with self._changed:
            self._busy.discard(connection)
        connection.close()

    def on_misdirected(self, connection: Connection, node: int) -> None:
        with self._changed:
            self._hides_nodes = True
            self._address_of_node.pop(node, None)
        self.drop(connection)

    def hang_up(self, keeps: Callable[[Connection], bool]) -> None:
        """Ends all calls, so that none waits for a node that was left, and closes the idle connections but these."""
        with self._changed:
            self.hang_ups += 1
            idle = [*filter(None, [self._reserved]), *self._idle]
            self._reserved, self._idle = None, [each for each in idle if keeps(each)]
            for connection in idle:
                if connection not in self._idle:
                    connection.close()
            for connection in self._busy:
                with contextlib.suppress(OSError):
                    # Not the method of a TLS socket, which would take the encryption from a thread that writes.
                    socket.socket.shutdown(connection.line, socket.SHUT_RDWR)
            self._busy.clear()
            self._changed.notify_all()

    def close(self) -> None:
        with self._changed:
            self._is_closed = True
            self.hang_up(keeps=lambda each: False)
