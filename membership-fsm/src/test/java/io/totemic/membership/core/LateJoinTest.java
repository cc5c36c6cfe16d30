/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.membership.core;

import static io.totemic.membership.core.FsmDriver.node;
import static io.totemic.membership.core.FsmDriver.nodes;
import static io.totemic.membership.core.FsmDriver.none;
import static io.totemic.membership.core.FsmExchange.CONSENSUS_NS;
import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.protocol.Effects;
import io.totemic.protocol.Level;
import io.totemic.protocol.NodeSet;
import io.totemic.protocol.Release;
import io.totemic.protocol.message.Join;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Node 3 has lost the token, hears node 1 at some time, and never hears node 2. */
final class LateJoinTest {

    private static final NodeSet ALL = nodes(1, 2, 3);
    private static final long SETTLED_NS = 60_000_000_000L;
    private static final long LOST_NS = 2 * SETTLED_NS;

    private MembershipFsm fsm;

    @BeforeEach
    void loseTheToken() {
        final FsmExchange exchange = new FsmExchange(ALL, null);
        exchange.startAll();
        assertThat(exchange.settles(SETTLED_NS, ALL)).isTrue();
        fsm = exchange.fsm(node(3));
        fsm.onTokenLost(fsm.ringId(), LOST_NS, new Effects<>());
    }

    @Test
    void shouldKeepTheConsensusTimeoutAfterAnEarlyJoin() {
        joinAfter(1);

        assertThat(failedAfter(CONSENSUS_NS)).isEqualTo(nodes(2));
    }

    @Test
    void shouldWaitForTheOtherMembersAfterAJoinAtTheLastMoment() {
        joinAfter(CONSENSUS_NS - 1);

        assertThat(failedAfter(CONSENSUS_NS)).isEqualTo(none());
        joinAfter(CONSENSUS_NS + CONSENSUS_NS / 4);
        assertThat(failedAfter(CONSENSUS_NS + CONSENSUS_NS / 2)).isEqualTo(nodes(2));
    }

    private void joinAfter(final long ns) {
        final Join join = new Join(node(1), ALL, none(), fsm.ringId().seq(), false, Level.CURRENT, 0, Release.UNKNOWN);
        fsm.onJoin(join, LOST_NS + ns, new Effects<>());
    }

    private NodeSet failedAfter(final long ns) {
        FsmDriver.fireDue(fsm, LOST_NS + ns, new Effects<>());
        return fsm.sets().failedList();
    }
}
