# Copyright 2026 the Totemic authors.
# SPDX-License-Identifier: Apache-2.0
"""The driver of the commands for failures.py: totemic lock holds, and totemic data put writes.

Each command starts a JVM. So there is only one client, and it writes once after each report.
"""

from __future__ import annotations

import os
import subprocess
import sys
import threading
from pathlib import Path

TOTEMIC = Path(__file__).resolve().parents[2] / "totemic"
name, servers, _, timeout = sys.argv[1:5]
prefix, key = os.environ["PREFIX"], f"{name} 0"
options = [f"--servers={servers}", f"--server-timeout={timeout}s"]
was_granted = threading.Event()


def observe(holder: subprocess.Popen[str]) -> None:
    for line in holder.stdout or ():
        if line == "granted\n":
            was_granted.set()


def write() -> subprocess.Popen[bytes]:
    # No JVM starts at all without threads, so a shortage is only for the holder.
    command = [f"{TOTEMIC}", "data", "put", *options, prefix + "counts", key, "1", "--json"]
    return subprocess.Popen(command, stdin=subprocess.DEVNULL, stdout=sys.stderr, env={**os.environ, "LD_PRELOAD": ""})


def main() -> None:
    command = [f"{TOTEMIC}", "lock", *options, prefix + key, "--", "sh", "-c", "echo granted; exec cat"]
    with subprocess.Popen(command, stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True) as holder:
        threading.Thread(target=observe, args=(holder,), daemon=True).start()
        writer: subprocess.Popen[bytes] | None = None
        failures = 0
        for _ in sys.stdin:
            has_ended = holder.poll() is not None
            is_held = was_granted.is_set() and not has_ended
            status = writer.poll() if writer else None
            failures += bool(status)
            print(int(is_held), int(not is_held), int(status == 0), failures + has_ended, flush=True)
            if writer is None or status is not None:
                writer = write() if is_held else None
        holder.terminate()
        if writer:
            writer.kill()


if __name__ == "__main__":
    main()
