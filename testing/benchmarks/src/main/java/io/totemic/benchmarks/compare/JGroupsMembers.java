/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.benchmarks.compare;

import io.totemic.benchmarks.harness.BenchProgram;
import io.totemic.systemtests.harness.Cluster;
import io.totemic.systemtests.harness.Commands;
import io.totemic.systemtests.harness.Hosts;
import io.totemic.systemtests.harness.NodeProcess;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** Members of a JGroups cluster. Node 1 is the coordinator, which orders the messages of all. */
final class JGroupsMembers extends Cluster {

    /** More memory than a node of Totemic has, and a collector for throughput, since it keeps much more data. */
    static final List<String> JVM_FLAGS = List.of("-Xms256m", "-Xmx512m", "-XX:+UseParallelGC");

    private static final int TCP_PORT = 7800;

    private final Hosts hosts;
    private final Setting setting;
    private final String stack;
    private boolean isTuned;

    /** With a stack of its jar, such as {@code tcp.xml}. */
    JGroupsMembers(final Hosts hosts, final Setting setting, final boolean isKept, final String stack) {
        super(isKept, setting.formLimitS());
        this.hosts = hosts;
        this.setting = setting;
        this.stack = stack;
    }

    JGroupsMembers tuned() {
        isTuned = true;
        return this;
    }

    @Override
    public NodeProcess startNode(final int node) {
        final List<String> command = new ArrayList<>(hosts.in(node));
        command.add(Commands.OWN_SCHEDULING_GROUP);
        command.add(System.getProperty("java.home") + "/bin/java");
        command.addAll(JVM_FLAGS);
        command.add("-Djava.net.preferIPv4Stack=true");
        command.add("-Djgroups.bind_addr=" + hosts.address(node));
        command.add("-Djgroups.tcpping.initial_hosts="
                + nodes(setting.nodes()).stream()
                        .map(each -> hosts.address(each) + "[" + TCP_PORT + "]")
                        .collect(Collectors.joining(",")));
        command.addAll(List.of("-cp", System.getProperty("java.class.path"), BenchProgram.MAIN_CLASS));
        command.addAll(List.of("compare-jgroups", "--stack", stack, "--node-id", String.valueOf(node)));
        command.add("--tuned=" + isTuned);
        return start(node, command);
    }
}
