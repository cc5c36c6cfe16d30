/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.benchmarks.ways;

import io.totemic.Totemic;
import io.totemic.benchmarks.harness.LoopbackNodes;
import io.totemic.client.Coordinator;
import io.totemic.systemtests.clients.Credentials;
import io.totemic.systemtests.harness.Child;
import io.totemic.systemtests.harness.Cluster;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Props;

/** A process with three nodes of its own, and a client of the keepers. It takes a UDP port and the keepers' URLs. */
public final class JavaCallers {

    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final ActorSystem<Void> system;
    private final ServiceCalls ofNode;
    private final ServiceCalls ofClient;

    private JavaCallers(final int port, final List<String> servers) {
        final List<ActorSystem<Void>> systems = Cluster.nodes(3).stream()
                .map(node -> LoopbackNodes.start(
                        node, port, Path.of("embedded-" + node).toAbsolutePath()))
                .toList();
        system = systems.get(1);
        ofNode = new ServiceCalls(Coordinator.of(Totemic.get(system)));
        ofClient = new ServiceCalls(Credentials.connect(servers));
    }

    public static void main(final String[] arguments) {
        try {
            final JavaCallers callers = new JavaCallers(
                    Integer.parseInt(arguments[0]), List.of(arguments).subList(1, arguments.length));
            Child.obey(words -> Child.report("RATE "
                    + callers.rate(
                            Way.valueOf(words[1]),
                            new Load(Service.valueOf(words[2]), Integer.parseInt(words[3]), Integer.parseInt(words[4])),
                            Duration.ofMillis(Long.parseLong(words[5])))));
        } catch (final Exception failure) {
            failure.printStackTrace();
            System.exit(1);
        }
        System.exit(0);
    }

    private double rate(final Way way, final Load load, final Duration time) {
        if (way == Way.ACTOR) {
            return load.rate(time, (caller, end) -> {
                final CompletableFuture<Long> count = new CompletableFuture<>();
                system.systemActorOf(
                        CallingActor.until(end, () -> ofNode.call(load, caller), count),
                        "caller-" + UUID.randomUUID(),
                        Props.empty());
                return count;
            });
        }
        final ServiceCalls calls = way == Way.NODE ? ofNode : ofClient;
        return load.rateOfThreads(time, threads, caller -> calls.callAndWait(load, caller));
    }
}
