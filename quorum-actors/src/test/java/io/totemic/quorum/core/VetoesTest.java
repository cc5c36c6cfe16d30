/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.quorum.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.protocol.Level;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.NodeSet;
import java.io.IOException;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** What denies a ring the quorum that its stored roster gives it, case by case. */
class VetoesTest {
    static Stream<RingTable> cases() throws IOException {
        return RingTable.read("vetoes-table.txt");
    }

    @ParameterizedTest
    @MethodSource("cases")
    void shouldDenyQuorumAsTheTableSays(final RingTable ring) {
        final ClusterChoice choice = ClusterChoice.of(ring.members(), RingTable.PROPOSAL, Level.CURRENT);
        final TreeMap<NodeId, Roster> files = new TreeMap<>();
        ring.members().forEach(member -> files.put(member.node(), member.file()));
        final Consensus count = countBy(choice.latest().agreed(), NodeSet.copyOf(files.keySet()));
        final Vetoes vetoes = new Vetoes(ring.members(), files, choice, count);
        assertThat(count.isQuorate()).as("quorate by the stored roster").isTrue();
        assertThat(ring.steps()).last().asString().startsWith("=> ");

        for (final String step : ring.steps()) {
            final String[] words = step.split(" ", -1);
            switch (words[0]) {
                case "quorate" -> vetoes.onQuorate();
                case "excuse" -> vetoes.excuseDamage();
                case "reload" -> {
                    files.put(NodeId.of(Long.parseLong(words[1])), RingTable.roster(words[2]));
                    vetoes.recount(choice.latest(), count);
                }
                default ->
                    assertThat("=> "
                                    + vetoes.against(count)
                                            .map(VetoesTest::describe)
                                            .orElse("none"))
                            .isEqualTo(step);
            }
        }
    }

    private static String describe(final Vetoes.Veto veto) {
        assertThat(veto.count().isQuorate())
                .as("the count of a veto is quorate")
                .isFalse();
        return (veto.cause() + " " + RingTable.digitsOf(veto.members())).strip();
    }

    private static Consensus countBy(final Roster roster, final NodeSet ring) {
        final TreeMap<NodeId, VoteTally> tallies = new TreeMap<>();
        final TreeMap<NodeId, List<NodeInfo>> said = new TreeMap<>();
        for (final NodeId node : ring) {
            final VoteTally tally =
                    VoteTally.starting(Clusters.settings(node.value(), TallyModes.PLAIN, 1, 1, 1, 1, 1));
            tally.startWith(roster);
            tally.beginSync(ring);
            tallies.put(node, tally);
            said.put(node, List.of(tally.nodeInfo()));
        }
        final Consensus count = new Consensus(tallies);
        count.synchronise(said);
        return count;
    }
}
