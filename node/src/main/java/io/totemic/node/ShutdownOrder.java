/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.node;

import com.typesafe.config.Config;
import io.totemic.log.NodeLoggers;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.apache.pekko.Done;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.CoordinatedShutdown;
import org.apache.pekko.actor.PoisonPill;
import org.apache.pekko.actor.typed.ActorSystem;

/**
 * The place of the node in {@code CoordinatedShutdown}: it leaves after Pekko Cluster has handed over its shards and
 * singletons, which may need its leases and its maps until then.
 */
final class ShutdownOrder {

    /** The node leaves in the first of these phases. If that times out, the second waits for the same departure. */
    private static final List<String> PHASES =
            List.of(CoordinatedShutdown.PhaseClusterShutdown(), CoordinatedShutdown.PhaseBeforeActorSystemTerminate());

    /** The actors below which Pekko Cluster runs its typed singletons and its shards. */
    private static final List<String> HANDED_OVER = List.of("/system/singletonManager*", "/system/sharding");

    private ShutdownOrder() {}

    static void add(final ActorSystem<?> system, final Supplier<CompletionStage<Done>> leave) {
        final CoordinatedShutdown shutdown = CoordinatedShutdown.get(system);
        for (final String phase : PHASES) {
            shutdown.addTask(phase, "totemic-leave", () -> {
                stopLatecomers(system.classicSystem());
                return leave.get();
            });
        }
        warnIfTooShort(shutdown, system.settings().config());
    }

    /**
     * Pekko has stopped waiting for these, and other members are about to replace them. They would otherwise run on for
     * as long as the node needs to leave.
     */
    private static void stopLatecomers(final org.apache.pekko.actor.ActorSystem system) {
        if (system.settings().HasCluster()) {
            HANDED_OVER.forEach(
                    path -> system.actorSelection(path).tell(PoisonPill.getInstance(), ActorRef.noSender()));
        }
    }

    private static void warnIfTooShort(final CoordinatedShutdown shutdown, final Config config) {
        final Duration handOver = config.getDuration("totemic.replicas.hand-over");
        final long givenMs = PHASES.stream()
                .filter(phase -> isEnabled(config, phase))
                .mapToLong(phase -> shutdown.timeout(phase).toMillis())
                .sum();
        if (givenMs < handOver.toMillis()) {
            NodeLoggers.get("totemic.MAIN")
                    .warn(
                            "Pekko gives the node {} ms to leave, but totemic.replicas.hand-over is {} ms: raise"
                                    + " pekko.coordinated-shutdown.phases.cluster-shutdown.timeout,"
                                    + " and keep that phase enabled",
                            givenMs,
                            handOver.toMillis());
        }
    }

    private static boolean isEnabled(final Config config, final String phase) {
        final String key = "pekko.coordinated-shutdown.phases." + phase + ".enabled";
        return !config.hasPath(key) || config.getBoolean(key);
    }
}
