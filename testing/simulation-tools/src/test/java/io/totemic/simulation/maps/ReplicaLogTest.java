/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.maps;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.totemic.map.MapSettings;
import io.totemic.map.ReplicatedMap;
import io.totemic.simulation.junit.SimulatedTest;
import io.totemic.simulation.kit.SimulatedCluster;
import java.time.Duration;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.slf4j.LoggerFactory;

/** What the replicas of an application log at the level INFO and above. */
@Tag("full")
@Tag("virtual")
final class ReplicaLogTest {
    private static final Duration A_WHILE = Duration.ofSeconds(10);

    private final Logger logger = (Logger) LoggerFactory.getLogger("totemic.REPLICA");
    private final Level formerLevel = logger.getLevel();
    private final ListAppender<ILoggingEvent> log = new ListAppender<>();

    @BeforeEach
    void listen() {
        log.start();
        logger.addAppender(log);
        logger.setLevel(Level.INFO);
    }

    @AfterEach
    void stopListening() {
        logger.detachAppender(log);
        logger.setLevel(formerLevel);
    }

    private long linesWith(final String text) {
        return log.list.stream()
                .filter(line -> line.getFormattedMessage().contains(text))
                .count();
    }

    @SimulatedTest(seeds = 4)
    void shouldNotWarnOfANewDurableMap(final SimulatedCluster cluster) {
        cluster.start().awaitOneRing();
        IntStream.rangeClosed(1, 3).forEach(cluster::coordinator);
        cluster.runFor(A_WHILE.multipliedBy(cluster.seed() % 2));

        cluster.await(
                cluster.coordinator(1).map("stock", String.class, String.class).put("tea", "1"), A_WHILE);

        assertThat(log.list).noneMatch(line -> line.getLevel().isGreaterOrEqual(Level.WARN));
    }

    @SimulatedTest(seeds = 1)
    void shouldSayThatAReplicaServesOnlyAfterAWarningThatItDoesNot(final SimulatedCluster cluster) {
        final var maps = cluster.openOnEach(
                node -> ReplicatedMap.open(node, "stock", MapSettings.ofInMemory(String.class, String.class)));
        cluster.start().awaitOneRing().await(maps.on(1).put("tea", "1"), A_WHILE);
        assertThat(linesWith("serving on ring")).isZero();

        cluster.crash(1, 2, 3).start().awaitOneRing().runFor(A_WHILE);
        assertThat(linesWith("refusing commands, all replicas were restarted")).isPositive();
        cluster.await(cluster.totemic(1).replicas().forceRecovery("totemic.map/stock"), A_WHILE);
        cluster.runFor(A_WHILE);
        assertThat(linesWith("serving on ring")).as("one line on each node").isEqualTo(3);

        cluster.crash(3).runFor(A_WHILE).await(maps.on(1).put("tea", "2"), A_WHILE);
        assertThat(linesWith("serving on ring")).as("a new ring is routine").isEqualTo(3);
    }

    @SimulatedTest(seeds = 1)
    void shouldNameTheNodeFromWhichAReplicaCatchesUp(final SimulatedCluster cluster) {
        final var maps = cluster.openOnEach(
                node -> ReplicatedMap.open(node, "stock", MapSettings.ofInMemory(String.class, String.class)));
        cluster.start().awaitOneRing().await(maps.on(1).put("tea", "1"), A_WHILE);
        logger.setLevel(Level.DEBUG);

        cluster.crash(3).start().awaitOneRing().runFor(A_WHILE);

        assertThat(linesWith("catching up from node 1") + linesWith("catching up from node 2"))
                .isEqualTo(1);
    }

    @SimulatedTest(seeds = 6)
    void shouldNotWarnOfTheNewMapsOfAClient(final SimulatedCluster cluster) {
        cluster.keepOn(1, 2, 3).start().awaitOneRing().runFor(A_WHILE.multipliedBy(cluster.seed() % 2));

        IntStream.range(0, 8)
                .mapToObj(number -> cluster.client(1 + number % 3)
                        .totemic()
                        .map("map" + number, String.class, String.class)
                        .put("tea", "1"))
                .toList()
                .forEach(write -> cluster.await(write, A_WHILE));
        cluster.runFor(A_WHILE);

        assertThat(log.list).noneMatch(line -> line.getLevel().isGreaterOrEqual(Level.WARN));
    }

    @SimulatedTest(seeds = 1)
    void shouldWarnOfANewMapOnceItHasLackedDisksForAWhile(final SimulatedCluster cluster) {
        final MapSettings<String, String> inMemory = MapSettings.ofInMemory(String.class, String.class);
        cluster.start().awaitOneRing();
        ReplicatedMap.open(cluster.totemic(1), "stock", inMemory.durable());
        ReplicatedMap.open(cluster.totemic(2), "stock", inMemory);
        ReplicatedMap.open(cluster.totemic(3), "stock", inMemory);

        cluster.runFor(Duration.ofSeconds(2));
        assertThat(linesWith("needs durable replicas")).isZero();
        cluster.runFor(A_WHILE);
        assertThat(linesWith("needs durable replicas"))
                .as("one line on each node")
                .isEqualTo(3);
    }
}
