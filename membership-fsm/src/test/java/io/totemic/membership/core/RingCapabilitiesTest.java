/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.membership.core;

import static io.totemic.membership.core.FsmDriver.node;
import static io.totemic.membership.core.FsmDriver.nodes;
import static io.totemic.membership.core.FsmDriver.none;
import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.protocol.Capabilities;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.NodeSet;
import io.totemic.protocol.Release;
import io.totemic.protocol.SharedCapabilities;
import io.totemic.protocol.message.CommitToken;
import io.totemic.protocol.message.Join;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Members of different builds agree on the capabilities of their ring. */
class RingCapabilitiesTest {

    private static final long LIMIT_NS = 60_000_000_000L;
    private static final Capabilities LATER = Capabilities.OWN.plus(7).plus(60);
    private static final NodeSet ALL = nodes(1, 2, 3);

    @Test
    void shouldSayInEachJoinWhatItUnderstands() {
        final FsmDriver driver = new FsmDriver(1, LATER);

        final List<MembershipEffect> atStart = driver.start(0);
        final List<MembershipEffect> atLeave = driver.leave();

        assertThat(atStart)
                .contains(new MembershipEffect.SendJoin(new Join(node(1), nodes(1), none(), 1, false, LATER, 0)));
        assertThat(atLeave)
                .contains(new MembershipEffect.SendJoin(new Join(node(1), none(), nodes(1), 1, true, LATER, 0)));
    }

    /**
     * Each of the three nodes in turn has the fewest capabilities, so that every position in the token's path is
     * tested.
     */
    @Test
    void shouldUseWhatAllMembersUnderstand() {
        for (final Capabilities least : List.of(Capabilities.NONE, Capabilities.OWN, Capabilities.OWN.plus(60))) {
            for (final NodeId backward : ALL) {
                for (int seed = 0; seed < 20; seed++) {
                    final FsmExchange exchange =
                            new FsmExchange(ALL, new Random(seed), node -> node.equals(backward) ? least : LATER);

                    exchange.startAll();

                    assertThat(exchange.settles(LIMIT_NS, ALL)).isTrue();
                    for (final NodeId member : ALL) {
                        assertThat(exchange.installed(member).capabilities())
                                .as("at node %s, with node %s behind the others", member, backward)
                                .isEqualTo(least);
                        assertThat(exchange.fsm(member).sharedCapabilities().ofRing())
                                .isEqualTo(least);
                    }
                }
            }
        }
    }

    @Test
    void shouldNameNoReleaseWhileItMayStandBesideTheFirst() {
        final Release release = Release.of("0.5.0", "1cdd8fcd");

        assertThat(new PeerCapabilities(Capabilities.OWN, release).announced()).isEqualTo(release);
        assertThat(new PeerCapabilities(Capabilities.NONE, release).announced()).isEqualTo(Release.UNKNOWN);
    }

    @Test
    void shouldUseMoreWhenWhoUnderstoodLessIsGone() {
        final FsmExchange exchange =
                new FsmExchange(ALL, null, node -> node.equals(node(1)) ? Capabilities.NONE : LATER);
        exchange.startAll();
        assertThat(exchange.settles(LIMIT_NS, ALL)).isTrue();

        exchange.divide(nodes(2, 3));

        assertThat(exchange.settles(LIMIT_NS, nodes(2, 3))).isTrue();
        final SharedCapabilities shared = exchange.fsm(node(2)).sharedCapabilities();
        assertThat(shared.ofRing()).isEqualTo(LATER);
        assertThat(shared.missing()).isEqualTo(Capabilities.NONE);
        assertThat(shared.lackedBy()).isEmpty();
        assertThat(shared.ringsHeldDown()).isPositive();
    }

    @Test
    void shouldNameWhoHoldsTheRingDown() {
        final Map<NodeId, Capabilities> understood =
                new TreeMap<>(Map.of(node(1), LATER, node(2), Capabilities.NONE, node(3), Capabilities.OWN.plus(7)));
        final FsmExchange exchange = new FsmExchange(ALL, null, understood::get);

        exchange.startAll();

        assertThat(exchange.settles(LIMIT_NS, ALL)).isTrue();
        assertThat(exchange.fsm(node(1)).sharedCapabilities().lackedBy())
                .isEqualTo(Map.of(node(2), LATER, node(3), Capabilities.NONE.plus(60)));
        assertThat(exchange.fsm(node(2)).sharedCapabilities().lackedBy()).isEmpty();
    }

    /**
     * This node did not fill the token, since the token has capabilities that this node lacks: it was sent to a
     * previous run of the node.
     */
    @Test
    void shouldNotEnterARingThatUsesMoreThanItUnderstands() {
        final FsmDriver driver = new FsmDriver(1, Capabilities.OWN);
        driver.inPreparedCommit(nodes(1, 2));
        final CommitToken complete = driver.firstRotationEnd();
        final CommitToken beyond = new CommitToken(
                complete.sender(),
                complete.tokenSeq(),
                complete.ringId(),
                complete.memberIndex(),
                complete.members(),
                complete.entries(),
                LATER);

        assertThat(driver.commitToken(beyond)).isEmpty();
        assertThat(driver.commitToken(complete)).hasAtLeastOneElementOfType(MembershipEffect.Recover.class);
    }
}
