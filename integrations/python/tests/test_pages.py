# Copyright 2026 the Totemic authors.
# SPDX-License-Identifier: Apache-2.0
"""Pages and counts of a prefix. Needs a keeper, as test_client.py does."""

from __future__ import annotations

from keeper_test import KeeperTest


class PageTest(KeeperTest):
    def test_pages_follow_each_other_in_the_order_of_the_keys(self) -> None:
        entries = self.client.map(self.name)
        for key in ("a/é", "a/9", "a/B", "a/10", "a/a", "a", "b/1", 7):
            entries.put(key, 0)

        def keys(after: str | None) -> list[str]:
            return [key for key, _ in entries.items("a/", after=after, limit=2)]

        self.assertEqual([keys(None), keys("a/9"), keys("a/a")], [["a/10", "a/9"], ["a/B", "a/a"], ["a/é"]])
        self.assertEqual([entries.size("a/"), entries.size(""), entries.size("c"), entries.size()], [5, 7, 0, 8])

    def test_a_page_may_take_several_answers(self) -> None:
        entries = self.client.map(self.name)
        for number in range(8):
            entries.put(f"key-{number}", "x" * 200_000)
        page = entries.items("key-", after="key-0", limit=5)
        self.assertEqual([key for key, _ in page], [f"key-{number}" for number in range(1, 6)])

    def test_what_would_never_end_a_loop_is_refused(self) -> None:
        items = self.client.map(self.name).items
        self.assertRaisesRegex(ValueError, "limit is 0", items, limit=0)
        self.assertRaisesRegex(TypeError, "after must be a str", items, "a/", after=7)
