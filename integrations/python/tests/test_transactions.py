# Copyright 2026 the Totemic authors.
# SPDX-License-Identifier: Apache-2.0
"""Transactions and stores. Needs a keeper, and TOTEMIC_TOKEN_FILE must be the file from which that reads its tokens."""

from __future__ import annotations

import contextlib
import functools
import itertools
import os
import pathlib
import pickle
import random
import threading
import time
import uuid
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from typing import Any

from keeper_test import UNKNOWN, Json, KeeperTest, Send

import totemic
from totemic import Change, Transaction


def values_of(items: list[tuple[Any, totemic.Entry]]) -> list[tuple[Any, Any]]:
    return [(key, entry.value) for key, entry in items]


class MapsTest(KeeperTest):
    """`theirs` is the map `entries`, as the other client has it."""

    def setUp(self) -> None:
        super().setUp()
        self.entries, self.theirs = self.client.map(self.name), self.other.map(self.name)
        self.runs = 0

    def fill(self, values: dict[Any, object]) -> None:
        self.theirs.write([Change.put(key, value) for key, value in values.items()])

    def meanwhile(self, work: Callable[[], object], times: int = 1) -> None:
        """Counts a run of a function. In the first runs, another thread does this work before the function goes on."""
        self.runs += 1
        if self.runs <= times:
            self.in_background(work).result()

    def record(self) -> list[tuple[str, Json]]:
        sent: list[tuple[str, Json]] = []

        def note(url: str, name: str, fields: Json, send: Send) -> Json:
            if "map" in fields:
                sent.append((name, fields))
            return send()

        self.intercept(self.client, note)
        return sent


class IsolationTest(MapsTest):
    def test_transfers_of_many_threads_keep_the_sum(self) -> None:
        self.other.store(self.name).map("balances").write([Change.put(number, 100) for number in range(4)])

        def work(seed: int) -> None:
            bank = (self.client, self.other)[seed % 2].store(self.name)
            balances, receipts, chance = bank.map("balances", int), bank.map("receipts"), random.Random(seed)

            def transfer(source: int, target: int, receipt: uuid.UUID, tx: Transaction) -> None:
                balances.put(source, balances.get(source, tx=tx) - 7, tx=tx)
                balances.put(target, balances.get(target, tx=tx) + 7, tx=tx)
                receipts.put(receipt, [source, target], tx=tx)

            for _ in range(15):
                source, target = chance.sample(range(4), 2)
                bank.transact(functools.partial(transfer, source, target, uuid.uuid4()))
                total = bank.transact(lambda tx: sum(int(balances.get(each, tx=tx)) for each in range(4)))
                self.assertEqual(total, 400)

        with ThreadPoolExecutor(8) as pool:
            list(pool.map(work, range(8)))
        moves = [entry.value for _, entry in self.entries.items("receipts/")]
        self.assertEqual(len(moves), 8 * 15)
        expected = [(f"balances/{n}", 100 + 7 * sum((to == n) - (of == n) for of, to in moves)) for n in range(4)]
        self.assertEqual(values_of(self.entries.items("balances/")), expected)

    def test_there_is_no_write_skew(self) -> None:
        self.fill({"ann": True, "bob": True})

        def leave(tx: Transaction) -> None:
            is_replaced = all(self.entries.get_all(["ann", "bob"], tx=tx).values())
            self.meanwhile(lambda: self.theirs.put("bob", False))
            if is_replaced:
                self.entries.put("ann", False, tx=tx)

        self.entries.transact(leave)
        self.assertEqual(self.entries.get_all(["ann", "bob", "cy"]), {"ann": True, "bob": False})

    def test_a_run_is_repeated_only_if_its_range_has_changed(self) -> None:
        entries = self.entries
        readers: dict[str, Callable[[Transaction], object]] = {
            "count": lambda tx: entries.size("a/", tx=tx),
            "all": lambda tx: entries.items("a/", tx=tx),
            "page": lambda tx: entries.items("a/", after="a/1", limit=1, tx=tx),
            "absent": lambda tx: entries.get("a/2", tx=tx),
        }
        cases = [
            ([Change.put("a/2", 0)], "count all page absent"),
            ([Change.remove("a/3")], "count all page"),
            ([Change.remove("a/3"), Change.put("a/25", 0)], "all page"),
            ([Change.put("a/3", 1)], "all page"),
            ([Change.put("a/4", 0)], "count all"),
            ([Change.put("a/0", 0)], "count all"),
            ([Change.put("b", 0)], ""),
        ]

        def run(reader: str, changes: list[Change], writes: bool, tx: Transaction) -> None:
            readers[reader](tx)
            self.meanwhile(lambda: self.theirs.write(changes))
            if writes:
                entries.put("result", 0, tx=tx)

        for (changes, disturbed), reader, writes in itertools.product(cases, readers, (True, False)):
            with self.subTest(changes=changes, reader=reader, writes=writes):
                entries.write([Change.remove_prefix(""), *(Change.put(key, 0) for key in ("a/1", "a/3", "a/5"))])
                self.runs = 0
                entries.transact(functools.partial(run, reader, changes, writes))
                self.assertEqual(self.runs, 2 if reader in disturbed else 1)

    def test_a_function_never_sees_two_moments(self) -> None:
        def look(padding: int, seen: list[object], tx: Transaction) -> None:
            self.entries.get_all(range(padding), tx=tx)
            first = self.entries.get("a", tx=tx)
            self.meanwhile(lambda: self.fill({"a": 1, "b": 1}))
            with contextlib.suppress(Exception):
                seen.append((first, self.entries.get("b", tx=tx)))

        # After many keys, the client first asks only for the one that it lacks.
        for padding in (0, 100):
            self.fill({"a": 0, "b": 0})
            self.runs = 0
            seen: list[object] = []
            self.entries.transact(functools.partial(look, padding, seen))
            self.assertEqual(seen, [(1, 1)])

    def test_a_function_sees_its_own_writes_as_a_dict_would(self) -> None:
        entries, chance = self.entries, random.Random(1)
        keys = ["".join(letters) for length in (1, 2, 3) for letters in itertools.product("aé😀", repeat=length)]
        model: dict[str, int] = {}

        def play(tx: Transaction) -> None:
            for value in range(25):
                key, prefix, luck = chance.choice(keys), chance.choice(keys)[: chance.randrange(3)], chance.random()
                if luck < 0.6:
                    entries.put(key, value, tx=tx)
                    model[key] = value
                elif luck < 0.9:
                    entries.remove(key, tx=tx)
                    model.pop(key, None)
                else:
                    entries.remove_prefix(key, tx=tx)
                    for each in [each for each in model if each.startswith(key)]:
                        del model[each]
                key, limit = chance.choice(keys), chance.randint(1, 4)
                inside = sorted(each for each in model.items() if each[0].startswith(prefix))
                page = entries.items(prefix, after=key, limit=limit, tx=tx)
                self.assertEqual(values_of(page), [each for each in inside if each[0] > key][:limit])
                self.assertEqual((entries.size(prefix, tx=tx), entries.get(key, tx=tx)), (len(inside), model.get(key)))
            self.assertEqual(values_of(entries.items(tx=tx)), sorted(model.items()))

        for _ in range(10):
            entries.transact(play)
            self.assertEqual(values_of(self.theirs.items()), sorted(model.items()))

    def test_keys_of_all_types_are_told_apart(self) -> None:
        keys = [1, 2**62, totemic.Int32(5), False, b"\xff", uuid.uuid4(), "text"]
        self.fill(dict.fromkeys(keys, 1))

        def count(tx: Transaction) -> int:
            for key in keys:
                self.entries.put(key, self.entries.get(key, tx=tx) + 1, tx=tx)
            self.entries.put(True, 2, tx=tx)
            return self.entries.size(tx=tx)

        self.assertEqual(self.entries.transact(count), 8)
        self.assertEqual([entry.value for _, entry in self.entries.items()], [2] * 8)

    def test_an_entry_keeps_its_lifetime_unless_it_is_given_another(self) -> None:
        self.entries.write([Change.put(key, 1, ttl=2) for key in ("kept", "longer", "anew")])

        def rewrite(tx: Transaction) -> None:
            self.entries.put("longer", 2, ttl=600, tx=tx)
            self.entries.remove("anew", tx=tx)
            for key in ("kept", "longer", "anew"):
                self.entries.put(key, 3, tx=tx)

        self.entries.transact(rewrite)
        self.until(lambda: self.entries.get("kept") is None)
        self.assertEqual(values_of(self.entries.items()), [("anew", 3), ("longer", 3)])


class TurnTest(MapsTest):
    def test_a_slow_function_gets_its_turn_beside_writers_of_any_client(self) -> None:
        is_over = threading.Event()

        def write(entries: totemic.Map) -> None:
            while not is_over.is_set():
                entries.add("a/count")

        def slowly(tx: Transaction) -> None:
            self.runs += 1
            self.entries.put("sum", sum(entry.value for _, entry in self.entries.items("a/", tx=tx)), tx=tx)
            time.sleep(0.2)

        for entries in (self.entries, self.theirs):
            self.addCleanup(self.in_background(functools.partial(write, entries)).result)
        self.addCleanup(is_over.set)
        self.until(self.entries.size)
        self.entries.transact(slowly)
        self.assertLessEqual(self.runs, 4)

    def test_a_function_that_needs_other_keys_each_time_gets_the_whole_map(self) -> None:
        def wander(tx: Transaction) -> None:
            key = self.runs
            self.entries.put(key, self.entries.get(key, tx=tx) or 0, tx=tx)
            self.meanwhile(lambda: self.theirs.put(key, 1), times=8)

        sent = self.record()
        self.entries.transact(wander)
        self.assertEqual([each["ranges"] for _, each in sent if "turnMs" in each], [[]] * 6 + [[{"limit": 0}]])

    def test_a_function_that_writes_nothing_ends_its_turn(self) -> None:
        def look(tx: Transaction) -> object:
            value = self.entries.get("key", tx=tx)
            self.meanwhile(lambda: self.theirs.add("key"), times=2)
            if value != 2:
                self.entries.put("key", -1, tx=tx)
            return value

        sent = self.record()
        self.assertEqual(self.entries.transact(look), 2)
        self.assertIn("turnMs", sent[-2][1])
        self.assertEqual((sent[-1][0], sent[-1][1]["changes"]), ("write", []))


class OutcomeTest(MapsTest):
    def announce(self, client: totemic.Client, queue: str, topic: str, tx: Transaction) -> None:
        entries = client.map(self.name)
        count = (entries.get("count", tx=tx) or 0) + 1
        entries.put("count", count, tx=tx)
        client.queue(queue).put(count, tx=tx)
        client.topic(topic).publish(count, key="count", tx=tx)

    def assert_announced(self, counts: list[int]) -> None:
        """Messages keep their order, so none can follow those of one more transaction."""
        self.theirs.put("count", 99)
        self.theirs.transact(functools.partial(self.announce, self.other, self.name, self.name))
        with self.other.topic(self.name).subscribe(from_oldest=True) as events:
            published = [getattr(events.poll(30), "value", None) for _ in range(len(counts) + 1)]
        jobs: list[int] = []
        with self.other.queue(self.name).consume(lambda job: jobs.append(job.value)):
            self.until(lambda: 100 in jobs)
        self.assertEqual((published, jobs), ([*counts, 100], [*counts, 100]))

    def test_job_and_event_come_once_after_a_conflict_a_lost_answer_and_a_move(self) -> None:
        losses = [UNKNOWN]

        def lose_answer(url: str, name: str, fields: Json, send: Send) -> Json:
            answer = send()
            if answer["answer"] == "written" and losses:
                self.move()
                return losses.pop()
            return answer

        def count(tx: Transaction) -> None:
            self.announce(self.client, self.name, self.name, tx)
            self.meanwhile(lambda: self.theirs.put("count", 10))

        self.intercept(self.client, lose_answer)
        self.entries.transact(count)
        self.assertEqual((self.entries.get("count"), self.runs, losses), (11, 2, []))
        self.assert_announced([11])

    def test_a_function_that_raises_writes_nothing_and_has_read_nothing_stale(self) -> None:
        def fail(tx: Transaction) -> None:
            self.announce(self.client, self.name, self.name, tx)
            self.meanwhile(lambda: self.theirs.put("count", 10))
            raise KeyError(self.entries.get("count", tx=tx))

        self.assertRaisesRegex(KeyError, "^11$", self.entries.transact, fail)
        self.assertEqual(self.entries.get("count"), 10)
        self.assert_announced([])

    def test_a_token_needs_the_right_to_write_each_recipient(self) -> None:
        tokens, token, foreign = pathlib.Path(os.environ["TOTEMIC_TOKEN_FILE"]), uuid.uuid4().hex, "x" + self.name
        self.other.queue(foreign).counts()
        self.other.topic(foreign).last_place()
        self.addCleanup(os.truncate, tokens, tokens.stat().st_size)
        with tokens.open("a") as lines:
            lines.write(f"\n{token} name=limited write={self.name} read={foreign}\n")
        with totemic.Client(token=token) as limited:
            for queue, topic in ((foreign, self.name), (self.name, foreign)):
                with self.assertRaisesRegex(totemic.NotDoneError, foreign) as refused:
                    limited.map(self.name).transact(functools.partial(self.announce, limited, queue, topic))
                self.assertEqual(refused.exception.code, "NOT_ALLOWED")
            limited.map(self.name).transact(functools.partial(self.announce, limited, self.name, self.name))
        self.assert_announced([1])

    def test_a_function_that_returns_after_the_timeout_writes_nothing(self) -> None:
        def late(tx: Transaction) -> None:
            self.entries.put("key", 1, tx=tx)
            time.sleep(0.2)

        self.client._context.timeout = 0.1
        self.assertRaisesRegex(totemic.NotDoneError, "timeout is over", self.entries.transact, late)
        self.assertIsNone(self.theirs.get("key"))

    def test_a_lock_passes_on_only_after_a_transaction_of_its_term(self) -> None:
        lock = self.client.lock(self.name)

        def succeed() -> object:
            lock.release()
            with self.other.lock(self.name):
                return self.theirs.get("key")

        def write(tx: Transaction) -> Callable[[], object]:
            successor = self.in_background(succeed)
            time.sleep(0.5)
            self.entries.put("key", 1, tx=tx)
            return successor.result

        self.assertEqual(self.entries.transact(write)(), 1)

    def test_nothing_is_committed_under_a_lost_lock(self) -> None:
        def write(tx: Transaction) -> None:
            self.entries.put("key", 1, tx=tx)
            lock._claim.is_lost = True

        with self.assertRaisesRegex(totemic.LockLostError, "nothing was written"), self.client.lock(self.name) as lock:
            self.entries.transact(write)
        self.assertIsNone(self.theirs.get("key"))

    def test_a_mistake_fails_the_transaction_even_if_it_is_caught(self) -> None:
        mistakes: list[tuple[str, Callable[[Transaction], object]]] = [
            ("without tx", lambda tx: self.entries.get("key")),
            ("without tx", lambda tx: self.theirs.put("key", 2)),
            ("without tx", lambda tx: self.entries.update("key", lambda none: 2)),
            ("without tx", lambda tx: self.entries.transact(lambda inner: None)),
            ("without tx", lambda tx: self.client.queue(self.name).put(1)),
            ("without tx", lambda tx: self.client.topic(self.name).publish(1)),
            ("into a store", lambda tx: self.client.map("another").get("key", tx=tx)),
            ("another client", lambda tx: self.theirs.get("key", tx=tx)),
        ]

        def hide(mistake: Callable[[Transaction], object], tx: Transaction) -> None:
            self.entries.put("key", 1, tx=tx)
            with contextlib.suppress(Exception):
                mistake(tx)

        for words, mistake in mistakes:
            with self.assertRaisesRegex((RuntimeError, ValueError), words):
                self.entries.transact(functools.partial(hide, mistake))
        self.assertEqual(self.entries.size(), 0)

    def test_changes_that_would_never_be_written_are_refused(self) -> None:
        async def later(tx: Transaction) -> None:
            self.entries.put("key", 1, tx=tx)

        self.assertRaisesRegex(TypeError, "async", self.entries.transact, later)
        ended = self.entries.transact(lambda tx: tx)
        self.assertRaisesRegex(RuntimeError, "until that returns", self.entries.put, "key", 1, tx=ended)

    def test_a_node_of_the_previous_release_serves_only_update(self) -> None:
        def count(value: int) -> int:
            self.meanwhile(lambda: self.theirs.add("key"), times=2)
            return value + 1

        assert self.client._attachment.place
        self.client._attachment.place.version = 8
        sent = self.record()
        for call in (
            lambda: self.entries.transact(lambda tx: self.entries.entry("key", tx=tx)),
            lambda: self.entries.transact(lambda tx: self.client.queue(self.name).put(1, tx=tx)),
            lambda: self.entries.remove_prefix("a"),
        ):
            self.assertRaisesRegex(totemic.NotDoneError, "release 0.6, .*: upgrade all nodes", call)
        self.assertEqual(self.entries.update("key", count, default=0).value, 3)
        self.assertEqual([name for name, _ in sent], ["get", "write", "write", "reserve", "write"])


class StoreTest(MapsTest):
    def test_its_maps_are_prefixes_of_one_plain_map(self) -> None:
        store, identity = self.client.store(self.name), uuid.uuid4()
        numbers, names = store.map("n", int), store.map("names")
        numbers.write([Change.put(key, 0) for key in (-1, 10, 9)])
        numbers.update(9, lambda count: count + 1)
        numbers.add(10, 2)
        names.put(identity, "ann")
        stored = [("n/-1", 0), ("n/10", 2), ("n/9", 1), (f"names/{identity}", "ann")]
        self.assertEqual(values_of(self.theirs.items()), stored)
        self.assertEqual(values_of(numbers.items(after=-1, limit=1)), [(10, 2)])
        self.assertEqual(values_of(store.map("names", uuid.UUID).items()), [(identity, "ann")])
        self.assertEqual((numbers.size(), numbers.size("1"), numbers.get_all([9, 8])), (3, 1, {9: 1}))
        with numbers.watch("9") as watch:
            self.assertEqual(watch.poll(30), (9, numbers.entry(9)))
            numbers.remove_prefix("")
            self.assertEqual(watch.poll(30), (9, None))
        self.assertEqual(values_of(self.theirs.items()), stored[3:])

    def test_what_would_harm_its_other_maps_is_refused(self) -> None:
        store = self.client.store(self.name)
        self.assertRaisesRegex(ValueError, "slash", store.map, "a/b")
        self.assertRaisesRegex(
            TypeError, "map a in store .* must be int, but 'seven'", store.map("a", int).put, "seven", 1
        )
        store.map("a").put("seven", 1)
        self.assertRaisesRegex(TypeError, "has the key 'seven', which is no int", store.map("a", int).items)
        self.assertRaisesRegex(TypeError, "must be str or int or UUID", store.map("a").put, True, 1)
        self.assertRaisesRegex(TypeError, "alone", store.map("a").destroy)

    def test_a_failed_write_names_its_condition(self) -> None:
        balances = self.client.store(self.name).map("balances")
        version = balances.put("bob", 1)
        with self.assertRaisesRegex(totemic.ConditionError, f"'bob' .* version {version}") as unmet:
            balances.write([Change.remove_prefix(""), Change.check("ann", None), Change.check("bob", None)])
        error = pickle.loads(pickle.dumps(unmet.exception))
        self.assertEqual((error.index, error.key, error.current), (2, "bob", balances.entry("bob")))
