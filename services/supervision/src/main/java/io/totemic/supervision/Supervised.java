/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.supervision;

import io.totemic.TotemicNode;
import io.totemic.calls.WholeSteps;
import io.totemic.supervision.core.RestartPolicy;
import io.totemic.supervision.core.SupervisionSettings;
import java.time.Duration;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/**
 * Supervises an actor as Corosync's SAM supervises a process.
 *
 * <pre>{@code
 * Behavior<Order> supervised = Supervised.behavior(node, OrderBook::create)
 *     .whileQuorate()
 *     .withHeartbeat(Duration.ofSeconds(5), Duration.ofSeconds(2))
 *     .create();
 * }</pre>
 *
 * <p>The supervised actor is a child of the behaviour that {@link #create()} returns, which passes all messages on. An
 * instance that fails is replaced by a new one after a pause that grows, and after too many failures the behaviour
 * fails as well. If the actor stops by itself, so does the behaviour.
 *
 * <p>Up to 1000 messages wait while no instance runs; with {@link #whileQuorate} they go to dead letters instead, as do
 * those that an instance has received but not processed when it ends.
 *
 * <p><b>Actors that block.</b> With a heartbeat, an actor that waits for something or loops is found, because it does
 * not answer. It is told to stop. After the grace time its stack is logged and its thread is interrupted, which ends
 * most waits in the JDK. Nothing in a JVM can end a loop that ignores interrupts: such an instance keeps its thread,
 * and no new one is started beside it. {@link #whenStuck} is for that case.
 *
 * <p>Not thread-safe; the behaviour can be spawned more than once.
 */
public final class Supervised<M> {

    private static final int MAX_RESTARTS = 5;
    private static final Duration WINDOW = Duration.ofMinutes(1);
    private static final Duration BACK_OFF = Duration.ofSeconds(1);
    private static final Duration GRACE = Duration.ofSeconds(10);

    private final TotemicNode node;
    private final Supplier<Behavior<M>> instance;
    private boolean isQuorumRequired;
    private int maxRestarts = MAX_RESTARTS;
    private Duration window = WINDOW;
    private Duration backOff = BACK_OFF;
    private Duration interval = Duration.ZERO;
    private Duration limit = Duration.ZERO;
    private Function<ActorRef<Done>, M> question;
    private M stopMessage;
    private Duration grace = GRACE;
    private Runnable whenStuck = () -> {};

    private Supervised(final TotemicNode node, final Supplier<Behavior<M>> instance) {
        this.node = Objects.requireNonNull(node, "node");
        this.instance = Objects.requireNonNull(instance, "instance");
    }

    /**
     * Begins with an actor that is restarted up to five times in a minute. It starts when the node has started.
     *
     * @param instance called for each instance
     */
    public static <M> Supervised<M> behavior(final TotemicNode node, final Supplier<Behavior<M>> instance) {
        return new Supervised<>(node, instance);
    }

    /**
     * The actor runs only while the node has quorum, and on each node that has it; for one instance in the cluster use
     * {@code ClusterSingleton}. It is told to stop when quorum is lost, or when the quorum lease of the node is running
     * out. If it has not ended shortly before the end of the lease, its thread is interrupted, whatever the grace time
     * is. It starts again with quorum; this does not count as a restart.
     */
    public Supervised<M> whileQuorate() {
        isQuorumRequired = true;
        return this;
    }

    /**
     * The actor is unhealthy, and is restarted, if it does not process a message of the supervisor in time. The actor
     * does not see that message, which waits in its mailbox behind all others.
     *
     * @param newInterval time between two such messages
     * @param newLimit how long one may take
     */
    public Supervised<M> withHeartbeat(final Duration newInterval, final Duration newLimit) {
        interval = positive("interval", newInterval);
        limit = positive("limit", newLimit);
        question = null;
        return this;
    }

    /**
     * Like the other method, with a message of the actor's own protocol, which it answers if it is well.
     *
     * @param newQuestion makes a message that is answered with {@link Done}
     */
    public Supervised<M> withHeartbeat(
            final Duration newInterval, final Duration newLimit, final Function<ActorRef<Done>, M> newQuestion) {
        withHeartbeat(newInterval, newLimit);
        question = Objects.requireNonNull(newQuestion, "newQuestion");
        return this;
    }

    /**
     * How often a failed actor is restarted.
     *
     * @param newMaxRestarts within any {@code newWindow}; one more, and the behaviour fails. 0 for no restart
     * @param newBackOff the wait before a restart; each restart within the window doubles it
     */
    public Supervised<M> withRestarts(final int newMaxRestarts, final Duration newWindow, final Duration newBackOff) {
        if (newMaxRestarts < 0) {
            throw new IllegalArgumentException("newMaxRestarts is " + newMaxRestarts + ", must be at least 0");
        }
        maxRestarts = newMaxRestarts;
        window = positive("newWindow", newWindow);
        backOff = positive("newBackOff", newBackOff);
        return this;
    }

    /**
     * How long an actor that was told to stop has for that: 10 s by default. It is stopped after the message that it
     * processes.
     */
    public Supervised<M> withGrace(final Duration newGrace) {
        grace = positive("newGrace", newGrace);
        return this;
    }

    /** Tells the actor to stop by this message. It is stopped if it still runs after the grace time. */
    public Supervised<M> withStopMessage(final M newStopMessage) {
        stopMessage = Objects.requireNonNull(newStopMessage, "newStopMessage");
        return this;
    }

    /**
     * What to do about an instance that does not end although its thread was interrupted. Only the end of the process
     * ends it: {@code () -> Runtime.getRuntime().halt(1)}, for example, under {@code ./totemic supervise}. By default
     * it is only logged. Called by the supervising actor, once for each such instance.
     */
    public Supervised<M> whenStuck(final Runnable newWhenStuck) {
        whenStuck = Objects.requireNonNull(newWhenStuck, "newWhenStuck");
        return this;
    }

    private static Duration positive(final String name, final Duration time) {
        if (time.isZero() || time.isNegative()) {
            throw new IllegalArgumentException(name + " is " + time + ", must be longer than 0");
        }
        return time;
    }

    /** The behaviour to spawn. */
    public Behavior<M> create() {
        final SupervisionSettings settings = new SupervisionSettings(
                "actor",
                RestartPolicy.ON_FAILURE,
                maxRestarts,
                window.toNanos(),
                backOff.toNanos(),
                grace.toNanos(),
                interval.plus(limit).toNanos(),
                interval.toNanos(),
                // An answer is a heartbeat, and a missing one is noticed as such.
                2 * limit.toNanos(),
                isQuorumRequired);
        final SupervisedActor.Orders<M> orders =
                new SupervisedActor.Orders<>(instance, question, stopMessage, whenStuck);
        final Behavior<SupervisedActor.Command> supervisor = Behaviors.setup(context ->
                Behaviors.withTimers(timers -> new SupervisedActor<>(context, timers, node, settings, orders)));
        return Behaviors.intercept(SupervisedActor.Wrapping::new, WholeSteps.only(supervisor))
                .narrow();
    }
}
