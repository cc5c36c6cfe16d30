/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.benchmarks;

import io.totemic.benchmarks.compare.CorosyncNodes;
import io.totemic.benchmarks.compare.Setting;
import io.totemic.systemtests.harness.Cluster;
import io.totemic.systemtests.harness.Hosts;
import io.totemic.systemtests.harness.Ring;
import io.totemic.systemtests.harness.RingOptions;
import java.util.List;

/** Clusters of daemons, as an operator starts them, of Totemic or of Corosync. */
record Daemons(RingOptions options, Hosts hosts) {

    static final String TOTEMIC = "totemic";

    /** A cluster of which no node is started; {@code system} is {@link #TOTEMIC}, corosync-knet or corosync-udpu. */
    Cluster cluster(final String system, final int nodes, final int tokenMs) {
        final List<String> token = List.of("token: " + tokenMs);
        return system.equals(TOTEMIC)
                ? new Ring(options, hosts, nodes, options.configuration(hosts, nodes, token))
                : new CorosyncNodes(
                        hosts,
                        new Setting(false, Setting.ETHERNET_MTU_BYTES, nodes),
                        options.isKept(),
                        system.replace("corosync-", ""),
                        token,
                        false);
    }
}
