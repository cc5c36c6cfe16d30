# Copyright 2026 the Totemic authors.
# SPDX-License-Identifier: Apache-2.0
"""The users of the shop in the rehearsal, and the checks of what they were told. Times are seconds since 1970."""

import itertools
import json
import socket
import subprocess
import sys
import threading
import time
import urllib.error
import urllib.parse
import urllib.request
from pathlib import Path
from typing import NamedTuple

CALLS = Path("calls")
PIECES = 1_000_000
FENCED_OFF = 409
NO_ANSWER = 0
PAUSE_S = 0.2
MAILS_WITHIN_S = 90


class Call(NamedTuple):
    began: float
    ended: float
    kind: str
    key: str
    status: int


def ask(method: str, path: str, first: int = 0) -> tuple[int, str]:
    """Like a load balancer, this tries the other instance if one takes no connections."""
    for instance in (first % 2, (first + 1) % 2):
        request = urllib.request.Request(f"http://127.0.0.1:{8081 + instance}{path}", method=method)
        try:
            with urllib.request.urlopen(request, timeout=45) as answer:
                return answer.status, answer.read().decode()
        except urllib.error.HTTPError as refusal:
            return refusal.code, ""
        except OSError as failure:
            if not isinstance(getattr(failure, "reason", None), ConnectionRefusedError):
                break
    return NO_ANSWER, ""


def user(kind: str, name: str) -> None:
    for number in itertools.count():
        key = f"{name}-{number}"
        path = f"/orders/{key}?item=tea" if kind == "order" else f"/prices/{key}?cents={number}"
        began = time.time()
        status, _ = ask("PUT", path, number)
        with CALLS.open("a") as log:
            log.write(f"{began:.3f} {time.time():.3f} {kind} {key} {status}\n")
        time.sleep(PAUSE_S)


def work() -> None:
    while ask("PUT", "/prices/tea?cents=350")[0] != 200:
        time.sleep(PAUSE_S)
    for kind, name in (("order", "a"), ("order", "b"), ("price", "p")):
        threading.Thread(target=user, args=(kind, name)).start()


def flood(address: str) -> None:
    sender = socket.socket(socket.AF_INET, socket.SOCK_DGRAM)
    while True:
        for _ in range(5):
            sender.sendto(bytes(1400), (address, 9))
        time.sleep(0.01)


def calls(since: float) -> list[Call]:
    rows = (line.split() for line in CALLS.read_text().splitlines())
    return [Call(float(row[0]), float(row[1]), row[2], row[3], int(row[4])) for row in rows if float(row[1]) >= since]


def query(sql: str) -> list[str]:
    command = ["runuser", "-u", "postgres", "--", "psql", "-At", "shop", "-c", sql]
    return subprocess.run(command, check=True, capture_output=True, text=True, cwd="/").stdout.split()


def is_given_up(call: Call) -> bool:
    windows = Path("given-up").read_text().splitlines() if Path("given-up").exists() else []
    return any(float(since) <= call.ended and call.began <= float(until) for since, until in map(str.split, windows))


def check(since: float) -> None:
    made = calls(since)
    confirmed = [call for call in made if call.status == 200]
    orders = {call.key for call in confirmed if call.kind == "order"}
    kept = [call for call in confirmed if not is_given_up(call)]
    to_mail = orders & {call.key for call in kept}
    deadline = time.monotonic() + MAILS_WITHIN_S
    while (unmailed := to_mail - set(query("select order_id from mails"))) and time.monotonic() < deadline:
        time.sleep(1)
    findings = {
        "lost orders": orders - set(query("select id from orders")),
        "orders without a mail": unmailed,
        "lost prices": {
            call.key
            for call in kept
            if call.kind == "price" and ask("GET", f"/prices/{call.key}") != (200, call.key.split("-")[1])
        },
        "orders that met a second holder": {call.key for call in made if call.status == FENCED_OFF},
        "wrong counts of the stock": set(query(f"select {PIECES} - pieces - (select count(*) from orders) from stock"))
        - {"0"},
    }
    problems = [f"{len(keys)} {what}, such as {min(keys)}" for what, keys in findings.items() if keys]
    print("; ".join(problems))
    sys.exit(1 if problems else 0)


def served(since: float) -> None:
    """Succeeds if the last calls of each user, which have gone to both instances, were confirmed."""
    recent = [call for call in calls(since) if call.began >= since]
    last = [[call.status for call in recent if call.key.startswith(name)][-4:] for name in "abp"]
    sys.exit(0 if last == [[200] * 4] * 3 else 1)


def felt(since: float) -> None:
    made = calls(since)
    failed = sum(call.status != 200 for call in made)
    longest = 0.0
    for name in "abp":
        ends = [since] + [call.ended for call in made if call.status == 200 and call.key.startswith(name)]
        longest = max(longest, *(later - earlier for earlier, later in zip(ends, ends[1:])))
    print(f"{failed} of {len(made)} calls failed, and a user went without a result for up to {longest:.1f} s")


def alerts(since: float) -> None:
    """Prints those that have fired at any time since then, or just before."""
    firing = f'count_over_time(ALERTS{{alertstate="firing"}}[{int(time.time() - since) + 5}s])'
    with urllib.request.urlopen("http://127.0.0.1:9090/api/v1/query?query=" + urllib.parse.quote(firing)) as answer:
        print(*sorted({each["metric"]["alertname"] for each in json.load(answer)["data"]["result"]}), sep="\n")


if __name__ == "__main__":
    if sys.argv[1] == "work":
        work()
    elif sys.argv[1] == "flood":
        flood(sys.argv[2])
    else:
        {"check": check, "served": served, "felt": felt, "alerts": alerts}[sys.argv[1]](float(sys.argv[2]))
