/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.benchmarks.harness;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.totemic.Totemic;
import io.totemic.systemtests.harness.Cluster;
import io.totemic.systemtests.harness.CorosyncConf;
import io.totemic.systemtests.harness.Hosts;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.slf4j.LoggerFactory;

/** Starts the nodes of a cluster of three, with the defaults; on the loopback interface unless addresses are given. */
public final class LoopbackNodes {

    private static final String CLUSTER = """
            totemic.cluster.totem.cluster_name = bench
            # All nodes stop in the end, and the last ones would wait for nothing.
            totemic.replicas.hand-over = 1 s
            pekko { loglevel = WARNING, jvm-shutdown-hooks = off }
            """;

    private LoopbackNodes() {}

    /** An actor system whose node has started. */
    public static ActorSystem<Void> start(final int node, final int port, final Path stateDirectory) {
        return start(
                node, Cluster.nodes(3).stream().map(Hosts.LOOPBACK::address).toList(), port, stateDirectory);
    }

    /** The same where the nodes have these addresses. */
    public static ActorSystem<Void> start(
            final int node, final List<String> addresses, final int port, final Path stateDirectory) {
        // Without a configuration, logback would write a line for each lock.
        ((Logger) LoggerFactory.getLogger(Logger.ROOT_LOGGER_NAME)).setLevel(Level.ERROR);
        final Config own = ConfigFactory.parseMap(Map.of(
                "totemic.node-id",
                node,
                "totemic.cluster.totem.key",
                CorosyncConf.KEY,
                "totemic.cluster.nodelist.node",
                Cluster.nodes(addresses.size()).stream()
                        .map(each -> Map.of("nodeid", each, "ring0_addr", addresses.get(each - 1)))
                        .toList(),
                "totemic.cluster.system.state_dir",
                stateDirectory.toString(),
                "totemic.cluster.totem.interface",
                List.of(Map.of("linknumber", 0, "mcastport", port))));
        final ActorSystem<Void> system = ActorSystem.create(
                Behaviors.empty(),
                "bench",
                own.withFallback(ConfigFactory.parseString(CLUSTER)).withFallback(ConfigFactory.load()));
        Totemic.get(system).start().toCompletableFuture().join();
        return system;
    }

    /** Leaves the cluster, and waits until the system has ended. */
    public static void stop(final ActorSystem<?> system) {
        system.terminate();
        system.getWhenTerminated()
                .toCompletableFuture()
                .copy()
                .orTimeout(1, TimeUnit.MINUTES)
                .join();
    }
}
