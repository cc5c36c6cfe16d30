/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.systemtests.harness;

import io.totemic.protocol.crypto.ClusterKey;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;

/** The text of a {@code corosync.conf}. Where a key is written twice, the last one counts. */
public final class CorosyncConf {

    /** A key for clusters that keep no secrets. */
    public static final String KEY = "b".repeat(ClusterKey.SECRET_MIN_BYTES);

    private final Map<String, List<String>> sections = new LinkedHashMap<>();
    private final int nodes;
    private final IntFunction<String> addresses;

    /** For so many nodes, with nothing but what every cluster must have, and logs that {@link RingLog} can read. */
    public CorosyncConf(final int nodes, final IntFunction<String> addresses) {
        this.nodes = nodes;
        this.addresses = addresses;
        with("totem", "version: 2", "cluster_name: bench");
        with("quorum", "provider: corosync_votequorum");
        with("logging", "to_stderr: on", "to_syslog: off", "timestamp: hires");
    }

    /** Adds lines to a section, which is made if it is new. */
    public CorosyncConf with(final String section, final String... lines) {
        return with(section, List.of(lines));
    }

    /** Adds lines to a section, which is made if it is new. */
    public CorosyncConf with(final String section, final List<String> lines) {
        sections.computeIfAbsent(section, each -> new ArrayList<>()).addAll(lines);
        return this;
    }

    @Override
    public String toString() {
        final StringBuilder text = new StringBuilder(1024);
        sections.forEach((name, lines) -> {
            text.append(name).append(" {\n");
            lines.forEach(line -> text.append("    ").append(line).append('\n'));
            text.append("}\n\n");
        });
        text.append("nodelist {\n");
        for (int node = 1; node <= nodes; node++) {
            text.append("    node {\n        nodeid: ").append(node);
            text.append("\n        name: n").append(node);
            text.append("\n        ring0_addr: ").append(addresses.apply(node)).append("\n    }\n");
        }
        return text.append("}\n").toString();
    }
}
