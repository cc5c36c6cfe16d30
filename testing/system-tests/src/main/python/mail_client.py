# Copyright 2026 the Totemic authors.
# SPDX-License-Identifier: Apache-2.0
"""Does in Python what MailClient.java does, also with the client of the last release. The arguments are the servers."""

import os
import struct
import sys
import threading
import time
from collections.abc import Callable

import totemic

PAUSE_S = 0.02

rest = threading.Event()
printing = threading.Lock()


def report(text: str) -> None:
    with printing:
        print("@bench", text, flush=True)


def numbers_of(place: str) -> str:
    """The life and the index of a place or a fencing token, as Java prints them."""
    life, index = struct.unpack(">qq", bytes.fromhex(place))
    return f"{life} {index}"


def new_name() -> str:
    return f"{time.monotonic_ns():x}-{os.getpid()}"


def write(client: totemic.Client) -> None:
    key = new_name()
    client.map("settings").put(key, "yes")
    report(f"WRITTEN {key}")


def put_job(client: totemic.Client) -> None:
    mail = new_name()
    client.queue("mails").put(mail)
    report(f"QUEUED {mail}")


def hold(client: totemic.Client) -> None:
    """Reports when the lock was certainly held, by the clock that the processes of a host share."""
    with client.lock("outbox", timeout=3) as lock:
        began = time.monotonic_ns()
        time.sleep(PAUSE_S)
        until = time.monotonic_ns()
        if lock.is_held:
            report(f"HELD {began} {until} {numbers_of(lock.token)}")


def repeat(call: Callable[[totemic.Client], None], client: totemic.Client) -> None:
    while not rest.wait(PAUSE_S):
        try:
            call(client)
        except totemic.BusyError:
            pass
        except totemic.TotemicError as failure:
            report("FAILED")
            print(failure, file=sys.stderr)
    report("RESTING")


def listen(client: totemic.Client) -> None:
    with client.topic("sent").subscribe(from_oldest=True) as events:
        for event in events:
            report(f"HEARD {event.value} {numbers_of(event.place)}")


def main() -> None:
    client = totemic.Client(sys.argv[1:], token_file="client-token")
    client.queue("mails").consume(lambda job: client.topic("sent").publish(job.value), slots=4)
    threading.Thread(target=listen, args=(client,)).start()
    for call in (write, put_job, hold):
        threading.Thread(target=repeat, args=(call, client)).start()
    # The only command is REST.
    for _ in sys.stdin:
        rest.set()
    os._exit(0)


main()
