/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.daemon.watchdog;

import io.totemic.TotemicNode;
import io.totemic.calls.OwnProps;
import io.totemic.config.ResourcesConfig;
import io.totemic.ipc.ServedKeys;
import io.totemic.log.NodeLoggers;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.DispatcherSelector;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** The watchdog service of a daemon. It does nothing until a configuration asks for it. Safe from any thread. */
public final class WatchdogService {
    /** A thread of its own: a slow device must not delay the ring, and a hung disk must not delay the feeding. */
    private static final String DISPATCHER = "totemic-watchdog-dispatcher";

    private static final long DISARM_WITHIN_S = 5;

    private ActorSystem<?> system;
    private TotemicNode node;
    private ResourcesConfig config;
    private ActorRef<WatchdogActor.Command> actor;
    private boolean isStopped;

    /** A service that has not been started. */
    public WatchdogService(final ResourcesConfig config) {
        this.config = config;
    }

    /** Begins to watch a node whose start has succeeded. */
    public synchronized void start(final ActorSystem<?> nodeSystem, final TotemicNode started) {
        system = nodeSystem;
        node = started;
        // A reload may ask for the watchdog when no thread can be had.
        OwnProps.keepThreads(system, DISPATCHER);
        configure(config);
    }

    /** Follows a reload. */
    public synchronized void configure(final ResourcesConfig next) {
        config = next;
        if (actor != null) {
            actor.tell(new WatchdogActor.Configure(next));
        } else if (system != null && !isStopped && next.isOn()) {
            actor = system.systemActorOf(
                    onUrgentThread(new LinuxHost(node, ServedKeys.get(system)), next),
                    "totemic-watchdog",
                    DispatcherSelector.fromConfig(DISPATCHER));
        }
    }

    /** A line for the log must not make the thread wait for a disk. */
    private static Behavior<WatchdogActor.Command> onUrgentThread(final LinuxHost host, final ResourcesConfig config) {
        return Behaviors.setup(context -> {
            NodeLoggers.markThreadAsUrgent();
            return WatchdogActor.create(host, config, () -> TimeUnit.NANOSECONDS.toMillis(System.nanoTime()));
        });
    }

    /** Disarms the device, and waits for that. Must come before an orderly stop, which ends the ring loop. */
    public synchronized void stop() {
        isStopped = true;
        if (actor == null) {
            return;
        }
        final CompletableFuture<Done> disarmed = new CompletableFuture<>();
        actor.tell(new WatchdogActor.Stop(disarmed));
        actor = null;
        try {
            disarmed.get(DISARM_WITHIN_S, TimeUnit.SECONDS);
        } catch (final InterruptedException ending) {
            Thread.currentThread().interrupt();
        } catch (final ExecutionException | TimeoutException stuck) {
            NodeLoggers.get("totemic.WD").error("The watchdog could not be disarmed, and may reset this host");
        }
    }
}
