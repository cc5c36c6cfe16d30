# Copyright 2026 the Totemic authors.
# SPDX-License-Identifier: Apache-2.0
"""Locks of many threads share requests. Needs a keeper, as test_client.py does."""

from __future__ import annotations

import time
import unittest
from concurrent.futures import ThreadPoolExecutor

from keeper_test import KeeperTest

from totemic._base import Json
from totemic._errors import refusal
from totemic._sharing import SharedCalls


def echo(call: Json) -> Json:
    time.sleep(0.05)
    return {"answer": "done", **call}


class SharedCallsTest(unittest.TestCase):
    def answers(self, calls: SharedCalls) -> list[Json]:
        with ThreadPoolExecutor(8) as threads:
            return list(threads.map(lambda number: calls.make({"id": number}), range(8)))

    def test_each_thread_gets_its_own_answer(self) -> None:
        sizes: list[int] = []

        def together(calls: list[Json]) -> Json:
            sizes.append(len(calls))
            return {"answer": "answers", "answers": [{"answer": "done", **each} for each in calls]}

        self.assertEqual([each["id"] for each in self.answers(SharedCalls(echo, together))], list(range(8)))
        self.assertGreater(max(sizes), 1)

    def test_the_calls_of_a_refused_batch_are_made_alone(self) -> None:
        calls = SharedCalls(echo, lambda _: refusal("REFUSED", "one call is wrong"))
        self.assertEqual([each["id"] for each in self.answers(calls)], list(range(8)))


class ManyLocksTest(KeeperTest):
    def test_each_lock_has_one_holder(self) -> None:
        counts = [0] * 4

        def count(number: int) -> None:
            with self.client.lock(f"{self.name}-{number % 4}", timeout=30):
                before = counts[number % 4]
                time.sleep(0.002)
                counts[number % 4] = before + 1

        with ThreadPoolExecutor(16) as threads:
            list(threads.map(count, range(200)))
        self.assertEqual(counts, [50] * 4)
