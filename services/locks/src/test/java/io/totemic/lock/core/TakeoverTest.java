/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.lock.core;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.totemic.protocol.InvariantViolation;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.NodeSet;
import io.totemic.replicated.Place;
import java.util.HashSet;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The takeover on node 1. Lost nodes are awaited for 4 s and any node for 3 s. Clients have leases of 2 s, and those
 * that a table has forgotten 5 s.
 *
 * <pre>
 * ring12    a ring of the nodes 1 and 2; kept12 if the quorum lease has lasted
 * primary   its votes are counted; promise2 if the leases of lost nodes end in 2 s, minority if it is not primary
 * +3        3 s pass
 * calm      the nodes 1, 2 and 3 have been together for long; sworn if they make promises
 * </pre>
 */
final class TakeoverTest {
    private static final long SECOND_NS = TimeUnit.SECONDS.toNanos(1);

    private final Takeover takeover = new Takeover(2 * SECOND_NS, true);
    private final Set<NodeId> ended = new HashSet<>();
    private Takeover.Delays delays = new Takeover.Delays(4 * SECOND_NS, 3 * SECOND_NS, false);
    private Place start = Place.NONE;
    private long nowNs = -100 * SECOND_NS;
    private long places;
    private boolean isInForce;
    private OptionalLong restNs = OptionalLong.empty();

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
        # case                            | events                                       | state             | next ms
        nothing is known at the start     | +9 ring123 +9                                | NOT_IN_FORCE      |
        the first ring waits for any node | ring123 +1 primary                           | ANY_NODE          | 2000
        and then for nobody               | ring123 primary +3                           | SETTLED           |
        a ring without quorum forgets all | calm ring1 minority +9 ring123 primary       | ANY_NODE          | 3000
        so does one that was not counted  | calm ring12 ring123 primary                  | ANY_NODE          | 3000
        unless the lease has lasted       | calm ring12 kept123 primary                  | SETTLED           |
        a node that joins costs nothing   | calm ring1234 primary                        | SETTLED           |
        a lost node is awaited            | calm ring12 primary +3                       | LOST_NODES        | 20
        from the ring without it          | calm ring12 +3 primary +1                    | SETTLED           |
        also on the next ring             | calm ring12 primary +1 ring12 primary +2     | LOST_NODES        | 20
        until it has ended                | calm ring12 primary ended3                   | SETTLED           |
        or has returned                   | calm ring12 primary ring123 primary          | SETTLED           |
        each node has its own delay       | calm ring12 primary +3 ring14 primary +3     | LOST_NODES        | 20
        promises stand for the delay      | sworn ring12 promise2                        | LEASES            | 2000
        and may be shorter                | sworn ring12 promise2 +2                     | SETTLED           |
        but the lost node must have sworn | calm ring12 promise2 +2                      | LOST_NODES        | 20
        and so must all that remain       | sworn ring12 primary +2                      | LOST_NODES        | 20
        a later ring keeps their time     | sworn ring12 promise9 ring124 primary +5     | LEASES            | 4000
        an end does not shorten it        | sworn ring12 promise2 ended3                 | LEASES            | 2000
        a blocked replica is awaited      | calm aside +2                                | ANY_NODE          | 1000
        beside a lost node                | calm ring12 primary aside +3                 | LOST_NODES        | 20
        new queues wait for any node      | calm anew                                    | ANY_NODE          | 3000
        a client gets a second to stop    | calm client +2                               | CLIENTS           | 1000
        also if its node has ended        | calm ring12 primary ended3 client            | CLIENTS           | 3000
        each loss is awaited once         | calm client +2 +1                            | SETTLED           |
        forgotten clients come last       | calm anew forgot +3                          | FORGOTTEN_CLIENTS | 5000
        once for a start                  | calm forgot +2 ring123 primary +3            | SETTLED           |
        but again for the next one        | calm forgot +5 forgot                        | FORGOTTEN_CLIENTS | 5000
        the only node awaits its clients  | alone ring1 primary                          | CLIENTS           | 2000
        and no node                       | alone ring1 primary +2                       | SETTLED           |
        unless it has known others        | calm alone ring1 minority ring1 primary      | ANY_NODE          | 3000
        """)
    void shouldSettleOnlyWhenNoEarlierHolderCanAct(
            final String name, final String events, final Takeover.State expected, final Long nextMs) {
        play(events);

        assertThat(takeover.state()).isEqualTo(expected);
        assertThat(restNs)
                .isEqualTo(nextMs == null ? OptionalLong.empty() : OptionalLong.of(nextMs * SECOND_NS / 1_000));
    }

    @Test
    void shouldStopIfLocksAreInForceWithoutQuorum() {
        play("calm ring1 minority");
        isInForce = true;

        assertThatThrownBy(() -> play("+1")).isInstanceOf(InvariantViolation.class);
    }

    private void play(final String events) {
        for (final String event : events.split(" ")) {
            apply(event.replaceAll("\\d", ""), event.replaceAll("\\D", ""));
            if (isInForce) {
                restNs = takeover.advance(start, 5 * SECOND_NS, ended::contains, nowNs);
            } else {
                takeover.onNotInForce();
                restNs = OptionalLong.empty();
            }
        }
    }

    private void apply(final String event, final String number) {
        switch (event) {
            case "calm" -> play("ring123 primary +9");
            case "sworn" -> play("ring123 promise0 +9");
            case "+" -> nowNs += Long.parseLong(number) * SECOND_NS;
            case "ring", "kept" -> {
                final NodeId[] members =
                        number.chars().mapToObj(digit -> NodeId.of(digit - '0')).toArray(NodeId[]::new);
                takeover.onRing(NodeSet.of(members), event.equals("kept"), delays, nowNs);
                isInForce = false;
            }
            case "primary", "minority" -> count(event.equals("primary"), OptionalLong.empty());
            case "promise" -> count(true, OptionalLong.of(nowNs + Long.parseLong(number) * SECOND_NS));
            case "ended" -> ended.add(NodeId.of(Integer.parseInt(number)));
            case "aside" -> takeover.onReplicaAside(delays, nowNs);
            case "anew" -> takeover.onPastUnknown(delays, nowNs);
            case "client" -> takeover.onClientLost(new Place(1, ++places), nowNs);
            case "forgot" -> start = new Place(1, ++places);
            case "alone" -> delays = new Takeover.Delays(delays.lostNodeNs(), delays.anyNodeNs(), true);
            default -> throw new IllegalArgumentException(event);
        }
    }

    private void count(final boolean isPrimary, final OptionalLong leasesEndNs) {
        takeover.onCounted(isPrimary, leasesEndNs);
        isInForce = isPrimary;
    }
}
