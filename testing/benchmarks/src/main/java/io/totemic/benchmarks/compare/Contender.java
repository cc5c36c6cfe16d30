/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.benchmarks.compare;

import io.totemic.systemtests.harness.Cluster;
import io.totemic.systemtests.harness.Hosts;
import io.totemic.systemtests.harness.RingOptions;
import io.totemic.systemtests.harness.ScenarioFailure;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;

/** A system that is compared, with what its frames travel over. */
enum Contender {
    /** Its application is a listener that is called on a thread of its own. */
    TOTEMIC,
    /** Its application is an actor that receives each message by itself. */
    TOTEMIC_ACTOR,
    /** Its application is a listener that is called on the ring loop. */
    TOTEMIC_LOOP,
    /** Its application is the C program that Corosync has. */
    TOTEMIC_CPG,
    COROSYNC_KNET,
    COROSYNC_UDPU,
    JGROUPS_TCP,
    JGROUPS_UDP;

    /** Lines of section totem for Totemic and for Corosync. */
    record Lines(List<String> totemic, List<String> corosync) {}

    /** A cluster of which no node is started. */
    Cluster cluster(final Hosts hosts, final Setting setting, final RingOptions options, final Lines lines) {
        return switch (this) {
            case TOTEMIC -> new TotemicMembers(hosts, setting, options, lines.totemic(), "thread");
            case TOTEMIC_ACTOR -> new TotemicMembers(hosts, setting, options, lines.totemic(), "actor");
            case TOTEMIC_LOOP -> new TotemicMembers(hosts, setting, options, lines.totemic(), "loop");
            case TOTEMIC_CPG ->
                new CorosyncNodes(hosts, setting, options.isKept(), "knet", lines.totemic(), true).servedByTotemic();
            case COROSYNC_KNET -> new CorosyncNodes(hosts, setting, options.isKept(), "knet", lines.corosync(), true);
            case COROSYNC_UDPU -> new CorosyncNodes(hosts, setting, options.isKept(), "udpu", lines.corosync(), true);
            case JGROUPS_TCP -> new JGroupsMembers(hosts, setting, options.isKept(), "tcp.xml");
            case JGROUPS_UDP -> new JGroupsMembers(hosts, setting, options.isKept(), "udp.xml");
        };
    }

    /** Whether it can be measured so. Corosync refuses encryption over udpu; that of JGroups is not compared. */
    boolean supports(final Setting setting) {
        return !setting.isEncrypted() || isTotemic() || this == COROSYNC_KNET;
    }

    /** Whether it compiles while it runs, and so is slower at first. */
    boolean isJvm() {
        return !isCorosync();
    }

    boolean isTotemic() {
        return this == TOTEMIC || this == TOTEMIC_ACTOR || this == TOTEMIC_LOOP || this == TOTEMIC_CPG;
    }

    boolean isCorosync() {
        return this == COROSYNC_KNET || this == COROSYNC_UDPU;
    }

    /** As it is written on the command line and in results. */
    String label() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** The contender with this label. */
    static Contender ofLabel(final String label) {
        return Arrays.stream(values())
                .filter(each -> each.label().equals(label))
                .findFirst()
                .orElseThrow(() -> new ScenarioFailure(label + " is no system, must be of "
                        + Arrays.stream(values()).map(Contender::label).toList()));
    }
}
