# Copyright 2026 the Totemic authors.
# SPDX-License-Identifier: Apache-2.0
"""Writes that depend on the entry that they replace. Needs a keeper, as test_client.py does."""

from __future__ import annotations

import time

from keeper_test import KeeperTest

import totemic
from totemic import Change


class RewriteTest(KeeperTest):
    def test_a_function_and_a_version_keep_the_lifetime(self) -> None:
        entries = self.client.map(self.name)
        entries.write([Change.put(key, 1, ttl=2) for key in ("update", "replace", "longer", "put")])
        entries.update("update", lambda count: count + 1)
        entries.replace("replace", entries.entry("replace"), 2)
        entries.replace("longer", entries.entry("longer"), 2, ttl=600)
        entries.put("put", 2)
        deadline = time.monotonic() + 20
        while entries.size() > 2 and time.monotonic() < deadline:
            time.sleep(0.1)
        self.assertEqual([key for key, _ in entries.items()], ["longer", "put"])

    def test_a_transfer_to_the_same_account_is_refused(self) -> None:
        accounts = self.client.map(self.name)
        seen = totemic.Entry(100, accounts.put("ada", 100))
        transfer = [Change.put("ada", 70).expecting(seen), Change.put("ada", 130).expecting(seen)]
        self.assertRaisesRegex(totemic.NotDoneError, "key ada twice", accounts.write, transfer)
        self.assertEqual(accounts.entry("ada"), seen)
