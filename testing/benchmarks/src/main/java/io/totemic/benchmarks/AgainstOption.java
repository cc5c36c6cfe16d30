/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.benchmarks;

import io.totemic.benchmarks.compare.CorosyncPackages;
import io.totemic.systemtests.harness.Namespaces;
import io.totemic.systemtests.harness.ScenarioFailure;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Option;

/** Which transports of Corosync are measured too. */
final class AgainstOption {

    private static final String COROSYNC = "corosync";
    private static final List<String> SYSTEMS = List.of("corosync-knet", "corosync-udpu");

    @Option(
            names = "--against",
            split = ",",
            description = "The same on Corosync: corosync, or one of corosync-knet, corosync-udpu. It runs at real-time"
                    + " priority. Needs root.")
    private List<String> against = List.of();

    /** The systems; refuses unknown ones, and to continue where Corosync cannot be measured. */
    List<String> systems() {
        final List<String> systems = new ArrayList<>(against);
        if (systems.remove(COROSYNC)) {
            systems.addAll(SYSTEMS);
        }
        ScenarioFailure.unless(
                SYSTEMS.containsAll(systems), "--against must be of corosync, corosync-knet, corosync-udpu");
        if (!systems.isEmpty()) {
            Namespaces.requirePossible();
            CorosyncPackages.require();
        }
        return systems.stream().distinct().toList();
    }
}
