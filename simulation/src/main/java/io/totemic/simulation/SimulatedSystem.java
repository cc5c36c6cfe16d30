/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation;

import com.typesafe.config.Config;
import java.util.ArrayList;
import java.util.List;
import org.apache.pekko.actor.ActorRefWithCell;
import org.apache.pekko.actor.BootstrapSetup;
import org.apache.pekko.actor.InternalActorRef;
import org.apache.pekko.actor.setup.ActorSystemSetup;
import org.apache.pekko.actor.setup.Setup;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.actor.typed.SpawnProtocol;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import scala.collection.Iterator;
import scala.concurrent.BlockContext;
import scala.concurrent.BlockContext$;
import scala.concurrent.CanAwait;

/**
 * One actor system on one thread in virtual time, used for many runs. Creating one takes milliseconds, which is much
 * more than a run needs.
 */
final class SimulatedSystem implements AutoCloseable {

    private static final ThreadLocal<SimulatedScheduling> IN_CREATION = new ThreadLocal<>();

    private final Config config;
    private final SimulatedScheduling scheduling = new SimulatedScheduling();
    private final ActorSystem<SpawnProtocol.Command> system;
    private final List<ActorRef<?>> ofRun = new ArrayList<>();
    private long spawned;

    SimulatedSystem() {
        this(SystemSettings.plain());
    }

    SimulatedSystem(final Config config) {
        this.config = config;
        system = create("totemic-simulation", ActorSystemSetup.create(bootstrap()));
    }

    /**
     * Creates a further system on the same thread and in the same virtual time, with {@code extension}. The caller must
     * terminate it.
     */
    ActorSystem<SpawnProtocol.Command> create(final String name, final Setup extension) {
        return create(name, ActorSystemSetup.create(bootstrap(), extension));
    }

    private BootstrapSetup bootstrap() {
        return BootstrapSetup.create(config).withClassloader(ManifestsOnce.ofThread());
    }

    private ActorSystem<SpawnProtocol.Command> create(final String name, final ActorSystemSetup setup) {
        IN_CREATION.set(scheduling);
        try {
            return BlockContext$.MODULE$.withBlockContext(
                    new DrainingBlockContext(scheduling),
                    () -> ActorSystem.create(SpawnProtocol.create(), name, setup));
        } finally {
            IN_CREATION.remove();
            scheduling.drainTasks();
        }
    }

    static SimulatedScheduling schedulingInCreation() {
        final SimulatedScheduling scheduling = IN_CREATION.get();
        if (scheduling == null) {
            throw new IllegalStateException("this dispatcher and scheduler belong to a simulation's own actor system");
        }
        return scheduling;
    }

    /** Begins a run, in which actors get the same names as in any other run. */
    void begin(final long seed, final long stepBound) {
        // An actor that was spawned for a node after its death is still there, and has one of these names.
        scheduling.begin(seed, Long.MAX_VALUE);
        ofRun.forEach(this::stopFamily);
        ofRun.clear();
        scheduling.begin(seed, stepBound);
        spawned = 0;
    }

    SimulatedScheduling scheduling() {
        return scheduling;
    }

    /** The system that all runs share. */
    ActorSystem<?> shared() {
        return system;
    }

    <T> ActorRef<T> spawn(final Behavior<T> behavior, final String name) {
        final ActorRef<T> actor = spawn(system, behavior, name);
        ofRun.add(actor);
        return actor;
    }

    /** Spawns an actor in another system of this thread. */
    <T> ActorRef<T> spawn(final ActorSystem<?> host, final Behavior<T> behavior, final String name) {
        return host.systemActorOf(behavior, name + "-" + spawned++, Props.empty());
    }

    /** Stops an actor before it receives another message. */
    void stop(final ActorRef<?> actor) {
        ((InternalActorRef) Adapter.toClassic(actor)).stop();
    }

    /** Stops an actor and all actors below it before any of them receives another message. */
    void stopFamily(final ActorRef<?> actor) {
        stopFamily((InternalActorRef) Adapter.toClassic(actor));
    }

    private static void stopFamily(final InternalActorRef actor) {
        if (actor instanceof ActorRefWithCell parent) {
            final Iterator<org.apache.pekko.actor.ActorRef> children =
                    parent.underlying().childrenRefs().children().iterator();
            while (children.hasNext()) {
                stopFamily((InternalActorRef) children.next());
            }
        }
        actor.stop();
    }

    @Override
    public void close() {
        system.terminate();
        scheduling.drainTasks();
    }

    /** Pekko waits for its logger during its start, and the logger needs this thread. */
    private record DrainingBlockContext(SimulatedScheduling scheduling) implements BlockContext {
        @Override
        public <T> T blockOn(final scala.Function0<T> thunk, final CanAwait permission) {
            scheduling.drainTasks();
            return thunk.apply();
        }
    }
}
