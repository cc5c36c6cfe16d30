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
import io.totemic.protocol.Release;
import io.totemic.protocol.RingLevels;
import io.totemic.protocol.message.CommitToken;
import io.totemic.protocol.message.Join;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** Members of different releases agree on the level of their ring. */
class RingLevelTest {

    private static final long LIMIT_NS = 60_000_000_000L;
    private static final NodeSet ALL = nodes(1, 2, 3);

    @Test
    void shouldSayItsLevelInEachJoin() {
        final FsmDriver driver = new FsmDriver(1, Level.OLDEST);

        assertThat(driver.start(0))
                .contains(new MembershipEffect.SendJoin(
                        new Join(node(1), nodes(1), none(), 1, false, Level.OLDEST, 0, Release.UNKNOWN)));
        assertThat(driver.fsm.levels().ofRing()).isEmpty();
        assertThat(driver.leave())
                .contains(new MembershipEffect.SendJoin(
                        new Join(node(1), none(), nodes(1), 1, true, Level.OLDEST, 0, Release.UNKNOWN)));
    }

    /** Each of the three nodes in turn is the oldest, so that every position in the token's path is tested. */
    @Test
    void shouldUseTheLevelOfTheOldestMemberAndNameIt() {
        for (final NodeId oldest : ALL) {
            for (int seed = 0; seed < 20; seed++) {
                final FsmExchange exchange = ringWith(oldest, new Random(seed));

                for (final NodeId member : ALL) {
                    final RingLevels levels = exchange.fsm(member).levels();
                    assertThat(exchange.installed(member).level())
                            .as("at node %s, with node %s behind the others", member, oldest)
                            .isEqualTo(Level.OLDEST);
                    assertThat(levels.ofRing()).contains(Level.OLDEST);
                    assertThat(levels.behind()).isEqualTo(member.equals(oldest) ? none() : NodeSet.of(oldest));
                }
            }
        }
    }

    @Test
    void shouldRiseWhenTheOldestMemberIsGone() {
        final FsmExchange exchange = ringWith(node(1), null);

        exchange.divide(nodes(2, 3));

        assertThat(exchange.settles(LIMIT_NS, nodes(2, 3))).isTrue();
        final RingLevels levels = exchange.fsm(node(2)).levels();
        assertThat(levels.ofRing()).contains(Level.CURRENT);
        assertThat(levels.behind()).isEmpty();
        assertThat(levels.ringsHeldDown()).isPositive();
    }

    /** This node did not fill a token whose level is above its own: that was sent to a previous run of the node. */
    @Test
    void shouldNotEnterARingAboveItsLevel() {
        final FsmDriver driver = new FsmDriver(1, Level.OLDEST).inPreparedCommit(nodes(1, 2));
        final CommitToken complete = driver.firstRotationEnd();
        final CommitToken beyond = new CommitToken(
                complete.sender(),
                complete.tokenSeq(),
                complete.ringId(),
                complete.memberIndex(),
                complete.members(),
                complete.entries(),
                Level.CURRENT);

        assertThat(driver.commitToken(beyond)).isEmpty();
        assertThat(driver.commitToken(complete)).hasAtLeastOneElementOfType(MembershipEffect.Recover.class);
    }

    private static FsmExchange ringWith(final NodeId oldest, final Random order) {
        final FsmExchange exchange =
                new FsmExchange(ALL, order, node -> node.equals(oldest) ? Level.OLDEST : Level.CURRENT);
        exchange.startAll();
        assertThat(exchange.settles(LIMIT_NS, ALL)).isTrue();
        return exchange;
    }
}
