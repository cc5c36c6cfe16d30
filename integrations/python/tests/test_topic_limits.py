# Copyright 2026 the Totemic authors.
# SPDX-License-Identifier: Apache-2.0
"""The limits of topics. Needs a keeper, as test_client.py does."""

from __future__ import annotations

from keeper_test import KeeperTest


class TopicLimitTest(KeeperTest):
    def test_a_limit_that_is_left_out_stays(self) -> None:
        topic = self.client.topic(self.name)
        topic.set_limit(events=2)
        topic.set_limit(100_000)
        topic.set_limit(seconds=3600)
        for number in range(3):
            topic.publish(number)
        self.assertEqual(topic.limit(), 100_000)
        with topic.subscribe(from_oldest=True) as events:
            self.assertEqual(next(iter(events)).value, 1)

        topic.set_limit(0)
        self.assertEqual(topic.limit(), 0)
