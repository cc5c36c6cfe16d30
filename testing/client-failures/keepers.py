# Copyright 2026 the Totemic authors.
# SPDX-License-Identifier: Apache-2.0
"""Three keepers with TLS, a balancer before them, and two name servers. Needs a network namespace of its own."""

from __future__ import annotations

import contextlib
import os
import re
import signal
import socket
import struct
import subprocess
import textwrap
import threading
import time
import urllib.request
from collections.abc import Iterator
from pathlib import Path
from typing import Callable

NODES = (1, 2, 3)
# All that totemic setup accepts, although they are no strict host names, or a URL has a dot after them.
ODD_NAMES = ("shop_keeper", "shop_keeper.test.", "keeper-1.test.", "keeper.1a")
ADDRESSES = {
    **{name.rstrip("."): "127.0.0.1" for name in ODD_NAMES},
    **{f"keeper-{node}.test": f"127.0.0.{node}" for node in NODES},
    "balancer.test": "127.0.0.9",
}
NUMERIC = ",".join(f"https://127.0.0.{node}:7627" for node in NODES)
DIRECT = ",".join(f"https://keeper-{node}.test:7627" for node in NODES)
BALANCED = "https://balancer.test:7627"


class FailedError(Exception):
    """A rule is broken, or the suite cannot go on."""


def wait_until(what: str, condition: Callable[[], object], seconds: float = 120) -> None:
    deadline = time.monotonic() + seconds
    while not condition():
        if time.monotonic() > deadline:
            raise FailedError(f"after {seconds} s, still not: {what}")
        time.sleep(0.25)


class NameServer:
    """Answers questions for IPv4 addresses, or nothing at all while it is down. Source: RFC 1035, section 4."""

    def __init__(self, address: str) -> None:
        self.address = address
        self.is_down = False
        self._socket = socket.socket(type=socket.SOCK_DGRAM)
        self._socket.bind((address, 53))
        threading.Thread(target=self._serve, daemon=True).start()

    def _serve(self) -> None:
        while True:
            query, sender = self._socket.recvfrom(512)
            question = query[12 : query.index(0, 12) + 5]
            name = re.sub(rb"[\0-\x1f]", b".", question[1:-5]).decode()
            record = b""
            if name in ADDRESSES and question[-3] == 1:
                record = struct.pack(">HHHIH", 0xC00C, 1, 1, 1, 4) + socket.inet_aton(ADDRESSES[name])
            if not self.is_down:
                head = query[:2] + struct.pack(">5H", 0x8180, 1, bool(record), 0, 0)
                self._socket.sendto(head + question + record, sender)


class Way:
    """Passes connections on to the first keeper until it ends."""

    def __init__(self) -> None:
        self._listener = socket.create_server(("127.0.0.1", 0))
        self._lines: list[socket.socket] = []
        self.url = f"https://127.0.0.1:{self._listener.getsockname()[1]}"
        self.used = 0.0
        threading.Thread(target=self._accept, daemon=True).start()

    def _accept(self) -> None:
        with contextlib.suppress(OSError):
            while True:
                ends = [self._listener.accept()[0], socket.create_connection(("127.0.0.1", 7627))]
                self._lines += ends
                for pair in (ends, ends[::-1]):
                    threading.Thread(target=self._copy, args=pair, daemon=True).start()

    def _copy(self, source: socket.socket, sink: socket.socket) -> None:
        with contextlib.suppress(OSError):
            while data := source.recv(65536):
                self.used = time.monotonic()
                sink.sendall(data)
            sink.shutdown(socket.SHUT_WR)

    def end(self) -> None:
        self._listener.shutdown(socket.SHUT_RDWR)
        self.break_connections()

    def break_connections(self) -> None:
        for line in self._lines:
            with contextlib.suppress(OSError):
                line.shutdown(socket.SHUT_RDWR)


class Keepers:
    def __init__(self, root: Path, work: Path) -> None:
        self._root = root
        self._work = work
        self._processes: dict[int, subprocess.Popen[bytes]] = {}
        self._balancer: subprocess.Popen[bytes] | None = None
        self.clients = work / "keepers/clients"
        self.name_servers = [NameServer("127.0.0.53"), NameServer("127.0.0.54")]

    def start(self) -> None:
        resolver = self._work / "resolv.conf"
        resolver.write_text("".join(f"nameserver {each.address}\n" for each in self.name_servers))
        subprocess.run(["mount", "--bind", resolver, "/etc/resolv.conf"], check=True)
        setup = [f"{self._root}/totemic", "setup", f"--directory={self._work}/keepers"]
        setup += [f"--installed-in={self._folder(1)}", *(f"--also={name}" for name in ADDRESSES)]
        subprocess.run(setup + [f"127.0.0.{node}" for node in NODES], check=True, stdout=subprocess.DEVNULL)
        for node in NODES:
            self.start_keeper(node)
        self.await_ready()
        self.restart_balancer()

    def _folder(self, node: int) -> Path:
        return self._work / f"keepers/hosts/127.0.0.{node}"

    def start_keeper(self, node: int) -> None:
        command = [f"{self._root}/totemic", "node", f"--folder={self._folder(node)}", f"--node-id={node}"]
        with open(self._work / f"keeper-{node}.log", "ab") as log:
            # Linux divides the processors among sessions, so hundreds of clients cannot starve a keeper in its own.
            self._processes[node] = subprocess.Popen(
                [*command, f"--http=127.0.0.{node}:7626"], stdout=log, stderr=log, start_new_session=True
            )

    def operate(self, *arguments: str) -> str:
        """Runs a command for operators, which must succeed. For status, something may need attention."""
        command = [f"{self._root}/totemic", *arguments, f"--folder={self._work}/keepers/operators"]
        ended = subprocess.run(command, capture_output=True, text=True, timeout=120, check=False)
        if ended.returncode > (arguments[0] == "status"):
            raise FailedError(f"totemic {' '.join(arguments)}: {ended.stdout}{ended.stderr}")
        return ended.stdout

    def _get(self, node: int, path: str) -> str:
        """Empty unless the keeper answers with success."""
        opener = urllib.request.build_opener(urllib.request.ProxyHandler({}))
        with contextlib.suppress(OSError), opener.open(f"http://127.0.0.{node}:7626{path}", timeout=10) as response:
            return str(response.read().decode())
        return ""

    def await_ready(self) -> None:
        wait_until("all keepers are ready", lambda: all(self._get(node, "/ready?for=rollout") for node in NODES))

    def _metric(self, node: int, name: str) -> int:
        values = re.findall(rf"(?m)^totemic_{name}(?:{{.*}})? (\S+)", self._get(node, "/metrics"))
        if not values:
            raise FailedError(f"keeper {node} does not tell {name}")
        return round(sum(map(float, values)))

    def handshakes(self) -> int:
        """Includes those of the balancer's checks."""
        return sum(self._metric(node, "tls_handshakes_total") for node in NODES)

    def busiest(self) -> int:
        return max(NODES, key=lambda node: self._metric(node, "client_sessions"))

    def stop_keeper(self, node: int, how: signal.Signals) -> None:
        self._processes[node].send_signal(how)
        self._processes[node].wait(100)

    @contextlib.contextmanager
    def frozen(self, *nodes: int) -> Iterator[None]:
        for node in nodes:
            self._processes[node].send_signal(signal.SIGSTOP)
        try:
            yield
        finally:
            for node in nodes:
                self._processes[node].send_signal(signal.SIGCONT)

    @contextlib.contextmanager
    def stalled(self) -> Iterator[None]:
        """No packet of a client arrives."""
        chain = "add table inet t; add chain inet t c { type filter hook input priority 0; };"
        subprocess.run(["nft", chain + "add rule inet t c tcp dport 7627 drop"], check=True)
        try:
            yield
        finally:
            subprocess.run(["nft", "delete table inet t"], check=True)

    def restart_balancer(self) -> None:
        """Runs haproxy as the manual configures it."""
        manual = (self._root / "docs/reference/keepers.md").read_text()
        config = textwrap.dedent(re.findall(r"(?m)^    listen totemic\n(?: {8}.*\n)+", manual)[0])
        config = config.replace("10.0.0.", "127.0.0.").replace("bind :", "bind 127.0.0.9:")
        config = config.replace("/etc/haproxy/totemic-ca.crt", os.fspath(self.clients / "ca.crt"))
        (self._work / "haproxy.cfg").write_text("global\n    maxconn 2000\n" + config)
        if self._balancer:
            self._balancer.kill()
            self._balancer.wait()
        with open(self._work / "haproxy.log", "ab") as log:
            self._balancer = subprocess.Popen(["haproxy", "-db", "-f", self._work / "haproxy.cfg"], stderr=log)

    def close(self) -> None:
        for process in filter(None, [self._balancer, *self._processes.values()]):
            process.kill()
            process.wait()
