# Copyright 2026 the Totemic authors.
# SPDX-License-Identifier: Apache-2.0
"""What all tests with a keeper share. They need TOTEMIC_SERVERS and TOTEMIC_TOKEN_FILE."""

from __future__ import annotations

import contextlib
import logging
import os
import socket
import threading
import time
import unittest
import unittest.mock
import urllib.parse
import uuid
from collections.abc import Callable
from concurrent.futures import Future, ThreadPoolExecutor
from typing import Any

import totemic

logging.getLogger("totemic").setLevel(logging.CRITICAL)

Json = dict[str, Any]
Send = Callable[[], Json]
Interceptor = Callable[[str, str, Json, Send], Json]
UNKNOWN = {"answer": "not-done", "reason": "UNKNOWN", "explanation": "the connection has broken"}


class Relay:
    """Passes connections on to the keeper, and can lose what either side sends."""

    def __init__(self) -> None:
        url = urllib.parse.urlsplit(os.environ["TOTEMIC_SERVERS"].split(",")[0])
        self._keeper = (url.hostname, url.port or 80)
        self.listener = socket.create_server(("127.0.0.1", 0))
        self.url = f"{url.scheme}://127.0.0.1:{self.listener.getsockname()[1]}"
        self.is_cut = False
        self.loses_once: bytes | None = None
        self.leaving_connections = 0
        self._ends: list[socket.socket] = []
        threading.Thread(target=self._accept, daemon=True).start()

    def break_connections(self) -> None:
        for each in self._ends:
            with contextlib.suppress(OSError):
                each.shutdown(socket.SHUT_RDWR)

    def end(self) -> None:
        self.listener.shutdown(socket.SHUT_RDWR)
        self.break_connections()

    def _accept(self) -> None:
        with contextlib.suppress(OSError):
            while True:
                client = self.listener.accept()[0]
                if self.leaving_connections:
                    self.leaving_connections -= 1
                    threading.Thread(target=self._refuse, args=(client,), daemon=True).start()
                    continue
                ends = (client, socket.create_connection(self._keeper))
                self._ends += ends
                for pair in (ends, ends[::-1]):
                    threading.Thread(target=self._copy, args=pair, daemon=True).start()

    def _refuse(self, client: socket.socket) -> None:
        """Answers like a node that is leaving, and keeps the connection open."""
        body = b'{"answer":"not-done","reason":"NOT_READY","explanation":"the node is leaving"}'
        with contextlib.suppress(OSError), client:
            while data := client.recv(65536):
                if data.endswith(b"}"):
                    client.sendall(b"HTTP/1.1 200 OK\r\nContent-Length: %d\r\n\r\n%s" % (len(body), body))

    def _copy(self, source: socket.socket, sink: socket.socket) -> None:
        with contextlib.suppress(OSError), source:
            while data := source.recv(65536):
                if self.loses_once and self.loses_once in data:
                    self.loses_once = None
                    break
                if not self.is_cut:
                    sink.sendall(data)
            sink.shutdown(socket.SHUT_RDWR)


class KeeperTest(unittest.TestCase):
    def setUp(self) -> None:
        self.name = uuid.uuid4().hex
        self.relay = Relay()
        self.addCleanup(self.relay.listener.close)
        self.client = totemic.Client(self.relay.url, name="one", session_timeout=6)
        self.addCleanup(self.client.close)
        self.other = totemic.Client(name="other")
        self.addCleanup(self.other.close)

    def until(self, condition: Callable[[], object]) -> None:
        deadline = time.monotonic() + 30
        while not condition():
            self.assertLess(time.monotonic(), deadline)
            time.sleep(0.02)

    def move(self) -> None:
        """Breaks a heartbeat of the first client, and waits until its session is resumed."""
        attachment = self.client._attachment
        place = attachment.place
        self.relay.loses_once = b'"status"'
        self.until(lambda: attachment.place not in (None, place))

    def intercept(self, client: totemic.Client, instead: Interceptor) -> None:
        """Passes the URL, name and fields of each request of the client to a function, which may send it."""

        def wrap(server: Any) -> None:
            post: Callable[..., Json] = server.post
            server.post = lambda node, name, fields, limit: instead(
                server.url, name, fields, lambda: post(node, name, fields, limit)
            )

        for server in client._servers:
            wrap(server)

    def in_background(self, work: Callable[[], object]) -> Future[object]:
        pool = ThreadPoolExecutor(1)
        self.addCleanup(pool.shutdown, wait=False)
        return pool.submit(work)
