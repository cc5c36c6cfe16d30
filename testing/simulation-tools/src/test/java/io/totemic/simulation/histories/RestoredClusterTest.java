/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.histories;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.totemic.map.MapSettings;
import io.totemic.map.ReplicatedMap;
import io.totemic.memory.FrozenState;
import io.totemic.replicated.Place;
import io.totemic.replicated.engine.Backup;
import io.totemic.replicated.engine.core.StateLabel;
import io.totemic.replicated.engine.core.Version;
import io.totemic.simulation.SimulatedHost;
import io.totemic.simulation.junit.SimulatedTest;
import io.totemic.simulation.kit.ServicePerNode;
import io.totemic.simulation.kit.SimulatedCluster;
import io.totemic.spi.NodeServices;
import io.totemic.spi.ReplicaCommand;
import io.totemic.storage.FileDisk;
import io.totemic.storage.RecordFile;
import io.totemic.storage.RecordFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;

/** Nodes that start on files as {@code totemic data restore} writes them. */
final class RestoredClusterTest {

    private static final String GROUP = "totemic.map/orders";
    private static final Duration A_WHILE = Duration.ofSeconds(5);
    private static final Duration LIMIT = Duration.ofSeconds(30);
    private static final Instant MONDAY = Instant.parse("2026-03-02T01:00:00Z");
    private static final Instant TUESDAY = MONDAY.plusSeconds(86_400);

    private record Taken(Instant time, Version version, byte[] snapshot) {}

    @TempDir
    Path folder;

    private SimulatedCluster cluster;
    private ServicePerNode<ReplicatedMap<String, String>> maps;
    private Taken monday;
    private Taken tuesday;
    private Place lastRevision;

    /** Takes two backups. Then the map is destroyed and begins a later life, and the cluster ends. */
    private void runOldCluster(final SimulatedCluster simulated) {
        cluster = simulated;
        final ClusterFile file = ClusterFile.of("shop", 1, 1, 1);
        file.nodes().forEach(node -> cluster.host(node).edit(file.config()));
        maps = cluster.openOnEach(
                node -> ReplicatedMap.open(node, "orders", MapSettings.of(String.class, String.class)));
        cluster.start();
        monday = take(MONDAY, "Monday");
        tuesday = take(TUESDAY, "Tuesday");
        cluster.await(maps.on(1).destroy(), LIMIT);
        lastRevision = cluster.crash(1, 2, 3).start().await(maps.on(1).put("day", "Wednesday"), LIMIT);
        cluster.crash(1, 2, 3).runFor(A_WHILE);
    }

    private Taken take(final Instant time, final String day) {
        cluster.await(maps.on(1).put("day", day), LIMIT);
        final ReplicaCommand.Exported exported =
                cluster.await(NodeServices.of(cluster.totemic(1)).registry().export(GROUP), LIMIT);
        try (FrozenState state = exported.state()) {
            return new Taken(
                    time,
                    StateLabel.decode(exported.label()).version(),
                    state.encode().takeRest());
        }
    }

    /** Each node is restored a little later than the one before it. Null stands for an empty directory. */
    private void restore(final Taken... backups) throws IOException {
        for (int node = 1; node <= backups.length; node++) {
            final Taken backup = backups[node - 1];
            final SortedMap<String, byte[]> directory = new TreeMap<>();
            if (backup != null) {
                final Version version = backup.version().restored(backup.time().toEpochMilli(), (long) node << 30);
                final RecordFile file = new RecordFile(new FileDisk(folder, Runnable::run), "restored");
                file.replace(List.of(Backup.labelOf(GROUP, version).encode(), backup.snapshot()));
                file.close();
                directory.put(
                        SimulatedHost.REPLICAS + RecordFiles.nameOf(GROUP),
                        Files.readAllBytes(folder.resolve("restored")));
            }
            cluster.host(node).putDirectory(directory);
        }
    }

    private String refusalOf(final int node) {
        return NodeServices.of(cluster.runFor(A_WHILE).totemic(node))
                .registry()
                .reasonOf(GROUP)
                .orElse("it serves");
    }

    private void assertServes(final String day, final int... nodes) {
        for (final int node : nodes) {
            assertThat(cluster.await(maps.on(node).get("day"), LIMIT)
                            .orElseThrow()
                            .value())
                    .isEqualTo(day);
        }
        assertThat(cluster.await(maps.on(1).put("new", ""), LIMIT)).isGreaterThan(lastRevision);
    }

    private void recover() {
        assertThat(cluster.await(cluster.totemic(1).replicas().forceRecovery(GROUP), LIMIT))
                .isTrue();
        cluster.runFor(A_WHILE);
    }

    @SimulatedTest(seeds = 3)
    @Tag("full")
    @Tag("virtual")
    void shouldBeginALaterLifeWhenAllAreThereWithoutATransfer(final SimulatedCluster simulated) throws IOException {
        runOldCluster(simulated);
        restore(monday, monday, monday);
        cluster.start(1, 2);
        assertThat(refusalOf(1)).contains("it was restored", "node 3 has no replica here");

        cluster.start(3);

        assertServes("Monday", 1, 2, 3);
        assertThat(List.of(1, 2, 3))
                .allMatch(node -> NodeServices.of(cluster.totemic(node))
                        .registry()
                        .lastCatchUp(GROUP)
                        .isEmpty());
        cluster.crash(1, 2, 3).start(1, 2);
        assertServes("Monday", 1, 2);
    }

    @SimulatedTest(seeds = 3)
    @Tag("full")
    @Tag("virtual")
    void shouldRefuseDifferentBackupsUntilToldToTakeTheLatest(final SimulatedCluster simulated) throws IOException {
        runOldCluster(simulated);
        restore(monday, tuesday, monday);
        cluster.start();

        for (int node = 1; node <= 3; node++) {
            assertThat(refusalOf(node))
                    .contains("nodes 1 3 have the backup of " + MONDAY, "node 2 has the backup of " + TUESDAY);
        }
        assertThatThrownBy(() -> cluster.await(maps.on(2).get("day"), A_WHILE))
                .hasStackTraceContaining("different backups");
        recover();
        assertServes("Tuesday", 1, 2, 3);
        assertThat(cluster.host(1).copyDirectory().keySet()).anyMatch(name -> name.endsWith(".superseded"));
    }

    @SimulatedTest(seeds = 2)
    @Tag("full")
    @Tag("virtual")
    void shouldPassABackupOnToEmptyNodes(final SimulatedCluster simulated) throws IOException {
        runOldCluster(simulated);
        restore(null, tuesday, null);
        cluster.start();
        assertServes("Tuesday", 1, 2, 3);
    }

    @SimulatedTest(seeds = 2)
    @Tag("full")
    @Tag("virtual")
    void shouldBeginWithoutANodeIfTold(final SimulatedCluster simulated) throws IOException {
        runOldCluster(simulated);
        restore(tuesday, tuesday, monday);
        cluster.start(1, 2).runFor(A_WHILE);
        recover();
        assertServes("Tuesday", 1, 2);
        cluster.start(3);
        assertServes("Tuesday", 3);
    }

    @SimulatedTest(seeds = 2)
    @Tag("full")
    @Tag("virtual")
    void shouldFailARestoreBesideAStateOfTheSameName(final SimulatedCluster simulated) throws IOException {
        runOldCluster(simulated);
        restore(monday);

        cluster.start();

        assertThat(refusalOf(1)).contains("orders", "the cluster has a state of this name already", "set-aside");
        assertThat(cluster.await(maps.on(2).get("day"), LIMIT).orElseThrow().value())
                .isEqualTo("Wednesday");
        assertThatThrownBy(() -> cluster.await(maps.on(1).get("day"), LIMIT))
                .hasStackTraceContaining("restored from a backup");
        cluster.crash(1).loseDisk(1).start(1);
        assertServes("Wednesday", 1);
    }

    @SimulatedTest(seeds = 5)
    @Tag("full")
    @Tag("virtual")
    void shouldSurviveTheCrashOfANodeWhileItBegins(final SimulatedCluster simulated) throws IOException {
        runOldCluster(simulated);
        restore(tuesday, tuesday, tuesday);
        cluster.start(1, 2).runFor(A_WHILE).start(3).awaitOneRing();
        final int victim = 1 + cluster.random().nextInt(3);
        cluster.runFor(Duration.ofNanos(cluster.random().nextLong(10_000_000)))
                .crash(victim)
                .start(victim);
        assertServes("Tuesday", 1, 2, 3);
    }
}
