# Copyright 2026 the Totemic authors.
# SPDX-License-Identifier: Apache-2.0
"""Does in Python what Rival.java does. The arguments are a name and the servers; the one named cut takes no jobs."""

import os
import sys
import threading
import time
from collections.abc import Callable

import totemic

name = sys.argv[1]
stop = threading.Event()
printing = threading.Lock()


def report(text: str) -> None:
    with printing:
        print("@bench", text, flush=True)


def hold(lock: totemic.Lock) -> None:
    """The clock is read before the lock is asked, so the lock was certainly held until each time that is reported."""
    began = until = time.monotonic_ns()
    while (now := time.monotonic_ns()) < began + 1_500_000_000 and lock.is_held:
        until = now
        time.sleep(0.02)
    report(f"HELD {lock.name} {lock.token} {began} {until} {name}")
    lock.check()


def count(client: totemic.Client) -> None:
    with client.lock("shared-lock") as lock:
        counter = client.map("shared")
        counter.guard(lock)
        value = (counter.get("count") or 0) + 1
        counter.put("count", value, fence=lock)
        report(f"RAISED {value}")
        hold(lock)


def lead(client: totemic.Client) -> None:
    with client.election("shared-office") as office:
        hold(office)


def produce(client: totemic.Client) -> None:
    client.queue("shared").put(f"{name}/{time.monotonic_ns()}")
    report("OFFERED")
    stop.wait(2)


def work(job: totemic.Job) -> None:
    report(f"WORKED {job.value} {name}")
    time.sleep(1)


def repeat(step: Callable[[totemic.Client], None], client: totemic.Client) -> None:
    while not stop.is_set():
        try:
            step(client)
        except Exception as failure:
            is_expected = name == "cut" and isinstance(failure, totemic.TotemicError)
            report(f"{'SUFFERED' if is_expected else 'FAILED'} Python: {failure!r}")
            stop.wait(1)


def main() -> None:
    with totemic.Client(sys.argv[2:], token_file="client-token", ca_file="server.pem", name=name) as client:
        steps = [count, lead] if name == "cut" else [count, lead, produce]
        threads = [threading.Thread(target=repeat, args=(step, client)) for step in steps]
        consumer = None if name == "cut" else client.queue("shared").consume(work)
        for thread in threads:
            thread.start()
        report("SETTLED")
        if not sys.stdin.readline():
            os._exit(1)
        stop.set()
        for thread in threads:
            thread.join()
        if consumer:
            consumer.close()
    report("STOPPED")


main()
