# Copyright 2026 the Totemic authors.
# SPDX-License-Identifier: Apache-2.0
"""The callers of `totemic bench ways`. The arguments are the keepers. The first byte of a value names its caller."""

from __future__ import annotations

import sys
import threading
import time
from concurrent.futures import ThreadPoolExecutor

import totemic

CALLERS_MAX = 32


class Callers:
    def __init__(self, client: totemic.Client) -> None:
        self._client = client
        self._map, self._queue = client.map("python-map"), client.queue("python-queue")
        self._topic = client.topic("python-topic")
        self._arrivals = [threading.Semaphore(0) for _ in range(CALLERS_MAX)]
        self._threads = ThreadPoolExecutor(CALLERS_MAX)
        self._queue.consume(lambda job: self._arrivals[job.value[0]].release(), slots=CALLERS_MAX)
        events = self._topic.subscribe(after=self._topic.last_place())
        threading.Thread(target=self._listen, args=[events], daemon=True).start()

    def _listen(self, events: totemic.Subscription) -> None:
        for event in events:
            self._arrivals[event.value[0]].release()

    def _call(self, service: str, caller: int, value: bytes) -> None:
        if service == "MAP":
            self._map.put(f"key-{caller}", value)
        elif service == "LOCK":
            self._client.lock(f"python-{caller}").release()
        else:
            if service == "QUEUE":
                self._queue.put(value)
            else:
                self._topic.publish(value)
            if not self._arrivals[caller].acquire(timeout=30):
                raise TimeoutError(f"a value in the {service} has not arrived")

    def rate(self, service: str, size: int, callers: int, seconds: float) -> float:
        began = time.monotonic()

        def repeat(caller: int) -> int:
            calls, value = 0, bytes([caller]) * size
            while calls == 0 or time.monotonic() - began < seconds:
                self._call(service, caller, value)
                calls += 1
            return calls

        return sum(self._threads.map(repeat, range(callers))) / (time.monotonic() - began)


def main() -> None:
    with totemic.Client(sys.argv[1:], token_file="client-token", ca_file="server.pem") as client:
        callers = Callers(client)
        for line in sys.stdin:
            _, _, service, size, count, millis = line.split()
            print("@bench RATE", callers.rate(service, int(size), int(count), int(millis) / 1000), flush=True)


if __name__ == "__main__":
    main()
