/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.quorum.core;

import static io.totemic.quorum.Tables.MS;
import static io.totemic.quorum.Tables.ms;
import static io.totemic.quorum.Tables.nodes;
import static io.totemic.quorum.Tables.rule;
import static io.totemic.quorum.Tables.status;
import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.protocol.NodeId;
import io.totemic.protocol.NodeSet;
import io.totemic.protocol.QuorumVerdict;
import io.totemic.protocol.RingId;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A ring becomes primary at 100 ms. Member N may be bound by forgotten promises until N seconds. */
class LeaseStartTest {

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            # case                                          | roster | lease before | members | begins
            nobody is absent, so nobody relies on a promise | 123    | -            | 123     | -
            both members may have promised the absent node  | 123    | -            | 12      | 2000
            three of five must all know their promises      | 12345  | -            | 123     | 3000
            of four, the first three are enough             | 12345  | -            | 1234    | 3000
            members that shared a lease have forgotten none | 123    | 123          | 12      | -
            only the member that is new is waited for       | 12345  | 124          | 123     | 3000
            without a majority, fencing vouches             | 12     | -            | 1       | -
            """)
    void shouldWaitUntilEachMajorityKnowsItsPromises(
            final String name, final String roster, final String before, final String members, final String begins) {
        final LeaseStart start = new LeaseStart();
        if (!nodes(before).isEmpty()) {
            onPrimary(start, 4, nodes(before), nodes(roster), 0);
            start.onLeft(nodes(before).minus(nodes(members)), 50 * MS);
        }

        assertThat(ms(onPrimary(start, 8, nodes(members), nodes(roster), 1000 * MS)))
                .isEqualTo(begins);
    }

    private static long onPrimary(
            final LeaseStart start, final long seq, final NodeSet members, final NodeSet roster, final long stepNs) {
        final Map<NodeId, Long> forgotten = new TreeMap<>();
        members.forEach(node -> forgotten.put(node, node.value() * stepNs));
        final RingId ring = new RingId(members.lowest(), seq);
        return start.onPrimary(
                status(QuorumVerdict.State.QUORATE, ring, members, roster), rule(roster), forgotten, 100 * MS);
    }
}
