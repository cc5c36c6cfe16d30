# Copyright 2026 the Totemic authors.
# SPDX-License-Identifier: Apache-2.0
"""Lets one keeper and one etcd take turns under puts from Python, both over TLS. Needs etcd and openssl."""

from __future__ import annotations

import argparse
import base64
import contextlib
import http.client
import json
import os
import ssl
import statistics
import subprocess
import sys
import tempfile
import threading
import time
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from typing import Callable

ROOT = Path(__file__).resolve().parents[2]
sys.path.insert(0, str(ROOT / "integrations" / "python"))
import totemic  # noqa: E402

Put = Callable[[str, str], object]

CONFIGURATION = """
totem {
    version: 2
    secauth: off
    interface {
        linknumber: 0
        mcastport: 7745
    }
}
totemic {
    keep: yes
    corosync_clients: no
}
quorum {
    provider: corosync_votequorum
}
nodelist {
    node {
        nodeid: 1
        ring0_addr: 127.0.0.1
    }
}
"""
CERTIFICATE = (
    "openssl req -x509 -newkey rsa:2048 -nodes -keyout server.key -out ca.pem -subj /CN=benchmark"
    " -addext subjectAltName=IP:127.0.0.1"
)
KEEPER = (
    "node --config corosync.conf --node-id 1 --client-token-file token --http 127.0.0.1:7746"
    " --https 127.0.0.1:7747 --https-certificate ca.pem --https-key server.key"
)
ETCD = (
    "etcd --data-dir etcd --cert-file ca.pem --key-file server.key --listen-peer-urls http://127.0.0.1:7749"
    " --listen-client-urls https://127.0.0.1:7748 --advertise-client-urls https://127.0.0.1:7748"
)


class Etcd:
    """Uses the JSON gateway, with a connection for each thread that is kept open."""

    def __init__(self, ca_file: Path) -> None:
        self._tls = ssl.create_default_context(cafile=ca_file)
        self._own = threading.local()

    def put(self, key: str, value: str) -> None:
        if not hasattr(self._own, "connection"):
            self._own.connection = http.client.HTTPSConnection("127.0.0.1", 7748, context=self._tls, timeout=10)
        fields = {"key": base64.b64encode(key.encode()).decode(), "value": base64.b64encode(value.encode()).decode()}
        self._own.connection.request("POST", "/v3/kv/put", json.dumps(fields).encode())
        answer = json.loads(self._own.connection.getresponse().read())
        if "header" not in answer:
            raise OSError(f"etcd has refused a put: {answer}")


@contextlib.contextmanager
def running(command: list[str], folder: Path) -> Iterator[None]:
    environment = {**os.environ, "STATE_DIRECTORY": str(folder / "state")}
    with (folder / f"{Path(command[0]).name}.log").open("w") as log:
        process = subprocess.Popen(command, cwd=folder, env=environment, stdout=log, stderr=log)
        try:
            yield
        finally:
            process.terminate()
            process.wait(60)


def rate(put: Put, pool: ThreadPoolExecutor, threads: int, size: int, seconds: float) -> float:
    began, value = time.monotonic(), "v" * size

    def work(thread: int) -> int:
        calls = 0
        while time.monotonic() - began < seconds:
            put(f"k{thread}", value)
            calls += 1
        return calls

    return sum(pool.map(work, range(threads))) / (time.monotonic() - began)


def compare(ours: Put, theirs: Put, warm_up: float, pairs: int) -> None:
    cases = [(threads, size) for size in (100, 100_000) for threads in (1, 16)]
    with ThreadPoolExecutor(16) as pool:
        for threads, size in cases:
            rate(ours, pool, threads, size, warm_up * (0.4 if size == 100 else 0.1))
            rate(theirs, pool, threads, size, 0.3)
        print("| threads | bytes | Totemic | etcd | ratio |\n|---|---|---|---|---|")
        for threads, size in cases:
            rates: dict[Put, list[float]] = {ours: [], theirs: []}
            for pair in range(pairs):
                for put in (ours, theirs) if pair % 2 else (theirs, ours):
                    rates[put].append(rate(put, pool, threads, size, 0.5))
            ratios = [one / other for one, other in zip(rates[ours], rates[theirs])]
            medians = " | ".join(f"{statistics.median(each):.0f}" for each in rates.values())
            spread = f"{min(ratios):.2f}-{max(ratios):.2f}"
            print(f"| {threads} | {size} | {medians} | {statistics.median(ratios):.2f} ({spread}) |", flush=True)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--warm-up", type=float, default=40, help="seconds of load for the keeper's compiler")
    parser.add_argument("--pairs", type=int, default=6)
    options = parser.parse_args()
    with tempfile.TemporaryDirectory() as name:
        folder = Path(name)
        (folder / "corosync.conf").write_text(CONFIGURATION)
        (folder / "token").touch(0o600)
        (folder / "token").write_text("a-token-for-the-benchmark name=benchmark write=*\n")
        subprocess.run(CERTIFICATE.split(), cwd=folder, check=True, capture_output=True)
        keeper = running([str(ROOT / "totemic"), *KEEPER.split()], folder)
        token, authority = str(folder / "token"), str(folder / "ca.pem")
        with keeper, running(ETCD.split(), folder):
            client = totemic.Client(["https://127.0.0.1:7747"], token_file=token, ca_file=authority)
            with client:
                compare(client.map("measured").put, Etcd(folder / "ca.pem").put, options.warm_up, options.pairs)


if __name__ == "__main__":
    main()
