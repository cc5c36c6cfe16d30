/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.membership.core;

import static io.totemic.membership.core.FsmDriver.node;
import static io.totemic.membership.core.FsmDriver.nodes;
import static io.totemic.membership.core.FsmDriver.none;
import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.protocol.ClusterId;
import io.totemic.protocol.Effects;
import io.totemic.protocol.Level;
import io.totemic.protocol.NodeSet;
import io.totemic.protocol.Release;
import io.totemic.protocol.message.Join;
import io.totemic.protocol.message.Nodelist;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** Nodes that were away while the cluster changed its nodelist. */
class NodelistExchangeTest {

    private static final long SECOND_NS = 1_000_000_000L;
    private static final NodeSet FOUR = nodes(1, 2, 3, 4);
    private static final NodeSet THREE = nodes(1, 2, 3);

    private final MembershipSettings settings = FsmDriver.settings(node(1), 0);
    private final NodelistExchange exchange = new NodelistExchange(settings);
    private final Effects<MembershipEffect> out = new Effects<>();
    private long nowNs = SECOND_NS;

    private boolean isDropped(final long edition) {
        return exchange.isOfOtherEdition(
                new Join(node(2), nodes(2), none(), 4, false, Level.CURRENT, edition, Release.UNKNOWN), nowNs, out);
    }

    private static Nodelist part(final long edition, final int total, final int... ids) {
        return new Nodelist(
                node(2),
                edition,
                total,
                nodes(ids).asList().stream()
                        .map(node -> new Nodelist.Entry(node, "10.0.0." + node, ""))
                        .toList(),
                ClusterId.NONE);
    }

    @Test
    void shouldSendTheNodelistToANodeWithAnEarlierOne() {
        exchange.onEdition(ClusterId.NONE, 7);

        assertThat(isDropped(7)).isFalse();
        assertThat(out.asList()).isEmpty();
        assertThat(isDropped(6)).isTrue();
        assertThat(isDropped(6)).isTrue();
        assertThat(out.asList())
                .as("once in the interval of JOINs")
                .containsExactly(new MembershipEffect.SendNodelist(node(2), ClusterId.NONE, 7, false));

        nowNs += settings.joinNs();
        isDropped(6);
        assertThat(out.asList()).hasSize(2);
    }

    @Test
    void shouldAskForALaterEditionAndAdoptItWhenItIsComplete() {
        assertThat(isDropped(3)).isTrue();
        assertThat(out.asList()).containsExactly(new MembershipEffect.SendNodelist(node(2), ClusterId.NONE, 0, true));
        out.clear();

        exchange.onNodelist(part(3, 3, 1, 2), nowNs, out);
        exchange.onNodelist(part(3, 3, 1, 2), nowNs, out);
        assertThat(out.asList()).isEmpty();
        exchange.onNodelist(part(3, 3, 9), nowNs, out);

        final List<Nodelist.Entry> all = part(3, 3, 1, 2, 9).nodes();
        assertThat(out.asList()).containsExactly(new MembershipEffect.AdoptNodelist(ClusterId.NONE, 3, all));
    }

    @Test
    void shouldNotAdoptANodelistWithoutItself() {
        exchange.onNodelist(part(3, 2, 2, 9), nowNs, out);

        assertThat(out.asList()).isEmpty();
    }

    @Test
    void shouldAnswerAQuestion() {
        exchange.onEdition(ClusterId.NONE, 7);

        exchange.onNodelist(new Nodelist(node(2), 3, 0, List.of(), ClusterId.NONE), nowNs, out);

        assertThat(out.asList()).containsExactly(new MembershipEffect.SendNodelist(node(2), ClusterId.NONE, 7, false));
    }

    /** Node 3 does not know node 4, which was added while it was away. */
    @Test
    void shouldFormOneRingWhenANodeReturnsThatMissedAnother() {
        for (int seed = 0; seed < 50; seed++) {
            final FsmExchange cluster = new FsmExchange(FOUR, new Random(seed));
            cluster.change(THREE, THREE, 0);
            cluster.startAll();
            assertThat(cluster.settles(20 * SECOND_NS, THREE)).isTrue();
            cluster.divide(nodes(1, 2, 4), nodes(3));
            assertThat(cluster.settles(20 * SECOND_NS, nodes(1, 2), nodes(3))).isTrue();
            cluster.change(nodes(1, 2, 4), FOUR, 1);
            assertThat(cluster.settles(20 * SECOND_NS, nodes(1, 2, 4), nodes(3)))
                    .isTrue();

            cluster.divide(FOUR);

            assertThat(cluster.settles(5 * SECOND_NS, FOUR)).as("seed %d", seed).isTrue();
        }
    }
}
