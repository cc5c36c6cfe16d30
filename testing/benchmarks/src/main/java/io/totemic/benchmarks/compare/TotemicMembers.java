/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.benchmarks.compare;

import io.totemic.benchmarks.harness.BenchProgram;
import io.totemic.systemtests.harness.Commands;
import io.totemic.systemtests.harness.CorosyncConf;
import io.totemic.systemtests.harness.Hosts;
import io.totemic.systemtests.harness.NodeProcess;
import io.totemic.systemtests.harness.Ring;
import io.totemic.systemtests.harness.RingOptions;
import java.nio.file.Path;
import java.util.List;

/** Nodes of Totemic, with the flags of this JVM, which are those that the launcher gives to a node. */
final class TotemicMembers extends Ring {

    private final String listener;
    private List<String> program = Commands.java(BenchProgram.MAIN_CLASS, "compare-totemic");

    /**
     * With these lines of section totem.
     *
     * @param listener what receives the messages: actor, thread or loop
     */
    TotemicMembers(
            final Hosts hosts,
            final Setting setting,
            final RingOptions options,
            final List<String> lines,
            final String listener) {
        super(options, hosts, setting.nodes(), configuration(hosts, setting, lines));
        this.listener = listener;
    }

    /** With the nodes of the build in that directory. */
    TotemicMembers ofBuild(final Path home) {
        program = List.of(home.resolve("totemic").toString(), "bench", "compare-totemic");
        return this;
    }

    private static CorosyncConf configuration(final Hosts hosts, final Setting setting, final List<String> lines) {
        final CorosyncConf text = CorosyncConf.on(hosts, setting.nodes());
        if (setting.isEncrypted()) {
            text.with("totem", "crypto_cipher: aes256", "key: " + CorosyncConf.KEY);
        } else {
            text.with("totem", "secauth: off");
        }
        return text.with("totem", Setting.TOKEN).with("totem", lines);
    }

    @Override
    public NodeProcess startNode(final int node) {
        return startMember(node, List.of(Commands.OWN_SCHEDULING_GROUP), program, List.of("--listener", listener));
    }
}
