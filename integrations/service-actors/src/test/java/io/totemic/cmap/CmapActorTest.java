/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.cmap;

import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.cmap.core.CmapChange;
import io.totemic.cmap.core.CmapRefusal;
import io.totemic.cmap.core.CmapTracker;
import io.totemic.cmap.core.CmapValue;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.testkit.typed.javadsl.ManualTime;
import org.apache.pekko.actor.testkit.typed.javadsl.TestProbe;
import org.apache.pekko.actor.typed.ActorRef;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The answers of the configuration map, and its notifications. */
class CmapActorTest {

    /** Room without a limit. */
    private static final KeyRoom UNLIMITED = new KeyRoom() {
        @Override
        public boolean tryTake(final long bytes, final boolean isSetting) {
            return true;
        }

        @Override
        public void release(final long bytes) {}
    };

    private static final CmapValue ONE = CmapValue.u32(1);
    private static final CmapValue TWO = CmapValue.u32(2);
    private static final int ALL = CmapTracker.ADD | CmapTracker.MODIFY | CmapTracker.DELETE;

    private final ActorTestKit kit = ActorTestKit.create(ManualTime.config());
    private final ManualTime time = ManualTime.get(kit.system());
    private final AtomicInteger reads = new AtomicInteger();
    private final TreeMap<String, CmapValue> counted = new TreeMap<>(Map.of("stats.tx", ONE));
    private final ActorRef<Cmap.Command> cmap = kit.spawn(CmapActor.create(
            () -> {
                reads.incrementAndGet();
                return CompletableFuture.completedFuture(new TreeMap<>(counted));
            },
            UNLIMITED));
    // One inbox for both, like the connection of a client.
    private final TestProbe<Object> client = kit.createTestProbe();

    @AfterEach
    void stop() {
        kit.shutdownTestKit();
    }

    @Test
    void shouldTellChangesBeforeTheAnswer() {
        track(Cmap.Name.CONFIGURATION, "app.", ALL | CmapTracker.PREFIX);

        cmap.tell(new Cmap.Set(
                Cmap.Name.CONFIGURATION, "app.key", ONE, client.getRef().narrow()));

        client.expectMessage(new Cmap.Changed(List.of(1L), new CmapChange("app.key", ONE, null)));
        client.expectMessage(new Cmap.Done());
    }

    @Test
    void shouldTellNothingThatWasNotAskedFor() {
        track(Cmap.Name.CONFIGURATION, "key", CmapTracker.DELETE);

        cmap.tell(new Cmap.Set(
                Cmap.Name.CONFIGURATION, "key", ONE, client.getRef().narrow()));
        client.expectMessage(new Cmap.Done());
        cmap.tell(new Cmap.Untrack(1, client.getRef().narrow()));
        client.expectMessage(new Cmap.Done());
        cmap.tell(
                new Cmap.Delete(Cmap.Name.CONFIGURATION, "key", client.getRef().narrow()));
        client.expectMessage(new Cmap.Done());
        cmap.tell(new Cmap.Untrack(1, client.getRef().narrow()));
        client.expectMessage(new Cmap.Refused(CmapRefusal.NOT_EXIST));
    }

    @Test
    void shouldLetTheNodeWriteWhatUsersMayNot() {
        cmap.tell(Cmap.Publish.of("nodelist.node.0.nodeid", ONE));
        cmap.tell(new Cmap.Delete(
                Cmap.Name.CONFIGURATION,
                "nodelist.node.0.nodeid",
                client.getRef().narrow()));
        client.expectMessage(new Cmap.Refused(CmapRefusal.READ_ONLY));

        cmap.tell(new Cmap.Get(
                Cmap.Name.CONFIGURATION,
                "nodelist.node.0.nodeid",
                client.getRef().narrow()));
        client.expectMessage(new Cmap.Found(ONE));
    }

    @Test
    void shouldComputeStatisticsOnceForAllWhoAskAtATime() {
        for (int i = 0; i < 50; i++) {
            cmap.tell(new Cmap.Get(
                    Cmap.Name.STATISTICS, "stats.tx", client.getRef().narrow()));
            client.expectMessage(new Cmap.Found(ONE));
        }
        assertThat(reads).hasValue(1);

        time.timePasses(Duration.ofMillis(200));
        cmap.tell(new Cmap.List(Cmap.Name.STATISTICS, "", client.getRef().narrow()));
        client.expectMessage(new Cmap.Listed(counted));
        assertThat(reads).hasValue(2);
    }

    @Test
    void shouldTellWhatHasBeenCountedMeanwhile() {
        track(Cmap.Name.STATISTICS, "stats.tx", CmapTracker.MODIFY);
        counted.put("stats.tx", TWO);

        time.timePasses(Duration.ofMillis(1500));

        client.expectMessage(new Cmap.Changed(List.of(1L), new CmapChange("stats.tx", TWO, ONE)));
    }

    @Test
    void shouldRefuseToTrackModificationsOfAllStatistics() {
        cmap.tell(new Cmap.Track(
                Cmap.Name.STATISTICS,
                new CmapTracker("stats.", CmapTracker.MODIFY | CmapTracker.PREFIX),
                client.getRef().narrow(),
                client.getRef().narrow()));

        client.expectMessage(new Cmap.Refused(CmapRefusal.NOT_SUPPORTED));
    }

    @Test
    void shouldRefuseToChangeStatistics() {
        cmap.tell(new Cmap.Set(
                Cmap.Name.STATISTICS, "stats.tx", TWO, client.getRef().narrow()));

        client.expectMessage(new Cmap.Refused(CmapRefusal.READ_ONLY));
    }

    private void track(final Cmap.Name map, final String key, final int flags) {
        cmap.tell(new Cmap.Track(
                map,
                new CmapTracker(key, flags),
                client.getRef().narrow(),
                client.getRef().narrow()));
        client.expectMessage(new Cmap.Tracking(1));
    }
}
