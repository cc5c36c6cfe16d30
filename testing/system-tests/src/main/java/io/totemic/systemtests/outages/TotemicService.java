/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.systemtests.outages;

import io.totemic.systemtests.harness.CorosyncConf;
import io.totemic.systemtests.harness.Hosts;
import io.totemic.systemtests.harness.NodeProcess;
import io.totemic.systemtests.harness.Ring;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Three {@link OutageMemberCommand}s, encrypted, and at default settings but for section totemic. */
final class TotemicService extends Service {
    private final Hosts hosts;
    private final Path configuration = directory().resolve("corosync.conf");

    TotemicService(final Hosts hosts, final List<String> totemicLines, final boolean isKept) throws IOException {
        super(isKept);
        this.hosts = hosts;
        Files.writeString(configuration, configurationOf(hosts, totemicLines).toString());
    }

    static CorosyncConf configurationOf(final Hosts hosts, final List<String> totemicLines) {
        return CorosyncConf.on(hosts, NODES)
                .with("totem", "key: " + CorosyncConf.KEY)
                .with("totemic", totemicLines);
    }

    @Override
    public NodeProcess startNode(final int node) {
        final List<String> command = new ArrayList<>(hosts.in(node));
        command.addAll(List.of("env", "STATE_DIRECTORY=" + dataDirectory(node)));
        command.addAll(Ring.child("outage-member", "-Xmx1g"));
        command.addAll(List.of("--config=" + configuration, "--node-id=" + node));
        return start(node, command);
    }

    /** Aeron's data stream, whose id is 16 bytes into the UDP payload. Tokens and control frames have another. */
    @Override
    String dataPackets() {
        return "-p udp -m u32 --u32 0>>22&0x3C@24=0x01000000";
    }

    @Override
    NodeProcess client(final int node) {
        return process(node);
    }

    /** In turn, since a node that fails again and again is kept out. */
    @Override
    int victim(final int trial) {
        return 1 + trial % NODES;
    }

    @Override
    void awaitWhole(final int observer) throws InterruptedException {
        super.awaitWhole(observer);
        awaitRing();
        for (final NodeProcess process : processes()) {
            process.await(
                    OutageMemberCommand.SINGLETON_STARTED,
                    process.count(OutageMemberCommand.SINGLETON_STOPPED),
                    LIMIT_S);
        }
    }
}
