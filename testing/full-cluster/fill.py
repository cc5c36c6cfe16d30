# Copyright 2026 the Totemic authors.
# SPDX-License-Identifier: Apache-2.0
"""Fills three keepers until maps, queues and topics all refuse, and then does what their operator would."""

from __future__ import annotations

import argparse
import contextlib
import itertools
import os
import re
import shutil
import subprocess
import tempfile
import threading
import time
import urllib.request
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from functools import partial
from pathlib import Path
from typing import Callable

import totemic

NODES = (1, 2, 3)
VALUE_BYTES = 50_000
BEGAN = time.monotonic()


def say(line: str) -> None:
    print(f"{time.monotonic() - BEGAN:4.0f} s  {line}")


def expect(is_right: object, what: str) -> None:
    if not is_right:
        raise SystemExit(f"not so: {what}")


def await_that(what: str, condition: Callable[[], object], seconds: float = 120) -> None:
    deadline = time.monotonic() + seconds
    while not condition():
        expect(time.monotonic() < deadline, f"{what}, after {seconds} s")
        time.sleep(0.2)


class Cluster:
    def __init__(self, work: Path, ends: contextlib.ExitStack) -> None:
        self.work = work
        self._ends = ends
        self._processes: dict[int, subprocess.Popen[bytes]] = {}
        self._groups: dict[int, Path] = {}
        folders = [f"--directory={work}/keepers", f"--installed-in={self._folder(1)}", "--state-dir="]
        self.command("setup", *folders, *(f"127.0.0.{node}" for node in NODES))
        for node in NODES:
            self.state(node).mkdir()

    def _folder(self, node: int) -> Path:
        return self.work / f"keepers/hosts/127.0.0.{node}"

    def state(self, node: int) -> Path:
        return self.work / f"state-{node}"

    def log(self, node: int) -> Path:
        return self.work / f"keeper-{node}.log"

    def command(self, *words: str) -> str:
        done = subprocess.run(["./totemic", *words], stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True)
        expect(done.returncode == 0, f"totemic {words[0]} succeeds: {done.stdout}")
        return done.stdout

    def limit_disks(self, mebibytes: int) -> None:
        for node in NODES:
            options = f"size={mebibytes}m,mode=700"
            subprocess.run(["mount", "-t", "tmpfs", "-o", options, "tmpfs", self.state(node)], check=True)
            self._ends.callback(subprocess.check_call, ["umount", "--lazy", self.state(node)])

    def limit_memory(self, mebibytes: int) -> None:
        first_version = re.search(r"memory:(.*)", Path("/proc/self/cgroup").read_text())
        parent = Path("/sys/fs/cgroup" + (f"/memory{first_version[1]}" if first_version else ""))
        for node in NODES:
            group = self._groups[node] = parent / f"totemic-{os.getpid()}-{node}"
            group.mkdir()
            self._ends.callback(await_that, "the control group is removed", partial(is_removed, group), 20)
            (group / ("memory.limit_in_bytes" if first_version else "memory.max")).write_text(str(mebibytes << 20))

    def start(self) -> None:
        for node in NODES:
            command = ["./totemic", "node", f"--folder={self._folder(node)}", f"--node-id={node}"]
            if node in self._groups:
                command = ["sh", "-c", 'echo $$ >"$0/cgroup.procs" && exec "$@"', str(self._groups[node]), *command]
            with self.log(node).open("ab") as log:
                self._processes[node] = subprocess.Popen(
                    [*command, f"--http=127.0.0.{node}:7626"],
                    env={**os.environ, "STATE_DIRECTORY": str(self.state(node))},
                    stdout=log,
                    stderr=log,
                    start_new_session=True,
                )
        self.await_ready()

    def get(self, node: int, path: str) -> str:
        """Empty unless the keeper answers with success."""
        expect(self._processes[node].poll() is None, f"keeper {node} runs")
        opener = urllib.request.build_opener(urllib.request.ProxyHandler({}))
        with contextlib.suppress(OSError), opener.open(f"http://127.0.0.{node}:7626{path}", timeout=10) as response:
            return str(response.read().decode())
        return ""

    def await_ready(self) -> None:
        await_that("all keepers are ready", lambda: all(self.get(node, "/ready") for node in NODES))

    def kill(self) -> None:
        for process in self._processes.values():
            process.kill()
            process.wait()

    def client(self) -> totemic.Client:
        os.environ["TOTEMIC_CLIENT_FOLDER"] = str(self.work / "keepers/clients")
        return totemic.Client()


def is_removed(group: Path) -> bool:
    with contextlib.suppress(OSError):
        group.rmdir()
    return not group.exists()


def take_free_space(folder: Path) -> None:
    with contextlib.suppress(OSError), (folder / "of another program").open("ab") as file:
        os.posix_fallocate(file.fileno(), file.tell(), shutil.disk_usage(folder).free)


@contextlib.contextmanager
def another_program(cluster: Cluster) -> Iterator[None]:
    """Takes all free space of each disk, and again every second."""
    is_over = threading.Event()

    def take() -> None:
        for node in NODES:
            take_free_space(cluster.state(node))

    def repeat() -> None:
        while not is_over.wait(1):
            take()

    take()
    thread = threading.Thread(target=repeat, daemon=True)
    thread.start()
    try:
        yield
    finally:
        is_over.set()
        thread.join()


def writers_of(client: totemic.Client, turn: str) -> list[Callable[[int], object]]:
    """Each has a state of its own."""
    value = os.urandom(VALUE_BYTES)

    def named(name: str) -> list[Callable[[int], object]]:
        entries, jobs, events = client.map(name), client.queue(name), client.topic(name)
        return [
            lambda i: entries.put(f"{turn} {i}", value),
            lambda i: jobs.put(value, id=f"{turn} {i}"),
            lambda _: events.publish(value),
        ]

    return named("first") + named("second")


def fill(write: Callable[[int], object], cause: str) -> int:
    """Returns how many writes were made."""
    for made in itertools.count():
        try:
            try:
                write(made)
            except totemic.UnknownOutcomeError:
                # A ring has changed on a busy host. Keys and ids make the repetition harmless.
                write(made)
        except totemic.NotDoneError as refusal:
            expect(refusal.reason == "FULL" and cause in str(refusal), f"the refusal names the {cause}: {refusal}")
            break
    return made


def is_made(write: Callable[[int], object]) -> bool:
    try:
        write(0)
    except totemic.NotDoneError as refusal:
        expect(refusal.reason == "FULL", f"the refusal is FULL: {refusal}")
        return False
    return True


def work_while_full(cluster: Cluster, entries: int) -> None:
    with cluster.client() as client:
        first = client.map("first")
        for value in (os.urandom(VALUE_BYTES) for _ in range(3)):
            for i in range(entries):
                first.put(f"old {i}", value)
        expect(first.size() == entries, "the map has all entries")
        expect(all(entry.value == value for _, entry in first.items()), "each entry has its last value")
        with client.lock("nightly"):
            say(f"replaced {entries} values three times, read them, and took a lock")
    backup = cluster.work / f"backup-{time.monotonic_ns()}"
    cluster.command("data", "backup", str(backup), f"--folder={cluster.work}/keepers/operators")
    say(f"took a backup of {backup.stat().st_size >> 20} MiB")


def make_room(cluster: Cluster, jobs: int) -> None:
    with cluster.client() as client:
        client.map("second").remove_prefix("old")
        client.topic("first").set_limit(1 << 20)
        queue = client.queue("first")
        expect(queue.counts().ready == jobs, "the queue has all jobs")
        with queue.consume(lambda _: None, slots=8):
            await_that("all jobs are done", lambda: queue.counts().ready + queue.counts().claimed == 0)
        for write in writers_of(client, "new"):
            await_that("a write is made again", partial(is_made, write), 10)
    say("removed entries, events and jobs, and wrote to each state again")


def check(cluster: Cluster, cause: str) -> None:
    cluster.start()
    with cluster.client() as client, ThreadPoolExecutor(6) as threads:
        for name in ("first", "second"):
            client.topic(name).publish(b"")
            client.topic(name).set_limit(256 << 20)
        made = list(threads.map(lambda write: fill(write, cause), writers_of(client, "old")))
    say(f"all refuse for the {cause} after {sum(made) * VALUE_BYTES >> 20} MiB: {made}")
    expect(min(made) > 0, "each state has got data")
    for node in NODES:
        log = cluster.log(node).read_text()
        expect("Nearly full" in log.split("was refused")[0], f"the log of keeper {node} warns before it refuses")
    status = subprocess.run(["./totemic", "status", "--node", "127.0.0.1:7626"], capture_output=True, text=True).stdout
    expect("To make room" in " ".join(status.split()), f"the status warns: {status}")

    with another_program(cluster) if cause == "disk" else contextlib.nullcontext():
        work_while_full(cluster, made[0])
        cluster.await_ready()
        make_room(cluster, made[1])
        cluster.kill()
        cluster.start()
        with cluster.client() as client:
            expect(client.map("first").size() == made[0] + 1, "the map has all entries after a restart")
            expect(client.queue("second").counts().ready == made[4] + 1, "the queue has all jobs after a restart")
            expect(client.map("first").remove("old 0"), "an entry can be removed after a restart")
        say("killed and started all keepers, which have lost nothing")
    for node in NODES:
        expect("cannot be written" not in cluster.log(node).read_text(), f"no write of keeper {node} has failed")


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    limits = parser.add_mutually_exclusive_group(required=True)
    limits.add_argument("--disk", type=int, metavar="MIB", help="the size of each keeper's disk")
    limits.add_argument("--memory", type=int, metavar="MIB", help="the limit of each keeper's memory; needs root")
    arguments = parser.parse_args()
    with contextlib.ExitStack() as ends:
        cluster = Cluster(Path(ends.enter_context(tempfile.TemporaryDirectory())), ends)
        if arguments.disk:
            cluster.limit_disks(arguments.disk)
        else:
            cluster.limit_memory(arguments.memory)
        ends.callback(cluster.kill)
        try:
            check(cluster, "disk" if arguments.disk else "budget")
        except BaseException:
            for node in NODES:
                print(f"--- keeper {node}\n{cluster.log(node).read_text()[-3000:]}")
            raise


if __name__ == "__main__":
    main()
