/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.benchmarks;

import io.totemic.Totemic;
import io.totemic.map.MapSettings;
import io.totemic.map.ReplicatedMap;
import io.totemic.map.Subscription;
import io.totemic.systemtests.harness.ScenarioFailure;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Measures what a write costs beside few and beside many listeners that follow other keys. */
@Command(
        name = "watchers",
        description = "Three nodes in one JVM share a map: a put beside 100 and 10 000 watchers of other keys."
                + " Fails if its cost more than doubles.")
final class WatchersCommand extends CrowdScenario {
    @Option(names = "--puts", defaultValue = "1500", description = "Puts of each turn; by default ${DEFAULT-VALUE}.")
    private int puts;

    private final AtomicLong needlessCalls = new AtomicLong();

    @Override
    protected String title() {
        return "Watchers: one put after the other beside watchers of other keys and prefixes, on 3 nodes in one JVM";
    }

    @Override
    long neededBytes() {
        return 0;
    }

    @Override
    void measure() throws InterruptedException {
        ScenarioFailure.unless(puts > 0, "--puts must be at least 1");
        final ReplicatedMap<String, String> map = IntStream.rangeClosed(1, NODES)
                .mapToObj(node -> ReplicatedMap.open(
                        Totemic.get(start(node)), "watched", MapSettings.ofInMemory(String.class, String.class)))
                .toList()
                .get(0);
        callAll(WARM_UP_CALLS, i -> map.put("other", ""));
        callAll(MANY, i -> map.put(keyOf(i), ""));
        compare("a put beside watchers", MANY, seconds -> beside(MANY, map), seconds -> beside(FEW, map));
        report().claim(needlessCalls.get() == 0, "no watcher was called for another key");
    }

    private static String keyOf(final int watcher) {
        return "user " + watcher + "/name";
    }

    /** Half of the watchers follow a key, and half a prefix. Each is first told of its one entry. */
    private Cost beside(final int watchers, final ReplicatedMap<String, String> map) throws InterruptedException {
        final Semaphore calls = new Semaphore(0);
        final List<Subscription> all = IntStream.range(0, watchers)
                .mapToObj(i -> i % 2 == 0
                        ? map.watch(keyOf(i), entry -> calls.release())
                        : map.watchPrefix("user " + i + "/", (key, entry) -> calls.release()))
                .toList();
        ScenarioFailure.unless(calls.tryAcquire(watchers, 1, TimeUnit.MINUTES), "the watchers were not called");
        final Cost cost = costOf(
                puts,
                i -> map.put("user " + (MANY + i % FEW) + "/name", "")
                        .toCompletableFuture()
                        .join());
        all.forEach(Subscription::close);
        needlessCalls.addAndGet(calls.availablePermits());
        return cost;
    }
}
