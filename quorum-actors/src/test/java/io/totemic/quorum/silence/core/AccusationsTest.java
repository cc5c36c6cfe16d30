/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.quorum.silence.core;

import static io.totemic.quorum.Tables.digits;
import static io.totemic.quorum.Tables.nodes;
import static io.totemic.quorum.Tables.rule;
import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.protocol.NodeId;
import io.totemic.protocol.NodeSet;
import io.totemic.protocol.message.Pulse;
import java.util.TreeMap;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What node 1 concludes. A report is written node:late:silent:stalling, and the first one is its own. */
class AccusationsTest {

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            # case                         | members | reports                                 | verdict       | refused
            one observer is not enough     | 123     | 1:3:3:-                                 | none          | 3
            a majority excludes            | 123     | 1:3:3:- 2:3:3:-                         | SILENT 3      | 3
            but only if this node agrees   | 12345   | 1:-:-:- 2:5:5:- 3:5:5:- 4:5:5:-         | none          | -
            two of five are no majority    | 12345   | 1:5:5:- 2:5:5:-                         | none          | 5
            of a link, the higher end goes | 123     | 1:-:-:- 2:3:3:- 3:2:2:-                 | BROKEN_LINK 3 | 3
            not if it is only late         | 123     | 1:-:-:- 2:3:-:- 3:2:-:-                 | none          | 3
            not if an end misses all       | 1234    | 1:-:-:- 2:134:134:- 4:2:2:-             | none          | -
            not if others miss the lower   | 12345   | 1:-:-:- 2:3:3:- 3:2:2:- 4:2:-:-         | none          | 3
            unless they miss this node too | 12345   | 1:-:-:- 2:3:3:- 3:2:2:- 4:12:-:-        | BROKEN_LINK 3 | 3
            others may miss the higher end | 12345   | 1:-:-:- 2:3:3:- 3:2:2:- 4:3:-:-         | BROKEN_LINK 3 | 3
            of two, the common end goes    | 12345   | 1:-:-:- 2:34:34:- 3:2:2:- 4:2:2:-       | BROKEN_LINK 2 | 2
            of unrelated links, one end each | 12345 | 1:-:-:- 2:3:3:- 3:2:2:- 4:5:5:- 5:4:4:- | BROKEN_LINK 35 | 35
            a majority bans a node         | 123     | 1:-:-:3 2:-:-:3                         | STALLING 3    | -
            not if several stall           | 12345   | 1:-:-:45 2:-:-:5 3:-:-:5                | none          | -
            not if too few remain          | 123     | 1:2:-:3 2:-:-:3                         | none          | 2
            """)
    void shouldBlameOnlyWhomEnoughNodesBlame(
            final String name,
            final String members,
            final String given,
            final String verdict,
            final String unpromised) {
        final Accusations accusations = accusations(members, given, NodeSet.EMPTY);

        assertThat(accusations
                        .verdict(rule(nodes(members)))
                        .map(each -> each.cause() + " " + digits(each.nodes()))
                        .orElse("none"))
                .isEqualTo(verdict);
        assertThat(digits(accusations.aboutToBeExcluded(true))).isEqualTo(unpromised);
    }

    @ParameterizedTest(name = "unsteady: {0}")
    @CsvSource({"2, false", "3, true", "23, false"})
    void shouldNotBlameTheOtherEndOfALinkToAnUnsteadyNode(final String unsteady, final boolean isExcluded) {
        final Accusations accusations = accusations("123", "1:-:-:- 2:3:3:- 3:2:2:-", nodes(unsteady));

        assertThat(accusations.verdict(rule(nodes("123"))).isPresent()).isEqualTo(isExcluded);
    }

    private static Accusations accusations(final String members, final String given, final NodeSet unsteady) {
        final TreeMap<NodeId, Pulse.Suspects> reports = new TreeMap<>();
        for (final String report : given.split(" ")) {
            final String[] parts = report.split(":");
            reports.put(
                    nodes(parts[0]).lowest(), new Pulse.Suspects(nodes(parts[1]), nodes(parts[2]), nodes(parts[3])));
        }
        final Pulse.Suspects own = reports.remove(NodeId.of(1));

        return new Accusations(NodeId.of(1), nodes(members), own, reports, unsteady);
    }
}
