# Copyright 2026 the Totemic authors.
# SPDX-License-Identifier: Apache-2.0
"""The driver of the Python client for failures.py. Each client has a process of its own, as in a real crowd."""

import logging
import multiprocessing
import os
import sys
import threading
import time

import totemic

IS_HELD, WAS_SUSPENDED, HAS_WRITTEN, FAILURES = range(4)
name, servers = sys.argv[1:3]
count, timeout, pause = map(int, sys.argv[3:6])
processes = multiprocessing.get_context("fork")
figures = [processes.RawArray("i", count) for _ in range(4)]


def observe(number: int, lock: totemic.Lock) -> None:
    while True:
        figures[IS_HELD][number] = is_held = lock.is_held
        if not is_held:
            figures[WAS_SUSPENDED][number] = 1
        time.sleep(0.2)


def serve(number: int) -> None:
    key = f"{name} {number}"
    try:
        client = totemic.Client(servers, name=key, timeout=timeout, prefix=os.environ["PREFIX"])
        threading.Thread(target=observe, args=(number, client.lock(key)), daemon=True).start()
        counts, entry = client.map("counts"), None
        while True:
            entry = totemic.Entry(1, counts.replace(key, entry, 1))
            figures[HAS_WRITTEN][number] = 1
            time.sleep(pause)
    except totemic.TotemicError as failure:
        logging.error("%s: %r", key, failure)
        figures[FAILURES][number] += 1


if __name__ == "__main__":
    logging.basicConfig(format="%(asctime)s %(message)s")
    for each in range(count):
        processes.Process(target=serve, args=(each,), daemon=True).start()
    for _ in sys.stdin:
        sums = [sum(each) for each in figures]
        figures[WAS_SUSPENDED][:] = figures[HAS_WRITTEN][:] = [0] * count
        print(*sums, flush=True)
