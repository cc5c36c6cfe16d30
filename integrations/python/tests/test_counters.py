# Copyright 2026 the Totemic authors.
# SPDX-License-Identifier: Apache-2.0
"""Additions, and writes of many threads that share their requests. Needs a keeper, as test_client.py does."""

from __future__ import annotations

from concurrent.futures import ThreadPoolExecutor

from keeper_test import KeeperTest

import totemic


class CounterTest(KeeperTest):
    def test_each_thread_gets_its_own_sum(self) -> None:
        counts = self.client.map(self.name)
        with ThreadPoolExecutor(16) as threads:
            sums = list(threads.map(lambda _: counts.add("visits"), range(200)))
        self.assertEqual(sorted(sums), list(range(1, 201)))
        self.assertEqual(counts.add("visits", -250), -50)
        self.assertEqual(counts.get("visits"), -50)

    def test_what_is_no_sum_is_refused(self) -> None:
        counts = self.client.map(self.name)
        for value in ("Ada", 1.5, 2**63 - 1):
            counts.put("key", value)
            self.assertRaisesRegex(totemic.NotDoneError, "no whole number", counts.add, "key")
            self.assertEqual(counts.get("key"), value)

    def test_a_refused_write_fails_only_its_own_thread(self) -> None:
        counts = self.client.map(self.name)
        counts.put("name", "Ada")

        def is_added(number: int) -> bool:
            try:
                counts.add("name" if number % 3 == 0 else "visits")
            except totemic.NotDoneError:
                return False
            return True

        with ThreadPoolExecutor(16) as threads:
            self.assertEqual(list(threads.map(is_added, range(90))), [number % 3 != 0 for number in range(90)])
        self.assertEqual(counts.get("visits"), 60)

    def test_long_values_of_many_threads_all_arrive(self) -> None:
        entries = self.client.map(self.name)
        values = {f"key-{number}": str(number % 10) * 300_000 for number in range(16)}
        with ThreadPoolExecutor(16) as threads:
            versions = list(threads.map(entries.put, values, values.values()))
        self.assertEqual(len(set(versions)), 16)
        self.assertEqual({key: entry.value for key, entry in entries.items()}, values)
