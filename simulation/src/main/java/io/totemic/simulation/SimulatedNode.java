/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation;

import io.totemic.node.NodeGuardian;
import io.totemic.node.NodeRuntime;
import io.totemic.protocol.Alarm;
import io.totemic.protocol.Deadlines;
import io.totemic.protocol.crypto.KeyChange;
import io.totemic.quorum.RosterStore;
import io.totemic.quorum.VoteQuorum;
import io.totemic.quorum.core.VoteQuorumSettings;
import io.totemic.settings.NodeSettings;
import io.totemic.simulation.check.Trace;
import io.totemic.simulation.schedule.Action;
import io.totemic.simulation.user.Owner;
import io.totemic.storage.Disk;
import io.totemic.storage.LifeStore;
import io.totemic.storage.StoredState;
import io.totemic.totem.keys.Rekeying;
import io.totemic.totem.link.LastWill;
import io.totemic.totem.link.LinkPlan;
import io.totemic.totem.link.Links;
import io.totemic.totem.link.Transport;
import io.totemic.totem.loop.LoopDuty;
import io.totemic.totem.loop.Pause;
import io.totemic.totem.reload.ConfigurationFile;
import io.totemic.totem.reload.Reloading;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Queue;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.Props;

/**
 * One incarnation of a node: the production guardian on a simulated ring loop. Each turn of the loop is an event, and
 * the seed decides how much input a turn takes.
 */
final class SimulatedNode implements Owner {

    /** Longest data frame on a network with an MTU of 1500 bytes. */
    static final int MAX_FRAME_BYTES = 1440;

    /** Most frames of one kind in a turn; low, so that the seed can leave some for the next turn. */
    private static final int FRAMES_PER_TURN_MAX = 32;

    /** Duration of a turn. */
    private static final long TURN_NS = 10_000L;

    private static final long NOT_ATTACHED_TURN_NS = 100_000L;
    private static final int TURNS_AFTER_WORK = 2;

    private record SimulatedTransport(Links links, LastWill will) implements Transport {}

    private final SimulatedSystem system;
    private final SimulatedScheduling scheduling;
    private final Trace.ProcessId process;
    private final String name;
    private final SimulatedLinks links;
    private final SimulatedClock clock;
    private final SimulatedDisk.Mount disk;
    private final LifeStore lives;
    private final RosterStore rosters;
    private long lateTurnThresholdNs;
    private final CompletableFuture<NodeGuardian.ProtocolActors> protocolActors = new CompletableFuture<>();
    private final CompletableFuture<Done> terminated = new CompletableFuture<>();
    private final List<ActorRef<?>> actors = new ArrayList<>();
    private final List<Runnable> onDeath = new ArrayList<>();
    private final List<ErrorFuse> fuses = new ArrayList<>();
    private final ActorRef<?> guardian;
    private final LastWill will;
    private ErrorCounts errors = ErrorCounts.NONE;
    private LoopDuty duty;
    private boolean isTurnScheduled;
    private int turnsToGo;
    private int slowness = 1;

    /** Tasks of the application that wait for the end of a pause. */
    private final Queue<Runnable> waiting = new ArrayDeque<>();

    private Runnable onResumed = () -> {};
    private BooleanSupplier isLeaving = () -> false;
    private boolean isDead;
    private boolean hasEnded;
    private long pauseBeganNs = Deadlines.NONE;
    private long pausedUntilNs;

    SimulatedNode(
            final SimulatedSystem system,
            final NodeSettings settings,
            final Trace.ProcessId process,
            final SimulatedNetwork network,
            final SimulatedDisk.Mount disk,
            final StoredState stored,
            final SimulatedKeys keys,
            final Function<SimulatedNode, ConfigurationFile> file,
            final SimulatedClock clock,
            final TraceProbe probe) {
        this.system = system;
        this.process = process;
        name = "node " + process.node();
        this.clock = clock;
        scheduling = system.scheduling();
        links = new SimulatedLinks(
                process.node(),
                settings.membership().configured(),
                network,
                bound -> scheduling.random().nextInt(bound),
                this::wake);
        links.change(LinkPlan.of(settings.links(), settings.configured()));
        this.disk = disk;
        disk.onWritten(this::wake);
        lives = stored.lives();
        rosters = stored.rosters();
        clock.attach(this::alarm);
        will = LastWill.draw(
                process.node(), new SplittableRandom(31L * scheduling.nowNs() + process.hashCode())::nextLong);
        if (settings.protection().isPresent()) {
            // Keeps the random numbers that follow as they were.
            scheduling.random().nextLong();
        }
        final NodeRuntime runtime = new NodeRuntime(
                clock,
                new SimulatedTransport(links, will),
                stored.ringIds(),
                stored.expectedVotes(),
                stored.rosters(),
                stored.promises(),
                keys.store(this),
                keys.added(file.apply(this), this),
                bound -> scheduling.random().nextLong(bound),
                () -> scheduling.random().nextLong(),
                newDuty -> duty = newDuty,
                thresholdNs -> lateTurnThresholdNs = thresholdNs,
                () -> duty = null,
                Props.empty(),
                this::execute,
                probe.unless(() -> isDead),
                probe.unless(() -> isDead).leasesBy(clock));
        guardian = spawn(NodeGuardian.create(settings, runtime, protocolActors, terminated), "node-" + process.node());
        wake();
    }

    Trace.ProcessId process() {
        return process;
    }

    CompletableFuture<NodeGuardian.ProtocolActors> protocolActors() {
        return protocolActors;
    }

    CompletableFuture<Done> terminated() {
        return terminated;
    }

    /** What the host reports when the process of this node has ended. */
    LastWill will() {
        return will;
    }

    /** The actors that were spawned on this node. */
    List<ActorRef<?>> actors() {
        return Collections.unmodifiableList(actors);
    }

    /** Runs {@code task} when the node dies, before any of its actors is stopped. */
    void whenDead(final Runnable task) {
        onDeath.add(task);
    }

    boolean isDead() {
        return isDead;
    }

    RosterStore rosters() {
        return rosters;
    }

    /** The node's store for the lives of state machines. */
    LifeStore lives() {
        return lives;
    }

    int logBytes() {
        return disk.logBytes();
    }

    /** The node's files of durable replicas. */
    Disk replicaFiles() {
        return disk.replicaFiles();
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public int node() {
        return process.node().value();
    }

    @Override
    public Phase phase() {
        if (isDead) {
            return hasEnded ? Phase.ENDED : Phase.STOPPING;
        }
        return isLeaving.getAsBoolean() ? Phase.LEAVING : Phase.RUNNING;
    }

    void whenResumed(final Runnable action) {
        onResumed = action;
    }

    void leavesWhen(final BooleanSupplier condition) {
        isLeaving = condition;
    }

    /** The {@link #crash} that follows lets no code of this node run, not even to stop. */
    void cutPower() {
        hasEnded = true;
    }

    @Override
    public long pauseLeftNs() {
        return isDead ? 0 : pausedUntilNs - scheduling.nowNs();
    }

    /** Spawns an actor on this node, which dies with the node. */
    <T> ActorRef<T> spawn(final Behavior<T> behavior, final String actorName) {
        final ActorRef<T> actor = scheduling.watch().within(this, false, () -> system.spawn(behavior, actorName));
        actors.add(actor);
        return actor;
    }

    /** Stops an actor that was spawned on this node. */
    void stop(final ActorRef<?> actor) {
        actors.remove(actor);
        system.stop(actor);
    }

    /** The time of the node's clock, in ns. */
    long clockNs() {
        return clock.nowNs();
    }

    /**
     * Runs a task of the application on this node. It waits while the node is paused, and is dropped if the node dies
     * first.
     */
    void whenRunning(final Runnable task) {
        if (pauseLeftNs() > 0 || !waiting.isEmpty()) {
            waiting.add(task);
        } else {
            task.run();
        }
    }

    /** Runs a task of the node, which is dropped if the node dies first. */
    void execute(final Runnable task) {
        scheduling.execute(() -> {
            if (!isDead) {
                scheduling.watch().actFor(this);
                task.run();
            }
        });
    }

    /**
     * Kills the node. Its links and disk are closed before its actors are stopped, so that nothing they still send
     * arrives. Messages in their mailboxes are dropped.
     */
    void crash() {
        isDead = true;
        links.close();
        disk.close();
        clock.detach();
        duty = null;
        onDeath.forEach(Runnable::run);
        actors.forEach(system::stop);
        scheduling.drainTasks();
        hasEnded = true;
    }

    /** Passes an operator's request about keys to the node, without waiting for the answer. */
    @SuppressWarnings("FutureReturnValueIgnored") // completed on this thread
    void notifyKeys(final Function<ActorRef<KeyChange>, Rekeying.Command> command) {
        whenRunning(() -> {
            protocolActors.thenAccept(started -> started.keys()
                    .ifPresent(actor -> actor.tell(command.apply(system.shared().<KeyChange>ignoreRef()))));
            wake();
        });
    }

    /**
     * Passes an operator's request for a reload to the node, without waiting for the answer.
     *
     * @param proposal what all are to change to; empty for their files
     */
    @SuppressWarnings("FutureReturnValueIgnored") // completed on this thread
    void reload(final String proposal) {
        whenRunning(() -> {
            protocolActors.thenAccept(started -> started.reloads()
                    .tell(new Reloading.Reload(proposal, system.shared().ignoreRef())));
            wake();
        });
    }

    /** The node changes to other settings of votequorum. */
    @SuppressWarnings("FutureReturnValueIgnored") // completed on this thread
    void change(final VoteQuorumSettings settings) {
        protocolActors.thenAccept(started -> started.votequorum()
                .tell(new VoteQuorum.Reload(settings, system.shared().ignoreRef())));
    }

    /** Plants an error that will be thrown in the middle of a step of the node. */
    void plant(final Action.Throw action) {
        final ErrorFuse fuse = ErrorFuse.plant(
                guardian,
                action,
                place -> errors = errors.plus(place, action.error().name().toLowerCase(Locale.ROOT)));
        if (fuse != null) {
            fuses.add(fuse);
        }
    }

    /** Whether {@code thrown} is a planted error. */
    boolean isPlanted(final Throwable thrown) {
        return fuses.stream().anyMatch(fuse -> fuse.hasThrown(thrown));
    }

    /** Planted errors that were thrown so far. */
    ErrorCounts errors() {
        return errors;
    }

    /** Suspends the node for this time, as under SIGSTOP. Whatever arrives meanwhile waits. */
    void pause(final long pauseNs) {
        if (pauseBeganNs == Deadlines.NONE) {
            pauseBeganNs = scheduling.nowNs();
        }
        pausedUntilNs = Math.max(pausedUntilNs, scheduling.nowNs() + pauseNs);
        wake();
    }

    /** Makes each turn take {@code factor} times as long. */
    void slow(final int factor) {
        slowness = factor;
    }

    /** Ends a pause and slowness, and disarms planted errors. */
    void heal() {
        slowness = 1;
        fuses.forEach(ErrorFuse::disarm);
        pausedUntilNs = Math.min(pausedUntilNs, scheduling.nowNs());
        wake();
    }

    /**
     * Something has happened that the ring loop must see. It takes a turn now, and another one for what the node then
     * sends to itself.
     */
    void wake() {
        turnsToGo = TURNS_AFTER_WORK;
        scheduleTurn(0);
    }

    private void scheduleTurn(final long delayNs) {
        if (!isTurnScheduled && !isDead) {
            isTurnScheduled = true;
            scheduling.schedule(Math.max(delayNs, pausedUntilNs - scheduling.nowNs()), this::turn);
        }
    }

    private void turn() {
        isTurnScheduled = false;
        if (isDead || scheduling.nowNs() < pausedUntilNs) {
            scheduleTurn(0);
            return;
        }
        scheduling.watch().actFor(this);
        while (!waiting.isEmpty()) {
            waiting.remove().run();
        }
        if (duty == null) {
            scheduleTurn(NOT_ATTACHED_TURN_NS);
            return;
        }
        endPause();
        final int limit = 1 + scheduling.random().nextInt(FRAMES_PER_TURN_MAX);
        final int polled = duty.drive() + duty.pollData(limit) + duty.pollTokenAndControl(limit);
        turnsToGo = polled > 0 ? TURNS_AFTER_WORK : turnsToGo - 1;
        if (turnsToGo > 0 || links.hasArrivals()) {
            scheduleTurn(TURN_NS * slowness);
        }
    }

    /** Reports the pause, as the ring loop does in its first turn after one. */
    private void endPause() {
        if (pauseBeganNs != Deadlines.NONE) {
            final long lengthNs = pausedUntilNs - pauseBeganNs;
            pauseBeganNs = Deadlines.NONE;
            onResumed.run();
            if (lengthNs > lateTurnThresholdNs) {
                duty.onPause(new Pause(lengthNs, 0, lateTurnThresholdNs));
            }
        }
    }

    private SimulatedAlarm alarm(final Runnable onDue) {
        return new SimulatedAlarm(onDue);
    }

    /** A deadline of the node's ring loop, by the node's clock. */
    final class SimulatedAlarm implements Alarm {
        private static final long AGAIN_NS = 50_000L;

        private final Runnable onDue;
        private SimulatedScheduling.Event event;
        private long dueNs = Deadlines.NONE;

        private SimulatedAlarm(final Runnable onDue) {
            this.onDue = onDue;
        }

        @Override
        public void set(final long newDueNs) {
            if (newDueNs == dueNs) {
                return;
            }
            dueNs = newDueNs;
            reschedule();
        }

        /** Called when the clock has jumped. */
        void reschedule() {
            if (event != null) {
                event.cancel();
                event = null;
            }
            if (dueNs != Deadlines.NONE) {
                event = scheduling.schedule(clock.virtualNs(dueNs) - scheduling.nowNs(), this::fire);
            }
        }

        private void fire() {
            if (isDead) {
                return;
            }
            if (scheduling.nowNs() < pausedUntilNs || (links.hasArrivals() && pausedUntilNs != 0)) {
                // After a pause, what has arrived is read before any timeout is handled.
                wake();
                event = scheduling.schedule(Math.max(AGAIN_NS, pausedUntilNs - scheduling.nowNs()), this::fire);
                return;
            }
            event = null;
            dueNs = Deadlines.NONE;
            scheduling.watch().actFor(SimulatedNode.this);
            onDue.run();
            wake();
        }
    }
}
