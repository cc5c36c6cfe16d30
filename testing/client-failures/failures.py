# Copyright 2026 the Totemic authors.
# SPDX-License-Identifier: Apache-2.0
"""Takes crowds of clients through the failures of docs/reference/client-protocol.md, and checks its rules.

A client in any language takes part through a driver. That is a command which gets the arguments NAME SERVERS COUNT
TIMEOUT PAUSE, and the variables TOTEMIC_TOKEN_FILE, TOTEMIC_CA_FILE and PREFIX. It starts COUNT clients at once with
that prefix, whose calls are tried for TIMEOUT seconds. Client N takes the lock "NAME N". Every PAUSE seconds it then
replaces the entry of that key in the map "counts", on condition of the version that it has last written.

For each line of its input, the driver prints four numbers: the clients that have a lease now, those that have lacked
one since the last line, those that have written since then, and the calls that have failed. It describes each failure
on standard error, and ends with its input.
"""

from __future__ import annotations

import argparse
import contextlib
import os
import select
import shlex
import signal
import subprocess
import sys
import tempfile
import time
from collections.abc import Iterator
from dataclasses import dataclass
from pathlib import Path
from typing import Callable

from keepers import BALANCED, DIRECT, NODES, NUMERIC, ODD_NAMES, FailedError, Keepers, Way, wait_until

HERE = Path(__file__).resolve().parent
ROOT = HERE.parent.parent
WRITES_PER_SECOND = 20
LANGUAGES = ["java", "python", "commands"]


@dataclass
class Report:
    held: int = 0
    suspended: int = 0
    written: int = 0
    failed: int = 0


class Crowd:
    """The clients of one driver."""

    def __init__(
        self, suite: Suite, language: str, name: str, servers: str, count: int, timeout: int = 90, **variables: str
    ) -> None:
        self.name = f"{language} {name}"
        self.key = f"{language}-{name} 0"
        self.count = count = 1 if language == "commands" else count
        # All keepers and clients share the cores of one host, so a larger crowd makes no more writes.
        self.pause = max(2, count // WRITES_PER_SECOND)
        self.log = suite.work / f"{language}-{name}.log"
        files = {"TOTEMIC_TOKEN_FILE": "token", "TOTEMIC_CA_FILE": "ca.crt"}
        environment = {**os.environ, **{key: f"{suite.keepers.clients}/{file}" for key, file in files.items()}}
        environment.update({"PREFIX": "", **variables})
        command = [*suite.drivers[language], f"{language}-{name}", servers, str(count), str(timeout), str(self.pause)]
        with open(self.log, "wb") as log:
            self._process = subprocess.Popen(
                command, env=environment, stdin=subprocess.PIPE, stdout=subprocess.PIPE, stderr=log, bufsize=0
            )
        suite.cleanup.callback(self.close)

    def report(self) -> Report:
        assert self._process.stdin and self._process.stdout
        self._process.stdin.write(b"\n")
        line = self._process.stdout.readline() if select.select([self._process.stdout], [], [], 90)[0] else b""
        if not line:
            raise FailedError(f"the driver of {self.name} does not answer")
        return Report(*map(int, line.split()))

    def holds(self) -> bool:
        report = self.report()
        if report.failed:
            raise FailedError(f"a call of {self.name} has failed")
        return report.held == self.count

    def close(self) -> None:
        assert self._process.stdin
        self._process.stdin.close()
        try:
            self._process.wait(30)
        finally:
            self._process.kill()


class Suite:
    def __init__(self, drivers: dict[str, list[str]], work: Path, cleanup: contextlib.ExitStack) -> None:
        self.drivers = drivers
        self.work = work
        self.cleanup = cleanup
        self.keepers = Keepers(ROOT, work)
        self.crowds: list[Crowd] = []
        cleanup.callback(self.keepers.close)

    def check(self, failure: str) -> None:
        """All clients have their locks again, and write. None of their calls has failed."""
        suspended = {crowd: crowd.report().suspended for crowd in self.crowds}
        deadline = time.monotonic() + 40
        awaited = self.crowds
        while awaited:
            time.sleep(1 + max(crowd.pause for crowd in awaited))
            reports = {crowd: crowd.report() for crowd in awaited}
            awaited = [each for each, last in reports.items() if min(last.held, last.written) < each.count]
            for crowd, last in reports.items():
                suspended[crowd] = max(suspended[crowd], last.suspended)
                if last.failed or (crowd in awaited and time.monotonic() > deadline):
                    raise FailedError(f"{failure}: of {crowd.count} clients of {crowd.name}: {last}")
        figures = ", ".join(f"{crowd.name} {count} of {crowd.count}" for crowd, count in suspended.items())
        print(f"{failure}: no lock lost, and no call failed. Without a lease for a moment: {figures}", flush=True)

    @contextlib.contextmanager
    def name_servers_down(self, count: int) -> Iterator[None]:
        for server in self.keepers.name_servers[:count]:
            server.is_down = True
        yield
        for server in self.keepers.name_servers:
            server.is_down = False

    @contextlib.contextmanager
    def joined_by(self, newcomers: list[Crowd]) -> Iterator[None]:
        """They hold their locks when the block begins, and are checked with the others until it ends."""
        for each in newcomers:
            wait_until(f"{each.name} holds", each.holds, 60)
        self.crowds += newcomers
        yield
        for each in newcomers:
            self.crowds.remove(each)
            each.close()

    def ask_as_operator(self, *options: str) -> None:
        if "commands" in self.drivers:
            self.keepers.operate("status", *options)
            if "counts" not in self.keepers.operate("data", "list", *options):
                raise FailedError("totemic data list does not show the map counts")

    def crowd(self, direct: int, balanced: int) -> None:
        for language in self.drivers:
            # A new process knows no address from before the name servers went down.
            self.crowds.append(Crowd(self, language, "direct", NUMERIC if language == "commands" else DIRECT, direct))
            if balanced and language != "commands":
                self.crowds.append(Crowd(self, language, "balanced", BALANCED, balanced))
        wait_until("all clients hold", lambda: all(each.holds() for each in self.crowds), 200)
        self.check("all start at once")

    def stall(self) -> None:
        before, began = self.keepers.handshakes(), time.monotonic()
        with self.keepers.stalled():
            time.sleep(2)
        time.sleep(6)
        self.check("a stall of 2 s")
        # The balancer checks each keeper every two seconds.
        handshakes = self.keepers.handshakes() - before - len(NODES) * round((time.monotonic() - began) / 2)
        clients = sum(each.count for each in self.crowds)
        print(f"    about {handshakes} handshakes for {clients} clients")
        if handshakes > 3 * clients:
            raise FailedError("the stall has cost more than three handshakes for each client")

    def overload(self) -> None:
        for _ in range(20):
            with self.keepers.frozen(*NODES):
                time.sleep(0.25)
            time.sleep(0.25)
        self.check("keepers that run half of the time")

    def freeze(self) -> None:
        with self.keepers.frozen(self.keepers.busiest()):
            time.sleep(12)
            self.check("a frozen keeper")
            self.ask_as_operator()
        self.keepers.await_ready()
        self.check("its return")

    def slow_names(self) -> None:
        with self.name_servers_down(1):
            newcomers = [Crowd(self, language, "late", DIRECT, 1, timeout=30) for language in self.drivers]
            self.keepers.restart_balancer()
            wait_until("new clients hold", lambda: all(each.report().held for each in newcomers), 30)
            for each in newcomers:
                each.close()
            self.check("a balancer that restarts while each look-up takes 5 s")

    def rolling_restart(self) -> None:
        with self.name_servers_down(2):
            newcomers = [Crowd(self, language, "nameless", DIRECT, 1, timeout=15) for language in self.drivers]
            for node in NODES:
                self.keepers.stop_keeper(node, signal.SIGTERM)
                self.keepers.start_keeper(node)
                self.keepers.await_ready()
            self.check("a rolling restart while no name server answers")
            for each in newcomers:
                if not each.report().failed or "name cannot be resolved" not in each.log.read_text():
                    raise FailedError(f"{each.name} does not say that the look-up fails")
                each.close()

    def kill(self) -> None:
        node = self.keepers.busiest()
        self.keepers.stop_keeper(node, signal.SIGKILL)
        time.sleep(6)
        self.check("a killed keeper")
        self.ask_as_operator()
        self.keepers.start_keeper(node)
        self.keepers.await_ready()

    def odd_names(self) -> None:
        urls = [f"https://{name}:7627" for name in ODD_NAMES]
        for number, url in enumerate(urls):
            with self.joined_by([Crowd(self, each, f"odd-{number}", url, 1, timeout=30) for each in self.drivers]):
                self.ask_as_operator("--node", url)
        print("odd names: all clients reach", ", ".join(ODD_NAMES), flush=True)

    def two_ways(self) -> None:
        ways = {language: (Way(), Way()) for language in self.drivers}
        newcomers = [Crowd(self, each, "two-ways", f"{a.url},{b.url}", 1) for each, (a, b) in ways.items()]
        with self.joined_by(newcomers):
            # The way in use is that of the heartbeats. The last write of the commands may have taken the other.
            wait_until("one way is quiet", lambda: all(abs(a.used - b.used) > 3 for a, b in ways.values()))
            for pair in ways.values():
                max(pair, key=lambda way: way.used).end()
            # Whoever has not moved has lost its session by then.
            time.sleep(10)
            self.check("the end of one of two ways to a keeper")

    def prefixes(self) -> None:
        # A client would refuse to create this map, because it hides the one without a prefix.
        self.keepers.operate("data", "put", "shop/counts", "first", "1", "--json")
        newcomers = [Crowd(self, each, "prefixed", DIRECT, 1, PREFIX="shop/") for each in self.drivers]
        with self.joined_by(newcomers):
            self.check("a prefix")
            locks = self.keepers.operate("data", "locks")
            for each in newcomers:
                if "shop/" + each.key not in locks:
                    raise FailedError(f"the lock of {each.name} lacks its prefix:\n{locks}")
                self.keepers.operate("data", "get", "shop/counts", each.key)

    def few_threads(self) -> None:
        library = f"{self.work}/no_threads.so"
        subprocess.run(["gcc", "-w", "-shared", "-fPIC", "-o", library, HERE / "no_threads.c", "-ldl"], check=True)
        way = Way()
        signs = {language: self.work / f"{language}.no-threads" for language in self.drivers}
        newcomers = [
            Crowd(self, each, "short", way.url, 3, LD_PRELOAD=library, NO_THREADS=f"{signs[each]}") for each in signs
        ]
        with self.joined_by(newcomers):
            # By then the threads of the start have ended as idle.
            time.sleep(6)
            for sign in signs.values():
                sign.touch()
            way.break_connections()
            time.sleep(2)
            refusals = {language: sign.stat().st_size for language, sign in signs.items()}
            for sign in signs.values():
                sign.unlink()
            self.check("broken connections while no thread may start for 2 s")
            print("    refused threads:", ", ".join(f"{each} {count}" for each, count in refusals.items()))
            if not any(refusals.values()):
                raise FailedError("no thread was refused, so nothing was checked")


FAILURES: dict[str, Callable[[Suite], None]] = {
    "stall": Suite.stall,
    "overload": Suite.overload,
    "slow-names": Suite.slow_names,
    "rolling-restart": Suite.rolling_restart,
    "freeze": Suite.freeze,
    "kill": Suite.kill,
    "odd-names": Suite.odd_names,
    "two-ways": Suite.two_ways,
    "prefixes": Suite.prefixes,
    "few-threads": Suite.few_threads,
}


def own_driver(language: str, work: Path) -> list[str]:
    if language == "python":
        return ["env", f"PYTHONPATH={ROOT}/integrations/python", sys.executable, "-B", f"{HERE}/python_driver.py"]
    if language == "commands":
        return [sys.executable, "-B", f"{HERE}/commands_driver.py"]
    path = f"{work}:{ROOT}/daemon/target/lib/*"
    quick = "-XX:TieredStopAtLevel=1"
    subprocess.run(["javac", "-J" + quick, "-proc:none", "-cp", path, "-d", work, HERE / "JavaDriver.java"], check=True)
    # The JDK's own cache would hide the name servers for half a minute, and its warnings get between the reports.
    flags = ["-Dsun.net.inetaddr.ttl=1", "-Xlog:disable", "-Xlog:all=warning:stderr"]
    return ["java", quick, "-XX:+UseSerialGC", *flags, "-cp", path, "JavaDriver"]


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--language", action="append", choices=LANGUAGES, help="all by default")
    parser.add_argument("--driver", help="the command of a driver, in place of these")
    parser.add_argument("--direct", type=int, default=45, help="clients of each driver that know the three keepers")
    parser.add_argument("--balanced", type=int, default=10, help="clients of each driver that know only the balancer")
    parser.add_argument("--only", action="append", choices=list(FAILURES), help="all by default")
    options = parser.parse_args()
    signal.signal(signal.SIGTERM, lambda *_: sys.exit(1))
    with tempfile.TemporaryDirectory() as folder, contextlib.ExitStack() as cleanup:
        work = Path(folder)
        languages = [] if options.driver else options.language or LANGUAGES
        drivers = {each: own_driver(each, work) for each in languages} or {"driver": shlex.split(options.driver)}
        suite = Suite(drivers, work, cleanup)
        try:
            suite.keepers.start()
            suite.crowd(options.direct, options.balanced)
            for name in options.only or FAILURES:
                FAILURES[name](suite)
        except FailedError as failure:
            for log in sorted(work.glob("*.log")):
                lines = [line for line in log.read_text().splitlines() if not line.startswith("\tat ")]
                print(f"--- {log.name}", *lines[-25:], sep="\n")
            print("FAILED:", failure)
            return 1
    return 0


if __name__ == "__main__":
    sys.exit(main())
