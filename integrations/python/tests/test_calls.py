# Copyright 2026 the Totemic authors.
# SPDX-License-Identifier: Apache-2.0
"""The calls beyond single keys and single jobs. Needs a keeper, as test_client.py does."""

from __future__ import annotations

import datetime
import itertools
import queue
import time
import unittest.mock
from collections.abc import Callable

from keeper_test import UNKNOWN, Json, KeeperTest, Send

import totemic
from totemic import Change


class MistakeTest(KeeperTest):
    def test_a_key_of_another_type_is_explained_in_terms_of_python(self) -> None:
        entries = self.client.map(self.name)
        entries.put(7, "tea")
        self.assertRaisesRegex(totemic.NotDoneError, 'type String, .* Long, .*"7" is a String', entries.get, "7")

    def test_a_wrong_type_is_named_before_anything_is_sent(self) -> None:
        def refuses(name: str, call: Callable[..., object], *arguments: object, **named: object) -> None:
            self.assertRaisesRegex(TypeError, name + " must be", call, *arguments, **named)

        entries, jobs = self.client.map(self.name), self.client.queue(self.name)
        refuses("fence", entries.put, "a", 1, fence="00ff")
        refuses("ttl", entries.put, "a", 1, ttl=datetime.timedelta(1))
        refuses("expected", entries.replace, "a", 1, 2)
        refuses("each change", entries.write, {"a": 1})
        refuses("at", jobs.put, 1, at=time.time())
        refuses("handler", jobs.consume, 5)
        refuses("after", self.client.topic(self.name).subscribe, after=5)


class MapTest(KeeperTest):
    def test_a_removal_that_expects_no_entry_removes_none(self) -> None:
        jobs = self.client.map(self.name)
        seen = jobs.entry("a")
        self.assertFalse(jobs.remove("a", expected=seen))
        jobs.put("a", 1)
        self.assertRaises(totemic.ConditionError, jobs.remove, "a", expected=seen)
        self.assertEqual(jobs.get("a"), 1)

    def test_a_write_of_several_keys_is_made_whole_or_not_at_all(self) -> None:
        accounts = self.client.map(self.name)
        version = accounts.write([Change.put("a", 10), Change.put("b", 0), Change.put("c", 0)])
        first = accounts.entry("a")
        transfer = [Change.put("b", 10), Change.remove("a").expecting(first), Change.check("lock", None)]
        accounts.write(transfer)
        with self.assertRaises(totemic.ConditionError) as unmet:
            accounts.write([Change.put("c", 10), *transfer])
        self.assertEqual((unmet.exception.key, unmet.exception.current), ("a", None))
        self.assertEqual((accounts.get("b"), accounts.entry("c"), accounts.size()), (10, totemic.Entry(0, version), 2))

    def test_a_removal_may_have_a_condition(self) -> None:
        entries = self.client.map(self.name)
        stale = totemic.Entry(1, entries.put("key", 1))
        entries.put("key", 2)
        self.assertRaises(totemic.ConditionError, entries.remove, "key", expected=stale)
        self.assertTrue(entries.remove("key", expected=entries.entry("key")))

    def test_a_ttl_can_be_kept_or_replaced(self) -> None:
        entries = self.client.map(self.name)
        entries.put("touched", 1, ttl=2)
        self.assertEqual([entries.touch("touched", None), entries.touch("absent", 1)], [True, False])
        entries.put("kept", 1, ttl=2)
        self.assertEqual(entries.update("kept", lambda count: count + 1, ttl=600, keep_ttl=True).value, 2)
        self.until(lambda: entries.get("kept") is None)
        self.assertEqual(entries.get("touched"), 1)

    def test_text_is_sent_as_utf_8(self) -> None:
        entries, text = self.client.map(self.name), "\u0436" * 600_000
        entries.put("text", text)
        self.assertEqual(entries.get("text"), text)

    def test_a_destroyed_state_comes_back_only_through_a_new_object(self) -> None:
        entries = self.client.map(self.name)
        entries.put("old", 1)
        entries.set_limit(100_000)
        self.assertEqual(entries.limit(), 100_000)
        entries.destroy()
        self.assertRaises(totemic.NotDoneError, entries.size)
        self.client.map(self.name).put("new", 1)
        self.assertEqual([key for key, _ in self.other.map(self.name).items()], ["new"])

    def test_a_prefix_stands_before_each_name(self) -> None:
        with totemic.Client(prefix=self.name) as client, client.lock("stock") as lock:
            client.map("orders").put("key", 1, fence=lock)
            self.assertEqual(self.other.map(self.name + "/orders").get("key"), 1)
            self.assertRaises(totemic.BusyError, self.other.lock, self.name + "/stock", timeout=0)
            names = [client.queue(name).name for name in ("a", self.name + "/a", "../common/a")]
            self.assertEqual(names, [self.name + "/a", self.name + "/a", "common/a"])
        self.assertRaisesRegex(ValueError, "prefix", totemic.Client, prefix="a b")


class LockTest(KeeperTest):
    def test_a_downgraded_lock_admits_readers_and_outlasts_a_move(self) -> None:
        with self.client.lock(self.name) as lock:
            token = lock.token
            lock.downgrade()
            self.assertGreater(lock.token, token)
            self.other.lock(self.name, shared=True, timeout=5).release()
            self.move()
            lease_end = time.monotonic() + lock.remaining
            self.until(lambda: time.monotonic() + lock.remaining > lease_end + 0.5)
            self.assertRaises(totemic.BusyError, self.other.lock, self.name, timeout=0)
            self.other.lock(self.name, shared=True, timeout=5).release()

    def test_a_timeout_counts_in_an_outage_too(self) -> None:
        self.relay.is_cut = True
        for timeout in (1, 0):
            began = time.monotonic()
            self.assertRaises(totemic.NotDoneError, self.client.lock, self.name, timeout=timeout)
            self.assertLess(time.monotonic() - began, timeout + 4)
        self.relay.is_cut = False


class QueueTest(KeeperTest):
    def test_a_dead_job_can_be_seen_retried_and_cancelled(self) -> None:
        def reject(job: totemic.Job) -> None:
            raise totemic.RejectJobError("no such address")

        jobs = self.client.queue(self.name)
        jobs.put({"to": "ann"}, id="mail")
        with jobs.consume(reject):
            self.until(lambda: jobs.counts().dead)
        error = "RejectJobError('no such address')"
        self.assertEqual(list(jobs.dead_jobs()), [totemic.DeadJob("mail", {"to": "ann"}, 1, error)])
        self.assertEqual([jobs.retry("mail"), jobs.counts().ready], [True, 1])
        self.assertEqual([jobs.cancel("mail"), jobs.cancel("mail")], [True, False])

    def test_a_job_can_be_planned_replaced_and_repeated(self) -> None:
        done: queue.Queue[object] = queue.Queue()
        jobs = self.client.queue(self.name)
        jobs.put("later", id="a", at=datetime.datetime.now() + datetime.timedelta(days=1))
        self.until(lambda: jobs.counts() == totemic.JobCounts(1, 0, 0, 0))
        self.assertTrue(jobs.put("now", id="a", replace=True))
        nightly = [jobs.repeat("nightly", "", cron="0  3 1 1 *", zone="Europe/Berlin") for _ in range(2)]
        self.assertEqual(nightly, [True, False])
        self.assertRaises(totemic.NotDoneError, jobs.repeat, "wrong", "", cron="often")
        with jobs.consume(lambda job: done.put(job.value)):
            self.assertEqual(done.get(timeout=30), "now")
            jobs.repeat("often", "again", every=1)
            self.assertEqual([done.get(timeout=30), done.get(timeout=30)], ["again", "again"])

    def test_more_than_32_idle_consumers_are_woken(self) -> None:
        done: queue.Queue[object] = queue.Queue()
        for _ in range(32):
            self.client.queue(self.name + " idle").consume(print)
        with self.client.queue(self.name).consume(lambda job: done.put(job.value)):
            time.sleep(1)
            self.other.queue(self.name).put("job")
            self.assertEqual(done.get(timeout=10), "job")


class TopicTest(KeeperTest):
    def test_a_subscriber_gets_each_event_once_through_a_move(self) -> None:
        topic = self.other.topic(self.name)
        first = topic.publish("before", key="disk/1")
        with self.client.topic(self.name).subscribe(prefix="disk/") as events:
            topic.publish("other", key="net/1")
            place = topic.publish("one", key="disk/1")
            self.assertEqual(events.poll(30), totemic.Event("disk/1", "one", place))
            self.move()
            topic.publish("two", key="disk/2")
            self.assertEqual([getattr(events.poll(wait), "value", None) for wait in (30, 0.2)], ["two", None])
        with topic.subscribe(after=first) as events:
            self.assertEqual(next(iter(events)).value, "other")

    def test_a_slow_subscriber_is_told_of_its_gap(self) -> None:
        topic = self.client.topic(self.name)
        topic.set_limit(0, events=3)
        places = [topic.publish(str(number) * 200_000) for number in range(6)]
        with topic.subscribe(after=places[0]) as events:
            seen = [(each.value[0], each.is_after_gap) for each in itertools.islice(events, 3)]
        self.assertEqual(seen, [("3", True), ("4", False), ("5", False)])

    def test_an_event_with_an_unknown_outcome_is_published_once_before_the_release(self) -> None:
        topic = self.client.topic(self.name)
        topic.publish("first")
        astray: list[Send] = []
        is_losing = True

        def lose(url: str, name: str, fields: Json, send: Send) -> Json:
            if name != "publish" or not is_losing:
                return send()
            astray.append(send)
            return UNKNOWN

        self.intercept(self.client, lose)
        with self.client.lock(self.name):
            with unittest.mock.patch.object(self.client._context, "timeout", 0.3):
                self.assertRaises(totemic.UnknownOutcomeError, topic.publish, "late")
            is_losing = False
        at_release = topic.last_place()
        self.assertTrue(all(send()["place"] <= at_release for send in astray))
        with topic.subscribe(from_oldest=True) as events:
            seen = [getattr(events.poll(wait), "value", None) for wait in (30, 30, 0.2)]
        self.assertEqual(seen, ["first", "late", None])
