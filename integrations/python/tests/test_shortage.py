# Copyright 2026 the Totemic authors.
# SPDX-License-Identifier: Apache-2.0
"""A client whose process may start no thread for a while, and one that loses its way to a keeper."""

from __future__ import annotations

import contextlib
import threading
import unittest.mock
from collections.abc import Iterator

from keeper_test import KeeperTest, Relay

import totemic


@contextlib.contextmanager
def refusing(kind: str = "") -> Iterator[list[str]]:
    """Refuses the client's threads whose name begins like this, as Python does, and lists them."""
    start, refused = threading.Thread.start, []

    def unless_refused(thread: threading.Thread) -> None:
        if thread.name.startswith("totemic-" + kind):
            refused.append(thread.name)
            raise RuntimeError("can't start new thread")
        start(thread)

    with unittest.mock.patch.object(threading.Thread, "start", unless_refused):
        yield refused


class ShortageTest(KeeperTest):
    def test_an_office_outlasts_broken_connections_without_threads(self) -> None:
        lead = self.client.election(self.name)
        attachment = self.client._attachment
        session = attachment.session
        for kind in ("", "heartbeats"):
            with self.subTest(kind), refusing(kind) as refused:
                self.relay.break_connections()
                self.until(lambda: len(refused) > 2 and "may start no thread" in attachment.trouble())
            self.client.map(self.name).put("tea", 1)
            self.until(lambda: lead.is_held and not attachment.obstacles)
        self.assertIs(attachment.session, session)

    def test_a_job_waits_for_its_thread(self) -> None:
        queue, attempts = self.client.queue(self.name), []
        with queue.consume(lambda job: attempts.append(job.attempt)):
            with refusing("job") as refused:
                queue.put("tea")
                self.until(lambda: len(refused) > 1)
            self.until(lambda: attempts)
        self.assertEqual(attempts, [1])

    def test_an_interrupted_release_is_made_later(self) -> None:
        lock = self.client.lock(self.name)
        interrupted = unittest.mock.patch.object(self.client._context, "await_term", side_effect=KeyboardInterrupt)
        with refusing("release"), interrupted:
            self.assertRaises(KeyboardInterrupt, lock.release)
        self.other.lock(self.name, timeout=20).release()

    def test_what_cannot_begin_names_the_cause(self) -> None:
        queue = self.client.queue(self.name)
        with refusing("consumer"):
            self.assertRaisesRegex(totemic.NotDoneError, "may start no thread", queue.consume, print)
        with refusing():
            self.assertRaisesRegex(totemic.NotDoneError, "may start no thread", totemic.Client)

    def test_a_second_way_to_the_same_node_is_taken(self) -> None:
        ways = {way.url: way for way in (Relay(), Relay())}
        for way in ways.values():
            self.addCleanup(way.listener.close)
        with totemic.Client(list(ways)) as client:
            lead, attachment = client.election(self.name), client._attachment
            first = attachment.place
            assert first
            ways[first.server.url].end()
            self.until(lambda: attachment.place not in (None, first) and lead.is_held)
            self.assertIs(attachment.session, first.session)
