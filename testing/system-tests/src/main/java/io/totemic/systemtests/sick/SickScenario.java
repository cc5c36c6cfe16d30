/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.systemtests.sick;

import io.totemic.systemtests.harness.Commands;
import io.totemic.systemtests.harness.CorosyncConf;
import io.totemic.systemtests.harness.Histograms;
import io.totemic.systemtests.harness.Hosts;
import io.totemic.systemtests.harness.Ring;
import io.totemic.systemtests.harness.RingOptions;
import io.totemic.systemtests.harness.Scenario;
import io.totemic.systemtests.harness.Traffic;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Mixin;

/** A scenario in network namespaces that checks what the nodes tell their operator. */
abstract class SickScenario extends Scenario {
    private static final long LIMIT_NS = TimeUnit.SECONDS.toNanos(60);

    @Mixin
    private RingOptions options;

    /** Encrypted nodes on all networks of these hosts. */
    static CorosyncConf configuration(final Hosts hosts, final int nodes) {
        return CorosyncConf.on(hosts, nodes).with("totem", "key: " + CorosyncConf.KEY);
    }

    /** A ring without processes yet. */
    final Ring ring(final Hosts hosts, final int nodes, final CorosyncConf configuration) {
        return new Ring(options, hosts, nodes, configuration);
    }

    /** Claims that a node logs a line with this text before long. */
    final void claimLogged(final Ring ring, final int node, final String text) throws InterruptedException {
        final long endNs = System.nanoTime() + LIMIT_NS;
        while (!hasLogged(ring, node, text) && System.nanoTime() - endNs < 0) {
            TimeUnit.MILLISECONDS.sleep(100);
        }
        report().claim(hasLogged(ring, node, text), "node %d logs '%s'", node, text);
    }

    /** Claims that a node has logged no line with this text. */
    final void claimNotLogged(final Ring ring, final int node, final String text) {
        report().claim(!hasLogged(ring, node, text), "node %d does not log '%s'", node, text);
    }

    /** The output of {@code totemic status}, with its lines joined. */
    final String status(final Ring ring, final int node) throws InterruptedException {
        return ring.tool(node, "status", "--node", "127.0.0.1:" + options.httpPort(node))
                .text()
                .replaceAll("\\s+", " ");
    }

    static boolean hasLogged(final Ring ring, final int node, final String text) {
        return ring.process(node).log().stream().anyMatch(line -> line.contains(text));
    }

    /** Claims that {@code totemic status} has this text before long, and then ends with this exit status. */
    final void claimStatus(final Ring ring, final int node, final int exitStatus, final String text)
            throws InterruptedException {
        final long endNs = System.nanoTime() + LIMIT_NS;
        Commands.Output output;
        boolean holds;
        do {
            output = ring.tool(node, "status", "--node", "127.0.0.1:" + options.httpPort(node));
            holds = output.status() == exitStatus
                    && output.text().replaceAll("\\s+", " ").contains(text);
        } while (!holds && System.nanoTime() - endNs < 0);
        report().claim(
                        holds,
                        "totemic status at node %d ends with %d and says '%s'%s",
                        node,
                        exitStatus,
                        text,
                        holds ? "" : ", but: " + output);
    }

    /** Claims that a reload which a member requests is made. */
    final void claimReload(final Ring ring, final int node) throws InterruptedException {
        final String result =
                String.join(" ", ring.process(node).ask("RELOAD", "RELOADED").fields());
        report().claim(result.startsWith("Made"), "a reload at node %d: %s", node, result);
    }

    /** Claims that no message of a load that lasts as long as the action is delayed for more than so many seconds. */
    final void claimService(final Traffic traffic, final String what, final double limitS, final Traffic.Action action)
            throws Exception {
        final double longestS = Histograms.micros(traffic.measure(what, action).latencies(), 100) / 1e6;
        report().claim(longestS <= limitS, "%s: no message waited for more than %.1f s: %.3f", what, limitS, longestS);
    }
}
