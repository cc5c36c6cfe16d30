# Copyright 2026 the Totemic authors.
# SPDX-License-Identifier: Apache-2.0
"""The stories of TermContractTest: what the first holder writes comes before its successor reads, or never."""

from __future__ import annotations

import contextlib
import os
import signal
import subprocess
import sys
import threading
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor

from keeper_test import KeeperTest

import totemic

KINDS = ("lock", "office", "office of another thread", "job")
POINTS = ("read", "write", "end")
STORIES = [(kind, point, is_late) for kind in KINDS for point in POINTS for is_late in (False, True)]
Step = Callable[[str], None]


def enter(client: totemic.Client, kind: str, name: str, step: Step) -> None:
    """Has the step run in a term, and gives it the token."""
    if kind == "job":
        client.queue(name).consume(lambda job: step(job.token))
        return
    with (
        contextlib.suppress(totemic.TotemicError),
        client.lock(name) if kind == "lock" else client.election(name) as term,
    ):
        if kind == "office of another thread":
            with ThreadPoolExecutor(1) as pool:
                pool.submit(lambda: term.is_held and step(term.token)).result()
        else:
            step(term.token)


def first_process(url: str, prefix: str) -> None:
    """Says when it stands at a point, and goes on at a line of its input."""
    client = totemic.Client(url, session_timeout=6)
    gates = {False: threading.Event(), True: threading.Event()}

    def tell(number: int, kind: str, point: str, is_late: bool) -> None:
        name = f"{prefix}-{number}"
        tokens: list[str] = []

        def stand_at(here: str) -> None:
            if here == point:
                os.write(1, f"{number} {tokens[0]}\n".encode())
                gates[is_late].wait()

        def step(token: str) -> None:
            tokens.append(token)
            with contextlib.suppress(totemic.TotemicError):
                if len(tokens) == 1:
                    stand_at("read")
                    client.map(prefix).get(name)
                    stand_at("write")
                    client.map(prefix).put(name, "first")
                    stand_at("end")

        enter(client, kind, name, step)

    threads = [threading.Thread(target=tell, args=(number, *story)) for number, story in enumerate(STORIES)]
    for thread in threads:
        thread.start()
    for line in sys.stdin:
        if line == "close\n":
            threading.Thread(target=client.close).start()
        else:
            gates[line == "late\n"].set()
    for thread in threads:
        thread.join()
    client.close()


class TermsTest(KeeperTest):
    def test_a_write_comes_before_the_next_term_or_never(self) -> None:
        with ThreadPoolExecutor() as pool:
            for done in [pool.submit(self.run_stories, fault) for fault in ("cut", "pause", "kill", "close")]:
                done.result()

    def run_stories(self, fault: str) -> None:
        prefix = f"{self.name}-{fault}"
        values = self.other.map(prefix)
        jobs = [self.other.queue(f"{prefix}-{number}") for number, story in enumerate(STORIES) if story[0] == "job"]
        url = self.relay.url if fault == "cut" else os.environ["TOTEMIC_SERVERS"]
        command = [sys.executable, __file__, url, prefix]
        environment = {**os.environ, "PYTHONPATH": os.pathsep.join(sys.path)}
        with subprocess.Popen(
            command, stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True, bufsize=1, env=environment
        ) as first:
            try:
                assert first.stdin and first.stdout
                for queue in jobs:
                    queue.put("job")
                tokens = dict(first.stdout.readline().split() for _ in STORIES)
                seen = self.follow(prefix)
                self.inject(fault, first)
                self.until(lambda: len(seen) >= len(STORIES) - (len(jobs) if fault == "close" else 0))
                if fault == "cut":
                    self.relay.is_cut = False
                if fault != "kill":
                    first.send_signal(signal.SIGCONT)
                    first.communicate("at once\nlate\n", timeout=60)
            finally:
                first.kill()
        for queue in jobs:
            queue.put("next")
        self.until(lambda: len(seen) == len(STORIES))
        for number, story in enumerate(STORIES):
            token, before = seen[number]
            self.assertEqual(values.get(f"{prefix}-{number}"), "second", (fault, story))
            self.assertGreater(token, tokens[str(number)], (fault, story))
            if story[1] == "end":
                self.assertEqual(before, "first", (fault, story))

    def follow(self, prefix: str) -> dict[int, tuple[str, object]]:
        """Starts the second terms, each of which notes its token and what it has read."""
        seen: dict[int, tuple[str, object]] = {}
        values = self.other.map(prefix)

        def step_of(number: int) -> Step:
            def step(token: str) -> None:
                if number not in seen:
                    before = values.get(f"{prefix}-{number}")
                    values.put(f"{prefix}-{number}", "second")
                    seen[number] = (token, before)

            return step

        for number, story in enumerate(STORIES):
            arguments = (self.other, story[0], f"{prefix}-{number}", step_of(number))
            threading.Thread(target=enter, args=arguments, daemon=True).start()
        return seen

    def inject(self, fault: str, first: subprocess.Popen[str]) -> None:
        assert first.stdin
        if fault == "cut":
            self.relay.is_cut = True
            first.stdin.write("at once\n")
        elif fault == "close":
            first.stdin.write("close\nat once\n")
        else:
            first.send_signal(signal.SIGKILL if fault == "kill" else signal.SIGSTOP)


if __name__ == "__main__":
    first_process(*sys.argv[1:])
