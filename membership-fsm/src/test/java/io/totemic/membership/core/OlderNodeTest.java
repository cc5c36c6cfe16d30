/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.membership.core;

import static io.totemic.membership.core.FsmDriver.node;
import static io.totemic.membership.core.FsmDriver.nodes;
import static io.totemic.membership.core.FsmDriver.none;
import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.protocol.Level;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.NodeSet;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** A node that is too old meets current ones. No majority suffers, on whichever side it is. */
class OlderNodeTest {

    private static final long LIMIT_NS = 60_000_000_000L;
    private static final long WATCHED_NS = 20_000_000_000L;
    private static final NodeSet ALL = nodes(1, 2, 3);

    private FsmExchange exchange;

    /** Each node in each role, with frames in random orders. */
    static Stream<Arguments> roles() {
        return IntStream.range(0, 60)
                .mapToObj(seed -> Arguments.of(seed, node(1 + seed % 3), node(1 + (seed + 1 + seed / 3 % 2) % 3)));
    }

    @ParameterizedTest
    @MethodSource("roles")
    void shouldLetAnOlderMajorityGoOnWithoutATimeout(final int seed, final NodeId upgraded, final NodeId other) {
        final NodeSet older = ALL.minus(upgraded);
        begin(seed, older, NodeSet.of(upgraded));

        restart(upgraded, Level.CURRENT, false);
        exchange.runFor(FsmDriver.TOKEN_NS / 2);

        assertThat(exchange.settles(0, older)).isTrue();
        assertSteady(older, NodeSet.of(upgraded));
        assertThat(exchange.fsm(upgraded).levels().refused()).containsOnlyKeys(older);
        assertThat(exchange.ringsOf(upgraded)).containsOnly(NodeSet.of(upgraded));
        assertThat(exchange.fsm(other).levels().refused()).isEmpty();
    }

    @ParameterizedTest
    @MethodSource("roles")
    void shouldKeepItsRingBesideAnOlderNodeAndAdmitItAfterItsUpgrade(
            final int seed, final NodeId older, final NodeId other) {
        final NodeSet current = ALL.minus(older);
        begin(seed, none(), none());
        exchange.leave(older);
        assertThat(exchange.settles(LIMIT_NS, current)).isTrue();
        final List<NodeSet> before = exchange.ringsOf(other);

        exchange.restart(older, Level.OLDEST, true);

        assertSteady(current, NodeSet.of(older));
        assertThat(exchange.ringsOf(other)).isEqualTo(before);
        assertThat(exchange.fsm(other).levels().refused()).containsOnlyKeys(older);
        assertAdmitted(older);
    }

    @ParameterizedTest
    @MethodSource("roles")
    void shouldStayOutOfARingOfAnOlderNodeAndOneThatHearsBoth(
            final int seed, final NodeId upgraded, final NodeId older) {
        begin(seed, NodeSet.of(older), ALL.minus(older));

        restart(upgraded, Level.CURRENT, false);

        assertSteady(ALL.minus(upgraded), NodeSet.of(upgraded));
        assertThat(exchange.ringsOf(upgraded)).noneMatch(ring -> ring.contains(older));
        assertThat(exchange.fsm(upgraded).linkFaults()).isEmpty();
        assertAdmitted(older);
    }

    @ParameterizedTest
    @MethodSource("roles")
    void shouldKeepAMemberThatHearsAnOlderNode(final int seed, final NodeId current, final NodeId older) {
        begin(seed, none(), ALL.minus(current));

        restart(older, Level.OLDEST, true);

        assertSteady(ALL.minus(older), NodeSet.of(older));
        assertThat(exchange.ringsOf(older)).noneMatch(ring -> ring.contains(current));
        assertAdmitted(older);
    }

    /** Forms a ring of all nodes. Those that are neither too old nor of the previous release are current. */
    private void begin(final int seed, final NodeSet tooOld, final NodeSet previous) {
        exchange = new FsmExchange(ALL, new Random(seed));
        for (final NodeId node : ALL) {
            final boolean isCurrent = !tooOld.plus(previous).contains(node);
            exchange.restart(node, isCurrent ? Level.CURRENT : Level.OLDEST, tooOld.contains(node));
        }
        assertThat(exchange.settles(LIMIT_NS, ALL)).isTrue();
    }

    private void restart(final NodeId node, final Level level, final boolean isTooOld) {
        exchange.leave(node);
        assertThat(exchange.settles(LIMIT_NS, ALL.minus(node))).isTrue();
        exchange.restart(node, level, isTooOld);
    }

    private void assertSteady(final NodeSet majority, final NodeSet rest) {
        exchange.runFor(4 * FsmExchange.CONSENSUS_NS);
        final List<List<NodeSet>> before =
                ALL.asList().stream().map(exchange::ringsOf).toList();
        exchange.runFor(WATCHED_NS);
        assertThat(exchange.settles(0, majority, rest)).isTrue();
        assertThat(ALL.asList().stream().map(exchange::ringsOf)).isEqualTo(before);
    }

    private void assertAdmitted(final NodeId older) {
        exchange.restart(older, Level.OLDEST, false);
        assertThat(exchange.settles(4 * FsmExchange.CONSENSUS_NS, ALL)).isTrue();
        assertThat(ALL).allMatch(node -> exchange.fsm(node).levels().refused().isEmpty());
    }
}
