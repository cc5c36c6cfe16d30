# Copyright 2026 the Totemic authors.
# SPDX-License-Identifier: Apache-2.0
"""The names of servers in TLS, against a server that is as strict as Java. Needs openssl, but no keeper."""

from __future__ import annotations

import contextlib
import re
import socket
import ssl
import subprocess
import tempfile
import threading
import unittest
import unittest.mock

from totemic._files import Trust
from totemic._http import Server

LAST = b'HTTP/1.1 200 OK\r\nConnection: close\r\nContent-Length: 17\r\n\r\n{"answer":"done"}'


def judge_name(line: object, name: str | None, context: object) -> int | None:
    is_strict = name is None or all(re.fullmatch(r"(?!-)[a-z0-9-]+(?<!-)", label) for label in name.split("."))
    return None if is_strict else ssl.ALERT_DESCRIPTION_ILLEGAL_PARAMETER


class NamesTest(unittest.TestCase):
    def setUp(self) -> None:
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.folder = folder.name
        self.context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
        self.context.load_cert_chain(self.certify("own"), f"{self.folder}/own.key")
        self.context.sni_callback = judge_name
        self.listener = socket.create_server(("127.0.0.1", 0))
        self.addCleanup(self.listener.close)
        self.addCleanup(self.listener.shutdown, socket.SHUT_RDWR)
        threading.Thread(target=self.serve, daemon=True).start()

    def certify(self, file: str) -> str:
        command = (
            f"openssl req -x509 -newkey ed25519 -nodes -subj /CN={file} -keyout {file}.key -out {file}.crt -addext"
        )
        names = "subjectAltName=DNS:Shop_keeper,DNS:shop-keeper,DNS:keeper-.test,DNS:*.shop.test"
        subprocess.run([*command.split(), names], cwd=self.folder, capture_output=True, check=True)
        return f"{self.folder}/{file}.crt"

    def serve(self) -> None:
        with contextlib.suppress(OSError):
            while True:
                plain = self.listener.accept()[0]
                with contextlib.suppress(OSError), self.context.wrap_socket(plain, server_side=True) as line:
                    line.recv(65536)
                    line.sendall(LAST)

    def outcome(self, host: str, ca_file: str = "") -> str:
        port = self.listener.getsockname()[1]
        look_up = socket.getaddrinfo
        with unittest.mock.patch("socket.getaddrinfo", lambda _, *rest, **more: look_up("127.0.0.1", *rest, **more)):
            trust = Trust(ca_file or f"{self.folder}/own.crt")
            server = Server(f"https://{host}:{port}", trust.context, lambda: "token", is_only=True)
            self.addCleanup(server.connections.close)
            answer = server.post(1, "get", {}, 10)
        return str(answer.get("explanation", answer["answer"]))

    def test_each_name_of_the_certificate_is_reached(self) -> None:
        for host in ("shop_keeper", "SHOP_KEEPER.", "shop-keeper", "shop-keeper.", "keeper-.test", "a.shop.test"):
            self.assertEqual(self.outcome(host), "done", host)

    def test_an_odd_name_is_checked_like_any_other(self) -> None:
        self.assertIn("it lacks DNS:other_keeper", self.outcome("other_keeper"))
        self.assertIn("it lacks DNS:a_b.shop.test", self.outcome("a_b.shop.test"))
        self.assertIn("mismatch", self.outcome("other-keeper."))
        self.assertIn("verify failed", self.outcome("shop_keeper", self.certify("foreign")))
