# Copyright 2026 the Totemic authors.
# SPDX-License-Identifier: Apache-2.0
"""Needs a keeper in TOTEMIC_SERVERS and TOTEMIC_TOKEN_FILE, as `./totemic demo --keepers` prints them."""

from __future__ import annotations

import http
import os
import queue
import signal
import threading
import time
import unittest
import unittest.mock
import uuid
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from decimal import Decimal
from typing import Any

from keeper_test import UNKNOWN, Json, KeeperTest, Relay, Send

import totemic
from totemic._queues import _redelivery


class ClientTest(KeeperTest):
    def test_values_come_back_as_they_were(self) -> None:
        values = ["ü", True, 2**63 - 1, 2**63, b"\x01\x18\x05", uuid.uuid4(), 2.0, 1e-7, Decimal("19.90")]
        values += [list(values), {"$uuid": None, "digest": bytes(16)}, totemic.Int32(7), totemic.Stored(b"\x09")]
        entries = self.client.map(self.name)
        for value in values:
            entries.put("key", value)
            self.assertEqual(repr(entries.get("key")), repr(value))
        for unfit in [(1, 2), {1: 2}, {1}, Decimal("NaN"), http.HTTPStatus.OK]:
            self.assertRaises(TypeError, entries.put, "key", unfit)

    def test_conditions(self) -> None:
        entries = self.client.map(self.name)
        entries.replace("key", None, 1)
        first = entries.entry("key")
        entries.replace("key", first, 2)
        for stale in (None, first):
            with self.assertRaises(totemic.ConditionError) as unmet:
                entries.replace("key", stale, 3)
            self.assertEqual(unmet.exception.current, entries.entry("key"))
        self.assertEqual([entries.remove("key"), entries.remove("key")], [True, False])

    def test_a_write_whose_answer_is_lost_is_made_once(self) -> None:
        entries = self.client.map(self.name)
        self.relay.loses_once = b'"written"'
        version = entries.replace("key", None, 1)
        self.assertIsNone(self.relay.loses_once)
        self.assertEqual(entries.entry("key"), totemic.Entry(1, version))

    def test_a_search_gets_past_a_leaving_node_behind_a_balancer(self) -> None:
        with self.client.lock(self.name) as lock:
            self.relay.leaving_connections = 1
            self.relay.loses_once = b'"status"'
            self.until(lambda: not self.relay.leaving_connections)
            self.client.map(self.name).put("key", 1)
            self.assertTrue(lock.is_held)

    def test_a_large_map_is_read_whole(self) -> None:
        entries = self.client.map(self.name)
        for key in range(5):
            entries.put(key, "x" * 200_000)
        self.assertEqual([key for key, _ in entries.items()], list(range(5)))

    def test_a_lock_passes_on_with_a_greater_token(self) -> None:
        with self.client.lock(self.name) as first:
            self.assertRaises(totemic.BusyError, self.other.lock, self.name, timeout=0)
            self.assertRaises(RuntimeError, self.client.lock, self.name)
        self.assertFalse(first.is_held)
        with self.other.lock(self.name, timeout=5) as second:
            self.assertGreater(second.token, first.token)
            self.other.map(self.name).guard(second)
            self.assertRaises(totemic.LockLostError, self.client.map(self.name).put, "key", 1, fence=first)

    def test_a_lost_release_is_repeated(self) -> None:
        with self.client.lock(self.name):
            self.relay.loses_once = b"/client/release"
        self.other.lock(self.name, timeout=5).release()
        self.assertIsNone(self.relay.loses_once)

    def test_a_stall_costs_nothing(self) -> None:
        started: queue.Queue[totemic.Job] = queue.Queue()
        may_end = threading.Event()
        jobs = self.client.queue(self.name)
        entries = self.client.map(self.name)
        entries.put("here", 1, ephemeral=True)
        jobs.put("long")

        def handle(job: totemic.Job) -> None:
            started.put(job)
            may_end.wait(60)

        with jobs.consume(handle), self.client.lock(self.name) as lock, entries.watch() as watch:
            job = started.get(timeout=30)
            self.assertIsNotNone(watch.poll(30))
            self.relay.is_cut = True
            version = self.other.map(self.name).put("missed", 2)
            time.sleep(2)
            self.relay.is_cut = False
            self.assertEqual(watch.poll(30), ("missed", totemic.Entry(2, version)))
            self.until(lambda: lock.remaining > 3)
            self.assertEqual((entries.get("here"), job.is_lost), (1, False))
            may_end.set()
        self.assertTrue(started.empty())

    def test_a_holder_that_is_cut_off_stops_before_its_successor_begins(self) -> None:
        entries = self.client.map(self.name)
        entries.put("here", 1, ephemeral=True)
        with self.assertRaises(totemic.LockLostError), self.client.lock(self.name) as lock:
            self.relay.is_cut = True
            with self.other.lock(self.name, timeout=30):
                self.assertFalse(lock.is_held)
            self.relay.is_cut = False
            self.assertRaisesRegex(totemic.LockLostError, "is lost.*release it", entries.put, "late", 1)
            self.assertRaises(totemic.LockLostError, self.client.queue(self.name).put, "late")
        self.until(lambda: not entries.items())
        self.client.lock(self.name, timeout=5).release()

    def test_the_leader_is_known_by_its_value(self) -> None:
        with self.client.election(self.name, value="10.0.0.7") as lead:
            self.assertEqual(self.other.leader_of(self.name), totemic.Leader("one", lead.token, "10.0.0.7"))
            self.assertRaises(totemic.BusyError, self.other.election, self.name, timeout=0.1)
        self.other.election(self.name, timeout=5).release()

    def test_a_watch_shows_entries_changes_and_removals(self) -> None:
        entries = self.other.map(self.name)
        version = entries.put("web/1", 1)
        with self.client.map(self.name).watch("web/") as watch:
            self.assertEqual(next(iter(watch)), ("web/1", totemic.Entry(1, version)))
            entries.put("db/1", 1)
            entries.remove("web/1")
            self.assertEqual(watch.poll(30), ("web/1", None))
            self.assertIsNone(watch.poll(0.1))
        self.assertEqual(list(watch), [])

    def test_a_failed_job_is_tried_again(self) -> None:
        attempts: list[tuple[str, int]] = []

        def handle(job: totemic.Job) -> None:
            attempts.append((job.value, job.attempt))
            if job.attempt == 1:
                raise totemic.RejectJobError() if job.value == "bad" else OSError("try again")

        jobs = self.client.queue(self.name)
        self.assertEqual([jobs.put("bad", id="a"), jobs.put("bad", id="a"), jobs.put("flaky")], [True, False, True])
        with jobs.consume(handle):
            self.until(lambda: ("flaky", 2) in attempts)
        self.assertEqual(attempts, [("bad", 1), ("flaky", 1), ("flaky", 2)])

    def test_a_move_while_a_job_ends_costs_no_slot(self) -> None:
        jobs = self.client.queue(self.name)
        attachment = jobs._attachment
        ask = attachment.ask
        epochs: list[int] = []

        def move_after_first_end(call: str, *rest: Any) -> Any:
            answer = ask(call, *rest)
            if call == "end-job":
                session, place = rest[-1], attachment.place
                epochs.append(session.epoch)
                if len(epochs) == 1:
                    self.relay.loses_once = b'"status"'
                    self.relay.leaving_connections = 1
                    self.until(lambda: session.epoch > epochs[0] and attachment.place not in (None, place))
            return answer

        done: queue.Queue[object] = queue.Queue()
        patch = unittest.mock.patch.object(attachment, "ask", move_after_first_end)
        with patch, jobs.consume(lambda job: done.put(job.value), slots=1):
            jobs.put("first")
            self.assertEqual(done.get(timeout=30), "first")
            self.until(lambda: len(epochs) == 2)
            self.assertGreater(epochs[1], epochs[0])
            jobs.put("second")
            self.assertEqual(done.get(timeout=30), "second")

    def test_no_exception_of_a_handler_stops_the_queue(self) -> None:
        class UnprintableError(Exception):
            def __repr__(self) -> str:
                raise NotImplementedError

        failures = [ValueError("x" * 4_000_000), UnprintableError(), SystemExit()]
        attempts: list[tuple[int, int]] = []

        def handle(job: totemic.Job) -> None:
            attempts.append((job.value, job.attempt))
            raise failures[job.value]

        jobs = self.client.queue(self.name)
        for number in range(len(failures)):
            jobs.put(number)
        with jobs.consume(handle, max_attempts=2):
            self.until(lambda: len(attempts) >= 6)
        self.assertEqual(sorted(attempts), [(0, 1), (0, 2), (1, 1), (1, 2), (2, 1), (2, 2)])

    def test_a_value_that_python_cannot_read_fails_only_its_job(self) -> None:
        done: list[object] = []
        jobs = self.client.queue(self.name)
        jobs.put(uuid.uuid4())
        jobs.put("good")
        unreadable = unittest.mock.patch("totemic._values.UUID", side_effect=ValueError)
        with unreadable, jobs.consume(lambda job: done.append(job.value)):
            self.until(lambda: done)
        self.assertEqual(done, ["good"])

    def test_a_signal_handler_does_not_wait_for_the_write_that_it_interrupts(self) -> None:
        entries = self.client.map(self.name)
        entries.put("first", 0)
        reasons: list[str] = []

        def handle(number: int, frame: object) -> None:
            try:
                entries.put("inner", 1)
            except totemic.NotDoneError as refusal:
                reasons.append(refusal.reason)
            self.relay.is_cut = False

        self.addCleanup(signal.signal, signal.SIGALRM, signal.signal(signal.SIGALRM, handle))
        self.relay.is_cut = True
        signal.setitimer(signal.ITIMER_REAL, 0.3)
        entries.put("outer", 2)
        self.assertEqual((reasons, entries.get("outer"), entries.get("inner")), (["REFUSED"], 2, None))

    def test_an_idle_consumer_is_woken_by_its_heartbeats(self) -> None:
        done: list[str] = []
        jobs = self.client.queue(self.name)
        with jobs.consume(lambda job: done.append(job.value)):
            time.sleep(1)
            jobs.put("late")
            self.until(lambda: done == ["late"])

    def test_a_limit_refuses_what_is_too_large(self) -> None:
        entries = self.client.map(self.name)
        entries.set_limit(64 * 1024)
        with self.assertRaises(totemic.NotDoneError):
            entries.put("a", "x" * 100_000)
        entries.set_limit(0)
        entries.put("a", "x" * 100_000)

    def test_a_handler_that_has_not_run_does_not_end_its_job(self) -> None:
        attempts: list[int] = []

        async def handle(job: totemic.Job) -> None:
            pass

        def postpone(job: totemic.Job) -> object:
            attempts.append(job.attempt)
            return (step for step in "work")

        jobs = self.client.queue(self.name)
        jobs.put("job")
        self.assertRaises(TypeError, jobs.consume, handle)
        with jobs.consume(postpone):
            self.until(lambda: 2 in attempts)

    def test_a_handler_may_close_its_consumer(self) -> None:
        jobs = self.client.queue(self.name)
        closed = threading.Event()

        def handle(job: totemic.Job) -> None:
            consumer.close()
            closed.set()

        with jobs.consume(handle) as consumer:
            jobs.put("only", id="a")
            self.assertTrue(closed.wait(30))
        self.assertTrue(jobs.put("again", id="a"))

    def test_the_child_of_a_fork_leaves_the_lock_to_its_parent(self) -> None:
        with self.client.lock(self.name) as lock:
            child = os.fork()
            if child == 0:
                try:
                    lock.release()
                    self.client.close()
                    self.assertRaises(RuntimeError, self.client.map(self.name).get, "key")
                    os._exit(int(lock.is_held))
                finally:
                    os._exit(2)
            self.assertEqual(os.waitpid(child, 0)[1], 0)
            self.assertRaises(totemic.BusyError, self.other.lock, self.name, timeout=0)

    def test_a_wrong_token_is_refused_at_once(self) -> None:
        with self.assertRaisesRegex(totemic.NotDoneError, "401"):
            totemic.Client(token="not-the-right-token", timeout=600)
        self.assertRaisesRegex(ValueError, "https", totemic.Client, "http://keeper-1:7626")


class UpdateTest(KeeperTest):
    def write_without_pause(self) -> None:
        is_over = threading.Event()
        entries = self.other.map(self.name)

        def write() -> None:
            while not is_over.is_set():
                entries.put("key", 0)

        self.addCleanup(self.in_background(write).result)
        self.addCleanup(is_over.set)
        self.until(lambda: entries.entry("key"))

    def test_threads_of_two_clients_lose_no_count(self) -> None:
        maps = [client.map(self.name) for client in (self.client, self.other)] * 3

        def count(entries: totemic.Map) -> list[int]:
            return [entries.update("key", lambda count: count + 1, default=0).value for _ in range(10)]

        with ThreadPoolExecutor(len(maps)) as pool:
            counts = [each for of_thread in pool.map(count, maps) for each in of_thread]
        self.assertEqual(sorted(counts), list(range(1, 61)))

    def test_a_slow_function_gets_its_turn(self) -> None:
        self.write_without_pause()
        attempts = []

        def slowly(value: int) -> int:
            attempts.append(value)
            time.sleep(0.3)
            return value + 1

        self.assertEqual(self.client.map(self.name).update("key", slowly).value, 1)
        self.assertLessEqual(len(attempts), 4)

    def test_slow_functions_do_not_each_wait_for_two_losses(self) -> None:
        self.write_without_pause()
        attempts = []

        def slowly(value: int) -> int:
            attempts.append(value)
            time.sleep(0.1)
            return value + 1

        entries = self.client.map(self.name)
        with ThreadPoolExecutor(8) as pool:
            list(pool.map(lambda _: entries.update("key", slowly), range(8)))
        self.assertLess(len(attempts), 3 * 8)

    def test_a_function_gets_a_copy_of_the_default(self) -> None:
        default: list[int] = []

        def extend(numbers: list[int]) -> list[int]:
            numbers.append(1)
            return numbers

        self.assertEqual(self.client.map(self.name).update("key", extend, default=default).value, [1])
        self.assertEqual(default, [])

    def test_a_function_that_raises_ends_its_turn(self) -> None:
        entries = self.client.map(self.name)
        sent: list[str] = []

        def note(url: str, name: str, fields: Json, send: Send) -> Json:
            sent.append(fields["changes"][0].get("action", name) if name == "write" else name)
            return send()

        def lose_twice(value: object) -> int:
            if "reserve" in sent:
                raise KeyError(value)
            self.other.map(self.name).put("key", len(sent))
            return -1

        self.intercept(self.client, note)
        self.assertRaises(KeyError, entries.update, "key", lose_twice)
        self.assertIn("CHECK", sent)
        self.assertGreater(entries.get("key"), 0)

    def test_a_function_may_update_another_key(self) -> None:
        entries = self.client.map(self.name)
        outer = entries.update("outer", lambda none: entries.update("inner", lambda none: 1).value + 1)
        self.assertEqual(entries.entry("outer"), outer)
        self.assertEqual(outer.value, 2)


class TermTest(KeeperTest):
    """A write that was called in a term is made before the successor begins, or never."""

    def hold_back_next_write(self) -> tuple[threading.Event, threading.Event]:
        """The first event says that the write is on its way, and the second one lets it arrive."""
        is_sent, may_arrive = threading.Event(), threading.Event()
        self.addCleanup(may_arrive.set)

        def hold_back(url: str, name: str, fields: Json, send: Send) -> Json:
            if "once" in fields and not is_sent.is_set():
                is_sent.set()
                may_arrive.wait(30)
            return send()

        self.intercept(self.client, hold_back)
        return is_sent, may_arrive

    def check_that_end_waits(self, take: Callable[[totemic.Client], totemic.Lock], by_closing: bool) -> None:
        entries = self.client.map(self.name)
        is_sent, may_arrive = self.hold_back_next_write()
        lock = take(self.client)
        writing = self.in_background(lambda: entries.put("key", "former"))
        self.assertTrue(is_sent.wait(30))

        def succeed() -> object:
            with take(self.other):
                return self.other.map(self.name).get("key")

        successor = self.in_background(succeed)
        threading.Timer(1, may_arrive.set).start()
        self.client.close() if by_closing else lock.release()
        self.assertEqual(successor.result(4), "former")
        writing.result(30)

    def test_a_release_waits_for_the_write_of_another_thread(self) -> None:
        self.check_that_end_waits(lambda client: client.lock(self.name), by_closing=False)

    def test_a_resignation_waits_for_the_write_of_another_thread(self) -> None:
        self.check_that_end_waits(lambda client: client.election(self.name), by_closing=False)

    def test_closing_waits_for_the_write_of_another_thread(self) -> None:
        self.check_that_end_waits(lambda client: client.election(self.name), by_closing=True)
        self.assertRaisesRegex(totemic.NotDoneError, "closed", self.client.map(self.name).put, "key", 1)

    def test_a_release_waits_for_no_write_from_before_its_term(self) -> None:
        is_sent, may_arrive = self.hold_back_next_write()
        writing = self.in_background(lambda: self.client.map(self.name).put("key", 1))
        self.assertTrue(is_sent.wait(30))
        self.client.lock(self.name).release()
        self.assertFalse(writing.done())
        may_arrive.set()
        writing.result(30)

    def test_a_write_with_an_unknown_outcome_is_not_made_after_the_release(self) -> None:
        entries, jobs = self.client.map(self.name), self.client.queue(self.name)
        entries.put("first", 1)
        jobs.put("first")
        astray: list[Send] = []

        def delay(url: str, name: str, fields: Json, send: Send) -> Json:
            if "'late'" not in repr(fields):
                return send()
            astray.append(send)
            return UNKNOWN

        self.intercept(self.client, delay)
        with self.client.lock(self.name), unittest.mock.patch.object(self.client._context, "timeout", 0.3):
            self.assertRaises(totemic.UnknownOutcomeError, entries.put, "late", 1)
            self.assertRaises(totemic.UnknownOutcomeError, jobs.put, "late")
        self.assertEqual({send()["answer"] for send in astray}, {"not-done"})
        self.assertFalse(self.client._context.writes._open)

    def test_a_release_has_a_deadline(self) -> None:
        entries = self.client.map(self.name)
        entries.put("first", 1)
        self.intercept(self.client, lambda url, name, fields, send: UNKNOWN if "once" in fields else send())
        lock = self.client.lock(self.name)
        with unittest.mock.patch.object(self.client._context, "timeout", 0.3), self.assertLogs("totemic", "WARNING"):
            self.assertRaises(totemic.UnknownOutcomeError, entries.put, "key", 1)
            lock.release()
        self.other.lock(self.name, timeout=5).release()

    def test_a_signal_handler_may_release_within_a_write(self) -> None:
        entries = self.client.map(self.name)
        lock = self.client.lock(self.name)

        def interrupt(url: str, name: str, fields: Json, send: Send) -> Json:
            if "once" in fields:
                signal.raise_signal(signal.SIGALRM)
                self.assertFalse(lock.is_held)
                self.assertRaises(totemic.BusyError, self.other.lock, self.name, timeout=0.3)
            return send()

        self.addCleanup(signal.signal, signal.SIGALRM, signal.signal(signal.SIGALRM, lambda *_: lock.release()))
        self.intercept(self.client, interrupt)
        entries.put("key", 1)
        self.other.lock(self.name, timeout=5).release()

    def test_a_write_is_not_made_under_a_loss_of_which_the_client_has_not_heard(self) -> None:
        entries = self.client.map(self.name)
        entries.put("key", "first")
        may_beat = threading.Event()
        self.addCleanup(may_beat.set)
        lock = self.client.lock(self.name)
        self.intercept(self.client, lambda url, name, fields, send: send() if name == "write" else stand(send))

        def stand(send: Send) -> Json:
            may_beat.wait(60)
            return send()

        with self.other.lock(self.name, timeout=30):
            threading.Timer(0.5, may_beat.set).start()
            # The move that tells of the loss may also break the connection of an attempt.
            self.assertRaises((totemic.LockLostError, totemic.UnknownOutcomeError), entries.put, "key", "late")
        self.assertRaises(totemic.LockLostError, entries.put, "key", "later")
        self.assertRaises(totemic.LockLostError, lock.release)
        self.assertEqual(entries.get("key"), "first")
        entries.put("key", "anew")


class RetryTimeTest(KeeperTest):
    def test_a_job_is_dead_after_its_time(self) -> None:
        attempts: list[int] = []

        def fail_slowly(job: totemic.Job) -> None:
            attempts.append(job.attempt)
            time.sleep(3)
            raise OSError("try again")

        jobs = self.client.queue(self.name)
        jobs.put("bad")
        with jobs.consume(fail_slowly, retry_for=1):
            self.until(lambda: jobs._read("count-jobs", {})["counts"]["dead"])
        self.assertEqual(attempts, [1])

    def test_a_time_for_retries_is_checked(self) -> None:
        self.assertRaisesRegex(ValueError, "only one", _redelivery, 2, 3600)
        for unfit in (0, -1, float("inf"), float("nan")):
            self.assertRaisesRegex(ValueError, "retry_for", _redelivery, None, unfit)


class TwoServersTest(KeeperTest):
    """Two ways to the keeper stand for two keepers."""

    def setUp(self) -> None:
        super().setUp()
        second = Relay()
        self.addCleanup(second.listener.close)
        self.client = totemic.Client([self.relay.url, second.url], session_timeout=30, timeout=15)
        self.addCleanup(self.client.close)
        assert self.client._attachment.place
        self.first = self.client._attachment.place.server.url

    def test_a_watcher_leaves_a_blocked_replica(self) -> None:
        def block(url: str, name: str, fields: Json, send: Send) -> Json:
            is_blocked = url == self.first and name == "heartbeat"
            return {**send(), "changes": [], "unserved": ["map/" + self.name]} if is_blocked else send()

        entries = self.other.map(self.name)
        entries.put("key", 1)
        with self.client.map(self.name).watch() as watch:
            self.assertIsNotNone(watch.poll(30))
            self.intercept(self.client, block)
            # The heartbeat that is under way would still tell of the change.
            time.sleep(0.6)
            version = entries.put("key", 2)
            self.assertEqual(watch.poll(10), ("key", totemic.Entry(2, version)))

    def test_a_reader_leaves_a_blocked_replica(self) -> None:
        def block(url: str, name: str, fields: Json, send: Send) -> Json:
            if url != self.first or name != "get":
                return send()
            time.sleep(1.2)
            return {"answer": "not-done", "reason": "NOT_READY", "explanation": "the map has not answered"}

        self.other.map(self.name).put("key", 1)
        self.intercept(self.client, block)
        self.assertEqual(self.client.map(self.name).get("key"), 1)

    def test_closing_outlasts_the_failure_of_its_keeper(self) -> None:
        def fail(url: str, name: str, fields: Json, send: Send) -> Json:
            if url == self.first:
                return UNKNOWN
            if time.monotonic() < ring_is_formed:
                return {"answer": "not-done", "reason": "NOT_QUORATE", "code": "NOT_QUORATE"}
            return send()

        self.client.election(self.name)
        ring_is_formed = time.monotonic() + 1
        self.intercept(self.client, fail)
        self.client.close()
        self.other.election(self.name, timeout=5).release()
