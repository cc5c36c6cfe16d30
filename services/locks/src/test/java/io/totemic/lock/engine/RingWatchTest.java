/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.lock.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.Quorum;
import io.totemic.TotemicNode;
import io.totemic.protocol.LeaseTerm;
import io.totemic.protocol.LeaseValue;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.NodeSet;
import io.totemic.protocol.PrimaryRule;
import io.totemic.protocol.QuorumExplanation;
import io.totemic.protocol.QuorumStatus;
import io.totemic.protocol.QuorumVerdict;
import io.totemic.protocol.RingId;
import io.totemic.protocol.VerdictChanged;
import io.totemic.replicated.Place;
import io.totemic.replicated.ReplicatedStateMachine;
import io.totemic.replicated.Role;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * What the locks of node 1 are worth after quorum decisions, views of the replica and leases. The event "kept" is a
 * pending decision with a lease.
 */
class RingWatchTest {

    private static final NodeSet MEMBERS = NodeSet.of(NodeId.of(1), NodeId.of(2));

    private final LeaseTerm term = new LeaseTerm(() -> 0);
    private RingId ring = new RingId(NodeId.of(1), 4);

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            # case                          | events                                                    | standing
            nothing is known at the start   | lease                                                     | SUSPENDED
            quorum, lease and replica       | lease quorate serving                                     | IN_FORCE
            in either order                 | lease serving quorate                                     | IN_FORCE
            not before the lease begins     | quorate serving                                           | SUSPENDED
            but as soon as it does          | quorate serving lease begun                               | IN_FORCE
            not before the replica serves   | lease quorate agreeing                                    | SUSPENDED
            not by the view of another ring | serving ring lease quorate                                | SUSPENDED
            holders go on during a round    | lease quorate serving agreeing                            | AGREEING
            and on a lease after the ring   | lease quorate serving kept                                | AGREEING
            until it runs out               | lease quorate serving kept over                           | SUSPENDED
            not if the ring ends unleased   | lease quorate serving pending                             | SUSPENDED
            nor on a ring without quorum    | lease quorate serving kept ring inquorate                 | SUSPENDED
            also on the next quorate ring   | lease quorate serving kept ring lease quorate agreeing    | AGREEING
            but suspended ones wait         | lease quorate serving pending ring lease quorate agreeing | SUSPENDED
            a refusing replica suspends     | lease quorate serving forgotten                           | SUSPENDED
            """)
    void shouldLetHoldersContinueOnlyWhileNobodyElseCanBeGranted(
            final String name, final String events, final RingWatch.Standing expected) {
        final RingWatch<RingWatch.Signal> watch =
                new RingWatch<>(node(), Duration.ofSeconds(1), false, timers(), signal -> signal);

        for (final String event : events.split(" ")) {
            switch (event) {
                case "ring" -> ring = new RingId(NodeId.of(1), ring.seq() + 4);
                case "lease" -> lease(true);
                case "begun" -> watch.on(new RingWatch.LeaseBegun());
                case "over" -> {
                    lease(false);
                    watch.on(new RingWatch.LeaseOver());
                }
                case "quorate" -> watch.on(verdict(QuorumVerdict.State.QUORATE, Duration.ZERO));
                case "inquorate" -> watch.on(verdict(QuorumVerdict.State.NOT_QUORATE, Duration.ZERO));
                case "pending" -> watch.on(verdict(QuorumVerdict.State.PENDING, Duration.ZERO));
                case "kept" -> watch.on(verdict(QuorumVerdict.State.PENDING, Duration.ofSeconds(1)));
                case "serving" -> watch.onView(view(Role.SERVING));
                case "agreeing" -> watch.onView(view(Role.CATCHING_UP));
                case "forgotten" -> watch.onView(view(Role.FORGOTTEN));
                default -> throw new IllegalArgumentException(event);
            }
        }

        assertThat(watch.standing()).isEqualTo(expected);
    }

    private void lease(final boolean isHeld) {
        term.publish(new LeaseValue(
                new LeaseValue.Basis(ring, ring, ring, LeaseTerm.PAST_NS, Optional.empty(), PrimaryRule.QUORATE, 0),
                isHeld,
                1000));
    }

    private RingWatch.Signal verdict(final QuorumVerdict.State state, final Duration lease) {
        final QuorumStatus status = new QuorumStatus(
                new QuorumVerdict(state, 3, 2, 2),
                ring,
                MEMBERS,
                QuorumExplanation.uncounted(QuorumExplanation.Rule.NOTHING_COUNTED),
                List.of(),
                Set.of());
        return new RingWatch.VerdictReceived(new VerdictChanged(status, lease));
    }

    private ReplicatedStateMachine.View<String> view(final Role role) {
        return new ReplicatedStateMachine.View<>("", new Place(1, 1), role, ring, null);
    }

    /** A node of which the watch needs only the lease. */
    private TotemicNode node() {
        return answering(TotemicNode.class, answering(Quorum.class, CompletableFuture.completedFuture(term.lease())));
    }

    /** Timers that never fire: the table sends their signals itself. */
    @SuppressWarnings("unchecked") // a proxy has no type arguments
    private static TimerScheduler<RingWatch.Signal> timers() {
        return answering(TimerScheduler.class, null);
    }

    private static <T> T answering(final Class<T> type, final Object answer) {
        return type.cast(Proxy.newProxyInstance(
                type.getClassLoader(), new Class<?>[] {type}, (proxy, method, arguments) -> answer));
    }
}
