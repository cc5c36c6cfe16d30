/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.benchmarks;

import io.totemic.Totemic;
import io.totemic.benchmarks.harness.Median;
import io.totemic.benchmarks.harness.Table;
import io.totemic.benchmarks.turns.Figure;
import io.totemic.benchmarks.turns.Samples;
import io.totemic.benchmarks.turns.Side;
import io.totemic.benchmarks.turns.Turns;
import io.totemic.client.Coordinator;
import io.totemic.client.TotemicClient;
import io.totemic.map.SharedMap;
import io.totemic.map.Write;
import io.totemic.systemtests.clients.Credentials;
import io.totemic.systemtests.clients.KeeperRing;
import io.totemic.systemtests.harness.Cluster;
import io.totemic.systemtests.harness.RingOptions;
import io.totemic.systemtests.harness.ScenarioFailure;
import java.io.IOException;
import java.util.List;
import java.util.SequencedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.LongStream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Compares the cost of a page in a large map with that in a small one. The keepers get the heap of this JVM. */
@Command(
        name = "pages",
        description = "A page of 20 entries in a small map and in a large one: on a node and through a client, alone"
                + " and in a transaction.")
final class PagesCommand extends LargeStateScenario {

    private static final int PAGE = 20;
    private static final int FEW = 1_000;
    private static final int ENTRIES_OF_A_WRITE = 2_000;
    private static final int PORTS_APART = 20;
    private static final long LIMIT_BYTES = 1L << 30;
    private static final String PREFIX = "account-";
    private static final Figure<Double> COST = Figure.cost(Double::doubleValue);

    /** Gives all keys the same length, so that their order is that of their numbers. */
    private static final long FIRST_NUMBER = 10_000_000_000L;

    @Option(
            names = "--entries",
            defaultValue = "1000000",
            description = "Of the large map; by default ${DEFAULT-VALUE}.")
    private int entries;

    @Option(
            names = "--http-port",
            defaultValue = "7726",
            description = "HTTP port of keeper 1, the others follow; by default ${DEFAULT-VALUE}.")
    private int httpPort;

    @Option(names = "--rounds", defaultValue = "6", description = "Pairs of turns; by default ${DEFAULT-VALUE}.")
    private int rounds;

    @Option(names = "--seconds", defaultValue = "0.2", description = "Of load in a turn; by default ${DEFAULT-VALUE}.")
    private double seconds;

    @Option(
            names = "--warm-up",
            defaultValue = "1.5",
            description = "Most seconds of load on each map before each row; by default ${DEFAULT-VALUE}.")
    private double warmUpS;

    private final Table table = new Table();

    @FunctionalInterface
    private interface PageReader {
        SequencedMap<String, ?> read(SharedMap<String, Long> map, String after);
    }

    @Override
    protected String title() {
        return "Pages of " + PAGE + " entries after a random key: 3 nodes in one JVM, or a client of 3 keepers";
    }

    @Override
    long neededBytes() {
        return entries * 1_500L;
    }

    @Override
    void measure() throws IOException, InterruptedException {
        ScenarioFailure.unless(entries >= FEW, "--entries must be at least " + FEW);
        table.row(List.of("us for a page", "among " + FEW, "among " + entries, "ratio of the rates"));
        final List<Coordinator> nodes = Cluster.nodes(NODES).stream()
                .map(node -> Coordinator.of(Totemic.get(start(node))))
                .toList();
        nodes.forEach(node -> List.of("small", "large").forEach(name -> node.map(name, String.class, Long.class)));
        measure("on a node", nodes.get(1));
        final RingOptions options = RingOptions.of("--port=" + (port() + PORTS_APART), "--http-port=" + httpPort);
        try (KeeperRing ring = new KeeperRing(options)) {
            Credentials.create(ring.directory());
            ring.nodes().forEach(ring::startNode);
            ring.awaitRing();
            try (TotemicClient client = TotemicClient.builder(
                            KeeperRing.servers(options).toArray(String[]::new))
                    .tokenFile(ring.directory().resolve(Credentials.TOKEN))
                    .caFile(ring.directory().resolve(Credentials.CERTIFICATE))
                    .connect()) {
                measure("through a client", client);
            }
        } finally {
            System.out.println("\n" + table);
        }
    }

    private void measure(final String way, final Coordinator coordinator) throws InterruptedException {
        final SharedMap<String, Long> small = filled(coordinator, "small", FEW);
        final SharedMap<String, Long> large = filled(coordinator, "large", entries);
        report().say("%s: the maps are filled", way);
        compare(
                way,
                small,
                large,
                (map, after) ->
                        map.readPage(PREFIX, after, PAGE).toCompletableFuture().join());
        compare(
                way + ", in a transaction",
                small,
                large,
                (map, after) -> map.transactAndWait(tx -> map.readPage(tx, PREFIX, after, PAGE)));
    }

    private static SharedMap<String, Long> filled(final Coordinator coordinator, final String name, final int count) {
        final SharedMap<String, Long> map = coordinator.map(name, String.class, Long.class);
        map.setLimitBytes(LIMIT_BYTES).toCompletableFuture().join();
        // With two writes under way, the next is encoded while the nodes apply the last.
        CompletionStage<?> last = CompletableFuture.completedFuture(null);
        for (int first = 0; first < count; first += ENTRIES_OF_A_WRITE) {
            final CompletionStage<?> next =
                    map.write(LongStream.range(first, Math.min(count, first + ENTRIES_OF_A_WRITE))
                            .mapToObj(number -> Write.put(key(number), number))
                            .toList());
            last.toCompletableFuture().join();
            last = next;
        }
        last.toCompletableFuture().join();
        return map;
    }

    private static String key(final long number) {
        return PREFIX + (FIRST_NUMBER + number);
    }

    private void compare(
            final String title,
            final SharedMap<String, Long> small,
            final SharedMap<String, Long> large,
            final PageReader reader)
            throws InterruptedException {
        final Turns turns = new Turns(rounds, seconds, warmUpS, report());
        final Samples<Double> samples = turns.take(
                title,
                List.of(
                        Side.here("large", time -> microsOfAPage(large, entries, reader, time)),
                        Side.here("small", time -> microsOfAPage(small, FEW, reader, time))));
        table.row(List.of(
                title,
                Median.of(samples.of(1), COST.value()).toString(),
                Median.of(samples.ours(), COST.value()).toString(),
                samples.ratios(COST).toString()));
        turns.claimAtLeast(0.5, samples.ratios(COST), title + ", the rate in the large map relative to the small one");
    }

    private static double microsOfAPage(
            final SharedMap<String, Long> map, final int count, final PageReader reader, final double seconds) {
        final long beganNs = System.nanoTime();
        long pages = 0;
        do {
            final int after = ThreadLocalRandom.current().nextInt(count - PAGE);
            final SequencedMap<String, ?> page = reader.read(map, key(after));
            ScenarioFailure.unless(
                    page.size() == PAGE
                            && page.firstEntry().getKey().equals(key(after + 1L))
                            && page.lastEntry().getKey().equals(key((long) after + PAGE)),
                    "a page does not have the entries that follow its key");
            pages++;
        } while (System.nanoTime() - beganNs < seconds * 1e9);
        return (System.nanoTime() - beganNs) / NANOS_PER_MICRO / pages;
    }
}
