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
import java.util.stream.IntStream;

/** The text of a {@code corosync.conf}. Where a key is written twice, the last one counts. */
public final class CorosyncConf {

    /** A key for clusters that keep no secrets. */
    public static final String KEY = "b".repeat(ClusterKey.SECRET_MIN_BYTES);

    private final Map<String, List<String>> sections = new LinkedHashMap<>();
    private final int nodes;
    private final List<IntFunction<String>> links = new ArrayList<>();

    /** For so many nodes, with nothing but what every cluster must have, and logs that {@link RingLog} can read. */
    public CorosyncConf(final int nodes, final IntFunction<String> addresses) {
        this.nodes = nodes;
        links.add(addresses);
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

    /** With a link on each network of these hosts. */
    public static CorosyncConf on(final Hosts hosts, final int nodes) {
        final CorosyncConf text = new CorosyncConf(nodes, hosts::address);
        IntStream.range(1, hosts.links()).forEach(link -> text.withLink(node -> hosts.addressOn(link, node)));
        return text;
    }

    /** Adds a link with these addresses. */
    public CorosyncConf withLink(final IntFunction<String> addresses) {
        links.add(addresses);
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
            for (int link = 0; link < links.size(); link++) {
                text.append("\n        ring")
                        .append(link)
                        .append("_addr: ")
                        .append(links.get(link).apply(node));
            }
            text.append("\n    }\n");
        }
        return text.append("}\n").toString();
    }
}
