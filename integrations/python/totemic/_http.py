# Copyright 2026 the Totemic authors.
# SPDX-License-Identifier: Apache-2.0
"""Calls to one server over HTTP."""

from __future__ import annotations

import contextlib
import http.client
import ipaddress
import itertools
import json
import random
import select
import socket
import ssl
import threading
import urllib.parse
from typing import Callable

from ._base import Json, now
from ._errors import refusal

_IDLE_CONNECTIONS_MAX = 8
_REFUSALS_ON_A_CONNECTION = 3


class Server:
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

    def post(self, node: int, name: str, fields: Json, limit: float) -> Json:
        """Any failure comes as an answer `not-done`. With 0 as `node`, any node may answer."""
        body = json.dumps(fields, separators=(",", ":")).encode()
        deadline = now() + limit
        while (left := deadline - now()) > 0:
            try:
                headers = {"Authorization": "Bearer " + self._token(), "Content-Type": "application/json"}
                connection = self._take(node, left)
            except ssl.SSLCertVerificationError as wrong:
                if "has expired" in str(wrong):
                    return refusal("REFUSED", f"{self.url}: its certificate has expired, and must be renewed")
                return refusal("REFUSED", f"{self.url}: its certificate must come from the CA file: {wrong}")
            except OSError as failure:
                return refusal("NOT_READY", f"{self.url}: {failure}")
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
        return refusal("NOT_READY", f"{self.url}: its load balancer keeps choosing other nodes than node {node}")

    def _exchange(
        self, connection: http.client.HTTPConnection, path: str, body: bytes, headers: dict[str, str], deadline: float
    ) -> tuple[int, Json]:
        line = connection.sock
        with self._guard:
            self._busy.add(line)
        try:
            line.settimeout(max(deadline - now(), 0.001))
            connection.request("POST", path, body, headers)
            response = connection.getresponse()
            text = response.read()
        except (OSError, http.client.HTTPException) as failure:
            connection.close()
            return 0, refusal("UNKNOWN", f"{self.url}: {failure!r}")
        finally:
            with self._guard:
                self._busy.discard(line)
        content: Json = {}
        with contextlib.suppress(ValueError, TypeError):
            content = dict(json.loads(text))
        if "answer" in content:
            return response.status, content
        status = response.status
        reason = "NOT_READY" if status in (408, 429) else "REFUSED" if 300 <= status < 500 else "UNKNOWN"
        return status, refusal(reason, f"{self.url}: HTTP {status}: {content.get('detail', response.reason)}")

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
