# Copyright 2026 the Totemic authors.
# SPDX-License-Identifier: Apache-2.0
"""Calls to one server over HTTP."""

from __future__ import annotations

import contextlib
import http.client
import itertools
import json
import ssl
import time
import urllib.parse
from typing import Callable

from ._addresses import is_loopback
from ._base import PAUSE, Json, now
from ._connections import Connection, Connections, Tls
from ._errors import refusal

_REFUSALS_ON_A_CONNECTION = 3
# With three nodes behind a balancer, the right one usually comes within so many connections.
_MISDIRECTIONS_WITHOUT_PAUSE = 4
# A lease may depend on these calls.
_URGENT = ("heartbeat", "open-session", "resume-session")


class Server:
    """One URL. A load balancer or a name with several addresses may hide several nodes behind it."""

    def __init__(self, url: str, tls: Tls, token: Callable[[], str], is_only: bool) -> None:
        parts = urllib.parse.urlsplit(url)
        if parts.scheme not in ("http", "https") or not parts.hostname:
            raise ValueError(f"{url!r} must be a URL such as https://host:7627")
        is_secure = parts.scheme == "https"
        if is_secure:
            tls(True)
        elif not is_loopback(parts.hostname):
            raise ValueError(f"{url} would send the token in the clear: use https://")
        self.url = url
        self._path = parts.path.rstrip("/") + "/client/"
        self._token = token
        port = parts.port or (443 if is_secure else 80)
        self.connections = Connections(parts.hostname, port, tls if is_secure else None, is_only)

    def post(self, node: int, name: str, fields: Json, limit: float) -> Json:
        """Any failure comes as an answer `not-done`. With 0 as `node`, any node may answer."""
        # Half of a surrogate pair has no UTF-8, and gets the escape that JSON has for it.
        content = fields["calls"] if name == "batch" else fields
        body = json.dumps(content, separators=(",", ":"), ensure_ascii=False).encode(errors="backslashreplace")
        deadline, hang_ups = now() + limit, self.connections.hang_ups
        for misdirections in itertools.count(1):
            try:
                headers = {"Authorization": "Bearer " + self._token(), "Content-Type": "application/json"}
                connection = self.connections.take(node, name in _URGENT, deadline, is_hasty=name == "check-states")
            except ssl.SSLCertVerificationError as wrong:
                if "has expired" in str(wrong):
                    return refusal("REFUSED", f"{self.url}: its certificate has expired, and must be renewed")
                return refusal(
                    "REFUSED", f"{self.url}: its certificate must have its name, and come from the CA file: {wrong}"
                )
            except OSError as failure:
                return refusal("NOT_READY", f"{self.url}: {failure}")
            if node:
                headers["Totemic-Node"] = str(node)
            try:
                status, answer = self._exchange(connection, name, body, headers, deadline)
            except (OSError, http.client.HTTPException) as failure:
                self.connections.drop(connection)
                return refusal("UNKNOWN", f"{self.url}: {failure!r}")
            except BaseException:
                self.connections.drop(connection)
                raise
            if status != http.HTTPStatus.MISDIRECTED_REQUEST:
                self._take_back(connection, node or answer.get("node", 0), name in _URGENT)
                return answer
            self.connections.on_misdirected(connection, node)
            if misdirections >= _MISDIRECTIONS_WITHOUT_PAUSE:
                time.sleep(min(PAUSE * misdirections, max(0, deadline - now())))
            if now() >= deadline or self.connections.hang_ups != hang_ups:
                break
        return refusal("NOT_READY", f"{self.url}: its load balancer keeps choosing other nodes than node {node}")

    def _exchange(
        self, connection: Connection, name: str, body: bytes, headers: dict[str, str], deadline: float
    ) -> tuple[int, Json]:
        connection.line.settimeout(max(deadline - now(), PAUSE))
        connection.request("POST", self._path + name + "?forms=typed", body, headers)
        response = connection.getresponse()
        text = response.read()
        content: Json = {}
        with contextlib.suppress(ValueError, TypeError):
            parsed = json.loads(text)
            is_batch = name == "batch" and isinstance(parsed, list)
            content = {"answer": "batch", "answers": parsed} if is_batch else dict(parsed)
        if "answer" in content:
            return response.status, content
        status = response.status
        reason = "NOT_READY" if status in (408, 429) else "REFUSED" if 300 <= status < 500 else "UNKNOWN"
        return status, refusal(reason, f"{self.url}: HTTP {status}: {content.get('detail', response.reason)}")

    def _take_back(self, connection: Connection, reached: int, is_urgent: bool) -> None:
        connection.node = reached
        connection.refusals += not reached
        if connection.refusals >= _REFUSALS_ON_A_CONNECTION and not reached and self.connections.may_be_balanced():
            # Only a new connection can lead past a node that is leaving, or has no quorum.
            self.connections.drop(connection)
        else:
            self.connections.keep(connection, is_urgent)
