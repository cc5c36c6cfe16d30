# Copyright 2026 the Totemic authors.
# SPDX-License-Identifier: Apache-2.0
"""The connections of a client, against a server that the test plays. Needs no keeper."""

from __future__ import annotations

import contextlib
import socket
import threading
import time
import unittest
import unittest.mock
from typing import Any

from totemic._connections import Connections
from totemic._files import Trust
from totemic._http import Server

DONE = b'HTTP/1.1 200 OK\r\nContent-Length: 17\r\n\r\n{"answer":"done"}'


class HttpTest(unittest.TestCase):
    def setUp(self) -> None:
        self.listener = socket.create_server(("127.0.0.1", 0))
        self.addCleanup(self.listener.close)
        self.response = DONE
        self.accepted = 0
        threading.Thread(target=self.accept, daemon=True).start()

    def accept(self) -> None:
        with contextlib.suppress(OSError):
            while True:
                line = self.listener.accept()[0]
                self.accepted += 1
                threading.Thread(target=self.answer, args=(line,), daemon=True).start()

    def answer(self, line: socket.socket) -> None:
        with contextlib.suppress(OSError), line:
            while data := line.recv(65536):
                if data.endswith(b"}"):
                    line.sendall(self.response)

    def server(self) -> Server:
        url = f"http://localhost:{self.listener.getsockname()[1]}"
        server = Server(url, Trust(None).context, lambda: "token", is_only=False)
        self.addCleanup(server.connections.close)
        return server

    def test_interim_responses_are_skipped(self) -> None:
        self.response = b"HTTP/1.1 103 Early Hints\r\nLink: </a>\r\n\r\n" * 2 + DONE
        server = self.server()
        self.assertEqual([server.post(1, "get", {}, 5)["answer"] for _ in range(2)], ["done", "done"])
        self.assertEqual(self.accepted, 1)

    def test_a_slow_handshake_serves_a_later_call(self) -> None:
        may_end = threading.Event()

        def shake_slowly(connections: Connections, address: str, line: socket.socket) -> socket.socket:
            may_end.wait(30)
            return line

        server = self.server()
        with unittest.mock.patch.object(Connections, "_shake_hands", shake_slowly):
            self.assertEqual([server.post(1, "get", {}, 0.2)["answer"] for _ in range(3)], ["not-done"] * 3)
            may_end.set()
            self.assertEqual(server.post(1, "get", {}, 5)["answer"], "done")
        self.assertEqual(self.accepted, 1)

    def test_the_first_heartbeat_needs_no_handshake(self) -> None:
        server = self.server()
        names = ["open-session", "get"]
        self.assertEqual([server.post(1, name, {}, 5)["answer"] for name in names], ["done", "done"])
        server.connections.take(1, is_urgent=False, deadline=time.monotonic() + 5, is_hasty=False)
        with unittest.mock.patch.object(Connections, "_shake_hands", side_effect=OSError("the node is busy")):
            self.assertEqual(server.post(1, "heartbeat", {}, 5)["answer"], "done")

    def test_only_the_first_connection_waits_for_the_name_server(self) -> None:
        answers = threading.Semaphore(0)
        self.addCleanup(answers.release)
        look_up = socket.getaddrinfo

        def slowly(host: str, *rest: Any, **options: Any) -> Any:
            if host == "localhost":
                answers.acquire()
            return look_up("127.0.0.1", *rest, **options)

        self.response = DONE.replace(b"OK", b"OK\r\nConnection: close")
        with unittest.mock.patch("socket.getaddrinfo", slowly):
            server = self.server()
            self.assertIn("the name server has not answered", server.post(1, "get", {}, 0.2)["explanation"])
            answers.release()
            began = time.monotonic()
            self.assertEqual([server.post(1, "get", {}, 5)["answer"] for _ in range(3)], ["done"] * 3)
        self.assertLess(time.monotonic() - began, 3)
        self.assertEqual(self.accepted, 3)
