# Copyright 2026 the Totemic authors.
# SPDX-License-Identifier: Apache-2.0
"""How locks and programs end."""

from __future__ import annotations

import subprocess
import sys

from keeper_test import KeeperTest

import totemic


class EndingsTest(KeeperTest):
    def run_program(self, last_line: str) -> None:
        program = f"""
import atexit, threading, time, totemic
atexit.register(lambda: client.map("{self.name}").put("at exit", 1))
client = totemic.Client(session_timeout=60)
client.lock("{self.name}")
{last_line}
"""
        subprocess.run([sys.executable, "-c", program], check=True, timeout=60)
        self.assertEqual(self.other.map(self.name).get("at exit"), 1)

    def test_a_program_that_ends_passes_its_lock_on(self) -> None:
        self.run_program("")
        self.other.lock(self.name, timeout=5).release()

    def test_a_program_keeps_its_lock_while_a_daemon_thread_may_work_under_it(self) -> None:
        self.run_program("threading.Thread(target=time.sleep, args=(60,), daemon=True).start()")
        self.assertRaises(totemic.BusyError, self.other.lock, self.name, timeout=0.3)

    def test_a_release_tells_of_a_loss_once_and_hides_no_other_exception(self) -> None:
        first, second = self.client.lock(self.name), self.client.lock(self.name + " too")
        self.client.close()
        self.assertRaises(totemic.LockLostError, first.release)
        first.release()
        with self.assertRaises(KeyError):
            try:
                raise KeyError
            finally:
                second.release()
