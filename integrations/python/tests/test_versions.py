# Copyright 2026 the Totemic authors.
# SPDX-License-Identifier: Apache-2.0
"""The client beside nodes that are too old for it. Needs a keeper, as test_client.py does."""

from __future__ import annotations

import unittest.mock

from keeper_test import Json, KeeperTest, Send

import totemic
from totemic._http import Server


class OutdatedNodeTest(KeeperTest):
    def test_it_is_refused_with_the_way_up(self) -> None:
        self.client.close()
        self.other.close()
        opened: Json = {"answer": "session-opened", "session": "s", "node": 1}
        for answer in (
            {**opened, "version": 7, "resumable": True},
            {**opened, "version": 8},
            {"answer": "not-done", "reason": "REFUSED", "explanation": "HTTP 400: /version: this field is unknown"},
        ):
            with unittest.mock.patch.object(Server, "post", return_value=answer):
                with self.assertRaisesRegex(totemic.NotDoneError, "upgrade all nodes to 0.6 first") as refused:
                    totemic.Client()
                self.assertEqual(refused.exception.reason, "REFUSED")

    def test_a_session_moves_past_it(self) -> None:
        checks: list[Json] = []
        resumed_after: list[int] = []

        def with_outdated_node(url: str, name: str, fields: Json, send: Send) -> Json:
            """The first three checks reach node 99."""
            if name == "check-states":
                checks.append(fields)
                return {**send(), "node": 99} if len(checks) <= 3 else send()
            if name == "resume-session":
                resumed_after.append(len(checks))
                if len(checks) <= 3:
                    return {"answer": "session-opened", "session": "s", "node": 99, "version": 7, "resumable": True}
            return send()

        with self.client.lock(self.name) as lock:
            self.intercept(self.client, with_outdated_node)
            self.move()
            self.until(lambda: lock.is_held)
        self.assertEqual(resumed_after, [1, 4])
