/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.replication;

import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.client.TotemicClient;
import io.totemic.map.SharedMap;
import io.totemic.queue.WorkQueue;
import io.totemic.simulation.junit.SimulatedTest;
import io.totemic.simulation.kit.SimulatedCluster;
import io.totemic.spi.NodeServices;
import io.totemic.spi.StateType;
import io.totemic.storage.RecordFiles;
import io.totemic.topic.Topic;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;

/** Three keepers whose disks run out of room. */
final class FullDisksTest {
    private static final long MIB = 1 << 20;
    private static final String VALUE = "x".repeat(40_000);
    private static final Duration SOON = Duration.ofSeconds(1);
    private static final Duration A_WHILE = Duration.ofSeconds(40);

    private SimulatedCluster cluster;
    private TotemicClient client;
    private SharedMap<String, String> map;

    private void start(final SimulatedCluster given) {
        cluster = given.keepOn(1, 2, 3);
        cluster.openOnEach(node -> {
            NodeServices.of(node).budget().limitTo(64 * MIB);
            return node;
        });
        client = cluster.start().awaitOneRing().client(1).totemic();
        map = client.map("reports", String.class, String.class);
        assertThat(fill("old", 20)).isEmpty();
    }

    private void leaveRoom(final long bytes, final int... nodes) {
        Arrays.stream(nodes)
                .forEach(node -> NodeServices.of(cluster.totemic(node)).budget().onDisk(bytes));
        cluster.runFor(SOON);
    }

    /** Empty if the call was done. */
    private String refusalOf(final CompletionStage<?> call) {
        return cluster.await(call.handle((_, failure) -> Objects.toString(failure, "")), A_WHILE);
    }

    private String fill(final String prefix, final int entries) {
        return IntStream.range(0, entries)
                .mapToObj(i -> refusalOf(map.put(prefix + i, VALUE)))
                .filter(refusal -> !refusal.isEmpty())
                .findFirst()
                .orElse("");
    }

    private List<String> warningsOn(final int node) {
        return NodeServices.of(cluster.totemic(node)).resources().warnings().stream()
                .map(StateType.Warning::sentence)
                .toList();
    }

    private long fileBytesOn(final int node) {
        cluster.runFor(SOON);
        final RecordFiles files =
                NodeServices.of(cluster.totemic(node)).resources().files();
        return cluster.await(files.lengthOf(RecordFiles.nameOf("totemic.map/reports")), SOON);
    }

    @SimulatedTest(seeds = 1)
    @Tag("full")
    @Tag("virtual")
    void shouldRefuseOnlyGrowthOnceMostDisksAreFull(final SimulatedCluster given) {
        start(given);
        final WorkQueue<String> jobs = client.queue("jobs", String.class);
        final Topic<String> events = client.topic("events", String.class);
        assertThat(refusalOf(jobs.put(VALUE)) + refusalOf(events.publish("", VALUE)))
                .isEmpty();
        leaveRoom(1_000 * MIB, 3);
        leaveRoom(200_000, 1, 2);
        assertThat(warningsOn(3)).hasSize(2).allMatch(warning -> warning.contains("has room for 195.3 KiB more data"));

        assertThat(List.of(fill("new", 6), refusalOf(jobs.put(VALUE)), refusalOf(events.publish("", VALUE))))
                .allMatch(refusal -> refusal.contains("FULL: the disks of node 1 and node 2 have no room for this"));
        assertThat(refusalOf(client.map("another", String.class, String.class).put("", "")))
                .contains("FULL", "disks");
        assertThat(fill("old", 20)).isEmpty();
        assertThat(refusalOf(map.get("old0")) + refusalOf(map.removePrefix("old1")))
                .isEmpty();
        assertThat(fill("new", 6)).isEmpty();
    }

    @SimulatedTest(seeds = 1)
    @Tag("full")
    @Tag("virtual")
    void shouldGoOnBesideOneFullDiskUntilThatIsNeeded(final SimulatedCluster given) {
        start(given);
        leaveRoom(1_000 * MIB, 2, 3);
        leaveRoom(-MIB, 1);
        assertThat(fill("new", 3)).isEmpty();

        cluster.kill(3);
        cluster.runFor(A_WHILE);

        assertThat(fill("newer", 1)).contains("FULL: the disk of node 1 has no room");
    }

    @SimulatedTest(seeds = 1)
    @Tag("full")
    @Tag("virtual")
    void shouldRidAnIdleFileOfRemovedEntriesWhenItsDiskIsNearlyFull(final SimulatedCluster given) {
        start(given);
        assertThat(refusalOf(map.removePrefix("old1"))).isEmpty();

        leaveRoom(MIB, 2);

        assertThat(fileBytesOn(1)).isGreaterThan(20L * VALUE.length());
        assertThat(fileBytesOn(2)).isBetween(9L * VALUE.length(), 10L * VALUE.length());
    }
}
