/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package com.example.kit;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.totemic.config.TotemConfig;
import io.totemic.simulation.ClusterSettings;
import io.totemic.simulation.kit.Seeds;
import io.totemic.simulation.kit.SimulatedCluster;
import io.totemic.simulation.schedule.FaultProfile;
import io.totemic.topic.From;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What {@code injectFaults} draws for nodes with their real timeouts. */
final class InjectedFaultsTest {

    /** Without the short timeouts that the other tests of this module share. */
    private static Seeds ofRealNodes(final int nodes) {
        return Seeds.ofCluster(ClusterSettings.ofRealNodes(nodes, new TreeMap<>()));
    }

    @Test
    void shouldHaveTheTimeoutsOfAnEmbeddedNode() {
        final TotemConfig three =
                ClusterSettings.ofRealNodes(3, new TreeMap<>()).totem();

        assertThat(three.tokenMs()).isEqualTo(3_650);
        assertThat(three.silenceMs()).isEqualTo(900);
        assertThat(ClusterSettings.ofRealNodes(2, new TreeMap<>()).totem().silenceMs())
                .isZero();
    }

    @Test
    @Tag("full")
    @Tag("virtual")
    void shouldBringOutEachBugOfAServiceWithinTenSeeds() {
        final Set<CarelessShop.Bug> hidden = EnumSet.allOf(CarelessShop.Bug.class);
        ofRealNodes(3).check(cluster -> {
            // The first seed runs twice, and must do the same both times.
            if (cluster.seed() == 1 || !hidden.isEmpty()) {
                final CarelessShop shop = new CarelessShop(cluster);
                cluster.injectFaults(FaultProfile.DEFAULT, ofSeconds(20)).runFor(ofSeconds(2));
                hidden.removeAll(shop.shown());
            }
        });

        assertThat(hidden).isEmpty();
    }

    @Test
    @Tag("full")
    @Tag("virtual")
    void shouldChangeTheRingInEachCall() {
        for (int nodes = 1; nodes <= 3; nodes++) {
            ofRealNodes(nodes).from(4).count(2).check(cluster -> {
                cluster.start().awaitOneRing();
                expectEffect(cluster, FaultProfile.DEFAULT, ofMillis(1));
                expectEffect(cluster, FaultProfile.CRASHES, ofSeconds(1));
                if (cluster.all().size() > 1) {
                    final Duration shortest = ofMillis(cluster.all().size() == 2 ? 4_500 : 1_350);
                    List.of(FaultProfile.PAUSES, FaultProfile.PARTITIONS, FaultProfile.LINKS)
                            .forEach(profile -> expectEffect(cluster, profile, shortest));
                }
            });
        }
    }

    private static void expectEffect(final SimulatedCluster cluster, final FaultProfile profile, final Duration time) {
        final int before = cluster.timeline().size();
        cluster.injectFaults(profile, time).runFor(ofMillis(100)).awaitOneRing();

        assertThat(cluster.timeline().stream().skip(before))
                .as(profile.name())
                .anyMatch(line -> line.contains("is on ring"));
    }

    @Test
    @Tag("full")
    @Tag("virtual")
    void shouldCrashANodeThatHasAnsweredBeforeItsWrite() {
        ofRealNodes(3).from(10).count(1).check(cluster -> {
            final List<String> confirmed = new ArrayList<>();
            cluster.start().awaitOneRing().startThreadOnEach("main", totemic -> {
                final var orders = totemic.map("orders", String.class, Long.class);
                final var _ = orders.asMap().size();
                while (true) {
                    final String order = UUID.randomUUID().toString();
                    final var _ = orders.put(order, 1L).exceptionally(_ -> null);
                    // The answer passes through several tasks, and so is given after the step that writes.
                    final var _ = CompletableFuture.runAsync(() -> {})
                            .thenRunAsync(() -> {})
                            .thenRunAsync(() -> confirmed.add(order));
                    Thread.sleep(500);
                }
            });
            cluster.injectFaults(FaultProfile.CRASHES, ofSeconds(6)).awaitOneRing();
            final List<String> old = List.copyOf(confirmed);
            cluster.runFor(ofSeconds(2));

            assertThat(old)
                    .anyMatch(order -> !cluster.coordinator(1)
                            .map("orders", String.class, Long.class)
                            .asMap()
                            .containsKey(order));
        });
    }

    @Test
    void shouldRefuseACallThatWouldInjectNothing() {
        ofRealNodes(1).count(1).check(cluster -> {
            assertThatIllegalArgumentException()
                    .isThrownBy(() -> cluster.injectFaults(FaultProfile.PARTITIONS, ofSeconds(20)))
                    .withMessageContaining("has no fault for a cluster of 1: use FaultProfile.DEFAULT");
            assertThatIllegalArgumentException()
                    .isThrownBy(() -> cluster.injectFaults(FaultProfile.PAUSES, ofSeconds(1)))
                    .withMessageContaining("at least 4500 ms");
        });
    }

    @Test
    void shouldStopAnActorBetweenTwoMessages() {
        Kit.passes(cluster -> {
            final int[] ticks = {0};
            cluster.spawn(1, "clock", _ -> Kit.every(ofMillis(10), () -> ticks[0]++));
            cluster.runFor(ofMillis(5)).runToStep(1, "actor /system/clock", 3, ofSeconds(1));

            assertThat(ticks[0]).isEqualTo(3);
            assertThat(cluster.timeline().getLast()).endsWith("has just handled a message in actor /system/clock");
        });
    }

    @Test
    @Tag("full")
    @Tag("virtual")
    void shouldDeployTheNewVersionOnEachNode() {
        final List<Boolean> rollBacks = new ArrayList<>();
        ofRealNodes(3).count(4).check(cluster -> {
            final var versions = cluster.openOnEach(_ -> cluster.isNewVersion());
            assertThat(cluster.start().awaitOneRing().up()).noneMatch(node -> versions.on(node.value()));

            cluster.injectFaults(FaultProfile.DEFAULT, ofSeconds(8)).awaitOneRing();

            assertThat(cluster.all()).allMatch(node -> versions.on(node.value()));
            rollBacks.add(cluster.timeline().stream().anyMatch(line -> line.contains("rollBack(")));
        });

        assertThat(rollBacks).contains(true, false);
    }

    @Test
    @Tag("full")
    @Tag("virtual")
    void shouldFindAnEventThatTheOldVersionCannotRead() {
        final Throwable thrown = catchThrowable(() -> ofRealNodes(3).count(1).check(cluster -> {
            cluster.start().startThreadOnEach("main", totemic -> {
                final boolean hasCents = cluster.isNewVersion();
                final var bills = totemic.topic("bills", String.class);
                bills.subscribe(
                        From.now(),
                        "",
                        (_, _, amount) ->
                                System.out.println(hasCents ? Double.parseDouble(amount) : Integer.parseInt(amount)));
                while (true) {
                    final var _ = bills.publish("tea", hasCents ? "9.99" : "10").exceptionally(_ -> null);
                    Thread.sleep(500);
                }
            });
            cluster.injectFaults(FaultProfile.DEFAULT, ofSeconds(10));
        }));

        assertThat(thrown)
                .hasMessageContainingAll("NumberFormatException", "with 1 of its")
                .hasMessageFindingMatch("cluster\\.at\\(.*\\)\\.deploy\\(\\d\\);");
    }
}
