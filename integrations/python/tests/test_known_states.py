# Copyright 2026 the Totemic authors.
# SPDX-License-Identifier: Apache-2.0
"""A client creates no empty state where the application expects its data."""

from __future__ import annotations

from keeper_test import Json, KeeperTest, Send

import totemic


class KnownStatesTest(KeeperTest):
    def become_another_cluster(self) -> None:
        def as_restored(url: str, name: str, fields: Json, send: Send) -> Json:
            answer = send()
            return {**answer, "cluster": "another"} if answer["answer"] == "session-opened" else answer

        self.intercept(self.client, as_restored)
        with self.assertLogs("totemic", "WARNING") as logged:
            # The first move may have begun before the answers were changed.
            self.move()
            if not logged.output:
                self.move()
        self.assertIn("now cluster another", logged.output[0])

    def test_a_destroyed_map_comes_back_only_for_a_new_object(self) -> None:
        books = self.client.map(self.name)
        books.put("tea", 1)
        self.other.map(self.name).destroy()
        self.assertRaisesRegex(totemic.NotDoneError, "was destroyed", books.get, "tea")
        self.assertIsNone(self.client.map(self.name).get("tea"))

    def test_another_cluster_gets_no_empty_map_until_it_is_destroyed(self) -> None:
        invoices, restored = self.client.map(self.name), self.client.map(self.name + " restored")
        invoices.put("last", 17)
        restored.put("last", 17)
        self.other.map(self.name).destroy()
        self.until(lambda: invoices._path not in getattr(self.client._attachment.session, "states", ()))
        self.become_another_cluster()

        for each in (invoices, self.client.map(self.name)):
            self.assertRaisesRegex(totemic.NotDoneError, "another cluster.*Restore", each.get, "last")
            self.assertRaisesRegex(totemic.NotDoneError, "another cluster.*Restore", each.put, "last", 1)
        self.assertEqual(restored.get("last"), 17)
        invoices.destroy()
        self.client.map(self.name).put("last", 1)

    def test_a_prefix_hides_no_map_unless_the_name_is_written_in_full(self) -> None:
        self.other.map(self.name).put("tea", 3)
        with totemic.Client(prefix="billing/") as billing:
            prices = billing.map(self.name)
            self.assertRaisesRegex(totemic.NotDoneError, f'"../{self.name}"', prices.get, "tea")
            self.assertRaisesRegex(totemic.NotDoneError, f'"billing/{self.name}"', prices.put, "tea", 4)
            self.assertEqual(billing.map("../" + self.name).get("tea"), 3)
            self.assertTrue(billing.queue(self.name).put("of another kind"))
            billing.map("billing/" + self.name).put("tea", 5)
        with totemic.Client(prefix="billing/") as billing:
            self.assertEqual(billing.map(self.name).get("tea"), 5)

    def test_a_fence_under_the_bare_name_stays_in_use(self) -> None:
        stock = self.other.map("billing/" + self.name)
        stock._write("write", {"changes": [], "fence": {"name": self.name, "token": "7" + "0" * 31}})
        with totemic.Client(prefix="billing/") as billing, billing.lock(self.name) as lock:
            self.assertRaisesRegex(totemic.LockLostError, "later holder", billing.map(self.name).guard, lock)
