/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.ring;

import static io.totemic.simulation.kit.SimulatedCluster.nodes;
import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.ByteGroup;
import io.totemic.protocol.group.MemberEvent;
import io.totemic.protocol.group.SendResult;
import io.totemic.simulation.junit.SimulatedTest;
import io.totemic.simulation.kit.Probe;
import io.totemic.simulation.kit.SimulatedCluster;
import io.totemic.simulation.schedule.Action;
import io.totemic.simulation.schedule.FrameStream;
import io.totemic.simulation.schedule.LinkConditions;
import java.time.Duration;
import java.util.List;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.Tag;

/** A ring that is throttled for slow members: what it does nevertheless, and how soon it continues. */
@Tag("full")
@Tag("virtual")
final class ThrottledRingTest {

    private static final Duration SOON = Duration.ofSeconds(10);

    /** Less than the time for which an idle ring holds its token. */
    private static final Duration AT_ONCE = Duration.ofMillis(50);

    /** The longest message that is sent in one piece. */
    private static final byte[] MESSAGE = new byte[1024 * 1024];

    /** When this many messages wait for slow members, their node throttles the ring. */
    private static final int ENOUGH_MESSAGES = 16;

    private static final int MESSAGES = ENOUGH_MESSAGES + 2;

    private static final byte[] SMALL = new byte[10];

    /** Consumes nothing, and stops when it receives a number. */
    private static Behavior<Object> sleeper() {
        return Behaviors.receive(Object.class)
                .onMessage(Integer.class, end -> Behaviors.stopped())
                .onAnyMessage(event -> Behaviors.same())
                .build();
    }

    /** Node 3 misses some hundred frames at the moment when node 1 throttles the ring. */
    @SimulatedTest(nodes = 3, seeds = 5, totem = "totemic.exclude_sick: no")
    void shouldSendAgainWhatIsMissing(final SimulatedCluster cluster) {
        // By default, node 3 would be excluded before the ring is throttled.
        cluster.start().awaitOneRing();
        final ActorRef<Object> sleeper = join(cluster, 1);
        final ByteGroup sender = cluster.await(
                cluster.totemic(2)
                        .joinBytes("load", cluster.probe(MemberEvent.class).ref()),
                SOON);
        final Probe<MemberEvent> listener = cluster.probe(MemberEvent.class);
        cluster.await(cluster.totemic(3).joinBytes("load", listener.ref()), SOON);
        cluster.act(
                new Action.Degrade(nodes(1, 2), nodes(3), List.of(FrameStream.DATA), LinkConditions.CALM.losing(1000)));
        sendMuch(cluster, sender, MESSAGES);
        cluster.runUntil("node 1 holds the ring back", () -> isThrottled(cluster, 1), SOON);
        assertThat(delivered(listener)).isLessThan(ENOUGH_MESSAGES);

        cluster.heal();
        cluster.runUntil("node 3 has caught up", () -> delivered(listener) >= ENOUGH_MESSAGES, Duration.ofSeconds(2));

        assertThat(isThrottled(cluster, 1)).as("by whoever takes nothing").isTrue();
        sleeper.tell(0);
        cluster.settle();
    }

    /** Two nodes each throttle the ring for a member that is about to leave. Neither leave may wait for the other. */
    @SimulatedTest(nodes = 3, seeds = 5)
    void shouldGoOnAtOnceWhenThoseHaveDiedWhoDidNotKeepUp(final SimulatedCluster cluster) {
        cluster.start().awaitOneRing();
        final List<ActorRef<Object>> sleepers = List.of(join(cluster, 1), join(cluster, 2));
        final Probe<MemberEvent> listener = cluster.probe(MemberEvent.class);
        final ByteGroup sender = cluster.await(cluster.totemic(3).joinBytes("load", listener.ref()), SOON);
        // No large message is left waiting, whose transfer alone would take about as long as a held token.
        sendMuch(cluster, sender, ENOUGH_MESSAGES);
        cluster.runUntil("both hold it back", () -> isThrottled(cluster, 1) && isThrottled(cluster, 2), SOON);
        cluster.runFor(Duration.ofSeconds(1));
        final int before = delivered(listener);
        sender.offer(SMALL);
        cluster.runFor(Duration.ofSeconds(1));
        assertThat(delivered(listener)).isEqualTo(before);

        sleepers.forEach(sleeper -> sleeper.tell(0));
        cluster.runUntil("a message goes round", () -> delivered(listener) > before, AT_ONCE);

        cluster.settle();
        assertThat(isThrottled(cluster, 1) || isThrottled(cluster, 2)).isFalse();
    }

    private static ActorRef<Object> join(final SimulatedCluster cluster, final int node) {
        final ActorRef<Object> sleeper = cluster.spawn(node, "sleeper", totemic -> sleeper());
        cluster.await(cluster.totemic(node).joinBytes("load", sleeper.narrow(), 1), SOON);
        return sleeper;
    }

    @SuppressWarnings("ReferenceEquality") // the same object is meant
    private static void sendMuch(final SimulatedCluster cluster, final ByteGroup sender, final int messages) {
        for (int sent = 0; sent < messages; ) {
            cluster.await(sender.whenOpen(), SOON);
            sent += cluster.await(sender.offer(MESSAGE), SOON) == SendResult.Accepted.INSTANCE ? 1 : 0;
        }
    }

    private static boolean isThrottled(final SimulatedCluster cluster, final int node) {
        return cluster.await(cluster.totemic(node).groupCounters(), SOON).isRingThrottled();
    }

    private static int delivered(final Probe<MemberEvent> listener) {
        return (int) listener.received().stream()
                .filter(MemberEvent.Delivered.class::isInstance)
                .count();
    }
}
