/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.quorum.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.protocol.ClusterId;
import io.totemic.protocol.Level;
import io.totemic.protocol.MixedWith;
import java.io.IOException;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Which cluster a ring belongs to, case by case. */
class ClusterChoiceTest {
    static Stream<RingTable> cases() throws IOException {
        return RingTable.read("cluster-choice-table.txt");
    }

    @ParameterizedTest
    @MethodSource("cases")
    void shouldChooseAsTheTableSays(final RingTable ring) {
        final String choice = describe(ClusterChoice.of(ring.members(), RingTable.PROPOSAL, Level.CURRENT));
        @MixedWith(Level.V0_6)
        final String besideOlderBuild = describe(ClusterChoice.of(ring.members(), RingTable.PROPOSAL, Level.V0_6));

        assertThat(ring.steps())
                .isEqualTo(
                        choice.equals(besideOlderBuild)
                                ? List.of("=> " + choice)
                                : List.of("=> " + choice, "0.6 => " + besideOlderBuild));
    }

    private static String describe(final ClusterChoice choice) {
        if (choice.isContested()) {
            return choice.rivals().stream()
                    .map(RingTable::digitsOf)
                    .sorted()
                    .collect(Collectors.joining(" ", "contested ", ""));
        }
        final ClusterId cluster = choice.latest().cluster();
        return (cluster.isKnown() ? Character.toString((int) cluster.bits()) : "new") + " "
                + RingTable.digitsOf(choice.latest().agreed())
                + (choice.strangers().isEmpty() ? "" : " strangers " + RingTable.digitsOf(choice.strangers()));
    }
}
